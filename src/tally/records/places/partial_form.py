"""The form of a partial count (分计票结果): its keys, what stands under each, and what must agree with what."""

from __future__ import annotations

import re
from collections.abc import Callable
from itertools import chain
from types import NoneType
from typing import Any

from tally.counting.patterns import KEPT, MARKS_KEPT, TOLD_BY
from tally.records.store import is_below

Form = type | Callable[[object], bool] | tuple[Any, ...] | list[Any] | dict[Any, Any]
"""A type, a test, some forms of which one fits, a list of one form, a mapping by its keys or (`str`) any keys."""

_MOST = 1 << 62


def fits(value: object, form: Form) -> bool:
    """Whether a value of JSON has a form.

    >>> fits({"a": [1, 2]}, {"a": [int]}), fits({"a": [1, "2"]}, {"a": [int]}), fits(True, int)
    (True, False, False)
    """
    if isinstance(form, tuple):
        return any(fits(value, item) for item in form)
    if isinstance(form, list):
        return isinstance(value, list) and all(fits(item, form[0]) for item in value)
    if isinstance(form, dict):
        if not isinstance(value, dict) or (str not in form and value.keys() != form.keys()):
            return False
        return all(fits(item, form[key if key in form else str]) for key, item in value.items())
    return type(value) is form if isinstance(form, type) else form(value)


def _whole(value: object) -> bool:
    return type(value) is int and 0 <= value < _MOST


def _several(value: object) -> bool:
    return _whole(value) and value not in (0, 1)


def _role(value: object) -> bool:
    return value in ("ballots", "rulings", "second")


def _patterns(value: object) -> bool:
    return isinstance(value, str) and re.fullmatch("([0-9a-f]{8})*", value) is not None


def _run(value: object) -> bool:
    return isinstance(value, list) and len(value) == 2 and all(map(_whole, value))


def _marks(value: object) -> bool:
    return isinstance(value, str) and re.fullmatch("[0-9]*", value) is not None


def _beside(value: object) -> bool:
    return isinstance(value, list) and len(value) == 2 and _whole(value[0]) and isinstance(value[1], str)


def _path(value: object) -> bool:
    return isinstance(value, str) and is_below(value)


def _entry(value: object) -> bool:
    return value in ("single", "double", "scanned")


_TEAM: dict[str, Form] = {
    "name": str,
    "ballots": _whole,
    "ballots_seen": bool,
    "team": str,
    "candidates": [[_whole]],
    "valid": _whole,
    "invalid": {str: _whole},
    "write_ins": {str: _whole},
    "spellings": {str: str},
    "notes": [[str]],
    "doubt": {"ballots": _whole, "least": [[(str, int)]], "most": [[(str, int)]], "unnamed": _whole},
    "signs_folded": _whole,
    "numbers": [_run],
    "numbers_as_text": [str],
    "heaps": {str: _several},
    "patterns": _patterns,
    "approvals": _patterns,
    "numbered": _patterns,
    "uncrossed": _whole,
    "cells": ({"marks": [_marks], "ends": _patterns, "void": [_beside], "written": [_beside]}, NoneType),
    "groups": ([_whole], NoneType),
    "rulings_used": [_whole],
    "withheld": [{"why": _whole, "number": str, "people": [(str, _whole)]}],
    "columns": [_whole],
    "full": (_whole, NoneType),
    "summed": {str: [_whole]},
    "teams": lambda value: value == [],
}
_PILE: Form = {**_TEAM, "teams": [_TEAM]}
PARTIAL: Form = {
    **dict.fromkeys(("kind", "place", "title", "rules", "identity", "check_code"), str),
    "entry": _entry,
    "schema": int,
    "stated": {
        "present": (_whole, NoneType),
        "collected": {str: _whole},
        "places": [str],
        "ineligible": {str: [str]},
    },
    "by_hand": [
        {**dict.fromkeys(("contest", "file", "sheet", "heading"), str), "total": bool, "cell": _run, "texts": [str]}
    ],
    "contests": [{"id": str, "office": str, "piles": [_PILE]}],
    "inputs": [{"role": _role, "path": _path, "sha256": str, "ballots": (_whole, NoneType), "sheet": (str, NoneType)}],
    "rulings": [
        {
            **dict.fromkeys(("contest", "ballot", "column", "read_as", "by", "reason", "file"), str),
            **dict.fromkeys(("name", "void", "place", "note"), str),
            **dict.fromkeys(("candidate", "position"), (_whole, NoneType)),
        }
    ],
    "problems": [{**dict.fromkeys(("code", "severity", "place", "found", "remedy"), str), "rule": (str, NoneType)}],
}


