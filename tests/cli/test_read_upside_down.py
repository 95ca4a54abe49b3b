"""In a vote between two, marks that were typed the other way round look like any others: the words round them tell."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from random import Random

import pytest

from building import NAMES, a_folder, a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long
TWO = ("票号", *NAMES[:2])


def said(folder: Path, chosen: str, other: str, *notes: str, legend: str = "L1", more: str = "") -> str:
    settings = a_folder(folder, names=NAMES[:2], seats=1, present=60, extra=more) / "election.toml"
    settings.write_text(settings.read_text("utf-8").replace("L1", legend), "utf-8")
    marks = Random(1).sample([chosen + other] * 35 + [other + chosen] * 25, 60)
    a_workbook(folder / "ballots.xlsx", {"党委委员": [*((note,) for note in notes), *ballot_rows(marks, TWO)]})
    return tally("count", "ballots.xlsx", cwd=folder).err


@pytest.mark.parametrize(
    ("other", "title", "asked"),
    [
        ("_", "党委委员不赞成票统计表", True),
        ("_", "赞成、不赞成票统计表", False),
        ("×", "党委委员不赞成票统计表", False),
    ],
)
def test_a_sheet_of_those_opposed(tmp_path: Path, other: str, title: str, asked: bool) -> None:
    assert ("表里的符号却都读作赞成" in said(tmp_path, "○", other, title)) is asked


@pytest.mark.parametrize(("chosen", "other", "asked"), [("○", "_", True), ("_", "×", False)])
def test_a_circle_for_the_one_chosen_where_it_abstains(tmp_path: Path, chosen: str, other: str, asked: bool) -> None:
    assert ("个数正是应选名额" in said(tmp_path, chosen, other, legend="L3")) is asked


@pytest.mark.parametrize(("note", "asked"), [("说明：0代表○，1代表×", True), ("说明：1代表○，0代表×", False)])
def test_a_key_from_sign_to_sign(tmp_path: Path, note: str, asked: bool) -> None:
    assert ("T878" in said(tmp_path, "1", "0", note, more='[input]\ntyped = { "1" = "○", "0" = "×" }')) is asked


def on_trial(folder: Path, rows: Sequence[Sequence[object]], seats: str) -> str:
    a_workbook(folder / "ballots.xlsx", {"Sheet1": rows})
    return tally("count", "ballots.xlsx", "--seats", seats, cwd=folder).err


def test_no_command_is_offered_that_counts_two_committees_as_one(tmp_path: Path) -> None:
    told = on_trial(tmp_path, ballot_rows(["○×○×", "×○○×"], ("票号", *NAMES)), "1,1")
    assert ("在表头上面加一行" in told, "tally count" in told) == (True, False)


@pytest.mark.parametrize(("single", "asked"), [(1, True), ("", False)])
def test_kinds_of_ballots_that_did_not_come(tmp_path: Path, single: object, asked: bool) -> None:
    kinds = zip(
        ("○○○×", "○○×○", "○×○○", "×○○○", "○○××", "○×○×", "×○○×"), (30, 20, single, single, "", "", ""), strict=True
    )
    told = on_trial(tmp_path, [(*NAMES, "张数"), *((*marks, times) for marks, times in kinds)], "3")
    assert ("没有填张数" in told) is asked


def test_a_figure_of_endless_digits(tmp_path: Path) -> None:
    rows = [("候选人姓名", "赞成", "不赞成", "弃权"), *((name, "9" * 5000, 0, 0) for name in NAMES)]
    a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"党委委员": rows})
    told = tally("count", "ballots.xlsx", cwd=tmp_path).err
    assert ("T372" in told, "T909" in told) == (True, False)


SECOND = """
[[contest]]
id = "discipline"
office = "纪委委员"
seats = 2
candidates = "candidates.xlsx#党委委员"
writein_boxes = 1
"""


def both(folder: Path, written: Sequence[Sequence[int]], more: str = "") -> str:
    a_folder(folder, present=60, extra=SECOND + more)
    sheets = {}
    for seed, (office, rows) in enumerate(zip(("党委委员", "纪委委员"), written, strict=True)):
        marks = Random(seed).sample(["○×××"] * 30 + ["×○××"] * 20 + ["××○×"] * 10, 60)
        sheets[office] = ballot_rows([(*one, "钱夏至", "○") if at in rows else one for at, one in enumerate(marks)])
    a_workbook(folder / "ballots.xlsx", sheets)
    return tally("count", "ballots.xlsx", cwd=folder).err


@pytest.mark.parametrize(("rows", "asked"), [((5, 17, 40), True), ((6, 22, 31), False)])
def test_names_written_in_that_stayed_in_the_other_ballots_sheet(
    tmp_path: Path, rows: Sequence[int], asked: bool
) -> None:
    assert ("可能是另存时留下的" in both(tmp_path, ((5, 17, 40), rows))) is asked


@pytest.mark.parametrize(("last", "asked"), [("○○○_", True), ("√√○○", False)])
def test_one_full_ballot_of_circles_where_they_abstain(tmp_path: Path, last: str, asked: bool) -> None:
    settings = a_folder(tmp_path, present=60) / "election.toml"
    settings.write_text(settings.read_text("utf-8").replace("L1", "L2"), "utf-8")
    marks = Random(1).sample(["√√√×"] * 39 + ["√√×√"] * 20, 59)
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": ballot_rows([*marks, last])})
    assert ("T510" in tally("count", "ballots.xlsx", cwd=tmp_path).err) is asked


@pytest.mark.parametrize(("rows", "asked"), [(range(5), True), (range(4), False), (range(0, 50, 10), False)])
def test_a_typist_who_began_with_circles(tmp_path: Path, rows: range, asked: bool) -> None:
    settings = a_folder(tmp_path, names=NAMES[:2], seats=1, present=60) / "election.toml"
    settings.write_text(settings.read_text("utf-8").replace("L1", "L3"), "utf-8")
    marks = Random(1).sample(["_×"] * 35 + ["×_"] * 25, 60)
    marks = [one.replace("_", "○").replace("×", "_") if at in rows else one for at, one in enumerate(marks)]
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": ballot_rows(marks, TWO)})
    assert ("有5张票只有○" in (told := tally("count", "ballots.xlsx", cwd=tmp_path).err), "T510" in told) == (
        asked,
        asked,
    )
