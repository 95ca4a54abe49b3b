"""Notes that are harmless only where their number is so: 少选一人 beside a ballot, 剪角作废 of the spare ones."""

from __future__ import annotations

import re
from collections.abc import Sequence

import numpy as np

from tally.ballots.ballot_columns import REMARK_HEADING
from tally.ballots.remarks import Cell, Pile
from tally.domain.ballot import Choice
from tally.domain.legend import Mark, fold
from tally.domain.numerals import number_in_words
from tally.domain.regex import regex
from tally.sheets.grid import Grid

_CHOSEN = regex(r"(少选|只选|共?选(?=了?\d)|弃权(?=.)|全部?(?:赞成|同意)$)了?(?:(\d{1,2}|[一二两三四五六])[人名个])?")
_CUT = regex(r"(?:已|当场)*剪角(?:作废|销毁|封存)?(?:选?票|张?数)?:?(?:(\d{1,6})张?)?")
_SPARE = regex(r"(?:剩余|备用|未发出?|未使用)(?:选?票|张?数)?:?(?:(\d{1,6})张?)?")
_ROWS = 50


def other_numbers(tables: Sequence[Grid], piles: Sequence[Pile]) -> dict[Cell, str]:
    """Return each 备注 that says how many a ballot chose, where its row has another number. Of the ballots that share
    a row one must agree."""
    agree: dict[Cell, tuple[str, bool]] = {}
    for table, pile in zip(tables, piles, strict=False):
        rows, column = pile.batch.rows, pile.batch.columns.get(REMARK_HEADING)
        if rows is None or column is None:
            continue
        codes = table.codes[column, rows[: len(rows) - pile.batch.unlisted]]
        said = {code: one for code in table.used(codes) if code and (one := _CHOSEN.fullmatch(fold(table.texts[code])))}
        for ballot in np.flatnonzero(table.among([*said])[codes]).tolist() if said else ():
            cell, one = table.cell_of(int(rows[ballot]), column), said[int(codes[ballot])]
            agree[cell] = one[0], _is_so(one, pile, ballot) or agree.get(cell, ("", False))[1]
    return {cell: text for cell, (text, agrees) in agree.items() if not agrees}


def _is_so(said: re.Match[str], pile: Pile, ballot: int) -> bool:
    """Whether a ballot chose as many as is said, with those written in or without them."""
    printed = int(np.count_nonzero(pile.batch.marks[:, ballot] == Mark.APPROVE))
    names = (name for name in pile.batch.write_ins if name.ballot == ballot)
    chosen = (printed, printed + sum(name.choice in (Choice.APPROVED, Choice.UNMARKED) for name in names))
    if said[1].startswith("全"):
        return printed == len(pile.batch.marks)
    if not said[2]:
        return printed < pile.contest.seats
    number = int(said[2]) if said[2].isdecimal() else number_in_words(said[2].replace("两", "二"))
    if said[1] in ("选", "共选"):  # beside a ballot that was voided and not typed
        return number in chosen if printed else number > pile.contest.seats
    if said[1] == "弃权":
        return number in (np.count_nonzero(pile.batch.marks[:, ballot] == Mark.ABSTAIN), pile.contest.seats - printed)
    return (number if said[1] == "只选" else pile.contest.seats - number) in chosen


def of_spare_ballots(grid: Grid, cell: Cell, text: str) -> bool:
    """Whether a text says that corners were cut off as many ballots as the sheet has left over."""
    if not _CUT.fullmatch(fold(text)):
        return False
    cut, spare = set[str](), set[str]()
    for row in {*range(min(grid.rows, _ROWS)), *range(max(grid.rows - _ROWS, 0), grid.rows)}:
        for column, label in enumerate(map(fold, grid.row_texts(row))):
            beside = grid.text(row, column + 1).strip().removesuffix("张")
            if said := _SPARE.fullmatch(label):
                spare.add(said[1] or beside)
            elif (said := _CUT.fullmatch(label)) and grid.cell_of(row, column) == cell:
                cut.add(said[1] or beside)
    return any(map(str.isdecimal, cut & spare))
