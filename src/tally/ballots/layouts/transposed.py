"""Layout *transposed* (一张票占一列): candidates in rows, ballots in columns. It is turned, and read as a matrix."""

from __future__ import annotations

import re
from collections.abc import Container, Iterator, Sequence
from itertools import islice

import numpy as np

from tally.ballots.about_candidates import PERSONAL
from tally.ballots.ballot_columns import SURE_TIMES
from tally.ballots.ballot_numbers import number_key
from tally.ballots.heading_words import COUNTING, folded
from tally.ballots.headings import is_write_in, not_used
from tally.ballots.layouts.arranging import cut, turned
from tally.ballots.layouts.layout import (
    WITHIN,
    Part,
    Setting,
    hits,
    keys_of,
    kind_of,
)
from tally.ballots.layouts.table import DOWN, best_line
from tally.ballots.layouts.three_headings import ANSWERS
from tally.ballots.remark_rows import is_labelled, is_note
from tally.ballots.suspicion import each
from tally.ballots.unfollowed.unread_words import not_followed
from tally.domain.election import Contest
from tally.domain.legend import fold, read_mark
from tally.domain.message import say
from tally.domain.problem import Problem, error, info, warning
from tally.domain.regex import regex
from tally.names.brackets import describes
from tally.names.titles import is_likely_name
from tally.sheets.grid import Grid, Texts

_NUMBER = regex(r"(第|选?票)?0?\d{1,3}[张号]?票?")  # of a ballot, over its column
_TIERS = 4  # rows over the candidates
_CORNER = frozenset({"number", "person"})
_TYPED_INSTEAD = frozenset((*"01vVyYnN是否☑☐☒■□✅❌", "true", "false", "TRUE", "FALSE"))  # refused for its signs, then


def transposed(grid: Grid, contests: Sequence[Contest], setting: Setting) -> list[Part]:
    """Find the column that names a contest's candidates, one ballot after another to its right.

    Problems: T330 ballots to its left, or in further blocks below.
    """
    sideways = turned(cut(grid, 0, grid.rows, range(min(grid.columns, WITHIN))))
    found = best_line(sideways, contests)
    if found is None:
        return []
    contest, people = found
    keys = {key: 0 for contest in contests for key in keys_of(contest)}
    column = [grid.text(row, people) for row in range(grid.rows)]
    first = next(row for row, text in enumerate(column) if hits([text], keys))
    heading = _row_of_numbers(grid, first, people)
    end = _end(grid, people, first)
    beside = [] if heading == first else _about_people(grid, heading, people, range(first, end), setting)
    columns = [column for column in range(people, grid.columns) if column not in beside]
    numbered = heading < first and sum(bool(_NUMBER.fullmatch(grid.text(heading, at))) for at in columns[1:]) > 2
    coded = numbered and _holds_marks(cut(grid, first, end, columns[1:]), setting, _TYPED_INSTEAD)
    if not coded and not _holds_marks(cut(grid, 0, grid.rows, columns[1:]), setting):
        return []
    again = (row for row in range(first + 1, end) if column[row] == column[first] and heading < first)
    if second := next((row - 1 for row in again if column[row - 1] == column[heading]), 0):
        said = say("一人一行的表分成了上下几段")
        remedy = say(
            "每段连姓名一起放一张工作表；各段姓名的先后完全相同的，也可以把下面的剪切到第一段的右边（不带姓名一列）"
        )
        return [Part(contest, "transposed", problems=(error("T330", grid.place(second), said, remedy),))]
    sized = heading == first > 0 and folded(column[first - 1]) in SURE_TIMES  # heaps of equal ballots need no numbers
    listed = cut(grid, heading - sized, end, columns)
    part = Part(contest, "transposed", turned(_cornered(listed) if heading < first else listed))
    part = part.saying(*(not_used(grid, heading, column) for column in beside))
    part = part.saying(*_said_of_people(grid, heading, people, range(first, end), (*range(people), *beside)))
    part = part.saying(*_votes_written_in(grid, people, range(first, end), columns[1:]))
    part = part.saying(*_left_of(grid, contest, people, range(first, end), setting))
    above = [*_on_the_paper_above(grid, heading, people)]
    part = part.saying(*(above or _sizes_above(grid, heading - sized, columns[1:], end - first)))
    if end < grid.rows:
        part = part.saying(info("T318", grid.place(end), say("从第{row}行起是表下的说明，没有读入", row=end + 1)))
    return [part]


