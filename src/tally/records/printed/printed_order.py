"""The order of the names on the ballots printed here (选票上的次序): typists go by place, the count by name."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from itertools import product
from typing import Any

Statements = Iterable[Mapping[str, Any]]
"""What the papers say that were printed before the count."""


def as_called_now(printed: object, names: Sequence[str]) -> list[str] | None:
    """Return the `names` in the order of a printed list, None where somebody has no place on it.

    A character that is put right after printing may move its name in the order of strokes: it keeps its place on the
    paper. Of several such names the most alike belong together.

    >>> as_called_now(["白露", "孙一", "何秋分"], ["孙一", "贺秋分", "柏露"])
    ['柏露', '孙一', '贺秋分']
    >>> as_called_now(["甲", "乙", "丙"], ["丙", "甲"]), as_called_now(["甲"], ["甲", "乙"])
    (['甲', '丙'], None)
    """
    if not isinstance(printed, list):
        return None
    order = [*map(str, printed)]
    pairs = product((one for one in order if one not in names), (one for one in names if one not in order))
    for old, new in sorted(pairs, key=lambda pair: -len({*pair[0]} & {*pair[1]})):
        if old in order and new not in order:
            order[order.index(old)] = new
    order = [name for name in order if name in names]
    return order if sorted(order) == sorted(names) else None


def last_order(said: Statements, contest: str, names: Sequence[str]) -> list[str] | None:
    """Return the order of the last printing, None where that is not known."""
    return as_called_now(next((one[key] for one in said if (key := f"{contest}.order") in one), None), names)


def orders_printed(said: Statements, key: str, names: Sequence[str]) -> list[list[str]]:
    """Return the orders in which a ballot of these `names` was ever printed; `key` is `committee.order`."""
    orders: list[list[str]] = []
    for one in said:
        for printed in (*(earlier if isinstance(earlier := one.get(f"{key}s"), list) else ()), one.get(key)):
            if (order := as_called_now(printed, names)) and order not in orders:
                orders.append(order)
    return orders
