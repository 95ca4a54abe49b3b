"""Sheets as clerks lay them out by themselves: each is read rightly, or gets one message with a way out that works."""

from __future__ import annotations

import json
from collections.abc import Sequence
from pathlib import Path
from random import Random

import pytest

from building import NAMES, a_folder, a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long
PLAIN = ("票号", *NAMES)
MARKS = Random(2).sample(["○○○×"] * 22 + ["○○×○"] * 19 + ["○×○○"] * 11 + ["×○○○"] * 8, 60)  # 52, 49, 41, 38
Rows = Sequence[Sequence[object]]


def counted(folder: Path, ballots: Rows, *options: str, legend: str = "L1", **sheets: Rows) -> str:
    settings = a_folder(folder, present=60) / "election.toml"
    settings.write_text(settings.read_text("utf-8").replace("L1", legend), "utf-8")
    a_workbook(folder / "ballots.xlsx", {"党委委员": ballots, **sheets})
    return tally("count", "ballots.xlsx", *options, cwd=folder).err


def codes(said: str) -> list[str]:
    return [line.split()[1] for line in said.splitlines() if line.startswith(("错误 T", "注意 T"))]


def votes(folder: Path) -> list[tuple[int, int, int]]:
    [contest] = json.loads((folder / "out/result.json").read_bytes())["contests"]
    people = {who["name"]: who for who in contest["candidates"]}
    return [(people[name]["approve"], people[name]["oppose"], people[name]["abstain"]) for name in NAMES]


@pytest.mark.parametrize(
    ("upper", "lower", "cells"),
    [
        ((*PLAIN, "另选他人"), ("",) * 5 + ("姓名", "符号"), "F1 另选他人1、G1 另选他人1符号；再删去第2行"),
        (("票号", "候选人", "", "", "", "另选人"), ("", *NAMES, "姓名", "意见"), "G2 另选他人1符号；再删去第1行"),
        ((*PLAIN, "另选他人"), ("",) * 5 + ("姓名", "符号") * 2, "H1 另选他人2、I1 另选他人2符号"),
    ],
)
def test_a_heading_in_two_rows(tmp_path: Path, upper: Sequence[str], lower: Sequence[str], cells: str) -> None:
    said = counted(tmp_path, [upper, lower, *ballot_rows(MARKS, PLAIN)[1:]])
    assert (codes(said), cells in said) == (["T331"], True)


def test_a_row_that_parts_two_delegations_is_said_once(tmp_path: Path) -> None:
    rows = ballot_rows(MARKS, PLAIN)
    assert codes(counted(tmp_path, [*rows[:30], ("第二代表团",), *rows[30:]])) == ["T343"]


def test_only_the_crosses_were_typed(tmp_path: Path) -> None:
    said = counted(tmp_path, ballot_rows([one.replace("○", "_") for one in MARKS], PLAIN))
    assert (codes(said), "选中 B2:E61" in said) == (["T875"], True)


def test_only_those_opposed_are_named_where_the_empty_space_approves(tmp_path: Path) -> None:
    rows = [(number, NAMES[marks.index("×")], "") for number, marks in enumerate(MARKS[1:], 2)]
    first = (1, "", NAMES[MARKS[0].index("×")])
    counted(tmp_path, [("票号", "不赞成的候选人", "弃权的候选人"), first, *rows], legend="L3")
    assert [approve for approve, _, _ in votes(tmp_path)] == [52, 49, 41, 38]
    assert sum(abstain for _, _, abstain in votes(tmp_path)) == 1
    assert tally("verify", cwd=tmp_path).status == 0


def test_only_those_opposed_are_not_enough_where_it_abstains(tmp_path: Path) -> None:
    rows = [(number, NAMES[marks.index("×")]) for number, marks in enumerate(MARKS, 1)]
    assert codes(counted(tmp_path, [("票号", "不赞成的候选人"), *rows])) == ["T330"]
    advised = [(number, f"除{name}外同意") for number, name in rows]
    counted(tmp_path, [("票号", "赞成的候选人"), *advised])
    assert votes(tmp_path) == [(52, 8, 0), (49, 11, 0), (41, 19, 0), (38, 22, 0)]


@pytest.mark.parametrize("turned", [False, True])
@pytest.mark.parametrize(("called", "asked"), [((52, 49, 41, 38), []), ((52, 49, 38, 41), ["T857"])])
def test_a_blackboard_with_one_stroke_sign_a_cell(
    tmp_path: Path, called: Sequence[int], asked: list[str], turned: bool
) -> None:
    board = [
        (name, *"正" * (got // 5), " 一丅下止"[got % 5].strip(), *[""] * (11 - got // 5))
        for name, got in zip(NAMES, called, strict=True)
    ]
    said = counted(tmp_path, ballot_rows(MARKS, PLAIN), 唱票=[*zip(*board, strict=True)] if turned else board)
    assert [code for code in codes(said) if code == "T857"] == asked


@pytest.mark.parametrize(("ticks", "asked"), [("√√√ ", []), ("√√ √", ["T857"])])
def test_the_elected_are_ticked_off(tmp_path: Path, ticks: str, asked: list[str]) -> None:
    result = [("姓名", "当选"), *zip(NAMES, map(str.strip, ticks), strict=True)]
    assert codes(counted(tmp_path, ballot_rows(MARKS, PLAIN), 唱票=result)) == asked


def on_trial(folder: Path, **sheets: Rows) -> tuple[int, list[str]]:
    a_workbook(folder / "ballots.xlsx", sheets)
    result = tally("count", "ballots.xlsx", "--seats", "3", cwd=folder)
    return result.status, codes(result.err)


def test_the_morning_and_the_afternoon_are_one_vote(tmp_path: Path) -> None:
    head, *rows = ballot_rows(MARKS, PLAIN)
    assert on_trial(tmp_path, 上午=[head, *rows[:30]], 下午=[head, *rows[30:]]) == (0, [])


@pytest.mark.parametrize(("heading", "text", "asked"), [("代表团", "列席", ["T877"]), ("代表团", "机关", [])])
def test_ballots_of_guests(tmp_path: Path, heading: str, text: str, asked: list[str]) -> None:
    head, *rows = ballot_rows(MARKS, PLAIN)
    told = [(*row, text if at % 10 == 3 else "农村") for at, row in enumerate(rows)]
    assert on_trial(tmp_path, 党委委员=[(*head, heading), *told])[1] == asked


def test_a_column_for_spot_checks_is_no_candidate(tmp_path: Path) -> None:
    rows = ballot_rows([marks + "○_"[bool(at % 10)] for at, marks in enumerate(MARKS)], (*PLAIN, "查验"))
    assert "T281" in on_trial(tmp_path, 党委委员=rows)[1]
