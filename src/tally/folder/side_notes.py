"""Notes beside a list of people (表边的话) that stand in one person's row and speak of another.

A small list 退出人员 is written wherever there is room. The row that it happens to share says nothing of whom it means.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from itertools import islice

from tally.domain.frozen import frozen
from tally.domain.regex import regex
from tally.folder.columns import Row
from tally.names.normalise import name_key
from tally.sheets.table import Table

_MOST, _WIDEST, _LONGEST = 8, 64, 40  # cells of such a column, columns looked at, characters of a note
_NAME = range(4, 1, -1)  # characters, the longest first
# Words that name somebody and speak of another: his son, whom he sponsors, whose place he takes.
_OF_ANOTHER = regex(
    "[之的](儿?子|女|[父母妻夫兄弟姐妹侄]|丈夫|爱人|配偶)|[接顶代]替|[接继]任|替[换补]|(?<![不再])[递增]补|新增|[改换][由为成]"
    "|介绍|联系|培养|帮教|[经承]办"
)


@frozen
class SideNote:
    """`words` about the person `of` a row; in these `rows` of their `column` nothing else is denied."""

    of: Row
    words: str
    column: int
    rows: tuple[int, ...]


def side_notes(table: Table, rows: Sequence[Row], denies: Callable[[str], object]) -> Iterator[SideNote]:
    """Yield the notes in columns that are not read and nearly empty, of which a clause, or the label above a bare
    name, `denies` that somebody of another row stands."""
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
            denials = [meant for clause, meant in _clauses(bare, people) if denies(clause)]
            named = {row.number: row for meant in denials for row in meant}
            if named.keys() - {at} or at != above:
                taken = (above, at) if all(denials) else ()  # a clause about nobody is about its own row
                yield from (SideNote(row, bare, column, taken) for row in named.values())


def _clauses(note: str, people: Mapping[str, Row]) -> Iterator[tuple[str, list[Row]]]:
    """Yield each clause with whom it is about: those whom it names, else those with whom an earlier one began."""
    subject: list[Row] = []
    for clause in re.split("[，,；;。]|(?=由(?!于))", re.sub("^(备?注|说明)[：:]", "", note)):
        starts = (at for at in range(len(clause)) if not clause[:at].endswith((*"与向经给由",)))
        longest = ([clause[at : at + length] for length in _NAME] for at in starts)
        names = [name for some in longest for name in islice(filter(people.get, some), 1)]
        meant = [] if _OF_ANOTHER.search(clause) else [people[name] for name in names]
        subject = meant if clause.startswith(tuple(names)) else subject
        yield clause, meant or subject
