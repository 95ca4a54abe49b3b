"""A sheet that is called like those counted (东村、西村, and then 南村), and of which nothing is.

Whatever layout its typist has made up, or if it is still empty, its name tells that it is one more pile.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from tally.ballots.other_team import A_PLACE, teams_named
from tally.domain.count import AnyPile
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.sheets.grid import Grid

_A_PART = regex(rf"\W*(\w{{1,10}}?(?:{A_PLACE}))\W*(?:[党纪]委(?:委员)?)?(?:选票)?\W*")
_COMES_LATE = regex(r"流动票箱\d?|分会场|补投")


def called_like_the_piles(aside: Sequence[Grid], piles: Sequence[AnyPile]) -> Iterator[Problem]:
    """Warn of each sheet `aside` that is called after a part of the hall of which no pile is (T879). Beside a single
    sheet for the whole hall only an empty one for a late box is: the others may be counts by hand of its parts."""
    counted = dict.fromkeys(filter(None, (_part(name) for pile in piles for name in pile.name.split(" › ")[1:2])))
    by_teams = any(teams_named(pile.name.partition(" › ")[2]) for pile in piles)
    for grid in aside:
        part = _part(grid.sheet) or grid.sheet.strip()
        late = _COMES_LATE.fullmatch(part) and (by_teams or not grid.rows)
        if (late or (counted and _part(grid.sheet))) and part not in counted and not teams_named(part):
            found = say("这张工作表像是“{part}”的票，没有计入", part=part)
            remedy = say("是另一摞票的，照计入的工作表的排法录好，再计票；已经录在别处的，不用改")
            yield warning("T879", grid.place(), found, remedy)


def _part(sheet: str) -> str:
    """Return the part of the hall that a sheet is called after.

    >>> [*map(_part, ("南村", "南村-党委", "机关支部选票", "南村名册", "说明"))]
    ['南村', '南村', '机关支部', '', '']
    """
    return said[1] if (said := _A_PART.fullmatch(sheet)) else ""
