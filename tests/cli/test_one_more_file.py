"""A file too many among the ballots, or a later word in one that was not given; each beside its honest twin."""

from __future__ import annotations

import os
import shutil
from collections.abc import Iterable, Sequence
from pathlib import Path
from random import Random

import pytest
from docx import Document

from building import NAMES, a_folder, a_whole_folder, a_workbook, ballot_rows
from running import Run, tally

pytestmark = pytest.mark.long

THIRD, FOURTH = "○○○×", "○○×○"
HEAD = ("票号", *NAMES)
CLOSE = Random(3).sample([THIRD] * 25 + [FOURTH] * 23 + ["×○○○"] * 7 + ["○×○○"] * 5, 60)
CLEAR = Random(3).sample([THIRD] * 42 + [FOURTH] * 6 + ["×○○○"] * 7 + ["○×○○"] * 5, 60)


def typed(file: Path, ballots: Sequence[str], numbers: Iterable[int] = range(1, 99), sheet: str = "党委委员") -> None:
    a_workbook(file, {sheet: [HEAD, *((number, *one) for number, one in zip(numbers, ballots, strict=False))]})


def trial(folder: Path, *files: str) -> Run:
    run = tally("count", *files, "--seats", 3, cwd=folder)
    assert run.status != 1, run.err
    return run


def saved_later(file: Path, seconds: int = 60) -> None:
    os.utime(file, (when := file.stat().st_mtime + seconds, when))


@pytest.mark.parametrize(
    ("first", "numbers", "asked"),
    [
        (range(1, 31), (13, 19), True),
        (range(1, 31), (30,), True),
        (range(1, 31), range(12, 22), True),
        (range(1, 31), range(11, 22), False),  # a team that has lost its first rows, which is said so
        ([*range(1, 13), *range(14, 19), *range(20, 33)], (13, 19), False),  # laid aside, and typed later
        (range(1, 31), (31, 32), False),
        (range(1, 3), (3,), False),  # the last one of a small box
        (range(1, 31), (1, 2), False),
    ],
)
def test_a_few_numbers_that_every_team_has_used(
    first: Sequence[int], numbers: Sequence[int], asked: bool, tmp_path: Path
) -> None:
    typed(tmp_path / "一组.xlsx", CLOSE[:30], first)
    typed(tmp_path / "二组.xlsx", CLOSE[30:])
    typed(tmp_path / "小王.xlsx", CLEAR[40:], numbers)
    err = trial(tmp_path, "一组.xlsx", "二组.xlsx", "小王.xlsx").err
    assert ("别的摞里这些票号也都有" in err) == asked, err


@pytest.mark.parametrize(
    ("ballots", "begun", "asked"),
    [
        (CLOSE, CLOSE[:3], True),
        (CLOSE, [*CLOSE[:2], "××○○"], False),
        (CLEAR, CLEAR[:3], False),
        (CLOSE[:9], CLOSE[:3], True),
        (CLOSE[:8], CLOSE[:3], False),  # two small boxes
    ],
)
def test_a_file_that_was_begun_and_given_up(ballots: list[str], begun: list[str], asked: bool, tmp_path: Path) -> None:
    typed(tmp_path / "票.xlsx", ballots)
    typed(tmp_path / "工作簿1.xlsx", begun)
    run = trial(tmp_path, "票.xlsx", "工作簿1.xlsx")
    assert ("3张票与 票.xlsx › 党委委员 开头的依次相同" in run.out) == asked, run.out + run.err


def test_in_a_folder_the_number_from_the_box_tells(tmp_path: Path) -> None:
    a_folder(tmp_path, present=63, contest="collected = 63", extra='[input]\nnumbering = "per-file"\n')
    typed(tmp_path / "票.xlsx", CLOSE)
    typed(tmp_path / "流动票箱.xlsx", CLOSE[:3])
    run = tally("count", "票.xlsx", "流动票箱.xlsx", cwd=tmp_path)
    assert (run.status, "开头的依次相同" in run.out) == (0, False), run.err


def test_in_a_folder_a_sheet_may_be_called_after_the_ballots_issued(tmp_path: Path) -> None:
    typed(
        a_folder(tmp_path, present=64, contest="issued = 64\ncollected = 60") / "票.xlsx", CLEAR, sheet="党委委员64张"
    )
    run = tally("count", "票.xlsx", cwd=tmp_path)
    assert (run.status, "T857" in run.err) == (0, False), run.err


@pytest.mark.parametrize(
    ("name", "rows", "said"),
    [
        ("小王", [["票号", "1号", "2号", "3号", "4号"], *([at, 1, 1, 0, 1] for at in range(1, 9))], "T879"),
        ("流动票箱", [["划掉"], [4], [3]], "旁边的 流动票箱.xlsx 没有读"),
        ("流动票箱", [HEAD, *((at, *one) for at, one in enumerate(CLOSE[:8], 1))], ""),  # among those counted
        ("楼层", [["划掉"], [4], [3]], ""),
    ],
)
def test_a_pile_that_cannot_be_read(name: str, rows: list[Sequence[object]], said: str, tmp_path: Path) -> None:
    typed(tmp_path / "票.xlsx", CLOSE)
    a_workbook(tmp_path / f"{name}.xlsx", {"Sheet1": rows})
    run = trial(tmp_path, "票.xlsx")
    assert (name in run.out + run.err, said in run.out + run.err) == (bool(said), True), run.out + run.err


