"""What a sheet keeps of the one it was copied from, in one count and over counting places."""

from __future__ import annotations

import json
from collections.abc import Sequence
from pathlib import Path

import numpy as np
import pytest

from building import a_folder, a_workbook
from cli.test_slips_and_their_twins import HALL, HEAD, NAMES, Rows, a_hall, rows
from running import tally
from tally.counting.twice.kept_crosses import kept_crosses
from tally.domain.check_code import canonical, check_code
from tally.domain.legend import Mark

pytestmark = pytest.mark.long

ROWS = rows()[1:]
FILES = ("一组.xlsx", "二组.xlsx")


def told(folder: Path, ballots: Rows, *, merged: bool) -> str:
    a_folder(folder, names=NAMES, seats=7, present=120)
    for file, half in zip(FILES, (ballots[:60], ballots[60:]), strict=True):
        a_workbook(folder / file, {"党委委员": [HEAD, *half]})
    for file in FILES if merged else ():
        tally("count", file, "--partial", "--place", file[:2], cwd=folder)
    run = tally(*(("merge", *folder.glob("out/*.partial.json")) if merged else ("count", *FILES)), cwd=folder)
    assert run.status in (0, 3), run.err
    return run.err


def spoilt(ballots: Rows, numbers: Sequence[int]) -> Rows:
    return [(*row, "有记号") if row[0] in numbers else row for row in ballots]


@pytest.mark.parametrize("merged", [False, True])
@pytest.mark.parametrize(("cleared", "said"), [(0, True), (5, True), (60, False)])
def test_crosses_that_were_not_cleared(cleared: int, said: bool, merged: bool, tmp_path: Path) -> None:
    both = ["".join(map(min, old, new)) for old, new in zip(HALL, HALL[60:], strict=False)]  # × sorts before ○
    typed = rows([*HALL[: 60 + cleared], *both[cleared:]])[1:]
    assert ("这里同一格也都有" in told(tmp_path, typed, merged=merged)) is said


@pytest.mark.parametrize(("further", "said"), [((65, 77, 100), True), ((63, 81, 111), False)])
def test_void_reasons_at_two_places(further: tuple[int, ...], said: bool, tmp_path: Path) -> None:
    assert ("T883" in told(tmp_path, spoilt(ROWS, (5, 17, 40, *further)), merged=True)) is said
    assert tally("verify", cwd=tmp_path).status == 0


@pytest.mark.parametrize("cells", [{"marks": ["1"] * 9}, {"ends": ""}, {"void": [[60, "1"]]}, {"written": [[1]]}, None])
def test_a_partial_count_with_false_cells_or_none(cells: dict[str, object] | None, tmp_path: Path) -> None:
    told(tmp_path, ROWS, merged=True)
    first, second = tmp_path.glob("out/*.partial.json")
    partial = json.loads(first.read_bytes())
    pile = partial["contests"][0]["piles"][0]
    kept = pile.pop("cells")
    pile |= {"cells": kept | cells} if cells else {}
    first.write_bytes(canonical({**partial, "check_code": check_code(partial)}))
    run = tally("merge", first, second, cwd=tmp_path)
    assert "这不是 tally count --partial 写出的" in run.err if cells else run.status == 0


@pytest.mark.parametrize("copied", [True, False])
def test_void_reasons_of_the_other_contest(copied: bool, tmp_path: Path) -> None:
    deciding = [at for at, ballot in enumerate(HALL, 1) if ballot[6:8] == "○×"][:15:5]
    others = ("票号", *(f"钱{name[1:]}" for name in NAMES), *HEAD[10:])
    first = spoilt(rows(a_hall(1000))[1:], [at + (not copied) for at in deciding])
    a_workbook(tmp_path / "a.xlsx", {"党委委员": [others, *first], "纪委委员": [HEAD, *spoilt(ROWS, deciding)]})
    assert ("复制工作表时留下的" in tally("count", "a.xlsx", "--seats=7,7", cwd=tmp_path).err) is copied


def test_two_teams_whose_headings_differ_by_one_pair(tmp_path: Path) -> None:
    a_folder(tmp_path, names=NAMES, seats=7, present=120)
    ballots = rows(sorted(HALL, key=lambda ballot: ballot[6]))[1:]
    a_workbook(tmp_path / FILES[0], {"党委委员": [HEAD, *ballots[:60]]})
    a_workbook(tmp_path / FILES[1], {"党委委员": [(*HEAD[:7], HEAD[8], HEAD[7], *HEAD[9:]), *ballots[60:]]})
    assert "T219" in tally("count", *FILES, cwd=tmp_path).err


@pytest.mark.parametrize(("cleared", "said"), [(24, True), (25, False)])
def test_crosses_tell_until_a_fifth_of_the_rows_were_cleared(cleared: int, said: bool) -> None:
    first = np.array([[Mark.OPPOSE if sign == "×" else Mark.APPROVE for sign in row] for row in HALL], dtype=np.uint8).T
    second = first.copy()
    second[0] = Mark.OPPOSE
    second[:, :cleared] = Mark.APPROVE
    assert bool(kept_crosses(first, second, 2)) is said
