"""Piles that hold the ballots or the figures of others (同一摞票给了两遍): what is said, and when it refuses."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import islice

import numpy as np

from tally.ballots.layouts.layout import is_of
from tally.counting.copies import Copy, find_copies
from tally.counting.equal_figures import equal_figures, mostly_equal, unchanged_copies
from tally.counting.pasted_twice import MOST, pasted_twice, perhaps_pasted
from tally.counting.patterns import TOLD_BY
from tally.counting.pieces import PileCount
from tally.counting.rare_rows import rare_rows
from tally.counting.unnamed_copies import each_twice, repeated, sorted_anew, turned_over
from tally.domain.count import Count
from tally.domain.election import Election
from tally.domain.message import Message, say
from tally.domain.problem import Problem, Severity, error, place, warning

COPY = "T322"  # ballots or figures that are there already; a warning where it might be chance
_UNCROSSED = 10  # ballots; fewer are no typist's habit


def ballots_given_twice(election: Election, piles: Mapping[str, Sequence[PileCount]]) -> list[Problem]:
    """Say which piles hold the same ballots: refused (T322) where this can be no chance, else a warning.

    Piles that `[input] distinct` names were looked at by people. Those of one sheet, or of sheets that bear nothing but
    the offices, are compared for all contests at once.
    """
    return _twice(election, piles) or _twice_by_approvals(election, piles)


def _twice_by_approvals(election: Election, piles: Mapping[str, Sequence[PileCount]]) -> list[Problem]:
    """Warn of ballots that stand twice, once without their ×, where a good part of a hall's ballots has none."""
    found = [pile.patterns for some in piles.values() for pile in some]
    ballots, uncrossed = sum(one.ballots for one in found), sum(one.uncrossed for one in found)
    kept = all(len(one.approvals) == len(one.order) for one in found)
    if not (kept and ballots <= MOST and _UNCROSSED <= uncrossed < ballots):
        return []
    plain = {
        key: [replace(pile, patterns=replace(pile.patterns, order=pile.patterns.approvals)) for pile in some]
        for key, some in piles.items()
    }
    return [
        warning(COPY, one.place, say("只看赞成：{found}", found=one.found), one.remedy)
        for one in _twice(election, plain)
        if one.severity is Severity.ERROR  # this second look has next to no share of the limit for what is said
    ]


def _twice(election: Election, piles: Mapping[str, Sequence[PileCount]]) -> list[Problem]:
    parts = _parts(election, piles)
    names = list(parts)
    looked_at = [_is_distinct(election, name) for name in names]
    clearest: dict[int, Copy] = {}  # a pile is told of once, however often it was copied
    for copy in find_copies([{key: pile.patterns for key, pile in part.items()} for part in parts.values()]):
        known = clearest.get(copy.second)
        if (
            not looked_at[copy.first]
            and not looked_at[copy.second]
            and (known is None or copy.evidence > known.evidence)
        ):
            clearest[copy.second] = copy
    problems = []
    for copy in clearest.values():
        first, second = names[copy.first], names[copy.second]
        if copy.certain:
            said = say("{count}张票与 {first} 的相同，不会是巧合：这是同一摞票", count=copy.alike, first=first)
        else:
            said = say("{count}张票与 {first} 的相同，很少这样巧：可能是同一摞票", count=copy.alike, first=first)
        problems.append((error if copy.certain else warning)(COPY, second, said, _unless_distinct(election, second)))
    told = {
        pile.name
        for copy in clearest.values()
        for at in (copy.first, copy.second)
        for pile in parts[names[at]].values()
    }
    equal = [*unchanged_copies([*parts.values()]), *(pair for found in piles.values() for pair in equal_figures(found))]
    for one, other in {pair[1].name: pair for pair in equal}.values():
        if not _same_team(one, other) and not any(
            name in told or _is_distinct(election, name) for name in (one.name, other.name)
        ):
            said = say("各人的赞成票数都与 {first} 的相同（至多一人不同），很少这样巧：可能是同一摞票", first=one.name)
            problems.append(warning(COPY, other.name, said, _unless_distinct(election, other.name)))
    for one, other, count in mostly_equal(piles.values()) if not problems else ():
        if not _same_team(one, other) and not any(_is_distinct(election, pile.name) for pile in (one, other)):
            said = say(
                "{count}名候选人的每个数都与 {first} 的相同，很少这样巧：可能是复制后没有改完",
                count=count,
                first=one.name,
            )
            problems.append(warning(COPY, other.name, said, _unless_distinct(election, other.name)))
    among = sum(map(len, piles.values()))
    alone = {name: part for name, part, seen in zip(names, parts.values(), looked_at, strict=True) if not seen}
    problems += (problem for name, part in alone.items() for problem in _pasted(name, part.values(), election, among))
    return problems or [*_unnamed(election, alone, len(piles))] or [*islice(_a_few_rows(election, alone), 1)]


