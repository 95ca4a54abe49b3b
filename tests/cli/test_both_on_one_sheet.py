"""Both committees on one sheet: the same figures with a folder and without, or one message on how to part them."""

from __future__ import annotations

import re
from collections.abc import Callable
from pathlib import Path

import pytest
from openpyxl import load_workbook

from building import a_workbook, ballot_rows
from running import Run, tally

pytestmark = pytest.mark.long

Rows = list[list[str]]
PEOPLE = {"党委": ("孙惊蛰", "周谷雨", "马立春", "王小满"), "纪委": ("赵立夏", "丁芒种", "王小满")}
BALLOTS = {
    "党委": ("○○○×", "○○×○", "○○○×", "○×○○", "○○○×", "×○○○", "○○○×"),
    "纪委": ("○×○", "○○×", "○○×", "○○×", "×○○", "○○×", "○×○"),
}
VOTES = [{"孙惊蛰": 6, "周谷雨": 6, "马立春": 6, "王小满": 3}, {"赵立夏": 6, "丁芒种": 5, "王小满": 3}]


def marks(body: str) -> Rows:
    return [["票号", *PEOPLE[body]], *([str(at), *signs] for at, signs in enumerate(BALLOTS[body], 1))]


def names(body: str, heading: str = "赞成的候选人") -> Rows:
    chosen = (zip(PEOPLE[body], signs, strict=True) for signs in BALLOTS[body])
    cells = ("、".join(who for who, sign in ballot if sign == "○") for ballot in chosen)
    return [["票号", heading], *([str(at), cell] for at, cell in enumerate(cells, 1))]


def asked(body: str, question: str = "{}委员-") -> Rows:
    return [["票号", *(question.format(body) + name for name in PEOPLE[body])], *marks(body)[1:]]


def lines(body: str) -> Rows:
    return [[body, row[0], *mark] for row in marks(body)[1:] for mark in zip(PEOPLE[body], row[1:], strict=True)]


def beside(left: Rows, right: Rows, first: int = 0) -> Rows:
    return [[*one, *other[first:]] for one, other in zip(left, right, strict=True)]


TWO_LISTS = beside(names("党委", "赞成的党委委员"), names("纪委", "赞成的纪委委员"), 1)
READ = {
    "titles": [["一、党委委员选票（应选3名）"], *marks("党委"), [], ["二、纪委委员选票（应选2名）"], *marks("纪委")],
    "long titles": [["样板镇党委选举计票表"], *marks("党委"), [], ["样板镇纪委选举计票表"], *marks("纪委")],
    "names, stacked": [["党委委员"], *names("党委"), [], ["纪委委员"], *names("纪委")],
    "two lists": TWO_LISTS,
    "two lists and a title": [["计票表"], *TWO_LISTS],
    "lists under offices": [["", "党委委员", "纪委委员"], *beside(names("党委"), names("纪委"), 1)],
    "own numbers": beside(marks("党委"), marks("纪委")),
    "own titles": [["党委委员选票", "", "", "", "", "纪委委员选票"], *beside(marks("党委"), marks("纪委"))],
    "office and name": beside(asked("党委"), asked("纪委"), 1),
    "turned": [row for body in PEOPLE for row in ([f"{body}委员"], *map(list, zip(*marks(body), strict=True)))],
    "a row for each mark": [["类别", "票号", "姓名", "符号"], *lines("党委"), *lines("纪委")],
}
REFUSED = {
    "T895": [["票种", *names("党委")[0]], *([body, *row] for body in PEOPLE for row in names(body)[1:])],
    "T858": [*marks("党委"), [], ["另一种"], *marks("纪委")],
}


def a_town(folder: Path) -> Path:
    a_workbook(folder / "a.xlsx", {f"{body}委员": marks(body) for body in PEOPLE})
    assert tally("init", "样板镇", "--from", "a.xlsx", "--seats", "3,2", "--present", 7, cwd=folder).status == 0
    return folder / "样板镇"


def counted(folder: Path, rows: Rows, way: str) -> Run:
    """Count as a trial, in a folder that has its lists, or in one that was made from the sheet."""
    folder = a_town(folder) if way == "listed" else folder
    a_workbook(folder / "ballots.xlsx", {"Sheet1": rows})
    if way == "made":
        tally("init", "样板镇", "--from", "ballots.xlsx", "--seats", "3,2", "--present", 7, cwd=folder)
        folder /= "样板镇"
    return tally("count", "ballots.xlsx", "--json", *(("--seats", "3,2") if way == "trial" else ()), cwd=folder)


def votes(run: Run) -> list[dict[str, int]]:
    assert run.status == 0, run.err
    return [{who["name"]: who["approve"] for who in one["candidates"]} for one in run.json["contests"]]


