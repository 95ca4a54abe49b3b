"""A total under the columns of names written in (合计行里的另选他人): the foot of a ballot is what typists overlook."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence

from tally.ballots.by_hand.labels import VOTES
from tally.ballots.heading_words import WRITE_IN, folded
from tally.ballots.remarks import Pile
from tally.ballots.total_rows import is_called_total
from tally.domain.ballot import Choice
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.domain.remedies import CHECK_THE_TOTAL
from tally.sheets.grid import Grid

_BELOW = 8  # rows
_FIGURE = regex(r"\D{0,8}(\d{1,6})票?")


def write_in_total(grid: Grid, piles: Sequence[Pile]) -> Iterator[Problem]:
    """Warn where it is more than all names that were typed, or less than the votes of one of them (T857)."""
    if len(piles) != 1 or (batch := piles[0].batch).origin is not None or batch.rows is None or not batch.ballots:
        return
    columns = [at for heading, at in batch.columns.items() if heading.startswith(WRITE_IN)]
    for row in range(int(batch.rows[-1]) + 1, grid.rows)[:_BELOW]:
        texts = [*map(folded, grid.row_texts(row))]
        figures = {at: int(found[1]) for at, text in enumerate(texts) if (found := _FIGURE.fullmatch(text))}
        noted = {at: figures[at] for at in columns if figures.get(at)}
        called = any(text in VOTES or is_called_total(text) for text in texts if "小计" not in text)
        called = called and not any(
            one.key in text for one in batch.write_ins if one.key for text in texts
        )  # told by name
        if noted and called and batch.ballots < 2 * max(figures.values()) <= 2 * batch.ballots:  # of just this pile
            void = piles[0].void
            votes = Counter(
                one.key for one in batch.write_ins if one.choice is Choice.APPROVED and not void[one.ballot]
            )
            if max(noted.values()) > len(batch.write_ins) or sum(noted.values()) < max(votes.values(), default=0):
                said = {"name": WRITE_IN, "noted": max(noted.values()), "typed": votes.total()}
                yield warning(
                    "T857",
                    grid.place(row, min(noted)),
                    say("这里{name}是{noted}票，录入的是{typed}票", **said),
                    CHECK_THE_TOTAL,
                )
                return
