"""Notes round a roster that name nobody and point at rows (脚注): 红字为…, △为预备党员, 序号16…."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Collection, Iterator, Sequence
from itertools import chain, islice

from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.folder.columns import Row
from tally.folder.leaving_words import denies
from tally.sheets.table import Table

_SIGNS = frozenset("*＊※△▲★☆#●◆◇○□■")
_BY_LOOKS = regex("[红黄绿蓝橙紫灰粉][色底字的]|标[红黄绿蓝橙紫灰粉]|[底颜]色|底纹")
_BY_NUMBER = regex(r"序号([\d、，,和及]+)|([\d、，,和及]+)号")
_BY_CODE = regex(r"(?<![\dA-Z号、和及注])([\dA-Z])”?\s*(?:为|是|表示|代表|[=＝:：—-])([^\dA-Z，,、]+)")  # 2为预备党员
_OF_CODES = regex("类[别型]|[状情]况|状态|性质|身份|面貌|党员|备注|标[记志]")  # headings
_POINTS = regex("加粗|[粗斜黑]体|下[划画]线|第.{1,3}[位号行]|最后.{1,2}[位名人]|某|带.{1,3}的|括号")
_MOST = 20  # notes


def footnotes(
    table: Table, rows: Sequence[Row], others: Sequence[Table]
) -> tuple[list[tuple[str, ...]], list[Problem]]:
    """Return for each row the notes against somebody's rights that point at it by a colour, a sign, a code or its
    number; they stand round the rows, or on `others` of the workbook's sheets. Warn of one whose rows cannot be found
    (T279)."""
    notes = dict(islice(chain(_notes(table, {row.number for row in rows}), *map(_notes, others)), _MOST))
    if not notes:
        return [()] * len(rows), []
    dresses = [_dress(table, row) for row in rows]
    usual = next((dress for dress, _ in Counter(dresses).most_common(1)), None)
    coded = _columns_of_codes(table, rows)
    own = [
        tuple(
            note
            for note in notes
            if (dress != usual and _BY_LOOKS.search(note))
            or _points_at(note, table.rows[row.number])
            or any(table.text(row.number, at) in _denying_codes(note) for at in coded)
        )
        for row, dress in zip(rows, dresses, strict=True)
    ]
    followed = {note for some in own for note in some}
    lost = [note for note in notes if note not in followed and _POINTS.search(note)]
    remedy = say("关系到被选举权的，写进“身份”或“处分或措施”一列，再计票；无关的，不用改")
    return own, [
        warning("T279", notes[note], say("这里写着“{note}”，看不出说的是谁，没有读入", note=note[:50]), remedy)
        for note in lost[:1]
    ]


def _notes(table: Table, listed: Collection[int] = ()) -> Iterator[tuple[str, str]]:
    """Yield each clause that denies something, with its place."""
    for at, texts in enumerate(table.rows):
        if at not in listed and sum(map(bool, texts)) <= 2:
            clauses = map(str.strip, re.split("[。；;\n]", "".join(texts)))
            yield from ((clause, table.place(at)) for clause in clauses if denies(clause))


def _columns_of_codes(table: Table, rows: Sequence[Row]) -> list[int]:
    """Return the columns that may tell by a single character what people are, and that no rule reads."""
    headings = table.rows[rows[0].number - 1] if rows else ()
    return [at for at, text in enumerate(headings) if _OF_CODES.search(text) and at not in rows[0].columns.values()]


def _denying_codes(note: str) -> set[str]:
    return {code for code, meaning in _BY_CODE.findall(note) if denies(meaning)}


def _dress(table: Table, row: Row) -> object:
    return tuple(table.colours.get((row.number, at)) for at in range(max(row.columns.values()) + 1))


def _points_at(note: str, texts: Sequence[str]) -> bool:
    numbers = {one for said in _BY_NUMBER.findall(note) for one in re.findall(r"\d+", "".join(said))}
    return texts[0].strip() in numbers or not (_SIGNS & {*note}).isdisjoint("".join(texts))
