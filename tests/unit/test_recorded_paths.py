"""How a record names its files when one program counts several folders."""

from __future__ import annotations

from contextlib import chdir
from pathlib import Path

from tally.sheets.paths import recorded_path


def test_a_path_starts_from_where_the_program_stands_now(tmp_path: Path) -> None:
    for town in (tmp_path / "a", tmp_path / "b"):
        town.mkdir()
        with chdir(town):
            assert recorded_path(Path("ballots.xlsx"), Path()) == "ballots.xlsx"
