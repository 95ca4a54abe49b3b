"""Notes beside a list of people (表边的话) that stand in one person's row and speak of another.

A small list 退出人员 is written wherever there is room. The row that it happens to share says nothing of whom it means.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping, Sequence

from tally.domain.frozen import frozen
from tally.domain.regex import regex
from tally.folder.columns import Row
from tally.names.normalise import name_key
from tally.sheets.table import Table

_MOST, _WIDEST, _LONGEST = 8, 64, 40  # cells of such a column, columns looked at, characters of a note
_NAME = range(4, 1, -1)  # characters, the longest first
# Words that name somebody and speak of another: his son, whom he sponsors, whose place he takes.
_OF_ANOTHER = regex("^(同志)?[之的]|[接顶代]替|替[换补]|[递增]补|改[由为]|介绍|联系|培养|帮教|[经承]办")


@frozen
class SideNote:
    """`words` about the person `of` a row; in these `rows` of their `column` nothing else is denied."""

    of: Row
    words: str
    column: int
    rows: tuple[int, ...]


def side_notes(table: Table, rows: Sequence[Row], denies: Callable[[str], object]) -> Iterator[SideNote]:
    """Yield the notes in columns that are not read and nearly empty: each clause that `denies` that somebody of
    another row stands, by the words behind the name or by a label before or above it."""
    people = {name_key(row["name"]): row for row in rows}
    width = min(max(map(len, table.rows), default=0), _WIDEST)
    for column in sorted({*range(width)} - {*rows[0].columns.values()}) if rows else ():
        cells = [(at, text) for at in range(len(table.rows)) if (text := table.text(at, column).strip())]
        above, label = 0, ""
        for at, text in cells if len(cells) <= _MOST else ():
            bare = "".join(text[:_LONGEST].split())
            if all(part in people for part in re.split("[、，,]", bare)):
                bare = f"{label.rstrip('：:')}：{re.sub('[，,]', '、', bare)}"
            else:
                above, label = at, bare
            clauses = {one: _meant(one, people) for one in re.split("[，,；;。]", bare) if denies(one)}
            if any(row.number != at or at != above for meant in clauses.values() for row in meant):
                taken = (above, at) if all(clauses.values()) else ()  # a clause without a name is of its own row
                yield from (SideNote(row, words, column, taken) for words, meant in clauses.items() for row in meant)


def _meant(clause: str, people: Mapping[str, Row]) -> list[Row]:
    """Return whom a clause lists, at its beginning or behind its colon."""
    for listed in re.split("[：:]", clause)[:2]:
        parts = listed.split("、")
        names = [next((part[:length] for length in _NAME if part[:length] in people), "") for part in parts]
        if names[0] and not any(map(_OF_ANOTHER.search, (clause, listed.removeprefix(names[0])))):
            return [people[name] for name in names if name]
    return []
