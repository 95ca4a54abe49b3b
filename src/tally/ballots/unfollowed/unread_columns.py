"""Columns of an export that no count reads (没有用到的列), and those among them that may say what counts.

A form can ask for a further name, a round or a number of ballots in endless ways. So a question that people have
answered differently is shown unless it is known to be about something else.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Sequence

from tally.ballots.form_headings import A_NUMBER, NUMBERED, UNANSWERED, noted_columns
from tally.ballots.heading_words import BOOKKEEPING, COUNTING, NEVER_READ, folded
from tally.ballots.unfollowed.harmless import is_harmless
from tally.ballots.unfollowed.unread_words import not_followed
from tally.domain.message import say
from tally.domain.problem import Problem, info, warning
from tally.domain.regex import regex
from tally.domain.text_width import quoted
from tally.names.titles import is_likely_name
from tally.sheets.annotations import is_total
from tally.sheets.grid import Grid

_DECIDES = "说明|选谁|重复|有效|无效|废|删除|计入|另[选推]|推荐|其[他它](人|候选|$|\\W)|权重|valid|delete|write.?in"
_OF_THE_ELECTOR = regex(
    "性别|民族|年龄|学历|支部|单位|部门|[村团组]$|社区|选区|地区|合计|小计|总[数计]|[成对权中选]人?数"
)
_AN_OPINION = regex("建议(?!名单|人选)|其他意见")
_NO_OPINION = regex(r"\W*((暂时?)?(没有?|无)(其他)?(意见|建议)?|[很挺]?好|满意|同意)\W*")
_SHARED = 3  # equal answers; fewer may tell who gave them


def unused_columns(grid: Grid, row: int, columns: Sequence[int]) -> list[Problem]:
    """Say that columns of an export are not read (T255); warn of those that seem to say what counts (T885)."""
    if not columns:
        return []
    deciding = {grid.cell_of(row, column): grid.text(row, column) for column in columns if _decides(grid, row, column)}
    found = say("有{count}列没有用到，从“{heading}”起", count=len(columns), heading=grid.text(row, columns[0]).strip())
    return [info("T255", grid.place(row, columns[0]), found), *not_followed(grid, deciding)]


def unread_questions(grid: Grid, row: int, columns: Sequence[int]) -> list[Problem]:
    """Warn of the other unread questions of a form that several people have answered alike, and not all (T886)."""
    known = {at for at in for_other_ends(grid.row_texts(row)) if not _is_open(grid, row, at)}
    known |= {at for at in columns if folded(grid.text(row, at)) in COUNTING | NUMBERED or _decides(grid, row, at)}
    asked = []
    for column in (column for column in columns if column not in known):
        cells = ["" if text in UNANSWERED else text for text in map(str.strip, grid.column_texts(column, row + 1))]
        times = Counter(cells)
        told = (text for text, some in times.most_common() if some >= _SHARED and _says_something(text))
        answer = next(told, "")
        others = dict(times.most_common()[1:])
        few = 4 * sum(others.values()) <= len(cells) and not all(map(is_harmless, others))
        if few and not _is_open(grid, row, column):
            continue  # `set_apart` shows the very cells
        if answer and (others or is_likely_name(answer)):
            heading = quoted(grid.text(row, column))
            asked.append(
                say("“{heading}”（{count}人答“{text}”）", heading=heading, count=times[answer], text=quoted(answer))
            )
    found = say("这些题有人回答，没有计入：{questions}", questions=tuple(asked))
    remedy = say("问的是另选的人、张数的，表头改为“另选他人”“张数”；关系到哪些行算数的，先改好；与选举无关的，不用改")
    return [warning("T886", grid.place(), found, remedy)] if asked else []


def for_other_ends(texts: Sequence[str]) -> Iterator[int]:
    """Yield the columns that a row calls somebody's own bookkeeping, or facts about the elector."""
    headings = [*map(folded, texts)]
    noted = noted_columns(headings) if any(headings) else ()
    for at, heading in enumerate(headings):
        of_time_or_sender = at in noted and "状态" not in heading
        personal = _OF_THE_ELECTOR.search(heading) or _AN_OPINION.search(heading)
        if of_time_or_sender or heading in BOOKKEEPING | NEVER_READ or personal:
            yield at


def _is_open(grid: Grid, row: int, column: int) -> bool:
    """Whether a question leaves room for anybody's name: it asks for an opinion, or for a name that not all gave."""
    heading = grid.text(row, column)
    if "姓名" in heading and A_NUMBER.match(heading):
        return not UNANSWERED.isdisjoint(grid.column_texts(column, row + 1))
    return _AN_OPINION.search(heading) is not None


def _says_something(answer: str) -> bool:
    return bool(answer) and not _NO_OPINION.fullmatch(answer)


def _decides(grid: Grid, row: int, column: int) -> bool:
    heading = folded(grid.text(row, column))
    if is_total(heading):  # of equal ballots, where some stand alone and some are many; sums of marks lie together
        figures = sorted(int(text) for text in grid.column_texts(column, row + 1) if re.fullmatch(r"\d{1,9}", text))
        return len({*figures}) > 1 and figures[0] > 0 and 2 * figures[(len(figures) - 1) // 2] <= figures[-1]
    cells = grid.column_texts(column, row + 1)
    if re.search(_DECIDES, heading):
        return len({*cells}) > 1 or any(map(is_likely_name, cells[:1]))
    return "" in cells and heading not in BOOKKEEPING and any(map(is_likely_name, _repeated(cells)))


def _repeated(cells: Sequence[str]) -> list[str]:
    """Return the text that stands most often, if more than twice: a name so written is no sender's."""
    return [text for text, times in Counter(filter(None, cells)).most_common(1) if times > 2]
