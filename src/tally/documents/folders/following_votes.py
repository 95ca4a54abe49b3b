"""The votes that follow a count (接下来的投票), as folders that are ready: what `tally next` and the desk both do."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import product, starmap
from pathlib import Path

from tally.documents.folders.next_folder import next_folders
from tally.documents.folders.scaffold import write_scaffold
from tally.documents.words.reservation_words import before_the_next_vote
from tally.domain.frozen import frozen
from tally.domain.kinds import Stage
from tally.domain.message import Translate, say
from tally.domain.problem import Problem, error, errors_among, refuse, warning
from tally.folder.election import FILE, read_election
from tally.folder.previous import read_previous
from tally.records import journal
from tally.records.afterwards.after_the_count import ballots_changed
from tally.records.atomic import SEAL
from tally.records.beside.held_before import prepared_again
from tally.records.doctor import unchanged_problems, unsettled_problems
from tally.records.following.first_plenary import no_plenary_problem, plenary_held_back, unrelated_problem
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
    following: Sequence[NextElection] = next_elections(read, previous, finished)
    waiting = plenary_held_back(read, previous, finished)
    if finished is not None and not following and waiting is None:
        refuse([no_plenary_problem(previous)])
    plenary = any(one.stage is Stage.PLENARY for one in following)
    unconfirmed = [*before_the_next_vote(content, plenary=plenary)] if following else []
    refuse(errors_among(unconfirmed))
    directory = out or read.folder / "next"
    files = next_folders(read, previous, record, following, directory, translate)
    every, following = following, _still_to_prepare(directory, following, content["check_code"])
    missing = {one.folder for one in following}
    written = write_scaffold(directory, {name: files[name] for name in files if name.partition("/")[0] in missing})
    remarks = [*ballots_changed(content, read.folder), *unconfirmed, *([waiting] if waiting else [])]
    remarks += _unknown_to_the_others(directory, every, following)
    contests = (contest for one in following for contest in one.contests)
    remarks += prepared_again(content, read.folder, directory, contests)
    if following and not (record.parent / SEAL).exists():  # a sealed journal stays; the new elections name their record
        details = {"check_code": content["check_code"], "folders": [one.folder for one in following]}
        if out is not None:
            details["folder"] = seen_from(out, read.folder)
        unwritten = journal.append(record.parent, [journal.Act("prepared", {}, details)])
        remarks += [unwritten] if unwritten else []
    return Prepared(following, directory, written, remarks, content["check_code"])


def _still_to_prepare(directory: Path, following: Sequence[NextElection], check_code: str) -> Sequence[NextElection]:
    """Return the votes that have no folder yet. Raises `Problems` (T650) where all have one, or where a folder is of
    another count, and says whether it still serves."""
    there = {path.parent: check_code.encode() in path.read_bytes()
             for one in following if (path := directory / one.folder / FILE).is_file()}  # fmt: skip
    missing = [one for one in following if directory / one.folder not in there]
    if not (missing and all(there.values())):
        refuse(starmap(_prepared_before, there.items()))
    return missing


def _prepared_before(folder: Path, of_this_count: bool) -> Problem:
    if of_this_count:
        found, remedy = say("已经照这次计票准备过，没有覆盖"), say("接着用它；要重新准备的，先把这个目录移走")
        if (folder / OUT / RECORD).is_file():
            remedy = say("它已经计过票，不要移走；还要再投一轮的，到这个目录里运行 tally next")
    else:
        found = say("是照另一次计票准备的，没有覆盖")
        remedy = say(
            "里面投过票又仍然需要的，把 [previous] 的 check_code 改成新的核验码，在那里计票、准备下一轮；"
            "否则把它移出选举目录，再运行 tally next"
        )
    return error("T650", str(folder), found, remedy)


def _unknown_to_the_others(
    directory: Path, every: Sequence[NextElection], new: Sequence[NextElection]
) -> Iterator[Problem]:
    """Warn where a folder that was kept does not name a new one as `beside` it, so never lists all elected (T650)."""
    for kept, one in product(every, new):
        settings = directory / kept.folder / FILE
        alongside = kept not in new and kept.same_electors and one.same_electors
        if alongside and f"../{one.folder}/".encode() not in settings.read_bytes():
            found = say("它是早先准备的，不知道还有 {folder}：它的名单上没有那一次的当选人", folder=one.folder)
            remedy = say("都投完以后，在 {folder} 里再计一次票，在那里打印当选名单", folder=one.folder)
            yield warning("T650", str(settings.parent), found, remedy)
