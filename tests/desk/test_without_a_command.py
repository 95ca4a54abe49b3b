"""What used to need a text editor or a command line: a workbook from elsewhere, who may be elected, a misspelt name."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any
from urllib.parse import urljoin

import openpyxl
import pytest

from at_the_desk import Started
from building import NAMES, TEN, a_workbook, ballot_rows, edit_settings
from calling import a_desk, type_in
from tally.desk.announcement import last_record
from tally.desk.desk import FIRST, Desk
from tally.desk.typed import Form, TypedBallot

Start = Callable[..., Started]


def a_town(path: Path, *ballots: str, written: Sequence[str] = ()) -> Desk:
    """Return a desk for four candidates; the `written` names stand on the first ballots, instead of the last two."""
    desk = a_desk(path, names=NAMES, seats=3)
    contest = desk.election().contests[0]
    for number, name in enumerate(written, start=1):
        desk.log(contest, FIRST).add(Form.of(contest), TypedBallot(number, (*"○○××",), ((name, "○"),)), str(number))
    type_in(desk, *ballots)
    return desk


def press(page: Any, button: str = "计票") -> None:
    page.goto(urljoin(page.url, "/host/count"))
    with page.expect_navigation():
        page.get_by_role("button", name=button, exact=True).click()


def approvals(desk: Desk) -> list[int]:
    return [who["approve"] for who in last_record(desk.folder)["contests"][0]["candidates"]]


def test_a_workbook_typed_elsewhere(tmp_path: Path, start: Start, page: Any) -> None:
    desk = a_town(tmp_path)
    a_workbook(desk.folder / "ballots.xlsx", {"党委委员": ballot_rows(TEN)})
    page.goto(start(desk.folder).addresses["desk"])
    press(page, "就用这份文件")
    assert (approvals(desk), page.locator("main button").count()) == ([9, 10, 7, 3], 1)


def test_a_correction_made_in_a_spreadsheet_program(tmp_path: Path, start: Start, page: Any) -> None:
    desk = a_town(tmp_path, *TEN)
    page.goto(start(desk.folder).addresses["desk"])
    press(page)
    book = openpyxl.load_workbook(desk.folder / "ballots.xlsx")
    book["党委委员"]["E2"], book["党委委员"]["F2"] = "×", "○"
    book.save(desk.folder / "ballots.xlsx")
    press(page, "就用这份文件")
    page.goto(page.url)
    assert (approvals(desk), "T698" in page.inner_text("main")) == ([9, 10, 6, 4], False)
    contest = desk.election().contests[0]
    desk.log(contest, FIRST).add(Form.of(contest), TypedBallot(2, (*"○○×○",)), "again", again=True)
    press(page, "就用这份文件")
    assert "T873" in page.inner_text("main")  # what was typed since is not in that file


def test_the_workbook_chosen_over_a_whole_pile_is_ruled_on(tmp_path: Path, start: Start, page: Any) -> None:
    desk = a_town(tmp_path, *TEN)
    a_workbook(desk.folder / "ballots.xlsx", {"党委委员": ballot_rows([(*"○○", "○×", "×"), *TEN[1:]])})
    page.goto(start(desk.folder).addresses["desk"])
    press(page, "就用这份文件")
    page.goto(page.url)
    assert "T698" not in page.inner_text("main")
    page.goto(urljoin(page.url, "/host/rulings"))
    assert NAMES[2] in page.inner_text("main h2")


def test_somebody_written_in_is_confirmed(tmp_path: Path, start: Start, page: Any) -> None:
    desk = a_town(tmp_path, *TEN[:3], written=["钱夏至"] * 7)
    edit_settings(desk.folder, ("issued", 'ineligible = ["白 露"]\nissued'))
    page.goto(start(desk.folder).addresses["desk"])
    press(page)
    page.locator(".problem", has_text="T412").get_by_role("link").click()
    page.locator('[name="contest.0.eligible"]').fill("钱夏至")
    with page.expect_navigation():
        page.get_by_role("button", name="存好").click()
    press(page)
    contest = desk.election().contests[0]
    assert "T412" not in page.inner_text("main")
    assert (contest.eligible, contest.ineligible, contest.withdrawn) == (("钱夏至",), ("白 露",), None)


def test_the_ballots_with_another_spelling_are_named(tmp_path: Path, start: Start, page: Any) -> None:
    desk = a_town(tmp_path, *TEN[:3], written=["钱夏至"] * 4 + ["钱夏志"] * 2 + ["钱夏至"])
    page.goto(start(desk.folder).addresses["desk"])
    press(page)
    assert "对照票号5—6：" in page.locator(".problem", has_text="当选人就不同").inner_text()


@pytest.mark.parametrize(("unread", "said"), [(7, "和别的存疑票合起来"), (1, "这一张不改变")])
def test_names_that_decide_only_together(unread: int, said: str, tmp_path: Path, start: Start, page: Any) -> None:
    desk = a_town(tmp_path, *["○○○×"] * (10 - unread), written=["无法辨认"] * unread)
    page.goto(start(desk.folder).addresses["desk"])
    page.goto(urljoin(page.url, "/host/rulings"))
    assert said in page.inner_text("main")


def test_one_ballot_typed_beside_a_scan(tmp_path: Path, start: Start, page: Any) -> None:
    desk = a_town(tmp_path, TEN[-1])
    (desk.folder / "scan").mkdir()
    a_workbook(desk.folder / "scan" / "ballots.xlsx", {"党委委员": ballot_rows(TEN[:-1])})
    page.goto(start(desk.folder).addresses["desk"])
    press(page)
    assert "扫描的选票没有计入" in page.inner_text("main")
