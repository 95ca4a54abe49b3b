"""What a filter, a dragged cell or a row for several ballots leaves in a sheet, where it changes who is elected."""

from __future__ import annotations

import os
import random
import re
from collections.abc import Sequence
from pathlib import Path

import pytest
from openpyxl import load_workbook

from building import HEADER, NAMES, a_folder, a_whole_folder, a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long


def mixed(*heaps: tuple[Sequence[str], int]) -> list[Sequence[str]]:
    ballots = [ballot for ballot, times in heaps for _ in range(times)]
    random.Random(5).shuffle(ballots)
    return ballots


CLOSE = mixed(("○○○×", 22), ("○○×○", 18), ("×○○○", 3), ("○×○○", 3))  # 丙三 28, 丁四 24


def warned(folder: Path, *more: object) -> list[str]:
    return re.findall(r"T\d{3}", tally("count", "ballots.xlsx", *more, cwd=folder).err)


def on_trial(numbers: Sequence[object], folder: Path, ballots: Sequence[Sequence[str]] = CLOSE) -> list[str]:
    rows = [(number, *ballot) for number, ballot in zip(numbers, ballots, strict=False)]
    a_workbook(folder / "ballots.xlsx", {"党委委员": [("票号", *NAMES), *rows]})
    return warned(folder, "--seats", 3)


@pytest.mark.parametrize(
    ("numbers", "codes"),
    [
        (range(1, 47), []),
        (range(1, 92, 2), ["T872"]),
        ([*range(1, 46), "46/47/49"], ["T385"]),
        ([*range(1, 46), "46 47 49"], ["T385"]),
    ],
)
def test_numbers_that_tell_of_more_ballots(numbers: Sequence[object], codes: list[str], tmp_path: Path) -> None:
    assert on_trial(numbers, tmp_path) == codes


@pytest.mark.parametrize("same", [True, False])
def test_a_ballot_again_under_a_longer_number(same: bool, tmp_path: Path) -> None:
    again = CLOSE[10] if same else "××○○"
    assert on_trial([*range(1, 47), "11-1"], tmp_path, [*CLOSE, again]) == ["T885"]  # copied, or corrected


def test_a_whole_column_crossed_out(tmp_path: Path) -> None:
    assert warned(a_whole_folder(tmp_path, [(*one[:2], "×", one[3]) for one in CLOSE])) == ["T888"]


def test_one_whom_all_cross_out(tmp_path: Path) -> None:
    assert warned(a_whole_folder(tmp_path, ["○○×○"] * 46)) == []


def test_a_reason_filled_down_under_a_filter(tmp_path: Path) -> None:
    hit = [at for at, one in enumerate(CLOSE) if one == "○○○×"][::2]
    ballots = [(*one, "", "", "有记号") if at in hit else one for at, one in enumerate(CLOSE)]
    assert "T888" in warned(a_whole_folder(tmp_path, ballots))


def test_a_name_written_in_with_a_cross(tmp_path: Path) -> None:
    written = [((*"○○××", "钱夏至", sign), times) for sign, times in (("○", 22), ("×", 4))]
    assert "T888" in warned(a_whole_folder(tmp_path, mixed(*written, ("○○○×", 20))))


def test_a_team_without_columns_for_names(tmp_path: Path) -> None:
    a_folder(tmp_path, present=72)
    rows = ballot_rows(mixed(((*"○○××", "钱夏至", "○"), 35), ("○○○×", 26)))
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": rows})
    own = [(at, *one) for at, one in enumerate(mixed(("○○××", 7), ("○○○×", 4)), start=62)]
    a_workbook(tmp_path / "more.xlsx", {"党委委员": [HEADER[:5], *own]})
    assert "T880" in warned(tmp_path, "more.xlsx")


def test_the_corrected_file_one_level_up(tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path / "town", CLOSE)
    above = a_workbook(tmp_path / "ballots.xlsx", {"党委委员": ballot_rows([one[:2] + one[:1:-1] for one in CLOSE])})
    os.utime(folder / "ballots.xlsx", (1, 1))
    assert warned(folder) == ["T873"]
    os.utime(above, (0, 0))
    assert warned(folder) == []


