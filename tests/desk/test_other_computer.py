"""A typist's file is brought from another computer, again and again, while the typist goes on there."""

from __future__ import annotations

import shutil
from collections.abc import Callable
from pathlib import Path
from random import Random
from typing import Any

import pytest

from at_the_desk import Started, few, type_ballot
from building import edit_settings
from calling import a_desk
from desk.test_renumbering import AGAINST, against, typed
from running import tally
from tally.desk.announcement import last_record
from tally.desk.ballots_file import write_ballots
from tally.desk.desk import FIRST, Desk
from tally.desk.entries import Renumbering
from tally.desk.entry_log import EntryLog
from tally.desk.outdated import is_outdated
from tally.desk.take_back import take_back
from tally.desk.typed import Form, TypedBallot
from tally.desk.typing_doubts import typing_doubts
from tally.domain.problem import Problems


def ballot(number: int, crossed: str) -> TypedBallot:
    return TypedBallot(number, tuple("×" if str(at) in crossed else "○" for at in range(1, 10)))


@pytest.mark.parametrize("seed", range(12))
def test_whatever_is_done_there_stands_here(seed: int, congress: Path, tmp_path: Path) -> None:
    desk, draw = Desk(congress), Random(seed)
    contest = desk.election().contests[0]
    form, here = Form.of(contest), desk.log(contest, FIRST)
    there = EntryLog(tmp_path / "there" / here.path.name, here.signs)
    here.add(form, own := ballot(100, "12"), "own")  # of the part that is typed here
    for step in range(40):
        numbers, act = [*there.read().ballots], draw.choice(("type", "type", "type", "correct", "strike"))
        if act == "strike" and numbers:
            there.renumber(Renumbering(draw.choice(numbers), twice=True))
        else:
            number = draw.choice(numbers) if act == "correct" and numbers else len(numbers) + 1
            there.add(form, ballot(number, draw.choice(AGAINST[:3])), str(step), again=True)
        for _ in range(draw.choice((0, 0, 0, 0, 1, 2))):
            assert take_back(desk, here.path.name, there.path.read_bytes()).problems == ()
            assert EntryLog(here.path, here.signs).read().numbered == [*there.read().numbered, own]


def test_an_old_file_takes_no_correction_back(congress: Path) -> None:
    desk = Desk(congress)
    log = desk.log(contest := typed(desk, FIRST, AGAINST[:2]), FIRST)
    old = log.path.read_bytes()
    log.add(Form.of(contest), ballot(2, "12"), "corrected", again=True)
    assert take_back(desk, log.path.name, old).problems == ()
    assert against(log.read().ballots[2]) == "12"


def test_a_dispute_is_told_with_the_result(
    page: Any, start: Callable[..., Started], congress: Path, tmp_path: Path
) -> None:
    desk = Desk(few(congress))
    here = desk.log(contest := typed(desk, FIRST, AGAINST[:3]), FIRST)
    there = EntryLog(tmp_path / "there" / here.path.name, here.signs)
    there.add(Form.of(contest), ballot(3, AGAINST[2]), "theirs")  # another paper, which looks alike
    take_back(desk, here.path.name, there.path.read_bytes())
    started = start(congress)
    page.goto(started.addresses["count"])
    page.get_by_role("button", name="计票").click()
    page.get_by_text("只算了这里的：3").wait_for()
    page.goto(started.entry("committee"))
    type_ballot(page, 3, ["-", "Enter"])
    page.get_by_text("第 3 张已存").wait_for()
    page.goto(started.addresses["count"])
    assert "两台电脑" not in page.inner_text("main")


def test_every_command_tells_of_a_dispute_until_it_is_looked_at(tmp_path: Path) -> None:
    desk = a_desk(tmp_path, *["○○○○○○○××"] * 10)
    here, form = desk.log(contest := desk.election().contests[0], FIRST), Form.of(contest)
    there = EntryLog(tmp_path / "there" / here.path.name, here.signs)
    there.add(form, ballot(3, "12"), "theirs")

    def told(*commands: str) -> list[bool]:
        write_ballots(desk, desk.election())
        return ["T852" in tally(*command.split(), cwd=desk.folder).err for command in commands]

    assert told("count ballots.xlsx") == [False]
    take_back(desk, here.path.name, there.path.read_bytes())
    assert is_outdated(desk, last_record(desk.folder))  # though no ballot has changed
    assert all(told("count ballots.xlsx", "report --only D12 --format txt", "verify", "next"))
    shutil.copytree(desk.folder, sealed := tmp_path / "copy" / "town")
    assert all("T852" in tally(command, cwd=sealed).err for command in ("seal", "verify"))
    here.add(form, here.read().ballots[3], "looked at", again=True)
    assert take_back(desk, here.path.name, there.path.read_bytes()).problems == ()
    assert told("count ballots.xlsx", "verify") == [False, False]
    there.add(form, ballot(3, "13"), "corrected there", again=True)
    assert [one.code for one in take_back(desk, here.path.name, there.path.read_bytes()).problems] == ["T852"]


