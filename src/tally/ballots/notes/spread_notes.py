"""Notes that are spread over several cells (分在几格里的话): a label here, its numbers or its name in the next cell.

Each cell alone is a usual word, a candidate or a figure. So a row is read as one sentence, and a label with what
stands below it.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from operator import lt

from tally.ballots.ballot_columns import ballot_column
from tally.ballots.heading_words import folded
from tally.ballots.remarks import Pile, is_settled, void_already
from tally.ballots.unfollowed.pointed_notes import rows_around
from tally.domain.election import Contest
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.sheets.grid import Grid

_NUMBERS = r"\d{1,5}号?(?:(?:[、,，和]\s?|\s)\d{1,5}号?)+|\d{1,5}号"
_LIST = regex(rf"(?:{_NUMBERS})票?")
_VOID = r"(?<!部分)(?:无效|废|[超多]选)选?票?"
_LISTED_VOID = regex(rf"{_VOID}(?:的?[票编序]?号码?)?[:：|]+(?:\d+张\|)?({_NUMBERS})(?![\d张%.])")
_NUMBERED_VOID = regex(rf"(?:{_VOID}的?[票编]?号码?|^整票无效)[:：]?((?:\|\d{{1,5}})+)$")
_RISING_VOID = regex(rf"{_VOID}[:：]?\|(\d{{1,5}}(?:\|\d{{1,5}})+)$")
_RULED = regex(r"(?:^|\|)(\d{1,5})号?\|(?:[^|\d]{2,12}\|)?(无效|废票|作废|不?赞成|弃权)(?:\||$)(?!\d)")
_CHANGES = regex(r"\|(不计|不算|作废|退出|取消资格)$|^(退出|取消资格|不计)\||^(流动票箱|补计|追加)\|.*\|\d{1,4}票?$")
_MANY = 9  # void ballots of one team
_CELLS, _LONGEST, _BELOW = 40, 200, 8


def spread_notes(grid: Grid, piles: Sequence[Pile], contests: Sequence[Contest], *, own: bool) -> Iterator[Problem]:
    """Warn of the first row that calls ballots void which are not, or changes a candidate's votes (T885).

    `own` says that the `piles` were read from this sheet.
    """
    names = {who.key for one in contests for who in one.candidates if who.name not in (one.withdrawn or ())}
    offices = {one.office for one in contests}
    turned = own and any(pile.across for pile in piles)
    for row in _above_the_numbers(grid) if turned else rows_around(grid, piles if own else ()):
        cells = [text.strip() for text in grid.row_texts(row) if text.strip()]
        line = "|".join(cells[:_CELLS])[:_LONGEST]
        named = [cell for cell in cells[:_CELLS] if "".join(cell.split()) in names]
        if turned and len(cells) > 1 and _is_of_each_ballot(cells[0]):
            unread = True
        elif is_settled(line) or len(cells) > _CELLS:
            unread = False
        elif void := _called_void(grid, row, line, of_a_contest=not offices.isdisjoint(cells)):
            unread = bool(piles) and not void_already(f"{' '.join(offices.intersection(cells))} {void}", piles)
        else:
            listed = (
                len(cells) > 1
                and any(map(_LIST.fullmatch, cells))
                and any("效" in one or "赞成" in one for one in cells)
            )
            unread = len(named) == 1 and bool(listed or _RULED.search(line) or _CHANGES.search(line))
        if unread:
            found = say("这里写着“{note}”，计票时没有照它改", note=line.replace("|", " ")[:50])
            remedy = say("对照这几张选票：整票无效的写在“整票无效”一栏，录错的改正；已经裁定的，不用改")
            yield warning("T885", grid.place(row), found, remedy)
            return


def lists_void(line: str) -> bool:
    """Tell whether a line of text lists the numbers of void ballots.

    >>> [lists_void(line) for line in ("无效票：1、8、10", "废票号:7号", "无效票：2，有效票：98", "部分无效：3、4")]
    [True, True, False, False]
    """
    return _LISTED_VOID.search(line) is not None


def _called_void(grid: Grid, row: int, line: str, *, of_a_contest: bool) -> str:
    """Return the numbers that a row calls void, or that stand under words or in a sheet that do."""
    if said := _LISTED_VOID.search(line) or _NUMBERED_VOID.search(line):
        return said[1]
    if (said := _RISING_VOID.match(line)) and _are_numbers([*map(int, said[1].split("|"))]):
        return said[1]
    if of_a_contest and (ruled := _RULED.search(line)) and "赞成" not in ruled[2] and ruled[2] != "弃权":
        return ruled[1]
    for column, text in enumerate(grid.row_texts(row)[:_CELLS]):
        if _LIST.fullmatch(text.strip()):
            above = [grid.text(row - 1, at).strip() for at in (column, column - 1)] if row else []
            if any(_LISTED_VOID.search(f"{label}|{text.strip()}") for label in (*above, grid.sheet)):
                return text
    return ""


def _are_numbers(figures: Sequence[int]) -> bool:
    """Whether figures behind 无效票 are 票号, and not how many each team had, with or without their sum.

    >>> [*map(_are_numbers, ([15, 22, 33], [7, 31], [1, 2], [3, 0, 12], [4, 7, 11]))]
    [True, True, False, False, False]
    """
    teams = figures[:-1] if figures[-1] == sum(figures[:-1]) else figures
    return all(map(lt, (0, *figures), figures)) and teams[-1] > _MANY


def _above_the_numbers(grid: Grid) -> range:
    """Return the rows of a turned sheet that stand above its row of ballot numbers."""
    counted = ([*map(str.isdecimal, grid.row_texts(row))].count(True) for row in range(min(grid.rows, _BELOW)))
    heads = (row for row, count in enumerate(counted) if count > 1 and not _is_of_each_ballot(grid.text(row, 0)))
    return range(next(heads, 0))


def _is_of_each_ballot(label: str) -> bool:
    return ballot_column(folded(label)) in ("void", "times") or folded(label) in ("无效", "有效", "废票", "是否有效")
