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
WIDEST = 4_096  # filled columns; packed, they take no room, and not even ballots side by side fill as many
_A_ROW = 4  # cells that cost as much as a row by itself
_A_PAGE = 5_000  # cells; a cover with a few words on it has fewer
_PROSE, MOST_PROSE = 1_000, 300_000  # characters of a text that is no remark any more, and of all such in a workbook


class Allowance:
    """What one workbook may hold of emptiness and of prose. Packed, both take no room, and each sheet may be modest."""

    def __init__(self, shown: str, size: int) -> None:
        self._shown, self._most_prose = shown, max(MOST_PROSE, 10 * size)
        self._hollow: dict[str, int] = {}
        self._prose: dict[str, int] = {}

    def take_area(self, sheet: str, rows: int, columns: int, values: int) -> None:
        """Raise `Problems` (T310) for a nearly empty sheet that is one too many."""
        cells = rows * max(columns, _A_ROW)
        if cells > max(_A_PAGE, _SPARSE * values) and _so_far(self._hollow, sheet, cells) > MOST_HOLLOW:
            raise too_far(self._shown, sheet, rows, columns)

    def take_texts(self, sheet: str, texts: Iterable[str]) -> None:
        """Raise `Problems` (T310) for a sheet whose distinct long texts are too many."""
        long = [size for size in map(len, texts) if size > _PROSE]
        if long and _so_far(self._prose, sheet, sum(long)) > self._most_prose:
            found = say("有{count}格各写着{least}字以上，不像录入表", count=len(long), least=_PROSE)
            raise Problems([error("T310", place(self._shown, sheet), found, say("把长篇的文字移到别的文件"))])


def _so_far(taken: dict[str, int], sheet: str, amount: int) -> int:
    """Return what a sheet and all before it have taken; one that is read again gets the same answer."""
    return taken.setdefault(sheet, amount + max(taken.values(), default=0))


def reaches_too_far(rows: int, columns: int, values: int) -> bool:
    """Tell whether a sheet of so many values is nearly all emptiness, or larger than any pile of ballots.

    >>> reaches_too_far(1_000_000, 24, 10_000_000), reaches_too_far(1_000_000, 24, 100), reaches_too_far(9, 9, 1)
    (False, True, False)
    """
    cells = rows * columns
    hollow = cells > max(_SPARSE_FROM, _SPARSE * values)
    return cells > MOST_CELLS or (hollow and (cells > MOST_HOLLOW or columns > _WIDE))


def too_far(shown: str, sheet: str, rows: int, columns: int) -> Problems:
    """Return that a sheet's contents reach too far (T310), to be raised."""
    found = say("有内容的范围到第{rows}行、第{columns}列，不像录入表", rows=rows, columns=columns)
    remedy = say("删去远处的多余内容，或把选票行复制到新工作表")
    if columns > WIDEST:
        remedy = say("{remedy}；一张票占一列的，转置成一张票一行", remedy=remedy)
    return Problems([error("T310", place(shown, sheet), found, remedy)])


def refuse_long_texts(shown: str, sheet: str, texts: Iterable[str]) -> None:
    """Raise `Problems` (T311) where a cell holds a text that no program for tables takes, and nobody wrote."""
    longest = max(map(len, texts), default=0)
    if longest > LONGEST_TEXT:
        found, remedy = say("有一格的文字长达{count}字", count=longest), say("清空这一格，对照选票重新填写")
        raise Problems([error("T311", place(shown, sheet), found, remedy)])
