"""Which rows of a table are ballots (选票的行), and which of them are empty, have no 票号 or were never typed."""

from __future__ import annotations

from collections.abc import Sequence

import numpy as np

from tally.ballots.about_candidates import is_about
from tally.ballots.ballot_columns import BALLOT_COLUMNS, times_of
from tally.ballots.ballot_numbers import in_short, number_key, unlike_numbers
from tally.ballots.foot import above_strange_foot, without_foot
from tally.ballots.headings import Headings
from tally.ballots.next_table import above_next_table
from tally.ballots.remarks import says_blank
from tally.ballots.suspicion import LISTED_AT_MOST, each
from tally.ballots.written_cells import Flags, filled
from tally.domain.election import Method
from tally.domain.legend import DITTO, WORDS, Mark, fold
from tally.domain.message import say
from tally.domain.problem import Problem, error, info, warning
from tally.sheets.grid import Grid, Rows

UNTYPED = say("末尾的这张票一个符号也没有，可能还没有录入")


def ballot_rows(grid: Grid, headings: Headings, blank: Flags, *, stretch: bool) -> tuple[Rows, list[Problem]]:
    """Return the rows below the headings up to the last one that holds anything, without totals and remarks (T318)."""
    if stretch:
        texts = {*headings.candidates, *headings.names.values()} - grid.coded  # codes do not tell a total from a mark
        return without_foot(grid, np.arange(headings.row + 1, grid.rows, dtype=np.int64), headings.number, texts)
    rows = np.arange(headings.row + 1, grid.rows, dtype=np.int64)
    ends = np.flatnonzero(filled(grid, headings.read, rows, blank))
    last = int(rows[ends[-1]]) if len(ends) else headings.row
    last = max(last, max((row for row, column in grid.flaws if column in headings.read), default=0))
    rows = np.arange(_below_headings(grid, headings), last + 1, dtype=np.int64)
    rows, said = without_foot(grid, rows, headings.number, (*headings.candidates, *headings.names.values()))
    if (heap := _blank_heap(grid, headings, rows)) is not None:
        rows, said = np.append(rows, heap), [one for one in said if one.place != grid.place(heap)]
    while len(rows) and is_about(grid, int(rows[0]), headings.candidates):
        said.append(info("T318", grid.place(int(rows[0])), say("这一行是候选人的情况，没有当作选票")))
        rows = rows[1:]
    rows, another = above_next_table(grid, headings, rows)
    rows, strange = above_strange_foot(grid, rows, headings.number, headings.candidates)
    said += another + strange
    flawed = [row for row, column in grid.flaws if column in headings.read]
    held = filled(grid, headings.read, rows, blank)
    if flawed:
        held |= np.isin(rows, flawed)
    return rows[: np.flatnonzero(held)[-1] + 1] if held.any() else rows[:0], said


def _blank_heap(grid: Grid, headings: Headings, rows: Rows) -> int | None:
    """Return the row right below the ballots if it has 空白票 under 备注 and a number under 张数, as blank ballots are
    typed. It reads like a figure of the count, and is one where others were typed above it."""
    remark, times = headings.remark, headings.of_ballot.get("times")
    if remark is None or times is None or headings.number is not None or not len(rows):
        return None
    row, blank = int(rows[-1]) + 1, grid.told(says_blank)[grid.codes[remark]]
    heap = row < grid.rows and blank[row] and not blank[rows].any() and (times_of(grid.text(row, times)) or 0) > 0
    return row if heap else None


def _below_headings(grid: Grid, headings: Headings) -> int:
    """Return the first row below the headings; their own cells may reach down over empty ones."""
    down = {area.last_row for area in grid.merged if area.first_row <= headings.row <= area.last_row}
    last = max(down, default=headings.row)
    over = range(headings.row + 1, last + 1)
    return last + 1 if not any(cell.strip() for row in over for cell in grid.row_texts(row)) else headings.row + 1


def empty_rows(grid: Grid, headings: Headings, blank: Flags, rows: Rows) -> list[Problem]:
    """Refuse empty rows, but for those that a team left free to begin in the row of its first 票号."""
    held = filled(grid, headings.read, rows, blank)
    first = int(held.argmax()) if held.any() and headings.number is not None else 0
    free = first if first and number_key(grid.text(int(rows[first]), headings.number or 0)) == first + 1 else 0
    empty = rows[free:][~held[free:]]
    return each(empty.tolist(), lambda row: empty_row(grid, row))


def empty_row(grid: Grid, row: int) -> Problem:
    """Return the problem of an empty row between ballots (T336)."""
    return error(
        "T336",
        grid.place(row),
        say("选票中间有一个空行"),
        say("若是漏录的选票，补录；若是空白票，备注写“空白票”；否则删去这一行"),
    )


def without_number(grid: Grid, headings: Headings, blank: Flags, rows: Rows) -> list[Problem]:
    """Refuse rows that have contents and no 票号, in a table that has such a column (T337)."""
    if headings.number is None:
        return []
    unnumbered = rows[blank[grid.codes[headings.number, rows]]]
    return each(
        unnumbered.tolist(),
        lambda row: error(
            "T337",
            grid.place(row, headings.number),
            say("这一行有内容而没有票号"),
            say("补上点票时编的票号；不是选票的内容请移到别处"),
        ),
    )


