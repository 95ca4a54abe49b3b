"""Regular expressions that are compiled when they are first used.

One with Chinese in it takes up to four milliseconds to compile, and most are there for what a file seldom holds.
"""

from __future__ import annotations

import re
from typing import AnyStr, cast


def regex(pattern: AnyStr, flags: int = 0) -> re.Pattern[AnyStr]:
    """Return what has the methods and attributes of `re.compile(pattern, flags)`; for a module's constants.

    >>> regex("应选([0-9]+)名").findall("应选7名")
    ['7']
    """
    return cast("re.Pattern[AnyStr]", _Waiting(pattern, flags))


class _Waiting:
    """Keeps each method that was asked for as its own, so that only the first use comes this way."""

    def __init__(self, pattern: str | bytes, flags: int) -> None:
        self.pattern, self._flags = pattern, flags

    def __getattr__(self, name: str) -> object:
        if name.startswith("_"):
            raise AttributeError(name)
        found = vars(self)[name] = getattr(re.compile(self.pattern, self._flags), name)
        return found
