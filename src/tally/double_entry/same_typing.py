"""A second entry whose column 录入人 or 录入时间 says of its ballots what the first says: they were typed once.

These columns outlive what else shows a copy: saving as .csv, or pasting into a new workbook.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from tally.ballots.heading_words import folded
from tally.domain.message import Message, say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.double_entry.entry import Entry
from tally.names.titles import is_likely_name

_WHO, _WHEN = ("录入人", "录入员"), "录入时间"
_TO_THE_SECOND = regex(r":\d\d:(?!00)\d\d")  # two people may well type on one day, or in one minute
_TELLING = 5  # ballots, or moments
_ABOVE = 3  # rows over the ballots in which their headings stand


class _Beside(NamedTuple):
    """What stands beside one ballot under such a heading."""

    contest: str
    number: str
    marks: bytes
    text: str


def same_typing(first: Entry, second: Entry, remedy: Message) -> Iterator[Problem]:
    """Warn of the first such pile (T359), with a `remedy` for a copy."""
    ours = {one for _, _, column in _columns(first) for one in column}
    for file, heading, column in _columns(second) if ours else ():
        if column <= ours and len(column) >= _TELLING and _tell(heading, {one.text for one in column}):
            found = say("两份录入的“{heading}”一列完全相同：像是另存的，按单人录入计", heading=heading)
            yield warning("T359", file, found, say("{remedy}；确是两个人录的，改正这一列", remedy=remedy))
            return


def _tell(heading: str, texts: set[str]) -> bool:
    """Whether two typists cannot both have these. Two who work together write the same two names, so it takes one."""
    if heading == _WHEN:
        return len([*filter(_TO_THE_SECOND.search, texts)]) >= _TELLING
    return len(texts) == 1 and is_likely_name(min(texts))


def _columns(entry: Entry) -> Iterator[tuple[str, str, set[_Beside]]]:
    """Yield each such column of an entry with its file and its heading."""
    for key, batches in entry.batches.items():
        for batch, grid in zip(batches, entry.grids.get(key, ()), strict=True):
            rows = [] if batch.rows is None else batch.rows.tolist()
            for above in range(min(rows, default=0))[-_ABOVE:]:
                for column, heading in enumerate(map(folded, grid.row_texts(above))):
                    if heading in (*_WHO, _WHEN):
                        ballots = zip(batch.numbers or map(str, rows), batch.marks.T, rows, strict=False)
                        beside = {
                            _Beside(key, number, marks.tobytes(), grid.text(row, column).strip())
                            for number, marks, row in ballots
                        }
                        yield grid.file, heading, beside
