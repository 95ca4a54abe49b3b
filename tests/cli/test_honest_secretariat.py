"""What a careful secretariat meets on its way is true, and its advice can be followed."""

from __future__ import annotations

import shutil
from collections import Counter
from pathlib import Path
from random import Random
from shutil import copytree, ignore_patterns

import pytest
from openpyxl import load_workbook

from building import NAMES, TEN, a_folder, a_whole_folder, a_workbook, ballot_rows, edit_settings
from running import tally
from tally.sheets.markup.stored_results import results

pytestmark = pytest.mark.long

PEOPLE = [*NAMES, "钱夏至", "孙惊蛰", "李清明", "周谷雨"]


@pytest.mark.parametrize(("name", "codes"), [("签到表", ["T353"]), ("签到票箱", ["T331"]), ("报到处一组", ["T331"])])
def test_a_sign_in_sheet_among_the_ballots_is_one_problem(name: str, codes: list[str], tmp_path: Path) -> None:
    rows = [("序号", "姓名", "签到"), *((at, who, "√") for at, who in enumerate(PEOPLE, 1))]
    a_workbook(a_whole_folder(tmp_path) / f"{name}.xlsx", {"Sheet1": rows})
    run = tally("count", "ballots.xlsx", f"{name}.xlsx", cwd=tmp_path)
    assert (run.status, [line[3:7] for line in run.err.splitlines() if line.startswith("错误")]) == (1, codes)


@pytest.mark.parametrize(
    ("note", "beside", "said"),
    [
        ("docs/说明.txt", "src/tally/cli.py", False),
        ("CHANGELOG.md", "src/tally/cli.py", False),
        ("一组/说明.txt", "src/tally/cli.py", True),
        ("docs/说明.txt", "src/别的.py", True),
    ],
)
def test_the_program_s_own_pages_are_no_notes(note: str, beside: str, said: bool, tmp_path: Path) -> None:
    a_workbook(tmp_path / "票.xlsx", {"党委委员": ballot_rows(TEN)})
    for name, text in ((note, f"3号票作废，{NAMES[0]}得7票"), (beside, "")):
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text, encoding="utf-8")
    assert (note in tally("count", "票.xlsx", "--seats", "3", cwd=tmp_path).err) == said


def test_slips_of_an_earlier_step_are_passed_over_and_ballots_beside_them_are_not(tmp_path: Path) -> None:
    a_workbook(tmp_path / "票.xlsx", {"党委委员": ballot_rows(TEN)})
    for step in ("recommend", "appraise"):
        copytree(Path(__file__).parents[2] / "sample_ballots" / step, tmp_path / step, ignore=ignore_patterns("out"))
        assert tally(step, step, cwd=tmp_path).status == 0
        assert step not in tally("count", "票.xlsx", "--seats", "3", cwd=tmp_path).err
    a_workbook(tmp_path / "recommend" / "流动票箱.xlsx", {"党委委员": ballot_rows(["×○○○"] * 5 + ["○×○○"] * 7)})
    assert "流动票箱.xlsx" in tally("count", "票.xlsx", "--seats", "3", cwd=tmp_path).err


def test_nobody_is_told_to_save_text_over_a_workbook(tmp_path: Path) -> None:
    a_workbook(tmp_path / "签到表.xlsx", {"Sheet1": [("姓名",), ("甲一",)]})
    said = tally("checkin", "签到表.xlsx", cwd=tmp_path).err
    assert (".toml" in said, "另存为" in said) == (True, False)


def test_the_doctor_names_the_step_that_is_next(tmp_path: Path) -> None:
    assert "没有 roster.xlsx" in tally("doctor", cwd=a_folder(tmp_path)).out
    tally("init", tmp_path / "新")
    (tmp_path / "新/roster.xlsx").rename(tmp_path / "roster.xlsx")
    shutil.rmtree(tmp_path / "新")
    tally("rehearse", "--out", "演练", cwd=tmp_path)
    said = tally("doctor", cwd=tmp_path).out
    assert ("roster.xlsx 里还没有人" in said, "--check 演练/entry.xlsx" in said) == (True, True)


def typed_by(folder: Path, file: str, typist: str, notes: list[str]) -> None:
    tally("template", "--out", file, cwd=folder)
    book = load_workbook(folder / file)
    book["封面"]["A4"] = f"录入人：{typist}"
    sheet = book["党委委员"]
    columns = {"".join(str(cell.value).split()): cell.column for cell in sheet[1]}
    for row, (marks, note) in enumerate(zip(TEN, [*notes, *[None] * (10 - len(notes))], strict=True), 2):
        for heading, value in zip(("票号", *NAMES, "备注"), (row - 1, *marks, note), strict=True):
            sheet.cell(row, columns[heading], None if value == "_" else value)
    book.save(folder / file)


