"""What agreement of two typists does not prove: a team settled by itself, a sheet miscopied before it was signed."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from random import Random

import pytest
from openpyxl import load_workbook

from building import NAMES, a_folder, a_workbook, ballot_rows
from running import tally
from typists import VARIED, settled

pytestmark = pytest.mark.long


@pytest.mark.parametrize(
    ("present", "marks", "answers", "asked"),
    [
        (60, ("○○○×", "○○×○"), "甲" * 6, True),
        (34, ("○○○×", "○○×○"), "乙" * 6, True),
        (33, ("○○○×", "○○×○"), "甲" * 6, False),  # nearly the whole hall, and the same people are elected
        (60, ("○○○×", "○○×○"), "甲甲甲甲乙乙", False),
        (60, ("○○○×", "○○○_"), "甲" * 3, False),  # nobody's approvals differ
    ],
)
def test_a_team_settled_for_one_typist(
    present: int, marks: Sequence[str], answers: str, asked: bool, tmp_path: Path
) -> None:
    rest = Random(1).sample(["○○×○"] * 18 + ["○○○×"] * 6 + ["×○○○"] * 3, 27)
    a_folder(tmp_path, present=present)
    for name, three in zip(("a.xlsx", "b.xlsx"), marks, strict=True):
        a_workbook(
            tmp_path / name, {"党委委员": ballot_rows([*rest[:3], three, *rest[3:11], three, *rest[11:], three])}
        )
    tally("reconcile", "a.xlsx", "b.xlsx", "--out", "k.xlsx", cwd=tmp_path)
    filled = settled(tmp_path / "k.xlsx", [*answers])
    run = tally("reconcile", "a.xlsx", "b.xlsx", "--apply", filled, "--out", "c.xlsx", cwd=tmp_path)
    assert (run.status, "都核定为" in run.err, "丙三、丁四的得票因此不同" in run.err) == (0, asked, asked), run.err


@pytest.mark.parametrize(
    ("votes", "look"),
    [
        ((57, 54, 56, 22, 33), "何秋分的赞成、不赞成对调了"),
        ((57, 54, 56, 9, 9), ""),  # a warning says it, and once is enough
        ((57, 54, 56, 40, 33), ""),
    ],
)
def test_a_sheet_miscopied_before_it_was_signed(votes: Sequence[int], look: str, tmp_path: Path) -> None:
    names = (*NAMES[:3], "何秋分", "陈大雪")
    a_folder(tmp_path, names=names, seats=4, present=60)
    lines = [(name, got, 60 - got, 0) for name, got in zip(names, votes, strict=True)]
    rows = [("领回60张，有效60张，无效0张",), ("姓名", "赞成", "不赞成", "弃权"), *lines]
    for year, name in enumerate(("a.xlsx", "b.xlsx"), start=2025):
        book = load_workbook(a_workbook(tmp_path / name, {"党委委员": rows}))
        book.properties.created = book.properties.created.replace(year=year, day=1)  # neither is the other's copy
        book.save(tmp_path / name)
    run = tally("count", "a.xlsx", "--second", "b.xlsx", cwd=tmp_path)
    assert ("双人录入" in run.out, look in run.err, "同一张计票单" in run.err) == (True, True, bool(look)), run.err


@pytest.mark.parametrize(("signed", "told"), [("乙", True), ("甲", False), ("罗白云", False)])
def test_the_other_typist_in_the_place_of_a_signature(signed: str, told: bool, tmp_path: Path) -> None:
    a_folder(tmp_path, present=len(VARIED))
    for name, first in (("a.xlsx", VARIED[0]), ("b.xlsx", "○○××")):
        a_workbook(tmp_path / name, {"党委委员": ballot_rows([first, *VARIED[1:]])})
    tally("reconcile", "a.xlsx", "b.xlsx", "--out", "k.xlsx", cwd=tmp_path)
    book = load_workbook(settled(tmp_path / "k.xlsx", ["甲"]))
    next(cell for row in book["核对"] for cell in row if cell.value == "核定人").offset(1).value = signed
    book.save(tmp_path / "k.xlsx")
    run = tally("reconcile", "a.xlsx", "b.xlsx", "--apply", "k.xlsx", "--out", "c.xlsx", cwd=tmp_path)
    assert (run.status, f"这里写着“{signed}”" in run.err) == (0, told), run.err
