"""What somebody has typed from a signed paper (照着纸打的码): values, and perhaps the words that stand before them."""

from __future__ import annotations

import re
from collections.abc import Sequence
from pathlib import PurePath
from unicodedata import normalize

from tally.ballots.files.paths import SUFFIXES
from tally.domain.regex import regex
from tally.records.sealed.printed_values import PrintedValue

FEWEST_DIGITS = 8  # of a hash that nobody types to its end
_MISREAD = str.maketrans("OILoil", "011011")  # letters that codes do not have
_A_HASH = regex("[0-9A-Fa-f]{12}")  # run together with the next name, it is refused and not passed over
_BETWEEN = regex(r"[\s、,;:/|]|[(] ?[0-9]+ ?个文件[)]|[(]第 ?[0-9]+ ?行[)]|前 ?12 ?位|(?i:SHA-?256)")


def named(words: Sequence[str], values: Sequence[PrintedValue]) -> list[tuple[str, PrintedValue | None]]:
    """Return the values that words on a command line mean, None for what is of nothing here.

    A hash is printed in groups, so several words may be one value. Only labels are passed over, never a value.
    """
    found: list[tuple[str, PrintedValue | None]] = []
    parts = _BETWEEN.split(normalize("NFKC", " ".join(words)))
    words = [part for part in parts if _bare(part) and not is_a_label(part)] or words
    while words:
        ends = range(len(words), 0, -1)
        meant = ((end, value) for end in ends for value in values if means("".join(words[:end]), value.value))
        end, value = next(meant, (1, None))
        # The rest of the hash before it: a digit between them was dropped, and the whole is mistyped.
        goes_on = found and (last := found[-1][1]) and len(_bare(words[0])) > 3 and _bare(words[0]) in last.value
        before = [found.pop()[0]] if found and value is None and (found[-1][1] is None or goes_on) else []
        found.append((" ".join([*before, *words[:end]]), value))
        words = words[end:]
    return found


def is_a_label(word: str) -> bool:
    """Whether a word is the name of a file, as papers print it before the file's hash."""
    return PurePath(word).suffix.lower() in {*SUFFIXES, ".toml", ".py"} and not _A_HASH.search(word)


def means(typed: str, value: str) -> bool:
    """Whether somebody typed a value: in any case, with or without hyphens and spaces, a hash by its beginning.

    >>> [means(typed, "7K3M-Q9ZT") for typed in ("7k3m q9zt", "7k3m", "7K3M-Q9Z7")]
    [True, False, False]
    """
    read = _bare(typed).translate(_MISREAD)
    if "-" in value:
        return read == _bare(value)
    return len(read) >= FEWEST_DIGITS and value.startswith(read)


def _bare(text: str) -> str:
    """Return letters and digits, also from a Chinese keyboard; the words before a code are none of it."""
    return re.sub("[^0-9a-z]", "", normalize("NFKC", text).lower())
