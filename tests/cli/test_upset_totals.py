"""A slip in the rows of a sheet also upsets the total below them: one cause, one message."""

from __future__ import annotations

import re
from collections.abc import Callable
from pathlib import Path
from random import Random
from types import SimpleNamespace
from typing import Any, cast

import pytest

from building import a_folder, a_workbook
from running import tally
from tally.domain.count import Count
from tally.domain.message import say
from tally.domain.problem import FEW, warning
from tally.domain.remedies import CHECK_THE_PILE, CHECK_THESE_BALLOTS
from tally.records.questions.one_slip import under_their_slips

pytestmark = pytest.mark.long

PEOPLE = ("赵春分", "钱谷雨", "孙立夏", "李小满", "周芒种", "吴夏至", "郑小暑", "王大暑", "冯立秋")
Rows = list[list[object]]


def honest() -> Rows:
    random, rows = Random(3), []
    for number in range(1, 81):
        against: set[int] = set()
        while len(against) < 2:
            against.add(random.choices(range(9), (1, 1, 2, 2, 3, 4, 8, 9, 10))[0])
        rows.append([number, *("×" if at in against else "○" for at in range(9))])
    return rows


def sheet(slip: Callable[[Rows], Rows]) -> Rows:
    total = [sum(row[at] == "○" for row in honest()) for at in range(1, 10)]
    return [["票号", *PEOPLE], *slip(honest()), ["合计", *total]]


def filled(rows: Rows, numbers: range, columns: range, sign: str) -> Rows:
    return [[sign if row[0] in numbers and at in columns else cell for at, cell in enumerate(row)] for row in rows]


SLIPS: dict[str, Callable[[Rows], Rows]] = {
    "T507": lambda rows: rows[:16] + rows[17:],
    "T322": lambda rows: [[row[0], *rows[at - 20][1:]] if 40 <= at < 55 else row for at, row in enumerate(rows)],
    "T684": lambda rows: filled(rows, range(21, 31), range(1, 10), ""),
    "T876": lambda rows: filled(rows, range(41, 81), range(5, 6), ""),
    "T883": lambda rows: filled(rows, range(21, 46), range(3, 4), "×"),
}


def heads(said: str) -> list[str]:
    return re.findall(r"(?m)^(?:注意|错误) (T\d+)", said)


@pytest.mark.parametrize("code", SLIPS)
def test_the_total_stands_below_the_slip(code: str, tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path, names=PEOPLE, seats=7, present=80) / "b.xlsx", {"党委委员": sheet(SLIPS[code])})
    said = tally("count", "b.xlsx", cwd=tmp_path).err
    assert (heads(said), "可能由此而来，也请注意 T857  b.xlsx › 党委委员" in said) == ([code], True)
    assert "T857" in heads(tally("count", "b.xlsx", "--verbose", cwd=tmp_path).err)


def test_a_row_deleted_before_a_trial(tmp_path: Path) -> None:
    a_workbook(tmp_path / "b.xlsx", {"党委委员": sheet(SLIPS["T507"])})
    said = tally("count", "b.xlsx", "--seats", "7", cwd=tmp_path).err
    assert (heads(said), "没有票号17" in said, "也请注意 T857" in said) == (["T872"], True, True)


def test_a_slip_of_another_sheet_explains_no_total(tmp_path: Path) -> None:
    first = sheet(lambda rows: filled(rows, range(1, 3), range(1, 10), "×"))
    second = [[f"二{row[0]}", *row[1:]] for row in honest()[::-7]]
    second[4][1:] = [""] * 9
    folder = a_folder(tmp_path, names=PEOPLE, seats=7, present=92)
    a_workbook(folder / "一组.xlsx", {"党委委员": first})
    a_workbook(folder / "二组.xlsx", {"党委委员": [first[0], *second]})
    assert {*heads(tally("count", "一组.xlsx", "二组.xlsx", cwd=tmp_path).err)} >= {"T857", "T684"}


@pytest.mark.parametrize(("rows", "leads"), [(FEW - 1, "T880"), (FEW, "T684")])
def test_how_many_untyped_rows_explain_an_unlike_pile(rows: int, leads: str) -> None:
    result = SimpleNamespace(
        piles=[SimpleNamespace(name="b.xlsx › 党委委员", teams={}, count=Count.zero("dw", 9))],
        contest=SimpleNamespace(id="dw", office="党委委员"),
    )
    untyped = warning("T684", "b.xlsx › 党委委员 › A9", say("{count}", count=rows), CHECK_THESE_BALLOTS)
    unlike = warning("T880", "b.xlsx › 党委委员", say("不像"), CHECK_THE_PILE)
    said = under_their_slips(cast(Any, SimpleNamespace(results=[result])), [untyped, unlike])
    assert (said[-1].code, [one.code for one in said[-1].traces]) == (leads, ["T880"] * (leads == "T684"))
