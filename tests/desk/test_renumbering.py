"""One ballot passed over, or typed twice: all later numbers are wrong, and get the right ones at once."""

from __future__ import annotations

import json
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any

import pytest

from at_the_desk import Started, few, press, type_ballot, wait_for
from tally.desk.ballots_file import standing
from tally.desk.day import steps
from tally.desk.desk import FIRST, SECOND, SETTLED, Desk, Slipped
from tally.desk.entries import Renumbering
from tally.desk.entry_log import EntryLog, NumberTakenError, entry_file
from tally.desk.renumbering import renumber
from tally.desk.take_back import take_back
from tally.desk.typed import Form, TypedBallot
from tally.domain.election import Contest

AGAINST = ("89", "79", "19", "28", "39", "48", "59", "68", "78", "12", "34", "56")  # × on each of twelve ballots


def typed(desk: Desk, typist: str, pile: Sequence[str]) -> Contest:
    """Let a typist type a pile from its first ballot on."""
    contest = desk.election().contests[0]
    for number, against in enumerate(pile, start=1):
        signs = tuple("×" if str(at) in against else "○" for at in range(1, 10))
        desk.log(contest, typist).add(Form.of(contest), TypedBallot(number, signs), f"{typist}{number}")
    return contest


def against(ballot: TypedBallot) -> str:
    return "".join(str(at) for at, sign in enumerate(ballot.signs, start=1) if sign == "×")


@pytest.fixture
def desk(congress: Path) -> Desk:
    return Desk(few(congress, 12))


def test_passed_over(desk: Desk) -> None:
    typed(desk, FIRST, (*AGAINST[:3], *AGAINST[4:], AGAINST[-1]))  # as many as collected, the last one twice
    contest = typed(desk, SECOND, AGAINST)
    assert desk.slipped(contest) == Slipped(SECOND, FIRST, 4)
    free = renumber(desk, contest, FIRST, Renumbering(4, twice=False)).free(most=12)
    assert (free, desk.missing(contest), desk.differing(contest)) == (4, {FIRST: [4], SECOND: [13]}, [])
    assert next(step.page for step in steps(desk) if not step.done) == "compare"
    assert '"passed_over"' in (desk.folder / "out" / "journal.jsonl").read_text("utf-8")


def test_typed_twice(desk: Desk) -> None:
    """What was settled while the numbers were wrong no longer stands against what both typed."""
    typed(desk, FIRST, AGAINST)
    contest = typed(desk, SECOND, (*AGAINST[:3], AGAINST[2], *AGAINST[3:]))
    desk.log(contest, SETTLED).add(Form.of(contest), TypedBallot(4, ("○",) * 9), "")
    slipped = desk.slipped(contest)
    assert slipped is not None
    assert (slipped.longer, slipped.number) == (SECOND, 5)  # the fourth paper has been looked at
    assert next(step.page for step in steps(desk) if not step.done) == "compare"
    renumber(desk, contest, SECOND, Renumbering(4, twice=True))
    assert (desk.slipped(contest), desk.differing(contest)) == (None, [])
    assert tuple(map(against, standing(desk, contest))) == AGAINST
    assert [ballot.number for ballot in Desk(desk.folder).typed(contest, SECOND).numbered] == [*range(1, 13)]


def test_each_passed_over_another(desk: Desk) -> None:
    """Only two ballots differ then. Settled one by one, a ballot that both have would stand twice or not at all."""
    typed(desk, FIRST, (*AGAINST[:4], *AGAINST[5:]))
    contest = typed(desk, SECOND, (*AGAINST[:6], *AGAINST[7:]))
    assert len(desk.differing(contest)) == 2
    for typist, number in ((FIRST, 5), (SECOND, 7)):
        slipped = desk.slipped(contest)
        assert slipped is not None
        assert (slipped.shorter, slipped.number) == (typist, number)
        renumber(desk, contest, typist, Renumbering(number, twice=False))
    assert (desk.slipped(contest), desk.differing(contest)) == (None, [])
    assert desk.missing(contest) == {FIRST: [5], SECOND: [7]}


def test_both_passed_over_the_same_one(desk: Desk) -> None:
    """Nothing differs: only the number collected tells, and where to look is said."""
    for typist in (FIRST, SECOND):
        typed(desk, typist, AGAINST[:11])
    following = next(step for step in steps(desk) if not step.done)
    assert "录了11张，收回12张" in str(following.why)


def test_one_more_at_the_end(desk: Desk) -> None:
    typed(desk, FIRST, AGAINST)
    contest = typed(desk, SECOND, (*AGAINST, AGAINST[-1]))
    assert desk.slipped(contest) == Slipped(SECOND, FIRST, 13)


