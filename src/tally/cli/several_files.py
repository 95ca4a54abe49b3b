"""Several files behind one option, as a shell makes them of `--second 复录/*.xlsx`: the parser would take but one."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import takewhile


def option_repeated(words: Sequence[str], option: str) -> list[str]:
    """Return the words of a command line with an option before each file that follows it.

    That is meant only where the command's own arguments came first, and the option stands once.

    >>> option_repeated(["甲1", "甲2", "--second", "乙1", "乙2", "--json"], "--second")
    ['甲1', '甲2', '--second', '乙1', '--second', '乙2', '--json']
    >>> option_repeated(["--second", "乙", "甲"], "--second")
    ['--second', '乙', '甲']
    """
    uses = [word for word in words if word.partition("=")[0] == option]
    if uses != [option] or words[0].startswith("-"):
        return [*words]
    rest = words.index(option) + 2
    more = [*takewhile(lambda word: not word.startswith("-"), words[rest:])]
    return [*words[:rest], *(word for file in more for word in (option, file)), *words[rest + len(more) :]]
