"""Whether a trial count (试算) has all the ballots.

Without a number from the hall nothing can tell; but where the 票号 are not simply 1, 2, 3, or all are one team's, the
counters are shown what was counted.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from tally.ballots.ballot_numbers import in_short
from tally.ballots.other_team import teams_named
from tally.counting.canvass import Canvass, Pile
from tally.domain.message import Message, say

_MOST = 4096  # ballots
_SHOWN = 6  # ranges


def part_of_the_hall(canvass: Canvass) -> Iterator[Message]:
    """Yield one sentence if the ballots may be a part only."""
    piles = [pile for result in canvass.results if result.collected <= _MOST for pile in result.piles]
    if counted := _uneven_numbers(piles) or _sole_team(piles):
        yield say("计的只是{counted}。还有别的票的，一起给出；写 --present 实到人数，就核对张数。", counted=counted)


def _uneven_numbers(piles: Sequence[Pile]) -> Message | None:
    whole = sorted({at for pile in piles for run in zip(*pile.numbers.runs, strict=True) for at in range(*run)})
    texts = sorted({text for pile in piles for text in pile.numbers.texts}, key=_by_team)
    if whole[-1:] == [len(whole)] or not (whole or texts):
        return None
    ranges = in_short([*map(str, whole)] or texts, _SHOWN)
    return say("票号{numbers}", numbers=ranges) if "—" in ranges else None


def _by_team(number: str) -> tuple[str, int, str]:
    return number.rpartition("-")[0], len(number), number


def _sole_team(piles: Sequence[Pile]) -> str:
    teams = [teams_named(pile.name) for pile in piles]
    alone = teams and len(teams[0]) == 1 and all(team == teams[0] for team in teams)
    return f"“{piles[0].name}”" if alone else ""
