"""Both committees' ballots, arranged at random as people draw tables: they are read as typed, or refused.

    python tests/trust/arranged_sheets.py 5000

Each ballot is compared under its 票号: whom it approves, the name written in, the reason that voids it. The sheets are
read with the lists of a folder, and with those that a trial count tells from the headings.
"""

from __future__ import annotations

import sys
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory
from typing import Any

from openpyxl import Workbook

sys.path.insert(0, str(Path(__file__).parent.parent))

import tally
from cli.test_both_on_one_sheet import BALLOTS, PEOPLE, a_town
from tally.ballots.ballot_file import read_ballot_file
from tally.ballots.inspection.contests_seen import ballots_seen, contests_seen
from tally.ballots.inspection.files_seen import inspect_file
from tally.counting.trial import trial_election
from tally.domain.election import Election
from tally.domain.legend import L1, Mark
from tally.domain.problem import errors_among
from tally.sheets.paths import SheetPath

TITLES = ("{}委员", "{}委员", "{}委员候选人", "中共样板镇{}委员选举计票表", "{}", "{}委员（应选若干名）", "")
WRITE_INS = (
    (("另选他人1",), ("另选他人1符号",)),
    (("另选他人",), ("符号",)),
    (("另选人姓名",), ("符号",)),
    (("另选他人", "姓名"), ("", "符号")),
)
Column = tuple[tuple[str, ...], list[str]]  # its lines of heading, and its cells
Paper = tuple[str, tuple[str, ...], bool, bool]  # 票号, who is approved, written in, void


@dataclass(frozen=True)
class Habits:
    """How somebody draws tables: the same for both committees."""

    placed: str
    marks: str
    title: str
    number: str
    write_in: tuple[tuple[str, ...], ...]
    order: list[str]
    gap: int
    own_numbers: bool
    merged: bool
    title_over_all: bool
    raised: bool  # other headings than the candidates' begin in the row of the titles
    turned: bool
    banner: bool
    tall: bool  # raised headings begin a row higher still
    spare_columns: bool


def habits_of(chance: Random) -> Habits:
    placed = chance.choice(["beside", "beside", "below", "apart"])
    own = placed != "beside" or chance.random() < 0.5
    order = ["people", "written", "void", *chance.sample(["team", "remark", "times"][: 2 + own], chance.choice([0, 1]))]
    shuffled = chance.random() < 0.5
    order = chance.sample(order, len(order)) if shuffled else order
    order.insert(chance.choice([0, 0, 0, 0, 1, len(order)]) if own else 0, "number")
    marks = chance.choice(["signs", "signs", "signs", "answers", "answers", "names", "lists", "options"])
    title, number = chance.choice(TITLES), chance.choice(["票号", "票号", "序号"])
    flags = [chance.random() < share for share in (0.7, 0.4, 0.5, 0.2 * (marks == "signs"), 0.3, 0.1, 0.6)]
    flags[-1] |= shuffled and placed == "beside"  # one column between two tables could be either's to a person too
    return Habits(placed, marks, title, number, chance.choice(WRITE_INS), order, chance.choice([0, 0, 1]), own, *flags)


def approved(body: str) -> list[list[str]]:
    return [[name for name, sign in zip(PEOPLE[body], signs, strict=True) if sign == "○"] for signs in BALLOTS[body]]


def of_people(body: str, marks: str) -> Iterator[Column]:
    if marks in ("names", "lists"):
        yield (f"{body}委员" * (marks == "lists") + "赞成的候选人",), [*map("、".join, approved(body))]
        return
    for name, signs in zip(PEOPLE[body], zip(*BALLOTS[body], strict=True), strict=True):
        if marks == "answers":
            for heading, drawn in (((name, "赞成"), "○"), (("", "不赞成"), "×"), (("", "弃权"), "")):
                yield heading, ["√" * (sign == drawn) for sign in signs]
        else:
            yield (f"{body}委员-" * (marks == "options") + name,), [*signs]


def a_table(body: str, habits: Habits, chance: Random) -> tuple[dict[str, list[Column]], list[Paper]]:
    """Return one committee's columns by kind, and what its papers say."""
    numbers = chance.sample("1234567", 7) if habits.own_numbers else [*"1234567"]
    written, void = (chance.choice([None, *numbers[:2]]) for _ in range(2))
    twice = chance.choice(numbers[2:]) if "times" in habits.order else None

    def on(paper: str | None, heading: tuple[str, ...], text: str, other: str = "") -> list[Column]:
        cells = [text if number == paper else other for number in numbers]
        return [(heading, cells)] if any(cells) or habits.spare_columns else []

    columns = {
        "number": [((habits.number,), numbers)],
        "people": [*of_people(body, habits.marks)],
        "written": on(written, habits.write_in[0], "钱夏至") + on(written, habits.write_in[1], "○"),
        "void": on(void, ("整票无效",), "破损"),
        "times": on(twice, ("张数",), "2", "1"),
        "team": on(None, ("组别",), "", "一组"),
        "remark": on(None, ("备注",), ""),
    }
    rows = zip(numbers, approved(body), strict=True)
    papers = [(one, (*sorted(names),), one == written, one == void) for one, names in rows]
    return columns, sorted(papers + [paper for paper in papers if paper[0] == twice])


