"""What people add to a machine's export, and what other programs make of a file, is read or said."""

from __future__ import annotations

import json
import random
import zipfile
from pathlib import Path
from struct import pack

import pytest

from building import HEADER, NAMES, TEN, a_folder, a_whole_folder, a_workbook, ballot_rows, edit_settings
from cli.test_one_way_on import codes
from refuse.xlsb import OFFICE, RELATIONS, an_xlsb, record, wide
from running import Run, tally
from trust.same_traces import Rows
from typists import VARIED

pytestmark = pytest.mark.long

ONES = [[at, *(int(sign == "○") for sign in ballot)] for at, ballot in enumerate(TEN, 1)]
VOTES = [9, 10, 7, 3]


def approvals(folder: Path) -> list[int]:
    return [
        one["approve"] for one in json.loads((folder / "out/result.json").read_bytes())["contests"][0]["candidates"]
    ]


def exported(folder: Path, rows: Rows, *more: str, present: int = 10, profile: str = "zero-one") -> Run:
    a_folder(folder, present=present, extra=f'[input]\nprofile = "{profile}"')
    a_workbook(folder / "票.xlsx", {"党委委员": [["票号", *NAMES, *more], *rows]})
    return tally("count", "票.xlsx", cwd=folder)


@pytest.mark.parametrize("usual", ["", "否", "有效", "无", "no"])
def test_a_void_ballot_in_an_export(usual: str, tmp_path: Path) -> None:
    assert codes(exported(tmp_path, [*([*row, usual] for row in ONES[:9]), [*ONES[9], "有记号"]], "整票无效")) == []
    assert approvals(tmp_path) == [9, 9, 6, 3]


@pytest.mark.parametrize(
    ("heading", "usual", "odd"),
    [("是否有效", "是", "否"), ("是否无效", "", "是"), ("另选人姓名", "", "钱夏至"), ("钱夏至", 0, 1)],
)
def test_a_column_that_the_profile_does_not_know(heading: str, usual: object, odd: object, tmp_path: Path) -> None:
    rows = [[*row, usual] for row in ONES]
    assert codes(exported(tmp_path / "a", rows, heading)) == []
    assert "党委委员 › F1" in exported(tmp_path / "b", [*rows[:9], [*ONES[9], odd]], heading).err


def test_a_number_twice_beside_a_heap(tmp_path: Path) -> None:
    assert codes(exported(tmp_path, [[*ONES[0], 8], ONES[6], ONES[6]], "张数")) == ["T344"]


def test_heaps_in_an_export(tmp_path: Path) -> None:
    exported(tmp_path, [[*ONES[0], 6], [*ONES[6], 3], [*ONES[9], 1]], "张数")
    assert approvals(tmp_path) == VOTES


@pytest.mark.parametrize(("row", "said"), [([3], ["T684"]), ([3, 0, 0, 0, 0], []), ([3, 1, 1, "X", 0], ["T874"])])
def test_an_odd_row(row: list[object], said: list[str], tmp_path: Path) -> None:
    assert codes(exported(tmp_path, [*ONES[:2], row, *ONES[3:]])) == said


@pytest.mark.parametrize(("opposing", "said"), [('"0"', []), ('"0", "1"', ["T380"])])
def test_an_own_profile_with_votes_against(opposing: str, said: list[str], tmp_path: Path) -> None:
    own = f'title = "计票机"\nform = "columns"\nnumber = ["票号"]\n[marks]\napprove = ["1"]\noppose = [{opposing}]'
    (tmp_path / "own.toml").write_text(own, encoding="utf-8")
    assert codes(exported(tmp_path, [*ONES, [11, 0, 0, 0, 0]], present=11, profile="own.toml")) == said


def test_an_office_over_the_first_of_its_columns(tmp_path: Path) -> None:
    chosen = ([name for name, one in zip(NAMES, row[1:], strict=True) if one] for row in ONES)
    rows = [[at, "P1", *names, "undervote"][:5] for at, names in enumerate(chosen, 1)]
    a_workbook(a_folder(tmp_path) / "票.xlsx", {"cvr": [["Cast Vote Record", "Precinct", "党委委员"], *rows]})
    tally("count", "票.xlsx", cwd=tmp_path)
    assert approvals(tmp_path) == VOTES


@pytest.mark.parametrize(
    ("first", "between", "end", "last"),
    [("", "\t,", "\t\n", ""), ("", ",", "\r\r\n", ""), ("", ",", "\r\n", "\x1a"), ("sep=;\n", ";", "\n", "")],
)
def test_dialects_of_text(first: str, between: str, end: str, last: str, tmp_path: Path) -> None:
    lines = "".join(between.join(map(str, row)) + end for row in ballot_rows(TEN))
    (a_folder(tmp_path) / "票.csv").write_bytes((first + lines + last).encode())
    assert codes(tally("count", "票.csv", cwd=tmp_path)) == []
    assert approvals(tmp_path) == VOTES


def test_a_comment_in_a_binary_workbook(tmp_path: Path) -> None:
    link = f'<Relationship Id="a" Type="{OFFICE}/comments" Target="../comments1.bin"/>'
    comment = record(635, pack("<5I16x", 0, 4, 4, 2, 2)) + record(637, b"\0" + wide("此票作废"))
    with zipfile.ZipFile(an_xlsb(a_folder(tmp_path) / "票.xlsb", ballot_rows(TEN)), "a") as book:
        book.writestr(
            "xl/worksheets/_rels/sheet1.bin.rels", f'<Relationships xmlns="{RELATIONS}">{link}</Relationships>'
        )
        book.writestr("xl/comments1.bin", comment)
    assert "T806  票.xlsb › 党委委员 › C5" in tally("count", "票.xlsb", cwd=tmp_path).err


def test_exchanged_columns_in_a_short_columnar_file(tmp_path: Path) -> None:
    usual = random.Random(1).choices(VARIED[:3], (12, 2, 1), k=120)
    a_whole_folder(tmp_path, [*usual[:60], *(one[3] + one[1:3] + one[0] for one in usual[60:])])
    tally("convert", "ballots.xlsx", "票.parquet", cwd=tmp_path)
    assert "T880" in codes(tally("count", "票.parquet", cwd=tmp_path))


def test_names_typed_beside_the_ones(tmp_path: Path) -> None:
    edit_settings(
        a_folder(tmp_path, extra='[input]\nprofile = "zero-one"'),
        ("ballot_order", "writein_needs_oppose = false\nballot_order"),
    )
    a_workbook(tmp_path / "票.xlsx", {"党委委员": [HEADER, *ONES[:9], [*ONES[9], "钱夏至", "○"]]})
    assert tally("count", "票.xlsx", "--json", cwd=tmp_path).json["contests"][0]["write_ins"][0]["approve"] == 1
    edit_settings(tmp_path, ("oppose = false", "oppose = true"))
    assert codes(tally("count", "票.xlsx", cwd=tmp_path)) == ["T383"]


def test_the_empty_columns_of_an_entry_workbook(tmp_path: Path) -> None:
    assert codes(exported(tmp_path, ONES, *HEADER[5:])) == []


@pytest.mark.parametrize(("valid", "status"), [("否", 1), (1, 0)])
def test_a_whole_export_called_void(valid: object, status: int, tmp_path: Path) -> None:
    assert exported(tmp_path, [[*row, valid] for row in ONES], "是否有效").status == status
