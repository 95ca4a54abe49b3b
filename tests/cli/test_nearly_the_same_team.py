"""A team's file that was saved from another one: it is the two teams who are named, however few their patterns."""

from __future__ import annotations

import random
from collections.abc import Sequence
from pathlib import Path

import pytest

from building import a_workbook
from running import tally

pytestmark = pytest.mark.long

PEOPLE = {
    "党委委员": ("王小满", "周谷雨", "马立春", "孙惊蛰", "白露", "李清明", "何秋分", "陈大雪", "郑小暑"),
    "纪委委员": ("赵芒种", "钱夏至", "吴处暑", "冯寒露", "许霜降", "韩冬至"),
}
PATTERNS = {
    "党委委员": ("○○○○○○○××", "○○○○○○×○×", "○○○○○○××○", "○○○○×○○○×", "○○×○○○○○×", "×○○○○○○×○"),
    "纪委委员": ("○○○○○×", "○○○○×○", "○○×○○○", "○○○×○○"),
}
Sizes = tuple[Sequence[int], Sequence[int]]


def asked(folder: Path, *files: str) -> list[tuple[str, str]]:
    problems = tally("count", *files, "--seats", "7,5", "--json", cwd=folder).json["problems"]
    return [(one["place"], one["found"] + one["remedy"]) for one in problems if one["code"] == "T322"]


def in_heaps(path: Path, sizes: Sizes, *, singly: bool = False) -> str:
    sheets = {}
    for (office, patterns), own in zip(PATTERNS.items(), sizes, strict=True):
        heaps = [(*pattern, size) for pattern, size in zip(patterns, own, strict=True) if size]
        rows = [heap[:-1] for heap in heaps for _ in range(int(heap[-1]))] if singly else heaps
        head = ("票号", *PEOPLE[office], *["张数"] * (not singly))
        sheets[office] = [head, *((number, *row) for number, row in enumerate(rows, 1))]
    return a_workbook(path, sheets).name


@pytest.mark.parametrize("singly", [False, True])
@pytest.mark.parametrize(
    ("third", "copied"),
    [
        (((23, 12, 2, 1, 1, 1), (25, 13, 1, 1)), True),
        (((23, 12, 2, 1, 1, 1), (20, 17, 3, 0)), False),
        (((20, 12, 5, 1, 1, 1), (23, 13, 3, 1)), False),
    ],
)
def test_a_ballot_moved_in_each_committee(third: Sizes, copied: bool, singly: bool, tmp_path: Path) -> None:
    teams = {
        "一组": ((15, 21, 0, 4, 0, 0), (18, 22, 0, 0)),
        "二组": ((22, 13, 2, 1, 1, 1), (24, 14, 1, 1)),
        "三组": third,
    }
    said = asked(tmp_path, *(in_heaps(tmp_path / f"{team}.xlsx", own, singly=singly) for team, own in teams.items()))
    assert [all(team in where + words for team in ("二组", "三组")) for where, words in said] == [True] * copied


@pytest.mark.parametrize("singly", [False, True])
def test_as_many_heaps_as_honest_teams_have_shared(singly: bool, tmp_path: Path) -> None:
    teams = {"一组": ((22, 13, 2, 1, 1, 1), (24, 14, 2, 0)), "二组": ((23, 12, 2, 1, 1, 1), (25, 13, 2, 0))}
    files = (in_heaps(tmp_path / f"{team}.xlsx", own, singly=singly) for team, own in teams.items())
    assert asked(tmp_path, *files) == []


def mixed(chance: random.Random, ballots: int) -> dict[str, list[str]]:
    return {
        office: chance.choices(patterns, (20, 16, 2, 1, 1, 1)[: len(patterns)], k=ballots)
        for office, patterns in PATTERNS.items()
    }


def sheet(office: str, ballots: Sequence[str], first: int = 1) -> list[Sequence[object]]:
    return [("票号", *PEOPLE[office]), *((number, *ballot) for number, ballot in enumerate(ballots, first))]


def test_a_merged_sheet_can_be_counted_alone(tmp_path: Path) -> None:
    whole = mixed(random.Random(1), 120)["党委委员"]
    teams = {f"{team}组": sheet("党委委员", whole[at : at + 60], at + 1) for team, at in (("一", 0), ("二", 60))}
    a_workbook(tmp_path / "票.xlsx", {**teams, "汇总": sheet("党委委员", whole)})
    assert "写 票.xlsx#汇总" in tally("count", "票.xlsx", "--seats", 7, cwd=tmp_path).err
    assert "选票120张" in tally("count", "票.xlsx#汇总", "--seats", 7, cwd=tmp_path).out


def test_the_teams_before_a_copy_are_not_named(tmp_path: Path) -> None:
    chance = random.Random(19)  # ballots too plain for the piles to be compared as wholes
    teams = [mixed(chance, 12) for _ in range(10)]
    teams[8] = teams[3]
    for office in PEOPLE:  # the ballots before both happen to be alike too
        teams[7][office][-1] = teams[2][office][-1]
    for at, team in enumerate(teams):
        a_workbook(tmp_path / f"{at}.xlsx", {office: sheet(office, own, 12 * at + 1) for office, own in team.items()})
    [(where, words)] = asked(tmp_path, *(f"{at}.xlsx" for at in range(10)))
    assert (where[:6], "和 3.xlsx 第1张起的依次相同" in words.replace(" › 党委委员", "")) == ("8.xlsx", True)
