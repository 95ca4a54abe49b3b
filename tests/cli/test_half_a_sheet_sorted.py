"""A tally sheet of which the figures or the names were sorted alone, and its twin that was sorted whole."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

import pytest

from building import a_folder, a_workbook, edit_settings
from running import tally

pytestmark = pytest.mark.long

BY_STROKES = ("马立春", "王小满", "白露", "孙惊蛰", "李清明", "何秋分", "陈大雪", "周谷雨", "郑小暑")
AS_LISTED = ("周谷雨", "马立春", "李清明", "孙惊蛰", "陈大雪", "王小满", "郑小暑", "白露", "何秋分")
BY_PINYIN = ("白露", "陈大雪", "何秋分", "李清明", "马立春", "孙惊蛰", "王小满", "郑小暑", "周谷雨")
BY_VOTES = ("周谷雨", "白露", "马立春", "李清明", "王小满", "孙惊蛰", "何秋分", "陈大雪", "郑小暑")
TEAMS = ((39, 37, 40, 38, 35, 36, 24, 25, 6), (39, 38, 38, 39, 38, 37, 24, 21, 6), (38, 40, 36, 36, 39, 38, 26, 20, 6))
RANKED = tuple(map(sum, zip(*TEAMS, strict=True)))
ANSWERS = ("赞成", "不赞成", "弃权")


def counted(folder: Path, rows: Sequence[Sequence[object]]) -> str:
    edit_settings(a_folder(folder, names=AS_LISTED, seats=7, present=120), ('"given"', '"strokes"'))
    run = tally("count", a_workbook(folder / "b.xlsx", {"党委委员": rows}), cwd=folder)
    assert run.status == 0, run.err
    return run.out


def one_team(names: Sequence[str], abstaining: Sequence[int] = (0,) * 9) -> list[Sequence[object]]:
    lines = [(name, got - some, 120 - got, some) for name, got, some in zip(names, RANKED, abstaining, strict=True)]
    return [("候选人姓名", *ANSWERS), *lines, ("领回", 120), ("有效", 120), ("无效", 0)]


@pytest.mark.parametrize(
    ("names", "said"),
    [(AS_LISTED, "名单上的次序"), (BY_PINYIN, "表格软件排过序"), (BY_STROKES, "姓氏笔画"), (BY_VOTES, "")],
)
def test_ranked_figures_beside_names_in_another_order(names: Sequence[str], said: str, tmp_path: Path) -> None:
    out = counted(tmp_path, one_team(names))
    assert (said in out, "对一下签了字的计票单" in out) == (True, bool(said))


@pytest.mark.parametrize("names", [BY_STROKES, BY_VOTES])
def test_figures_ranked_by_the_votes_against(names: Sequence[str], tmp_path: Path) -> None:
    out = counted(tmp_path, one_team(names, (0, 0, 0, 0, 0, 0, 10, 0, 0)))
    assert ("票数正好按多少排" in out) == (names == BY_STROKES)


@pytest.mark.parametrize("names", [BY_STROKES, BY_VOTES])
def test_teams_side_by_side_ranked_by_their_total(names: Sequence[str], tmp_path: Path) -> None:
    heads = [("候选人姓名", *(cell for team in "一二三" for cell in (f"第{team}组", "", ""))), ("", *ANSWERS * 3)]
    lines = [
        (name, *(cell for team in TEAMS for cell in (team[at], 40 - team[at], 0))) for at, name in enumerate(names)
    ]
    foot = [(label, *(number, "", "") * 3) for label, number in (("领回", 40), ("有效", 40), ("无效", 0))]
    assert ("票数正好按多少排" in counted(tmp_path, [*heads, *lines, *foot])) == (names == BY_STROKES)


@pytest.mark.parametrize(
    ("heading", "text", "said"),
    [
        ("单位及职务", "样板镇党委书记", "样板镇党委书记郑小暑只有18票"),
        ("拟任职务", "书记", "书记人选郑小暑只有18票"),
        ("单位及职务", "东村党委书记", ""),
        ("单位及职务", "原样板镇党委书记", ""),
    ],
)
def test_the_secretary_left_with_the_last_figure(heading: str, text: str, said: str, tmp_path: Path) -> None:
    folder = a_folder(tmp_path, names=BY_VOTES, seats=7, present=120)
    listed = [("姓名", heading), *((name, text * (name == "郑小暑")) for name in BY_VOTES)]
    a_workbook(folder / "candidates.xlsx", {"党委委员": listed})
    out = tally("count", a_workbook(folder / "b.xlsx", {"党委委员": one_team(BY_VOTES)}), cwd=folder).out
    assert (said in out, "只有18票" in out) == (True, bool(said))