def test_what_was_typed_on_another_form_there_is_known_here(congress: Path, tmp_path: Path) -> None:
    desk = Desk(congress)
    form = Form.of(contest := desk.election().contests[0])
    there = EntryLog(tmp_path / "there" / "committee-甲.jsonl", desk.log(contest, FIRST).signs)
    there.add(Form(form.candidates[::-1], form.positions), ballot(1, "12"), "reversed")
    there.add(form, TypedBallot(2, (*"○" * 7, "×", "")), "blank")
    there.add(form, ballot(3, "12"), "plain")
    edit_settings(congress, ('"L1"', '"L3"'))
    take_back(desk := Desk(congress), there.path.name, there.path.read_bytes())
    assert [(one.code, one.numbers) for one in typing_doubts(desk)] == [("T219", (1,)), ("T869", (2,))]


def test_each_side_strikes_out_one_of_two(congress: Path, tmp_path: Path) -> None:
    desk = Desk(congress)
    here = desk.log(typed(desk, FIRST, ("89", "79", "79", "19")), FIRST)
    there = EntryLog(Path(shutil.copytree(here.path.parent, tmp_path / "there")) / here.path.name, here.signs)
    here.renumber(Renumbering(2, twice=True))
    there.renumber(Renumbering(3, twice=True))
    [said] = take_back(desk, here.path.name, there.path.read_bytes()).problems
    assert ([*map(against, here.read().numbered)], said.found.values["numbers"]) == (["89", "79", "19"], "2")


def test_the_file_of_an_earlier_vote(congress: Path) -> None:
    later = Path(shutil.copytree(congress, congress / "next" / "revote", ignore=shutil.ignore_patterns("next")))
    log = Desk(congress).log(typed(Desk(congress), FIRST, AGAINST[:2]), FIRST)
    with pytest.raises(Problems) as refused:
        take_back(Desk(later), log.path.name, log.path.read_bytes())
    assert "此前一次投票" in str(refused.value.problems[0].found)


def test_striking_out_moves_no_other_part(
    page: Any, start: Callable[..., Started], congress: Path, tmp_path: Path
) -> None:
    desk = Desk(congress)
    here = desk.log(contest := typed(desk, FIRST, ("89", "89", "79")), FIRST)
    there = EntryLog(tmp_path / "there" / here.path.name, here.signs)
    there.add(Form.of(contest), ballot(4, "12"), "theirs")
    take_back(desk, here.path.name, there.path.read_bytes())
    page.goto(start(congress).entry("committee"))
    type_ballot(page, 4, [*"---", "Delete", "Delete", "1", "9", "Enter"])
    page.get_by_text("第 3 张已存").wait_for()
    assert [*map(against, here.read().numbered)] == ["89", "79", "19", "12"]


def test_a_dispute_ends_when_the_other_ballot_has_room(congress: Path, tmp_path: Path) -> None:
    desk = Desk(congress)
    here = desk.log(contest := typed(desk, FIRST, ("89", "89", "79")), FIRST)
    there = EntryLog(tmp_path / "there" / here.path.name, here.signs)
    there.add(Form.of(contest), ballot(3, "12"), "theirs")
    assert take_back(desk, here.path.name, there.path.read_bytes()).problems
    here.renumber(Renumbering(2, twice=True))
    assert take_back(desk, here.path.name, there.path.read_bytes()).problems == ()
    assert [*map(against, here.read().numbered)] == ["89", "79", "12"]


def test_the_numbers_of_the_last_part_run_out(page: Any, start: Callable[..., Started], congress: Path) -> None:
    desk = Desk(few(congress, 12))
    contest = desk.election().contests[0]
    desk.log(contest, FIRST).add(Form.of(contest), ballot(11, "12"), "begun here")
    page.goto(start(congress).entry("committee"))
    type_ballot(page, 12, [*"89", "Enter"])
    page.get_by_text("票号回到了第 1 张").wait_for()
