"""Whether a sheet names another team (第一组) than its file does: then some of that team's ballots may be in it.

A team's share may be named by its 票号 as well (51-100号).
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from pathlib import PurePosixPath
from unicodedata import numeric

from tally.domain.ballot import Batch
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.domain.remedies import LOOK_FOR_THE_MISSING
from tally.sheets.grid import Grid

WITHIN = 10  # rows in which titles stand, and the first 组别
A_PLACE = "村|社区|片区?|代表团|支部|总支|会场|票箱"  # how a part of the hall ends that has a name, and no number
ANOTHER_BOX = regex("流动|票箱|分会场|补投")
_TYPE_THEM = say("这些票还没有录入的，接到录入表的末尾；已经录入的，不用改")
_STRETCH = r"(?<![-\d])(\d{1,5})号?[-－—–~～至到](\d{1,5})(?![-\d日])号?"
_A_SIZE = r"[(（]共?([2-9]\d|[1-9]\d\d)[份票]?[)）]"  # smaller ones number copies, longer ones are days
_NEAR = 5  # a number is that of the ballots where no more than one in so many lacks
_TEAM = regex(
    r"第?([一二三四五六七八九十]|(?<!\d)\d{3}|\d{1,2})号?(?:计票|监票)?(?:小)?(组(?!织)|代表团|票箱|箱|计票点)"
)


def teams_named(text: str) -> set[tuple[int, str]]:
    """Return the teams that a text names, by number and kind.

    >>> teams_named("第一组选票录入表"), teams_named("2号票箱"), teams_named("第五次代表大会")
    ({(1, '组')}, {(2, '票箱')}, set())
    """
    found = _TEAM.findall("".join(text.split()))
    return {(int(number) if number.isdecimal() else int(numeric(number)), kind) for number, kind in found}


def in_one_spelling(text: str) -> str:
    """Return a text with its teams spelt alike.

    >>> {*map(in_one_spelling, ("二组乙", "第2小组乙", "02组乙"))}
    {'第2组乙'}
    """
    return _TEAM.sub(lambda team: team_called(*min(teams_named(team[0]))), text)


def are_other_teams(one: str, other: str) -> bool:
    """Whether two texts name one team each, of one kind, and not the same.

    >>> [are_other_teams(text, "第3组.xlsx") for text in ("一组小计", "三组小计", "1号票箱", "合计")]
    [True, False, False, False]
    """
    first, second = teams_named(one), teams_named(other)
    return len(first) == len(second) == 1 and first != second and min(first)[1] == min(second)[1]


def of_another_team(grid: Grid, file: str) -> list[Problem]:
    """Warn where a sheet's first rows name another team than its `file` does (T514)."""
    own = teams_named(file)
    if len(own) != 1:
        return []
    kinds = {kind for _, kind in own}
    named = {team for text in grid.words_within(WITHIN) for team in teams_named(text) if team[1] in kinds}
    if not named or own <= named:
        return []
    number, kind = min(named)
    found = say("文件是{own}的，表里写的是{other}", own=team_called(*min(own)), other=team_called(number, kind))
    remedy = say("照别的组的文件改的，核对有没有留下那个组的选票；都是自己的，改正标题")
    return [warning("T514", grid.place(), found, remedy)]


def not_counted(grid: Grid, team: tuple[int, str]) -> Problem:
    """Warn of a sheet that is called after a `team` of which no ballot is counted (T879)."""
    found = say("这个文件所计的票里没有{team}的，这张工作表没有读入", team=team_called(*team))
    return warning("T879", grid.place(), found, _TYPE_THEM)


def not_added(where: str) -> Problem:
    """Warn of votes that may be those of a team or a box whose ballots nobody has typed (T879)."""
    return warning("T879", where, say("这张工作表里有各人的票数，没有加进得票"), _TYPE_THEM)


def short_of_its_name(grid: Grid, piles: Sequence[Batch]) -> Iterator[Problem]:
    """Warn where a file or sheet is called after a stretch of 票号 that its ballots begin and do not end, or
    after a number in brackets that they nearly reach (T857)."""
    names = (grid.sheet, PurePosixPath(grid.file).stem)
    sizes = (re.search(_A_SIZE, name) for name in names) if len(piles) == 1 else ()
    for size in [one for one in sizes if one and 0 < _NEAR * (int(one[1]) - piles[0].ballots) <= int(one[1])][:1]:
        found = say("名称里写着“{text}”，录入的是{count}张", text=size[0], count=piles[0].ballots)
        yield warning("T857", grid.place(), found, LOOK_FOR_THE_MISSING)
        return
    named = (re.search(_STRETCH, name) for name in names)
    for said in [*filter(None, named)][:1]:
        first, last = int(said[1]), int(said[2])
        for pile in piles:
            numbers = [int(text) for text in pile.numbers or () if text.isdecimal() and len(text) < 10]
            if numbers and min(numbers) == first and max(numbers) < last and pile.ballots <= last - first:
                found = say("名称是“{text}”，票号却只录到{number}", text=said[0], number=max(numbers))
                yield warning("T857", grid.place(), found, LOOK_FOR_THE_MISSING)
                return


def team_called(number: int, kind: str) -> str:
    """Return the name of a team that `teams_named` has found."""
    return f"{number}号{kind}" if kind != "组" else f"第{number}组"
