"""Something comes between: a look back, another page, an answer that is lost, a second typist after the count."""

from __future__ import annotations

from contextlib import nullcontext
from pathlib import Path
from typing import Any

import pytest

from at_the_desk import few, next_request, type_ballot, wait_for
from building import a_folder, edit_settings
from desk.test_every_key import Start, keys, stands
from desk.test_renumbering import AGAINST, against, typed
from tally.desk.announcement import announce, last_record
from tally.desk.ballots_file import write_ballots
from tally.desk.board import board
from tally.desk.called_votes import CalledVotes
from tally.desk.desk import FIRST, SECOND, SETTLED, Desk
from tally.desk.outdated import is_outdated
from tally.desk.typed import Form, TypedBallot
from tally.desk.typing_doubts import typing_doubts
from tally.domain.problem import Problems


def test_a_look_back_at_any_key_changes_no_ballot(page: Any, start: Start, congress: Path) -> None:
    page.goto(start(congress).entry("committee"))
    type_ballot(page, 1, ["8", "9", "Enter"])
    signs = {"0125": "○○__○____", "9.78": "○○○○○○__×"}
    ways = [(own, at) for own in signs for at in range(len(own) + 1)]
    for number, (own, at) in enumerate(ways, start=2):
        keys(page, f"{own[:at]}-E{own[at:]}E")
        wait_for(page, "saved", number)
    assert ["".join(sign or "_" for sign in one.signs) for one in stands(congress)[1:]] == [
        signs[own] for own, _ in ways
    ]


def test_the_ballot_before_is_this_pages_own(page: Any, start: Start, congress: Path) -> None:
    address, other = start(congress).entry("committee"), page.context.new_page()
    for number, one in enumerate((page, other), start=1):
        one.goto(address)
        type_ballot(one, number, ["8", "9", "Enter"])
    type_ballot(page, 3, ["-", "Enter", "-", "1", "Enter", "7", "9", "Enter"])
    assert [*map(against, stands(congress))] == ["189", "89", "79"]


def test_an_answer_is_lost(page: Any, start: Start, congress: Path) -> None:
    page.goto(start(congress).entry("committee"))
    next_request(page, "unanswered")
    keys(page, "89E12E")
    page.get_by_text("都没有录进去：从第 2 张接着录").wait_for()
    assert [*map(against, stands(congress))] == ["89"]


def test_a_ballot_typed_again_in_a_new_page_is_not_added_by_the_old(page: Any, start: Start, congress: Path) -> None:
    address, new = start(congress).entry("committee"), page.context.new_page()
    page.goto(address)
    next_request(page, "lost")
    keys(page, "89E")
    page.get_by_text("没有存好").wait_for()
    new.goto(address)
    type_ballot(new, 1, ["8", "9", "Enter"])
    keys(page, "E")
    page.get_by_text("在另一页录过了，这一次没有存").wait_for()
    type_ballot(page, 2, ["7", "9", "Enter"])
    assert [*map(against, stands(congress))] == ["89", "79"]


@pytest.mark.parametrize("more", [["Escape"], ["Delete"], ["Control+z"], ["*", "+"], ["+", "钱夏至×", "Enter"]])
def test_what_cannot_be_followed_is_not_saved(more: list[str], page: Any, start: Start, congress: Path) -> None:
    page.goto(start(congress).entry("committee"))
    keys(page, [*"789", *more, "E"])
    page.get_by_text("按 ⌫ 重来").wait_for()
    type_ballot(page, 1, ["Backspace", "8", "9", "Enter"])
    assert [*map(against, stands(congress))] == ["89"]


def test_a_settlement_like_neither_entry(page: Any, start: Start, congress: Path) -> None:
    desk = Desk(congress)
    form = Form.of(contest := desk.election().contests[0])
    for typist, sign, name in ((FIRST, "×", "钱夏至"), (SECOND, "", "钱夏志")):
        desk.log(contest, typist).add(form, TypedBallot(1, (*"○○○○○○××", sign), ((name, "○"),), "破损"), typist)
    page.goto(start(congress).addresses["compare"])
    keys(page, "7788E1E")
    page.get_by_text(f"无效、{form.candidates[-1]}、另选：甲和乙录的都不是这样").wait_for()


