"""The ways in which an .xlsx sheet is read, each forced upon a sheet of any size."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

import pytest

WAYS = ("rows", "columns", "stretches")


@contextmanager
def read_by(way: str, chunk: int = 400) -> Iterator[None]:
    """Read sheets in one way; stretches are then of about `chunk` bytes."""
    with pytest.MonkeyPatch.context() as patch:
        if way == "columns":
            patch.setattr("tally.sheets.formats.xlsx.LARGE_GRID", -1)
        if way == "stretches":
            patch.setattr("tally.sheets.formats.xlsx.LARGE_SHEET", -1)
            patch.setattr("tally.sheets.formats.stretches.OUTWEIGHED", 0)
            patch.setattr("tally.sheets.markup.sheet_scan.CHUNK", chunk)
        yield
