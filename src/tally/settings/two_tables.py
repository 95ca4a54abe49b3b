"""A line such as `typed = { "1" = "○" }` that was pasted below another: each team's signs had their message."""

from __future__ import annotations

import json
import tomllib
from contextlib import suppress


def joined(first: str, second: str) -> str:
    """Return two such lines of one key as one; "" where they are none, or contradict each other.

    >>> joined('t = { a = "1" }', 't = { b = "2" }'), joined('t = { a = "1" }', 't = { a = "2" }'), joined("n=1", "n=2")
    ('t = { "a" = "1", "b" = "2" }', '', '')
    """
    with suppress(ValueError):
        [(key, one)], [other] = tomllib.loads(first).items(), tomllib.loads(second).values()
        if key.isascii() and key.isalpha() and isinstance(one, dict) and isinstance(other, dict):
            both = one | other  # a heading such as [input] is an empty table
            if one and other and both == other | one and all(isinstance(value, str) for value in both.values()):
                return f"{key} = {{ {json.dumps(both, ensure_ascii=False, separators=(', ', ' = '))[1:-1]} }}"
    return ""