@pytest.mark.parametrize("way", ["trial", *(pytest.param(way, marks=pytest.mark.long) for way in ("listed", "made"))])
@pytest.mark.parametrize("shape", READ)
def test_they_are_read(shape: str, way: str, tmp_path: Path) -> None:
    assert votes(counted(tmp_path, READ[shape], way)) == VOTES


@pytest.mark.parametrize("way", ["trial", "listed"])
@pytest.mark.parametrize("code", REFUSED)
def test_they_are_to_be_parted(code: str, way: str, tmp_path: Path) -> None:
    run = counted(tmp_path, REFUSED[code], way)
    assert (run.status, re.findall(r" (T\d{3}) ", run.err)) == (1, [code]), run.err


def with_column(rows: Rows, *cells: str) -> Rows:
    return [[*row, cell] for row, cell in zip(rows, [*cells, *[""] * len(rows)], strict=False)]


@pytest.mark.long
@pytest.mark.parametrize("way", ["trial", "listed"])
@pytest.mark.parametrize("table", [asked, lambda body: names(body, f"{body}委员赞成的候选人")])
@pytest.mark.parametrize(
    ("first", "last"), [("整票无效", ("整票无效", "破损")), ("备注", ("整票无效", "破损")), ("张数", ("张数", "2"))]
)
def test_one_committees_column_is_not_the_others_too(
    way: str, table: Callable[[str], Rows], first: str, last: tuple[str, str], tmp_path: Path
) -> None:
    run = counted(tmp_path, beside(with_column(table("党委"), first), with_column(table("纪委"), *last), 1), way)
    assert (run.status, re.findall(r" (T\d{3}) ", run.err)) == (1, ["T331"]), run.err


def test_a_void_column_that_names_the_other_committee(tmp_path: Path) -> None:
    rows = beside(with_column(marks("党委"), "整票无效（纪委）", "破损"), marks("纪委"), 1)
    assert "分不清" in counted(tmp_path, [["", "党委委员", "", "", "", "", "纪委委员"], *rows], "listed").err


def test_a_title_in_the_corner_does_not_claim_the_only_void_column(tmp_path: Path) -> None:
    front = with_column([row[:1] for row in marks("党委")], "整票无效", "破损")
    rows = beside(beside(front, marks("党委"), 1), marks("纪委"), 1)
    assert "分不清" in counted(tmp_path, [["党委委员", "", "", "", "", "", "纪委委员"], *rows], "listed").err


def test_the_same_question_on_both_sheets(tmp_path: Path) -> None:
    book = a_workbook(tmp_path / "a.xlsx", {f"{body}委员": asked(body, "请选择：") for body in PEOPLE})
    assert votes(tally("count", book, "--seats", "3,2", "--json")) == VOTES


@pytest.mark.parametrize("way", ["trial", "listed"])
def test_a_tally_sheet_in_sections(way: str, tmp_path: Path) -> None:
    rows = [["领回选票", "7", "有效", "7", "无效 0"], ["姓名", "赞成", "不赞成", "弃权"]]
    for body, figures in zip(PEOPLE, VOTES, strict=True):
        rows += [[f"{body}委员"], *([name, str(got), str(7 - got), "0"] for name, got in figures.items())]
    assert re.findall(r" (T\d{3}) ", counted(tmp_path, rows, way).err) == ["T895"]


@pytest.mark.parametrize("way", ["trial", "listed"])
def test_fewer_ballots_of_one_committee_cost_the_other_no_row(way: str, tmp_path: Path) -> None:
    rows = beside(marks("党委"), [*marks("纪委")[:-1], []], 1)
    said = counted(tmp_path, [["", "党委委员", "", "", "", "纪委委员"], *rows], way).err
    assert ("纪委委员：末尾" in said, "删去这一行" in said) == (True, False), said


@pytest.mark.parametrize(("heading", "step"), [("票号", 1), ("票号", -1), ("序号", -1), ("纪委票号", -1)])
def test_a_second_numbering_is_not_passed_over(heading: str, step: int, tmp_path: Path) -> None:
    first, (head, *ballots) = (names(body, f"{body}委员赞成的候选人") for body in PEOPLE)
    run = counted(tmp_path, beside(first, [[heading, head[1]], *ballots[::step]]), "trial")
    assert (run.status, "T331" in run.codes) == ((0, False) if step == 1 else (1, True))


def test_the_typists_signs_hold_under_headings_with_the_office(tmp_path: Path) -> None:
    rows = [[cell.translate(str.maketrans("○×", "01")) for cell in row] for row in READ["office and name"]]
    a_workbook((town := a_town(tmp_path)) / "ballots.xlsx", {"Sheet1": rows})
    with (town / "election.toml").open("a", encoding="utf-8") as settings:
        settings.write('\n[input]\ntyped = { "0" = "○", "1" = "×" }\n')
    assert votes(tally("count", "ballots.xlsx", "--json", cwd=town)) == VOTES


