"""Slips in single rows: a cell without a value, cells merged, a row typed one column off, a stray word."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

import numpy as np

from tally.domain.frozen import frozen
from tally.domain.message import say
from tally.domain.problem import Problem
from tally.sheets.annotations import is_remark
from tally.sheets.grid import Grid
from tally.sheets.table import addressed

_FEW = 8  # columns
_STROKES = "/\\-—－"
LOST = ("T345", "T346")
_UNREAD = ("T343", "T339", "T367")
_MERGED, _EMPTY_ROW, _UNNUMBERED, _UNHEADED = "T347", "T336", "T337", "T334"
_OF_EMPTY_CELLS = (_EMPTY_ROW, "T338", "T364", "T374", "T684")


@frozen
class _Placed:
    """A problem, its index among the sheet's, and its column unless it is of a whole row."""

    problem: Problem
    index: int
    column: int | None


_Rows = Mapping[int, Sequence[_Placed]]
_Changes = Iterator[tuple[int, Problem]]


def traced_in_rows(sheet: Grid, problems: Sequence[Problem]) -> list[Problem]:
    """Return the problems with those marked that follow from another in their row. One explanation holds for a row."""
    rows: dict[int, list[_Placed]] = defaultdict(list)
    for index, problem in enumerate(problems):
        if cell := addressed(problem.place):
            rows[cell[0]].append(_Placed(problem, index, cell[1]))
    changed = dict(_below_merged(sheet, rows)) | dict(_no_numbers(sheet, rows))
    alone = sum(bool(_of(own, *_UNREAD)) for own in rows.values()) == 1
    strange = [one.column or 0 for own in rows.values() for one in _of(own, "T331")][:_FEW]
    for row, own in rows.items():
        if any(sheet.text(row, column).strip() for column in strange):  # 废票 says why it has no marks
            changed |= _following(_of(own, _EMPTY_ROW))
        if _of(own, _EMPTY_ROW) and row < sheet.rows and not sheet.codes[:, row].any():
            changed |= _following(_of(own, _UNNUMBERED))  # a list of no names was spread as abstentions
        changed |= dict(_lost(own)) or dict(_moved_right(sheet, row, own)) or dict(_stray(sheet, row, rows))
        changed |= dict(_sum_of_heaps(sheet, row, own))
        changed |= dict(_closing(sheet, row, own, alone=alone)) or dict(_of_figures(sheet, row, own))
    return [changed.get(index, problem) for index, problem in enumerate(problems)]


def _of(placed: Iterable[_Placed], *codes: str) -> list[_Placed]:
    return [one for one in placed if one.problem.code in codes]


def _following(placed: Iterable[_Placed]) -> _Changes:
    return ((one.index, replace(one.problem, follows=True)) for one in placed)


def _no_numbers(sheet: Grid, rows: _Rows) -> _Changes:
    """3张 is no 票号, and so none that stands twice; nor is that of a row which was struck out and typed again."""
    struck = {row for row, own in rows.items() for one in _of(own, "T801") if one.column is None}
    for row, own in rows.items() if struck else ():
        twice = ((one, int(str(one.problem.found.values.get("row", 0))) - 1) for one in _of(own, "T344"))
        yield from _following(one for one, first in twice if struck & {row, first})
    heaps = {sheet.text(row, one.column or 0) for row, own in rows.items() for one in _of(own, "T385")}
    for row, own in rows.items():
        yield from _following(one for one in _of(own, "T344") if sheet.text(row, one.column or 0) in heaps)


def _lost(row: Sequence[_Placed]) -> _Changes:
    """An error value, or a formula without a result, is an empty cell to every other step."""
    if columns := {one.column for one in _of(row, *LOST)}:
        yield from _following(one for one in row if one.column in columns and one.problem.code not in LOST)
        yield from _following(_of(row, *_OF_EMPTY_CELLS))


def _below_merged(sheet: Grid, rows: _Rows) -> _Changes:
    """So are all merged cells but the first; and a word merged over a row is mended together with the merging."""
    refused = {(row, one.column): one for row, own in rows.items() for one in _of(own, _MERGED)}
    unread = {(row, one.column): one for row, own in rows.items() for one in _of(own, *_UNREAD)}
    covered: set[int] = set()
    for area in sheet.merged:
        if merged := refused.get(first := (area.first_row, area.first_column)):
            covered.update(range(area.first_row + 1, area.last_row + 1))
            if word := unread.get(first):
                yield word.index, replace(word.problem, remedy=say("取消合并。{remedy}", remedy=word.problem.remedy))
                yield from _following([merged])
    for row in covered & rows.keys():
        yield from _following(_of(rows[row], _UNNUMBERED, *_OF_EMPTY_CELLS))


