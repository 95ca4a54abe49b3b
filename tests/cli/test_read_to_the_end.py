"""Tables that seem to end, or to begin again, where they do not; and two people who seem to be one."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import a_folder, a_workbook
from running import tally
from tally.ballots.layouts.tallies.tally_blocks import blocks_of
from tally.sheets.grid import grid_of_rows

pytestmark = pytest.mark.long

VOTES = {"王小满": 58, "周谷雨": 50, "马立春": 33, "何秋分": 39}
HEAD = [("收回选票", 60, "有效票", 60, "无效票", 0), ("候选人姓名", "赞成", "不赞成", "弃权")]
LINES = [(name, votes, 60 - votes, 0) for name, votes in VOTES.items()]


def approvals(folder: Path, *options: object) -> dict[str, int]:
    run = tally("count", "票.xlsx", *options, "--json", cwd=folder)
    assert run.status == 0, run.err
    return {who["name"]: who["approve"] for who in run.json["contests"][0]["candidates"]}


@pytest.mark.parametrize(("after", "empty"), [(1, 1), (3, 1), (3, 2)])
@pytest.mark.parametrize("trial", [True, False])
def test_empty_rows_among_the_candidates_of_a_tally_sheet(after: int, empty: int, trial: bool, tmp_path: Path) -> None:
    if not trial:
        a_folder(tmp_path, names=[*VOTES], present=60)
    a_workbook(tmp_path / "票.xlsx", {"党委委员": [*HEAD, *LINES[:after], *[()] * empty, *LINES[after:]]})
    assert approvals(tmp_path, *("--seats", 3) * trial) == VOTES


@pytest.mark.parametrize("figures", [(3, 0, 0), (50,)])
def test_somebody_written_in_below_an_empty_row_is_no_candidate(figures: tuple[int, ...], tmp_path: Path) -> None:
    a_workbook(tmp_path / "票.xlsx", {"党委委员": [*HEAD, *LINES, (), ("钱夏至", *figures)]})
    run = tally("count", "票.xlsx", "--seats", 3, cwd=tmp_path)
    assert ("候选人4名" in run.out, "T887" in run.err) == (True, True)


def test_ones_and_noughts_under_each_answer_where_nobody_abstains(tmp_path: Path) -> None:
    ballots = ["○○○×", "○○×○", "○×○○", "○○○×", "○○○×"] * 2
    answers = ("票号", *(text for answer in ("赞成", "不赞成", "弃权") for text in (answer, "", "", "")))
    rows = [(at, *(int(mark == sign) for sign in "○×_" for mark in one)) for at, one in enumerate(ballots, start=1)]
    a_folder(tmp_path, names=[*VOTES])
    a_workbook(tmp_path / "票.xlsx", {"党委委员": [answers, ("", *[*VOTES] * 3), *rows]})
    assert approvals(tmp_path) == dict(zip(VOTES, (10, 8, 8, 4), strict=True))
    assert "另外写着" not in tally("count", "票.xlsx", cwd=tmp_path).out


@pytest.mark.parametrize(("third", "fourth", "status"), [("王伟", "王伟", 1), ("王伟（东村）", "王伟（西村）", 0)])
def test_two_options_of_a_form_with_one_name(third: str, fourth: str, status: int, tmp_path: Path) -> None:
    last = [f"C.{third}", f"D.{fourth}", f"C.{third}"] * 4
    rows = [(at, f"2026/11/20 10:00:{at:02}", f"A.王小满┋B.周谷雨┋{one}") for at, one in enumerate(last, start=1)]
    a_workbook(tmp_path / "票.xlsx", {"Sheet1": [("序号", "提交答卷时间", "1、党委委员"), *rows]})
    run = tally("count", "票.xlsx", "--seats", 3, cwd=tmp_path)
    assert (run.status, "两个选项同名" in run.err, "候选人4名" in run.out) == (status, status == 1, status == 0), (
        run.err
    )


def test_the_number_of_candidates_given_for_the_seats(tmp_path: Path) -> None:
    rows = [(at, *("○○○×", "○○×○", "○×○○")[at * at % 7 % 3]) for at in range(1, 41)]
    a_workbook(tmp_path / "票.xlsx", {"党委委员": [("票号", *VOTES), *rows]})
    assert "T856" in tally("count", "票.xlsx", "--seats", 4, cwd=tmp_path).err


def test_a_matrix_question_whose_number_stands_before_every_name(tmp_path: Path) -> None:
    first, *others = VOTES
    headings = ("序号", "提交答卷时间", f"1、党委委员—{first}", *(f"1、{name}" for name in others))
    rows = [
        (at, f"2026/11/20 10:00:{at:02}", "赞成", "赞成", *("赞成", "不赞成")[:: 1 if at % 4 else -1])
        for at in range(1, 13)
    ]
    a_workbook(tmp_path / "票.xlsx", {"Sheet1": [headings, *rows]})
    assert approvals(tmp_path, "--seats", 3) == dict(zip(VOTES, (12, 12, 9, 3), strict=True))


def test_the_same_people_below_an_empty_row_are_no_part_of_the_list() -> None:
    rows = [*HEAD, *LINES, (), *LINES]
    [block] = blocks_of(grid_of_rows("票.xlsx", "党委委员", [[*map(str, row)] for row in rows]))
    assert block.end == len(HEAD) + len(LINES)


def test_a_form_that_shuffles_its_options(tmp_path: Path) -> None:
    answers = ["A.王小满┋B.周谷雨┋C.马立春", "A.周谷雨┋B.王小满┋D.何秋分", "B.马立春┋C.王小满┋D.周谷雨"] * 4
    rows = [(at, f"2026/11/20 10:00:{at:02}", one) for at, one in enumerate(answers, start=1)]
    a_workbook(tmp_path / "票.xlsx", {"Sheet1": [("序号", "提交答卷时间", "1、党委委员"), *rows]})
    assert approvals(tmp_path, "--seats", 3) == dict(zip(VOTES, (12, 12, 8, 4), strict=True))
