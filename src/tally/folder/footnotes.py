"""Notes round a roster that name nobody and point at rows (脚注): 红字为…, △为预备党员, 序号16…."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Sequence

from tally.domain.regex import regex
from tally.folder.candidate_notes import denies
from tally.folder.columns import Row
from tally.sheets.table import Table

_SIGNS = frozenset("*＊※△▲★☆#●◆◇○□■")
_BY_LOOKS = regex("[红黄绿蓝橙紫灰粉][色底字的]|标[红黄绿蓝橙紫灰粉]|[底颜]色|底纹")
_BY_NUMBER = regex(r"序号([\d、，,和及]+)|([\d、，,和及]+)号")
_MOST = 20  # notes


def footnotes(table: Table, rows: Sequence[Row]) -> Iterator[tuple[str, ...]]:
    """Yield for each row the notes against somebody's rights that point at it by a colour, a sign or its number."""
    listed = {row.number for row in rows}
    lines = ("".join(texts) for at, texts in enumerate(table.rows) if at not in listed and sum(map(bool, texts)) <= 2)
    clauses = (clause.strip() for line in lines for clause in re.split("[。；;\n]", line))
    notes = [*filter(denies, clauses)][:_MOST]
    dresses = [_dress(table, row) for row in rows] if notes else [None] * len(rows)
    usual = next((dress for dress, _ in Counter(dresses).most_common(1)), None)
    for row, dress in zip(rows, dresses, strict=True):
        texts = table.rows[row.number] if notes else ()
        yield tuple(note for note in notes if (dress != usual and _BY_LOOKS.search(note)) or _points_at(note, texts))


def _dress(table: Table, row: Row) -> object:
    return tuple(table.colours.get((row.number, at)) for at in range(max(row.columns.values()) + 1))


def _points_at(note: str, texts: Sequence[str]) -> bool:
    numbers = {one for said in _BY_NUMBER.findall(note) for one in re.findall(r"\d+", "".join(said))}
    return texts[0].strip() in numbers or not (_SIGNS & {*note}).isdisjoint("".join(texts))
