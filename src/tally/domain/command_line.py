"""Paths in the commands that people are told to type next: 选票 (1).xlsx must arrive as one argument."""

from __future__ import annotations

import os
import shlex

_SPECIAL = frozenset(" \u3000()&;'\"$`<>|!")


def argument(path: object, system: str = os.name) -> str:
    """Return a path as the shell of a `system` wants it; that of Windows knows no single quotation marks.

    >>> print(argument("一组.xlsx"), argument("一组 (1).xlsx", "posix"), argument("一组 (1).xlsx", "nt"))
    一组.xlsx '一组 (1).xlsx' "一组 (1).xlsx"
    """
    text = str(path)
    if _SPECIAL.isdisjoint(text) and (system == "nt" or "\\" not in text):
        return text
    return f'"{text}"' if system == "nt" else shlex.quote(text)
