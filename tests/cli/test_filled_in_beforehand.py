"""Two teams got a sheet in which two rivals' columns were filled in already; only the third typed them."""

from __future__ import annotations

from pathlib import Path
from random import Random

import pytest

from building import a_folder, a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long

PEOPLE = ("冯芒种", "刘夏至", "杨处暑", "吴寒露", "赵霜降", "黄冬至")


@pytest.mark.parametrize(("for_the_last", "asked"), [(18, True), (12, True), (2, False)])
def test_the_team_that_alone_has_both_signs(for_the_last: int, asked: bool, tmp_path: Path) -> None:
    folder, chance = (
        a_folder(tmp_path, names=PEOPLE, seats=4, present=90, extra='[input]\nnumbering = "per-file"'),
        Random(4),
    )
    for team, theirs in (("一组", 0), ("二组", 0), ("三组", for_the_last)):
        rivals = chance.sample(["×○"] * theirs + ["○×"] * (30 - theirs), 30)
        ballots = [chance.choice(("○○○×", "○○○×", "○○○×", "○○×○", "○×○○", "×○○○")) + two for two in rivals]
        a_workbook(folder / f"{team}.xlsx", {"党委委员": ballot_rows(ballots, ("票号", *PEOPLE))})
    assert ("T880" in tally("count", "一组.xlsx", "二组.xlsx", "三组.xlsx", cwd=folder).err) == asked
