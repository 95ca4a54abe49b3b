"""A release: the version stands in one place, and what is new gets its day."""

from __future__ import annotations

import sys
from datetime import date
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
sys.path.insert(0, str(ROOT / "scripts"))
from new_version import released  # noqa: E402

DAY = date(2027, 1, 9)


def test_version_and_changelog() -> None:
    texts = [(ROOT / name).read_text(encoding="utf-8") for name in ("src/tally/domain/installed.py", "CHANGELOG.md")]
    project, changelog = released(*texts, "3.4.5", DAY)
    assert 'VERSION = "3.4.5"' in project
    assert "## 3.4.5（2027-01-09）" in changelog
    changed = [line for text, old in zip((project, changelog), texts, strict=True)
               for line in text.splitlines() if line not in old.splitlines()]  # fmt: skip
    assert len(changed) == 2


@pytest.mark.parametrize(
    ("changelog", "version"), [("## 0.1.0（2026-01-01）\n", "0.2.0"), ("## 0.1.0（未发布 · unreleased）\n", "next")]
)
def test_nothing_to_release(changelog: str, version: str) -> None:
    with pytest.raises(SystemExit):
        released('VERSION = "0.1.0"', changelog, version, DAY)
