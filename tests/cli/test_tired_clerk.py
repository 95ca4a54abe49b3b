"""What a tired clerk does to a sheet that was right: each is refused, or counted as the paper says."""

from __future__ import annotations

import json
import shutil
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from openpyxl import Workbook, load_workbook

from running import Run, tally

pytestmark = pytest.mark.long

SAMPLE = Path(__file__).parents[2] / "sample_ballots" / "congress"


def counted(folder: Path, change: Callable[[Any, list[str]], None]) -> Run:
    """Count the sample congress after somebody changed its first sheet, given with its headings."""
    shutil.copytree(SAMPLE, folder, ignore=shutil.ignore_patterns("out"))
    book = load_workbook(folder / "ballots.xlsx")
    sheet = book["党委委员"]
    change(sheet, ["", *(str(cell.value or "") for cell in sheet[1])])
    book.save(folder / "ballots.xlsx")
    return tally("count", "ballots.xlsx", cwd=folder)


def paste_again(sheet: Any, headings: list[str]) -> None:
    """Paste ballots 21 to 50 over 61 to 90, which are forgotten."""
    number = headings.index("票号")
    for row in range(22, 52):
        for column in range(1, len(headings)):
            if column != number:
                sheet.cell(row + 40, column).value = sheet.cell(row, column).value


def write(heading: str, text: str) -> Callable[[Any, list[str]], None]:
    def change(sheet: Any, headings: list[str]) -> None:
        sheet.cell(5, headings.index(heading)).value = text
        if heading == "另选他人1":
            sheet.cell(5, headings.index("另选他人1符号")).value = "○"

    return change


def beside(heading: str, text: str) -> Callable[[Any, list[str]], None]:
    """Write into a column that is not read."""

    def change(sheet: Any, headings: list[str]) -> None:
        sheet.cell(1, len(headings)).value = heading
        sheet.cell(5, len(headings)).value = text

    return change


def below(text: str) -> Callable[[Any, list[str]], None]:
    def change(sheet: Any, headings: list[str]) -> None:
        sheet.cell(sheet.max_row + 2, 1).value = text

    return change


def another_sheet(name: str, *rows: tuple[object, ...]) -> Callable[[Any, list[str]], None]:
    def change(sheet: Any, headings: list[str]) -> None:
        added = sheet.parent.create_sheet(name)
        for row in rows:
            added.append(row)

    return change


RULING = (
    ("选票类别", "票号", "列", "认定为", "裁定人", "理由"),
    ("党委委员", 4, "王小满", "不赞成", "罗白云", "涂改后看清是×"),
)


@pytest.mark.parametrize(
    ("change", "code"),
    [
        (paste_again, "T322"),
        (write("另选他人1", "同上"), "T342"),
        (write("另选他人1", "钱夏至和孙立冬"), "T342"),
        (write("另选他人1", "王主任"), "T342"),
        (write("另选他人1", "钱夏至○"), "T342"),
        (write("备注", "涂改作废"), "T340"),
        (write("备注", "与第7号重复，不计"), "T340"),
        (write("备注", "监票人认定无效"), "T340"),
        (write("备注", "另选钱夏至"), "T340"),
        (write("票号", "4作废"), "T340"),
        (write("票号", "3（重录）"), "T344"),
        (beside("录入人", "作废"), "T340"),
        (below("更正：票号23改为不赞成"), "T509"),
        (another_sheet("废票登记", ("票号", "原因"), (7, "破损")), "T509"),
        (another_sheet("存疑票", *RULING), "T511"),
    ],
)
def test_it_is_refused(change: Callable[[Any, list[str]], None], code: str, tmp_path: Path) -> None:
    run = counted(tmp_path / "town", change)
    assert run.status == 1, run.out
    assert code in run.err


@pytest.mark.parametrize("written", ["钱夏至同志", "钱夏至主任", "财政所钱夏至"])
def test_posts_and_units_make_no_new_person(written: str, tmp_path: Path) -> None:
    assert counted(tmp_path / "town", write("另选他人1", written)).status == 0
    record = json.loads((tmp_path / "town" / "out" / "result.json").read_bytes())
    assert [person["name"] for person in record["contests"][0]["write_ins"]] == ["钱夏至"]


@pytest.mark.parametrize(("row", "column"), [(1, 18), (6, 18), (153, 2)])
def test_a_table_of_votes_beside_the_ballots_is_not_what_counts(row: int, column: int, tmp_path: Path) -> None:
    """It may be older than the ballots: here it gives everybody one vote."""

    def add_up(sheet: Any, headings: list[str]) -> None:
        people = headings[2:11]
        for at, cells in enumerate([("候选人", "赞成", "不赞成", "弃权"), *((name, 1, 147, 0) for name in people)]):
            for beside, value in enumerate(cells):
                sheet.cell(row + at, column + beside).value = value
        for beside, value in enumerate(("收回", 148, "有效", 148, "无效", 0)):
            sheet.cell(row + 12, column + beside).value = value

    counted(tmp_path / "as it was", lambda sheet, headings: None)
    assert counted(tmp_path / "town", add_up).status == 0
    was, now = (
        json.loads((tmp_path / name / "out" / "result.json").read_bytes())["contests"][0]["candidates"]
        for name in ("as it was", "town")
    )
    assert now == was


