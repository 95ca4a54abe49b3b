"""Without a folder, the people and contests of several files are put together as the ballot had them."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from random import Random

import pytest
from openpyxl import load_workbook

from building import a_workbook, ballot_rows
from running import tally
from trust.same_traces import Rows
from typists import VARIED

pytestmark = pytest.mark.long

PARTY, DISCIPLINE = ("王小满", "周谷雨", "马立春", "白露"), ("白露", "赵立夏", "吴霜降", "许冬至")


def lists(people: Sequence[str], first: int = 1) -> Rows:
    """Return twenty ballots that each name three of the people."""
    chance = Random(first)
    return [["票号", "赞成的候选人"], *([first + at, "、".join(chance.sample(people, 3))] for at in range(20))]


@pytest.mark.parametrize(("one", "other"), [("白露", "白　露"), ("白露", "白露（女）")])
def test_one_person_spelt_in_two_ways(one: str, other: str, tmp_path: Path) -> None:
    a_workbook(tmp_path / "一组.xlsx", {"党委委员": lists((*PARTY[:3], one))})
    a_workbook(tmp_path / "二组.xlsx", {"党委委员": lists((*PARTY[:3], other), 21)})
    tally("init", "样板镇", "--from", "一组.xlsx", "二组.xlsx", "--seats", 3, cwd=tmp_path)
    assert sum(map(any, load_workbook(tmp_path / "样板镇/candidates.xlsx")["党委委员"].values)) == 1 + 4
    counted = tally("count", "一组.xlsx", "二组.xlsx", "--json", cwd=tmp_path / "样板镇").json
    assert sum(who["approve"] for who in counted["contests"][0]["candidates"]) == 120


def test_namesakes_who_never_share_a_ballot(tmp_path: Path) -> None:
    rows = [*lists((*PARTY[:3], "白露（女）")), *lists((*PARTY[:3], "白露（女，回族）"), 21)[1:]]
    a_workbook(tmp_path / "票.xlsx", {"党委委员": rows})
    assert tally("count", "票.xlsx", "--seats", 3, cwd=tmp_path).err.count("票就分开了") == 1


def test_somebody_in_the_files_of_both_committees(tmp_path: Path) -> None:
    for name, people in (("党委委员", PARTY), ("纪委委员", DISCIPLINE)):
        rows = lists(people, len(people[0]))
        a_workbook(tmp_path / f"{name}.xlsx", {"Sheet1": rows})
        (tmp_path / f"{name}.csv").write_text("\n".join(",".join(map(str, row)) for row in rows), encoding="utf-8")
    for kind in ("csv", "xlsx"):
        assert (
            tally("count", f"党委委员.{kind}", f"纪委委员.{kind}", "--seats", "3,3", cwd=tmp_path).out.count("选票20张")
            == 2
        )


def test_a_box_of_one_ballot_with_an_abstention(tmp_path: Path) -> None:
    head, *rows = ballot_rows([*VARIED, "○_○×"], ["票号", *PARTY])
    a_workbook(tmp_path / "会场.xlsx", {"党委委员": [head, *rows[:-1]]})
    a_workbook(tmp_path / "流动票箱.xlsx", {"党委委员": [head, rows[-1]]})
    assert "选票13张" in tally("count", "会场.xlsx", "流动票箱.xlsx", "--seats", 3, cwd=tmp_path).out


def test_nobody_is_told_to_fill_in_crosses(tmp_path: Path) -> None:
    rows = ballot_rows([one.replace("○", "_") for one in VARIED[:4] * 5], ["票号", *PARTY])
    run = tally("inspect", a_workbook(tmp_path / "票.xlsx", {"党委委员": rows}), cwd=tmp_path)
    assert (run.status, "替换为" in run.out + run.err) == (0, False)
