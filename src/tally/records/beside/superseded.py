"""Ballot files that are counted though a later word on them lies elsewhere (改的不是计的那一份).

`init`, `convert` and `reconcile` make one file from others, and people go on correcting the one that they have open.
The journal knows what was made from what, and which entries differed.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import Any

from tally.ballots.files.paths import still_open
from tally.ballots.files.unread_files import unread_ballots, unread_rulings
from tally.ballots.files.versions import later_versions, other_versions
from tally.ballots.rulings.rulings_file import SHEETS
from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, Severity, warning
from tally.folder.roster import ROSTER
from tally.records import journal
from tally.records.beside.typed_before import in_place_of_the_typed
from tally.records.beside.unused_ballots import piles_of, unused_ballots
from tally.records.lying_about import filled_in, put_by_people, saved_above
from tally.records.typed_since import open_at_the_desk, renumbered_rulings, typed_since
from tally.records.vote_chain import seen_from
from tally.sheets.paths import SheetPath, recorded_path


def note_made(folder: Path, made: Path, sources: Iterable[Path], said: Iterable[Problem] = ()) -> None:
    """Write into the journal of an election's folder which files of this computer a ballot file was made from, and
    the codes of the warnings that were `said` of them."""
    here = (file for file in sources if isinstance(file, Path) and file.is_file())
    inputs = {recorded_path(file, folder): journal.sha256(file) for file in here}
    details: dict[str, object] = {"path": recorded_path(made, folder), "sha256": journal.sha256(made)}
    warned = sorted({problem.code for problem in said if problem.severity is Severity.WARNING})
    journal.append(folder / "out", [journal.Act("copied", inputs, details | ({"warned": warned} if warned else {}))])


def superseded(
    record: Mapping[str, Any], folder: Path, election: Election | None = None, told: Sequence[str] = ()
) -> list[Problem]:
    """Warn of what may be a later word than the files of a record or a partial count (T873, T511, T879, T924).

    Whoever counts gives the `election`, and is also told of older versions and of what was left out on purpose.
    Files of which people are `told` otherwise are not counted on trial.
    """
    inputs = [file["path"] for file in record["inputs"] if file["role"] != "previous"]
    entries = [file for file in record["inputs"] if file["role"] in ("ballots", "second")]
    files = {file["path"]: file["sha256"] for file in entries}
    more = _holds_more(folder, {*inputs, *told})
    problems = other_versions(election, [*files]) if election and more else []
    later = later_versions(folder, inputs, {*inputs} - {*files}) if more else ()
    problems += [problem for problem in later if problem not in problems]
    named = [str(problem.found.values["other"]) for problem in problems]
    with suppress(Problems, OSError, KeyError, AttributeError, TypeError):  # no journal, or not as it was written
        lines = journal.read(folder / "out")
        problems = [one for one in problems if not _is_its_original(one, lines, files, folder)]
        if any(line["act"] == "checked" for line in lines):
            from tally.records.beside.left_open import failed_sample, left_open

            problems += failed_sample(lines, record)
            if record["entry"] != "double":
                problems += [*_unsettled(lines, files, folder)] or left_open(lines, record, folder, election)
        problems += (changed := [*_changed_sources(lines, files, folder)])
        named += (str(one.found.values["other"]) for one in changed if "other" in one.found.values)
        problems += () if changed else _settled_anew(lines, files, folder)
        problems += () if changed else _changed_copies(lines, files, folder)
        named += _kin(lines, files)
    problems += [*unread_rulings(folder, [*inputs, *named]), *typed_since(folder, files)] if more else ()
    problems += open_at_the_desk(folder, files)
    problems += unsaved(folder, [*inputs, *named])
    if election:
        problems += in_place_of_the_typed(record, election) if "contests" in record else ()
        problems += unread_ballots(election, files, named) if more else ()
        problems += renumbered_rulings(folder, record)
        if parts := [(file["path"], file["sheet"]) for file in entries if file.get("sheet")]:
            from tally.ballots.files.left_out import left_out

            problems += left_out(election, parts, lambda: piles_of(record, election))
    if more or saved_above(folder, files) or (election and election.previous):
        problems += unused_ballots(record, folder, [*told, *named, *(problem.place for problem in problems)], election)
    return problems


def _is_its_original(version: Problem, lines: Sequence[journal.Line], files: Mapping[str, str], folder: Path) -> bool:
    """Whether what seems another version of a file is, to the byte, the one from which it was converted."""
    other, digest = str(version.found.values["other"]), files.get(version.place)
    made = [line["inputs"] for line in lines if line["act"] == "copied" and line["details"]["sha256"] == digest]
    return bool(made) and (folder / other).is_file() and {other: journal.sha256(folder / other)} in made


def _kin(lines: Sequence[journal.Line], files: Mapping[str, str]) -> set[str]:
    """Return the files that those counted were made from, or into, in however many steps."""
    copies = (line for line in lines if line["act"] == "copied")
    steps = [{**line["inputs"], line["details"]["path"]: line["details"]["sha256"]} for line in copies]
    known, kin = {*files, *files.values()}, set[str]()
    for step in (*reversed(steps), *steps):
        if known & (both := {*step, *step.values()}):
            known |= both
            kin |= {*step}
    return kin


def _holds_more(folder: Path, known: set[str]) -> bool:
    """Whether there is anything to search through: most folders hold just what was read, and what `init` put there."""
    try:
        names = {path.name for path in folder.iterdir() if path.suffix not in (".json", ".sh", ".bat")}
        others = names - known - {"out", "README.md", ROSTER}
        return (
            bool(others)
            or any("/" in name for name in known)
            or any((folder / "out" / name).exists() for name in (*known, "rulings.toml"))
            or bool(put_by_people(folder, [folder / "out"], SHEETS) or filled_in(folder, SHEETS))
        )
    except OSError:
        return True


def unsaved(folder: Path, files: Iterable[str]) -> Iterator[Problem]:
    """Warn of files that are open: a correction may stand on the screen alone."""
    remedy = say("改动过的，保存、关闭，再重新计票；只是打开看的，不用改")
    for problem in still_open((SheetPath(folder / file) for file in files), folder):
        yield warning("T924", problem.place, problem.found, remedy)


def _unsettled(lines: Sequence[journal.Line], files: Mapping[str, str], folder: Path) -> Iterator[Problem]:
    """Warn where an entry is counted alone just as it was when it last differed from the other one."""
    differences: dict[str, object] = {}
    compared: dict[str, str] = {}
    for line in lines:
        if line["details"].get("what") == "entries":
            differences |= dict.fromkeys(line["inputs"].values(), line["details"]["differences"])
            compared |= line["inputs"]
    for path, digest in files.items():
        then = digest if digest in differences else compared.get(path, "")
        if differences.get(then) and (then == digest or _only_saved(folder, path, then)):
            found = say("这一份核对时与另一份录入不同，此后没有改过")
            yield warning("T873", path, found, say("核定过的，改用核定后的录入表计票"))


def _only_saved(folder: Path, file: str, digest: str) -> bool:
    from tally.records.beside.only_saved import is_as_compared

    return is_as_compared(folder / file, folder / "out", digest)


def _changed_copies(lines: Sequence[journal.Line], files: Mapping[str, str], folder: Path) -> Iterator[Problem]:
    """Warn where a file that was made from one of those counted was corrected since, and that one was not."""
    made = {line["details"]["path"]: line for line in lines if line["act"] == "copied"}
    for other, line in made.items():
        sources, digest = [path for path in files if path in line["inputs"]], line["details"]["sha256"]
        if sources and (folder / other).is_file() and journal.sha256(folder / other) not in (digest, *files.values()):
            then = line["inputs"]
            as_then = all(files[one] == then[one] or _only_saved(folder, one, then[one]) for one in sources)
            if as_then and not _only_saved(folder, other, digest):
                found = say("{other} 是照这一份做的，后来改过；那里的改动没有计入", other=other)
                yield warning("T873", sources[0], found, say("核对哪一份是改好的；要计另一份的，重新计票"))


def _settled_anew(lines: Sequence[journal.Line], files: Mapping[str, str], folder: Path) -> Iterator[Problem]:
    """Warn where an agreed entry is counted whose entries were settled once more since, into a file that is not."""
    counted, later = {*files, *files.values()}, list[journal.Line]()
    for line in reversed([line for line in lines if line["act"] == "copied"]):
        made, sources = line["details"], {*line["inputs"].values()}
        if counted.isdisjoint((made["path"], made["sha256"])):
            later += [line] if len(sources) > 1 and (folder / made["path"]).is_file() else []
            continue
        counted |= sources
        again = (one["details"]["path"] for one in later if sources & {*one["inputs"].values()})
        if len(sources) > 1 and (other := next(again, None)):
            found = say("这一份核定以后又核定过一次，写在 {other}，没有计入", other=other)
            yield warning("T873", made["path"], found, say("核对哪一份是改好的；要计另一份的，重新计票"))
            return


def _sources(lines: Sequence[journal.Line], made: journal.Line) -> dict[str, str]:
    """Return the files, with their hashes then, that a file was made from in however many steps."""
    sources = dict(made["inputs"])
    for line in reversed(lines[: lines.index(made)]):
        if line["act"] == "copied" and line["details"]["sha256"] in sources.values():
            sources = line["inputs"] | sources
    return sources


def _changed_sources(lines: Sequence[journal.Line], files: Mapping[str, str], folder: Path) -> Iterator[Problem]:
    """Warn where what a file was made from has changed since or was saved under a new name, unless the file itself
    was corrected after that."""
    made = {
        path: line
        for line in lines
        for path in (files if line["act"] == "copied" else ())
        if path == line["details"]["path"] or files[path] == line["details"]["sha256"]
    }
    counted = {*files.values(), *(digest for line in made.values() for digest in _sources(lines, line).values())}
    for path, line in made.items():
        for source, digest in _sources(lines, line).items():
            file, untouched = folder / source, files[path] == line["details"]["sha256"]
            changed = file.is_file() and journal.sha256(file) not in counted
            untouched = untouched or (changed and _only_saved(folder, path, line["details"]["sha256"]))
            if changed and (untouched or file.stat().st_mtime > (folder / path).stat().st_mtime):
                found = say("这一份是照 {source} 做的；那个文件后来又保存过，改动没有计入", source=source)
                if not _only_saved(folder, source, digest):
                    yield warning("T873", path, found, say("核对哪一份是改好的；要计另一份的，重新计票"))
            for later in later_versions(file.parent, [file.name]) if untouched and source[:3] == "../" else ():
                other = file.parent / str(later.found.values["other"])
                if other.is_file() and journal.sha256(other) not in counted:
                    yield replace(
                        later, place=path, found=replace(later.found, values={"other": seen_from(other, folder)})
                    )