@pytest.mark.parametrize("legend", ["L2", "L3"])
def test_a_circle_that_abstains_is_asked_about(legend: str, tmp_path: Path) -> None:
    """The file names another legend than the ballots have: under L3 whoever was left blank would be elected."""
    town = tmp_path / "town"
    shutil.copytree(SAMPLE, town, ignore=shutil.ignore_patterns("out"))
    settings = (town / "election.toml").read_text(encoding="utf-8")
    (town / "election.toml").write_text(settings.replace('"L1"', f'"{legend}"'), encoding="utf-8")
    run = tally("count", "ballots.xlsx", cwd=town)
    assert (run.status, "T510" in run.err) == (3, True), run.err


def test_papers_say_that_the_ballots_changed_since(tmp_path: Path) -> None:
    town = tmp_path / "town"
    counted(town, lambda sheet, headings: None)
    book = load_workbook(town / "ballots.xlsx")
    book["党委委员"]["D5"] = "×"
    book.save(town / "ballots.xlsx")
    assert "T698" in tally("report", "--only", "D12", "--format", "txt", cwd=town).err


def test_a_withdrawal_in_the_remarks_is_asked_about(tmp_path: Path) -> None:
    town = tmp_path / "town"
    shutil.copytree(SAMPLE, town, ignore=shutil.ignore_patterns("out"))
    book = load_workbook(town / "candidates.xlsx")
    sheet = book["党委委员"]
    head = next(row for row in sheet.iter_rows() if any(cell.value == "备注" for cell in row))
    column = next(cell.column for cell in head if cell.value == "备注")
    sheet.cell(head[0].row + 1, column).value = "本人已提出退出"
    book.save(town / "candidates.xlsx")
    assert "T279" in tally("verify-margin", cwd=town).err + tally("count", "ballots.xlsx", cwd=town).err


@pytest.mark.parametrize(
    ("remark", "code"),
    [("纪委票无效", "T340"), ("两张都作废", "T340"), ("纪委票空白", "T338"), ("纪委票折过", ""), ("涂改，有效", "")],
)
def test_a_remark_on_one_of_two_ballots_in_a_row(remark: str, code: str, tmp_path: Path) -> None:
    town = tmp_path / "town"
    shutil.copytree(SAMPLE, town, ignore=shutil.ignore_patterns("out"))
    sheets = load_workbook(town / "ballots.xlsx")
    book = Workbook()
    together = book.active
    assert together is not None
    for row in range(1, 150):
        cells = [sheets["党委委员"].cell(row, column).value for column in range(1, 11)]
        cells += [sheets["纪委委员"].cell(row, column).value for column in range(2, 8)]
        together.append([*cells, {1: "备注", 5: remark}.get(row)])
    book.save(town / "ballots.xlsx")
    run = tally("count", "ballots.xlsx", cwd=town)
    assert (run.status, code in run.err) == (int(code != ""), True), run.err


def test_rulings_count_whatever_their_sheet_is_called(tmp_path: Path) -> None:
    assert "T397" in counted(tmp_path / "town", another_sheet("监票人裁定表", *RULING)).err


def test_a_row_of_a_long_list_is_no_abstention_when_it_is_gone(tmp_path: Path) -> None:
    """And 作废 speaks of the ballot, beside whichever of its rows it stands."""
    town = tmp_path / "town"
    shutil.copytree(SAMPLE, town, ignore=shutil.ignore_patterns("out"))
    rows: list[list[object]] = [["票号", "选票类别", "候选人", "符号", "备注"]]
    for sheet in load_workbook(town / "ballots.xlsx"):
        head, *ballots = sheet.iter_rows(values_only=True)
        people = [
            at for at, name in enumerate(head) if name and 1 < len(str(name)) < 4 and name not in ("票号", "备注")
        ]
        rows += [[line[0], sheet.title, head[at], line[at], None] for line in ballots for at in people]

    def count(lines: list[list[object]]) -> Run:
        book = Workbook()
        for line in lines:
            book.worksheets[0].append(line)
        book.save(town / "ballots.xlsx")
        return tally("count", "ballots.xlsx", cwd=town)

    assert count(rows).status == 0
    assert "T364" in count([*rows[:14], *rows[15:]]).err
    assert "T340" in count([*rows[:14], [*rows[14][:4], "作废"], *rows[15:]]).err


def test_a_file_made_from_another_teams_is_asked_about(tmp_path: Path) -> None:
    """Too few of the other team's ballots may be left in it to be told from chance."""
    town = tmp_path / "town"
    counted(town, lambda sheet, headings: sheet.insert_rows(1) or setattr(sheet["A1"], "value", "第一组选票录入表"))
    shutil.move(town / "ballots.xlsx", town / "四组.xlsx")
    assert "T514" in tally("count", "四组.xlsx", cwd=town).err
    shutil.move(town / "四组.xlsx", town / "一组.xlsx")
    assert "T514" not in tally("count", "一组.xlsx", cwd=town).err
