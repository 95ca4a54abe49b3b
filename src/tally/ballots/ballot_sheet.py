"""One sheet of a ballot file, in whatever layout it was typed, becomes piles of ballots."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, field, replace
from pathlib import Path

import numpy as np

from tally.ballots.bracketed import bracketed, perhaps_two
from tally.ballots.by_hand.labels import may_sum_up
from tally.ballots.by_hand.loose_figures import loose_figures
from tally.ballots.by_hand.outcome import by_votes_alone
from tally.ballots.by_hand.void import more_void, other_number
from tally.ballots.by_hand.which_ballots import may_state
from tally.ballots.by_hand.write_in_total import write_in_total
from tally.ballots.diagnosis.shared_rows import of_its_contest
from tally.ballots.form_answers import doubtful_answers
from tally.ballots.hand_spellings import ELECTED
from tally.ballots.layouts.arranging import within
from tally.ballots.layouts.form_margins import from_its_headings
from tally.ballots.layouts.layout import Part, Setting, is_of
from tally.ballots.layouts.tally_sheet import is_a_spare_page
from tally.ballots.made_up import made_up
from tally.ballots.matrix import read_matrix
from tally.ballots.misplaced_names import misplaced_names, two_names
from tally.ballots.notes.other_occasion import not_for_counting, of_guests
from tally.ballots.notes.other_people import number_skipped, other_committee
from tally.ballots.notes.own_words import called_opposed, cut_off, more_in_all, other_figures, other_key
from tally.ballots.notes.requalified import requalified
from tally.ballots.notes.said_mended import not_mended
from tally.ballots.notes.spread_notes import spread_notes
from tally.ballots.notes.stray_names import stray_names
from tally.ballots.notes.unused_text import Unused, beside_ballots, beside_figures
from tally.ballots.notes.void_pile import called_void
from tally.ballots.other_tables import ballots_left_over, without_ballots
from tally.ballots.other_team import of_another_team, short_of_its_name
from tally.ballots.remarks import Pile, taken_back
from tally.ballots.running_numbers import copied_with_their_numbers, deleted_with_their_numbers, perhaps_retyped
from tally.ballots.senders import Senders, senders_of
from tally.ballots.set_apart import set_apart
from tally.ballots.statistics import without_statistics
from tally.ballots.unfollowed.routine_words import own_names
from tally.ballots.unfollowed.unread_words import unread_words
from tally.ballots.which_layout import in_usual_words, parts_of
from tally.domain.ballot import Batch, Marks
from tally.domain.count import AnyPile, Tallied
from tally.domain.election import Contest, Election
from tally.domain.legend import Mark
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, Severity, errors_among, info, place, warning
from tally.sheets.grid import Grid
from tally.sheets.misleading import noted
from tally.sheets.paths import SheetPath
from tally.sheets.table import Flaw
from tally.sheets.workbook import DELIMITED, Workbook


@dataclass(slots=True)
class Reading:
    """What is asked for while a file is read (see `read_ballot_file`), and what is gathered."""

    cells: bool = False
    entry: bool = False

    piles: list[AnyPile] = field(default_factory=list)
    grids: list[Grid] = field(default_factory=list)
    counted: list[Grid] = field(default_factory=list)  # whole sheets that hold ballots
    aside: list[Grid] = field(default_factory=list)  # sheets that are nobody's ballots
    figures: list[Grid] = field(default_factory=list)  # sheets with votes beside names, counted or not
    across: list[tuple[Grid, Contest]] = field(default_factory=list)  # sheets with votes under the names
    loose: list[Problem] = field(default_factory=list)  # said where no other figure of the file is doubted
    senders: list[Senders] = field(default_factory=list)
    unused: list[Unused] = field(default_factory=list)
    refused: set[str] = field(default_factory=set)
    problems: list[Problem] = field(default_factory=list)
    known: bool = False

    def note(self, problems: Iterable[Problem]) -> None:
        """Add what words beside the marks come to. They stop no entry, but what is made from it has lost them."""
        self.problems += (replace(one, severity=Severity.WARNING) if self.entry else one for one in problems)


def read_sheet(
    workbook: Workbook,
    name: str,
    contests: tuple[Contest, ...],
    target: SheetPath,
    shown: str,
    election: Election,
    skip: frozenset[str],
    reading: Reading,
) -> bool:
    """Read one sheet; False when it holds something and is nobody's ballots."""
    where = place(shown, "" if target.file.suffix.lower() in DELIMITED else name)
    setting = setting_of(election, where)
    own = contests if len(contests) < len(election.contests) or len(contests) == 1 else ()
    try:
        grid = brought = workbook.grid(name)
        if target.area is not None:
            reading.problems += cut_off(grid, target.area)
            grid = within(grid, target.area)
        if is_a_spare_page(grid):
            reading.figures.append(grid)
            return True
        whole = in_usual_words(grid)
        grid, said = without_statistics(whole, election.contests, setting)
        parts = parts_of(grid, contests, setting)
    except Problems as found:
        if not own or any(contest.id not in skip for contest in own):
            reading.problems += found.problems
            reading.refused.update(contest.id for contest in contests)
        return True
    named = tuple(
        contest for contest in contests if is_of(target.sheet or target.file.stem, contest) or is_of(name, contest)
    )
    if not parts:
        if not named:
            reading.aside.append(grid)
            return not grid.rows
        parts = [Part(contest, "matrix", grid) for contest in named]
    reading.known = True
    reading.counted += [] if election.title else [whole]  # only a trial count looks at them again
    reading.figures += [whole] if parts[0].tallied or said or may_sum_up(whole) or may_state(whole) else []
    reading.problems += said
    if not grid.visible and any(part.contest.id not in skip for part in parts):
        reading.problems.append(_hidden_sheet(shown, name))
    own_words: list[Problem] = []
    first = len(reading.problems)
    if any(part.contest.id not in skip for part in parts):
        reading.problems += [
            *_computed(grid, where, target.file),
            *noted(grid),
            *of_another_team(grid, target.file.stem),
        ]
        own_words = [
            *not_for_counting(grid, target.file.stem, election),
            *other_key(grid, target.file.stem, election),
            *other_figures(grid, election),
            *more_in_all(grid, [part.contest for part in parts], election),
        ]
    reading.problems += own_words
    before, refused, earlier = len(reading.piles), set(reading.refused), len(reading.problems)
    for part in parts:
        if part.contest.id not in skip:
            if part.contest not in named or part.layout != "matrix":
                reading.problems.append(read_as(part, where))
            read_part(part, where, len(parts), election, reading)
    if errors_among(reading.problems[earlier:]):
        from tally.ballots.diagnosis.first_cause import once_a_cell, traced
        from tally.ballots.diagnosis.in_headings import named_in

        reading.problems[earlier:] = traced(brought, election.contests, reading.problems[earlier:])
        reading.problems[first:] = once_a_cell(reading.problems[first:])
        done = {pile.contest for pile in reading.piles} | skip  # the others are not to be looked for elsewhere
        reading.refused |= {contest.id for contest in named_in(grid, election.contests)} - done
    if reading.refused == refused:
        read = [pile for pile in reading.piles[before:] if isinstance(pile, Batch)]
        piles = [Pile(election.contest(pile.contest), pile) for pile in read]
        tables = [part.grid for part in parts if part.grid is not None and part.contest.id not in skip]
        tables = tables if len(tables) == len(piles) else []
        quoted = [str(problem.found.values["text"]) for problem in own_words]  # said once
        held = (part.contest for part in parts if by_votes_alone(part.contest, election))
        quoted += (f"{who.name}{ELECTED}" for contest in held for who in contest.candidates)
        own_texts = [] if any(part.profile for part in parts) else [*own_names(election), *quoted]
        apart = set_apart(grid, parts, piles, election) if own_texts and not skip else {}
        written = [key for part in parts for pile in part.tallied for key in pile.count.write_ins]
        if any(part.tallied for part in parts):
            reading.unused += beside_figures(grid, written, own_names(election))
        elif not any(part.profile or part.contest.id in skip for part in parts):
            reading.unused += beside_ballots(whole, piles, tables, own_names(election))
            reading.problems += ballots_left_over(whole, piles, parts[0].layout, setting)
        if (
            said and piles and parts[0].layout == "long"
        ):  # its column of names would pass for the list that has the votes
            reading.figures.append(without_ballots(whole, piles))
        unclear, notes = bracketed(grid, piles, tables, election.contests, written)
        reading.note(
            taken_back(grid, piles)
            or unclear
            or unread_words(grid, piles, election.contests, tables, own_texts, apart | notes)
            or (spread_notes(whole, piles, election.contests, own=True) if tables and own_texts and not skip else ())
        )
        if not skip and not any(part.profile for part in parts):
            reading.problems += stray_names(grid, reading.piles, election.contests, figures=not piles)
        reading.problems += (one for part in parts for one in misplaced_names(grid, part.contest))
        headed = (part for part in parts if part.layout not in ("names", "exceptions", "long", "ranked"))
        reading.problems += (one for part in headed for one in two_names(grid, part.contest))
        reading.problems += (one for pile in piles for one in number_skipped(grid, pile.contest, election))
        reading.problems += other_committee(grid, parts[0].contest) if len(parts) == 1 else ()
        reading.problems += requalified(grid, [part.contest for part in parts], election)
        reading.problems += (*more_void(whole, piles, election), *write_in_total(grid, piles))
        reading.problems += () if skip or any("张" in text for text in quoted) else other_number(whole, piles, election)
        reading.loose += () if skip else (*loose_figures(whole, piles, election), *short_of_its_name(whole, read))
        reading.problems += called_void(grid, (target.file.stem, target.file.parent.name), piles)
        reading.problems += () if skip else called_opposed(grid, target.file.stem, piles)
        reading.problems += of_guests(grid, target.file.stem, reading.piles[before:])
        if tallied := [pile for pile in reading.piles[before:] if isinstance(pile, Tallied)]:
            from tally.ballots.tally_checks.doubts import tally_doubts
            from tally.ballots.tally_checks.margins import tally_margins
            from tally.ballots.tally_checks.summary import with_its_teams

            reading.problems += tally_doubts(grid, tallied, election.contests, target.file)
            shown_already = " ".join(str(one.found) for one in reading.problems[first:] if one.code == "T885")
            margins = tally_margins(grid, tallied, election.contests)
            reading.problems += (one for one in margins if f"“{one.found.values.get('note')}”" not in shown_already)
            if len(reading.piles) == before + 1:
                reading.piles[-1] = with_its_teams(grid, tallied[0], election.contest(tallied[0].contest))
        if whole.resorted and whole.origin is None:
            from tally.ballots.sorted_apart import sorted_apart

            reading.problems += sorted_apart(whole, whole.resorted, piles)
        if grid.formulas and read:
            from tally.ballots.worked_out import heaps_by_remainder, marks_worked_out, with_numbers_worked_out

            reading.piles[before:] = [with_numbers_worked_out(grid, pile) for pile in reading.piles[before:]]
            reading.problems += heaps_by_remainder(grid, read, target.file)
            reading.problems += () if grid.drawn or grid.linked else marks_worked_out(grid, piles)
        reading.problems += not_mended(whole, piles, election.method.legend, own=True) if piles else ()
        lists = piles if not election.title or any(part.layout != "matrix" for part in parts) else ()
        reading.problems += (
            one for pile in lists for one in perhaps_two(grid, pile.contest, listed=bool(election.title))
        )
        if piles and not election.title:  # no number from the box vouches for the rows
            reading.problems += (*deleted_with_their_numbers(grid, piles[0]), *perhaps_retyped(grid, piles[0]))
        export = from_its_headings(grid)
        reading.problems += made_up(whole, read, election)
        reading.problems += (
            (doubtful_answers(export, election) or copied_with_their_numbers(grid, piles)) if piles else ()
        )
        reading.senders += senders_of(export, (pile.contest.id for pile in piles)) if piles else ()
    return True


