"""One team's slip in a close election, in every form of entry: how often others are elected, and nothing is said.

`python tests/trust/slips.py 12` counts twelve elections of each hall, habit, form and slip in which the slip turns a
seat, and prints the share that passes in silence; and of honest elections the share that is warned of.
"""

from __future__ import annotations

import csv
import sys
import tempfile
from collections import Counter
from collections.abc import Callable, Iterable, Sequence
from concurrent.futures import ProcessPoolExecutor
from itertools import chain, product
from pathlib import Path
from random import Random
from typing import NamedTuple

sys.path.insert(0, str(Path(__file__).parents[1]))

from building import a_folder
from tally.domain.problem import Problems, Severity
from tally.folder.election import read_election
from tally.records.afterwards.second_thoughts import second_thoughts
from tally.records.count_election import count_election

Pile = list[str]  # a ballot is its signs; a space is an empty cell
Rows = list[Sequence[object]]

PEOPLE = ("马立春", "王小满", "白露", "孙惊蛰", "李清明", "何秋分", "陈大雪", "周谷雨", "郑小暑")
SEATS = 7
TEAMS = ("一组", "二组", "三组", "四组", "五组")
SIZES = ((2, 30), (3, 40), (2, 60), (5, 20), (4, 50))  # teams, and the ballots of each
# How readily each is struck out, and the share of electors who strike out more or fewer or leave the cells empty.
HALLS = {
    "divided": ((1, 1, 2, 1, 3, 14, 15, 1, 25), 0.0),
    "two rivals": ((1, 1, 1, 1, 1, 45, 45, 1, 10_000), 0.0),
    "careless": ((1, 1, 2, 1, 3, 14, 15, 1, 60), 0.1),
}
HABITS: dict[str, Callable[[Pile], Pile]] = {
    "mixed": list,
    "sorted": lambda pile: [one for one, times in Counter(pile).most_common() for _ in range(times)],
    "by a column": lambda pile: sorted(pile, key=lambda one: one[5:7]),
}


def a_ballot(chance: Random, hall: str) -> str:
    weights, careless = HALLS[hall]
    chosen = SEATS + (chance.choice((-1, -1, -1, -3, 1)) if chance.random() < careless else 0)
    signs, struck = ["○"] * len(PEOPLE), " " if chance.random() < careless else "×"
    while (left := [at for at, sign in enumerate(signs) if sign == "○"])[chosen:]:
        signs[chance.choices(left, [weights[at] for at in left])[0]] = struck
    return "".join(signs)


def _in_order(pile: Pile, order: Sequence[int]) -> Pile:
    return ["".join(one[at] for at in order) for one in pile]


def _exchanged(pile: Pile, one: int, other: int) -> Pile:
    return _in_order(pile, [{one: other, other: one}.get(at, at) for at in range(len(PEOPLE))])


def _filled(pile: Pile, at: int, sign: str) -> Pile:
    return [one[:at] + sign + one[at + 1 :] for one in pile]


# What a team types, given its own pile and that of another team.
SLIPS: dict[str, Callable[[Pile, Pile, Random], Pile]] = {
    "none": lambda own, _, __: own,
    "two columns exchanged": lambda own, _, chance: _exchanged(own, *chance.choice(((4, 5), (6, 7), (7, 8), (6, 8)))),
    "another order of names": lambda own, _, chance: _in_order(own, chance.sample(range(9), 9)),
    "names backwards": lambda own, _, __: [one[::-1] for one in own],
    "a column to the left": lambda own, _, __: [f"{one[1:]} " for one in own],
    "signs reversed": lambda own, _, __: [one.translate(str.maketrans("○×", "×○")) for one in own],
    "a column left empty": lambda own, _, chance: _filled(own, chance.choice((5, 6)), " "),
    "a cross dragged": lambda own, _, chance: _filled(own, chance.choice((5, 6)), "×"),
    "a circle dragged": lambda own, _, chance: _filled(own, chance.choice((5, 6)), "○"),
    "last columns untyped": lambda own, _, __: [one[:6].ljust(9) for one in own],
    "a row dragged": lambda own, _, __: own[:1] * len(own),
    "another team's pile": lambda _, other, __: other,
    "that, turned over": lambda _, other, __: other[::-1],
    "that, one ballot changed": lambda _, other, __: [*other[:7], *_exchanged(other[7:8], 5, 6), *other[8:]],
}


def _singly(pile: Pile, first: int = 1) -> Rows:
    return [("票号", *PEOPLE), *((number, *one) for number, one in enumerate(pile, first))]


def _heaps(pile: Pile) -> Rows:
    return [("张数", *PEOPLE), *((times, *one) for one, times in Counter(pile).items())]


def _figures(pile: Pile) -> Rows:
    valid = [one for one in pile if one.count("○") <= SEATS]
    lines = [(name, *(sum(one[at] == sign for one in valid) for sign in "○× ")) for at, name in enumerate(PEOPLE)]
    numbers = [("领回", len(pile)), ("有效", len(valid)), ("无效", len(pile) - len(valid))]
    return [*numbers, ("姓名", "赞成", "不赞成", "弃权"), *lines]


