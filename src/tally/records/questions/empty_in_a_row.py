"""One candidate's cell left empty on ballots that follow one another (一列连着空了几格).

Three or four are no more than chance gives now and then, so nothing is asked for their sake. But cells that were
cleared together, and rows typed a column to the left, look just so: of the ballots to be looked up they come first.
"""

from __future__ import annotations

import re

from tally.counting.canvass import Pile
from tally.domain.legend import Mark

_A_RUN = re.escape(bytes([Mark.ABSTAIN])) + b"{3,}"
_SELDOM = 4  # cells of a column for each empty one, at least


def empty_in_a_row(pile: Pile) -> set[str]:
    """Return the 票号 of such ballots, where a pile's numbers run through, or their places where it has none."""
    starts, _ = pile.numbers.runs
    marks = pile.marks if pile.by_number is None else pile.by_number
    if marks is None or len(starts) > 1 or pile.numbers.texts or pile.numbers.heaps:
        return set()
    first, columns = int(starts[0]) if len(starts) else 1, [column.tobytes() for column in marks]
    seldom = (column for column in columns if _SELDOM * column.count(Mark.ABSTAIN) <= len(column))
    return {str(first + at) for column in seldom for run in re.finditer(_A_RUN, column) for at in range(*run.span())}
