"""The one reader of single ballots: a table with one ballot per row, which every layout gives, becomes marks.

The reader is a chain of steps, each named for the mistake it catches. Marks are looked up once per distinct text.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

import numpy as np
import numpy.typing as npt

from tally.ballots.ballot_columns import BALLOT_COLUMNS
from tally.ballots.ballot_numbers import check_numbers
from tally.ballots.ballot_rows import ballot_rows, empty_rows, unmarked_rows, without_number
from tally.ballots.doubtful_signs import doubtful_signs
from tally.ballots.foreign_signs import cells_of, foreign_beside_names, foreign_signs, often
from tally.ballots.heading_words import SIGN, WRITE_IN
from tally.ballots.headings import Headings, read_headings
from tally.ballots.headings_astray import ballots_above
from tally.ballots.heaps.equal_ballots import row_of_each_ballot, with_equal_ballots
from tally.ballots.heaps.heaps_in_words import several_in_one
from tally.ballots.heaps.repeated_signs import repeated_signs
from tally.ballots.remarks import Pile
from tally.ballots.seen_otherwise import seen_otherwise
from tally.ballots.singled_out import columns_put_out, greyed_reasons
from tally.ballots.sums_beside import sums_that_differ
from tally.ballots.suspicion import struck_beside, suspicious
from tally.ballots.team_column import teams_of
from tally.ballots.total_rows import unlabelled_sums
from tally.ballots.traces.filled_down import MOST, told_of_filling
from tally.ballots.traces.number_order import put_back, said_by_number
from tally.ballots.traces.skipped_cells import behind_two_signs, skipped_cells
from tally.ballots.traces.untouched_rows import approving_unticked, untouched_rows, without_idle_signs, without_nobodies
from tally.ballots.traces.untyped_column import told_of_untyped
from tally.ballots.unread_marks import unread_marks
from tally.ballots.unsigned_names import unprovided
from tally.ballots.written_cells import against_remarks, filled, read_void, read_write_ins, unread_cells
from tally.domain.ballot import Batch
from tally.domain.election import Contest, Method
from tally.domain.frozen import frozen
from tally.domain.legend import Mark, is_folded, read_mark
from tally.domain.problem import Problem, Severity, errors_among
from tally.sheets.grid import FEW_ROWS, Grid, Rows

_UNREAD = 255


@frozen
class Sheet:
    """A sheet read: the pile of ballots, None when it was refused, and everything to be said about it.

    Of a stretch the last `unmarked` ballots may be some that nobody typed, unless marked ones follow; `tail` says so.
    """

    batch: Batch | None
    problems: tuple[Problem, ...]
    unmarked: int = 0
    tail: tuple[Problem, ...] = ()


def read_matrix(
    grid: Grid,
    contest: Contest,
    method: Method,
    name: str,
    *,
    doubles: bool = False,
    stretch: bool = False,
    entire: bool = False,
    finished: bool = False,
    guessed: bool = False,
) -> Sheet:
    """Read one contest's ballots from a sheet; `name` is how the pile is called in the record.

    With `doubles` a 票号 twice is no problem yet, nor a 备注 against the marks: an entry that is compared with another
    one may hold them. A `stretch` is a part of a file in columns: each of its rows is there because somebody wrote it,
    its 票号 are compared with those of the whole file, and more may follow. Traces of slips are looked for in it only
    where it is the `entire` file. In a `finished` entry the last rows may be blank ballots like any others. Of a
    `guessed` contest nobody knows the seats, so no verdict is compared.

    Problems: T330–T335 (headings), T330 ballots above them, T858 other headings below them,
    T336 an empty row, T337 a row without 票号, T338 an unmarked last row, T339 a cell nothing reads,
    T340 a void reason nothing reads, T341 a sign without a name,
    T342 a sign for a name, T343 a 票号 that is no number of a ballot, T344 a 票号 twice, T345 an error value,
    T346 a formula without a stored value, T347 merged cells, T348 hidden rows or columns, T316 totals without a label,
    T318 (said) totals and remarks left out, T338 and T340 a 备注 or a 复核 against the marks,
    T349 names although the ballot has no write-in positions, T112 and T682 names without a sign,
    T681, T510, T855 and T875 (warnings) a sign on many ballots that hardly anybody draws,
    T684 (a warning) numbered rows without a mark between ballots, T882 (a warning) colours of some ballots or columns,
    T883 (a warning) marks that seem to be filled down, T876 (a warning) a column that seems not to be typed,
    T325 (said), T385 and T680 rows that stand for several ballots, T857 (a warning) sums beside them that are others.
    """
    headings, problems = read_headings(grid, contest)
    if headings is None:
        return Sheet(None, tuple(problems))
    grid, nobodies = without_nobodies(grid, headings, method.legend)
    grid, people = without_idle_signs(grid, headings, method.legend), headings.candidates
    blank = grid.blank()
    rows, remarks = ballot_rows(grid, headings, blank, stretch=stretch)
    problems += nobodies + remarks
    alone = not len(rows) and headings.number is not None  # then ballots may be above in whatever signs
    reads = bool if alone else lambda text: is_mark(text, method)
    problems += ballots_above(grid, headings.row, headings.number, people, reads)
    problems += suspicious(grid, rows, set(headings.read), headings.row)
    if not any(problem.code == "T882" for problem in problems):
        problems += greyed_reasons(grid, rows, headings)
    problems += struck_beside(grid, rows, headings)
    problems += columns_put_out(grid, headings, rows, contest)
    problems += empty_rows(grid, headings, blank, rows)
    rows = rows[filled(grid, headings.read, rows, blank)]
    problems += without_number(grid, headings, blank, rows)
    unmarked = blank | approving_unticked(grid, method.legend)
    found, tail = unmarked_rows(grid, headings, unmarked, rows, method, contest.seats)
    problems += found if stretch or finished else found + tail
    problems += [] if stretch else untouched_rows(grid, headings, rows, method.legend)
    problems += unlabelled_sums(grid, rows, headings.number, headings.candidates)
    if headings.number is not None:
        told = {problem.place for problem in found if problem.code == "T343"}
        checked = check_numbers(grid, headings.number, rows, of_heaps="times" in headings.of_ballot)
        numbered = (problem for problem in checked if problem.place not in told)
        problems += [problem for problem in numbered if not ((doubles or stretch) and problem.code == "T344")]
    marks, folded, unread = _marks(grid, headings, rows, method, contest.seats)
    void, unexplained = read_void(grid, headings, rows)
    write_ins, misread = read_write_ins(grid, headings, rows, blank, contest, method)
    problems += unread + unread_cells(grid, headings, rows) + unexplained + misread
    numbers = _ballot_numbers(grid, headings, rows)
    problems += several_in_one(grid, headings, rows, numbers or ())
    belied = against_remarks(grid, headings, rows, marks, method.legend)
    # The other entry may put a row right; but remarks are not compared, and settling drops this one.
    problems += (replace(one, severity=Severity.WARNING) for one in belied if one.code == "T338") if doubles else belied
    if errors_among(problems):
        # Of a pile that can be read this is asked after the rulings.
        bare = () if any(one.code == "T682" for one in misread) else unprovided(write_ins, marks, void, contest, method)
        return Sheet(None, (*problems, *bare))
    batch = Batch(
        contest=contest.id,
        name=name,
        marks=marks,
        void=void,
        write_ins=write_ins,
        numbers=numbers,
        rows=rows,
        folded=folded,
        columns=columns_of(headings, contest),
        origin=grid.origin,
    )
    entire = entire or not stretch
    if entire:
        problems += _in_a_row(grid, headings, contest, batch, found) or said_by_number(
            _in_a_row(grid, headings, contest, put_back(batch), found)
        )
    remarked = headings.remark is not None and 2 * np.count_nonzero(grid.codes[headings.remark, rows]) > len(rows)
    if (headings.checks or remarked) and not guessed:
        from tally.ballots.checked_columns import against_checks

        problems += against_checks(grid, headings, rows, Pile(contest, batch))
    batch, weighed = with_equal_ballots(grid, headings, rows, batch, contest)
    problems += weighed
    if errors_among(problems):
        return Sheet(None, tuple(problems))
    problems += sums_that_differ(grid, headings, batch, contest.seats) if entire else []
    if entire and (skipped := skipped_cells(grid, people, batch, method.legend)):
        batch = replace(batch, skipped=skipped)
    if entire and (moved_up := behind_two_signs(grid, people, batch)):
        batch = replace(batch, moved_up=moved_up)
    if entire and (teams := teams_of(grid, headings.row, batch)):
        batch = replace(batch, teams=teams)
    if not (stretch and tail):
        return Sheet(batch, tuple(problems))
    firsts = batch.first_of_rows()
    return Sheet(batch, tuple(problems), batch.ballots - firsts[len(firsts) - len(tail)], tuple(tail))


def _in_a_row(
    grid: Grid, headings: Headings, contest: Contest, batch: Batch | None, said: Sequence[Problem]
) -> list[Problem]:
    """Warn of cells one below the other that seem not to be typed, or filled down; not of rows of which it was `said`
    that nobody typed them."""
    if batch is None or batch.rows is None:
        return []
    lines = batch.rows[: MOST + 1].tolist()
    untyped = told_of_untyped(grid, headings.candidates, lines, batch.marks, contest)
    return untyped or told_of_filling(
        grid, headings, lines, batch.marks, but_empty=any(one.code == "T684" for one in said)
    )


def is_mark(text: str, method: Method) -> bool:
    """Tell whether a text is some mark."""
    return read_mark(text, method.legend, method.foreign_marks) is not None


def columns_of(headings: Headings, contest: Contest) -> dict[str, int]:
    """Return where everything stands: candidates by key, the other columns by heading."""
    columns = {candidate.key: at for candidate, at in zip(contest.candidates, headings.candidates, strict=True)}
    columns |= {f"{WRITE_IN}{position}": at for position, at in headings.names.items()}
    columns |= {f"{WRITE_IN}{position}{SIGN}": at for position, at in headings.signs.items()}
    return columns | {BALLOT_COLUMNS[kind].heading: at for kind, at in headings.of_ballot.items()}


def _ballot_numbers(grid: Grid, headings: Headings, rows: Rows) -> tuple[str, ...] | None:
    if headings.number is None:
        return None
    texts = grid.texts
    return tuple(map(str.strip, map(texts.__getitem__, grid.codes[headings.number, rows].tolist())))


def _marks(
    grid: Grid, headings: Headings, rows: Rows, method: Method, seats: int
) -> tuple[npt.NDArray[np.uint8], int, list[Problem]]:
    meaning = np.full(len(grid.texts), _UNREAD, dtype=np.uint8)
    look_alike = np.zeros(len(grid.texts), dtype=bool)
    lines = slice(rows[0], rows[-1] + 1) if len(rows) and rows[-1] - rows[0] + 1 == len(rows) else rows
    few = len(rows) <= FEW_ROWS  # then all columns at once; of a long sheet no copy is made
    columns = [grid.codes[column, lines] for column in headings.candidates]
    columns = [np.array(columns)] if few and columns else columns
    used = grid.used(*columns)
    for code in used:
        text = grid.texts[code].strip()
        mark = read_mark(text, method.legend, method.foreign_marks)
        if mark is not None:
            meaning[code] = mark
            look_alike[code] = is_folded(grid.texts[code] if text else "", method.legend)
    marks = np.empty((len(headings.candidates), len(rows)), dtype=np.uint8)
    for index, codes in enumerate(columns):
        np.take(meaning, codes, out=marks if few else marks[index])
    folded = sum(int(np.count_nonzero(look_alike[codes])) for codes in columns) if look_alike.any() else 0
    if not any(meaning[code] == _UNREAD for code in used):
        ballots = row_of_each_ballot(grid, headings, rows)
        asked = foreign_signs(grid, rows, headings.candidates, marks, method.legend, ballots)
        asked = asked or foreign_beside_names(grid, rows, [*headings.signs.values()], method)
        asked += seen_otherwise(grid, rows, headings.candidates, used, method)
        asked += repeated_signs(grid, ballots, headings.candidates, used)
        return marks, folded, asked + doubtful_signs(grid, ballots, headings.candidates, used, method, seats)
    opposed, approved = (mark in meaning[used] for mark in (Mark.OPPOSE, Mark.APPROVE))
    odd = marks == _UNREAD
    if not approved and often(odd.any(axis=0)) and often((marks == Mark.FOREIGN).any(axis=0)):
        odd |= marks == Mark.FOREIGN  # √ and 0 are one typist's signs, and one line settles both
    empty = any(not grid.texts[code].strip() for code in used)
    unread = [(*cell, grid.text(*cell)) for cell in cells_of(odd, rows, headings.candidates)]
    said = unread_marks(grid, unread, method.legend, with_empty=empty, with_opposing=opposed, with_approving=approved)
    return marks, folded, said
