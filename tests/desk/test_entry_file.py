"""The file of what one typist typed: whole at any moment, and a change by hand shows."""

from __future__ import annotations

import errno
import json
import subprocess
import sys
from pathlib import Path

import pytest

from tally.desk.desk import Desk
from tally.desk.entry_log import EntryLog, NumberTakenError
from tally.desk.take_back import take_back
from tally.desk.typed import Form, TypedBallot
from tally.domain.problem import Problems

SIGNS = {"approve": "○", "oppose": "×", "abstain": ""}
FORM = Form(("甲一", "乙二"), 0)


def ballot(number: int, signs: str = "○×") -> TypedBallot:
    return TypedBallot(number, tuple(signs))


@pytest.fixture
def log(tmp_path: Path) -> EntryLog:
    """Three ballots: the second one was typed twice."""
    log = EntryLog(tmp_path / "entry" / "committee-甲.jsonl", SIGNS)
    for number, signs in ((1, "○×"), (2, "○○"), (3, "××")):
        log.add(FORM, ballot(number, signs), str(number))
    log.add(FORM, ballot(2, "×○"), "again", again=True)
    return log


def again(log: EntryLog) -> EntryLog:
    return EntryLog(log.path, SIGNS)


def test_what_was_typed_stands(log: EntryLog) -> None:
    read = again(log).read()
    assert [(one.number, "".join(one.signs)) for one in read.numbered] == [(1, "○×"), (2, "×○"), (3, "××")]
    assert (read.problems, read.free(), read.free(2, most=3)) == ((), 4, 4)
    assert len(log.path.read_bytes().splitlines()) == 5  # the form, and every ballot: what was replaced stays


def test_a_number_that_is_taken_is_refused_unless_it_is_meant(log: EntryLog) -> None:
    with pytest.raises(NumberTakenError):
        log.add(FORM, ballot(1, "××"), "other page")
    assert log.add(FORM, ballot(3, "××"), "3") == log.read()  # sent twice, kept once


def test_a_line_cut_off_was_never_kept(log: EntryLog) -> None:
    whole = log.path.read_bytes()
    log.path.write_bytes(whole[:-20])
    read = again(log).read()
    assert "".join(read.ballots[2].signs) == "○○"
    assert [problem.code for problem in read.problems] == ["T840"]
    assert again(log).add(FORM, ballot(4), "next").free() == 5
    assert again(log).read().problems == ()


def test_a_full_disk_keeps_nothing_by_halves(log: EntryLog, monkeypatch: pytest.MonkeyPatch) -> None:
    before = log.path.read_bytes()

    def full(handle: int) -> None:
        raise OSError(errno.ENOSPC, "No space left on device")

    with monkeypatch.context() as patched:
        patched.setattr("os.fsync", full)
        with pytest.raises(Problems) as refused:
            log.add(FORM, ballot(4), "next")
    assert [problem.code for problem in refused.value.problems] == ["T640"]
    assert log.path.read_bytes() == before
    assert log.add(FORM, ballot(4, "××"), "next").free() == 5


def test_a_line_changed_by_hand_no_longer_counts(log: EntryLog) -> None:
    lines = log.path.read_text(encoding="utf-8").splitlines()
    lines[1] = lines[1].replace("×", "○")
    log.path.write_text("\n".join([*lines, ""]), encoding="utf-8")
    read = again(log).read()
    assert sorted(read.ballots) == [2, 3]
    assert "第1张" in str(read.problems[0].found)
    assert read.free(3, most=3) == 1


def test_marks_follow_their_candidates(log: EntryLog) -> None:
    other = Form(("乙二", "甲一"), 0)
    read = log.add(other, ballot(4, "○×"), "4")
    assert ["".join(one.signs) for one in read.numbered] == ["×○", "○×", "××", "○×"]
    assert again(log).read().numbered == read.numbered


WRITER = """
import sys
from pathlib import Path
from tally.desk.entry_log import EntryLog, NumberTakenError
from tally.desk.typed import Form, TypedBallot
log = EntryLog(Path(sys.argv[1]), {"approve": "○", "oppose": "×", "abstain": ""})
name, form = sys.argv[2], Form(("甲一", "乙二"), 0)
for _ in range(20):
    while True:
        number = log.read().free()
        try:
            log.add(form, TypedBallot(number, ("○", "×"), remark=name), f"{name}{number}")
            break
        except NumberTakenError:
            pass
"""


def test_two_programs_at_once(tmp_path: Path) -> None:
    path = tmp_path / "entry" / "committee-甲.jsonl"
    writers = [subprocess.Popen([sys.executable, "-c", WRITER, str(path), name]) for name in "ab"]
    assert [writer.wait() for writer in writers] == [0, 0]
    read = EntryLog(path, SIGNS).read()
    assert (sorted(read.ballots), read.problems) == (list(range(1, 41)), ())
    assert sorted(one.remark for one in read.numbered) == ["a"] * 20 + ["b"] * 20


def test_from_another_computer(congress: Path, tmp_path: Path) -> None:
    desk = Desk(congress)
    contest = desk.election().contests[1]
    form, here, there = Form.of(contest), desk.log(contest, "甲"), EntryLog(tmp_path / "there", SIGNS)
    for log, numbers in ((here, (1, 2)), (there, (1, 2, 3))):
        for number in numbers:
            signs = "○○○○○×" if number == 1 or log is here else "×○○○○○"
            log.add(form, ballot(number, signs), str(number))
    taken = take_back(desk, "discipline-甲.jsonl", there.path.read_bytes())
    assert (taken.said.values["added"], taken.said.values["there"]) == (1, 2)
    assert [(problem.code, problem.found.values["numbers"]) for problem in taken.problems] == [("T852", "2")]
    kept = [json.loads(line)["number"] for line in here.path.read_text(encoding="utf-8").splitlines()[1:]]
    assert kept == [1, 2, 3]
    with pytest.raises(Problems):
        take_back(desk, "result.json", b"{}")
