"""An empty row among the candidates of a tally sheet (计票单中间的空行), as is left behind leaders or winners."""

from __future__ import annotations

from collections.abc import Mapping

from tally.names.normalise import name_key
from tally.names.titles import is_likely_name
from tally.sheets.grid import Grid

_WIDEST = 3  # empty rows
_MOST = 64  # rows above a gap
_FIGURES = ("approve", "oppose", "abstain")


def only_a_gap(grid: Grid, heading: int, empty: int, columns: Mapping[str, int]) -> bool:
    """Whether the list goes on below an empty row: with somebody new, whose figures add up to about as many ballots as
    those above. Those of a person written in do not, and another team begins with the same people."""

    def ballots(row: int) -> int:
        texts = [grid.text(row, columns[kind]).strip() or "0" for kind in _FIGURES if kind in columns]
        return sum(map(int, texts)) if all(text.isdecimal() and len(text) < 10 for text in texts) else 0

    below = (row for row in range(empty + 1, grid.rows)[:_WIDEST] if any(map(str.strip, grid.row_texts(row))))
    if (row := next(below, None)) is None or empty - heading > _MOST or not grid.text(row, columns["oppose"]).strip():
        return False
    above = {name_key(grid.text(at, columns["person"])): ballots(at) for at in range(heading + 1, empty)}
    name = name_key(grid.text(row, columns["person"]))
    return is_likely_name(name) and name not in above and 4 * ballots(row) > 3 * max(above.values(), default=0) > 0
