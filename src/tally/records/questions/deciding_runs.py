"""Questions about stretches of a pile (与其余不同的一段): others would be elected were they like the rest."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import chain, islice
from math import isqrt

from tally.ballots.traces.filled_down import MOST
from tally.counting.canvass import Canvass, ContestResult, Pile
from tally.counting.slips.change_point import change_point
from tally.counting.slips.long_runs import long_runs
from tally.counting.slips.slid_column import slid_column
from tally.domain.legend import Mark
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.remedies import CHECK_THESE_BALLOTS
from tally.records.questions.at_stake import (
    concerned,
    is_told,
    seemingly_unmarked,
    typed_singly,
    votes_of,
    within_reach,
)

_A_FEW = 5  # ballots, fewer than any run that is asked about


def deciding_runs(canvass: Canvass, said: Sequence[Problem]) -> Iterator[Problem]:
    """Ask about one run (T888) or leap (T880) of each contest, in a pile of which nothing like it has been `said`."""
    for result in canvass.results:
        told = {pile.name for pile in result.piles if pile.marks is not None and is_told(pile, canvass, said)}
        own = {pile.name for pile in typed_singly(canvass, result)}
        singly = replace(
            result, piles=tuple(pile for pile in result.piles if pile.name in own or _lies_as_it_came(pile))
        )
        unmarked = seemingly_unmarked(canvass, result)  # beside these, any run of approvals looks rare
        sound = replace(singly, piles=tuple(pile for pile in singly.piles if pile.name not in unmarked))
        asked = (one for one in chain(_slides(singly), _of_contest(sound), _leaps(result)) if one.place not in told)
        yield from islice(asked, 1)


def _lies_as_it_came(pile: Pile) -> bool:
    """Whether 张数 only spares the typist a row now and then, where a few equal ballots follow one another."""
    sizes = [size for _, size in pile.numbers.heaps]
    return bool(sizes) and max(sizes) <= _A_FEW and 2 * sum(sizes) < pile.count.ballots


def _slides(result: ContestResult) -> Iterator[Problem]:
    """Ask about a column that has slid: the overvotes that this makes are void for everybody."""
    people = result.contest.candidates
    for pile in result.piles if people else ():
        slide = None if pile.marks is None else slid_column(pile.marks[: len(people)], result.contest.seats)
        if slide and result.count and (names := within_reach(result, votes_of(result.count), slide.mended)):
            found = say(
                "{name}的一列从第{first}张前后起像是错了行：挪{rows}格，多选、少选的票就少{count}张；这关系到{names}是否当选",
                name=people[slide.candidate].name,
                first=slide.first + 1,
                rows=abs(slide.down),
                count=slide.mended,
                names=names,
            )
            yield warning("T888", pile.name, found, CHECK_THESE_BALLOTS)


def _of_contest(result: ContestResult) -> Iterator[Problem]:
    people = result.contest.candidates
    piles = [(pile.name, pile.marks[: len(people)]) for pile in result.piles if pile.marks is not None]
    ballots = sum(marks.shape[1] for _, marks in piles)
    if result.count is None or not people or not 0 < ballots <= MOST:
        return
    for run in long_runs([marks for _, marks in piles], result.contest.seats):
        (where, marks), length, votes = piles[run.pile], len(run.ballots), votes_of(result.count)
        other = Counter(votes)
        for who in range(len(people)) if run.candidate is None else [run.candidate]:
            here = marks[who, run.ballots].tobytes().count(Mark.APPROVE)
            elsewhere = sum(one[who].tobytes().count(Mark.APPROVE) for _, one in piles) - here
            more = elsewhere * length // max(ballots - length, 1) - here
            other[who] += more + max(-isqrt(length), min(more, isqrt(length)))  # and two spreads, by chance
        # What stood in those rows is lost, and a run in one column may be the trace of a slip in others.
        if names := concerned(result, votes, other) or within_reach(result, votes, length):
            what = say("重复同样的符号")
            if run.candidate is not None:
                name = people[run.candidate].name
                what = say("都赞成{name}", name=name) if here else say("都没有赞成{name}", name=name)
                what = what if run.twin is None else say("对{names}的符号都相同", names=(name, people[run.twin].name))
            found = say(
                "第{first}张起一连{count}张票{what}，与其余的票相比不像巧合：可能是拖下来的，或漏录了；这关系到{names}是否当选",
                first=run.ballots[0] + 1,
                count=length,
                what=what,
                names=names,
            )
            if len(result.piles) == len(piles) == 2 and 3 * length >= marks.shape[1]:  # odd only beside the other
                found = say("{found}（只有两摞，也可能错在 {other}）", found=found, other=piles[1 - run.pile][0])
            yield warning("T888", where, found, CHECK_THESE_BALLOTS)


def _leaps(result: ContestResult) -> Iterator[Problem]:
    """Ask where a pile changes its mind, and others would be elected were it all like one of its two sides."""
    people = result.contest.candidates
    for pile in result.piles if people else ():
        if pile.marks is None or result.count is None or not (leap := change_point(pile.marks[: len(people)])):
            continue
        (who, cut), votes, approved = leap, votes_of(result.count), pile.marks[: len(people)] == int(Mark.APPROVE)
        before, after = approved[:, :cut], approved[:, cut:]
        names = set[str]()
        for side in (before, after):
            more = side.sum(axis=1) * approved.shape[1] // side.shape[1] - approved.sum(axis=1)
            names.update(concerned(result, votes, votes + Counter(dict(enumerate(more.tolist())))))
        if names:
            found = say(
                "{name}在前{cut}张里得{before}票，在后{rest}张里得{after}票，不像巧合；这关系到{names}是否当选",
                name=people[who].name,
                cut=cut,
                before=int(before[who].sum()),
                rest=after.shape[1],
                after=int(after[who].sum()),
                names=tuple(sorted(names)),
            )
            remedy = say("前后各抽几张票对照表头：粘贴来的行，列的次序可能不同；本来就是两个票箱的，不用改")
            yield warning("T880", pile.name, found, remedy)
