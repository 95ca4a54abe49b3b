"""The papers to look at first (先看这几张) when ballots were typed only once.

Electors do choose one too many or too few, and counters do sort, so nobody is warned. But a cell that is mistyped
makes just such a ballot, and marks that are filled down just such a stretch: they are named where they decide a seat.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Container, Iterator, Sequence
from dataclasses import replace
from functools import reduce
from itertools import chain, islice

from tally.ballots.ballot_numbers import in_short, number_key
from tally.counting.canvass import Canvass, ContestResult
from tally.counting.slips.why_withheld import Why
from tally.counting.slips.withheld import LOOKED_UP
from tally.counting.twice.piles_twice import DECLARED
from tally.domain.election import Contest
from tally.domain.message import Message, say
from tally.domain.pile_name import pile_called
from tally.domain.problem import Problem
from tally.records.questions.at_stake import concerned, decided_by, is_told, votes_of, within_reach
from tally.records.questions.empty_in_a_row import empty_in_a_row
from tally.records.questions.like_piles import equal_piles, false_starts, nearly_equal_piles
from tally.records.questions.losing_leaders import losing_leaders
from tally.records.questions.miscopied_lines import perhaps_miscopied
from tally.records.questions.other_readings import printed_as_listed, unproven_order
from tally.records.questions.ranked_figures import ranked_figures
from tally.records.questions.rare_ballots import rare_ballots_twice
from tally.records.questions.slips_together import ASKED_ALONE, only_together
from tally.records.questions.spare_crosses import crosses_left_out, somebody_left_out, spare_crosses
from tally.records.questions.tidy_stretches import tidy_stretches
from tally.records.questions.two_camps import two_camps
from tally.records.questions.unlike_piles import rather_unlike
from tally.records.questions.warned_of import warnings_that_decide
from tally.records.questions.withholding import Withholding, at_most, turned_round, withholding

_HANDFUL = 10  # numbers or ranges in one sentence
_A_RUN = 4  # ballots
_WITH_BLANKS = (Why.GAP, Why.UNFILLED)  # one slip makes both
_TOLD_APART = 2  # kinds
_EACH_ITS_OWN = say("各有各的反常，单看哪一种都不改变结果")
_KINDS = {  # what such ballots are, and which slip looks the same
    Why.OVERVOTED: (say("多选了一人，按无效票计"), None),
    Why.UNDERVOTED: (say("没有一格弃权，却少选了一人"), None),
    Why.GAP: (say("只有一格弃权"), say("漏录一格、整行错了一列")),
    Why.CONTRARY: (say("不赞成的人数正好是应选名额"), say("符号录反了")),
    Why.UNFILLED: (say("没有选满"), say("少录了几格、几个姓名")),
    Why.OVERFILLED: (say("选得过多，按无效票计"), say("预先填好、没有改完的行")),
    Why.SPOILT: (say("写了或裁定了整票无效，符号却没有超选"), say("写错了行、另存时留下的")),
}


def look_first(canvass: Canvass, said: Sequence[Problem], *, whole: bool = True) -> Iterator[Message]:
    """Yield for each contest one sentence on such ballots, with their 票号 and whom they concern, and one on a
    stretch, in a pile of which no slip was `said`. Unless it is to be `whole`, it names a handful of ballots."""
    yield from _order_of_the_paper(canvass)
    for one in (one for one in canvass.remarks if one.code == DECLARED and "piles" not in one.found.values):
        yield say("{found}。核对过的不是这一处的，宣布以前对照原票。", found=one.found)
    numbered = {one.place for one in said if "numbers" in one.found.values}
    said = [one for one in said if "numbers" not in one.found.values]  # a word on single ballots hides no stretch
    for result in canvass.results:
        yield from warnings_that_decide(canvass, result)
        looks = (equal_piles, false_starts, rare_ballots_twice, tidy_stretches, nearly_equal_piles, _unlike, two_camps)
        yield from islice(ranked_figures(result, listed=bool(canvass.election.title)), 1)
        yield from islice(chain(*(look(canvass, result, said) for look in looks)), 1)
        yield from islice(perhaps_miscopied(canvass, result, said), 1)
        yield from _left_out(result)
        yield from _odd_ballots(result, numbered, whole=whole)
        yield from _if_ruled_void(result)


def _if_ruled_void(result: ContestResult) -> Iterator[Message]:
    """Yield whom it may concern if ballots are ruled void whose doubtful marks decide nothing: the result says only
    the latter, and nobody would wait for the scrutineers."""
    if result.count is None or result.could_change or not (count := result.count.doubt.ballots):
        return
    votes = votes_of(result.count)
    fewer = (Counter({**votes, who: max(got - count, 0)}) for who, got in votes.items())
    if names := tuple(sorted({name for other in fewer for name in concerned(result, votes, other)})):
        yield say(
            "{office}存疑的{count}张要是整张认定为无效，可能关系到{names}是否当选："
            "宣布以前请监票人看一看（tally doubtful）。",
            office=result.contest.office,
            count=count,
            names=names,
        )


def _order_of_the_paper(canvass: Canvass) -> Iterator[Message]:
    """Yield what only a paper ballot tells: whether its names stand as the headings do. Any number of typists who go
    by position agree on a wrong order."""
    for one in unproven_order(canvass) if canvass.election.title else ():
        yield say("{place}：{found}。{remedy}。", place=one.place, found=one.found, remedy=one.remedy)
    yield from printed_as_listed(canvass)
    yield from (one for result in canvass.results for one in losing_leaders(result))


def _left_out(result: ContestResult) -> Iterator[Message]:
    """Yield what the figures show of a column, or a seat, too few or too many. Both typists have the same blank sheet,
    and the same settings."""
    yield from [*spare_crosses(result)] or somebody_left_out(result)
    yield from crosses_left_out(result)


def shared_by_typists(canvass: Canvass, said: Sequence[Problem]) -> Iterator[Message]:
    """Yield what two entries that agree do not disprove: both typists had the same papers, blank sheets and piles."""
    yield from _order_of_the_paper(canvass)
    for result in canvass.results:
        looks = (equal_piles, rare_ballots_twice, two_camps)
        yield from islice(chain(*(look(canvass, result, said) for look in looks)), 1)
        yield from _of_the_signed_sheet(canvass, result, said)
        yield from _left_out(result)
    yield from _contrary_ballots(canvass)


def _of_the_signed_sheet(canvass: Canvass, result: ContestResult, said: Sequence[Problem]) -> Iterator[Message]:
    """Yield what may have been miscopied onto a tally sheet before it was signed, and so before it was typed."""
    looks = chain(ranked_figures(result, listed=True), perhaps_miscopied(canvass, result, said))
    for look in islice(looks, 1):
        yield say("{look}两份录入照的是同一张计票单：要与唱票时画的“正”字对。", look=look)


def _contrary_ballots(canvass: Canvass) -> Iterator[Message]:
    """Yield the few ballots whose signs seem reversed, where they decide. Two entries may agree on them because the
    cells of one were pasted into the other, which leaves no trace."""
    for result in canvass.results:
        if names := _concerned(result, (Why.CONTRARY,)):
            ballots = say("{text}，{word}", text=_some(result, (Why.CONTRARY,), _HANDFUL), word=_KINDS[Why.CONTRARY][0])
            yield _first_these(result, ballots, names)


def _first_these(result: ContestResult, ballots: Message, names: Sequence[str]) -> Message:
    return say(
        "先看这几张{office}选票：{ballots}；要是录错了，关系到{names}是否当选。",
        office=result.contest.office,
        ballots=ballots,
        names=names,
    )


def _odd_ballots(result: ContestResult, numbered: Container[str], *, whole: bool) -> Iterator[Message]:
    """Yield the kinds that decide, each by itself or else all together. Only beside a single one is there room to say
    which slip it looks like: people are waiting. In the `numbered` piles ballots were named already."""
    deciding: dict[tuple[Why, ...], Message] = {
        (why,): what for why, (what, _) in _KINDS.items() if _concerned(result, (why,))
    }
    if len(deciding) == 1:
        [[why]] = deciding
        what, slip = _KINDS[why]
        deciding[why,] = say("{what}：{slip}，也是这个样子", what=what, slip=slip) if slip else what
    elif not deciding and _concerned(result, together := (*_KINDS, Why.UNTYPED)):
        deciding[together] = _EACH_ITS_OWN
    elif not deciding and all(pile.name not in numbered for pile in result.piles):
        yield from islice(_with_other_slips(result, None if whole else _HANDFUL), 1)
    if deciding:
        names = tuple(sorted({name for kinds in deciding for name in _concerned(result, kinds)}))
        # The oddest have a question of their own, which is asked only where they decide alone.
        misread = withholding(result, (Why.MISREAD,))
        if 0 < len(misread) <= _A_RUN and all(one.pile not in numbered for one in misread):
            deciding = {(Why.MISREAD,): say("与别的票大不相同"), **deciding}
        if len(deciding) > _TOLD_APART or (len(deciding) > 1 and result.piles[1:]):  # each pile is gone through once
            # Reversed signs are rare, and would be lost among the oddities that every count has.
            own = {kinds: what for kinds, what in deciding.items() if kinds == (Why.CONTRARY,)}
            rest = {kinds: what for kinds, what in deciding.items() if kinds not in own}
            deciding = own | ({tuple(chain(*rest)): say("有多选、少选、弃权或无效的")} if len(rest) > 1 else rest)
        most = None if whole else _HANDFUL // len(deciding)
        parts = (say("{text}，{word}", text=_some(result, kinds, most), word=what) for kinds, what in deciding.items())
        yield _first_these(result, reduce(lambda one, then: say("{first}；{then}", first=one, then=then), parts), names)


def _with_other_slips(result: ContestResult, most: int | None) -> Iterator[Message]:
    """Yield the odd ballots that decide only with those that are asked about elsewhere, or with the doubtful ones."""
    kinds = (*_KINDS, Why.UNTYPED, *ASKED_ALONE)
    for with_doubts, word in ((False, _EACH_ITS_OWN), (True, say("有些反常，连同存疑的票才改变结果"))):
        if names := only_together(result, kinds, with_doubts=with_doubts):
            ballots = say("{text}，{word}", text=_some(result, kinds, most, names), word=word)
            yield _first_these(result, ballots, names)


def _concerned(result: ContestResult, kinds: Sequence[Why]) -> tuple[str, ...]:
    """Return whose election hangs on the ballots of some kinds, if these are few."""
    found = withholding(result, kinds)
    present = {one.why for one in found}
    if result.count is None or not 0 < len(found) <= LOOKED_UP or (kinds[1:] and len(present) < 2):
        return ()
    contrary = present == {Why.CONTRARY}
    gains = turned_round(result, found) if contrary else at_most(found)
    votes = votes_of(result.count)
    runs = _in_runs(withholding(result, _WITH_BLANKS))
    slid = 0 if runs.isdisjoint(found) else len(runs)  # such rows take from one what they give to the next
    return decided_by(result, votes, gains, singly=not contrary) or within_reach(result, votes, 2 * slid)


def _in_runs(ballots: Sequence[Withholding]) -> set[Withholding]:
    """Return the ballots of one kind that follow one another: electors are scattered, a typist's slips are not."""
    kinds = ((Why.GAP if one.why in _WITH_BLANKS else one.why, one) for one in ballots)
    at = {(why, one.pile, key): one for why, one in kinds if isinstance(key := number_key(one.number), int)}
    runs = ([(why, pile, first + step) for step in range(_A_RUN)] for why, pile, first in at)
    return {at[key] for run in runs if all(key in at for key in run) for key in run}