def _is_distinct(election: Election, name: str) -> bool:
    return any(f" › {known.replace('#', ' › ')} › " in f" › {name} › " for known in election.distinct)


def _unless_distinct(election: Election, name: str) -> Message:
    return say(
        "是副本的，换成这一组自己的录入；核对过，确是两摞票的，写 [input] distinct = [{distinct}]",
        distinct=_with(election, name),
    )


def _pasted(name: str, piles: Iterable[PileCount], election: Election, among: int) -> Iterator[Problem]:
    """Refuse a pile, one `among` so many, in which a stretch of rows comes twice (T322); warn where it might."""
    for pile in piles:
        certain = pasted_twice(pile.patterns.order)
        again = certain or perhaps_pasted(pile.patterns.order, among)
        if again is not None:
            rows = {"first": again.first + 1, "second": again.second + 1, "count": again.length}
            sure = say("第{second}张起的{count}张票，和第{first}张起的一张张相同：这些行粘贴了两遍", **rows)
            likely = say("第{second}张起的{count}张票，和第{first}张起的至多两张不同：可能粘贴了两遍", **rows)
            remedy = _unless_other_rows(election, name)
            yield error(COPY, pile.name, sure, remedy) if certain else warning(COPY, pile.name, likely, remedy)


def _unnamed(election: Election, parts: Mapping[str, Mapping[str, PileCount]], among: int) -> Iterator[Problem]:
    """Warn of a bundle that stands twice in whichever order, in one pile of a contest or across them (T322)."""
    for contest in election.contests:
        piles = [(name, part[contest.id]) for name, part in parts.items() if contest.id in part]
        orders = [pile.patterns.order for _, pile in piles]
        if not 0 < sum(pile.patterns.ballots for _, pile in piles) <= MOST:
            continue
        ballots = [(name, pile.name, at + 1) for name, pile in piles for at in range(len(pile.patterns.order))]
        order = np.concatenate(orders)
        if again := repeated(order, among) or turned_over(order, among) or sorted_anew(orders, among):
            (_, other, first), (name, where, second) = ballots[again.first], ballots[again.second]
            found = say(
                "第{second}张起的{count}张票，和 {other} 第{first}张起的相同（不论次序），很少这样巧：可能是同一摞票",
                second=second,
                count=again.length,
                other=other,
                first=first,
            )
            yield warning(COPY, where, found, _unless_other_rows(election, name))
        elif each_twice(order, among):
            found = say("每种画法的票都恰好是双数，很少这样巧：可能是一半的票录了两遍")
            yield warning(COPY, ballots[0][1], found, _unless_other_rows(election, ballots[0][0]))


