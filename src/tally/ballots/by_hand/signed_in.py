"""A list in which people sign in (签到表), as anybody makes it: how many came, and how many did not."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from itertools import pairwise, takewhile

from tally.ballots.by_hand.labels import title_of
from tally.ballots.heading_words import HEADER_WITHIN
from tally.domain.legend import fold
from tally.domain.regex import regex
from tally.names.normalise import name_key
from tally.names.unlike_names import is_like_a_name
from tally.sheets.grid import Grid

SIGNS_IN = "签到|到会|出席|签名|签字|参会|考勤|出勤|点名|领票"
A_COLUMN = f"(是否|本人|代表)?已?({SIGNS_IN})|(是否已?|已)(投票|发票|领取)"  # how its heading begins
_SIGNS_IN = regex(f"({A_COLUMN})(人?签[名字])?(情况|状态|时间)?|到")
_OF_A_SITTING = regex(r".*([上下]午|\d[日号]|[\d一二三]天|大会|会议|选举)\W?|\d{4}-\d\d-\d\d.*|\d{1,2}[./]\d{1,2}")
_CAME = regex(r"[√✓✔○是1]|已?(签到?|到会?)|已[领投发][取票放]?|出席|迟到|晚到|补签到?|[-/\d]{1,12}:\d\d(:\d\d)?")
_ABSENT = regex("(因[病事公])?([请病事]假|缺席)|未(到会?|签到?|出席)|[×否]")
_IN_SHORT = frozenset("0/—-缺假未")  # where nothing else can be meant
ANOTHER_SITTING = regex("预备会|[开闭]幕|培训|报到|讨论|座谈|演练|彩排|主席团|[上下]午|第.天|第.次(全体)?会议")
OF_SOMETHING_ELSE = regex("预备会|培训|补[贴助]|误工|[材资]料|用餐")  # people sign for these too
_NO_ELECTOR = regex(r"列席|特邀|旁听|无选举权|预备党员")


def signed_in(grid: Grid) -> Iterator[tuple[int, int]]:
    """Yield for each such column how many people are ticked off, or have put their name, guests apart; and how many
    are absent, nought unless these are all the others. A list called so may head its columns with sittings."""
    for head in _heading_row(grid):
        named = [at for at, text in enumerate(grid.row_texts(head)) if _SIGNS_IN.fullmatch(fold(text))]
        columns = named or _sittings(grid, head)
        lines = (grid.row_texts(row) for row in range(head + 1, grid.rows if columns else 0))
        rows = [
            row for row in takewhile(lambda row: "列席" not in row[0], lines) if not _NO_ELECTOR.search("|".join(row))
        ]
        roles = [at for at, text in enumerate(grid.row_texts(head)) if "职" not in text]  # a delegate may be a clerk
        rows = [row for row in rows if any(row) and all(row[at] != "工作人员" for at in roles)]
        rows = [row for row in rows if row != grid.row_texts(head)]  # each delegation may have the headings again
        for at in columns:
            signed = [row for row in rows if _has_signed(row, at)]
            people = {tuple(text for text in row if not text.isascii()) for row in signed}
            came = len(people if "时间" in grid.text(head, at) else signed)  # a machine notes who comes in twice
            of_the_vote = len(named) == 1 or (not named and "选举" in grid.text(head, at))
            others = [row for row in rows if not _has_signed(row, at)] if of_the_vote and came == len(signed) else []
            yield from [(came, _absent(others, at, grid.row_texts(head)))] if came else ()


def _has_signed(row: Sequence[str], at: int) -> bool:
    return bool(row[at] and (_CAME.fullmatch(fold(row[at])) or _is_a_signature(row, at)))


def _absent(others: Sequence[Sequence[str]], at: int, headings: Sequence[str]) -> int:
    """Return how many people have not signed, if all are called absent or none is. Beside one who is called so, an
    empty cell is of somebody who forgot to sign."""
    name = next(column for column, text in enumerate(headings) if fold(text).endswith("姓名"))
    people = [row for row in others if is_like_a_name(name_key(row[name])) or _ABSENT.fullmatch(fold(row[at]))]
    called = [fold(row[at]) in _IN_SHORT or any(map(_ABSENT.fullmatch, map(fold, row[at:]))) for row in people]
    return len(people) if all(called) or not (any(called) or any(row[at].strip() for row in people)) else 0


def _is_a_signature(row: Sequence[str], at: int) -> bool:
    """Whether a cell repeats the row's name; 事假 may repeat an earlier sitting's."""
    return row[at] in row[:at] and not _ABSENT.fullmatch(fold(row[at]))


def _heading_row(grid: Grid) -> Sequence[int]:
    return grid.rows_with(lambda text: fold(text).endswith("姓名"), HEADER_WITHIN, digits=False)[:1]


def _sittings(grid: Grid, head: int) -> list[int]:
    headings = map(fold, grid.row_texts(head) if re.search(SIGNS_IN, title_of(grid)) else ())
    return [at for at, text in enumerate(headings) if _OF_A_SITTING.fullmatch(text) and "预备会" not in text]


def not_on_leave(grid: Grid) -> Iterator[int]:
    """Yield how many people a list has besides those whom a remark calls absent, where there are any."""
    for head in _heading_row(grid):
        if "备注" in (headings := grid.row_texts(head)):
            names = next(at for at, text in enumerate(headings) if fold(text).endswith("姓名"))
            cells = zip(*(grid.column_texts(at, head + 1) for at in (names, headings.index("备注"))), strict=True)
            absent = [len(remark) > 1 and bool(_ABSENT.fullmatch(remark.strip())) for name, remark in cells if name]
            yield from [absent.count(False)] if any(absent) else ()


def who_came(grid: Grid) -> dict[str, bool]:
    """Return by key whether each person of a list may have voted: all but guests and those only called absent."""
    found: dict[str, bool] = {}
    for head in _heading_row(grid):
        columns = [at for at, text in enumerate(grid.row_texts(head)) if fold(text).endswith("姓名")]
        for row in map(grid.row_texts, range(head + 1, grid.rows)):
            for at, end in pairwise((*columns, len(row))):
                said = [fold(text) for text in row[at + 1 : end] if len(text) > 1 or text in "√✓✔"]
                absent = any(map(_ABSENT.fullmatch, said)) and not any(map(_CAME.fullmatch, said))
                came = not (absent or any(map(_NO_ELECTOR.match, said)))
                found[name_key(row[at])] = found.get(name_key(row[at]), False) or came  # a namesake may have
    return found