def test_a_name_filled_in_on_a_form(tmp_path: Path) -> None:
    rows = [
        (at, "2026/12/19 10:00:00", f"{name}┋其他〖钱夏至〗") for at, name in enumerate(["A.王小满", "B.周谷雨"] * 5, 1)
    ]
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": [("序号", "提交答卷时间", "1、请选择党委委员"), *rows]})
    trial = tally("count", "ballots.xlsx", "--seats", 2, "--json", cwd=tmp_path).json
    assert [who["name"] for who in trial["contests"][0]["candidates"]] == ["王小满", "周谷雨"]
    assert "另选他人写有钱夏至" in str(trial["problems"])  # a form has no ×, without which the name does not count


@pytest.mark.parametrize(("settled", "told"), [("○", True), ("空", True), ("甲", False)])
def test_one_sign_dragged_down_the_settlements(settled: str, told: bool, tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path, CLOSE)
    swapped = [one[:2] + one[:1:-1] if at % 4 == 0 and one == "○○○×" else one for at, one in enumerate(CLOSE)]
    a_workbook(folder / "乙.xlsx", {"党委委员": ballot_rows(swapped)})
    tally("reconcile", "ballots.xlsx", "乙.xlsx", "--out", "核对单.xlsx", cwd=folder)
    book = load_workbook(folder / "核对单.xlsx")
    heading = next(cell for row in book["核对"] for cell in row if cell.value == "核定")
    for row in book["核对"].iter_rows(min_row=heading.row + 1):
        row[heading.column - 1].value = settled if str(row[0].value).isdecimal() else None
    book.save(folder / "核对单.xlsx")
    run = tally("reconcile", "ballots.xlsx", "乙.xlsx", "--apply", "核对单.xlsx", "--out", "丙.xlsx", cwd=folder)
    assert (run.status, "与两份录入都不同" in run.err, "都核定为甲" in run.err) == (0, told, not told)


def test_a_range_of_numbers_against_its_heap(tmp_path: Path) -> None:
    rows = [("1-6", *"○○○×", 3), ("7-9", *"○○×○", 6), ("10-10", *"×○○○", 1)]
    a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"党委委员": [("票号", *NAMES, "张数"), *rows]})
    assert warned(tmp_path) == ["T385"]


def test_rows_sorted_by_a_column_are_not_askew(tmp_path: Path) -> None:
    head, *rows = ballot_rows(mixed(("○○○×", 60), ("○○×○", 50), ("×○○○", 10)))
    rows.sort(key=lambda row: str(row[3]))
    a_workbook(a_folder(tmp_path, present=120) / "ballots.xlsx", {"党委委员": [head, *rows]})
    assert warned(tmp_path) == []


def test_a_list_of_people_beside_the_ballots(tmp_path: Path) -> None:
    rows = [(at, name, "√") for at, name in enumerate((*NAMES, "钱夏至", "孙立冬"), start=1)]
    a_workbook(a_whole_folder(tmp_path) / "代表签到表.xlsx", {"Sheet1": [("序号", "姓名", "签到"), *rows]})
    assert "T873" not in warned(tmp_path)


def test_what_lies_about_at_a_merge(tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path, CLOSE)
    tally("count", "ballots.xlsx", "--partial", "--place", "甲", cwd=folder)
    a_workbook(folder / "ballots.xlsx", {"党委委员": ballot_rows([one[:2] + one[:1:-1] for one in CLOSE])})
    os.utime(folder / "ballots.xlsx", (1, 1))
    assert "与计票点“甲”计的那一份不同" in tally("merge", "out/甲.partial.json", cwd=folder).err
    tally("count", "ballots.xlsx", "--partial", "--place", "甲", "--out", "laptop", cwd=folder)
    (folder / "laptop/甲.partial.json").rename(folder / "甲.partial (1).json")
    assert "T626" in tally("merge", "out/甲.partial.json", cwd=folder).err
