"""Traces of slips in ballots that are typed as names (写名时留下的痕迹), where no column shows what is missing."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from itertools import pairwise, product

import numpy as np

from tally.ballots.ballot_numbers import in_short
from tally.ballots.layouts.lists.listed_names import ABSTAINED, parted
from tally.domain.election import Contest
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.domain.remedies import CHECK_THESE_BALLOTS
from tally.names.normalise import find_person, name_key
from tally.sheets.grid import Grid, Rows

_NUMBERED = regex(r"(?<!\d)(\d{1,2})[.．、号 ]?([^\d.．、号 ]\D{0,30})")
_SELDOM = 5  # cases for each odd one; more odd ones are the typist's way
_NAMED, _MOST = 3, 10_000  # cells; rows


def misnumbered(
    grid: Grid, rows: Rows, columns: Sequence[int], keys: Mapping[str, int], beside: int | None = None
) -> Iterator[Problem]:
    """Warn where each candidate has a number, before the name or in the column `beside` it, and a few cells give one
    another's (T885)."""
    cells = defaultdict[str, list[tuple[int, int]]](list)
    for row, column in product(rows[:_MOST].tolist(), columns):
        cells[("" if beside is None else grid.text(row, beside)) + grid.text(row, column)].append((row, column))
    pairs = {text: [*_numbered(text, keys)] for text in cells}
    numbers = defaultdict[int, Counter[int]](Counter)
    for text, own in pairs.items():
        for who, number in own:
            numbers[who][number] += len(cells[text])
    usual = {who: seen.most_common(1)[0][0] for who, seen in numbers.items()}
    if beside is None and all(_count_up(pairs[grid.text(row, at)] for at in columns) for row in rows[:_MOST].tolist()):
        return
    odd = sorted(cell for text, own in pairs.items() if not usual.items() >= {*own} for cell in cells[text])
    if len({*usual.values()}) == len(usual) > 2 and 0 < _SELDOM * len(odd) <= len(rows):
        shown = tuple(grid.address(*cell) for cell in odd[:_NAMED])
        found = say("有{count}格的姓名与前面的编号不是同一个人，已按姓名计：{cells}", count=len(odd), cells=shown)
        yield warning("T885", grid.place(), found, CHECK_THESE_BALLOTS)


def _count_up(cells: Iterable[Sequence[tuple[int, int]]]) -> bool:
    """Whether the numbers of a row only count its names."""
    numbers = [0, *(number for cell in cells for _, number in cell)]
    return all(number in (1, before + 1) for before, number in pairwise(numbers))


def _numbered(text: str, keys: Mapping[str, int]) -> Iterator[tuple[int, int]]:
    for number, rest in _NUMBERED.findall(text):
        names = parted(rest, keys)
        if len(names) == 1 and (who := find_person(names[0], keys)) is not None:
            yield who, int(number)


def gaps(grid: Grid, rows: Rows, columns: Sequence[int]) -> Iterator[Problem]:
    """Warn of empty cells between names, where few rows have any (T885)."""
    if len(columns) < 3:
        return
    empty = grid.marked(grid.blank(), columns, rows)
    holes = empty[:-1] & ~empty[1:]
    if all(len({*grid.codes[at, rows].tolist()} - {0}) <= 1 for at in columns):  # each has a column of their own
        return
    if 0 < _SELDOM * np.count_nonzero(holes.any(axis=0)) <= len(rows):
        at = np.argwhere(holes.T).tolist()
        cells = tuple(grid.address(int(rows[row]), columns[column]) for row, column in at[:_NAMED])
        found = say("有{count}处空着一格，后面又有姓名，可能漏了一个人：{cells}", count=len(at), cells=cells)
        yield warning("T885", grid.place(), found, CHECK_THESE_BALLOTS)


def approved_unnamed(grid: Grid, contest: Contest, named: Container[int]) -> Iterator[Problem]:
    """Warn of those who have withdrawn and are `named` on no ballot, where the unnamed are approved of (T885): if the
    ballots were printed without them, that makes overvotes."""
    gone = {*map(name_key, contest.withdrawn or ())}
    if names := tuple(who.name for at, who in enumerate(contest.candidates) if who.key in gone and at not in named):
        found = say("{names}已退出，表里没有一处写到；“其余赞成”却也算上了他，可能把票算成多选", names=names)
        remedy = say("选票上没有印他的，从候选人名单和 withdrawn 里都删去，再计票；印着的，不用改")
        yield warning("T885", grid.place(), found, remedy)


def blank_in_words(grid: Grid, rows: Rows, columns: Sequence[int]) -> Iterator[Problem]:
    """Warn of 空白 among names (T885), for a method by which an empty space approves: the word is read to abstain."""
    blank = grid.told(lambda text: "白" in text and ABSTAINED.fullmatch(text.strip()))
    if lines := rows[grid.marked(blank, columns, rows).any(axis=0)].tolist():
        found = say("有{count}张票写着空白，按全部弃权计了；选举办法却规定不画符号是赞成", count=len(lines))
        yield warning("T885", grid.place(lines[0]), found, say("票上什么也没有画的，改写“无”；都弃权的，改写“弃权”"))


def strayed(grid: Grid, rows: Rows, number: int) -> Iterator[Problem]:
    """Warn of a few ballots whose rows, one for each mark, do not stand together as those of the others do (T885)."""
    cells = grid.codes[number, rows]
    cells = cells[~grid.told(lambda text: not any(map(str.isdecimal, text)))[cells]]  # a word there is refused
    codes, stretches = np.unique(cells[np.diff(cells, prepend=-1) != 0], return_counts=True)
    numbers = [grid.texts[code].strip() for code in codes[stretches > 1].tolist() if code]
    if 0 < _SELDOM * len(numbers) <= len(codes) < len(rows) - len(numbers):
        found = say("票号{numbers}的各行不在一处，已合成一张票；可能有一行写错了票号", numbers=in_short(numbers))
        yield warning("T885", grid.place(), found, CHECK_THESE_BALLOTS)
