"""People written in (另选他人) where nothing is read: below a gap, above the headings, on another sheet."""

from __future__ import annotations

from collections.abc import Container, Iterator, Sequence
from functools import cache
from itertools import takewhile

import numpy as np

from tally.ballots.layouts.layout import kind_of
from tally.ballots.notes.unread_votes import UnreadVotes
from tally.ballots.notes.votes_in_words import votes_in_words
from tally.ballots.notes.write_in_labels import (
    A_NOTE,
    LABEL,
    MOST_NAMES,
    OF_ALL_TEAMS,
    announces,
    is_announced,
    keys_written,
    not_counted,
)
from tally.domain.ballot import Batch
from tally.domain.count import AnyPile, Tallied
from tally.domain.election import Contest
from tally.domain.problem import Problem
from tally.domain.regex import regex
from tally.names.normalise import name_key
from tally.names.titles import LONGEST_TOLD, is_likely_name
from tally.sheets.annotations import is_remark
from tally.sheets.grid import Grid

_WORDS = 5_000
_OTHER_LABEL = regex("(另提|其[他它]|票外)人选|自选人|非候选人|候选人以外")  # only beside votes do these mean the same
_NO_VOTES = regex(r"^(代表)?[人张]数|[发领收][出回取]|[应实]到|^代表团|[发监计唱]票[人员]|^20\d\d$")
_A_FEW, _A_HALL = 3, 30  # names


def stray_names(
    grid: Grid,
    piles: Sequence[AnyPile],
    contests: Sequence[Contest],
    *,
    figures: bool = False,
    said: Sequence[Problem] = (),
) -> Iterator[Problem]:
    """Warn of a name that none of the `piles` has, beside or under the word 另选, or in a sheet of `figures` before
    some (T887). A cell with one name and its votes is passed over where that was `said` already."""
    here = [one for one in piles if isinstance(one, Tallied) and f"{one.name} › ".startswith(f"{grid.place()} › ")]
    if not here and "另选" in grid.sheet and not any(isinstance(one, Batch) for one in piles):
        here = [one for one in piles if isinstance(one, Tallied)]
    # On a tally sheet a name is accounted for where its figure was read, whatever other teams have for it.
    written = cache(lambda: {key for pile in piles for key in keys_written(pile) if not here})
    standing = [{who.key for who in contest.candidates} for contest in contests]
    printed = set[str]().union(*standing)
    of_write_ins = bool(here) or "另选" in grid.sheet or announces(grid)
    foreign = _of_another_ballot(grid, standing) if of_write_ins else set()
    known = set.intersection(*standing) if here else printed - foreign

    def is_somebody(text: str) -> bool:
        key = name_key(text)
        named = key not in known and not kind_of(text) and (key in printed or is_likely_name(key))
        return named and written().isdisjoint((text, key))

    names = grid.told(lambda text: 1 < len(text) <= LONGEST_TOLD and text not in known and is_somebody(text))
    cells = np.argwhere(names[grid.codes])[:MOST_NAMES].tolist() if names.any() else ()
    if len({grid.text(row, column) for column, row in cells}) >= _A_HALL and not of_write_ins:
        cells = ()  # all who came, with their days or their allowances
    below = min(grid.rows_with(lambda text: "另选" in text, grid.rows) if here else (), default=grid.rows)
    listed = cache(lambda: _columns_of(grid, printed))
    unread = UnreadVotes(grid, here)
    for column, row in cells:
        in_line = bool(here) and column in listed()  # under the candidates, wherever their figures stand
        if here and _was_read(grid, row, column, here, in_line=in_line):
            continue
        name = grid.text(row, column).strip()
        announced = "另选" in name or is_announced(grid, row, column)
        votes = unread.behind(row, column, wide=row >= below or in_line)
        if not is_remark(grid.text(row, column - 1)):  # a signature may stand beside another team's figures
            before = grid.row_texts(row)[:column]
            labelled = any(LABEL.match(text) or _OTHER_LABEL.match(text) for text in before)
            if unread.at(row + 1, column):
                votes |= labelled or (
                    bool(here) and unread.is_whole_row(row + 1) and _may_head_votes(grid, row, column)
                )
            votes |= in_line and unread.under_approvals(row)
            votes |= bool(here or announced) and unread.headed(row, column)
            announced |= labelled and votes
        if name_key(name) in printed and not (announced or (here and name_key(name) in foreign)):
            continue
        alone = len(cells) <= _A_FEW and _is_a_line_of_its_own(grid, row, piles)
        if votes if figures else announced or (votes and (alone or grid.filled() <= A_NOTE)):
            yield not_counted(grid.place(row, column), name)
    yield from votes_in_words(grid, piles, here, printed, " ".join(str(one.found) for one in said))


