"""How far the contents of a sheet may reach: one cell in a far corner makes a grid that no memory holds."""

from __future__ import annotations

from collections.abc import Iterable

from tally.domain.message import say
from tally.domain.problem import Problems, error, place

MOST_CELLS = 200_000_000
LONGEST_TEXT = 1 << 17  # characters; a cell of Excel holds a quarter of them
MOST_HOLLOW = 5_000_000  # cells of the nearly empty sheets of one workbook
_SPARSE, _SPARSE_FROM = 100, 200_000  # cells for each value, in a sheet of so many
_WIDE = 1_000  # columns: each is looked at by itself


def reaches_too_far(rows: int, columns: int, values: int) -> bool:
    """Tell whether a sheet of so many values is nearly all emptiness, or larger than any pile of ballots.

    >>> reaches_too_far(1_000_000, 24, 10_000_000), reaches_too_far(1_000_000, 24, 100), reaches_too_far(9, 9, 1)
    (False, True, False)
    """
    cells = rows * columns
    return cells > MOST_CELLS or (is_hollow(cells, values) and (cells > MOST_HOLLOW or columns > _WIDE))


def is_hollow(cells: int, values: int) -> bool:
    """Tell whether a sheet that is not small is nearly all emptiness."""
    return cells > max(_SPARSE_FROM, _SPARSE * values)


def too_far(shown: str, sheet: str, rows: int, columns: int) -> Problems:
    """Return that a sheet's contents reach too far (T310), to be raised."""
    found = say("有内容的范围到第{rows}行、第{columns}列，不像录入表", rows=rows, columns=columns)
    remedy = say("删去远处的多余内容，或把选票行复制到新工作表")
    return Problems([error("T310", place(shown, sheet), found, remedy)])


def refuse_long_texts(shown: str, sheet: str, texts: Iterable[str]) -> None:
    """Raise `Problems` (T311) where a cell holds a text that no program for tables takes, and nobody wrote."""
    longest = max(map(len, texts), default=0)
    if longest > LONGEST_TEXT:
        found, remedy = say("有一格的文字长达{count}字", count=longest), say("清空这一格，对照选票重新填写")
        raise Problems([error("T311", place(shown, sheet), found, remedy)])
