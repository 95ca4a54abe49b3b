"""One pile typed twice, the second time without its ×."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import a_folder, a_workbook, ballot_rows
from running import tally

PILE = ["○○○×"] * 9 + ["○○×○"] * 6 + ["○×○○"] * 3 + ["×○○○"] * 2


@pytest.mark.parametrize(("other", "asked"), [(PILE[::-1], True), ([*PILE[1:], "○○×○"], False)])
def test_the_same_approvals(tmp_path: Path, other: list[str], asked: bool) -> None:
    head, *rows = ballot_rows([*PILE, *(ballot.replace("×", "_") for ballot in other)])
    for team, own in (("一组", rows[:20]), ("二组", rows[20:])):
        a_workbook(a_folder(tmp_path, present=40) / f"{team}.xlsx", {"党委委员": [head, *own]})
    assert ("只录了赞成，各人的票数都" in tally("count", "一组.xlsx", "二组.xlsx", cwd=tmp_path).err) == asked