def adds_up(values: dict[str, Any]) -> bool:
    """Whether a partial count of that form names each contest once, gives each ballot's file, and numbers no more
    ballots than there are."""
    piles = [pile for contest in values["contests"] for pile in contest["piles"]]
    files = sum(file["ballots"] or 0 for file in values["inputs"] if file["role"] == "ballots")
    once = len({contest["id"] for contest in values["contests"]}) == len(values["contests"])
    every = once and files == sum(pile["ballots"] for pile in piles)
    piles += [team for pile in piles for team in pile["teams"]]
    return every and all(
        holds(pile)
        for pile in piles
        for holds in (_is_numbered, _has_patterns, _has_cells, _names_its_own, _is_their_sum)
    )


def _is_their_sum(pile: dict[str, Any]) -> bool:
    """Whether the teams of a pile, by a column of its rows or in the columns of a summary, come to its figures."""

    def figures(one: dict[str, Any]) -> list[int]:
        return [one["ballots"], one["valid"], *chain(*one["candidates"])]

    approvals = [own[0] for own in pile["candidates"]]
    sums = ([*map(figures, pile["teams"])], figures(pile)), (pile["summed"].values(), approvals)
    return all([*map(sum, zip(*parts, strict=True))] == whole for parts, whole in sums if parts)


def _has_patterns(pile: dict[str, Any]) -> bool:
    """Whether each ballot that was seen has its pattern, of long piles the first ones, and its group if any has."""
    seen = pile["ballots"] if pile["ballots_seen"] else 0
    grouped = pile["groups"] is None or (len(pile["groups"]) == 1 << TOLD_BY and sum(pile["groups"]) == seen)
    return len(pile["patterns"]) == 8 * min(seen, KEPT) and grouped and len(pile["numbered"]) in (0, 8 * seen)


def _has_cells(pile: dict[str, Any]) -> bool:
    """Whether the cells that are kept are those of the first ballots and of every candidate."""
    cells, kept = pile["cells"], min(pile["ballots"], MARKS_KEPT)
    return cells is None or (
        len(cells["marks"]) >= len(pile["candidates"])
        and all(len(row) == kept for row in cells["marks"])
        and len(cells["ends"]) == len(pile["patterns"])
        and all(at < kept for at, _ in (*cells["void"], *cells["written"]))
    )


def _names_its_own(pile: dict[str, Any]) -> bool:
    """Whether there is a column for each candidate, and withheld approvals are of candidates that there are."""
    number = len(pile["candidates"])
    printed = (who for one in pile["withheld"] for who in one["people"] if isinstance(who, int))
    return (not pile["columns"] or len(pile["columns"]) >= number) and all(who < number for who in printed)


def _is_numbered(pile: dict[str, Any]) -> bool:
    """Whether the runs of 票号 are in order and, with the other ones, not more than the ballots."""
    ends = [end for first, last in pile["numbers"] for end in (first, last + 1)]
    numbered = sum(ends[1::2]) - sum(ends[::2]) + len(pile["numbers_as_text"])
    return (
        ends == sorted(ends) and max(numbered, sum(pile["heaps"].values()), pile["doubt"]["ballots"]) <= pile["ballots"]
    )
