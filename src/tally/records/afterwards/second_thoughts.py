"""Warnings after a count (similar names, other versions of a file) that depend on the computer: not recorded."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from functools import cache
from pathlib import Path
from typing import Any

from tally.ballots.files.versions import added_though_retyped
from tally.ballots.notes.other_occasion import added_on_trial, in_other_folders
from tally.ballots.notes.void_pile import beside_the_valid
from tally.ballots.other_team import teams_named
from tally.counting.canvass import Canvass
from tally.counting.entered import Entered
from tally.counting.seemingly_missing import seemingly_missing
from tally.counting.strangers import in_letters, nobodys, strangers, surnames_alone
from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, place, warning
from tally.folder.further_sheets import beside_the_roster, further_sheets, lists_ballots
from tally.folder.roster import ROSTER
from tally.folder.set_apart import gone_by_the_list
from tally.names.normalise import name_key
from tally.records.afterwards.said_when_made import said_when_made
from tally.records.afterwards.short_columns import asked_as_sheets
from tally.records.beside.barred_elsewhere import barred_elsewhere
from tally.records.beside.edited_papers import results_edited
from tally.records.beside.held_before import held_before
from tally.records.beside.merged_sheet import in_the_merged_sheet
from tally.records.beside.notes import notes_beside
from tally.records.beside.other_candidates import margin_in_doubt
from tally.records.beside.other_folders import copies_beside, other_folders, taken_into_a_folder
from tally.records.beside.other_results import counted_for_another_end
from tally.records.beside.recorded_count import MOST_FILES, UNREAD
from tally.records.beside.saved_early import saved_early
from tally.records.beside.superseded import superseded
from tally.records.beside.unread_rules import later_settings, unread_rules
from tally.records.beside.unused_ballots import MOST_BALLOTS, other_ballots, piles_of
from tally.records.beside.written_tables import corrected_in_tables
from tally.records.lying_about import unread_texts
from tally.records.printed.paper_index import said_before
from tally.records.questions.about_the_elected import about_the_elected
from tally.records.questions.numbered_twice import numbered_twice
from tally.records.questions.other_readings import other_settings
from tally.records.questions.overfull_box import overfull_boxes
from tally.records.questions.split_votes import once_a_spelling
from tally.records.store import outside
from tally.records.unfinished_settings import is_from_rows, unfinished_settings, without_effect
from tally.records.vote_chain import OUT
from tally.sheets.paths import SheetPath
from tally.sheets.small_files import is_small
from tally.sheets.workbook import open_workbook


def after_counting(canvass: Canvass, record: Mapping[str, Any], places: Sequence[Path] = ()) -> list[Problem]:
    """Return all that whoever counts one election is told, by a command or at the desk: `second_thoughts`, and what
    lies round its folder or round those of the counting `places` (T873, T606)."""
    election = canvass.election
    around = (*other_folders(election, record, places), *outside(record, election.folder))
    copies = () if any(one.code == "T873" for one in around) else copies_beside(election, record)
    return [*second_thoughts(canvass, record), *around, *copies]


def second_thoughts(
    canvass: Canvass, record: Mapping[str, Any], *, trial: bool = False, told: Sequence[str] = ()
) -> list[Problem]:
    """Warn of names near others (T269), of other versions of the files (T873) and, where nobody has said how many
    ballots there are, of those that seem to be missing (T872); of numbers that run on from file to file and
    overlap (T355); and `about_the_elected`."""
    election = canvass.election
    files = [*dict.fromkeys(file["path"] for file in record["inputs"] if file["role"] in ("ballots", "second"))]
    problems = [
        *(near := strangers(canvass)),
        *surnames_alone(canvass),
        *in_letters(canvass),
        *nobodys(canvass, near),
        *not_counted(election, record, told, canvass.remarks),
        *about_the_elected(canvass, record, trial=trial),
    ]
    problems = once_a_spelling([one for one in problems if not _said_of_the_roster(one, problems)])
    if trial:
        problems += taken_into_a_folder(files)
    else:
        problems += overfull_boxes(record, lambda: piles_of(record, election))
        problems += (*corrected_in_tables(election.folder), *results_edited(election.folder))
        problems += other_settings(said_before(election.folder / OUT), record)
        unfinished = [*unfinished_settings(election, record)]
        # These say better what is wrong with their lines.
        lines = {one.found.values.get("line") for one in unfinished} - {None}
        problems = [one for one in problems if one.found.values.get("note") not in lines] + unfinished
        problems += (*without_effect(election, record), *unread_rules(election), *later_settings(election, problems))
        problems += barred_elsewhere(election, record, (*election.remarks, *problems))
        elected = {name_key(name) for contest in record["contests"] for name in contest["outcome"]["elected"]}
        problems += (*margin_in_doubt(election, asked_about=elected), *held_before(record, election.folder))
        problems += [*gone_by_the_list(election, problems)]
    if election.previous:
        from tally.records.beside.earlier_ballots import counted_before
        from tally.records.beside.earlier_terms import on_other_terms

        problems += counted_before(canvass, record)
        problems += on_other_terms(canvass, {one.found.values.get("name") for one in problems if one.code == "T279"})
    by_hand = any(contest.issued or contest.collected for contest in election.contests)
    if trial or not by_hand or (is_from_rows(election) and all(one.code != "T872" for one in canvass.remarks)):
        piles = [pile for result in canvass.results for pile in result.piles]
        sheets = [pile.name.partition(" › ")[2] for pile in piles]
        if all(pile.teams for pile in piles if pile.count.ballots):  # else any other pile may be the team that lacks
            sheets += (team for pile in piles for team in pile.teams)
        entered = ([Entered(one.name, one.count.ballots, one.numbers) for one in of.piles] for of in canvass.results)
        problems = _with_missing(problems, seemingly_missing(election, files, entered, sheets))
        problems += added_though_retyped([pile.name for pile in piles])
    for result in canvass.results:
        problems += numbered_twice(result.piles, each_from_one=trial or election.numbering == "per-file")
        told_of = {one.place for one in (*canvass.remarks, *problems) if one.code == "T877"}
        problems += beside_the_valid({pile.name: pile.count.valid for pile in result.piles}, told_of)
        problems += added_on_trial([pile.name for pile in result.piles if pile.count.ballots]) if trial else ()
    return [*problems, *_untyped(canvass)]


def _with_missing(said: Sequence[Problem], missing: Sequence[Problem]) -> list[Problem]:
    """Name a team's file that was not given once: as missing, unless more is known of it than that it holds ballots."""
    named = {word for one in missing for word in re.split("[ 、；]", str(one.found))}
    return [*(one for one in said if one.code != "T873" or one.found.values or one.place not in named), *missing]


