"""A 备注 that says how a candidate is marked (复核：何秋分×), held against the mark that was typed.

Whoever checks an entry notes what the ballot shows, and may leave the cell as it was. Whatever else such a remark says,
that it was checked or mended, the sign beside the name must be the one that counts. So it is with the name of a heap,
which may also give the candidates by their places on the ballot (差8、9号).
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from itertools import product

import numpy as np

from tally.ballots.ballot_columns import NUMBER_HEADING, REMARK_HEADING
from tally.ballots.ballot_numbers import WITHHELD
from tally.ballots.remarks import Cell, Pile
from tally.domain.election import Contest
from tally.domain.legend import Mark, fold
from tally.domain.message import Message, say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.domain.text_width import quoted
from tally.sheets.grid import Grid
from tally.sheets.table import address

MEND_ONE_OF_THEM = say("对照选票：符号录错的改符号，否则改这句话")
_NAMED = 3  # cells that a sentence names
# The group: no approval.
_SIGN = regex(
    "(不赞成|不同意|反对|弃权|[划涂]掉|划去|[×叉]|^[不未没][选投]|^差(?!额))|赞成|同意|[○√圈勾钩]|^[选投](?!票)"
)
_PLACES = r"第?(\d\d?(?:号?[、,和与及/+]\d\d?)+号?|\d\d?号|\d{2,4})"  # 差1 may be a ballot that chooses one too few
_BY_PLACE = regex(f"(?:{WITHHELD}){_PLACES}|{_PLACES}(?:{WITHHELD})")


def other_marks(tables: Sequence[Grid], piles: Sequence[Pile]) -> dict[Cell, Message]:
    """Return each 备注, and each name of a heap, that says of a candidate that they were approved where the mark
    does not, or the other way round, with what it says against whose mark. `tables` are what the `piles` were read
    from."""
    found = {}
    for (table, pile), heading in product(zip(tables, piles, strict=False), (REMARK_HEADING, NUMBER_HEADING)):
        rows, column = pile.batch.rows, pile.batch.columns.get(heading)
        if rows is None or column is None or (heading == NUMBER_HEADING and pile.batch.nth is None):
            continue
        codes = table.codes[column, rows[: len(rows) - pile.batch.unlisted]]
        for code in table.used(codes):
            text = table.texts[code]
            named, withheld = _said(fold(text), pile.contest)
            if not named and pile.batch.nth is not None:
                named, withheld = _by_place(fold(text), pile), True
            marks = pile.batch.marks[named, : len(codes)]
            against = marks == Mark.APPROVE if withheld else np.isin(marks, (Mark.OPPOSE, Mark.ABSTAIN))
            ballots = np.flatnonzero(against.any(axis=0) & (codes == code))
            for at in ballots[np.unique(rows[ballots], return_index=True)[1]].tolist():
                cell = table.cell_of(int(rows[at]), column)
                name = pile.contest.candidates[named[against[:, at].argmax()]].name
                found[cell] = _against(address(*cell), quoted(text), name, approved=withheld)
    return found


def _against(cell: str, text: str, name: str, *, approved: bool) -> Message:
    if approved:
        return say("{cell}“{text}”（{name}录的是赞成）", cell=cell, text=text, name=name)
    return say("{cell}“{text}”（{name}录的不是赞成）", cell=cell, text=text, name=name)


def told_of_other_marks(grid: Grid, cells: Mapping[Cell, Message]) -> list[Problem]:
    """Warn of what `other_marks` found in a sheet (T885)."""
    first = tuple(cells[cell] for cell in sorted(cells)[:_NAMED])
    found = say("有{count}处文字与这一行的符号不符，已照符号计：{notes}", count=len(cells), notes=first)
    return [warning("T885", grid.place(), found, MEND_ONE_OF_THEM)] if cells else []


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


def _by_place(text: str, pile: Pile) -> list[int]:
    """Return from whom a text withholds approval by their places (差8、9号, 划89), where the columns stand as the names
    do on the ballot: else nobody knows which of the two is counted along."""
    said = _BY_PLACE.fullmatch(text)
    columns = [pile.batch.columns.get(who.key, -1) for who in pile.contest.candidates]
    if not said or columns != sorted(columns):
        return []
    places = [int(place) - 1 for place in re.findall(r"\d" if len(columns) < 10 else r"\d+", said[1] or said[2])]
    return places if {*places} <= {*range(len(columns))} else []
