"""Small files whose work would grow faster than they do are refused before that work is begun."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import NAMES, a_folder, a_workbook
from running import tally

pytestmark = pytest.mark.long

SETTINGS = {
    "brackets": "a = " + "[" * 5000,
    "digits": "a = " + "9" * 5000,
    "dots": "a" + ".a" * 15000 + " = 1",
    "quoted dots": "a = { a" + ' . "a"' * 5000 + " = 1 }",
    "doubles": "a = 1\n" * 5000,
    "sections in a line": "[input] a = 1\n" * 5000,
}


@pytest.mark.parametrize("kind", SETTINGS)
def test_settings_that_nobody_typed(kind: str, tmp_path: Path) -> None:
    [problem] = tally("verify-margin", "--json", cwd=a_folder(tmp_path, extra=SETTINGS[kind])).json["problems"]
    assert problem["code"] == "T102"


@pytest.mark.parametrize("pages", [100, 101])
def test_pages_side_by_side(pages: int, tmp_path: Path) -> None:
    rows = [["票号", *NAMES] * pages, [cell for page in range(pages) for cell in (page + 1, *"○○○×")]]
    file = a_workbook(a_folder(tmp_path, present=pages) / "ballots.xlsx", {"党委委员": rows})
    run = tally("count", file, "--json", cwd=tmp_path)
    assert (run.status, "T311" in run.codes) == ((1, True) if pages > 100 else (0, False))


def test_tally_sheets_side_by_side(tmp_path: Path) -> None:
    rows = [["姓名", "赞成", "不赞成"] * 101, *([name, "3", "2"] * 101 for name in NAMES)]
    file = a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"党委委员": rows})
    assert tally("count", file, "--json", cwd=tmp_path).codes == {"T311"}


def heaps(sheets: int, size: int, *name: str) -> dict[str, list[list[object]]]:
    head = ["票号", *NAMES, "张数", "另选他人1", "另选他人1符号"]
    return {f"{at}组": [head, [at, *"○○××", size + at, *name], [100 + at, *"○×○○", 2]] for at in range(1, sheets + 1)}


@pytest.mark.parametrize("sheets", [heaps(3, 999_000), heaps(30, 20_000), heaps(1, 30_000, "钱夏至", "○")])
def test_more_ballots_by_heaps_than_anybody_expects(sheets: dict[str, list[list[object]]], tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path) / "ballots.xlsx", sheets)
    assert tally("count", "ballots.xlsx", "--json", cwd=tmp_path).codes - {"T320"} == {"T385"}


def test_more_ballots_by_an_export_than_anybody_expects(tmp_path: Path) -> None:
    lines = f"Cast Vote Record,Precinct,Ballot Style,Count,党委委员\n1,a,b,9999000,{NAMES[0]}\n2,a,b,1,{NAMES[1]}\n"
    (a_folder(tmp_path, seats=1) / "export.csv").write_text(lines, encoding="utf-8")
    assert "多得出奇" in tally("count", "export.csv", cwd=tmp_path).err


def test_as_many_as_may_vote_are_counted(tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path, present=60_003) / "ballots.xlsx", heaps(1, 60_000))
    assert tally("count", "ballots.xlsx", "--json", cwd=tmp_path).json["contests"][0]["ballots"]["valid"] == 60_003