def _untyped(canvass: Canvass) -> Iterator[Problem]:
    """Warn of files, or teams' sheets, that are laid out for ballots and hold none, beside others that do (T872)."""
    held = Counter[str]()
    for pile in (pile for result in canvass.results for pile in result.piles):
        file, _, sheet = pile.name.partition(" › ")
        held[pile.name if teams_named(sheet) or not canvass.election.title else file] += pile.count.ballots
    for file in (file for file, ballots in held.items() if not ballots and held.total()):
        found = say("这份录入表里一张票也没有")
        yield warning("T872", file, found, say("还有选票没有录入的，录完再计；是多余的空表，移走它"))


def not_counted(
    election: Election, record: Mapping[str, Any], told: Sequence[str] = (), said: Sequence[Problem] = ()
) -> list[Problem]:
    """Warn of all that lies round a count and is not in it, be the count whole, resumed or of one place.

    Of the last, `record` has only `inputs`, `entry` and `rulings`. Of some files people are `told` otherwise, and
    what the count has `said` is not said again.
    """
    problems = superseded(record, election.folder, election, told)
    known = (*told, *(file["path"] for file in record["inputs"]), *(one.place.partition(" › ")[0] for one in problems))
    notes = [*notes_beside(record, election.folder, outside=bool(election.title))] if "contests" in record else []
    quoted = {note.place for note in notes}
    texts = unread_texts(election, known, piles := cache(lambda: piles_of(record, election)))
    problems += (one for one in texts if one.code != "T889" or one.place not in quoted)
    problems += (one for one in notes if not _said_by_the_list(one, election))
    if "contests" in record and (election.folder / ROSTER).exists():
        from tally.records.beside.in_the_roster import in_the_roster

        problems += in_the_roster(election, {str(one["ballot"]) for one in record.get("rulings", ())}, piles)
    problems += _sheets_passed_over(election, record) if any(one.code == "T879" for one in (*said, *problems)) else ()
    problems += _among_the_lists(election, record)
    problems += said_when_made(election, record, said)
    if record["entry"] == "scanned":
        from tally.records.beside.since_the_scan import since_the_scan

        problems += since_the_scan(election, record)
    named = {one.place.partition(" › ")[0] for one in said if one.code == "T877"}
    files = [file["path"] for file in record["inputs"] if file["role"] == "ballots" and file["path"] not in named]
    problems += (
        *in_other_folders(election, files),
        *asked_as_sheets(election, files, said),
        *saved_early(election, files),
        *counted_for_another_end(election, record),
    )
    if election.previous:
        from tally.records.afterwards.after_the_count import changed_before

        problems += changed_before(record, election.folder)
    return problems