def _numbered(piles: Sequence[Pile]) -> list[Rows]:
    return [_singly(pile, at * len(pile) + 1) for at, pile in enumerate(piles)]


def _with_teams(sheets: Sequence[Rows]) -> list[Rows]:
    rows = ((team, *row) for team, sheet in zip(TEAMS, sheets, strict=False) for row in sheet[1:])
    return [[("组别", *sheets[0][0]), *rows]]


def _summary(piles: Sequence[Pile]) -> list[Rows]:
    whole, teams = _figures([*chain(*piles)]), [*map(_figures, piles)]
    lines = [(row[0], *(team[at][1] for team in teams), *row[1:]) for at, row in enumerate(whole)]
    return [[*whole[:3], ("姓名", *TEAMS[: len(piles)], *whole[3][1:]), *lines[4:]]]


FORMS: dict[str, Callable[[Sequence[Pile]], list[Rows]]] = {
    "files": _numbered,
    "one sheet": lambda piles: [_singly([*chain(*piles)])],
    "team column": lambda piles: _with_teams(_numbered(piles)),
    "heaps": lambda piles: [*map(_heaps, piles)],
    "heaps, team column": lambda piles: _with_teams([*map(_heaps, piles)]),
    "tally sheets": lambda piles: [*map(_figures, piles)],
    "summary": _summary,
}
WAYS = [(form, habit) for at, form in enumerate(FORMS) for habit in HABITS if at < 2 or habit == "sorted"]


class Case(NamedTuple):
    slip: str
    form: str
    habit: str
    hall: str
    number: int
    half: bool = False  # of a team's pile is all that slips; honest, all ballots are sorted as one


def _elected(piles: Iterable[Pile]) -> set[int]:
    """Return who is elected, by a count of this file's own."""
    ballots = [*chain(*piles)]
    votes = [sum(one[at] == "○" for one in ballots if one.count("○") <= SEATS) for at in range(len(PEOPLE))]
    bar = max(len(ballots) // 2, sorted(votes)[-SEATS - 1])
    return {at for at, own in enumerate(votes) if own > bar}


def typed(case: Case) -> list[Pile] | None:
    """Return the piles as they were typed, of an election in which the slip elects somebody who lost."""
    chance, (teams, size) = Random(repr((case.slip, case.hall, case.number))), SIZES[case.number % len(SIZES)]
    for _ in range(60):
        piles = [HABITS[case.habit]([a_ballot(chance, case.hall) for _ in range(size)]) for _ in range(teams)]
        one, other = chance.sample(range(teams), 2)
        if case.slip == "none":
            return [HABITS[case.habit]([*chain(*piles)])] if case.half else piles
        right = size // 2 if case.half else 0
        slipped = [*piles]
        slipped[one] = piles[one][:right] + SLIPS[case.slip](piles[one][right:], piles[other][right:], chance)
        if _elected(slipped) - _elected(piles):
            return slipped
    return None


def said(piles: Sequence[Pile], form: str) -> list[str]:
    """Return the warnings and refusals of a count, but for the one that every tally sheet gets."""
    with tempfile.TemporaryDirectory() as name:
        folder = a_folder(Path(name), names=PEOPLE, seats=SEATS, present=sum(map(len, piles)))
        sheets = FORMS[form](piles)
        files = [folder / f"{team if sheets[1:] else 'ballots'}.csv" for team in TEAMS[: len(sheets)]]
        for file, rows in zip(files, sheets, strict=True):
            with file.open("w", encoding="utf-8-sig", newline="") as text:
                csv.writer(text).writerows([str(cell).strip() for cell in row] for row in rows)
        try:
            canvass, record = count_election(read_election(folder / "election.toml"), [*map(str, files)])
            problems = [*canvass.remarks, *second_thoughts(canvass, record)]
        except Problems as refused:
            problems = [*refused.problems]
    shown = (one for one in problems if one.severity is not Severity.INFO and one.code != "T378")
    return [f"{one.severity.value} {one.code} {one.place}: {one.found}" for one in shown]


def tried(case: Case) -> list[str] | None:
    piles = typed(case)
    return None if piles is None else said(piles, case.form)


def main(number: int, *, half: bool) -> None:
    print("| |", " | ".join(f"{form}, {habit}" for form, habit in WAYS), "|")
    with ProcessPoolExecutor() as pool:
        for slip in SLIPS:
            honest, cells = slip == "none", []
            for way in WAYS:
                cases = [
                    Case(slip, *way, *more, half) for more in product(HALLS, range(number * (10 if honest else 1)))
                ]
                found = [bool(one) == honest for one in pool.map(tried, cases) if one is not None]
                cells.append(f"{sum(found)}/{len(found)}")
            print("|", "honest, warned of" if honest else slip, "|", " | ".join(cells), "|", flush=True)


if __name__ == "__main__":
    main(int(sys.argv[1]), half="half" in sys.argv)
