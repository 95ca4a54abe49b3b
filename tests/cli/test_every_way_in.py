"""What a count of all files would be told is told in a merge, a second entry and a trial too."""

from __future__ import annotations

import json
import shutil
from dataclasses import replace
from pathlib import Path
from random import Random
from zipfile import ZipFile

import numpy as np
import pytest

from building import a_folder, a_whole_folder, a_workbook, ballot_rows, edit_settings
from cli.test_lists_as_people_make_them import listed
from cli.test_round_the_totals import BALLOTS, HEAD, PEOPLE, counted, totals, with_totals
from running import Run, tally
from tally.ballots.notes.unused_sheets import whole_sheet
from tally.counting.slips.long_runs import longest_equal
from tally.domain.legend import Mark
from tally.sheets.grid import grid_of_rows
from trust.same_traces import Rows
from trust.test_same_traces import warned

pytestmark = pytest.mark.long

EAST, WEST = BALLOTS[:30], BALLOTS[30:]
LEADER = max(totals()[1:], key=lambda row: int(str(row[1])))[0]
MISCOUNTED = [[name, 31 if name == LEADER else got] for name, got in totals()]


def a_town(folder: Path, **sheets: Rows) -> Path:
    a_workbook(a_folder(folder, present=60, seats=4) / "candidates.xlsx", {"党委委员": listed(*PEOPLE), **sheets})
    return folder


def merged(root: Path, by_hand: Rows, foot: Rows = ()) -> Run:
    main = a_town(root / "总")
    for place, sheets in (
        ("东片", {"党委委员": [HEAD, *EAST, *foot], "唱票": by_hand}),
        ("西片", {"党委委员": [HEAD, *WEST]}),
    ):
        a_workbook(a_town(root / place) / f"{place}.xlsx", sheets)
        assert not warned(tally("count", f"{place}.xlsx", "--partial", "--place", place, cwd=root / place))
    return tally("merge", *(shutil.copy(one, main) for one in sorted(root.glob("*/out/*.json"))), cwd=main)


@pytest.mark.parametrize(
    ("by_hand", "said"),
    [(MISCOUNTED, True), (totals(BALLOTS[:36]), True), (totals(), False), (totals(EAST), False)],
    ids=["the hall's, with another winner", "of six more than were typed", "the hall's", "its own"],
)
def test_a_hand_count_reaches_the_merge(by_hand: Rows, said: bool, tmp_path: Path) -> None:
    run = merged(tmp_path, by_hand)
    assert run.status != 1
    assert ("T857  东片.xlsx › 唱票 › B1" in run.err) == said, run.err
    assert ("by_hand" in json.loads((tmp_path / "总/东片.partial.json").read_bytes())) == (by_hand != totals(EAST))


@pytest.mark.parametrize("by_hand", [MISCOUNTED, totals()])
def test_the_halls_hand_count_in_one_file_of_a_second_entry(by_hand: Rows, tmp_path: Path) -> None:
    a_workbook(a_town(tmp_path) / "甲.xlsx", {"党委委员": [HEAD, *BALLOTS]})
    a_workbook(tmp_path / "乙1.xlsx", {"党委委员": [HEAD, *EAST], "唱票": by_hand})
    a_workbook(tmp_path / "乙2.xlsx", {"党委委员": [HEAD, *WEST]})
    run = tally("count", "甲.xlsx", "--second=乙1.xlsx", "--second=乙2.xlsx", cwd=tmp_path)
    assert (run.status != 1, "T857" in warned(run)) == (True, by_hand is MISCOUNTED)


@pytest.mark.parametrize(
    ("note", "shown"),
    [("第3、4列录反了", True), ("两张选票应作废", True), ("发票作废", False), ("纪委谈话：何秋分的说法存疑", False)],
)
@pytest.mark.parametrize("kind", ["txt", "xlsx"])
def test_a_slip_beside_a_trial(note: str, shown: bool, kind: str, tmp_path: Path) -> None:
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": [HEAD, *BALLOTS]})
    if kind == "txt":
        (tmp_path / "便条.txt").write_text(note, "utf-8")
    else:
        a_workbook(tmp_path / "便条.xlsx", {"Sheet1": [[note]]})
    run = tally("count", "ballots.xlsx", "--seats=4", cwd=tmp_path)
    assert (note in run.account + run.err) == shown


