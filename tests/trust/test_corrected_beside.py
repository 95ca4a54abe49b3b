"""A correction outdates only what it touches: not the revote of another contest, nor a code whose figures stand."""

from __future__ import annotations

import shutil
from collections.abc import Callable
from pathlib import Path

import openpyxl
import pytest

from building import a_workbook
from running import count_by_hand, tally
from tally.records import journal
from trust.frauds import in_cell, in_text
from trust.test_answers import said
from trust.test_later_votes import REVOTE, answer, code
from trust.test_recount import ROOT
from trust.test_same_result import exchanged_ballots

pytestmark = pytest.mark.long

SECOND = """
[[contest]]
id = "discipline"
office = "纪委委员"
seats = 3
candidates = "candidates.xlsx#纪委委员"
issued = 12
collected = 12
"""
RULING = (
    '[[ruling]]\ncontest = "discipline"\nballot = 12\ncolumn = "戊一"\nread_as = "oppose"\nby = "甲"\nreason = "清楚"\n'
)
NAMES = ("戊一", "己二", "庚三", "辛四")  # not in the order of their strokes: T219


@pytest.fixture(scope="module")
def voted_twice(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = shutil.copytree(ROOT / "sample_ballots" / "tie", tmp_path_factory.mktemp("twice") / "tie")
    (folder / "election.toml").write_text((folder / "election.toml").read_text("utf-8") + SECOND, "utf-8")
    (folder / "rulings.toml").write_text(RULING, "utf-8")
    marks = [("票号", *NAMES), *((number, *("○○○×" if number < 8 else "○○×○")) for number in range(1, 13))]
    for name, rows in (("candidates.xlsx", [(one,) for one in ("姓名", *NAMES)]), ("ballots.xlsx", marks)):
        book = openpyxl.load_workbook(folder / name)
        sheet = book.create_sheet("纪委委员")
        for row in rows:
            sheet.append(row)
        book.save(folder / name)
    for command in ("count ballots.xlsx", "seal", "next"):
        assert (run := tally(*command.split(), cwd=folder)).status in (0, 3), run.err
    votes = [(number, *("×○" if number < 8 else "○×")) for number in range(1, 13)]
    a_workbook(folder / REVOTE / "ballots.xlsx", {"党委委员": [("票号", "丙惊蛰", "甲立春"), *votes]})
    assert count_by_hand("ballots.xlsx", cwd=folder / REVOTE).status == 0
    assert tally("seal", cwd=folder / REVOTE).status == 0
    assert tally("seal", "--reopen", "--by", "甲", "--reason", "乙", cwd=folder).status == 0
    return folder


@pytest.fixture
def town(voted_twice: Path, tmp_path: Path) -> Path:
    return shutil.copytree(voted_twice, tmp_path / "town")


def count_again(town: Path) -> None:
    assert [tally(*words.split(), cwd=town).status for words in ("count ballots.xlsx", "seal")] == [3, 0]


@pytest.mark.parametrize("change", [in_cell("ballots.xlsx", -1, "C2", "×"), exchanged_ballots], ids=["other", "own"])
def test_a_revote_stands_when_ballots_were_corrected(change: Callable[[Path], object], town: Path) -> None:
    old = code(town)
    change(town)
    count_again(town)
    assert answer(town, "verify", code(town / REVOTE)) == (0, {"T219", "T397", "T688"})
    assert answer(town / REVOTE, "verify") == (0, {"T688"})
    assert "后来更正过；当选的、票数相等的人" in said(town / REVOTE)
    assert answer(town, "verify", old) == (1, {"T219", "T397", "T688", "T862"})


def test_it_does_not_when_others_are_elected(town: Path) -> None:
    for cell, mark in (("D2", "×"), ("E2", "○"), ("D3", "×"), ("E3", "○")):
        in_cell("ballots.xlsx", -1, cell, mark)(town)
    count_again(town)
    assert "T453" in answer(town / REVOTE, "verify")[1]
    assert "不必再投票" not in said(town / REVOTE)
    assert answer(town, "verify", code(town / REVOTE)) == (1, {"T219", "T397", "T688", "T689", "T862"})


def test_a_signed_code_stands_for_the_same_figures_and_not_for_new_words(town: Path) -> None:
    old, seal = code(town), journal.sha256(next(town.glob("out/replaced/seal-*.json")))
    rulings = journal.sha256(town / "rulings.toml")
    in_text("rulings.toml", "清楚", "清晰")(town)
    count_again(town)
    run = tally("verify", old, cwd=town)
    assert (run.status, "改动过的文件：rulings.toml" in run.err, "这个码不担保" in run.err) == (0, True, True)
    assert [tally("verify", value, cwd=town).status for value in (seal, rulings)] == [1, 1]


@pytest.mark.parametrize("change", [('"甲"', '"丙"'), ('"清楚"', '"清晰"  # 被迫裁定')])
def test_another_judge_or_a_note_is_more_than_a_reworded_reason(change: tuple[str, str], town: Path) -> None:
    old = code(town)
    in_text("rulings.toml", *change)(town)
    count_again(town)
    assert tally("verify", old, cwd=town).status == 1


def test_a_code_that_a_revote_does_not_know_may_be_of_the_first_vote(town: Path) -> None:
    assert ["到那次的选举目录里打" in tally("verify", "AAAA-AAAA", cwd=one).err for one in (town, town / REVOTE)] == [
        False,
        True,
    ]


def test_sealing_after_the_revote_does_not_ask_for_one(town: Path) -> None:
    assert "还要再次投票" not in tally("seal", cwd=town).err