def test_a_settlement_does_not_outlive_the_entries(congress: Path) -> None:
    typed(desk := Desk(congress), FIRST, ["89"])
    form, third = Form.of(contest := typed(desk, SECOND, ["79"])), TypedBallot(1, ("×",) * 9)
    desk.log(contest, SETTLED).add(form, third, "third", settles=desk.typed_lines(contest, 1))
    assert desk.differing(contest) == []
    desk.log(contest, FIRST).path.unlink()
    desk.log(contest, FIRST).add(form, third, "anew")
    assert desk.differing(contest) == [1]


def test_a_second_typist_differs_after_the_report(page: Any, start: Start, congress: Path) -> None:
    typed(desk := Desk(few(congress)), FIRST, AGAINST[:3])
    page.goto(start(congress).addresses["count"])
    page.get_by_role("button", name="计票").click()
    page.get_by_text("核验码").wait_for()
    announce(congress, reported=True)
    for pile, outdated in ((AGAINST[:2], False), ((*AGAINST[:2], "12"), True)):
        typed(desk, SECOND, pile)
        assert is_outdated(desk, last_record(congress)) == ("pages" not in board(desk, CalledVotes())[0]) == outdated


def test_a_pasted_column_without_a_place_is_said(page: Any, start: Start, congress: Path) -> None:
    page.goto(start(congress).addresses["desk"])
    page.click("nav >> text=候选人")
    page.wait_for_load_state()
    paste = """(field, text) => {
        const clipboardData = new DataTransfer();
        clipboardData.setData("text/plain", text);
        field.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
    }"""
    page.locator('[name="0.0.0"]').evaluate(
        paste, '序号\t姓　名\t单位及职务\t状态\n1\t黄小寒\t"副书记\n镇长"\t\n2\t高小雪\t\t已退出\n'
    )
    assert [page.input_value(f'[name="0.{row}.0"]') for row in (0, 1)] == ["黄小寒", "高小雪"]
    page.get_by_text("状态“已退出”", exact=True).wait_for()


def test_back_to_the_ballot_in_the_hand_by_its_number(page: Any, start: Start, congress: Path) -> None:
    page.goto(start(congress).entry("committee"))
    keys(page, "89E5-g")
    page.locator("#asked").wait_for()
    type_ballot(page, 2, ["Tab", "2", "Enter", "1", "Enter"])
    assert [*map(against, stands(congress))] == ["89", "15"]


@pytest.mark.parametrize("names", [1, 2])
def test_fewer_boxes_than_at_first(names: int, tmp_path: Path) -> None:
    desk = Desk(a_folder(tmp_path))
    form = Form(Form.of(contest := desk.election().contests[0]).candidates, 2)
    desk.log(contest, FIRST).add(form, TypedBallot(1, (*"○○××",), (("钱夏至", "○"),) * names), "early")
    with pytest.raises(Problems) if names > 1 else nullcontext():
        assert write_ballots(desk, desk.election())


def test_a_typist_overturns_a_settlement(congress: Path) -> None:
    typed(desk := Desk(congress), FIRST, ["89"])
    form = Form.of(contest := typed(desk, SECOND, ["79"]))
    right, wrong = (desk.typed(contest, typist).ballots[1] for typist in (FIRST, SECOND))
    desk.log(contest, SETTLED).add(form, right, "third", settles=desk.typed_lines(contest, 1))
    assert typing_doubts(desk) == []
    desk.log(contest, FIRST).add(form, wrong, "later", again=True)
    assert [one.code for one in typing_doubts(desk)] == ["T613"]


def test_an_empty_space_approves_no_longer(congress: Path) -> None:
    edit_settings(congress, ('"L1"', '"L3"'))
    contest = Desk(congress).election().contests[0]
    Desk(congress).log(contest, FIRST).add(Form.of(contest), TypedBallot(1, (*["赞成"] * 7, *"××")), "early")
    edit_settings(congress, ('"L3"', '"L1"'))
    assert [one.code for one in typing_doubts(Desk(congress))] == ["T869"]
