"""One election typed without a slip, in tables of many shapes: each gives the true votes, and no word of warning."""

from __future__ import annotations

import json
import os
import re
from collections import Counter
from collections.abc import Callable
from pathlib import Path
from random import Random

import pytest

from building import a_folder, edit_settings
from running import tally
from sheet_shapes import (
    PRESENT,
    PRINTED,
    SEATS,
    Ballots,
    Rows,
    cast,
    folded,
    heaps,
    matrix,
    names,
    pages,
    save,
    tally_sheet,
    ticks,
    turned,
    two_rows,
)

pytestmark = pytest.mark.long

SHAPES = int(os.environ.get("SHAPES", "8"))  # of each kind of table


@pytest.mark.parametrize("seed", range(SHAPES))
@pytest.mark.parametrize("shape", [matrix, two_rows, turned, folded, pages, heaps, ticks, names, tally_sheet])
def test_read_rightly_and_in_silence(shape: Callable[[Random, Ballots], Rows], seed: int, tmp_path: Path) -> None:
    ballots, random = cast(Random(1)), Random(seed)
    votes = Counter(who for one in ballots for who in one)
    save(random, shape(random, ballots), tmp_path / "b.xlsx")
    trial = tally("count", "b.xlsx", "--seats", SEATS, "--present", PRESENT, cwd=tmp_path)
    a_folder(tmp_path, names=PRINTED, seats=SEATS, present=PRESENT)
    edit_settings(tmp_path, ("writein_boxes = 1", "writein_boxes = 2"))
    run = tally("count", "b.xlsx", cwd=tmp_path)
    assert {*re.findall(r"(?:注意|错误) (T\d+)", run.err)} <= {"T378", "T412"}, run.err
    [contest] = json.loads((tmp_path / "out/result.json").read_bytes())["contests"]
    assert {who["name"]: who["approve"] for who in (*contest["candidates"], *contest["write_ins"])} == votes
    shown = re.findall(r"(?m)^ +\d+ +(?:\d\W)?(\w{2,3}?)(?:同志|（女）)? +(\d+)\b", trial.out.replace("\u3000", ""))
    assert {who: int(got) for who, got in shown} == votes, "trial " + trial.err + trial.out


@pytest.mark.parametrize(
    "head",
    [
        "另选他人 另选他人 符号 符号",
        "符号 另选他人 符号 另选他人",
        "另选1 符号2 另选3 符号3",
        "另选他人 符号 符号 备注",
    ],
)
def test_whose_sign_it_is_is_never_guessed(head: str, tmp_path: Path) -> None:
    rows = matrix(Random(0), cast(Random(1)))
    rows[0][-4:] = head.split()
    save(Random(0), rows, a_folder(tmp_path, names=PRINTED, seats=SEATS, present=PRESENT) / "b.xlsx")
    assert "错误 T331" in tally("count", "b.xlsx", cwd=tmp_path).err


@pytest.mark.parametrize("name", ["王 小 满", "王小满同志", "1.王小满", "王小满（女）"])
def test_a_trial_count_of_somebody_whom_nobody_crossed_out(name: str, tmp_path: Path) -> None:
    rows: Rows = [[at, "", *("×" * (at % 5 == who) for who in range(5))] for at in range(1, 11)]
    save(Random(0), [["票号", name, *PRINTED[1:]], *rows], tmp_path / "b.xlsx")
    assert re.search(r"满\D+10 ", tally("count", "b.xlsx", "--seats", 5, "--legend", "L3", cwd=tmp_path).out)


def test_a_trial_count_of_an_export_under_a_title(tmp_path: Path) -> None:
    rows: Rows = [[at + 1, f"2026/11/20 10:0{at}:00", "┋".join(PRINTED[at : at + 3])] for at in range(4)]
    save(Random(0), [["党委委员选举"], ["序号", "提交答卷时间", "1、党委委员"], *rows], tmp_path / "b.xlsx")
    assert re.search("马立春 +3 ", tally("count", "b.xlsx", "--seats", 3, cwd=tmp_path).out)
