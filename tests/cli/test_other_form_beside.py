"""Single ballots beside tally sheets, and tally sheets beside single ballots: 丙 has 20 votes of 30, 丁 has 16."""

from __future__ import annotations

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
