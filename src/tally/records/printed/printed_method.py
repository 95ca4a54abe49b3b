"""The election method (选举办法) as it was printed: the journal keeps the settings that it was written from."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path
from typing import Any

from tally.domain.problem import Problems
from tally.records import journal

Vote = Mapping[str, Any]


def note_method(settings: Mapping[str, Any], vote: Vote | None) -> journal.Act:
    """Return the journal's act of printing the method; `vote` is the show of hands that had adopted it by then."""
    return journal.Act("reported", {}, {"papers": ["D4"], "settings": dict(settings), "adopted": _figures(vote)})


def printed_method(folder: Path, vote: Vote | None) -> Mapping[str, Any] | None:
    """Return the settings of the method that counts: the last one printed, or the last before the vote that adopted it.

    What was printed after that vote is not what people raised their hands for. None where nobody printed one here.
    """
    try:
        lines = journal.read(folder)
    except Problems:
        return None
    details = [line["details"] for line in lines if isinstance(line.get("details"), dict)]
    printed = [detail for detail in details if isinstance(detail.get("settings"), dict)]
    adopted = _figures(vote)
    if adopted is not None:
        printed = [detail for detail in printed if detail.get("adopted") != adopted] or printed[:1]
    return printed[-1]["settings"] if printed else None


def _figures(vote: Vote | None) -> list[int] | None:
    return None if vote is None else [vote[key] for key in ("yes", "no", "abstain")]
