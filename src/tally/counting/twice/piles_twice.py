"""Piles that hold the ballots of others (同一摞票给了两遍): what is said, and when it refuses."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace

from tally.ballots.layouts.layout import is_of
from tally.ballots.traces.number_order import said_by_number
from tally.counting.patterns import Order, Patterns
from tally.counting.pile_count import PileCount
from tally.counting.twice.contained_copy import contained_copies
from tally.counting.twice.copies import Copy, find_copies
from tally.counting.twice.equal_figures import equal_figures, figures_of_a_stretch, mostly_equal, unchanged_copies
from tally.counting.twice.even_deal import TEAMS
from tally.counting.twice.figures_twice import same_team
from tally.counting.twice.named_twice import named_twice
from tally.counting.twice.pasted_twice import MOST
from tally.counting.twice.rows_twice import (
    COPY,
    Parts,
    Piles,
    in_any_rows,
    in_one_pile,
    pasted,
    typed_twice,
    with_distinct,
)
from tally.counting.twice.thinned_copy import thinned_copies
from tally.counting.twice.what_to_do import what_to_do
from tally.domain.election import Contest, Election
from tally.domain.message import Message, say
from tally.domain.problem import Problem, Severity, error, errors_among, info, place, warning

DECLARED = "T892"  # no copies, by the word of people
_UNCROSSED = 10  # ballots; fewer are no typist's habit


def ballots_given_twice(election: Election, piles: Piles) -> list[Problem]:
    """Say which piles hold the same ballots: refused (T322) where this can be no chance, else a warning.

    Piles that `[input] distinct` names were looked at by people. Those of one sheet, or of sheets that bear nothing but
    the offices, are compared for all contests at once.
    """
    parts = _parts(election, piles)
    copies = _clearest_copies(election, parts)
    if not any(copy.certain for copy in copies):
        numbered = _by_numbers(election, parts)
        copies = [*{copy.second: copy for copy in (*copies, *numbered)}.values()]
    problems = [_told_of(election, parts, copy, copies) for copy in copies]
    problems += _same_figures(election, piles, [*parts.values()], copies)
    alone = {name: part for name, part in parts.items() if not is_distinct(election, name)}
    problems += in_one_pile(election, alone, piles)
    refused = any(one.severity is Severity.ERROR for one in problems)
    said = (
        ([] if refused else _twice_by_approvals(election, parts))
        or problems
        or _of_teams(election, piles)
        or _of_one_name(election, piles)
        or in_any_rows(election, alone, len(piles))
        or _put_back(election, alone, piles)
    )
    thinned = [] if errors_among(said) else _thinned(election, piles)
    contained = [] if errors_among([*said, *thinned]) else _contained(election, piles)
    if certain := next(filter(errors_among, (thinned, contained)), None):
        return certain
    return said or thinned or typed_twice(election, alone) or contained


def _thinned(election: Election, piles: Piles) -> list[Problem]:
    """Say which piles are what a filter has left of others, once for each file or sheet whatever its contests."""
    problems: dict[str, Problem] = {}
    for key, found in piles.items():
        single = [pile for pile in found if not (pile.patterns.heaped or is_distinct(election, pile.name))]
        names = [_part_of(pile, election.contest(key)) for pile in single]
        for one in thinned_copies([pile.patterns.order for pile in single], len(piles)):
            name, sources = names[one.copy], tuple(names[at] for at in one.sources)
            said = say(
                "{count}张票都依次见于 {piles}，不像巧合：像是从那里筛选、复制来的",
                count=one.alike,
                piles=sources,
            )
            if one.certain or name not in problems:
                problems[name] = (error if one.certain else warning)(COPY, name, said, _unless_distinct(election, name))
    return [*problems.values()]


def _contained(election: Election, piles: Piles) -> list[Problem]:
    """Say which piles, or teams that a column names, hold the ballots of others; once whatever their contests."""
    problems: dict[str, Problem] = {}
    for key, whole in piles.items():
        found = [team for pile in whole for team in (pile.teams if pile.teams[1:] else (pile,))]
        names = [_part_of(pile, election.contest(key)) for pile in found]
        looked_at = [
            is_distinct(election, pile.name) or is_distinct(election, names[at]) for at, pile in enumerate(found)
        ]
        for one in contained_copies([pile.patterns.order for pile in found], len(piles)):
            name, sources = names[one.holder], tuple(names[at] for at in one.sources)
            if looked_at[one.holder] or all(looked_at[at] for at in one.sources):
                continue
            said = say("{piles} 的{count}张票，这里也都有画得相同的，不像巧合", piles=sources, count=one.alike)
            remedy = say(
                "含着那些票的，两处只留一处；核对过，确是两摞票的，写 [input] distinct = [{distinct}]",
                distinct=with_distinct(election, name),
            )
            if one.certain or name not in problems:
                problems[name] = (error if one.certain else warning)(COPY, name, said, remedy)
    return [*problems.values()]


def _of_teams(election: Election, piles: Piles) -> list[Problem]:
    """Say which of the teams that a column names has the ballots of another one, or of another pile."""
    if not any(pile.teams[1:] for found in piles.values() for pile in found):
        return []
    teams = {key: [team for pile in found for team in pile.teams or (pile,)] for key, found in piles.items()}
    parts = _parts(election, teams)
    return [_told_of(election, parts, copy) for copy in _clearest_copies(election, parts)]


def _of_one_name(election: Election, piles: Piles) -> list[Problem]:
    """Warn of piles that are called like another one, once for each file or sheet whatever its contests."""
    problems: dict[str, Problem] = {}
    for contest in (contest for contest in election.contests if piles.get(contest.id, ())[1:]):
        for pair in named_twice(contest, piles[contest.id]):
            first, second = (_part_of(one, contest) for one in pair)
            if not (first == second or same_team(*pair) or any(is_distinct(election, one.name) for one in pair)):
                found = say("按名称或标题，与 {first} 像是同一摞票；两份都已计入", first=first)
                problems[second] = warning(COPY, second, found, _unless_distinct(election, second))
    return [*problems.values()]


def told_apart(election: Election, piles: Piles, said: Sequence[Problem]) -> list[Problem]:
    """Note for the record which piles people have declared to be no copies, and what is not `said` for that (T892).

    The line answers one question, and stays when files are added or typed anew.
    """
    if not election.distinct:
        return []
    found = say("经手人写明 {piles} 是另一摞票，没有再查是不是副本", piles=election.distinct)
    known = {(one.place, str(one.found)) for one in said}
    passed = (
        say("{place}：{found}", place=one.place, found=one.found)
        for one in ballots_given_twice(replace(election, distinct=()), piles)
        if (one.place, str(one.found)) not in known
    )
    notes = (found, *(say("因 distinct 放过了 {found}", found=one) for one in passed))
    return [info(DECLARED, "election.toml › input.distinct", note) for note in notes]


def _put_back(election: Election, parts: Parts, piles: Piles) -> list[Problem]:
    """Say which rows stand twice once sheets that were sorted together with their 票号 are put back in order."""
    if not _any_sorted(parts):
        return []
    numbered = _seen_as(parts, lambda patterns: patterns.numbered)
    return said_by_number(in_one_pile(election, numbered, piles) or in_any_rows(election, numbered, len(piles)))


def _any_sorted(parts: Parts) -> bool:
    return any(len(pile.patterns.numbered) for part in parts.values() for pile in part.values())


def _twice_by_approvals(election: Election, parts: Parts) -> list[Problem]:
    """Refuse ballots that stand twice, once without their ×, where a good part of a hall's ballots has none.

    This second look has next to no share of the limit for what is said: only what can be no chance is looked for.
    """
    found = [pile.patterns for part in parts.values() for pile in part.values()]
    ballots, uncrossed = sum(one.ballots for one in found), sum(one.uncrossed for one in found)
    kept = all(len(one.approvals) == len(one.order) for one in found)
    if not (kept and ballots <= MOST and _UNCROSSED <= uncrossed < ballots):
        return []
    plain = _seen_as(parts, lambda patterns: patterns.approvals)
    certain = [_told_of(election, plain, copy) for copy in _clearest_copies(election, plain) if copy.certain]
    for name, part in plain.items():
        for pile in part.values() if not is_distinct(election, name) else ():
            certain += pasted(election, name, pile)
    return [error(COPY, one.place, say("只看赞成：{found}", found=one.found), one.remedy) for one in certain]


def _by_numbers(election: Election, parts: Parts) -> list[Copy]:
    """Return the copies that show once rows which were sorted together with their 票号 are put back in order."""
    if len(parts) < 2 or not _any_sorted(parts):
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
    looked_at = [is_distinct(election, name) for name in parts]
    clearest: dict[int, Copy] = {}
    copies = [*find_copies([{key: pile.patterns for key, pile in part.items()} for part in parts.values()])]
    likes = Counter(part for pair in {(copy.first, copy.second) for copy in copies} for part in pair)
    for copy in copies:
        known = clearest.get(copy.second)
        # The earlier file was looked at beside one other: beside this one only where nothing else can be meant.
        two = looked_at[copy.second] or (looked_at[copy.first] and len(election.distinct) == 1 == likes[copy.first])
        if not two and (known is None or copy.evidence > known.evidence):
            clearest[copy.second] = copy
    # The copy of a copy has the same cause, and is told of with it.
    certain = {(copy.first, copy.second): copy for copy in copies if copy.certain and not looked_at[copy.first]}
    for second, copy in sorted(clearest.items()):
        source = clearest.get(copy.first)
        if source and (own := certain.get((source.first, second))) and own.alike >= copy.alike:
            clearest[second] = own
    return [*clearest.values()]


def _told_of(election: Election, parts: Parts, copy: Copy, among: Sequence[Copy] = ()) -> Problem:
    """Tell of a copy. Those `among` others that are of the same pile have one cause, and so one remedy."""
    names = [*parts]
    fellows = [names[one.second] for one in among or [copy] if (one.first, one.certain) == (copy.first, copy.certain)]
    first, second = names[copy.first], names[copy.second]
    if copy.certain:
        said = say("{count}张票与 {first} 的相同，不会是巧合：这是同一摞票", count=copy.alike, first=first)
    else:
        said = say("{count}张票与 {first} 的相同，很少这样巧：可能是同一摞票", count=copy.alike, first=first)
    if copy.rows:
        said = say("第{first}至{last}张里，{found}", first=copy.rows.start + 1, last=copy.rows.stop, found=said)
    remedy = _unless_distinct(election, *fellows[:TEAMS])
    if copy.certain and not fellows[1:]:
        remedy = what_to_do(election, parts, copy, remedy)
    return (error if copy.certain else warning)(COPY, second, said, remedy)


def _same_figures(
    election: Election,
    piles: Piles,
    parts: Sequence[Mapping[str, PileCount]],
    copies: Sequence[Copy],
) -> list[Problem]:
    """Warn of piles that come to the figures of others, unless they are known for `copies`."""
    problems = []
    told = {pile.name for copy in copies for at in (copy.first, copy.second) for pile in parts[at].values()}
    equal = [*unchanged_copies(parts), *(pair for found in piles.values() for pair in equal_figures(found))]
    for one, other in {pair[1].name: pair for pair in equal}.values():
        if not same_team(one, other) and not any(
            name in told or is_distinct(election, name) for name in (one.name, other.name)
        ):
            said = say("各人的赞成票数都与 {first} 的相同（至多一人不同），很少这样巧：可能是同一摞票", first=one.name)
            problems.append(warning(COPY, other.name, said, _unless_distinct(election, other.name)))
    for one, other, count in mostly_equal(piles.values()) if not (problems or copies) else ():
        if not same_team(one, other) and not any(is_distinct(election, pile.name) for pile in (one, other)):
            said = say(
                "{count}名候选人的每个数都与 {first} 的相同，很少这样巧：可能是复制后没有改完",
                count=count,
                first=one.name,
            )
            problems.append(warning(COPY, other.name, said, _unless_distinct(election, other.name)))
    for key, found in piles.items() if not (problems or copies) else ():
        for one, other, first in figures_of_a_stretch(found, election.contest(key).seats, len(piles)):
            if not any(is_distinct(election, pile.name) for pile in (one, other)):
                said = say(
                    "每个数都与 {other} 第{first}张起的{count}张票相同，很少这样巧：可能是同一摞票",
                    other=one.name,
                    first=first + 1,
                    count=other.read,
                )
                problems.append(warning(COPY, other.name, said, _unless_distinct(election, other.name)))
    return problems


def is_distinct(election: Election, name: str) -> bool:
    """Whether people have declared a pile, or its file, to be no copy."""
    return any(f" › {known.replace('#', ' › ')} › " in f" › {name} › " for known in election.distinct)


def _unless_distinct(election: Election, *names: str) -> Message:
    return say(
        "是副本的，换成这一组自己的录入；核对过，确是两摞票的，写 [input] distinct = [{distinct}]",
        distinct=with_distinct(election, *names),
    )


def _parts(election: Election, piles: Piles) -> dict[str, dict[str, PileCount]]:
    """Return the piles of each part of the input by contest, under the name they share: the file, or one of its sheets
    that hold several contests. A further pile of one contest there has a name of its own."""
    parts: dict[str, dict[str, PileCount]] = defaultdict(dict)
    for contest_id, found in piles.items():
        contest = election.contest(contest_id)
        for number, pile in enumerate(found, start=1):
            name = _part_of(pile, contest)
            for own in (name, pile.name, f"{pile.name} › {number}"):
                if contest_id not in parts[own]:
                    parts[own][contest_id] = pile
                    break
    return {name: part for name, part in sorted(parts.items(), key=lambda part: part[0]) if part}


def _part_of(pile: PileCount, contest: Contest) -> str:
    return place(*(step for step in pile.name.split(" › ") if not is_of(step, contest))) or pile.name


def is_copy(pile: PileCount, copies: Sequence[Problem]) -> bool:
    """Whether a pile is refused for a copy: that its 票号 are there already is no cause of its own then."""
    return any(
        problem.severity is Severity.ERROR and f"{pile.name} › ".startswith(f"{problem.place} › ") for problem in copies
    )
