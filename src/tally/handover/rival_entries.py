"""Entries in a published folder that tell another story than the one counted (另一份录入), for whoever verifies.

Whoever counts is spared the files that the journal or a clock shows to be out of date. Both are in the hands of
the people whom a reader distrusts, so here a file is excused only by what can be worked out again.
"""

from __future__ import annotations

import os
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from pathlib import Path

from tally.ballots.ballot_numbers import in_short
from tally.ballots.paths import SUFFIXES
from tally.ballots.rulings import SHEETS
from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, Severity, info, warning
from tally.double_entry.compare import compare
from tally.double_entry.entry import Entry, read_entry
from tally.double_entry.reconcile import Found
from tally.double_entry.settled_again import Settling, settled_again
from tally.handover.custody import gaps_in_custody
from tally.records import journal
from tally.records.lying_about import put_by_people
from tally.records.originals import laid_out
from tally.records.other_results import Record
from tally.records.printed_values import replaced_codes
from tally.records.said_when_made import said_when_made
from tally.records.seal import files_beside
from tally.records.store import FILE, REPLACED, SCANS, as_typed, read_record
from tally.records.unused_ballots import MOST_BALLOTS, as_counted, other_ballots
from tally.records.vote_chain import seen_from

_MOST_BYTES, _MOST_FILES = 4 << 20, 256
_ENTRIES = ("ballots", "second")
_NAMED = 12  # ballots
_SETTLED = say("核定得对不对，照票号看原票")
_ASK = say("问监票人为什么不同；照票号看原票")


def rival_entries(record: Record, root: Path, out: Path, said: Sequence[Problem]) -> Iterator[Problem]:
    """Name the entries that elect others or hold other ballots (T873; a remark where they were duly settled), an
    agreed entry that does not follow from its sources (T615), and the `gaps_in_custody`; nothing that is `said`."""
    files = [file for file in record["inputs"] if file["role"] == "ballots"]
    handled = {one.place for one in said if one.code == "T635"}
    settlings: list[Settling] = []
    with suppress(Problems, OSError):
        if 0 < sum(file.get("ballots", 0) for file in files) <= MOST_BALLOTS:
            election = as_counted(record, root)
            with laid_out(record, out) as kept:  # a reader may have sorted what lies in the folder
                paths = [as_typed(file, (kept or root) / file["path"]) for file in files]
                counted = read_entry(replace(election, folder=kept or root), paths)
            put_in = (seen_from(path, root) for path in sorted(put_by_people(root, [out], SHEETS)))
            there = {
                name: journal.sha256(root / name) for name in filter(_is_a_table, (*files_beside(root, out), *put_in))
            }
            settlings += settled_again(election, counted, there)
            yield from (problem for one in settlings for problem in _not_following(one, root, handled))
            told, announced = {one.place for one in said if one.code in ("T636", "T873")}, {*_ever_counted(record, out)}
            told |= {one["path"] for one in record["inputs"] if one["role"] in _ENTRIES}
            others = [name for name in there if name not in told and there[name] not in announced]
            settled = {name: one.sheet for one in settlings if one.follows for name in (*one.entries, one.sheet)}
            # Both entries in one workbook add up to nothing that anybody has counted.
            both = {one.entries[0] for one in settlings if one.follows and len(one.entries) == 1}
            others = [name for name in others if name not in both]
            yield from (rivals := [*_rivals(record, election, counted, others, settled)])
            yield from _duly_settled(settlings, {one.place for one in rivals})
            yield from (replace(one, remedy=_ASK) for one in said_when_made(election, record, said))
    yield from gaps_in_custody(record, root, out, handled.union(*((one.file, *one.entries) for one in settlings)))


def _duly_settled(settlings: Sequence[Settling], told: Collection[str]) -> Iterator[Problem]:
    for one in (one for one in settlings if one.follows and one.ballots and {*one.entries}.isdisjoint(told)):
        found = say("两份录入不同的票号或组别：{numbers}", numbers=in_short(one.ballots))
        found = say("{found}。不同之处已经核定，所计的与 {sheets} 相符", found=found, sheets=one.sheet)
        yield info("T615", one.file, found, _SETTLED)


