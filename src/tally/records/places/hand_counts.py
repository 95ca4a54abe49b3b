"""Hand counts that a counting place cannot test (带到合并处的手工数): they are of more ballots than it has.

They travel in its partial count, and the merge holds them against all ballots as a count of all files would.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import chain, islice
from typing import Any

import numpy as np

from tally.ballots.by_hand.figures import Noted
from tally.ballots.by_hand.results import against_the_whole
from tally.ballots.by_hand.totals import of_no_ballots
from tally.counting.canvass import Canvass
from tally.counting.piles import Counted
from tally.counting.whole_hall import of_its_own_team
from tally.domain.ballot import Origin
from tally.domain.count import Tallied
from tally.domain.problem import Problem
from tally.sheets.grid import grid_of_rows

HandCount = Mapping[str, Any]
_MOST, _LONGEST = 64, 20  # hand counts of a place; characters of a cell


def sent_along(counted: Counted) -> list[HandCount]:
    """Return what a place could not test as a partial count has it: a heading, and a text for each candidate."""
    return [
        {
            "contest": contest,
            "total": total,
            "file": one.grid.file,
            "sheet": one.grid.sheet,
            "cell": [*one.grid.cell_of(*one.cell)],
            "heading": one.grid.text(*one.cell)[:_LONGEST],
            "texts": [text[:_LONGEST] for text in one.texts],
        }
        for total, noted in ((False, counted.noted), (True, counted.totals))
        for contest, one in noted[:_MOST]
    ]


def against_the_merged(canvass: Canvass, sent: Sequence[HandCount]) -> Iterator[Problem]:
    """Warn, once for a contest, where one place's hand counts are not what the ballots give (T857)."""
    for result in (result for result in canvass.results if result.piles):
        contest, people = result.contest, len(result.contest.candidates)
        if own := [one for one in sent[: 2 * _MOST] if (one["contest"], len(one["texts"])) == (contest.id, people)]:
            noted, totals = ([_noted(one) for one in own if one["total"] is total] for total in (False, True))
            piles = [Tallied(contest.id, pile.name, pile.count) for pile in result.piles]
            found = chain(
                against_the_whole(noted, piles, contest, canvass.election),
                of_no_ballots([one for one in totals if one.figures], piles, contest),
                of_its_own_team(noted, piles, contest),
            )
            yield from islice(found, 1)


def _noted(sent: HandCount) -> Noted:
    grid = grid_of_rows(sent["file"], sent["sheet"], [[sent["heading"] or " "]])
    row, column = (np.array([[at]]) for at in sent["cell"])
    return Noted(replace(grid, origin=Origin(row, column)), (0, 0), [text[:_LONGEST] for text in sent["texts"]])
