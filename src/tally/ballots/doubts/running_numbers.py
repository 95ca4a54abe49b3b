"""A running number that no count reads (行、序号、a scan's name), copied or deleted along with its rows.

Whoever pastes rows gives them new 票号, since doubles are refused. The other numbers stay as they were, and show a
paste that is far too short for any reckoning of chance.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

import numpy as np

from tally.ballots.ballot_numbers import in_short
from tally.ballots.heading_words import COUNTING, folded
from tally.ballots.remarks import Pile
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.domain.remedies import CHECK_THESE_BALLOTS, LOOK_FOR_THE_MISSING
from tally.sheets.grid import Grid

_MADE_FROM = regex(r"(\d+)(?:\W?[a-zA-Z甲乙丙丁]|[-_之(（]\d[)）]?)")
_A_NUMBER = regex(r"(?:.{0,60}[^\d:/.,]|[A-Za-z№#.]{1,4})?(\d{1,18})[号张页]?")  # No7002, 一组-017; no time, no share
_A_PICTURE = regex(r"(?i).{1,200}\.(jpe?g|png|tiff?|bmp|heic|pdf)")
_MOST = 4096  # ballots
_NAMED = 6  # rows
_MOSTLY = 3  # rows that follow a rule, for each one that does not


def copied_with_their_numbers(grid: Grid, piles: Sequence[Pile]) -> Iterator[Problem]:
    """Warn of rows that have the running number of an earlier row, and its marks too (T886).

    Numbers that begin anew are another team's or page's, unless every row comes again.
    """
    pile = piles[0]
    if pile.across or not _MOSTLY < pile.batch.ballots <= _MOST:
        return
    if (numbers := pile.batch.numbers) and len({*numbers}) < len(numbers):  # refused for that
        return
    top, _ = grid.cell_of(0, 0)
    rows, ballots = np.unique(pile.cells[0][0] - top, return_index=True)
    marks = pile.batch.marks[:, ballots]
    for column in range(grid.columns):
        again = _again(grid, grid.codes[column].take(rows, mode="clip").tolist())
        same = [int(rows[at]) for at, first in again if (marks[:, at] == marks[:, first]).all()]
        others = len(again) - len(same)
        if same and (not others or (again[0][1] and _MOSTLY * others <= len(same))):
            found = say(
                "有{count}行的符号和这一列的编号都与前面的一行相同，都已计入：{rows}",
                count=len(same),
                rows=tuple(map(grid.address, same[:_NAMED])),
            )
            yield warning("T886", grid.place(same[0], column), found, CHECK_THESE_BALLOTS)
            return


def deleted_with_their_numbers(grid: Grid, pile: Pile) -> Iterator[Problem]:
    """Warn of gaps in a running number other than the 票号 (T872), where no number from the box tells what lacks."""
    if pile.across or not _MOSTLY < pile.batch.ballots <= _MOST:
        return
    rows = np.unique(pile.cells[0][0] - grid.cell_of(0, 0)[0]).tolist()
    for column in (at for at in range(grid.columns) if folded(grid.text(rows[0] - 1, at)) in {*COUNTING, "行"}):
        texts = {text.strip() for text in grid.column_texts(column, rows[0])}
        numbers = {int(text) for text in texts if text.isdecimal() and len(text) < 5}
        lacking = [str(one) for one in range(min(numbers, default=0), max(numbers, default=0)) if one not in numbers]
        resumed = [one for one in numbers if one - 1 not in numbers and one > min(numbers)]
        cut_out = len(resumed) == 1 and resumed[0] % 10 != 1 and len(lacking) <= 2 * len(numbers)  # teams begin at 51
        if (cut_out or 0 < _MOSTLY * len(lacking) <= len(numbers)) and not texts >= {*(pile.batch.numbers or ["?"])}:
            found = say("这一列的编号少了{numbers}：可能删去过几行", numbers=in_short(lacking))
            yield warning("T872", grid.place(rows[0] - 1, column), found, LOOK_FOR_THE_MISSING)


def perhaps_retyped(grid: Grid, pile: Pile) -> Iterator[Problem]:
    """Warn of a few 票号 made from others (11-1, 11a) that are marked otherwise than these (T885): a ballot put in
    later, or the same one corrected. Those that are marked alike are said with the other unread words."""
    numbers = pile.batch.numbers
    if not numbers or pile.batch.nth is not None or len(numbers) > _MOST or "".join(numbers).isdecimal():
        return
    marks = dict(zip(numbers, map(bytes, pile.batch.marks.T), strict=True))
    made = {text: one[1] for text in numbers if (one := _MADE_FROM.fullmatch(text))}
    pairs = [f"{first} + {text}" for text, first in made.items() if marks.get(first, marks[text]) != marks[text]]
    if pairs and _MOSTLY * len(made) < len(numbers):
        found = say("这几对票号各按两张票计了：{pairs}", pairs=tuple(pairs[:_NAMED]))
        yield warning("T885", grid.place(), found, say("是同一张票重录的，删去录错的那一行；是两张票的，不用改"))


def _again(grid: Grid, codes: Sequence[int]) -> list[tuple[int, int]]:
    """Return where a number comes again and where it stood first, in cells that tell one paper from another."""
    firsts = {code: at for at, code in reversed([*enumerate(codes)]) if code}
    if not len(codes) <= 2 * len(firsts) < 2 * len(codes):
        return []
    texts = [grid.texts[code].strip() for code in firsts]
    if not (all(map(_A_PICTURE.fullmatch, texts)) or _count_up(texts)):
        return []
    return [(at, firsts[code]) for at, code in enumerate(codes) if code and firsts[code] < at]


def _count_up(texts: Sequence[str]) -> bool:
    """Whether the numbers that texts end in mostly follow one another."""
    steps = np.diff(sorted(int(found[1]) for found in map(_A_NUMBER.fullmatch, texts) if found))
    running = int(np.count_nonzero(steps == 1))
    return running > max(_MOSTLY, _MOSTLY * (len(texts) - 1 - running))
