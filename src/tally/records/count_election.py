"""The whole count in memory: from an election and its ballot files to the record."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

from tally.ballots.files.paths import open_elsewhere
from tally.ballots.strange_column import SOMEBODY_UNLISTED
from tally.counting.canvass import Canvass, canvass_counts, preconditions, void_before_counting
from tally.counting.engine import Engine, here
from tally.counting.piles import Counted, Scope, Watch, read_piles, refuse_errors
from tally.domain.election import Election, InputFile
from tally.domain.frozen import frozen
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, error, errors_among
from tally.folder.candidates import DOUBTS
from tally.records.contest_record import unplaced_names
from tally.records.number_known import with_number_known
from tally.records.printed.paper_index import is_a_paper
from tally.records.record import make_record
from tally.records.vote_chain import OUT


def count_election(
    election: Election,
    paths: Sequence[str],
    second: Sequence[str] = (),
    engine: Engine = here,
    watch: Watch | None = None,
    *,
    again: bool = False,
) -> tuple[Canvass, dict[str, Any]]:
    """Read the ballots, count, decide; return the canvass and its record. Nothing is written.

    `second` is another entry of the same ballots, with which they must agree.
    The `engine` is where the files are counted; it changes no byte of the record. `watch` is told how far it has come.
    What is counted `again` stands in a record, with which its files were compared.

    Raises `Problems` with everything that stands against it: preconditions and ballots together.
    """
    skip = void_before_counting(election)
    if len(skip) == len(election.contests):
        second = ()
    elif not paths:
        raise Problems([*preconditions(election), nothing_given()])
    if not again:
        given = [*paths, *second]
        refuse_errors([*open_elsewhere(election, given), *_papers_as_ballots(election.folder, given)])
    entered = read_entered(election, paths, second, skip, engine, watch)
    problems = (*entered.counted.problems, *entered.remarks)
    if errors_among(problems):
        lacking = any(one.code in ("T333", "T376") for one in problems)  # whom the list may have wrongly
        of_the_list = (one for one in election.remarks if lacking and one.code in DOUBTS)
        headless = any(one.code == "T330" for one in problems)  # the list may be the other committee's
        anothers = (one for one in election.remarks if headless and not lacking and one.code == "T281")
        refuse_errors(problems, before=(*_unless_unlisted(election, problems), *of_the_list, *anothers))
    try:
        result = canvass_counts(
            election, entered.counted.counts, [*election.remarks, *problems], entered.counted.unused
        )
    except Problems as refused:
        raise Problems(with_number_known(election, refused.problems)) from None
    typed = entered.counted.batches if entered.counted.all_kept else None
    result = replace(result, remarks=(*result.remarks, *unplaced_names(result)), typed=typed)
    rulings = entered.counted.rulings
    return result, make_record(
        result,
        [*rulings.inputs, *entered.counted.inputs, *entered.second],
        entry=entered.counted.entered(doubled=entered.doubled),
        rulings=rulings.rulings,
    )


def _papers_as_ballots(folder: Path, paths: Sequence[str]) -> Iterator[Problem]:
    """Refuse to count a form where it was printed (T889): there it would be printed over, or moved with its record."""
    for file in (Path(path.partition("#")[0]) for path in paths):
        if is_a_paper(file.name) and file.is_file() and file.resolve().parent == (folder / OUT).resolve():
            found = say("这份表在 out/ 里，那里的文书会重新打印")
            yield error("T889", file.as_posix(), found, say("把它移到 election.toml 旁边，再计那一份"))


def _unless_unlisted(election: Election, problems: Sequence[Problem]) -> Iterator[Problem]:
    """Yield the preconditions. A margin that is too small (T403) follows from a list that lacks somebody who has a
    column of marks (T331): no waiver is the way out."""
    lacking = {one.found.values.get("office") for one in problems if one.remedy == SOMEBODY_UNLISTED}
    for one in preconditions(election):
        yield replace(one, follows=True) if one.code == "T403" and one.found.values.get("office") in lacking else one


@frozen
class BallotsEntered:
    """The ballots counted, the files of their second entry, what is to be said about the two, and whether every ballot
    was entered twice alike (双人录入)."""

    counted: Counted
    second: tuple[InputFile, ...]
    remarks: tuple[Problem, ...]
    doubled: bool


def read_entered(
    election: Election,
    paths: Sequence[str],
    second: Sequence[str],
    skip: frozenset[str],
    engine: Engine,
    watch: Watch | None,
    scope: Scope = Scope.ELECTION,
) -> BallotsEntered:
    """Read and count ballots and compare them with their second entry, or with what an agreed entry says of itself."""
    counted = read_piles(election, paths, skip, engine, watch, scope=scope, keep=bool(second))
    if not second and not counted.sheets:  # then none says that it was agreed
        return BallotsEntered(counted, (), (), doubled=False)
    from tally.double_entry.agreed import certified, second_entry
    from tally.records.journal import converted_from

    agreed = certified(election, counted)
    converted = converted_from(election.folder / "out") if second else {}
    files, differences, unused = (
        second_entry(election, counted, paths, second, skip, agreed, converted) if second else ((), (), ())
    )
    counted = replace(counted, unused=(*counted.unused, *unused))
    remarks = (*agreed.problems, *(difference for difference in differences if difference not in counted.problems))
    return BallotsEntered(counted, files, remarks, agreed.whole or bool(files))


def nothing_given() -> Problem:
    """Return the problem that no ballot file was named (T356)."""
    return error("T356", "BALLOTS", say("没有给出选票录入表"), say("写上文件名，如：tally count ballots.xlsx"))
