"""What the sheets of a ballot file that hold no ballots (封面、汇总、说明) have against those that do."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from string import digits

import numpy as np

from tally.ballots.by_hand.answered import VOID, unless_ruled
from tally.ballots.by_hand.cover_figures import against_cover
from tally.ballots.by_hand.handed_out import handed_out
from tally.ballots.by_hand.labels import LINES, is_other_list
from tally.ballots.by_hand.loose_figures import loose_figures
from tally.ballots.by_hand.results import is_of_an_earlier_vote, is_read
from tally.ballots.by_hand.void import more_void
from tally.ballots.by_hand.which_ballots import other_result, other_statements
from tally.ballots.doubts.by_number import beside_numbers
from tally.ballots.heading_words import COVER
from tally.ballots.layouts.arranging import cut
from tally.ballots.notes.in_names import withdrawn_in_list
from tally.ballots.notes.other_people import other_list
from tally.ballots.notes.other_seats import other_seats_in
from tally.ballots.notes.own_words import headless, other_cover, other_key_aside
from tally.ballots.notes.plain_rows import without_plain_rows
from tally.ballots.notes.registers import unread_register
from tally.ballots.notes.said_mended import not_mended
from tally.ballots.notes.sign_keys import code_table
from tally.ballots.notes.spread_notes import spread_notes
from tally.ballots.notes.stray_names import stray_names
from tally.ballots.other_sheets import (
    noted_beside,
    numbered_on,
)
from tally.ballots.reading import Reading
from tally.ballots.remarks import Pile, notes_aside, void_already
from tally.ballots.rulings.rulings_file import looks_like_rulings, not_called_rulings
from tally.ballots.unfollowed.routine_words import own_names
from tally.ballots.unfollowed.unread_words import OTHER_PAPERS, unread_words
from tally.domain.ballot import Batch
from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem, Severity, warning
from tally.domain.regex import regex
from tally.names.normalise import name_key
from tally.sheets.grid import Grid

_NUMBERS = regex(r"票号[:： ]*[\d、，,和 ]+|\d[\d、，,和]{0,60}号")


def against_the_piles(reading: Reading, election: Election) -> list[Problem]:
    """Return what stands against the count in sheets that hold no ballots: rulings under another name (T511), ballots
    taken back (T509); and notes that speak of votes (T857, T878, T879, T885, T887)."""
    piles = [Pile(election.contest(pile.contest), pile) for pile in reading.piles if isinstance(pile, Batch)]
    problems, aside = [], {grid.sheet for grid in reading.aside}
    for grid in reading.aside:
        if looks_like_rulings(grid):
            problems.append(not_called_rulings(grid))
        else:
            problems += (notes := notes_on(grid, piles, election, own_names(election) if reading.piles else None))
            problems += stray_names(grid, reading.piles, election.contests, said=notes) if not reading.refused else ()
            problems += headless(grid, election) if reading.piles and not any(code_table(grid)) else ()
            problems += noted_beside(grid) if piles else ()
            problems += (*not_mended(grid, piles, election.method.legend, own=False), *numbered_on(grid, piles))
            if grid.sheet == COVER:
                problems += [*other_cover(grid, election)] or against_cover(grid, piles, election)
            else:
                problems += more_void(grid, piles, election)
            problems += other_key_aside(grid, election) if piles and not notes else ()
    if reading.senders and reading.aside:
        from tally.ballots.by_hand.absent_senders import absent_senders

        told = {one.place for one in reading.problems if one.code == "T886"}
        problems += [one for one in absent_senders(reading.senders, reading.aside) if one.place not in told][:1]
    for grid, contest in reading.across if reading.piles and not reading.refused else ():
        from tally.ballots.by_hand.across import against_votes_across

        reading.problems += against_votes_across(grid, contest, reading.piles, election)
    if reading.counted:
        from tally.ballots.doubts.more_elsewhere import more_elsewhere

        counted = {grid.sheet for grid in reading.counted if is_read(grid, reading.piles)}
        others = {grid.sheet: grid for grid in (*reading.counted, *reading.aside, *reading.figures)}
        unread = [grid for sheet, grid in others.items() if sheet not in counted]
        problems += more_elsewhere(reading.counted, unread, () if reading.refused else reading.piles, election)
    totals = {grid.sheet: grid for grid in (*reading.figures, *(grid for grid, _ in reading.across))}
    for grid in (grid for sheet, grid in totals.items() if not is_read(grid, reading.piles) and sheet not in aside):
        problems += noted_beside(replace(grid, shapes={}))
        problems += _round_the_totals(grid, piles, election) if reading.piles and not reading.refused else ()
    for grid in (*(grid for grid in reading.aside if "办法" in grid.sheet), *totals.values()):
        if not is_read(grid, reading.piles) and not is_of_an_earlier_vote(grid, (), election):
            problems += other_seats_in(grid.words_within(2 * LINES), grid.place(), election)
    told = {one.place for one in reading.problems if one.code == "T857"}
    grids = [grid for grid in (*reading.aside, *reading.figures) if grid.place() not in told]
    problems += other_statements(grids, () if reading.refused else reading.piles, election, problems + reading.problems)
    said = [one.found for one in reading.problems]
    whole = [pile for pile in reading.piles if pile.contest not in reading.refused]
    lacking = {one.place for one in problems if one.code == "T872"}
    by_hand = (one for one in other_result(grids, whole, election) if not _of_the_same_figure(one, reading.problems))
    problems += (one for one in by_hand if one.found not in said and one.place not in lacking)
    if not reading.refused and not any(one.code in ("T857", "T878") for one in (*problems, *reading.problems)):
        covers = [grid for grid in reading.aside if not is_other_list(grid) and not re.search(OTHER_PAPERS, grid.sheet)]
        loose = (one for grid in covers for one in loose_figures(grid, piles, election))
        given = (one for grid in covers if whole for one in handed_out(grid, election, lambda: whole))
        problems += [*reading.loose, *loose, *given][:1]
    return [*dict.fromkeys(problems)]


def _of_the_same_figure(problem: Problem, said: Sequence[Problem]) -> bool:
    """Whether somebody's figure in this column has been called wrong already (T857)."""
    column, name = problem.place.rstrip(digits), problem.found.values.get("name")
    others = (one for one in said if one.code == problem.code == "T857" and one.place.rstrip(digits) == column)
    return name is not None and any(one.found.values.get("name") == name for one in others)


