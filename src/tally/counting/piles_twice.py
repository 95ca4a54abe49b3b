"""Piles that hold the ballots of others (同一摞票给了两遍): what is said, and when it refuses."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import islice

import numpy as np

from tally.ballots.layouts.layout import is_of
from tally.counting.copies import Copy, find_copies
from tally.counting.equal_figures import equal_figures, figures_of_a_stretch, mostly_equal, unchanged_copies
from tally.counting.figures_twice import same_team
from tally.counting.pasted_twice import MOST, Pasted, pasted_twice, perhaps_pasted
from tally.counting.patterns import TOLD_BY, Order, Patterns
from tally.counting.pieces import PileCount
from tally.counting.rare_rows import rare_rows
from tally.counting.sorted_stretch import sorted_anew
from tally.counting.unnamed_copies import each_twice, in_pairs, repeated, turned_over
from tally.domain.election import Election
from tally.domain.message import Message, say
from tally.domain.problem import Problem, Severity, error, place, warning

COPY = "T322"  # ballots or figures that are there already; a warning where it might be chance
_UNCROSSED = 10  # ballots; fewer are no typist's habit

Parts = Mapping[str, Mapping[str, PileCount]]  # the piles of each part of the input, by contest


def ballots_given_twice(election: Election, piles: Mapping[str, Sequence[PileCount]]) -> list[Problem]:
    """Say which piles hold the same ballots: refused (T322) where this can be no chance, else a warning.

    Piles that `[input] distinct` names were looked at by people. Those of one sheet, or of sheets that bear nothing but
    the offices, are compared for all contests at once.
    """
    parts = _parts(election, piles)
    copies = _clearest_copies(election, parts)
    if not any(copy.certain for copy in copies):
        numbered = _by_numbers(election, parts)
        copies = [*{copy.second: copy for copy in (*copies, *numbered)}.values()]
    problems = [_told_of(election, [*parts], copy) for copy in copies]
    problems += _same_figures(election, piles, [*parts.values()], copies)
    alone = {name: part for name, part in parts.items() if not _is_distinct(election, name)}
    among = sum(map(len, piles.values()))
    for name, part in alone.items():
        for pile in part.values():
            problems += _pasted(election, name, pile) or _perhaps_pasted(election, name, pile, among)
    return (
        problems
        or [*_unnamed(election, alone, len(piles))]
        or [*islice(_a_few_rows(election, alone), 1)]
        or _twice_by_approvals(election, parts)
    )


def _twice_by_approvals(election: Election, parts: Parts) -> list[Problem]:
    """Warn of ballots that stand twice, once without their ×, where a good part of a hall's ballots has none.

    This second look has next to no share of the limit for what is said: only what can be no chance is looked for.
    """
    found = [pile.patterns for part in parts.values() for pile in part.values()]
    ballots, uncrossed = sum(one.ballots for one in found), sum(one.uncrossed for one in found)
    kept = all(len(one.approvals) == len(one.order) for one in found)
    if not (kept and ballots <= MOST and _UNCROSSED <= uncrossed < ballots):
        return []
    plain = _seen_as(parts, lambda patterns: patterns.approvals)
    certain = [_told_of(election, [*plain], copy) for copy in _clearest_copies(election, plain) if copy.certain]
    for name, part in plain.items():
        for pile in part.values() if not _is_distinct(election, name) else ():
            certain += _pasted(election, name, pile)
    return [warning(COPY, one.place, say("只看赞成：{found}", found=one.found), one.remedy) for one in certain]


def _by_numbers(election: Election, parts: Parts) -> list[Copy]:
    """Return the copies that show once rows which were sorted together with their 票号 are put back in order."""
    if len(parts) < 2 or not any(len(pile.patterns.numbered) for part in parts.values() for pile in part.values()):
        return []
    return _clearest_copies(election, _seen_as(parts, lambda patterns: patterns.numbered))


def _seen_as(parts: Parts, order: Callable[[Patterns], Order]) -> Parts:
    """Return the piles with another order of patterns, where they have one."""

    def seen(pile: PileCount) -> PileCount:
        other = order(pile.patterns)
        return replace(pile, patterns=replace(pile.patterns, order=other)) if len(other) else pile

    return {name: {key: seen(pile) for key, pile in part.items()} for name, part in parts.items()}


def _clearest_copies(election: Election, parts: Parts) -> list[Copy]:
    """Return for each part that may be a copy of which one: it is told of once, however often it was copied."""
    looked_at = [_is_distinct(election, name) for name in parts]
    clearest: dict[int, Copy] = {}
    for copy in find_copies([{key: pile.patterns for key, pile in part.items()} for part in parts.values()]):
        known = clearest.get(copy.second)
        # Where several files are named, the earlier one was looked at beside one of these, not beside any that comes.
        two = looked_at[copy.second] or (looked_at[copy.first] and len(election.distinct) == 1)
        if not two and (known is None or copy.evidence > known.evidence):
            clearest[copy.second] = copy
    return [*clearest.values()]


def _told_of(election: Election, names: Sequence[str], copy: Copy) -> Problem:
    first, second = names[copy.first], names[copy.second]
    if copy.certain:
        said = say("{count}张票与 {first} 的相同，不会是巧合：这是同一摞票", count=copy.alike, first=first)
    else:
        said = say("{count}张票与 {first} 的相同，很少这样巧：可能是同一摞票", count=copy.alike, first=first)
    return (error if copy.certain else warning)(COPY, second, said, _unless_distinct(election, second))


def _same_figures(
    election: Election,
    piles: Mapping[str, Sequence[PileCount]],
    parts: Sequence[Mapping[str, PileCount]],
    copies: Sequence[Copy],
) -> list[Problem]:
    """Warn of piles that come to the figures of others, unless they are known for `copies`."""
    problems = []
    told = {pile.name for copy in copies for at in (copy.first, copy.second) for pile in parts[at].values()}
    equal = [*unchanged_copies(parts), *(pair for found in piles.values() for pair in equal_figures(found))]
    for one, other in {pair[1].name: pair for pair in equal}.values():
        if not same_team(one, other) and not any(
            name in told or _is_distinct(election, name) for name in (one.name, other.name)
        ):
            said = say("各人的赞成票数都与 {first} 的相同（至多一人不同），很少这样巧：可能是同一摞票", first=one.name)
            problems.append(warning(COPY, other.name, said, _unless_distinct(election, other.name)))
    for one, other, count in mostly_equal(piles.values()) if not (problems or copies) else ():
        if not same_team(one, other) and not any(_is_distinct(election, pile.name) for pile in (one, other)):
            said = say(
                "{count}名候选人的每个数都与 {first} 的相同，很少这样巧：可能是复制后没有改完",
                count=count,
                first=one.name,
            )
            problems.append(warning(COPY, other.name, said, _unless_distinct(election, other.name)))
    for key, found in piles.items() if not (problems or copies) else ():
        for one, other, first in figures_of_a_stretch(found, election.contest(key).seats, len(piles)):
            if not any(_is_distinct(election, pile.name) for pile in (one, other)):
                said = say(
                    "每个数都与 {other} 第{first}张起的{count}张票相同，很少这样巧：可能是同一摞票",
                    other=one.name,
                    first=first + 1,
                    count=other.read,
                )
                problems.append(warning(COPY, other.name, said, _unless_distinct(election, other.name)))
    return problems


def _is_distinct(election: Election, name: str) -> bool:
    return any(f" › {known.replace('#', ' › ')} › " in f" › {name} › " for known in election.distinct)


def _unless_distinct(election: Election, name: str) -> Message:
    return say(
        "是副本的，换成这一组自己的录入；核对过，确是两摞票的，写 [input] distinct = [{distinct}]",
        distinct=_with(election, name),
    )


def _pasted(election: Election, name: str, pile: PileCount) -> list[Problem]:
    """Refuse a pile in which a stretch of rows comes twice (T322)."""
    if (again := pasted_twice(pile.patterns.order)) is None:
        return []
    found = say("第{second}张起的{count}张票，和第{first}张起的一张张相同：这些行粘贴了两遍", **_rows(again))
    return [error(COPY, pile.name, found, _unless_other_rows(election, name))]


def _perhaps_pasted(election: Election, name: str, pile: PileCount, among: int) -> list[Problem]:
    """Warn of a pile, one `among` so many, in which a stretch of rows might come twice (T322)."""
    if (again := perhaps_pasted(pile.patterns.order, among)) is None:
        return []
    found = say("第{second}张起的{count}张票，和第{first}张起的至多两张不同：可能粘贴了两遍", **_rows(again))
    return [warning(COPY, pile.name, found, _unless_other_rows(election, name))]


def _rows(again: Pasted) -> dict[str, int]:
    return {"first": again.first + 1, "second": again.second + 1, "count": again.length}


def _unnamed(election: Election, parts: Parts, among: int) -> Iterator[Problem]:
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
        elif again := in_pairs(order, among):
            name, where, first = ballots[again.first]
            found = say(
                "第{first}张起的{count}张票两两相同，很少这样巧：可能每张都录了两遍", first=first, count=again.length
            )
            yield warning(COPY, where, found, _unless_other_rows(election, name))


def _a_few_rows(election: Election, parts: Parts) -> Iterator[Problem]:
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
