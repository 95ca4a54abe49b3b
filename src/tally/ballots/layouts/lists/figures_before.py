"""A figure before the names in a cell (21：甲一、乙二): read as a number in a list, it may be that of ballots."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping

import numpy as np

from tally.ballots.layouts.lists.listed_names import parted
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.names.normalise import find_person
from tally.sheets.grid import Grid, Rows

_FIGURE = regex(r"\s*[(（]?(\d{1,3})(?:\s*[)）.．:：]|\s)\s*(\D+)")
_NAMED = 3  # cells


def figures_before_names(grid: Grid, rows: Rows, columns: Iterable[int], keys: Mapping[str, int]) -> Iterator[Problem]:
    """Warn of such cells (T885), unless the figures count the rows, or may each be the place of one person."""
    for column in columns:
        codes = grid.codes[column, rows]
        led = {code: one for code in grid.used(codes) if (one := _FIGURE.fullmatch(grid.texts[code]))}
        odd = [code for code, one in led.items() if _numbers_nobody(int(one[1]), one[2], keys)]
        at = np.flatnonzero(grid.among(odd)[codes]).tolist() if odd else []
        steps = {int(led[int(codes[ballot])][1]) - ballot for ballot in at}
        if len(steps) > 1 or 0 < 2 * len(at) < len(rows):
            cells = tuple(grid.address(int(rows[ballot]), column) for ballot in at[:_NAMED])
            found = say("有{count}格在姓名前面写了数，每行仍按一张票计：{cells}", count=len(at), cells=cells)
            yield warning("T885", grid.place(), found, say("是同样的票有几张的，另加“张数”一列；是编号的，不用改"))


def _numbers_nobody(figure: int, names: str, keys: Mapping[str, int]) -> bool:
    listed = parted(names, keys)
    who = find_person(listed[0], keys) if listed else None
    return figure > 1 and (len(listed) > 1 or (who is not None and figure > len(keys)))
