"""However a tally sheet lists those written in, their votes count, or it is said that they do not."""

from __future__ import annotations

import json
from collections.abc import Sequence
from itertools import product, zip_longest
from pathlib import Path

import pytest

from building import NAMES, a_folder, a_workbook
from running import tally

pytestmark = pytest.mark.long

Rows = list[list[object]]
HEADINGS = (
    "姓名 赞成 不赞成 弃权",
    "姓名 性别 赞成 不赞成 弃权",
    "姓名 不赞成 赞成 弃权",
    "序号 姓名 单位 赞成 不赞成 弃权",
)
LISTS = {
    "two columns": "另选他人 得票|钱夏至 {}",
    "a title": "另选他人|姓名 得票|钱夏至 {}",
    "numbered": "序号 另选他人 得票|1 钱夏至 {}",
    "with a unit": "另选他人 单位 票数|钱夏至 东村 {}",
    "no heading": "另选他人|钱夏至 {}",
    "one line": "另选他人 钱夏至 {}",
}


def a_team(name: str, approvals: Sequence[int], headings: str, listed: str, *, numbers_first: bool) -> Rows:
    *approvals, written_in = approvals
    people = (
        {"序号": at, "姓名": who, "性别": "男", "单位": "东村", "赞成": votes, "不赞成": 20 - votes, "弃权": 0}
        for at, (who, votes) in enumerate(zip(NAMES, approvals, strict=True), 1)
    )
    table: Rows = [[*headings.split()], *([one[key] for key in headings.split()] for one in people)]
    table += [[*line.split()] for line in listed.format(written_in).split("|")] if written_in else []
    numbers: Rows = [["领回", 20], ["有效", 20], ["无效", 0]]
    return [[name], *numbers, *table] if numbers_first else [[name], *table, *numbers]


def counted(folder: Path, headings: str, listed: str, first: int, gap: int, *, numbers_first: bool) -> object:
    """Return the votes of the one written in; "said" where they are warned of or refused."""
    teams = (("第一组", (19, 17, 8, 2, first)), ("第二组", (18, 16, 7, 3, 12)))
    left, right = (a_team(*team, headings, listed, numbers_first=numbers_first) for team in teams)
    width = len(headings.split()) + gap
    rows = [[*one, *[None] * (width - len(one)), *other] for one, other in zip_longest(left, right, fillvalue=())]
    a_workbook(a_folder(folder, present=40) / "票.xlsx", {"党委委员": rows})
    run = tally("count", "票.xlsx", "--json", cwd=folder)
    if run.status == 1 or "T887" in run.err:
        return "said"
    written_in = json.loads(run.out)["contests"][0]["write_ins"]
    return sum(one["approve"] for one in written_in if one["name"] == "钱夏至")


@pytest.mark.parametrize("listed", LISTS)
@pytest.mark.parametrize("headings", HEADINGS)
def test_no_vote_is_lost_in_silence(headings: str, listed: str, tmp_path: Path) -> None:
    for at, (first, gap, numbers_first) in enumerate(product((0, 11), (0, 1), (False, True))):
        got = counted(tmp_path / str(at), headings, LISTS[listed], first, gap, numbers_first=numbers_first)
        assert got in (first + 12, "said"), (first, gap, numbers_first)


@pytest.mark.parametrize("listed", ["two columns", "a title", "with a unit"])
@pytest.mark.parametrize("headings", HEADINGS[:3])
def test_a_table_with_its_own_heading_is_read(headings: str, listed: str, tmp_path: Path) -> None:
    assert counted(tmp_path, headings, LISTS[listed], 11, 1, numbers_first=True) == 23


def below_one_team(folder: Path, lines: str, headings: str = HEADINGS[1], before: Rows | None = None) -> str:
    """Return what is said of lines below a gap; `;` parts them, `|` their cells."""
    team = a_team("第二组", (18, 16, 7, 3, 0), headings, "", numbers_first=True)
    rows = [*(before or ()), *team, [], [], *([*line.split("|")] for line in lines.split(";"))]
    a_workbook(a_folder(folder, present=40 if before else 20) / "票.xlsx", {"党委委员": rows})
    return tally("count", "票.xlsx", cwd=folder).err


