"""Whatever else a ballot file holds is put before the counters, in any words; the table itself never is."""

from __future__ import annotations

import os
from pathlib import Path

import pytest
from openpyxl import load_workbook

from building import NAMES, TEN, a_whole_folder, a_workbook, ballot_rows
from running import tally
from tally.ballots.ballot_file import read_ballot_file
from tally.ballots.notes.beside_lists import beside_candidates
from tally.ballots.notes.unused import Unused
from tally.ballots.notes.unused_account import account
from tally.folder.election import read_election
from tally.sheets.paths import SheetPath

Rows = list[tuple[object, ...]]
ROWS = ballot_rows(TEN, ("票号", *NAMES))
MARKS = [(at, [*zip(NAMES, marks, strict=True)]) for at, marks in enumerate(["○○○×", "○×○○", "○○×○"], 1)]
LAYOUTS: dict[str, Rows] = {
    "matrix": ROWS,
    "transposed": [*zip(*ROWS, strict=True)],
    "long": [("票号", "候选人", "符号"), *((at, *pair) for at, pairs in MARKS for pair in pairs)],
    "names": [
        ("票号", "赞成的候选人"),
        *((at, "、".join(who for who, sign in pairs if sign == "○")) for at, pairs in MARKS),
    ],
    "tally": [
        ("领回10张，有效10张，无效0张",),
        ("候选人姓名", "赞成", "不赞成", "弃权"),
        *((who, 7, 3, 0) for who in NAMES),
    ],
}


def unused(folder: Path, sheets: dict[str, Rows], part: str = "") -> list[tuple[str | None, tuple[str, ...]]]:
    a_workbook(a_whole_folder(folder) / "ballots.xlsx", sheets)
    read = read_ballot_file(read_election(folder / "election.toml"), SheetPath.parse(f"{folder}/ballots.xlsx{part}"))
    assert read.piles, read.problems
    return [(one.heading, one.texts) for one in read.unused]


def with_column(heading: str, cells: list[str]) -> dict[str, Rows]:
    return {"党委委员": [(*row, cell) for row, cell in zip(ROWS, (heading, *cells), strict=True)]}


@pytest.mark.parametrize("layout", LAYOUTS)
def test_the_lines_round_a_table_and_nothing_of_it(layout: str, tmp_path: Path) -> None:
    rows = [("下午的票",), *LAYOUTS[layout], (), ("注：按三分之二",)]
    assert unused(tmp_path, {"党委委员": rows}) == [(None, ("“下午的票”", "“注：按三分之二”"))]


def test_a_range_is_looked_at_where_it_stands(tmp_path: Path) -> None:
    rows = [(), (), *((None, None, *row) for row in with_column("批次", ["甲"] * 10)["党委委员"])]
    assert unused(tmp_path, {"党委委员": rows}, "#党委委员!C3:H13") == [("批次", ("“甲”×10",))]


@pytest.mark.parametrize("heading", ["批次", "备注"])
def test_a_column_shows_its_rarest_text_first(heading: str, tmp_path: Path) -> None:
    assert unused(tmp_path, with_column(heading, ["上午"] * 8 + ["下午"] * 2)) == [(heading, ("“下午”×2", "“上午”×8"))]


def test_brackets_behind_a_name_written_in(tmp_path: Path) -> None:
    rows = ballot_rows([(*"○○××", name, "○") for name in ("钱夏至", "钱夏至（小）")])
    assert unused(tmp_path, {"党委委员": rows}) == [("另选他人1", ("“钱夏至（小）”×1",))]


def test_what_tells_each_elector_apart_is_not_shown(tmp_path: Path) -> None:
    assert unused(tmp_path, with_column("时间", [f"9:1{at}" for at in range(10)])) == [("时间", ())]


def test_another_sheet_shows_its_odd_rows_first(tmp_path: Path) -> None:
    sheets = {"党委委员": ROWS, "Sheet2": [(1, "好"), (2, "好"), (3, "孬")], "Sheet3": []}
    assert unused(tmp_path, sheets) == [(None, ("“3 孬”", "“1 好”", "“2 好”"))]


def test_titles_and_signatures_crowd_out_no_note() -> None:
    teams = [
        Unused(f"{at}.xlsx", (f"“录入表（第{at}组）”", "“计票人：罗白云”", *["“没盖章”"] * (at == 20)), 3)
        for at in range(30)
    ]
    assert str([*account(teams)][1]).startswith("  20.xlsx：“没盖章”")


@pytest.mark.parametrize("last", ["柳溪镇纪委委员", "柳溪镇党委委员预选", "青溪镇党委委员", "废"])
def test_titles_and_signatures_of_many_sheets_take_one_line(last: str) -> None:
    titles = (f"{title}选票录入表（第{at}组）" for at, title in enumerate((*["柳溪镇党委委员"] * 7, last)))
    teams = [Unused(f"{at}.xlsx", (f"“{title}”", "“计票人：罗白云”"), 2) for at, title in enumerate(titles)]
    assert (len([*account(teams)]) == 1) == (last == "柳溪镇纪委委员")
    assert len([*account(teams, whole=True)]) == 9


