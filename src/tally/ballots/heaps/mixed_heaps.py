"""A heap whose remark says that its ballots are not all alike (其中1张另选某某): the row holds for each of them."""

from __future__ import annotations

from collections.abc import Iterator

from tally.ballots.headings import Headings
from tally.ballots.suspicion import each
from tally.domain.message import say
from tally.domain.numerals import number_in_words
from tally.domain.problem import Problem, error, warning
from tally.domain.regex import regex
from tally.domain.text_width import quoted
from tally.sheets.grid import Grid, Rows

_COUNTED = regex(r"[(（](\d{1,3})[张票]?[)）]|^[○〇√]{2,}$")
_SO_MANY = regex(r"(?<![第每\d])([\d一两二三四五六七八九十]{1,3})\s*[张票]")
_ELSEWHERE = regex("已|另|单列|见|其[余他它]")
_NAMED = 8  # rows
_A_ROW_EACH = say("把不一样的票另起一行，两行各写自己的张数")
_SOME = regex(
    r"^(?!.*(?:已|另起|单列|见))\W*(?:其中|内?含|内)?[只仅]?有?\s*([\d一两二三四五六七八九十]{1,3})\s*[张票](?![没未不])\w{0,2}(?:另选|(?<=[只仅]有.张)写了(?![“‘]))"
)


def some_of_a_heap(grid: Grid, remarks: int | None, rows: Rows, times: Rows) -> list[Problem]:
    """Refuse rows of several ballots, only some of which have a name written in (T385)."""
    if remarks is None:
        return []
    remedy = say("把不一样的票另起一行，两行各写自己的张数，再删去这句备注")

    def problem(row: int) -> Problem:
        found = say("备注写着“{text}”，这一行的每一张却都照同样的计", text=quoted(grid.text(row, remarks)))
        return error("T385", grid.place(row, remarks), found, remedy)

    noted = grid.told(_SOME.search)[grid.codes[remarks, rows]]
    heaps = zip(rows[noted].tolist(), times[noted].tolist(), strict=True)
    return each([row for row, ballots in heaps if _how_many(grid.text(row, remarks)) < ballots], problem)


def _how_many(remark: str) -> int:
    return min(map(_number, _SOME.findall(remark)))


def _number(text: str) -> int:
    return int(text) if text.isdecimal() else number_in_words(text)


def void_for_some(grid: Grid, headings: Headings, rows: Rows, times: Rows) -> Iterator[Problem]:
    """Warn of a heap that is void as a whole, while its remark speaks of fewer ballots (T885)."""
    void, remarks = headings.of_ballot.get("void"), headings.remark
    if void is None or remarks is None:
        return
    noted = grid.told(lambda text: _SO_MANY.search(text) and not _ELSEWHERE.search(text))
    chosen = noted[grid.codes[remarks, rows]] & ~grid.blank()[grid.codes[void, rows]] & (times > 1)
    for row, ballots in zip(rows[chosen].tolist()[:_NAMED], times[chosen].tolist(), strict=False):
        if 0 < sum(map(_number, _SO_MANY.findall(text := grid.text(row, remarks)))) < ballots:
            found = say("备注写着“{text}”，这一行的{count}张却都按无效票计", text=quoted(text), count=ballots)
            yield warning("T885", grid.place(row, remarks), found, _A_ROW_EACH)


def written_on_some(grid: Grid, headings: Headings, rows: Rows, times: Rows) -> Iterator[Problem]:
    """Warn of a heap with a smaller number beside its name written in: 钱夏至（3）, or ○○○ for its sign (T885)."""
    for column in (*headings.names.values(), *headings.signs.values()):
        noted = grid.told(_COUNTED.search)[grid.codes[column, rows]]
        for row, ballots in zip(rows[noted].tolist()[:_NAMED], times[noted].tolist(), strict=False):
            if (said := _COUNTED.search(text := grid.text(row, column))) and int(said[1] or len(said[0])) < ballots:
                found = say("这里写着“{text}”，这一行的每一张却都算上了另选他人", text=quoted(text))
                yield warning("T885", grid.place(row, column), found, _A_ROW_EACH)
