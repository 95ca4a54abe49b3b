"""What records of earlier versions (早先的记录) say otherwise than a count does now, and that is no fault."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import PurePosixPath
from typing import Any

from tally.records.comparing.differences import Difference, is_rounding
from tally.records.store import leads_out


def comes_of_its_age(difference: Difference, record: Mapping[str, Any]) -> bool:
    """Whether a record differs from its recount here only because it is older than the program."""
    return (
        _told_since(difference) or _placed_since(difference) or (_is_first_version(record) and is_rounding(difference))
    )


def _is_first_version(record: Mapping[str, Any]) -> bool:
    """Whether a record is as old as percentages that were cut."""
    return "share" not in record["attendance"]["quorum"]


def _told_since(difference: Difference) -> bool:
    """Whether an older record has null where records since say which plenary follows or which body was elected, or took
    rows for the number of ballots collected."""
    if difference.path[-1] == "collected_from":
        return (difference.first, difference.second) == ("files", "given")
    following = difference.second.get("kind") if isinstance(difference.second, Mapping) else None
    plenary = difference.path[-2:] == ("outcome", "next") and following == "plenary"
    return difference.first is None and (plenary or difference.path[-1] == "body")


def _placed_since(difference: Difference) -> bool:
    """Whether an older record names a file outside the folder without saying where it lies."""
    older, now = difference.first, difference.second
    return isinstance(older, str) and isinstance(now, str) and leads_out(now) and PurePosixPath(now).name == older
