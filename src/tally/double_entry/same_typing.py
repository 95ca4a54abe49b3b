"""Two entries whose columns 录入人 or 录入时间 say the same of every ballot: it was typed once.

These columns outlive what else shows a copy: saving as .csv, or pasting into a new workbook.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator

from tally.ballots.headings import folded
from tally.domain.message import Message, say
from tally.domain.problem import Problem, warning
from tally.double_entry.entry import Entry
from tally.names.titles import is_likely_name

_WHO, _WHEN = ("录入人", "录入员"), "录入时间"
_MOMENTS = 5  # to the second; two people may well type on one day, or in one minute
_ABOVE = 3  # rows over the ballots in which their headings stand


def same_typing(first: Entry, second: Entry, remedy: Message) -> Iterator[Problem]:
    """Warn once of such a column (T359), with a `remedy` for a copy."""
    ours, theirs = _columns(first), _columns(second)
    for heading, texts in theirs.items():
        if _tell(heading, texts) and sorted(texts) == sorted(ours.get(heading, ())):
            found = say("两份录入的“{heading}”一列完全相同：像是另存的，按单人录入计", heading=heading)
            remedy = say("{remedy}；确是两个人录的，改正这一列", remedy=remedy)
            yield warning("T359", second.files[0].path, found, remedy)
            return


def _tell(heading: str, texts: list[str]) -> bool:
    """Whether two typists cannot both have these. Two who change piles have the same two names, so it takes one."""
    if heading == _WHEN:
        return len({text for text in texts if text.count(":") > 1}) >= _MOMENTS
    return len({*texts}) == 1 and is_likely_name(texts[0])


def _columns(entry: Entry) -> dict[str, list[str]]:
    """Return what stands beside all ballots of an entry under each of these headings."""
    found: dict[str, list[str]] = defaultdict(list)
    for key, batches in entry.batches.items():
        for batch, grid in zip(batches, entry.grids.get(key, ()), strict=True):
            rows = [] if batch.rows is None else sorted({*batch.rows.tolist()})
            for above in range(rows[0])[-_ABOVE:] if rows else ():
                for column, heading in enumerate(map(folded, grid.row_texts(above))):
                    if heading in (*_WHO, _WHEN):
                        found[heading] += (grid.text(row, column).strip() for row in rows)
    return found
