"""How many ballots people noted in all, as valid and as void (手工数的张数), where those typed cannot come to that."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from pathlib import PurePath

import numpy as np

from tally.ballots.by_hand.results import REMEDY, is_read, surely_void
from tally.ballots.notes.own_words import ALONE, IN_ALL, NO_SURNAME, most_ballots
from tally.ballots.remarks import Flags, Pile, names_contest
from tally.ballots.unfollowed.pointed_notes import texts_around
from tally.domain.election import Election
from tally.domain.legend import Mark, fold
from tally.domain.message import say
from tally.domain.numerals import as_stated
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.sheets.grid import Grid

_VALID, _VOID = r"有效票?[:：\s]*(\d{1,4})张", r"(?<!部分)(?:无效票?|废票)[:：\s]*(\d{1,4})张"
_LABEL = regex("([有无]效选?票?|废票)(张数|数)?[:：]?")
_OWN = regex(r"(?:本[组箱表]|以上)共?(?:选票)?(\d{1,9})张(?:选票)?(\W?(?:全部|均)为?有效)?")
_NONE = regex(r"(?<![余他])(全部|均)为?有效|(无|没有)(无效|废)票|(无效|废)票[:：\s]*无(?!效)")
_OF_A_PART = regex("[组箱团页摞号]|部分|其中")
_OF_ALL = regex("[全会]场|大会|各组|[几两三四五]个组|汇总")
_A_HEAP = regex(r"[×xX*＊](\d{1,4})\W?$|(\d{1,4})张")  # in the name of a sheet with one row
_NO_SIZE = regex("累|室|楼|厅|电话|工号")  # a running total; 会议室201 张敏
_OF_A_BLOCK = regex("小计|本页")
_MOST = 20  # labels in a sheet
MORE_THAN_ISSUED = say("对照签了字的报告单：收回的票多于发出的、多于投票的人的，选举无效，把 issued、present 照实写上")
RECOUNT = say("对照选票，查找漏录或多录的票；是这句话写错的，改正它")
# Compiled when first needed: most sheets say no number.
_SIZE = rf"([^\W\d张]{{0,8}}(?:张数)?[:(]{{0,2}}){ALONE}(\d{{1,9}})张(?!票?(为?[有无]效|作?废|空白|相同|一[页摞捆]))"
_NOT_ALL = "[有无]效|废|空白|得票|赞成|反对|弃权|同样|相同|其中|抽|剩|备用|印|每|[第前后另]|[实已]发|发[出放]"
_RANGE = r"(?<![-\d.年月])(\d{1,4})号?[-—–~至到]第?(\d{1,4})(?![-\d.:月日点时页行])([号张]?)"
_LONGEST = 200  # characters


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


def other_number(grid: Grid, piles: Sequence[Pile], election: Election) -> Iterator[Problem]:
    """Warn where a sheet says how many its own ballots are, or that all are valid, and those typed are not (T857).
    Where several teams share it, their numbers add up."""
    said = {
        code: one for code in grid.texts.words if "张" in (text := grid.texts[code]) and (one := _OWN.match(fold(text)))
    }
    notes = [one for code, one in said.items() for _ in range(np.count_nonzero(grid.codes == code))] if piles else []
    if not notes:
        yield from _nearly_its_own(grid, piles, election)
        return
    numbers, typed = [int(one[1]) for one in notes], [pile.batch.ballots for pile in piles]
    if sum(numbers) not in (*typed, sum(typed)) and not {*numbers} <= {*typed}:
        found = say(
            "表里写着“{text}”，这张表录入的是{count}张", text="、".join(one[0] for one in notes[:3]), count=typed[0]
        )
        yield warning("T857", grid.place(), found, RECOUNT)
    elif all(one[2] for one in notes) and (void := sum(int(surely_void(pile).sum()) for pile in piles)):
        found = say("表里写着“{text}”，录入的票里有{count}张无效", text=notes[0][0], count=void)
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
    return pile.batch.ballots >= most_ballots(pile.contest, election)


def perhaps_void(pile: Pile) -> int:
    """Return how many ballots people may have taken for void: also blank ones, and those in doubt."""
    return int(np.count_nonzero(void_or_in_doubt(pile) | (pile.batch.marks != Mark.APPROVE).all(axis=0)))


def void_or_in_doubt(pile: Pile) -> Flags:
    """Mark the ballots that are void, or that a ruling may make so."""
    return np.asarray(pile.void | (pile.batch.marks >= Mark.ILLEGIBLE).any(axis=0))


def _nearly_its_own(grid: Grid, piles: Sequence[Pile], election: Election) -> Iterator[Problem]:
    """Warn of a number of ballots that is a few off the number typed, unless others account for it; and of one that
    is far greater, where the sheet has no other and it is neither the hall's nor that of all its ballots (T857)."""
    said = _said_of_the_pile(grid, piles) if piles else []
    numbers, typed = [number for _, number in said], [pile.batch.ballots for pile in piles]
    if said and {sum(numbers), *numbers}.isdisjoint({sum(typed), *typed}):
        alone = not election.title and sum(typed) >= most_ballots(piles[0].contest, election)
        most = 0 if alone else most_ballots(piles[0].contest, election)  # a trial knows the hall only by these rows
        if said[1:] and all(_OF_A_BLOCK.match(text) for text, _ in said):
            said = [("、".join(text for text, _ in said[:4]), sum(numbers))]
        (words, noted), *others = said
        of_more = bool(others or noted == typed[0] * len(election.contests) or _NO_SIZE.search(words))
        of_more = of_more or ("领回" in words and "不赞成" in grid.texts)  # a tally sheet's, of which more is said
        short = not of_more and falls_short(noted, sum(typed), most)
        for text in [text for text, number in said if short or is_a_slip(number, typed[0], most)][:1]:
            found = say("表里写着“{text}”，这张表录入的是{count}张", text=text, count=typed[0])
            yield warning("T857", grid.place(), found, RECOUNT)