def setting_of(election: Election, where: str) -> Setting:
    """Return what the election file says of ballots, for the sheet at `where`."""
    return Setting(
        election.method,
        election.layout,
        election.profile,
        election.choices,
        folder=election.folder,
        name=where,
        contests=election.contests,
        finished=election.finished,
    )


def read_part(part: Part, where: str, parts: int, election: Election, reading: Reading) -> None:
    """Read one contest's part of a sheet that has so many `parts`."""
    reading.problems += of_its_contest(part, parts, part.problems)
    if any(problem.severity is Severity.ERROR for problem in part.problems):
        reading.refused.add(part.contest.id)
        return
    reading.piles += part.tallied
    if part.grid is None:
        return
    name = place(where, part.contest.office) if parts > 1 else where
    read = read_matrix(
        part.grid, part.contest, election.method, name, doubles=reading.entry, finished=election.finished
    )
    if read.batch is None:
        from tally.ballots.by_hand.across import as_a_tally_sheet

        reading.problems += as_a_tally_sheet(part.grid, part.contest) or of_its_contest(part, parts, read.problems)
        reading.refused.add(part.contest.id)
        return
    reading.problems += of_its_contest(part, parts, read.problems)
    reading.piles.append(with_rest(read.batch, part.rest, part.rest_row) if part.rest else read.batch)
    if reading.cells:
        reading.grids.append(part.grid)


