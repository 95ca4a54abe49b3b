"""What a spreadsheet program makes of numbers and times by opening a file and saving it (保存时改写的数)."""

from __future__ import annotations

import re
from decimal import ROUND_HALF_UP, Context

from tally.domain.regex import regex

_KEPT = Context(prec=15, rounding=ROUND_HALF_UP)  # digits that these programs show, and some of them store
_LONG = regex(r"-?(?=.{17})[0-9]{1,15}\.[0-9]+")
_NUMBER = regex(r"(-?[0-9]{1,15}(?:\.[0-9]+)?)(%?)")
_MOMENT = regex(r"(?:(\d{4})[-/](\d\d?)[-/](\d\d?))?(?:(?:^|[ T])(\d\d?):(\d\d)(?::\d\d)?)?")


def rounded(text: str) -> str:
    """Return a cell's text, a fraction without the digits that nobody is shown.

    >>> rounded("2087.0249999999996"), rounded("0.50")
    ('2087.025', '0.50')
    """
    return as_a_value(text) if _LONG.fullmatch(text) else text


def as_a_day(text: str) -> str:
    """Return a 票号 as a Chinese spreadsheet program saves it in a text file.

    >>> as_a_day("1-9"), as_a_day("7/3"), as_a_day("A-7")
    ('1月9日', '7月3日', 'A-7')
    """
    return re.sub(r"^0?(\d\d?)[-/]0?(\d\d?)$", r"\1月\2日", text)


def as_a_value(text: str) -> str:
    """Return one spelling for all that a cell of a text file can be saved as; a time loses its seconds there.

    >>> [*map(as_a_value, ["001", "50.00%", "2026-11-05 09:05:31", "2026/11/5 9:05", "1-9", "true", "○"])]
    ['1', '50%', '2026/11/5 9:05', '2026/11/5 9:05', '1月9日', 'TRUE', '○']
    """
    if number := _NUMBER.fullmatch(text):
        return f"{_KEPT.create_decimal(number[1]).normalize():f}{number[2]}"
    if moment := _MOMENT.fullmatch(text):
        *day, hour, minute = moment.groups()
        parts = ("/".join(str(int(one)) for one in day if one), hour and f"{int(hour)}:{minute}")
        return " ".join(filter(None, parts))
    return text.upper() if text.lower() in ("true", "false") else as_a_day(text)
