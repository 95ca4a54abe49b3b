"""A line in the wrong section (写错了地方) is also missing from the right one: that is one slip, and one message."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from tally.domain.problem import Problem


def merely_misplaced(problems: Sequence[Problem]) -> list[Problem]:
    """Mark the keys and sections that are missing (T104) only until a line is moved as it was asked for (T103)."""
    moved = set[object]()
    for one in problems:
        if one.code == "T103" and not {"near", "keys"} & one.remedy.values.keys():
            sections = str(one.remedy.values.get("sections", "")).split(" / ")
            moved.update((one.found.values.get("key", ""), *(section.strip("[]") for section in sections)))
    return [
        replace(one, follows=True) if one.code == "T104" and one.found.values.get("key") in moved else one
        for one in problems
    ]
