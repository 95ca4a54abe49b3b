"""Whose election hangs on a few approvals (关系到谁当选): a doubt is raised only where somebody's does."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence

from tally.counting.canvass import Canvass, ContestResult, Pile
from tally.domain.count import Count, ahead
from tally.domain.problem import Problem, place

Votes = Counter[int | str]

A_MINORITY = 3  # ballots; halls that are of one mind have equal piles and heaps
SLIPS = ("T322", "T875", "T876", "T880", "T881", "T883", "T888")


def is_told(pile: Pile, canvass: Canvass, said: Sequence[Problem]) -> bool:
    """Whether a slip was named in a pile already: one slip leaves several traces, and gets one message."""
    places = [one.place for one in (*canvass.remarks, *said) if one.code in SLIPS]
    return any(f"{where} › ".startswith(f"{pile.name} › ") for where in places)  # 组1 is not told of with 组10


def seemingly_unmarked(canvass: Canvass, result: ContestResult) -> set[str]:
    """Return the names of the piles of which it was said that their empty cells seem to be approvals (T875)."""
    told = (one.place for one in canvass.remarks if one.code == "T875")
    names = {name for where in told for name in (where, place(where, result.contest.office))}
    return names & {pile.name for pile in result.piles}


def approvals_left_out(canvass: Canvass, result: ContestResult) -> bool:
    """Whether it was said of every pile that its empty cells seem to be approvals (T875), or most of its marks are in
    a sign of the typist's own (T681) or in that for abstaining (T510)."""
    unread = {pile.name for pile in result.piles if sum(who.unclear - who.approve for who in pile.count.candidates) > 0}
    told = (one.place for one in canvass.remarks if one.code == "T875" or (one.code == "T681" and one.place in unread))
    inked = {one.place: one.found.values.get("count") for one in canvass.remarks if one.code == "T510"}
    rest = {pile.name for pile in result.piles if 2 * int(str(inked.get(pile.name) or 0)) <= pile.count.ballots}
    return rest <= {name for where in told for name in (where, place(where, result.contest.office))}


def votes_of(count: Count) -> Votes:
    """Return the approvals of the candidates, by index, and of those written in, by key."""
    votes: Votes = Counter({at: figures.approve for at, figures in enumerate(count.candidates)})
    votes.update(count.write_ins)
    return votes


def unused_votes(result: ContestResult, count: Count) -> int:
    """Return how many more approvals the valid ballots might have given."""
    return result.contest.seats * count.valid - votes_of(count).total()


def placed(result: ContestResult, votes: Votes, need: int) -> tuple[set[int | str], set[int | str]]:
    """Return who is elected by some figures, and who is tied for the places left. Who is struck out takes none."""
    standing = {who: got for who, got in votes.items() if got >= need and who not in result.struck_out}
    elected = ahead(standing, result.places, need)
    rest = {who: got for who, got in standing.items() if who not in elected and len(elected) < result.places}
    best = max(rest.values(), default=0)
    return elected, {who for who, got in rest.items() if got == best}


def concerned(result: ContestResult, votes: Votes, other: Votes, need: int | None = None) -> tuple[str, ...]:
    """Return whose election depends on which figures are right; or else, whether they stand in a revote."""
    bar = result.need or 1
    (elected, tied), (others, tied_then) = placed(result, votes, bar), placed(result, other, need or bar)
    people = elected ^ others or tied ^ tied_then
    return tuple(sorted(result.contest.candidates[who].name if isinstance(who, int) else who for who in people))


def decided_by(result: ContestResult, votes: Votes, gains: Votes, *, singly: bool) -> tuple[str, ...]:
    """Return whose election depends on more approvals: all of them at once, or `singly` those of one person."""
    each = (Counter({who: gains[who]}) for who in _near_the_last_seat(result, votes, gains))
    readings = each if singly else [gains] if gains else []
    return tuple(sorted({name for more in readings for name in concerned(result, votes, votes + more)}))


def _near_the_last_seat(result: ContestResult, votes: Votes, gains: Votes) -> Iterator[int | str]:
    """Yield those whose gain or loss can matter: not one who gains and is elected, nor one who stays behind."""
    need = result.need or 1
    elected, _ = placed(result, votes, need)
    standing = sorted((got for who, got in votes.items() if who not in result.struck_out), reverse=True)
    last = max([need, *standing[result.places - 1 : result.places]])
    for who, gain in gains.items():
        if votes[who] + max(gain, 0) >= last and (gain < 0 or who not in elected):
            yield who


def within_reach(result: ContestResult, votes: Votes, ballots: int) -> tuple[str, ...]:
    """Return whose election depends on so many more approvals for any one person."""
    return decided_by(result, votes, Counter(dict.fromkeys(votes, ballots)), singly=True)


def typed_singly(canvass: Canvass, result: ContestResult) -> list[Pile]:
    """Return the piles without 张数 (T325): in the others, neighbours are equal because their row says so."""
    heaps = [one.place for one in canvass.remarks if one.code == "T325"]
    # One of several contests on a sheet is called after its office, and has the addresses of the sheet.
    heaps += [place(where.rpartition(" › ")[0], result.contest.office) for where in heaps]
    return [pile for pile in result.piles if not any(where.startswith(pile.name) for where in heaps)]