@pytest.mark.parametrize(
    ("second", "notes", "copied"),
    [("许静", ["已核"] * 3, False), ("", ["已核"] * 3, True), ("许静", ["已核", "字小", "折过"], True)],
)
def test_two_named_typists_may_write_one_note(second: str, notes: list[str], copied: bool, tmp_path: Path) -> None:
    typed_by(a_folder(tmp_path), "甲.xlsx", "林芳", notes)
    typed_by(tmp_path, "乙.xlsx", second, notes)
    run = tally("count", "甲.xlsx", "--second", "乙.xlsx", cwd=tmp_path)
    assert ("T359" in run.err, "单人录入" in run.out) == (copied, copied)


def test_the_hints_of_empty_rows_are_worked_out(tmp_path: Path) -> None:
    tally("template", cwd=a_folder(tmp_path))
    hint = [cell.value for cell in load_workbook(tmp_path / "ballots.xlsx")["党委委员"][1]].index("提示")
    book = load_workbook(tmp_path / "ballots.xlsx")
    book["党委委员"]["B3"] = None
    book.save(tmp_path / "ballots.xlsx")
    assert results((tmp_path / "ballots.xlsx").read_bytes())["党委委员", 2, hint] == ""


def test_rulings_on_two_ballots_of_one_number(tmp_path: Path) -> None:
    a_folder(tmp_path, extra='\n[input]\nnumbering = "per-file"\n')
    ruling = '[[ruling]]\ncontest = "committee"\nfile = "{}.xlsx"\nballot = 2\ncolumn = "丁四"\nread_as = "oppose"\n'
    for team, ballots in (("一组", ("○○○×", "○○○?", *TEN[:3])), ("二组", ("○×○○", "○○×?", *TEN[7:]))):
        a_workbook(tmp_path / f"{team}.xlsx", {"党委委员": ballot_rows(ballots)})
        with (tmp_path / "rulings.toml").open("a", encoding="utf-8") as file:
            file.write(ruling.format(team) + 'by = "总监票人"\nreason = "可以辨认"\n')
    run = tally("count", "一组.xlsx", "二组.xlsx", cwd=tmp_path)
    assert "已照2条裁定计：票号2（一组.xlsx）；2（二组.xlsx）" in run.out, run.err


def test_bare_names_where_no_sign_approves(tmp_path: Path) -> None:
    rows = [("票号", *NAMES, "另选他人1", "另选他人1符号"), *((at, "", "", "", "×", "") for at in range(1, 10))]
    a_workbook(a_folder(tmp_path) / "票.xlsx", {"党委委员": [*rows, (10, "", "", "×", "×", "钱夏至")]})
    edit_settings(tmp_path, ('"L1"', '"L3"'))
    assert "核对 writein_unmarked" in tally("count", "票.xlsx", cwd=tmp_path).err


@pytest.mark.parametrize("slip", [False, True])
def test_one_team_of_one_typist_has_heaps(slip: bool, tmp_path: Path) -> None:
    first = Random(1).sample(["○○○×"] * 5 + ["○○×○"] * 4 + ["○×○○"] * 3, 12)
    second = [(at, *Random(at).sample("○○○×", 4)) for at in range(13, 53)]
    head, heaps = ("票号", *NAMES), [(at, *marks, times) for at, (marks, times) in enumerate(Counter(first).items(), 1)]
    for typist in "甲乙":
        (tmp_path / typist).mkdir()
    a_workbook(a_folder(tmp_path, present=52) / "甲/一组.xlsx", {"党委委员": [(*head, "张数"), *heaps]})
    a_workbook(tmp_path / "甲/二组.xlsx", {"党委委员": [head, *second]})
    a_workbook(tmp_path / "乙/一组.xlsx", {"党委委员": [head, *((at, *marks) for at, marks in enumerate(first, 1))]})
    second[20] = (33, *"××××") if slip else second[20]
    a_workbook(tmp_path / "乙/二组.xlsx", {"党委委员": [(*head, "备注"), *second]})
    run = tally("count", "甲", "--second", "乙", cwd=tmp_path)
    assert ("共6处错误" in run.err, "票号33" in run.err, "双人录入核对一致" in run.out) == (slip, slip, not slip), (
        run.err
    )


@pytest.mark.parametrize(
    ("last", "said"), [(("", "买买提", "", "团委书记"), True), (("", "戊五", "男", "主任"), False)]
)
def test_a_name_that_runs_on_into_another_row(last: tuple[str, ...], said: bool, tmp_path: Path) -> None:
    rows = [("序号", "姓名", "性别", "单位及职务"), *((at, who, "女", "主任") for at, who in enumerate(NAMES, 1)), last]
    a_workbook(a_folder(tmp_path, seats=4) / "candidates.xlsx", {"党委委员": rows})
    assert ("T278" in tally("verify-margin", cwd=tmp_path).err) == said
