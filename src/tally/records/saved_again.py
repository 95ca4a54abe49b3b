"""Whether a file was only opened and saved again since it was counted (重新保存), and else which cells were changed.

What a person sees is compared, not bytes: a cell's text, whether it is struck out or hidden, comments, drawings.
The program stores no results of its formulas and saving adds them, so there the formula is compared.
"""

from __future__ import annotations

import io
import json
import re
from collections import Counter
from collections.abc import Container, Iterator, Mapping
from contextlib import suppress
from difflib import SequenceMatcher
from hashlib import sha256
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any
from xml.etree.ElementTree import ParseError
from zipfile import ZipFile, is_zipfile

from tally.domain.frozen import frozen
from tally.domain.message import Message, say
from tally.domain.problem import Problems
from tally.domain.text_file import recoded
from tally.folder.election import FILE as ELECTION
from tally.folder.election import read_election
from tally.records.moved_rows import filled_rows, tables, teams_kept
from tally.records.originals import original
from tally.records.store import FILE as RECORD
from tally.records.store import read_record
from tally.sheets.appearance import WORKBOOKS, appearance, new_in
from tally.sheets.beside_cells import FORMULA, told_beside
from tally.sheets.format_rules import format_rules
from tally.sheets.known_parts import STYLES
from tally.sheets.ods_beside import told_in_opendocument
from tally.sheets.package import BROKEN
from tally.sheets.parquet import ROW
from tally.sheets.renamed import named_back, renamed_sheets
from tally.sheets.stored_results import Cell, figures_as_text, formulas, of_the_day
from tally.sheets.table import Flaw, Table, address
from tally.sheets.word_seen import seen
from tally.sheets.workbook import Workbook, open_workbook
from tally.sheets.xls_rules import same_rules
from tally.sheets.xlsx import Spreadsheet

SHOWN = 5
MOST_BYTES = 32 << 20  # of a workbook that nobody counted, and that is looked through all the same
_WITHOUT_NOUGHT = re.compile(rb'(formatCode="[^";]+;[^";]*;);"')
_TEXTS = frozenset({".toml", ".json"})
# No list of what can mislead the eye is complete; so a file with other bytes is never vouched for without one of these.
SEE_ORIGINAL = say("显示的样子可能不同：要看，就看 counted.zip 里计票时的原件")
SEE_SIGNED = say("显示的样子可能不同：以签了字的纸和封存时的备份为准")
_WITH_TOTALS = say("重新排过的（每一行录入的字没有变；“合计”几行也排了进去，公式错位了，算出的数不能看）")
_ASTRAY = say("重新排过的（每一行的字没有变；有的行不在原来的表头下面了，照它数出的不能看）")
_OUT_OF_RANGE = say("挪动过的（每一行的字没有变；公式没有跟着挪，算出的数不能看）")
HIDDEN, DRAWN, SORTED = say("［隐藏］"), say("上面盖着图形"), say("重新排过的")
LOOKS: Mapping[Flaw, Message] = {
    Flaw.ERROR_VALUE: say("错误值"),
    Flaw.FORMULA_WITHOUT_VALUE: say("没有结果的公式"),
    Flaw.STRUCK: say("划掉了"),
    Flaw.PARTLY_STRUCK: say("划掉了一部分"),
    Flaw.CROSSED: say("有线穿过"),
    Flaw.UNSEEN: say("看不见"),
    Flaw.SHOWN_OTHERWISE: say("显示成别的符号"),
    Flaw.WORDED: say("数字格式添了字"),
    Flaw.PERHAPS: say("条件格式可能改变它的样子"),
}


@frozen
class CellChange:
    """One cell, or one line of a text, that was changed: where it stands, and what a person read and reads there."""

    place: Message | str
    old: Message | str
    new: Message | str

    @property
    def sentence(self) -> Message:
        """Return the change as people write it: D17 ○→空."""
        old, new = (text if str(text) else say("空") for text in (self.old, self.new))
        return say("{place} {old}→{new}", place=self.place, old=old, new=new)


