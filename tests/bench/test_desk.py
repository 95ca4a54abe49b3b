"""The desk: how long people wait for its first page, for a key to show, and for a ballot to be on the disk."""

from __future__ import annotations

import os
import shutil
from collections.abc import Iterator
from http.cookiejar import CookieJar
from pathlib import Path
from typing import Any
from urllib.request import HTTPCookieProcessor, build_opener

import pytest

from at_the_desk import CHROMIUM, Started
from tally.desk.entry_log import EntryLog
from tally.desk.typed import Form, TypedBallot

SAMPLE = Path(__file__).parents[2] / "sample_ballots" / "congress"
SIGNS = {"approve": "○", "oppose": "×", "abstain": ""}
FORM = Form(tuple(f"人{at}" for at in range(9)), 0)
PRESSED = """async key => {
  document.dispatchEvent(new KeyboardEvent("keydown", {key, bubbles: true}));
  await new Promise(requestAnimationFrame);
}"""


@pytest.fixture
def congress(tmp_path: Path) -> Path:
    return Path(shutil.copytree(SAMPLE, tmp_path / "congress", ignore=shutil.ignore_patterns("out", "ballots*.xlsx")))


@pytest.mark.benchmark(group="the desk")
def test_from_the_command_to_the_first_page(benchmark: Any, congress: Path) -> None:
    def opened() -> None:
        desk = Started(congress)
        with build_opener(HTTPCookieProcessor(CookieJar())).open(desk.addresses["desk"]) as page:
            assert page.status == 200
        desk.process.kill()
        desk.process.communicate()

    benchmark.pedantic(opened, rounds=5)


def a_ballot(number: int) -> TypedBallot:
    return TypedBallot(number, tuple("○○○○○○○××"))


@pytest.mark.benchmark(group="the desk")
def test_a_ballot_written_and_synced(benchmark: Any, tmp_path: Path) -> None:
    log, numbers = EntryLog(tmp_path / "entry" / "committee-甲.jsonl", SIGNS), iter(range(1, 1000))

    def add() -> None:
        number = next(numbers)
        log.add(FORM, a_ballot(number), str(number))

    benchmark.pedantic(add, rounds=200)


@pytest.mark.benchmark(group="the desk")
def test_five_thousand_ballots_opened(benchmark: Any, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    path = tmp_path / "entry" / "committee-甲.jsonl"
    with monkeypatch.context() as unsynced:
        unsynced.setattr(os, "fsync", lambda file: None)
        log = EntryLog(path, SIGNS)
        for number in range(1, 5001):
            log.add(FORM, a_ballot(number), str(number))
    assert len(benchmark.pedantic(lambda: EntryLog(path, SIGNS).read(), rounds=5).numbered) == 5000


@pytest.fixture
def page(congress: Path) -> Iterator[Any]:
    api = pytest.importorskip("playwright.sync_api")
    desk = Started(congress)
    with api.sync_playwright() as driver:
        browser = driver.chromium.launch(executable_path=CHROMIUM)
        opened = browser.new_page()
        opened.goto(desk.entry("committee"))
        yield opened
        browser.close()
    desk.process.kill()
    desk.process.communicate()


@pytest.mark.benchmark(group="the desk")
def test_a_key_shows_in_the_browser(benchmark: Any, page: Any) -> None:
    benchmark.pedantic(page.evaluate, (PRESSED, "9"), rounds=50)