def _sheets_passed_over(election: Election, record: Mapping[str, Any]) -> list[Problem]:
    """Warn where the other sheets of a workbook, of which only some were named, elect other people (T873) or
    contradict a summary."""
    counted = [file for file in record["inputs"] if file["role"] == "ballots"]
    if "contests" not in record or sum(file.get("ballots", 0) for file in counted) > MOST_BALLOTS:
        return []
    named = {(file["path"], file["sheet"].partition("!")[0]) for file in counted if file.get("sheet")}
    others: dict[str, SheetPath] = {}
    for file in sorted({file for file, _ in named}):
        with suppress(Problems, OSError):
            if is_small(path := election.folder / file):
                sheets = [one for one in open_workbook(path, file).sheet_names if (file, one) not in named]
                others |= {place(file, sheet): SheetPath(path, sheet) for sheet in sheets[:MOST_FILES]}
    said = [one for one in other_ballots(record, election, others) if one.code != "T873" or "names" in one.found.values]
    with suppress(Problems, OSError):
        said = said or [*in_the_merged_sheet(record, election, others)]
    return said


def _among_the_lists(election: Election, record: Mapping[str, Any]) -> list[Problem]:
    """Warn of ballots on a sheet of the candidates' or the roster's workbook that are not those counted (T873)."""
    counted = {file["path"]: file.get("ballots", 0) for file in record["inputs"] if file["role"] == "ballots"}
    if "contests" not in record or sum(counted.values()) > MOST_BALLOTS:
        return []
    others = {
        place(table.file, table.sheet): SheetPath(election.folder / table.file, table.sheet)
        for table in (*further_sheets(election), *beside_the_roster(election))
        if table.file not in counted and lists_ballots(table)
    }
    return [one for one in (other_ballots(record, election, others) if others else ()) if one.found != UNREAD]


def _said_of_the_roster(note: Problem, said: Sequence[Problem]) -> bool:
    """Whether the words of a row in the roster are asked about as a bar on somebody elected, with a better way out."""
    if note.code != "T885" or not note.place.startswith(f"{ROSTER} › "):
        return False
    bars = (one.found.values for one in said if one.code == "T279" and one.place == ROSTER)
    return any(note.found.values.get("note") == f"{bar.get('name')} {bar.get('note')}" for bar in bars)


def _said_by_the_list(note: Problem, election: Election) -> bool:
    """Whether reading the candidates has spoken of a row that is hidden, or of this remark on the same sheet."""
    words = re.split(r"[\s（）()]", str(note.found.values.get("note", "")))
    said = (one for one in election.remarks if one.code == "T279" and one.place.startswith(f"{note.place} › "))
    return note.code == "T279" or any(
        {str(one.found.values.get(key)) for key in ("name", "remark")}.issubset(words) for one in said
    )
