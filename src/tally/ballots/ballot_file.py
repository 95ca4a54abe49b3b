"""One ballot file, read: every sheet that holds ballots of some contest becomes a pile."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from itertools import chain

from tally.ballots.answers.senders import Senders
from tally.ballots.ballot_sheet import read_sheet
from tally.ballots.by_hand.cover_figures import OnCover, of_the_hall
from tally.ballots.by_hand.figures import Noted
from tally.ballots.by_hand.labels import is_other_list
from tally.ballots.by_hand.results import is_read, of_more_ballots
from tally.ballots.by_hand.totals import not_their_own
from tally.ballots.columnar.column_file import read_whole
from tally.ballots.heading_words import COVER
from tally.ballots.heaps.equal_ballots import added_by_heaps, most_added, too_many_added
from tally.ballots.layouts.layout import is_of
from tally.ballots.layouts.tallies.sums_of_teams import without_sums
from tally.ballots.layouts.tallies.tally_blocks import MOST_PILES, too_many_piles
from tally.ballots.layouts.tallies.team_names import is_sum, sums_up
from tally.ballots.notes.in_names import note_in_name
from tally.ballots.notes.unused import Unused
from tally.ballots.notes.unused_sheets import whole_sheet
from tally.ballots.notes.unused_text import beside_rulings
from tally.ballots.other_sheets import (
    is_a_table,
    like_ballots,
    parts_beside,
    votes_beside_ballots,
)
from tally.ballots.reading import Reading
from tally.ballots.rulings.rulings_file import COLUMNS, holds_rulings
from tally.ballots.sheets_aside import against_the_piles
from tally.ballots.unfollowed.routine_words import own_names
from tally.ballots.which_sheets import (
    AGREEMENT,
    AGREEMENT_HEADINGS,
    accompanies,
    columns_of,
    left_out,
    nothing_here,
    sheets_of,
)
from tally.domain.ballot import Batch
from tally.domain.count import AnyPile
from tally.domain.election import Election, InputFile
from tally.domain.frozen import frozen
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, errors_among, place, warning
from tally.domain.regex import regex
from tally.sheets.grid import Grid, grid_of_rows
from tally.sheets.parquet import COLUMNAR, ColumnFile, sha256_of
from tally.sheets.paths import SheetPath, shown_path
from tally.sheets.table import Table
from tally.sheets.workbook import DELIMITED, Workbook, open_workbook

SCANNED_PICTURES = "pictures.zip"  # beside the workbook of a scan
_HASH = regex("SHA-256|[0-9a-f]{64}")
_FEW_SHEETS = 8  # each of more may be named, and would read all the others


@frozen
class BallotFile:
    """One file read: what it is (None when it could not be opened), its piles, everything to be said, its sheets beside
    the ballots by name, the contests with a sheet that was refused, and where cells are asked for the grid of
    each batch. Of the sheets that may have figures by hand (`by_hand`), what is of more ballots than the file's own is
    `noted`, by contest, or `covered`; `totals` are of ballots that it does not have."""

    input: InputFile | None
    piles: tuple[AnyPile, ...] = ()
    problems: tuple[Problem, ...] = ()
    sheets: tuple[tuple[str, Table], ...] = ()
    refused: frozenset[str] = frozenset()
    grids: tuple[Grid, ...] = ()
    by_hand: tuple[Grid, ...] = ()
    noted: tuple[tuple[str, Noted], ...] = ()
    covered: tuple[OnCover, ...] = ()
    senders: tuple[Senders, ...] = ()
    totals: tuple[tuple[str, Noted], ...] = ()
    unused: tuple[Unused, ...] = ()


def read_ballot_file(
    election: Election,
    target: SheetPath,
    skip: frozenset[str] = frozenset(),
    *,
    cells: bool = False,
    entry: bool = False,
    opened: Workbook | None = None,
) -> BallotFile:
    """Read one file: every sheet that is some contest's, in whatever layout; nothing of the contests in `skip`.

    With `cells` each batch comes with the grid of cells that it was read from. Of an `entry`, which is compared with
    another one, a 票号 twice is no problem yet, nor a 备注 against the marks. What was `opened` is not opened again.
    Nothing is raised: all that is wrong with it stands in its problems.
    A sheet is that of the contest whose office or id is its name; where no sheet of the file is so named, of the
    contest whose candidates it names, which is said (T320). Problems besides those of single sheets: T353 a file
    without a sheet of any contest, T354 a sheet that is not there, T317 a hidden sheet, T321 a sheet that looks like
    ballots beside sheets with names, T324 formulas whose stored results were read, T872 a file with nothing in it.
    """
    shown = shown_path(target.file, election.folder)
    if target.file.suffix.lower() in COLUMNAR:
        return _read_columns(election, target, shown, skip, cells=cells, entry=entry)
    try:
        workbook = opened or open_workbook(target.file, shown)
    except Problems as found:
        refused = frozenset(contest.id for contest in election.contests if contest.id not in skip)
        return BallotFile(None, problems=found.problems, refused=refused)
    return read_workbook(election, target, workbook, skip, cells=cells, entry=entry)


def read_workbook(
    election: Election,
    target: SheetPath,
    workbook: Workbook,
    skip: frozenset[str],
    *,
    cells: bool = False,
    entry: bool = False,
) -> BallotFile:
    """Read a file of sheets that was opened; see `read_ballot_file`."""
    shown = workbook.shown
    reading = Reading(cells, entry, problems=list(workbook.problems))
    beside = _beside(workbook, target, reading.problems)
    strange: list[str] = []
    sheets = sheets_of(workbook, target, shown, election, reading)
    for name, contests in sorted(sheets, key=lambda sheet: is_sum(sheet[0])):  # a sum may stand before its parts
        typed = [pile for pile in reading.piles if isinstance(pile, Batch)] if is_sum(name) else []
        if (
            sums_up(name, [pile.name.partition(" › ")[2] for pile in typed])
            and {pile.contest for pile in typed}.issuperset(contest.id for contest in election.contests)
            and is_a_table(workbook, name, election)
        ):
            reading.figures.append(workbook.grid(name))  # of the ballots just read: compared, and not counted again
        elif not read_sheet(workbook, name, contests, target, shown, election, skip, reading):
            strange.append(name)
        if excess := _beyond_measure(reading.piles, shown, election):
            return BallotFile(None, problems=(excess,), refused=frozenset(one.id for one in election.contests))
    votes_beside_ballots(workbook, election, reading)
    if target.sheet is None:
        reading.aside += (grid for name, _ in beside if name.strip() == AGREEMENT for grid in _added(workbook, name))
    for name in (name for name, table in beside if holds_rulings(name) and _is_written_on(table)):
        reading.unused += beside_rulings(workbook.grid(name))
    aside = against_the_piles(reading, election)
    reading.note(aside)
    told = {place(*one.place.split(" › ")[:2]) for one in aside}
    for name in (target.file.stem, *workbook.sheet_names) if reading.piles else ():
        reading.problems += (
            ()
            if place(shown, name) in told and name != target.file.stem
            else note_in_name(shown, name, election.contests)
        )
    if strange and not reading.known:
        from tally.ballots.diagnosis.in_headings import of_several_contests

        mixed = [one for grid in reading.aside if "票号" in grid.texts for one in of_several_contests(grid)]
        if entry or not errors_among(aside):
            reading.problems += mixed or [nothing_here(shown, strange, election, reading.aside)]
        reading.refused.update(contest.id for contest in election.contests)
    elif reading.aside and not (reading.known or reading.refused or beside or reading.figures or target.area):
        reading.problems += [] if any(grid.rows for grid in reading.aside) else [_nothing_in_it(shown, target.sheet)]
    reading.problems += [left_out(shown, name) for name in strange if reading.known]
    reading.piles, summed = without_sums(reading.piles, election.contests)
    reading.problems += summed
    ballots = sum(pile.ballots for pile in reading.piles)
    by_hand = (*reading.aside, *reading.figures)
    others = {
        grid.sheet: grid
        for grid in (*by_hand, *(grid for grid, _ in reading.across))
        if not is_read(grid, reading.piles)
    }
    others |= {grid.sheet: grid for grid in _not_named(workbook, target, election)}
    unlisted = (grid for grid in others.values() if grid.place() not in election.lists)
    unread = (whole_sheet(grid, own_names(election), a_list=is_other_list(grid)) for grid in unlisted)
    return BallotFile(
        InputFile("ballots", shown, workbook.sha256, ballots, target.part),
        tuple(reading.piles),
        tuple(reading.problems),
        beside,
        frozenset(reading.refused),
        tuple(reading.grids),
        by_hand,
        tuple(of_more_ballots(by_hand, reading.piles, election)),
        tuple(
            one for grid in reading.aside if grid.sheet == COVER for one in of_the_hall(grid, reading.piles, election)
        ),
        tuple(reading.senders),
        tuple(not_their_own(by_hand, reading.piles, election, reading.problems)),
        (*reading.unused, *(one for sheet in unread for one in sheet)),
    )


def _beyond_measure(piles: Sequence[AnyPile], shown: str, election: Election) -> Problem | None:
    """Return why no further sheet is read: work must not grow faster than the file."""
    if len(piles) > MOST_PILES:
        return too_many_piles(shown)
    added = sum(added_by_heaps(pile) for pile in piles if isinstance(pile, Batch))
    return too_many_added(shown, sum(one.ballots for one in piles)) if added > most_added(election.contests) else None


def _is_written_on(rulings: Table) -> bool:
    """Whether a sheet of rulings has more than the headings that an entry workbook comes with."""
    return not {"", *(column.headings[0] for column in COLUMNS)}.issuperset(chain(*rulings.rows))


def _read_columns(
    election: Election, target: SheetPath, shown: str, skip: frozenset[str], *, cells: bool, entry: bool
) -> BallotFile:
    problems: list[Problem] = []
    piles: list[Batch] = []
    grids: list[Grid] = []
    contests = [contest for contest in election.contests if contest.id not in skip]
    try:
        sha256 = sha256_of(target.file, shown)
        file = ColumnFile(target.file, shown)
        contests = columns_of(election, target, shown, skip, problems, file.names)
        for contest in contests:
            sheet, grid = read_whole(file, contest, election.method, doubles=entry)
            problems += [*sheet.problems, *sheet.tail]
            if sheet.batch is not None and not sheet.tail:
                piles.append(sheet.batch)
                grids += [grid] if cells else []
    except Problems as found:
        return BallotFile(None, (), found.problems, (), frozenset(contest.id for contest in contests))
    read = InputFile("ballots", shown, sha256, sum(batch.ballots for batch in piles), target.part)
    refused = frozenset(contest.id for contest in contests) - {batch.contest for batch in piles}
    return BallotFile(read, tuple(piles), tuple(problems), (), refused, tuple(grids))


def _beside(workbook: Workbook, target: SheetPath, problems: list[Problem]) -> tuple[tuple[str, Table], ...]:
    if target.file.suffix.lower() in DELIMITED:
        return ()
    found = []
    for name in workbook.sheet_names:
        if accompanies(name, workbook.grid):
            try:
                found.append((name, table := workbook.table(name)))
                if holds_rulings(name) and sum(map(any, table.rows)) > 1 and not workbook.grid(name).visible:
                    said = say("工作表是隐藏的，其中的裁定仍然算数")
                    remedy = say("取消隐藏看一看；不算数的，删去这张工作表再计票")
                    problems.append(warning("T317", place(workbook.shown, name), said, remedy))
            except Problems as refused:
                problems += refused.problems
    return tuple(found)


def _not_named(workbook: Workbook, target: SheetPath, election: Election) -> Iterator[Grid]:
    """Yield the sheets without ballots beside the one that was named, to be quoted as if none had been."""
    for name in workbook.sheet_names if target.sheet and len(workbook.sheet_names) <= _FEW_SHEETS else ():
        with suppress(Problems):
            of_a_contest = any(is_of(name, contest) for contest in election.contests)
            if name != target.sheet and not of_a_contest and not accompanies(name, workbook.grid):
                grid = workbook.grid(name)
                private = any(
                    word in text for text in grid.words_within(3) for word in ("电话", "手机", "住址", "身份证")
                )
                yield from () if private or like_ballots(parts_beside(grid, election), "", name) else [grid]


def _added(workbook: Workbook, name: str) -> list[Grid]:
    """Return what people have written into the program's 核对记录, if anything; each of its own rows has a hash."""
    grid, width = workbook.grid(name), len(AGREEMENT_HEADINGS)
    codes = grid.codes.copy()
    codes[:width, [row for row in range(grid.rows) if _HASH.fullmatch(grid.text(row, width - 1))]] = 0
    if not codes.any():
        return []
    rows = [[grid.texts[code] for code in row] for row in codes.T.tolist()]
    return [grid_of_rows(grid.file, grid.sheet, rows)]


def _nothing_in_it(shown: str, sheet: str | None) -> Problem:
    found = say("这份录入表里一张票也没有") if sheet else say("这个文件的格子都是空的，一张票也没有")
    remedy = say("可能是没有保存、拿错了文件，或只贴着照片：找来录好的那一份，一起计票；是多余的空表，移走它")
    return warning("T872", place(shown, sheet or ""), found, remedy)
