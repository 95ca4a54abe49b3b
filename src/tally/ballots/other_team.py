"""Whether a sheet names another team (第一组) than its file does: then some of that team's ballots may be in it."""

from __future__ import annotations

from unicodedata import numeric

from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.sheets.grid import Grid

WITHIN = 10  # rows in which titles stand, and the first 组别
A_PLACE = "村|社区|片区?|代表团|支部|总支|会场|票箱"  # how a part of the hall ends that has a name, and no number
ANOTHER_BOX = regex("流动|票箱|分会场|补投")
_TYPE_THEM = say("这些票还没有录入的，接到录入表的末尾；已经录入的，不用改")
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


def team_called(number: int, kind: str) -> str:
    """Return the name of a team that `teams_named` has found."""
    return f"{number}号{kind}" if kind != "组" else f"第{number}组"
