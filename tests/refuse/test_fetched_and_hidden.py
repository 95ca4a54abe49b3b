"""An entry that only shows another by formulas is no second one; rulings in hidden rows are said."""

from __future__ import annotations

import io
import re
from pathlib import Path
from zipfile import ZipFile

import pytest
from openpyxl import load_workbook

from building import TEN, a_whole_folder, a_workbook, ballot_rows
from refuse.test_set_apart import RULINGS, VOIDED
from running import tally

pytestmark = pytest.mark.long


def fetching(source: str) -> list[tuple[object, ...]]:
    """Return the ten ballots with a formula for each mark, which ends in the sign that it comes to."""
    head, *rows = ballot_rows(TEN)
    return [head, *((row[0], *(sign and f'=IF(1,{source},"{sign}")' for sign in row[1:])) for row in rows)]


def calculated(path: Path) -> None:
    """Store with each formula its result, as a spreadsheet program does."""
    with ZipFile(io.BytesIO(path.read_bytes())) as old, ZipFile(path, "w") as new:
        for name in old.namelist():
            cell = r'<c (r="\w+")[^>]*>(<f>[^<]*"([^"<]+)"\)</f>).*?</c>'
            new.writestr(name, re.sub(cell, r'<c \1 t="str">\2<v>\3</v></c>', old.read(name).decode()))


@pytest.mark.parametrize("order", [1, -1])
@pytest.mark.parametrize(
    ("file", "source", "entry"),
    [("ballots.xlsx", "党委委员!B2", "single"), ("b.xlsx", "[1]党委委员!B2", "single"), ("b.xlsx", "Z2", "double")],
)
def test_marks_fetched_from_the_other_entry(file: str, source: str, entry: str, order: int, tmp_path: Path) -> None:
    a_whole_folder(tmp_path)
    typed = {"党委委员": ballot_rows(TEN)} if file == "ballots.xlsx" else {}
    calculated(a_workbook(tmp_path / file, {**typed, "乙": fetching(source)}))
    first, second = ["ballots.xlsx#党委委员", f"{file}#乙"][::order]
    run = tally("count", first, "--second", second, "--json", cwd=tmp_path)
    assert (run.json["entry"], "T359" in run.codes) == (entry, entry == "single")
    assert tally("verify", cwd=tmp_path).status == 0


@pytest.mark.parametrize(("row", "said"), [(2, True), (3, False)])
def test_a_ruling_in_a_hidden_row(row: int, said: bool, tmp_path: Path) -> None:
    path = a_whole_folder(tmp_path) / "ballots.xlsx"
    book = load_workbook(a_workbook(path, {"党委委员": ballot_rows(TEN), "裁定": [RULINGS, VOIDED]}))
    book["裁定"].row_dimensions[row].hidden = True
    book.save(path)
    assert ("T348" in tally("count", "ballots.xlsx", "--json", cwd=tmp_path).codes) is said
