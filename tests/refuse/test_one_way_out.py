"""Sheets that are refused with one message, whose advice leads to the right figures."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from building import a_folder, a_workbook
from cli.test_both_on_one_sheet import (
    BALLOTS,
    PEOPLE,
    VOTES,
    Rows,
    a_town,
    beside,
    counted,
    marks,
    names,
    votes,
    with_column,
)
from running import Run, tally

pytestmark = pytest.mark.long
both_ways = pytest.mark.parametrize("way", ["trial", "listed"])
LISTS = beside(*(names(body, f"{body}委员赞成的候选人") for body in PEOPLE), 1)


def said(run: Run) -> list[str]:
    return re.findall(r" (T\d{3}) ", run.err)


def one_a_cell(body: str, *, headed: bool) -> Rows:
    rows = [[number, *cell.split("、")] for number, cell in names(body)[1:]]
    heading = f"{body}委员赞成的候选人"
    return [["票号", heading, *[heading if headed else ""] * (len(rows[0]) - 2)], *rows]


@both_ways
@pytest.mark.parametrize("headed", [False, True])
def test_names_that_go_on_beside_their_heading(way: str, headed: bool, tmp_path: Path) -> None:
    run = counted(tmp_path, beside(*(one_a_cell(body, headed=headed) for body in PEOPLE), 1), way)
    assert votes(run) == VOTES if headed else (run.status, said(run)) == (1, ["T334"]), run.err


@both_ways
@pytest.mark.parametrize("heading", ["废票", "是否无效"])
def test_void_ballots_ticked_beside_lists(way: str, heading: str, tmp_path: Path) -> None:
    run = counted(tmp_path, with_column(LISTS, heading, "√"), way)
    assert (run.status, said(run), "整票无效" in run.err) == (1, ["T331"], True), run.err


@pytest.mark.parametrize(
    ("number", "noted", "typed"), [("票号", "提交时间", True), ("序号", "来源", True), ("序号", "提交时间", False)]
)
def test_an_empty_answer_is_said_where_papers_were_typed(number: str, noted: str, typed: bool, tmp_path: Path) -> None:
    rows = with_column(LISTS, noted, *["10:00"] * 7)
    rows[0][0], rows[3][2] = number, ""
    assert bool(re.search("纪委委员：有1行.*票号3", counted(tmp_path, rows, "listed").err)) == typed


@both_ways
def test_heaps_of_one_committee(way: str, tmp_path: Path) -> None:
    heaps = [["张数", *PEOPLE["纪委"]], *marks("纪委")[1:]]
    run = counted(tmp_path, [["党委委员", "", "", "", "", "纪委委员"], *beside(marks("党委"), heaps)], way)
    assert (run.status, said(run)) == (1, ["T331"]), run.err


def test_heaps_typed_over_the_hints(tmp_path: Path) -> None:
    book = a_workbook(tmp_path / "a.xlsx", {"党委委员": with_column(marks("党委"), "提示", "6")})
    run = tally("count", book, "--seats", 3)
    assert (run.status, "表头改为“张数”" in run.err) == (1, True), run.err


@both_ways
def test_ballots_that_go_on_to_the_right(way: str, tmp_path: Path) -> None:
    both = beside(marks("党委"), marks("纪委"))
    run = counted(tmp_path, beside(both[:4], [both[0], *both[4:7]]), way)
    assert (said(run), "左右并排" in run.err, "只留一列" in run.err) == (["T332"], True, False), run.err


@both_ways
def test_the_rest_of_two_committees(way: str, tmp_path: Path) -> None:
    rows = [*beside(marks("党委"), marks("纪委")), ["其余全部赞成", "3", "", "", "", "其余全部赞成", "5"]]
    assert said(counted(tmp_path, rows, way)) == ["T895"]


def figures(team: str, ballots: slice) -> Rows:
    def of(body: str) -> Rows:
        rows = marks(body)[1:][ballots]
        columns = zip(PEOPLE[body], [*zip(*rows, strict=True)][1:], strict=True)
        lines = [
            [f"{body}委员"],
            ["收回", len(rows)],
            ["有效", len(rows)],
            ["无效", 0],
            ["姓名", "赞成", "不赞成", "弃权"],
        ]
        lines += ([name, signs.count("○"), signs.count("×"), 0] for name, signs in columns)
        return [[*map(str, line), *[""] * (5 - len(line))] for line in [*lines, []][:9]]

    return [[team], *beside(of("党委"), of("纪委")), []]


@both_ways
@pytest.mark.parametrize("second", ["第二组", "第一组"])
def test_each_team_with_both_committees(way: str, second: str, tmp_path: Path) -> None:
    run = counted(tmp_path, [*figures("第一组", slice(4)), *figures(second, slice(4, 7))], way)
    assert votes(run) == VOTES if second == "第二组" else said(run) == ["T322"]


@pytest.mark.parametrize(("typed", "messages"), [((5, 5), 1), ((5, 6), 2)])
def test_a_forgotten_pile_is_one_cause(typed: tuple[int, int], messages: int, tmp_path: Path) -> None:
    town = a_town(tmp_path)
    sheets = {f"{body}委员": marks(body)[: rows + 1] for body, rows in zip(PEOPLE, typed, strict=True)}
    run = tally("count", a_workbook(town / "ballots.xlsx", sheets))
    assert said(run) == ["T507"] * messages
    assert re.findall(r"--collected (\w+)=", run.err) == ["committee", "discipline"]


def test_too_many_ballots_in_a_trial_are_told_by_sheet(tmp_path: Path) -> None:
    a_workbook(tmp_path / "a.xlsx", {"党委委员": marks("党委"), "总表": marks("党委")[:4]})
    run = tally("count", "a.xlsx", "--seats", 3, "--present", 7, cwd=tmp_path)
    assert "a.xlsx › 党委委员 7张、a.xlsx › 总表 3张" in run.err


@pytest.mark.parametrize(
    ("lost", "last"), [(r"\[attendance]", ""), (r"\[method]", ""), ("date =", "date = 2026-12-19")]
)
def test_a_misplaced_setting_is_not_missing_too(lost: str, last: str, tmp_path: Path) -> None:
    file = a_town(tmp_path) / "election.toml"
    file.write_text(re.sub(f"(?m)^{lost}.*", "", file.read_text("utf-8")) + last, "utf-8")
    assert said(tally("count", "../a.xlsx", cwd=file.parent)) == ["T103"]


def test_tables_below_one_another_without_titles(tmp_path: Path) -> None:
    assert said(counted(tmp_path, [*marks("纪委"), [], *marks("党委")], "listed")) == ["T895"]


@both_ways
def test_a_void_column_under_the_next_title(way: str, tmp_path: Path) -> None:
    rows = beside(with_column(marks("党委"), "整票无效", "破损"), marks("纪委"), 1)
    assert said(counted(tmp_path, [["", "党委委员候选人", "", "", "", "纪委委员候选人"], *rows], way)) == ["T331"]


def test_void_ballots_above_the_numbers_of_a_turned_table(tmp_path: Path) -> None:
    rows = [["计票表", "整票无效", "", "破损"], *(["", *line] for line in zip(*marks("党委"), strict=True))]
    book = a_workbook(tmp_path / "a.xlsx", {"党委委员": rows})
    assert said(tally("count", book, "--seats", 3)) == ["T331"]


def test_a_reason_that_names_a_committee_is_not_just_shortened(tmp_path: Path) -> None:
    rows = beside(with_column(marks("党委"), "整票无效"), with_column(marks("纪委"), "整票无效", "党委票破损"), 1)
    assert "这一列只管一种选票" in counted(tmp_path, rows, "listed").err


@pytest.mark.parametrize(("ticked", "asked"), [((2, 9), True), ((2, 3, 4, 5), True), ((2, 3, 4, 5, 6), False)])
def test_typed_makes_no_vote_of_an_electors_tick_unsaid(ticked: tuple[int, ...], asked: bool, tmp_path: Path) -> None:
    folder = a_folder(tmp_path, present=12)
    with (folder / "election.toml").open("a", encoding="utf-8") as file:
        file.write('\n[input]\ntyped = { "√" = "○" }\n')
    rows = [[at, *("√√√×" if at in ticked else "○○×○")] for at in range(1, 13)]
    book = a_workbook(folder / "ballots.xlsx", {"党委委员": [["票号", "甲一", "乙二", "丙三", "丁四"], *rows]})
    run = tally("count", book)
    assert (run.status != 1, "前后的票录的是 ○，3行" in run.err) == (True, asked), run.err


def test_offices_over_a_second_row_of_headings(tmp_path: Path) -> None:
    run = counted(tmp_path, [["票号", "党委委员", "纪委委员"], ["", "赞成", "赞成"], *LISTS[1:]], "listed")
    assert (said(run), "“党委委员赞成的候选人”" in run.err, "删去第2行" in run.err) == (["T686"], True, True)


def test_an_unnumbered_row_that_holds_the_other_ballot(tmp_path: Path) -> None:
    rows = [row[1:] for row in beside(marks("党委"), marks("纪委"), 1)]
    rows[3][:4] = [""] * 4
    run = counted(tmp_path, rows, "listed")
    assert (said(run), "另一种也空着的行才可以删去" in run.err) == (["T336"], True)


def test_circles_where_ticks_approve_are_one_question(tmp_path: Path) -> None:
    rows = [[at, *BALLOTS["党委"][at * at % 11 % 7]] for at in range(1, 41)]
    book = a_workbook(tmp_path / "a.xlsx", {"党委委员": [marks("党委")[0], *rows]})
    found = said(tally("count", book, "--seats", 3, "--legend", "L2"))
    assert {*found} & {"T510", "T856", "T888"} == {"T510"}


@both_ways
@pytest.mark.parametrize("number", ["票号", "序号"])
@pytest.mark.parametrize("twice", [False, True])
def test_numbers_headed_in_the_row_of_the_titles(way: str, number: str, twice: bool, tmp_path: Path) -> None:
    rows = [[number, "党委委员候选人", "", "", "", "纪委委员候选人"], *beside(marks("党委"), marks("纪委"), 1)]
    rows[1][0], rows[-1][0] = "", "6" if twice else "7"
    run = counted(tmp_path, rows, way)
    assert said(run) == ["T344"] if twice else votes(run) == VOTES, run.err
