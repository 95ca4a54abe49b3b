"""A recount that changed nothing (重新计票，结果相同): what was signed before it, and voted after it, still stands.

A workbook that was saved again gives the record another check code, and nothing else. Where files say something new,
the signed figures may still stand, and so may a later vote; but nothing vouches for those files.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from tally.domain.problem import Problems
from tally.domain.regex import regex
from tally.records import journal
from tally.records.corrected.ballot_changes import ballot_changes
from tally.records.originals import laid_out
from tally.records.resaved.saved_again import changed_since
from tally.records.store import FILE, REPLACED, read_record
from tally.records.succession import succession
from tally.records.vote_chain import handed_on

_OF_THE_BYTES = ("check_code", "inputs", "problems")  # what a file that was merely saved changes in a record
_RECORDED = regex(  # lines of a .toml file
    r'( *((reason|file|check_code|place|superior|approval|signed_by) *= *"[^"]*"|\[papers\]))+'
)


def counted_alike(out: Path) -> dict[str, Path]:
    """Return by check code the folders of the replaced records that say all that the present one says, of the same
    ballots. Where that cannot be shown, as without the originals, a record is not among them."""
    return {
        kept.name: kept
        for kept, old, new in _replaced(out)
        if _said(old) == _said(new) and _same_ballots(old, kept, new, out) and _merely_saved(old, kept, new, out)
    }


def same_figures(out: Path) -> dict[str, Path]:
    """Return likewise the replaced records with the ballots, figures and elected of the present one, though files were
    renamed, a second entry came and was reconciled, a ruling's reason was reworded, or the hall was named."""
    return {
        kept.name: kept
        for kept, old, new in _replaced(out)
        if _figures(old) == _figures(new) and _same_ballots(old, kept, new, out) and _no_notes(old, kept, new, out)
    }


def still_followed(out: Path) -> dict[str, Path]:
    """Return likewise the replaced records whose later votes stand: those that hand on what the present one does."""
    return {kept.name: kept for kept, old, new in _replaced(out) if handed_on(old) == handed_on(new)}


def _replaced(out: Path) -> Iterator[tuple[Path, Mapping[str, Any], Mapping[str, Any]]]:
    """Yield the folder of each record that the journal knows as replaced, that record, and the present one."""
    for code in dict(succession(out)):
        with suppress(Problems):
            kept = out / REPLACED / code
            old, new = read_record(kept / FILE), read_record(out / FILE)
            if old["check_code"] == code != new["check_code"]:
                yield kept, old, new


def _same_ballots(old: Mapping[str, Any], kept: Path, new: Mapping[str, Any], out: Path) -> bool:
    with suppress(Problems):
        changes = ballot_changes(old, kept, new, out)
        return changes is not None and not any(one.ballots for one in changes)
    return False


def _figures(record: Mapping[str, Any]) -> tuple[object, ...]:
    """Return a record without where its ballots were typed and why they were ruled on."""
    contests = {one["id"]: _without(one, "piles") for one in record["contests"]}
    rulings = [_without(one, "reason", "file") for one in record.get("rulings", ())]
    rest = _without(record, *_OF_THE_BYTES, "contests", "rulings", "entry", "papers", "previous", "votes_before")
    return contests, rulings, _without(record.get("previous") or {}, "check_code"), rest


def _without(part: Mapping[str, Any], *keys: str) -> dict[str, Any]:
    return {key: value for key, value in part.items() if key not in keys}


def _merely_saved(old: Mapping[str, Any], kept: Path, new: Mapping[str, Any], out: Path) -> bool:
    """Whether the files still say what they did, also where no count reads them: else a recount would turn any note
    written since into an original that the signed paper vouches for."""
    with laid_out(new, out) as now:
        others = (entry for entry in old["inputs"] if entry not in new["inputs"])
        return now is not None and all(changed_since(entry, now / entry["path"], kept) == () for entry in others)


def _no_notes(old: Mapping[str, Any], kept: Path, new: Mapping[str, Any], out: Path) -> bool:
    """Whether the files say nothing new but what the record repeats, and so `diff` and the announcement show."""
    before, digests = {one["path"]: one for one in old["inputs"]}, {one["sha256"] for one in old["inputs"]}
    with laid_out(new, out) as now:
        for entry in (one for one in new["inputs"] if one["sha256"] not in digests and one["role"] != "previous"):
            if then := before.get(entry["path"]):
                changes = changed_since(then, now / entry["path"], kept) if now else None
                lines = entry["path"].endswith(".toml")
                if changes is None or not all(lines and _is_recorded(str(one.old), str(one.new)) for one in changes):
                    return False
            elif entry["role"] != "second" and not _made_from(entry, digests, out):
                return False
    return True


def _made_from(entry: Mapping[str, Any], sources: set[str], out: Path) -> bool:
    """Whether a file is just as the program made it from one of these, as it does an agreed entry."""
    with suppress(Problems, LookupError, AttributeError, TypeError):  # no journal, or not as it was written
        made = (line for line in journal.read(out) if line["act"] == "copied")
        return any(one["details"]["sha256"] == entry["sha256"] and sources & {*one["inputs"].values()} for one in made)
    return False


def _is_recorded(old: str, new: str) -> bool:
    """Whether a line of a .toml file says nothing new but a value of the record; a comment may stay as it was."""
    said = _RECORDED.match(new)
    return old == new or (said is not None and old.endswith(new[said.end() :].strip()))


def _said(record: Mapping[str, Any]) -> tuple[object, ...]:
    """Return all of a record that does not follow the bytes of its files; a new warning is a change."""
    files = [{**file, "sha256": ""} for file in record["inputs"]]
    warned = [one for one in record.get("problems", ()) if one["severity"] != "info"]
    return files, warned, _without(record, *_OF_THE_BYTES)
