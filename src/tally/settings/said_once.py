"""One message for a mistyped line, which is read in two steps: first as TOML, then as the value that its key takes."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace

from tally.domain.message import say
from tally.domain.problem import Problem, errors_among

_READ_AS, _WRONG_KIND = "T129", "T105"


def once_a_line(of_lines: Sequence[Problem], of_values: Sequence[Problem]) -> list[Problem]:
    """Return the problems of both steps. Two readings of a line are one; none is told where its value is refused."""
    refused = {*map(_key, errors_among(of_values))}
    read = (one for one in of_values if one.code == _READ_AS)
    again = {_key(one): one for one in read if not _is_of_the_key(one)}
    said, joined = [], set()
    for one in of_lines:
        key = _key(one) if one.code == _READ_AS else ""
        if key and key in again:
            said.append(replace(one, found=say("{first}；{then}", first=one.found, then=again[key].found)))
            joined.add(id(again[key]))
        elif not (key and key in refused):
            said.append(one)
    lines = {_key(one): one for one in of_lines if one.code == _READ_AS and "line" in one.found.values}
    return [*said, *(_with_its_line(one, lines.get(_key(one))) for one in of_values if id(one) not in joined)]


def _with_its_line(problem: Problem, reading: Problem | None) -> Problem:
    """Show the line of a value that is of the wrong kind, where the `reading` of that line is not told."""
    if reading is None or problem.code != _WRONG_KIND:
        return problem
    line = {
        "number": "".join(filter(str.isdecimal, reading.place.rpartition(" › ")[2])),
        "line": reading.found.values["line"],
    }
    return replace(problem, found=say("第{number}行是 {line}", **line))


def _is_of_the_key(reading: Problem) -> bool:
    """A misspelt key is a slip of its own."""
    return reading.place.endswith(str(reading.found.values.get("line")))


def mistyped_paths(of_lines: Sequence[Problem]) -> frozenset[str]:
    """Return the paths, each as `plain_path` spells it, of the statements that were no TOML and have been read."""
    return frozenset(_key(one) for one in of_lines if one.code == _READ_AS)


def plain_path(path: str) -> str:
    """Return a path as both steps spell it: the first knows no ids, and quotes what is not English.

    >>> plain_path("contest[2] (discipline).seats")
    'contest[2].seats'
    """
    return re.sub(r' \(.*?\)|"', "", path)


def _key(problem: Problem) -> str:
    return plain_path("".join(problem.place.split(" › ")[1:2]))
