"""Checks that found the entry wrong, and that nobody followed up (查出了不同，没有下文): a second entry, a sample.

Whoever prints may not have seen them, and the file that differed may have left the room on a stick. The journal knows.
"""

from __future__ import annotations

from collections.abc import Container, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from pathlib import Path, PurePosixPath

from tally.ballots.files.paths import find_ballot_files
from tally.domain.command_line import argument
from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, warning
from tally.domain.recorded import Record
from tally.records import compared_files, journal
from tally.records.atomic import SEAL
from tally.records.beside.made_from import only_saved
from tally.records.beside.recorded_count import MOST_FILES
from tally.records.beside.unused_ballots import MOST_BALLOTS, as_counted, other_ballots
from tally.records.sampling.audit import DRAWN_BY
from tally.records.store import FILE, REPLACED, leads_out, read_record
from tally.sheets.paths import SheetPath, recorded_path
from tally.sheets.small_files import is_small
from tally.sheets.workbook import open_workbook

_REPLACED = 32  # records
SECOND, SAMPLE = "second entry", "sample"


def note_second(out: Path, election: Election, paths: Sequence[str]) -> None:
    """Write into the journal that the entry in `paths` was refused because a second one differs."""
    with suppress(Problems, OSError):
        files = (one.file for one in find_ballot_files(election, paths)[0] if isinstance(one.file, Path))
        inputs = {recorded_path(file, election.folder): journal.sha256(file) for file in files}
        _note(out, journal.Act("checked", inputs, {"what": SECOND, "holds": False}))


def note_sample(out: Path, record: Record, differing: int, *, enough: bool) -> None:
    """Write into the journal how many ballots of a sample differ from a record's, and whether it was `enough`."""
    details = {"what": SAMPLE, "check_code": record["check_code"], "differences": differing, "enough": enough}
    _note(out, journal.Act("checked", {}, details))


def _note(out: Path, act: journal.Act) -> None:
    if journal.head(out) and not (out / SEAL).exists():  # readers check what they were handed, and leave it as it is
        journal.append(out, [act])


def left_open(
    lines: Sequence[journal.Line], record: Record, folder: Path, election: Election | None
) -> Iterator[Problem]:
    """Warn of a second entry that still stands against a record counted from one alone (T873)."""
    files = {file["path"]: file["sha256"] for file in record["inputs"] if file["role"] == "ballots"}
    if unsettled := [*_unsettled(lines, files, folder)]:
        yield from unsettled
        return
    for line in _of_kind(lines, SECOND)[-1:]:
        if line["inputs"] and {*line["inputs"].values()} <= {*files.values()}:
            found = say("这一份与 --second 给的第二份录入不同，此后没有改过")
            yield warning("T873", next(iter(line["inputs"])), found, say("宣布以前用 tally reconcile 逐项核定"))
            return
    for line in _of_kind(lines, "entries")[-1:]:
        own = {path: digest for path, digest in line["inputs"].items() if path in files}
        if line["details"]["differences"] and not line["details"]["settled"] and own.items() - files.items():
            yield from _as_compared(line["inputs"], own, record, folder, election)


def failed_sample(lines: Sequence[journal.Line], record: Record, folder: Path) -> Iterator[Problem]:
    """Warn of a record whose last sample had ballots that differ, and did not reach the risk limit (T648)."""
    samples = (line["details"] for line in _of_kind(lines, SAMPLE))
    codes = _of_these_ballots(record, folder)
    for last in [one for one in samples if one["check_code"] in codes][-1:]:
        if isinstance(last["differences"], int) and last["differences"] and not last["enough"]:
            found = say("抽样核对时有{count}张票与录入的不同，没有通过；此后没有更正", count=last["differences"])
            remedy = say("宣布以前照 tally audit 说的再抽，或全部人工复核；录错的改正，重新计票")
            yield warning("T648", journal.FILE, found, remedy)


def unchecked_sample(lines: Sequence[journal.Line], record: Record, path: Path, folder: Path) -> Iterator[Problem]:
    """Warn of a record's sample that was filled in from the papers and never compared (T648)."""
    codes = _of_these_ballots(record, folder)
    if any(line["details"]["check_code"] in codes for line in _of_kind(lines, SAMPLE)) or not is_small(path):
        return
    book = open_workbook(path, shown := path.relative_to(folder).as_posix())
    for grid in map(book.grid, book.sheet_names[:MOST_FILES]):
        filled = grid.codes[1:, 2:].any()  # beside the 票号, under the headings
        if filled and (drawn_by := DRAWN_BY.search(grid.text(0, 0))) and drawn_by[2] in codes:
            remedy = say(
                "宣布以前核对：tally audit --seed {seed} --check {file}", seed=drawn_by[1], file=argument(shown)
            )
            yield warning("T648", shown, say("样本表已经填了，还没有与录入的核对"), remedy)
            return


def _of_these_ballots(record: Record, folder: Path) -> set[str]:
    """Return the check codes of a record, and of those that it replaced with the same entry and rulings: a name
    corrected in the settings answers no sample."""

    def entry(one: Record) -> object:
        return {file["sha256"] for file in one["inputs"] if file["role"] == "ballots"}, one.get("rulings")

    codes = {record["check_code"]} if "check_code" in record else set()
    older = [folder / "out" / FILE, *sorted(folder.glob(f"out/{REPLACED}/*/{FILE}"))[:_REPLACED]]
    for path in older if codes else ():  # the first is about to be replaced
        with suppress(Problems):
            codes |= {other["check_code"]} if entry(other := read_record(path)) == entry(record) else set()
    return codes


def _of_kind(lines: Sequence[journal.Line], what: str) -> list[journal.Line]:
    return [line for line in lines if line["details"].get("what") == what]


def _unsettled(lines: Sequence[journal.Line], files: Mapping[str, str], folder: Path) -> Iterator[Problem]:
    """Warn where an entry is counted alone just as it was when it last differed from the other one."""
    differences: dict[str, object] = {}
    compared: dict[str, str] = {}
    for line in _of_kind(lines, "entries"):
        differences |= dict.fromkeys(line["inputs"].values(), line["details"]["differences"])
        compared |= line["inputs"]
    for path, digest in files.items():
        then = digest if digest in differences else compared.get(path, "")
        if differences.get(then) and (then == digest or only_saved(folder, path, then)):
            found = say("这一份核对时与另一份录入不同，此后没有改过")
            yield warning("T873", path, found, say("核定过的，改用核定后的录入表计票"))


def _as_compared(
    inputs: dict[str, str], own: Container[str], record: Record, folder: Path, election: Election | None
) -> Iterator[Problem]:
    """Yield whom the other entry elects, as it was kept. One that lies in the folder is looked into there."""
    gone = {path: digest for path, digest in inputs.items() if leads_out(path) or not (folder / path).is_file()}
    if "contests" not in record or sum(file.get("ballots", 0) for file in record["inputs"]) > MOST_BALLOTS:
        return
    with compared_files.laid_out(folder / "out") as kept:
        others = {
            PurePosixPath(path).name: SheetPath(kept[digest])
            for path, digest in gone.items()
            if path not in own and digest in kept
        }
        said = other_ballots(record, election or as_counted(record, folder), others) if others else []
    for one in [one for one in said if "names" in one.found.values][:1]:
        found = say("核对时两份录入不同，改过以后没有再核对。{found}", found=one.found)
        yield replace(one, found=found, remedy=say("宣布以前再核对一次：tally reconcile"))
