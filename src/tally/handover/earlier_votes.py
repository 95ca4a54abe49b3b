"""The votes that one takes its elected from (承接的投票), counted again: its papers post them as its own."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any

from tally.domain.message import say
from tally.domain.problem import Problem, Problems, error, errors_among, info, warning
from tally.folder.previous import previous_of
from tally.records.false_records import NOT_TO_BE_USED, TakenUp, false_records, is_beside, taken_up
from tally.records.originals import laid_out
from tally.records.store import FILE, read_record
from tally.records.verifying.named_inputs import election_of
from tally.records.verifying.verify import verify
from tally.records.vote_chain import OUT, seen_from, with_later

Table = Mapping[str, Any]


def earlier_votes(record: Table, root: Path, verified: Collection[Path] = ()) -> list[Problem]:
    """Name the records behind the vote in `root` that are false (T897), and those that cannot be counted again (T687,
    a warning); of one held beside that can, the code to compare (T898). Those that are `verified` anyway
    are not counted once more."""
    problems = false_records(record, root)
    behind = [one for one in taken_up(record, root) if one.path.is_file()]
    for one in (one for one in behind if one.path not in verified):
        where = seen_from(one.path, root)
        problems += (found := [*_counted_again(one, where)])
        if not found and is_beside(one.record, record, behind):
            said = say(
                "这一次列入了这份记录的当选人；它也与重新计票一致，核验码 {code} 要与它自己的公布单对照",
                code=one.record["check_code"],
            )
            problems.append(info("T898", where, said))
    problems += _elected_otherwise(record, behind, root)
    false = {one.place for one in errors_among(problems)}
    return [one for one in problems if one.code == "T897" or one.place not in false]


def _counted_again(earlier: TakenUp, where: str) -> Iterator[Problem]:
    """Count from the originals, where they are kept: what became of that vote's files since is its own affair."""
    with laid_out(earlier.record, earlier.path.parent) as kept:
        election = kept and election_of(kept / OUT / FILE, earlier.record)
        broken = errors_among(verify(earlier.path, election).problems)
    if broken and all(one.code == "T608" for one in broken):
        found = say(
            "这份记录与用它自己的选票重新计出的不同：{place}，{found}", place=broken[0].place, found=broken[0].found
        )
        yield error("T897", where, found, NOT_TO_BE_USED)
    elif broken:
        found = say("这一次用到了这份记录里的当选人；它计票用的文件不全或用不了，它的选票没有复核")
        yield warning("T687", where, found, say("把它的核验码与那次投票签了字的公布单对照"))


def _elected_otherwise(record: Table, behind: Sequence[TakenUp], root: Path) -> Iterator[Problem]:
    """Name the votes of this election, prepared from the earlier ones, that elect others than a record tells of."""
    told, seen = record.get("votes_before", ()), set[Path]()
    folders = (later for one in behind if told for later in with_later(one.path.parent.parent, seen))
    for path in (folder / OUT / FILE for folder in folders):
        with suppress(Problems, LookupError, TypeError, ValueError, AttributeError):  # not counted, or no record
            votes = previous_of(read_record(path)).votes
            if votes[0] in told and (offices := tuple(_differing(votes, told))) and verify(path).holds:
                found = say(
                    "{offices}：这份记录选出的人，与这一次承接的记录写的不同；同一次投票有两份记录", offices=offices
                )
                yield error(
                    "T897", seen_from(path, root), found, say("只有与签了字的公布单相同的算数；其余的移出选举目录")
                )


def _differing(votes: Sequence[Table], told: Sequence[Table]) -> Iterator[str]:
    """Yield the offices for which the last of some votes elects others than the same round of those `told` of."""
    for contest in votes[-1]["contests"]:
        own, other = (
            [one for vote in side for one in vote["contests"] if one["id"] == contest["id"]] for side in (votes, told)
        )
        if len(own) <= len(other) and contest["elected"].keys() != other[len(own) - 1]["elected"].keys():
            yield contest["office"]
