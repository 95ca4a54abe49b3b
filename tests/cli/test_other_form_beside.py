"""Single ballots beside tally sheets, and tally sheets beside single ballots: 丙 has 20 votes of 30, 丁 has 16."""

from __future__ import annotations

import random
import re
from collections.abc import Sequence
from pathlib import Path

import pytest

from building import NAMES, a_folder, a_workbook, ballot_rows
from cli.test_figures_of_teams import TEAMS, added, figures, marked
from running import tally

pytestmark = pytest.mark.long
Rows = Sequence[Sequence[object]]
TYPED = [
    marked(TEAMS["一组"])[0],
    *(row for at, got in enumerate(TEAMS.values()) for row in marked(got, 10 * at + 1)[1:]),
]


def told(folder: Path, counted: Rows, name: str, beside: Rows) -> list[str]:
    a_workbook(a_folder(folder, present=30) / "ballots.xlsx", {"党委委员": counted})
    a_workbook(folder / name, {"党委委员": beside})
    run = tally("count", "ballots.xlsx", cwd=folder)
    assert run.status == 0, run.err
    return [line.split()[1] for line in run.err.splitlines() if name in line]


@pytest.mark.parametrize(("box", "codes"), [("○○×○", ["T873"]), ("○○○×", [])])
@pytest.mark.parametrize("typed", [True, False])
def test_a_box_that_was_left_out(tmp_path: Path, typed: bool, box: str, codes: list[str]) -> None:
    hall = TYPED if typed else figures(added(TEAMS), 30)
    late = figures([5 * (sign == "○") for sign in box], 5) if typed else ballot_rows([box] * 5)
    assert told(tmp_path, hall, "流动票箱.xlsx", late) == codes


@pytest.mark.parametrize(("votes", "codes"), [(TEAMS["二组"], []), ((10, 9, 3, 8), ["T857"])])
def test_a_teams_second_count_beside_one_workbook(tmp_path: Path, votes: Sequence[int], codes: list[str]) -> None:
    assert told(tmp_path, TYPED, "复点.xlsx", figures(votes, team="第二组计票单（11-20号）")) == codes


@pytest.mark.parametrize("heading", ["{at}、{name}", "1、党委委员—{name}"])
def test_a_form_with_a_question_for_each_name_on_trial(tmp_path: Path, heading: str) -> None:
    head = ("序号", "提交答卷时间", *(heading.format(at=at, name=name) for at, name in enumerate(NAMES, 1)))
    words = {"○": "赞成", "×": "不赞成"}
    rows = [(row[0], f"2026/12/27 10:00:{row[0]:02}", *(words[str(sign)] for sign in row[1:5])) for row in TYPED[1:]]
    a_workbook(tmp_path / "form.xlsx", {"Sheet1": [head, *rows]})
    counted = tally("count", "form.xlsx", "--seats", 3, "--json", cwd=tmp_path).json["contests"][0]["candidates"]
    assert {one["name"]: one["approve"] for one in counted} == dict(zip(NAMES, added(TEAMS), strict=True))


@pytest.mark.parametrize(("last", "codes"), [(NAMES[2], []), (NAMES[3], ["T857"])])
def test_the_elected_in_a_row_under_a_tally_sheet(tmp_path: Path, last: str, codes: list[str]) -> None:
    rows = [*figures(added(TEAMS), 30), (), ("当选人", *NAMES[:2], last)]
    a_workbook(a_folder(tmp_path, present=30) / "ballots.xlsx", {"党委委员": rows})
    assert re.findall("T857", tally("count", "ballots.xlsx", cwd=tmp_path).err) == codes


@pytest.mark.parametrize("dropped", [0, 2])
def test_a_name_that_is_in_neither_list(tmp_path: Path, dropped: int) -> None:
    """丙 has 59 votes and 丁 has 58, unless two of hers were not typed."""
    opposed = [3] * 42 + [2] * 41 + [0, 1] * 8 + [0]
    random.Random(1).shuffle(opposed)
    lost = [at for at, who in enumerate(opposed) if who == 3][5 : 5 + 10 * dropped : 10]
    rows = [
        (
            at + 1,
            "、".join(name for one, name in enumerate(NAMES) if one != who and (one != 2 or at not in lost)),
            NAMES[who],
        )
        for at, who in enumerate(opposed)
    ]
    head = ("票号", "赞成的候选人", "不赞成的候选人")
    a_workbook(a_folder(tmp_path, present=100) / "ballots.xlsx", {"党委委员": [head, *rows]})
    assert ("可能是漏录的" in tally("count", "ballots.xlsx", cwd=tmp_path).err) == bool(dropped)


def test_a_list_of_void_ballots_beside_a_tally_sheet(tmp_path: Path) -> None:
    assert told(tmp_path, figures(added(TEAMS), 30), "登记.xlsx", [("票号", "原因"), (23, "有记号")]) == ["T511"]


def test_a_list_of_void_ballots_that_a_new_folder_leaves_behind(tmp_path: Path) -> None:
    a_workbook(tmp_path / "录入.xlsx", {"党委委员": TYPED})
    a_workbook(tmp_path / "登记.xlsx", {"Sheet1": [("票号", "原因"), (23, "有记号")]})
    assert "T885  登记.xlsx" in tally("init", "town", "--from", "录入.xlsx", "--seats", 3, cwd=tmp_path).err


@pytest.mark.parametrize(("heading", "status"), [("姓名（划×）", 1), ("姓名(×)", 1), ("姓名（淘汰）", 1), ("姓名", 0)])
def test_a_bracket_that_says_the_names_are_those_crossed_out(tmp_path: Path, heading: str, status: int) -> None:
    rows = [("票号", heading), *((at + 1, NAMES[at % 3 == 0]) for at in range(9))]
    a_workbook(a_folder(tmp_path, names=NAMES[:2], seats=1, present=9) / "ballots.xlsx", {"党委委员": rows})
    run = tally("count", "ballots.xlsx", cwd=tmp_path)
    assert (run.status, ("错误 T686" if status else "注意 T686") in run.err) == (status, True)
