"""Typing paper ballots: what was said to be kept is there, and what is unlikely is asked about."""

from __future__ import annotations

import json
import random
import signal
import socket
from collections.abc import Callable
from pathlib import Path
from typing import Any

from at_the_desk import Started, few, press, type_ballot, wait_for
from building import edit_settings
from tally.desk.entry_log import EntryLog, entry_file
from tally.desk.typed import Form, TypedBallot
from tally.folder.election import read_election

TO_SEVEN = ("8", "9", "Enter")  # nine candidates for seven seats


def kept(folder: Path, name: str = "committee-甲") -> list[dict[str, Any]]:
    """Return the ballots of an entry file, the forms between them left out."""
    lines = (folder / "entry" / f"{name}.jsonl").read_text(encoding="utf-8").splitlines()
    return [line for line in map(json.loads, lines) if "number" in line]


def test_killed_again_and_again(page: Any, start: Callable[..., Started], congress: Path) -> None:
    moments, said, killed = random.Random(23), [], 0
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = str(free.getsockname()[1])  # a browser remembers by address what it sent; other desks run beside this
    for _ in range(25):
        desk = start(congress, "--port", port)
        page.goto(desk.entry("committee"))
        number = int(page.evaluate("document.body.dataset.next"))
        if killed:
            page.get_by_text(f"第 {killed} 张断开{'以前已经存好' if number > killed else '时没有存'}").wait_for()
        assert number == len(said) + 1 or number == len(said) + 2  # one may be kept that nobody was told of
        said = list(range(1, number))
        for key in TO_SEVEN:
            press(page, key)
        if moments.random() < 0.5:
            wait_for(page, "saved", number)
        desk.stop(signal.SIGKILL)
        page.wait_for_timeout(100)
        was_told = page.evaluate("document.body.dataset.saved") == str(number)
        said += [number] if was_told else []
        killed = 0 if was_told else number
    numbers = [ballot["number"] for ballot in kept(congress)]
    assert len(set(numbers)) == len(numbers)
    assert set(said) <= set(numbers) <= {*said, len(said) + 1}


def test_two_pages_of_one_typist(page: Any, start: Callable[..., Started], congress: Path) -> None:
    desk = start(congress)
    other = page.context.new_page()
    for one in (page, other):
        one.goto(desk.entry("committee"))
    for round_ in range(4):
        for one, mark in ((page, "1"), (other, "2")):
            for key in (mark, "9", "Enter"):
                press(one, key)
        other.wait_for_function("count => Number(document.body.dataset.saved) >= count", arg=2 * round_ + 1)
        page.wait_for_function("count => Number(document.body.dataset.saved) >= count", arg=2 * round_ + 1)
    signs = [ballot["signs"] for ballot in kept(congress)]
    assert [ballot["number"] for ballot in kept(congress)] == list(range(1, 9))
    assert sum(sign[0] == "×" for sign in signs) == sum(sign[1] == "×" for sign in signs) == 4


def test_typed_without_looking(page: Any, start: Callable[..., Started], congress: Path) -> None:
    """Eyes on the paper: the reminder after 25 ballots takes no keys, and what comes after the last ballot is told."""
    election = read_election(few(congress, 27) / "election.toml")
    form = Form.of(election.contests[0])
    log = EntryLog(entry_file(congress, "committee", "甲"), {"approve": "○", "oppose": "×"})
    for number in range(1, 25):
        log.add(form, TypedBallot(number, ("○",) * 7 + ("×",) * 2), str(number))
    page.goto(start(congress).entry("committee"))
    for key in ("7", "8", "Enter", "7", "9", "Enter", *TO_SEVEN):
        press(page, key)
    page.get_by_text("录完了：27 张").wait_for()
    assert ["".join(ballot["signs"]) for ballot in kept(congress)[-3:]] == ["○○○○○○××○", "○○○○○○×○×", "○○○○○○○××"]
    press(page, "8")
    page.get_by_text("没有录进去").wait_for()
    press(page, "+")
    type_ballot(page, 28, TO_SEVEN)
    page.get_by_text("多录了 1 张").wait_for()


