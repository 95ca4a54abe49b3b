"""However both committees' tables are drawn, no ballot is read otherwise than it was typed."""

from __future__ import annotations

from collections import Counter
from pathlib import Path

import pytest

from trust.arranged_sheets import verdicts

SHEETS = 300


@pytest.mark.long
@pytest.mark.parametrize("first", [0, SHEETS])
def test_read_as_typed_or_refused(first: int, tmp_path: Path) -> None:
    found = Counter(verdicts(tmp_path, range(first, first + SHEETS)))
    assert [verdict for verdict in found if "misread" in verdict] == []
    assert min(found["folder right"], found["trial right"]) > SHEETS // 4  # to refuse everything is no answer
