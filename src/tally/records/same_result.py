"""A recount that changed nothing (重新计票，结果相同): what was signed before it, and voted after it, still stands.

A workbook that was saved again gives the record another check code, and nothing else.
"""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from tally.domain.problem import Problems
from tally.records.ballot_changes import ballot_changes
from tally.records.originals import laid_out
from tally.records.publish import REPLACED
from tally.records.saved_again import changed_since
from tally.records.store import FILE, read_record
from tally.records.succession import succession

_OF_THE_BYTES = ("check_code", "inputs", "problems")


def counted_alike(out: Path) -> dict[str, Path]:
    """Return by check code the folders of the replaced records that say all that the present one says, of the same
    ballots. Where that cannot be shown, as without the originals, a record is not among them."""
    found = {}
    for code in dict(succession(out)):
        with suppress(Problems):
            kept = out / REPLACED / code
            old, new = read_record(kept / FILE), read_record(out / FILE)
            if old["check_code"] == code != new["check_code"] and _said(old) == _said(new):
                changes = ballot_changes(old, kept, new, out)
                same = changes is not None and not any(contest.ballots for contest in changes)
                if same and _merely_saved(old, kept, new, out):
                    found[code] = kept
    return found


def _merely_saved(old: Mapping[str, Any], kept: Path, new: Mapping[str, Any], out: Path) -> bool:
    """Whether the files still say what they did, also where no count reads them: else a recount would turn any note
    written since into an original that the signed paper vouches for."""
    with laid_out(new, out) as now:
        others = (entry for entry in old["inputs"] if entry not in new["inputs"])
        return now is not None and all(changed_since(entry, now / entry["path"], kept) == () for entry in others)


def _said(record: Mapping[str, Any]) -> tuple[object, ...]:
    """Return all of a record that does not follow the bytes of its files; a new warning is a change."""
    files = [{**file, "sha256": ""} for file in record["inputs"]]
    warned = [one for one in record.get("problems", ()) if one["severity"] != "info"]
    return files, warned, {key: value for key, value in record.items() if key not in _OF_THE_BYTES}