@pytest.mark.parametrize(("top", "merged", "status"), [("整票无效", ["F1:H1", "I1:I2"], 1), ("", ["F1:I1"], 0)])
def test_only_its_office_over_it_makes_the_last_column_a_committees(
    top: str, merged: list[str], status: int, tmp_path: Path
) -> None:
    rows = with_column(beside(marks("党委"), marks("纪委"), 1), "整票无效", "破损")
    book = load_workbook(
        path := a_workbook(
            tmp_path / "a.xlsx", {"Sheet1": [["", "党委委员", "", "", "", "纪委委员", "", "", top], *rows]}
        )
    )
    for area in ("B1:E1", *merged):
        book.worksheets[0].merge_cells(area)
    book.save(path)
    run = tally("count", path, "--seats", "3,2")
    assert (run.status, "分不清" in run.err) == (status, bool(status))


@pytest.mark.parametrize("way", ["trial", "listed"])
def test_names_written_in_behind_the_second_number_are_not_the_firsts(way: str, tmp_path: Path) -> None:
    def table(body: str, *written: str) -> Rows:
        front = with_column([row[:1] for row in marks(body)], "另选1", *written)
        return beside(with_column(front, "符号1", *"○" * len(written)), marks(body), 1)

    run = counted(tmp_path, beside(table("党委"), table("纪委", "钱夏至")), way)
    assert (run.status, "分不清" in run.err) == (1, True), run.err


def test_one_typists_signs_on_both_sheets_are_one_message(tmp_path: Path) -> None:
    signs = str.maketrans("○×", "10")
    sheets = {f"{body}委员": [[cell.translate(signs) for cell in row] for row in marks(body)] for body in PEOPLE}
    sheets["党委委员"][1][1] = ""
    said = tally("count", a_workbook(tmp_path / "a.xlsx", sheets), "--seats", "3,2").err
    assert (said.count("T339"), "0 代替的是什么" in said) == (1, True)


def test_sheets_called_after_each_other_keep_their_headings(tmp_path: Path) -> None:
    a_workbook((town := a_town(tmp_path)) / "ballots.xlsx", {"党委委员": marks("纪委"), "纪委委员": marks("党委")})
    said = tally("count", "ballots.xlsx", cwd=town).err
    assert (re.findall(r" (T\d{3}) ", said), "改工作表的名称" in said) == (["T330"], True), said


def test_seats_in_the_other_order_than_the_sheets(tmp_path: Path) -> None:
    book = a_workbook(tmp_path / "a.xlsx", {"纪委委员": marks("纪委"), "党委委员": marks("党委")})
    run = tally("count", book, "--seats", "4,3")
    assert (run.status, "--seats 3,4" in run.err) == (1, True)


def test_a_bare_name_does_not_make_one_of_two_namesakes(tmp_path: Path) -> None:
    rows = [[at, cell.replace("孙惊蛰", "张伟（大）").replace("王小满", "张伟（小）")] for at, cell in names("党委")]
    rows[1][1] = rows[1][1].replace("（大）", "")
    run = tally("count", a_workbook(tmp_path / "a.xlsx", {"党委委员": rows}), "--seats", 3)
    assert (run.status, "B2\n    “张伟”分不清是哪一位：张伟（大）、张伟（小）" in run.err) == (1, True)


def test_a_rare_name_that_nobody_crossed_out(tmp_path: Path) -> None:
    rows = [["票号", "仉一", "周谷雨", "马立春"], ["1", "", "", "×"], ["2", "", "×", ""], ["3", "", "", "×"]]
    line = ("count", a_workbook(tmp_path / "a.xlsx", {"党委委员": rows}), "--seats", 2, "--legend", "L3", "--json")
    assert "在第一张票的这一格照票面写“赞成”" in tally(*line).err
    rows[1][1] = "赞成"
    a_workbook(tmp_path / "a.xlsx", {"党委委员": rows})
    assert votes(tally(*line)) == [{"仉一": 3, "周谷雨": 2, "马立春": 1}]


@pytest.mark.parametrize(
    ("last", "first", "legend", "word", "got"),
    [
        ("陈大雪", "○×○", "L1", "弃权", 0),
        ("陈大雪", "___", "L3", "弃权", 7),
        ("仉一", "○×○", "L1", "赞成", 1),
    ],
)
def test_the_only_word_under_the_last_name_heads_no_sum(
    last: str, first: str, legend: str, word: str, got: int, tmp_path: Path
) -> None:
    others = "××_" if legend == "L3" else "○○×"
    rows = ballot_rows([f"{first}_", *[f"{others}_"] * 7], ("票号", "王小满", "周谷雨", "马立春", last))
    rows[1] = [*rows[1][:-1], word]
    run = tally(
        "count", a_workbook(tmp_path / "a.xlsx", {"党委委员": rows}), "--seats", 3, "--legend", legend, "--json"
    )
    assert {who["name"]: who["approve"] for who in run.json["contests"][0]["candidates"]}[last] == got, run.err
