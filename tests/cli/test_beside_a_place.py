"""A counting place is told of other versions of its own ballots, and not of the other places' files."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import NAMES, a_folder, a_workbook, ballot_rows
from cli.test_totals_far_off import BALLOTS, HEAD, Rows
from running import tally

pytestmark = pytest.mark.long
OWN, OTHERS = BALLOTS[:30], BALLOTS[30:]
MENDED = [*OWN[:8], "××○○", *OWN[9:]]


def typed(ballots: list[str]) -> Rows:
    return ballot_rows(ballots, [*map(str, HEAD)])


def tallied(ballots: list[str]) -> Rows:
    votes = [(name, *(sum(one[at] == sign for one in ballots) for sign in "○×_")) for at, name in enumerate(NAMES)]
    return [("姓名", "赞成", "不赞成", "弃权"), *votes, ("领回", len(ballots)), ("有效票", len(ballots)), ("无效票", 0)]


@pytest.mark.parametrize(
    ("name", "rows", "named"),
    [
        ("最终版", typed(MENDED), True),
        ("补", [HEAD, typed(MENDED)[9]], True),
        ("黑板", tallied(MENDED), True),
        ("黑板", [row[:2] for row in tallied(MENDED)[:5]], True),
        ("黑板", [row[:2] for row in tallied(OWN)[:5]], False),
        ("留底", typed(OWN)[:-1], False),
        ("黑板", tallied(OWN), False),
        ("西厅", typed(OTHERS), False),
        ("流动票箱", typed(OTHERS[:5]), False),
        ("二组", tallied(MENDED), False),
    ],
)
def test_a_file_beside_those_of_a_place(name: str, rows: Rows, named: bool, tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path, present=60) / "一组.xlsx", {"党委委员": typed(OWN)})
    a_workbook(tmp_path / f"{name}.xlsx", {"党委委员": rows})
    run = tally("count", "一组.xlsx", "--partial", "--place", "东厅", cwd=tmp_path)
    assert (run.status, f"  {name}.xlsx" in run.err) == (0, named)


def test_rulings_in_a_workbook_are_no_draft_of_a_file_that_is_not_there(tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path, present=30) / "ballots.xlsx", {"党委委员": typed(OWN)})
    rows = [("选票类别", "票号", "列", "认定为", "裁定人", "理由"), ("党委委员", 3, "", "无效", "戊五", "有记号")]
    a_workbook(tmp_path / "rulings.xlsx", {"Sheet1": rows})
    said = tally("count", "ballots.xlsx", cwd=tmp_path).err
    assert ("T511  rulings.xlsx" in said, "读的是这一份" in said) == (True, False)