def _computed(grid: Grid, where: str, file: Path) -> list[Problem]:
    """Say that cells are formulas whose stored results were read (T324)."""
    count = grid.formulas - sum(flaw is Flaw.FORMULA_WITHOUT_VALUE for flaw in grid.flaws.values())
    if count > 0 and grid.linked:
        found = say("公式引用了别的工作簿；读的是上次更新链接时存下的结果，那些文件以后改的没有算进来")
        return [warning("T324", where, found, say("直接计被引用的那些文件；或在“数据”里更新链接，保存，再计票"))]
    if count > 0 and grid.manual:
        from tally.ballots.worked_out import stale_results

        if stale := [*stale_results(grid, file)]:
            return stale
    return [info("T324", where, say("有{count}格是公式，读的是文件里存下的结果", count=count))] if count > 0 else []


def with_rest(batch: Batch, rest: int, row: int) -> Batch:
    """Add ballots that approve everybody printed, given by their number in one row."""
    approving: Marks = np.full((len(batch.marks), rest), Mark.APPROVE, dtype=np.uint8)
    rows = batch.rows if batch.rows is not None else np.arange(batch.ballots, dtype=np.int64)
    return replace(
        batch,
        marks=np.concatenate([batch.marks, approving], axis=1),
        void=np.concatenate([batch.void, np.zeros(rest, dtype=np.uint8)]),
        numbers=None if batch.numbers is None else (*batch.numbers, *[""] * rest),
        rows=np.concatenate([rows, np.full(rest, row, dtype=np.int64)]),
        unlisted=rest,
        nth=None if batch.nth is None else np.concatenate([batch.nth, np.zeros(rest, dtype=np.int64)]),
    )


def read_as(part: Part, where: str) -> Problem:
    """Say in which layout, and as whose ballots, a part of a sheet is read (T320)."""
    return info(
        "T320",
        where,
        say("按“{layout}”读作{office}的选票", layout=part.profile or part.layout, office=part.contest.office),
    )


def _hidden_sheet(shown: str, sheet: str) -> Problem:
    return warning(
        "T317", place(shown, sheet), say("工作表是隐藏的，其中的选票已照常计入"), say("取消隐藏，核对是不是要计的票")
    )
