"""A tie in the hall: the vote between the two is prepared and opened from the page that shows it."""

from __future__ import annotations

import os
import signal
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any
from unittest.mock import patch

import pytest

from at_the_desk import Started
from building import a_workbook
from calling import a_desk
from running import tally
from tally.desk.prepared_votes import obsolete
from tally.desk.typed import Form, TypedBallot
from tally.folder.election import read_election
from tally.records.atomic import SEAL


def test_a_tie_leads_to_the_next_vote(page: Any, start: Callable[..., Started], tmp_path: Path) -> None:
    tie = ["○○○○○○○××"] * 4 + ["○○○○○○×○×"] * 4 + ["×○○○○○○○×"] * 2
    folder = a_desk(tmp_path, *tie).folder
    started = start(folder)
    page.goto(started.addresses["count"])
    page.get_by_role("button", name="计票").click()
    page.get_by_role("link", name="准备下一次投票").click()
    page.get_by_role("button", name="准备").click()
    page.get_by_role("button", name="再次投票").wait_for()
    (folder / "next" / "plenary-committee").mkdir()  # its candidates are not nominated yet
    (folder / "next" / "plenary-committee" / "election.toml").write_text('stage = "plenary"\n', "utf-8")
    page.reload()
    page.get_by_role("button", name="第一次全体会议").wait_for()
    page.get_by_role("button", name="再次投票").click()
    page.get_by_role("heading", name="填实到人数").or_(
        page.get_by_role("heading", name="填发出和收回的张数")
    ).wait_for()
    assert page.url.partition("/host")[0] != started.addresses["desk"].partition("/host")[0]
    assert started.stop(signal.SIGTERM)[0] in (0, -signal.SIGTERM)
    page.wait_for_timeout(1000)
    assert not page.evaluate(
        "fetch('/host/', {cache: 'no-store'}).then(() => true, () => false)"
    )  # it ended with the first one


@pytest.mark.parametrize(
    ("corrected", "left"),
    [("○×○○○○○×○", ["revote"]), ("○○○○○○×○×", ["plenary-committee", "replaced"])],
    ids=["the same tie", "no tie"],
)
def test_a_correction_after_the_next_vote_was_prepared(
    corrected: str, left: list[str], page: Any, start: Callable[..., Started], tmp_path: Path
) -> None:
    desk = a_desk(tmp_path, *["○○○○○○○××"] * 4, *["○○○○○○×○×"] * 4, *["×○○○○○○○×"] * 2)
    started, contest = start(desk.folder), desk.election().contests[0]

    def count_and_prepare(button: str) -> None:
        page.goto(started.addresses["count"])
        page.get_by_role("button", name="计票").click()
        page.get_by_text("核验码").first.wait_for()
        page.goto(page.url.replace("/count", "/next"))
        assert "再次投票" not in page.get_by_role("button").all_inner_texts()
        page.get_by_role("button", name=button).click()
        page.get_by_text("在自己的计票台里办").wait_for()

    count_and_prepare("准备")
    desk.log(contest, "甲").add(Form.of(contest), TypedBallot(1, (*corrected,)), "corrected", again=True)
    page.goto(page.url)
    page.get_by_text("T698").wait_for()
    count_and_prepare("照新的结果准备")
    assert sorted(path.name for path in (desk.folder / "next").iterdir()) == left
    if left == ["revote"]:
        assert read_election(desk.folder / "next" / "revote" / "election.toml", before_the_vote=True).previous
    else:
        assert (tally("seal", cwd=desk.folder).status, tally("verify", cwd=desk.folder).status) == (0, 0)


@pytest.mark.skipif(os.name != "posix", reason="a starter for Linux")
def test_the_starter_finds_the_program(tmp_path: Path) -> None:
    """In a folder that was brought on a stick, the interpreter alone does not know the program."""
    from tally.desk.starter import write_starter

    starter = write_starter(tmp_path)
    assert starter is not None
    bare = {name: value for name, value in os.environ.items() if name != "PYTHONPATH"}
    text = starter.read_text("utf-8").replace('" -m tally', '" -S -c "import tally" -m tally')
    assert subprocess.run(["sh", "-c", text], env=bare, check=False).returncode == 0


