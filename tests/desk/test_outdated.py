"""A result that the folder no longer gives: nobody is led to sign it."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Any
from urllib.parse import urljoin

import pytest

from at_the_desk import Started, few
from building import a_workbook, ballot_rows
from calling import a_desk, type_in
from ruling import LETTERS
from running import tally
from tally.desk.announcement import last_record
from tally.desk.ballots_file import write_ballots
from tally.desk.day import steps
from tally.desk.desk import FIRST, SECOND, Desk
from tally.desk.outdated import is_outdated
from tally.desk.typed import Form, TypedBallot
from tally.folder.election import read_election
from tally.records.count_election import count_election
from tally.records.publish import publish

BALLOT = ("○",) * 7 + ("×",) * 2


def type_again(desk: Desk) -> None:
    contest = desk.election().contests[0]
    for typist in (FIRST, SECOND):
        ballot = TypedBallot(2, BALLOT[::-1])
        desk.log(contest, typist).add(Form.of(contest), ballot, f"{typist} again", again=True)


def correct_the_list(desk: Desk) -> None:
    file = desk.folder / "election.toml"
    file.write_text(file.read_text("utf-8").replace("= 7\n", "= 6\n", 1), "utf-8")


def decide(desk: Desk) -> None:
    (desk.folder / "rulings.toml").write_text("schema = 1\n", "utf-8")


@pytest.fixture
def counted(congress: Path) -> Desk:
    """Three ballots, typed by both and counted."""
    desk = Desk(few(congress))
    contest = desk.election().contests[0]
    for typist in (FIRST, SECOND):
        for number in (1, 2, 3):
            desk.log(contest, typist).add(Form.of(contest), TypedBallot(number, BALLOT), f"{typist}{number}")
    election = read_election(desk.folder / "election.toml")
    paths = write_ballots(desk, election)
    publish(count_election(election, paths)[1], desk.folder / "out", election, paths)
    return desk


@pytest.mark.parametrize("change", [type_again, correct_the_list, decide])
def test_changed_since_the_count(counted: Desk, change: Callable[[Desk], None]) -> None:
    assert not is_outdated(counted, last_record(counted.folder))
    assert [step.page for step in steps(counted) if not step.done] == ["papers"]
    change(counted)
    assert is_outdated(counted, last_record(counted.folder))
    assert next(step.page for step in steps(counted) if not step.done) == "count"


def test_the_desk_asks_what_the_command_asks(counted: Desk, start: Callable[..., Started], page: Any) -> None:
    (counted.folder / "ballots-更正.xlsx").touch()
    page.goto(start(counted.folder).addresses["desk"])
    page.goto(urljoin(page.url, "/host/count"))
    page.locator("main form button").last.click()
    page.get_by_text("像是同一份录入表").wait_for()
    page.goto(urljoin(page.url, "/host/count"))
    page.get_by_text("像是同一份录入表").wait_for()


@pytest.mark.parametrize(("typist", "typed", "outdated"), [("甲", 10, True), ("甲", 2, False), ("乙", 10, False)])
@pytest.mark.parametrize("name", ["ballots.xlsx", "一组.xlsx"])
def test_typed_here_beside_a_workbook_from_elsewhere(
    name: str, typist: str, typed: int, outdated: bool, tmp_path: Path
) -> None:
    desk = a_desk(tmp_path)
    a_workbook(desk.folder / name, {"党委委员": ballot_rows(["○○○○○○○××"] * 10, ("票号", *LETTERS))})
    assert "T873" not in tally("count", name, cwd=desk.folder).err
    type_in(desk, *["○○○○○○×○×"] * typed, typist=typist)
    assert is_outdated(desk, last_record(desk.folder)) == outdated
    for command in (("count", name), ("report", "--only", "D12", "--format", "txt"), ("seal",), ("verify",)):
        assert f"committee-{typist}.jsonl" in tally(*command, cwd=desk.folder).err, command


@pytest.mark.parametrize("first", ["the desk", "the workbook"])
def test_a_workbook_put_aside_is_not_forgotten(
    first: str, page: Any, start: Callable[..., Started], tmp_path: Path
) -> None:
    folder = a_desk(tmp_path, *["○○○○○○○××"] * 6, *["○○○○○○×○×"] * 4).folder
    page.goto(start(folder).addresses["count"])
    if first == "the desk":
        page.get_by_role("button", name="计票").click()
        page.get_by_text("核验码").wait_for()
    corrected = ballot_rows([*["○○○○○○○××"] * 4, *["○○○○○○×○×"] * 6], ("票号", *LETTERS))
    a_workbook(folder / "ballots.xlsx", {"党委委员": corrected})
    assert tally("count", "ballots.xlsx", cwd=folder).status == 0
    page.goto(page.url)
    page.get_by_role("button", name="计票").click()
    page.get_by_role("link", name="文书", exact=True).click()
    page.get_by_text("T873").wait_for()
