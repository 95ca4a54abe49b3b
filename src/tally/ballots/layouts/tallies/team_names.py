"""What the figures of a tally sheet are called (组名): a team, or the sum of several.

The name is what shows that a team stands twice, that one is missing, or that 合计 is not to be added.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from itertools import chain

from tally.ballots.heading_words import folded
from tally.ballots.layouts.layout import kind_of
from tally.ballots.layouts.office_titles import office_in
from tally.ballots.layouts.tallies.number_labels import is_label
from tally.ballots.other_team import are_other_teams
from tally.domain.regex import regex
from tally.sheets.grid import Grid

Span = tuple[int, int]
"""Columns, the first and the last."""

_SUM = regex(
    r".{0,20}(合计|总计|共计|小计|累计|总数|总和|汇总)表?|(sub)?total|sum"
    "|(总|全(镇|乡|街道|场)总?)(计票[单表]?|计票结果|得?票数|得票|结果|表)|选举结果报告单",
    re.IGNORECASE,
)
_SO_FAR = regex("累计|[前至到]|[-—~～、]|一二")
COUNTED_AGAIN = "复[核点查计]|重[计点数录]|再[点数]"
_OF_A_TEAM = r"(第.{1,4}|[\d一二三四五六七八九十]{1,3})(计票)?组|.{1,6}代表团|列席\w{0,3}"
_NAMED_TEAM = regex(rf"({_OF_A_TEAM})([（(]?({COUNTED_AGAIN})[)）]?)?|复点|重[计点数]")
_TITLE = regex(rf"^(?!.*(至|[-—~～、]\s*第?.组|{COUNTED_AGAIN})).*([计唱]票|统计)[单表]")  # of one team's first count
_TEAM_IN_TITLE = regex(r"第[\d一二三四五六七八九十]{1,3}(?:计票)?组")
_TEAM_LABEL = regex(r"^((计票)?(组别|组名)|计票组$)[:：]?")
_TEAM = regex(r"(计票)?(组别|小组|组名|计票组|票箱|组(?![长员织]))[:：_]*(.*?)_*(?:(?<=.)组长.*)?")


def is_sum(name: str) -> bool:
    """Tell whether what a team or a sheet is called says that its figures are the sums of others.

    >>> is_sum("合 计"), is_sum("计票汇总表"), is_sum("第二次（累计）"), is_sum("第一组")
    (True, True, True, False)
    """
    return _SUM.fullmatch(folded(name)) is not None or "累计" in name


def sums_up(name: str, others: Sequence[str]) -> bool:
    """Tell whether figures so called are the sum of the `others` beside them, and not those of one more team.

    >>> [sums_up(name, ["一组", "二组"]) for name in ("汇总", "三组汇总表", "二组小计", "前三组合计")]
    [True, False, True, True]
    """
    if not is_sum(name):
        return False
    return not others or bool(_SO_FAR.search(name)) or not all(are_other_teams(name, other) for other in others)


def names_a_team(texts: Sequence[str]) -> bool:
    """Tell whether a row says whose figures follow and holds none itself."""
    bare = [_bare(text) for text in texts if text.strip()]
    named = _NAMED_TEAM.fullmatch(bare[0]) or _TEAM.fullmatch(bare[0])
    return named is not None and not any(text.isdecimal() for text in bare)


def team_above(grid: Grid, rows: range) -> str:
    """Return the name that some rows give the one table below them; "" where they give none."""
    for row in rows:
        for column, text in enumerate(grid.row_texts(row)):
            if match := _TEAM.fullmatch(_bare(text)):
                return match[3] or grid.text(row, column + 1).strip()
            if _NAMED_TEAM.fullmatch(_bare(text)):
                return text.strip()
    above = [text for row in rows for text in grid.row_texts(row)]
    titled = (_TEAM_IN_TITLE.findall(_bare(text)) for text in above if _TITLE.search(text))
    teams = (found[0] for found in titled if len(found) == 1)
    return next(chain((text.strip() for text in above if is_sum(text)), teams), "")


def team_beside(grid: Grid, heading: int, rows: Sequence[int], columns: Span) -> str:
    """Return the one team that a column 组别 names beside the people in some `rows`, with its 票箱 if that has a column
    too; "" where there is none. A box alone is no name: several teams may count one."""
    said: dict[bool, str] = {}
    for column in range(columns[0], columns[1] + 1):
        if (match := _TEAM.fullmatch(_bare(grid.text(heading, column)))) and not match[3]:
            texts = {grid.text(row, column).strip() for row in rows} - {""}
            if len(texts) == 1 and not office_in(text := texts.pop()):
                said.setdefault(match[2] == "票箱", text)
    box, team = said.get(True, ""), said.get(False, "")
    return next(filter(is_sum, (team, box)), team and box + team)


def teams_abreast(grid: Grid, rows: range, spans: Sequence[Span], begins: Sequence[int]) -> list[str]:
    """Return the name that some rows give each of the tables side by side below them.

    `spans` are the columns of their people and figures, `begins` where they begin with 序号 and the like.
    """
    over: list[list[str]] = [[] for _ in spans]
    for texts in ([_TEAM_LABEL.sub("", text.strip()) for text in grid.row_texts(row)] for row in reversed(rows)):
        alone = not any(texts[spans[0][0] :])  # a title of the whole sheet begins over the first table too
        for words, (first, last), begin in zip(over, spans, begins, strict=True):
            opening = [text for text in _words(texts[begin : last + 1]) if not alone or _is_a_name(text)]
            # Behind a label such as 单位 the name follows; behind 合计 or 二组, remarks do.
            is_named = any(_is_a_name(text) or is_sum(text) for text in opening)
            words += opening if is_named or not opening else [*_words(texts[first : last + 1])] or opening
    common = _team_of_all(over)
    return [common or _team(words, over) for words in over]


def _words(texts: Sequence[str]) -> Iterator[str]:
    """Yield the first text of some cells, unless it is a number of ballots; 第, 一 and 组 in three cells are one."""
    named = [text for text in texts if text and kind_of(text) != "person"]
    if named and not is_label(named[0]):
        yield "".join(named) if named[0] == "第" else named[0]


def _is_a_name(text: str) -> bool:
    return _NAMED_TEAM.fullmatch(_bare(text)) is not None


def _team_of_all(over: Sequence[Sequence[str]]) -> str:
    """Return the one team that is named over tables each of which is of another committee; else ""."""
    offices = {next(filter(None, map(office_in, words)), "") for words in over} - {""}
    teams = {*filter(_is_a_name, chain(*over))}
    return teams.pop() if len(offices) == len(over) and len(teams) == 1 else ""


def _team(own: Sequence[str], others: Sequence[Sequence[str]]) -> str:
    """Return which of the words over a team, the nearest first, is its name: one made like a name, else one of its
    own."""
    apart = (text for text in own if sum(text in words for words in others) < 2)
    return next(chain(filter(_is_a_name, own), apart), "")


def _bare(text: str) -> str:
    return "".join(text.split())