def _said_of_the_pile(grid: Grid, piles: Sequence[Pile]) -> list[tuple[str, int]]:
    """Return a 共…张 wherever it stands; else the numbers round the ballots, else those in the sheet's names."""
    notes = [text for text in map(grid.texts.__getitem__, grid.texts.words) if "张" in text or "号" in text]
    if len(in_all := [one for note in notes if "张" in note and (one := re.search(IN_ALL, fold(note)))]) == 1:
        return [(in_all[0][1], int(in_all[0][2]))]
    rows = texts_around(grid, piles) if any(any(_sizes(note)) for note in notes) else ()
    names = tuple(who.name for pile in piles for who in pile.contest.candidates)
    around = [size for row in rows for size in _sizes(":".join(row.values())) if not size[0].startswith(names)]
    called = (PurePath(grid.file).stem, grid.sheet)
    heaps = filter(None, map(_A_HEAP.search, called)) if piles[0].batch.ballots == 1 else ()
    sizes = [size for name in called for size in _sizes(name, a_name=True)]
    return around or sizes or [(heap.string, int(heap[1] or heap[2])) for heap in heaps]


def _sizes(text: str, *, a_name: bool = False) -> Iterator[tuple[str, int]]:
    """Yield the words that may tell how many ballots a pile has, and how many. In `a_name` a bare range does too,
    unless it may be a day.

    >>> [[*_sizes(text)] for text in ("领回选票40张，有效39张", "三组81-120", "第3张", "选票12-26")]
    [[('领回选票40张', 40)], [('81-120', 40)], [], []]
    >>> [[*_sizes(text, a_name=True)] for text in ("党委51-100", "11-26")]
    [[('51-100', 50)], []]
    """
    bare = fold(as_stated(text[:_LONGEST]))
    if not (a_name or {*bare} & {*"张号组箱"}) or not any(map(str.isdecimal, bare)):
        return
    for size in re.finditer(_SIZE + NO_SURNAME * a_name, bare):
        if not re.search(_NOT_ALL, re.sub("第.{1,3}?[组箱团]", "", size[1])):
            yield size[0], int(size[2])
    for numbers in re.finditer(_RANGE, bare):
        first, last = int(numbers[1]), int(numbers[2])
        of_ballots = numbers[3] or re.search("[组箱]|票号", bare) or (a_name and (first > 12 or last > 31))
        if of_ballots and (first % 5 == 1 or (numbers[3] == "张" and first < last)):  # a day hardly begins so
            yield numbers[0], last - first + 1


def is_a_slip(noted: int, typed: int, most: int) -> bool:
    """Whether a number is meant for the ballots typed and is not theirs; `most` and above are the whole count's."""
    return 0 < 4 * abs(noted - typed) <= typed and not 0 < most <= noted


def falls_short(noted: int, typed: int, most: int) -> bool:
    """Whether the ballots typed are fewer, by however many, than a number that is not the whole count's."""
    return 0 < typed < noted and not 0 < most <= noted
