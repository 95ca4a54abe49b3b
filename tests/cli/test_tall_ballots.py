"""A merged 票号 holds for all its rows; one that has swallowed a ballot does not."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from pathlib import Path

import pytest
from openpyxl import load_workbook
from openpyxl.styles import Font

from building import a_workbook
from cli.test_every_way_in import a_town
from cli.test_round_the_totals import BALLOTS, HEAD, PEOPLE, totals
from cli.test_whole_tables import votes
from running import tally
from trust.same_traces import Rows

pytestmark = pytest.mark.long

LISTED = ["票号", "赞成的候选人"]
Typing = Callable[[Sequence[object]], Rows]


def a_name_a_row(marks: Sequence[object]) -> Rows:
    return [[name] for name, sign in zip(PEOPLE, marks, strict=True) if sign == "○"]


def two_rows_high(marks: Sequence[object]) -> Rows:
    return [marks, []]


def typed(folder: Path, head: Sequence[str], rows_of: Typing, ballots: Rows = BALLOTS, struck: str = "") -> Path:
    book = load_workbook(file := a_workbook(folder / "ballots.xlsx", {"党委委员": [head]}))
    sheet, last = book.worksheets[0], 1
    for number, *marks in ballots:
        rows = rows_of(marks[: len(PEOPLE)])
        for row in rows:
            sheet.append([number, *row])
        sheet.merge_cells(f"A{last + 1}:A{last + len(rows)}")
        last += len(rows)
    if struck:
        sheet[struck].font = Font(strike=True)
    book.save(file)
    return folder


@pytest.mark.parametrize("trial", [False, True])
@pytest.mark.parametrize(("head", "rows_of"), [(LISTED, a_name_a_row), (HEAD, two_rows_high)])
def test_they_are_read(head: Sequence[str], rows_of: Typing, trial: bool, tmp_path: Path) -> None:
    folder = typed(tmp_path if trial else a_town(tmp_path), head, rows_of)
    run = tally("count", "ballots.xlsx", "--json", *["--seats=4"] * trial, cwd=folder)
    assert votes(run) == {row[0]: row[1] for row in totals()[1:]}
    assert trial or tally("verify", cwd=folder).status == 0


def test_a_fault_has_its_own_address(tmp_path: Path) -> None:
    typed(a_town(tmp_path), HEAD, two_rows_high, [*BALLOTS[:-1], [60, *"○○○○×", "昨天"]])
    assert "T339  ballots.xlsx › 党委委员 › G120" in tally("count", "ballots.xlsx", cwd=tmp_path).err


@pytest.mark.parametrize(
    ("head", "rows_of", "ballots", "struck"),
    [
        pytest.param(HEAD, two_rows_high, BALLOTS[::2], "", id="numbers skipped"),
        pytest.param(HEAD, lambda marks: [marks, marks], BALLOTS, "", id="two rows of marks"),
        pytest.param(LISTED, lambda _: [["王小满、周谷雨"], ["马立春、何秋分"]], BALLOTS, "", id="two lists"),
        pytest.param(LISTED, lambda _: [["王小满"], [], ["马立春"]], BALLOTS, "", id="a hole"),
        pytest.param(LISTED, a_name_a_row, BALLOTS, "B3", id="a name struck out"),
    ],
)
def test_nothing_is_swallowed(head: Sequence[str], rows_of: Typing, ballots: Rows, struck: str, tmp_path: Path) -> None:
    typed(a_town(tmp_path), head, rows_of, ballots, struck)
    assert "T347" in tally("count", "ballots.xlsx", "--json", cwd=tmp_path).codes


def test_the_last_ballots_with_one_name_are_no_table_of_votes(tmp_path: Path) -> None:
    ballots = [*BALLOTS[:20], *([at, *"××○×××"] for at in (21, 22, 23))]
    run = tally("count", "ballots.xlsx", "--json", "--seats=4", cwd=typed(tmp_path, LISTED, a_name_a_row, ballots))
    assert votes(run) == {row[0]: row[1] for row in totals(ballots)[1:]}
