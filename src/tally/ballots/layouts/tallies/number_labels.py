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
_ALL_VALID = regex("(全部|均|都|全)[为是]?有效(选?票)?|(没有|无)(废|无效)选?票")
_DIGIT = regex(r"\d")
_SIGNS, _SIGNS_AND_SPACES = regex(r"[，,、；;。（）()]"), regex(r"[\s，,、；;。（）()]+")


@lru_cache(maxsize=4096)
def number_said(text: str, kind: str) -> str | None:
    """Return the number of ballots that a text gives under its label, "" where it is the label alone, else None.

    >>> [number_said(text, "valid") for text in ("有 效 票", "第一组（领回选票 12 张，有效 11 张）", "有效期")]
    ['', '11', None]
    >>> [number_said("收回选票60张，全部有效", kind) for kind in NUMBERS]
    ['60', '60', '0']
    """
    if _IN_EVERY_LABEL.isdisjoint(text):
        return None
    text = _BLANK_LINE.sub(r"\1", text)
    bare = "".join(text.split())
    if match := NUMBERS[kind].fullmatch(bare):
        return match[match.re.groups] or ""
    if not (bare and _DIGIT.search(bare)):
        return None
    clauses = (*_SIGNS.split(bare), *_SIGNS_AND_SPACES.split(text))
    said = next(
        (one for match in map(NUMBERS[kind].fullmatch, clauses) if match and (one := match[match.re.groups])), None
    )
    if said is None and kind != "drawn" and any(map(_ALL_VALID.fullmatch, clauses)):
        return (drawn := number_said(text, "drawn")) and (drawn if kind == "valid" else "0")
    return said


def is_label(text: str) -> bool:
    """Tell whether a text is 领回, 有效 or 无效, with its number or without, and no more."""
    return any(pattern.fullmatch("".join(text.split())) for pattern in NUMBERS.values())
