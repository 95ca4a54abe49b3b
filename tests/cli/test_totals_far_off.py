"""Totals that are of other ballots than those typed, teams that were not read, figures dragged down."""

from __future__ import annotations

import random
import re
from collections.abc import Sequence
from pathlib import Path

import pytest

from building import NAMES, a_folder, a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long
Rows = list[tuple[object, ...]]
BALLOTS = random.Random(7).choices(["○○○×", "○○×○", "○×○○", "×○○○", "○○_×", "○×○×"], [9, 6, 3, 2, 1, 2], k=60)
HEAD, *ROWS = ballot_rows(BALLOTS, ("票号", *NAMES))
TEAMS = {"一组": (0, 20), "二组": (20, 40), "三组": (40, 60)}


def total(label: str, first: int = 0, last: int = 60, sign: str = "○") -> tuple[object, ...]:
    return (label, *(sum(ballot[at] == sign for ballot in BALLOTS[first:last]) for at in range(len(NAMES))))


def told(town: Path, *arguments: str) -> list[str]:
    run = tally("count", *arguments, cwd=town)
    assert run.status in (0, 3), run.err
    return re.findall(r"注意 (T857|T879)", run.err)


def on_trial(town: Path, rows: Sequence[Sequence[object]], **more: Rows) -> list[str]:
    a_workbook(town / "ballots.xlsx", {"一组" if more else "党委委员": rows, **more})
    return told(town, "ballots.xlsx", "--seats", "3")


@pytest.mark.parametrize("turned", [False, True])
@pytest.mark.parametrize("label", ["合计", "赞成", "得票数"])
@pytest.mark.parametrize(("typed", "counted"), [(60, 60), (50, 60), (30, 60), (60, 45)])
def test_totals_of_more_or_fewer_ballots(typed: int, counted: int, label: str, turned: bool, tmp_path: Path) -> None:
    rows = [HEAD, *ROWS[:typed], total(label, 0, counted)]
    if turned:
        rows = [*zip(("姓名", *NAMES), *rows[1:], strict=True)]
    assert on_trial(tmp_path, rows) == ["T857"] * (typed != counted)


@pytest.mark.parametrize(
    ("foot", "said"),
    [
        ([total("合计", sign="×")], False),
        ([total("第1页小计", 0, 25), total("第2页小计", 25), total("合计")], False),
        ([total(f"{team}小计", *rows) for team, rows in TEAMS.items()], False),
        ([total("一组小计", 0, 20), ("二组小计", 9, 2, 8, 7)], True),
    ],
)
def test_totals_of_a_part_or_of_the_crosses(foot: Rows, said: bool, tmp_path: Path) -> None:
    assert on_trial(tmp_path, [HEAD, *ROWS, *foot]) == ["T857"] * said


def off(row: tuple[object, ...], by: int) -> tuple[object, ...]:
    return (*row[:-2], int(str(row[-2])) - by, int(str(row[-1])) + by)


@pytest.mark.parametrize(
    ("foot", "said"),
    [
        ([total("合计")], False),
        ([total("累计")], False),
        ([total("本组合计", 40), total("全场合计")], False),
        ([*(total(f"{team}小计", *rows) for team, rows in TEAMS.items()), total("合计")], False),
        ([("是否当选", "是", "是", "是", "否")], False),
        ([off(total("合计"), 1)], True),
        ([off(total("一组小计", 0, 20), 1)], True),
        ([total("合计", 35, 60)], True),
        ([("是否当选", "是", "是", "否", "是")], True),
    ],
)
def test_figures_of_others_under_one_teams_ballots(foot: Rows, said: bool, tmp_path: Path) -> None:
    a_folder(tmp_path, present=60)
    for team, (first, last) in TEAMS.items():
        a_workbook(tmp_path / f"{team}.xlsx", {"党委委员": [HEAD, *ROWS[first:last], *(foot if last == 60 else ())]})
    assert told(tmp_path, *(f"{team}.xlsx" for team in TEAMS)) == ["T857"] * said


@pytest.mark.parametrize("by", [0, 1])
def test_one_teams_hand_count_in_anothers_file(by: int, tmp_path: Path) -> None:
    a_folder(tmp_path, present=60)
    votes = [*zip(("姓名", *NAMES), off(total("得票", 0, 20), by), strict=True)]
    for team, (first, last) in TEAMS.items():
        sheets = {"党委委员": [HEAD, *ROWS[first:last]], **({"一组": votes} if last == 60 else {})}
        a_workbook(tmp_path / f"{team}.xlsx", sheets)
    assert told(tmp_path, *(f"{team}.xlsx" for team in TEAMS)) == ["T857"] * by


@pytest.mark.parametrize(
    "rows",
    [[*zip(("姓名", *NAMES), total("得票", 40), strict=True)], [("票号", "不赞成1"), (1, 3), (2, 4), (3, 4)]],
)
def test_a_team_that_kept_its_ballots_in_another_way(rows: Rows, tmp_path: Path) -> None:
    assert on_trial(tmp_path, [HEAD, *ROWS[:20]], 二组=[HEAD, *ROWS[20:40]], 三组=rows) == ["T879"]


@pytest.mark.parametrize(
    ("times", "said"),
    [([20, *[""] * 19] * 3, True), ([9, 4, *range(1, 7)], True), ([9, 4, 1, 2, 3, 1, 1, 2], False)],
)
def test_figures_under_equal_ballots_that_count_rows(times: list[object], said: bool, tmp_path: Path) -> None:
    rows = [(*row, many) for row, many in zip(ROWS, times, strict=False)]
    assert ("T857" in on_trial(tmp_path, [(*HEAD, "张数"), *rows])) == said


@pytest.mark.parametrize(
    ("above", "said"), [(("合计", 9, 6, 3, 1), True), (("", 9, 6, 3, 1), True), (("合计", 3, 3, 3, 2), False)]
)
def test_sizes_of_heaps_above_a_turned_table(above: tuple[object, ...], said: bool, tmp_path: Path) -> None:
    marks = zip(NAMES, "○○○×", "○○×○", "○×○○", "○○××", strict=True)
    assert on_trial(tmp_path, [above, ("候选人", 1, 2, 3, 4), *marks]) == ["T857"] * said


@pytest.mark.parametrize(("bare", "said"), [(4, True), (1, False), (0, False)])
def test_a_name_with_a_note_and_without(bare: int, said: bool, tmp_path: Path) -> None:
    chosen = [*["王小满、周谷雨、李明"] * bare, *["王小满、马立春、李明（女）"] * 4, "王小满、周谷雨、马立春"]
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": [("票号", "赞成的候选人"), *enumerate(chosen, 1)]})
    assert ("算作了同一个人" in tally("count", "ballots.xlsx", "--seats", "3", cwd=tmp_path).err) == said
