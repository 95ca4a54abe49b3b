"""The record that stands in a folder and is taken as it is (不再重计): sealed, or made from the very same files."""

from __future__ import annotations

from typing import Any

from tally.ballots.files.paths import open_elsewhere
from tally.ballots.rulings.rulings_file import left_in_folder, read_rulings
from tally.domain.election import Election
from tally.domain.installed import VERSION
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, errors_among, warning
from tally.folder.election import FILE
from tally.records import journal
from tally.records.atomic import SEAL
from tally.records.publish import is_published
from tally.records.sealed.seal_check import check_seal
from tally.records.seasons.folders import BALLOTS, ballots_in, entry_files
from tally.records.store import FILE as RECORD
from tally.records.store import read_record
from tally.records.vote_chain import OUT
from tally.sheets.parquet import sha256_of


def sealed_record(election: Election, second: str | None) -> tuple[dict[str, Any], tuple[Problem, ...]] | None:
    """Return the record of a sealed folder, which can be counted no more, and what is to be said of it; None where
    nothing is sealed, or where the record does not stand on the two entries asked for.

    Raises `Problems` where the seal does not hold. T636 (a warning): files of ballots that came later.
    """
    out = election.folder / OUT
    if not (out / SEAL).is_file():
        return None
    problems = check_seal(out, election.folder / FILE)[1]
    if broken := errors_among(problems):
        raise Problems(broken)
    record = read_record(out / RECORD)
    if second is not None and record["entry"] != "double":
        return None
    known = {file["path"] for file in record["inputs"]}
    files = [path.relative_to(election.folder).as_posix() for path in entry_files(election.folder, BALLOTS)]
    found, remedy = say("封存以后增加的选票文件，没有计入"), say("核对它从哪里来；确需计入的，先启封")
    late = [path for path in files if path not in known]
    others = (problem for problem in problems if problem.place not in late)
    return record, (*others, *(warning("T636", path, found, remedy) for path in late))


def unchanged_record(election: Election, second: str | None) -> dict[str, Any] | None:
    """Return the record that stands there if it was made from exactly the files that stand there now, and holds
    all that a count would say."""
    try:
        record = read_record(election.folder / OUT / RECORD)
        kept = {(file["path"], file["sha256"]) for file in record["inputs"]}
        now = {(file.path, file.sha256) for file in election.inputs}
        entries = [BALLOTS, *([second] if second is not None else [])]
        for path in (file for name in entries for file in entry_files(election.folder, name)):
            shown = path.relative_to(election.folder).as_posix()
            now.add((shown, sha256_of(path, shown)))
        if (election.folder / "rulings.toml").exists():
            now.add(("rulings.toml", sha256_of(election.folder / "rulings.toml", "rulings.toml")))
        paths = [str(path) for name in entries for path in ballots_in(election.folder, name)]
        unread = [*read_rulings(election).problems, *left_in_folder(election, ()), *open_elsewhere(election, paths)]
        out = election.folder / OUT
        same = kept == now and is_published(record, out) and journal.counted_by(out, record["check_code"]) == VERSION
    except (Problems, OSError, KeyError, TypeError):
        return None
    return record if same and not errors_among(unread) and not journal.was_asked(out, record["check_code"]) else None
