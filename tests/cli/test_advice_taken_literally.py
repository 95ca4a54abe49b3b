"""One slip gives one message, at its own cell, and whoever does just what it says loses no vote."""

from __future__ import annotations

from pathlib import Path
from random import Random

import pytest
from openpyxl import load_workbook

from building import NAMES, TEN, a_folder, a_whole_folder, a_workbook, ballot_rows
from cli.test_one_way_on import codes
from cli.test_whose_number import OTHERS, of_both
from running import Run, tally
from trust.same_traces import Rows
from typists import VARIED, entries, numbered, settled

pytestmark = pytest.mark.long

MARKS = [[at, name, sign.strip("_")] for at, one in enumerate(TEN, 1) for name, sign in zip(NAMES, one, strict=True)]


def counted(folder: Path, rows: Rows, extra: str = "") -> Run:
    a_workbook(a_folder(folder, extra=extra) / "票.xlsx", {"党委委员": rows})
    return tally("count", "票.xlsx", cwd=folder)


def agreed(folder: Path, values: list[str]) -> Run:
    tally("reconcile", "a.xlsx", "b.xlsx", "--out", "核对表.xlsx", cwd=folder)
    settled(folder / "核对表.xlsx", values)
    return tally("reconcile", "a.xlsx", "b.xlsx", "--apply", "核对表.xlsx", "--out", "录入表.xlsx", cwd=folder)


def test_the_range_to_fill_has_all_of_that_typists_ballots(tmp_path: Path) -> None:
    crosses = [one.replace("○", "_") for one in (VARIED[4], *VARIED[:4] * 3, VARIED[5])]
    assert "B4:E17" in tally("count", "ballots.xlsx", cwd=a_whole_folder(tmp_path, [*TEN[:2], *crosses, *TEN[:2]])).err


def test_a_name_misspelt_in_a_row_for_each_mark(tmp_path: Path) -> None:
    assert codes(counted(tmp_path, [["票号", "候选人", "符号"], [1, "甲壹壹", "○"], *MARKS[1:]])) == ["T362"]


def test_such_rows_numbered_under_another_heading(tmp_path: Path) -> None:
    run = counted(tmp_path, [["第几张", "候选人", "符号"], *MARKS])
    assert (codes(run), "表头改为“票号”" in run.err) == (["T330"], True)


def test_name_and_sign_exchanged(tmp_path: Path) -> None:
    assert codes(counted(tmp_path, ballot_rows([*TEN[:9], (*"○○××", "○", "钱夏至")]))) == ["T342"]


def test_two_figures_that_oppose(tmp_path: Path) -> None:
    rows = ballot_rows(["1110"] * 6 + ["1101"] * 3 + ["0112"])
    assert "既有 0 又有 2" in counted(tmp_path, rows, '[input]\ntyped = { "1" = "○", "0" = "×", "2" = "×" }').err


def test_a_heading_that_lost_its_negation(tmp_path: Path) -> None:
    rows = [[at, "甲一、乙二", "丁四"] for at in range(1, 11)]
    assert "T332" in codes(counted(tmp_path, [["票号", "赞成的候选人", "赞成的候选人"], *rows]))


@pytest.mark.parametrize(("figures", "asked"), [((3, 1, 4, 1, 1), True), ((1, 1, 2, 2, 2), False)])
def test_heaps_of_two_contests_under_an_unknown_heading(figures: tuple[int, ...], asked: bool, tmp_path: Path) -> None:
    rows = [[at + 1, size, *VARIED[at], *"○×"] for at, size in enumerate(figures)]
    of_both(tmp_path, {"Sheet1": [["票号", "叠数", *NAMES, *OTHERS], *rows]})
    assert ("表头改为“张数”" in tally("count", "ballots.xlsx", cwd=tmp_path).err) == asked


def test_a_cell_settled_in_the_other_typists_sign(tmp_path: Path) -> None:
    coded = [one.replace("○", "1").replace("×", "0") for one in ("○○××", *VARIED[1:])]
    entries(tmp_path, numbered(VARIED), numbered(coded), extra='[input]\ntyped = { "1" = "○", "0" = "×" }')
    assert "T874" not in agreed(tmp_path / "town", ["乙"]).err
    assert load_workbook(tmp_path / "town/录入表.xlsx")["党委委员"]["D2"].value == "×"


def test_a_ruled_box_that_is_settled_to_another_name(tmp_path: Path) -> None:
    entries(tmp_path, *(numbered([(*"○○××", name, "○"), *VARIED[1:]]) for name in ("无法辨认", "冯小寒")))
    ruling = 'contest = "committee"\nballot = "1"\ncolumn = "另选他人1"\nread_as = "name:钱夏至"\nby = "江月明"'
    (tmp_path / "town/rulings.toml").write_text(f'[[ruling]]\n{ruling}\nreason = "字迹可辨"', encoding="utf-8")
    assert "核定以后是“冯小寒”" in agreed(tmp_path / "town", ["乙"]).err


@pytest.mark.parametrize("cross", ["×", "_"])
def test_a_team_that_types_no_crosses(cross: str, tmp_path: Path) -> None:
    ballots = Random(2).choices(TEN[:9], k=60)
    head, *rows = ballot_rows([*ballots[:30], *(one.replace("×", cross) for one in ballots[30:])])
    a_workbook(a_folder(tmp_path, present=60) / "票.xlsx", {"一组": [head, *rows[:30]], "二组": [head, *rows[30:]]})
    run = tally("count", "票.xlsx", cwd=tmp_path)
    assert ("二组 里没有一个不赞成" in run.out + run.err) == (cross == "_")


@pytest.mark.parametrize("letter", ["O", "o", "〇"])
def test_a_letter_among_figures_is_the_slip(letter: str, tmp_path: Path) -> None:
    rows = ballot_rows(["1110"] * 6 + ["1101"] * 3 + [f"1{letter}10"])
    run = counted(tmp_path, rows, '[input]\ntyped = { "1" = "○", "0" = "×" }')
    assert (run.err.count("T874"), "多半是打错的 0：C11" in run.err) == (1, True), run.err


def test_circles_of_another_typist_are_no_noughts(tmp_path: Path) -> None:
    rows = ballot_rows(["1110"] * 4 + ["1101"] * 3 + ["○○×○"] * 3)
    run = counted(tmp_path, rows, '[input]\ntyped = { "1" = "○", "0" = "×" }')
    assert (run.status, "打错的 0" in run.err) == (0, False)
