"""What else a sheet holds, held against the piles that were read from it. Nothing here changes a mark or a figure.

The steps follow each other in the order in which they speak; a later one may keep quiet of what an earlier one said.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path

from tally.ballots.answers.form_answers import doubtful_answers
from tally.ballots.answers.senders import senders_of
from tally.ballots.bracketed import bracketed, perhaps_two
from tally.ballots.by_hand.loose_figures import loose_figures
from tally.ballots.by_hand.outcome import by_votes_alone
from tally.ballots.by_hand.pile_size import other_number, short_of_its_name
from tally.ballots.by_hand.void import more_void
from tally.ballots.by_hand.write_in_total import write_in_total
from tally.ballots.doubts.for_both import meant_for_both
from tally.ballots.doubts.made_up import made_up
from tally.ballots.doubts.misplaced_names import (
    fetched_names,
    misplaced_names,
    not_by_strokes,
    numbered_otherwise,
    of_other_gender,
    two_names,
)
from tally.ballots.doubts.passed_over import of_another_committee, passed_over
from tally.ballots.doubts.running_numbers import copied_with_their_numbers, deleted_with_their_numbers, perhaps_retyped
from tally.ballots.doubts.set_apart import set_apart
from tally.ballots.doubts.slid_rows import slid_rows, with_short_rows
from tally.ballots.doubts.struck_elsewhere import struck_elsewhere
from tally.ballots.doubts.unsigned_rows import unpassed_rows, unsigned_rows
from tally.ballots.hand_spellings import ELECTED
from tally.ballots.heaps.equal_ballots import left_empty
from tally.ballots.layouts.forms.margins import from_its_headings
from tally.ballots.layouts.layout import Part, Setting
from tally.ballots.notes.in_names import unusual_names
from tally.ballots.notes.other_occasion import of_guests
from tally.ballots.notes.other_people import number_skipped, other_committee
from tally.ballots.notes.own_words import called_opposed
from tally.ballots.notes.painted_areas import painted_areas
from tally.ballots.notes.requalified import requalified
from tally.ballots.notes.said_mended import not_mended
from tally.ballots.notes.spread_notes import spread_notes
from tally.ballots.notes.stray_names import stray_names
from tally.ballots.notes.unused_figures import unused_figures
from tally.ballots.notes.unused_text import beside_ballots, beside_figures
from tally.ballots.notes.void_pile import called_void
from tally.ballots.other_tables import ballots_left_over, without_ballots
from tally.ballots.reading import Reading
from tally.ballots.remarks import Pile, taken_back
from tally.ballots.unfollowed.noted_marks import MEND_ONE_OF_THEM
from tally.ballots.unfollowed.routine_words import own_names
from tally.ballots.unfollowed.unread_words import not_followed, unread_words
from tally.domain.ballot import Batch
from tally.domain.count import AnyPile, Tallied
from tally.domain.election import Election
from tally.domain.frozen import frozen
from tally.domain.problem import Problem, Severity
from tally.domain.remedies import LOOK_FOR_THE_MISSING
from tally.names.unlike_names import is_like_a_name
from tally.sheets.grid import Grid


@frozen
class ReadSheet:
    """A sheet of which no part was refused: `whole` with its tables of votes, `grid` without them.

    Nothing is read of the contests in `skip`. Of the `quoted` texts something was said already. Its own piles and
    problems begin at `first_pile` and `first_problem` among those of the file.
    """

    election: Election
    file: Path
    setting: Setting
    whole: Grid
    grid: Grid
    parts: Sequence[Part]
    skip: frozenset[str]
    quoted: tuple[str, ...]
    first_pile: int
    first_problem: int

    @property
    def exported(self) -> bool:
        """Whether another system wrote it, so that no clerk's words are expected."""
        return any(part.profile for part in self.parts)

    @property
    def written_in(self) -> list[str]:
        """The keys of the people written in on its tally sheets."""
        return [key for part in self.parts for pile in part.tallied for key in pile.count.write_ins]

    def tables(self, piles: Sequence[Pile]) -> list[Grid]:
        """Return the matrix that each pile was read from, none unless each has one."""
        tables = [part.grid for part in self.parts if part.grid is not None and part.contest.id not in self.skip]
        return tables if len(tables) == len(piles) else []


