"""A row that stands for several equal ballots (张数): every command counts ballots, and knows each by a number."""

from __future__ import annotations

import json
from collections.abc import Callable, Sequence
from pathlib import Path

import pandas as pd
import pytest

from building import NAMES, a_folder, a_workbook
from refuse.layouts import Rows, matrix, names, three_columns, transposed
from running import Run, tally

HEADER = ("票号", "张数", *NAMES, "备注")
# 7 is doubtful, four times; ten ballots in all
PILES = [
    (1, 3, "○", "○", "○", "×"),
    (2, "", "○", "○", "×", "○"),
    (5, "2张", "×", "○", "○", ""),
    (7, 4, "○×", "○", "○", "×"),
]


def sorted_piles(folder: Path, rows: Sequence[Sequence[object]] = PILES, header: Sequence[str] = HEADER) -> Path:
    a_folder(folder, present=10)
    a_workbook(folder / "ballots.xlsx", {"党委委员": [header, *rows]})
    return folder


def rule(folder: Path, ballot: str) -> None:
    ruling = {"contest": "committee", "ballot": ballot, "column": NAMES[0], "read_as": "approve", "by": "子一"}
    lines = (f'{key} = "{value}"' for key, value in {**ruling, "reason": "圈大"}.items())
    (folder / "rulings.toml").write_text("\n".join(["[[ruling]]", *lines]), encoding="utf-8")


def refused(run: Run) -> dict[str, str]:
    assert run.status == 1, run.out
    return {
        one["code"]: one["place"] + one["found"] + one["remedy"]
        for one in run.json["problems"]
        if one["severity"] == "error"
    }


def test_every_figure_counts_ballots_and_not_rows(tmp_path: Path) -> None:
    folder = sorted_piles(tmp_path)
    record = tally("count", folder / "ballots.xlsx", "--json").json
    contest = record["contests"][0]
    assert [one["ballots"] for one in record["inputs"] if one["role"] == "ballots"] == [10]
    assert (contest["ballots"]["collected"], contest["piles"][0]["drawn"], contest["doubtful"]["ballots"]) == (
        10,
        10,
        4,
    )
    assert [(one["approve"], one["oppose"], one["abstain"], one["unclear"]) for one in contest["candidates"]] == [
        (4, 2, 0, 4),
        (10, 0, 0, 0),
        (9, 1, 0, 0),
        (1, 7, 2, 0),
    ]


def test_each_of_them_is_known_by_its_number(tmp_path: Path) -> None:
    folder = sorted_piles(tmp_path)
    rule(folder, "7/3")
    record = tally("count", folder / "ballots.xlsx", "--json").json
    assert (record["contests"][0]["candidates"][0]["approve"], record["contests"][0]["doubtful"]["ballots"]) == (5, 3)
    waiting = tally("doubtful", "--election", folder, "--json").json[0]["ballots"]
    assert [one["ballot"] for one in waiting] == ["7/1", "7/2", "7/4"]
    assert {one["reasons"][0]["cell"] for one in waiting} == {"C5"}
    explained = tally("explain", "--ballot", "7/3", "--election", folder)
    assert (explained.status, "7/3" in explained.out) == (0, True), explained.err
    assert tally("verify", "--election", folder).status == 0
    script = tally("export", "--election", folder, "--format", "sp1500-103", "--out", folder / "x")
    assert script.status == 0, script.err
    assert "7/4" in "".join(path.read_text(encoding="utf-8-sig") for path in (folder / "x").iterdir())


def test_a_ruling_on_the_row_says_how_its_ballots_are_named(tmp_path: Path) -> None:
    folder = sorted_piles(tmp_path)
    rule(folder, "7")
    assert "7/1" in refused(tally("count", folder / "ballots.xlsx", "--json"))["T392"]


@pytest.mark.parametrize("times", [[3, None, 2, 4], ["3", "", "2张", "4"], [3, 1, 2, 4]])
def test_parquet_and_text_know_the_column_too(times: list[object], tmp_path: Path) -> None:
    folder = sorted_piles(tmp_path)
    marks = {name: [str(row[at]) for row in PILES] for at, name in enumerate(NAMES, start=2)}
    table = pd.DataFrame({"票号": [1, 2, 5, 7], "张数": times, **marks})
    table.to_parquet(folder / "党委委员.parquet")
    table.to_csv(folder / "党委委员.csv", index=False, float_format="%g")
    expected = tally("count", folder / "ballots.xlsx", "--json").json["contests"][0]
    for file in ("党委委员.parquet", "党委委员.csv"):
        run = tally("count", folder / file, "--json")
        assert run.status in (0, 3), run.out
        contest = run.json["contests"][0]
        assert (contest["candidates"], contest["ballots"]) == (expected["candidates"], expected["ballots"])


