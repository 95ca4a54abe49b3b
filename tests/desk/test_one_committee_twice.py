"""The second typist has time for the close committee alone: what was settled counts, as a single entry."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Any
from urllib.parse import urljoin

import pytest

from at_the_desk import Started
from building import NAMES, a_folder, a_workbook
from calling import type_in
from running import tally
from tally.desk.ballots_file import write_ballots
from tally.desk.desk import SETTLED, Desk
from tally.desk.entry_log import entry_file
from tally.desk.typed import Form, TypedBallot
from tally.domain.problem import Problems

OTHERS = ("戊五", "己六", "庚七")
SECOND = """[[contest]]
id = "discipline"
office = "纪委委员"
seats = 2
candidates = "candidates.xlsx#纪委委员"
"""
PAPERS = ["○○○×"] * 4 + ["○○×○"] * 4 + ["×○○○", "○×○○", "○○×○"]


@pytest.fixture
def desk(tmp_path: Path) -> Desk:
    """甲 has typed both committees, and the last ballot wrongly: by that 丙三 is elected instead of 丁四."""
    a_folder(tmp_path, present=11, extra=SECOND)
    a_workbook(
        tmp_path / "candidates.xlsx", {"党委委员": [("姓名",), *zip(NAMES)], "纪委委员": [("姓名",), *zip(OTHERS)]}
    )
    desk = Desk(tmp_path)
    type_in(desk, *PAPERS[:-1], "○○○×")
    discipline = desk.election().contests[1]
    for number, signs in enumerate(["○○×"] * 9 + ["○×○", "×○○"], 1):
        desk.log(discipline, "甲").add(Form.of(discipline), TypedBallot(number, (*signs,)), f"纪委 {number}")
    return desk


@pytest.mark.parametrize("typed", [5, 11], ids=["half way", "not settled"])
def test_a_second_entry_that_was_begun_is_finished_first(typed: int, desk: Desk) -> None:
    type_in(desk, *PAPERS[:typed], typist="乙")
    with pytest.raises(Problems, match="T848 党委委员") as refused:
        write_ballots(desk, desk.election())
    assert "纪委委员" not in str(refused.value)


def test_what_was_settled_counts(desk: Desk) -> None:
    type_in(desk, *PAPERS, typist="乙")
    committee = desk.election().contests[0]
    desk.log(committee, SETTLED).add(Form.of(committee), TypedBallot(11, (*PAPERS[-1],)), "核对 11")
    run = tally("count", *write_ballots(desk, desk.election()), "--json", cwd=desk.folder)
    elected = [{*contest["outcome"]["elected"]} for contest in run.json["contests"]]
    assert (elected, run.json["entry"]) == ([{"甲一", "乙二", "丁四"}, {"戊五", "己六"}], "single")
    assert "T873" not in tally("count", "ballots.xlsx", cwd=desk.folder).err
    assert [tally(command, cwd=desk.folder).status for command in ("report", "seal", "verify")] == [0, 0, 0]


@pytest.mark.parametrize("again", [False, True], ids=["one each", "and the close one twice"])
def test_two_typists_share_the_committees_out(again: bool, desk: Desk) -> None:
    committee, discipline = desk.election().contests
    entry_file(desk.folder, discipline.id, "甲").rename(entry_file(desk.folder, discipline.id, "乙"))
    if again:
        type_in(desk, *PAPERS, typist="乙")
        desk.log(committee, SETTLED).add(Form.of(committee), TypedBallot(11, (*PAPERS[-1],)), "核对 11")
    run = tally("count", *write_ballots(desk, desk.election()), "--json", cwd=desk.folder)
    elected = [{*contest["outcome"]["elected"]} for contest in run.json["contests"]]
    assert (elected, run.json["entry"]) == ([{"甲一", "乙二", "丁四" if again else "丙三"}, {"戊五", "己六"}], "single")
    runs = [
        tally(*words, cwd=desk.folder) for words in (("count", "ballots.xlsx"), ("report",), ("seal",), ("verify",))
    ]
    assert [(run.status, "T873" in run.err) for run in runs] == [(0, False)] * 3 + [(0, again)]  # 甲 slipped


def test_the_first_typist_who_begins_with_the_other_s_committee_finishes_it(desk: Desk) -> None:
    discipline = desk.election().contests[1]
    entry_file(desk.folder, discipline.id, "甲").rename(entry_file(desk.folder, discipline.id, "乙"))
    desk = Desk(desk.folder)
    desk.log(discipline, "甲").add(Form.of(discipline), TypedBallot(1, (*"○○×",)), "甲 纪委 1")
    with pytest.raises(Problems, match=r"T848 纪委委员.*甲还有10张"):
        write_ballots(desk, desk.election())


def test_shared_out_committees_on_the_pages(desk: Desk, page: Any, start: Callable[..., Started]) -> None:
    entry_file(desk.folder, "discipline", "甲").rename(entry_file(desk.folder, "discipline", "乙"))
    page.goto(start(desk.folder).addresses["desk"])
    assert "纪委委员已录11" in page.inner_text("main")
    page.goto(urljoin(page.url, "/host/count"))
    page.get_by_role("button", name="计票").click()
    page.get_by_text("只录入了一遍").wait_for()
    assert page.locator("tr.elected th").all_inner_texts() == ["乙　二", "甲　一", "丙　三", "己　六", "戊　五"]
