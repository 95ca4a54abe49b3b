"""What many tests start from: the sample folders, to be changed and broken; the examples of properties."""

from __future__ import annotations

import gc
from pathlib import Path

import pytest
from hypothesis import HealthCheck, settings

from consulting import copied_samples
from office import needs_office

# The same examples in every run, on a busy machine too. `make explore` tries others, and shows what they found.
settings.register_profile("same", derandomize=True, deadline=None, suppress_health_check=[HealthCheck.too_slow])
settings.register_profile("explore", deadline=None, max_examples=1000, suppress_health_check=[HealthCheck.too_slow])
settings.load_profile("same")


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    """Leave files of long tests unread where those are left out: every worker would compile them all first."""
    short = config.getoption("markexpr") == "not long" and collection_path.match("test_*.py")
    return True if short and b"\npytestmark = pytest.mark.long\n" in collection_path.read_bytes() else None


def pytest_itemcollected(item: pytest.Item) -> None:
    """Whatever waits for an office suite is a long test, whether or not it says so."""
    if needs_office.mark in item.own_markers:
        item.add_marker(pytest.mark.long)


def pytest_collection_finish() -> None:
    """Thousands of tests and all libraries stay to the end: they are not looked over for garbage again and again."""
    gc.freeze()


@pytest.fixture
def samples(tmp_path: Path) -> Path:
    return copied_samples(tmp_path)