def _oddness(ballot: Withholding, contest: Contest) -> int:
    """Return about how many marks a ballot is from a usual one."""
    usual = contest.seats if ballot.why in (Why.OVERVOTED, Why.OVERFILLED) else len(contest.candidates) - contest.seats
    return 1 if ballot.why == Why.SPOILT else max(len(ballot.would) - usual, 1)


def _some(
    result: ContestResult, kinds: Sequence[Why], most: int | None, names: Sequence[str] = ()
) -> Message | tuple[Message, ...]:
    """Name the ballots of some kinds; of more than people will fetch, first runs of them, then the oddest of those
    that bear on whoever is concerned."""
    ballots = withholding(result, kinds)
    every = (*_numbers(result, ballots),)
    if most is None or sum(str(one).count("、") + 1 for one in every) <= most:
        return every
    names = names or _concerned(result, kinds)
    people = {*names, *(at for at, who in enumerate(result.contest.candidates) if who.name in names)}
    runs = {(one.pile, one.number) for one in _in_runs(withholding(result, _KINDS))}
    runs |= {(pile.name, number) for pile in result.piles for number in empty_in_a_row(pile)}
    ranks = {
        one: ((one.pile, one.number) not in runs, people.isdisjoint(one.might), -_oddness(one, result.contest))
        for one in ballots
    }
    first = sorted(ballots, key=ranks.__getitem__)[:most]
    count = len({(one.pile, one.number) for one in ballots})
    return say("{numbers}等{count}张（--verbose 列全）", numbers=(*_numbers(result, first),), count=count)


def _numbers(result: ContestResult, ballots: Sequence[Withholding]) -> Iterator[Message]:
    for pile in result.piles:
        if own := sorted(
            {one.number for one in ballots if one.pile == pile.name}, key=lambda number: (len(number), number)
        ):
            name, numbers = pile_called(pile.name, result.contest.office), in_short(own, LOOKED_UP)
            yield (
                say("{pile} 票号{numbers}", pile=name, numbers=numbers)
                if result.piles[1:]
                else say("票号{numbers}", numbers=numbers)
            )


def _unlike(canvass: Canvass, result: ContestResult, said: Sequence[Problem]) -> Iterator[Message]:
    """Yield the piles, or the teams in them, whose deciding figure is far from the others', though not far enough for
    a warning."""
    if not any(is_told(pile, canvass, said) for pile in result.piles):
        odd = [*rather_unlike(result)] or rather_unlike(replace(result, piles=result.teams))
        yield from (say("先核对 {pile}：{found}。", pile=one.place, found=one.found) for one in odd)
