"""One pile unlike all others in a figure that decides a seat (与其余各摞不同的一摞).

Whatever went wrong in one team's file, if it matters, shows in that team's figures. Piles out of one box differ by the
hypergeometric law, which is reckoned exactly. Piles of several boxes may differ honestly: so it is only asked, and only
where others would be elected had the pile been like the rest, or two of its columns the other way round.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from functools import partial, reduce
from itertools import chain, groupby, islice, pairwise
from math import comb, isqrt
from operator import add

from tally.counting.canvass import Canvass, ContestResult, Pile
from tally.counting.slips.exchanged import ONCE_IN
from tally.domain.ballot import VoidReason
from tally.domain.count import Count
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.domain.remedies import CHECK_THE_PILE, CHECK_THE_TALLY_SHEET
from tally.records.questions.at_stake import (
    Votes,
    concerned,
    decided_by,
    is_told,
    seemingly_unmarked,
    unused_votes,
    votes_of,
    within_reach,
)
from tally.records.questions.miscopied_lines import surely_reversed

MOST = 4096  # ballots that people would look through again
_NEAR_THE_LINE = 4  # candidates whose figures may decide
_WORTH_A_LOOK = 50  # once in so many
_A_PILE = 5  # ballots
_LAID_ASIDE = regex("无效|废|[超多]选|弃权|空白|存疑|问题|记号|剔")
_TOLD = ("T880", "T881", "T883", "T322")


def unlike_piles(canvass: Canvass) -> Iterator[Problem]:
    """Ask about one pile of each contest whose approvals, abstentions or void ballots are beyond chance (T880)."""
    if not any(remark.code in _TOLD for remark in canvass.remarks):
        for result in canvass.results:
            unmarked = seemingly_unmarked(canvass, result)
            if any(pile.name in unmarked and _lacks_all_approvals(pile, result) for pile in result.piles):
                continue
            if (whole := result.count) and len(result.piles) > 1 and whole.ballots <= MOST:
                piles = sorted(result.piles, key=lambda pile: pile.count.valid)  # of two, the lesser is the odd one
                asks = (_approvals, _overvotes, partial(_abstentions, likes=_by_crosses(result)), _all_void)
                asked = (one for pile in piles for ask in asks for one in ask(result, whole, pile))
                last = (one for pile in piles for one in _approvals(result, whole, pile, alone_right=True))
                yield from islice(chain(asked, last), 1)


def _lacks_all_approvals(pile: Pile, result: ContestResult) -> bool:
    """Whether a team's share of the ballots has none: beside it every pile is odd, until it is typed anew."""
    a_share = 2 * len(result.piles) * pile.count.ballots >= sum(one.count.ballots for one in result.piles)
    return a_share and not any(who.approve for who in pile.count.candidates)


def rather_unlike(result: ContestResult) -> Iterator[Problem]:
    """Yield the piles with a deciding figure that hardly one of fifty counts out of one box has, the smallest first."""
    if (whole := result.count) and len(result.piles) > 1 and whole.ballots <= MOST:
        for pile in sorted(result.piles, key=lambda pile: pile.count.valid):
            yield from _approvals(result, whole, pile, once_in=_WORTH_A_LOOK)


def too_few_approvals(canvass: Canvass, said: Sequence[Problem]) -> Iterator[Problem]:
    """Ask about a pile that leaves too many seats unused (T880), where nothing that was `said` shows the place."""
    for result in canvass.results:
        if (whole := result.count) and whole.ballots <= MOST:
            for pile in (pile for pile in result.piles if not is_told(pile, canvass, said)):
                asked = (ask(result, whole, pile) for ask in (_undervotes, surely_reversed, _line_of_a_neighbour))
                yield from islice(chain.from_iterable(asked), 1)


