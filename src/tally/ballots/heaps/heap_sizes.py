"""Figures under 张数 that can be read and may still be wrong: forgotten, added up, dragged down, a heap given twice.

None of this changes a figure; it is asked about.
"""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace

import numpy as np

from tally.domain.ballot import Batch
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.sheets.grid import Grid, Rows

MOSTLY = 4  # rows that follow a rule, for each one that does not
SORTED, MOST_KINDS = 5, 4096  # rows of a kind each that show ballots to be sorted; the most that are looked at
_SELDOM = 10  # rows for each ballot that stands in a heap
_RISING = 4  # heaps, and ballots of the first


def doubted_sizes(
    grid: Grid, column: int, rows: Rows, batch: Batch, times: Rows, teams: Sequence[str]
) -> list[Problem]:
    """Warn of the `times` for which `rows` stand, some of them for several ballots (T857), and of a heap that stands
    twice (T883): in the sheet, or in one of the `teams` that its rows name."""
    return [
        *_added_up(grid, column, rows, times),
        *_sum_of_the_others(grid, column, rows, times),
        *(_against_numbers(grid, column, rows, batch.numbers, times) if batch.numbers else ()),
        *_odd_heaps(grid, column, rows, times),
        *_forgotten(grid, column, rows, times),
        *(_heap_twice(grid, column, rows, batch, times) or _twice_in_a_team(grid, column, rows, batch, times, teams)),
        *_no_heaps(grid, column, rows, times),
        *_rows_like_it(grid, column, rows, batch, times),
    ]


def _added_up(grid: Grid, column: int, rows: Rows, times: Rows) -> Iterator[Problem]:
    if _are_added_up(times):
        figures = {"last": int(times[-1]), "count": int(times.sum())}
        found = say("张数一行比一行多，像是累计数：那样共{last}张，现在计作{count}张", **figures)
        remedy = say("是累计数的，改填每一摞自己的张数；确是从少到多排的，不用改")
        yield warning("T857", grid.place(int(rows[0]), column), found, remedy)


def _sum_of_the_others(grid: Grid, column: int, rows: Rows, times: Rows) -> Iterator[Problem]:
    """Warn of a last heap as large as all above it (T857): 自动求和 was pressed one row too high. Heaps laid out from
    the smallest up end so by chance."""
    above = times[:-1]
    if len(above) >= _RISING and above.max() > 1 and times[-1] == above.sum() and (np.diff(above) < 0).any():
        found = say("这一摞的张数{count}正好是上面各摞之和，像是合计，却当作同样的票计入了", count=int(times[-1]))
        yield warning("T857", grid.place(int(rows[-1]), column), found, say("再数一遍这几摞，改正张数或票号"))


def _are_added_up(times: Rows) -> bool:
    """Whether each figure is greater than the one before. Heaps laid out from the smallest up are so too; but they
    begin with very few ballots, and end with a leap to the commonest kind.

    >>> [_are_added_up(np.array(times)) for times in ([26, 35, 39, 40], [1, 2, 4, 9, 24], [9, 31, 34, 36, 37])]
    [True, False, True]
    """
    steps = np.diff(times)
    if len(times) < _RISING or times[0] < _RISING or not (steps > 0).all():
        return False
    return bool(steps[-1] < max(times[0], *steps[:-1].tolist()) and times.sum() > 2 * times[-1])


def _against_numbers(grid: Grid, column: int, rows: Rows, numbers: Sequence[str], times: Rows) -> list[Problem]:
    """Warn where each 票号 is that of a heap's first ballot, and a few 张数 do not fit the next one (T857)."""
    if not all(number.isdecimal() and len(number) < 10 for number in numbers):
        return []
    firsts = np.array([*map(int, numbers)], dtype=np.int64)
    gaps, told = np.diff(firsts), times[: len(firsts) - 1]
    goes_on = (gaps > 0) & ((firsts[1:] % 100 != 1) | (gaps <= told))  # the next team may begin at 1, or at 201
    wrong = np.flatnonzero(goes_on & (gaps != told)).tolist()
    agree = gaps == told
    if not wrong or np.count_nonzero(agree & (told > 1)) < 2 or np.count_nonzero(agree) < MOSTLY * len(wrong):
        return []
    at = wrong[0]
    found = say(
        "张数是{count}，票号却从{first}到{next}，像是{gap}张；这样对不上的有{rows}行",
        count=int(told[at]),
        first=numbers[at],
        next=numbers[at + 1],
        gap=int(gaps[at]),
        rows=len(wrong),
    )
    return [warning("T857", grid.place(int(rows[at]), column), found, say("再数一遍这几摞，改正张数或票号"))]


def _forgotten(grid: Grid, column: int, rows: Rows, times: Rows) -> list[Problem]:
    """Warn of empty cells under 张数 where the typist writes a 1 for a single ballot (T857)."""
    empty = rows[grid.blank()[grid.codes[column, rows]]]
    written = int(np.count_nonzero(times == 1)) - len(empty)
    few = 2 * len(empty) <= written and MOSTLY * len(empty) <= len(rows)
    sorted_ = written > 1 and np.count_nonzero(times > 1) > 1  # a sheet of all kinds, some of which did not come
    if not (len(empty) and (few or sorted_)):
        return []
    found = say("有{count}行没有填张数，各按1张计；别的行只有一张的都填了1", count=len(empty))
    return [
        warning(
            "T857", grid.place(int(empty[0]), column), found, say("再数一遍这几摞，填上张数；一张也没有的，删去那一行")
        )
    ]


