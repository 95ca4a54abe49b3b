"""Numbers and names that a command needs: given as an option, or asked for at the terminal."""

from __future__ import annotations

import re
import sys
import unicodedata

from tally.cli.console import Console
from tally.cli.usage import MisuseError
from tally.domain.message import Message, say
from tally.domain.numerals import number_in_words

_BETWEEN = re.compile(r"[,、;\s]+")


def can_ask(console: Console) -> bool:
    """Whether somebody sits at a terminal who reads questions and can answer them."""
    return sys.stdin.isatty() and sys.stderr.isatty() and not console.as_json and not console.quiet


def ask(console: Console, question: Message, default: str = "") -> str:
    """Return one line typed at the terminal, `default` for an empty one."""
    sys.stderr.write(f"{console.text(question)} ")
    sys.stderr.flush()
    line = sys.stdin.readline()
    if not line:
        raise KeyboardInterrupt
    return line.strip() or default


def ask_number(console: Console, question: Message, default: int | None = None, most: int = sys.maxsize) -> int:
    """Return a whole number from 1 to `most`, asking until one is typed."""
    while True:
        number = whole(ask(console, question, "" if default is None else str(default)))
        if number and number <= most:
            return number
        console.note(say("请输入一个数，例如 7"))


def whole(text: str) -> int | None:
    """Return a whole number however it was typed, None when there is none.

    >>> whole("７名"), whole("7"), whole("七"), whole("七名"), whole("第五次")
    (7, 7, None, 7, 5)
    """
    typed = unicodedata.normalize("NFKC", text).strip()
    bare = typed.removeprefix("第").rstrip("名人次").strip()
    if bare.isascii() and bare.isdecimal() and len(bare) < 10:
        return int(bare)
    return (number_in_words(bare) or None) if bare != typed else None  # as in the settings, with its measure word


def check_legend(legend: str | None) -> None:
    """Refuse a legend that is none of those with a name."""
    from tally.domain.legend import LEGENDS

    if legend is not None and legend not in LEGENDS:
        raise MisuseError(say("只能是 {choices}", choices=tuple(LEGENDS)), "--legend")


def seats_of(text: str) -> tuple[int, ...]:
    """Return the seats of several contests as an option gives them, 7,5; raises `MisuseError`.

    >>> seats_of("7,5"), seats_of("７，５"), seats_of("7名、5名")
    ((7, 5), (7, 5), (7, 5))
    """
    numbers = [whole(part) for part in _BETWEEN.split(unicodedata.normalize("NFKC", text).strip())]
    if not all(numbers):
        raise MisuseError(say("各种选票应选几名，用逗号隔开，例如 7,5"), "--seats")
    return tuple(number for number in numbers if number)
