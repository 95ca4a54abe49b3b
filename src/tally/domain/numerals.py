"""Numbers below a hundred as they are written in Chinese words."""

from __future__ import annotations

_ONES = ("", *"一二三四五六七八九")
_TENS = ("", "十", *(f"{digit}十" for digit in _ONES[2:]))
_NUMBERS = {ten + one: 10 * tens + ones for tens, ten in enumerate(_TENS) for ones, one in enumerate(_ONES)}


def number_in_words(text: str) -> int:
    """Return the number that a text is, nought where it is not just one.

    >>> [number_in_words(text) for text in ("五", "两", "十二", "一十二", "三十", "七八", "")]
    [5, 2, 12, 12, 30, 0, 0]
    """
    return _NUMBERS.get(text.replace("两", "二").replace("一十", "十"), 0)
