"""One contest's marks in the sheet of the other are said; electors who mark both papers by habit are not."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from random import Random

import numpy as np
import pytest

from building import a_workbook, ballot_rows
from running import tally
from tally.counting.twice.other_contest import same_rows
from tally.domain.ballot import Marks

pytestmark = pytest.mark.long

COMMITTEE = ("马立春", "王小满", "白露", "孙惊蛰", "李清明", "何秋分", "陈大雪", "周谷雨", "郑小暑")
DISCIPLINE = ("冯芒种", "朱霜降", "许冬至", "杨寒露", "吴处暑", "赵立夏")


def voted(seed: int, wide: int, struck: int, ballots: int = 120, own_mind: int = 30) -> list[str]:
    """Return ballots that strike out the last names, but for so many in a hundred."""
    dice = Random(seed)
    outs = (
        dice.sample(range(wide), struck) if dice.randrange(100) < own_mind else range(wide - struck, wide)
        for _ in range(ballots)
    )
    return ["".join("×" if at in out else "○" for at in range(wide)) for out in outs]


def said(folder: Path, committee: Sequence[str], discipline: Sequence[str]) -> list[str]:
    sheets = {
        "党委委员": ballot_rows(committee, ("票号", *COMMITTEE)),
        "纪委委员": ballot_rows(discipline, ("票号", *DISCIPLINE)),
    }
    a_workbook(folder / "ballots.xlsx", sheets)
    run = tally("count", "ballots.xlsx", "--seats", "7,5", "--json", cwd=folder)
    return [one["found"] for one in run.json["problems"] if one["code"] == "T883"]


@pytest.mark.parametrize("kept", [slice(6), slice(3, None)])
def test_a_copied_sheet_that_was_never_typed_over(kept: slice, tmp_path: Path) -> None:
    committee = voted(1, 9, 2)
    [found] = said(tmp_path, committee, [ballot[kept] for ballot in committee])
    assert found.startswith("第1至120张票与 ballots.xlsx › 纪委委员")


def test_both_tabs_selected_for_half_of_the_ballots(tmp_path: Path) -> None:
    committee, discipline = voted(1, 9, 2), voted(2, 6, 1)
    committee[60:] = [ballot + "○○×" for ballot in discipline[60:]]
    assert "至120张票" in said(tmp_path, committee, discipline)[0]


def test_two_honest_sheets(tmp_path: Path) -> None:
    assert not said(tmp_path, voted(1, 9, 2), voted(2, 6, 1))


@pytest.mark.parametrize("copied", [True, False])
def test_a_copied_tally_sheet(copied: bool, tmp_path: Path) -> None:
    votes = (110, 104, 97, 91, 85, 78, 70, 66, 40)
    others = votes if copied else (111, 104, 95, 90, 80, 60)
    sheets = {
        office: [
            ("候选人姓名", "赞成", "不赞成", "弃权"),
            *((name, got, 120 - got, 0) for name, got in zip(names, figures, strict=False)),
            ("收回", 120),
            ("有效票", 120),
            ("无效票", 0),
        ]
        for office, names, figures in (("党委委员", COMMITTEE, votes), ("纪委委员", DISCIPLINE, others))
    }
    a_workbook(tmp_path / "ballots.xlsx", sheets)
    run = tally("count", "ballots.xlsx", "--seats", "7,5", "--json", cwd=tmp_path)
    assert run.json.get("contests"), run.out
    assert ("T883" in {one["code"] for one in run.json["problems"]}) is copied


def marks(ballots: Sequence[str]) -> Marks:
    return np.array([["_○×".index(sign) for sign in ballot] for ballot in ballots], dtype=np.uint8).T


def test_electors_who_mark_both_papers_by_habit() -> None:
    habits = ("○○○○○×", "○○○○××", "○○○×××", "○○○○○_", "○○○○__", "______", "××××××", "×○○○○○", "○○×○○○")
    both = marks(Random(1).choices(habits, k=200))
    assert same_rows(both, both, 2) is None


@pytest.mark.parametrize("laid", [list, sorted])
def test_honest_piles_however_unanimous_and_however_laid(laid: type[list[str]]) -> None:
    for seed in range(600):
        ballots, own_mind = (20, 40, 120)[seed % 3], (2, 5, 10, 30, 100)[seed % 5]
        one, other = (marks(laid(voted(2 * seed + at, 6, 1, ballots, own_mind))) for at in (0, 1))
        assert same_rows(one, other, 2) is None
