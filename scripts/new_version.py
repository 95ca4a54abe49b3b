"""`make release VERSION=0.2.0`: the version is written where it stands, the changelog's open section gets its day."""

from __future__ import annotations

import re
import sys
from datetime import date
from pathlib import Path

ROOT = Path(__file__).parents[1]
OPEN = re.compile(r"^## \S+（未发布 · unreleased）$", re.MULTILINE)
VERSION = re.compile(r'^VERSION = "[^"]+"', re.MULTILINE)


def released(source: str, changelog: str, version: str, day: date) -> tuple[str, str]:
    """Return both texts for a release; raises `SystemExit` where nothing is open to be released."""
    if not re.fullmatch(r"\d+\.\d+\.\d+", version):
        sys.exit(f"{version}: a version is three numbers, such as 0.2.0")
    if len(OPEN.findall(changelog)) != 1:
        sys.exit("CHANGELOG.md: write what is new under a heading “## 0.2.0（未发布 · unreleased）”")
    return VERSION.sub(f'VERSION = "{version}"', source, count=1), OPEN.sub(f"## {version}（{day}）", changelog)


if __name__ == "__main__":
    paths = ROOT / "src/tally/domain/installed.py", ROOT / "CHANGELOG.md"
    texts = released(*(path.read_text(encoding="utf-8") for path in paths), sys.argv[1], date.today())
    for path, text in zip(paths, texts, strict=True):
        path.write_text(text, encoding="utf-8")
