"""Teams of unequal size type one sheet, and one of them gets a sorted copy of another's rows."""

from __future__ import annotations

from pathlib import Path
from random import Random

import pytest

from building import a_folder, a_workbook, ballot_rows
from running import Run, tally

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


@pytest.mark.parametrize(("size", "status"), [(25, 3), (70, 1)])
def test_an_edited_copy_is_refused_where_it_can_be_no_chance(size: int, status: int, tmp_path: Path) -> None:
    box = a_box(1, 2 * size)
    run = counted(tmp_path, [*box, *sorted(["×××○○○○○○", *box[1:size]])])
    assert (run.status, "T322" in run.err, status == 3 or "几乎相同" in run.err) == (status, True, True), run.err
