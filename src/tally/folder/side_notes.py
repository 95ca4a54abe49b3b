"""Notes beside a list of people (表边的话) that stand in one person's row and speak of another.

A small list 退出人员 is written wherever there is room. The row that it happens to share says nothing of whom it means.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Sequence

from tally.domain.frozen import frozen
from tally.domain.regex import regex
from tally.folder.columns import Row
from tally.names.normalise import name_key
from tally.sheets.table import Table

_MOST, _WIDEST, _LONGEST = 8, 64, 40  # cells of such a column, columns looked at, characters of a note
_NAME = range(4, 1, -1)  # characters, the longest first
_IN_PLACE_OF = regex("[接顶代]替|替[换补]|递补|改[由为]|介绍|联系")  # these name somebody, and speak of their own row


@frozen
class SideNote:
    """`words` about the person `of` a row; they stand in these `rows` of a `column`."""

    of: Row
    words: str
    column: int
    rows: tuple[int, ...]


def side_notes(table: Table, rows: Sequence[Row], denies: Callable[[str], object]) -> Iterator[SideNote]:
    """Yield the notes, in columns that are not read and nearly empty, that begin with somebody's name or list it under
    a label, and of which one `denies` that this person stands."""
    people = {name_key(row["name"]): row for row in rows}
    width = min(max(map(len, table.rows), default=0), _WIDEST)
    for column in sorted({*range(width)} - {*rows[0].columns.values()}) if rows else ():
        cells = [(at, text) for at in range(len(table.rows)) if (text := table.text(at, column).strip())]
        above, label = 0, ""
        for at, text in cells if len(cells) <= _MOST else ():
            bare = "".join(text[:_LONGEST].split())
            parts = re.split("[、，,：:]", bare)
            if all(part in people for part in parts):
                named, words, places = parts, f"{label.rstrip('：:')}：{bare}", (above, at)
            else:
                first = next((bare[:length] for length in _NAME if bare[:length] in people), "")
                named, words, places = [*dict.fromkeys(filter(people.get, (first, *parts)))], bare, (at, at)
                above, label = at, bare
            if named and denies(words) and not _IN_PLACE_OF.search(words):
                yield from (SideNote(people[key], words, column, places) for key in named)
