"""What is printed above and below each page of a sheet (页眉、页脚): on paper it is a note like any other."""

from __future__ import annotations

import re
from collections.abc import Iterator

from tally.domain.regex import regex

LONGEST = 2_048  # characters; programs allow 255, and XML may take eight for each
SETTING = regex(r'&(?:"[^"]*"|K[0-9A-F]{6}|K\d\d[+-]\d{3}|\d+ ?|[LCRBIUESXYHO])')  # how a header is set
_MARGIN = rb"(?:odd|even|first)(?:Head|Foot)er(?: [^<>]{0,99})?>([^<]+)"


def margin_words(header: str) -> list[str]:
    """Return the left, middle and right part of a header or footer, without fonts and page numbers.

    >>> margin_words('&L&"宋体"&12 5号票&B作废&R第&P页')
    ['5号票作废', '第页']
    """
    parts = (re.sub("&[A-Z]", "", SETTING.sub("", part)).strip() for part in re.split("&[LCR]", header[:LONGEST]))
    return [part for part in parts if part]


def margins_of(chunk: bytes) -> Iterator[str]:
    """Yield the words of the headers and footers in a piece of a sheet's XML; a sheet has six at most."""
    start = chunk.index(b"headerFooter")
    for text in re.findall(_MARGIN, chunk[start : start + 6 * LONGEST]):
        words = text.decode(errors="replace")
        words = re.sub(r"&#(\d{1,5});", lambda number: chr(int(number[1])), words).encode(errors="replace").decode()
        yield from margin_words(words.replace("&quot;", '"').replace("&amp;", "&"))