@pytest.mark.parametrize("header", ["同样张数", "同样的票数", "份数", "相同选票数", "票数"])
def test_names_in_use_for_the_column(header: str, tmp_path: Path) -> None:
    folder = sorted_piles(tmp_path, header=("票号", header, *HEADER[2:]))
    assert tally("count", folder / "ballots.xlsx", "--json").json["contests"][0]["ballots"]["collected"] == 10


def test_a_column_that_may_be_how_many_people_were_chosen_is_asked_about(tmp_path: Path) -> None:
    rows = [(at, 3, "○", "○", "○", "×") for at in range(1, 10)] + [(10, 2, "○", "○", "", "×")]
    folder = sorted_piles(tmp_path, rows, ("票号", "票数", *NAMES))
    assert "已选" in refused(tally("count", folder / "ballots.xlsx", "--json"))["T680"]
    a_workbook(folder / "ballots.xlsx", {"党委委员": [("票号", "已选", *NAMES), *rows]})
    assert tally("count", folder / "ballots.xlsx", "--json").json["contests"][0]["ballots"]["collected"] == 10


@pytest.mark.parametrize("times", ["0", "-2", "1.5", "六", "○", "99999999"])
def test_what_is_no_number_of_ballots_is_refused_by_name(times: str, tmp_path: Path) -> None:
    folder = sorted_piles(tmp_path, [*PILES[:2], (5, times, "×", "○", "○", "")])
    assert "B4" in refused(tally("count", folder / "ballots.xlsx", "--json"))["T385"]


@pytest.mark.parametrize(
    ("number", "remark"),
    [("5-10", ""), ("5至10", ""), ("5、6、7", ""), ("5", "同样的6张"), ("5", "共6张"), ("5", "x6"), ("5", "六张一样")],
)
def test_several_ballots_in_one_row_without_the_column_are_refused(number: str, remark: str, tmp_path: Path) -> None:
    rows = [(1, "○", "○", "○", "×", ""), (number, "×", "○", "○", "", remark), (11, "×", "○", "○", "×", "")]
    folder = sorted_piles(tmp_path, rows, ("票号", *NAMES, "备注"))
    said = refused(tally("count", folder / "ballots.xlsx", "--json"))["T385"]
    assert "3" in said.partition("›")[2]
    assert "张数" in said


def test_numbers_of_a_team_and_its_ballots_are_no_ranges(tmp_path: Path) -> None:
    rows = [(f"{team}-{at}", "○", "○", "×", "×") for team in (1, 2) for at in range(1, 6)]
    folder = sorted_piles(tmp_path, rows, ("票号", *NAMES))
    assert tally("count", folder / "ballots.xlsx").status in (0, 3)


def test_the_number_of_a_row_is_found_again_in_another_file(tmp_path: Path) -> None:
    folder = sorted_piles(tmp_path, PILES[:2])
    a_workbook(folder / "second.xlsx", {"党委委员": [("票号", *NAMES), (1, "○", "×", "×", "○")]})
    assert "1" in refused(tally("count", folder / "ballots.xlsx", folder / "second.xlsx", "--json"))["T355"]


def test_the_published_recount_and_the_proof_workbook_agree(tmp_path: Path) -> None:
    folder = sorted_piles(tmp_path)
    assert tally("count", folder / "ballots.xlsx").status == 3
    from tally.records.published import recount

    assert recount.main([str(folder / "out" / "result.json"), str(folder)]) == 0
    record = json.loads((folder / "out" / "result.json").read_text(encoding="utf-8"))
    assert any(one["code"] == "T325" for one in record["problems"])
    sample = tally("audit", "--election", folder, "--risk", "5%", "--json")
    assert sample.status in (0, 1, 3), sample.err


