"""The 票号 of an agreed entry where a typist left a ballot out, or repeated it, and went on numbering (票号错位)."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from tally.domain.regex import regex

_RUNNING = regex(r"(\D*|.*\D)(\d{1,9})(\D*)")
_STEPS = (0, 1, 2)  # from a number to the next; any other begins a new series: another team's, another hundred


def closed_up(rows: Sequence[tuple[str, str, bool]]) -> Iterator[str]:
    """Yield the 票号 of the rows that stand, each series running on from where the first entry begins it.

    A row is its number in the first and in the second entry, "" where that lacks it, and whether it stands.

    >>> [*closed_up([("51", "51", True), ("52", "", False), ("53", "52", True), ("1", "1", True)])]
    ['51', '52', '1']
    >>> [*closed_up([("", "A-09", True), ("A-09", "A-10", True), ("", "A-11", True), ("A-10", "A-12", True)])]
    ['A-09', 'A-10', 'A-11', 'A-12']
    """
    mine = theirs = due = ""
    for first, second, stands in rows:
        own, before = (first, mine) if first else (second, theirs)
        if not any(own == _further(before, step) for step in _STEPS):
            mine = due = own
        mine, theirs = first or mine, second or theirs
        if stands:
            yield due
            due = _further(due, 1)


def _further(number: str, step: int) -> str:
    parts = _RUNNING.fullmatch(number)
    return f"{parts[1]}{int(parts[2]) + step:0{len(parts[2])}}{parts[3]}" if parts else number
