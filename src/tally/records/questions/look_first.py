"""The papers to look at first (先看这几张) when ballots were typed only once.

Electors do choose one too many or too few, and counters do sort, so nobody is warned. But a cell that is mistyped
makes just such a ballot, and marks that are filled down just such a stretch: they are named where they decide a seat.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import reduce
from itertools import islice

from tally.ballots.ballot_numbers import in_short
from tally.ballots.filled_down import MOST
from tally.counting.canvass import Canvass, ContestResult, Pile
from tally.counting.slips.change_point import constant_from_the_top
from tally.counting.slips.long_runs import longest_alike, longest_equal
from tally.counting.slips.withheld import LOOKED_UP, Why, Withheld
from tally.counting.twice.piles_twice import DECLARED
from tally.domain.ballot import Marks
from tally.domain.legend import Mark
from tally.domain.message import Message, say
from tally.domain.problem import Problem
from tally.records.questions.at_stake import concerned, decided_by, is_told, votes_of, within_reach
from tally.records.questions.other_readings import printed_as_listed, unproven_order
from tally.records.questions.unlike_piles import rather_unlike

_KINDS = {  # what such ballots are, and which slip looks the same
    Why.OVERVOTED: (say("多选了一人，按无效票计"), None),
    Why.UNDERVOTED: (say("每格都有符号，却少选了一人"), None),
    Why.GAP: (say("只有一格弃权"), say("漏录一格、整行错了一列")),
    Why.CONTRARY: (say("不赞成的人数正好是应选名额"), say("符号录反了")),
    Why.UNFILLED: (say("没有选满"), say("少录了几格、几个姓名")),
    Why.OVERFILLED: (say("选得过多，按无效票计"), say("预先填好、没有改完的行")),
    Why.SPOILT: (say("写了或裁定了整票无效，符号却没有超选"), say("写错了行、另存时留下的")),
}


def look_first(canvass: Canvass, said: Sequence[Problem]) -> Iterator[Message]:
    """Yield for each contest one sentence on such ballots, with their 票号 and whom they concern, and one on a
    stretch, in a pile of which no slip was `said`."""
    for one in unproven_order(canvass) if canvass.election.title else ():
        yield say("{place}：{found}。{remedy}。", place=one.place, found=one.found, remedy=one.remedy)
    yield from printed_as_listed(canvass)
    for one in (one for one in canvass.remarks if one.code == DECLARED and "piles" not in one.found.values):
        yield say("{found}。核对过的不是这一处的，宣布以前对照原票。", found=one.found)
    said = [one for one in said if "numbers" not in one.found.values]  # a word on single ballots hides no stretch
    for result in canvass.results:
        looks = (_sorted_or_dragged, _from_the_top, _equal, _unlike)
        yield from islice((one for look in looks for one in look(canvass, result, said)), 1)
        yield from _odd_ballots(result)


def _odd_ballots(result: ContestResult) -> Iterator[Message]:
    """Yield the kinds that decide, each by itself or else all together. Only beside a single one is there room to say
    which slip it looks like: people are waiting."""
    deciding: dict[tuple[Why, ...], Message] = {
        (why,): what for why, (what, _) in _KINDS.items() if _concerned(result, (why,))
    }
    if len(deciding) == 1:
        [[why]] = deciding
        what, slip = _KINDS[why]
        deciding[why,] = say("{what}：{slip}，也是这个样子", what=what, slip=slip) if slip else what
    elif not deciding and _concerned(result, together := (*_KINDS, Why.UNTYPED)):
        deciding[together] = say("各有各的反常，单看哪一种都不改变结果")
    if deciding:
        parts = (
            say("{text}，{word}", text=_numbers(result, kinds, named=not at or len(result.piles) > 1), word=what)
            for at, (kinds, what) in enumerate(deciding.items())
        )
        yield say(
            "先看这几张：{ballots}；要是录错了，关系到{names}是否当选。",
            ballots=reduce(lambda first, then: say("{first}；{then}", first=first, then=then), parts),
            names=tuple(sorted({name for kinds in deciding for name in _concerned(result, kinds)})),
        )


def _of_kinds(pile: Pile, kinds: Sequence[Why]) -> list[Withheld]:
    return [one for one in pile.withheld if one.why in kinds and one.people]


def _concerned(result: ContestResult, kinds: Sequence[Why]) -> tuple[str, ...]:
    """Return whose election hangs on the ballots of some kinds, if these are few."""
    found = [one for pile in result.piles for one in _of_kinds(pile, kinds)]
    present = {one.why for one in found}
    if result.count is None or not 0 < len(found) <= LOOKED_UP or (kinds[1:] and len(present) < 2):
        return ()
    gains = Counter(who for one in found for who in one.people)
    if contrary := present == {Why.CONTRARY}:
        gains = Counter({who: 2 * gains[who] - len(found) for who in range(len(result.contest.candidates))})
    return decided_by(result, votes_of(result.count), gains, singly=not contrary)


def _numbers(result: ContestResult, kinds: Sequence[Why], *, named: bool) -> tuple[Message, ...]:
    piles = ((pile.name, [*dict.fromkeys(one.number for one in _of_kinds(pile, kinds))]) for pile in result.piles)
    words = say("{pile} 票号{numbers}") if named else say("票号{numbers}")
    return tuple(replace(words, values={"pile": name, "numbers": in_short(some)}) for name, some in piles if some)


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


def _from_the_top(canvass: Canvass, result: ContestResult, said: Sequence[Problem]) -> Iterator[Message]:
    """Yield the candidates who have next to no votes in the whole count, and one sign down a pile that is mixed."""
    people = result.contest.candidates
    for pile in result.piles:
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
    heaps = tuple(one.place for one in canvass.remarks if one.code == "T325")  # equal because their row says so
    piles = [pile for pile in result.piles if not any(where.startswith(pile.name) for where in heaps)]
    if not (result.count and people and 0 < result.count.ballots <= MOST) or any(
        is_told(pile, canvass, said) for pile in piles
    ):
        return {}
    return {pile.name: pile.marks[:people] for pile in piles if pile.marks is not None}


def _equal(canvass: Canvass, result: ContestResult, said: Sequence[Problem]) -> Iterator[Message]:
    """Yield the longest run of equal ballots, where as many others in its place might elect somebody else; then the
    runs in one column, where its candidate's election hangs on them."""
    if not (result.count and (marks := _as_they_lay(canvass, result, said))):
        return
    votes, piles = votes_of(result.count), [*marks.values()]
    if (run := longest_equal(piles)) and (names := within_reach(result, votes, 3 * len(run.ballots) // 2)):
        yield say(  # one gains, another loses
            "抽几张原票看看：{pile} 第{first}张起一连{count}张画得完全一样。要是整行拖下来的，关系到{names}的结果。",
            pile=[*marks][run.pile],
            first=run.ballots[0] + 1,
            count=len(run.ballots),
            names=names,
        )
    for run in longest_alike(piles):
        who, count = run.candidate or 0, len(run.ballots)
        moved = -count if piles[run.pile][who, run.ballots[0]] == Mark.APPROVE else count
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


def _unlike(canvass: Canvass, result: ContestResult, said: Sequence[Problem]) -> Iterator[Message]:
    """Yield the piles whose deciding figure is far from the others', though not far enough for a warning."""
    if not any(is_told(pile, canvass, said) for pile in result.piles):
        yield from (say("先核对 {pile}：{found}。", pile=one.place, found=one.found) for one in rather_unlike(result))
