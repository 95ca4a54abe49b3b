"""A column whose heading is nobody's (不认识的列). What stands in it tells what to do."""

from __future__ import annotations

from tally.ballots.ballot_columns import BALLOT_COLUMNS, with_times, with_void
from tally.domain.election import Contest
from tally.domain.legend import FAMILIES, fold
from tally.domain.message import Message, say
from tally.domain.problem import Problem, error
from tally.domain.regex import regex
from tally.names.titles import is_likely_name
from tally.sheets.grid import Grid

_VOID = ("废票", "无效", "无效票", "作废")
_COMMITTEE = regex(r"[-_—:：]?[党纪]委(委员)?(选?票)?的?[-_—:：]?")
_OF_ONE_BALLOT = regex(r"整票无效|另选他人\d{0,3}(符号)?")
_TELLING = 8  # rows
_WIDE = 200  # columns; in wider sheets rows are not counted out for each
SOMEBODY_UNLISTED = say(
    "改正姓名；是另一种选票的候选人，移到那种选票的工作表；是另选的人，把姓名逐票填在“另选他人1”一列；"
    "选票上印着的，写进候选人名单（退出了的再写 withdrawn），不要删去这一列：有没有超选，要连它一起看"
)


def strange_column(grid: Grid, row: int, column: int, contest: Contest) -> Problem:
    """Refuse the column under a heading in `row` (T331)."""
    heading = " ".join(grid.text(row, column).strip().splitlines())
    found = say("“{heading}”不是{office}的候选人，也不是规定的列", heading=heading, office=contest.office)
    return error("T331", grid.place(row, column), found, _remedy(grid, row, column))


def _remedy(grid: Grid, row: int, column: int) -> Message:
    heading, first = grid.text(row, column), range(row + 1, row + 1 + _TELLING)
    cells = [grid.text(line, column).strip() for line in first]
    figures = [int(text) for text in cells if text.isdecimal() and len(text) < 10]
    if "票号" in heading or (figures and figures == [*range(figures[0], figures[0] + _TELLING)]):
        return say("是选票上的号、裁定也照它写的，表头改为“票号”，每种选票只留一列；不是的，删去这一列")
    if len(figures) == _TELLING and grid.columns <= _WIDE and figures == [_approvals(grid, line) for line in first]:
        return say("这一列像是每张票选了几人：表头改为“已选”，计票时会与符号对照")
    if "委" in heading and _OF_ONE_BALLOT.fullmatch(_COMMITTEE.sub("", "".join(heading.split()), count=1)):
        return say("哪种选票写在后面的括号里，如“整票无效（党委）”“另选他人1（纪委）”；各列紧接在那种选票的候选人后面")
    if "".join(heading.split()) in _VOID:
        return with_void(say("写好以后删去这一列"), heading)
    if is_likely_name(heading.strip()) and 2 * sum(fold(text) in FAMILIES for text in cells) > len(cells):
        return SOMEBODY_UNLISTED
    remedy = say(
        "改正姓名；是另一种选票的候选人，移到那种选票的工作表；是另选的人，把姓名逐票填在“另选他人1”一列；"
        "不是选票内容的，删去这一列。"
        "规定的列有：{columns}、另选他人1、另选他人1符号",
        columns=tuple(known.heading for known in BALLOT_COLUMNS.values()),
    )
    below = (grid.texts[code].strip() for code in grid.used(grid.codes[column, row + 1 :]))
    return with_times(with_void(remedy, heading), below)


def _approvals(grid: Grid, row: int) -> int | None:
    """Return how many approving signs a row has; None of fewer than two, which a column of ones and noughts has too."""
    count = sum(fold(text) in ("○", "√", "赞成") for text in grid.row_texts(row))
    return count if count > 1 else None