def changed_since(entry: Mapping[str, Any], now: Path, beside: Path) -> tuple[CellChange, ...] | None:
    """Return what was changed in an input since it was counted: nothing when it was merely saved again, None when that
    cannot be told. `beside` is the record's folder, where the originals are."""
    kept = original(entry["path"], entry["sha256"], beside)
    if kept is None or not now.is_file():
        return None
    with TemporaryDirectory(prefix="tally-") as folder:
        then = Path(folder, now.name)
        then.write_bytes(kept)
        try:
            if now.suffix.lower() in _TEXTS:
                return tuple(_lines_changed(_lines(then), _lines(now)))
            if renamed := renamed_sheets(then, now):
                now = named_back(now, renamed, then.with_name(f"now-{now.name}"))
            before = _formulas(then)
            uncomputed = _without_result(then, before)
            old, new = _cells(then, now, computed=uncomputed, daily=of_the_day(before))
            changes = tuple(_changes(old, new))
            if changes and same_rules(then, now):
                changes = tuple(one for one in changes if not _comes_of_saving(one))
            sums = _sums(uncomputed, several=any("!" in at for at in old))
            moved = changes and _rows(old | sums) == _rows(new | sums)
            if moved and teams_kept(entry, beside, (then, now), (old, new), before.values()):
                astray = (CellChange(say("各行的次序"), say("计票时的"), _ASTRAY),)
                same = _rows_by_table(old, beside) == _rows_by_table(new, beside)
                changes = _of_sorting(changes, entry["role"], beside) if same else astray
                if before and filled_rows(old) != filled_rows(new):  # out of what a formula adds up, perhaps
                    changes = (CellChange(say("各行的次序"), say("计票时的"), _OUT_OF_RANGE),)
            written = _formulas(now)
            if changes and entry["role"] == "ballots" and written != before and _only_moved(then, before, now, written):
                return (CellChange(say("各行的次序"), say("计票时的"), _WITH_TOTALS),)
            after = {at: text if at in before else FORMULA for at, text in written.items()}
            told = tuple(_changes(_beside(then, before), _beside(now, after), say("没有")))
            told += tuple(_changes(_how_many_formulas(then), _how_many_formulas(now))) if not told else ()
            told += _turned_to_text(then, now) if before and not changes and now.suffix.lower() == ".xlsx" else ()
        except (*BROKEN, KeyError, Problems, ParseError):
            return None
    what = say("工作表的名称") if changes or told else say("格里的字都没有变，只改了工作表的名称")
    return (*(CellChange(what, *names) for names in renamed), *changes, *told)


def cells_changed(then: Path, now: Path) -> tuple[CellChange, ...]:
    """Return the cells in which two workbooks differ to the eye; none where one cannot be read."""
    with suppress(*BROKEN, KeyError, Problems, ParseError):
        old, new = _cells(then, now, computed=_without_result(then, _formulas(then)))
        return tuple(_changes(old, new))
    return ()


def _how_many_formulas(path: Path) -> dict[Message, str]:
    """Return the number of formulas in a workbook whose formulas are not read: one may show another sign tomorrow."""
    if path.suffix.lower() not in (".xls", ".et", ".xlsb"):
        return {}
    workbook = open_workbook(path, path.name)
    return {say("公式的个数"): str(sum(workbook.grid(name).formulas for name in workbook.sheet_names))}


def _turned_to_text(then: Path, now: Path) -> tuple[CellChange, ...]:
    """Return the figures that formulas no longer add up, in whichever row they stand now."""
    old, new = (figures_as_text(path.read_bytes()) for path in (then, now))
    more = Counter((at[::2], text) for at, text in new.items()) - Counter((at[::2], text) for at, text in old.items())
    turned = (at for at, text in new.items() if more[at[::2], text] and at not in old)
    return tuple(CellChange(f"{at[0]}!{address(*at[1:])}", say("数字"), say("文本（公式不计入）")) for at in turned)


