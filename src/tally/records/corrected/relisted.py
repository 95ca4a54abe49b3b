"""Ballots that were counted under another list of candidates (更正过名单), laid under the present one.

Marks stand by place in the list. Compared so, two people who changed places and votes would seem to have kept theirs.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from itertools import product
from typing import Any

import numpy as np

from tally.domain.ballot import Batch
from tally.domain.count import CandidateCount, Tallied
from tally.domain.election import Election
from tally.domain.legend import Mark
from tally.double_entry.entry import Entry

_Contests = Mapping[str, tuple[str, set[str]]]  # the office and its candidates, by id
Earlier = Mapping[str, tuple[str, int]]  # by each present key, the key and the place it had; -1 where it had none


def relisted(entry: Entry, then: Election, now: Election) -> Entry:
    """Return an entry of the election as it was `then`, with the candidates that it has `now`."""
    old, new = ({one.id: [who.key for who in one.candidates] for one in side.contests} for side in (then, now))
    sides = (
        {one.id: (one.office, {who.name for who in one.candidates}) for one in side.contests} for side in (then, now)
    )
    ids = _present_ids(*sides)
    lists = {key: _earlier(old[key], new.get(ids[key], old[key])) for key in old}
    return replace(
        entry,
        batches={ids[key]: tuple(_ballots(one, lists[key]) for one in piles) for key, piles in entry.batches.items()},
        grids={ids[key]: grids for key, grids in entry.grids.items()},
        tallied={ids[key]: tuple(_figures(one, lists[key]) for one in piles) for key, piles in entry.tallied.items()},
    )


def under_present_ids(old: Mapping[str, Any], new: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return a replaced record with its contests called as the new one calls them, in the order they had."""
    sides = (
        {one["id"]: (one["office"], {who["name"] for who in one["candidates"]}) for one in side["contests"]}
        for side in (old, new)
    )
    ids = _present_ids(*sides)
    return {**old} | {
        part: [{**one, key: ids.get(one[key], one[key])} for one in old[part]]
        for part, key in (("contests", "id"), ("rulings", "contest"))
        if part in old
    }


def _present_ids(then: _Contests, today: _Contests) -> dict[str, str]:
    """An id that has gone is held against the one that has come for the same office, or else the same people."""
    old, new = ({key: office for key, (office, _) in side.items()} for side in (then, today))
    if sorted(old.values()) == sorted(new.values()):  # also where two have exchanged their ids
        return {key: next(now for now in new if new[now] == office) for key, office in old.items()}
    come = {office: key for key, office in new.items() if key not in old}
    ids = {key: key if key in new else come.pop(office, key) for key, office in old.items()}
    for key, now in product(old, come.values()):
        if (
            ids[key] not in new
            and now not in ids.values()
            and 2 * len(then[key][1] & today[now][1]) > len(then[key][1])
        ):
            ids[key] = now
    return ids


def _earlier(old: list[str], new: list[str]) -> Earlier:
    """A name that has come is held against the one most like it that has gone: it was misspelt."""
    keys, gone = dict(zip(new, new, strict=True)), [key for key in old if key not in new]
    pairs = product((key for key in new if key not in old), gone)
    for key, was in sorted(pairs, key=lambda pair: -len({*pair[0]} & {*pair[1]})):
        if keys[key] == key and was in gone:
            keys[key] = was
            gone.remove(was)
    return {key: (was, old.index(was) if was in old else -1) for key, was in keys.items()}


def _ballots(batch: Batch, earlier: Earlier) -> Batch:
    marks = np.vstack([batch.marks, np.full(batch.ballots, Mark.ABSTAIN, batch.marks.dtype)])
    columns = {key: batch.columns[was] for key, (was, _) in earlier.items() if was in batch.columns}
    return replace(batch, marks=marks[[at for _, at in earlier.values()]], columns=batch.columns | columns)


def _figures(pile: Tallied, earlier: Earlier) -> Tallied:
    figures = (*pile.count.candidates, CandidateCount())
    return replace(pile, count=replace(pile.count, candidates=tuple(figures[at] for _, at in earlier.values())))
