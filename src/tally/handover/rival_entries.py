"""Entries in a published folder that tell another story than the one counted (另一份录入), for whoever verifies.

Whoever counts is spared the files that the journal or a clock shows to be out of date. Both are in the hands of
the people whom a reader distrusts, so here a file is excused only by what can be worked out again.
"""

from __future__ import annotations

from collections.abc import Collection, Hashable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import cache
from itertools import islice
from pathlib import Path
from typing import cast

from tally.ballots.rulings.rulings_file import SHEETS
from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, Severity, errors_among, place, warning
from tally.domain.recorded import Record
from tally.double_entry.compare import compare
from tally.double_entry.difference import Found, papers
from tally.double_entry.settled_by_hand import cells_followed
from tally.double_entry.settlement_sheet import SHEET
from tally.handover.changed_before import are_kept, beside_the_counted, changed_before
from tally.handover.custody import gaps_in_custody, until_sealed
from tally.handover.evidence import ENTRIES, MOST_FILES, Evidence, gathered
from tally.handover.settled_entries import ASK, SEE_THE_PAPER, Settled, duly_settled
from tally.records.afterwards.said_when_made import said_when_made
from tally.records.beside.notes import notes_beside
from tally.records.beside.unused_ballots import MOST_BALLOTS, other_ballots, piles_of
from tally.records.lying_about import unread_texts
from tally.sheets.paths import SheetPath
from tally.sheets.workbook import open_workbook

_NAMED = 12  # ballots
_Part = tuple[str, str | None]  # a file's hash, and a sheet of it


def with_rival_entries(said: Sequence[Problem], record: Record, root: Path, out: Path) -> list[Problem]:
    """Add to what is `said` the entries that elect others or hold other ballots (T873; a remark where they were duly
    settled), what became of entries between comparing and counting (T615), and the `gaps_in_custody`."""
    handled, found = {one.place for one in said if one.code == "T635"}, list[Problem]()
    told, lines = handled | {one.place for one in said if one.code == "T873"}, until_sealed(out)
    if 0 < sum(file.get("ballots", 0) for file in record["inputs"]) <= MOST_BALLOTS:
        with suppress(Problems, OSError), gathered(record, root, out) as evidence:
            settled = Settled.of(evidence, {one.place for one in errors_among(said)})
            found += _rivals(evidence, settled, {one.place for one in said if one.code == "T636"})
            answered = {sheet for one in found for sheet in cast("tuple[str]", one.found.values.get("sheets", ()))}
            found = [beside_the_counted(one, lines, evidence) for one in found]
            found += (*settled.told(root, handled, answered), *settled.as_read(evidence, answered))
            found += dict.fromkeys(changed_before(lines, evidence, settled.hashes))
            found += map(_for_a_reader, _said_to_the_counters(record, evidence.count.election, said))
            told.update(
                *((one.file, *one.entries) for one in (*settled.following, *settled.corrected, *settled.doubted))
            )
            lines = [] if are_kept(lines, evidence) else lines
    fuller = {(one.code, one.place) for one in found if one.code in ("T857", "T873", "T889")}
    told |= {one.place for one in found if "changes" in one.found.values}
    found += gaps_in_custody(record, root, out, lines, told)
    return [*(one for one in said if (one.code, one.place) not in fuller), *found]


def _for_a_reader(said: Problem) -> Problem:
    """Give a reader's next step in the place of the counters'. Of a text that nobody read no difference is known."""
    return replace(said, remedy=say("打开看一看；与公布单不同的，问监票人") if said.code == "T889" else ASK)


def _said_to_the_counters(record: Record, election: Election, said: Sequence[Problem]) -> Iterator[Problem]:
    """Repeat what only the counters' screen showed: of sources, and of texts and lists that hold other figures."""
    known = [one.place for one in said if one.code in ("T635", "T636")] + [one["path"] for one in record["inputs"]]
    yield from said_when_made(election, record, said)
    yield from unread_texts(election, known, cache(lambda: piles_of(record, election)))
    yield from (one for one in notes_beside(record, election.folder) if one.code == "T857" and one not in said)


