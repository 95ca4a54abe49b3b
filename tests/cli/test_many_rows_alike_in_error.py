"""A slip that is asked about in a few rows is asked about in many."""

from __future__ import annotations

import random
from pathlib import Path

import pytest

from building import a_folder, a_workbook
from running import tally

pytestmark = pytest.mark.long

PEOPLE = ("孙惊蛰", "周谷雨", "王小满", "何秋分", "陈大雪")
STRUCK = random.Random(1).sample([*["陈大雪"] * 44, *["何秋分"] * 40, *PEOPLE[:2] * 8], 100)


def hall(path: Path) -> Path:
    return a_folder(path, names=PEOPLE, seats=4, present=100, contest="issued = 100\ncollected = 100")


@pytest.mark.parametrize("rows", [0, 8, 14, 30])
def test_who_was_crossed_out_is_written_down(tmp_path: Path, rows: int) -> None:
    wrong = random.Random(2).sample([at for at, name in enumerate(STRUCK) if name == "陈大雪"], rows)
    names = (name if at in wrong else "、".join(one for one in PEOPLE if one != name) for at, name in enumerate(STRUCK))
    a_workbook(hall(tmp_path) / "ballots.xlsx", {"党委委员": [("票号", "赞成的候选人"), *enumerate(names, 1)]})
    assert ("录成了划掉的人" in tally("count", "ballots.xlsx", cwd=tmp_path).err) == bool(rows)


@pytest.mark.parametrize("rows", [0, 10, 40])
@pytest.mark.parametrize("side", ["left", "right"])
def test_answers_that_lie_one_column_off(tmp_path: Path, rows: int, side: str) -> None:
    lines: list[tuple[object, ...]] = [("序号", "提交答卷时间", "来源", "1、党委委员（请选择赞成的候选人）")]
    for at, name in enumerate(STRUCK):
        answer = "┋".join(one for one in PEOPLE if one != name)
        cells = ("微信", answer) if at >= rows else (answer,) if side == "left" else ("微信", "", answer)
        lines.append((at + 1, f"2027/1/5 10:{at // 6:02}:{at % 6}7", *cells))
    a_workbook(hall(tmp_path) / "ballots.xlsx", {"党委委员": lines})
    assert tally("count", "ballots.xlsx", cwd=tmp_path).err.count("T885") == bool(rows)
