"""What clerks put beside the marks in ways of their own stands for ballots, or against them, and is not passed over."""

from __future__ import annotations

import os
from pathlib import Path

import pytest

from building import NAMES, TEN, a_folder, a_whole_folder, a_workbook, ballot_rows
from refuse.sheets_of_other_formats import Formula, ods_content, ods_row, write_ods
from running import tally

pytestmark = pytest.mark.long
HEAD, *ROWS = ballot_rows(TEN, ("票号", *NAMES))
DRAW = 'xmlns:draw="urn:oasis:names:tc:opendocument:xmlns:drawing:1.0"'


@pytest.mark.parametrize("number", ["10（6张）", "10等6张", "10,11,12", "10，11", "10(6)"])
def test_a_number_that_stands_for_several_in_a_trial_count(tmp_path: Path, number: str) -> None:
    a_workbook(tmp_path / "b.xlsx", {"党委委员": [HEAD, *ROWS[:9], (number, *ROWS[9][1:])]})
    assert ("T885" if number == "10(6)" else "T385") in tally("count", "b.xlsx", "--seats", 3, cwd=tmp_path).err


@pytest.mark.parametrize(("remark", "said"), [("〃", True), ('"', True), ("″", True), ("↑", True), ("-", False)])
def test_a_ditto_mark(tmp_path: Path, remark: str, said: bool) -> None:
    rows = [(*HEAD, "整票无效", "备注"), (*ROWS[0], "有记号"), (*ROWS[1], "", remark), *ROWS[2:]]
    a_workbook(a_folder(tmp_path) / "b.xlsx", {"党委委员": rows})
    assert ("T885" in tally("count", "b.xlsx", cwd=tmp_path).err) is said


@pytest.mark.parametrize(
    ("heading", "cell", "said"), [("同类票号", "3、5", True), ("张数", 3, True), ("序号", 3, False)]
)
def test_further_ballots_beside_a_ruling(tmp_path: Path, heading: str, cell: object, said: bool) -> None:
    ruled = [
        ("选票类别", "票号", "列", "认定为", "裁定人", "理由", heading),
        ("党委委员", 2, "", "无效", "罗白云", "有记号", cell),
    ]
    a_workbook(a_folder(tmp_path) / "b.xlsx", {"党委委员": [HEAD, *ROWS], "裁定": ruled})
    assert ("T885" in tally("count", "b.xlsx", cwd=tmp_path).err) is said


@pytest.mark.parametrize(
    ("shape", "said"),
    [
        ("<draw:line/>", True),
        ("<draw:frame><draw:text-box/></draw:frame>", True),
        ("<draw:frame><draw:object/><draw:image/></draw:frame>", False),
    ],
)
def test_what_is_drawn_on_the_page_and_in_no_cell(tmp_path: Path, shape: str, said: bool) -> None:
    inside = f"<table:shapes {DRAW}>{shape}</table:shapes>" + "".join(map(ods_row, (HEAD, *ROWS)))
    write_ods(a_whole_folder(tmp_path) / "b.ods", ods_content(inside))
    assert ("T808" in tally("count", "b.ods", cwd=tmp_path).err) is said


@pytest.mark.parametrize(("reckoned", "advice"), [(True, 'typed = { "0" = "" }'), (False, "重新计算")])
def test_links_to_empty_cells_are_not_called_unreckoned(tmp_path: Path, reckoned: bool, advice: str) -> None:
    linked = [(row[0], *(Formula(mark if mark and reckoned else "0") for mark in row[1:])) for row in ROWS]
    write_ods(a_folder(tmp_path) / "b.ods", ods_content("".join(map(ods_row, (HEAD, *linked)))))
    assert advice in tally("count", "b.ods", cwd=tmp_path).err


def test_heaps_of_many_sizes_are_one_cause(tmp_path: Path) -> None:
    rows = [(number, *row[1:]) for number, row in zip(("1-5", "6-8", "9-10"), ROWS[5:], strict=False)]
    a_workbook(a_folder(tmp_path) / "b.xlsx", {"党委委员": [HEAD, *rows]})
    assert tally("count", "b.xlsx", cwd=tmp_path).err.count("T385") == 1


def test_how_often_a_row_stands(tmp_path: Path) -> None:
    rows = [(*HEAD, "次数"), (*ROWS[0], 6), (*ROWS[6], 4)]
    a_workbook(tmp_path / "b.xlsx", {"党委委员": rows})
    (counted,) = tally("count", "b.xlsx", "--seats", 3, "--json", cwd=tmp_path).json["contests"]
    assert [who["approve"] for who in counted["candidates"]] == [10, 10, 6, 4]


def test_a_candidate_who_did_not_pass(tmp_path: Path) -> None:
    listed = [("姓名", "联审"), *zip(NAMES, ("通过", "通过", "未通过", "通过"), strict=True)]
    a_workbook(a_whole_folder(tmp_path) / "candidates.xlsx", {"党委委员": listed})
    assert "T279" in tally("count", "ballots.xlsx", cwd=tmp_path).err


@pytest.mark.parametrize(
    ("name", "sign", "remark", "code"),
    [
        ("戊五", "", "废票", "T340"),
        (NAMES[3], "○", "超选", "T340"),
        ("戊五", "", "另选他人画了○", "T885"),
        ("戊五", "", "另选他人没有画○", ""),
        ("戊五", "○", "超选", ""),
    ],
)
def test_a_name_that_uses_up_no_choice_voids_no_ballot(
    tmp_path: Path, name: str, sign: str, remark: str, code: str
) -> None:
    rows = [(*HEAD, "另选他人1", "另选他人1符号", "备注"), (*ROWS[0], name, sign, remark), *ROWS[1:]]
    a_workbook(a_folder(tmp_path) / "b.xlsx", {"党委委员": rows})
    told = tally("count", "b.xlsx", cwd=tmp_path).err
    assert [one for one in ("T340", "T885") if one in told] == [code] * bool(code)


@pytest.mark.parametrize("later", [True, False])
def test_a_places_other_result_in_a_folder_below(tmp_path: Path, later: bool) -> None:
    (tmp_path / "收到").mkdir()
    for at, rows in enumerate((ROWS, [(1, "○", "×", "○", "○"), *ROWS[1:]])):
        a_workbook(a_folder(tmp_path) / "b.xlsx", {"党委委员": [HEAD, *rows]})
        assert tally("count", "b.xlsx", "--partial", "--place", "会场", cwd=tmp_path).status == 0
        if not at:
            other = (tmp_path / "out/会场.partial.json").rename(tmp_path / "收到/会场.partial.json")
    os.utime(other, (other.stat().st_mtime + (3600 if later else -3600),) * 2)
    assert ("T626" in tally("merge", "out/会场.partial.json", cwd=tmp_path).err) is later