def _rivals(evidence: Evidence, settled: Settled, strangers: Collection[str]) -> Iterator[Problem]:
    """Compare with the count all files but those that it has read and the `strangers`, which came after the seal."""
    count, versions = evidence.count, evidence.versions
    excused = {*strangers, *(one["path"] for one in count.record["inputs"] if one["role"] in ENTRIES)}
    # Both entries in one workbook add up to nothing that anybody has counted.
    excused |= {one.entries[0] for one in (*settled.following, *settled.corrected) if len(one.entries) == 1}
    files = {**evidence.there, **{name: one for name, one in evidence.packed.items() if versions.entry(one)}}
    files = {name: one for name, one in files.items() if name.partition(" › ")[0] not in excused}
    read = dict([(name, one) for name, one in files.items() if one in versions.paths][:MOST_FILES])
    for name in sorted({*files} - {*read}):
        found = say("表格太大或太多，没有看这里面有没有另一份录入")
        yield warning("T873", name, found, say("用 tally reconcile 与所计的比较"))
    known = evidence.ever_counted() if read else set()
    known.update(versions.ballots(digest) for one in settled.corrected for digest in one.hashes)
    unsorted = {versions.ballots(digest): digest for one in settled.following for digest in one.hashes}
    held = {name: ballots for name, digest in read.items() if (ballots := versions.ballots(digest)) not in known}
    parts = {name: (unsorted.get(ballots, read[name]), None) for name, ballots in held.items()}
    yield from _compared(evidence, {**parts, **dict(_sheets_left_out(evidence))}, settled.sheets(evidence))


def _sheets_left_out(evidence: Evidence) -> Iterator[tuple[str, _Part]]:
    """Yield the entries on the other sheets of workbooks of which only some were counted."""
    named = [one for one in evidence.count.record["inputs"] if one["role"] in ENTRIES and one.get("sheet")]
    read = {(one["sha256"], one["sheet"].partition("!")[0]) for one in named}
    for name, digest in {one["path"]: one["sha256"] for one in named}.items():
        if (path := evidence.versions.paths.get(digest)) and path.suffix.lower() in SHEETS:
            parts = ((digest, sheet) for sheet in open_workbook(path, name).sheet_names[:MOST_FILES])
            yield from (
                (place(name, one[1]), one) for one in parts if one not in read and evidence.versions.entry(*one)
            )


def _compared(evidence: Evidence, parts: Mapping[str, _Part], sheets: Mapping[Hashable, str]) -> Iterator[Problem]:
    """Say how some `parts` differ from the count; the ballots of some were settled on `sheets`."""
    record, election, versions = evidence.count.record, evidence.count.election, evidence.versions
    settled = {name: sheet for name, part in parts.items() if (sheet := sheets.get(versions.ballots(*part)))}
    paths = {
        name: SheetPath(election.folder / name if name in evidence.there else versions.paths[digest], sheet)
        for name, (digest, sheet) in parts.items()
    }
    for said in (rivals := other_ballots(record, election, paths)):
        found, office = said.found, said.found.values.get("office")
        differing = [
            one
            for one in _differences(evidence, parts.get(said.place))
            if one.contest.office == office or (not office and one.second)
        ]
        on = _settling_all(differing, evidence) or {settled.get(name, "") for name in said.place.split("、")}
        lacking = not all(on) or len(papers(differing)) <= _NAMED  # a team's entry lacks all of the other teams'
        if 0 < len(numbers := papers(one for one in differing if one.second or lacking)) <= _NAMED:
            found = say("{found}；与所计的不同的票号或组别：{numbers}", found=found, numbers=numbers)
        if not all(on):
            yield replace(said, found=found, remedy=ASK)
        elif office or (said.place not in settled and numbers):
            yield replace(said, severity=Severity.INFO, found=duly_settled(found, on), remedy=SEE_THE_PAPER)
    # Rulings fall on both entries, and make them alike.
    ruled = {(one["contest"], str(one["ballot"])) for one in record.get("rulings", ())}
    for name in sorted({*parts} - {*settled, *(one.place for one in rivals)}) if ruled else ():
        cells = (one for one in _differences(evidence, parts[name]) if one.first and one.second)
        if numbers := papers(one for one in cells if (one.contest.id, one.ballot) in ruled):
            yield warning("T873", name, say("裁定过的票号{numbers}，这一份录得与所计的不同", numbers=numbers), ASK)


def _settling_all(differing: Sequence[Found], evidence: Evidence) -> set[str]:
    """Return the settled sheets by which each of some differences is counted as it is, whoever applied them."""
    cells, count, found = {(one.contest.office, one.paper, one.heading) for one in differing}, evidence.count, set()
    for name, digest in islice(evidence.there.items(), MOST_FILES if cells else 0):
        with suppress(Problems, KeyError):  # no workbook, or too large a one
            book = open_workbook(evidence.versions.paths[digest], name)
            if SHEET in book.sheet_names and cells <= cells_followed(book.table(SHEET), count.election, count.entry):
                found.add(name)
    return found


def _differences(evidence: Evidence, part: _Part | None) -> list[Found]:
    with suppress(Problems):  # none of the same kind
        if part and (other := evidence.versions.entry(*part)):
            return compare(evidence.count.election, evidence.count.entry.as_far_as(other), other).differences
    return []