def _a_few_rows(election: Election, parts: Mapping[str, Mapping[str, PileCount]]) -> Iterator[Problem]:
    """Warn of a handful of rare rows that stand twice, and of a longer stretch whose last columns do (T322)."""
    among = 4 * len(election.contests)
    for contest in election.contests:
        piles = {name: part[contest.id] for name, part in parts.items() if contest.id in part}
        if not 0 < sum(pile.patterns.ballots for pile in piles.values()) <= MOST:
            continue
        orders, ends = [pile.patterns.order for pile in piles.values()], [pile.patterns.ends for pile in piles.values()]
        rows = rare_rows(orders, among // 2)
        whole = [*map(len, ends)] == [*map(len, orders)] and len(contest.candidates) > TOLD_BY
        if again := rows or (repeated(np.concatenate(ends), among) if whole else None):
            ballots = [(name, at + 1) for name, pile in piles.items() for at in range(len(pile.patterns.order))]
            (other, first), (name, second) = ballots[again.first], ballots[again.second]
            found = say(
                "第{second}张起的{count}张票，和 {other} 第{first}张起的一张张相同，很少这样巧：可能粘贴了两遍",
                second=second,
                count=again.length,
                other=piles[other].name,
                first=first,
            )
            found = found if rows else say("只看最后三名候选人：{found}", found=found)
            yield warning(COPY, piles[name].name, found, _unless_other_rows(election, name))


def _unless_other_rows(election: Election, name: str) -> Message:
    return say(
        "删去重复的行，补上漏录的那一摞；核对过，确是不同的票，写 [input] distinct = [{distinct}]",
        distinct=_with(election, name),
    )


def _with(election: Election, name: str) -> str:
    return ", ".join(f'"{known}"' for known in (*election.distinct, name.replace(" › ", "#")))


def _parts(election: Election, piles: Mapping[str, Sequence[PileCount]]) -> dict[str, dict[str, PileCount]]:
    """Return the piles of each part of the input by contest, under the name they share: the file, or one of its sheets
    that hold several contests. A further pile of one contest there has a name of its own."""
    parts: dict[str, dict[str, PileCount]] = defaultdict(dict)
    for contest_id, found in piles.items():
        contest = election.contest(contest_id)
        for number, pile in enumerate(found, start=1):
            name = place(*(step for step in pile.name.split(" › ") if not is_of(step, contest))) or pile.name
            for own in (name, pile.name, f"{pile.name} › {number}"):
                if contest_id not in parts[own]:
                    parts[own][contest_id] = pile
                    break
    return {name: part for name, part in sorted(parts.items(), key=lambda part: part[0]) if part}


def is_copy(pile: PileCount, copies: Sequence[Problem]) -> bool:
    """Whether a pile is refused for a copy: that its 票号 are there already is no cause of its own then."""
    return any(
        problem.severity is Severity.ERROR and f"{pile.name} › ".startswith(f"{problem.place} › ") for problem in copies
    )


def figures_given_twice(piles: Sequence[PileCount]) -> list[Problem]:
    """Refuse figures that are those of all single ballots together (T316), of a team that was there before: twice in
    one file, or anywhere with the same figures (T322), or of teams that stand one after another beside it (T654, I1).

    What is called a sum (合计) was compared and left out when its file was read.
    """
    seen, told = ([pile for pile in piles if pile.seen is which] for which in (True, False))
    ballots = _figures(_total(seen)) if seen else None
    problems = [
        error(
            "T316",
            pile.name,
            say("这些数恰是逐票录入的选票之和，像是同一些选票的计票单"),
            say("同一些选票只给出一种：逐票录入的，或计票单"),
        )
        for pile in told
        if pile.count.valid and _figures(pile.count) == ballots
    ]
    for at, pile in enumerate(told):
        first = next((pile_count for pile_count in told[:at] if _same_team(pile_count, pile)), None)
        if first is not None:
            found = say("{team}的计票单在 {first} 已有一份", team=pile.team, first=first.name)
            problems.append(error("T322", pile.name, found, say("是副本的，删去；是另一个组的，改正组别")))
        parts = (
            _adding_up_to(pile, [pile_count for pile_count in told if pile_count is not pile and pile_count.read])
            if pile.read
            else ()
        )
        if parts:
            found = say("每个数都等于{parts}各组之和，像是它们的合计", parts=tuple(part.name for part in parts))
            remedy = say("是合计的，改名为“合计”或删去；不是的，核对这几组的数")
            problems.append(error("T654", pile.name, found, remedy, "I1"))
    return problems


def _adding_up_to(pile: PileCount, others: Sequence[PileCount]) -> Sequence[PileCount]:
    """Return neighbours among others, two or more, that come to the same; a window slides over their ballots."""
    first = ballots = 0
    for last, other in enumerate(others):
        ballots += other.read
        while ballots > pile.read:
            ballots -= others[first].read
            first += 1
        parts = others[first : last + 1]
        if len(parts) > 1 and ballots == pile.read and _figures(_total(parts)) == _figures(pile.count):
            return parts
    return ()


def _total(piles: Sequence[PileCount]) -> Count:
    return sum((pile.count for pile in piles[1:]), piles[0].count)


def _same_team(pile_count: PileCount, other: PileCount) -> bool:
    if not pile_count.team or pile_count.team.isdecimal() or pile_count.team != other.team:
        return False
    return _file(pile_count) == _file(other) or _figures(pile_count.count) == _figures(other.count)


def _file(pile: PileCount) -> str:
    return pile.name.split(" › ")[0]


def _figures(count: Count) -> tuple[object, ...]:
    return (
        count.candidates,
        count.valid,
        sum(count.invalid.values()),
        {key: votes for key, votes in count.write_ins.items() if votes},
    )