def _only_moved(then: Path, before: Mapping[Cell, str], now: Path, after: Mapping[Cell, str]) -> bool:
    """Whether all that was typed stands in the same rows as it did, in another order, whatever the formulas are."""
    (old,), (new,) = _cells(then, computed=before), _cells(now, computed=after)
    return len(before) == len(after) and old != new and _rows(old) == _rows(new)


def _sums(written: Mapping[Cell, str], *, several: bool) -> dict[str, Message]:
    """Return the formulas that add up other rows, by place: a label that moves away from one was not merely sorted."""
    return {
        f"{sheet}!" * several + address(row, column): say("{text}", text=formula)
        for (sheet, row, column), formula in written.items()
        if not re.search(rf"[A-Z]{row + 1}\b", formula)
    }


def _of_sorting(changes: tuple[CellChange, ...], role: str, beside: Path) -> tuple[CellChange, ...]:
    """Return what is left of changes that only moved whole rows. Ballots have no order; a list has one."""
    hidden = tuple(one for one in changes if HIDDEN in (one.old, one.new))
    if role in ("ballots", "second") or hidden == changes:
        return hidden
    now = SORTED if _stand_as_counted(beside) else say("重新排过的（每一行的字没有变，但候选人的次序是照名单定的）")
    return (CellChange(say("各行的次序"), say("计票时的"), now), *hidden)


def _stand_as_counted(beside: Path) -> bool:
    """Whether the lists still give the candidates of a record in its order, as they do where strokes decide it."""
    with suppress(Problems):
        then = [[one["name"] for one in kept["candidates"]] for kept in read_record(beside / RECORD)["contests"]]
        now = read_election(beside.resolve().parent / ELECTION).contests
        return then == [[one.name for one in contest.candidates] for contest in now]
    return False


def _comes_of_saving(change: CellChange) -> bool:
    """Whether a cell of an .xls is merely doubted now, or its formula has got a number for its result."""
    old, new = str(change.old), str(change.new).removesuffix(f"［{LOOKS[Flaw.PERHAPS]}］")
    return new == old or (old == f"［{LOOKS[Flaw.FORMULA_WITHOUT_VALUE]}］" and new.isdecimal())


def dressed_since(entry: Mapping[str, Any], now: Path, beside: Path) -> list[str]:
    """Return what is new in the appearance of an input since it was counted."""
    with TemporaryDirectory(prefix="tally-") as folder:
        then = Path(folder, now.name)
        then.write_bytes(original(entry["path"], entry["sha256"], beside) or b"")
        results = _results_since(then, now) if same_rules(then, now) else ()
        return [*new_in(now, appearance(then)), *results, *rules_since(entry, now, beside)]


def sorted_since(entry: Mapping[str, Any], now: Path, beside: Path) -> tuple[str, ...]:
    """Return the sheets of an entry that have all their rows, in another order than when it was counted."""
    with TemporaryDirectory(prefix="tally-") as folder, suppress(*BROKEN, KeyError, Problems, ParseError):
        if entry["role"] in ("ballots", "second") and (kept := original(entry["path"], entry["sha256"], beside)):
            (then := Path(folder, now.name)).write_bytes(kept)
            old, new = _cells(then, now, computed=_formulas(then))
            moved = (str(one.place) for one in _changes(old, new) if HIDDEN not in (one.old, one.new))
            if _rows(old) == _rows(new):
                return tuple(dict.fromkeys(at.rpartition("!")[0] or now.name for at in moved))
    return ()


def rules_since(entry: Mapping[str, Any], now: Path, beside: Path) -> list[str]:
    """Return as traits the conditional formats that an input did not have when it was counted; no manifest has them."""
    with suppress(*BROKEN, LookupError, ParseError):  # no .xlsx, or no original
        before = format_rules(original(entry["path"], entry["sha256"], beside) or b"")
        return [f"condition:{said}" for test, said in format_rules(now.read_bytes()).items() if test not in before]
    return []


