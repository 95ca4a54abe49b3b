"""Whether a file was only opened and saved again since it was counted (重新保存), and else which cells were changed.

What a person sees is compared, not bytes: a cell's text, whether it is struck out or hidden, comments, drawings.
The program stores no results of its formulas and saving adds them, so there the formula is compared.
"""

from __future__ import annotations

import json
import re
from collections import Counter
from collections.abc import Iterator, Mapping
from contextlib import suppress
from difflib import SequenceMatcher
from hashlib import sha256
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any
from xml.etree.ElementTree import ParseError

from tally.domain.frozen import frozen
from tally.domain.message import Message, say
from tally.domain.problem import Problems
from tally.domain.text_file import recoded
from tally.folder.election import FILE as ELECTION
from tally.folder.election import read_election
from tally.records.originals import original
from tally.records.resaved.cells_shown import (
    HIDDEN,
    LOOKS,
    as_saved,
    cells_shown,
    formulas_in,
    rows_of,
    shown_beside,
    values_shown,
    without_result,
)
from tally.records.resaved.moved_rows import stay_in_their_sums, tables, teams_kept
from tally.records.store import FILE as RECORD
from tally.records.store import read_record
from tally.sheets.markup.archive import BROKEN
from tally.sheets.markup.stored_results import Cell, figures_as_text, of_the_day
from tally.sheets.shown.appearance import WORKBOOKS, appearance, new_in
from tally.sheets.shown.beside_cells import FORMULA
from tally.sheets.shown.format_rules import format_rules
from tally.sheets.shown.renamed import named_back, renamed_sheets
from tally.sheets.shown.word_seen import seen
from tally.sheets.shown.xls_rules import same_rules
from tally.sheets.table import Flaw, address
from tally.sheets.workbook import TABLES, open_workbook

SHOWN = 5
MOST_BYTES = 32 << 20  # of a workbook that nobody counted, and that is looked through all the same
_TEXTS = frozenset({".toml", ".json"})
# No list of what can mislead the eye is complete; so a file with other bytes is never vouched for without one of these.
SEE_ORIGINAL = say("显示的样子可能不同：要看，就看 counted.zip 里计票时的原件")
SEE_SIGNED = say("显示的样子可能不同：以签了字的纸和封存时的备份为准")
_WITH_TOTALS = say("重新排过的（每一行录入的字没有变；“合计”几行也排了进去，公式错位了，算出的数不能看）")
_ASTRAY = say("重新排过的（每一行的字没有变；有的行不在原来的表头下面了）")
_WITH_FORMULAS = say("重新排过的（每一行录入的字没有变；表里有公式，排序以后算出的编号、名次和合计不能担保）")
_OUT_OF_RANGE = say("挪动过的（每一行的字没有变；公式没有跟着挪，算出的数不能看）")
SORTED = say("重新排过的")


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
            before = formulas_in(then)
            uncomputed = without_result(then, before)
            old, new = cells_shown(then, now, computed=uncomputed, daily=of_the_day(before))
            saved = as_saved(old, new) if now.suffix.lower() in TABLES else old
            lost, old = (tuple(_changes(old, saved)), saved) if rows_of(saved) == rows_of(new) else ((), old)
            changes = tuple(_changes(old, new))
            if changes and same_rules(then, now):
                changes = tuple(one for one in changes if not _comes_of_saving(one))
            several = any("!" in at for at in old)
            sums = _sums(uncomputed, several=several)
            moved = changes and rows_of(old | sums) == rows_of(new | sums)
            if moved and teams_kept(entry, beside, (then, now), (old, new), before.values()):
                astray = (_in_another_order(_ASTRAY),)
                same = _rows_by_table(old, beside) == _rows_by_table(new, beside)
                changes = _of_sorting(changes, entry["role"], beside) if same else astray
                if before and not stay_in_their_sums(old, new, _totals(before, several=several)):
                    changes = (_in_another_order(_OUT_OF_RANGE),)
            elif changes and before and before == formulas_in(now) and _only_moved(then, before, now, before):
                changes = (_in_another_order(_WITH_FORMULAS), *changes)
            written = formulas_in(now)
            if changes and entry["role"] == "ballots" and written != before and _only_moved(then, before, now, written):
                return (_in_another_order(_WITH_TOTALS),)
            after = {at: text if at in before else FORMULA for at, text in written.items()}
            told = tuple(_changes(shown_beside(then, before), shown_beside(now, after), say("没有")))
            told += tuple(_changes(_how_many_formulas(then), _how_many_formulas(now))) if not told else ()
            told += _turned_to_text(then, now) if before and not changes and now.suffix.lower() == ".xlsx" else ()
        except (*BROKEN, KeyError, Problems, ParseError):
            return None
    what = say("工作表的名称") if changes or told else say("格里的字都没有变，只改了工作表的名称")
    return (*(CellChange(what, *names) for names in renamed), *lost, *changes, *told)


