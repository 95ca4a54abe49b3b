"""Places' entries that lie beside the election's folder (目录旁边的录入表): a merged record has only their names."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

from tally.domain.message import say
from tally.domain.problem import Problem, error
from tally.records.journal import sha256
from tally.records.places.partial import SUFFIX
from tally.records.places.place_codes import PLACES

LIES_ELSEWHERE = say("这份录入表已经计入；复核、封存时却要在 election.toml 旁边找它")
MOVE_IT_IN = say("把它移到 election.toml 旁边")


def next_door(entry: Mapping[str, Any], folder: Path, beside: Path) -> Path | None:
    """Return such an input of the record `beside`, if it is as it was counted and the `folder` has none of its name."""
    name = entry["path"]
    if entry["role"] != "ballots" or Path(name).name != name or (folder / name).exists():
        return None
    if not (beside / PLACES).is_dir() and not any(beside.glob(f"*{SUFFIX}")):  # nothing was merged
        return None
    file = folder.resolve().parent / name
    return file if file.is_file() and sha256(file) == entry["sha256"] else None


def _names(record: Mapping[str, Any], folder: Path, beside: Path) -> list[str]:
    return [*dict.fromkeys(entry["path"] for entry in record["inputs"] if next_door(entry, folder, beside))]


def as_merged(again: dict[str, Any], record: Mapping[str, Any], folder: Path, beside: Path) -> dict[str, Any]:
    """Return a count of such files with them named as the merged `record` names them."""
    if not (names := _names(record, folder, beside)):
        return again
    text = json.dumps(again)
    for name in names:
        text = text.replace(json.dumps(f"../{name}")[1:-1], json.dumps(name)[1:-1])
    return dict(json.loads(text))


def left_outside(record: Mapping[str, Any], folder: Path, beside: Path) -> Iterator[Problem]:
    """Refuse to seal a folder without them (T606): nothing in it would tell where they are."""
    for name in _names(record, folder, beside):
        yield error("T606", f"../{name}", LIES_ELSEWHERE, MOVE_IT_IN)
