"""`--typed 1=○,0=×`: the typists' own signs (录入员自己的符号), where no election file says them yet."""

from __future__ import annotations

import tomllib
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace

from tally.cli.usage import MisuseError
from tally.domain.legend import LEGENDS, WORDS, Legend, Mark, fold
from tally.domain.message import Message, say
from tally.domain.regex import regex

_BETWEEN, _MEANS = regex("[,，、]"), regex("[=＝]")
_PLAIN = regex(r"[^,，、=＝]+")


def with_typed(legend: str | None, typed: str | None) -> Legend:
    """Return a legend by its name, L1 without one, and the signs of the option; raises `MisuseError`.

    >>> with_typed(None, "1=O，0=X,/=").typed
    (('/', ''), ('0', '×'), ('1', '○'))
    """
    adopted, found = LEGENDS[legend or "L1"], dict[str, str]()
    for pair in _BETWEEN.split(typed) if typed else ():
        own, *drawn = map(fold, _MEANS.split(pair))
        if len(drawn) != 1 or drawn[0] not in adopted.meanings or found.setdefault(own, drawn[0]) != drawn[0]:
            signs = tuple(sign for sign in adopted.meanings if sign)
            how = say(
                "等号前写录入的记号，等号后写选票上的符号（{signs}；没有画的不写），每个记号一次，例如 {example}",
                signs=signs,
                example=f"1={adopted.approve[0]},0={adopted.oppose[0]}",
            )
            raise MisuseError(how, "--typed")
        if own in adopted.meanings or own in WORDS:
            raise MisuseError(say("“{sign}”已经有规定的含义", sign=own), "--typed")
    return replace(adopted, typed=tuple(sorted(found.items())))


def under(legend: str, typed: str | None) -> str | None:
    """Return the option as it was meant under L1, for another legend: what stood for approving still does.

    >>> under("L2", "1=O,0=×,2="), under("L3", "1=○,0=×")
    ('0=×,1=√,2=○', '0=×,1=')
    """
    usual, other = with_typed(None, typed), LEGENDS[legend]
    drawn = {Mark.APPROVE: other.approve, Mark.OPPOSE: other.oppose, Mark.ABSTAIN: other.abstain}
    pairs = ((own, usual.meanings[sign]) for own, sign in usual.typed if own not in other.meanings)
    return ",".join(f"{own}={drawn[mark][0]}" for own, mark in pairs) or None


def as_crosses(typed: str | None) -> str | None:
    """Return the option for a typist who marked only whom a ballot crosses out, and was taken to mark approvals.

    >>> as_crosses("1=○,0=×"), as_crosses(None)
    ('1=×', None)
    """
    legend = with_typed(None, typed)
    return ",".join(f"{own}=×" for own, sign in legend.typed if sign in legend.approve) or None


def options_in(remedy: object) -> Iterator[str]:
    """Yield what follows `--typed` for each line `typed = { … }` of a remedy.

    >>> [*options_in(say("写 {line}", line='typed = { "1" = "○", "0" = "" }'))]
    ['1=○,0=']
    """
    if isinstance(remedy, Message | tuple):
        for value in remedy.values.values() if isinstance(remedy, Message) else remedy:
            yield from options_in(value)
    elif isinstance(remedy, str) and remedy.startswith("typed = {"):
        with suppress(tomllib.TOMLDecodeError):  # a cell may hold anything
            signs = tomllib.loads(remedy)["typed"]
            yield from [",".join(map("=".join, signs.items()))] if all(map(_PLAIN.fullmatch, signs)) else ()
