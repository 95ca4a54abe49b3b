"""A browser for the whole module, and a desk on a copy of the sample congress."""

from __future__ import annotations

import os
import shutil
from collections.abc import Callable, Generator, Iterator
from contextlib import suppress
from pathlib import Path
from typing import Any

import pytest

from at_the_desk import CHROMIUM, PATIENCE, Started

SAMPLE = Path(__file__).parents[2] / "sample_ballots" / "congress"


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Let nobody who runs the rest of the tests wait for a browser."""
    for item in items:
        if Path(__file__).parent in item.path.parents:
            item.add_marker(pytest.mark.long)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item: pytest.Function) -> Generator[None, pytest.TestReport, pytest.TestReport]:
    """Show what a page said and sent when its test failed: a timeout names only what was waited for."""
    report = yield
    if report.failed and report.when == "call" and (page := item.funcargs.get("page")):
        with suppress(Exception):  # a page that is gone must not hide the failure
            report.sections.append(("the page", _as_it_stands(page)))
    return report


def _as_it_stands(page: Any) -> str:
    sent = (f"{one.method} {one.url}: {one.failure or one.timing['responseEnd']}" for one in page.requests())
    return "\n".join((page.inner_text("body", timeout=1000), *sent))


@pytest.fixture(scope="module")  # other files of the same process start one of their own
def browser() -> Iterator[Any]:
    """Start Chromium; without one the tests are skipped, but where everything must be there they fail."""
    if CHROMIUM is None:
        (pytest.fail if os.environ.get("CI") == "true" else pytest.skip)("no Chromium: scripts/viewers.sh installs it")
    api = pytest.importorskip("playwright.sync_api", reason="playwright is not installed")
    with api.sync_playwright() as driver:
        started = driver.chromium.launch(executable_path=CHROMIUM, args=["--no-sandbox"])
        yield started
        started.close()


@pytest.fixture
def page(browser: Any) -> Iterator[Any]:
    """Open a page on an office laptop; an error in its script fails the test."""
    context = browser.new_context(viewport={"width": 1366, "height": 768})
    context.set_default_timeout(PATIENCE)
    page = context.new_page()
    errors: list[str] = []
    page.on("pageerror", lambda error: errors.append(str(error)))
    yield page
    context.close()
    assert errors == []


@pytest.fixture
def congress(tmp_path: Path) -> Path:
    """Copy the sample congress without the ballots that somebody typed already."""
    return Path(shutil.copytree(SAMPLE, tmp_path / "congress", ignore=shutil.ignore_patterns("out", "ballots*.xlsx")))


@pytest.fixture
def start() -> Iterator[Callable[..., Started]]:
    """Start desks that end with the test."""
    desks: list[Started] = []

    def started(folder: Path, *options: str) -> Started:
        desks.append(Started(folder, *options))
        return desks[-1]

    yield started
    for desk in desks:
        if desk.process.poll() is None:
            desk.process.kill()
        desk.process.communicate()