@pytest.mark.parametrize(
    ("name", "text", "shown"),
    [("记.txt", "21 27 丙× 丁○", True), ("错票.txt", "见纸条", True), ("记.txt", "投影 1920×1080", False)],
)
def test_a_slip_of_paper_beside_a_trial(name: str, text: str, shown: bool, tmp_path: Path) -> None:
    typed(tmp_path / "票.xlsx", CLOSE)
    (tmp_path / name).write_text(text, encoding="utf-8")
    run = trial(tmp_path, "票.xlsx")
    assert (name in run.account + run.err) == shown


@pytest.mark.parametrize(("sheet", "asked"), [("党委委员64张", True), ("党委委员60张", False), ("党委委员120张", True)])
def test_the_number_in_a_sheet_s_name(sheet: str, asked: bool, tmp_path: Path) -> None:
    typed(tmp_path / "票.xlsx", CLOSE, sheet=sheet)
    assert ("T857" in trial(tmp_path, "票.xlsx").err) == asked


@pytest.mark.parametrize(
    ("sheet", "columns", "asked"),
    [
        ("签到表", {"上午": 66}, True),
        ("考勤表", {"1月8日": 66}, True),
        ("代表", {"参会情况": 66}, True),
        ("代表", {"领票": 66}, True),
        ("签到表", {"上午": 60}, False),
        ("签到表", {"上午": 66, "下午": 60}, False),
        ("签到表", {"预备会议": 66}, False),
        ("签到表", {"用餐": 66}, False),
        ("用车", {"上午": 66}, False),
    ],
)
def test_more_people_signed_in(sheet: str, columns: dict[str, int], asked: bool, tmp_path: Path) -> None:
    people = [(at, f"代表{at}", *("√" * (at <= came) for came in columns.values())) for at in range(1, 71)]
    a_workbook(tmp_path / "票.xlsx", {"党委委员": ballot_rows(CLOSE), sheet: [("序号", "姓名", *columns), *people]})
    assert ("T857" in trial(tmp_path, "票.xlsx").err) == asked


def test_who_was_absent_from_one_sitting_makes_no_vote_void(tmp_path: Path) -> None:
    people = [(at, f"代表{at}", "√" if at <= 56 else "请假") for at in range(1, 63)]
    for heading, asked in (("签到", True), ("上午", False)):
        a_workbook(
            tmp_path / "票.xlsx", {"党委委员": ballot_rows(CLEAR), "签到表": [("序号", "姓名", heading), *people]}
        )
        assert ("选举可能无效" in trial(tmp_path, "票.xlsx").err) == asked


@pytest.mark.parametrize(("afternoon", "asked"), [(60, False), (57, True)])
def test_the_fullest_sitting_in_the_roster_tells(afternoon: int, asked: bool, tmp_path: Path) -> None:
    people = [(f"代表{at}", "√" * (at <= 55), "√" * (at <= afternoon)) for at in range(1, 61)]
    sheets = {"班子": [("姓名",)], "签到表": [("姓名", "上午", "下午"), *people]}
    a_workbook(a_whole_folder(tmp_path, CLEAR) / "roster.xlsx", sheets)
    err = tally("count", "ballots.xlsx", cwd=tmp_path).err
    assert ("实到至多" in err, "实到至多57名" in err) == (asked, asked), err


@pytest.mark.parametrize(
    ("copy", "file", "seconds", "asked"),
    [
        ("柳溪镇 - 副本", "ballots.xlsx", 60, True),
        ("柳溪镇(1)", "rulings.toml", 60, True),
        ("柳溪镇小王", "ballots.xlsx", 60, True),
        ("柳溪镇 - 副本", "ballots.xlsx", -60, False),  # kept before the corrections
        ("柳溪镇 - 副本", "", 60, False),
        ("东坝镇", "ballots.xlsx", 60, False),
    ],
)
def test_corrected_in_a_copy_of_the_folder(copy: str, file: str, seconds: int, asked: bool, tmp_path: Path) -> None:
    shutil.copytree(folder := a_whole_folder(tmp_path / "柳溪镇", CLOSE), other := tmp_path / copy)
    if file:
        typed(other / file, CLEAR)
    saved_later(other / (file or "ballots.xlsx"), seconds)
    err = tally("count", "ballots.xlsx", cwd=folder).err
    assert ("T873" in err, f"T873  ../{copy}/{file}" in err) == (asked, asked), err


