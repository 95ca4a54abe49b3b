"""Texts that spreadsheet programs would run as a formula (`=1+1`), made inert in files of text.

An apostrophe before such a text is what those programs themselves take for "this is text". Whoever reads the file here
takes it off again, so that a name or a sign comes back as it was written.
"""

from __future__ import annotations

import re

from tally.domain.regex import regex

SIGNS = "=＝+＋-－@＠\t\r"  # what a formula may begin with, the full-width ones on Chinese systems
# A text of nothing but + - or @ is a sign on a ballot and no formula. The syntax is that of `re` and of Arrow (RE2).
RUN = rf"(?s)\A('*(?:[=＝]|[{re.escape(SIGNS)}].))"
_RUN = regex(RUN)
_KEPT = regex("'(?:" + "|".join(map(re.escape, SIGNS)) + ")")
_KEPT_BYTES = regex(_KEPT.pattern.encode("utf-8"))


def inert(text: str) -> str:
    """Return a text as a file of text may hold it: no spreadsheet program runs it.

    >>> inert("=1+1"), inert("-2+3"), inert("-"), inert("'=1"), inert("甲一")
    ("'=1+1", "'-2+3", '-', "''=1", '甲一')
    """
    return f"'{text}" if _RUN.match(text) else text


def as_written(text: str) -> str:
    """Return a text without the apostrophe that kept it from being run.

    >>> as_written("'=1+1"), as_written("''=1"), as_written("'甲")
    ('=1+1', "'=1", "'甲")
    """
    return text[1:] if text.startswith("'") and _RUN.match(text[1:]) else text


def may_hold_inert(content: str | bytes) -> bool:
    """Tell whether some text of a file may have been made inert."""
    found = _KEPT_BYTES.search(content) if isinstance(content, bytes) else _KEPT.search(content)
    return found is not None
