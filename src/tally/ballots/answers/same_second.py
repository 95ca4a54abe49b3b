"""Answers of a form that stand in two files with the same second and the same choices (连时间都相同的行).

In a full hall some do so honestly, and about as many then agree but for a few seconds. Those tell what chance gives.
"""

from __future__ import annotations

from collections.abc import Container, Iterable, Sequence
from math import factorial

from tally.ballots.answers.moments import moment_in

Answer = tuple[int, str]  # the second of the day, and all else of the row

_SHIFTS = (*range(-10, 0), *range(1, 11))  # seconds
_ONCE_IN = 1000


def answer_of(cells: Sequence[str]) -> Answer | None:
    """Return a row as it is compared, however its time is written; None where it may have been cut to the minute.

    >>> answer_of(["2027/1/2 0:01:05", "甲"]), answer_of(["2027-01-02 00:01:00", "甲"])
    ((65, '2027-01-02|甲'), None)
    """
    for at, text in enumerate(cells):
        if ":" in text and (moment := moment_in(text)) and moment.second:
            return 60 * moment.minute + moment.second, "|".join((moment.day, *cells[:at], *cells[at + 1 :]))
    return None


def beyond_chance(answers: Iterable[Answer], earlier: Container[Answer]) -> list[Answer]:
    """Return the answers that are among the `earlier` ones, unless so many may well be (Poisson's tail, from above).

    >>> [len(beyond_chance([(at, "甲") for at in (30, 60, 90)], {(at, "甲") for at in range(0, 99, step)}))
    ...  for step in (30, 1)]
    [3, 0]
    """
    own = [*answers]
    same = [one for one in own if one in earlier]
    near = 1 + sum((second + shift, rest) in earlier for second, rest in (own if same else ()) for shift in _SHIFTS)
    return same if _ONCE_IN * near ** len(same) < len(_SHIFTS) ** len(same) * factorial(len(same)) else []
