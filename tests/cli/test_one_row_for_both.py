"""Both committees in one row: a key missed among the first one's marks leaves its gap in the other one's last cell."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import count, islice
from pathlib import Path
from random import Random

import pytest

from building import a_box, a_contest, a_folder, a_method, a_workbook
from running import tally
from tally.counting.slips.choices import Choices
from tally.counting.slips.one_key_short import one_key_short

pytestmark = pytest.mark.long
FIRST = ("王小满", "周谷雨", "马立春", "孙惊蛰", "白寒露", "李清明", "何秋分", "陈大雪", "郑小暑")
SECOND = ("赵立夏", "吴芒种", "冯处暑", "褚霜降", "卫立冬", "蒋冬至")
DISCIPLINE = '[[contest]]\nid = "discipline"\noffice = "纪委委员"\nseats = 5\ncandidates = "纪委.xlsx#S"\n'
Rows = Sequence[Sequence[str]]


def a_ballot(random: Random, against: Sequence[int], seats: int, blank: float) -> list[str]:
    """Return marks that pass people over by these weights; some of them get no sign."""
    left, wanted = set[int](), len(against) - seats + (random.random() < 0.05)
    while len(left) < wanted:
        left.update(random.choices(range(len(against)), against))
    return [("" if random.random() < blank else "×") if at in left else "○" for at in range(len(against))]


def a_hall(random: Random, blank: float = 0) -> list[list[str]]:
    contests = (((1, 1, 1, 2, 2, 3, 14, 15, 30), 7), ((1, 1, 1, 2, 6, 20), 5))
    return [[mark for contest in contests for mark in a_ballot(random, *contest, blank)] for _ in range(100)]


def elected(rows: Rows) -> set[int]:
    votes = [sum(row[at] == "○" for row in rows if row[:9].count("○") <= 7) for at in range(9)]
    return {at for at, got in enumerate(votes) if got > max(50, sorted(votes)[1])}


def with_wrong_winners() -> Iterator[Rows]:
    for random in map(Random, count()):
        typed = a_hall(random)
        right = elected(typed)
        for row in random.sample(typed, random.randint(1, 4)):
            del row[random.randrange(9)]
            row.append("")
        yield from [typed] if elected(typed) - right else ()


def is_asked(folder: Path, rows: Rows) -> bool:
    a_folder(folder, names=FIRST, seats=7, present=100, extra=DISCIPLINE)
    a_workbook(folder / "纪委.xlsx", {"S": [("姓名",), *zip(SECOND)]})
    a_workbook(folder / "b.xlsx", {"S": [("票号", *FIRST, *SECOND), *((at, *row) for at, row in enumerate(rows, 1))]})
    said = tally("count", "b.xlsx", cwd=folder).err.split("\n")
    return any("少按、多按了一键" in line and any(name in line for name in FIRST) for line in said)


def test_every_wrong_winner_is_asked_about(tmp_path: Path) -> None:
    assert all(is_asked(tmp_path / str(at), rows) for at, rows in enumerate(islice(with_wrong_winners(), 30)))


@pytest.mark.parametrize("blank", [0.01, 0.2])
def test_honest_halls_are_seldom_asked(blank: float, tmp_path: Path) -> None:
    assert sum(is_asked(tmp_path / str(at), a_hall(Random(at), blank)) for at in range(30)) <= 3


@pytest.mark.parametrize(
    ("typed", "gained", "lost"),
    [
        ("×○○○", {0}, {1, 2, 3}),  # a missed ○ may have been the first, a missed × any
        ("○○×○", {2}, {0, 1, 3}),  # the paper may be ○○○×, or ×○○× and ○×○×
        ("○○○○", {0, 1, 2, 3}, set()),  # it chooses too many, and gave nobody anything
    ],
)
def test_whom_a_row_moved_back_may_choose(typed: str, gained: set[int], lost: set[int]) -> None:
    contest = a_contest(3, "ABCD")
    batch = replace(a_box(contest, [typed, *["○○○×"] * 29]), cut_short=(0,))
    [(_, gains, losses)] = one_key_short(Choices.of(batch, contest, a_method()))
    assert ({*gains}, {*losses}) == (gained, lost)