def draw(sheet: Any, top: int, left: int, body: str, kinds: dict[str, list[Column]], habits: Habits) -> tuple[int, int]:
    """Draw a table; return the row below it and the column behind it."""
    way = -1 if habits.turned else 1

    def put(first: tuple[int, int], text: str, last: tuple[int, int]) -> None:
        if text:
            sheet.cell(*first[::way], text)
            if habits.merged and last != first:
                sheet.merge_cells(None, *first[::way], *last[::way])

    columns = dict(enumerate(((kind, *column) for kind in habits.order for column in kinds[kind]), left))
    under = [at for at, (kind, *_) in columns.items() if habits.title_over_all or kind == "people"]
    raised, top = habits.raised and not habits.title_over_all, top + habits.tall
    last = top + 1 + (habits.marks == "answers" or (len(habits.write_in[0]) > 1 and not raised))
    put((top, under[0]), habits.title.format(body), (top, under[-1]))
    for at, (kind, heading, cells) in columns.items():
        first = top - habits.tall if raised and at not in under else top + 1
        put((first, at), heading[0], (last - 1, at + 1 + (kind == "people")) if heading[1:] else (last, at))
        for row, text in enumerate(["".join(heading[1:]), *cells], last):
            put((row, at), text, (row, at))
    return last + len(BALLOTS[body]) + 1, left + len(columns)


def arranged(path: Path, chance: Random) -> list[list[Paper]]:
    """Write a workbook; return each committee's papers."""
    habits, book, truth = habits_of(chance), Workbook(), []
    sheet, top, left = book.worksheets[0], 1 + habits.banner, 1
    for body in chance.sample([*PEOPLE], 2):
        sheet = book.create_sheet(f"{body}委员") if habits.placed == "apart" else sheet
        if habits.banner:
            sheet["A1"] = "计票表"
        kinds, papers = a_table(body, habits, chance)
        kinds["number"] *= habits.own_numbers or not truth
        below, behind = draw(sheet, top, left, body, kinds, habits)
        top = below + habits.gap if habits.placed == "below" else top
        left = behind + habits.gap if habits.placed == "beside" else left
        truth.append(papers)
    book.save(path)
    return sorted(truth)


def papers_read(election: Election, path: Path) -> list[list[Paper]] | None:
    """Return None for a refusal, or a warning that 整票无效 was not read. A missing committee is refused later."""
    read = read_ballot_file(election, SheetPath(path))
    unread = any(one.code == "T885" and "整票无效" in str(one.found) for one in read.problems)
    if unread or errors_among(read.problems) or len({pile.contest for pile in read.piles}) != len(PEOPLE):
        return None

    def paper(pile: Any, at: int) -> Paper:
        marks = zip(election.contest(pile.contest).candidates, pile.marks[:, at], strict=True)
        names = sorted(who.name for who, mark in marks if mark == Mark.APPROVE)
        written = any((one.ballot, one.name) == (at, "钱夏至") and one.as_read_chooses for one in pile.write_ins)
        return pile.numbers[at].partition("/")[0] if pile.numbers else "", (*names,), written, bool(pile.void[at])

    return sorted(sorted(paper(pile, at) for at in range(pile.ballots)) for pile in read.piles)


def verdicts(folder: Path, seeds: range) -> Iterator[str]:
    listed = tally.load(a_town(folder))
    for seed in seeds:
        truth = arranged(path := listed.folder / "ballots.xlsx", Random(seed))
        seen = contests_seen(ballots_seen([inspect_file(SheetPath(path))]))
        trial = trial_election(seen, (3, 3), L1, None, listed.date) if len(seen) == len(PEOPLE) else None
        for way, election in (("folder", listed), ("trial", trial)):
            read = election and papers_read(election, path)
            yield f"{way} " + ("refused" if not read else "right" if read == truth else f"misread {seed}")


if __name__ == "__main__":
    with TemporaryDirectory() as home:
        found = Counter(verdicts(Path(home), range(int(sys.argv[1]))))
    print(dict(sorted(found.items())))
    sys.exit(any("misread" in verdict for verdict in found))