def _results_since(then: Path, now: Path) -> Iterator[str]:
    """Yield as traits the results that an .xls has stored since, by column: nobody reckons its formulas again."""
    old, new = _cells(then, now, computed=())
    stored = (one for one in _changes(old, new) if not str(one.new).startswith(str(one.old)))
    for column, times in Counter(str(one.place).rstrip("0123456789") for one in stored).items():
        yield f"unchecked:{column} ×{times}"


def shown_digest(path: Path) -> str:
    """Return a hash of all that a workbook or Word file shows, which mere saving leaves; "" for another file."""
    if path.suffix.lower() not in {*WORKBOOKS, ".docx"} or path.stat().st_size > MOST_BYTES:
        return ""
    try:
        if path.suffix.lower() == ".docx":
            paper = seen(path.read_bytes())
            return sha256(json.dumps([paper.words, paper.looks], default=sorted).encode()).hexdigest()
        computed = _formulas(path)
        parts = (_cells(path, computed=computed)[0], _beside(path, computed))
        shown = [f"{place}={text}" for part in parts for place, text in part.items()]
    except (*BROKEN, LookupError, Problems, ParseError):
        return ""
    return sha256("\n".join(sorted(shown)).encode()).hexdigest()


def rows_shown(path: Path) -> tuple[str, list[str]]:
    """Return a hash like `shown_digest` that sorting and filtering leave too, and the rows that are hidden."""
    if path.suffix.lower() not in WORKBOOKS or path.stat().st_size > MOST_BYTES:
        return "", []
    try:
        computed = _formulas(path)
        cells, beside = _cells(path, computed=computed)[0], _beside(path, computed)
    except (*BROKEN, LookupError, Problems, ParseError):
        return "", []
    hidden = [at for at, text in cells.items() if text == HIDDEN]
    shown = [*map(str, _rows(cells).items()), *(f"{at}={text}" for at, text in beside.items())]
    shown += (at for at in hidden if at.endswith("列"))
    return sha256("\n".join(sorted(shown)).encode()).hexdigest(), [at for at in hidden if not at.endswith("列")]


def listed(changes: tuple[CellChange, ...]) -> Message:
    """Return changes as one sentence, the first of them named."""
    shown = tuple(change.sentence for change in changes[:SHOWN])
    return (
        say("{changes}等{count}处", changes=shown, count=len(changes))
        if len(changes) > SHOWN
        else say("{changes}", changes=shown)
    )


def _lines(path: Path) -> list[str]:
    """Return the lines of a text; editors differ in how they end lines and begin files."""
    return [line.rstrip() for line in recoded(path.read_bytes()).decode().splitlines()]


def _formulas(path: Path) -> dict[Cell, str]:
    return formulas(path.read_bytes()) if path.suffix.lower() in (".xlsx", ".xlsm") else {}


def _without_result(path: Path, found: Mapping[Cell, str]) -> dict[Cell, str]:
    """Return the formulas of a workbook whose result is not stored."""
    workbook = open_workbook(path, path.name)
    flaws = {name: workbook.table(name).untrusted for name in {at[0] for at in found}}
    return {at: text for at, text in found.items() if flaws[at[0]].get(at[1:]) is Flaw.FORMULA_WITHOUT_VALUE}


def _cells(*paths: Path, computed: Container[Cell], daily: Container[Cell] = ()) -> list[dict[str, Message]]:
    """Return the cells of each workbook by place; places name their sheet where any of them has several."""
    workbooks = [_opened(path) for path in paths]
    several = any(len(workbook.sheet_names) > 1 for workbook in workbooks)
    return [_cells_of(workbook, computed, daily, several=several) for workbook in workbooks]


def _opened(path: Path) -> Workbook:
    """Open a workbook with the format `0;;;` as `0;;`, of which LibreOffice makes it; its appearance tells of both."""
    if not is_zipfile(path):
        return open_workbook(path, path.name)
    with ZipFile(path) as package:
        styles, mended = _WITHOUT_NOUGHT.subn(rb'\1"', package.read(STYLES) if STYLES in package.namelist() else b"")
        if not mended:
            return open_workbook(path, path.name)
        with ZipFile(whole := io.BytesIO(), "w") as copy:
            for name in package.namelist():
                copy.writestr(name, styles if name == STYLES else package.read(name))
    return Spreadsheet(whole.getvalue(), path.name, "")


