"""Every key that is pressed counts for the paper in the hand, or the page stops and says so."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from pathlib import Path
from typing import Any

import pytest
from openpyxl import load_workbook

from at_the_desk import Started, few, next_request, press, type_ballot, wait_for
from building import a_workbook, edit_settings
from calling import a_desk, type_in
from desk.test_renumbering import AGAINST, against, typed
from desk.test_rulings_page import CLOSE, DOUBTS, rulings
from running import tally
from tally.desk.ballots_file import standing
from tally.desk.desk import FIRST, SECOND, Desk
from tally.desk.respelling import respell
from tally.desk.typed import Form, TypedBallot
from tally.desk.typing_doubts import typing_doubts
from tally.domain.problem import Problems

Start = Callable[..., Started]


def keys(page: Any, pressed: Iterable[str]) -> None:
    for key in pressed:
        press(page, {"E": "Enter", "B": "Backspace"}.get(key, key))


def stands(folder: Path) -> list[TypedBallot]:
    return standing(desk := Desk(folder), desk.election().contests[0])


@pytest.mark.parametrize("again", ["79", "78"])
def test_two_pages_settle_one_ballot(again: str, page: Any, start: Start, congress: Path) -> None:
    desk = Desk(few(congress))
    typed(desk, FIRST, ("89", "79", "19"))
    contest = typed(desk, SECOND, ("89", "78", "18"))
    address, other, dialogs = start(congress).addresses["compare"], page.context.new_page(), []
    for one in (page, other):
        one.on("dialog", lambda dialog: (dialogs.append(dialog), dialog.accept()))
        one.goto(address)
    keys(page, "7799E1E")
    page.get_by_text("拿出第 3 张").wait_for()
    keys(other, f"{again * 2}E1E")
    if again != "79":
        other.get_by_text("另一页已经核对过").wait_for()
        assert against(stands(congress)[1]) == "79"
        keys(other, "E")
    other.get_by_text("拿出第 3 张").wait_for()
    assert (against(stands(congress)[1]), desk.differing(contest), dialogs) == (again, [3], [])


def test_an_old_page_takes_no_correction_back(page: Any, start: Start, congress: Path) -> None:
    typed(Desk(congress), FIRST, AGAINST[:1])
    address, other = start(congress).entry("committee"), page.context.new_page()
    for one in (page, other):
        one.goto(address)
        keys(one, "-")
        wait_for(one, "next", 1)
    keys(other, "87E")
    wait_for(other, "next", 2)
    keys(page, "E")
    page.get_by_text("刚在另一页改过").wait_for()
    keys(page, "E")
    wait_for(page, "next", 2)
    assert [*map(against, stands(congress))] == ["79"]


def one_more(congress: Path) -> None:
    """Give the first contest a tenth candidate."""
    book = load_workbook(congress / "candidates.xlsx")
    sheet = book.worksheets[0]
    column = next(cell.column for row in sheet for cell in row if cell.value == "姓名")
    sheet.cell(sheet.max_row + 1, column, "黄小寒")
    book.save(congress / "candidates.xlsx")


def test_keys_that_mean_nothing_stop_the_ballot(page: Any, start: Start, congress: Path) -> None:
    one_more(congress)
    page.goto(start(congress).entry("committee"))
    for stray in ("6", "56", "6.05", "*054", "/7"):
        keys(page, f"070809{stray}E")
        page.get_by_text("这张票还没有存").wait_for()
        keys(page, "B")
        page.get_by_text("选了 10 名").wait_for()
    type_ballot(page, 1, [*"06070809", "Enter"])
    assert [*map(against, stands(congress))] == ["6789"]


def test_where_an_empty_space_approves(page: Any, start: Start, congress: Path) -> None:
    edit_settings(congress, ('"L1"', '"L3"'))
    page.goto(start(congress).entry("committee"))
    assert "没有画" not in page.inner_text("#hints")
    type_ballot(page, 1, [*"789+", "钱夏至", "*", "Enter", "Enter"])
    type_ballot(page, 2, [*"789+", "钱夏至＊", "Enter", "Enter"])
    assert [one.names for one in stands(congress)] == [(("钱夏至", ""),)] * 2


def test_what_would_not_be_read_is_not_acknowledged(congress: Path) -> None:
    desk = Desk(congress)
    log = desk.log(contest := typed(desk, FIRST, AGAINST[:1]), FIRST)
    before = log.path.read_bytes()
    with pytest.raises(Problems):
        log.add(Form.of(contest), TypedBallot(2, ("☆",) * 9), "odd")
    assert log.path.read_bytes() == before


def test_another_number_of_boxes_is_no_other_list(congress: Path) -> None:
    desk = Desk(congress)
    form = Form.of(contest := desk.election().contests[0])
    desk.log(contest, FIRST).add(Form(form.candidates, form.positions + 1), TypedBallot(1, ("×",) * 9), "early")
    assert desk.typed(contest, FIRST).in_another_order(form) == []


def test_a_double_click_rules_once(page: Any, start: Start, tmp_path: Path) -> None:
    desk = start(a_desk(tmp_path, *CLOSE, *DOUBTS).folder)
    page.goto(desk.addresses["rulings"])
    with page.expect_navigation():
        page.click("[value=oppose]")
    page.hover("[value=oppose]")
    page.mouse.down(click_count=2)
    page.mouse.up(click_count=2)
    with page.expect_navigation():
        page.click("[value=abstain]")
    assert [one["read_as"] for one in rulings(desk.folder)] == ["oppose", "abstain"]
    page.goto(desk.addresses["count"])
    page.get_by_role("button", name="计票").click()
    page.get_by_text("已照2条裁定计").wait_for()


def test_ballots_printed_in_two_orders(page: Any, start: Start, congress: Path) -> None:
    few(congress)
    assert tally("report", "--only", "D6", cwd=congress).status == 0
    book = load_workbook(congress / "candidates.xlsx")
    names = [who.name for who in Desk(congress).election().contests[0].candidates]
    first, last = (
        next(cell for row in book.worksheets[0] for cell in row if cell.value == names[at]) for at in (0, -1)
    )
    first.value, last.value = last.value, first.value
    book.save(congress / "candidates.xlsx")
    for _ in range(2):
        assert tally("report", "--only", "D6", cwd=congress).status == 0
    for typist in (FIRST, SECOND):
        typed(Desk(congress), typist, ("89",) * 3)
    page.goto(start(congress).addresses["count"])
    page.get_by_role("button", name="计票").click()
    page.get_by_text(f"要是{names[0]}（先前打印过的次序）").wait_for()
    assert "papers.json" not in tally("verify", cwd=congress).err


def test_two_digits_on_the_ballot_that_has_one(page: Any, start: Start, congress: Path) -> None:
    one_more(congress)
    page.goto(start(congress).entry("discipline"))
    keys(page, "04E")
    page.get_by_text("赞成的有几名").wait_for()
    keys(page, "5E")  # so many are on the paper
    assert not (congress / "entry").exists()
    type_ballot(page, 1, ["Backspace", "4", "Enter"])
    type_ballot(page, 2, [*"04", "Enter", "1"])
    desk = Desk(congress)
    assert [one.signs.count("○") for one in standing(desk, desk.election().contests[1])] == [5, 1]


def test_a_name_put_right_keeps_its_place_on_the_paper(page: Any, start: Start, tmp_path: Path) -> None:
    names = ["丁一", "王二", "白三", "孙四"]
    desk = a_desk(tmp_path, "○○○×", "○○○×", names=names, seats=3)
    assert tally("report", "--only", "D6", cwd=desk.folder).status == 0
    a_workbook(desk.folder / "candidates.xlsx", {"党委委员": [["姓名"], ["丁一"], ["王二"], ["孙四"], ["柏三"]]})
    respell(desk, desk.election().contests[0], "白三", "柏三")
    page.goto(start(desk.folder).entry("committee"))
    page.get_by_text("第3个是柏三，这里是孙四").wait_for()
    type_in(desk, *["○○○×"] * 8)
    assert [(one.code, one.numbers) for one in typing_doubts(desk)] == [("T219", (*range(3, 11),))]


def test_keys_meant_for_a_field_mark_no_ballot(page: Any, start: Start, congress: Path) -> None:
    typed(Desk(congress), FIRST, ("89", "79"))
    page.goto(start(congress).entry("committee"))
    next_request(page, "held")
    keys(page, "19E")
    page.wait_for_function("() => 'release' in window")
    keys(page, "g2E")  # while the disk is busy
    page.evaluate("() => release()")
    page.get_by_text("刚才按得太快").wait_for()
    keys(page, "2E")
    page.get_by_text("原来这样录的").wait_for()
    assert [*map(against, stands(congress))] == ["89", "79", "19"]


def test_a_correction_says_what_it_changed(page: Any, start: Start, congress: Path) -> None:
    people = typed(Desk(congress), FIRST, ("69",)).candidates
    page.goto(start(congress).entry("committee"))
    keys(page, "-")
    page.get_by_text("整张重录先按").wait_for()
    keys(page, "79E")  # meant as the whole ballot
    page.get_by_text(f"改了：{people[6].name} 赞成 → 不赞成、{people[8].name} 不赞成 → 赞成").wait_for()
