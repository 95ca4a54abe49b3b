"""Other records in an election's folder (另一个结果): later ones that elect others, earlier ones of another vote."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from contextlib import suppress
from pathlib import Path

from tally.ballots.notes.other_occasion import WHOSE
from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, warning
from tally.domain.recorded import Record
from tally.domain.regex import regex
from tally.records.dry_run import piles_again
from tally.records.store import FILE, parse_record, read_record
from tally.records.vote_chain import seen_from

_ANOTHER_END = regex(rb': "(rehearsal|preliminary)"')
_REMEDY = say("核对哪一份是改好的；要计另一份的，重新计票")


def later_results(record: Record, folder: Path) -> Iterator[Problem]:
    """Warn where the last record written in the folder elects others, or a place was counted again after it (T873)."""
    counted = {file["sha256"] for file in record["inputs"]}
    written = (*folder.glob(f"*/{FILE}"), *folder.glob("*partial*.json"), *folder.glob("*/*partial*.json"))
    for path in latest_first(written):
        with suppress(Problems):
            if path.name != FILE:
                from tally.records.places.partial import read_partial

                if any(file.role == "ballots" and file.sha256 not in counted for file in read_partial(path).inputs):
                    found = say("这份分计票结果是后来的，没有合并进记录")
                    yield warning("T873", seen_from(path, folder), found, _REMEDY)
            elif (other := parse_record(path)[0])["election"] == record["election"]:
                yield from elects_others(record, other, seen_from(path, folder))
                return


def counted_for_another_end(election: Election, record: Record) -> Iterator[Problem]:
    """Warn of ballot files and piles that are those of a rehearsal or a preliminary vote in this folder (T877)."""
    files = {file["sha256"]: file["path"] for file in record["inputs"] if file["role"] == "ballots"}
    for path in sorted(election.folder.glob(f"*/{FILE}")) if election.title and election.mode == "official" else ():
        with suppress(Problems, OSError):
            if _ANOTHER_END.search(path.read_bytes()):
                other = read_record(path)
                rehearsed, stage = other["election"]["mode"] == "rehearsal", other["election"]["stage"]
                same = (files[one["sha256"]] for one in other["inputs"] if one["sha256"] in files)
                if rehearsed or election.stage.value != stage == "preliminary":
                    vote, whole = say("演练") if rehearsed else say("预选"), [*dict.fromkeys(same)]
                    for name in whole:
                        yield warning("T877", name, say("这个文件在{vote}时就计过，此后没有改过", vote=vote), WHOSE)
                    for name in piles_again(other, record) if "contests" in record else ():
                        if name.partition(" › ")[0] not in whole:
                            yield warning("T877", name, say("每个数都与{vote}时计的相同", vote=vote), WHOSE)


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