def _cells_of(
    workbook: Workbook, computed: Container[Cell], daily: Container[Cell], *, several: bool
) -> dict[str, Message]:
    cells: dict[str, Message] = {}
    for name in workbook.sheet_names:
        grid, before = workbook.grid(name), f"{name}!" if several else ""
        cells |= {before + at: text for at, text in _seen(workbook.table(name), name, computed, daily)}
        cells |= {f"{before}{address(row)}": HIDDEN for row in grid.hidden_rows}
        cells |= {f"{before}{address(0, column).rstrip('1')}列": HIDDEN for column in grid.hidden_columns}
    return cells


def _beside(path: Path, computed: Mapping[Cell, Message | str]) -> dict[Message | str, Message | str]:
    """Return what a workbook tells beside its cells, as far as its format lets that be read."""
    if path.suffix.lower() == ".ods":
        return told_in_opendocument(path.read_bytes())
    told = told_beside(path.read_bytes()) if path.suffix.lower() in (".xlsx", ".xlsm") else {}
    told.update((f"{at[0]}!{address(*at[1:])}", text) for at, text in computed.items())
    return told


def _rows(cells: Mapping[str, Message]) -> Counter[tuple[tuple[str, str], ...]]:
    """Return how often each row stands in a workbook, whatever its place. The row numbers of an entry workbook stand
    by themselves: they belong to no ballot, and people sort without them."""
    rows: dict[str, list[tuple[str, str]]] = {}
    apart = {at.rstrip("0123456789") for at, text in cells.items() if str(text) == ROW}
    for at, text in ((at, text) for at, text in cells.items() if text != HIDDEN):
        column = at.rstrip("0123456789")
        row = at if column in apart and str(text).isdecimal() else at.removeprefix(column) + column.rpartition("!")[0]
        rows.setdefault(row, []).append((column, str(text)))
    return Counter(tuple(sorted(row)) for row in rows.values())


def _rows_by_table(cells: Mapping[str, Message], beside: Path) -> dict[tuple[str, int], object]:
    return {at: _rows(table) for at, table in tables(cells, beside).items()}


def _seen(table: Table, sheet: str, computed: Container[Cell], daily: Container[Cell]) -> Iterator[tuple[str, Message]]:
    """Yield every cell that shows something, and what it shows; of one `computed`, only what lies over it, and of
    one that changes `daily` all but its figures."""
    places = {
        (row, column) for row, cells in enumerate(table.rows) for column, text in enumerate(cells) if text.strip()
    }
    for at in sorted({*places, *table.untrusted, *table.comments, *table.shapes}):
        text, flaw = ("", None) if (sheet, *at) in computed else (table.text(*at), table.untrusted.get(at))
        text = re.sub(r"\d([\d.: ]*\d)?", "#", text) if (sheet, *at) in daily else text
        drawn = at in table.shapes and (table.shapes[at].strip() or DRAWN)  # a picture has no words
        notes = (table.comments.get(at, "").strip(), drawn, flaw and LOOKS[flaw])
        shown = say("{text}", text=text)
        for note in filter(None, notes):
            shown = say("{text}［{note}］", text=shown, note=note)
        if text or any(notes):
            yield address(*at), shown


def _changes(
    old: Mapping[Any, Message | str], new: Mapping[Any, Message | str], absent: Message | str = ""
) -> Iterator[CellChange]:
    for at in {**old, **new}:
        before, after = old.get(at, absent), new.get(at, absent)
        if str(before) != str(after):
            yield CellChange(at, before, after)


def _lines_changed(old: list[str], new: list[str]) -> Iterator[CellChange]:
    for what, first, last, start, end in SequenceMatcher(None, old, new, autojunk=False).get_opcodes():
        if what != "equal":
            yield CellChange(address(start), " ".join(old[first:last]).strip(), " ".join(new[start:end]).strip())
