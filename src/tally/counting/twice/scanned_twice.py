"""Pages that the scanner's reader took for one sheet (扫了两次的选票), and that both are still among the ballots.

Who scans need not be who counts, and a page left out makes up the number. So the doubt stays until it is answered.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from tally.ballots.ballot_columns import NUMBER_HEADING
from tally.ballots.ballot_file import SCANNED_PAGES
from tally.counting.pieces import PileCount
from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.sheets.table import Table

FILE, PAGE, OFFICE, SAME_STROKES = "文件", "页", "选票类别", "笔迹相同的页"  # headings of the sheet 页
ONE_OR_TWO = say(
    "对照原票；确是扫了两次的，在录入表里删去一行，再找没有扫到的票；是两张的，清空“页”表里这两行的“笔迹相同的页”"
)


def scanned_twice(
    election: Election, sheets: Sequence[Table], piles: Mapping[str, Sequence[PileCount]]
) -> Iterator[Problem]:
    """Warn of each page with the strokes of another, where both have their rows (T834)."""
    ids = {contest.office: contest.id for contest in election.contests}
    for sheet in (sheet for sheet in sheets if sheet.sheet.strip() == SCANNED_PAGES and sheet.rows):
        lines = [dict(zip(sheet.rows[0], row, strict=False)) for row in sheet.rows]
        counted = {
            str(say("{file} 第{number}页", file=line.get(FILE, ""), number=line.get(PAGE, ""))): (row, line)
            for row, line in enumerate(lines)
            if _is_counted(line.get(NUMBER_HEADING, ""), sheet, piles.get(ids.get(line.get(OFFICE, ""), ""), ()))
        }
        told = set[str]()
        for page, (row, line) in counted.items():
            others = [other for other in line.get(SAME_STROKES, "").split("、") if other in counted]
            if others and page not in told:
                told.update(others)
                numbers = (line[NUMBER_HEADING], *(counted[other][1][NUMBER_HEADING] for other in others))
                found = say(
                    "{office}票号{numbers}的笔迹几乎一样，可能是同一张票扫了两次；都已计入",
                    office=line[OFFICE],
                    numbers=numbers,
                )
                yield warning("T834", sheet.place(row), found, ONE_OR_TWO)


def _is_counted(number: str, sheet: Table, piles: Sequence[PileCount]) -> bool:
    return bool(number) and any(pile.name.startswith(f"{sheet.file} › ") and pile.numbers.has(number) for pile in piles)