def test_a_revote_stands_when_the_other_committee_is_corrected(tmp_path: Path) -> None:
    def record(code: str, *discipline: str) -> dict[str, Any]:
        tied = {"status": "revote", "open_seats": 1, "elected": ["甲"], "tied": ["乙", "丙"]}
        done = {"status": "complete", "open_seats": 0, "elected": discipline, "tied": []}
        contests = [{"id": key, "office": key, "seats": 2, "outcome": one} for key, one in (("a", tied), ("b", done))]
        return {"check_code": code, "election": dict.fromkeys(("rules", "mode", "stage")), "contests": contests}

    (vote := tmp_path / "next" / "revote" / "out").mkdir(parents=True)
    (vote.parent / "election.toml").write_text('[previous]\ncheck_code = "old"\n', "utf-8")
    with patch("tally.desk.prepared_votes.read_record", return_value=record("old", "丁", "戊")):
        assert obsolete(tmp_path, record("new", "丁", "己")) == {vote.parent: True}
        (vote / SEAL).touch()
        assert obsolete(tmp_path, record("new", "丁", "己")) == {}


def test_only_the_votes_that_go_by_a_corrected_committee_are_put_aside(
    page: Any, start: Callable[..., Started], tmp_path: Path
) -> None:
    desk = a_desk(tmp_path, *["○○○○○○○××"] * 4, *["○○○○○○×○×"] * 4, *["×○○○○○○○×"] * 2)
    with (desk.folder / "election.toml").open("a", encoding="utf-8") as file:
        file.write('[[contest]]\nid = "discipline"\noffice = "纪委委员"\nseats = 3\ncandidates = "纪委.xlsx#S"\n')
        file.write("issued = 10\ncollected = 10\n")
    a_workbook(desk.folder / "纪委.xlsx", {"S": [("姓名",), *zip(("田处暑", "许冬至", "吴霜降", "赵立夏"))]})
    started, contest = start(desk.folder), desk.election().contests[1]

    def count(*ballots: str) -> None:
        for number, signs in enumerate(ballots, start=1):
            desk.log(contest, "甲").add(
                Form.of(contest), TypedBallot(number, (*signs,)), signs + str(number), again=True
            )
        page.goto(started.addresses["count"])
        page.get_by_role("button", name="计票").click()
        page.get_by_text("核验码").first.wait_for()
        page.goto(page.url.replace("/count", "/next"))

    count(*["○○○×"] * 6, *["○○×○"] * 4)
    page.get_by_role("button", name="准备").click()
    page.get_by_text("在自己的计票台里办").wait_for()
    count(*["○○×○"] * 2)
    assert [vote in page.inner_text("main") for vote in ("再次投票", "第一次全体会议")] == [False, True]
    page.get_by_role("button", name="照新的结果准备").click()
    page.get_by_role("button", name="再次投票").click()
    page.get_by_text("人数起初是照上一次投票写的").wait_for()
    started.stop(signal.SIGTERM)  # and with it the revote's desk
    votes = sorted(
        path.parent.relative_to(desk.folder / "next").as_posix() for path in desk.folder.glob("next/**/*.toml")
    )
    assert votes == ["plenary-discipline", "replaced/plenary-discipline-1", "revote"]


@pytest.mark.skipif(sys.platform != "linux", reason="other systems have no second address of their own")
@pytest.mark.parametrize(("options", "host"), [(("--lan", "127.0.0.2"), "127.0.0.2"), ((), "localhost")])
def test_the_next_vote_is_at_the_same_address(
    options: tuple[str, ...], host: str, page: Any, start: Callable[..., Started], tmp_path: Path
) -> None:
    started = start(a_desk(tmp_path, *["○○○○○○○××"] * 4, *["○○○○○○×○×"] * 4, *["×○○○○○○○×"] * 2).folder, *options)
    page.goto(started.addresses["count"].replace("127.0.0.1", host))
    page.get_by_role("button", name="计票").click()
    page.get_by_role("link", name="准备下一次投票").click()
    page.get_by_role("button", name="准备").click()
    try:
        page.get_by_role("button", name="再次投票").click()
        page.get_by_role("heading", name="填发出和收回的张数").wait_for()
        assert page.url.startswith(f"http://{host}:")
    finally:  # killed instead, it would leave the second desk running, and its pipes open
        started.stop(signal.SIGTERM)