def _moved_right(sheet: Grid, row: int, own: Sequence[_Placed]) -> _Changes:
    """The 票号 that is due stands in the first cell for marks. Whoever only types it again has every mark wrong."""
    for one in _of(own, *_UNREAD)[:1] if _of(own, _UNNUMBERED, _UNHEADED) else ():
        column = one.column or 0
        number, above = sheet.text(row, column), sheet.text(row - 1, column - 1)
        due = int(above) + 1 if above.isdecimal() and len(above) < 10 else 1
        if above and number == str(due) and not sheet.text(row, column - 1):
            yield from _following(_of(own, _UNNUMBERED, _UNHEADED))
            found = say("票号{number}不在“票号”一列：这一行像是向右错了一列", number=number)
            yield one.index, replace(one.problem, found=found, remedy=say("把这一行整个向左移一列，再对照选票"))


def _stray(sheet: Grid, row: int, rows: _Rows) -> _Changes:
    """A row with one word is no ballot; below the table, it has made the empty rows above it inner ones."""
    said = _of(rows[row], _UNNUMBERED) or _of(rows[row], *_UNREAD)
    if said and row < sheet.rows and np.count_nonzero(sheet.codes[:, row]) == 1:
        yield from _following(one for one in _of(rows[row], *_UNREAD, *_OF_EMPTY_CELLS) if one is not said[0])
        above = row - 1
        while row == sheet.rows - 1 and (empty := _of(rows.get(above, ()), _EMPTY_ROW)):
            yield from _following(empty)
            above -= 1


def _sum_of_heaps(sheet: Grid, row: int, own: Sequence[_Placed]) -> _Changes:
    """A last row with nothing but the sum of the figures above it is a total. A 票号 would make it a heap."""
    cells = np.flatnonzero(sheet.codes[:, row]).tolist() if row == sheet.rows - 1 else []
    for one in _of(own, _UNNUMBERED) if len(cells) == 1 else ():
        *above, last = sheet.column_texts(cells[0])
        if last == str(sum(int(text) for text in above if text.isdecimal() and len(text) < 10)):
            yield one.index, replace(one.problem, remedy=say("这个数是上面各行之和：在票号一列写“合计”"))


def _closing(sheet: Grid, row: int, own: Sequence[_Placed], *, alone: bool) -> _Changes:
    """A row that is ruled off, or says 以下空白 behind a 票号 printed in advance, has no signs to be explained; unless
    it is `alone` in being unread, its strokes may be a typist's."""
    if not (unread := _of(own, *_UNREAD)) or row >= sheet.rows:
        return
    first, *rest = [text.strip() for text in sheet.row_texts(row) if text.strip()] or [""]
    ruled_off = bool(rest) and not "".join([first, *rest]).strip(_STROKES) and bool(_of(own, "T343", _UNNUMBERED))
    last = alone and row == sheet.rows - 1 and len(rest) > 1 and not "".join(rest).strip(_STROKES)
    if ruled_off or (first.isdecimal() and (last or is_remark("".join(rest)))):
        yield from _following(_of(own, *_UNREAD, _UNNUMBERED))
        remedy = say("没有这张票的，删去这一行；有的，照选票写上票号和符号")
        yield unread[0].index, replace(unread[0].problem, remedy=remedy)


def _of_figures(sheet: Grid, row: int, own: Sequence[_Placed]) -> _Changes:
    """Various figures behind a word that is no 票号 (○的个数, 栏次) are no typist's signs."""
    unread = _of(own, "T339")
    figures = {sheet.text(row, one.column or 0).strip() for one in unread}
    for label in _of(own, "T343")[:1] if len(figures) > 2 and all(map(str.isdecimal, figures)) else ():
        yield from _following(unread)
        totals = say("是各人的得票的，在票号一列改写“合计”，计票时会与录入的对照")
        yield label.index, replace(label.problem, remedy=say("{one}；{rest}", one=totals, rest=label.problem.remedy))
