"""A message speaks of the sheet that people have before them, and what it advises can be done there."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from building import NAMES, TEN, a_folder, a_workbook, ballot_rows
from running import Run, tally

pytestmark = pytest.mark.long

RULINGS = ["选票类别", "票号", "列", "认定为", "裁定人", "理由"]


def counted(folder: Path, rows: list[list[Any]]) -> Run:
    a_workbook(a_folder(folder) / "票.xlsx", {"Sheet1": rows})
    return tally("count", "票.xlsx", "--json", cwd=folder)


def the(code: str, run: Run) -> Any:
    (problem,) = (one for one in run.json["problems"] if one["code"] == code)
    return problem


def answers(options: tuple[str, ...] = NAMES) -> list[list[Any]]:
    ticked = ("┋".join(name for name, sign in zip(options, one, strict=True) if sign == "○") for one in TEN)
    rows = ([at, f"2026/11/20 10:{at:02}:{at * 7 % 60:02}", "微信", names] for at, names in enumerate(ticked, 1))
    return [["序号", "提交答卷时间", "来源", "1、请选择党委委员"], *rows]


def test_a_heap_without_marks_is_no_empty_row(tmp_path: Path) -> None:
    rows: list[list[Any]] = [["张数", *NAMES, "备注"], [5, *"○○○×"], [2], [3, *"○○×○"]]
    assert the("T336", counted(tmp_path, rows))["found"] == "这一行写着2张，却没有符号"
    rows[2] += ["", "", "", "", "空白票"]
    assert [one["abstain"] for one in counted(tmp_path, rows).json["contests"][0]["candidates"]] == [2] * 4


def test_a_form_exported_as_numbers_of_options(tmp_path: Path) -> None:
    problem = the("T353", counted(tmp_path, answers(tuple("1234"))))
    assert (problem["place"], "按选项文本导出" in problem["remedy"]) == ("票.xlsx › Sheet1", True)


def test_a_list_with_a_time_is_not_called_a_form(tmp_path: Path) -> None:
    assert "表单" not in the("T353", counted(tmp_path, [["事项", "完成时间"], ["布置会场", "8:00"]]))["found"]


def test_a_bare_name_on_a_form_is_asked_about_without_a_paper(tmp_path: Path) -> None:
    rows = answers()
    rows[0].append("2、另选他人")
    rows[-1].append("钱夏至")
    assert "加“另选他人1符号”一列：算赞成的，姓名旁填“赞成”" in the("T682", counted(tmp_path, rows))["remedy"]
    rows[0].append("另选他人1符号")
    rows[-1].append("赞成")
    assert counted(tmp_path, rows).status == 0


@pytest.mark.parametrize(
    ("theirs", "said"),
    [
        ((10, "丁四", "不赞成"), "票号10的同一处，这里与 甲.xlsx › 裁定"),
        ((9, "丁四", "不赞成"), "不在用来计票的文件里"),
        ((10, "丙三", "不赞成"), "不在用来计票的文件里"),
        ((10, "丁四", "赞成"), ""),
    ],
)
def test_two_entries_with_rulings_of_their_own(theirs: tuple[Any, ...], said: str, tmp_path: Path) -> None:
    rows = ballot_rows([*TEN[:9], "×○○？"])
    for file, ruling in (("甲.xlsx", (10, "丁四", "赞成")), ("乙.xlsx", theirs)):
        ruled = [RULINGS, ["党委委员", *ruling, "罗白云", "对照原票"]]
        a_workbook(a_folder(tmp_path) / file, {"党委委员": rows, "裁定": ruled})
    err = tally("count", "甲.xlsx", "--second", "乙.xlsx", cwd=tmp_path).err
    assert ("T511" in err, said in err) == (bool(said), True), err


@pytest.mark.parametrize("corner", ["姓名\n序号", "序号\\候选人"])
def test_a_corner_with_a_line_through_it_over_running_numbers(corner: str, tmp_path: Path) -> None:
    rows = [[*row] for row in ballot_rows(TEN, (corner, *NAMES))]
    assert [one["approve"] for one in counted(tmp_path, rows).json["contests"][0]["candidates"]] == [9, 10, 7, 3]


def test_a_heading_of_two_lines_is_quoted_in_one(tmp_path: Path) -> None:
    rows = [[*row] for row in ballot_rows(TEN, ("票号", *NAMES, "盖章\n与否"))]
    assert the("T331", counted(tmp_path, rows))["found"].startswith("“盖章 与否”")


@pytest.mark.parametrize(("last", "codes"), [((4, 6, "/"), set()), ((4, 5, "/"), {"T374"}), (("/", 10, "/"), {"T372"})])
def test_cells_of_a_tally_sheet_that_are_ruled_off(last: tuple[Any, ...], codes: set[str], tmp_path: Path) -> None:
    figures = zip(NAMES, [(9, 1, "/"), (10, "—", "—"), (7, 2, 1), last], strict=True)
    rows: list[list[Any]] = [["领回", 10], ["有效", 10], ["无效", 0], ["姓名", "赞成", "不赞成", "弃权"]]
    run = counted(tmp_path, [*rows, *([name, *own] for name, own in figures)])
    assert {one["code"] for one in run.json["problems"] if one["severity"] == "error"} == codes


def test_a_trial_of_two_entries_names_no_election_file(tmp_path: Path) -> None:
    for file, ballots in (("甲.xlsx", TEN), ("乙.xlsx", ["○○×○", *TEN[1:]])):
        a_workbook(tmp_path / file, {"党委委员": ballot_rows(ballots)})
    err = tally("count", "甲.xlsx", "--second", "乙.xlsx", "--seats", 3, cwd=tmp_path).err
    assert ("T614  甲.xlsx" in err, "election.toml" in err) == (True, False), err


@pytest.mark.parametrize(
    ("foot", "codes"),
    [
        ([["说明：1.赞成的画○。"], ["2.本表一式两份，一份存档。"], ["3、唱票、记票各一人。"]], set()),
        ([["说明：1.赞成的画○。"], ["2.得票过半数的候选人多于应选名额时，以得票多的当选。"]], set()),
        ([["说明：1.赞成的画○。"], ["2.流动票箱的选票另表统计。"]], {"T885"}),
        ([["3、唱票、记票各一人。"]], {"T343"}),
        ([["总票数", 10]], set()),
        ([["总票数", 12]], {"T857"}),
    ],
)
def test_the_usual_lines_below_the_ballots(foot: list[list[Any]], codes: set[str], tmp_path: Path) -> None:
    run = counted(tmp_path, [*map(list, ballot_rows(TEN)), [], *foot])
    assert {one["code"] for one in run.json["problems"] if one["severity"] != "info"} == codes


@pytest.mark.parametrize(
    ("numbers", "last", "codes"),
    [
        ("收回选票10张，全部有效", (4, 6), set()),
        ("收回10张，无废票", (4, "", 6), set()),
        ("收回10张，全部有效", (4, 5), {"T372"}),
        ("收回10张，全部有效", ("", 10), {"T372"}),
        ("收回10张，并非全部有效", (4, 6, 0), {"T372"}),
        ("收回11张，有效10张，无废票", (4, 6), {"T373"}),
    ],
)
def test_noughts_left_out_of_a_tally_sheet(numbers: str, last: Any, codes: set[str], tmp_path: Path) -> None:
    figures = zip(NAMES, [(9, 1, 0), (10, 0, 0), (7, 2, 1), last], strict=True)
    run = counted(tmp_path, [[numbers], ["姓名", "赞成", "不赞成", "弃权"], *([name, *own] for name, own in figures)])
    assert {one["code"] for one in run.json["problems"] if one["severity"] == "error"} == codes
    if not codes:
        [contest] = run.json["contests"]
        answers = [contest["candidates"][-1][kind] for kind in ("approve", "oppose", "abstain")]
        assert (contest["ballots"]["valid"], answers) == (10, [one or 0 for one in (*last, 0)[:3]])


def test_votes_with_their_figures_in_words_are_called_votes(tmp_path: Path) -> None:
    votes = zip(NAMES, [9, 10, 7, 4], "玖拾柒肆", strict=True)
    assert the("T319", counted(tmp_path, [["姓名", "得票数", "大写"], *map(list, votes)]))["place"].endswith("A1")
