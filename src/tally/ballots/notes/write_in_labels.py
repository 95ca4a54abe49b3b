"""The word 另选 as a label beside or over names, and what is said where these were not read (T887)."""

from __future__ import annotations

from collections.abc import Iterable

from tally.domain.ballot import Batch
from tally.domain.count import AnyPile
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.names.normalise import name_key
from tally.sheets.annotations import is_remark
from tally.sheets.grid import Grid

LABEL = regex(r"\s*(?:[党纪]工?委(?:委员)?的?|[一二三四\d][、.])?另选")
OF_ALL_TEAMS = regex("合计|汇总|统计|总计|全场")
A_NOTE = 8  # cells: a sheet with so few is no list of people with their ages
MOST_NAMES = 600  # of a sheet that are looked at


def announces(grid: Grid) -> bool:
    """Whether a sheet has a label or a heading for names written in."""
    return any(LABEL.match(text) for text in map(grid.texts.__getitem__, grid.texts.words) if "另选" in text)


def is_announced(grid: Grid, row: int, column: int) -> bool:
    """Whether the sheet's name, the cell before or one of the two above calls a cell a write-in."""
    labels = (grid.sheet, grid.text(row, column - 1), *(grid.text(row - up, column) for up in (1, 2)))
    return any(LABEL.match(label) and not is_remark(label) for label in labels)


def keys_written(pile: AnyPile) -> Iterable[str]:
    """Return the keys of all who are written in on a pile's ballots."""
    if isinstance(pile, Batch):
        return (key for name in pile.write_ins for key in (name.key, name_key(name.name)))
    return pile.count.write_ins


def not_counted(where: str, name: str) -> Problem:
    """Warn that somebody seems to be written in where nothing is read."""
    found = say("“{name}”像是另选的人，写在这里没有计入", name=name)
    remedy = say("逐票录入的，写在那张票的“另选他人1”一列；计票单上，紧接着候选人写一行“另选他人”，下面每人一行")
    return warning("T887", where, found, remedy)
