"""The record (计票记录, result.json): what a count found; all papers and later checks are derived from it."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from tally.counting.canvass import Canvass, ContestResult
from tally.domain.check_code import check_code
from tally.domain.election import Attendance, Election, InputFile
from tally.domain.kinds import Stage
from tally.domain.percent import percent, rate
from tally.domain.problem import as_recorded
from tally.domain.ruling import Ruling
from tally.records.contest_record import contest_record, left_of, name_order
from tally.rules.meeting import Quorum, contest_quorum
from tally.rules.share import Share

SCHEMA = 1
ROLES = (
    "election",
    "candidates",
    "roster",
    "rulings",
    "ballots",
    "second",
    "previous",
    "strokes",
    "rules",
    "profile",
)


def make_record(
    canvass: Canvass, inputs: Sequence[InputFile], entry: str = "single", rulings: Sequence[Ruling] = ()
) -> dict[str, Any]:
    """Return the record of a canvass: integers and texts only, no time of day, no absolute path.

    `inputs` are the files that came with the ballots; the election's own files come with the election.
    """
    election = canvass.election
    order = name_order(election)
    record: dict[str, Any] = {
        "schema": SCHEMA,
        "election": {
            "title": election.title,
            "unit": election.unit,
            "term": election.term,
            "date": election.date.isoformat(),
            "rules": election.rules,
            "rules_title": canvass.book.full_title,
            "stage": election.stage.value,
            "mode": election.mode,
            "by_election": election.by_election,
        },
        "previous": _previous(election),
        **_before(election),
        "method": _method(canvass),
        "entry": entry,
        "attendance": {
            "entitled": election.attendance.entitled,
            "present": election.attendance.present,
            "absent": left_of(election.attendance.entitled, election.attendance.present),
            "percent": _turnout(election.attendance, canvass.quorum.share),
            "voted": election.attendance.voted,
            "all": election.attendance.everyone,
            "proxies": election.attendance.proxies,
            "leave": election.attendance.leave,
            "quorum": quorum_record(canvass.quorum),
        },
        "officers": {
            "chief_scrutineer": election.officers.chief_scrutineer,
            "scrutineers": list(election.officers.scrutineers),
            "counters": list(election.officers.counters),
        },
        "papers": dict(election.papers),
        "inputs": [_input(file) for file in sorted((*election.inputs, *inputs), key=_by_role)],
        "contests": [
            contest_record(result, election, order) | _own_quorum(canvass, result) for result in canvass.results
        ],
        "rulings": sorted((ruling.as_json() for ruling in rulings), key=lambda one: tuple(one.values())),
        "waivers": [
            {
                "rule": waiver.rule,
                "contest": waiver.contest,
                "by": waiver.by,
                "document": waiver.document,
                "article": canvass.book.article(waiver.rule, election.contest(waiver.contest).kind),
            }
            for waiver in election.waivers
        ],
        "problems": as_recorded(canvass.remarks),
    }
    return {**record, "check_code": check_code(record)}


def _by_role(input_file: InputFile) -> tuple[int, str, str]:
    return ROLES.index(input_file.role), input_file.path, f"{input_file.sha256}#{input_file.sheet or ''}"


def _input(input_file: InputFile) -> dict[str, Any]:
    entry: dict[str, Any] = {"role": input_file.role, "path": input_file.path, "sha256": input_file.sha256}
    if input_file.sheet is not None:
        entry["sheet"] = input_file.sheet
    return entry if input_file.ballots is None else {**entry, "ballots": input_file.ballots}


def quorum_record(quorum: Quorum) -> dict[str, Any]:
    """Return whether enough were there, as records hold it; `share` is the part asked for, such as [4, 5]."""
    return {
        "need": quorum.need,
        "holds": quorum.holds,
        "arithmetic": quorum.arithmetic,
        "share": [quorum.share.numerator, quorum.share.denominator] if quorum.share else None,
    }


def _own_quorum(canvass: Canvass, result: ContestResult) -> dict[str, Any]:
    """Return the quorum of a contest that the rules ask more of than of the others, or where other people took part."""
    own = contest_quorum(canvass.book, canvass.election, result.contest)
    return {} if own.as_of(canvass.quorum) else {"quorum": quorum_record(own)}


def _turnout(attendance: Attendance, share: Share | None) -> str | None:
    """Return how many of those entitled are present, for print."""
    if attendance.present is None:
        return None
    bar = (share.numerator, share.denominator) if share else (0, 1)
    return percent(rate(attendance.present, attendance.entitled, bar))


def _previous(election: Election) -> dict[str, Any] | None:
    """Name the record this vote follows; `preliminary` tells that the chain began with a 预选 still going on,
    `nominated` that one has chosen the candidates of this vote."""
    if election.previous is None:
        return None
    return {
        "record": election.previous.record,
        "check_code": election.previous.check_code,
        "stage": election.previous.stage.value,
        "preliminary": election.preliminary,
        **({"nominated": True} if election.previous.preliminary and not election.preliminary else {}),
    }


def _before(election: Election) -> dict[str, Any]:
    """Return the votes held before, and the bodies this one is not about: those complete, and those with open seats.

    All the elected are posted in one list, and one report tells of every vote.
    """
    previous, voted_on = election.previous, {contest.id for contest in election.contests}
    if previous is None or election.stage is Stage.PLENARY:
        return {}
    others = [dict(body) for body in previous.complete if body["id"] not in voted_on]
    complete = {body["id"] for body in previous.complete}
    waiting = [dict(body) for body in previous.waiting if body["id"] not in voted_on | complete]
    votes = [dict(vote) for vote in previous.votes]
    before = {"votes_before": votes, "complete_before": others, "open_before": waiting}
    return {key: found for key, found in before.items() if found}


def _method(canvass: Canvass) -> dict[str, object]:
    """Return the method in force; where it names no base for the majority, that of the rules for the first contest."""
    method, contests = canvass.election.method, canvass.election.contests
    usual = canvass.book.majority(contests[0].kind).of if contests else "present"
    return method.as_json() | {"majority_base": method.majority_base or usual}
