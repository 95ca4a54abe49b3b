"""Ballots that are unlike the others are named where somebody's election hangs on them (先看这几张)."""

from __future__ import annotations

import re
from collections.abc import Sequence
from pathlib import Path
from random import Random

import pytest

from building import a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long

NAMES = ("王小满", "周谷雨", "马立春", "何秋分", "陈大雪")
HEADER = ("票号", *NAMES)


@pytest.mark.parametrize(("typed", "lead", "named"), [("○○○_×", 1, True), ("○○×○_", 1, True), ("○○○_×", 9, False)])
def test_ballots_with_one_gap_are_looked_at_where_they_decide(
    typed: str, lead: int, named: bool, tmp_path: Path
) -> None:
    ballots = ["○○○○×"] * 20 + ["○○○×○"] * (20 + lead) + ["×○○○○"] * 10 + ["○_○○○"] * 3
    Random(1).shuffle(ballots)
    ballots[30:30] = [typed] * 2
    a_workbook(tmp_path / "b.xlsx", {"党委委员": ballot_rows(ballots, HEADER)})
    out = tally("count", "b.xlsx", "--seats", 4, cwd=tmp_path).out
    assert bool(re.search("先看这几张.*31.32.*只有一格弃权", out)) == named, out


def test_odd_ballots_of_several_kinds_decide_together(tmp_path: Path) -> None:
    ballots = ["○○○○×"] * 20 + ["○○○×○"] * 23 + ["×○○○○"] * 10 + ["○○○××", "○○○_×"] * 2
    a_workbook(tmp_path / "b.xlsx", {"党委委员": ballot_rows(Random(1).sample(ballots, len(ballots)), HEADER)})
    assert "各有各的反常" in tally("count", "b.xlsx", "--seats", 4, cwd=tmp_path).out


def test_several_kinds_that_each_decide_are_one_sentence(tmp_path: Path) -> None:
    ballots = ["○○○○×"] * 20 + ["○○○×○"] * 21 + ["×○○○○"] * 10
    Random(1).shuffle(ballots)
    ballots[10:10], ballots[30:30] = ["○○○××"] * 2, ["○○○_×"] * 2
    a_workbook(tmp_path / "b.xlsx", {"党委委员": ballot_rows(ballots, HEADER)})
    [line] = re.findall("先看这几张.*", tally("count", "b.xlsx", "--seats", 4, cwd=tmp_path).out)
    assert re.search("票号11—12，没有一格弃权，却少选了一人；.*票号31—32，只有一格弃权；要是录错了，关系到何秋分", line)


def test_of_many_ballots_a_handful_is_named(tmp_path: Path) -> None:
    ballots = Random(1).sample(["○○○○×"] * 40 + ["○○○×○"] * 41 + ["×○○○○"] * 20, 101)
    for at in range(14):
        ballots.insert(7 * at, "○○○××" if at > 3 else "○××○○")
    a_workbook(tmp_path / "b.xlsx", {"党委委员": ballot_rows(ballots, HEADER)})
    short, whole = (tally("count", "b.xlsx", "--seats", 4, *more, cwd=tmp_path).out for more in ((), ["--verbose"]))
    assert "票号29、36、43、50、57、64、71、78、85、92等14张" in short
    assert "票号1、8、15、22、29、36、43、50、57、64、71、78、85、92，" in whole


def in_three_columns(ballots: Sequence[str], moved: Sequence[int] = ()) -> list[tuple[object, ...]]:
    ticks = {"○": ("√", "", ""), "×": ("", "√", "")}
    rows = [[cell for sign in ballot for cell in ticks[sign]] for ballot in ballots]
    return [
        ("票号", *(cell for name in NAMES for cell in (name, "", ""))),
        ("", *("赞成", "不赞成", "弃权") * len(NAMES)),
        *((at, *(["", *row[:-1]] if at in moved else row)) for at, row in enumerate(rows, 1)),
    ]


@pytest.mark.parametrize(("lead", "named"), [(1, True), (15, False)])
def test_rows_moved_by_a_column_under_three_headings_a_name(lead: int, named: bool, tmp_path: Path) -> None:
    ballots = ["○○○○×"] * 20 + ["○○○×○"] * (20 + lead) + ["×○○○○"] * 10
    Random(1).shuffle(ballots)
    ballots[30:30] = ["○○○○×"] * 3
    a_workbook(tmp_path / "b.xlsx", {"党委委员": in_three_columns(ballots, moved=(31, 32, 33))})
    assert ("票号31—33" in tally("count", "b.xlsx", "--seats", 4, cwd=tmp_path).out) == named


@pytest.mark.parametrize(("dragged", "lead", "named"), [(12, 0, True), (5, 0, False), (12, 60, False)])
def test_the_longest_run_of_equal_ballots(dragged: int, lead: int, named: bool, tmp_path: Path) -> None:
    ballots = ["○○○○×"] * 40 + ["○○○×○"] * (40 + lead) + ["×○○○○"] * 5
    Random(3).shuffle(ballots)
    ballots[30:30] = ["×○○○○", *["○○○×○"] * dragged, "×○○○○"]
    a_workbook(tmp_path / "b.xlsx", {"党委委员": ballot_rows(ballots, HEADER)})
    run = tally("count", "b.xlsx", "--seats", 4, cwd=tmp_path)
    assert (f"第32张起一连{dragged}张画得完全一样" in run.out) == named, run.out + run.err


