"""The types of settings: whether a value is of one, what was plainly meant, and how people are told what to write."""

from __future__ import annotations

import datetime
import json
import re
import tomllib
import unicodedata
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from functools import cache
from typing import Any, get_args, get_origin

from tally.domain.message import Message, say
from tally.domain.moment import Moment
from tally.settings.keys import UNREAD, choices_of, is_table, reads_itself

EARLIEST, LATEST = 1949, 2199

# type → whether a value is of it, and how people are told what was expected
TYPES: Mapping[Any, tuple[Callable[[Any], bool], Message]] = {
    object: (lambda value: True, say("值")),
    str: (lambda value: isinstance(value, str), say("文字（写在引号里）")),
    int: (lambda value: type(value) is int, say("整数")),
    int | str: (lambda value: type(value) in (int, str), say("整数或文字")),
    bool: (lambda value: isinstance(value, bool), say("true 或 false")),
    dict: (lambda value: isinstance(value, dict), say("一节（[名称] 或 {{键 = 值}}）")),
    datetime.date: (lambda value: type(value) is datetime.date, say("日期（如 2026-11-20，不加引号）")),
    Moment: (
        lambda value: isinstance(value, datetime.date),
        say("日期，或日期和时间（如 2026-11-20 或 2026-11-20T14:00:00，不加引号）"),
    ),
}
LISTS: Mapping[Any, Message] = {
    str: say('文字的列表（如 ["甲", "乙"]）'),
    int: say("整数的列表（如 [2026, 2027]）"),
    dict: say("若干节（[[名称]]）"),
    datetime.date: say("日期的列表（如 [2026-10-01, 2026-10-02]）"),
}
_LONGEST = 200  # characters of a text that may have been meant as another kind of value


def the_one_like(written: object, known: Sequence[Any]) -> Any:
    """Return the one word that differs from what was written only in width, capitals or dashes; None where none does.

    >>> the_one_like("Leaders–First", ("leaders-first", "strokes")), the_one_like("Ｌ1", ("L1", "L2"))
    ('leaders-first', 'L1')
    """
    alike = [word for word in known if isinstance(written, str) and _plain_word(str(word)) == _plain_word(written)]
    return alike[0] if len(alike) == 1 else None


def _plain_word(text: str) -> str:
    return re.sub(r"[\s_‐–—−-]+", "-", unicodedata.normalize("NFKC", text).strip()).casefold()


def unquoted(text: str) -> Any:
    """Return what a text would mean without its quotation marks, `UNREAD` where that is not certain."""
    from tally.settings.mistyped import mended
    from tally.settings.mistyped_values import REMARK

    if not text.isprintable() or len(text) > _LONGEST or {*REMARK} & {*text}:  # what follows a # would be lost
        return UNREAD
    return tomllib.loads(mended(f"value = {text}")[0]).get("value", UNREAD)


def as_meant(name: str, kind: Any, written: object) -> Message | None:
    """Return the line that would be right where only quotation marks are too many or missing, else None."""
    value: Any = None
    if isinstance(written, str):
        value = unquoted(written)
    elif kind is str and not isinstance(written, list | dict):
        value = str(written)
    if value == UNREAD or isinstance(value, str) != (kind is str) or not is_of(kind, value):
        return None
    return say("写成：{meant}", meant=f"{name} = {as_shown(value) if kind is not str else json.dumps(value)}")


def no_digits(kind: Any, written: object) -> Message | None:
    """Name what stands in a number that begins with digits: a letter O looks like a nought."""
    other = re.match(r"\d+\s*(\D.{0,19})", written) if kind is int and isinstance(written, str) else None
    return say("应为整数，“{text}”不是数字；说明写在 # 后面", text=other[1]) if other else None


def is_of(kind: Any, written: object) -> bool:
    """Whether a value is of a type, in a list each item; what it may say is another question."""
    if written == UNREAD:
        return True
    if reads_itself(kind):
        return kind.read(written) is not None
    if get_origin(kind) in (tuple, frozenset):
        return isinstance(written, list) and all(is_of(get_args(kind)[0], item) for item in written)
    return TYPES[_plain(kind)][0](written)


@cache
def _plain(kind: Any) -> Any:
    """Return the type among `TYPES` that values are written in."""
    if is_table(kind) or get_origin(kind) is Mapping:
        return dict
    known = choices_of(kind)
    return type(known[0]) if known else kind


def expected(kind: Any) -> Message:
    """Return how people are told what to write for a type."""
    if reads_itself(kind):
        told: Message = kind.EXPECTED
        return told
    if get_origin(kind) in (tuple, frozenset):
        return LISTS[_plain(get_args(kind)[0])]
    known = choices_of(kind)
    return say("{words} 之一", words=known) if known else TYPES[_plain(kind)][1]


def day_in_digits(written: object) -> datetime.date | None:
    """Return the day that eight digits stand for: 20261219."""
    with suppress(ValueError):
        if type(written) is int and EARLIEST <= written // 10_000 <= LATEST:
            return datetime.date(written // 10_000, written // 100 % 100, written % 100)
    return None


def as_shown(value: object) -> str:
    """Return a value as a message quotes it, cut short where it is long."""
    plain = not isinstance(value, bool | list)
    text = str(value) if plain else json.dumps(value, ensure_ascii=False, default=str)
    return text if len(text) <= 40 else text[:39] + "…"