def _odd_heaps(grid: Grid, column: int, rows: Rows, times: Rows) -> list[Problem]:
    """Warn of a few small heaps among ballots that were typed one by one (T857): nobody sorts so."""
    heaps = np.flatnonzero(times > 1)
    if _SELDOM * int(times[heaps].sum()) > len(rows):
        return []
    found = say("别的票都是一张一行，只有{rows}行按张数计作{count}张", rows=len(heaps), count=int(times[heaps].sum()))
    return [warning("T857", grid.place(int(rows[heaps[0]]), column), found, say("再数一遍这几摞，改正张数或票号"))]


def _no_heaps(grid: Grid, column: int, rows: Rows, times: Rows) -> Iterator[Problem]:
    """Warn of figures that count rows (T857): those up to the next figure, since the last one or from the top; or
    they rise by one."""
    heaps = np.flatnonzero(times > 1)
    if times[heaps].min() > SORTED and np.array_equal(times[heaps], np.diff([*heaps, len(rows)])):
        found = say(
            "张数{count}恰是从这一行起的行数，像是这一摞的张数，却当作同样的票计入了", count=int(times[heaps[0]])
        )
        yield warning("T857", grid.place(int(rows[heaps[0]]), column), found, say("每张票各录了一行的，清空张数"))
    elif times[heaps].min() > SORTED and any(
        np.array_equal(times[heaps], counted) for counted in (np.diff([-1, *heaps]), heaps + 1)
    ):
        found = say("张数{count}恰是到这一行为止的行数，像是合计，却当作同样的票计入了", count=int(times[heaps[0]]))
        yield warning("T857", grid.place(int(rows[heaps[0]]), column), found, say("每张票各录了一行的，清空张数"))
    rising = (np.diff(times) == 1).tobytes().find(b"\1" * SORTED)
    if rising >= 0:
        found = say("从这一行起张数一行比一行多1，像是拖下来的")
        yield warning("T857", grid.place(int(rows[rising]), column), found, say("再数一遍这几摞，改正张数或票号"))


def _rows_like_it(grid: Grid, column: int, rows: Rows, batch: Batch, times: Rows) -> Iterator[Problem]:
    """Warn where most figures say how many rows have the same marks (T857), as a search for doubles does."""
    kinds = [marks.tobytes() for marks in batch.marks.T[:MOST_KINDS]]
    alike, heaps = Counter(kinds), np.flatnonzero(times[: len(kinds)] > 1).tolist()
    agree = [at for at in heaps if alike[kinds[at]] == times[at]]
    if len(agree) > 2 and len(agree) >= MOSTLY * (len(heaps) - len(agree)) and times[agree].max() > 2:
        found = say(
            "张数恰是表里符号相同的行数，像是查重的一列；{rows}行却计作了{count}张",
            rows=len(rows),
            count=int(times.sum()),
        )
        yield warning("T857", grid.place(int(rows[agree[0]]), column), found, say("每张票各录了一行的，清空张数"))


def _heap_twice(grid: Grid, column: int, rows: Rows, batch: Batch, times: Rows) -> list[Problem]:
    """Warn of two heaps with the same marks where all other ballots were sorted into one row for each kind, and of
    two great ones where no other heap stands twice (T883)."""
    if len(rows) > MOST_KINDS:
        return []
    named = {name.ballot for name in batch.write_ins}
    kinds: dict[bytes, list[int]] = defaultdict(list)
    for at in (at for at in range(len(rows)) if at not in named and not batch.void[at]):
        kinds[batch.marks[:, at].tobytes()].append(at)
    twice = [heaps for heaps in kinds.values() if heaps[1:]]
    alone = len(twice) == 1 and len(kinds) >= SORTED and len(twice[0]) == 2 and min(times[twice[0]]) > 1
    if not (pair := twice[0] if alone else _great_twice(kinds.values(), times)):
        return []
    first, second = pair
    if not alone and _told_apart(grid, int(rows[first]), int(rows[second])):
        return []
    both = {"count": int(times[second]), "row": grid.row_number(int(rows[first])), "other": int(times[first])}
    found = say("这一行（{count}张）与第{row}行（{other}张）的符号相同，都已计入；别的画法都只有一行", **both)
    found = found if alone else say("这一行（{count}张）与第{row}行（{other}张）的符号相同，都已计入", **both)
    remedy = say("对照这两摞票：录了两遍的删去一行，复制了没有改的改正符号；确是两摞的，不用改")
    return [warning("T883", grid.place(int(rows[second]), column), found, remedy)]


def _twice_in_a_team(
    grid: Grid, column: int, rows: Rows, batch: Batch, times: Rows, teams: Sequence[str]
) -> Iterator[Problem]:
    for team in dict.fromkeys(teams):
        own = np.flatnonzero([team == one for one in teams])
        for one in _heap_twice(grid, column, rows[own], batch.taken(own), times[own]):
            yield replace(one, found=say("{place}：{found}", place=team, found=one.found))


def _told_apart(grid: Grid, first: int, second: int) -> bool:
    """Whether two rows have the names of different teams or boxes."""
    cells = zip(grid.row_texts(first), grid.row_texts(second), strict=True)
    return any("" != one != other != "" and re.search("[组箱团]", one + other) for one, other in cells)


def _great_twice(kinds: Collection[Sequence[int]], times: Rows) -> list[int]:
    """Return the only two heaps of one kind. Two teams in one sheet have their largest heap in common: so they must be
    neighbours, or other heaps must show that all ballots were sorted at once."""
    heaps = [own for rows in kinds if (own := [at for at in rows if times[at] >= SORTED])]
    twice = [rows for rows in heaps if rows[1:]]
    if len(twice) != 1 or twice[0][2:]:
        return []
    once = heaps[2:] and sum(len(rows) > 1 for rows in kinds) == 1
    return twice[0] if twice[0][1] == twice[0][0] + 1 or once else []
