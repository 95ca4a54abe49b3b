"""What is said of a plain table is said of the same slip in a table of any other shape."""

from __future__ import annotations

import re
from collections.abc import Callable
from pathlib import Path
from random import Random

import pytest
from openpyxl import load_workbook
from openpyxl.worksheet.filters import SortState

from building import a_folder, a_workbook, edit_settings
from running import tally
from sheet_shapes import (
    ABOVE,
    LEFT,
    PRESENT,
    PRINTED,
    SEATS,
    Ballots,
    Rows,
    cast,
    folded,
    heaps,
    matrix,
    pages,
    tally_sheet,
    ticks,
    turned,
    two_rows,
)

pytestmark = pytest.mark.long

Shape = Callable[[Random, Ballots], Rows]


def typed(folder: Path, shape: Shape, change: Callable[[str], str] = str) -> Path:
    rows = shape(Random(2), cast(Random(1)))
    cells = [[None if cell in ("", LEFT, ABOVE) else change(str(cell)) for cell in row] for row in rows]
    return a_workbook(folder / "b.xlsx", {"Sheet1": cells})


def said(folder: Path) -> str:
    a_folder(folder, names=PRINTED, seats=SEATS, present=PRESENT)
    edit_settings(folder, ("writein_boxes = 1", "writein_boxes = 2"))
    run = tally("count", "b.xlsx", cwd=folder)
    assert "错误" not in run.err, run.err
    return run.err


@pytest.mark.parametrize("shape", [matrix, two_rows, turned, folded, pages, heaps, ticks, tally_sheet])
def test_two_names_have_changed_places(shape: Shape, tmp_path: Path) -> None:
    other = {"周谷雨": "陈大雪", "陈大雪": "周谷雨"}

    def with_two_names_changed(random: Random, ballots: Ballots) -> Rows:  # the list is not in the order of the votes
        turn = {"王小满": "马立春", "马立春": "王小满"}
        return shape(random, [frozenset(turn.get(who, who) for who in one) for one in ballots])

    typed(tmp_path, with_two_names_changed, lambda text: re.sub("|".join(other), lambda who: other[who[0]], text))
    assert "姓名的顺序与选票上" in said(tmp_path)


@pytest.mark.parametrize(
    ("shape", "area", "torn"),
    [
        (matrix, "A2:K61", False),
        (matrix, "B2:K61", False),
        (matrix, "A2:G61", True),
        (matrix, "C2:C61", True),
        (matrix, "M2:N9", False),
        (matrix, "A70:XFD1048576", False),
        (heaps, "A2:K20", True),
        (heaps, "A2:L20", False),
        (folded, "A2:K31", False),
        (ticks, "A3:J62", True),
        (turned, "A2:A7", True),
        (turned, "A2:BI7", False),
        (tally_sheet, "A3:B8", True),
        (tally_sheet, "A3:H8", False),
    ],
)
def test_some_columns_were_sorted_alone(shape: Shape, area: str, torn: bool, tmp_path: Path) -> None:
    book = load_workbook(file := typed(tmp_path, shape))
    book.worksheets[0].auto_filter.ref = "A1:A2"
    book.worksheets[0].auto_filter.sortState = SortState(ref=area)
    book.save(file)
    assert (f"{area} 单独排过序" in said(tmp_path)) == torn


@pytest.mark.parametrize("at", [0, 1, 61])
@pytest.mark.parametrize(("words", "told"), [("已退出选举", True), ("漏录4票", True), ("副镇长", False)])
def test_a_remark_beside_the_names(at: int, words: str, told: bool, tmp_path: Path) -> None:
    def remarked(random: Random, ballots: Ballots) -> Rows:
        rows = zip(turned(random, ballots), ["备注", words, *[""] * 9], strict=True)
        return [[*row[:at], cell, *row[at:]] for row, cell in rows]

    typed(tmp_path, remarked)
    assert (words in said(tmp_path)) == told


def labelled(folder: Path, labels: list[str], way: str, *, sideways: bool) -> None:
    marks: Rows = [[at, *("○×"[(at + who) % 3 == 0] for who in range(6))] for at in range(1, 13)]
    first = [label if label not in labels[:at] else None for at, label in enumerate(labels)]
    heads: dict[str, Rows] = {
        "brackets": [["票号", *(f"{who}（{label}）" for who, label in zip(PRINTED, labels, strict=True))]],
        "over each": [["类别", *labels], ["票号", *PRINTED]],
        "over the first": [[None, *first], ["票号", *PRINTED]],
        "under each": [["票号", *PRINTED], ["类别", *labels]],
    }
    rows = [*heads[way], *marks]
    a_workbook(folder / "b.xlsx", {"Sheet1": [*zip(*rows, strict=True)] if sideways else rows})


@pytest.mark.parametrize("sideways", [False, True])
@pytest.mark.parametrize("way", ["brackets", "over each", "over the first", "under each"])
class TestATrialCountOfPeopleWithLabels:
    def test_whoever_was_written_in_is_no_candidate(self, way: str, sideways: bool, tmp_path: Path) -> None:
        labelled(tmp_path, [*["候选人"] * 5, "另选他人"], way, sideways=sideways)
        run = tally("count", "b.xlsx", "--seats", 4, cwd=tmp_path)
        assert re.search("(?s)错误 T331.*陈大雪.*是另选的人", run.err), run.out + run.err

    def test_two_committees_are_two(self, way: str, sideways: bool, tmp_path: Path) -> None:
        labelled(tmp_path, [*["党委委员"] * 3, *["纪委委员"] * 3], way, sideways=sideways)
        run = tally("count", "b.xlsx", "--seats", "2,2", cwd=tmp_path)
        assert re.findall("【(.*)】", run.out) == ["党委委员", "纪委委员"], run.err


@pytest.mark.parametrize(("sheet", "told"), [("再次投票", True), ("第二轮", True), ("党委委员", False)])
def test_a_trial_count_of_a_later_vote(sheet: str, told: bool, tmp_path: Path) -> None:
    a_workbook(tmp_path / "b.xlsx", {sheet: [("票号", *PRINTED[:2]), (1, "○", "×"), (2, "×", "×")]})
    assert ("tally next" in tally("count", "b.xlsx", "--seats", 1, cwd=tmp_path).err) == told


@pytest.mark.parametrize("shape", [matrix, two_rows, ticks])
@pytest.mark.parametrize(("copied", "told"), [(True, True), (False, False)])
def test_three_rows_were_pasted_with_their_running_numbers(
    shape: Shape, copied: bool, told: bool, tmp_path: Path
) -> None:
    def with_running_numbers(random: Random, ballots: Ballots) -> Rows:
        lines = [*range(20), 17, 18, 19, *range(23, PRESENT)]
        rows = shape(random, [ballots[at] for at in lines] if copied else ballots)
        numbers = ["行", *[""] * (len(rows) - PRESENT - 1), *(at + 1 for at in lines)]
        return [[number, *row] for number, row in zip(numbers, rows, strict=True)]

    typed(tmp_path, with_running_numbers)
    assert ("有3行的符号和这一列的编号" in said(tmp_path)) == told