def _may_head_votes(grid: Grid, row: int, column: int) -> bool:
    """Whether nothing round a name calls it a signature, or the figure under it a number of people, ballots or days."""
    before = grid.row_texts(row)[:column]
    around = (*before, *grid.row_texts(row + 1)[:column], *[grid.text(row - 1, column)] * (row > 0))
    return not any(map(is_remark, before)) and not any(map(_NO_VOTES.search, around))


def _columns_of(grid: Grid, printed: Container[str]) -> set[int]:
    """Return the columns in which the candidates are listed."""
    named = grid.told(lambda text: 1 < len(text) <= LONGEST_TOLD and name_key(text) in printed)
    return {*np.flatnonzero(named[grid.codes].sum(axis=1) > 1).tolist()}


def _is_a_line_of_its_own(grid: Grid, row: int, piles: Sequence[AnyPile]) -> bool:
    """Whether a row has two cells and no more, in a sheet of ballots."""
    of_ballots = any(f"{one.name} › ".startswith(f"{grid.place()} › ") for one in piles)
    return of_ballots and np.count_nonzero(grid.codes[:, row]) == 2


def _of_another_ballot(grid: Grid, standing: Sequence[set[str]]) -> set[str]:
    """Return the candidates whom a sheet does not list with their rivals: who stands for one committee may be written
    in for the other."""
    if len(standing) < 2:
        return set()
    named = {name_key(text) for code in grid.texts.words[:_WORDS] if len(text := grid.texts[code]) <= LONGEST_TOLD}
    listed = (keys for keys in standing if 2 * len(keys & named) > len(keys))
    return set.union(*standing).difference(*listed)


def _was_read(grid: Grid, row: int, column: int, piles: Sequence[Tallied], *, in_line: bool) -> bool:
    """Whether the figure in a name's row was read, or only repeats all that were. `in_line` with the candidates it
    may be that of a team which has none for this name, and happen to be the same."""
    name, beside = name_key(grid.text(row, column)), grid.text(row, column + 1).strip().removesuffix("票")
    own = [(pile, key) for pile in piles for key in pile.count.write_ins if name in key]
    again = [at for at, text in enumerate(grid.row_texts(row)) if text == grid.text(row, column)]
    first, last = column * (column > again[0]), min((at for at in again if at > column), default=grid.columns)
    line = {grid.place(row, at) for at in range(first, last)}  # teams side by side may each have the name
    total = sum(pile.count.write_ins[key] for pile, key in own)
    read = (where for pile in piles for (who, _), where in pile.places.items() if name in who)
    its_own = [grid.text(row - up, column) for up in (1, 2)] == ["", "另选他人"]  # a team's, after a line left free
    lacking = in_line and len({id(pile) for pile, _ in own}) < sum(
        pile.contest == own[0][0].contest for pile in piles if own
    )
    upwards = takewhile(bool, ("".join(grid.row_texts(at)) for at in range(row, -1, -1)[:A_NOTE]))
    its_own |= lacking and not any(map(OF_ALL_TEAMS.search, upwards))
    return (beside == str(total) and not its_own) or not line.isdisjoint(read)