def test_a_file_taken_back_brings_no_struck_ballot(desk: Desk) -> None:
    contest = typed(desk, FIRST, AGAINST[:4])
    file = entry_file(desk.folder, contest.id, FIRST)
    on_the_stick = file.read_bytes()
    renumber(desk, contest, FIRST, Renumbering(2, twice=True))
    take_back(desk, file.name, on_the_stick)
    assert [against(ballot) for ballot in desk.typed(contest, FIRST).numbered] == [AGAINST[0], *AGAINST[2:4]]
    assert take_back(desk, file.name, on_the_stick).problems == ()


def test_a_page_with_old_numbers_replaces_nothing(desk: Desk) -> None:
    contest = typed(desk, FIRST, AGAINST[:4])
    renumber(desk, contest, FIRST, Renumbering(2, twice=True))
    with pytest.raises(NumberTakenError):
        renumber(desk, contest, FIRST, Renumbering(2, twice=True), known=0)
    ballot = TypedBallot(3, ("○",) * 9)
    with pytest.raises(NumberTakenError):
        desk.log(contest, FIRST).add(Form.of(contest), ballot, "old", again=True, renumbered=0)


def test_from_the_comparison_to_the_count(page: Any, start: Callable[..., Started], desk: Desk) -> None:
    typed(desk, FIRST, (*AGAINST[:3], *AGAINST[4:]))
    typed(desk, SECOND, AGAINST[:11])
    started = start(desk.folder)
    page.goto(started.entry("committee", SECOND))
    type_ballot(page, 12, [*AGAINST[11], "Enter"])
    press(page, "+")
    type_ballot(page, 13, [*AGAINST[11], "Enter"])  # typed twice, and seen at once
    for key in ("-", "Delete", "Delete"):
        press(page, key)
    page.get_by_text("第 13 张删去了").wait_for()
    page.get_by_text("录完了：12 张").wait_for()

    page.goto(started.addresses["compare"])
    page.get_by_text("从第4张起，两份录入错开了一张").wait_for()
    page.get_by_role("button", name="甲漏录了").click()
    page.get_by_text("录入员甲还有1张没有录，从第4张起").wait_for()
    with page.context.expect_page() as opened:
        page.get_by_role("link", name="录入党委委员").click()
    typist = opened.value
    wait_for(typist, "next", 4)
    for key in (*AGAINST[3], "Enter"):
        press(typist, key)
    typist.get_by_text("录完了：12 张").wait_for()
    page.goto(started.addresses["count"])
    page.get_by_role("button", name="计票").click()
    page.get_by_text("核验码").wait_for()
    record = json.loads((desk.folder / "out" / "result.json").read_bytes())
    assert [one["oppose"] for one in record["contests"][0]["candidates"]] == [
        sum(str(at) in marks for marks in AGAINST) for at in range(1, 10)
    ]


def test_typed_twice_is_told_from_passed_over(page: Any, start: Callable[..., Started], desk: Desk) -> None:
    pile = (*AGAINST[:3], AGAINST[2], *AGAINST[4:])  # two papers are alike
    typed(desk, FIRST, (*pile[:3], *pile[2:-1]))  # the third was typed twice, and the last is left in the hand
    contest = typed(desk, SECOND, pile)
    page.goto(start(desk.folder).addresses["compare"])
    page.get_by_text("从第5张起").wait_for()
    paper = ["×" if str(at) in pile[4] else "○" for at in range(1, 10)]
    [pair] = [one for one in page.locator("tbody").all() if one.locator("td").all_inner_texts()[:9] == paper]
    pair.get_by_role("button").click()
    page.get_by_text("录入员甲还有1张没有录，从第12张起").wait_for()
    assert tuple(map(against, standing(desk, contest))) == pile[:-1]


def test_a_wrong_key_is_settled_before_the_shift(page: Any, start: Callable[..., Started], desk: Desk) -> None:
    typed(desk, FIRST, (*AGAINST[:4], *AGAINST[3:-1]))
    typed(desk, SECOND, (*AGAINST[:2], AGAINST[3], *AGAINST[3:]))  # it looks as if the third were passed over
    page.goto(start(desk.folder).addresses["compare"])
    page.get_by_text("从第3张起").wait_for()
    page.get_by_role("link", name="都不是").click()
    page.get_by_text("拿出第 3 张").wait_for()
    for key in (*"1199", "Enter", "1", "Enter"):
        press(page, key)
    page.get_by_text("从第5张起").wait_for()


def test_room_is_made_within_the_part_that_was_typed_here(desk: Desk, tmp_path: Path) -> None:
    here = desk.log(contest := typed(desk, SECOND, (*AGAINST[:2], *AGAINST[3:6])), SECOND)
    there = EntryLog(tmp_path / "there" / here.path.name, here.signs)
    there.add(Form.of(contest), TypedBallot(7, ("×",) * 9), "theirs")
    take_back(desk, here.path.name, there.path.read_bytes())
    for number, then in ((3, [1, 2, 4, 5, 6, 7]), (5, [1, 2, 4, 6, 7, 8])):  # the second time the part is full
        renumber(desk, contest, SECOND, here.read().within_its_part(number, twice=False))
        assert sorted(Desk(desk.folder).typed(contest, SECOND).ballots) == then