def test_a_long_line_keeps_its_end_and_no_telephone(tmp_path: Path) -> None:
    ((_, (line,)),) = unused(tmp_path, {"党委委员": ROWS, "记": [(13800000000, "经" * 200, "五张无章")]})
    assert (line[:4], line[-5:]) == ("“***", "五张无章”")


def test_a_note_just_above_the_headings(tmp_path: Path) -> None:
    assert unused(tmp_path, {"党委委员": [("党委委员", None, "下午的票"), *ROWS]}) == [(None, ("“下午的票”",))]


@pytest.mark.long
def test_of_the_entry_workbook_only_what_people_have_added(tmp_path: Path) -> None:
    (path := a_whole_folder(tmp_path) / "ballots.xlsx").unlink()
    tally("template", cwd=tmp_path)
    book = load_workbook(path)
    book["封面"]["A30"] = "下午的票"
    for column, text in enumerate((1, *"○○○×"), 2):
        book["党委委员"].cell(2, column, text)
    book["党委委员"]["A20"] = "注：甲一+5"
    book.save(path)
    read = read_ballot_file(read_election(tmp_path / "election.toml"), SheetPath(path))
    assert [one.texts for one in read.unused] == [("“注：甲一+5”",), ("“下午的票”",)]


def test_the_account_is_short_and_says_what_it_leaves_out() -> None:
    many = [Unused(f"{at}.xlsx", tuple(f"{at}-{nth}" for nth in range(9)), 9) for at in range(30)]
    lines = [*map(str, account([*many, *many]))]
    assert (len(lines), "共9处" in lines[1], "另有18处" in lines[-1]) == (14, True, True)
    assert str([*account(many, whole=True)][-1]).endswith("29-8")


@pytest.mark.long
@pytest.mark.parametrize(
    "line",
    [
        "count b.xlsx",
        "count b.xlsx --seats 3",
        "count b.xlsx --partial --place 东厅",
        "reconcile ballots.xlsx b.xlsx",
        "convert b.xlsx c.csv",
    ],
)
def test_every_way_in_shows_it(line: str, tmp_path: Path) -> None:
    a_workbook(a_whole_folder(tmp_path) / "b.xlsx", {"党委委员": ROWS, "Sheet2": [(5, "甲", "×")]})
    if "--seats" in line:
        (tmp_path / "election.toml").unlink()
    assert "b.xlsx › Sheet2：“5 甲 ×”" in tally(*line.split(), cwd=tmp_path).account


@pytest.mark.long
@pytest.mark.parametrize("note", ["注：委员名额2名", "注：前2名当选"])
def test_other_seats_below_the_ballots_are_warned_of_too(note: str, tmp_path: Path) -> None:
    a_workbook(a_whole_folder(tmp_path) / "ballots.xlsx", {"党委委员": [*ROWS, (), (note,), ("柳溪镇党委（盖章）",)]})
    run = tally("count", "ballots.xlsx", cwd=tmp_path)
    assert (run.status, "T878" in run.err) == (0, True)


@pytest.mark.long
def test_the_source_of_a_folder_saved_under_any_name(tmp_path: Path) -> None:
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": ROWS})
    tally("init", "镇", "--from", "ballots.xlsx", "--seats", "3", "--present", "10", cwd=tmp_path)
    a_workbook(later := tmp_path / "给书记.xlsx", {"党委委员": ballot_rows(["×○○○"] * 10, ("票号", *NAMES))})
    os.utime(later, (later.stat().st_mtime + 60,) * 2)
    assert "T873  ../给书记.xlsx" in tally("count", "镇/ballots.xlsx", cwd=tmp_path).err


@pytest.mark.long
def test_a_season_says_in_which_folder(tmp_path: Path) -> None:
    a_workbook(a_whole_folder(tmp_path / "东镇") / "ballots.xlsx", {"党委委员": ROWS, "Sheet2": [(5, "甲", "×")]})
    assert "东镇/ballots.xlsx › Sheet2：“5 甲 ×”" in tally("count", "--all", ".", cwd=tmp_path).account


def test_a_note_below_the_candidates_and_not_their_title(tmp_path: Path) -> None:
    rows = [("候选人名单",), ("序号", "姓名"), *enumerate(NAMES, 1), ("注：3号不参加",)]
    a_workbook(a_whole_folder(tmp_path) / "candidates.xlsx", {"党委委员": rows})
    assert [one.texts for one in beside_candidates(read_election(tmp_path / "election.toml"))] == [("“注：3号不参加”",)]