@pytest.mark.parametrize("rows", [[["票号", "原因"], [16, "未盖章"]], [["11:00", "两张选票未盖章", "江月明"]]])
def test_what_the_candidates_workbook_says_of_ballots(rows: Rows, tmp_path: Path) -> None:
    a_workbook(a_town(tmp_path, 记录=rows) / "ballots.xlsx", {"党委委员": [HEAD, *BALLOTS]})
    assert "未盖章" in tally("count", "ballots.xlsx", cwd=tmp_path).account


def test_a_second_figure_for_somebody_is_shown_first(tmp_path: Path) -> None:
    assert "统计：“何秋分 7”" in with_totals(tmp_path, [*totals(), [], ["何秋分", 7]]).account


@pytest.mark.parametrize(("remark", "shown"), [("因病长期住院", False), ("领了票没有投", True)])
def test_a_roster_that_is_not_called_one(remark: str, shown: bool, tmp_path: Path) -> None:
    people = [[at, f"钱{chr(0x5C71 + at)}", "东村", remark * (at == 7)] for at in range(1, 41)]
    sheets = {"党委委员": [HEAD, *BALLOTS], "Sheet2": [["序号", "姓名", "住址", "备注"], *people]}
    run = counted(tmp_path, {"ballots": sheets})
    assert (remark in run.err + run.account) == shown


@pytest.mark.parametrize(("sign", "codes"), [("○", ["T515"]), ("圈儿", ["T339", "T515"])])
def test_totals_with_somebody_written_in_are_one_cause(sign: str, codes: list[str], tmp_path: Path) -> None:
    rows = [HEAD, [1, sign, *BALLOTS[0][2:]], *BALLOTS[1:], [], *totals(), ["钱夏至", 33]]
    a_workbook(a_town(tmp_path) / "ballots.xlsx", {"党委委员": rows})
    told = tally("count", "ballots.xlsx", cwd=tmp_path).err.splitlines()
    assert sorted(line.split()[1] for line in told if line.startswith("错误")) == codes


def test_a_remark_of_so_many_copies_is_refused(tmp_path: Path) -> None:
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": [["票号", *PEOPLE, "备注"], [1, *"○○○○××", "一式6份"]]})
    assert "T385" in tally("count", "ballots.xlsx", "--seats=4", cwd=tmp_path).err


def test_a_letter_in_a_number_is_named_with_its_line(tmp_path: Path) -> None:
    edit_settings(a_whole_folder(tmp_path), ("present = 10", "present = 1O"))
    number = (tmp_path / "election.toml").read_text("utf-8").splitlines().index("present = 1O") + 1
    told = tally("count", "ballots.xlsx", cwd=tmp_path).err
    assert f"第{number}行是 present = 1O" in told
    assert "“O”不是数字" in told


def test_a_misspelt_withdrawal_names_who_still_stands(tmp_path: Path) -> None:
    edit_settings(a_town(tmp_path), ("seats", 'withdrawn = ["何秋芬"]\nseats'))
    assert "是不是何秋分？" in tally("verify-margin", cwd=tmp_path).err


@pytest.mark.parametrize("name", ["ballots.xlsx最终", "ballots.最新", "三组.xlsx.crdownload", "entry/ballots.xlsx"])
def test_a_later_workbook_wherever_it_was_saved(name: str, tmp_path: Path) -> None:
    (a_whole_folder(tmp_path) / "entry").mkdir()
    a_workbook(tmp_path / name, {"党委委员": ballot_rows(["×○○○"] * 10)})
    run = tally("count", "ballots.xlsx", cwd=tmp_path)
    assert name in run.account + run.err


