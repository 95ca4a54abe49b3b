"""A bundle typed twice shows in its rare ballots; and what else only a name written in, or a reason, gives away."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from random import Random

import pytest

from building import a_folder, a_workbook
from running import Run, tally

pytestmark = pytest.mark.long

NAMES = ("王小满", "周谷雨", "马立春", "何秋分", "陈大雪")
HEADER = ("票号", *NAMES, "另选他人1", "另选他人1符号")
THIRD, FOURTH, RARE = "○○○××", "○○×○×", ("○×○×○", "×○○○×", "×○×○○", "○××○○")
CLOSE = Random(5).sample([THIRD] * 26 + [FOURTH] * 18 + [*RARE] * 4, 60)  # 马立春 34, 何秋分 30
QIAN, GAO, LIN = (
    (*marks, name, "○") for marks, name in (("○○×××", "钱夏至"), ("○×○××", "高白露"), ("×○×○×", "林小寒"))
)
MANY_NAMES = [*zip(range(11, 60, 9), ("孙惊蛰", "李清明", "郑小暑", "吴霜降", "许冬至"), strict=False)]
Ballots = Sequence[Sequence[str]]


def counted(folder: Path, *piles: Ballots, rulings: Sequence[Sequence[object]] = ()) -> Run:
    numbers = iter(range(1, 1000))
    a_folder(folder, names=NAMES, present=sum(map(len, piles)))
    for at, pile in enumerate(piles, start=1):
        sheets = {"党委委员": [HEADER, *((next(numbers), *ballot) for ballot in pile)]}
        ruled = {"裁定": [("选票类别", "票号", "列", "认定为", "理由", "裁定人"), *rulings]} if rulings else {}
        a_workbook(folder / f"{at}组.xlsx", sheets | ruled)
    run = tally("count", *(f"{at + 1}组.xlsx" for at in range(len(piles))), cwd=folder)
    assert run.status != 1, run.err
    return run


def with_names(names: dict[int, Sequence[str]], ballots: Ballots = CLOSE) -> Ballots:
    return [names.get(at, ballot) for at, ballot in enumerate(ballots, start=1)]


@pytest.mark.parametrize(
    ("names", "told"),
    [
        ({4: QIAN, 9: GAO, 33: GAO, 41: QIAN}, "第4张与第41张、第9张与第33张。"),
        ({4: QIAN, 9: GAO, 12: LIN, 33: GAO, 41: QIAN}, "第4张与第41张、第9张与第33张。"),
        ({4: QIAN, 9: GAO, 41: QIAN}, ""),  # two friends
        ({4: QIAN, 9: GAO, 33: (*"○○×××", "高白露", "○"), 41: QIAN}, ""),
        ({4: QIAN, 9: GAO, 20: GAO, 33: GAO, 41: QIAN}, ""),
        ({4: QIAN, 9: GAO, 33: GAO, 41: QIAN} | {at: (*QIAN[:5], name, "○") for at, name in MANY_NAMES}, ""),
    ],
)
def test_names_written_in_that_come_in_pairs(names: dict[int, Sequence[str]], told: str, tmp_path: Path) -> None:
    out = counted(tmp_path, with_names(names)).out
    assert ("找出这几对" in out, f"原票：{told}" in out or not told) == (bool(told), True), out


def test_pairs_across_files_and_pairs_that_decide_nothing(tmp_path: Path) -> None:
    ballots = with_names(names := {4: QIAN, 9: GAO, 33: GAO, 41: QIAN})
    assert "1组 第4张与2组 第16张" in counted(tmp_path / "a", ballots[:25], ballots[25:]).out
    assert "找出这几对" not in counted(tmp_path / "b", with_names(names, [THIRD] * 60)).out


@pytest.mark.parametrize(
    ("names", "told"),
    [
        (dict.fromkeys((20, 21, 22), QIAN), True),
        (dict.fromkeys((20, 21), QIAN), False),
        (dict.fromkeys((20, 21, 23), QIAN), False),
        (dict.fromkeys((20, 21), QIAN) | {22: (*GAO[:5], *QIAN[5:])}, False),
        (dict.fromkeys((1, 2, 3), QIAN), False),
        (dict.fromkeys((58, 59, 60), QIAN), False),
        (dict.fromkeys((20, 21, 22), QIAN) | {23: GAO}, False),  # laid aside together
    ],
)
def test_the_only_ballots_with_a_name_in_a_row(names: dict[int, Sequence[str]], told: bool, tmp_path: Path) -> None:
    out = counted(tmp_path, with_names(names)).out
    assert ("第20张起一连3张画得完全一样" in out, "画得完全一样" in out) == (told, told), out


@pytest.mark.parametrize("changed", [False, True])
def test_a_pile_typed_again_without_its_names(changed: bool, tmp_path: Path) -> None:
    first = [*CLOSE[:9], QIAN, GAO, LIN, (*RARE[0][:4], "×", "孙惊蛰", "○")]
    again = Random(1).sample([ballot[:5] for ballot in first], len(first))
    again[0] = "××○○○" if changed else again[0]
    run = counted(tmp_path, first, again, CLOSE[9:35], CLOSE[35:])
    assert ("每种画法的张数都与 1组" in run.out) != changed, run.out + run.err


def test_two_piles_with_few_ways_of_marking(tmp_path: Path) -> None:
    small = [THIRD, FOURTH, RARE[0], THIRD], [RARE[0], THIRD, THIRD, FOURTH]
    run = counted(tmp_path, *small, [*[FOURTH] * 4, *CLOSE, FOURTH])
    assert "相差3票" in run.out  # so either could turn the seat
    assert "先核对" not in run.out + run.err, run.out


def test_no_name_is_called_rare_that_stands_on_ballots_not_compared(tmp_path: Path) -> None:
    pairs = with_names({4: QIAN, 9: GAO, 33: GAO, 41: QIAN})
    long = [*Random(2).sample([THIRD, FOURTH] * 260, 520), QIAN]
    assert "找出这几对" not in counted(tmp_path / "a", [*pairs, *long]).out
    assert "找出这几对" not in counted(tmp_path / "b", pairs, long).out
    assert "找出这几对" in counted(tmp_path / "c", pairs, long[:-1]).out


def test_pairs_that_people_have_looked_at(tmp_path: Path) -> None:
    counted(tmp_path, with_names({4: QIAN, 9: GAO, 33: GAO, 41: QIAN}))
    a_folder(tmp_path, names=NAMES, present=60, extra='[input]\ndistinct = ["1组.xlsx"]')
    run = tally("count", "1组.xlsx", cwd=tmp_path)
    assert (run.status, "找出这几对" in run.out) == (0, False), run.err


@pytest.mark.parametrize(("crossed", "told"), [(5, True), (1, False)])
def test_a_name_with_a_cross_on_full_ballots(crossed: int, told: bool, tmp_path: Path) -> None:
    full = [at for at, ballot in enumerate(CLOSE, start=1) if ballot == THIRD][::5][:crossed]
    said = counted(tmp_path, with_names(dict.fromkeys(full, (*THIRD, "钱夏至", "×")))).err
    assert ("是赞成的就是超选；这关系到" in said) == told, said


@pytest.mark.parametrize(
    ("column", "ruled", "reason", "told"),
    [
        ("另选他人1", "不计入", "字迹可辨，应予计入", True),
        ("另选他人1", "不计入", "不是本镇党员，不予计入", False),
        ("另选他人1", "计入", "不是本镇党员，不能计入。", True),
        ("另选他人1", "计入", "字迹可辨，计入", False),
        ("另选他人1", "name:高白露", "经辨认是钱夏至", True),
        ("另选他人1", "name:钱夏至", "经辨认是钱夏至", False),
        ("另选他人1", "name:钱夏至", "经辨认是笔误", False),
        ("王小满", "部分无效", "圈很清楚，计入得票", True),
        ("王小满", "部分无效", "其余各格有效，计入", False),
        ("王小满", "赞成", "多的一笔是误画，不计入", False),
    ],
)
def test_a_reason_against_its_ruling(column: str, ruled: str, reason: str, told: bool, tmp_path: Path) -> None:
    ballots = with_names({7: ("无法辨认" if column == "王小满" else "○", *QIAN[1:])})
    said = counted(tmp_path, ballots, rulings=[("党委委员", 7, column, ruled, reason, "罗白云")]).err
    assert ("与认定的不同" in said) == told, said
