"""Notes that sound harmless (已更正、已核对、有效) and say what a ballot is, held against that ballot."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Sequence

import numpy as np

from tally.ballots.ballot_numbers import number_key
from tally.ballots.remarks import Pile, names_contest, says_void
from tally.domain.legend import WORDS, Legend, fold
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.sheets.grid import Grid

_MENDED = regex("已经?(改|更正|纠正|核)|有效|不(作废|按[无废])")
_NUMBERS = regex(r"(\d{1,9})号(?![箱楼文令桌会机])|(?:票号|第)(\d{1,9})(?![\d页次组行列])")
_SHOULD_BE = r"一?[格栏列]?(?:应?该?[为是]|改[为成]|更正为)([○×√]|不?赞成|弃权)"
_IN_SHORT = r"(?:已?(?:改|更正)[为成]?|[○×√]?→)?([○×√]|不?赞成|弃权)(?![改→已误错])"  # behind a surname
_TAKEN_BACK = regex("[误错原]|有效|不(作废|按|是)")  # 误录为无效票，已更正
_NOT_VALID = regex(r"除.{2,30}外.{0,4}有效|(不是|并非)有效")
_VALID = regex(r"号[^,，。;；]{0,12}(有效|不(作废|按[无废]))|(复核|[裁认]定|改判)[为是]?有效")
_OF_THE_REST = regex("其[余他它]|部分|无效票?[。.]?$")
_UNLIKE = regex("(不相?符|不一致|未改)[。.]?$")
_MOST_NOTES, _LONGEST = 64, 200


def not_mended(grid: Grid, piles: Sequence[Pile], legend: Legend, *, own: bool) -> Iterator[Problem]:
    """Warn where such a note names a ballot, or in the ballots' `own` sheet stands beside one, and that is not as the
    note says it should be (T885): people correct another copy, or the row below."""
    mended = grid.told(lambda text: len(text) <= _LONGEST and _MENDED.search(text))
    for column, row in np.argwhere(mended[grid.codes]).tolist()[:_MOST_NOTES] if mended.any() else ():
        text, cell = grid.text(row, column), grid.cell_of(row, column)
        numbers = {number_key("".join(found)) for found in _NUMBERS.findall(fold(text))}
        meant = [pile for pile in piles if names_contest(text, pile.contest)] or piles
        ballots = [
            (pile, ballot)
            for pile in meant
            for ballot in (_numbered(pile, numbers) if numbers else pile.beside([cell]).get(cell, ()) if own else ())
        ]
        marked = len(numbers) < 2 and any(_differs(text, *one, legend) for one in ballots)
        if ballots and (marked or _UNLIKE.search(text) or _other_validity(text, ballots, named=bool(numbers))):
            found = say("这里写着“{note}”，那张票录的却不是这样", note=text.strip()[:50])
            remedy = say("对照这几张选票：录错的改正，监票人定的写进裁定；已经写进裁定的，不用改")
            yield warning("T885", grid.place(row, column), found, remedy)


def _other_validity(text: str, ballots: Sequence[tuple[Pile, int]], *, named: bool) -> bool:
    """Whether a note calls ballots void of which none is, or has `named` some as valid that are void."""
    void = any(pile.void[at] for pile, at in ballots)
    if _NOT_VALID.search(text) or (says_void(text) and not _TAKEN_BACK.search(text)):
        return not void
    return named and void and _VALID.search(text) is not None and not _OF_THE_REST.search(text)


def _numbered(pile: Pile, numbers: Collection[object]) -> list[int]:
    return [at for at, number in enumerate(pile.batch.numbers or ()) if number_key(number) in numbers]


def _differs(text: str, pile: Pile, ballot: int, legend: Legend) -> bool:
    """Whether a note gives a candidate another mark than the ballot has."""
    bare = "".join(map(fold, text))
    surnames = [who.key[:1] for who in pile.contest.candidates]
    for at, who in enumerate(pile.contest.candidates):
        said = re.search(re.escape(who.key) + _SHOULD_BE, bare)
        if not said and surnames.count(surnames[at]) == 1:
            said = re.search(rf"(?<!\w){re.escape(surnames[at])}(?:{re.escape(who.key[1:])})?{_IN_SHORT}", bare)
        if said:
            mark = WORDS.get(said[1], legend.meanings.get(said[1]))
            if mark is not None and pile.batch.marks[at, ballot] != mark:
                return True
    return False
