"""Stretches of a pile that are too tidy (太整齐的一段), though not enough so for a warning: counters do sort.

Marks that were filled down, or pasted from a filtered list, look the same. They are named where they decide a seat.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import groupby, product
from math import isqrt

from tally.ballots.traces.filled_down import MOST
from tally.ballots.traces.number_order import in_that_order
from tally.counting.canvass import Canvass, ContestResult
from tally.counting.patterns import order_of
from tally.counting.slips.change_point import constant_from_the_top
from tally.counting.slips.exchanged_stretch import exchanged_stretches
from tally.counting.slips.long_runs import longest_alike, longest_equal
from tally.counting.slips.why_withheld import Why
from tally.counting.twice.likely_places import echoes
from tally.counting.twice.seldom_rows import seldom_twice
from tally.domain.ballot import Marks
from tally.domain.legend import Mark
from tally.domain.message import Message, say
from tally.domain.problem import Problem
from tally.records.questions.at_stake import (
    A_MINORITY,
    approvals_left_out,
    concerned,
    decided_by,
    is_told,
    typed_singly,
    votes_of,
    within_reach,
)
from tally.records.questions.sorted_rows import as_typed

_TO_JUDGE_BY = 20  # ballots outside a run


def tidy_stretches(canvass: Canvass, result: ContestResult, said: Sequence[Problem]) -> Iterator[Message]:
    """Yield a sentence for each, the most telling first, in piles of which no slip was `said`."""
    typed = as_typed(result)
    for look in (_echoed, _heaps_echoed, _far_apart, _sorted_or_dragged, _exchanged, _from_the_top, _equal):
        if not (typed and look is _far_apart):  # sorting brings rare rows together, and in the same order
            yield from look(canvass, result, said)
    if typed:
        for look in (_echoed, _far_apart, _exchanged, _equal):
            yield from map(in_that_order, look(canvass, typed, said))


def _sorted_or_dragged(canvass: Canvass, result: ContestResult, said: Sequence[Problem]) -> Iterator[Message]:
    """Yield such stretches, where those of all piles together decide."""
    lost = Counter(who for pile in result.piles for one in pile.withheld if one.why == Why.APART for who in one.people)
    for pile in sorted(result.piles, key=lambda pile: -pile.count.ballots) if lost else ():
        if result.count is None or is_told(pile, canvass, said):
            continue
        apart, votes = [one for one in pile.withheld if one.why == Why.APART], votes_of(result.count)
        for at, who in sorted(enumerate(result.contest.candidates), key=lambda one: -votes[one[0]]):
            numbers = [one.number for one in apart if at in one.people]
            if numbers and (names := decided_by(result, votes, Counter({at: lost[at]}), singly=True)):
                where = say("{pile} 票号{numbers}", pile=pile.name, numbers=f"{numbers[0]}—{numbers[-1]}")
                yield say(
                    "选票是先分类再录入的吗？{where} 集中了{count}张没有赞成{name}的票。"
                    "没有分过类的，可能是拖下来的或错了列，关系到{names}的结果。",
                    where=where,
                    count=len(numbers),
                    name=who.name,
                    names=names,
                )


def _exchanged(canvass: Canvass, result: ContestResult, said: Sequence[Problem]) -> Iterator[Message]:
    """Yield the stretches in which two people seem to have each other's marks, where that elects others."""
    people, votes = result.contest.candidates, votes_of(result.count) if result.count else Counter()
    for pile, marks in _as_they_lay(canvass, result, said).items():
        for one in exchanged_stretches(marks):
            moved = votes.copy()
            moved.update({one.loser: one.votes, one.gainer: -one.votes})
            if names := concerned(result, votes, moved):
                yield say(
                    "抽几张原票看看：{pile} 第{first}张起的{count}张里，{gainer}比{loser}多{votes}票，别处却相反。"
                    "要是这一段的两列对调了，关系到{names}的结果。",
                    pile=pile,
                    first=one.ballots[0] + 1,
                    count=len(one.ballots),
                    gainer=people[one.gainer].name,
                    loser=people[one.loser].name,
                    votes=one.votes,
                    names=names,
                )


def _from_the_top(canvass: Canvass, result: ContestResult, said: Sequence[Problem]) -> Iterator[Message]:
    """Yield the candidates who have next to no votes in the whole count, and one sign down a pile that is mixed."""
    people = result.contest.candidates
    for pile in () if approvals_left_out(canvass, result) else result.piles:
        if result.count is None or pile.marks is None or is_told(pile, canvass, said):
            continue
        votes = votes_of(result.count)
        for at, first in constant_from_the_top(pile.marks[: len(people)]):
            gain = Counter[int | str]({at: result.count.valid - votes[at]})
            if votes[at] <= first * len(result.piles) and (names := decided_by(result, votes, gain, singly=True)):
                yield say(
                    "抽几张原票看看：{pile} 第{first}张起一连{count}张都没有赞成{name}，别的列却有变化。"
                    "要是从上面拖下来的，关系到{names}的结果。",
                    pile=pile.name,
                    first=first + 1,
                    count=pile.marks.shape[1] - first,
                    name=people[at].name,
                    names=names,
                )


def _as_they_lay(canvass: Canvass, result: ContestResult, said: Sequence[Problem]) -> dict[str, Marks]:
    """Return the marks of the piles that were typed ballot by ballot; none where a slip was named in one."""
    people = len(result.contest.candidates)
    piles = typed_singly(canvass, result)
    if not (result.count and people and 0 < result.count.ballots <= MOST) or any(
        is_told(pile, canvass, said) for pile in piles
    ):
        return {}
    return {pile.name: pile.marks[:people] for pile in piles if pile.marks is not None and pile.marks.size}


