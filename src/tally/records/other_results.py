"""Later records in an election's folder that elect other people (另一个结果)."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from tally.domain.message import say
from tally.domain.problem import Problem, Problems, warning
from tally.records.store import FILE, parse_record
from tally.records.vote_chain import seen_from

Record = Mapping[str, Any]
_REMEDY = say("核对哪一份是改好的；要计另一份的，重新计票")


def later_results(record: Record, folder: Path) -> Iterator[Problem]:
    """Warn where the last record written in the folder elects others, or a place was counted again after it (T873)."""
    counted = {file["sha256"] for file in record["inputs"]}
    written = (*folder.glob(f"*/{FILE}"), *folder.glob("*partial*.json"), *folder.glob("*/*partial*.json"))
    for path in latest_first(written):
        with suppress(Problems):
            if path.name != FILE:
                from tally.records.partial import read_partial

                if any(file.role == "ballots" and file.sha256 not in counted for file in read_partial(path).inputs):
                    found = say("这份分计票结果是后来的，没有合并进记录")
                    yield warning("T873", seen_from(path, folder), found, _REMEDY)
            elif (other := parse_record(path)[0])["election"] == record["election"]:
                yield from elects_others(record, other, seen_from(path, folder))
                return


def latest_first(paths: Collection[Path]) -> list[Path]:
    """Return the files among paths, the one saved last first."""
    files = (path for path in paths if path.is_file())
    return sorted(files, key=lambda path: (-path.stat().st_mtime_ns, path.name != FILE, path))


def elects_others(record: Record, other: Record, place: str) -> Iterator[Problem]:
    """Warn of each contest in which another record elects other people (T873)."""
    for mine, theirs in zip(record["contests"], other["contests"], strict=False):
        yield from other_people(mine, theirs["outcome"]["elected"], place)


def other_people(contest: Record, elected: Collection[str], place: str) -> Iterator[Problem]:
    """Warn where those `elected` by what lies at a place are not a contest's (T873)."""
    if names := tuple(sorted({*contest["outcome"]["elected"]} ^ {*elected})):
        found = say("这一份没有用到；照它，{office}的当选人不同：{names}", office=contest["office"], names=names)
        yield warning("T873", place, found, _REMEDY)
