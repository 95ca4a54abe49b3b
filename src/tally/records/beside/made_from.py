"""Ballot files that were made from others (照别的文件做的), by `init`, `convert` and `reconcile`.

People go on correcting the file that they have open, which need not be the one that is counted. The journal knows what
was made from what.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import Path

from tally.ballots.files.versions import later_versions
from tally.domain.message import say
from tally.domain.problem import Problem, Severity, warning
from tally.records import journal
from tally.records.vote_chain import seen_from
from tally.sheets.paths import recorded_path

_WHICH_IS_RIGHT = say("核对哪一份是改好的；要计另一份的，重新计票")


def note_made(folder: Path, made: Path, sources: Iterable[Path], said: Iterable[Problem] = ()) -> None:
    """Write into the journal of an election's folder which files of this computer a ballot file was made from, and
    the codes of the warnings that were `said` of them."""
    here = (file for file in sources if isinstance(file, Path) and file.is_file())
    inputs = {recorded_path(file, folder): journal.sha256(file) for file in here}
    details: dict[str, object] = {"path": recorded_path(made, folder), "sha256": journal.sha256(made)}
    warned = sorted({problem.code for problem in said if problem.severity is Severity.WARNING})
    journal.append(folder / "out", [journal.Act("copied", inputs, details | ({"warned": warned} if warned else {}))])


def corrected_elsewhere(lines: Sequence[journal.Line], files: Mapping[str, str], folder: Path) -> list[Problem]:
    """Warn of later work on what the counted `files` (path → hash) were made from, or else made into (T873)."""
    upstream = [*_changed_sources(lines, files, folder)]
    return upstream or [*_settled_anew(lines, files, folder), *_changed_copies(lines, files, folder)]


def is_its_original(version: Problem, lines: Sequence[journal.Line], files: Mapping[str, str], folder: Path) -> bool:
    """Whether what seems another version of a file is, to the byte, the one from which it was converted."""
    other, digest = str(version.found.values["other"]), files.get(version.place)
    made = [line["inputs"] for line in lines if line["act"] == "copied" and line["details"]["sha256"] == digest]
    return bool(made) and (folder / other).is_file() and {other: journal.sha256(folder / other)} in made


def kin(lines: Sequence[journal.Line], files: Mapping[str, str]) -> set[str]:
    """Return the files that those counted were made from, or into, in however many steps."""
    copies = (line for line in lines if line["act"] == "copied")
    steps = [{**line["inputs"], line["details"]["path"]: line["details"]["sha256"]} for line in copies]
    known, found = {*files, *files.values()}, set[str]()
    for step in (*reversed(steps), *steps):
        if known & (both := {*step, *step.values()}):
            known |= both
            found |= {*step}
    return found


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
            untouched = untouched or (changed and only_saved(folder, path, line["details"]["sha256"]))
            if changed and (untouched or file.stat().st_mtime > (folder / path).stat().st_mtime):
                found = say("这一份是照 {source} 做的；那个文件后来又保存过，改动没有计入", source=source)
                if not only_saved(folder, source, digest):
                    yield warning("T873", path, found, _WHICH_IS_RIGHT)
            for later in later_versions(file.parent, [file.name]) if untouched and source[:3] == "../" else ():
                other = file.parent / str(later.found.values["other"])
                if other.is_file() and journal.sha256(other) not in counted:
                    yield replace(
                        later, place=path, found=replace(later.found, values={"other": seen_from(other, folder)})
                    )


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
            yield warning("T873", made["path"], found, _WHICH_IS_RIGHT)
            return


def _changed_copies(lines: Sequence[journal.Line], files: Mapping[str, str], folder: Path) -> Iterator[Problem]:
    """Warn where a file that was made from one of those counted was corrected since, and that one was not."""
    made = {line["details"]["path"]: line for line in lines if line["act"] == "copied"}
    for other, line in made.items():
        sources, digest = [path for path in files if path in line["inputs"]], line["details"]["sha256"]
        if sources and (folder / other).is_file() and journal.sha256(folder / other) not in (digest, *files.values()):
            then = line["inputs"]
            as_then = all(files[one] == then[one] or only_saved(folder, one, then[one]) for one in sources)
            if as_then and not only_saved(folder, other, digest):
                found = say("{other} 是照这一份做的，后来改过；那里的改动没有计入", other=other)
                yield warning("T873", sources[0], found, _WHICH_IS_RIGHT)


def _sources(lines: Sequence[journal.Line], made: journal.Line) -> dict[str, str]:
    """Return the files, with their hashes then, that a file was made from in however many steps."""
    sources = dict(made["inputs"])
    for line in reversed(lines[: lines.index(made)]):
        if line["act"] == "copied" and line["details"]["sha256"] in sources.values():
            sources = line["inputs"] | sources
    return sources


def only_saved(folder: Path, file: str, digest: str) -> bool:
    """Whether a file in a folder still shows what it did when it had that `digest`."""
    from tally.records.beside.only_saved import is_as_compared

    return is_as_compared(folder / file, folder / "out", digest)
