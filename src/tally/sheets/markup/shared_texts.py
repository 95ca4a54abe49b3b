"""The texts that cells of an .xlsx share: each stands once in the file, and once more in memory for every cell.

A text of a megabyte in a hundred thousand cells is a small file that no memory holds.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from itertools import pairwise
from typing import IO

from tally.domain.regex import regex

CHUNK = 1 << 22
_ROOT = 1 << 9  # bytes in which the first text begins, behind what the file says of itself
FEW = 32  # so many texts are sought by their numbers; of more each cell's is looked up
_USED = rb"""t=["']s["'][^<>]*+>\s*+<(?:[\w.-]++:)?v>0*(%b)\b"""
_ITEM_ENDS = regex(rb"</(?:[\w.-]+:)?si>|<(?:[\w.-]+:)?si/>")


def lengths_of_texts(shared: bytes) -> list[int]:
    """Return about how many bytes each shared text has, its tags included."""
    ends = [max(shared.find(b"si>", 0, _ROOT), 0), *(match.end() for match in _ITEM_ENDS.finditer(shared))]
    return [end - start for start, end in pairwise(ends)]


def volume_of_texts(stream: IO[bytes], lengths: Mapping[int, int]) -> int:
    """Return about how many bytes some shared texts, given by number and length, take in all cells of a sheet."""
    numbers = b"|".join(b"%d" % number for number in lengths) if len(lengths) <= FEW else b"[0-9]{1,9}"
    perhaps, used = re.compile(rb"v>0*(?:%b)\b" % numbers), re.compile(_USED % numbers)
    volume = 0
    while piece := stream.read(CHUNK):
        if perhaps.search(piece):
            volume += sum(lengths.get(int(number), 0) for number in used.findall(piece))
    return volume
