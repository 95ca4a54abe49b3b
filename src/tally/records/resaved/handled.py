"""What looking through ballots and saving them leaves (查看时留下的): filtered or sorted rows, lost noughts.

None changes a ballot, so none is 不符. But hidden rows keep ballots from a reader: they are always named.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import groupby
from pathlib import PurePath
from typing import Any

from tally.domain.message import Message, say
from tally.domain.regex import regex
from tally.records.resaved.cells_shown import HIDDEN
from tally.records.resaved.saved_again import SEE_ORIGINAL, SORTED, CellChange, listed
from tally.sheets.shown.retyped import as_a_day, as_a_value
from tally.sheets.workbook import TABLES

ROW = regex(r"(?:(.*)!)?(\d+)行")
SHOW_ROWS = say("要看到每一行：清除筛选，再全选、右键“取消隐藏”")
_MOST_RUNS = 80  # of rows that follow each other; a filter on a hall's ballots leaves fewer


def is_handling(entry: Mapping[str, Any], changes: Sequence[CellChange] | None) -> bool:
    """Whether an input was merely saved or sorted, or is a file of ballots and has no other changes than these."""
    plain = PurePath(entry["path"]).suffix.lower() in TABLES  # it cannot say that 001 is a text
    if not changes or entry["role"] not in ("ballots", "second"):
        return changes is not None and all(
            one.new == SORTED or (entry["role"] == "roster" and _is_of_a_row(one)) or (plain and _is_retyped(one))
            for one in changes
        )
    return all(_is_of_a_row(one) or (plain and _is_retyped(one)) for one in changes)


def with_handling(same: Message, changes: Sequence[CellChange], sheets: tuple[str, ...]) -> tuple[Message, Message]:
    """Return the sentence that a file is the same with what handling has left in it, and what to do; these
    `sheets` were sorted."""
    if sheets:
        same = say("{same}；{sheets} 各行的次序不是计票时的", same=same, sheets=sheets)
    if any(one.new == SORTED for one in changes):
        same = say("{same}；只是整行排过序，现在的次序不是计票时的", same=same)
    if numbers := tuple(filter(_lost_noughts, changes)):
        same = say("{same}；保存时去掉了数字前面的0：{changes}", same=same, changes=listed(numbers))
    if days := tuple(filter(_became_a_day, changes)):
        same = say("{same}；保存时票号被改成了日期：{changes}", same=same, changes=listed(days))
    if rest := tuple(one for one in changes if _is_retyped(one) and not (_lost_noughts(one) or _became_a_day(one))):
        same = say("{same}；保存时数字、时间换了写法：{changes}", same=same, changes=listed(rest))
    if shown := tuple(_in_runs(str(one.place) for one in changes if one.old == HIDDEN)):
        same = say("{same}；计票时隐藏的行显示出来了：{rows}", same=same, rows=shown)
    if hidden := [str(one.place) for one in changes if one.new == HIDDEN]:
        return but_hidden(same, hidden), say("{show}；{see}", show=SHOW_ROWS, see=SEE_ORIGINAL)
    return same, SEE_ORIGINAL


def but_hidden(same: Message, rows: Sequence[str]) -> Message:
    """Return the sentence that a file is the same, with the rows that are not seen.

    >>> str(but_hidden(say("没有"), ["甲!3行", "甲!4行", "甲!7行"])).partition("：")[2]
    '甲 第3–4、7行'
    """
    return say(
        "{same}；只是有{count}行被筛选或隐藏了，打开时看不到：{rows}",
        same=same,
        count=len(rows),
        rows=tuple(_in_runs(rows)),
    )


def _in_runs(places: Iterable[str]) -> Iterator[Message]:
    rows = sorted((found[1] or "", int(found[2])) for found in map(ROW.fullmatch, places) if found)
    for sheet, own in groupby(rows, lambda row: row[0]):
        runs = (
            [number for _, (_, number) in run] for _, run in groupby(enumerate(own), lambda one: one[1][1] - one[0])
        )
        spans = tuple(f"{run[0]}–{run[-1]}" if run[1:] else str(run[0]) for run in runs)
        numbers = say("第{rows}行", rows=(*spans[:_MOST_RUNS], "…") if spans[_MOST_RUNS:] else spans)
        yield say("{pile} {ballot}", pile=sheet, ballot=numbers) if sheet else numbers


def _is_of_a_row(change: CellChange) -> bool:
    return HIDDEN in (change.old, change.new) and ROW.fullmatch(str(change.place)) is not None


def _is_retyped(change: CellChange) -> bool:
    return _lost_noughts(change) or as_a_value(str(change.old)) == as_a_value(str(change.new))


def _became_a_day(change: CellChange) -> bool:
    return str(change.new) == as_a_day(str(change.old))


def _lost_noughts(change: CellChange) -> bool:
    return re.fullmatch(r"0+([0-9]+) \1", f"{change.old} {change.new}") is not None
