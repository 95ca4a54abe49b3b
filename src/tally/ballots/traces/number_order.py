"""A sheet that was sorted together with its 票号: these tell in which order its rows were typed, and slips made."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

import numpy as np
import numpy.typing as npt

from tally.ballots.traces.filled_down import MOST
from tally.domain.ballot import Batch
from tally.domain.message import Message, say
from tally.domain.problem import Problem
from tally.domain.regex import regex

_IN_A_STRETCH = 5  # ballots without the usual mark for each change of mark; mixed ones have two at most
_LAST = "\uffff"  # where ballots without a 票号 stay: 其余全部赞成
_DIGITS = regex(r"\d+")


def number_order(batch: Batch) -> npt.NDArray[np.int64] | None:
    """Return the ballots in the order of their 票号 (9 before 10, 1-10 before 2-1); None where they stand so."""
    if batch.numbers is None or batch.nth is not None:
        return None
    keys = [
        number.zfill(9) if number.isdecimal() else _DIGITS.sub(lambda digits: digits[0].zfill(9), number)
        for number in batch.numbers
    ]
    keys = [key or _LAST for key in keys]
    return None if keys == sorted(keys) else np.array(sorted(range(len(keys)), key=keys.__getitem__))


def put_back(batch: Batch) -> Batch | None:
    """Return a pile of a hall in the order of its 票号, where it has another."""
    order = number_order(batch) if batch.ballots <= MOST else None
    return None if order is None else batch.taken(order)


def is_sorted_by_marks(batch: Batch) -> bool:
    """Whether the rows were sorted by somebody's column: then their order tells nothing of how they were typed."""
    changes = np.count_nonzero(np.diff(batch.marks, axis=1), axis=1).tolist()
    unusual = (batch.ballots - int(np.bincount(column).max()) for column in batch.marks)
    return any(_IN_A_STRETCH * max(times, 2) <= ballots for times, ballots in zip(changes, unusual, strict=True))


def in_that_order(found: Message) -> Message:
    """Return what was found in the order of the 票号, so that people look in it too."""
    return say("按票号排好来看：{found}", found=found)


def said_by_number(problems: Iterable[Problem]) -> list[Problem]:
    """Return problems that were found `in_that_order`."""
    return [replace(one, found=in_that_order(one.found)) for one in problems]
