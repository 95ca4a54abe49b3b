"""Entries that were sealed and not counted (随同封存的录入表), such as the two behind an agreed one, and then sorted.

No original of them is kept, so the manifest notes their rows whatever their order. Only ballots may be sorted: in any
other list the order may be all that it says.
"""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from tally.domain.problem import Problems
from tally.double_entry.entry import read_entry
from tally.folder.election import FILE as ELECTION
from tally.folder.election import read_election
from tally.records import journal
from tally.records.saved_again import rows_shown


def merely_sorted(manifest: Mapping[str, Any], name: str, out: Path) -> list[str] | None:
    """Return the rows that are hidden now in an entry that holds the rows it was sealed with; None if it is no such."""
    if not (sealed := manifest.get("rows", {}).get(name)):
        return None
    digest, hidden = rows_shown(out.parent / name)
    return hidden if digest == sealed and (_was_compared(manifest, name, out) or _holds_ballots(name, out)) else None


def _was_compared(manifest: Mapping[str, Any], name: str, out: Path) -> bool:
    """Whether a file was reconciled as it was sealed; sorting may put blank ballots last, where they are not read."""
    sealed = {file["sha256"] for file in manifest["files"] if file["path"] == name}
    with suppress(Problems, LookupError, AttributeError, TypeError):  # no journal, or not as it was written
        lines = (line for line in journal.read(out) if line["details"].get("what") == "entries")
        return any(sealed.intersection(line["inputs"].values()) for line in lines)
    return False


def _holds_ballots(name: str, out: Path) -> bool:
    with suppress(Problems):
        read_entry(read_election(out.parent / ELECTION), [str(out.parent / name)])
        return True
    return False
