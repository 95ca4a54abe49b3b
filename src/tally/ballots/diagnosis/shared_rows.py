"""Rows that hold a ballot of each contest (并排): one that is empty for one contest still has the other's ballot."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from tally.ballots.ballot_rows import UNTYPED
from tally.ballots.layouts.layout import Part
from tally.domain.legend import fold
from tally.domain.message import say
from tally.domain.problem import Problem
from tally.sheets.grid import Grid
from tally.sheets.table import addressed


def of_its_contest(part: Part, parts: int, problems: Iterable[Problem]) -> Iterator[Problem]:
    """Say of rows without marks whose are meant (T336, T338, T684), and let nobody delete the others with them."""
    if parts < 2 or part.layout not in ("side-by-side", "form", "names"):
        yield from problems
        return
    remedy = say(
        "对照选票补录；确是空白票的，备注写“空白票”。这一种本来就少几张的，每种选票各用一张工作表；"
        "另一种也空着的行才可以删去"
    )
    for one in problems:
        empty = one.found == UNTYPED or one.code == "T336"
        named = replace(one, found=say("{place}：{found}", place=part.contest.office, found=one.found))
        yield replace(named, remedy=remedy) if empty else named if one.code == "T684" else one


def unless_told_apart(sheet: Grid, parts: Sequence[Part], problems: Iterable[Problem]) -> Iterator[Problem]:
    """Leave out that two heaps are marked alike (T883) where the other contest's marks in their rows are not."""
    shared = len(parts) > 1 and all(part.layout == "side-by-side" for part in parts)
    for one in problems:
        cell, other = addressed(one.place), one.found.values.get("row")
        if shared and one.code == "T883" and cell and isinstance(other, int):
            pairs = zip(sheet.row_texts(cell[0]), sheet.row_texts(other - 1), strict=True)
            if any({fold(own), fold(theirs)} == {"○", "×"} for own, theirs in pairs):
                continue
        yield one
