"""A question that is rightly asked says nothing untrue, and none outlives its cause."""

from __future__ import annotations

from pathlib import Path
from random import Random

import pytest
from openpyxl import load_workbook

from building import NAMES, a_folder, a_workbook, ballot_rows
from running import tally
from typists import VARIED, numbered

pytestmark = pytest.mark.long


@pytest.mark.parametrize("whole", [True, False])
def test_one_void_ballot_of_a_heap_is_not_many(whole: bool, tmp_path: Path) -> None:
    a_folder(tmp_path, present=21)
    heaps = [(1, *"○○○×", 3, "有记号" * whole), (2, *"○○○×", 8), (3, *"○○×○", 10)]
    ruling = [
        ("选票类别", "票号", "认定为", "裁定人", "理由"),
        *[("党委委员", "1/3", "无效", "监票人", "有记号")] * (not whole),
    ]
    a_workbook(tmp_path / "b.xlsx", {"党委委员": [("票号", *NAMES, "张数", "整票无效"), *heaps], "裁定": ruling})
    run = tally("count", "b.xlsx", cwd=tmp_path)
    assert ("一行几张票都按整票无效计" in run.err, "T888" in run.err, run.status) == (whole, whole, 3)


@pytest.mark.parametrize("both", [True, False])
def test_a_row_too_many_in_one_entry_is_no_word_against_the_election(both: bool, tmp_path: Path) -> None:
    tally("template", cwd=a_folder(tmp_path, present=11, contest="issued = 11"))
    for file, ballots in (("a.xlsx", VARIED), ("b.xlsx", VARIED[: 11 + both])):
        book = load_workbook(tmp_path / "ballots.xlsx")
        del book["党委委员"]
        sheet = book.create_sheet("党委委员")
        for row in (*ballot_rows([]), *numbered(ballots)):
            sheet.append(row)
        book.save(tmp_path / file)
    assert ("选举无效" in tally("reconcile", "a.xlsx", "b.xlsx", cwd=tmp_path).err) == both


def test_a_name_that_one_team_did_not_type_takes_no_votes_from_the_leader(tmp_path: Path) -> None:
    a_folder(tmp_path, present=100, extra='\n[input]\nnumbering = "per-file"\n')
    for team, name in enumerate((("钱夏至", "○"), ())):
        ballots = [(*"○○××", *name)] * 23 + [(*"○○○×",)] * 20 + [(*"○×○○",)] * 7
        rows = ballot_rows(Random(team).sample(ballots, 50), ("票号", *NAMES, "另选他人1", "另选他人1符号"))
        a_workbook(tmp_path / f"{team + 1}组.xlsx", {"党委委员": rows})
    said = tally("count", "1组.xlsx", "2组.xlsx", cwd=tmp_path).err
    assert f"这关系到{'、'.join(sorted((NAMES[2], '钱夏至')))}是否当选" in said, said
