"""A vote between two, typed 0 for ○ and 1 for ×: only the typist's key tells, however and wherever it is written."""

from __future__ import annotations

import re
from collections.abc import Sequence
from pathlib import Path
from random import Random

import pytest
from openpyxl import load_workbook
from openpyxl.worksheet.datavalidation import DataValidation

from building import a_folder, a_workbook
from running import tally

pytestmark = pytest.mark.long

TWO = ("甲一", "乙二")
CHOICES = Random(3).sample([(1, 0)] * 12 + [(0, 1)] * 9, 21)
ROWS = [("票号", *TWO), *((number, *marks) for number, marks in enumerate(CHOICES, 1))]
KEYS = [  # {0} approves
    [["同意为{0}，不同意为{1}"]],
    [["○→{0}，×→{1}"]],
    [["圈＝{0} 叉＝{1}"]],
    [["{0}、{1}分别表示赞成、反对"]],
    [["画圈的输{0}，画叉的输{1}，弃权输2"]],
    [["", "代码", "含义"], ["", "{0}", "赞成票"], ["", "{1}", "不赞成票"]],
    [["赞成", "{0}"], ["不赞成", "{1}"]],
    [["选票上", "○", "×"], ["录入", "{0}", "{1}"]],
    [["序号", "符号", "含义", "录入"], ["一", "○", "赞成", "录{0}"], ["二", "×", "反对", "录{1}"]],
]


def said(folder: Path) -> str:
    a_folder(folder, names=TWO, seats=1, present=21, extra='[input]\ntyped = { "1" = "○", "0" = "×" }')
    run = tally("count", "票.xlsx", cwd=folder)
    assert run.status == 0, run.err
    return run.err


@pytest.mark.parametrize("codes", ["01", "10"])
@pytest.mark.parametrize("apart", [False, True], ids=["above", "on another sheet"])
@pytest.mark.parametrize("key", KEYS, ids=range(len(KEYS)))
def test_a_key(key: Sequence[Sequence[str]], apart: bool, codes: str, tmp_path: Path) -> None:
    lines = [[text.format(*codes) for text in row] for row in key]
    a_workbook(tmp_path / "票.xlsx", {"党委委员": ROWS, "说明": lines} if apart else {"党委委员": [*lines, [], *ROWS]})
    err = said(tmp_path)
    assert ("T878" in err) == (codes == "01") or ("弃权" in key[0][0] and "T885  票.xlsx › 说明" in err), err


@pytest.mark.parametrize("codes", ["01", "10"])
def test_a_hint_that_opens_at_every_cell(codes: str, tmp_path: Path) -> None:
    book = load_workbook(a_workbook(tmp_path / "票.xlsx", {"党委委员": ROWS}))
    book.worksheets[0].add_data_validation(DataValidation(prompt="赞成输{}，不赞成输{}".format(*codes), sqref="B2:C99"))
    book.save(tmp_path / "票.xlsx")
    assert ("T878" in said(tmp_path)) == (codes == "01")


@pytest.mark.parametrize(
    "figures",
    [
        [["另选他人", "赞成", "不赞成"], ["钱夏至", 0, 1], ["赵冬至", 0, 1]],
        [["序号", "含义", "代码"], [1, "不赞成", 0], [2, "赞成", 1]],
        [["赞成", 1, "不赞成", 0]],
        [["流动票箱：赞成0票，反对1票"]],
        [["第1组画圈的在左边，第0号是样票，画叉的在右边"]],
    ],
)
def test_what_is_no_other_key(figures: Sequence[Sequence[object]], tmp_path: Path) -> None:
    a_workbook(tmp_path / "票.xlsx", {"党委委员": ROWS, "说明": figures})
    assert not re.search("T878|像是选票", said(tmp_path))
