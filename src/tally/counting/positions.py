"""The order in which a sheet names the candidates (姓名的次序): people enter by position, whatever the names say."""

from __future__ import annotations

from collections.abc import Sequence
from operator import itemgetter, ne

import numpy as np

from tally.domain.ballot import Batch
from tally.domain.count import Tallied
from tally.domain.election import Contest

_SURNAMES = 5  # fewer are often in order by chance
_LOOKED_AT = 512  # ballots
_ANSWERS = 3


def of_ballots(batch: Batch, contest: Contest) -> tuple[int, ...]:
    """Return where each candidate stands in a sheet whose marks are typed by position: a column, or a row, for each."""
    columns = [batch.columns.get(who.key, 0) for who in contest.candidates]
    if batch.origin is None:
        return tuple(columns)
    first = np.arange(min(batch.ballots, _LOOKED_AT))
    first = first if batch.rows is None else batch.rows[first]
    for places in np.broadcast_arrays(batch.origin.rows, batch.origin.columns) if columns and len(first) else ():
        lines = places[:, first][columns]
        # Names that are listed under 赞成 and 不赞成 share a place, or change theirs with the marks.
        told = len(columns) > _ANSWERS or (batch.marks[:, : len(first)] != batch.marks[:, :1]).any()
        if told and (np.diff(lines[lines[:, 0].argsort()], axis=0) > 0).all():
            return tuple(lines[:, 0].tolist())
    return ()


def of_figures(pile: Tallied, contest: Contest) -> tuple[int, ...]:
    """Return where each candidate stands in a tally sheet, unless that lists them by their votes. Names that a program
    has sorted, or that were pasted from the list, do not stand so for their votes."""
    listed = {who: at for at, (who, _) in enumerate(pile.places)}
    lines = tuple(listed.get(who.key, 0) for who in contest.candidates)
    votes = [one.approve for _, one in sorted(zip(lines, pile.count.candidates, strict=True), key=lambda two: two[0])]
    names = [name for _, name in sorted(zip(lines, (who.name for who in contest.candidates), strict=True))]
    ranked = votes == sorted(votes, reverse=True) and sum(map(ne, lines, sorted(lines))) > 2  # two may have slipped
    as_listed = [who.listed for _, who in sorted(zip(lines, contest.candidates, strict=True), key=itemgetter(0))]
    pasted = len(names) >= _SURNAMES and as_listed == [*range(len(names))]
    return () if ranked and not (pasted or sorted_by_a_program(names)) else lines


def sorted_by_a_program(names: Sequence[str]) -> bool:
    """Whether names stand as 升序 or 降序 leaves them: by pinyin, or by their code points."""
    from tally.names.pinyin import in_pinyin_order

    many = len({name[0] for name in names}) >= _SURNAMES
    return many and (sorted(names) in ([*names], [*names][::-1]) or in_pinyin_order(names))
