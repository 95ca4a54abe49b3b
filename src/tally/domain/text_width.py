"""How wide text is in a terminal or on a paper, where a Chinese character takes two columns."""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache
from unicodedata import category, east_asian_width

_QUOTED = 40  # characters
_CLOSING = "，。；：、？！”》〕…,.;:）)"
_OPENING = "（“《〔("
_SPACES = " \u3000"


def text_width(text: str) -> int:
    """Return how many columns a text takes. The same as wcwidth for names and sentences; that takes 25 ms to load.

    >>> text_width("计票 count"), text_width("Zoe\N{COMBINING DIAERESIS}")
    (10, 3)
    """
    return len(text) if text.isascii() else sum(map(_width, text))


@cache
def _width(character: str) -> int:
    if category(character) in ("Mn", "Me", "Cf"):  # drawn over the one before, or not at all
        return 0
    return 2 if east_asian_width(character) in "WF" else 1


def wrapped(text: str, columns: int) -> list[str]:
    """Return a text in lines: between Chinese characters they may break, in what is written together never.

    >>> wrapped("每条命令都有 tally count --help。", 20)
    ['每条命令都有 tally', 'count --help。']
    """
    if text_width(text) <= columns:
        return [text]
    lines, room = [""], columns
    for unit in _units(text):
        if lines[-1] and text_width(unit.rstrip(_SPACES)) > room:
            lines.append("")
            room = columns
        lines[-1] += unit
        room -= text_width(unit)
    return [line.rstrip(_SPACES) for line in lines]


def shortened(text: str, columns: int) -> str:
    """Return a text on one line; where it would not fit, whole clauses at its end are left out.

    >>> shortened("计票：读入选票（xlsx），核对人数和差额，得出票数", 30)
    '计票：读入选票（xlsx）…'
    >>> shortened("封存：列出全部文件（out/seal.json、out/result.json）", 30)
    '封存：列出全部文件…'
    """
    if text_width(text) <= columns:
        return text
    first = wrapped(text[:columns], columns - 1)[0]
    for opening, closing in ("（）", "()"):
        if first.count(opening) > first.count(closing):
            first = first[: first.rfind(opening)]
    clause = max(first.rfind(mark) for mark in "，、；;")
    return first[: clause if clause > len(first) // 2 else None].rstrip(_CLOSING[:-2] + _SPACES) + "…"


def quoted(text: str) -> str:
    """Return what somebody wrote as a message quotes it: a line of it, and a sign that there is more.

    >>> quoted(" 废票：无 "), quoted("票" * 50)[-3:]
    ('废票：无', '票票…')
    """
    bare = " ".join(text.strip().splitlines())
    return bare if len(bare) <= _QUOTED else f"{bare[: _QUOTED - 1]}…"


def _units(text: str) -> Iterator[str]:
    """Yield the parts that stay whole, each with the spaces after it."""
    start = 0
    for at in range(1, len(text)):
        if _may_part(text[at - 1], text[at]):
            yield text[start:at]
            start = at
    yield text[start:]


def _may_part(before: str, after: str) -> bool:
    if after in _SPACES or after in _CLOSING or before in _OPENING:
        return False
    return before in _SPACES or _width(before) + _width(after) > 2
