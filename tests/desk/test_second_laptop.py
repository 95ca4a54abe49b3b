"""What people do with the typist's file of a second laptop, and with a second entry of one contest alone."""

from __future__ import annotations

import shutil
from collections.abc import Callable
from pathlib import Path
from typing import Any
from urllib.parse import urljoin

import pytest

from at_the_desk import Started
from building import NAMES, TEN
from calling import a_desk, type_in
from running import tally
from tally.desk.ballots_file import write_ballots
from tally.desk.desk import FIRST, SECOND, Desk
from tally.desk.take_back import take_back
from tally.desk.typed import Form, TypedBallot
from tally.desk.typing_doubts import typing_doubts
from tally.domain.problem import Problems

pytestmark = pytest.mark.long

LOG = "entry/committee-甲.jsonl"


def two_laptops(path: Path) -> tuple[Desk, Desk]:
    """Return a desk with five ballots, and a copy of it at which the other five were typed."""
    here = a_desk(path, *TEN[:5], names=NAMES, seats=3)
    there = Desk(shutil.copytree(here.folder, path / "there"))
    type_in(there, *TEN[5:])
    return here, there


def retype(desk: Desk, number: int, signs: str, slip: str) -> None:
    contest = desk.election().contests[0]
    desk.log(contest, FIRST).add(Form.of(contest), TypedBallot(number, (*signs,)), slip, again=True)


@pytest.mark.parametrize("corrected", [True, False])
def test_their_file_copied_over_the_one_here(corrected: bool, tmp_path: Path) -> None:
    here, there = two_laptops(tmp_path)
    if corrected:
        retype(here, 4, "××○○", "mended")
    shutil.copy(there.folder / LOG, here.folder / LOG)
    write_ballots(here, here.election())
    assert ("被另一份盖掉了；第4张" in tally("count", "ballots.xlsx", cwd=here.folder).err) is corrected
    retype(here, 4, "××○○", "mended again")
    assert not typing_doubts(here)


@pytest.mark.parametrize("added", [" (2)", "(1)", " - 副本", " - 副本 (2)", " copy", "_1"])
def test_a_second_copy_on_the_stick(added: str, tmp_path: Path) -> None:
    here, there = two_laptops(tmp_path)
    assert "取回5张" in str(take_back(here, f"committee-甲{added}.jsonl", (there.folder / LOG).read_bytes()).said)
    with pytest.raises(Problems):
        take_back(here, f"committee-丙{added}.jsonl", b"")


def test_only_those_typed_in_another_order_are_named(tmp_path: Path) -> None:
    here = a_desk(tmp_path, names=NAMES, seats=3)
    there = Desk(shutil.copytree(here.folder, tmp_path / "there"))
    type_in(here, *TEN[:5])
    contest = there.election().contests[0]
    backwards = Form(Form.of(contest).candidates[::-1], contest.writein_boxes)
    for number in range(6, 11):
        there.log(contest, FIRST).add(backwards, TypedBallot(number, (*"×○○○",)), f"there {number}")
    take_back(here, "committee-甲.jsonl", (there.folder / LOG).read_bytes())
    assert [(one.code, one.numbers) for one in typing_doubts(here)] == [("T219", (6, 7, 8, 9, 10))]


def test_comparing_names_the_contest_that_was_typed_once(
    page: Any, start: Callable[..., Started], congress: Path
) -> None:
    desk = Desk(congress)
    for typist in (FIRST, SECOND):
        type_in(desk, "○○○○○○○××", typist=typist)
    other = desk.election().contests[1]
    desk.log(other, FIRST).add(Form.of(other), TypedBallot(1, (*"○○○○○×",)), "once")
    page.goto(start(congress).addresses["desk"])
    page.goto(urljoin(page.url, "/host/compare"))
    assert "纪委委员：录入员乙还有1张没有录" in page.inner_text("main")


@pytest.mark.parametrize(("seats", "told"), [(2, True), (3, False)])
def test_whose_keys_are_pressed_where_either_way_is_valid(
    seats: int, told: bool, page: Any, start: Callable[..., Started], tmp_path: Path
) -> None:
    page.goto(start(a_desk(tmp_path, names=NAMES, seats=seats).folder).entry("committee"))
    page.locator("#bar span").last.wait_for()
    assert ("按的是不赞成的人" in page.inner_text("#bar")) is told
