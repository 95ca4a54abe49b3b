"""What is said of an entry is still said when the entry has been settled, converted, hidden or only pretended."""

from __future__ import annotations

from pathlib import Path

import pytest
from openpyxl import load_workbook

from building import HEADER, NAMES, TEN, a_whole_folder, a_workbook, ballot_rows
from refuse.sheets_of_other_formats import ods_cell, ods_content, ods_row, write_ods
from running import tally

pytestmark = pytest.mark.long

ROWS = ballot_rows(TEN)


def counted(folder: Path, *files: str) -> str:
    run = tally("count", *files, cwd=folder)
    assert run.status == 0, run.err
    return run.err


def settled(folder: Path, beside: dict[str, list[tuple[object, ...]]], cells: dict[str, str]) -> str:
    """Settle one difference, which stands in row 6 of the 核对单, with more `cells` filled in."""
    a_workbook(a_whole_folder(folder) / "ballots.xlsx", {"党委委员": ROWS, **beside})
    a_workbook(folder / "b.xlsx", {"党委委员": [ROWS[0], (1, "×", *ROWS[1][2:]), *ROWS[2:]]})
    tally("reconcile", "ballots.xlsx", "b.xlsx", "--out=k.xlsx", cwd=folder)
    book = load_workbook(folder / "k.xlsx")
    assert book["核对"]["J5"].value == "核定"
    for cell, text in {"J6": "甲", **cells}.items():
        book["核对"][cell] = text
    book.save(folder / "k.xlsx")
    run = tally("reconcile", "ballots.xlsx", "b.xlsx", "--apply=k.xlsx", "--out=g.xlsx", cwd=folder)
    assert run.status == 0, run.err
    return run.err


@pytest.mark.parametrize(
    ("cells", "told"),
    [
        ({"B12": "注：核定一栏填的是录错的一方"}, True),
        ({"K6": "甲录错"}, True),
        ({"L6": "原票找不到了"}, True),
        ({"L6": "乙"}, True),
        ({"K6": "罗白云、江月明", "L6": "已核对", "H9": "监票人：罗白云", "B12": "2026年11月20日"}, False),
    ],
)
def test_notes_on_the_sheet_that_settles(tmp_path: Path, cells: dict[str, str], told: bool) -> None:
    assert ("T885" in settled(tmp_path, {}, cells)) == told
    assert ("注意" in (said := counted(tmp_path, "g.xlsx")), "T890" in said) == (told, told)
    assert ("k.xlsx" in said and "表上另写着话" in said) == told


@pytest.mark.parametrize("converted", [False, True])
def test_a_hand_count_that_stayed_behind(tmp_path: Path, converted: bool) -> None:
    assert "T857" in settled(tmp_path, {"唱票": [("姓名", "得票"), *zip(NAMES, (9, 10, 3, 7), strict=True)]}, {})
    if converted:
        tally("convert", "ballots.xlsx", "g.csv", cwd=tmp_path)
    made = "g.csv" if converted else "g.xlsx"
    assert counted(tmp_path, made).count("T857  ballots.xlsx › 唱票") == 1
    (tmp_path / "ballots.xlsx").unlink()
    assert "提醒过 T857" in counted(tmp_path, made)


@pytest.mark.parametrize("exchanged", [False, True])
def test_the_order_of_the_columns_in_parquet(tmp_path: Path, exchanged: bool) -> None:
    header = [*HEADER[:3], *HEADER[3:5][:: -1 if exchanged else 1], *HEADER[5:]]
    a_workbook(a_whole_folder(tmp_path) / "ballots.xlsx", {"党委委员": ballot_rows(TEN, header)})
    tally("convert", "ballots.xlsx", "b.parquet", cwd=tmp_path)
    assert ("T219" in counted(tmp_path, "b.parquet")) == exchanged


@pytest.mark.parametrize(("state", "lines", "told"), [("hidden", 2, True), ("hidden", 1, False), ("visible", 2, False)])
def test_a_hidden_sheet_of_rulings(tmp_path: Path, state: str, lines: int, told: bool) -> None:
    rulings = [("选票类别", "票号", "列", "认定为", "裁定人", "理由"), ("党委委员", 10, "", "无效", "罗白云", "有记号")]
    book = load_workbook(
        a_workbook(a_whole_folder(tmp_path) / "ballots.xlsx", {"党委委员": ROWS, "裁定": rulings[:lines]})
    )
    book["裁定"].sheet_state = state  # type: ignore[assignment]
    book.save(tmp_path / "ballots.xlsx")
    assert ("T317" in counted(tmp_path, "ballots.xlsx")) == told


@pytest.mark.parametrize("fetched", [False, True])
def test_a_second_entry_of_formulas_in_another_format(tmp_path: Path, fetched: bool) -> None:
    def computed(cell: object) -> str:
        return (
            ods_cell(cell).replace("<table:table-cell", '<table:table-cell table:formula="of:=1"')
            if cell
            else ods_cell(cell)
        )

    rows = [ods_row([*HEADER[:5], "行", "已选", "提示"])]
    for number, *marks in (row[:5] for row in ROWS[1:]):
        cells = [ods_cell(number), *map(computed if fetched else ods_cell, marks), *map(computed, (1, 3, "好"))]
        rows.append(f"<table:table-row>{''.join(cells)}</table:table-row>")
    write_ods(a_whole_folder(tmp_path) / "b.ods", ods_content("".join(rows)))
    record = tally("count", "ballots.xlsx", "--second=b.ods", "--json", cwd=tmp_path)
    assert (record.json["entry"], "T359" in record.out) == (("single", True) if fetched else ("double", False))
