"""Figures that a formula gives and nobody counted (算出来的数): they pass every test of sums, right or not."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from itertools import islice, product
from pathlib import Path
from xml.etree.ElementTree import ParseError

import numpy as np

from tally.ballots.ballot_columns import NUMBER_HEADING, TIMES_HEADING
from tally.ballots.remarks import Pile
from tally.domain.ballot import Batch
from tally.domain.count import AnyPile
from tally.domain.message import say
from tally.domain.problem import Problem, place, warning
from tally.domain.remedies import CHECK_THE_TALLY_SHEET
from tally.sheets.grid import Grid
from tally.sheets.markup.archive import BROKEN
from tally.sheets.markup.sheet_scan import FORMULA_ROWS
from tally.sheets.table import address

_ADDED = r"\d{1,6}(\+\d{1,6})+"
_TELLING = 4  # different figures that two teams do not share by chance
_CELL = r"(?<![!$\w])\$?([A-Z]{1,3})\$?(\d+)"
_REFERENCE = r"(('[^']{1,99}'|[^!(]{1,99})!)?\$?[A-Z]{1,3}\$?\d+"
_ELSEWHERE = r"![$A-Z\d:]+"  # cells of another sheet
_REMAINDER = r"-(SUM)?\(?(\$?{}\$?|\d)\d"  # less other cells of a column, or less ten and more
_MOST_BYTES = 1 << 18  # formulas are read slowly, and the hall waits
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
                yield warning("T857", grid.place(*cell), found, CHECK_THE_TALLY_SHEET, "I2")
                return
    figures = [cell for cells in people for cell in cells]
    yield from _opaque(grid, {grid.cell_of(*cell) for cell in figures} - {*written})
    yield from islice(_from_a_rival(grid, people, written), 1)
    yield from _plain_sums(grid, figures, written)
    yield from islice(_added_twice(grid, figures, written), 1)


def _from_a_rival(grid: Grid, people: Sequence[Sequence[Cell]], written: Mapping[Cell, str]) -> Iterator[Problem]:
    """Warn of a figure that is worked out from another person's, or another team's (=120-B2)."""
    counted = {grid.address(*cell): cell for cells in people for cell in cells}
    for cell in counted.values():
        text = re.sub(_ELSEWHERE, "", written.get(grid.cell_of(*cell), ""))
        for other in sorted(counted.keys() & map("".join, re.findall(_CELL, text))):
            found = say("这个数是从 {cell} 算出来的，不是数出来的：不赞成一个人的票，不一定赞成另一个", cell=other)
            yield warning("T857", grid.place(*cell), found, CHECK_THE_TALLY_SHEET)


def marks_worked_out(grid: Grid, piles: Sequence[Pile]) -> Iterator[Problem]:
    """Warn of marks that are formulas where the rest of the ballot, or most ballots, are typed (T857): nobody read
    those off a paper."""
    for pile in piles:
        own = [pile.batch.columns[who.key] for who in pile.contest.candidates if who.key in pile.batch.columns]
        places = (pile.cells[0], np.c_[own]) if pile.batch.origin is None else (one[own] for one in pile.cells)
        rows, columns = (one[:, :FORMULA_ROWS].T.tolist() for one in np.broadcast_arrays(*places))
        ballots = [{*zip(*ballot, strict=True)} for ballot in zip(rows, columns, strict=True)]
        mostly_typed = 2 * sum(map(grid.formula_cells.isdisjoint, ballots)) > len(ballots)
        for cells in ballots:
            if (worked := cells & grid.formula_cells) and (worked != cells or mostly_typed):
                found = say("这一格是公式，同一张票的别的格却是录入的：它不是照选票录的")
                if worked == cells:
                    found = say("这张票各格都是公式，别的票却是录入的：它不是照选票录的")
                where = place(grid.place(), address(*min(worked)))
                yield warning("T857", where, found, say("清除这些公式，照选票录入"))
                return


def with_numbers_worked_out(grid: Grid, pile: AnyPile) -> AnyPile:
    """Return a pile that knows whether its 票号 are formulas (=ROW()-1; =A2+1, below a first one that is typed)."""
    if isinstance(pile, Batch) and any(
        pile.cell(at, NUMBER_HEADING) in grid.formula_cells for at in pile.first_of_rows()[:2]
    ):
        return replace(pile, numbered_by_formula=True)
    return pile


def _added_twice(grid: Grid, cells: Sequence[Cell], written: Mapping[Cell, str]) -> Iterator[Problem]:
    """Warn of a sum of cells that has one of them twice (=一组!B2+二组!B2+二组!B2)."""
    for cell in cells:
        text = re.sub(r"^SUM\((.*)\)$|\$", r"\1", written.get(grid.cell_of(*cell), "").lstrip("=+"))
        terms = Counter(re.split("[+,]", text))
        if all(re.fullmatch(_REFERENCE, term) for term in terms) and len(terms) < terms.total():
            found = say("公式里同一格加了两遍：{cell}", cell=terms.most_common(1)[0][0])
            yield warning("T857", grid.place(*cell), found, CHECK_THE_TALLY_SHEET)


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
        yield warning("T857", grid.place(*min(sums)), found, CHECK_THE_TALLY_SHEET)


def heaps_by_remainder(grid: Grid, piles: Sequence[Batch], file: Path) -> Iterator[Problem]:
    """Warn of a 张数 that is what the others leave of all ballots (T857): then none can ever be missing."""
    columns = {grid.cell_of(0, at)[1] for pile in piles if (at := pile.columns.get(TIMES_HEADING)) is not None}
    if not columns:
        return
    rows = {grid.cell_of(row, 0)[0] for pile in piles if pile.rows is not None for row in pile.rows.tolist()}
    written = _formulas(grid, file)
    yield from _opaque(grid, {*product(rows, columns)} - {*written})
    for (row, column), text in written.items():
        if row in rows and column in columns and re.search(_REMAINDER.format(address(0, column)[:-1]), text):
            found = say("这个张数是减出来的，不是数出来的：漏录的票都会算进这一行，程序查不出")
            yield warning("T857", place(grid.place(), address(row, column)), found, say("数一遍这一摞，填上张数"))
            return


def _opaque(grid: Grid, cells: set[Cell]) -> Iterator[Problem]:
    """Warn of a formula among the figures in a format whose formulas are not read (T324)."""
    for cell in sorted(cells & grid.formula_cells)[:1]:
        found = say("这个数是公式，这种格式看不出怎样算的；要是减出来的，漏加、漏录都查不出")
        yield warning("T324", place(grid.place(), address(*cell)), found, say("另存为 .xlsx 再计票"))


def stale_results(grid: Grid, file: Path) -> Iterator[Problem]:
    """Warn of a sheet that is set to manual calculation, unless its formulas come to what is stored (T324)."""
    from tally.sheets.markup.stored_results import doubted_results

    cells = [""]
    with suppress(*BROKEN, LookupError, TypeError, ParseError):
        if file.stat().st_size <= _MOST_BYTES:
            doubted = (cell.rpartition("!") for some in doubted_results(file.read_bytes()) for cell in some)
            cells = [cell for sheet, _, cell in doubted if sheet == grid.sheet]
    for cell in cells[:1]:
        found = say("工作簿设成了手动计算，公式存下的结果可能还是改动以前的；读的是存下的")
        yield warning("T324", place(grid.place(), cell), found, say("在“公式”的“计算选项”里选“自动”，保存，再计票"))


def _formulas(grid: Grid, file: Path) -> dict[Cell, str]:
    from tally.sheets.markup.stored_results import formulas

    with suppress(*BROKEN, LookupError, ParseError):
        if file.suffix.lower() in (".xlsx", ".xlsm", ".et") and file.stat().st_size <= _MOST_BYTES:
            return {cell[1:]: text for cell, text in formulas(file.read_bytes()).items() if cell[0] == grid.sheet}
    return {}
