"""How every command that counts ends: the record is written, the result shown, the exit status set."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Any

import typer

from tally.cli.console import Console
from tally.domain.message import Message, say
from tally.domain.problem import Problem, Severity, place

if TYPE_CHECKING:
    from tally.ballots.notes.unused import Unused
    from tally.counting.canvass import Canvass
    from tally.domain.election import Election

NEEDS_PEOPLE = 3


def leave(
    console: Console,
    canvass: Canvass,
    record: Mapping[str, Any],
    folder: Path,
    ballots: Sequence[str] | None,
    places: Sequence[Path] = (),
    along: Mapping[Path, bytes] | None = None,
    doubts: Sequence[Problem] = (),
) -> None:
    """Write and show a result; exit with 3 when people must act. `ballots` are the files counted, if they are here;
    `places` are the folders in which they were counted; the files `along` are written with the record;
    `doubts` are said last, where they are seen."""
    from tally.ballots.notes.beside_lists import beside_candidates
    from tally.records.afterwards.second_thoughts import after_counting
    from tally.records.beside.other_files import not_made_use_of
    from tally.records.publish import publish
    from tally.records.questions.look_first import look_first
    from tally.records.questions.one_slip import under_their_slips
    from tally.records.questions.withheld_approvals import not_asked_again

    thoughts = after_counting(canvass, record, places)
    written, remarks = publish(
        record, folder, canvass.election, ballots, typed=canvass.typed, asked=bool(thoughts), along=along, places=places
    )
    console.written.append(Path(written))  # whatever fails below, nobody is told that nothing was written
    if console.as_json:
        from tally.domain.check_code import canonical

        console.show(canonical(record).decode("utf-8"))
        for sentence in look_first(canvass, thoughts) if record["entry"] == "single" else ():
            console.note(sentence)
    else:
        from tally.documents.screens.screen import result_table

        if not console.quiet:
            console.show(result_table(record, console.translate, look_first(canvass, thoughts, whole=console.verbose)))
        console.wrote(written)
        if any(one.could_change for one in canvass.results) and all(one.code != "T681" for one in canvass.remarks):
            console.note(say("存疑的是哪几格：tally doubtful。录入员打错的，照选票改正；票上就是这样的，由监票人裁定"))
    for sentence in _despite_two_entries(canvass, record, thoughts) if record["entry"] == "double" else ():
        console.note(sentence)
    show_unused(console, (*not_made_use_of(canvass, thoughts, record), *beside_candidates(canvass.election)))
    said, recorded = [*not_asked_again(canvass, thoughts), *thoughts], {*canvass.remarks}
    said = said if console.verbose else under_their_slips(canvass, said)
    console.tell((*(one for one in said if one in recorded), *remarks))
    unsaid(console, canvass.remarks)
    if not console.quiet:
        console.tell((*(one for one in said if one not in recorded), *doubts))
    if canvass.needs_people:
        raise typer.Exit(NEEDS_PEOPLE)


def _despite_two_entries(canvass: Canvass, record: Mapping[str, Any], said: Sequence[Problem]) -> list[Message]:
    """Return what agreement does not prove. A second entry that may be a copy must not take away what a single one
    would be told."""
    from tally.documents.screens.screen import close_seats
    from tally.double_entry.copied_entry import of_one_origin
    from tally.records.questions.look_first import look_first, shared_by_typists

    files = ([one["path"] for one in record["inputs"] if one["role"] == role] for role in ("ballots", "second"))
    if copied := [*of_one_origin(canvass.election.folder, *files)]:
        return [*copied, *close_seats(record), *look_first(canvass, said)]
    return [*shared_by_typists(canvass, said)]


def show_unused(console: Console, unused: Iterable[Unused]) -> None:
    """Put before the counters what else their files hold."""
    from tally.ballots.notes.unused_account import account

    for line in account(unused, whole=console.verbose):
        console.note(line)


def show_beside_lists(console: Console, election: Election) -> None:
    """Put what else the candidate lists hold before whoever proves a margin with them. Most hold nothing else, and
    then no array library is loaded."""
    from tally.folder.further_sheets import sheets_of_lists
    from tally.folder.set_apart import set_apart, sheets_passed_over

    with_lines = {one.place.rpartition(" › ")[0] for one in election.remarks if one.code in ("T254", "T258")}
    with_lines |= {place(table.file, table.sheet) for table in sheets_of_lists(election) if table.margins}
    remarks = (who.remark for contest in election.contests for who in contest.candidates)
    if with_lines or any(remarks) or any(set_apart(election)) or sheets_passed_over(election):
        from tally.ballots.notes.beside_lists import beside_lists
        from tally.ballots.notes.unused_account import account

        heading = say("名单里另外写着这些，请过目；关系到谁是候选人的，改好名单再核对：")
        for line in account(beside_lists(election, with_lines), whole=console.verbose, heading=heading):
            console.note(line)


def unsaid(console: Console, remarks: Iterable[Problem]) -> None:
    """Say in one line how many remarks on the input, such as in which layout it was read, only --verbose shows."""
    count = sum(remark.severity is Severity.INFO for remark in remarks)
    if count and not console.verbose:
        console.note(say("另有{count}条说明（怎样读的表、什么没有读），加 --verbose 看", count=count))
