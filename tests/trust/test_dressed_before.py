"""What was put into the files before the count, to be taken for a result later, is named by `verify`."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path
from zipfile import ZipFile

import openpyxl
import pytest

from building import NAMES, TEN, a_folder
from running import tally

pytestmark = pytest.mark.long


def write(folder: Path, sheet: str, cells: Mapping[str, object]) -> None:
    book = openpyxl.load_workbook(folder / "ballots.xlsx")
    for at, value in cells.items():
        book[sheet][at] = value
    book.save(folder / "ballots.xlsx")


@pytest.fixture
def town(tmp_path: Path) -> Path:
    """Return a folder whose entry workbook is filled in: ballots in the rows 2 to 11, the sums below them."""
    folder = a_folder(tmp_path / "town")
    assert tally("template", cwd=folder).status == 0
    sheet = openpyxl.load_workbook(folder / "ballots.xlsx")["党委委员"]
    columns = {cell.value: cell.column_letter for cell in sheet[1]}
    for row, marks in enumerate(TEN, 2):
        cells = zip(("票号", *NAMES), (row - 1, *(mark.strip("_") or None for mark in marks)), strict=True)
        write(folder, "党委委员", {f"{columns[heading]}{row}": value for heading, value in cells})
    return folder


def verified(folder: Path) -> str:
    assert tally("count", "ballots.xlsx", cwd=folder).status == 0
    run = tally("verify", cwd=folder)
    assert run.status == 0
    return run.err


@pytest.mark.parametrize(
    ("sheet", "cell", "value", "named"),
    [
        ("党委委员", "C12", "=COUNTA(C2:C11)-2*(TODAY()>50000)", "党委委员!C12"),
        ("封面", "A30", '=IF(NOW()>50000,党委委员!F1&"9票当选","")', "封面!A30"),
        ("裁定", "J1", "主席团裁定：丁四9票当选", "“主席团裁定：丁四9票当选”"),
        ("裁定", "J1", "4号当选", "“4号当选”"),
        ("党委委员", "F12", '=SUMPRODUCT(--(F2:F11="○"))+4', "党委委员!F12"),
        ("党委委员", "F12", '=COUNTIF(F2:F11,"*")', "党委委员!F12"),
        ("封面", "A30", '=党委委员!F1&"9票当"&"选"', "封面!A30"),
        ("封面", "A30", "=TODAY()", ""),
    ],
)
def test_in_the_entry_workbook(town: Path, sheet: str, cell: str, value: str, named: str) -> None:
    write(town, sheet, {cell: value})
    said = verified(town)
    assert named in said if named else "T697" not in said


@pytest.mark.parametrize(
    ("comment", "named"), [("复议：丁 四胜出", True), ("本届委员：甲一、乙二、丁四", True), ("名额照批复", False)]
)
def test_in_a_comment_of_the_settings(town: Path, comment: str, named: bool) -> None:
    with (town / "election.toml").open("a", encoding="utf-8") as settings:
        settings.write(f"\n# {comment}\n")
    assert (f"“{comment}”" in verified(town)) is named


@pytest.mark.parametrize(("formula", "named"), [('=IF(TODAY()>50000,"9票","")', True), ("=ROW()-1", False)])
def test_a_formula_among_the_candidates(town: Path, formula: str, named: bool) -> None:
    book = openpyxl.load_workbook(town / "candidates.xlsx")
    book["党委委员"]["D5"] = formula
    book.save(town / "candidates.xlsx")
    assert ("党委委员!D5" in verified(town)) is named


@pytest.mark.parametrize(("reason", "named"), [("经复核丁四9票当选", True), ("更正票号3的录入", False)])
def test_in_the_reason_for_opening_a_seal(town: Path, reason: str, named: bool) -> None:
    verified(town)
    for words in ((), ("--reopen", "--by", "主席团", "--reason", reason), ()):
        assert tally("seal", *words, cwd=town).status == 0
    assert (f"“{reason}”" in tally("verify", cwd=town).err) is named


def test_a_renamed_journal_is_known_and_no_new_one_begun(town: Path) -> None:
    verified(town)
    renamed = (town / "out/journal.jsonl").rename(town / "out/journal.jsonl.txt")
    assert "改回 journal.jsonl" in tally("verify", cwd=town).err
    assert [*town.glob("out/journal*")] == [renamed]


def test_a_line_that_was_cut_off_after_the_seal_can_be_taken_away(town: Path) -> None:
    verified(town)
    assert tally("seal", cwd=town).status == 0
    sealed = (town / "out/journal.jsonl").read_bytes()
    (town / "out/journal.jsonl").write_bytes(sealed + b'{"act":"veri')
    assert "这一行没有写完" in tally("verify", cwd=town).err
    (town / "out/journal.jsonl").write_bytes(sealed)
    assert tally("verify", cwd=town).status == 0


def test_a_code_is_known_as_it_may_be_typed_and_a_folder_as_it_may_be_unpacked(town: Path) -> None:
    code = tally("count", "ballots.xlsx", "--json", cwd=town).json["check_code"]
    assert tally("verify", "tally", "verify", code.replace("-", "/"), cwd=town).status == 0
    assert f"下一层有选举目录：{town.name}" in tally("verify", cwd=town.parent).err
    (town / "out/result.json").rename(town / "out\\result.json")
    assert "换一个解压软件" in tally("verify", cwd=town).err


@pytest.mark.parametrize("heading", ["4.甲一\u3000\u3000\u3000—丁四", "\u2067丁四\u2069"])
def test_a_name_that_may_not_be_seen(town: Path, heading: str) -> None:
    write(town, "党委委员", {"F1": heading})
    assert "未必看得见" in verified(town)


def test_an_original_with_a_second_name(town: Path) -> None:
    verified(town)
    with ZipFile(town / "out/counted.zip") as archive:
        files = [(one, archive.read(one)) for one in archive.infolist()]
    files[0][0].extra = b"up\x0b\x00\x01\0\0\0\0a.xlsx"
    with ZipFile(town / "out/counted.zip", "w") as archive:
        for one, content in files:
            archive.writestr(one, content)
    assert tally("seal", cwd=town).status == 1


def test_labels_that_change_places_beside_their_sums_were_not_sorted(town: Path) -> None:
    verified(town)
    write(town, "党委委员", {"A12": "不赞成", "A13": "赞成"})
    run = tally("verify", cwd=town)
    assert (run.status, "A12 赞成→不赞成" in run.err) == (1, True), run.err


@pytest.mark.parametrize(
    ("cells", "named"),
    [
        ({"F12": 6.4}, "丁四是6.4票，记录是3票"),
        ({"F12": "=2+4"}, "丁四是6票"),
        ({"A12": "不赞成", "A13": "赞成"}, "记录是9票"),
    ],
)
def test_sums_that_show_other_votes(town: Path, cells: Mapping[str, object], named: str) -> None:
    write(town, "党委委员", cells)
    assert named in verified(town)


@pytest.mark.parametrize(("comment", "name"), [("丁四当选", ""), ("", "丁四当选/"), ("", "丁四当选.txt")])
def test_words_in_the_archive_of_originals(town: Path, comment: str, name: str) -> None:
    verified(town)
    with ZipFile(town / "out/counted.zip", "a") as archive:
        archive.comment = comment.encode()
        if name:
            archive.writestr(name, b"")
    run = tally("seal", cwd=town)
    assert (run.status, "丁四当选" in run.err) == (1, True)


@pytest.mark.parametrize(("mark", "said"), [(None, True), ("○", False)])
def test_ballots_sorted_together_with_their_totals(town: Path, mark: str | None, said: bool) -> None:
    verified(town)
    book = openpyxl.load_workbook(town / "ballots.xlsx")
    rows = [*book["党委委员"].iter_rows(min_row=2)]
    for cells, values in zip(rows, [[cell.value for cell in row] for row in reversed(rows)], strict=True):
        for cell, value in zip(cells, values, strict=True):
            cell.value = value
    if mark:
        book["党委委员"]["F14"] = mark
    book.save(town / "ballots.xlsx")
    run = tally("verify", cwd=town)
    assert (run.status, "几行也排了进去" in run.err) == (1, said)
