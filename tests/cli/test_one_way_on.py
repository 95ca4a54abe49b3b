"""After a slip there is one thing to do, and what is offered for pasting works."""

from __future__ import annotations

import json
import re
import shlex
from pathlib import Path

import pytest

from building import a_folder, a_whole_folder, a_workbook, ballot_rows
from cli.test_every_way_in import EAST, WEST, a_town
from cli.test_round_the_totals import BALLOTS, HEAD, PEOPLE
from running import Run, tally
from trust.same_traces import Rows

pytestmark = pytest.mark.long


def codes(run: Run) -> list[str]:
    return [code for code in re.findall(r"(?m)^(?:错误|注意) (T\d+)", run.err) if code != "T263"]


def ticked(rows: Rows) -> Rows:
    return [["√" if cell == "○" else cell for cell in row] for row in rows]


@pytest.mark.parametrize("extra", ["", '[input]\nnumbering = "per-file"\n'])
def test_the_ruling_that_is_offered_makes_the_tie_that_was_foretold(extra: str, tmp_path: Path) -> None:
    ballots = [*["○×○○"] * 3, *["×○○○"] * 3, *["○○○×"] * 5, *["○○×○"] * 4, ("○", "○", "×", "○×")]
    a_whole_folder(tmp_path, ballots, extra=extra)
    run = tally("doubtful", "ballots.xlsx", cwd=tmp_path)
    assert "当选改为：甲一、乙二；丙三、丁四票数相等" in run.out
    lines = run.err[run.err.index("[[ruling]]") : run.err.index("read_as")]
    (tmp_path / "rulings.toml").write_text(lines + 'read_as = "赞成"\nby = "钱夏至"\nreason = "看过原票"\n', "utf-8")
    record = json.loads(tally("count", "ballots.xlsx", "--json", cwd=tmp_path).out)
    assert record["contests"][0]["outcome"]["tied"] == ["丁四", "丙三"]


def test_one_teams_sign_is_one_question(tmp_path: Path) -> None:
    a_workbook(a_town(tmp_path) / "东.xlsx", {"党委委员": [HEAD, *EAST]})
    a_workbook(tmp_path / "西.xlsx", {"党委委员": [HEAD, *ticked(WEST[:-1]), [60, "无法辨认", *"√√×××"]]})
    assert codes(tally("count", "东.xlsx", "西.xlsx", cwd=tmp_path)) == ["T681"]
    brief, whole = (tally("doubtful", *option, cwd=tmp_path).out for option in ((), ("--verbose",)))
    assert ("票号31—60（共30张）" in brief, "符号辨认不清" in brief) == (True, True)
    assert len(brief.splitlines()) < 20 < 80 < len(whole.splitlines())


def test_no_number_makes_an_untyped_workbook_a_finished_one(tmp_path: Path) -> None:
    tally("template", cwd=a_folder(tmp_path))
    assert codes(tally("count", "ballots.xlsx", "--collected=0", cwd=tmp_path)) == ["T655"]


@pytest.mark.parametrize(("line", "named"), [("# collected = 9", True), ("# collected =", False)])
def test_the_number_collected_stands_behind_a_hash(line: str, named: bool, tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path, contest=line) / "b.xlsx", {"党委委员": ballot_rows(["○○○×"] * 9)})
    run = tally("count", "b.xlsx", cwd=tmp_path)
    assert (codes(run), "删去行首的 #" in run.err) == (["T507"], named)


def test_one_file_at_two_places(tmp_path: Path) -> None:
    a_workbook(a_town(tmp_path) / "b.xlsx", {"党委委员": [HEAD, *EAST]})
    for place in "东西":
        tally("count", "b.xlsx", "--partial", "--place", place, cwd=tmp_path)
    assert codes(tally("merge", *tmp_path.glob("out/*.partial.json"), cwd=tmp_path)) == ["T351"]


def test_a_team_that_was_not_named(tmp_path: Path) -> None:
    for at, team in enumerate("一二三"):
        a_workbook(tmp_path / f"{team}组.xlsx", {"党委委员": [HEAD, *BALLOTS[20 * at : 20 * at + 20]]})
    assert tally("count", "一组.xlsx", "二组.xlsx", "--seats=4", cwd=tmp_path).err.count("三组.xlsx") == 1


