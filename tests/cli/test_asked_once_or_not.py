"""What is asked of a sheet is asked once, with its cause, and not at all where nothing depends on the answer."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

import pytest

from building import NAMES, TEN, a_folder, a_whole_folder, a_workbook, ballot_rows, edit_settings
from cli.test_sorted_in_the_middle import a_box, counted
from running import tally

pytestmark = pytest.mark.long


@pytest.mark.parametrize("shown", ["1月6日", "6-Jan", "Jan-45", "2026/1/6", "1/6/2026"])
def test_a_range_that_became_a_day_in_a_csv(shown: str, tmp_path: Path) -> None:
    lines = [("票号", *NAMES), (shown, *"○○○×"), *((str(at), *"○○×○") for at in range(7, 11))]
    (a_folder(tmp_path) / "党委委员.csv").write_text("\n".join(map(",".join, lines)), encoding="utf-8")
    run = tally("count", "党委委员.csv", cwd=tmp_path)
    assert (run.status, "A2" in run.err, "“张数”" in run.err) == (1, True, True)


def test_rows_that_nobody_typed_were_not_dragged(tmp_path: Path) -> None:
    box = a_box(0, 60)
    said = counted(tmp_path / "untyped", [*box[:20], *["_" * 9] * 20, *box[40:]]).err
    assert ("T684" in said, "T883" in said) == (True, False)
    said = counted(tmp_path / "both", ["_" * 9, *box[1:20], *["×○○○○○×○○"] * 20, *box[40:]]).err
    assert ("T684" in said, "T883" in said) == (True, True)


@pytest.mark.parametrize(("marks", "asked"), [("○○__", False), ("○○×_", True), ("○○○_", True), ("○?__", True)])
def test_a_name_without_a_sign_on_which_nothing_depends(marks: str, asked: bool, tmp_path: Path) -> None:
    ballots: list[Sequence[str]] = [*TEN[:9], (*marks, "钱夏至")]
    edit_settings(a_whole_folder(tmp_path, ballots), ('writein_unmarked = "abstain"', ""))
    run = tally("count", "ballots.xlsx", cwd=tmp_path)
    assert (run.status == 1, "T112" in run.err) == (asked, asked)
    assert asked or tally("verify", cwd=tmp_path).status == 0


@pytest.mark.parametrize("line", ["本页完", "大会秘书处", "中共样板镇委员会", "镇组织办 2026年12月", "制表 柳青青"])
def test_a_signing_off_is_nobody_and_no_ballot(line: str, tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path) / "candidates.xlsx", {"党委委员": [("姓名",), *zip(NAMES), (line,)]})
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": [*ballot_rows(TEN), (line,)]})
    [contest] = tally("count", "ballots.xlsx", "--json", cwd=tmp_path).json["contests"]
    assert (len(contest["candidates"]), contest["ballots"]["valid"]) == (4, 10)


@pytest.mark.parametrize("line", ["后附", "下转第2页", "未完待续", "详见附表", "合共", "END"])
def test_a_word_that_leads_on_proves_no_margin(line: str, tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path) / "candidates.xlsx", {"党委委员": [("姓名",), *zip(NAMES[:3]), (line,)]})
    assert tally("verify-margin", "--json", cwd=tmp_path).json[0]["candidates"] == 3


def test_a_number_with_a_word_is_no_signing_off(tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"党委委员": [*ballot_rows(TEN), ("11 复核",)]})
    assert tally("count", "ballots.xlsx", cwd=tmp_path).status == 1


@pytest.mark.parametrize("short", ["阿依古丽", "买买提"])
def test_a_long_name_and_its_everyday_form(short: str, tmp_path: Path) -> None:
    a_whole_folder(tmp_path, [*TEN[:7], *((*"○○××", name, "○") for name in (short, *["阿依古丽·买买提"] * 2))])
    assert tally("count", "ballots.xlsx", cwd=tmp_path).err.count("T269") == 1


@pytest.mark.parametrize("twice", [False, True])
def test_senders_are_known_by_their_names_under_any_heading(twice: bool, tmp_path: Path) -> None:
    people = [surname + given for surname in "赵钱孙李" for given in ("建国", "秀英", "志强", "桂兰")]
    people[5] = people[5 - twice]
    rows = [(at, f"2026/11/20 10:{at:02}:07", who, "┋".join(NAMES[at % 2 :][:3])) for at, who in enumerate(people, 1)]
    head = ("序号", "提交答卷时间", "您是", "请选择您赞成的党委委员候选人")
    a_workbook(a_folder(tmp_path, present=16) / "ballots.xlsx", {"Sheet1": [head, *rows]})
    said = tally("count", "ballots.xlsx", cwd=tmp_path).err
    assert ("T886" in said, people[4] in said) == (twice, False)


def test_where_a_name_needs_no_cross_its_sign_matters(tmp_path: Path) -> None:
    a_whole_folder(tmp_path, [*TEN[:9], (*"○○__", "钱夏至")])
    edit_settings(tmp_path, ('writein_unmarked = "abstain"', "writein_needs_oppose = false"))
    assert "T112" in tally("count", "ballots.xlsx", cwd=tmp_path).err


def test_beside_a_name_that_waits_for_a_ruling_the_sign_is_asked_for(tmp_path: Path) -> None:
    head = ("票号", *NAMES, "另选他人1", "另选他人1符号", "另选他人2", "另选他人2符号")
    rows = ballot_rows([*TEN[:9], (*"○___", "钱夏至", "", "林小寒", "?")], head)
    a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"党委委员": rows})
    edit_settings(tmp_path, ('writein_unmarked = "abstain"', ""), ("writein_boxes = 1", "writein_boxes = 2"))
    assert "T112" in tally("count", "ballots.xlsx", cwd=tmp_path).err
