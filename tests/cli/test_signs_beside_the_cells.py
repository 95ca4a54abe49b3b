"""What a file shows besides its marks and names, and that gives a slip away; each beside its honest twin."""

from __future__ import annotations

import re
from collections.abc import Sequence
from pathlib import Path
from random import Random

import pytest
from openpyxl import load_workbook
from openpyxl.styles import PatternFill

from building import NAMES, TEN, a_folder, a_whole_folder, a_workbook, ballot_rows, edit_settings
from office import needs_office, saved_as
from running import tally

pytestmark = pytest.mark.long

FORTY = Random(1).sample(["○○○×"] * 24 + ["○○×○"] * 7 + ["○×○○"] * 5 + ["×○○○"] * 4, 40)


def warned(folder: Path, *command: object) -> list[str]:
    run = tally(*(command or ("count", "ballots.xlsx")), cwd=folder)
    assert run.status == 0, run.err
    return re.findall(r"(?m)^注意 (T\d+ +.*\n.*)", run.err)


def said(code: str, warnings: Sequence[str]) -> str:
    return "\n".join(one for one in warnings if one.startswith(code))


def with_print_area(folder: Path, area: str) -> Path:
    book = load_workbook(file := a_folder(folder) / "candidates.xlsx")
    book.create_sheet("封面", 0).print_area = "A1:A2"
    book["党委委员"].print_area = area
    book.save(file)
    return file


@pytest.mark.parametrize(
    ("area", "outside"),
    [("A1:C4", "丁四"), ("A1:A2,A4:A5", "乙二"), ("A1:C5", ""), ("A1:C40", ""), ("A1:C3", "")],
)
def test_somebody_outside_the_print_area(area: str, outside: str, tmp_path: Path) -> None:
    with_print_area(tmp_path, area)
    told = said("T281", warned(tmp_path, "verify-margin"))
    assert re.findall(r"(\w+)在打印区域以外", told) == [outside] * bool(outside)


@needs_office
@pytest.mark.parametrize("kind", ["ods", "xls"])
def test_the_print_area_of_other_workbooks(kind: str, tmp_path: Path) -> None:
    file = with_print_area(tmp_path, "A1:C4")
    saved_as(kind, tmp_path, file)
    file.unlink()
    edit_settings(tmp_path, ("candidates.xlsx", f"candidates.{kind}"))
    assert "丁四在打印区域以外" in said("T281", warned(tmp_path, "verify-margin"))


@pytest.mark.parametrize(
    ("last", "heard"),
    [(("丁四（纪委）", ""), True), (("丁四（纪委）", "镇纪委干事"), False), (("丁四（财政所）", ""), False)],
)
def test_the_other_committee_behind_a_name(last: tuple[str, str], heard: bool, tmp_path: Path) -> None:
    listed = [("姓名", "单位及职务"), *((name, "") for name in NAMES[:3]), last]
    a_workbook(a_folder(tmp_path) / "candidates.xlsx", {"党委委员": listed})
    assert ("丁四的备注写着“纪委”" in said("T281", warned(tmp_path, "verify-margin"))) is heard


@pytest.mark.parametrize(
    ("changed", "heard"),
    [({4: "F4"}, False), ({4: "w-4", 10: "w-10"}, True), ({9: "F9", 10: "F10"}, False), ({9: "F1", 10: "F2"}, False)],
    ids=["one", "two", "another box goes on", "another box begins anew"],
)
def test_a_letter_before_a_number_of_the_series(changed: dict[int, str], heard: bool, tmp_path: Path) -> None:
    rows = [(changed.get(at, row[0]), *row[1:]) for at, row in enumerate(ballot_rows(TEN))]
    a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"党委委员": rows})
    assert bool(said("T885", warned(tmp_path))) is heard


@pytest.mark.parametrize("form", ["{:03}-A", "{}B", "{}甲"])
def test_a_gap_among_numbers_that_end_with_a_letter(form: str, tmp_path: Path) -> None:
    head, *rows = ballot_rows(FORTY)
    numbered = [(form.format(row[0]), *row[1:]) for row in rows]
    a_workbook(tmp_path / "whole.xlsx", {"党委委员": [head, *numbered]})
    a_workbook(tmp_path / "short.xlsx", {"党委委员": [head, *numbered[:11], *numbered[12:]]})
    assert not said("T872", warned(tmp_path, "count", "whole.xlsx", "--seats", 3))
    assert f"没有票号{form.format(12)}；" in said("T872", warned(tmp_path, "count", "short.xlsx", "--seats", 3))


@pytest.mark.parametrize(
    ("number", "heard"), [("(43)", True), ("（共50份）", True), ("(40)", False), ("(2)", False), ("(51)", False)]
)
def test_a_sheet_called_after_more_ballots(number: str, heard: bool, tmp_path: Path) -> None:
    a_workbook(tmp_path / "ballots.xlsx", {f"党委委员{number}": ballot_rows(FORTY)})
    assert ("录入的是40张" in said("T857", warned(tmp_path, "count", "ballots.xlsx", "--seats", 3))) is heard


@pytest.mark.parametrize(("rows", "heard"), [((2, 3, 5), False), ((2, 4, 5), True), ((2, 3, 4), False), ((4,), False)])
def test_names_coloured_as_elected_on_a_tally_sheet(rows: tuple[int, ...], heard: bool, tmp_path: Path) -> None:
    figures = [(name, votes, 10 - votes, 0) for name, votes in zip(NAMES, (9, 9, 4, 7), strict=True)]
    sheet = [("候选人姓名", "赞成", "不赞成", "弃权"), *figures, ("领回", 10), ("有效", 10), ("无效", 0)]
    book = load_workbook(file := a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"党委委员": sheet}))
    for row in rows:
        book["党委委员"].cell(row, 1).fill = PatternFill("solid", fgColor="FFFF00")
    book.save(file)
    assert ("其中有丙三；票数却是乙二的多" in said("T882", warned(tmp_path))) is heard


@pytest.mark.parametrize(("row", "heard"), [("男男男女", True), ("男男女男", False), ("男男女女", False)])
def test_a_row_of_genders_that_two_names_have_left(row: str, heard: bool, tmp_path: Path) -> None:
    a_workbook(
        a_whole_folder(tmp_path) / "candidates.xlsx",
        {"党委委员": [("姓名", "性别"), *zip(NAMES, "男男女男", strict=True)]},
    )
    head, *rows = ballot_rows(TEN)
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": [head, ("性别", *row), *rows]})
    assert ("丁四的旁边写着“女”，丙三的写着“男”" in said("T219", warned(tmp_path))) is heard