def notes_on(grid: Grid, piles: Sequence[Pile], election: Election, own: Sequence[str] | None) -> Sequence[Problem]:
    """Return the weightiest kind of notes in a sheet. `own` are the words known already (see `unread_words`), None
    where the file has nothing that they could be about."""
    contests = election.contests
    return (
        notes_aside(grid, piles)
        or (() if own is None else unread_words(grid, piles, contests, own=own, apart=beside_numbers(grid, piles)))
        or [*withdrawn_in_list(grid, contests)]
        or [*(other_list(grid, election) if own != () else ())]
        or [*(spread_notes(grid, piles, contests, own=False) if piles else ())]
        or [*(unread_register(grid, contests, lambda: piles) if piles else ())]
    )


def _round_the_totals(grid: Grid, piles: Sequence[Pile], election: Election) -> Iterator[Problem]:
    """Warn of what else stands on a sheet of totals: notes, rulings, further ballots. It often reports what was
    decided elsewhere, so nothing is refused."""
    if is_of_an_earlier_vote(grid, (), election):
        return
    rest = without_plain_rows(grid, {*map(name_key, own_names(election))})
    tables = [cut(rest, row, rest.rows, range(rest.columns)) for row in rest.rows_with("票号".__eq__, 2 * LINES)[:1]]
    found, remedy = say("表头像是裁定，没有读入"), say("要照它计的，写进 rulings.toml")
    said = (
        [warning("T511", table.place(0), found, remedy) for table in tables if looks_like_rulings(table)]
        or [one for table in tables for one in numbered_on(table, piles)]
        or notes_on(rest, piles, election, ())
    )
    named = dict(_ballots_named(rest)) if said else {}
    others = replace(rest, codes=rest.codes * ~np.isin(np.arange(rest.rows), [*named]))
    apart = notes_on(others, piles, election, ()) if named else said  # no ruling answers these
    ballots = [
        one
        for some in named.values()
        for one in some
        if not (VOID.search(one[1]) and void_already(f"{one[0]}号", piles))
    ]
    open_ = (unless_ruled(one, ballots) for one in said if (ballots or not any(named.values())) and one not in apart)
    for one in (*open_, *apart):
        yield replace(one, severity=Severity.WARNING) if one.severity is Severity.ERROR else one


def _ballots_named(grid: Grid) -> Iterator[tuple[int, list[tuple[str, str]]]]:
    """Yield the rows that have 票号, each of these with the words of the row; their heading with none."""
    column = None
    for row in range(grid.rows)[: 2 * LINES]:
        texts = grid.row_texts(row)[:LINES]
        line, cell = " ".join(texts)[: 4 * LINES], "" if column is None else texts[column]
        numbers = [cell] if cell.isdecimal() else re.findall(r"\d+", " ".join(_NUMBERS.findall(line)))
        column = texts.index("票号") if "票号" in texts else column
        if numbers or "票号" in texts:
            yield row, [(number, line) for number in numbers]
