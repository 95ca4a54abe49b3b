"""A list of candidates, or a line of the settings, from which a reader sees that somebody no longer stands."""

from __future__ import annotations

import re
import shutil
from collections.abc import Sequence
from pathlib import Path

import pytest
from openpyxl import load_workbook
from openpyxl.styles import PatternFill

from building import NAMES, TEN, a_whole_folder, a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long

CONGRESS = Path(__file__).parents[2] / "sample_ballots" / "congress"
LISTED = [("姓名",), *zip(NAMES)]


def warned(folder: Path, *words: object) -> list[str]:
    return re.findall(r"T\d{3}", tally("count", *words or ["ballots.xlsx"], cwd=folder).err)


def column(heading: str, usual: object, odd: object) -> list[Sequence[object]]:
    return [("姓名", heading), *((name, odd if name == "丙三" else usual) for name in NAMES)]


@pytest.mark.parametrize(
    ("rows", "codes"),
    [
        (column("正式候选人", "√", ""), ["T279"]),
        (column("县委批复", "同意", "不同意"), ["T279"]),
        (column("预选结果", "通过", "差额"), ["T279"]),
        (column("类别", "正式", "后备"), ["T279"]),
        (column("退选日期", "", "12月20日"), ["T279"]),
        (column("备注", "", "已调县农业局"), ["T279"]),
        (column("拟任职务", "委员", "不再提名"), ["T279"]),
        ([*LISTED, ("单位盖章",), ("以上4人",), ("完",)], []),
        (column("类别", "等额", "差额"), []),
        (column("学历", "本科", ""), []),
        ([("候选人名单（3人）",), *LISTED], ["T878"]),
        ([*LISTED, ("合计：3人",)], ["T878"]),
        ([*LISTED, ("合计：4人",)], []),
        ([("序号", "姓名"), *enumerate(NAMES, start=1), ("合计：4人，其中女性2人",)], []),
    ],
)
def test_the_odd_one_on_a_list(rows: list[Sequence[object]], codes: list[str], tmp_path: Path) -> None:
    a_workbook(a_whole_folder(tmp_path) / "candidates.xlsx", {"党委委员": rows})
    assert warned(tmp_path) == codes


@pytest.mark.parametrize(("file", "told"), [("候选人名单（最终）.xlsx", True), ("候选人初步人选.xlsx", False)])
def test_another_list_without_somebody_elected(file: str, told: bool, tmp_path: Path) -> None:
    a_workbook(a_whole_folder(tmp_path) / file, {"党委委员": [row for row in LISTED if row != ("丙三",)]})
    assert warned(tmp_path) == ["T885"] * told
    assert warned(tmp_path, "--all", ".") == ["T885"] * told


def test_withdrawn_under_the_other_contest(tmp_path: Path) -> None:
    folder = shutil.copytree(CONGRESS, tmp_path / "town", ignore=shutil.ignore_patterns("out"))
    before, last, rest = (folder / "election.toml").read_text(encoding="utf-8").rpartition("[[contest]]")
    (folder / "election.toml").write_text(f'{before}{last}\nwithdrawn = ["何秋分同志"]{rest}', encoding="utf-8")
    assert "何秋分仍是党委委员的候选人" in tally("count", "ballots.xlsx", cwd=folder).err


def test_rulings_under_a_mistyped_ending(tmp_path: Path) -> None:
    (a_whole_folder(tmp_path) / "rulings.tmol").write_text("[[ruling]]\n", encoding="utf-8")
    assert warned(tmp_path) == ["T511"]


def test_letters_for_a_name_written_in(tmp_path: Path) -> None:
    assert "T269" in warned(a_whole_folder(tmp_path, [*TEN[:9], ("○", "○", "×", "×", "qxz", "○")]))


def test_one_team_misspells_a_heading_on_trial(tmp_path: Path) -> None:
    head, *rows = (row[:5] for row in ballot_rows(TEN))
    a_workbook(tmp_path / "ballots.xlsx", {"一组": [head, *rows[:5]], "二组": [(*head[:4], "丁死"), *rows[5:]]})
    assert "有的写“丁四”，有的写“丁死”" in tally("count", "ballots.xlsx", "--seats", 3, cwd=tmp_path).err


@pytest.mark.parametrize(
    ("numbers", "told"), [((*range(1, 81), *range(101, 141)), True), ((*range(1, 61), *range(101, 161)), False)]
)
def test_a_gap_before_a_round_number(numbers: Sequence[int], told: bool, tmp_path: Path) -> None:
    rows = [(number, *"○○○×") for number in numbers]
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": [("票号", *NAMES), *rows]})
    assert ("T872" in warned(tmp_path, "ballots.xlsx", "--seats", 3)) == told


def test_seats_that_nobody_uses_are_told_at_the_merge(tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path, ["○○××", "○×○×", "×○○×"] * 8)
    tally("count", "ballots.xlsx", "--partial", "--place", "甲", cwd=folder)
    assert "T856" in tally("merge", "out/甲.partial.json", cwd=folder).err


@pytest.mark.parametrize(("votes", "told"), [((16, 16, 16, 0), True), ((17, 16, 16, 0), False)])
def test_seats_that_nobody_uses_by_a_tally_sheet(votes: Sequence[int], told: bool, tmp_path: Path) -> None:
    rows = [(name, got, 24 - got, 0) for name, got in zip(NAMES, votes, strict=True)]
    sheet = [("领回选票", 24), ("有效票", 24), ("无效票", 0), ("候选人姓名", "赞成", "不赞成", "弃权"), *rows]
    a_workbook(a_whole_folder(tmp_path, present=24) / "ballots.xlsx", {"党委委员": sheet})
    assert ("T856" in warned(tmp_path)) == told


@pytest.mark.parametrize("fixed", [1, 2])
def test_a_fixed_surplus_that_no_rule_asks_for(fixed: int, tmp_path: Path) -> None:
    assert warned(a_whole_folder(tmp_path, contest=f"fixed_margin = {fixed}")) == ["T878"] * (fixed != 1)


def test_red_numbers_where_a_ballot_has_many_rows(tmp_path: Path) -> None:
    rows = [
        (at, name, sign.strip("_")) for at, signs in enumerate(TEN, 1) for name, sign in zip(NAMES, signs, strict=True)
    ]
    path = a_workbook(a_whole_folder(tmp_path) / "ballots.xlsx", {"党委委员": [("票号", "候选人", "符号"), *rows]})
    book = load_workbook(path)
    for cell in (cell for cell in book["党委委员"]["A"] if cell.value in (3, 4)):
        cell.fill = PatternFill("solid", fgColor="FFFF0000")
    book.save(path)
    assert "T882" in warned(tmp_path)
