"""A 备注 that says how a candidate is marked (复核：何秋分×), held against the mark that was typed.

Whoever checks an entry notes what the ballot shows, and may leave the cell as it was. Whatever else such a remark says,
that it was checked or mended, the sign beside the name must be the one that counts.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from itertools import product

import numpy as np

from tally.ballots.ballot_columns import NUMBER_HEADING, REMARK_HEADING
from tally.ballots.remarks import Cell, Pile
from tally.domain.election import Contest
from tally.domain.legend import Mark, fold
from tally.domain.regex import regex
from tally.sheets.grid import Grid

# The group: no approval.
_SIGN = regex(
    "(不赞成|不同意|反对|弃权|[划涂]掉|划去|[×叉]|^[不未没][选投]|^差(?!额))|赞成|同意|[○√圈勾钩]|^[选投](?!票)"
)


def other_marks(tables: Sequence[Grid], piles: Sequence[Pile]) -> dict[Cell, str]:
    """Return each 备注, and each name of a heap, that says of a candidate that they were approved where the mark
    does not, or the other way round. `tables` are what the `piles` were read from."""
    found = {}
    for (table, pile), heading in product(zip(tables, piles, strict=False), (REMARK_HEADING, NUMBER_HEADING)):
        rows, column = pile.batch.rows, pile.batch.columns.get(heading)
        if rows is None or column is None or (heading == NUMBER_HEADING and pile.batch.nth is None):
            continue
        codes = table.codes[column, rows[: len(rows) - pile.batch.unlisted]]
        for code in table.used(codes):
            named, withheld = _said(fold(table.texts[code]), pile.contest)
            marks = pile.batch.marks[named, : len(codes)]
            against = (marks == Mark.APPROVE if withheld else np.isin(marks, (Mark.OPPOSE, Mark.ABSTAIN))).any(axis=0)
            for row in rows[np.flatnonzero(against & (codes == code))].tolist():
                found[table.cell_of(row, column)] = table.texts[code]
    return found


def tells_marks_alone(text: str, contest: Contest) -> bool:
    """Tell whether `other_marks` holds all of a text against its row: a sign, names, and no other word."""
    rest = fold(text)
    named, _ = _said(rest, contest)
    for at in named:
        rest = rest.replace(fold(contest.candidates[at].name), "")
    return bool(named) and _SIGN.fullmatch(rest.rstrip("、,，和与及/")) is not None


def _said(text: str, contest: Contest) -> tuple[list[int], bool]:
    """Return of whom a text tells the mark, and whether that withholds approval. Of one person it is the last sign; of
    several there must be one sign, and no word between their names."""
    signs = _SIGN.findall(text)
    named = {at: name for at, who in enumerate(contest.candidates) if signs and (name := fold(who.name)) in text}
    if not named:
        return [], False
    listed = f"(?:(?:{'|'.join(map(re.escape, named.values()))})[、,，和与及/]?){{{len(named)}}}"
    if len(named) > 1 and (signs[1:] or not re.search(listed, text)):
        return [], False
    excepted = not signs[1:] and re.search(f"除了?{listed}(以?外|都|均|其[余他])", text) is not None
    return [*named], bool(signs[-1]) != excepted