def test_a_workbook_too_large_to_be_looked_into_is_named(tmp_path: Path) -> None:
    with ZipFile(a_workbook(a_whole_folder(tmp_path) / "小王的.xlsx", {"党委委员": [HEAD]}), "a") as book:
        book.writestr("xl/media/image1.jpeg", bytes(300_000))
    run = tally("count", "ballots.xlsx", cwd=tmp_path)
    assert "小王的.xlsx" in run.account + run.err


@pytest.mark.parametrize(("text", "shown"), [("两列反了", "“两列反了”"), ("", "[图片或图形]")])
def test_a_sheet_with_nothing_but_a_drawing(text: str, shown: str) -> None:
    sheet = replace(grid_of_rows("ballots.xlsx", "Sheet2", []), shapes={(7, 0): text})
    assert [one.texts for one in whole_sheet(sheet, ())] == [(shown,)]


@pytest.mark.parametrize(("ballots", "said"), [(BALLOTS[:40], True), (BALLOTS, False), (EAST, False)])
def test_a_row_of_totals_reaches_the_merge(ballots: Rows, said: bool, tmp_path: Path) -> None:
    run = merged(tmp_path, [], foot=[["合计", *(got for _, got in totals(ballots)[1:])]])
    assert (run.status != 1, "T857" in warned(run)) == (True, said)


@pytest.mark.parametrize(
    "row",
    [
        "党委书记签字",
        "候选人总数|4",
        "以下无人员",
        "组织办盖章",
        "单位负责人",
        "（此页无其他人员）",
        "以上候选人共四名",
    ],
)
def test_a_set_phrase_proves_no_margin(row: str, tmp_path: Path) -> None:
    rows = [["姓名", "备注"], *([name] for name in PEOPLE[:4]), row.split("|")]
    run = tally("verify-margin", cwd=a_town(tmp_path, 党委委员=rows))
    assert (run.status, "4 − 4" in run.out) == (1, True)


def test_who_took_which_ballot_is_not_quoted(tmp_path: Path) -> None:
    a_town(tmp_path, 发票登记=[["票号", "领票人", "备注"], [1, "冯雨水", "因病住院"]])
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": [HEAD, *BALLOTS]})
    shown = tally("count", "ballots.xlsx", cwd=tmp_path).account
    assert ("发票登记" in shown, "冯雨水" in shown) == (True, False)


@pytest.mark.parametrize(
    ("remark", "said"),
    [
        ("改为14", True),
        ("又来了2名", True),
        ("应到12，由9改为10", False),
        ("实际9点清点", False),
        ("又来1人已计入", False),
        ("实际应到12", False),
    ],
)
def test_another_figure_in_a_comment_of_the_settings(remark: str, said: bool, tmp_path: Path) -> None:
    edit_settings(a_whole_folder(tmp_path), ("present = 10", f"present = 10  # {remark}"))
    assert ("T885" in warned(tally("count", "ballots.xlsx", cwd=tmp_path))) == said


@pytest.mark.parametrize(("last", "run"), [(Mark.ABSTAIN, range(60, 120)), (Mark.APPROVE, None)])
def test_one_electors_way_of_marking_is_no_heap(last: Mark, run: range | None) -> None:
    yes, no = Mark.APPROVE, Mark.OPPOSE
    mixed = Random(1).choices([(yes, no, no), (no, yes, no)], k=60)
    found = longest_equal([np.array([*mixed, *[(yes, no, last)] * 60], dtype=np.uint8).T])
    assert (found and found.ballots) == run


def test_ditto_marks_in_a_text_swallow_rows(tmp_path: Path) -> None:
    lines = [",".join([*map(str, row[1:7]), '"' * (row[0] in (10, 40))]) for row in BALLOTS]
    (tmp_path / "ballots.csv").write_text("\n".join([",".join([*PEOPLE, "备注"]), *lines]), "utf-8")
    assert "下面30行" in tally("count", "ballots.csv", "--seats=4", cwd=tmp_path).err
