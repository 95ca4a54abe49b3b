"""Verification (复核): an election counted again from the files that its record names, every field compared."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

from tally.counting.canvass import Canvass
from tally.domain.check_code import is_whole
from tally.domain.frozen import frozen
from tally.domain.installed import VERSION, edition
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, Severity, error, errors_among, info, place, warning
from tally.folder.election import read_election
from tally.records import journal
from tally.records.as_recorded import as_recorded
from tally.records.atomic import SEAL
from tally.records.comparing.differences import Difference, differences
from tally.records.comparing.plain_words import place_words, value_words
from tally.records.count_election import count_election
from tally.records.late_inputs import came_since
from tally.records.originals import FILE as ORIGINALS
from tally.records.originals import laid_out
from tally.records.places.next_door import as_merged
from tally.records.places.partial import remark_of
from tally.records.publish import out_folder
from tally.records.questions.about_the_elected import about_the_elected
from tally.records.questions.other_readings import unproven_order
from tally.records.resaved.saved_again import (
    sorted_since,
)
from tally.records.store import REPLACED, changed, parse_record
from tally.records.verifying.named_inputs import election_of, input_problems, inputs_of, located
from tally.records.verifying.older_records import comes_of_its_age
from tally.records.verifying.recorded_remarks import comparable
from tally.records.vote_chain import outdated_problems

_OF_HEADINGS = ("T331", "T333", "T334")


@frozen
class Verification:
    """What verifying came to: it holds when no problem is an error. `figures` is the number of fields compared."""

    record: Mapping[str, Any]
    figures: int
    problems: tuple[Problem, ...]
    recounted: bool = False  # of a whole folder: inputs and figures hold, whatever else in it does not
    asked: tuple[Problem, ...] = ()  # what a count of these ballots asks on the screen, and no record holds

    @property
    def holds(self) -> bool:
        """Whether every hash, figure and the check code hold."""
        return not errors_among(self.problems)


def verify(path: Path, election: Path | None = None) -> Verification:
    """Verify the record at `path`; `election` is the election file, else the one beside or above the record.

    Fields that the record does not have (it is older) are not compared. What does not hold is returned as problems:
    T604 the check code, T606 an input that is not there, T607 an input that was changed (T860 merely saved again: a
    warning), T608 a figure, and whatever the inputs are refused for. A replaced record is verified from the files that
    were kept with it. Raises `Problems` (T601–T603, T605) where there is no record to verify.
    """
    record, content = parse_record(path)
    problems = [] if is_whole(record, content) else [changed(path)]
    found = election if election is not None else election_of(path, record)
    if found.is_file():
        if outdated := outdated_problems(record, found.parent):
            return Verification(record, 0, (*problems, *outdated))
        return _by_originals(_as_asked_then(_verified(record, path, found, problems), path, found), path, found)
    with laid_out(record, path.parent, exact=False) as kept:
        result = _verified(record, path, found if kept is None else kept / found.name, problems)
    if kept is None or path.resolve().parent.parent.name == REPLACED:
        return result
    alone = info("T697", found.name, say("不在这里：复核的是 counted.zip 里的原件，out/ 外面的文件没有核对"))
    return replace(result, problems=(*result.problems, alone))


def _as_asked_then(result: Verification, path: Path, election: Path) -> Verification:
    """Take the questions from the originals where files were saved again: sorting makes runs, and hides them."""
    if any(problem.code == "T860" for problem in result.problems):
        with laid_out(result.record, path.parent) as kept:
            if kept is not None:
                then = _verified(result.record, path, kept / election.name, ())
                said = [one for one in result.problems if one.code != "T219"]  # the order of the names, too
                said += (one for one in then.problems if one.code == "T219")
                return replace(result, asked=then.asked, problems=_one_cause(said, _moved(result, path, election)))
    return result


def _moved(result: Verification, path: Path, election: Path) -> list[str]:
    """Return the inputs that have all their rows, in other places, and are refused."""
    refused = {one.place.partition(" › ")[0] for one in errors_among(result.problems)}
    saved = refused & {one.place for one in result.problems if one.code == "T860"}
    files = (
        (one, located(one, election.parent, path.parent)) for one in result.record["inputs"] if one["path"] in saved
    )
    return [*dict.fromkeys(one["path"] for one, file in files if file and sorted_since(one, file, path.parent))]


def _one_cause(problems: Sequence[Problem], moved: Sequence[str]) -> tuple[Problem, ...]:
    """Say once of a file that has all its rows, and is refused where they stand now, that they were moved (T607)."""
    found = say("每一行的字都没有变，但行挪动过（排序、插入空行），照现在的样子读不出来")
    remedy = say("计票时的原件在 {kept} 里，取出来放回原处", kept=ORIGINALS)
    rest = (one for one in problems if one.place.partition(" › ")[0] not in moved)
    said = (one for one in rest if not (moved and one.code == "T860"))  # no recount vouches for the others
    return (*(error("T607", file, found, remedy) for file in moved), *said)


def _by_originals(result: Verification, path: Path, election: Path) -> Verification:
    """Where files went, or changed or came after sealing, and give the record no more, say whether its originals do."""
    codes = {problem.code for problem in errors_among(result.problems)}
    only_gone, sealed = codes == {"T606"}, path.with_name(SEAL).is_file()
    if (
        not codes
        or (codes == {"T607"} and result.figures)
        or "T604" in codes
        or not (only_gone or sealed or "T607" in codes)
    ):
        return result
    if "T607" in codes:
        result = replace(result, problems=tuple(map(_of_other_files, result.problems)))
    with laid_out(result.record, path.parent) as kept:
        if kept is None or not (again := _verified(result.record, path, kept / election.name, ())).holds:
            return result
    late = came_since(result.record, election.parent)
    altered = tuple(f"{one.place} › " for one in result.problems if one.code == "T607")
    headless = [one for one in result.problems if one.code in _OF_HEADINGS and one.place.startswith(altered)]
    problems = [*late, *(one for one in result.problems if one not in headless[1:])]  # one cause
    for at, one in enumerate(problems):
        if one.code in ("T606", "T607"):
            problems[at] = replace(one, found=say("{found}。用留存的原件重数，与记录没有出入", found=one.found))
        elif one.code == "T608":
            problems[at] = _of_other_files(one)
        elif sealed and one.severity is Severity.ERROR:  # nobody is to mend sealed ballots
            problems[at] = replace(one, remedy=say("这是改动以后的文件里的：不要照它改，恢复计票时的原件"))
    if only_gone and not late:
        return Verification(result.record, again.figures, tuple(problems), recounted=True)
    return replace(result, problems=tuple(problems))


def _of_other_files(problem: Problem) -> Problem:
    """Return a figure that differs (T608) as what it is where files were changed: theirs, and not the election's."""
    remedy = say("重新计的不是计票时的那些文件：以签了字的公布单为准")
    return replace(problem, remedy=remedy) if problem.code == "T608" else problem