def look_over(sheet: ReadSheet, reading: Reading, *, summed: bool) -> None:
    """Add to the `reading` all that speaks against a sheet's piles; from one that is `summed` a table was cut off."""
    own = reading.piles[sheet.first_pile :]
    piles = [Pile(sheet.election.contest(pile.contest), pile) for pile in own if isinstance(pile, Batch)]
    _left_unused(sheet, piles, reading, summed=summed)
    reading.note(words := [*_words(sheet, piles)])
    reading.problems += _names(sheet, piles, reading.piles, words)
    _figures(sheet, piles, reading)
    reading.problems += _titles(sheet, piles, own)
    _tally_sheets(sheet, reading)
    _sorting_and_formulas(sheet, piles, reading)
    if piles:
        quoted = " ".join(str(one.found) for one in words if one.remedy == MEND_ONE_OF_THEM)
        undone = not_mended(sheet.whole, piles, sheet.election.method.legend, own=True)
        reading.problems += (one for one in undone if f"“{one.found.values['note']}”" not in quoted)
        reading.problems += _rows(sheet, piles)
        told = " ".join(str(one.found) for one in reading.problems[sheet.first_problem :] if one.code == "T885")
        lines = () if sheet.skip or sheet.exported else passed_over(sheet.grid, piles, sheet.parts[0].layout)
        reading.problems += (one for one in lines if f"“{one.found.values.get('heading')}" not in told)
        reading.problems += (
            meant_for_both(sheet.whole, sheet.tables(piles), piles) if sheet.election.contests[1:] else ()
        )
        if piles[1:] and all(one.code not in ("T876", "T883") for one in reading.problems[sheet.first_problem :]):
            reading.problems += slid_rows(sheet.grid, piles)
        if len(piles) == len(own) > 1:
            reading.piles[sheet.first_pile :] = with_short_rows(piles)
        reading.senders += senders_of(from_its_headings(sheet.grid), (pile.contest.id for pile in piles))
    if len({part.contest.id for part in sheet.parts}) == 1 and own and not sheet.exported:
        said = {one.found.template for one in reading.problems[sheet.first_problem :]}
        noted = of_another_committee(sheet.grid, sheet.parts[0].contest)
        reading.problems += (one for one in noted if one.found.template not in said)
    if sheet.grid.flaws and own and not sheet.skip:
        weighty = (one for one in reading.problems[sheet.first_problem :] if one.severity is not Severity.INFO)
        reading.problems += struck_elsewhere(sheet.grid, {one.place for one in weighty})


def _left_unused(sheet: ReadSheet, piles: Sequence[Pile], reading: Reading, *, summed: bool) -> None:
    layout, names = sheet.parts[0].layout, own_names(sheet.election)
    if any(part.tallied for part in sheet.parts):
        reading.unused += beside_figures(sheet.grid, sheet.written_in, names)
        reading.unused += unused_figures(sheet.grid, [pile for part in sheet.parts for pile in part.tallied])
    elif not any(part.profile or part.contest.id in sheet.skip for part in sheet.parts):
        reading.unused += beside_ballots(sheet.whole, piles, sheet.tables(piles), names)
        reading.problems += ballots_left_over(sheet.whole, piles, layout, sheet.setting)
    if not any(one.code == "T882" for one in reading.problems[sheet.first_problem :]):
        reading.unused += painted_areas(sheet.whole)
    if not any(one.code == "T877" for one in reading.problems[sheet.first_problem :]):
        reading.unused += unusual_names(sheet.grid, sheet.file.stem, names)
    if summed and piles and layout == "long":  # its column of names would pass for the list that has the votes
        reading.figures.append(without_ballots(sheet.whole, piles))


def _words(sheet: ReadSheet, piles: Sequence[Pile]) -> Iterable[Problem]:
    """Return the weightiest kind of remarks that the count did not follow."""
    election, grid, tables = sheet.election, sheet.grid, sheet.tables(piles)
    held = (part.contest for part in sheet.parts if by_votes_alone(part.contest, election))
    elected = (f"{who.name}{ELECTED}" for contest in held for who in contest.candidates)
    known = [] if sheet.exported else [*own_names(election), *sheet.quoted, *elected]
    known += filter(is_like_a_name, sheet.written_in) if known else ()  # a long one is no remark: it got its votes
    closely = bool(known) and not sheet.skip
    apart = set_apart(grid, sheet.parts, piles, election) if closely else {}
    added_to = not sheet.skip and all(part.by_hand for part in sheet.parts)
    unclear, notes = bracketed(grid, piles, tables, election.contests, sheet.written_in)
    return (
        taken_back(grid, piles)
        or unclear
        or unread_words(grid, piles, election.contests, tables, known, apart | notes)
        or (spread_notes(sheet.whole, piles, election.contests, own=True) if tables and closely else ())
        or (not_followed(grid, set_apart(grid, sheet.parts, piles, election)) if added_to else ())
    )


