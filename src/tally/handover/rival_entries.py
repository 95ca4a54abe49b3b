"""Entries in a published folder that tell another story than the one counted (另一份录入), for whoever verifies.

Whoever counts is spared the files that the journal or a clock shows to be out of date. Both are in the hands of
the people whom a reader distrusts, so here a file is excused only by what can be worked out again.
"""

from __future__ import annotations

import os
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import cache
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
from tally.double_entry.settled_by_hand import cells_followed
from tally.double_entry.settlement import SHEET
from tally.handover.custody import gaps_in_custody
from tally.records import journal
from tally.records.lying_about import put_by_people, unread_texts
from tally.records.notes_beside import notes_beside
from tally.records.originals import laid_out
from tally.records.other_results import Record
from tally.records.printed_values import replaced_codes
from tally.records.said_when_made import said_when_made
from tally.records.seal import files_beside
from tally.records.store import FILE, REPLACED, SCANS, as_typed, read_record
from tally.records.unused_ballots import MOST_BALLOTS, as_counted, other_ballots, piles_of
from tally.records.vote_chain import seen_from
from tally.sheets.workbook import open_workbook

_MOST_BYTES, _MOST_FILES = 4 << 20, 256
_ENTRIES = ("ballots", "second")
_NAMED = 12  # ballots
_SETTLED = say("核定得对不对，照票号看原票")
_ASK = say("问监票人为什么不同；照票号看原票")


def with_rival_entries(said: Sequence[Problem], record: Record, root: Path, out: Path) -> list[Problem]:
    """Add to what is `said` the entries that elect others or hold other ballots (T873; a remark where they were duly
    settled), an agreed entry that does not follow from its sources (T615), and the `gaps_in_custody`."""
    handled, found, settlings = {one.place for one in said if one.code == "T635"}, list[Problem](), list[Settling]()
    with suppress(Problems, OSError):
        if 0 < sum(file.get("ballots", 0) for file in record["inputs"]) <= MOST_BALLOTS:
            (election, counted), there = _as_it_was(record, root, out), _tables(root, out)
            settlings += settled_again(election, counted, there)
            earlier = {} if all(one.follows for one in settlings) else _settled_earlier(root, out, there)
            corrected = [earlier[one.file] for one in settlings if not one.follows and one.file in earlier]
            found += (why for one in settlings if one.file not in earlier for why in _not_following(one, root, handled))
            settled = [one for one in settlings if one.follows]
            # Both entries in one workbook add up to nothing that anybody has counted.
            excused = {one.entries[0] for one in settled if len(one.entries) == 1}
            excused.update(*(one.entries for one in corrected), (one.place for one in said if one.code == "T636"))
            excused.update(one["path"] for one in record["inputs"] if one["role"] in _ENTRIES)
            announced = {*_ever_counted(record, out)}
            others = [name for name, digest in there.items() if name not in excused and digest not in announced]
            sheets = {name: one.sheet for one in settled for name in (*one.entries, one.sheet)}
            copies = {there[name]: sheet for name, sheet in sheets.items()}
            sheets |= {name: copies[digest] for name, digest in there.items() if digest in copies}
            found += _rivals(record, election, counted, others, sheets)
            named = {one.place for one in found}
            found += (_duly_settled(one) for one in settled if one.ballots and named.isdisjoint(one.entries))
            found += (_duly_settled(one, corrected=True) for one in corrected)
            found += (replace(one, remedy=_ASK) for one in _said_to_the_counters(record, election, said))
    fuller = {(one.code, one.place) for one in found if one.code == "T873"}
    found += gaps_in_custody(
        record,
        root,
        out,
        handled.union(
            (one.place for one in said if one.code == "T873"), *((one.file, *one.entries) for one in settlings)
        ),
    )
    return [*(one for one in said if (one.code, one.place) not in fuller), *found]