def _verified(record: Mapping[str, Any], path: Path, found: Path, problems: Sequence[Problem]) -> Verification:
    files = {number: located(entry, found.parent, path.parent) for number, entry in enumerate(record["inputs"])}
    problems = [*problems, *input_problems(record, files, path.parent)]
    if any(problem.code == "T606" for problem in problems):
        return Verification(record, 0, tuple(problems))
    try:
        canvass, again = recount(record, found, files)
    except Problems as refused:
        why = (one for one in refused.problems if one.severity is not Severity.INFO)
        return Verification(record, 0, (*problems, *why))
    again = as_merged(again, record, found.parent, path.parent)
    if later := _come_since(record, again):
        with laid_out(record, path.parent) as kept:
            if kept is not None:
                then = _verified(record, path, kept / found.name, ())
                return replace(then, problems=(*problems, *then.problems, *later))
    compared = {key: value for key, value in record.items() if key not in ("check_code", "schema")}
    unseen: list[Any] = []
    if "problems" in compared:
        compared["problems"], again["problems"], unseen = comparable(record, again)
    resaid = any(problem.code in ("T607", "T860") for problem in problems)
    if resaid and all(problem.code != "T607" for problem in problems):
        compared.pop("entry", None)  # what an agreed entry says of itself holds for its rows in their order
    parted = [
        difference
        for difference in differences(compared, again, known_only=True)
        if difference.path[-1] != "sha256"  # T607 or T860 said it
        and not (resaid and difference.path[0] == "problems")  # what is said of a file follows from what is in it
        and not comes_of_its_age(difference, record)
    ]
    counted_by = journal.counted_by(out_folder(path), str(record.get("check_code"))) if parted else None
    other = counted_by not in (None, VERSION) or (parted and journal.sealed_by(out_folder(path)) not in ("", edition()))
    if other and all(difference.path[0] == "problems" for difference in parted):
        problems, parted = [*problems, _other_remarks(path, counted_by), *map(remark_of, again["problems"])], []
    if not parted:
        problems = [_harmless(problem) if problem.code == "T607" else problem for problem in problems]
    problems += (_figure(difference, path, record) for difference in parted)
    asked = (*map(remark_of, unseen), *about_the_elected(canvass, again))
    return Verification(record, fields(compared), (*problems, *unproven_order(canvass)), asked=asked)


