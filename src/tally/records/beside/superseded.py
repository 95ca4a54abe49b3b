"""Ballot files that are counted though a later word on them lies elsewhere (改的不是计的那一份).

Another version, a file that is still open, a check that nobody followed up: each is looked for in a file of its own,
and here no file is named twice.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from glob import escape
from itertools import islice
from pathlib import Path
from typing import Any

from tally.ballots.files.paths import still_open
from tally.ballots.files.unread_files import unread_ballots, unread_rulings
from tally.ballots.files.versions import later_versions, other_versions
from tally.ballots.rulings.rulings_file import SHEETS
from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, warning
from tally.folder.roster import ROSTER
from tally.records import journal
from tally.records.atomic import SEAL
from tally.records.beside.made_from import corrected_elsewhere, is_its_original, kin
from tally.records.beside.typed_before import in_place_of_the_typed
from tally.records.beside.unused_ballots import piles_of, unused_ballots
from tally.records.lying_about import filled_in, put_by_people, saved_above
from tally.records.places.next_door import LIES_ELSEWHERE, MOVE_IT_IN
from tally.records.store import leads_out
from tally.records.typed_since import open_at_the_desk, renumbered_rulings, typed_since
from tally.sheets.paths import SheetPath

_SAMPLES = 4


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
    if election and more:
        problems += (at_places := [*_at_their_places(files, folder)])
        named += (one.place for one in at_places)
    with suppress(Problems, OSError, KeyError, AttributeError, TypeError):  # no journal, or not as it was written
        lines = journal.read(folder / "out")
        problems = [one for one in problems if not is_its_original(one, lines, files, folder)]
        if any(line["act"] == "checked" for line in lines):
            from tally.records.beside.left_open import failed_sample, left_open

            problems += failed_sample(lines, record, folder)
            if record["entry"] != "double":
                problems += left_open(lines, record, folder, election)
        for sample in () if (folder / "out" / SEAL).exists() else _samples(folder):
            from tally.records.beside.left_open import unchecked_sample

            with suppress(Problems):
                problems += unchecked_sample(lines, record, sample, folder)
        problems += (elsewhere := corrected_elsewhere(lines, files, folder))
        named += (str(one.found.values["other"]) for one in elsewhere if "other" in one.found.values)
        named += kin(lines, files)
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


def _at_their_places(files: Mapping[str, str], folder: Path) -> Iterator[Problem]:
    """Warn of merged entries, by name and hash, that lie in their places' folders inside this one (T606): a record
    names them as their places did, and there nobody who verifies it would find them."""
    for name in (name for name in files if not (folder / name).exists() and not leads_out(name)):
        with suppress(OSError):
            same = (path for path in sorted(folder.glob(f"*/{escape(name)}")) if journal.sha256(path) == files[name])
            for path in islice(same, 1):
                yield warning("T606", path.relative_to(folder).as_posix(), LIES_ELSEWHERE, MOVE_IT_IN)


def _samples(folder: Path) -> list[Path]:
    """Return the workbooks in a folder and its out/ that are called samples: people save theirs under a new name."""
    books = (path for home in (folder / "out", folder) for path in sorted(home.glob("[!~.]*.xlsx")))
    return [path for path in books if re.search("(?i)抽|样本|sample|audit", path.stem)][:_SAMPLES]
