"""Piles are told apart by what they hold: teams without a name, files that only seem counted, senders spelt twice."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from random import Random

import numpy as np
import pytest

from building import NAMES, a_folder, a_workbook, ballot_rows
from cli.test_sorted_in_the_middle import PEOPLE
from running import tally
from tally.ballots.team_column import stretches_of
from trust.copied_piles import a_batch

pytestmark = pytest.mark.long

HEAD = ("票号", *PEOPLE)
EACH_FROM_ONE = '[input]\nnumbering = "per-file"\n'


def a_team(seed: int) -> list[str]:
    """The eighth candidate is one vote ahead of the seventh, and the ninth has few."""
    chance = Random(seed)
    crossed = [(6, 8)] * 8 + [(7, 8)] * 7 + [(6, 7)] + [(chance.randrange(6), 8) for _ in range(6)]
    crossed += [(chance.randrange(3), chance.randrange(3, 6)) for _ in range(3)]
    chance.shuffle(crossed)
    return ["".join("×" if at in two else "○" for at in range(9)) for two in crossed]


@pytest.mark.parametrize("border", ["letters", "hundreds", "sums"])
@pytest.mark.parametrize("swapped", [False, True])
def test_one_team_with_two_columns_swapped(border: str, swapped: bool, tmp_path: Path) -> None:
    rows: list[tuple[object, ...]] = [HEAD]
    for nth in range(4):
        team = [one[:7] + one[:6:-1] if swapped and nth == 2 else one for one in a_team(nth)]
        numbers = {"letters": "ABCD"[nth] + "{:02}", "hundreds": f"{nth + 1}" + "{:02}"}.get(border)
        rows += ((numbers.format(at) if numbers else 25 * nth + at, *one) for at, one in enumerate(team, 1))
        rows += [("小计", *(sum(one[at] == "○" for one in team) for at in range(9)))] if border == "sums" else ()
    a_workbook(a_folder(tmp_path, names=PEOPLE, seats=7, present=100) / "ballots.xlsx", {"党委委员": rows})
    said = tally("count", "ballots.xlsx", cwd=tmp_path).err
    assert ("已写入" in said, "T880" in said, "第51—75张" in said) == (True, swapped, swapped), said


@pytest.mark.parametrize("corrected", [False, True])
def test_another_teams_ballot_of_that_number_vouches_for_nothing(corrected: bool, tmp_path: Path) -> None:
    first, second = a_team(0), a_team(1)
    at = next(at for at in range(25) if first[at] != second[at])
    later = [first[at] if corrected and nth == at else one for nth, one in enumerate(second)]
    a_folder(tmp_path, names=PEOPLE, seats=7, present=50, extra=EACH_FROM_ONE)
    for name, ballots in {"一组": first, "二组": second, "小林": later}.items():
        a_workbook(tmp_path / f"{name}.xlsx", {"党委委员": ballot_rows(ballots, HEAD)})
    assert ("T873" in tally("count", "一组.xlsx", "二组.xlsx", cwd=tmp_path).err) == corrected


@pytest.mark.parametrize(
    ("heading", "form", "again"),
    [("代表证号", "{:03}", "4"), ("手机号", "138000000{:02}", "+86 13800000004"), ("座位", "1排{}座", "1排4座")],
)
def test_one_sender_in_two_spellings(heading: str, form: str, again: str, tmp_path: Path) -> None:
    people = [*map(form.format, range(1, 16)), again]
    rows = [(at, f"2026/11/20 10:{at:02}:07", who, "┋".join(NAMES[at % 2 :][:3])) for at, who in enumerate(people, 1)]
    head = ("序号", "提交答卷时间", heading, "请选择您赞成的党委委员候选人")
    a_workbook(a_folder(tmp_path, present=16) / "ballots.xlsx", {"Sheet1": [head, *rows]})
    assert "T886" in tally("count", "ballots.xlsx", cwd=tmp_path).err


@pytest.mark.parametrize("ruled", [False, True])
def test_rulings_in_a_copy_of_one_teams_file(ruled: bool, tmp_path: Path) -> None:
    head, *rows = ballot_rows([*a_team(0), *a_team(1)], HEAD)
    rulings = [("选票类别", "票号", "列", "认定为", "裁定人", "理由"), ("党委委员", 30, "", "无效", "罗白云", "有记号")]
    a_folder(tmp_path, names=PEOPLE, seats=7, present=50)
    a_workbook(tmp_path / "一组.xlsx", {"党委委员": [head, *rows[:25]]})
    a_workbook(tmp_path / "二组.xlsx", {"党委委员": [head, *rows[25:]]})
    a_workbook(tmp_path / "罗主任.xlsx", {"党委委员": [head, *rows[25:]], "裁定": rulings[: 1 + ruled]})
    assert ("T511" in tally("count", "一组.xlsx", "二组.xlsx", cwd=tmp_path).err) == ruled


@pytest.mark.parametrize(("sizes", "asked"), [((3, 14, 2), True), ((47, 42), False)])
def test_smaller_heaps_of_one_number_are_other_ballots(sizes: tuple[int, ...], asked: bool, tmp_path: Path) -> None:
    kinds = ("○○○○○○○××", "○○○○○○×○×", "○○○○○×○○×")
    for name, own in {"ballots": (47, 42, 11), "分会场": sizes}.items():
        rows = ballot_rows([(*marks, str(size)) for marks, size in zip(kinds, own, strict=False)], (*HEAD, "张数"))
        a_workbook(tmp_path / f"{name}.xlsx", {"党委委员": rows})
    assert ("分会场" in tally("count", "ballots.xlsx", "--seats", "7", cwd=tmp_path).err) == asked


def test_three_usual_ballots_without_numbers_stand_in_any_box(tmp_path: Path) -> None:
    usual = "○○○○○○×○×"
    for name, ballots in {"ballots": [*a_team(0), *[usual] * 3, *a_team(1)], "流动票箱": [usual] * 3}.items():
        a_workbook(tmp_path / f"{name}.xlsx", {"党委委员": [PEOPLE, *map(tuple, ballots)]})
    assert "流动票箱" in tally("count", "ballots.xlsx", "--seats", "7", cwd=tmp_path).err


@pytest.mark.parametrize("copied", [False, True])
def test_a_line_of_a_tally_sheet_copied_from_the_next(copied: bool, tmp_path: Path) -> None:
    first = (22, 24, 23, 25, 20, 21, 12, 8 if copied else 20, 8)
    teams = [first, (21, 25, 24, 24, 21, 22, 16, 12, 10), (23, 24, 22, 25, 19, 21, 15, 14, 12)]
    head = [("领回", 25), ("有效", 25), ("无效", 0), ("姓名", "赞成", "不赞成", "弃权")]
    lines = ([(who, got, 25 - got, 0) for who, got in zip(PEOPLE, votes, strict=True)] for votes in teams)
    sheets = {f"{nth}组": [*head, *own] for nth, own in enumerate(lines, 1)}
    a_workbook(a_folder(tmp_path, names=PEOPLE, seats=7, present=75) / "ballots.xlsx", sheets)
    said = tally("count", "ballots.xlsx", cwd=tmp_path).err
    assert ("已写入" in said, "抄串了行" in said) == (True, copied), said


@pytest.mark.parametrize(("last", "stretches"), [(8, {"第1—12张", "第13—20张"}), (7, set())])
def test_eight_ballots_may_be_a_team(last: int, stretches: set[str]) -> None:
    numbers = (*(f"A{at}" for at in range(1, 13)), *(f"B{at}" for at in range(1, last + 1)))
    batch = a_batch("committee", np.ones((3, len(numbers)), dtype=np.uint8))
    assert {*stretches_of(replace(batch, numbers=numbers, rows=np.arange(len(numbers))))} == stretches
