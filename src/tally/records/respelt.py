"""Candidates whose names were spelt anew between two counts (改正了姓名): the same people, with the same votes."""

from __future__ import annotations

from collections.abc import Mapping
from itertools import product
from typing import Any


def respelt(old: Mapping[str, Any], new: Mapping[str, Any]) -> dict[str, str]:
    """Return candidates' names before and after, if each that has gone has its like with the same votes."""
    then, now = ({one["name"]: one["approve"] for one in contest["candidates"]} for contest in (old, new))
    gone, come = ([name for name in one if name not in other] for one, other in ((then, now), (now, then)))
    pairs = [(a, b) for a, b in product(gone, come) if then[a] == now[b] and are_alike(a, b)]
    names = dict(sorted(pairs, key=lambda pair: len({*pair[0]} & {*pair[1]})))
    return names if sorted(names.values()) == sorted(come) and len(gone) == len(come) else {}


def are_alike(one: str, other: str) -> bool:
    """Whether two names differ in one character, or only in what tells namesakes apart (区分)."""
    bare = one.partition("（")[0] == other.partition("（")[0]
    return bare or (len(one) == len(other) and sum(map(str.__ne__, one, other)) == 1)


def winners_respelt(old: Mapping[str, Any], new: Mapping[str, Any]) -> dict[str, str]:
    """Return those of them who are elected, if nothing else tells the elected of two counts apart."""
    names, then = respelt(old, new), old["outcome"]["elected"]
    same = {names.get(name, name) for name in then} == {*new["outcome"]["elected"]}
    return {before: after for before, after in names.items() if same and before in then}
