"""Notes that point at something (7号票不要, 何秋分已调离, 本表未录完), whatever else they say.

What people may say of a ballot has no end; how they name it has. Legends, titles and signatures name none.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

import numpy as np

from tally.ballots.remarks import Cell, Pile, is_settled, void_already
from tally.domain.legend import Mark, fold
from tally.sheets.grid import Grid

_AT_AN_END = 1000  # rows that are no ballots; a longer list is searched for known words only
_LONGEST = 200  # characters
# Compiled when first needed: most sheets have no note.
_NUMBER = r"[\d一二三四五六七八九十百]{1,5}"
_NO_BALLOT = (
    rf"(票号|第)?{_NUMBER}[号张行]?[-—–~至到]+第?{_NUMBER}|[月〕\])从自]第?{_NUMBER}"
    rf"|{_NUMBER}号(投?票?箱|[楼文令桌会机]|[计监]票|录入)"
)
_BALLOT = (
    rf"({_NUMBER}号|第{_NUMBER}[张行]|票号\d+(?:[、,]\d+)*(?!\d))[,:]?[^\W\d共]\D|\d(作废|无效|不[算计要])(?![票:\d])"
)
_AGREES = "空白|白票|裁定|无误|表头|标题"
_UNFINISHED = (
    r"(未|没有?)[录输]入?[完全]|票[尚还暂]?(未|没有?)[录输计]入?\W*$"
    r"|待补|草稿|旧版|[勿弃]用|[本此]表已?(作废|无效)|^\W*作废\W*$"
)
_IS_IN = "(同志)?:?当选(?!为?(纪委|代表|副?书记))"
_IS_OUT = r"(同志)?的?:?(得?票(数|全部)?)?(无效|作废|弃权|落选|[未不]当选)(?![票:]?\d)"
_LISTS = "候选人|人选|[当落]选|提名|得票|书记|委员|[男女],"


def rows_around(grid: Grid, piles: Sequence[Pile]) -> list[int]:
    """Return the rows that hold something and no ballot of the `piles`; of very many, those at both ends."""
    free = np.ones(grid.rows, dtype=bool)
    for pile in (pile for pile in piles if not pile.across):
        taken = pile.cells[0] - grid.cell_of(0, 0)[0]
        free[taken[(taken >= 0) & (taken < grid.rows)]] = False
    rows = np.flatnonzero(free)
    rows = rows[grid.codes[:, rows].any(axis=0)]
    most = max(_AT_AN_END // max(grid.columns // 10, 1), 10)
    return [*rows[:most].tolist(), *rows[most:][-most:].tolist()]


def texts_around(grid: Grid, piles: Sequence[Pile]) -> Iterator[dict[Cell, str]]:
    """Yield the texts, figures apart, of each of the `rows_around`."""
    for row in rows_around(grid, piles):
        texts = enumerate(grid.row_texts(row))
        yield {grid.cell_of(row, column): text for column, text in texts if text and not text.isdecimal()}


def points(text: str, piles: Sequence[Pile], names: Sequence[str] = ()) -> bool:
    """Tell whether a note says something of one ballot or of one of the `names`, or that the sheet is not finished.

    >>> [points(text, (), ["何秋分"]) for text in ("第七号票不要", "何秋分已调离", "1-50号由甲录", "当选：何秋分")]
    [True, True, False, False]
    """
    bare = fold(text[:_LONGEST])
    if is_settled(bare):
        return False
    numbered = any(map(str.isdecimal, bare)) or "号" in bare or "第" in bare
    if numbered and re.search(_BALLOT, re.sub(_NO_BALLOT, "…", bare)):
        return not (re.search(_AGREES, bare) or void_already(bare, piles))
    rest = bare
    for name in names:
        rest = rest.replace(fold(name), "")
    if rest != bare and any(_gainsays(bare, pile) for pile in piles):
        return True
    if rest != bare and sum(map(str.isalpha, rest)) > 2 and not re.search(_LISTS, rest):
        return True
    return re.search(_UNFINISHED, bare) is not None


def _gainsays(note: str, pile: Pile) -> bool:
    """Tell whether a note calls somebody elected whom a pile has behind, or out whom it has ahead."""
    votes = (pile.batch.marks == Mark.APPROVE)[:, ~pile.void].sum(axis=1).tolist()
    for who, got in zip(pile.contest.candidates, votes, strict=True):
        behind = sum(other > got for other in votes) >= pile.contest.seats
        if re.search(re.escape(who.key) + (_IS_IN if behind else _IS_OUT), note):
            return True
    return False


def of_a_ballot(note: str) -> bool:
    """Whether a note speaks of single ballots; that it calls itself a ruling does not make it one of the count's."""
    return "票" in note and points(re.sub("[裁认]定", "", note), ())
