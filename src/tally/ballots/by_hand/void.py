"""How many ballots people noted in all, as valid and as void (手工数的张数), where those typed cannot come to that."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from pathlib import PurePath

import numpy as np

from tally.ballots.by_hand.results import REMEDY, is_read, surely_void
from tally.ballots.remarks import Flags, Pile, names_contest
from tally.domain.election import Election
from tally.domain.legend import Mark
from tally.domain.message import say
from tally.domain.numerals import as_stated
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.sheets.grid import Grid

_VALID, _VOID = r"有效票?[:：\s]*(\d{1,4})张", r"(?<!部分)(?:无效票?|废票)[:：\s]*(\d{1,4})张"
_LABEL = regex("([有无]效选?票?|废票)(张数|数)?[:：]?")
_NONE = regex(r"(?<![余他])(全部|均)为?有效|(无|没有)(无效|废)票|(无效|废)票[:：\s]*无(?!效)")
_OF_A_PART = regex("[组箱团页摞号]|部分|其中")
_OF_ALL = regex("[全会]场|大会|各组|[几两三四五]个组|汇总")
_MOST = 20  # labels in a sheet


def more_void(grid: Grid, piles: Sequence[Pile], election: Election) -> Iterator[Problem]:
    """Warn where a sheet speaks of more void ballots than can be among the `piles` of its file, or of fewer than must
    (T857). Of one team's it is plainly speaking where its valid and void ballots add up to theirs."""
    words = (*_own_names(grid, piles, election), *(grid.texts[code] for code in grid.texts.words))
    notes = [text for text in words if "张" in text or (len(text) > 2 and _NONE.search(text))] + [*_labelled(grid)]
    told = [re.search(words, " ".join(notes)) for words in (_VALID, _VOID)] if notes else [None]
    ballots = sum(int(one[1]) for one in told if one) if all(told) else 0
    own = piles and all(_is_whole(pile, election) or pile.batch.ballots == ballots for pile in piles)
    earlier = re.search("预选|推荐|上[届次]|第.[轮次]投票", grid.sheet)
    own = own and not earlier
    for note in notes if own else () if earlier else _of_the_team(grid, notes, piles):
        text, void = _void_noted(note, piles)
        if text and void > (most := sum(map(perhaps_void, piles))):
            found = say("表里写着“{text}”，录入的票里至多{count}张无效", text=text, count=most)
            yield warning("T857", grid.place(), found, REMEDY)
            return
    of_void = [(note, noted) for note in notes if (noted := _void_noted(note, piles))[0]] if own else []
    of_all = (
        noted for note, noted in of_void if all(told) or (not _OF_A_PART.search(note) and _stands_once(grid, note))
    )
    said = [*of_all] if own else _of_its_own(notes, piles)
    if len({void for _, void in said}) == 1 == len(piles) and said[0][1] < (least := int(surely_void(piles[0]).sum())):
        found = say("表里写着“{text}”，录入的票里有{count}张无效", text=said[-1][0], count=least)
        yield warning("T857", grid.place(), found, REMEDY)


def _own_names(grid: Grid, piles: Sequence[Pile], election: Election) -> Iterator[str]:
    """Yield the name of a pile's sheet, and that of its file where no other contest can be meant."""
    if len(piles) == 1 and is_read(grid, [piles[0].batch]):
        stem = PurePath(grid.file).stem
        its_own = len(election.contests) == 1 or [one.id for one in election.contests if names_contest(stem, one)] == [
            piles[0].contest.id
        ]
        yield from (as_stated(name) for name in (grid.sheet, stem * its_own) if "张" in name)


def _labelled(grid: Grid) -> Iterator[str]:
    """Yield as words the numbers that stand alone beside 有效票 or 无效票."""
    labels = grid.told(lambda text: _LABEL.fullmatch(text.strip()))
    for column, row in np.argwhere(labels[grid.codes])[:_MOST].tolist() if labels.any() else ():
        number, more = (grid.text(row, column + step).strip() for step in (1, 2))
        if number.isdecimal() and not more.isdecimal():
            yield f"{grid.text(row, column).strip()[:2].removesuffix('票')}票{number}张"


def _of_the_team(grid: Grid, notes: Sequence[str], piles: Sequence[Pile]) -> list[str]:
    """Return the notes on void ballots in a team's own sheet, unless one there speaks of far more ballots than its."""
    if len(piles) != 1 or not is_read(grid, [piles[0].batch]):
        return []
    numbers = (int(number) for note in notes for number in re.findall(r"(?<![\d第])(\d{1,9})张", note))
    of_more = any(4 * number > 5 * piles[0].batch.ballots for number in numbers)
    return [] if of_more else [note for note in notes if re.search(_VOID, note) and not _OF_ALL.search(note)]


def _of_its_own(notes: Sequence[str], piles: Sequence[Pile]) -> list[tuple[str, int]]:
    """Return the void ballots noted of one team: as none at all, or beside the number of all its ballots."""
    said = [(note, *_void_noted(note, piles)) for note in notes] if len(piles) == 1 else []
    size = rf"(?<!\d){sum(pile.batch.ballots for pile in piles)}张"
    if sum(bool(text) for _, text, _ in said) != 1:
        return []
    return [
        (text, void)
        for note, text, void in said
        if text and (re.search(size, note) or not (void or _OF_A_PART.search(note)))
    ]


def _stands_once(grid: Grid, note: str) -> bool:
    """Whether a note is no foot of every page, nor a remark on many ballots."""
    return sum(int(np.count_nonzero(grid.codes == code)) for code in grid.texts.words if grid.texts[code] == note) <= 1


def _void_noted(note: str, piles: Sequence[Pile]) -> tuple[str, int]:
    """Return the words of a note that tell how many ballots are void, and how many. Far fewer valid ones than there
    are ballots are those of a page or of a team."""
    if void := re.search(_VOID, note):
        return void[0], int(void[1])
    if none := _NONE.search(note):
        return none[0], 0
    valid, ballots = re.search(_VALID, note), sum(pile.batch.ballots for pile in piles)
    return (valid[0], ballots - int(valid[1])) if valid and 4 * int(valid[1]) > 3 * ballots else ("", 0)


def _is_whole(pile: Pile, election: Election) -> bool:
    return pile.batch.ballots >= election.ballots_due(pile.contest)


def perhaps_void(pile: Pile) -> int:
    """Return how many ballots people may have taken for void: also blank ones, and those in doubt."""
    return int(np.count_nonzero(void_or_in_doubt(pile) | (pile.batch.marks != Mark.APPROVE).all(axis=0)))


def void_or_in_doubt(pile: Pile) -> Flags:
    """Mark the ballots that are void, or that a ruling may make so."""
    return np.asarray(pile.void | (pile.batch.marks >= Mark.ILLEGIBLE).any(axis=0))
