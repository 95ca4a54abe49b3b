"""How a character is pronounced (拼音), by the table of pypinyin."""

from __future__ import annotations

import os
from collections.abc import Sequence
from functools import cache, lru_cache
from importlib.util import find_spec
from pathlib import Path
from unicodedata import normalize

_TONES = dict.fromkeys(map(ord, "\u0304\u0301\u030c\u0300"))


@lru_cache(maxsize=8192)
def readings(character: str, *, tones: bool = False) -> tuple[str, ...]:
    """Return every reading of a character, the most usual first; what has none reads as itself.

    >>> readings("重"), readings("单", tones=True)[:2]
    (('zhong', 'chong', 'tong'), ('dān', 'chán'))
    """
    listed = _listed(character)
    if not listed:
        return (character,)
    spoken = listed if tones else normalize("NFC", normalize("NFD", listed).translate(_TONES)).replace("ü", "v")
    return tuple(dict.fromkeys(spoken.split(",")))


def in_pinyin_order(names: Sequence[str]) -> bool:
    """Whether surnames stand as a spreadsheet program sorts them, up or down, by any of their readings.

    >>> in_pinyin_order(["白露", "曾雨", "何秋", "王满"]), in_pinyin_order(["白露", "王满", "何秋"])
    (True, False)
    """

    def ascends(some: Sequence[str]) -> bool:
        last = ""
        for name in some:
            last = min((one for one in readings(name[0]) if one >= last), default="")
            if not last:
                return False
        return True

    return ascends(names) or ascends(names[::-1])


def _listed(character: str) -> str:
    """Look a character up in the table's text: loading the library would be an eighth of a whole count."""
    table, key = _table(), b'"%d": "' % ord(character)
    if (at := table.find(key)) >= 0:
        return table[at + len(key) : table.index(b'"', at + len(key))].decode()
    os.environ["PYPINYIN_NO_PHRASES"] = "true"  # they take twenty times as long to load as the characters
    from pypinyin.pinyin_dict import pinyin_dict  # knows best, should a later version keep its table otherwise

    return str(pinyin_dict.get(ord(character), ""))


@cache
def _table() -> bytes:
    package = find_spec("pypinyin")
    path = Path(package.origin).with_name("pinyin_dict.json") if package and package.origin else None
    table = path.read_bytes() if path and path.is_file() else b""
    return b"" if b"\\" in table else table