def test_two_entries_of_sorted_piles_are_compared_and_settled_row_by_row(tmp_path: Path) -> None:
    folder = sorted_piles(tmp_path)
    second = [PILES[0], PILES[1], (5, 2, "○", "○", "○", ""), (7, 3, "○×", "○", "○", "×")]
    a_workbook(folder / "second.xlsx", {"党委委员": [HEADER, *second]})
    entries = (folder / "ballots.xlsx", folder / "second.xlsx")
    found = tally("reconcile", *entries, "--json").json["differences"]
    assert [(one["ballot"], one["column"], one["a"], one["b"]) for one in found] == [
        ("5", "甲一", "×", "○"),
        ("7", "张数", "4", "3"),
    ]
    assert tally("reconcile", *entries, "--out", folder / "settled.xlsx").status == 1
    from openpyxl import load_workbook

    book = load_workbook(folder / "settled.xlsx")
    sheet = next(one for one in book if any(cell.value == "核定" for row in one.iter_rows() for cell in row))
    head = next(row for row in sheet.iter_rows() if any(cell.value == "核定" for cell in row))
    at = {cell.value: cell.column for cell in head}
    for row in range(head[0].row + 1, head[0].row + 3):
        sheet.cell(row, at["核定"]).value = "甲"
        sheet.cell(row, at["核定人"]).value = "子一"
    book.save(folder / "settled.xlsx")
    agreed = folder / "agreed.xlsx"
    run = tally("reconcile", *entries, "--apply", folder / "settled.xlsx", "--out", agreed)
    assert run.status == 0, run.err
    record = tally("count", agreed, "--json").json
    assert (record["entry"], record["contests"][0]["ballots"]["collected"]) == ("double", 10)


def test_sorted_piles_are_converted_row_by_row(tmp_path: Path) -> None:
    folder = sorted_piles(tmp_path)
    run = tally("convert", folder / "ballots.xlsx", folder / "党委委员.parquet", "--election", folder)
    assert run.status == 0, run.err
    assert len(pd.read_parquet(folder / "党委委员.parquet")) == 4
    assert tally("count", folder / "党委委员.parquet", "--json").json["contests"][0]["ballots"]["collected"] == 10


@pytest.mark.parametrize("layout", [matrix, transposed, three_columns, names])
def test_the_column_counts_in_every_layout_of_single_ballots(layout: Callable[[], Rows], tmp_path: Path) -> None:
    folder = a_folder(tmp_path, present=7)
    rows, times = layout(), ["张数", 2, "", 3, 1]
    if layout is transposed:
        rows.append(times)
    else:
        column = [*times[:1], "", *times[1:]] if layout is three_columns else times
        rows = [[*row, cell] for row, cell in zip(rows, column, strict=True)]
    a_workbook(folder / "ballots.xlsx", {"党委委员": rows})
    contest = tally("count", folder / "ballots.xlsx", "--json").json["contests"][0]
    assert [one["approve"] for one in contest["candidates"]] == [4, 6, 3, 1]
    assert contest["ballots"]["collected"] == 7


def test_people_chosen_that_were_miscounted_once_are_asked_about_too(tmp_path: Path) -> None:
    rows = [(at, 2 if at == 4 else 3, *"○○○×") for at in range(1, 11)]
    folder = sorted_piles(tmp_path, rows, ("票号", "人数", *NAMES))
    assert "人数" in refused(tally("count", folder / "ballots.xlsx", "--json"))["T680"]


@pytest.mark.parametrize(
    ("numbers", "said"),
    [((1, 4, 6, 8, 9, 11), True), ((1, 4, 6, 8, 9, 10), False), ((1, 4, 6, 8, 9, 201), False), (range(1, 7), False)],
)
def test_heaps_numbered_by_their_first_ballots(numbers: Sequence[int], said: bool, tmp_path: Path) -> None:
    rows = [(number, times, *"○○○×") for number, times in zip(numbers, (3, 2, 2, 1, 1, 1), strict=True)]
    assert ("T857" in tally("count", sorted_piles(tmp_path, rows) / "ballots.xlsx").err) == said


@pytest.mark.parametrize("counted", ["×", "_", "×_", "○×"])
def test_a_column_that_counts_any_kind_of_mark_is_asked_about(counted: str, tmp_path: Path) -> None:
    ballots = ["○○××", "○×××", "○___", "○○__", "××__"] * 2
    rows = [
        (at, sum(map(row.count, counted)) or None, *(sign.strip("_") for sign in row))
        for at, row in enumerate(ballots, 1)
    ]
    folder = sorted_piles(tmp_path, rows, ("票号", "个数", *NAMES))
    assert "已选" in refused(tally("count", folder / "ballots.xlsx", "--json"))["T680"]


def test_a_trial_count_says_that_rows_stand_for_several_ballots(tmp_path: Path) -> None:
    a_workbook(tmp_path / "b.xlsx", {"党委委员": [HEADER, *PILES]})
    assert "行各代表几张同样的票" in tally("count", "b.xlsx", "--seats", 3, cwd=tmp_path).out