def _as_it_was(record: Record, root: Path, beside: Path) -> tuple[Election, Entry]:
    """Read a record's election and ballots from its originals: a reader may have sorted what lies in the folder."""
    with laid_out(record, beside) as kept:
        election, files = (
            as_counted(record, kept or root),
            (one for one in record["inputs"] if one["role"] == "ballots"),
        )
        counted = read_entry(election, [as_typed(file, election.folder / file["path"]) for file in files])
    return replace(election, folder=root), counted


def _settled_earlier(root: Path, out: Path, there: Mapping[str, str]) -> dict[str, Settling]:
    """Return the agreed entries that followed from their sources in a count that was corrected since."""
    found: dict[str, Settling] = {}
    for kept in (out / REPLACED / code for code in replaced_codes(out)):
        with suppress(Problems):
            settlings = settled_again(*_as_it_was(read_record(kept / FILE), root, kept), there)
            found |= {one.file: one for one in settlings if one.follows}
    return found


def _said_to_the_counters(record: Record, election: Election, said: Sequence[Problem]) -> Iterator[Problem]:
    """Repeat what only the counters' screen showed: of sources, and of texts and lists that hold other figures."""
    known = [one.place for one in said if one.code in ("T635", "T636")] + [one["path"] for one in record["inputs"]]
    yield from said_when_made(election, record, said)
    yield from unread_texts(election, known, cache(lambda: piles_of(record, election)))
    yield from (one for one in notes_beside(record, election.folder) if one.code == "T857" and one not in said)


def _duly_settled(settling: Settling, *, corrected: bool = False) -> Problem:
    found = say("两份录入不同的票号或组别：{numbers}", numbers=in_short(settling.ballots) or say("没有"))
    if corrected:
        found = say("{found}。更正以前计的与 {sheets} 相符；此后的改动写在公布单上", found=found, sheets=settling.sheet)
    else:
        found = say("{found}。不同之处已经核定，所计的与 {sheets} 相符", found=found, sheets=settling.sheet)
    return info("T615", settling.file, found, _SETTLED)


def _not_following(settling: Settling, root: Path, handled: Collection[str]) -> Iterator[Problem]:
    """Of sources that were `handled` after sealing, the seal has spoken."""
    sources = (*settling.entries, settling.sheet)
    if settling.follows:
        return
    if settling.untouched:
        yield warning("T615", settling.file, say("照 {files} 再核定一次，得出的不是这一份", files=sources), _ASK)
    elif not any(name in handled for name in sources):
        gone = tuple(name for name in sources if ".." in name or not os.path.lexists(root / name))
        why = say("{files} 不在原处", files=gone) if gone else say("{files} 现在互相对不上", files=sources)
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
        office = found.values.get("office")
        differing = [one for one in _differences(election, counted, said.place) if one.contest.office == office]
        sheets = _settling_all(differing, election, counted, read) or sheets
        numbers = dict.fromkeys(one.paper for one in differing if one.ballot and (one.second or not all(sheets)))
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


def _settling_all(differing: Sequence[Found], election: Election, counted: Entry, names: Sequence[str]) -> set[str]:
    """Return the settled sheets by which each of some differences is counted as it is, whoever applied them."""
    cells, found = {(one.contest.office, one.paper, one.heading) for one in differing}, set()
    for name in names if cells else ():
        with suppress(Problems):
            book = open_workbook(election.folder / name, name)
            if SHEET in book.sheet_names and cells <= cells_followed(book.table(SHEET), election, counted):
                found.add(name)
    return found


def _tables(root: Path, out: Path) -> dict[str, str]:
    """Return the hashes of the tables that people have put there. What the scanner has read is no entry."""
    names = (*files_beside(root, out), *(seen_from(path, root) for path in sorted(put_by_people(root, [out], SHEETS))))
    tables = (name for name in names if Path(name).suffix.lower() in SUFFIXES and name.partition("/")[0] != SCANS)
    return {name: journal.sha256(root / name) for name in tables}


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