def _not_following(settling: Settling, root: Path, handled: Collection[str]) -> Iterator[Problem]:
    """Of sources that were `handled` after sealing, the seal has spoken."""
    sources = (*settling.entries, settling.sheet)
    if settling.follows:
        return
    if settling.untouched:
        yield warning("T615", settling.file, say("照 {files} 再核定一次，得出的不是这一份", files=sources), _ASK)
    elif not any(name in handled for name in sources):
        gone = tuple(name for name in sources if ".." in name or not os.path.lexists(root / name))
        why = say("{files} 不在这个选举目录里", files=gone) if gone else say("{files} 现在互相对不上", files=sources)
        found = say("不能再核定一次：{why}。这一份是不是照核对单核定的，没有核对", why=why)
        yield warning("T615", settling.file, found, say("照签了字的核对单，逐行对照这一份；向组织方要核定时的文件"))


def _rivals(
    record: Record, election: Election, counted: Entry, names: Sequence[str], settled: Mapping[str, str]
) -> Iterator[Problem]:
    """Compare other files with the count; some are entries that were `settled`, each on a sheet."""
    read = [name for name in names if (election.folder / name).stat().st_size <= _MOST_BYTES][:_MOST_FILES]
    for name in sorted({*names} - {*read}):
        yield warning(
            "T873", name, say("表格太大或太多，没有看这里面有没有另一份录入"), say("用 tally reconcile 与所计的比较")
        )
    for said in (rivals := other_ballots(record, election, (election.folder / name for name in read))):
        sheets, found = {settled.get(name, "") for name in said.place.split("、")}, said.found
        differing = (one for one in _differences(election, counted, said.place) if one.ballot)
        numbers = dict.fromkeys(one.paper for one in differing if one.contest.office == found.values.get("office"))
        if 0 < len(numbers) <= _NAMED:
            found = say("{found}；与所计的不同的票号或组别：{numbers}", found=found, numbers=(*numbers,))
        if not all(sheets):
            yield replace(said, found=found, remedy=_ASK)
        elif "names" in said.found.values:
            found = say("{found}。不同之处已经核定，所计的与 {sheets} 相符", found=found, sheets=(*sorted(sheets),))
            yield replace(said, severity=Severity.INFO, found=found, remedy=_SETTLED)
    # Rulings fall on both entries, and make them alike.
    ruled = {(one["contest"], str(one["ballot"])) for one in record.get("rulings", ())}
    for name in sorted({*read} - {*settled, *(one.place for one in rivals)}) if ruled else ():
        cells = (one for one in _differences(election, counted, name) if one.first and one.second)
        if numbers := dict.fromkeys(one.paper for one in cells if (one.contest.id, one.ballot) in ruled):
            yield warning("T873", name, say("裁定过的票号{numbers}，这一份录得与所计的不同", numbers=(*numbers,)), _ASK)


def _is_a_table(name: str) -> bool:
    """What the scanner has read is for people to decide, and no entry."""
    return Path(name).suffix.lower() in SUFFIXES and name.partition("/")[0] != SCANS


def _ever_counted(record: Record, out: Path) -> Iterator[str]:
    """Yield the hashes of what this record was counted from, and those that the announcement tells it has replaced."""
    records = [record]
    for code in replaced_codes(out):
        with suppress(Problems):
            records.append(read_record(out / REPLACED / code / FILE))
    return (file["sha256"] for one in records for file in one["inputs"] if file["role"] in _ENTRIES)


def _differences(election: Election, counted: Entry, name: str) -> list[Found]:
    try:
        return compare(election, counted, read_entry(election, [str(election.folder / name)])).differences
    except Problems:  # no entry, or none of the same kind
        return []
