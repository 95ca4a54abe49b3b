"""Pages that the scanner's reader took for one sheet (扫了两次的选票), and that both are still among the ballots.

Who scans need not be who counts, and a page left out makes up the number. So the doubt stays until it is answered.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from hashlib import file_digest
from pathlib import Path

from tally.ballots.ballot_columns import NUMBER_HEADING
from tally.ballots.which_sheets import SCANNED_PAGES
from tally.counting.pile_count import PileCount
from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.sheets.table import Table

# Headings of the sheet 页.
FILE, PAGE, OFFICE, SAME_STROKES, DIGEST = "文件", "页", "选票类别", "笔迹相同的页", "文件指纹"
_OF = " › "
ONE_OR_TWO = say(
    "对照原票；确是扫了两次的，在录入表里删去一行，再找没有扫到的票；是两张的，清空“页”表里这两行的“笔迹相同的页”"
)


def scanned_twice(
    election: Election, sheets: Sequence[Table], piles: Mapping[str, Sequence[PileCount]]
) -> Iterator[Problem]:
    """Warn of each page with the strokes of another, where both have their rows (T834)."""
    for contest in election.contests:  # a page may have both committees
        yield from _twice(contest.office, sheets, piles.get(contest.id, ()))


def _twice(office: str, sheets: Sequence[Table], piles: Sequence[PileCount]) -> Iterator[Problem]:
    counted = {
        _page(sheet, str(say("{file} 第{number}页", file=line.get(FILE, ""), number=line.get(PAGE, "")))): (
            sheet,
            row,
            line,
        )
        for sheet in sheets
        if sheet.sheet.strip() == SCANNED_PAGES
        for row, line in enumerate(dict(zip(sheet.rows[0], row, strict=False)) for row in sheet.rows)
        if line.get(OFFICE) == office and _is_counted(line.get(NUMBER_HEADING, ""), sheet, piles)
    }
    told, reads = set[str](), defaultdict[tuple[str, str], list[str]](list)
    for page, (*_, line) in counted.items():  # one file may have been read into two workbooks
        reads[_of_its_file(line)] += [page] if line.get(DIGEST) else []
    for page, (sheet, row, line) in counted.items():
        named = (_page(sheet, other) for other in line.get(SAME_STROKES, "").split("、"))
        others = [*dict.fromkeys(one for one in (*named, *reads[_of_its_file(line)]) if one in counted and one != page)]
        if others and page not in told:
            told.update(others)
            numbers = tuple(
                of_workbook("" if theirs is sheet else theirs.file, cells[NUMBER_HEADING])
                for theirs, _, cells in map(counted.__getitem__, (page, *others))
            )
            figures = {"office": line[OFFICE], "numbers": numbers}
            found = say("{office}票号{numbers}的笔迹几乎一样，可能是同一张票扫了两次；都已计入", **figures)
            yield warning("T834", sheet.place(row), found, ONE_OR_TWO)


def _of_its_file(line: Mapping[str, str]) -> tuple[str, str]:
    return line.get(DIGEST, ""), line.get(PAGE, "")


def digest_of(file: Path) -> str:
    """Return how the sheet 页 tells a file by its content; never a number to a spreadsheet."""
    with file.open("rb") as content:
        return f"#{file_digest(content, 'sha256').hexdigest()[:12]}"


def of_workbook(workbook: str, name: str) -> str:
    """Return what a page or a ballot is called outside its own workbook."""
    return f"{workbook}{_OF}{name}" if workbook else name


def _page(sheet: Table, name: str) -> str:
    return name if _OF in name else of_workbook(sheet.file, name)


def _is_counted(number: str, sheet: Table, piles: Sequence[PileCount]) -> bool:
    return bool(number) and any(pile.name.startswith(f"{sheet.file} › ") and pile.numbers.has(number) for pile in piles)
