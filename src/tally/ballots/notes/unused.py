"""All that a ballot file holds and the count makes no use of (没有用到的内容), found by where it stands.

Warnings know what some words mean, and no list of words ends. This account judges nothing: it puts the other sheets,
the other columns and the lines round the ballots before the counters, who know what they meant by them.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from pathlib import PurePosixPath

import numpy as np

from tally.ballots.addresses import masked
from tally.ballots.weighty_words import shortened
from tally.domain.frozen import frozen
from tally.domain.regex import regex
from tally.folder.further_sheets import PRIVATE
from tally.sheets.grid import Codes, Grid

KEPT = 120  # texts of a sheet or a column, and cells of a row
_LONGEST = 100  # characters of a line; of a longer one both ends are kept
_A_RATE = regex(r"^(\d{1,3}\.\d{3})\d{7,}$")  # as a division leaves it
OF_THE_PAGE = regex(r"[第共页\W]*|第1页，共99页|\w+\s\w+选票录入表（应选\d+名）")  # as the entry workbook is printed


@frozen
class Unused:
    """Some of the `count` different texts in a sheet, or in its column with this `heading`; the rarest first."""

    place: str
    texts: tuple[str, ...]
    count: int
    heading: str | None = None
    struck: bool = False  # whether a line runs through them
    files: bool = False  # whether they are names of files in the folder `place`
    beside: bool = False  # whether they are names of files next to those of a trial
    painted: bool = False  # whether they are ranges that have a colour
    tabs: bool = False  # whether they are names of further sheets in the workbook `place`
    hidden: bool = False  # whether they are names of its hidden sheets
    sheet: bool = False  # whether they are the rows of a whole sheet that is not called a list of people
    first: bool = False  # whether they are shown before all others
    notes: int = 0  # how many of the first stand out from the rows of its tables


def as_notes(grid: Grid, lines: Iterable[str], own: Sequence[str]) -> Iterator[Unused]:
    """Yield the lines that say more than the title or the unit, which are the first of an election's `own` names."""
    margins = (quoted_line([text]) for text in grid.margins if not OF_THE_PAGE.fullmatch(text))
    notes = [line for line in dict.fromkeys((*lines, *margins)) if line and line[1:-1] not in own[:2]]
    yield from [Unused(grid.place(), tuple(notes), len(notes))] if notes else ()


def texts_of(grid: Grid, cells: Codes) -> list[str]:
    """Return what the first of some cells hold, empty ones left out."""
    return [text for code in cells[cells != 0][:KEPT].tolist() if (text := grid.texts[code].strip())]


def quoted_line(texts: Sequence[str]) -> str:
    """Return texts as one line in quotation marks, fit for the hall's screen: short, without anybody's numbers."""
    line = masked(" ".join(_A_RATE.sub(r"\1…", text) for text in texts))
    return f"“{shortened(line, _LONGEST)}”" if line else ""


def discreet(name: str) -> str:
    """Return the name of a sheet or a file; of one on health or discipline, not whose it is.

    >>> discreet("张三处分决定.pdf"), discreet("就餐名单.xlsx")
    ('…处分….pdf', '就餐名单.xlsx')
    """
    private = PRIVATE.search(name)
    return f"…{private[0]}…{PurePosixPath(name).suffix}" if private else name


def both_ends(rows: Sequence[int] | np.ndarray) -> list[int]:
    """Return the first and the last of very many rows."""
    return [*map(int, rows[:KEPT]), *map(int, rows[KEPT:][-KEPT:])]
