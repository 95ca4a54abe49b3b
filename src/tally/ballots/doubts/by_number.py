"""Lists kept beside the ballots by 票号 (复核、监票记录), and what they say that the count has not followed."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Container, Iterator, Sequence
from itertools import islice

import numpy as np

from tally.ballots.ballot_numbers import number_key
from tally.ballots.doubts.set_apart import is_a_mark, is_plain
from tally.ballots.heading_words import HEADER_WITHIN
from tally.ballots.layouts.layout import kind_of
from tally.ballots.remarks import Cell, Pile, is_settled, says_blank, says_faulty, says_void, void_already
from tally.ballots.unfollowed.routine_words import is_routine
from tally.ballots.unfollowed.unread_columns import for_other_ends
from tally.domain.legend import fold
from tally.domain.regex import regex
from tally.names.normalise import name_key
from tally.sheets.grid import Grid

_COUNTS = regex("([认裁]定|改判|按)?为?有效票?(处理)?|计入|不作废")
_DENIES = regex("[未非没缺假]|无[公印]?章|列席|预选|重复")  # usual words, but not beside a ballot that counts
_IS_VALID, _IS_VOID = regex("(?<![不未])(有效|计入|盖章|合格)(?!票?数)"), regex("(无效|废|剔除|不计|重复)(?!票?数)")
_OF_VALIDITY = regex("是否(有效|无效|作废|计入)票?")
_OF_A_CHECK = regex("结[果论]|差[异错]|[复审]核$|[核校]对$|有效|计入|一致|相符|正确|对错")
_YES, _NO = ("是", "√", "1", "y", "true"), ("否", "0", "n", "false")


def _finds_fault(text: str, heading: str, names: Container[str]) -> bool:
    """Whether a word beside a 票号 is a candidate, or a no. Being short, both would pass for routine."""
    if text.strip() == "否":
        return re.search("是否(相符|一致|正确|无误)", heading) is not None
    if text.strip() in ("是", "有"):
        return re.search("(是否|有无).?[错误]", heading) is not None and "是否无" not in heading
    return says_faulty(text) or (name_key(text) in names and not re.search("另选|领|代表", heading))


def _takes_back(text: str, heading: str) -> bool:
    """Whether a cell says of a marked ballot that it is none, or blank; a tick says what its heading does."""
    answers = _YES if _IS_VOID.search(heading) else _NO if _IS_VALID.search(heading) else ()
    return fold(text).lower() in answers or says_blank(text) or bool(_DENIES.search(text) and not is_plain(text))


def _lets_count(text: str, heading: str) -> bool:
    answers = () if not _OF_VALIDITY.fullmatch(heading) else _NO if _IS_VOID.search(heading) else _YES
    return fold(text).lower() in answers or _COUNTS.fullmatch(text.strip()) is not None


def _usual(grid: Grid, rows: Sequence[int], column: int) -> str:
    """Return what three quarters of the rows have in a column, if anything."""
    times = Counter(grid.text(row, column) for row in rows)
    return next((text for text, some in times.items() if 4 * some >= 3 * len(rows)), "")


def _departs(text: str, usual: str, heading: str) -> bool:
    """Whether a check came out otherwise than nearly all did, in whatever words; validity needs its tick."""
    return usual not in ("", text) and (not is_plain(text) if text else _IS_VALID.search(heading) is not None)


def _marked(piles: Sequence[Pile]) -> set[object]:
    """Return the 票号 that are blank in no pile: what a blank means is the method's to say, but it says so of all."""
    marked: dict[object, bool] = {}
    for batch in (pile.batch for pile in piles):
        has_marks = np.asarray((batch.marks != batch.marks[:1]).any(axis=0)).tolist()
        for key, has in zip(map(number_key, batch.numbers or ()), has_marks, strict=False):
            marked[key] = has and marked.get(key, True)
    return {key for key, has in marked.items() if has}


def _numbered(grid: Grid) -> Iterator[Cell]:
    """Yield the headings of 票号, and 序号 where the list says what is valid."""
    for row in grid.rows_with(lambda text: kind_of(text) == "number", HEADER_WITHIN, digits=False):
        yield row, [*map(kind_of, grid.row_texts(row))].index("number")
    for row in grid.rows_with(_OF_VALIDITY.fullmatch, HEADER_WITHIN, digits=False):
        yield from ((row, at) for at, text in enumerate(grid.row_texts(row)) if text == "序号")


def beside_numbers(grid: Grid, piles: Sequence[Pile]) -> dict[Cell, str]:
    """Return what a sheet without ballots writes beside a list of 票号, unless the ballots are read as it says."""
    found: dict[Cell, str] = {}
    for head, numbers in islice(_numbered(grid), 1):
        headings = grid.row_texts(head)
        skipped = {numbers, *for_other_ends(headings)}
        of_ballots = "票" in headings[numbers] or any(
            map(_OF_VALIDITY.fullmatch, headings)
        )  # under 序号 stands any list
        names = {who.key for pile in piles for who in pile.contest.candidates}
        marked = _marked(piles) if of_ballots else ()
        rows = range(head + 1, min(grid.rows, head + 1 + sum(pile.batch.ballots for pile in piles)))
        usual = {at: _usual(grid, rows, at) for at, text in enumerate(headings) if _OF_A_CHECK.search(text)}
        for row in rows:
            number = grid.text(row, numbers).strip()
            if not re.search(r"\d", number):
                continue
            if void_already(number, piles):
                texts = enumerate(grid.row_texts(row) if of_ballots else ())
                found |= {grid.cell_of(row, at): text for at, text in texts if _lets_count(text, headings[at])}
                continue
            still_open = of_ballots and not any(map(is_settled, grid.row_texts(row)))
            for column, text in enumerate(grid.row_texts(row)):
                short = still_open and _finds_fault(text, headings[column], names)
                short |= still_open and number_key(number) in marked and _takes_back(text, headings[column])
                short |= still_open and _departs(text, usual.get(column, ""), headings[column])
                unusual = says_void(text) or is_a_mark(text) or not (is_plain(text) or is_routine(text))
                if column not in skipped and (short or unusual):
                    found[grid.cell_of(row, column)] = text or f"{headings[column]}：—"
    return found
