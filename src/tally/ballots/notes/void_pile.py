"""Ballots that count though their pile is called the void ones (写着“无效票”的一摞): by its file, sheet or a title."""

from __future__ import annotations

from collections.abc import Container, Iterator, Mapping, Sequence

import numpy as np

from tally.ballots.ballot_columns import TO_VOID
from tally.ballots.layouts.office_titles import OFFICE
from tally.ballots.remarks import Pile
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.sheets.annotations import is_remark
from tally.sheets.grid import Grid

_NAME = regex(
    r"(?!.*(有效|[含除]|不))[^\d，。]{0,30}(无效|废|存疑|待定|待裁定|有?问题|有?疑问|有?争议|异常|可疑|有记号)的?选?票[^\d，。]{0,6}"
    r"(\d{1,3}张?\W?)?|(有记号|已?剔[除出]|[未没]有?盖章|破损|撕毁|不计入?|无效|废|不合[格规]|存疑|待裁?定|有?争议)的?(选?票)?\W?(\d{1,3}张\W?)?"
)
_TITLE = regex(  # stricter than a name: within a sheet the same words begin its figures and its rules
    r"(?!.*(有效|[含除不为是没]|无[无废]))(\w{0,2}类别[:：])?\w{0,20}[(（]?(无效|废)选?票[)）]?((情况)?(登记|统计|录入)表?)?([(（]\D+)?"
    r"|.{0,8}[□☐]有效票[☑☒■√✓]□?(无效|废)票"
)
_HEADING = regex(
    r"\s*\w{0,2}[票序编]号\s*[(（](?!.*(有效|[含除]))\w{0,4}(无效|废|存疑|待定|不[计算]|剔除|列席)\w{0,3}[)）]\s*"
)
_WHOSE = regex(rf"^.{{0,20}}?({OFFICE}|组|箱|团|选票|ballots)+(选举|[计选]?票|录入|表)*[\W_]*")
_VALID = regex(r"(?<![分否非])有效的?(选?票)?\W*(\d{1,4}张?\W?)?(\.\w{2,7})?$")
_COUNTS = regex("有效|另选|弃权|空白|赞成|反对|全票|[组箱团]")  # what tells other valid ballots apart
_MOST_TITLES, _LONGEST = 8, 80


def called_void(grid: Grid, names: Sequence[str], piles: Sequence[Pile]) -> Iterator[Problem]:
    """Warn where one of the `names` of a file, its sheet, its page or a title calls a pile the void ballots, and some
    of them count (T877)."""
    titles = grid.row_texts(0) if grid.rows and np.count_nonzero(grid.codes[:, 0]) == 1 else ()
    called = [text for text in (*names, grid.sheet, *titles) if _is_so_called(text)]
    called += filter(_is_a_title, grid.margins)
    if called and (valid := sum(int(np.count_nonzero(~pile.void)) for pile in piles)):
        yield _said(grid.place(), called[0], valid)
    elif teams := [*_of_a_team(grid, piles)]:
        yield teams[0]
    elif not called and piles and not any(pile.across for pile in piles):
        yield from [*_further_down(grid, piles)] or _in_a_heading(grid, piles)


def beside_the_valid(valid: Mapping[str, int], said: Container[str]) -> Iterator[Problem]:
    """Warn of a smaller pile beside one that is called the valid ballots (T877): it may hold those set aside. `valid`
    are the numbers that count by the piles' names; of some places enough was `said`."""
    sheets = {name: name.rpartition(" › ")[2] for name in valid}
    called = [name for name, sheet in sheets.items() if _VALID.search(sheet)]
    for name, sheet in sheets.items() if called else ():
        if 0 < valid[name] < valid[called[0]] and name not in said and not _COUNTS.search(sheet):
            found = say(
                "{other} 名叫有效票，这一摞不叫，其中{count}张也按有效票计入", other=called[0], count=valid[name]
            )
            yield warning("T877", name, found, TO_VOID)


def _is_so_called(name: str) -> bool:
    """Whether a name is that of ballots set aside, by itself or behind whose they are.

    >>> [*map(_is_so_called, ("党委（无效）", "一组纪委-存疑", "不合格票", "党委（含无效）", "党委有效"))]
    [True, True, True, False, False]
    """
    bare = "".join(name.split())
    return any(map(_NAME.fullmatch, (bare, _WHOSE.sub("", bare))))


def _of_a_team(grid: Grid, piles: Sequence[Pile]) -> Iterator[Problem]:
    """Warn of ballots that are so called in the column of teams or boxes; of 无效 and 废 the reader speaks."""
    for pile in piles:
        for team in filter(_is_so_called, dict.fromkeys(pile.batch.teams)):
            valid = int(np.count_nonzero((np.array(pile.batch.teams) == team) & ~pile.void))
            if valid and "无效" not in team and "废" not in team:
                yield _said(grid.place(), team, valid)


def _in_a_heading(grid: Grid, piles: Sequence[Pile]) -> Iterator[Problem]:
    """Warn of 票号（无效票） over ballots that count: a heading is known without its bracket."""
    for row in grid.rows_with(_HEADING.fullmatch, grid.rows, digits=False)[:1]:
        if any((~pile.void & (pile.cells[0].max(axis=0) > grid.cell_of(row, 0)[0])).any() for pile in piles):
            found = say(
                "表头是“{text}”，下面却有按有效票计入的", text=next(filter(_HEADING.fullmatch, grid.row_texts(row)))
            )
            yield warning("T877", grid.place(row), found, TO_VOID)


def _further_down(grid: Grid, piles: Sequence[Pile]) -> Iterator[Problem]:
    """Warn of a title that has its row to itself, but for signatures, where the ballot right below it counts."""
    for row in grid.rows_with(_is_a_title, grid.rows, digits=False)[:_MOST_TITLES]:
        texts = [text for text in grid.row_texts(row) if text and (_is_a_title(text) or not is_remark(text))]
        for pile in piles if _is_a_title(title := "".join(texts)) and (len(texts) == 1 or "类别" in title) else ():
            if len(below := pile.void[pile.cells[0].max(axis=0) > grid.cell_of(row, 0)[0]]) and not below[0]:
                yield _said(grid.place(row), title, int((~below).sum()))
                return


def _is_a_title(text: str) -> bool:
    return "票" in text and _TITLE.fullmatch("".join(text[:_LONGEST].split())) is not None


def _said(where: str, text: str, valid: int) -> Problem:
    found = say("名称或标题是“{text}”，其中{count}张却按有效票计入", text=text.strip()[:30], count=valid)
    return warning("T877", where, found, TO_VOID)
