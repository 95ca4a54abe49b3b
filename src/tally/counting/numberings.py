"""Which ballots the 票号 stand for (编号): piles that go on from one another, and rows of several ballots (张数).

Both are read off the numbers themselves, so they give clues and questions, and never change a figure.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from itertools import chain, pairwise

import numpy as np

from tally.ballots.ballot_numbers import number_key
from tally.ballots.heaps.several_numbers import numbers_named
from tally.counting.gaps import LAST_DIGITS, MOST_IN_A_ROW
from tally.counting.seen_numbers import FEW, Numbers, doubles

_MOST_PILES = 64
_SEAM = 4  # one in so many of a pile's numbers may be the next one's too


def numberings(parts: Sequence[Numbers]) -> list[list[int]]:
    """Return which piles share a numbering, by their places in `parts`, where each may have its own.

    >>> numberings([Numbers.of(np.arange(*ends)) for ends in ((1, 43), (1, 11), (40, 78), (5, 30))])
    [[0, 2], [1], [3]]
    """
    if len(parts) > 1 == sum(part.has("1") for part in parts) and not doubles(parts):
        return [[*range(len(parts))]]
    runs = {at: part.runs for at, part in enumerate(parts) if len(parts) <= _MOST_PILES}
    spans = {at: range(starts[0], stops[-1]) for at, (starts, stops) in runs.items() if starts.size}
    found: list[list[int]] = []
    for at, span in sorted(spans.items(), key=lambda one: one[1].start):
        ends = [spans[group[-1]] for group in found]
        apart, nearest = min(((abs(span.start - end.stop), nth) for nth, end in enumerate(ends)), default=(0, 0))
        seam = ends and _SEAM * apart <= len(ends[nearest]) and ends[nearest].stop < span.stop
        beyond = ends and all(end.stop <= span.start for end in ends)
        # A team that has lost its first rows may begin where a small box ends; a box may go on from the hall's total.
        lost = ends and _SEAM * ends[nearest].stop <= max(end.stop for end in ends) + span.stop
        of_all = apart and span.start - 1 == sum(parts[one].size for group in found for one in group)
        if span.start > MOST_IN_A_ROW and (seam or beyond) and not (lost or of_all):
            found[nearest].append(at)
        else:
            found.append([at])
    return sorted([*found, *([at] for at in range(len(parts)) if at not in spans)])


def with_the_unnumbered(piles: Sequence[tuple[Numbers, int]]) -> list[Numbers]:
    """Return the numbers of piles of so many ballots; one that has none, a tally sheet, gets a gap of just its size.

    >>> with_the_unnumbered([(Numbers(), 15), (Numbers.of(np.arange(16, 30)), 14)])[0].size
    15
    """
    parts = [numbers for numbers, _ in piles]
    if all(part.size for part in parts) or sum(part.size for part in parts) > FEW:
        return parts
    runs = sorted(run for part in of_every_ballot(parts) for run in zip(*part.runs, strict=True))
    free = {
        start - stop: np.arange(stop, start)
        for (_, stop), (start, _) in pairwise([(0, 1), *runs])
        if 0 < start - stop < FEW
    }
    return [Numbers.of(free.pop(size)) if size in free and not part.size else part for part, size in piles]


def of_every_ballot(parts: Sequence[Numbers]) -> Sequence[Numbers]:
    """Return the numbers of piles of one numbering, with all that their heaps stand for. 1-3 says which they are; a
    heap of three with the number 1 has 2 and 3 too, unless any heap would so get another row's number, or stand apart.

    >>> from dataclasses import replace
    >>> [of_every_ballot([replace(Numbers.of(np.array([1, last])), heaps=(("1", 3),))])[0].size for last in (4, 2)]
    [4, 2]
    """
    heaped = sum(size for part in parts for _, size in part.heaps)
    if not heaped or heaped + sum(part.size for part in parts) > FEW or len(parts) > _MOST_PILES:
        return parts
    onwards = [_spread(part, onwards=True) for part in parts]
    firsts = ((key, size) for part in parts for text, size in part.heaps if isinstance(key := number_key(text), int))
    joined = (
        key == 1 or any(one.has(str(key - 1)) or one.has(str(key + size)) for one in onwards) for key, size in firsts
    )
    return onwards if not doubles(onwards) and all(joined) else [_spread(part, onwards=False) for part in parts]


def _spread(part: Numbers, *, onwards: bool) -> Numbers:
    if not part.heaps:
        return part
    sizes = {str(number_key(text)): size for text, size in part.heaps}
    hyphens = [text for text in part.texts if re.fullmatch(r"\d+-\d+", text)]
    labels = {*hyphens} if any(not numbers_named(text, sizes.get(text, 1)) for text in hyphens) else ()  # team-heap
    heaps = {
        str(number_key(text)): numbers_named(text, size) or (_from(text, size) if onwards else [text])
        for text, size in part.heaps
        if number_key(text) not in labels
    }
    whole = chain.from_iterable(map(range, *part.runs))
    rows = (*map(str, whole), *part.texts)
    return Numbers.of(np.zeros(0, dtype=np.int64), (number for row in rows for number in heaps.get(row, [row])))


def _from(first: str, size: int) -> list[str]:
    if not (ending := LAST_DIGITS.fullmatch(str(number_key(first)))):
        return [first]
    return [f"{ending[1]}{int(ending[2]) + step:0{len(ending[2])}}" for step in range(size)]