def unmarked_rows(
    grid: Grid, headings: Headings, blank: Flags, rows: Rows, method: Method, seats: int
) -> tuple[list[Problem], list[Problem]]:
    """Refuse rows between ballots that may be none, say which numbered rows there count as blank ballots (T684), and
    apart from these refuse rows after the last ballot that nobody may have typed."""
    columns = (*headings.candidates, *headings.names.values(), *headings.signs.values())
    seen = (at for kind, at in headings.of_ballot.items() if BALLOT_COLUMNS[kind].on_the_paper)
    marked = filled(grid, (*columns, *seen), rows, blank)
    all_approved = method.legend.empty is Mark.APPROVE  # where nothing is drawn
    instead = np.zeros(len(rows), dtype=bool)
    if headings.remark is not None:
        remarks = grid.codes[headings.remark, rows]
        blank_said = grid.told(says_blank)[remarks]
        spoken = grid.told(_is_no_approval)[remarks] if all_approved else ~blank[remarks] & ~blank_said
        instead = ~marked & spoken
        if grid.formula_cells:  # one that calls every empty row blank has seen no ballot
            blank_said &= np.array([grid.cell_of(row, headings.remark) not in grid.formula_cells for row in rows], bool)
        marked |= instead | blank_said
    last = np.flatnonzero(marked)
    end = int(last[-1]) + 1 if len(last) else 0
    column = headings.number if headings.number is not None else headings.read[0]
    problems = each(rows[instead].tolist(), lambda row: _said_instead(grid, row, headings.remark or 0))
    tail = each(rows[end:].tolist(), lambda row: untyped_ballot(grid, row, column))
    between = rows[:end][~marked[:end]]
    if headings.number is None:
        return problems + each(between.tolist(), lambda row: _unmarked_heap(grid, headings, row)), tail
    silent = marked & _abstains_in_codes(grid, headings, rows)
    others = marked & ~silent if (marked & ~silent).any() else marked
    strange = unlike_numbers(grid, column, [*between.tolist(), *rows[silent].tolist()], rows[others].tolist())
    if not strange and not (all_approved and len(headings.candidates) <= seats):
        problems += blank_between(grid, column, between.tolist(), all_approved=all_approved)
    return problems + strange, tail


def _unmarked_heap(grid: Grid, headings: Headings, row: int) -> Problem:
    """Return the problem of a row without marks between ballots (T336). With a 张数 nobody would call it empty."""
    column = headings.of_ballot.get("times")
    if column is None or not (times := times_of(grid.text(row, column))):
        return empty_row(grid, row)
    found = say("这一行写着{count}张，却没有符号", count=times)
    remedy = say("漏录了符号的，对照这一摞票补录；是空白票的，备注写“空白票”；没有这一摞的，删去这一行")
    return error("T336", grid.place(row), found, remedy)


def _is_no_approval(remark: str) -> bool:
    """Whether a remark beside empty cells that would approve says 同上, or that the ballot abstains."""
    return fold(remark) in DITTO or (says_blank(remark) and "弃权" in remark)


def _abstains_in_codes(grid: Grid, headings: Headings, rows: Rows) -> Flags:
    """Mark the ballots whose marks are all the code of an abstention, which also stands where nothing was typed."""
    if not headings.candidates or not grid.coded.issuperset(headings.candidates):  # a free recommendation prints none
        return np.zeros(len(rows), dtype=bool)
    abstains = grid.told(lambda text: WORDS.get(text) is Mark.ABSTAIN)
    return np.asarray(abstains[grid.codes[np.array(headings.candidates)[:, np.newaxis], rows]].all(axis=0))


def blank_between(grid: Grid, column: int, rows: Sequence[int], *, all_approved: bool = False) -> list[Problem]:
    """Say which rows between ballots have a 票号 and nothing else (T684, a warning): they count as blank ballots, or
    where an empty cell approves as ballots with too many choices. T516 (a remark) has all their numbers."""
    if not rows:
        return []
    typed = [grid.text(row, column).strip() for row in rows]
    numbers, every = in_short(typed), in_short(typed, LISTED_AT_MOST)
    found = say("有{count}行只有票号，没有录入任何符号，按空白票计：票号{numbers}", count=len(rows), numbers=numbers)
    if all_approved:
        found = say(
            "有{count}行只有票号，没有录入任何符号，按全部赞成计，选得过多：票号{numbers}",
            count=len(rows),
            numbers=numbers,
        )
    remedy = say("对照选票：漏录的补录；确是空白票的，备注写“空白票”")
    said = warning("T684", grid.place(rows[0], column), found, remedy)
    return [said] if every == numbers else [said, info("T516", said.place, say("全部票号：{numbers}", numbers=every))]


def _said_instead(grid: Grid, row: int, column: int) -> Problem:
    return error(
        "T338",
        grid.place(row, column),
        say("备注写着“{text}”，这一行却没有符号", text=grid.text(row, column).strip()),
        say("照选票录入这一行的符号；空白票只写“空白票”；几张同样的票录在一行的，用“张数”一列"),
    )


def untyped_ballot(grid: Grid, row: int, column: int) -> Problem:
    """Return the problem of an unmarked ballot after the last marked one (T338)."""
    return error(
        "T338",
        grid.place(row, column),
        UNTYPED,
        say("对照选票补录；确是空白票的，备注写“空白票”；整行没有录入、也没有这张票的，删去这一行"),
    )
