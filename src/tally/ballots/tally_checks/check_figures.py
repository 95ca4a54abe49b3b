"""Columns of a tally sheet that were worked out from its votes (验算的列): a rate, a lead over the half, strokes.

Whatever such a column is called, it shows by following one kind of votes in all other rows. Where one or two rows do
not, the votes there were copied wrongly, or the column was.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping
from fractions import Fraction

from tally.domain.regex import regex

_NUMBER = regex(r"[-+]?[0-9]{1,9}(\.[0-9]{1,20})?%?")
_TELLING = 4  # different figures that follow; fewer may by chance
_SLIPS = 2


def out_of_step(texts: Mapping[str, str], votes: Mapping[str, Mapping[str, int]], ballots: int) -> str:
    """Return whose text does not follow the `votes` (by answer and name) as the others' do; "" where nobody's.

    >>> votes = {"approve": dict(zip("abcde", (93, 90, 81, 77, 26)))}
    >>> [out_of_step(dict(zip("abcde", row.split())), votes, 100) for row in ("43 40 31 27 12", "43 40 31 27 -24")]
    ['e', '']
    """
    written = {name: text.removesuffix("%") for name, text in texts.items() if _NUMBER.fullmatch(text)}
    if len(written) <= _TELLING or not ballots:
        return ""
    odd = [
        [name for name in written if name not in following]
        for own in votes.values()
        for following in _following(written, own, ballots)
        if len({own[name] for name in following}) >= _TELLING and not _are_places(written)
    ]
    fewest = min(odd, key=len, default=[])
    return fewest[0] if 0 < len(fewest) <= _SLIPS else ""


def _are_places(written: Mapping[str, str]) -> bool:
    """Whether figures may be 序号 or ranks, which small votes follow by chance."""
    return all(0 < Fraction(text) <= len(written) and text.isdecimal() for text in written.values())


def _following(written: Mapping[str, str], votes: Mapping[str, int], ballots: int) -> Iterator[set[str]]:
    """Yield for each way to work a column out those for whom it holds."""
    said = {name: Fraction(text) for name, text in written.items()}
    line = Counter(votes[name] - figure for name, figure in said.items()).most_common(1)[0][0]
    leads = {name: votes[name] - line for name in said}
    yield {name for name in said if said[name] == leads[name]}
    if min(said.values()) >= 0:  # who is below the line has the difference without a sign, or none
        yield {name for name in said if said[name] in (abs(leads[name]), max(leads[name], 0))}
    for whole in (1, 100):  # within a vote or two, for a rate may be of the ballots collected
        off = {name: abs(figure * ballots / whole - votes[name]) for name, figure in said.items()}
        if 2 * sum(2 * one < 1 for one in off.values()) > len(off):
            yield {name for name in said if off[name] <= _SLIPS}
