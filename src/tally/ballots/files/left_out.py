"""What stays outside where only sheets or ranges are named (`文件#工作表!A1:K71`), all of them taken together."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import cache

import numpy as np

from tally.ballots.ballot_columns import NUMBER_HEADING
from tally.ballots.by_hand.cover_figures import against_cover
from tally.ballots.by_hand.figures import noted_for_each
from tally.ballots.by_hand.results import is_of_an_earlier_vote
from tally.ballots.by_hand.which_ballots import may_state, other_result, other_statements
from tally.ballots.files.versions import called
from tally.ballots.heading_words import COVER, HEADER_WITHIN
from tally.ballots.layouts.layout import kind_of, stands
from tally.ballots.notes.in_names import withdrawn_in_list
from tally.ballots.notes.own_words import headless, other_cover
from tally.ballots.notes.stray_names import stray_names
from tally.ballots.other_sheets import like_ballots, noted_beside, parts_beside
from tally.ballots.remarks import Pile
from tally.ballots.rulings.rulings_file import SHEETS, looks_like_rulings
from tally.ballots.sheets_aside import notes_on
from tally.ballots.unfollowed.harmless import is_commonplace, is_harmless
from tally.ballots.unfollowed.routine_words import is_routine, own_names
from tally.ballots.unfollowed.unread_words import not_followed, unread_words
from tally.ballots.weighty_words import UNDOES, weight
from tally.ballots.which_sheets import accompanies
from tally.domain.ballot import Batch
from tally.domain.count import AnyPile
from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, Severity, place, warning
from tally.names.titles import is_likely_name
from tally.sheets.formats.stored import StoredWorkbook
from tally.sheets.grid import Flags, Grid
from tally.sheets.parquet import COLUMNAR
from tally.sheets.paths import SheetPath, area_of, shown_path
from tally.sheets.table import Area
from tally.sheets.workbook import DELIMITED, open_workbook

_A_LABEL = 4  # characters: 存疑票


def rival_sheets(election: Election, *targets: SheetPath) -> Iterator[Problem]:
    """Warn of sheets that are called like one that is named, with more behind: 党委委员（更正） (T879). A file that is
    made from the one has no trace of them."""

    def contests_on(grid: Grid) -> set[str]:
        return {part.contest.id for part in parts_beside(grid, election)}

    named = {(target.file, target.sheet) for target in targets}
    for target in (one for one in targets if one.sheet and one.file.suffix.lower() in SHEETS and one.file.is_file()):
        book = open_workbook(target.file, shown := shown_path(target.file, election.folder))
        found = say("这张工作表像是“{sheet}”的另一份，没有读入", sheet=target.sheet)
        remedy = say("核对哪一份是改好的；要用它的，在 # 后面写它的名称")
        for name in (one for one in book.sheet_names if called(f"{one}.x") == target.sheet):
            if (target.file, name) not in named and contests_on(book.grid(name)) & contests_on(
                book.grid(target.sheet or "")
            ):
                yield warning("T879", place(shown, name), found, remedy)


def left_out(
    election: Election, parts: Iterable[tuple[str, str]], counted: Callable[[], Sequence[AnyPile]]
) -> Iterator[Problem]:
    """Warn of ballots and notes that lie in none of the `parts`, each a file and what was named of it (T879), and of
    figures there that the ballots `counted` do not give (T857, T878); only for these are they read again."""
    beside, counted = list[Grid](), cache(counted)
    named: dict[str, dict[str, list[Area]]] = defaultdict(lambda: defaultdict(list))
    for file, part in parts:
        area = area_of(part)
        named[file][part.rpartition("!")[0] if area else part] += [area] if area else []
    for file, sheets in named.items():
        path, ranges = election.folder / file, [areas for areas in sheets.values() if areas]
        with suppress(Problems):  # it was counted at another place
            if path.suffix.lower() in DELIMITED | COLUMNAR and not ranges:
                continue
            workbook = open_workbook(path, file)
            apart = isinstance(workbook, StoredWorkbook) and workbook.apart
            for name in workbook.sheet_names:
                if path.suffix.lower() in DELIMITED:
                    sheets[name] = [area for areas in ranges for area in areas]
                if sheets.get(name):
                    yield from _outside(workbook.grid(name), sheets[name], election)
                    beside.append(workbook.grid(name))
                elif name not in sheets and not accompanies(name, workbook.grid) and not apart:
                    yield from (said := [*_not_named(workbook.grid(name), election, counted)])
                    beside += [] if any(one.code == "T879" for one in said) else [workbook.grid(name)]
    with suppress(Problems):
        yield from _by_hand(beside, election, counted)


def _by_hand(grids: Sequence[Grid], election: Election, counted: Callable[[], Sequence[AnyPile]]) -> list[Problem]:
    """Hold hand counts and covers against all parts together, as if their sheets had been read with them."""
    noted = [grid for grid in grids if any(any(noted_for_each(grid, one)) for one in election.contests)]
    covers = [grid for grid in grids if grid.sheet == COVER]
    piles = counted() if noted or covers or any(map(may_state, grids)) else ()
    typed = [Pile(election.contest(pile.contest), pile) for pile in piles if isinstance(pile, Batch)]
    problems = [*other_result(noted, piles, election)]
    for cover in covers:
        problems += [*other_cover(cover, election)] or against_cover(cover, typed, election)
    return [*problems, *other_statements(grids, piles, election, problems)]


def _not_named(grid: Grid, election: Election, counted: Callable[[], Sequence[AnyPile]]) -> Iterator[Problem]:
    parts = parts_beside(grid, election)
    if like_ballots(parts, grid.place(), grid.sheet) or looks_like_rulings(grid) or (not parts and _of_others(grid)):
        remedy = say("是这次选举的票的，也写在 tally count 后面；是裁定的，改名为“裁定”")
        yield warning("T879", grid.place(), say("这张工作表像是选票或裁定，没有写明要计，没有读入"), remedy)
    elif not parts:
        yield from headless(grid, election)
        said = unread_words(grid, (), election.contests, own=own_names(election))
        yield from said or (_notes(grid, election, counted()) if grid.rows and grid.sheet != COVER else ())
    elif not is_of_an_earlier_vote(grid, (), election):  # totals, of which the screen quotes nothing here
        yield from (*withdrawn_in_list(grid, election.contests), *noted_beside(replace(grid, shapes={})))
        undoing = grid.told(lambda text: len(text) > _A_LABEL and weight(text) == UNDOES)
        cells = np.argwhere(undoing[grid.codes]).tolist()
        yield from not_followed(grid, {(row, column): grid.text(row, column) for column, row in cells})


def _of_others(grid: Grid) -> bool:
    """Whether a sheet has ballots under 票号 and the names of people who stand in no contest here."""
    heads = grid.rows_with(NUMBER_HEADING.__eq__, HEADER_WITHIN, digits=False)[:1]
    return any(sum(map(is_likely_name, grid.row_texts(row))) > 2 and grid.codes[:, row + 1 :].any() for row in heads)


def _notes(grid: Grid, election: Election, piles: Sequence[AnyPile]) -> Iterator[Problem]:
    """Warn of what the sheet would have had against the ballots, had the whole workbook been named."""
    typed = [Pile(election.contest(pile.contest), pile) for pile in piles if isinstance(pile, Batch)]
    for one in (*notes_on(grid, typed, election, ()), *stray_names(grid, piles, election.contests)) if piles else ():
        yield replace(one, severity=Severity.WARNING) if one.severity is Severity.ERROR else one


def _outside(grid: Grid, areas: list[Area], election: Election) -> Iterator[Problem]:
    names = own_names(election)
    outside = np.ones(grid.codes.shape, dtype=bool)
    for area in areas:
        outside[area.first_column : area.last_column + 1, area.first_row : area.last_row + 1] = False
    # Whatever the layout and the signs, ballots are written with the same few texts again and again.
    marks = np.bincount(grid.codes[~outside], minlength=len(grid.texts)) > len(areas)
    marks[0] = False
    notes = grid.among([code for code in grid.used(grid.codes[outside]) if not is_routine(grid.texts[code], names)])
    beyond = ~outside.all(axis=1, keepdims=True)  # above and below; to the side stand other contests, and sums
    cells = np.argwhere(
        (outside & (notes[grid.codes] | marks[grid.codes] & beyond | _abreast(grid, outside, election))).T
    )
    if len(cells):
        found = say("写明的范围以外还有{count}行写着符号或文字，没有读入", count=len(np.unique(cells[:, 0])))
        yield warning("T879", grid.place(*cells[0].tolist()), found, say("是这次选举的票的，把范围扩大到这些格"))


def _abreast(grid: Grid, outside: Flags, election: Election) -> Flags:
    """Mark the words and signs beside a range that are of its ballots, or of more like them: under 备注, 另选他人 and
    the like before any other contest begins, and under its own candidates once more."""
    found, columns = np.zeros_like(outside), np.flatnonzero(~outside.all(axis=1))
    if not len(columns):
        return found
    head = int((~outside).any(axis=0).argmax())
    headings = grid.row_texts(head)
    own = {headings[at] for at in columns if stands(headings[at], election.contests)}
    words = grid.told(
        lambda text: not (is_commonplace(text) or (text.endswith(("录入", "复核")) and is_harmless(text)))
    ) | grid.told(("○", "×", "√").__contains__)
    for at in range(columns[-1] + 1, grid.columns):
        others = headings[at] not in own and sum(map(is_likely_name, headings[at : at + 3])) > 2
        if others or kind_of(headings[at]) == "person":
            break
        if (
            headings[at] in own
            or headings[at].startswith("另选")
            or is_likely_name(headings[at])
            or kind_of(headings[at]) in ("void", "remark")
        ):
            found[at, head + 1 :] = words[grid.codes[at, head + 1 :]]
    return found
