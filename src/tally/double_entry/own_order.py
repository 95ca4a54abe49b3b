"""A team whose headings are in an order of its own in both entries (两份的表头同样排错).

Typists go by position, so both may give each mark to the same wrong person, and agree. An agreed entry keeps an order
that all sheets have, and the count asks about it; of one team's it shows nothing.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence

from tally.ballots.by_hand.cut_off import CutOff
from tally.counting.kernel import count
from tally.counting.positions import of_ballots, of_figures
from tally.domain.count import AnyPile, Tallied, ahead
from tally.domain.election import Contest, Election
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.double_entry.entry import Entry


def in_their_own_order(election: Election, entries: Sequence[Entry]) -> Iterator[Problem]:
    """Warn where others would be elected if both entries were typed by position from the ballot; of a part of
    the hall, where anybody would have other votes (T219)."""
    for contest in election.contests:
        first, second = ([(pile, _order(pile, contest)) for pile in entry.piles(contest)] for entry in entries)
        own, theirs = ({order for _, order in piles} for piles in (first, second))
        shared = own & theirs - {(*range(len(contest.candidates)),)}
        if not shared or len(own | theirs) == 1:
            continue
        headed, meant = Counter[int | str](), Counter[int | str]()
        for pile, order in first:
            figures = count(pile, contest, election.method, election.roster)
            for at, who in enumerate(order):
                headed[who] += figures.candidates[who].approve
                meant[at if order in shared else who] += figures.candidates[who].approve
        need = CutOff.of(election, contest).need()
        people = ahead(headed, contest.seats, need) ^ ahead(meant, contest.seats, need)
        if 10 * sum(pile.ballots for pile, _ in first) < 9 * election.ballots_due(contest):  # one team's
            people = {who for who in headed if headed[who] != meant[who]}
        if names := tuple(who.name for at, who in enumerate(contest.candidates) if at in people):
            found = say("有的组在两份录入里，姓名都不是选票的顺序；要是照位置录的，关系到{names}的结果", names=names)
            remedy = say("看一张原票：姓名的顺序与表头相同，就没有问题；不同的，照票号对照几张")
            yield warning("T219", contest.office, found, remedy)


def _order(pile: AnyPile, contest: Contest) -> tuple[int, ...]:
    """Return the candidates, by index, as they stand in a sheet; as on the ballot where they have no place there."""
    places = of_figures(pile, contest) if isinstance(pile, Tallied) else of_ballots(pile, contest)
    return tuple(sorted(range(len(contest.candidates)), key=lambda who: places[who] if places else who))
