"""Figures that a formula gives and nobody counted (算出来的数): they pass every test of sums, right or not."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from xml.etree.ElementTree import ParseError

from tally.ballots.ballot_columns import TIMES_HEADING
from tally.domain.ballot import Batch
from tally.domain.message import say
from tally.domain.problem import Problem, place, warning
from tally.sheets.grid import Grid
from tally.sheets.package import BROKEN
from tally.sheets.table import address

_ADDED = r"\d{1,6}(\+\d{1,6})+"
_TELLING = 4  # different figures that two teams do not share by chance
_CELL = r"(?<![!\w])\$?([A-Z]{1,3})\$?(\d+)"
_MOST_BYTES = 1 << 18  # formulas are read slowly, and the hall waits
_COMPARE = say("对照签了字的计票单，改正抄错的数")
Cell = tuple[int, int]


def figures_worked_out(grid: Grid, people: Sequence[Sequence[Cell]], file: Path) -> Iterator[Problem]:
    """Warn of a figure that a formula takes from the same person's others: then they add up whatever was mistyped.
    So too of `_plain_sums`."""
    written = _formulas(grid, file)
    for cells in people:
        own = {grid.address(*cell) for cell in cells}
        for cell in cells:
            if own.intersection(map("".join, re.findall(_CELL, written.get(grid.cell_of(*cell), "")))):
                found = say("这个数是用同一人的别的数减出来的：赞成票抄错、漏加，也总能对上有效票数，程序查不出")
                yield warning("T857", grid.place(*cell), found, _COMPARE, "I2")
                return
    yield from _plain_sums(grid, [cell for cells in people for cell in cells], written)


def _plain_sums(grid: Grid, cells: Sequence[Cell], written: Mapping[Cell, str]) -> Iterator[Problem]:
    """Warn of teams' figures added up in a cell (=22+27+24) that shows another sum, or with one team twice in all."""
    texts = {cell: written.get(grid.cell_of(*cell), "").lstrip("=+") for cell in cells}
    sums = {cell: [*map(int, text.split("+"))] for cell, text in texts.items() if re.fullmatch(_ADDED, text)}
    for cell in [cell for cell, parts in sums.items() if str(sum(parts)) != grid.text(*cell)][:1]:
        found = say("合计写的是{told}，各组之和是{total}", told=grid.text(*cell), total=sum(sums[cell]))
        yield warning("T857", grid.place(*cell), found, say("在表格软件里按 F9 重新计算，保存，再计票"))
    teams = [team for team in zip(*sums.values(), strict=False) if len({*team}) >= _TELLING]
    if len({*teams}) < len(teams):
        found = say("每个公式里都有两个加数相同：可能把一个组加了两遍")
        yield warning("T857", grid.place(*min(sums)), found, _COMPARE)


def heaps_by_remainder(grid: Grid, piles: Sequence[Batch], file: Path) -> Iterator[Problem]:
    """Warn of a 张数 that is what the others leave of all ballots (T857): then none can ever be missing."""
    columns = {grid.cell_of(0, at)[1] for pile in piles if (at := pile.columns.get(TIMES_HEADING)) is not None}
    rows = {grid.cell_of(row, 0)[0] for pile in piles if pile.rows is not None for row in pile.rows.tolist()}
    for (row, column), text in _formulas(grid, file).items():
        if row in rows and column in columns and re.search(rf"-(SUM)?\(?\$?{address(0, column)[:-1]}\$?\d", text):
            found = say("这个张数是减出来的，不是数出来的：漏录的票都会算进这一行，程序查不出")
            yield warning("T857", place(grid.place(), address(row, column)), found, say("数一遍这一摞，填上张数"))
            return


def stale_results(grid: Grid, file: Path) -> Iterator[Problem]:
    """Warn of a sheet that is set to manual calculation, unless its formulas come to what is stored (T324)."""
    from tally.sheets.stored_results import doubted_results

    cells = [""]
    with suppress(*BROKEN, LookupError, TypeError, ParseError):
        if file.stat().st_size <= _MOST_BYTES:
            doubted = (cell.rpartition("!") for some in doubted_results(file.read_bytes()) for cell in some)
            cells = [cell for sheet, _, cell in doubted if sheet == grid.sheet]
    for cell in cells[:1]:
        found = say("工作簿设成了手动计算，公式存下的结果可能还是改动以前的；读的是存下的")
        yield warning("T324", place(grid.place(), cell), found, say("在“公式”的“计算选项”里选“自动”，保存，再计票"))


def _formulas(grid: Grid, file: Path) -> dict[Cell, str]:
    from tally.sheets.stored_results import formulas

    with suppress(*BROKEN, LookupError, ParseError):
        if file.suffix.lower() == ".xlsx" and file.stat().st_size <= _MOST_BYTES:
            return {cell[1:]: text for cell, text in formulas(file.read_bytes()).items() if cell[0] == grid.sheet}
    return {}
