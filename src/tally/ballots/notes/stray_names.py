"""People written in (另选他人) where nothing is read: below a gap, above the headings, on another sheet."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from functools import cache

import numpy as np

from tally.ballots.layouts.layout import kind_of
from tally.domain.ballot import Batch
from tally.domain.count import AnyPile, Tallied
from tally.domain.election import Contest
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.names.normalise import name_key
from tally.names.titles import LONGEST_TOLD, is_likely_name
from tally.sheets.annotations import is_remark
from tally.sheets.grid import Grid

_MOST = 600  # names of a sheet that are looked at
_WORDS = 5_000
_LABEL = regex(r"\s*(?:[党纪]工?委(?:委员)?的?|[一二三四\d][、.])?另选")
_VOTES = regex(r"[1-9]\d{0,2}票?|正[正 ]*[止下丅丁T一]?")
_A_FEW = 3  # names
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
    written = cache(lambda: {key for pile in piles for key in keys_written(pile) if not here})
    standing = [{who.key for who in contest.candidates} for contest in contests]
    printed = set[str]().union(*standing)
    foreign = _of_another_ballot(grid, standing) if here or "另选" in grid.sheet or announces(grid) else set()
    known = set.intersection(*standing) if here else printed - foreign

    def is_somebody(text: str) -> bool:
        key = name_key(text)
        named = key not in known and not kind_of(text) and (key in printed or is_likely_name(key))
        return named and written().isdisjoint((text, key))

    names = grid.told(lambda text: 1 < len(text) <= LONGEST_TOLD and text not in known and is_somebody(text))
    cells = np.argwhere(names[grid.codes])[:_MOST].tolist() if names.any() else ()
    below = min(grid.rows_with(lambda text: "另选" in text, grid.rows) if here else (), default=grid.rows)
    for column, row in cells:
        if here and _was_read(grid, row, column, here):
            continue
        name = grid.text(row, column).strip()
        votes = _has_votes(grid, row, column, wide=row > below)
        labels = (grid.sheet, grid.text(row, column - 1), *(grid.text(row - up, column) for up in (1, 2)))
        announced = "另选" in name or any(_LABEL.match(label) and not is_remark(label) for label in labels)
        if name_key(name) in printed and not (announced or (here and name_key(name) in foreign)):
            continue
        alone = len(cells) <= _A_FEW and _is_a_line_of_its_own(grid, row, piles)
        if votes if figures else announced or (votes and (alone or grid.filled() <= _A_NOTE)):
            found = say("“{name}”像是另选的人，写在这里没有计入", name=name)
            remedy = say(
                "逐票录入的，写在那张票的“另选他人1”一列；计票单上，紧接着候选人写一行“另选他人”，下面每人一行"
            )
            yield warning("T887", grid.place(row, column), found, remedy)


def _is_a_line_of_its_own(grid: Grid, row: int, piles: Sequence[AnyPile]) -> bool:
    """Whether a row has two cells and no more, in a sheet of ballots."""
    of_ballots = any(f"{one.name} › ".startswith(f"{grid.place()} › ") for one in piles)
    return of_ballots and np.count_nonzero(grid.codes[:, row]) == 2


def announces(grid: Grid) -> bool:
    """Whether a sheet has a label or a heading for names written in."""
    return any(_LABEL.match(text) for text in map(grid.texts.__getitem__, grid.texts.words) if "另选" in text)


def _of_another_ballot(grid: Grid, standing: Sequence[set[str]]) -> set[str]:
    """Return the candidates whom a sheet does not list with their rivals: who stands for one committee may be written
    in for the other."""
    if len(standing) < 2:
        return set()
    named = {name_key(text) for code in grid.texts.words[:_WORDS] if len(text := grid.texts[code]) <= LONGEST_TOLD}
    listed = (keys for keys in standing if 2 * len(keys & named) > len(keys))
    return set.union(*standing).difference(*listed)


def _has_votes(grid: Grid, row: int, column: int, *, wide: bool) -> bool:
    """Whether a figure or strokes follow a name; in a `wide` table a unit may stand between."""
    sideways = "票" in grid.text(row + 1, column - 1)
    beside = [grid.text(row, column + 1), grid.text(row + 1, column) if sideways else ""]
    if wide and not any(map(is_remark, grid.row_texts(row)[:column])):
        beside += grid.row_texts(row)[column + 2 :]
    return any(_VOTES.fullmatch(text.strip()) for text in beside)


def _was_read(grid: Grid, row: int, column: int, piles: Sequence[Tallied]) -> bool:
    """Whether the figure in a name's row was read, or only repeats all that were."""
    name, beside = name_key(grid.text(row, column)), grid.text(row, column + 1).strip().removesuffix("票")
    own = [(pile, key) for pile in piles for key in pile.count.write_ins if name in key]
    line = {grid.place(row, at) for at in range(grid.columns)}
    total = sum(pile.count.write_ins[key] for pile, key in own)
    read = (where for pile in piles for (who, _), where in pile.places.items() if name in who)
    its_own = [grid.text(row - up, column) for up in (1, 2)] == ["", "另选他人"]  # a team's, after a line left free
    return (beside == str(total) and not its_own) or not line.isdisjoint(read)


def keys_written(pile: AnyPile) -> Iterable[str]:
    """Return the keys of all who are written in on a pile's ballots."""
    if isinstance(pile, Batch):
        return (key for name in pile.write_ins for key in (name.key, name_key(name.name)))
    return pile.count.write_ins