def test_one_choice_too_many(page: Any, start: Callable[..., Started], congress: Path) -> None:
    page.goto(start(congress).entry("committee"))
    for key in ("9", "Enter", "Enter", "7", "Enter", ".", "1"):
        press(page, key)
        assert page.evaluate("document.body.dataset.saved") == "0"
    press(page, "8")
    wait_for(page, "saved", 1)
    assert kept(congress)[0]["signs"] == ["○"] * 8 + ["×"]
    for key in ("9", "Enter", "8", "9", "Enter", "8"):  # somebody types on without looking
        press(page, key)
    page.get_by_text("上一张也多选了").wait_for()
    assert len(kept(congress)) == 1
    for key in ("*", "8"):
        press(page, key)
    wait_for(page, "saved", 2)


def test_every_key(page: Any, start: Callable[..., Started], congress: Path) -> None:
    page.goto(start(congress).entry("committee"))
    typed = {
        ("1", "1", "8", "9"): "○○○○○○○××",
        (".", "8", "9"): "○○○○○○○--",
        ("8", ".", "9"): "○○○○○○○×-",
        ("0", "1", "3"): "○-○------",
        ("8", "*", "9", "2"): "○○○○○○○×!",
        ("8", "*", "9", "1"): "○○○○○○○×√",
        ("1", "2", "3", "Backspace", "1", "2"): "××○○○○○○○",
    }
    for number, (keys, signs) in enumerate(typed.items(), start=1):
        type_ballot(page, number, [*keys, "Enter"])
        shown = {"": "-", "○×": "!"}
        assert "".join(shown.get(sign, sign) for sign in kept(congress)[-1]["signs"]) == signs
    type_ballot(page, 8, ["0", "1", "+", "钱夏至", "Enter", "+", "冯雨水", "*", "Enter", "Enter"])
    assert kept(congress)[-1]["names"] == [["钱夏至", "○"], ["冯雨水", ""]]
    type_ballot(page, 9, ["/", "4", "Enter"])
    assert kept(congress)[-1]["void"] == "破损"


def test_back_to_an_earlier_ballot(page: Any, start: Callable[..., Started], congress: Path) -> None:
    page.goto(start(congress).entry("committee"))
    for number in (1, 2):
        type_ballot(page, number, TO_SEVEN)
    for key in ("7", "8", "-", "-"):  # the ballot in the hand is begun; the first one was wrong
        press(page, key)
    wait_for(page, "next", 1)
    for key in ("9", "7", "Enter"):
        press(page, key)
    wait_for(page, "next", 3)
    type_ballot(page, 3, ["Enter"])
    assert [(ballot["number"], "".join(ballot["signs"])) for ballot in kept(congress)] == [
        (1, "○○○○○○○××"), (2, "○○○○○○○××"), (1, "○○○○○○××○"), (3, "○○○○○○××○")]  # fmt: skip


def test_a_correction_is_not_left_unsaved(page: Any, start: Callable[..., Started], congress: Path) -> None:
    page.goto(start(congress).entry("committee"))
    for number in (1, 2):
        type_ballot(page, number, TO_SEVEN)
    type_ballot(page, 3, ["-", "1", "-", "Backspace", "-", "7", "g", "2", "Enter", "+", *TO_SEVEN])
    assert [(ballot["number"], "".join(ballot["signs"])) for ballot in kept(congress)[2:]] == [
        (1, "○○○○○○×××"), (3, "○○○○○○○××")]  # fmt: skip


def test_going_on_keeps_a_changed_answer(page: Any, start: Callable[..., Started], congress: Path) -> None:
    page.goto(start(congress).addresses["desk"])
    page.click("nav >> text=到会")
    page.wait_for_load_state()
    page.fill('[name="attendance.present"]', "149")
    with page.expect_navigation():
        page.click("text=接着下一步")
    assert "149" in (congress / "election.toml").read_text(encoding="utf-8")


def test_an_old_page_takes_back_no_later_answer(page: Any, start: Callable[..., Started], congress: Path) -> None:
    page.goto(start(congress).addresses["desk"])
    page.click("nav >> text=到会")
    page.fill('[name="attendance.leave"]', "3")
    edit_settings(congress, ("= 148", "= 149"))
    with page.expect_navigation():
        page.click("text=存好")
    assert [page.input_value(f'[name="attendance.{key}"]') for key in ("present", "leave")] == ["149", "3"]


def test_a_workbook_does_not_make_way_for_nothing(page: Any, start: Callable[..., Started], congress: Path) -> None:
    (congress / "ballots.xlsx").write_bytes(b"typed elsewhere")
    page.goto(start(congress).addresses["count"])
    with page.expect_navigation():
        page.click("main button")
    assert (congress / "ballots.xlsx").read_bytes() == b"typed elsewhere"
    assert "tally count" in page.inner_text("main")
