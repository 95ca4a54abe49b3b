"""Whether a sheet names another team (第一组) than its file does: then some of that team's ballots may be in it."""

from __future__ import annotations

from unicodedata import numeric

from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.sheets.grid import Grid

WITHIN = 10  # rows in which titles stand, and the first 组别
_TEAM = regex(r"第?([一二三四五六七八九十]|\d{1,2})号?(?:计票|监票)?(?:小)?(组|代表团|票箱|箱|计票点)")


def teams_named(text: str) -> set[tuple[int, str]]:
    """Return the teams that a text names, by number and kind.

    >>> teams_named("第一组选票录入表"), teams_named("2号票箱"), teams_named("第五次代表大会")
    ({(1, '组')}, {(2, '票箱')}, set())
    """
    found = _TEAM.findall("".join(text.split()))
    return {(int(number) if number.isdecimal() else int(numeric(number)), kind) for number, kind in found}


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


def team_called(number: int, kind: str) -> str:
    """Return the name of a team that `teams_named` has found."""
    return f"{number}号{kind}" if kind != "组" else f"第{number}组"
