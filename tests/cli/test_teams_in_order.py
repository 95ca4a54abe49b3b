"""Teams are named in the order in which people count them off, though files are read by code point."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from building import TEN, a_folder, a_workbook, ballot_rows
from running import tally


@pytest.mark.parametrize("teams", [("一组", "二组", "三组"), ("第9组", "第10组", "第11组")])
@pytest.mark.parametrize(("slip", "code"), [("", "T507"), ("?!", "T339")])
def test_files_of_one_cause(teams: tuple[str, ...], slip: str, code: str, tmp_path: Path) -> None:
    a_folder(tmp_path, present=9 if slip else 10)
    for at, team in enumerate(teams):
        heading, *rows = ballot_rows(TEN)
        first, *others = rows[3 * at : 3 * at + 3]
        a_workbook(tmp_path / f"{team}.xlsx", {"党委委员": [heading, (first[0], slip or "○", *first[2:]), *others]})
    said = tally("count", "*组.xlsx", cwd=tmp_path).err
    assert (code in said, tuple(re.findall("|".join(teams), said))) == (True, teams), said
