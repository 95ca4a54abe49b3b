"""What is said of a workbook is said of the same ballots in another format."""

from __future__ import annotations

from pathlib import Path

import pyarrow
import pyarrow.parquet
import pytest
from openpyxl import load_workbook
from openpyxl.formatting.rule import CellIsRule
from openpyxl.styles import Border, PatternFill, Side

from building import HEADER, NAMES, TEN, a_folder, a_whole_folder, ballot_rows
from cli.test_one_way_on import codes
from office import needs_office, saved_as
from running import tally

pytestmark = pytest.mark.long

LINES = {"red": Side("thin", "FF0000"), "heavy": Side("medium", "000000"), "plain": Side("thin", "000000")}
RULES = {"equal": ["4"], "between": ["4", "5"]}


@needs_office
@pytest.mark.parametrize("kind", ["xls", "ods"])
def test_a_ballot_that_is_framed_or_picked(kind: str, tmp_path: Path) -> None:
    town = a_whole_folder(tmp_path / "town")
    for way in (*LINES, *RULES):
        sheet = (book := load_workbook(town / "ballots.xlsx")).worksheets[0]
        for cell in sheet[5] if way in LINES else ():
            cell.border = Border(top=LINES[way], bottom=LINES[way])
        if way in RULES:
            sheet.conditional_formatting.add("A2:A11", CellIsRule(way, RULES[way], fill=PatternFill(bgColor="FF0000")))
        book.save(tmp_path / f"{way}.xlsx")
    saved_as(kind, town, *tmp_path.glob("*.xlsx"))
    said = {way for way in (*LINES, *RULES) if "T882" in codes(tally("count", f"{way}.{kind}", cwd=town))}
    assert said == {"red", "heavy", *RULES}


@pytest.mark.parametrize("number", ["{},", "A00{},", ""])
@pytest.mark.parametrize(("odd", "said"), [("○,○,○,", True), ("○,,,○,,", True), ("○,○,,○,", False)])
def test_a_comma_lost_or_added(number: str, odd: str, said: bool, tmp_path: Path) -> None:
    lines = [number.format(at) + marks for at, marks in enumerate([odd, *["○,○,○,,"] * 29], 1)]
    head = ",".join([*["票号"] * bool(number), *NAMES, "备注"])
    (a_folder(tmp_path, present=30) / "党委委员.csv").write_text("\n".join([head, *lines]), "utf-8")
    assert ("T315" in codes(tally("count", "党委委员.csv", cwd=tmp_path))) is said


@pytest.mark.parametrize(("note", "votes", "said"), [("", 4, []), ("没盖章", 4, ["T885"]), ("", 8, ["T857"])])
def test_notes_and_totals_in_a_short_parquet_file(note: str, votes: int, said: list[str], tmp_path: Path) -> None:
    head, *rows = ballot_rows([(*"○○×○____", note), *TEN[1:]], [*HEADER, "说明"])
    rows.append(("合计", 9, 10, 6, votes, *[""] * 5))
    table = pyarrow.table({str(name): [str(row[at]) for row in rows] for at, name in enumerate(head)})
    pyarrow.parquet.write_table(table, a_folder(tmp_path) / "党委委员.parquet")
    assert codes(tally("count", "党委委员.parquet", cwd=tmp_path)) == said
