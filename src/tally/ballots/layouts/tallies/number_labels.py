"""The words for a tally sheet's numbers of ballots: 领回, 有效 and 无效, with the number or before it."""

from __future__ import annotations

import re
from collections.abc import Mapping
from functools import lru_cache

from tally.domain.regex import regex

NUMBERS: Mapping[str, re.Pattern[str]] = {
    "drawn": regex(r"(?:本组)?共?(领回|领取|收回)(选票)?(张数|票数|数)?[:：]?(\d{1,9})?张?"),
    "valid": regex(r"(?:其中)?有效(选票|票)?(张数|票数|数)?[:：]?(\d{1,9})?张?"),
    "invalid": regex(r"(?:其中)?(无效|废)(选票|票)?(张数|票数|数)?[:：]?(\d{1,9})?张?"),
}
_IN_EVERY_LABEL = frozenset("领收效废")  # one of them
_BLANK_LINE = regex(r"[\s_＿]{0,12}(\d{1,9})[\s_＿]{0,12}(?=张)")  # of a printed form, typed into
_DIGIT = regex(r"\d")
_SIGNS, _SIGNS_AND_SPACES = regex(r"[，,、；;。（）()]"), regex(r"[\s，,、；;。（）()]+")


@lru_cache(maxsize=4096)
def number_said(text: str, kind: str) -> str | None:
    """Return the number of ballots that a text gives under its label, "" where it is the label alone, else None.

    >>> [number_said(text, "valid") for text in ("有 效 票", "第一组（领回选票 12 张，有效 11 张）", "有效期")]
    ['', '11', None]
    """
    if _IN_EVERY_LABEL.isdisjoint(text):
        return None
    text = _BLANK_LINE.sub(r"\1", text)
    bare = "".join(text.split())
    if match := NUMBERS[kind].fullmatch(bare):
        return match[match.re.groups] or ""
    if not (bare and _DIGIT.search(bare)):
        return None
    parts = (NUMBERS[kind].fullmatch(part) for part in (*_SIGNS.split(bare), *_SIGNS_AND_SPACES.split(text)))
    return next((number for match in parts if match and (number := match[match.re.groups])), None)


def is_label(text: str) -> bool:
    """Tell whether a text is 领回, 有效 or 无效, with its number or without, and no more."""
    return any(pattern.fullmatch("".join(text.split())) for pattern in NUMBERS.values())
