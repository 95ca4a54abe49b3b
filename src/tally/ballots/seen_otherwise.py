"""Marks that are read by the rules and may look like something else: what people see is what counts, or it is said."""

from __future__ import annotations

from collections.abc import Sequence
from unicodedata import normalize

import numpy as np

from tally.ballots.suspicion import each
from tally.domain.election import Method
from tally.domain.legend import FAMILIES, Mark, fold, read_mark
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.remedies import CHECK_THESE_BALLOTS
from tally.sheets.grid import Grid, Rows

_ASTRAY = 6  # spaces: about the width of a column of marks
_USUAL = frozenset({*"".join(FAMILIES.values()), *"☑☒✅❌—\ufe0e\ufe0f"})


def seen_otherwise(
    grid: Grid, rows: Rows, columns: Sequence[int], used: Sequence[int], method: Method
) -> list[Problem]:
    """Warn of marks among so much white space that they may show under another name, in part or nowhere, and of rare
    characters that may pass for another sign, and of noughts that are not shown (T805); of two signs where the row's
    last cell is empty (T883).

    `used` are the texts in the cells of these `rows` and `columns`.
    """

    def cells(codes: list[int]) -> list[list[int]]:
        found = np.argwhere(grid.marked(grid.among(codes), columns, rows).T).tolist() if codes else []
        return [[int(rows[ballot]), columns[at]] for ballot, at in found]

    def rare(cell: list[int]) -> Problem:
        points = " ".join(f"U+{ord(sign):04X}" for sign in grid.text(*cell).strip())
        said = say("这一格是少见的字符（{points}），看上去可能像别的符号；按 election.toml 给它的意思计", points=points)
        return warning("T805", grid.place(*cell), said, say("对照这几张选票，改录成票上画的符号"))

    found, remedy = say("符号前后有许多空格或换行，看上去可能不在这一格；按这一格计"), say("删去空格，再对照选票")
    padded = cells([code for code in used if _is_padded(grid.texts[code])])
    problems = each(padded, lambda cell: warning("T805", grid.place(*cell), found, remedy))
    problems += each(cells([code for code in used if _is_rare(grid.texts[code])]), rare)
    if grid.noughts_hidden and _approves("0", method) != _approves("", method):
        hidden = say("这张表设置为不显示零值：这一格看上去是空的，存的却是 0；已按 0 计")
        show = say("在“选项 › 高级”里勾上显示零值，再对照选票")
        noughts = cells([code for code in used if grid.texts[code] == "0"])
        problems += each(noughts, lambda cell: warning("T805", grid.place(*cell), hidden, show))
    last = max(columns, default=0)
    doubled = cells([code for code in used if _is_doubled(grid.texts[code])])
    slipped = [(row, column) for row, column in doubled if _ends_early(grid, row, columns, last)]
    two = say("这一格有两个符号，这张票的最后一格却空着：可能少按了一次 Tab，后面的符号都错了一列")
    return problems + each(slipped, lambda cell: warning("T883", grid.place(*cell), two, CHECK_THESE_BALLOTS))


def _approves(text: str, method: Method) -> bool:
    return read_mark(text, method.legend, method.foreign_marks) is Mark.APPROVE


def _is_padded(text: str) -> bool:
    wide = len(text) + sum(sign.isspace() and sign > "\xa0" for sign in text) + 2 * text.count("\n")
    parted = len(text.split()) > 1 and _is_doubled("".join(text.split()))  # the second may show in the next cell
    return 0 < len("".join(text.split())) <= wide - _ASTRAY or len(text.strip().splitlines()) > 1 or parted


def _is_rare(text: str) -> bool:
    signs = set(normalize("NFKC", "".join(text.split()))) - _USUAL
    return not all(sign.isascii() or "\u4e00" <= sign <= "\u9fff" for sign in signs)


def _is_doubled(text: str) -> bool:
    """Whether a cell has one sign twice, which counts once (c4); two different ones wait for a ruling anyway."""
    return len(signs := fold(text)) == 2 and signs[0] == signs[1] in FAMILIES


def _ends_early(grid: Grid, row: int, columns: Sequence[int], last: int) -> bool:
    """Whether all of a row's cells are filled but its last one."""
    return all(bool(grid.text(row, column).strip()) != (column == last) for column in columns)
