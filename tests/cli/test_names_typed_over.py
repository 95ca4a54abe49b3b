"""Two names in the headings were typed in each other's place; what stood with them has stayed."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import a_workbook
from running import tally
from voting import NAMES, an_election_folder

pytestmark = pytest.mark.long

UNITS, SEXES = ("党政办", "财政所", "东湾村", "西岭村"), "男男女男"
MARKS = ["○○○×", "○○×○", "○×○○", "○○○×", "○○×○", "×○○○", "○○○×", "○○○×", "○○×○", "○○○×"]


@pytest.mark.parametrize("order", [(0, 1, 2, 3), (0, 1, 3, 2)])
@pytest.mark.parametrize("form", ["{name}（{unit}）", "{name}（{sex}）", "{letter}.{name}", "{name}"])
def test_what_has_stayed_tells(form: str, order: tuple[int, ...], tmp_path: Path) -> None:
    an_election_folder(tmp_path, 3, (), "entitled = 10\npresent = 10")
    people = zip(NAMES, UNITS, SEXES, strict=False)
    a_workbook(tmp_path / "candidates.xlsx", {"候选人": [("姓名", "单位及职务", "性别"), *people]})
    head = [
        form.format(name=NAMES[at], unit=UNITS[own], sex=SEXES[own], letter="ABCD"[own]) for at, own in enumerate(order)
    ]
    above = [("", *(UNITS[own] for own in order))] if form == "{name}" else []
    rows = [*above, ("票号", *head), *((number, *marks) for number, marks in enumerate(MARKS, 1))]
    a_workbook(tmp_path / "b.xlsx", {"党委委员": rows})
    run = tally("count", "b.xlsx", cwd=tmp_path)
    assert (run.status, "T219" in run.err) == (0, order[2] == 3), run.err


def test_a_forms_option_for_others_that_nobody_ticked(tmp_path: Path) -> None:
    an_election_folder(tmp_path, 3, NAMES[:4], "entitled = 10\npresent = 10")
    head = ("序号", "提交答卷时间", *(f"1、党委委员({name})" for name in (*NAMES[:4], "另选他人")))
    rows = (
        (at, f"2026-11-20 09:3{at - 1}:00", *(int(sign == "○") for sign in marks), 0)
        for at, marks in enumerate(MARKS, 1)
    )
    a_workbook(tmp_path / "b.xlsx", {"Sheet1": [head, *rows]})
    run = tally("count", "b.xlsx", "--json", cwd=tmp_path)
    assert run.status == 0, run.out
    assert [who["approve"] for who in run.json["contests"][0]["candidates"]] == [9, 9, 7, 5]
