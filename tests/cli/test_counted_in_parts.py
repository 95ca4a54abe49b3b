"""Hand counts by parts or without headings, a team's sheet that gives no ballots, and honest signatures."""

from __future__ import annotations

import re
from collections.abc import Sequence
from pathlib import Path

import numpy as np
import pytest

from building import a_folder, a_workbook
from running import tally

pytestmark = pytest.mark.long
Rows = Sequence[Sequence[object]]
NAMES = ("王小满", "周谷雨", "何秋分", "陈大雪")
KINDS = ["○○○×", "○○×○", "○○○×", "○×○○", "○○×○", "×○○○", "○○○×"]
BALLOTS = [KINDS[at * at * at // 11 % 7] for at in range(60)]
TYPED = [("票号", *NAMES), *((at, *marks) for at, marks in enumerate(BALLOTS, 1))]
PARTS = [[sum(marks[at] == "○" for marks in BALLOTS[first:][:20]) for at in range(4)] for first in (0, 20, 40)]


def told(town: Path, sheets: dict[str, Rows]) -> list[str]:
    a_workbook(town / "ballots.xlsx", sheets)
    return re.findall(r"(?<=[意误] )T(?!378)\d+", tally("count", "ballots.xlsx", "--seats", "3", cwd=town).err)


def tally_sheet(votes: Sequence[int]) -> Rows:
    rows = [(name, got, 20 - got, 0) for name, got in zip(NAMES, votes, strict=True)]
    return [("姓名", "赞成", "不赞成", "弃权"), *rows, ("领回", 20), ("有效", 20), ("无效", 0)]


@pytest.mark.parametrize("swapped", [False, True])
@pytest.mark.parametrize("across", [False, True])
@pytest.mark.parametrize("teams", [("一组", "二组", "三组"), ("东片", "西片", "机关"), ("1-20", "21-40", "41-60")])
def test_parts_without_their_sum(teams: tuple[str, ...], across: bool, swapped: bool, tmp_path: Path) -> None:
    parts = [[*votes[:2], votes[3], votes[2]] if swapped else votes for votes in PARTS]
    rows: Rows = [("姓名", *NAMES), *((team, *votes) for team, votes in zip(teams, parts, strict=True))]
    sheets = {"党委委员": TYPED, "唱票": rows if across else [*zip(*rows, strict=True)]}
    assert {*told(tmp_path, sheets)} == ({"T857"} if swapped else set())


@pytest.mark.parametrize(
    ("name", "rows"),
    [
        ("三组", [NAMES, PARTS[2]]),
        ("三组", [("姓名", "反对", "弃权"), *((name, 20 - got, 0) for name, got in zip(NAMES, PARTS[2], strict=True))]),
        ("Sheet3", [("第三组计票结果",), ("姓名", "得票"), *zip(NAMES, PARTS[2], strict=True)]),
        ("Sheet3", [("姓名", "得票"), *zip(NAMES, (7, 9, 2, 12), strict=True)]),
    ],
)
def test_a_teams_sheet_that_gives_no_ballots(name: str, rows: Rows, tmp_path: Path) -> None:
    assert "T879" in told(tmp_path, {"一组": TYPED[:21], "二组": [TYPED[0], *TYPED[21:41]], name: rows})


@pytest.mark.parametrize("off", [0, 9])
def test_the_sum_of_tally_sheets_with_votes_alone(off: int, tmp_path: Path) -> None:
    votes = [*map(sum, zip(*PARTS, strict=True))]
    votes[2:] = (votes[2] - off, votes[3] + off)
    sheets = {f"{team}组": tally_sheet(part) for team, part in zip("一二三", PARTS, strict=True)}
    assert told(tmp_path, {**sheets, "汇总": [("姓名", "得票"), *zip(NAMES, votes, strict=True)]}) == ["T857"] * bool(
        off
    )


def test_no_sum_is_held_against_sheets_of_which_one_is_refused(tmp_path: Path) -> None:
    sheets = {f"{team}组": [*tally_sheet(part)] for team, part in zip("一二三", PARTS, strict=True)}
    sheets["三组"][3] = (NAMES[2], PARTS[2][2], 0, 0)
    assert told(tmp_path, {**sheets}) == ["T374"]


@pytest.mark.parametrize(
    ("line", "said"),
    [
        ("有效票60张，空白票5张", True),
        ("应到65人，全部到会", True),
        ("注：共65人", True),
        ("有效票60张，空白票0张", False),
        ("应到60人，全部到会", False),
    ],
)
def test_blank_ballots_that_nobody_typed(line: str, said: bool, tmp_path: Path) -> None:
    assert told(tmp_path, {"党委委员": [*TYPED, (), (line,)]}) == ["T857"] * said


@pytest.mark.parametrize("layout", ["turned", "names"])
def test_a_line_of_signatures_is_nobody(layout: str, tmp_path: Path) -> None:
    chosen = ("、".join(name for name, mark in zip(NAMES, marks, strict=True) if mark == "○") for marks in BALLOTS)
    rows: Rows = (
        [*zip(*TYPED, strict=True)] if layout == "turned" else [("票号", "赞成的候选人"), *enumerate(chosen, 1)]
    )
    assert told(tmp_path, {"党委委员": [*rows, (), ("监票人：罗白云", "", "", "计票人：柳青、江月")]}) == []


def test_a_turned_file_of_fewer_ballots_than_candidates(tmp_path: Path) -> None:
    a_workbook(tmp_path / "甲.xlsx", {"Sheet1": TYPED})
    a_workbook(tmp_path / "乙.xlsx", {"Sheet1": [*zip(*TYPED[:3], strict=True)]})
    assert "选票62张" in tally("count", "甲.xlsx", "乙.xlsx", "--seats", "3", cwd=tmp_path).out


@pytest.mark.parametrize("swapped", [False, True])
@pytest.mark.parametrize(
    ("name", "votes", "listed"),
    [
        ("{at}.{name}", "{}", 4),
        ("{at}、{name}", "{}", 4),
        ("{name}：", "{}", 4),
        ("{name}", "{}张", 4),
        ("{name}", "{}（复点）", 4),
        ("{name}", "{}", 3),
    ],
)
def test_a_hand_count_however_it_is_spelt(name: str, votes: str, listed: int, swapped: bool, tmp_path: Path) -> None:
    counted = sorted(zip(map(sum, zip(*PARTS, strict=True)), NAMES, strict=True), reverse=True)
    last, first = (1 + NAMES.index(who) for _, who in counted[2:])
    order = [{last: first, first: last}.get(at, at) if swapped else at for at in range(5)]
    typed = [TYPED[0], *([row[at] for at in order] for row in TYPED[1:])]
    rows = [(name.format(at=at, name=who), votes.format(got)) for at, (got, who) in enumerate(counted[:listed], 1)]
    assert told(tmp_path, {"党委委员": typed, "Sheet2": [("姓名", "得票"), *rows]}) == ["T857"] * swapped


@pytest.mark.parametrize(("team", "said"), [("演练", ["T891"]), ("二组", [])])
def test_rows_of_a_rehearsal_among_the_teams(team: str, said: list[str], tmp_path: Path) -> None:
    rows = [(*row, "组别" if not at else team if at > 45 else "一组") for at, row in enumerate(TYPED)]
    assert told(tmp_path, {"党委委员": rows}) == said


@pytest.mark.parametrize(
    ("name", "rows"),
    [
        ("议程", [("时间", "内容", "主持人"), ("8:30", "清点人数", NAMES[0]), ("9:00", "投票", NAMES[1])]),
        ("基本情况", [("姓名", "年龄", "党龄"), *((name, 40 + at, 9 + at) for at, name in enumerate(NAMES))]),
    ],
)
def test_papers_of_the_meeting_hold_no_ballots(name: str, rows: Rows, tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path, names=NAMES, present=60) / "ballots.xlsx", {"党委委员": TYPED})
    a_workbook(tmp_path / f"{name}.xlsx", {"Sheet1": rows})
    run = tally("count", "ballots.xlsx", cwd=tmp_path)
    assert ("选票60张" in run.out, "T873" in run.err) == (True, False)


@pytest.mark.parametrize(("first", "said"), [(1, False), (4, True), (21, False)])
def test_a_team_whose_numbers_begin_late(first: int, said: bool, tmp_path: Path) -> None:
    for at, team in enumerate("一二三"):
        rows = [(number, *marks) for number, marks in enumerate(BALLOTS[20 * at :][:20], first if at == 1 else 1)]
        a_workbook(tmp_path / f"{team}组.xlsx", {"党委委员": [TYPED[0], *rows]})
    run = tally("count", "一组.xlsx", "二组.xlsx", "三组.xlsx", "--seats", "3", cwd=tmp_path)
    assert ("选票60张" in run.out, "二组.xlsx › 党委委员\n    没有票号1" in run.err) == (True, said)


def test_somebody_in_two_lists_side_by_side(tmp_path: Path) -> None:
    votes = map(sum, zip(*PARTS, strict=True))
    others = zip((NAMES[3], "赵立冬", "吴小寒", "冯芒种"), (59, 50, 40, 30), strict=True)
    rows = [(name, got, "", *other) for name, got, other in zip(NAMES, votes, others, strict=True)]
    assert "T857" not in told(tmp_path, {"党委委员": TYPED, "结果": [("姓名", "得票", "", "姓名", "得票"), *rows]})


VOTES = [*map(sum, zip(*PARTS, strict=True))]
AGAINST = [60 - got for got in VOTES]


@pytest.mark.parametrize(
    "rows",
    [
        [("组别", *NAMES), *((f"第{at}组", *part) for at, part in enumerate(PARTS, 1)), ("名次", 2, 1, 3, 4)],
        [("项目", *NAMES), ("赞成", *VOTES), ("反对", *AGAINST), ("合计", 60, 60, 60, 60)],
        [("姓名", "赞成", "不赞成", "总票数"), *zip(NAMES, VOTES, AGAINST, [60] * 4, strict=True)],
        [("姓名", "前20张", "前40张", "全部60张"), *zip(NAMES, *np.cumsum(PARTS, axis=0).tolist(), strict=True)],
        [("候选人预选结果",), ("姓名", "得票"), *zip(NAMES, VOTES[::-1], strict=True)],
        [NAMES, (1, 2, 3, 4)],
    ],
    ids=["ranks", "all answers across", "all answers", "running totals", "an earlier vote", "numbers"],
)
def test_figures_that_are_no_approvals_of_this_vote(rows: Rows, tmp_path: Path) -> None:
    assert told(tmp_path, {"党委委员": TYPED, "汇总": rows}) == []
