"""What stands beside each row and tells that it is no ballot, or another: a heap's name, a typist, a time."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from random import Random

import pytest
from openpyxl import load_workbook

from building import a_folder, a_workbook
from running import Run, tally

pytestmark = pytest.mark.long

NAMES = ("王小满", "周谷雨", "马立春", "何秋分", "陈大雪")
USUAL = "○○○××"
MIXED = Random(3).sample([USUAL] * 14 + ["○○×○×"] * 8 + ["○×○×○"] * 4 + ["×○○○×"] * 4, 30)


def counted(folder: Path, rows: Sequence[Sequence[object]]) -> Run:
    run = tally("count", a_workbook(folder / "票.xlsx", {"党委委员": rows}).name, "--seats", 3, cwd=folder)
    assert run.status != 1, run.err
    return run


@pytest.mark.parametrize("heading", ["票型", "票号"])
@pytest.mark.parametrize(
    ("name", "warned", "shown"),
    [
        ("不赞成何秋分、陈大雪", False, False),
        ("不赞成马立春、陈大雪", True, False),
        ("差马立春和陈大雪", True, False),
        ("差何秋分", False, False),
        ("差何秋分，写了老钱", False, True),
        ("差最后两人", False, True),
        ("除何秋分、陈大雪外都赞成", False, True),
        ("除马立春外都赞成", True, True),
        ("赞成马立春，不赞成陈大雪", False, True),
        ("未盖章的票", True, True),
        ("第1摞", False, False),
        ("东村1", False, False),
    ],
)
def test_the_name_of_a_heap(heading: str, name: str, warned: bool, shown: bool, tmp_path: Path) -> None:
    others = ("差马立春", "差周谷雨") if "1" not in name else (name.replace("1", "2"), name.replace("1", "3"))
    rows = [(name, *USUAL, 20), (others[0], *"○○×○×", 9), (others[1], *"○×○×○", 4)]
    run = counted(tmp_path, [(heading, *NAMES, "张数"), *rows])
    assert (f"A2“{name}”" in run.err, f"“{name}”×1" in run.account) == (warned, shown), run.err


@pytest.mark.parametrize(
    ("name", "against"),
    [
        ("差4、5号", ""),
        ("划45", ""),
        ("差5号", ""),
        ("差1", ""),  # or one too few
        ("差6、7号", ""),  # nobody stands there
        ("差3、5号", "马立春录的是赞成"),
        ("划掉第1号", "王小满录的是赞成"),
        ("划52", "周谷雨录的是赞成"),
        ("3和4不选", "马立春录的是赞成"),
        ("差何秋分、马立春", "马立春录的是赞成"),
    ],
)
def test_a_heap_called_after_places_on_the_ballot(name: str, against: str, tmp_path: Path) -> None:
    rows = [(name, *USUAL, 20), ("差3和5", *"○○×○×", 9), ("差周谷雨", *"○×○×○", 4), ("零散", *"×○○○×", 1)]
    said = counted(tmp_path, [("票型", *NAMES, "张数"), *rows]).err
    assert (f"A2“{name}”（{against}）" in said, said.count("注意")) == (bool(against), bool(against)), said


def test_places_are_not_compared_under_another_order_of_names(tmp_path: Path) -> None:
    rows = [("票型", *NAMES[::-1], "张数"), ("差4、5号", *USUAL, 20), ("差3、5号", *"○○×○×", 9)]
    book = a_workbook(a_folder(tmp_path, names=NAMES, present=29) / "ballots.xlsx", {"党委委员": rows})
    run = tally("count", book, cwd=tmp_path)
    assert (run.status, "T885" in run.err) == (0, False), run.err


def test_a_remark_names_the_mark_it_contradicts(tmp_path: Path) -> None:
    rows = [(at, *marks, "") for at, marks in enumerate(MIXED, start=1)]
    said = counted(tmp_path, [("票号", *NAMES, "备注"), *rows, (31, *USUAL, "复核：何秋分○")]).err
    assert "G32“复核：何秋分○”（何秋分录的不是赞成）" in said
    assert said.count("复核：") == 1


@pytest.mark.parametrize(
    ("label", "times"), [("差马立春", False), ("示例", True), ("不赞成合计", True), ("差额", True)]
)
def test_other_words_among_numbers_are_no_heap(label: str, times: bool, tmp_path: Path) -> None:
    rows = [("票号", *NAMES, "张数"), (1, *USUAL, 20), (label, *"○○×○×", 9), (2, *"○×○×○", 4)]
    path = a_workbook(tmp_path / "票.xlsx", {"党委委员": [row[: 6 + times] for row in rows]})
    assert tally("count", path, "--seats", 3, cwd=tmp_path).status == 1


@pytest.mark.parametrize(("heading", "usual"), [("状态", "有效"), ("监票人", "江月明"), ("复核人", "石林泉")])
@pytest.mark.parametrize(
    ("bare", "told"),
    [
        (["○○×○×", USUAL], True),
        (["○○○○×", (*USUAL, "", "非本次选票")], False),  # these do not count anyway
        ([USUAL, "○○×○×"] * 6, False),
    ],
)
def test_ballots_that_nobody_passed(
    heading: str, usual: str, bare: Sequence[Sequence[str]], told: bool, tmp_path: Path
) -> None:
    rows = [(at, *row) for at, row in enumerate((*bare, *((*marks, usual) for marks in MIXED)), start=1)]
    said = counted(tmp_path, [("票号", *NAMES, heading, "整票无效"), *rows]).err
    assert (f"“{heading}”一列别的行都填了，有2行空着：G2、G3" in said, "别的行都填了" in said) == (told, told), said


def test_a_flawed_heap_that_is_void(tmp_path: Path) -> None:
    rows = [("未盖章的票", *USUAL, 2, "非本次选票"), ("差马立春", *"○○×○×", 9), ("差周谷雨", *"○×○×○", 4)]
    assert "T885" not in counted(tmp_path, [("票型", *NAMES, "张数", "整票无效"), *rows]).err


@pytest.mark.parametrize("heading", ["录入人", "录入时间"])
@pytest.mark.parametrize(
    ("unsigned", "told"),
    [
        ([USUAL] * 4, True),
        (["○○×○×"] * 2, True),
        ([USUAL], True),
        (["○○×○×"], False),
        ([USUAL, "○○×○×", USUAL], False),
        ([USUAL] * 16, False),  # whoever typed these signs nothing
        (["×××××"] * 2, False),
        ([(*USUAL, "", "非本次选票")] * 2, False),
        ([], False),
    ],
)
def test_rows_that_nobody_signed(heading: str, unsigned: Sequence[Sequence[str]], told: bool, tmp_path: Path) -> None:
    signed = ((*marks, "柳青青" if heading == "录入人" else f"10:{at:02}") for at, marks in enumerate(MIXED))
    rows = [(at, *row) for at, row in enumerate((*signed, *unsigned), start=1)]
    said = counted(tmp_path, [("票号", *NAMES, heading, "整票无效"), *rows]).err
    assert (f"有{len(unsigned)}行没有写“{heading}”" in said, "都已计入：32行" in said) == (told, told), said


def test_one_signature_merged_over_the_last_rows(tmp_path: Path) -> None:
    rows = [(at, *marks, "柳青青") for at, marks in enumerate((*MIXED, USUAL, USUAL), start=1)]
    book = load_workbook(path := a_workbook(tmp_path / "票.xlsx", {"党委委员": [("票号", *NAMES, "录入人"), *rows]}))
    book.worksheets[0].merge_cells("G31:G33")
    book.save(path)
    assert "没有写“录入人”" not in tally("count", path, "--seats", 3, cwd=tmp_path).err


@pytest.mark.parametrize(
    ("heading", "others", "told"),
    [
        ("提交时间", (-75, -58, -47, -31, -18), True),
        ("提交时间", (24, 36, 55, 73, 87), True),
        ("提交时间", (-18, 24), False),
        ("录入时间", (-120, -119, -118), True),
        ("录入时间", (118, 119, 120), False),  # a box that came late
    ],
)
def test_rows_that_came_long_before_or_after(heading: str, others: Sequence[int], told: bool, tmp_path: Path) -> None:
    minutes = sorted([*(at // 4 for at in range(len(MIXED) - len(others))), *others])
    times = ("2026-11-20 {}:{:02}:{:02}".format(*divmod(600 + minute, 60), at) for at, minute in enumerate(minutes))
    rows = [(at, time, *marks) for at, (time, marks) in enumerate(zip(times, MIXED, strict=True), start=1)]
    said = counted(tmp_path, [("票号", heading, *NAMES), *rows]).err
    assert (f"有{len(others)}行的{heading}" in said, "T886" in said) == (told, told), said


@pytest.mark.parametrize("name", ["小林.html", "小林.dif", "小林.numbers"])
def test_a_team_saved_in_a_form_that_is_not_read(name: str, tmp_path: Path) -> None:
    (folder := tmp_path / "票").mkdir()
    (folder / name).write_text("<table>", encoding="utf-8")
    for first, team in ((0, "小柳"), (15, "小杜")):
        rows = [(at, *marks) for at, marks in enumerate(MIXED[first : first + 15], start=first + 1)]
        a_workbook(folder / f"{team}.xlsx", {"党委委员": [("票号", *NAMES), *rows]})
    assert f"旁边的 票/{name} 没有读" in tally("count", "票", "--seats", 3, cwd=tmp_path).out