def _names(
    sheet: ReadSheet, piles: Sequence[Pile], of_the_file: Sequence[AnyPile], said: Sequence[Problem]
) -> Iterator[Problem]:
    election, grid, parts = sheet.election, sheet.grid, sheet.parts
    if not (sheet.skip or sheet.exported):
        yield from stray_names(grid, of_the_file, election.contests, figures=not piles, said=said)
    yield from (
        one for part in parts for one in [*misplaced_names(grid, part.contest)] or of_other_gender(grid, part.contest)
    )
    yield from (one for pile in piles if pile.across for one in numbered_otherwise(grid, pile.contest))
    headed = [part for part in parts if part.layout not in ("names", "exceptions", "long", "ranked")]
    yield from (one for part in headed for one in two_names(grid, part.contest))
    yield from [one for part in headed for one in fetched_names(grid, part.contest)][:1]
    yield from () if election.title else (one for part in headed for one in not_by_strokes(grid, part.contest))
    yield from (one for pile in piles for one in number_skipped(grid, pile.contest, election))
    yield from other_committee(grid, parts[0].contest) if len(parts) == 1 else ()
    yield from requalified(grid, [part.contest for part in parts], election)


def _figures(sheet: ReadSheet, piles: Sequence[Pile], reading: Reading) -> None:
    election, whole = sheet.election, sheet.whole
    reading.problems += (*more_void(whole, piles, election), *write_in_total(sheet.grid, piles))
    if not sheet.skip:
        told = any("张" in text for text in sheet.quoted) or any(
            (one.code, one.place, one.remedy) == ("T878", whole.place(), LOOK_FOR_THE_MISSING)
            for one in reading.problems[sheet.first_problem :]
        )
        reading.problems += () if told else other_number(whole, piles, election)
        reading.loose += loose_figures(whole, piles, election)
        reading.loose += short_of_its_name(whole, [pile.batch for pile in piles])


def _titles(sheet: ReadSheet, piles: Sequence[Pile], own: Sequence[AnyPile]) -> Iterator[Problem]:
    yield from called_void(sheet.grid, (sheet.file.stem, sheet.file.parent.name), piles)
    yield from () if sheet.skip else called_opposed(sheet.grid, sheet.file.stem, piles)
    yield from of_guests(sheet.grid, sheet.file.stem, own)


def _tally_sheets(sheet: ReadSheet, reading: Reading) -> None:
    own, election, grid = reading.piles[sheet.first_pile :], sheet.election, sheet.grid
    if tallied := [pile for pile in own if isinstance(pile, Tallied)]:
        from tally.ballots.tally_checks.doubts import tally_doubts
        from tally.ballots.tally_checks.margins import tally_margins
        from tally.ballots.tally_checks.summary import with_its_teams

        reading.problems += tally_doubts(grid, tallied, election.contests, sheet.file)
        shown = " ".join(str(one.found) for one in reading.problems[sheet.first_problem :] if one.code == "T885")
        margins = tally_margins(grid, tallied, election.contests)
        reading.problems += (one for one in margins if f"“{one.found.values.get('note')}”" not in shown)
        if len(own) == 1:
            reading.piles[-1] = with_its_teams(grid, tallied[0], election.contest(tallied[0].contest))


def _sorting_and_formulas(sheet: ReadSheet, piles: Sequence[Pile], reading: Reading) -> None:
    whole, grid, first = sheet.whole, sheet.grid, sheet.first_pile
    if (whole.resorted or whole.filtered) and whole.origin is None:
        from tally.ballots.doubts.sorted_apart import sorted_apart

        reading.problems += sorted_apart(whole, piles)
    if grid.formulas and piles:
        from tally.ballots.worked_out import heaps_by_remainder, marks_worked_out, with_numbers_worked_out

        reading.piles[first:] = [with_numbers_worked_out(grid, pile) for pile in reading.piles[first:]]
        reading.problems += heaps_by_remainder(grid, [pile.batch for pile in piles], sheet.file)
        reading.problems += () if grid.drawn or grid.linked else marks_worked_out(grid, piles)


def _rows(sheet: ReadSheet, piles: Sequence[Pile]) -> Iterator[Problem]:
    election, grid, trial = sheet.election, sheet.grid, not sheet.election.title
    if trial or any(part.layout != "matrix" for part in sheet.parts):
        yield from (one for pile in piles for one in perhaps_two(grid, pile.contest, listed=not trial))
    if trial:  # no number from the box vouches for the rows
        yield from (*deleted_with_their_numbers(grid, piles[0]), *perhaps_retyped(grid, piles[0]))
        for table, pile in zip(sheet.tables(piles), piles, strict=False):
            yield from left_empty(table, pile.batch)
    yield from [*unsigned_rows(sheet.whole, piles[0]), *unpassed_rows(sheet.whole, piles[0])][:1]
    yield from made_up(sheet.whole, [pile.batch for pile in piles], election)
    yield from doubtful_answers(from_its_headings(grid), election) or copied_with_their_numbers(grid, piles)