def _approvals(
    result: ContestResult, whole: Count, pile: Pile, *, alone_right: bool = False, once_in: int = ONCE_IN
) -> Iterator[Problem]:
    """Ask about a figure beyond chance. Where the pile is `alone_right`, all others have exchanged two columns,
    or have one sign throughout."""
    votes, own, others = votes_of(whole), pile.count.valid, whole.valid - pile.count.valid
    here, tries = votes_of(pile.count), 2 * _NEAR_THE_LINE * len(result.piles)
    untyped = () if pile.count.write_ins else whole.write_ins  # one question for the pile, not one for each person
    asked = {who: len(result.piles) if who in untyped else tries for who in votes}
    apart = {
        who: here[who]
        for who in votes
        if is_beyond_chance(here[who], own, votes[who], whole.valid, asked[who], once_in)
    }
    alike = {who: (votes[who] - apart[who]) * whole.valid // others for who in apart}
    readings = [(who, Counter({**votes, who: alike[who]})) for who in apart]
    if once_in < ONCE_IN:  # for a mere look, also two spreads beyond what the others let expect
        further = {who: isqrt(own) if alike[who] > votes[who] else -isqrt(own) for who in apart}
        readings += [(who, Counter({**votes, who: alike[who] + further[who]})) for who in apart]
    readings += [(who, Counter({**votes, **alike})) for who in [*apart][:1]]
    # Who is far from the line shows it best where columns have changed places; anybody may be that one.
    safe = (who for who in apart if is_beyond_chance(here[who], own, votes[who], whole.valid, tries * len(votes)))
    pairs = [(who, other) for who in safe for other in _likelier(votes, here, who, own, others)]
    wrong = votes - here if alone_right else here
    readings += [(who, _exchanged(votes, wrong, who, other)) for who, other in pairs]
    if alone_right:  # or were filled in beforehand
        spreads = {0: 2 * isqrt(others), others: -2 * isqrt(others)}  # by what they have there: none or all
        constant = [who for who in apart if votes[who] - apart[who] in spreads]
        filled = {who: apart[who] * whole.valid // own + spreads[votes[who] - apart[who]] for who in constant}
        readings += [(who, Counter({**votes, **filled})) for who in filled]
    for who, reading in readings:
        if names := concerned(result, votes, reading):
            found = say(
                "{name}在这一摞{ballots}张里得{votes}票，在其余{others}张里得{elsewhere}票，不像巧合；这关系到{names}是否当选",
                name=result.contest.candidates[who].name if isinstance(who, int) else who,
                ballots=own,
                votes=apart[who],
                others=others,
                elsewhere=votes[who] - apart[who],
                names=names,
            )
            yield warning("T880", pile.name, found, CHECK_THE_PILE)


def _likelier(votes: Votes, here: Votes, who: int | str, own: int, others: int) -> list[int | str]:
    """Return whose figure in a pile of `own` ballots is nearer than somebody's own to what he has in the `others`."""
    off = {one: abs(here[one] * others - (votes[who] - here[who]) * own) for one in votes}
    return [one for one in votes if off[one] < off[who]]


def _exchanged(votes: Votes, here: Votes, one: int | str, other: int | str) -> Votes:
    """Return the votes had two columns been the other way round. Who is written in has no column to exchange."""
    moved = here[other] - here[one]
    lost = moved if isinstance(one, int) and isinstance(other, int) else 0
    return Counter({**votes, one: votes[one] + moved, other: votes[other] - lost})


def _overvotes(result: ContestResult, whole: Count, pile: Pile) -> Iterator[Problem]:
    """Ask where marks that slipped may have made overvotes; a pile that is nearly all such was laid aside."""
    here, everywhere = (count.invalid.get(VoidReason.OVERVOTE, 0) for count in (pile.count, whole))
    found = say("超选的{all}张票里有{count}张在这一摞", all=everywhere, count=here)
    if not pile.seen and not here:  # a tally sheet seldom says why
        here, everywhere = (count.ballots - count.valid for count in (pile.count, whole))
        found = say("无效的{all}张票里有{count}张在这一摞", all=everywhere, count=here)
    many = everywhere < 2 * here and 4 * here < (2 if _LAID_ASIDE.search(pile.name) else 3) * pile.count.ballots
    odd = many and is_beyond_chance(here, pile.count.ballots, everywhere, whole.ballots, len(result.piles))
    if odd and (names := within_reach(result, votes_of(whole), here)):
        found = say("{found}，不像巧合；这关系到{names}是否当选", found=found, names=names)
        yield warning("T880", pile.name, found, CHECK_THE_PILE)


def _has_crosses(count: Count) -> bool:
    return any(who.oppose for who in count.candidates)


def _by_crosses(result: ContestResult) -> dict[bool, Count]:
    """Return the sum of the piles in which anybody is opposed, and that of the others."""
    counts = sorted((pile.count for pile in result.piles), key=_has_crosses)
    return {opposed: reduce(add, some) for opposed, some in groupby(counts, _has_crosses)}


def _abstentions(result: ContestResult, whole: Count, pile: Pile, likes: Mapping[bool, Count]) -> Iterator[Problem]:
    """Ask where most of a pile has nothing for somebody, or some ballots for him alone while seats stay unused: empty
    cells are so rare that a handful of ballots tells."""
    own, tries = pile.count.valid, _NEAR_THE_LINE * len(result.piles)
    empty, unused = sum(who.abstain for who in pile.count.candidates), unused_votes(result, pile.count)
    opposed = _has_crosses(pile.count)
    # Where names are written out, all others abstain: such piles are held against their like alone, unless a seat is
    # unused on every ballot.
    alike = likes[opposed] if opposed or unused < own else whole
    for at, (here, everywhere) in enumerate(zip(pile.count.candidates, alike.candidates, strict=True)):
        alone = 3 * here.abstain > 2 * empty and here.abstain <= 2 * unused
        many = 2 * here.abstain >= max(0 if alone else own, everywhere.abstain) and not _LAID_ASIDE.search(pile.name)
        many &= opposed or here.abstain <= 2 * unused  # where only approvals are typed, all others abstain
        odd = many and is_beyond_chance(here.abstain, own, everywhere.abstain, alike.valid, tries)
        if odd and (names := decided_by(result, votes_of(whole), Counter({at: here.abstain}), singly=True)):
            found = say(
                "对{name}弃权的{all}张票里有{count}张在这一摞，不像巧合：可能没有录；这关系到{names}是否当选",
                name=result.contest.candidates[at].name,
                all=everywhere.abstain,
                count=here.abstain,
                names=names,
            )
            yield warning("T880", pile.name, found, CHECK_THE_PILE)


def _undervotes(result: ContestResult, whole: Count, pile: Pile) -> Iterator[Problem]:
    """Ask where the votes that nobody got are nearly all of one pile: its approvals add up to too few."""
    seats, own = result.contest.seats, pile.count
    unused, everywhere = unused_votes(result, own), unused_votes(result, whole)
    if own.valid == whole.valid:
        return
    withheld = [own.valid - who.approve for who in own.candidates]

    def may_leave(ballots: int) -> int:
        return sum(min(ballots, one) for one in withheld) - ballots * (len(withheld) - seats)

    # A ballot may leave several seats unused: so the fewest that could here, and the most that could elsewhere.
    here = next((ballots for ballots in range(own.valid) if may_leave(ballots) >= unused), 0)
    here = here if pile.full is None else max(here, own.valid - pile.full)
    elsewhere = min(everywhere - unused, whole.valid - own.valid)
    many = here > elsewhere >= 0 and 4 * here < 3 * own.valid and not _LAID_ASIDE.search(pile.name)
    odd = many and is_beyond_chance(here, own.valid, here + elsewhere, whole.valid, len(result.piles))
    if odd and (names := within_reach(result, votes_of(whole), here)):
        found = say(
            "这一摞的赞成票比选满少{here}票，其余各摞共少{elsewhere}票，不像巧合；这关系到{names}是否当选",
            here=unused,
            elsewhere=everywhere - unused,
            names=names,
        )
        yield warning("T880", pile.name, found, CHECK_THE_PILE)


def _line_of_a_neighbour(result: ContestResult, whole: Count, pile: Pile) -> Iterator[Problem]:
    """Ask where one tally sheet alone adds up to less than the full, and has the same figures in two lines running."""
    unused, lines = unused_votes(result, pile.count), pile.count.candidates
    if pile.seen or not result.piles[1:] or not _A_PILE < unused == unused_votes(result, whole):
        return
    order = sorted(range(len(lines)), key=lambda at: pile.columns[at] if pile.columns else at)
    for pair in (pair for pair in pairwise(order) if lines[pair[0]] == lines[pair[1]]):
        gains = Counter[int | str]({at: unused for at in pair if lines[at].oppose >= unused})
        if names := decided_by(result, votes_of(whole), gains, singly=True):
            found = say(
                "只有这一摞的赞成票比选满少{unused}票，{people}的数又完全相同：可能抄串了行；这关系到{names}是否当选",
                unused=unused,
                people=tuple(result.contest.candidates[at].name for at in pair),
                names=names,
            )
            yield warning("T880", pile.name, found, CHECK_THE_TALLY_SHEET)


def _all_void(result: ContestResult, whole: Count, pile: Pile) -> Iterator[Problem]:
    """Ask about a pile without any valid ballot that is not called so: a form that was filled in beforehand."""
    odd = pile.count.ballots >= _A_PILE and not pile.count.valid and not _LAID_ASIDE.search(pile.name)
    if odd and (names := within_reach(result, votes_of(whole), pile.count.ballots)):
        found = say("这一摞{count}张票都按无效计；这关系到{names}是否当选", count=pile.count.ballots, names=names)
        yield warning("T880", pile.name, found, say("还没有照选票录入的，录完再计；本来就是挑出来的无效票，不用改"))


def is_beyond_chance(here: int, drawn: int, everywhere: int, total: int, tries: int, once_in: int = ONCE_IN) -> bool:
    """Whether so many, or so few, are drawn less than `once_in` so many times so many tries."""
    spread = drawn * everywhere * (total - everywhere) * (total - drawn)
    if not spread or (here * total - drawn * everywhere) ** 2 * total < 9 * spread:  # within three spreads
        return False
    from tally.records.plausibility import tail

    return once_in * tries * tail(here, drawn, everywhere, total) < comb(total, drawn)