def _said_of_people(grid: Grid, heading: int, people: int, rows: range, columns: Sequence[int]) -> list[Problem]:
    """Warn of what 备注 or 职务 beside the names says other than who they are (T885)."""
    cells = {
        grid.cell_of(row, at): f"{grid.text(row, people)}：{text}"
        for at in columns
        if folded(grid.text(heading, at)) in (*PERSONAL, "备注")
        for row in rows
        if len(text := grid.text(row, at).strip()) > 1 and not describes(text)
    }
    return not_followed(grid, cells)


def _votes_written_in(grid: Grid, people: int, rows: range, ballots: Sequence[int]) -> Iterator[Problem]:
    """Refuse 另选他人 | 钱夏至 | 25 (T331): that is a sum, and would be read as two names on the first two ballots."""
    for row in (row for row in rows[:DOWN] if is_write_in(grid.text(row, people))):
        name, votes = [*(grid.text(row, at).strip() for at in ballots[:2]), "", ""][:2]
        if is_likely_name(name) and re.fullmatch(r"[1-9]\d*票?", votes):
            found = say("这一行像是另选他人的得票合计，看不出写在哪几张票上")
            yield error("T331", grid.place(row), found, say("把姓名填在写了他的每张票那一列，删去票数"))


def _on_the_paper_above(grid: Grid, heading: int, people: int) -> Iterator[Problem]:
    """Refuse names written in, and void reasons, above the row at which reading begins (T331). A row that begins
    with 整票无效 is a note like others, and is warned of as one (T885)."""
    for row in range(min(heading, WITHIN)):
        *before, label = grid.row_texts(row)[: people + 1]
        filled = any(not text.isdecimal() for text in grid.row_texts(row)[people + 1 :] if text)
        if filled and (is_write_in(label) or (kind_of(label) == "void" and any(before))):
            found = say("“{heading}”一行在票号的上面，读不到", heading=label.strip())
            yield error("T331", grid.place(row), found, say("把这一行移到这种选票最后一名候选人的下面"))


def _sizes_above(grid: Grid, heading: int, ballots: Sequence[int], people: int) -> Iterator[Problem]:
    """Warn of a row of figures over the ballots that neither numbers them nor counts their marks (T857), and of one
    that ticks some, maybe as void (T885)."""
    for row in range(min(heading, WITHIN)):
        label, *ticks = [*filter(None, grid.row_texts(row))] or [""]
        if fold(label) in ("×", "√", "○") or (
            re.search("无效|废", label)
            and (ticks[1:] or "√" in ticks)
            and len({*ticks} - {*"0无否"}) == 1
            and len({*ticks}) < 3
        ):
            found = say("“{text}”这一行在票号的上面，没有读入", text=label[:20])
            yield warning("T885", grid.place(row), found, say("移到候选人的下面，写“整票无效”，各格填原因"))
        figures = [int(text) for at in ballots if (text := grid.text(row, at).strip()).isdecimal() and len(text) < 10]
        if 2 * len(figures) > len(ballots) and max(figures) > people and np.diff(figures).min(initial=0) < 0:
            found = say("这一行的数没有读入，下面每一列只计作一张票")
            yield warning("T857", grid.place(row), found, say("是同样的票的张数的，把这一行移到票号下面，写“张数”"))


def _about_people(grid: Grid, heading: int, people: int, rows: range, setting: Setting) -> list[int]:
    """Return the columns right of the candidates that say something of them, without marks, or add up their votes."""
    found = []
    legend, foreign = setting.method.legend, setting.method.foreign_marks
    for column in range(people + 1, grid.columns):
        text = grid.text(heading, column)
        cells = [cell for row in rows if (cell := grid.text(row, column).strip())]
        headed = folded(text) in (*PERSONAL, "备注")
        personal = headed and all(read_mark(cell, legend, foreign) is None for cell in cells)
        if personal or (kind_of(text) in ANSWERS and all(map(str.isdecimal, cells))):
            found.append(column)
    return found


