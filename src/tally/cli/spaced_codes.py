"""Codes that were typed with spaces round their hyphens: the shell parts them, and `-Q9ZT` would be an option."""

from __future__ import annotations

import re
from collections.abc import Iterable

_GROUP, _HYPHEN = "[0-9A-Za-z０-９Ａ-Ｚａ-ｚ]{4}", "[-－—–]"


def codes_joined(words: Iterable[str]) -> list[str]:
    """Return the words of a command line with each code as one.

    >>> codes_joined(["7K3M", "-Q9ZT", "--json", "7K3M", "-", "Q9ZT-", "AAAA", "7K3M", "-h"])
    ['7K3M-Q9ZT', '--json', '7K3M-Q9ZT-AAAA', '7K3M', '-h']
    """
    joined: list[str] = []
    for word in words:
        if joined and _goes_on(joined[-1], word):
            joined[-1] += word
        else:
            joined.append(word)
    return joined


def _goes_on(before: str, word: str) -> bool:
    if before.startswith("-"):  # an option
        return False
    if re.search(f"{_GROUP}{_HYPHEN}$", before):
        return re.match(rf"{_GROUP}\b", word) is not None
    return bool(re.search(f"{_GROUP}$", before) and re.match(rf"{_HYPHEN}($|{_GROUP}\b)", word))
