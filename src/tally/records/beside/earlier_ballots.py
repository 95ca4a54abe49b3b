"""Ballots of the vote before in this one's files (上一次的录入表): its workbook taken again, or typed over in part.

The same people may well vote the same again. But their ballots do not come out of the box in the same order, nor into
the same piles. Only the candidates of both votes are compared: the columns of the others were deleted.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from itertools import islice, product
from pathlib import Path
from typing import Any

from tally.ballots.ballot_file import read_ballot_file
from tally.ballots.ballot_numbers import in_short
from tally.ballots.files.paths import find_ballot_files
from tally.ballots.other_team import teams_named
from tally.counting.canvass import Canvass, Pile
from tally.counting.kernel import count
from tally.counting.patterns import KEPT, Order, patterns_of
from tally.counting.slips.exchanged import ONCE_IN
from tally.counting.twice.equal_figures import rarity
from tally.counting.twice.pasted_across import met_again
from tally.counting.twice.row_for_row import row_for_row
from tally.domain.ballot import Batch
from tally.domain.count import AnyPile, Tallied
from tally.domain.election import Contest, Election
from tally.domain.message import Message, say
from tally.domain.problem import Problem, Problems, warning
from tally.folder.election import FILE, read_election
from tally.records.originals import laid_out
from tally.records.questions.at_stake import A_MINORITY, votes_of, within_reach
from tally.records.store import read_record
from tally.records.understood import at_hand

_TEAMS, _MOST_VOTES = 20, 8
_SWING = 2  # ballots of a team for each vote by which two people may come closer in another vote
_SELDOM = 1000  # honest counts
MOST_PAIRS = _TEAMS**2  # of piles


def counted_before(canvass: Canvass, record: Mapping[str, Any]) -> list[Problem]:
    """Warn of figures, ballots and rulings that seem to be those of the vote before (T877)."""
    election, problems = canvass.election, [*_same_approvals(canvass)]
    known = election.previous.contests if election.previous else {}
    if problems or not any(one.contest.id in known and one.collected <= KEPT for one in canvass.results):
        return problems
    for path, earlier in _votes_before(election):
        with suppress(Problems, OSError):  # of the vote before, the record alone may be here
            problems += _same_rulings(earlier, record)
            now = _piles(election, at_hand(record, election.folder) or ())
            before = _typed_before(earlier, path)
            problems += [*_same_piles(*before, election, now)] or _same_lines(*before, canvass)
            problems += _of_another_office(*before, election, now)
    return problems


def _votes_before(election: Election) -> Iterator[tuple[Path, Mapping[str, Any]]]:
    """Yield the records that a vote follows, and those that these follow: a revote may lie between a 预选 and the
    formal vote that has its names."""
    paths = [(election.folder / file.path).resolve() for file in election.inputs if file.role == "previous"]
    for path in islice(paths, _MOST_VOTES):
        with suppress(Problems, OSError):
            yield path, (record := read_record(path))
            named = (file["path"] for file in record["inputs"] if file["role"] == "previous")
            paths += [older for name in named if (older := (path.parents[1] / name).resolve()) not in paths]


def _same_approvals(canvass: Canvass) -> Iterator[Problem]:
    """Warn where everybody has the approvals of the vote before, as about one in thirty honest votes at most would have
    by chance: tiny and unanimous ones are often equal."""
    previous = canvass.election.previous
    for result in canvass.results:
        if previous and result.count and (earlier := previous.contests.get(result.contest.id)):
            before = {who.key: who.approve for who in earlier.standing}
            now = [who.approve for who in result.count.candidates]
            same = now == [before.get(earlier.key_of(who)) for who in result.contest.candidates]
            if same and rarity(now, result.count.valid) > ONCE_IN:
                found = say("{office}每个人的赞成票数都与上一次投票相同", office=result.contest.office)
                yield _taken_again(result.piles[0].name if result.piles else previous.record, found)


def _same_rulings(earlier: Mapping[str, Any], record: Mapping[str, Any]) -> Iterator[Problem]:
    for ruling in record.get("rulings", ()):
        if ruling in earlier.get("rulings", ()):
            found = say("票号{ballot}的裁定与上一次投票的一字不差", ballot=ruling["ballot"])
            yield warning("T877", ruling["contest"], found, say("是上一次留下的，删去这条裁定再计票"))


def _typed_before(record: Mapping[str, Any], path: Path) -> tuple[Election, list[AnyPile]]:
    """Return a vote with its ballots as they were counted; of a void one that named no files, those that lay there."""
    election = read_election(path.resolve().parents[1] / FILE)
    with laid_out(record, path.parent) as root:
        if files := at_hand(record, root or election.folder):
            return election, _piles(election, files)
    there = (target.file for target in find_ballot_files(election, [str(election.folder)])[0])
    return election, _piles(election, [str(file) for file in there if file.stat().st_mtime <= path.stat().st_mtime])


def _piles(election: Election, paths: Sequence[str]) -> list[AnyPile]:
    targets = find_ballot_files(election, paths)[0]
    return [pile for target in targets for pile in read_ballot_file(election, target, entry=True).piles if pile.ballots]


def _same_piles(
    earlier: Election, before: Sequence[AnyPile], election: Election, now: Sequence[AnyPile]
) -> Iterator[Problem]:
    pairs = [(old, new) for old, new in product(before, now) if old.contest == new.contest][:MOST_PAIRS]
    least = ONCE_IN * len(pairs)
    for old, new in pairs:
        stood = {who.key: at for at, who in enumerate(earlier.contest(old.contest).candidates)}
        both = {
            at: stood[who.key] for at, who in enumerate(election.contest(new.contest).candidates) if who.key in stood
        }
        here, there = [*both], [*both.values()]
        alike = 0
        if both and isinstance(old, Batch) and isinstance(new, Batch):
            shifts = {0, -1, min(0, new.ballots - old.ballots)}  # rows too many were deleted
            teams = range(new.ballots, old.ballots - new.ballots, new.ballots)  # or those of the other teams
            shifts |= {-first for first in teams[:_TEAMS]}
            met = (met_again(_order(old, there), _order(new, here), shift) for shift in shifts)
            alike = max((one.length for one in met if one.likelier > least * one.honest), default=0)
            same = row_for_row(_order(old, there), _order(new, here))
            alike = alike or (same.agree if same.once_in > least else 0)
        votes = _approvals(election, new, here)
        itself = (old.name, old.ballots) == (new.name, new.ballots)  # there is one such pair for each pile
        rare = rarity(votes, new.ballots) > (ONCE_IN if itself else least * len(pairs))
        if rare and votes == _approvals(earlier, old, there):
            alike = new.ballots
        if not alike and isinstance(old, Batch) and isinstance(new, Batch) and (void := _void_again(old, new)):
            found = say("第{ballots}张票上一次也是整票无效，不像巧合：可能是另存时留下的", ballots=void)
            yield warning("T877", new.name, found, say("对照各组的这几张选票；票上没有的，清空这几格；没有错的不用改"))
        if alike:
            found = say("有{count}张票与上一次投票的 {first} 相同，不像巧合", count=alike, first=old.name)
            yield _taken_again(new.name, found)


def _of_another_office(
    earlier: Election, before: Sequence[AnyPile], election: Election, now: Sequence[AnyPile]
) -> Iterator[Problem]:
    """Warn of a pile with the very marks of the vote held beside this one: only its headings were typed over."""
    others = (
        old for old in before if isinstance(old, Batch) and all(old.contest != one.id for one in election.contests)
    )
    pairs = [*islice(product(others, (new for new in now if isinstance(new, Batch))), MOST_PAIRS)]
    for old, new in pairs:
        columns = [*range(len(election.contest(new.contest).candidates))]
        if len(earlier.contest(old.contest).candidates) == len(columns):
            same = row_for_row(_order(old, columns), _order(new, columns))
            if same.once_in > _SELDOM * len(pairs):
                found = say("有{count}张票与上一次投票的 {first} 相同，不像巧合", count=same.agree, first=old.name)
                yield _taken_again(new.name, found)


def _same_lines(earlier: Election, before: Sequence[AnyPile], canvass: Canvass) -> Iterator[Problem]:
    """Ask about a tally sheet with all figures of that team's last one, where it decides. Two or three lines may well
    be equal by chance, but a later vote has no more."""
    for result in canvass.results:
        olds = [old for old in before if isinstance(old, Tallied) and old.contest == result.contest.id]
        for old, new in islice(product(olds, (pile for pile in result.piles if not pile.seen)), MOST_PAIRS):
            if not (result.count and _is_kept(old, earlier.contest(old.contest), new, result.contest)):
                continue
            if names := within_reach(result, votes_of(result.count), new.count.valid // _SWING):
                values = {"first": old.name, "names": names}
                found = say("每个数都与上一次投票的 {first} 相同；也可能是巧合，但关系到{names}是否当选", **values)
                yield _taken_again(new.name, found)


def _is_kept(old: Tallied, then: Contest, new: Pile, now: Contest) -> bool:
    """Whether a sheet has the lines of an older one that is no other team's, and its electors are not of one mind."""
    stood = {who.key: line for who, line in zip(then.candidates, old.count.candidates, strict=True)}
    lines, teams = new.count.candidates, (teams_named(old.name), teams_named(new.name))
    divided = any(min(who.approve, new.count.valid - who.approve) >= A_MINORITY for who in lines)
    same = old.ballots == new.count.ballots and lines == tuple(stood.get(who.key) for who in now.candidates)
    return same and divided and (teams[0] == teams[1] or not all(teams))


def _void_again(old: Batch, new: Batch) -> str:
    """Return the rows that are void for the same reason in both votes, if they are several and lie apart."""
    rows = [at for at, (one, other) in enumerate(zip(old.void, new.void, strict=False)) if one and one == other]
    apart = [at for at in rows if at and not new.void[at - 1] and not new.void[at:].all()]
    return in_short([str(at + 1) for at in rows]) if apart[1:] else ""


def _order(batch: Batch, candidates: list[int]) -> Order:
    return patterns_of(replace(batch, marks=batch.marks[candidates], write_ins=())).order


def _approvals(election: Election, pile: AnyPile, candidates: list[int]) -> list[int]:
    figures = count(pile, election.contest(pile.contest), election.method, election.roster).candidates
    return [figures[at].approve for at in candidates]


def _taken_again(where: str, found: Message) -> Problem:
    return warning("T877", where, found, say("核对是不是拿了上一次的录入表：是的，换成这一次的再计票"))
