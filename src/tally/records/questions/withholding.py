"""What the ballots that withhold approvals might give (可能多得的票), and whose election hangs on that.

A question that is not asked is an answer too. So every reading is thought of: only some of the ballots may be
mistyped, a doubtful cell may approve, and a name that cannot be read may be that of anybody who was written in.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence

from tally.counting.canvass import ContestResult, Pile
from tally.counting.slips.why_withheld import ANYBODY, Why
from tally.domain.frozen import frozen
from tally.records.questions.at_stake import Votes, concerned

_IN_DOUBT = (Why.VOIDED, Why.VOID_HEAP, Why.SPOILT, Why.UNRULED, Why.UNSIGNED, Why.UNOPPOSED)
_RIVALS = 8  # of those written in, the most voted for


@frozen
class Withholding:
    """A ballot by its pile and 票号: to whom it `would` give an approval but for `why`, and to whom it `might`."""

    why: int
    pile: str
    number: str
    would: frozenset[int | str]
    might: frozenset[int | str]


def withholding(result: ContestResult, kinds: Collection[Why]) -> list[Withholding]:
    """Return a contest's ballots of some kinds that might give anything to anybody."""
    written = result.count.write_ins if result.count else {}
    anybody = sorted(written, key=lambda key: (-written[key], key))[:_RIVALS]
    return [one for pile in result.piles if pile.withheld for one in _of_pile(pile, kinds, anybody) if one.might]


def _of_pile(pile: Pile, kinds: Collection[Why], anybody: Sequence[str]) -> Iterator[Withholding]:
    perhaps: dict[str, list[int | str]] = defaultdict(list)
    for one in pile.withheld:
        perhaps[one.number] += one.people if one.why == Why.PERHAPS else ()
    for one in (one for one in pile.withheld if one.why in kinds):
        people = {*one.people, *(perhaps[one.number] if one.why in _IN_DOUBT else ())}
        might = frozenset((*people, *(anybody if ANYBODY in people else ())))
        yield Withholding(one.why, pile.name, one.number, frozenset(one.people) - {ANYBODY}, might - {ANYBODY})


def at_most(ballots: Iterable[Withholding]) -> Votes:
    """Return how many approvals each person might gain."""
    return Counter(who for one in ballots for who in one.might)


def turned_round(result: ContestResult, ballots: Sequence[Withholding]) -> Votes:
    """Return what each candidate gains or loses if some ballots approve whom they oppose, and nobody else."""
    gains = at_most(ballots)
    return Counter({who: 2 * gains[who] - len(ballots) for who in range(len(result.contest.candidates))})


def hanging_on(result: ContestResult, votes: Votes, ballots: Sequence[Withholding]) -> tuple[str, ...]:
    """Return whose election changes if any of some ballots count. Somebody gains most on a rival by those that might
    approve the one and would not the other."""
    names: set[str] = set()
    for who, most in at_most(ballots).items():
        if votes[who] + most >= (result.need or 1) and concerned(result, votes, votes + Counter({who: most})):
            rivals = [one for one in votes if votes[who] <= votes[one] <= votes[who] + most]
            for rival in (None, *rivals):
                some = (one.would | {who} for one in ballots if who in one.might and rival not in one.would)
                names.update(concerned(result, votes, votes + Counter(person for one in some for person in one)))
    return tuple(sorted(names))
