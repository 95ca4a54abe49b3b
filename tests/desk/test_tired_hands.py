"""What tired people do at the desk: one seat for two, a pile from its other end, a double click, a last change."""

from __future__ import annotations

from collections.abc import Callable
from itertools import product
from pathlib import Path
from typing import Any
from urllib.parse import urljoin

import pytest
from openpyxl import load_workbook
from openpyxl.styles import Font

from at_the_desk import Started, type_ballot, wait_for
from building import NAMES, TEN, a_workbook, ballot_rows
from calling import a_desk, type_in
from running import tally
from tally.desk.announcement import announce, last_record
from tally.desk.ballots_file import write_ballots
from tally.desk.day import steps
from tally.desk.desk import FIRST, SECOND, SETTLED, Desk
from tally.desk.entries import Renumbering
from tally.desk.people_form import write_people
from tally.desk.rulings_file import add_ruling
from tally.desk.take_back import take_back
from tally.desk.typed import Form, TypedBallot
from tally.domain.problem import Problems

Start = Callable[..., Started]
VARIED = ("○○○×", "○○○×", "○○×○", "○×○○", "○○○×", "×○○○", "○○○×", "○○×○", "○○__", "○○○×")


def a_town(path: Path, *ballots: str) -> Desk:
    return a_desk(path, *ballots, names=NAMES, seats=3)


def press(page: Any, where: str, button: str) -> str:
    """Open a page, press a button, and return what is shown then."""
    page.goto(urljoin(page.url, f"/host/{where}"))
    with page.expect_navigation():
        page.get_by_role("button", name=button, exact=True).click()
    return str(page.inner_text("main"))


def shown(page: Any, where: str) -> str:
    page.goto(urljoin(page.url, f"/host/{where}"))
    return str(page.inner_text("main"))


def retype(desk: Desk, *ballots: str) -> None:
    contest = desk.election().contests[0]
    for number, signs in enumerate(ballots, start=1):
        desk.log(contest, FIRST).add(Form.of(contest), TypedBallot(number, (*signs,)), f"again {number}", again=True)


@pytest.mark.parametrize(("turns", "second", "asked"), [(3, False, True), (1, False, False), (3, True, False)])
def test_two_people_in_one_seat(turns: int, second: bool, asked: bool, tmp_path: Path, start: Start, page: Any) -> None:
    desk = a_town(tmp_path)
    started, pages = start(desk.folder), (page, page.context.new_page())
    for one in pages:
        one.goto(started.entry("committee"))
        wait_for(one, "next", 1)
    for number in range(1, 11):
        type_ballot(pages[min(number - 1, turns) % 2], number, ["4", "Enter"])
    type_in(desk, *["○○○×"] * 10 * second, typist=SECOND)
    page.goto(started.addresses["desk"])
    assert ("第2—4张是两个页面同时录的" in press(page, "count", "计票")) is asked
    assert ("T322" in tally("count", "ballots.xlsx", cwd=desk.folder).err) is asked


def test_the_second_typist_takes_the_pile_from_its_other_end(tmp_path: Path, start: Start, page: Any) -> None:
    desk = a_town(tmp_path, *VARIED)
    type_in(desk, *("○○○×", "○○×_", *VARIED[7::-1]), typist=SECOND)
    page.goto(start(desk.folder).addresses["desk"])
    assert "次序相反" not in press(page, "compare", "把录入员乙的次序倒过来")
    again = Desk(desk.folder)
    assert again.differing(again.election().contests[0]) == [9]
    assert "倒着录" in tally("journal", "--verbose", cwd=desk.folder).out


@pytest.mark.parametrize("slip", ["passed over", "typed twice"])
def test_a_pile_from_its_other_end_with_other_slips(slip: str, tmp_path: Path, start: Start, page: Any) -> None:
    pile = ["".join(signs) for signs in product("○×_", repeat=4)][1:61:2]
    theirs = pile[::-1]
    theirs[3:5], theirs[20:22] = theirs[4:2:-1], theirs[21:19:-1]
    theirs[11:12] = [] if slip == "passed over" else theirs[11:12] * 2
    desk = a_town(tmp_path, *pile)
    type_in(desk, *theirs, typist=SECOND)
    page.goto(start(desk.folder).addresses["desk"])
    assert "错开了一张" in press(page, "compare", "把录入员乙的次序倒过来")
    again = Desk(desk.folder)
    assert not {*range(1, 9)} & {*again.differing(again.election().contests[0])}


@pytest.mark.parametrize(("looked_up", "asked"), [("○○×○", True), ("○○○×", False)])
def test_papers_looked_up_in_a_pile_that_was_cut(looked_up: str, asked: bool, tmp_path: Path) -> None:
    pile = [*["○○○×"] * 5, *["○○×○"] * 4, "○○○×"]
    desk = a_town(tmp_path, *pile)
    type_in(desk, *pile[2:], *pile[:2], typist=SECOND)
    election = desk.election()
    contest = election.contests[0]
    assert desk.differing(contest) == [4, 5, 8, 9]
    for number in (4, 5, 8, 9):
        paper = TypedBallot(number, (*looked_up,))
        desk.log(contest, SETTLED).add(Form.of(contest), paper, f"{number}", settles=desk.typed_lines(contest, number))
    write_ballots(desk, election)
    done = tally("count", "ballots.xlsx", cwd=desk.folder)
    assert ("两份录入本来选出同样的人，核对第4—5、8—9张以后却变了" in done.err) is asked, done.err


