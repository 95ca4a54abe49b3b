"""Whether the chief scrutineer has reported the result (总监票人已报告); a new count takes it back."""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Any

from tally.desk.outdated import is_outdated
from tally.documents.sources import OUT
from tally.documents.words.reservation_words import before_the_next_vote
from tally.domain.message import say
from tally.domain.problem import Problem
from tally.records import journal
from tally.records.atomic import write_atomically
from tally.records.store import ENTRIES
from tally.records.store import FILE as RECORD

if TYPE_CHECKING:
    from tally.desk.desk import Desk

ANNOUNCED = "announced.json"


def last_record(folder: Path) -> dict[str, Any]:
    """Return the record of the last count, empty before it."""
    return _read(folder / OUT / RECORD)


def is_announced(folder: Path) -> bool:
    """Whether the chief scrutineer has reported what stands now."""
    said = _read(folder / ENTRIES / ANNOUNCED)
    return said.get("reported") is True and said.get("check_code") == _check_code(last_record(folder))


def has_open_seats(record: Mapping[str, Any]) -> bool:
    """Whether another vote of the same electors must follow a count."""
    votes = (contest["outcome"]["next"] for contest in record.get("contests", ()))
    return any(vote is not None and vote["kind"] != "plenary" for vote in votes)


def to_confirm(record: Mapping[str, Any]) -> list[Problem]:
    """Return whom this vote has elected under a reservation that people lift on its page of settings (T412, T444)."""
    remedy = say("经核对、决定以后，在“设置”页填“可以当选”（eligible）或“不能当选”，重新计票，再封存")
    own = {**record, "votes_before": ()}
    return [replace(one, remedy=remedy) for one in before_the_next_vote(own, plenary=False)] if record else []


def reported(desk: Desk) -> dict[str, bool]:
    """Return what the button needs to know: whether there is a result that still holds, and whether it was reported."""
    record = last_record(desk.folder)
    return {"counted": bool(record) and not is_outdated(desk, record), "announced": is_announced(desk.folder)}


def announce(folder: Path, *, reported: bool) -> None:
    """Keep the word, or that it was given too early; the journal has both."""
    said = {"reported": reported, "check_code": _check_code(last_record(folder))}
    write_atomically(folder / ENTRIES / ANNOUNCED, json.dumps(said).encode())
    journal.append(folder / OUT, [journal.Act("announced", {}, said)])


def _check_code(record: Mapping[str, Any]) -> str:
    return str(record.get("check_code", ""))


def _read(path: Path) -> dict[str, Any]:
    try:
        content = json.loads(path.read_bytes())
    except (OSError, ValueError):
        return {}
    return content if isinstance(content, dict) else {}