def _in_another_order(how: Message) -> CellChange:
    return CellChange(say("各行的次序"), say("计票时的"), how)


def cells_changed(then: Path, now: Path) -> tuple[CellChange, ...]:
    """Return the cells in which two workbooks differ to the eye; none where one cannot be read."""
    with suppress(*BROKEN, KeyError, Problems, ParseError):
        old, new = cells_shown(then, now, computed=without_result(then, formulas_in(then)))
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
    (old,), (new,) = cells_shown(then, computed=before), cells_shown(now, computed=after)
    moved = any(HIDDEN not in (one.old, one.new) for one in _changes(old, new))
    return len(before) == len(after) and moved and rows_of(old) == rows_of(new)


def _sums(written: Mapping[Cell, str], *, several: bool) -> dict[str, Message]:
    """Return the formulas that add up other rows, by place: a label that moves away from one was not merely sorted."""
    return {
        f"{sheet}!" * several + address(row, column): say("{text}", text=formula)
        for (sheet, row, column), formula in written.items()
        if not re.search(rf"[A-Z]{row + 1}\b", formula)
    }


def _totals(written: Mapping[Cell, str], *, several: bool) -> dict[str, Message]:
    """Return those of the `_sums` that add up their own column; beside the ballots, a sum parts none of them."""
    own = {at: text for at, text in written.items() if re.search(rf":\$?{address(0, at[2])[:-1]}\$?\d", text)}
    return _sums(own, several=several)


def _of_sorting(changes: tuple[CellChange, ...], role: str, beside: Path) -> tuple[CellChange, ...]:
    """Return what is left of changes that only moved whole rows. Ballots have no order; a list has one."""
    hidden = tuple(one for one in changes if HIDDEN in (one.old, one.new))
    if role in ("ballots", "second") or hidden == changes:
        return hidden
    now = SORTED if _stand_as_counted(beside) else say("重新排过的（每一行的字没有变，但候选人的次序是照名单定的）")
    return (_in_another_order(now), *hidden)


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
            old, new = cells_shown(then, now, computed=formulas_in(then))
            old = as_saved(old, new)
            moved = (str(one.place) for one in _changes(old, new) if HIDDEN not in (one.old, one.new))
            if rows_of(old) == rows_of(new):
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
    old, new = cells_shown(then, now, computed=())
    changes = _changes(old, new) if rows_of(old) != rows_of(new) else ()
    stored = (one for one in changes if not str(one.new).startswith(str(one.old)))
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
        computed = formulas_in(path)
        parts = (values_shown(path, computed), shown_beside(path, computed))
        shown = [f"{place}={text}" for part in parts for place, text in part.items()]
    except (*BROKEN, LookupError, Problems, ParseError):
        return ""
    return sha256("\n".join(sorted(shown)).encode()).hexdigest()


def rows_shown(path: Path) -> tuple[str, list[str]]:
    """Return a hash like `shown_digest` that sorting and filtering leave too, and the rows that are hidden."""
    if path.suffix.lower() not in WORKBOOKS or path.stat().st_size > MOST_BYTES:
        return "", []
    try:
        computed = formulas_in(path)
        cells, beside = values_shown(path, computed), shown_beside(path, computed)
    except (*BROKEN, LookupError, Problems, ParseError):
        return "", []
    hidden = [at for at, text in cells.items() if text == HIDDEN]
    shown = [*map(str, rows_of(cells).items()), *(f"{at}={text}" for at, text in beside.items())]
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


def _rows_by_table(cells: Mapping[str, Message], beside: Path) -> dict[tuple[str, int], object]:
    return {at: rows_of(table) for at, table in tables(cells, beside).items()}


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
