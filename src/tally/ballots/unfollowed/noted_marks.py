"""A 备注 that says how a candidate is marked (复核：何秋分×), held against the mark that was typed.

Whoever checks an entry notes what the ballot shows, and may leave the cell as it was. Whatever else such a remark says,
that it was checked or mended, the sign beside the name must be the one that counts.
"""

from __future__ import annotations

from collections.abc import Sequence
from itertools import product

import numpy as np

from tally.ballots.ballot_columns import NUMBER_HEADING, REMARK_HEADING
from tally.ballots.remarks import Cell, Pile
from tally.domain.legend import Mark, fold
from tally.domain.regex import regex
from tally.sheets.grid import Grid

# The group: no approval.
_SIGN = regex("(不赞成|不同意|反对|弃权|[划涂]掉|划去|[×叉]|^[不未没][选投])|赞成|同意|[○√圈勾钩]|^[选投](?!票)")


def other_marks(tables: Sequence[Grid], piles: Sequence[Pile]) -> dict[Cell, str]:
    """Return each 备注, and each name of a heap, that names one candidate, and whose last sign approves where the mark
    does not, or not where it does. `tables` are what the `piles` were read from."""
    found = {}
    for (table, pile), heading in product(zip(tables, piles, strict=False), (REMARK_HEADING, NUMBER_HEADING)):
        rows, column = pile.batch.rows, pile.batch.columns.get(heading)
        if rows is None or column is None or (heading == NUMBER_HEADING and pile.batch.nth is None):
            continue
        codes = table.codes[column, rows[: len(rows) - pile.batch.unlisted]]
        for code in table.used(codes):
            bare = fold(table.texts[code])
            signs = _SIGN.findall(bare)
            named = [at for at, who in enumerate(pile.contest.candidates) if signs and fold(who.name) in bare]
            if len(named) != 1:
                continue
            marks = pile.batch.marks[named[0], : len(codes)]
            against = marks == Mark.APPROVE if signs[-1] else np.isin(marks, (Mark.OPPOSE, Mark.ABSTAIN))
            for row in rows[np.flatnonzero(against & (codes == code))].tolist():
                found[table.cell_of(row, column)] = table.texts[code]
    return found
