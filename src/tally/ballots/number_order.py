"""A sheet that was sorted together with its 票号: these tell in which order its rows were typed, and slips made."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

import numpy as np
import numpy.typing as npt

from tally.ballots.filled_down import MOST
from tally.domain.ballot import Batch
from tally.domain.message import say
from tally.domain.problem import Problem
from tally.domain.regex import regex

_DIGITS = regex(r"\d+")


def number_order(batch: Batch) -> npt.NDArray[np.int64] | None:
    """Return the ballots in the order of their 票号 (9 before 10, 1-10 before 2-1); None where they stand so."""
    if batch.numbers is None or batch.nth is not None:
        return None
    keys = [
        number.zfill(9) if number.isdecimal() else _DIGITS.sub(lambda digits: digits[0].zfill(9), number)
        for number in batch.numbers
    ]
    return None if keys == sorted(keys) else np.array(sorted(range(len(keys)), key=keys.__getitem__))


def put_back(batch: Batch) -> Batch | None:
    """Return a pile of a hall in the order of its 票号, where it has another."""
    order = number_order(batch) if batch.ballots <= MOST else None
    return None if order is None else batch.taken(order)


def said_by_number(problems: Iterable[Problem]) -> list[Problem]:
    """Return what was found in that order, so that people look in it too."""
    return [replace(one, found=say("按票号排好来看：{found}", found=one.found)) for one in problems]
