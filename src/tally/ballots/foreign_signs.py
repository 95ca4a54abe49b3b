"""Signs that are known but not prescribed: did the typist use others than the ballot has, or did the elector (c7)?

The first is said once in the election file, `[input] typed`; on the second the scrutineers rule.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence

import numpy as np
import numpy.typing as npt
from numpy.lib.stride_tricks import sliding_window_view

from tally.ballots.suspicion import LISTED_AT_MOST
from tally.ballots.typed_signs import MANY, MEANINGS, typed_line, typed_signs
from tally.domain.election import Method
from tally.domain.legend import Legend, Mark, fold, read_mark
from tally.domain.message import Message, say
from tally.domain.problem import Problem, info, warning
from tally.sheets.grid import Grid

_SHOWN = 3
_A_STRETCH = 3  # ballots


def foreign_signs(
    grid: Grid,
    rows: npt.NDArray[np.int64],
    columns: Sequence[int],
    marks: npt.NDArray[np.uint8],
    legend: Legend,
    ballots: npt.NDArray[np.int64] | None = None,
) -> list[Problem]:
    """Ask whose signs they are that are known but not prescribed, on many ballots or some in a row (T681, a warning).

    One elector in many draws another sign than the one prescribed; a typist who does so does it on every ballot.
    T809 (said) lists all the cells. `ballots` has the row of each, where some rows stand for several.
    """
    foreign = marks == Mark.FOREIGN
    some = foreign.any(axis=0)
    if not (
        often(some)
        or _in_a_row(some & ~(marks == Mark.APPROVE).any(axis=0))
        or (ballots is not None and often(np.isin(ballots, rows[some])))
    ):
        return []
    cells = cells_of(foreign, rows, columns)
    codes = {int(grid.codes[column, row]) for row, column in cells}
    signs = tuple(sorted({fold(grid.texts[code]) for code in codes}))
    shown = tuple(grid.address(*cell) for cell in cells[:_SHOWN])
    found = say("有{count}格填的是{signs}，不是规定的符号：{cells}……", count=len(cells), signs=signs, cells=shown)
    line = typed_line(signs, legend)
    drawn = tuple(sign for sign in legend.approve if sign)
    approving = (marks == Mark.APPROVE).any(axis=0)
    if line and drawn and (often(approving) or (approving & foreign.any(axis=0)).any()):
        found = say("{found}（也有填{drawn}的：先对照选票弄清各是什么意思）", found=found, drawn=drawn)
    ruled = say("是选举人这样画的，由监票人裁定（tally doubtful 列出各票）")
    times = Counter(fold(grid.text(*cell)) for cell in cells)
    unheard = [sign for sign in signs if sign not in typed_signs(signs, legend) and times[sign] >= MANY]
    lines: object = line or _for_each_answer(signs[0], legend)
    if unheard and (line or unheard[1:]):  # one line is to settle them all
        line = typed_line(signs, legend, dict.fromkeys(unheard, "…"))
        lines = say("{line}，把 … 换成选票上画的符号", line=line)
    asked = say("是录入员用它代替的，在 election.toml 的 [input] 下写 {line}；{ruled}", line=lines, ruled=ruled)
    every = say("不是规定符号的各格：{cells}", cells=tuple(grid.address(*cell) for cell in cells[:LISTED_AT_MOST]))
    return [warning("T681", grid.place(), found, asked), *[info("T809", grid.place(), every)] * (len(cells) > _SHOWN)]


def cells_of(
    marked: npt.NDArray[np.bool_], rows: npt.NDArray[np.int64], columns: Sequence[int]
) -> list[tuple[int, int]]:
    """Return row and column of the cells `marked[candidate, ballot]` as people come upon them: ballot by ballot, and
    from left to right, in whatever order the candidates stand on the ballot."""
    found = np.argwhere(marked[np.argsort(columns)].T)
    return [*zip(rows[found[:, 0]].tolist(), np.sort(columns)[found[:, 1]].tolist(), strict=True)]


def _in_a_row(marked: npt.NDArray[np.bool_]) -> bool:
    """Whether some ballots follow each other, as those of somebody who took over the typing do."""
    return len(marked) >= _A_STRETCH and bool(sliding_window_view(marked, _A_STRETCH).all(axis=1).any())


def foreign_beside_names(
    grid: Grid, rows: npt.NDArray[np.int64], columns: Sequence[int], method: Method
) -> list[Problem]:
    """Ask the same where many names are written in, all with one sign that is not prescribed."""
    used = grid.used(*(grid.codes[column, rows] for column in columns)) if columns else ()
    signs = {fold(grid.texts[code]) for code in used} - {""}
    if len(signs) != 1 or read_mark(min(signs), method.legend, method.foreign_marks) is not Mark.FOREIGN:
        return []
    signed = ~grid.marked(grid.blank(), columns, rows)
    some = signed.any(axis=0)
    marks = (signed[:, some] * Mark.FOREIGN).astype(np.uint8)
    return foreign_signs(grid, rows[some], columns, marks, method.legend) if some.sum() >= MANY else []


def _for_each_answer(sign: str, legend: Legend) -> tuple[Message, ...]:
    """Return a line for each answer that a sign without a usual meaning may stand for."""
    answers = zip((legend.approve, legend.oppose, legend.abstain), MEANINGS.values(), strict=True)
    return tuple(
        say("{line}（是{means}的）", line=typed_line([sign], legend, {sign: drawn[0]}), means=means)
        for drawn, means in answers
        if drawn
    )


def often(marked: object) -> int:
    """Return how many ballots are marked, nought where it may be those of single electors."""
    ballots = np.atleast_1d(np.asarray(marked))
    count = int(np.count_nonzero(ballots))
    return count if count >= 2 and 10 * count >= len(ballots) else 0