@pytest.mark.parametrize("given", [("东.xlsx", "西.xlsx"), ("b.xlsx#党委委员", "b.xlsx#党委委员 (2)")])
def test_the_line_that_init_offers_counts_what_it_was_given(given: tuple[str, ...], tmp_path: Path) -> None:
    a_workbook(tmp_path / "b.xlsx", {"党委委员": [HEAD, *EAST], "党委委员 (2)": [HEAD, *WEST]})
    for name, rows in (("东", EAST), ("西", WEST)):
        a_workbook(tmp_path / f"{name}.xlsx", {"党委委员": [HEAD, *rows]})
    said = tally("init", "选举", "--from", *given, "--seats=4", cwd=tmp_path).err
    assert "填好 title" in said
    assert "收回选票60张" in tally(*shlex.split(said.rpartition("tally ")[2]), cwd=tmp_path).out


def test_ballots_are_not_taken_for_the_new_folder(tmp_path: Path) -> None:
    files = [a_workbook(tmp_path / f"{name}.xlsx", {"党委委员": [HEAD, *EAST]}) for name in "ab"]
    assert "先写新建的目录" in tally("init", "--from", *files, "--seats=4", cwd=tmp_path).err


def test_teams_figures_with_the_names_across(tmp_path: Path) -> None:
    block: Rows = [["姓名", *PEOPLE], ["赞成", 28, 25, 22, 20, 15, 10], ["不赞成", 2, 5, 8, 10, 15, 20]]
    a_workbook(a_town(tmp_path) / "b.xlsx", {"党委委员": [["第1组"], *block, [], ["第2组"], *block]})
    assert codes(tally("count", "b.xlsx", cwd=tmp_path)) == ["T319"]


def test_a_turned_sheet_with_one_person_in_both_committees(tmp_path: Path) -> None:
    people = [*(("党委委员", who) for who in PEOPLE[:4]), *(("纪委委员", who) for who in PEOPLE[3:])]
    rows = [[*who, *"○" * got, *"×" * (9 - got)] for who, got in zip(people, (9, 8, 7, 0, 6, 5, 0), strict=True)]
    a_workbook(tmp_path / "b.xlsx", {"S": [["职务", "姓名", *range(1, 10)], *rows]})
    contests = json.loads(tally("count", "b.xlsx", "--seats=3,2", "--json", cwd=tmp_path).out)["contests"]
    assert [{*one["outcome"]["elected"]} for one in contests] == [{*PEOPLE[:3]}, {*PEOPLE[3:5]}]


@pytest.mark.parametrize("nobody", ["无", "没有", "/"])
def test_a_form_that_demands_an_answer_where_nobody_is_written_in(nobody: str, tmp_path: Path) -> None:
    rows = [[f"2026/12/19 10:0{at}", "甲一、乙二", nobody] for at in range(10)]
    a_workbook(a_folder(tmp_path) / "b.xlsx", {"S": [["提交时间", "党委委员（多选）", "另选他人"], *rows]})
    [contest] = json.loads(tally("count", "b.xlsx", "--json", cwd=tmp_path).out)["contests"]
    assert (contest["ballots"]["valid"], contest["write_ins"]) == (10, [])


@pytest.mark.parametrize(
    ("heading", "text"),
    [("简历", "2010年参加工作，历任村文书、村委会主任。主席团已同意其不作为候选人"), ("序号", "退")],
)
def test_a_withdrawal_under_any_heading(heading: str, text: str, tmp_path: Path) -> None:
    rows = [["姓名", heading], [PEOPLE[0], text], *([who] for who in PEOPLE[1:])]
    a_workbook(a_folder(tmp_path) / "candidates.xlsx", {"党委委员": rows})
    assert "T279" in codes(tally("verify-margin", cwd=tmp_path))


@pytest.mark.parametrize("first", [[], ["一组"]])
def test_ballots_with_one_name_below_an_empty_row_are_no_table_of_votes(first: list[str], tmp_path: Path) -> None:
    above = [[*first, at, "、".join(PEOPLE[at % 3 :][:4])] for at in range(1, 21)]
    below = [[*[""] * len(first), at, PEOPLE[at % 2]] for at in range(21, 25)]
    head = [*["组别"] * len(first), "票号", "赞成的候选人"]
    a_workbook(tmp_path / "b.xlsx", {"党委委员": [head, *above, [], *below]})
    run = tally("count", "b.xlsx", "--seats=4", cwd=tmp_path)
    assert "选票24张" in run.out or codes(run) == ["T336"], run