@pytest.mark.parametrize(
    "lines",
    [
        "另选他人|钱夏至 12票、冯小雪 3票",
        "另选他人：钱夏至（12票）和冯小雪（3票）",
        "另选：钱夏至|12",
        "钱夏至（另选）||12",
        "另选他人|钱夏至|||12",
        "得票|另选他人;12|钱夏至",
        "|非候选人|单位|得票;|钱夏至|东村|12",
        "另选他人|钱夏至|冯小雪|高雨水;第二组|12|3|2",
        "其他|钱夏至|冯小雪|高雨水;第二组|12|3|2",
        "自选人|钱夏至|冯小雪;|12|3",
        "钱夏至 12",
        "其他|钱夏至|冯小雪|高雨水;第二代表团|12|3|2",
        "其他|钱夏至|冯小雪|高雨水;赞成人数|12|3|2",
    ],
)
def test_votes_below_a_gap_are_said_not_to_count(lines: str, tmp_path: Path) -> None:
    assert "“钱夏至" in below_one_team(tmp_path, lines).partition("T887")[2]


@pytest.mark.parametrize(
    "lines",
    [
        "监票人|江月明||2",
        "代表团|王家村|李家庄|张湾;人数|8|7|5",
        "发票人|张建国|李秀英;发出|10|10",
        "计票组1",
        "过半数11票",
        "另选他人|无",
        "江月明||1|月|3|日",
    ],
)
def test_other_lines_name_nobody(lines: str, tmp_path: Path) -> None:
    assert "T887" not in below_one_team(tmp_path, lines)


@pytest.mark.parametrize(("line", "said"), [("钱夏至 10", True), ("钱夏至：10", True), ("应到 20", False)])
def test_a_name_and_a_figure_alone_on_another_sheet(line: str, said: bool, tmp_path: Path) -> None:
    team = a_team("第二组", (18, 16, 7, 3, 0), HEADINGS[0], "", numbers_first=True)
    a_workbook(a_folder(tmp_path, present=20) / "票.xlsx", {"党委委员": team, "Sheet2": [[line]]})
    assert ("T887" in tally("count", "票.xlsx", cwd=tmp_path).err) == said


@pytest.mark.parametrize(("label", "said"), [("另选他人|得票", True), ("另选他人合计|得票", False)])
def test_a_figure_that_another_team_has_too(label: str, said: bool, tmp_path: Path) -> None:
    first = [*a_team("第一组", (19, 17, 8, 2, 6), HEADINGS[0], LISTS["two columns"], numbers_first=True), []]
    assert ("T887" in below_one_team(tmp_path, f"{label};钱夏至|6", HEADINGS[0], first)) == said


@pytest.mark.parametrize(
    ("line", "said"),
    [
        ("另选他人：张伟获6票、冯小雪2票", False),
        ("另选他人：张伟获9票、冯小雪2票", True),
        ("合计：张伟9票、冯小雪5票", False),
    ],
)
def test_a_sentence_that_repeats_what_was_read(line: str, said: bool, tmp_path: Path) -> None:
    listed = "另选他人 得票 单位|张伟 {} 王家村|冯小雪 2 李庄村"
    first = [*a_team("第一组", (19, 17, 8, 2, 6), HEADINGS[0], listed, numbers_first=True), []]
    assert ("T887" in below_one_team(tmp_path, line, HEADINGS[0], first)) == said


def test_a_name_that_the_team_beside_has_in_the_same_row(tmp_path: Path) -> None:
    left = a_team("第一组", (19, 17, 8, 2, 3), HEADINGS[0], "另选他人 得票|冯小雪 {} - 钱夏至 9", numbers_first=True)
    right = a_team("第二组", (18, 16, 7, 3, 12), HEADINGS[0], LISTS["two columns"], numbers_first=True)
    rows = [[*one, *[None] * (6 - len(one)), *other] for one, other in zip(left, right, strict=True)]
    a_workbook(a_folder(tmp_path, present=40) / "票.xlsx", {"党委委员": rows})
    assert "“钱夏至”像是另选的人" in tally("count", "票.xlsx", cwd=tmp_path).err


def test_an_option_for_others_that_is_not_ticked(tmp_path: Path) -> None:
    head = ["序号", "提交答卷时间", *(f"1、党委委员({name})" for name in (*NAMES, "另选他人"))]
    rows = [head, *([at, f"2026/11/20 10:1{at}:00", *["TRUE"] * 3, "FALSE", "FALSE"] for at in range(10))]
    a_folder(tmp_path, extra='\n[input]\ntyped = { "TRUE" = "○", "FALSE" = "×" }\n')
    a_workbook(tmp_path / "票.xlsx", {"党委委员": rows})
    run = tally("count", "票.xlsx", cwd=tmp_path)
    assert ("有效票10张" in run.out, "false" in (run.out + run.err).lower()) == (True, False), run.err


@pytest.mark.parametrize("numbers_first", [False, True])
def test_a_table_that_begins_under_the_running_numbers(numbers_first: bool, tmp_path: Path) -> None:
    headings = "序号 姓名 赞成 不赞成 弃权"
    assert counted(tmp_path, headings, LISTS["with a unit"], 11, 1, numbers_first=numbers_first) == 23
