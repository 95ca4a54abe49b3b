"""Rows that were moved after sealing: sorting changes nothing, going under other headings or out of sight does."""

from __future__ import annotations

from pathlib import Path

import pytest
from openpyxl import load_workbook

from building import NAMES, TEN, a_folder, a_workbook, ballot_rows
from running import tally
from trust.test_later_votes import REVOTE, answer, town, voted_twice  # noqa: F401

pytestmark = pytest.mark.long

OTHERS = ("王小满", "田处暑", "许冬至", "赵立夏")
SECOND = '\n[[contest]]\nid = "discipline"\noffice = "纪委委员"\nseats = 3\ncandidates = "纪委.xlsx"\nissued = 10\n'
ROWS = [
    *[("党委委员",), *ballot_rows(TEN, ("票号", *NAMES))],
    *[("纪委委员",), *ballot_rows([*["○○×○"] * 8, "____", "○○○×"], ("票号", *OTHERS))],
]


def exchanged(*pairs: tuple[int, int]) -> list[tuple[object, ...]]:
    places = dict(pairs) | {other: one for one, other in pairs}
    return [ROWS[places.get(at, at)] for at in range(len(ROWS))]


@pytest.mark.parametrize(
    ("rows", "said"),
    [
        (exchanged((2, 9)), ""),
        (exchanged((2, 9), (22, 23)), "行挪动过"),  # unread, so nobody can tell whose rows these are
        (exchanged((2, 14), (22, 23)), "不在原来的表头下面"),
        (exchanged((1, 5)), "不在原来的表头下面"),
        ([*ROWS[:5], (), *ROWS[5:]], "行挪动过"),
    ],
)
def test_rows_stay_in_their_table(tmp_path: Path, rows: list[tuple[object, ...]], said: str) -> None:
    a_workbook(a_folder(tmp_path, extra=SECOND) / "ballots.xlsx", {"选票": ROWS})
    a_workbook(tmp_path / "纪委.xlsx", {"纪委委员": [("姓名",), *((name,) for name in OTHERS)]})
    for command in (("count", "ballots.xlsx"), ("seal",)):
        assert (run := tally(*command, cwd=tmp_path)).status == 0, run.err
    a_workbook(tmp_path / "ballots.xlsx", {"选票": rows})
    run = tally("verify", cwd=tmp_path)
    assert (run.status, said in run.err, "与记录没有出入" in run.err) == (bool(said), True, bool(said)), run.err


def test_a_first_vote_that_cannot_be_read_does_not_hide_a_changed_revote(town: Path) -> None:  # noqa: F811
    for folder, cell, text in ((town, "D16", 7), (town / REVOTE, "B2", "○")):
        book = load_workbook(folder / "ballots.xlsx")
        book.worksheets[0][cell] = text
        book.save(folder / "ballots.xlsx")
    assert answer(town, "verify")[1] >= {"T607", "T689"}
