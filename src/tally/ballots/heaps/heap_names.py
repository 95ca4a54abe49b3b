"""What people call a heap of equal ballots in the place of its number (一摞的名称): 差陈大雪, 未盖章的票.

Such a name says what is on the ballots. It is no 票号, so it is held against the row, or shown, like a 备注.
"""

from __future__ import annotations

import re
from collections.abc import Sequence

from tally.ballots.ballot_columns import NUMBER_HEADING
from tally.ballots.remarks import FLAWED, Cell, Pile, is_settled
from tally.domain.regex import regex
from tally.sheets.grid import Codes, Grid

_COUNTS = regex(
    r"[\W\dA-Za-z_第一二三四五六七八九十百甲乙丙丁戊己庚辛壬癸之至到摞叠堆沓组种类型号张票选批页箱]*|[^差×○]*\d"
)  # 第3摞, 东村1


def heap_names(table: Grid, pile: Pile) -> Codes | None:
    """Return for each heap of a pile, read from `table`, its name where that has words; None without heaps."""
    rows, column, nth = pile.batch.rows, pile.batch.columns.get(NUMBER_HEADING), pile.batch.nth
    if rows is None or column is None or nth is None:
        return None
    cells = table.codes[column, sorted({*rows[: len(rows) - pile.batch.unlisted].tolist()})]
    worded = table.among([code for code in table.used(cells) if not _COUNTS.fullmatch(table.texts[code])])
    return cells * worded[cells]


def called_flawed(tables: Sequence[Grid], piles: Sequence[Pile]) -> dict[Cell, str]:
    """Return the names that speak of a flaw, whether or not their heaps count."""
    found: dict[Cell, str] = {}
    for table, pile in zip(tables, piles, strict=False):
        if (names := heap_names(table, pile)) is not None and (rows := pile.batch.rows) is not None:
            column, typed = pile.batch.columns[NUMBER_HEADING], rows[: len(rows) - pile.batch.unlisted].tolist()
            flawed = {code for code in table.used(names) if _is_a_flaw(table.texts[code])}
            own = (row for row in dict.fromkeys(typed) if table.codes[column, row] in flawed)
            found |= {table.cell_of(row, column): table.text(row, column) for row in own}
    return found


def _is_a_flaw(name: str) -> bool:
    return re.search(f"{FLAWED}|撕|签名|复印|污损", name) is not None and not is_settled(name)
