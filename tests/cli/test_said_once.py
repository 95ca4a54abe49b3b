"""One cause that two checks meet is one message, and the one that names the way out."""

from __future__ import annotations

import re
from pathlib import Path
from random import Random

import pytest

from building import NAMES, TEN, a_folder, a_whole_folder, a_workbook, ballot_rows, edit_settings
from running import tally

pytestmark = pytest.mark.long

HEAPS = [("票号", *NAMES, "张数", "整票无效", "备注"), (1, *"○○○×", 20, "", ""), (3, *"○○×○", 6, "有记号", "其中1张")]


@pytest.mark.parametrize(("other", "warnings"), [("", 1), ("认定有效再议", 2)])
def test_a_cell_that_has_its_own_warning_is_not_quoted_again(other: str, warnings: int, tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path, present=40) / "b.xlsx", {"党委委员": [*HEAPS, (4, *"○○×○", 14, "", other)]})
    said = tally("count", "b.xlsx", cwd=tmp_path).err
    assert (said.count("注意 T885"), "这一行的6张却都按无效票计" in said, other in said) == (warnings, True, True)
    assert "计票时没有照它改" in tally("count", "b.xlsx", "--verbose", cwd=tmp_path).err


@pytest.mark.parametrize("typed", ["1", "TRUE"])
def test_no_strokes_are_asked_for_what_is_no_name(typed: str, tmp_path: Path) -> None:
    said = tally("count", a_whole_folder(tmp_path, [*TEN[:9], [*"×○○×", typed, "○"]]) / "ballots.xlsx").err
    assert ("T269" in said, "T267" in said) == (True, False)


@pytest.mark.parametrize(("note", "codes"), [("应到20名，实到15名", ["T857"]), ("", ["T405"])])
def test_a_quorum_that_sheet_and_ballots_both_miss(note: str, codes: list[str], tmp_path: Path) -> None:
    a_folder(tmp_path, present=20, contest="issued = 15")
    a_workbook(tmp_path / "b.xlsx", {"党委委员": [(note,), *ballot_rows(["○○○×"] * 15)]})
    warnings = tally("count", "b.xlsx", cwd=tmp_path).err.split("注意 ")
    assert [one[:4] for one in warnings if "不够法定人数" in one] == codes


def a_form(folder: Path, *answers: object) -> None:
    rows: list[tuple[object, ...]] = [
        ("序号", "提交答卷时间", *(f"1、党委委员({name})" for name in (*NAMES, "另选他人")))
    ]
    for at, ballot in enumerate([*TEN[:9], "×○○×"]):
        ticks = (int(sign == "○") for sign in ballot)
        rows.append((at + 1, f"2026/11/20 10:{10 + at}:00", *ticks, answers[at == 9]))
    a_workbook(folder / "b.xlsx", {"Sheet1": rows})


@pytest.mark.parametrize("answers", [(0, 1), ("FALSE", "TRUE"), ("", "√")])
def test_a_tick_for_somebody_else_is_no_name(answers: tuple[object, object], tmp_path: Path) -> None:
    a_form(a_folder(tmp_path), *answers)
    run = tally("count", "b.xlsx", cwd=tmp_path)
    assert (run.status, run.err.count("错误 T"), "只有勾选，没有写另选的是谁" in run.err) == (1, 1, True), run.err


def test_one_team_types_another_sign(tmp_path: Path) -> None:
    a_folder(tmp_path, present=120, extra='[input]\nnumbering = "per-file"')
    for team, sign in enumerate("○√○", 1):
        ballots = [one.replace("○", sign) for one in Random(team).choices(["○○○×", "○○×○", "○×○○"], (30, 2, 2), k=40)]
        a_workbook(tmp_path / f"第{team}组.xlsx", {"党委委员": ballot_rows(ballots)})
    files = sorted(tmp_path.glob("第*"))
    said, whole = (tally("count", *files, *more, cwd=tmp_path).err for more in ((), ("--verbose",)))
    assert ("注意 T681" in said, "\n注意 T880" in said, "\n注意 T880" in whole) == (True, False, True)


def test_a_trial_that_is_refused_speaks_of_no_election_file(tmp_path: Path) -> None:
    ours = [("票号", *NAMES, "合计"), (1, *"○○○×", 7), (2, *"○○×○", 2), (3, *"○×○○", 1)]
    theirs = ballot_rows(["○○×"] * 10, ("票号", "戊五", "己六", "庚七"))
    a_workbook(tmp_path / "b.xlsx", {"党委委员": ours, "纪委委员": theirs})
    run = tally("count", "b.xlsx", "--seats", "3,2", cwd=tmp_path)
    assert (run.status, "election.toml" in run.err) == (1, False), run.err


def test_a_number_that_is_not_there_comes_before_the_row_of_totals(tmp_path: Path) -> None:
    rows = [row for row in ballot_rows(TEN) if row[0] != 4]
    a_workbook(a_folder(tmp_path) / "b.xlsx", {"党委委员": [*rows, ("合计", 9, 10, 7, 3)]})
    said = tally("count", "b.xlsx", cwd=tmp_path).err
    assert ("→ 已录入b.xlsx 9张；没有票号4；" in said, "也请注意 T857" in said) == (True, True)


def test_one_line_for_a_strange_sign_and_an_unread_one(tmp_path: Path) -> None:
    said = tally("count", a_whole_folder(tmp_path, ["●●●×"] * 6 + ["●●-×"] * 4) / "ballots.xlsx").err
    assert any('"-" =' in line and '"●" =' in line for line in said.splitlines()), said


@pytest.mark.parametrize("adopted", [False, True])
def test_a_bare_name_is_asked_about_unless_the_method_has_spoken(adopted: bool, tmp_path: Path) -> None:
    rows = ballot_rows([[*"○○××", "钱夏至"], *TEN[1:]], ("票号", *NAMES, "另选他人"))
    a_workbook(a_folder(tmp_path) / "b.xlsx", {"党委委员": rows})
    edit_settings(tmp_path, *[('writein_unmarked = "abstain"', "")] * (not adopted))
    said = tally("count", "b.xlsx", cwd=tmp_path).err
    assert ("错误 T682" in said, "只写姓名算什么" in said) == (True, not adopted)


@pytest.mark.parametrize("bare", [1, 7])
def test_a_new_folder_does_not_settle_bare_names_unasked(bare: int, tmp_path: Path) -> None:
    a_workbook(tmp_path / "b.xlsx", {"党委委员": ballot_rows([[*"○○××", "钱夏至"]] * bare + ["○○○×"] * (10 - bare))})
    said = tally("init", "样板镇", "--from", "b.xlsx", "--seats", 3, cwd=tmp_path).err
    assert ("暂写了 writein_unmarked" in said) == (bare == 7), said


def test_plus_and_minus_one_get_a_line_to_paste(tmp_path: Path) -> None:
    said = tally("count", a_whole_folder(tmp_path, [[1, 1, 1, -1]] * 6 + [[1, 1, 0, -1]] * 4) / "ballots.xlsx").err
    line = next(found for found in re.findall(r"typed = \{.*?\}", said))
    edit_settings(tmp_path, ("[method]", f"[input]\n{line}\n[method]"))
    people = tally("count", "ballots.xlsx", "--json", cwd=tmp_path).json["contests"][0]["candidates"]
    assert [(who["approve"], who["oppose"]) for who in people] == [(10, 0), (10, 0), (6, 0), (0, 10)]