def _equal(canvass: Canvass, result: ContestResult, said: Sequence[Problem]) -> Iterator[Message]:
    """Yield the longest run of equal ballots, where as many others in its place might elect somebody else; then the
    runs in one column, where its candidate's election hangs on them."""
    if not (result.count and (marks := _as_they_lay(canvass, result, said))):
        return
    votes, piles = votes_of(result.count), [*marks.values()]
    if run := longest_equal(piles):
        yield from all_alike(result, [*marks][run.pile], run.ballots)
    for run in longest_alike(piles):
        who, count = run.candidate or 0, len(run.ballots)
        rest = result.count.valid - count
        if piles[run.pile][who, run.ballots[0]] == Mark.APPROVE:
            moved = -_otherwise(count, result.count.valid - votes[who], rest)
        else:
            moved = _otherwise(count, votes[who], rest)
        if names := concerned(result, votes, Counter({**votes, who: votes[who] + moved})):
            yield say(
                "抽几张原票看看：{pile} 第{first}张起一连{count}张对{name}的态度都一样。"
                "要是拖下来的，或筛选以后粘贴的，关系到{names}的结果。",
                pile=[*marks][run.pile],
                first=run.ballots[0] + 1,
                count=count,
                name=result.contest.candidates[who].name,
                names=names,
            )


def _otherwise(run: int, others: int, rest: int) -> int:
    """Return how many ballots of a `run` may have had the other mark, which so many `others` of the `rest` have: as
    many in proportion, and two spreads more. Nobody whom nearly all approve loses a seat by a run of approvals.

    >>> _otherwise(70, 4, 30), _otherwise(16, 50, 100), _otherwise(70, 1, 10)
    (25, 16, 70)
    """
    return run if rest < _TO_JUDGE_BY else min(run, run * others // rest + 2 * isqrt(run))


def all_alike(result: ContestResult, pile: str, ballots: range) -> Iterator[Message]:
    """Yield the sentence on `ballots` of a pile, from nought, that may be one row dragged down, where they decide."""
    reach = 3 * len(ballots) // 2  # one gains, another loses
    if result.count and (names := within_reach(result, votes_of(result.count), reach)):
        yield say(
            "抽几张原票看看：{pile} 第{first}张起一连{count}张画得完全一样。要是整行拖下来的，关系到{names}的结果。",
            pile=pile,
            first=ballots[0] + 1,
            count=len(ballots),
            names=names,
        )


def _echoed(canvass: Canvass, result: ContestResult, said: Sequence[Problem]) -> Iterator[Message]:
    """Yield the rows that follow themselves at once, where as many others might elect somebody else."""
    marks = _as_they_lay(canvass, result, said)
    for at, again in echoes([*map(order_of, marks.values())]):
        if result.count and (names := within_reach(result, votes_of(result.count), again.length)):
            yield _once_more([*marks][at], again.first, again.length, names)


def _heaps_echoed(canvass: Canvass, result: ContestResult, said: Sequence[Problem]) -> Iterator[Message]:
    """Yield two or three rows with 张数 that follow themselves at once: all that a team has where a hall is of two
    minds. Two teams may well split alike, so it is no warning."""
    if not result.count or result.count.ballots > MOST or canvass.election.distinct:
        return
    singly, votes = {pile.name for pile in typed_singly(canvass, result)}, votes_of(result.count)
    for pile in result.piles:
        if pile.marks is None or pile.name in singly or is_told(pile, canvass, said):
            continue
        heaps = [(way, len([*heap])) for way, heap in groupby(order_of(pile.marks).tolist())]
        for at, rows in product(range(len(heaps)), (2, 3)):
            sizes = [size for _, size in heaps[at : at + rows]]
            twice = heaps[at : at + rows] == heaps[at + rows : at + 2 * rows] and sum(sizes) - max(sizes) >= A_MINORITY
            if twice and (names := within_reach(result, votes, sum(sizes))):
                yield _once_more(pile.name, sum(size for _, size in heaps[:at]), sum(sizes), names)


def _once_more(pile: str, before: int, count: int, names: Sequence[str]) -> Message:
    return say(
        "抽几张原票看看：{pile} 第{first}张起的{count}张，紧接着又是一遍。要是粘贴的，关系到{names}的结果。",
        pile=pile,
        first=before + 1,
        count=count,
        names=names,
    )


def _far_apart(canvass: Canvass, result: ContestResult, said: Sequence[Problem]) -> Iterator[Message]:
    """Yield the rows that stand once more further down, or in another pile, where as many others might decide."""
    marks = {} if canvass.election.distinct else _as_they_lay(canvass, result, said)
    for twice in seldom_twice([order_of(one).tolist() for one in marks.values()]):
        if result.count and (names := within_reach(result, votes_of(result.count), twice.length)):
            yield say(
                "抽几张原票看看：{pile} 第{second}张起的{count}张，与 {other} 第{first}张起的一张张相同。"
                "要是粘贴的，关系到{names}的结果。",
                pile=[*marks][twice.second[0]],
                second=twice.second[1] + 1,
                other=[*marks][twice.first[0]],
                first=twice.first[1] + 1,
                count=twice.length,
                names=names,
            )
