"""Records of other votes that cannot be true ones of this election (承接的记录对不上), told without any ballot.

Anybody can give a record a check code that fits. But the elected that a vote takes up and posts must follow from the
votes before them: for seats that were open, after a tie from among the tied, and by their own figures.
"""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from itertools import pairwise
from pathlib import Path
from typing import Any

from tally.domain.frozen import frozen
from tally.domain.message import Message, say
from tally.domain.outcome import Status
from tally.domain.previous import Previous
from tally.domain.problem import Problem, Problems, error
from tally.folder.previous import previous_of
from tally.names.normalise import normalise
from tally.records.originals import original
from tally.records.store import read_record
from tally.records.succession import succession
from tally.records.vote_chain import seen_from

Table = Mapping[str, Any]
NOT_TO_BE_USED = say("不要用这份记录和照它印的文书；election.toml 里改写那次投票自己的 out/result.json，重新计票")
_MISSHAPEN = (LookupError, TypeError, ValueError, AttributeError)


@frozen
class TakenUp:
    """A record that a vote is built on, however far back: where it lies or lay, and what it says."""

    path: Path
    record: Table


def taken_up(record: Table, root: Path, seen: set[Path] | None = None) -> Iterator[TakenUp]:
    """Yield the records behind that of the vote in `root`; one that is not at hand, as it was kept at the count."""
    seen = set() if seen is None else seen
    for file in (file for file in record["inputs"] if file["role"] == "previous"):
        if (path := (root / file["path"]).resolve()) not in seen:
            seen.add(path)
            with suppress(Problems, ValueError):  # whoever reads the election says so
                kept = None if path.is_file() else original(file["path"], file["sha256"], root / "out")
                earlier = json.loads(kept) if kept else read_record(path)
                yield TakenUp(path, earlier)
                yield from () if kept else taken_up(earlier, path.parent.parent, seen)


def false_records(record: Table, root: Path) -> list[Problem]:
    """Name the records behind a vote that do not follow from those before them, or from their own figures (T897)."""
    behind = list(taken_up(record, root))
    problems = []
    for one in behind:
        try:
            found = list(_untrue(one.record, record, behind))
        except _MISSHAPEN:
            found = [say("这不是计票记录")]
        problems += [error("T897", seen_from(one.path, root), said, NOT_TO_BE_USED) for said in found[:1]]
    return problems


def _untrue(record: Table, taker: Table, behind: Sequence[TakenUp]) -> Iterator[Message]:
    for contest in record["contests"]:
        if names := _without_the_votes(contest):
            yield say("{office}：按这份记录自己写的得票，{names}不能当选", office=contest["office"], names=names)
    # One held beside is laid against what the taker follows: of its own past it may claim anything.
    follower = taker if is_beside(record, taker, behind) else record
    if (last := next(_line(follower, behind), None)) and (follower is taker or _is_posted(last, record)):
        yield from _against(previous_of(record), previous_of(last), [previous_of(one.record) for one in behind])


def is_beside(record: Table, taker: Table, behind: Sequence[TakenUp]) -> bool:
    """Whether a vote tells of a record without following it."""
    return record not in _line(taker, behind) and _is_posted(record, taker)


def _line(record: Table, behind: Sequence[TakenUp]) -> Iterator[Table]:
    """Yield the records that a vote follows by their check codes, the last one first; the others are held beside."""
    by_code = {old: one.record for one in behind for old, _ in succession(one.path.parent)}  # counted anew since
    by_code |= {one.record["check_code"]: one.record for one in behind}
    while earlier := by_code.pop((record.get("previous") or {}).get("check_code", ""), None):
        yield (record := earlier)


def _is_posted(record: Table, taker: Table) -> bool:
    """Whether a vote tells of another in its own papers; a plenary tells of none of the congress's."""
    return previous_of(record).votes[-1] in taker.get("votes_before", ())


def _without_the_votes(contest: Table) -> tuple[str, ...]:
    """Return those whom a contest calls elected though one who is not has more votes, or who lack the votes needed."""
    people = (*contest["candidates"], *contest["write_ins"])
    passed_over = (one for one in people if not one["elected"] and one.get("eligible", True))
    least = max([contest["majority"]["need"] or 0, *(one["approve"] or 0 for one in passed_over)])
    return tuple(one["name"] for one in people if one["elected"] and (one["approve"] or 0) < least)


def _against(claimed: Previous, last: Previous, behind: Sequence[Previous]) -> Iterator[Message]:
    """Yield what a record says of each body, and the votes up to the `last` one before it do not allow."""
    known = {body["id"]: body["kind"] for body in (*last.complete, *last.waiting)}
    for key in dict.fromkeys(one["id"] for one in (*claimed.complete, *_contests(claimed.votes))):
        rounds = [one for one in _contests(claimed.votes) if one["id"] == key]
        bodies = [body for body in claimed.complete if body["id"] == key]
        office = (*bodies, *rounds)[0]["office"]
        if key not in known or any(one.get("kind") != known[key] for one in (*bodies, *rounds)):
            yield say("{office}：此前的投票里没有这种选举", office=office)
            continue
        # The formal vote after a 预选 begins anew.
        before = [one for one in _contests(last.votes) if one["id"] == key and last.preliminary == claimed.preliminary]
        if any(_names(then["elected"]) != _names(now["elected"]) for then, now in zip(before, rounds, strict=False)):
            yield say("{office}：它写的此前的当选人，与此前的记录不同", office=office)
        elected = [name for one in rounds for name in one["elected"]]
        if any(_names(who["name"] for who in body["elected"]) != _names(elected) for body in bodies):
            yield say("{office}：它的当选名单与各次投票选出的人不同", office=office)
        # A 预选 of state elections chooses more names than there are seats (M9).
        if rounds and not claimed.preliminary and len(elected) > (*before, *rounds)[0]["seats"]:
            yield say("{office}：当选的人多于应选名额", office=office)
        for earlier, later in pairwise(rounds):
            if names := _not_tied(earlier, later, behind):
                yield say("{office}：{names}不在得票相等的人里，不能由再次投票当选", office=office, names=names)


def _not_tied(earlier: Table, later: Table, behind: Sequence[Previous]) -> tuple[str, ...]:
    """Return whom the vote after a tie elects from outside it (W6), by any record that tells of that tie."""
    votes = (one.contests[earlier["id"]] for one in behind if earlier in one.votes[-1]["contests"])
    ties = [_names(who.name for who in vote.tied.values()) for vote in votes if vote.status is Status.REVOTE]
    return tuple(name for name in later["elected"] if any(normalise(name).key not in tied for tied in ties))


def _contests(votes: Iterable[Table]) -> Iterator[Table]:
    return (contest for vote in votes for contest in vote["contests"])


def _names(names: Iterable[str]) -> list[str]:
    """Return names as they are compared: a later list may space one otherwise, or add what tells namesakes apart."""
    return sorted(normalise(name).key for name in names)