@pytest.mark.parametrize(("typed", "lead", "named"), [("○○×__", 1, True), ("○○○__", 1, True), ("○○×__", 9, False)])
def test_rows_that_end_two_cells_short(typed: str, lead: int, named: bool, tmp_path: Path) -> None:
    ballots = ["○○○○×"] * 20 + ["○○○×○"] * (20 + lead) + ["×○○○○"] * 10 + ["○_○○○"] * 3
    Random(1).shuffle(ballots)
    ballots[11:11], ballots[40:40] = [typed], [typed]
    a_workbook(tmp_path / "b.xlsx", {"党委委员": ballot_rows(ballots, HEADER)})
    assert ("票号12、41，没有选满" in tally("count", "b.xlsx", "--seats", 4, cwd=tmp_path).out) == named


@pytest.mark.parametrize(("lead", "named"), [(1, True), (9, False)])
@pytest.mark.parametrize(
    ("odd", "what"),
    [
        ((*"○○○○×", "有记号"), "写了或裁定了整票无效"),
        ((*"×××××", ""), "没有选满"),
        ((*"○○○○×", "", "钱夏至", "○"), "选得过多"),
    ],
)
def test_the_last_ballots_give_nothing_to_anybody(
    odd: Sequence[str], what: str, lead: int, named: bool, tmp_path: Path
) -> None:
    ballots: list[Sequence[str]] = ["○○○○×"] * 20 + ["○○○×○"] * (20 + lead) + ["×○○○○"] * 10
    Random(1).shuffle(ballots)
    rows = ballot_rows([*ballots, odd, odd], (*HEADER, "整票无效", "另选他人1", "另选他人1符号"))
    run = tally("count", a_workbook(tmp_path / "b.xlsx", {"党委委员": rows}), "--seats", 4, cwd=tmp_path)
    assert (f"票号{51 + lead}—{52 + lead}，{what}" in run.out) == named, run.out + run.err


@pytest.mark.parametrize(("pasted", "lead", "named"), [(13, 0, True), (5, 0, False), (13, 40, False)])
def test_a_run_in_one_column_among_ballots_that_differ(pasted: int, lead: int, named: bool, tmp_path: Path) -> None:
    against = ["○○○×○", "○○××○"]
    ballots = ["○○○○×"] * (50 + lead) + against[:1] * 40 + against[1:] * 8 + ["×○○○○"] * 6
    Random(5).shuffle(ballots)
    ballots[30:30] = ["×○○○○", *(against[at in (1, 3, 4, 9)] for at in range(pasted)), "×○○○○"]
    a_workbook(tmp_path / "b.xlsx", {"党委委员": ballot_rows(ballots, HEADER)})
    run = tally("count", "b.xlsx", "--seats", 4, cwd=tmp_path)
    assert (f"第31张起一连{pasted + 2}张对陈大雪的态度都一样" in run.out) == named, run.out + run.err


@pytest.mark.parametrize(("dragged", "elsewhere", "named"), [(4, 1, True), (4, 0, True), (3, 1, False), (4, 25, False)])
def test_a_short_run_of_a_rare_ballot(dragged: int, elsewhere: int, named: bool, tmp_path: Path) -> None:
    ballots = ["○○○○×"] * 40 + ["○○○×○"] * 41 + ["○×○○○"] * 6 + ["×○○○○"] * elsewhere
    Random(3).shuffle(ballots)
    ballots[30:30] = ["○×○○○", *["×○○○○"] * dragged, "○×○○○"]
    a_workbook(tmp_path / "b.xlsx", {"党委委员": ballot_rows(ballots, HEADER)})
    run = tally("count", "b.xlsx", "--seats", 4, cwd=tmp_path)
    assert (f"第32张起一连{dragged}张画得完全一样" in run.out) == named, run.out + run.err


@pytest.mark.parametrize(
    ("edit", "lead", "asked"), [("deleted", 0, True), ("put in", 0, True), ("none", 0, False), ("deleted", 90, False)]
)
def test_a_column_that_slid_by_a_row(edit: str, lead: int, asked: bool, tmp_path: Path) -> None:
    ballots = ["○○○○×"] * (22 + lead) + ["○○○×○"] * 20 + ["×○○○○"] * 6 + ["○○○××", "○○○○○"]
    Random(2).shuffle(ballots)
    last = [one[-1] for one in ballots]
    moved = {"deleted": [*last[:-30], *last[-29:], "○"], "put in": [*last[:-30], "○", *last[-30:-1]], "none": last}
    rows = ballot_rows([one[:-1] + sign for one, sign in zip(ballots, moved[edit], strict=True)], HEADER)
    run = tally("count", a_workbook(tmp_path / "b.xlsx", {"党委委员": rows}), "--seats", 4, cwd=tmp_path)
    assert bool(re.search("陈大雪的一列从第.*像是错了行：挪1格", run.err)) == asked, run.out + run.err


def test_each_of_several_piles_is_named_once(tmp_path: Path) -> None:
    for lead, team in enumerate(("一组", "二组")):
        ballots = ["○○○○×"] * 20 + ["○○○×○"] * (20 + lead) + ["×○○○○"] * 10
        Random(lead).shuffle(ballots)
        ballots[10:10], ballots[8 + lead : 8] = ["○○○××"], ["○○○○○"]
        a_workbook(tmp_path / f"{team}.xlsx", {"党委委员": ballot_rows(ballots, HEADER)})
    run = tally("count", "一组.xlsx", "二组.xlsx", "--seats", 4, cwd=tmp_path)
    assert "党委委员选票：一组 票号9、12、二组 票号10、12，有多选" in run.out, run.out + run.err
