"""Rows that were laid out with a sign in every cell, and that nobody may have touched since (没有动过的行).

A sheet of tick boxes has FALSE or □ wherever nobody clicked, and some typists fill theirs with 0 beforehand. There a
ballot that was skipped leaves no empty row.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

import numpy as np

from tally.ballots.ballot_columns import BALLOT_COLUMNS
from tally.ballots.ballot_numbers import in_short
from tally.ballots.headings import Headings
from tally.ballots.written_cells import Flags, filled
from tally.domain.legend import DITTO, EMPTY_BOXES, UNTICKED, Legend, Mark, fold
from tally.domain.message import say
from tally.domain.problem import Problem, error, info, warning
from tally.sheets.grid import Grid, Rows

_NOBODY = ("无", "(无)")
_STROKES = frozenset(map(fold, ("/", "\\", "-", "--", "—", "——")))
_FEW = 3  # candidates, all of whom an elector may well oppose; ballots, all of which may be blank


def approving_unticked(grid: Grid, legend: Legend) -> Flags:
    """Flag the texts that are such a sign and approve, as the empty cell does under L3: they are as empty as it is."""
    signs = {own for own, drawn in legend.own_signs.items() if not drawn and own in UNTICKED}
    texts = grid.texts if signs and legend.empty is Mark.APPROVE else ()
    return grid.among([code for code, text in enumerate(texts) if fold(text) in signs])


def without_idle_signs(grid: Grid, headings: Headings, legend: Legend) -> Grid:
    """Return the sheet without what stands for no sign where no name is written in: an empty box, the typists' own."""
    signs = {headings.names[box]: at for box, at in headings.signs.items() if box in headings.names}
    used = grid.used(*(grid.codes[at] for at in signs.values())) if signs else ()
    idle = [at for at in used if at and (fold(grid.texts[at]) in EMPTY_BOXES or legend.is_undrawn(grid.texts[at]))]
    if not idle:
        return grid
    codes = grid.codes.copy()
    for name, sign in signs.items():
        codes[sign, grid.among(idle)[codes[sign]] & grid.blank()[codes[name]]] = 0
    return replace(grid, codes=codes)


def without_nobodies(grid: Grid, headings: Headings, legend: Legend) -> tuple[Grid, list[Problem]]:
    """Return the sheet without 无 where nobody is written in, and say so (T320); a row with nothing else is then still
    one that nobody typed. Not where 无 is the typists' sign for a mark: that row may be one column too far.

    A stroke through the box is read likewise where most rows have it; on a few it may be the elector's.
    """
    boxes = [*headings.names.values(), *headings.signs.values()]
    used = grid.used(*(grid.codes[at] for at in boxes)) if boxes else ()
    words = [code for code in used if (text := fold(grid.texts[code])) in _NOBODY and text not in legend.meanings]
    strokes = [code for code in used if (text := fold(grid.texts[code])) in _STROKES and text not in legend.meanings]
    ruled = [one for code in strokes for one in _ruled_off(grid, headings, code)]
    if not (words or ruled):
        return grid, []
    codes = grid.codes.copy()
    codes[boxes] *= ~grid.among(words)[codes[boxes]]
    for column, rows in ruled:
        codes[column, rows] = 0
    text = "无" if words else grid.text(int(ruled[0][1][0]), ruled[0][0]).strip()
    said = say("另选他人一列里的“{text}”，当作没有另选他人", text=text)
    return replace(grid, codes=codes), [info("T320", grid.place(), said)]


def _ruled_off(grid: Grid, headings: Headings, stroke: int) -> Iterator[tuple[int, Rows]]:
    """Yield column and rows of the boxes that mostly have the `stroke` for a name, and the same or no sign."""
    typed = int(np.count_nonzero(grid.codes[[*headings.candidates], headings.row + 1 :].any(axis=0)))
    for box, name in headings.names.items():
        sign = headings.signs.get(box, name)
        rows = np.flatnonzero((grid.codes[name] == stroke) & np.isin(grid.codes[sign], (0, stroke)))
        if 2 * len(rows) > max(typed, _FEW):
            yield from ((name, rows), (sign, rows))


def untouched_rows(grid: Grid, headings: Headings, rows: Rows, legend: Legend) -> list[Problem]:
    """Say which rows have such a sign for every candidate and nothing else (T684, a warning); refuse a sheet that has
    no others (T338). A 备注 of its own shows that somebody looked at the ballot."""
    signs = {
        own
        for own, drawn in legend.own_signs.items()
        if own in UNTICKED and legend.meanings[own] is not Mark.APPROVE
        if len(headings.candidates) > (_FEW if drawn else 1)
    }
    if not (signs and headings.candidates and len(rows)):
        return []
    used = grid.used(*(grid.codes[column, rows] for column in headings.candidates))
    preset = grid.among([code for code in used if fold(grid.texts[code]) in signs])
    seen = (at for kind, at in headings.of_ballot.items() if BALLOT_COLUMNS[kind].on_the_paper)
    touched = filled(grid, headings.candidates, rows, preset)
    touched |= filled(grid, (headings.candidates[0], *headings.names.values(), *seen), rows, grid.blank() | preset)
    if headings.remark is not None:
        remarks = grid.codes[headings.remark, rows]
        common = np.bincount(remarks[touched], minlength=len(grid.texts)) > _FEW
        idle = common | grid.blank() | grid.told(lambda text: fold(text) in DITTO or text.startswith(("未", "待")))
        touched |= (~idle | grid.told(lambda text: "已核对" in text))[remarks]
    if not (left := rows[~touched].tolist()):
        return []
    first, sign = headings.candidates[0], grid.text(left[0], headings.candidates[0]).strip()
    remedy = say("对照选票：漏录的补录；票上确实一个人也没有选的，备注写“已核对”")
    if len(left) == len(rows) > _FEW:
        return [error("T338", grid.place(), say("每一格都是 {sign}，这张表可能还没有录入", sign=sign), remedy)]
    if headings.number is None:
        which = say("第{row}行", row=in_short([str(grid.row_number(row)) for row in left]))
    else:
        which = say("票号{numbers}", numbers=in_short([grid.text(row, headings.number).strip() for row in left]))
    found = say("{ballots}每一格都是 {sign}，可能还没有录入；已按一个人也没有选计", ballots=which, sign=sign)
    return [warning("T684", grid.place(left[0], first), found, remedy)]