def _come_since(record: Mapping[str, Any], again: Mapping[str, Any]) -> list[Problem]:
    """Name the records of parallel votes that were not at hand when this one was counted (T870, a warning)."""
    known = {file["path"] for file in record["inputs"]}
    found = say("计票时还没有这份同时进行的投票的记录：这里的文书没有列入那一次的当选人")
    remedy = say("要一份完整的当选名单，把其中一次启封，重新计票")
    others = (file["path"] for file in again["inputs"] if file["role"] == "previous")
    return [warning("T870", path, found, remedy) for path in others if path not in known and record.get("previous")]


def _other_remarks(path: Path, counted_by: str | None) -> Problem:
    """Return that versions differ in what they ask about, and in nothing else (T679, a warning)."""
    found = say("记录是 {then} 版计出的；现在的 {now} 版计出的每个数都相同，只是提醒不同", then=counted_by, now=VERSION)
    if counted_by in (None, VERSION):
        found = say("封存时的程序与现在的不是同一次发布的；现在计出的每个数都相同，只是提醒不同")
    return warning("T679", path.name, found, say("看一遍现在的提醒；要逐字核对，用计票时的版本"))


def _harmless(changed_file: Problem) -> Problem:
    """Return what is said of a changed file whose ballots come to the same figures: a total below them, a comment."""
    found = say("{found}。重新计票，每个数都与记录相同", found=changed_file.found)
    return replace(changed_file, found=found)


def recount(
    record: Mapping[str, Any], election: Path, files: Mapping[int, Path | None]
) -> tuple[Canvass, dict[str, Any]]:
    """Count again what a record counted; raises `Problems` when its inputs are refused now."""
    ballots, second = (inputs_of(record, role, files) for role in ("ballots", "second"))
    return count_election(as_recorded(read_election(election), record), ballots, second, again=True)


def fields(value: object) -> int:
    """Return how many single values stand in a record.

    >>> fields({"a": [1, 2], "b": {"c": None}})
    3
    """
    if isinstance(value, Mapping):
        return sum(map(fields, value.values()))
    if isinstance(value, Sequence) and not isinstance(value, str):
        return sum(map(fields, value))
    return 1


def _figure(difference: Difference, path: Path, record: Mapping[str, Any]) -> Problem:
    kept, again = (value_words(side, difference.path) for side in (difference.first, difference.second))
    where = place_words(difference.path, {contest["id"]: contest["office"] for contest in record["contests"]})
    field = tuple(step for step in where if not isinstance(step, str))
    return error(
        "T608",
        place(path.name, *(step for step in where if isinstance(step, str))),
        say("{field}：记录写的是 {kept}，重新计票得到 {again}", field=field, kept=kept, again=again),
        say("以重新计票为准；查明记录为何不同，用 tally diff 出更正说明"),
    )