def _holds_marks(grid: Grid, setting: Setting, others: Container[str] = ()) -> bool:
    """Tell whether marks stand to the right of the candidates; a list of candidates has other things there."""
    method = setting.method
    counts: list[int] = np.bincount(grid.codes.ravel()).tolist()
    filled = [(code, count) for code, count in enumerate(counts) if count and grid.texts[code].strip()]
    marks = sum(
        count
        for code, count in filled
        if grid.texts[code] in others or read_mark(grid.texts[code], method.legend, method.foreign_marks) is not None
    )
    return 2 * marks >= sum(count for _, count in filled) > 0


def _left_of(grid: Grid, contest: Contest, people: int, lines: range, setting: Setting) -> list[Problem]:
    """Refuse ballots to the left of the candidates (T330), which only a column of their numbers may be."""
    method, keys = setting.method, keys_of(contest)
    rows = [row for row in lines if hits([grid.text(row, people)], keys)]
    found = []
    for column in range(people):
        texts = [text for row in rows if (text := grid.text(row, column).strip())]
        running = texts == [str(number) for number in range(1, len(texts) + 1)]
        if (
            texts
            and not running
            and all(read_mark(text, method.legend, method.foreign_marks) is not None for text in texts)
        ):
            found.append(column)
    return each(
        found,
        lambda column: error(
            "T330",
            grid.place(lines[0], column),
            say("这一列像是选票，却在候选人姓名的左边"),
            say("把候选人姓名移到第一列，选票都在它的右边"),
        ),
    )


def _row_of_numbers(grid: Grid, first: int, people: int) -> int:
    """Return the row that numbers the ballots, `first` (that of the first candidate) where there is none. It is the
    nearest that may, unless one above is called 票号 or 序号 and has other numbers: rulings go by those."""
    rows = [*islice((row for row in range(first - 1, -1, -1) if _numbers_a_row(grid, row, people)), _TIERS)]
    if not rows:
        return first
    nearest, cells = rows[0], grid.codes[people + 1 :]
    full = [row for row in rows if 2 * np.count_nonzero(cells[:, row]) > np.count_nonzero(cells[:, nearest])]
    called = [row for row in full if kind_of(grid.text(row, people)) == "number"]
    label = grid.text(nearest, people)
    if label.strip() and not kind_of(label):  # no corner of a table: 已选, 组别
        called += (row for row in full if folded(grid.text(row, people)) in COUNTING)
    pairs = zip(*(grid.row_texts(row)[people + 1 :] for row in ([*called, nearest][0], nearest)), strict=True)
    return called[0] if any(own and number_key(own) != number_key(other) for own, other in pairs) else nearest


def _numbers_a_row(grid: Grid, row: int, people: int) -> bool:
    """Tell whether a row above the candidates numbers the ballots: filled to the right, a known word at its head."""
    filled = [text for text in grid.row_texts(row)[people + 1 :] if text.strip()]
    return bool(filled) and kind_of(grid.text(row, people)) in (*_CORNER, "")


def _end(grid: Grid, people: int, first: int) -> int:
    """Return the row from which on only remarks under the table stand."""
    end = grid.rows
    while end > first + 1:
        filled = [column for column, text in enumerate(grid.row_texts(end - 1)) if text.strip()]
        of_ballots = len(filled) > 1 and kind_of(grid.text(end - 1, people))  # a row 备注
        texts = [grid.text(end - 1, column) for column in filled]
        if of_ballots or not (all(map(is_note, texts)) or (len(texts) == 2 and is_labelled(*texts))):
            break
        end -= 1
    return end


def _cornered(grid: Grid) -> Grid:
    """Return the sheet with 票号 in its corner, whatever was written there (候选人, 姓名, a slash or nothing)."""
    from dataclasses import replace

    codes = grid.codes.copy()
    texts = grid.texts if "票号" in grid.texts else Texts((*grid.texts, "票号"))
    codes[0, 0] = texts.index("票号")
    return replace(grid, codes=codes, texts=texts)
