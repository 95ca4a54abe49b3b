"""The order in which a sheet names the candidates (姓名的次序): people enter by position, whatever the names say."""

from __future__ import annotations

from tally.domain.ballot import Batch
from tally.domain.count import Tallied
from tally.domain.election import Contest


def of_ballots(batch: Batch, contest: Contest) -> tuple[int, ...]:
    """Return where each candidate stands in a sheet whose marks are typed by position: a column, or a row, for each."""
    columns = [batch.columns.get(who.key, 0) for who in contest.candidates]
    if batch.origin is None:
        return tuple(columns)
    rows = batch.origin.rows
    if len(rows) <= max(columns, default=0) or (rows[columns] != rows[columns, :1]).any():
        return ()
    lines = rows[columns, 0].tolist()
    return tuple(lines) if len({*lines}) == len(lines) else ()


def of_figures(pile: Tallied, contest: Contest) -> tuple[int, ...]:
    """Return where each candidate stands in a tally sheet, unless that lists them by their votes."""
    listed = {who: at for at, (who, _) in enumerate(pile.places)}
    lines = tuple(listed.get(who.key, 0) for who in contest.candidates)
    votes = [one.approve for _, one in sorted(zip(lines, pile.count.candidates, strict=True), key=lambda two: two[0])]
    return () if votes == sorted(votes, reverse=True) else lines
