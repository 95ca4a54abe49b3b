"""What is counted rightly as typed is asked about where a likely slip would decide, and only there."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import HEADER, NAMES, TEN, a_whole_folder, a_workbook, ballot_rows, edit_settings
from ruling import ruling
from running import tally

pytestmark = pytest.mark.long


def said(folder: Path, *more: str) -> str:
    run = tally("count", "ballots.xlsx", *more, cwd=folder)
    assert run.status in (0, 3), run.err
    return run.err


def printed(folder: Path, paper: str, form: str = "txt") -> None:
    run = tally("report", "--only", paper, "--format", form, cwd=folder)
    assert run.status == 0, run.err


@pytest.mark.parametrize(
    ("ballot", "times", "asked"),
    [
        ((*"○○○×__", "超选"), 2, True),
        ((*"○○○×__", "超选"), 1, False),
        ((*"○○○×__", "破损"), 2, False),
        ((*"○○○○__", "超选"), 2, False),
        ((*"___×",), 2, True),
        ((*"×__×",), 2, True),
        ((*"___×",), 1, False),
        ((*"○○××", "钱夏至"), 6, True),
        ((*"○○××", "钱夏至"), 5, False),
    ],
)
def test_approvals_withheld(tmp_path: Path, ballot: tuple[str, ...], times: int, asked: bool) -> None:
    assert ("T888" in said(a_whole_folder(tmp_path, [*[ballot] * times, *TEN[times:]]))) == asked


@pytest.mark.parametrize("way", ["merged", "on trial"])
def test_approvals_withheld_are_asked_about_on_every_way(tmp_path: Path, way: str) -> None:
    folder = a_whole_folder(tmp_path / "town", [*[(*"___×",)] * 2, *TEN[2:]])
    if way == "merged":
        said(folder, "--partial", "--place=一")
        assert "T888" in tally("merge", "out/一.partial.json", cwd=folder).err
    else:
        (folder / "ballots.xlsx").rename(tmp_path / "ballots.xlsx")
        assert "T888" in said(tmp_path, "--seats=3")


def test_a_ruling_on_the_ballot_that_was_meant_for_a_cell(tmp_path: Path) -> None:
    a_whole_folder(tmp_path, ["○○？×", "○○××", *TEN[2:]])
    for more, asked in (("", True), (ruling(1, "丙三", "unclear"), False)):
        (tmp_path / "rulings.toml").write_text(ruling(1, "", "valid") + more, encoding="utf-8")
        assert ("这关系到丙三是否当选" in said(tmp_path)) == asked


@pytest.mark.parametrize(("marks", "asked"), [("____", True), ("○___", False)])
def test_valid_after_all(tmp_path: Path, marks: str, asked: bool) -> None:
    a_whole_folder(tmp_path, [(*marks, "", "", "有记号"), *TEN[1:]])
    (tmp_path / "rulings.toml").write_text(ruling(1, "", "valid"), encoding="utf-8")
    assert ("T684" in said(tmp_path)) == asked


@pytest.mark.parametrize(
    ("order", "here", "asked"),
    [("0132", False, True), ("1023", True, False), ("3210", False, False), ("3210", True, True)],
)
def test_columns_in_another_order(tmp_path: Path, order: str, here: bool, asked: bool) -> None:
    header = ("票号", *(NAMES[int(at)] for at in order), *HEADER[5:])
    a_workbook(a_whole_folder(tmp_path) / "ballots.xlsx", {"党委委员": ballot_rows(TEN, header)})
    if here:
        printed(tmp_path, "D6")
    assert ("T219" in said(tmp_path)) == asked


@pytest.mark.parametrize(("order", "asked"), [("0132", True), ("1023", False), ("0123", False)])
def test_rows_of_candidates_in_another_order(tmp_path: Path, order: str, asked: bool) -> None:
    rows = ballot_rows(TEN, ("票号", *(NAMES[int(at)] for at in order)))
    a_workbook(a_whole_folder(tmp_path) / "ballots.xlsx", {"党委委员": [*zip(*(row[:5] for row in rows), strict=True)]})
    assert ("T219" in said(tmp_path)) == asked


@pytest.mark.parametrize(
    ("order", "votes", "asked"),
    [("0132", (9, 10, 7, 3), True), ("3012", (9, 10, 7, 3), True), ("1032", (10, 9, 7, 3), False)],
)
def test_one_tally_sheet_in_another_order(tmp_path: Path, order: str, votes: tuple[int, ...], asked: bool) -> None:
    rows: list[list[object]] = []
    for team, names, figures in (("一", "0123", (8, 10, 6, 5)), ("二", "0123", (9, 10, 5, 5)), ("三", order, votes)):
        rows += [
            ["组别", f"第{team}组"],
            ["领回选票", 10, "有效", 10, "无效 0"],
            ["候选人姓名", "赞成", "不赞成", "弃权"],
        ]
        rows += [[NAMES[int(at)], got, 10 - got, 0] for at, got in zip(names, figures, strict=True)]
    a_workbook(a_whole_folder(tmp_path, present=30) / "ballots.xlsx", {"党委委员": rows})
    assert ("T219" in said(tmp_path)) == asked


def test_the_method_as_it_was_last_printed(tmp_path: Path) -> None:
    printed(a_whole_folder(tmp_path), "D4")
    edit_settings(tmp_path, ('"abstain"', '"approve"'))
    assert "method.writein_unmarked" in said(tmp_path)
    printed(tmp_path, "D4", "md")
    assert "T869" not in said(tmp_path)


@pytest.mark.parametrize(("present", "asked"), [(13, False), (14, True)])
def test_the_attendance_that_was_reported(tmp_path: Path, present: int, asked: bool) -> None:
    printed(a_whole_folder(tmp_path, present=present), "D7")
    assert ("T869" in said(a_whole_folder(tmp_path))) == asked


def test_numbers_that_run_on_and_overlap(tmp_path: Path) -> None:
    a_whole_folder(tmp_path, TEN[:7], present=10, extra='[input]\nnumbering = "per-file"')
    a_workbook(tmp_path / "more.xlsx", {"党委委员": [HEADER, *ballot_rows(TEN)[7:10]]})
    assert "T355" in said(tmp_path, "more.xlsx")


@pytest.mark.parametrize(
    ("on_paper", "code"),
    [
        (("甲一", "乙二", "丁四", "炳三"), "T219"),
        (("家一", "乙二", "定四", "炳三"), "T219"),
        (("甲一", "乙二", "炳三", "丁四"), ""),
        (("甲一", "戊五", "乙二", "丙三", "丁四"), "T869"),
    ],
)
def test_the_list_was_put_right_after_printing(on_paper: tuple[str, ...], code: str, tmp_path: Path) -> None:
    listed = (a_whole_folder(tmp_path) / "candidates.xlsx").read_bytes()
    a_workbook(tmp_path / "candidates.xlsx", {"党委委员": [("姓名",), *zip(on_paper)]})
    printed(tmp_path, "D6", "docx")
    (tmp_path / "candidates.xlsx").write_bytes(listed)
    assert "".join(one for one in ("T219", "T869") if one in said(tmp_path)) == code
