"""Hand counts are compared wherever they lie: on sheets that were not named, in files beside the ballots."""

from __future__ import annotations

import shutil
from pathlib import Path
from typing import Any

import pytest

from building import NAMES, TEN, a_whole_folder, a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long

VOTES, OTHER = (9, 10, 7, 3), (9, 10, 3, 7)


def by_hand(votes: tuple[int, ...]) -> list[Any]:
    return [("姓名", "得票"), *zip(NAMES, votes, strict=True)]


@pytest.mark.parametrize("honest", [True, False])
@pytest.mark.parametrize("sheet", ["唱票", "封面"])
def test_sheets_that_were_not_named(tmp_path: Path, sheet: str, honest: bool) -> None:
    rows = by_hand(VOTES if honest else OTHER) if sheet == "唱票" else [(f"无效票{0 if honest else 2}张",)]
    ballots = ballot_rows(TEN)
    teams = {"一组": ballots[:5], "二组": [ballots[0], *ballots[5:]]}
    a_workbook(a_whole_folder(tmp_path) / "ballots.xlsx", {**teams, sheet: rows})
    run = tally("count", "ballots.xlsx#一组", "ballots.xlsx#二组", cwd=tmp_path)
    assert (run.status, run.err.count("T857")) == (0, 0 if honest else 1)
    assert tally("verify", cwd=tmp_path).status == 0


@pytest.mark.parametrize("void", [0, 2])
@pytest.mark.parametrize("file", ["清点.xlsx", "清点.txt"])
def test_a_report_beside_the_ballots(tmp_path: Path, file: str, void: int) -> None:
    path, words = a_whole_folder(tmp_path) / file, f"收回10张，有效票{10 - void}张，无效票{void}张"
    if path.suffix == ".txt":
        path.write_text(words, encoding="utf-8")
    else:
        a_workbook(path, {"报告": [(words,)]})
    assert tally("count", "ballots.xlsx", cwd=tmp_path).err.count("T857") == bool(void)


@pytest.mark.parametrize(("heading", "said"), [("得票", True), ("年龄", False)])
def test_a_hand_count_left_behind(tmp_path: Path, heading: str, said: bool) -> None:
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": ballot_rows(TEN)})
    a_workbook(tmp_path / "另一份.xlsx", {"表": [("姓名", heading), *by_hand(VOTES)[1:]]})
    numbers = ("--seats", "3", "--entitled", "10", "--present", "10")
    run = tally("init", "柳溪镇", "--from", "ballots.xlsx", *numbers, cwd=tmp_path)
    assert (run.status, "T885" in run.err) == (0, said)


def test_ballots_of_another_vote_are_no_rulings(tmp_path: Path) -> None:
    rows = ballot_rows(["○×"] * 6 + ["×○"] * 4, ("票号", *NAMES[2:]))
    copy = a_workbook(a_whole_folder(tmp_path) / "再次投票.xlsx", {"党委委员": rows})
    said = tally("count", "ballots.xlsx", cwd=tmp_path).err
    assert "T873" in said
    assert "T511" not in said
    (later := tmp_path / "next" / "revote").mkdir(parents=True)
    shutil.copy(copy, later / "ballots.xlsx")
    assert "再次投票.xlsx" not in tally("count", "ballots.xlsx", cwd=tmp_path).err


def test_a_trial_count_speaks_of_no_settings(tmp_path: Path) -> None:
    a_workbook(tmp_path / "ballots.xlsx", {"封面": [("实到", 14)], "党委委员": ballot_rows(TEN)})
    assert "试算却不是这样算的" in tally("count", "ballots.xlsx", "--seats", "3", cwd=tmp_path).err
