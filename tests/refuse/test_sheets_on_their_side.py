"""Three columns for each candidate, and ballots side by side: what stands round them, and headings out of order."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

import pytest

from building import NAMES, TEN, a_folder, a_workbook
from running import Run, tally

pytestmark = pytest.mark.long

ANSWERS = {"○": "赞成", "×": "不赞成", "_": "弃权"}
SIDEWAYS = [
    ("票号", "", *range(1, 11)),
    *(
        (name * (sign == "○"), word, *("√" * (ballot[at] == sign) for ballot in TEN))
        for at, name in enumerate(NAMES)
        for sign, word in ANSWERS.items()
    ),
]


def counted(folder: Path, rows: Sequence[Sequence[object]]) -> Run:
    return tally("count", a_workbook(a_folder(folder) / "b.xlsx", {"党委委员": rows}), "--json", cwd=folder)


def test_a_title_and_signatures_are_no_candidates(tmp_path: Path) -> None:
    run = counted(tmp_path, [("党委委员选票录入表",), *SIDEWAYS, (), ("计票人：柳青青", "", "监票人：罗白云")])
    assert [who["approve"] for who in run.json["contests"][0]["candidates"]] == [9, 10, 7, 3]


@pytest.mark.parametrize("note", ["注：第5张票作废", "说明：丁四已退出", "另有流动票箱6张未录入"])
@pytest.mark.parametrize("above", [True, False])
def test_no_word_is_lost_with_them(note: str, above: bool, tmp_path: Path) -> None:
    run = counted(tmp_path, [(note,), *SIDEWAYS] if above else [*SIDEWAYS, (note,)])
    assert any(note[3:] in one["found"] for one in run.json["problems"] if one["severity"] != "info"), run.account


def test_a_lone_mark_above_the_numbers_is_no_title(tmp_path: Path) -> None:
    assert counted(tmp_path, [("", "", "", "×"), *SIDEWAYS]).status == 1


@pytest.mark.parametrize("who", [0, 2])
def test_one_candidates_answers_in_another_order_are_one_problem(who: int, tmp_path: Path) -> None:
    rows = [[*row] for row in zip(*SIDEWAYS, strict=True)]
    rows[1][1 + 3 * who : 3 + 3 * who] = "不赞成", "赞成"
    (problem,) = (one for one in counted(tmp_path, rows).json["problems"] if one["severity"] != "info")
    assert (problem["code"], NAMES[who] in problem["found"]) == ("T360", True)


def test_crosses_above_some_numbers(tmp_path: Path) -> None:
    people = [(name, *(ballot[at].strip("_") for ballot in TEN)) for at, name in enumerate(NAMES)]
    assert "T885" in counted(tmp_path, [("", "", "×", "", "×"), ("票号", *range(1, 11)), *people]).codes