@pytest.mark.parametrize(("theirs", "asked"), [(["○○×○"] * 3, True), (["○○×○"], False)])
def test_another_workbook_copied_over_the_typed(
    theirs: list[str], asked: bool, tmp_path: Path, start: Start, page: Any
) -> None:
    desk = a_town(tmp_path, *TEN)
    type_in(desk, *TEN, typist=SECOND)
    page.goto(start(desk.folder).addresses["desk"])
    press(page, "count", "计票")
    a_workbook(desk.folder / "ballots.xlsx", {"党委委员": ballot_rows([*theirs, *TEN[len(theirs) :]])})
    assert ("当选人不同：丁四、丙三" in press(page, "count", "就用这份文件")) is asked
    assert ("entry/甲.xlsx" in tally("count", "ballots.xlsx", cwd=desk.folder).err) is asked


def test_a_slip_that_was_settled_is_not_held_against_a_workbook_saved_again(
    tmp_path: Path, start: Start, page: Any
) -> None:
    desk = a_town(tmp_path, *TEN)
    type_in(desk, *TEN, typist=SECOND)
    page.goto(start(desk.folder).addresses["desk"])
    press(page, "count", "计票")
    a_workbook(desk.folder / "entry" / "甲.xlsx", {"党委委员": ballot_rows([*["○○×○"] * 3, *TEN[3:]])})
    a_workbook(desk.folder / "ballots.xlsx", {"党委委员": ballot_rows(TEN)})
    assert "当选人不同" not in tally("count", "ballots.xlsx", cwd=desk.folder).err


def test_old_papers_are_called_back_after_a_second_press_and_going_back(
    tmp_path: Path, start: Start, page: Any
) -> None:
    desk = a_town(tmp_path, *TEN)
    page.goto(start(desk.folder).addresses["desk"])
    press(page, "count", "计票")
    assert tally("report", "--only", "D12", "--format", "txt", cwd=desk.folder).status == 0
    retype(desk, "○○×○")
    assert all("T691" in press(page, "count", "计票") for _ in range(2))
    sent: list[str] = []
    page.on("request", lambda request: sent.append(request.method))
    page.reload()
    assert ("T691" in page.inner_text("main"), "POST" in sent) == (True, False)


def test_a_list_beside_the_folder(tmp_path: Path, start: Start, page: Any) -> None:
    desk = a_town(tmp_path, *TEN)
    a_workbook(tmp_path / "candidates.xlsx", {"党委委员": [("姓名",), *zip(NAMES[:3])]})
    page.goto(start(desk.folder).addresses["desk"])
    assert "不在选举目录里，没有读入" in press(page, "count", "计票")


@pytest.mark.parametrize(("where", "button"), [("present", "存好"), ("people", "接着下一步")])
def test_nothing_is_changed_after_sealing(where: str, button: str, tmp_path: Path, start: Start, page: Any) -> None:
    desk = a_town(tmp_path, *TEN)
    page.goto(start(desk.folder).addresses["desk"])
    press(page, "count", "计票")
    assert tally("seal", cwd=desk.folder).status == 0
    assert "T634" in press(page, where, button)
    with pytest.raises(Problems, match="T634"):
        add_ruling(desk.folder, {"contest": "committee", "ballot": "1", "column": "", "read_as": "void"})


def test_a_trial_ballot_struck_out_binds_no_list(tmp_path: Path, start: Start, page: Any) -> None:
    desk = a_town(tmp_path, TEN[0])
    desk.log(desk.election().contests[0], FIRST).renumber(Renumbering(1, twice=True))
    a_workbook(desk.folder / "candidates.xlsx", {"党委委员": [("姓名",), *zip((*NAMES, "戊五"))]})
    page.goto(start(desk.folder).addresses["desk"])
    assert "T844" not in shown(page, "typing")
    type_in(desk, *(f"{ballot}×" for ballot in TEN))
    press(page, "count", "计票")
    assert [one["oppose"] for one in last_record(desk.folder)["contests"][0]["candidates"]] == [1, 0, 3, 6, 10]


def test_somebody_written_in_is_confirmed_before_all_is_done(tmp_path: Path, start: Start, page: Any) -> None:
    desk = a_town(tmp_path, *TEN)
    contest = desk.election().contests[0]
    for number in range(1, 8):
        ballot = TypedBallot(number, (*"○○××",), (("钱夏至", "○"),))
        desk.log(contest, FIRST).add(Form.of(contest), ballot, str(number), again=True)
    page.goto(start(desk.folder).addresses["desk"])
    press(page, "count", "计票")
    tally("report", "--only", "D12", "--format", "txt", cwd=desk.folder)
    announce(desk.folder, reported=True)
    today, seal = shown(page, ""), shown(page, "seal")
    assert ("都办完了" in today, "T412" in today, "T412" in seal) == (False, True, True)


