"""Slips are found in a sheet that begins with heaps, that was sorted afterwards, or that holds several teams."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from random import Random

import pytest

from building import a_folder, a_workbook
from running import tally

pytestmark = pytest.mark.long

NAMES = ("王小满", "周谷雨", "马立春", "孙惊蛰", "赵立夏", "李清明", "何秋分", "陈大雪", "郑小暑")
LINES = ("○○○○○○○××", "○○○○○○×○×")
Rows = Sequence[Sequence[object]]


def odd_ballots(number: int, seed: int = 1) -> list[str]:
    """Return ballots that follow neither line, as they come."""
    chance, ballots = Random(seed), list[str]()
    while len(ballots) < number:
        liked = (95, 95, 93, 90, 88, 85, 50, 50, 20)
        row = "".join("○" if chance.randrange(100) < share else chance.choice("××_") for share in liked)
        ballots += [row] if row not in LINES and row.count("○") <= 7 else []
    return ballots


def heaps_first() -> list[str]:
    return [LINES[0]] * 42 + [LINES[1]] * 37 + odd_ballots(69)


def mixed() -> list[str]:
    return Random(3).sample(heaps_first(), 148)


def cells(row: str) -> list[str]:
    return [one.strip("_") for one in row]


def matrix(ballots: Sequence[str]) -> Rows:
    return [("票号", *NAMES), *((at, *cells(row)) for at, row in enumerate(ballots, 1))]


def said(folder: Path, rows: Rows, present: int = 148, settings: str = "") -> str:
    a_folder(folder, names=NAMES, seats=7, present=present)
    with (folder / "election.toml").open("a", encoding="utf-8") as file:
        file.write(settings)
    a_workbook(folder / "ballots.xlsx", {"党委委员": rows})
    return tally("count", "ballots.xlsx", cwd=folder).err


def is_quiet(told: str) -> bool:
    return not any(code in told for code in ("错误", "T322", "T872", "T876", "T88"))


SLIPS: Mapping[str, Callable[[str], str]] = {
    "reversed": lambda row: row.translate(str.maketrans("○×", "×○")),
    "from the other end": lambda row: row[::-1],
}


@pytest.mark.parametrize("ballots", [heaps_first(), mixed(), sorted(mixed())])
def test_honest_sheets(tmp_path: Path, ballots: list[str]) -> None:
    assert is_quiet(said(tmp_path, matrix(ballots)))


@pytest.mark.parametrize("slip", SLIPS)
def test_rows_misread_below_heaps(tmp_path: Path, slip: str) -> None:
    ballots = heaps_first()
    ballots[-25:] = map(SLIPS[slip], ballots[-25:])
    assert "T880" in said(tmp_path, matrix(ballots))


@pytest.mark.parametrize(("rows", "told"), [(15, "错误 T322"), (5, "注意 T322")])
def test_rows_pasted_below_heaps(tmp_path: Path, rows: int, told: str) -> None:
    ballots = heaps_first()[:-rows]
    err = said(tmp_path, matrix(ballots + ballots[-rows:]))
    assert told in err
    assert f"第{149 - rows}张起的{rows}张票" in err


@pytest.mark.parametrize("again", [0, 5, 15])
def test_rows_pasted_in_a_table_of_heaps(tmp_path: Path, again: int) -> None:
    heaps = Counter(mixed()).most_common()
    heaps += heaps[len(heaps) - again :]
    rows = [(*NAMES, "张数"), *((*cells(row), times) for row, times in heaps)]
    told = said(tmp_path, rows, sum(times for _, times in heaps))
    assert "T322" in told if again else is_quiet(told)


def test_a_favourite_exchanged_in_some_rows(tmp_path: Path) -> None:
    ballots = Random(1).sample(heaps_first(), 148)
    ballots[:24] = (row[7] + row[1:7] + row[0] + row[8] for row in ballots[:24])
    assert "T880" in said(tmp_path, matrix(ballots))


def sorted_by_marks(rows: Rows) -> Rows:
    return [rows[0], *sorted(rows[1:], key=lambda row: [*map(str, row[1:])])]


def reversed_at_the_end(ballots: list[str]) -> list[str]:
    return [*ballots[:-37], *map(SLIPS["reversed"], ballots[-37:])]


@pytest.mark.parametrize(
    ("slip", "code"),
    [
        (lambda ballots: ballots, ""),
        (lambda ballots: ballots[:111] + ballots[:37], "T322"),
        (lambda ballots: ballots[:111] + [row[:6] + "_" + row[7:] for row in ballots[111:]], "T876"),
        (reversed_at_the_end, "T880"),
    ],
)
def test_a_sheet_sorted_with_its_numbers(tmp_path: Path, slip: Callable[[list[str]], list[str]], code: str) -> None:
    told = said(tmp_path, sorted_by_marks(matrix(slip(mixed()))))
    assert code in told and "按票号排好来看" in told if code else is_quiet(told)


def of_teams(
    ballots: Sequence[str], names: Sequence[object] = ("一组", "二组", "三组", "四组"), once: bool = True
) -> Rows:
    """Return the heaps of teams of 37, each team named in every row or `once`."""
    rows: list[Sequence[object]] = [("组别", *NAMES, "张数")]
    for at, name in enumerate(names):
        heaps = Counter(ballots[37 * at : 37 * at + 37]).most_common()
        rows += (("" if nth and once else name, *cells(row), times) for nth, (row, times) in enumerate(heaps))
    return [(at or "序号", *row) for at, row in enumerate(rows)]


def test_honest_teams_in_one_sheet(tmp_path: Path) -> None:
    assert is_quiet(said(tmp_path, of_teams(mixed())))


def test_a_team_of_a_sheet_reversed(tmp_path: Path) -> None:
    assert "T881  ballots.xlsx › 党委委员 › 四组" in said(tmp_path, of_teams(reversed_at_the_end(mixed())))


def test_a_team_of_a_sheet_with_a_mind_of_its_own_is_asked_about_and_not_recorded(tmp_path: Path) -> None:
    ballots = mixed()
    ballots[111:] = (row[:6] + row[8] + row[7] + row[6] for row in ballots[111:])
    assert "T880  ballots.xlsx › 党委委员 › 四组" in said(tmp_path, of_teams(ballots))  # it decides a seat
    assert "T880" not in (tmp_path / "out" / "result.json").read_text(encoding="utf-8")


def test_a_team_of_a_sheet_copied(tmp_path: Path) -> None:
    rows = of_teams(mixed()[:111] + mixed()[36::-1])
    assert 'distinct = ["ballots.xlsx#四组"]' in said(tmp_path / "a", rows)
    assert "T322  ballots.xlsx › 四组" not in said(
        tmp_path / "b", rows, 148, '\n[input]\ndistinct = ["ballots.xlsx#四组"]\n'
    )


@pytest.mark.parametrize(
    ("names", "lacking"),
    [(("一组", "二组", "四组"), "三组"), ((1, 2, 4), "3组"), ("甲乙丁", "丙组"), ((1, 2, 3), ""), ("东南北", "")],
)
def test_a_team_lacks_in_the_column(tmp_path: Path, names: Sequence[object], lacking: str) -> None:
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": of_teams(mixed(), names, once=False)})
    told = tally("count", "ballots.xlsx", "--seats", "7", cwd=tmp_path).err
    assert f"找不到“{lacking}”" in told if lacking else is_quiet(told)
