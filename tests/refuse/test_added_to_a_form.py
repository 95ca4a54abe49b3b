"""What a clerk adds to a form's export is no ballot unless it is one; right totals are never doubted."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import a_workbook
from cli.test_both_on_one_sheet import votes
from running import tally
from trust.same_traces import OTHERS, PEOPLE, SECOND, TABLES, VOTES, Rows, table
from trust.test_same_traces import warned, with_column

pytestmark = pytest.mark.long

HEAD, *ANSWERS = ([*row[1:], f"甲{at}" if at else "提交者"] for at, row in enumerate(TABLES["form, names"]))
ON_PAPER = "、".join(PEOPLE[:3])


def said(folder: Path, rows: Rows, *options: str, **others: Rows) -> list[str]:
    a_workbook(folder / "a.xlsx", {"Sheet1": rows, **others})
    run = tally("count", "a.xlsx", "--present", 42, *(options or ("--seats", "3")), cwd=folder)
    return [code for code in warned(run) if code != "T872"]  # fewer ballots than people


@pytest.mark.parametrize(
    ("added", "codes"),
    [
        ([["纸质", ON_PAPER]], []),
        ([[], ["", ON_PAPER]], ["T336"]),
        ([["10:41", ON_PAPER, "乙 误填"]], ["T886"]),
        ([["纸质票"], ["", ON_PAPER]], ["T343"]),
        ([[ON_PAPER, "", "乙"]], ["T885"]),
        ([["", PEOPLE[0], "8票"]], ["T885"]),
        ([["", f"{PEOPLE[0]}（8）"]], ["T367"]),
    ],
)
def test_rows_below_the_answers(added: Rows, codes: list[str], tmp_path: Path) -> None:
    assert said(tmp_path, [HEAD, *ANSWERS, *added]) == codes


def test_a_title_does_not_hide_a_sender_who_came_twice(tmp_path: Path) -> None:
    assert said(tmp_path, [["党委委员选票"], HEAD, *ANSWERS, ["10:41", ON_PAPER, "甲3"]]) == ["T886"]


def test_ones_among_empty_cells_are_not_guessed_where_empty_approves(tmp_path: Path) -> None:
    rows = table(TABLES["office, signs"][0][1:], lambda signs: ("1" * (sign == "×") for sign in signs))
    assert said(tmp_path, rows, "--seats", "3", "--legend", "L3") == ["T339"]


def test_signs_under_no_office(tmp_path: Path) -> None:
    assert said(tmp_path, with_column(TABLES["office, signs"], "", "○")) == ["T331"]


def totals(rows: Rows, label: str, sign: str) -> list[object]:
    return [label, *(cells.count(sign) for cells in [*zip(*rows, strict=True)][1:])]


@pytest.mark.parametrize("above", [False, True])
def test_right_totals_where_somebody_stands_for_both(above: bool, tmp_path: Path) -> None:
    head, *rows = TABLES["both, offices"]
    head = [text.replace(OTHERS[1], PEOPLE[3]) for text in head]
    sums = [totals(rows, *answer) for answer in (("赞成合计", "○"), ("不赞成合计", "×"), ("弃权合计", ""))]
    assert said(tmp_path, [*sums, head, *rows] if above else [head, *rows, *sums], "--seats", "2,3") == []


def test_right_totals_of_two_pages(tmp_path: Path) -> None:
    head, *rows = TABLES["signs"]
    pages = [row for page in (rows[:20], rows[20:]) for row in (head, *page, totals(page, "小计", "○"))]
    assert said(tmp_path, [*pages, totals(rows, "总计", "○")]) == []


@pytest.mark.parametrize(("at", "codes"), [(8, []), (40, ["T886"])])
def test_an_answer_again_and_out_of_its_turn(at: int, codes: list[str], tmp_path: Path) -> None:
    rows = [[f"2027-01-01 09:{row[0]}", row[1]] for row in ANSWERS]
    assert said(tmp_path, [HEAD[:2], *rows[:at], rows[7], *rows[at:]]) == codes


@pytest.mark.parametrize(("more", "codes"), [(0, []), (9, ["T857"])])
def test_the_teams_totals_on_a_tab_of_their_own(more: int, codes: list[str], tmp_path: Path) -> None:
    head, *rows = TABLES["office, signs"]
    teams = [totals(rows[:20], "一组", "○"), totals(rows[20:] + rows[:1] * more, "二组", "○")]
    summary = [["组别", *head[1:]], *teams, totals(rows + rows[:1] * more, "合计", "○")]
    assert said(tmp_path, [head, *rows], 汇总=summary) == codes


def test_a_hand_count_under_the_same_headings(tmp_path: Path) -> None:
    rows = TABLES["office, signs"]
    by_hand: Rows = [["姓名", "得票"], *map(list, zip(rows[0][1:], VOTES[::-1], strict=True))]
    assert said(tmp_path, rows, 唱票=by_hand) == ["T857"]


def test_paper_ballots_of_both_committees_on_another_tab(tmp_path: Path) -> None:
    plain = TABLES["both"]
    a_workbook(tmp_path / "a.xlsx", {"Sheet1": TABLES["both, offices"][:37], "纸质": plain[:1] + plain[37:]})
    theirs = (signs.count("○") for signs in zip(*SECOND, strict=True))
    assert votes(tally("count", "a.xlsx", "--seats", "2,3", "--json", cwd=tmp_path)) == [
        dict(zip(OTHERS, theirs, strict=True)),
        dict(zip(PEOPLE, VOTES, strict=True)),
    ]
