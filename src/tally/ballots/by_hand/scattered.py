"""A hand count in no order (零散的得票): figures behind names within a text, or next to names wherever these stand."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Callable, Iterator

import numpy as np

from tally.ballots.by_hand.labels import ABREAST, LINES, LONGEST_NAME, SIGNED, VOTES, WITHHELD, Found, may_be_votes
from tally.ballots.hand_spellings import (
    UNSAID,
    bare_key,
    in_figures,
)
from tally.ballots.heading_words import folded
from tally.ballots.layouts.layout import kind_of
from tally.ballots.remarks import Cell
from tally.domain.election import Contest
from tally.names.titles import is_likely_name
from tally.sheets.annotations import is_total
from tally.sheets.grid import Grid

# Between a name and its votes.
_GOT = "(?:同志|[(（][男女][)）])?[(（:：]?(?:[共获]?得(?:票数?|赞成票?)?|赞成票?)?[:：]?[(（_＿…]{0,8}"
_CALLED = r"((?<=[:：])\d{1,4}(?![\d岁年月号.:：-])|\d{1,9}(?=票))"
_BARE = r"(\d{2,3})(?![\d岁年月号室房张人名.:：-])"
_STRANGERS = 8  # so many may be written in, or sign


def behind_names(grid: Grid, contest: Contest, together: str) -> Iterator[Found]:
    """Yield the figures that follow the names within texts: 何秋分88、陈大雪（86票）; of some people alone, where
    each is called 票 or follows a colon, or two stand side by side."""
    found = [{*re.findall(rf"{re.escape(who.key)}{_GOT}(\d{{1,9}})", together)} for who in contest.candidates]
    if all(len(figures) == 1 for figures in found):
        yield (0, 0), [f"{figures.pop()}票" for figures in found]
    elif any(found):
        names = "|".join(re.escape(who.key) for who in contest.candidates)
        in_a_row = re.search(rf"({names})\d\d+[、，,;；]?({names}){_BARE}", together)
        figure = _BARE if in_a_row else _CALLED
        votes = ({*re.findall(rf"{re.escape(who.key)}{_GOT}{figure}", together)} for who in contest.candidates)
        there = grid.told(lambda text: in_a_row and in_a_row[0] in "".join(text.split()))
        row, column = next(iter(np.argwhere(there[grid.codes].T).tolist()), (0, 0))
        yield (row, column), [f"{figures.pop()}票" if len(figures) == 1 else UNSAID for figures in votes]


def _lists_others(grid: Grid, contest: Contest) -> bool:
    """Whether a sheet is a list of people among whom some happen to be candidates."""
    people = {text for code in grid.texts.words if is_likely_name(text := grid.texts[code])}
    return len(people - {who.key for who in contest.candidates}) > _STRANGERS


def next_to_names(grid: Grid, contest: Contest) -> Iterator[Found]:
    """Yield the figures behind or below names, wherever these stand, but for rows and columns that name everybody."""
    keys = {who.key for who in contest.candidates}
    told = grid.told(lambda text: len(text) <= LONGEST_NAME and bare_key(text) in keys)
    cells = np.argwhere(told[grid.codes])
    if len(cells) > LINES:  # ballots that are written in names
        return
    names = {(row, column): bare_key(grid.text(row, column)) for column, row in cells.tolist()}
    for column in {column for _, column in names}:  # somebody who stands for both offices, in the other one's list
        own = [cell for cell in names if cell[1] == column]
        listed = sum(is_likely_name(grid.texts[code]) for code in grid.used(grid.codes[column]))
        if len(own) <= 2 and listed > 2 * len(own) and len(names) >= len(keys) + len(own):
            names = {cell: key for cell, key in names.items() if cell not in own}
    found = [*_behind(names, grid.text, len(keys))]
    turned = _behind({cell[::-1]: key for cell, key in names.items()}, lambda at, row: grid.text(row, at), len(keys))
    for cell, heading, votes in found or [(cell[::-1], heading, votes) for cell, heading, votes in turned]:
        if is_total(heading) and any(kind_of(text) in WITHHELD for text in grid.row_texts(cell[0])):
            continue  # of all answers
        called_votes = heading in VOTES or kind_of(heading) == "approve"
        if called_votes or (may_be_votes(grid, heading) and not _lists_others(grid, contest)):
            yield (cell[0], cell[1]), [votes.get(who.key, UNSAID) for who in contest.candidates]


def _behind(
    names: dict[Cell, str], text: Callable[[int, int], str], people: int
) -> Iterator[tuple[Cell, str, dict[str, str]]]:
    """Yield each heading with its cell and the figures under it; a list may go on in further columns headed alike."""
    whole = {
        (side, at)
        for side in (0, 1)
        for at in {cell[side] for cell in names}
        if len({key for cell, key in names.items() if cell[side] == at}) == people
    }
    lists: dict[tuple[int, int, str], list[tuple[Cell, str, str]]] = defaultdict(list)
    for (row, column), key in names.items():
        for at in range(column + 1, column + ABREAST) if whole.isdisjoint({(0, row), (1, column)}) else ():
            if (row, at) in names or kind_of(text(row, at)) == "person":
                break
            if SIGNED.fullmatch(figure := in_figures(text(row, at).strip())):
                head = _heading_row(text, row, column, at)
                cell = (head if head >= 0 else row, at)
                lists[head, at - column, folded(text(head, at))].append((cell, key, f"{figure.rstrip('票')}票"))
                if head < 0:  # without headings, only the first figure is taken for approvals
                    break
    for (_, _, heading), lines in lists.items():
        if len(votes := {key: figure for _, key, figure in lines}) == len(lines):
            yield lines[0][0], heading, votes


def _heading_row(text: Callable[[int, int], str], row: int, names: int, figures: int) -> int:
    """Return the row of the words over a figure; −1 where there are none, or only far above an empty line."""
    for up in range(row - 1, max(row - LINES, -1), -1):
        if _is_words(text(up, figures)):
            return up
        if not text(up, names).strip() and not any(text(up - step, figures) for step in range(min(up + 1, ABREAST))):
            break
    return -1


def _is_words(text: str) -> bool:
    return bool(text.strip()) and not SIGNED.fullmatch(in_figures(text.strip()))
