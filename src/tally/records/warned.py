"""What a count warned of in its ballots and rulings (计票时的提醒), for those who never saw the counters' screen."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

Part = Mapping[str, Any]
_OF_LOOKS = frozenset({"T317", "T348", "T803", "T805", "T808"})  # hidden, shown through a format, drawn over


def about_ballots(record: Part) -> list[Part]:
    """Return the warnings about files of ballots, as the record keeps them."""
    files = {file["path"].rpartition("/")[2] for file in record["inputs"] if file["role"] == "ballots"}
    warnings = (said for said in record.get("problems", ()) if said["severity"] == "warning")
    return [said for said in warnings if _file(said).rpartition("/")[2] in files]


def about_rulings(record: Part) -> list[Part]:
    """Return the warnings that a ruling has changed what was clear (T397), as the record keeps them."""
    return [said for said in record.get("problems", ()) if said["code"] == "T397"]


def looking_otherwise(record: Part, since: Part | None = None) -> tuple[str, ...]:
    """Return the files of ballots that may show something else than they hold, or do so `since` another record."""
    known = about_ballots(since) if since else []
    new = (said for said in about_ballots(record) if said["code"] in _OF_LOOKS and said not in known)
    return tuple(dict.fromkeys(map(_file, new)))


def _file(said: Part) -> str:
    return str(said["place"]).partition(" › ")[0]
