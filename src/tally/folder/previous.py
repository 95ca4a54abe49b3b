"""The record of an earlier vote, named by `[previous]` or by a contest's `pool`, verified by its check code."""

from __future__ import annotations

import hashlib
import json
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

from tally.domain.check_code import is_whole
from tally.domain.election import Contest, InputFile
from tally.domain.failure import reason_of
from tally.domain.kinds import Kind, Stage
from tally.domain.message import Message, say
from tally.domain.offices import body_of, deputy_secretaries
from tally.domain.outcome import Status
from tally.domain.people import Candidate
from tally.domain.previous import EarlierVote, Previous, Standing
from tally.domain.problem import Problem, Problems, error, place
from tally.domain.reservations import reservations
from tally.domain.text_file import as_written
from tally.names.namesakes import told_apart
from tally.names.normalise import Name, normalise
from tally.settings.toml_file import read_toml
from tally.sheets.paths import recorded_path, shown_path

Table = Mapping[str, Any]
BODY = ("id", "office", "kind")  # what later votes know of a body with open seats


def read_previous(path: Path, folder: Path, where: str, expected: str | None = None) -> tuple[Previous, InputFile]:
    """Read the record of an earlier vote; `expected` is the check code that the election file gives for it.

    Raises `Problems`: T450 the record cannot be opened, T451 it is no record of a count, T452 it was changed after it
    was written, T453 it is another record than the one the election file means, or was replaced.
    """
    shown = shown_path(path, folder)
    try:
        content = path.read_bytes()
    except OSError as exception:
        reason = reason_of(exception)
        raise _refused(
            "T450",
            where,
            say("打不开上一次选举的记录 {record}：{reason}", record=shown, reason=reason),
            say(
                "写明记录的位置（相对本选举目录），如 ../out/result.json；这个目录是单独复制来的，改为复制整个选举目录"
            ),
        ) from exception
    not_a_record = _refused(
        "T451", where, say("{record} 不是计票记录", record=shown), say("写 tally count 写出的 result.json")
    )
    try:
        record = json.loads(as_written(content).decode("utf-8"))
        code, altered = record["check_code"], not is_whole(record, as_written(content))
        previous = previous_of(record, shown)
    except (ValueError, KeyError, TypeError, AttributeError, RecursionError) as exception:
        raise not_a_record from exception
    if altered:
        raise _refused(
            "T452",
            where,
            say("{record} 的核验码与内容不符，记录被改动过", record=shown),
            say("不要使用这份记录；对上一次选举重新运行 tally count，或从备份取回"),
        )
    if expected is not None and path.resolve().parts[-3:-1] == ("replaced", code):
        raise _refused(
            "T453",
            where,
            say("{record} 是更正以前的记录，已被替换", record=shown),
            say("用上一次选举最后定稿的记录；记录重新计过的，重新运行 tally next"),
        )
    if expected is not None and "".join(expected.split()).upper() != code:
        raise _refused(
            "T453",
            where,
            say("写的核验码是 {given}，{record} 的核验码是 {code}", given=expected.strip(), record=shown, code=code),
            say("用上一次选举最后定稿的记录；记录重新计过的，重新运行 tally next"),
        )
    return previous, InputFile("previous", recorded_path(path, folder), hashlib.sha256(content).hexdigest())


def read_pool(contest: Contest, folder: Path, where: str) -> tuple[Mapping[str, str], InputFile]:
    """Return everybody elected to the body whose plenary fills a post (W15), name by key, and the record's file.

    A name that one member has is its own key; members of one name have what tells them apart in it.

    `pool` is a record, or `record#contest`; of a record with several contests the one of the post's body is taken.
    Raises `Problems`: those of `read_previous`, T462 no such contest.
    """
    text = contest.pool or ""
    file, mark, wanted = text.rpartition("#")
    previous, source = read_previous(folder / (file if mark else text), folder, where)
    kind = body_of(contest.office, contest.body) or Kind.DW
    found = [
        contest
        for contest in previous.contests.values()
        if (contest.id == wanted if mark else len(previous.contests) == 1 or contest.kind is kind)
    ]
    if len(found) != 1:
        raise _refused(
            "T462",
            where,
            say("在 {record} 里定不下是哪一种选举的当选人", record=source.path),
            say("写成 记录#编号；记录里有：{ids}", ids=tuple(previous.contests)),
            "W15",
        )
    bare = Counter(key.partition("（")[0] for key in found[0].members)
    return {
        key if bare[key.partition("（")[0]] > 1 else key.partition("（")[0]: person.name
        for key, person in found[0].members.items()
    }, source


def named_files(election_file: Path) -> list[str]:
    """Return every text of an election file that may name a file, without the sheet behind a #; none if unreadable."""
    try:
        _, data, _ = read_toml(election_file)
    except Problems:
        return []
    return [text.partition("#")[0] for text in _texts(data)]


def _texts(value: object) -> Iterator[str]:
    if isinstance(value, str):
        yield value
    elif isinstance(value, (Mapping, list)):
        for part in value.values() if isinstance(value, Mapping) else value:
            yield from _texts(part)


