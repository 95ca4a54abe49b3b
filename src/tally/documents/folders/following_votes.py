"""The votes that follow a count (接下来的投票), as folders that are ready: what `tally next` and the desk both do."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from pathlib import Path

from tally.documents.folders.next_folder import next_folders
from tally.documents.folders.scaffold import write_scaffold
from tally.documents.words.reservation_words import before_the_next_vote
from tally.domain.frozen import frozen
from tally.domain.kinds import Stage
from tally.domain.message import Translate, say
from tally.domain.problem import Problem, error, errors_among, refuse
from tally.folder.election import FILE, read_election
from tally.folder.previous import read_previous
from tally.records import journal
from tally.records.afterwards.after_the_count import ballots_changed
from tally.records.atomic import SEAL
from tally.records.beside.held_before import prepared_again
from tally.records.doctor import unchanged_problems, unsettled_problems
from tally.records.following.first_plenary import plenary_held_back, unrelated_problem
from tally.records.following.next_election import NextElection, next_elections
from tally.records.store import FILE as RECORD
from tally.records.store import read_record
from tally.records.vote_chain import OUT, outdated_problems, seen_from


@frozen
class Prepared:
    """The votes that were prepared, where their folders are, what was written, and what is to be said of it."""

    following: Sequence[NextElection]
    directory: Path
    written: Sequence[Path]
    remarks: Sequence[Problem]
    check_code: str


def prepare_votes(
    election: Path, record: Path, translate: Translate, out: Path | None = None, discipline: Path | None = None
) -> Prepared:
    """Write a folder for each vote that follows a count; `discipline` is the record of a later vote that elected the
    discipline committee. Raises `Problems` while something of the count is not settled, or a folder is there already.
    """
    content, read = read_record(record), read_election(election)
    refuse([*unchanged_problems(read, content["inputs"]), *unsettled_problems(content["contests"])])
    refuse(outdated_problems(content, read.folder))
    previous, _ = read_previous(record, read.folder, record.name)
    finished = None
    if discipline is not None:
        finished, _ = read_previous(discipline, read.folder, "--discipline")
        unrelated = unrelated_problem(previous, finished)
        refuse([unrelated] if unrelated else [])
    following = next_elections(read, previous, finished)
    waiting = plenary_held_back(read, previous, finished)
    plenary = any(one.stage is Stage.PLENARY for one in following)
    unconfirmed = [*before_the_next_vote(content, plenary=plenary)] if following else []
    refuse(errors_among(unconfirmed))
    directory = out or read.folder / "next"
    files = next_folders(read, previous, record, following, directory, translate)
    refuse(_prepared_before(directory, following, content["check_code"]))
    written = write_scaffold(directory, files)
    remarks = [*ballots_changed(content, read.folder), *unconfirmed, *([waiting] if waiting else [])]
    remarks += prepared_again(content, read.folder, (contest for one in following for contest in one.contests))
    if following and not (record.parent / SEAL).exists():  # a sealed journal stays; the new elections name their record
        details = {"check_code": content["check_code"], "folders": [one.folder for one in following]}
        if out is not None:
            details["folder"] = seen_from(out, read.folder)
        unwritten = journal.append(record.parent, [journal.Act("prepared", {}, details)])
        remarks += [unwritten] if unwritten else []
    return Prepared(following, directory, written, remarks, content["check_code"])


def _prepared_before(directory: Path, following: Sequence[NextElection], check_code: str) -> Iterator[Problem]:
    """Refuse to write over the folders of an earlier call (T650), and say whether they still serve."""
    for settings in (path for one in following if (path := directory / one.folder / FILE).is_file()):
        if check_code.encode() in settings.read_bytes():
            found, remedy = say("已经照这次计票准备过，没有覆盖"), say("接着用它；要重新准备的，先把这个目录移走")
            if (settings.parent / OUT / RECORD).is_file():
                remedy = say("它已经计过票，不要移走；还要再投一轮的，到这个目录里运行 tally next")
        else:
            found = say("是照另一次计票准备的，没有覆盖")
            remedy = say("里面还没有投过票的，把这个目录移走，再运行 tally next；投过票的，用 --out 换一个目录")
        yield error("T650", str(settings.parent), found, remedy)
