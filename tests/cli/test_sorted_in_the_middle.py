"""Teams of unequal size type one sheet, and one of them gets a sorted copy of another's rows."""

from __future__ import annotations

from pathlib import Path
from random import Random

import numpy as np
import pytest

from building import a_folder, a_workbook, ballot_rows
from running import Run, tally
from tally.counting.twice.pasted_twice import Pasted
from tally.counting.twice.sorted_stretch import sorted_anywhere

pytestmark = pytest.mark.long

PEOPLE = ("王小满", "周谷雨", "马立春", "孙惊蛰", "白寒露", "李清明", "何秋分", "陈大雪", "郑小暑")


def a_box(seed: int, ballots: int) -> list[str]:
    chance = Random(seed)
    crossed = ({chance.choice((6, 7)), chance.choice((8, 8, 8, 8, 8, 0, 1, 2, 3, 4, 5))} for _ in range(ballots))
    return ["".join("×" if at in two else "_" if chance.random() < 0.04 else "○" for at in range(9)) for two in crossed]


def counted(folder: Path, ballots: list[str]) -> Run:
    a_folder(folder, names=PEOPLE, seats=7, present=len(ballots))
    a_workbook(folder / "ballots.xlsx", {"党委委员": ballot_rows(ballots, ("票号", *PEOPLE))})
    return tally("count", "ballots.xlsx", cwd=folder)


@pytest.mark.parametrize(("first", "second", "size"), [(27, 62, 35), (5, 71, 41), (13, 49, 33)])
def test_wherever_both_stretches_stand(first: int, second: int, size: int, tmp_path: Path) -> None:
    box = a_box(first, 120)
    assert "T322" not in counted(tmp_path / "honest", box).err
    box[second : second + size] = sorted(box[first : first + size])
    run = counted(tmp_path / "copied", box)
    assert (run.status != 0, "不论次序" in run.err) == (True, True), run.err


@pytest.mark.parametrize(("size", "status"), [(40, 3), (70, 1)])
def test_an_edited_copy_is_refused_where_it_can_be_no_chance(size: int, status: int, tmp_path: Path) -> None:
    box = a_box(1, 2 * size)
    copy = sorted(box[:size])
    copy[size // 3], copy[size // 2] = "×××○○○○○○", "○×××○○○○○"
    run = counted(tmp_path, [*box, *copy])
    assert (run.status, "几乎相同" in run.err) == (status, True), run.err


def test_two_stretches_may_touch_and_one_must_lie_as_it_came() -> None:
    box = np.random.default_rng(0).integers(0, 25, 87).astype(np.uint32)
    before, twice, after = box[:27], box[27:62], box[62:]
    assert sorted_anywhere(np.concatenate([before, twice, np.sort(twice), after])) == Pasted(27, 62, 35)
    assert sorted_anywhere(np.concatenate([before, np.sort(twice), np.sort(twice)[::-1], after])) is None