def previous_of(record: Table, shown: str = "") -> Previous:
    """Return what later votes go by in a record."""
    election = record["election"]
    stage = Stage(election["stage"])
    unfilled = ({key: one.get(key) for key in BODY} for one in record["contests"] if not _is_complete(one))
    earlier = record.get("previous") or {}
    return Previous(
        record=shown,
        check_code=record["check_code"],
        unit=election["unit"],
        rules=election["rules"],
        mode=election["mode"],
        stage=stage,
        preliminary=stage is Stage.PRELIMINARY or bool(earlier.get("preliminary", False)),
        contests={contest["id"]: _contest(contest) for contest in record["contests"]},
        complete=(*record.get("complete_before", ()), *map(_complete, filter(_is_complete, record["contests"]))),
        votes=(*record.get("votes_before", ()), _vote(record)),
        built_on=tuple(file["path"] for file in record.get("inputs", ()) if file["role"] == "previous"),
        waiting=(*record.get("open_before", ()), *unfilled),
    )


def _vote(record: Table) -> Table:
    """Return what the last report on the whole election tells of one of its votes."""
    there = {key: record["attendance"].get(key) for key in ("entitled", "present", "percent")}
    return {
        "election": {key: record["election"][key] for key in ("date", "stage")},
        "attendance": there,
        "contests": [
            {key: contest[key] for key in ("id", "office", "kind", "seats", "quorum") if key in contest}
            | {
                "margin": {key: contest["margin"][key] for key in ("candidates", "extra")},
                "ballots": {key: contest["ballots"][key] for key in ("issued", "collected", "valid", "invalid")},
                "outcome": {"status": contest["outcome"]["status"]},
                "candidates": [one["name"] for one in contest["candidates"]],
                "elected": {
                    one["name"]: one["approve"]
                    for one in (*contest["candidates"], *contest["write_ins"])
                    if one["elected"]
                },
            }
            | ({"reservations": found} if (found := reservations(contest, record["election"]["stage"])) else {})
            for contest in record["contests"]
        ],
    }


def _is_complete(table: Table) -> bool:
    return bool(table["outcome"]["status"] == Status.COMPLETE)


def _complete(table: Table) -> Table:
    """Return a body that is complete, for the list that is posted when the last one is."""
    everybody = (*table.get("elected_before", ()), *table["write_ins"], *table["candidates"])
    notes = {person["name"]: person.get("note", "") for person in everybody}
    names = table["outcome"].get("elected_in_all", table["outcome"]["elected"])
    elected = [{"name": name, "note": notes[name]} for name in names]
    body = {key: table.get(key) for key in ("id", "office", "kind", "body")}
    return body | {"elected": elected, "deputy_secretaries": deputy_secretaries(table)}


def _contest(table: Table) -> EarlierVote:
    outcome, margin = table["outcome"], table["margin"]
    before = table.get("elected_before", ())
    key = _keys([person["name"] for person in (*table["candidates"], *table["write_ins"], *before)])
    standing = [Standing(key[person["name"]], person["name"], person["approve"]) for person in table["candidates"]]
    printed = frozenset(person.key for person in standing)
    everyone = (*table["write_ins"], *table["candidates"])
    people = {person["name"]: _person(person, key[person["name"]]) for person in everyone}
    standing += [
        Standing(key[person["name"]], person["name"], person["approve"], person.get("eligible") is not False)
        for person in table["write_ins"]
    ]
    return EarlierVote(
        id=table["id"],
        office=table["office"],
        kind=Kind(table["kind"]) if "kind" in table else None,
        seats=int(table["seats"]),
        status=Status(outcome["status"]),
        open_seats=int(outcome["open_seats"]),
        standing=tuple(standing),
        printed=printed,
        elected={key[name]: people[name] for name in outcome["elected"]},
        tied={key[name]: people[name] for name in outcome["tied"]},
        before={key[person["name"]]: _person(person, key[person["name"]]) for person in before},
        margin_holds=bool(margin["holds"] or margin["waived"]),
        formal_seats=int(table.get("formal_seats", len(before) + table["seats"])),
        withdrawn=tuple(who["name"] for who in table["candidates"] if who.get("withdrawn") and not who.get("eligible")),
        undecided=int(doubt["ballots"]) if (doubt := table.get("doubtful", {})).get("could_change_result") else 0,
    )


def _keys(names: Sequence[str]) -> dict[str, str]:
    """Return the key of each name: of those that several persons have, with the note that tells them apart."""
    bearers: dict[str, set[str]] = {}
    for name in names:
        bearers.setdefault(normalise(name).key, set()).add(normalise(name).note)
    return {name: _key(normalise(name), alone=len(bearers[normalise(name).key]) == 1) for name in names}


def _key(name: Name, *, alone: bool) -> str:
    return name.key if alone or not name.note else told_apart(name.key, name.note)


def _person(data: Table, key: str) -> Candidate:
    told = normalise(data["name"]).note if "（" in key else ""
    return replace(Candidate(data["name"], key, *(str(data.get(field, "")) for field in PERSON)), distinction=told)


PERSON = ("gender", "ethnic_group", "born", "post", "position", "remark")


def _refused(code: str, where: str, found: Message, remedy: Message, rule: str | None = None) -> Problems:
    problem: Problem = error(code, place(where), found, remedy, rule)
    return Problems([problem])