@pytest.mark.parametrize(("changed", "asked"), [("选举/ballots.xlsx", True), ("ballots.xlsx", False), ("", False)])
def test_the_original_is_tried_again_after_init(changed: str, asked: bool, tmp_path: Path) -> None:
    typed(tmp_path / "ballots.xlsx", CLOSE)
    assert tally("init", "选举", "--from", "ballots.xlsx", "--seats", 3, cwd=tmp_path).status == 0
    if changed:
        typed(tmp_path / changed, CLEAR)
    saved_later(tmp_path / "选举/ballots.xlsx")
    assert ("tally count 选举/ballots.xlsx" in trial(tmp_path, "ballots.xlsx").err) == asked


@pytest.mark.parametrize(
    ("name", "seats", "asked"), [("选举办法", 4, True), ("选举办法", 3, False), ("上届选举办法", 4, False)]
)
def test_the_margin_beside_a_method_with_other_seats(name: str, seats: int, asked: bool, tmp_path: Path) -> None:
    (a_folder(tmp_path) / f"{name}.txt").write_text(f"第三条 党委委员应选{seats}名。", encoding="utf-8")
    assert ("T878" in tally("verify-margin", cwd=tmp_path).err) == asked


@pytest.mark.parametrize(("name", "asked"), [("ballots(改)", True), ("ballots-最终版", True), ("ballots(1)", False)])
def test_called_corrected_and_copied_earlier(name: str, asked: bool, tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path / "柳溪镇", CLOSE)
    typed(tmp_path / f"{name}.xlsx", [FOURTH if one == THIRD else one for one in CLOSE])
    saved_later(tmp_path / f"{name}.xlsx", -60)
    assert (f"T873  ../{name}.xlsx" in tally("count", "ballots.xlsx", cwd=folder).err) == asked


@pytest.mark.parametrize(("seconds", "asked"), [(-30, True), (60, False)])
def test_counted_in_a_copy_of_the_folder(seconds: int, asked: bool, tmp_path: Path) -> None:
    other = a_whole_folder(tmp_path / "柳溪镇(1)", [FOURTH if one == THIRD else one for one in CLOSE])
    folder = a_whole_folder(tmp_path / "柳溪镇", CLOSE)
    for file in other.iterdir():
        saved_later(file, -60)
    for file in folder.iterdir():
        saved_later(file, seconds)
    assert tally("count", "ballots.xlsx", cwd=other).status != 1
    assert ("当选人不同：丁四、丙三" in tally("count", "ballots.xlsx", cwd=folder).err) == asked


@pytest.mark.parametrize(
    ("name", "printed", "asked"),
    [("党委委员选票", 7, True), ("党委委员选票", 8, False), ("上届党委委员选票", 7, False)],
)
def test_the_margin_beside_a_ballot_paper_in_word(name: str, printed: int, asked: bool, tmp_path: Path) -> None:
    a_folder(tmp_path, names=(names := (*NAMES, "戊五", "己六", "庚七", "辛八")), seats=6)
    paper = Document()
    paper.add_paragraph(" ".join(names[:printed]))
    paper.save(str(tmp_path / f"{name}.docx"))
    assert ("差额就不够了" in tally("verify-margin", cwd=tmp_path).err) == asked


def test_a_ballot_paper_in_word_is_no_hand_count(tmp_path: Path) -> None:
    for name, asked in (("党委委员选票", False), ("计票记录", True)):
        paper = Document()
        paper.add_paragraph(" ".join(NAMES))
        paper.save(str(a_whole_folder(tmp_path / name, CLEAR) / f"{name}.docx"))
        assert ("T889" in tally("count", "ballots.xlsx", cwd=tmp_path / name).err) == asked


@pytest.mark.parametrize(("seats", "asked"), [(4, True), (3, False)])
def test_the_margin_beside_an_entry_titled_with_other_seats(seats: int, asked: bool, tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"党委委员": [[f"选票录入表（应选{seats}名）"], HEAD]})
    assert ("T878" in tally("verify-margin", cwd=tmp_path).err) == asked


@pytest.mark.parametrize(("box", "asked"), [(["○○×○", "○○○×", "○○×○"], True), (["○○○×", "○○×○", "○○×○"], False)])
def test_a_small_box_that_was_added_at_the_end_too(box: list[str], asked: bool, tmp_path: Path) -> None:
    typed(tmp_path / "票.xlsx", [*CLOSE, "○○×○", "○○○×", "○○×○"])
    typed(tmp_path / "流动票箱.xlsx", box)
    run = trial(tmp_path, "票.xlsx", "流动票箱.xlsx")
    assert ("3张票与 票.xlsx › 党委委员 末尾的那几张相同" in run.out) == asked, run.out + run.err


def test_a_small_box_that_was_typed_again_in_another_order(tmp_path: Path) -> None:
    box = ["○○×○", "○○○×", "×○○○", "○○×○", "○×○○", "○○○×"]
    typed(tmp_path / "票.xlsx", [*CLOSE, *box])
    typed(tmp_path / "流动票箱.xlsx", sorted(box))
    assert "6张票与 票.xlsx › 党委委员 末尾的那几张相同" in trial(tmp_path, "票.xlsx", "流动票箱.xlsx").out
