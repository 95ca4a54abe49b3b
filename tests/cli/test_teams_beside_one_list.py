"""All ballots stand in one list, and what the teams typed or counted lies beside it."""

from __future__ import annotations

import random
from collections import Counter
from collections.abc import Sequence
from pathlib import Path

import pytest

from building import a_folder, a_workbook
from running import tally

pytestmark = pytest.mark.long

PEOPLE = ("孙惊蛰", "周谷雨", "王小满", "何秋分", "陈大雪")
FOR_HE, FOR_CHEN = "○○○○×", "○○○×○"
BOX = random.Random(3).sample([*[FOR_HE] * 40, *[FOR_CHEN] * 30, *["○○×○○", "○×○○○", "×○○○○"] * 10], 100)
TEAMS = {"一组": range(34), "二组": range(34, 67), "三组": range(67, 100)}


def rows(ballots: Sequence[str], own: Sequence[int] = range(100)) -> list[Sequence[object]]:
    return [("票号", *PEOPLE), *((at + 1, *ballots[at]) for at in own)]


def for_chen(some: range) -> list[str]:
    return [FOR_CHEN if at in some and marks == FOR_HE else marks for at, marks in enumerate(BOX)]


def count(town: Path, name: str = "ballots.xlsx") -> str:
    a_folder(town, names=PEOPLE, seats=4, present=100, contest="issued = 100\ncollected = 100")
    run = tally("count", name, cwd=town)
    assert run.status == 0, run.err
    return run.err


@pytest.mark.parametrize("corrected", [True, False])
def test_a_team_corrected_its_sheet_and_not_the_list(tmp_path: Path, corrected: bool) -> None:
    sheets = {team: rows(BOX, own) for team, own in TEAMS.items()}
    a_workbook(tmp_path / "ballots.xlsx", {"汇总": rows(for_chen(TEAMS["三组"]) if corrected else BOX), **sheets})
    assert ("当选人不同：何秋分、陈大雪" in count(tmp_path, "ballots.xlsx#汇总")) == corrected


@pytest.mark.parametrize("changed", [range(0), range(67, 75)])
def test_the_teams_heaps_are_the_same_ballots_or_not(tmp_path: Path, changed: range) -> None:
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": rows(for_chen(changed))})
    for team, own in TEAMS.items():
        heaps = Counter(BOX[at] for at in own).most_common()
        a_workbook(tmp_path / f"{team}.xlsx", {"党委委员": [(*PEOPLE, "张数"), *((*one, n) for one, n in heaps)]})
    assert ("T873" in count(tmp_path)) == bool(changed)


@pytest.mark.parametrize("exchanged", [True, False])
def test_two_columns_exchanged_in_a_team_that_counted_by_hand(tmp_path: Path, exchanged: bool) -> None:
    own = TEAMS["三组"]
    typed = [one[3] + one[1:3] + one[0] + one[4] if exchanged and at in own else one for at, one in enumerate(BOX)]
    votes = [("姓名", "得票"), *((name, [BOX[at][who] for at in own].count("○")) for who, name in enumerate(PEOPLE))]
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": rows(typed), "三组唱票": votes})
    assert ("T857" in count(tmp_path)) == exchanged


@pytest.mark.parametrize(("gap", "asked"), [(range(35, 68), True), (range(71, 101), False)])
def test_a_teams_numbers_lack_and_as_many_others_follow(tmp_path: Path, gap: range, asked: bool) -> None:
    numbers = (number for number in range(1, 200) if number not in gap)
    lines = ((number, *marks) for number, marks in zip(numbers, BOX, strict=False))
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": [("票号", *PEOPLE), *lines]})
    assert ("录入的张数却够了" in count(tmp_path)) == asked