def test_an_open_seat_is_left_empty(tmp_path: Path, start: Start, page: Any) -> None:
    desk = a_town(tmp_path, *["○○○×"] * 5, *["○○×○"] * 3, *["○○××"] * 2)
    page.goto(start(desk.folder).addresses["desk"])
    press(page, "count", "计票")
    assert "由主席团" in press(page, "next", "准备")
    settings = (desk.folder / "election.toml").read_bytes()
    press(page, "reduce", "存好")
    assert (desk.folder / "election.toml").read_bytes() == settings
    shown(page, "next")
    page.get_by_role("link", name="减少应选名额").click()
    page.get_by_label("减少到几名").fill("2")
    page.get_by_label("谁决定的").select_option("presidium")
    with page.expect_navigation():
        page.get_by_role("button", name="存好").click()
    press(page, "count", "计票")
    [contest] = last_record(desk.folder)["contests"]
    assert (contest["outcome"]["status"], contest["seats"], contest["ballots"]["valid"]) == ("complete", 3, 10)


def test_a_list_that_is_only_looked_at_keeps_its_bytes(tmp_path: Path, start: Start, page: Any) -> None:
    desk = a_town(tmp_path, *TEN)
    listed = (desk.folder / "candidates.xlsx").read_bytes()
    page.goto(start(desk.folder).addresses["desk"])
    press(page, "people", "接着下一步")
    assert (desk.folder / "candidates.xlsx").read_bytes() == listed


def test_a_changed_list_keeps_its_gaps_and_the_line_through_a_name(tmp_path: Path) -> None:
    path = a_workbook(tmp_path / "c.xlsx", {"S": [("姓名",), *zip(NAMES), (), ("钱夏至",)]})
    book = load_workbook(path)
    book["S"]["A4"].font = Font(strike=True)
    book.save(path)
    sent = {f"0.{row}.0": name for row, name in enumerate(("", *NAMES[1:], "钱夏至", "孙小寒"))}
    write_people(tmp_path, [{"candidates": "c.xlsx#S"}], sent)
    cells = [(cell.value, bool(cell.font.strike)) for (cell,) in load_workbook(path)["S"]["A2:A7"]]
    assert [name for name, _ in cells] == [*NAMES[1:], "孙小寒", None, "钱夏至"]
    assert [name for name, struck in cells if struck] == [NAMES[2]]


def test_a_person_typed_over_a_merged_note(tmp_path: Path) -> None:
    path = a_workbook(tmp_path / "c.xlsx", {"S": [("序号", "姓名"), (1, "甲一"), (), ("注：按姓氏笔画",)]})
    book = load_workbook(path)
    book["S"].merge_cells("A4:B4")
    book.save(path)
    write_people(tmp_path, [{"candidates": "c.xlsx#S"}], {"0.0.0": "1", "0.0.1": "甲一", "0.1.0": "2", "0.1.1": "乙二"})
    assert load_workbook(path)["S"]["B4"].value == "乙二"


@pytest.mark.parametrize(("typed", "number"), [(5, 7), (9, 3)])
def test_a_gap_takes_the_paper_in_the_hand_only_at_the_end(
    typed: int, number: int, tmp_path: Path, start: Start, page: Any
) -> None:
    desk = a_town(tmp_path, *VARIED[:typed])
    contest = desk.election().contests[0]
    page.goto(start(desk.folder).entry("committee"))
    wait_for(page, "next", typed + 1)
    desk.log(contest, FIRST).renumber(Renumbering(3, twice=False))
    type_ballot(page, max(typed, number), ["1", "Enter"])
    page.get_by_text("已存").wait_for()
    assert (desk.typed(contest, FIRST).latest, "另一页" in page.inner_text("#bar")) == (number, False)


def test_the_file_of_a_later_vote_is_not_taken_back(tmp_path: Path) -> None:
    later = a_desk(tmp_path / "later", "○×", names=NAMES[2:], seats=1)
    with pytest.raises(Problems, match="T844"):
        take_back(a_town(tmp_path), "committee-甲.jsonl", (later.folder / "entry" / "committee-甲.jsonl").read_bytes())


def test_a_workbook_is_counted_and_not_typed_again(tmp_path: Path) -> None:
    desk = a_town(tmp_path)
    with pytest.raises(Problems, match="T847"):
        write_ballots(desk, desk.election())
    assert (steps(desk)[3].page, (desk.folder / "ballots.xlsx").exists()) == ("typing", False)
    a_workbook(desk.folder / "ballots.xlsx", {"党委委员": ballot_rows(TEN)})
    assert steps(desk)[3].page == "count"
