"""People written in (另选他人) where nothing is read: below a gap, above the headings, on another sheet."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence

import numpy as np

from tally.ballots.layouts.layout import kind_of
from tally.domain.ballot import Batch
from tally.domain.count import AnyPile, Tallied
from tally.domain.election import Contest
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.names.normalise import name_key
from tally.names.titles import LONGEST_TOLD, is_likely_name
from tally.sheets.annotations import is_remark
from tally.sheets.grid import Grid

_MOST = 200  # names of a sheet that are looked at
_A_NOTE = 8  # cells: a sheet with so few is no list of people with their ages


def stray_names(
    grid: Grid, piles: Sequence[AnyPile], contests: Sequence[Contest], *, figures: bool = False
) -> Iterator[Problem]:
    """Warn of a name that none of the `piles` has, beside or under the word 另选, or in a sheet of `figures` before
    some (T887)."""
    here = [one for one in piles if isinstance(one, Tallied) and f"{one.name} › ".startswith(f"{grid.place()} › ")]
    if not here and "另选" in grid.sheet and not any(isinstance(one, Batch) for one in piles):
        here = [one for one in piles if isinstance(one, Tallied)]
    # On a tally sheet a name is accounted for where its figure was read, whatever other teams have for it.
    written = {key for pile in piles for key in _written(pile) if not here}
    known = written | {who.key for contest in contests for who in contest.candidates}
    names = grid.told(lambda text: 1 < len(text) <= LONGEST_TOLD and text not in known and _is_stranger(text, known))
    cells = np.argwhere(names[grid.codes])[:_MOST].tolist() if names.any() else ()
    below = min(grid.rows_with(lambda text: "另选" in text, grid.rows) if here else (), default=grid.rows)
    for column, row in cells:
        if here and _was_read(grid, row, column, here):
            continue
        sideways = "票" in grid.text(row + 1, column - 1)
        beside = [grid.text(row, column + 1), grid.text(row + 1, column) if sideways else ""]
        if here and row > below and not any(map(is_remark, grid.row_texts(row)[:column])):
            beside += grid.row_texts(row)[column + 2 :]  # a unit or strokes may stand between
        votes = any(re.fullmatch(r"[1-9]\d{0,2}票?", text.strip()) for text in beside)
        labels = (grid.sheet, grid.text(row, column - 1), *(grid.text(row - up, column) for up in (1, 2)))
        announced = any(label.strip().startswith("另选") and not is_remark(label) for label in labels)
        if votes if figures else announced or (votes and grid.filled() <= _A_NOTE):
            found = say("“{name}”像是另选的人，写在这里没有计入", name=grid.text(row, column).strip())
            remedy = say(
                "逐票录入的，写在那张票的“另选他人1”一列；计票单上，紧接着候选人写一行“另选他人”，下面每人一行"
            )
            yield warning("T887", grid.place(row, column), found, remedy)


def _was_read(grid: Grid, row: int, column: int, piles: Sequence[Tallied]) -> bool:
    """Whether the figure in a name's row was read, or only repeats all that were."""
    name, beside = name_key(grid.text(row, column)), grid.text(row, column + 1).strip().removesuffix("票")
    own = [(pile, key) for pile in piles for key in pile.count.write_ins if name in key]
    line = {grid.place(row, at) for at in range(grid.columns)}
    total = sum(pile.count.write_ins[key] for pile, key in own)
    read = (where for pile, key in own for (who, _), where in pile.places.items() if who == key)
    return beside == str(total) or not line.isdisjoint(read)


def _written(pile: AnyPile) -> Iterable[str]:
    if isinstance(pile, Batch):
        return (key for name in pile.write_ins for key in (name.key, name_key(name.name)))
    return pile.count.write_ins


def _is_stranger(text: str, known: set[str]) -> bool:
    key = name_key(text)
    return not kind_of(text) and key not in known and is_likely_name(key)
