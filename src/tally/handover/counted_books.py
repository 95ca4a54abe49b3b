"""What counted workbooks show besides what was counted (原件里没有计入的): further sheets, and unusual looks.

Readers are sent to the originals, and those may have been dressed before the count. It is named; nobody is accused.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import numpy as np

from tally.ballots.heading_words import COVER, HEADER_WITHIN, NEVER_READ
from tally.ballots.rulings.rulings_file import SHEET as RULINGS
from tally.domain.message import Message, say
from tally.domain.problem import Problem, Problems, info, place
from tally.domain.regex import regex
from tally.folder.roster import filled_sheets
from tally.folder.team import DEPUTIES_SHEET, TEAM_SHEET
from tally.handover.free_words import letters, voted_on
from tally.handover.shown_sums import shown_sums
from tally.records.originals import original
from tally.records.resaved.saved_again import MOST_BYTES
from tally.sheets.annotations import is_total
from tally.sheets.grid import Grid
from tally.sheets.markup.stored_results import Cell, can_be_checked, formulas, results
from tally.sheets.shown.appearance import WORKBOOKS, appearance, in_words, misleads
from tally.sheets.shown.beside_cells import FROZEN, told_beside
from tally.sheets.table import address, column_of
from tally.sheets.workbook import TABLES, Workbook, open_workbook

_SEEN_WHOLE = (".xlsx", ".xlsm")
_BOOKS = ("ballots", "second", "candidates", "roster")
_NAMED = 6  # cells
_FAR = 5  # empty columns
_BY_EYE = 2 << 20  # bytes, unpacked: some thousand ballots
_AREA = regex(r"printed:([^!]+)[!.]A1:(?:\1\.)?([A-Z]+)(\d+)")
_SIGN = regex(r"\s*([○◯〇OoXx×✕✗√✓01]|不?赞成|不?同意|反对|弃权)\s*")
_OF_VOTES = regex("[当落]选|递补|(?<!选)票")
_ELECTS = regex("[当落]选|递补")
_RUNNING = regex(r"=(ROW\(\w*\)|[A-Z]\d+)([-+]\d+)?")
_GAP = regex("\\s{3,}|\u3000{2}|\\n|[\u202a-\u202e\u2066-\u2069\u200f]+")
_FRACTION = regex(r"\d{1,6}\.\d+")  # no number of ballots is one, and a format may show it rounded
_PLAIN = regex("sheet:.*|turned:255 .* ×1")  # a heading written downwards


def counted_books(record: Mapping[str, Any], root: Path, beside: Path) -> Iterator[Problem]:
    """Name both (T697) in the originals `beside` a record; what came since the count is told elsewhere."""
    books = {file["path"]: file for file in record["inputs"] if file["role"] in _BOOKS}
    for name, file in books.items():
        with suppress(Problems, OSError), TemporaryDirectory(prefix="tally-") as folder:
            path = root / name
            if path.stat().st_size > MOST_BYTES:
                continue
            if kept := original(name, file["sha256"], beside):
                (path := Path(folder, path.name)).write_bytes(kept)
            book = open_workbook(path, name)
            yield from _half_seen(book, voted_on(record)) if file["role"] in ("ballots", "second") else ()
            if path.suffix.lower() in TABLES:
                continue
            for sheet in further_sheets(book, record, file["role"]):
                if _says_something(book, sheet, voted_on(record)):
                    found = say("这张工作表里的话和数没有核对过，不能当作结果；结果以公布单（D22）为准")
                    yield info("T697", place(name, sheet), found)
            if file["role"] == "roster":  # its own words are quoted where they tell of a result
                continue
            small, listed = path.stat().st_size <= _BY_EYE, file["role"] == "candidates"
            if small and (notes := tuple(dict.fromkeys(_notes(book, voted_on(record), listed=listed)))):
                yield info("T697", name, say("这些话是人写的，不能当作结果：{texts}", texts=notes))
            yield from _marks_in_a_list(book) if small and listed else ()
            yield from _computed(book, path, voted_on(record), listed=listed) if small else ()
            yield from (*_far_columns(book), *_frozen_away(path, name)) if small and not listed else ()
            if small and file["role"] == "ballots" and path.suffix.lower() in _SEEN_WHOLE:
                yield from shown_sums(record, book, path)
            traits = None if listed else appearance(path, _BY_EYE)
            if traits is None and not listed and path.suffix.lower() in WORKBOOKS:
                yield info("T697", name, say("文件太大，显示的样子没有核对。计入的每一票见 proof.xlsx"))
            elif not listed and path.suffix.lower() not in _SEEN_WHOLE:
                yield info("T697", name, say("这种格式，缩进、对齐等显示的样子没有核对。计入的每一票见 proof.xlsx"))
            if odd := [trait for trait in traits or () if not _is_plain(trait, book)]:
                found = say(
                    "计票时就有{looks}：看到的、打印的可能与格里的字不同，比如看着是○，计入的是×。"
                    "核对原票不要用这个文件，用 proof.xlsx：计入的每一票都在那里",
                    looks=in_words(odd),
                )
                yield info("T697", name, found)


def _marks_in_a_list(book: Workbook) -> Iterator[Problem]:
    """Name lists of candidates that have the signs of ballots in row after row: they pass for the entry."""
    for grid in map(book.grid, book.sheet_names):
        if np.count_nonzero(grid.told(_SIGN.fullmatch)[grid.codes].any(axis=1)) > _FAR:
            found = say("这是当作候选人名单读的，里面的符号没有计入。计入的每一票见 proof.xlsx")
            yield info("T697", grid.place(), found)


def _half_seen(book: Workbook, names: Collection[str]) -> Iterator[Problem]:
    """Name texts in which a name may not be seen where it stands: behind a gap or a break, or turned about by signs
    that have no width. What a cell cuts off is counted all the same."""
    for grid in map(book.grid, book.sheet_names):
        texts = (grid.texts[code] for code in grid.texts.words)
        behind = ((text, letters(text[gap.end() :])) for text in texts if (gap := _GAP.search(text)))
        odd = [text for text, rest in behind if any(name in rest for name in names)]
        if odd:
            found = say(
                "这些格里，姓名在空白、换行或看不见的字符后面，未必看得见：{texts}。计入的每一票见 proof.xlsx",
                texts=tuple(f"“{_GAP.sub('…', text)[:40]}”" for text in odd[:_NAMED]),
            )
            yield info("T697", grid.place(), found)


def _frozen_away(path: Path, name: str) -> Iterator[Problem]:
    """Name the sheets whose first rows or columns are scrolled out of a frozen pane: nobody gets back to them."""
    for where in told_beside(path.read_bytes()) if path.suffix.lower() in _SEEN_WHOLE else ():
        if isinstance(where, Message) and where.values.get("kind") == FROZEN:
            yield info("T697", name, say("计票时就有{looks}，照常计入：取消冻结窗格才看得到", looks=where))


def _computed(book: Workbook, path: Path, names: Collection[str], *, listed: bool) -> Iterator[Problem]:
    """Name formulas that may show something else than was counted: all but sums and hints that are worked out here and
    speak of nobody, and the running numbers of a list."""
    grids = {name: book.grid(name) for name in book.sheet_names}
    written = formulas(path.read_bytes()) if path.suffix.lower() in _SEEN_WHOLE else {}
    worked_out: Mapping[Cell, object] = {}
    with suppress(TypeError, IndexError):  # parts that the library does not know
        worked_out = results(path.read_bytes()) if written else {}

    def is_harmless(at: Cell, formula: str) -> bool:
        dated = formula in ("=TODAY()", "=NOW()")
        if listed:
            return dated or bool(_RUNNING.fullmatch(formula))
        words = letters(str(worked_out.get(at)))
        speaks = _ELECTS.search(words) or any(name in words for name in names)
        beside = at[0] == COVER or _only_adds_up(grids[at[0]], *at[1:])
        return beside and (dated or (can_be_checked(formula) and at in worked_out and not speaks))

    computed = tuple(
        f"{at[0]}!{address(*at[1:])}"
        for at, formula in written.items()
        if at[0] in grids and not is_harmless(at, formula)
    )
    if computed:
        found = say(
            "有{count}格是公式（{cells}）：计入的是计票时存下的结果，打开时算出的可能不同。计入的每一票见 proof.xlsx",
            count=len(computed),
            cells=computed[:_NAMED],
        )
        yield info("T697", book.shown, found)


def _far_columns(book: Workbook) -> Iterator[Problem]:
    """Name columns that stand far from the others."""
    for grid in (book.grid(name) for name in book.sheet_names if name != COVER):
        filled = np.flatnonzero(grid.codes.any(axis=1))
        for column in filled[1:][np.diff(filled) > _FAR][:1].tolist():
            yield info("T697", grid.place(0, column), say("隔着许多空列，这里还有内容：打开时不一定看得见"))


def _only_adds_up(grid: Grid, row: int, column: int) -> bool:
    """Whether a cell stands in a row of totals, or in a column that is never read."""
    above = grid.column_texts(column)[: min(row, HEADER_WITHIN)] if column < grid.columns else []
    beside = grid.row_texts(row) if row < grid.rows else ()
    return not NEVER_READ.isdisjoint(above) or any(map(is_total, beside[:column]))


def further_sheets(book: Workbook, record: Mapping[str, Any], role: str) -> list[str]:
    """Return the sheets, of several, that are neither a contest's own, nor named, nor that of the rulings; of a roster,
    those behind the people."""
    if role == "roster":
        return [name for name in filled_sheets(book) if name not in (TEAM_SHEET, DEPUTIES_SHEET)][1:]
    own = set() if role == "candidates" else {RULINGS}
    parts = (file["sheet"] for file in record["inputs"] if file["path"] == book.shown and file.get("sheet"))
    named = {part if part in book.sheet_names else part.rpartition("!")[0] for part in parts if role == "second"}
    own |= named
    for contest in () if named else record["contests"]:
        piles = {pile["name"].partition(" › ")[2] for pile in contest.get("piles", ())}.intersection(book.sheet_names)
        own.update(piles or [contest[key] for key in ("office", "id") if contest[key] in book.sheet_names][:1])
    further = [name for name in book.sheet_names if name not in own]
    if len(further) < len(book.sheet_names):
        return further
    return further if further[1:] and sum(any(book.grid(name).texts) for name in further) > 1 else []


def _says_something(book: Workbook, sheet: str, names: Collection[str]) -> bool:
    """Whether a sheet is more than empty, a cover without candidates, or bare names under a name that says nothing."""
    texts = {*map(letters, book.grid(sheet).texts)} - {""}
    if sheet == COVER:
        return any(name in text for name in names for text in texts)
    return bool(texts.difference(names)) or (bool(texts) and sheet not in ("人员", "候选人"))


def _notes(book: Workbook, names: Collection[str], *, listed: bool) -> Iterator[str]:
    """Quote the heads and feet of pages that name a candidate, and what speaks of votes where they are `listed`."""
    for grid in map(book.grid, book.sheet_names):
        yield from (f"“{text}”" for text in grid.margins if any(name in letters(text) for name in names))
        rounded = (text for text in grid.texts if grid.sheet == COVER and _FRACTION.fullmatch(text))
        yield from (f"“{text}”" for text in rounded)
        yield from (f"“{text}”" for text in grid.texts if listed and _OF_VOTES.search(letters(text)))


def _is_plain(trait: str, book: Workbook) -> bool:
    if (area := _AREA.fullmatch(trait)) and area[1] in book.sheet_names:
        rows, right, bottom = book.table(area[1]).rows, column_of(area[2].encode()), int(area[3])
        return not any(any(row[right if at < bottom else 0 :]) for at, row in enumerate(rows))
    return not misleads([trait]) or _PLAIN.fullmatch(trait) is not None
