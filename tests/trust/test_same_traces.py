"""No layout is silent of what another one warns of."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import pytest

from cli.test_both_on_one_sheet import votes
from running import Run, tally
from tally import load
from tally.ballots.ballot_file import read_ballot_file
from tally.domain.election import Election
from tally.domain.problem import Severity
from tally.sheets.paths import SheetPath
from trust.same_traces import LAYOUTS, PEOPLE, SOME, TABLES, VOTES, Rows, an_election, book_of, wrongly_read

pytestmark = pytest.mark.long


@pytest.fixture(scope="module")
def election(tmp_path_factory: pytest.TempPathFactory) -> Election:
    return an_election(tmp_path_factory.mktemp("traces"))


@pytest.mark.parametrize(
    "layout", [one if one == "both, offices" else pytest.param(one, marks=pytest.mark.long) for one in LAYOUTS]
)
def test_every_trace_is_said_and_no_honest_twin(layout: str, election: Election) -> None:
    assert wrongly_read(election, layout) == {}


def tried(folder: Path, rows: Rows, seats: str = "3") -> Run:
    book_of(rows).save(folder / "a.xlsx")
    return tally("count", "a.xlsx", "--seats", seats, "--present", 40, "--json", cwd=folder)


def with_column(rows: Rows, heading: str, few: object, others: object = "") -> Rows:
    return [[*row, few if at in SOME else others if at else heading] for at, row in enumerate(rows)]


@pytest.mark.parametrize(
    "rows",
    [
        [["序号", "党委委员赞成的候选人"], *TABLES["names"][1:]],
        with_column([row[1:] for row in TABLES["names"]], "张数", 1, 1),
        [["单位：样板镇", "计票人：江月明"], *TABLES["office, names"]],
        [["单位：", "样板镇"], *TABLES["form, ticks"]],
    ],
)
def test_a_trial_reads_what_a_folder_does(rows: Rows, tmp_path: Path) -> None:
    assert votes(tried(tmp_path, rows)) == [dict(zip(PEOPLE, VOTES, strict=True))]


def test_a_column_with_an_office_is_that_contests_wherever_it_stands(election: Election) -> None:
    rows = with_column(TABLES["both, offices"], "纪委委员-整票无效", "破损")
    rows = with_column(with_column(rows, "党委委员-另选他人", "钱夏至"), "党委委员-另选他人符号", "○")
    piles = {len(pile.marks): (sum(pile.void != 0), len(pile.write_ins)) for pile in read(election, rows).piles}
    assert piles == {3: (3, 0), 5: (0, 3)}


def read(election: Election, rows: Rows) -> Any:
    book_of(rows).save(path := election.folder / "ballots.xlsx")
    return read_ballot_file(election, SheetPath(path))


def said(election: Election, rows: Rows) -> list[str]:
    return [one.code for one in read(election, rows).problems if one.severity is not Severity.INFO]


def test_none_chosen_is_not_taken_for_none_abstained(election: Election) -> None:
    assert said(election, with_column(TABLES["signs"], "已选", 0)) == ["T857"]
    assert said(election, with_column(TABLES["signs"], "弃权数", 0)) == []


def test_a_sum_of_both_contests_is_neithers(election: Election) -> None:
    assert said(election, with_column(TABLES["both, offices"], "已选", 4, 5)) == []


def test_an_empty_cell_among_noughts_may_be_skipped(election: Election) -> None:
    rows = [[*row] for row in TABLES["office, ticks"]]
    rows[7][2] = ""
    assert [ballot for ballot, _ in read(election, rows).piles[0].skipped] == [6]


@pytest.mark.parametrize(("typed", "codes"), [('"1" = "×", "0" = "○"', ["T886"]), ('"1" = "○", "0" = "×"', [])])
def test_a_tick_that_the_settings_call_a_cross(typed: str, codes: list[str], tmp_path: Path) -> None:
    path = an_election(tmp_path).folder / "election.toml"
    text = re.sub(r"(?m)^\[input\].*$", "", path.read_text("utf-8"))
    path.write_text(f"{text}\n[input]\ntyped = {{ {typed} }}\n", "utf-8")
    assert said(load(path.parent), TABLES["form, ticks"]) == codes


def test_ticks_beside_each_name_are_no_tally_sheet(election: Election, tmp_path: Path) -> None:
    marks = ((row[0], *mark) for row in TABLES["signs"][1:] for mark in zip(PEOPLE, row[1:], strict=True))
    ticked = ([number, name, "√" * (sign == "○"), "√" * (sign == "×")] for number, name, sign in marks)
    rows = [["票号", "候选人", "赞成", "不赞成"], *ticked]
    assert said(election, rows) == [one["code"] for one in tried(tmp_path, rows).json["problems"]] == ["T331"]


def warned(run: Run) -> list[str]:
    return re.findall(r"^(?:注意|错误) (T\d+)", run.err, re.MULTILINE)


@pytest.mark.parametrize(
    ("rows", "code"),
    [
        *(([[label, 6, 5, 0, 6, 1], *TABLES["signs"]], "T857") for label in ("手工", "二组得票", "上页合计")),
        *(([*TABLES["signs"], [label, 6, 5, 0, 6, 1]], "T857") for label in ("手工", "上页合计")),
        ([["二组", 6, 5, 0, 6, 1], *TABLES["signs"]], "T879"),
        ([*TABLES["signs"], ["合计", *VOTES], ["核对", *"√√√×√"]], "T857"),
        ([["代表46人"], *TABLES["signs"]], "T857"),
        ([*TABLES["signs"], [], ["领票40张"]], "T343"),
        (with_column(TABLES["signs"], "组别", "争议票", "会场"), "T877"),
        (with_column(TABLES["signs"], "批次", "第二轮", "第一轮"), "T877"),
        (with_column(TABLES["form, names"], "代表团", "列席", "一团"), "T877"),
        (
            [
                [*row, f"甲{at}" + "（列席）" * (at == 3) if at else "提交者"]
                for at, row in enumerate(TABLES["form, names"])
            ],
            "T877",
        ),
        ([["未得票统计"], *([cell if cell != "×" else "" for cell in row] for row in TABLES["signs"])], "T878"),
    ],
)
def test_one_word_of_what_a_trial_has_not_followed(rows: Rows, code: str, tmp_path: Path) -> None:
    book_of(rows).save(tmp_path / "a.xlsx")
    run = tally("count", "a.xlsx", "--seats", 3, "--present", 40, cwd=tmp_path)
    assert warned(run) == [code]
    assert "不赞成的是" not in run.err


@pytest.mark.parametrize(
    ("name", "codes"),
    [("更正", ["T873"]), ("抽查表", ["T873"]), ("待定", ["T877"]), ("党委（无效）", ["T877"]), ("补录", [])],
)
def test_a_few_ballots_in_a_file_of_their_own(name: str, codes: list[str], tmp_path: Path) -> None:
    head, *rows = TABLES["signs"]
    book_of([head, *rows[:35]]).save(tmp_path / "录入.xlsx")
    book_of([head, *rows[35:]]).save(tmp_path / f"{name}.xlsx")
    assert warned(tally("count", "录入.xlsx", f"{name}.xlsx", "--seats", 3, cwd=tmp_path)) == codes
