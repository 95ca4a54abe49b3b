"""How many ballots people said that a pile has (写明的张数), in its title, name or foot, held against it."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from pathlib import PurePath

import numpy as np

from tally.ballots.by_hand.results import REMEDY, surely_void
from tally.ballots.notes.own_words import stating
from tally.ballots.remarks import Pile
from tally.ballots.unfollowed.pointed_notes import texts_around
from tally.domain.ballot import Batch
from tally.domain.election import Contest, Election
from tally.domain.legend import fold
from tally.domain.message import say
from tally.domain.numerals import as_stated
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.domain.remedies import LOOK_FOR_THE_MISSING, RECOUNT
from tally.sheets.grid import Grid

_ALONE = r"(?<!\d)(?<!\d[-－—–~～至到])"  # before a number that does not end a range
_NO_SURNAME = r"(?![^\W\d_选票已的有无党纪录全整完]{1,2}(?:\W|_|$))"  # behind 张 in a name: 0110张丽 has typed it
_UP_TO = regex(
    r"(?:票号?|编号)[:：\s]*0*1号?[-－—–~～至到]+(\d{1,6})(?![-\d])|"
    rf"(?:(?<=\D1[-—~至])|(?<=^1[-—~至])|(?<!第){_ALONE})(\d{{2,6}})张{_NO_SURNAME}"
)
_BARE_TOTAL = regex(r"([共合总小]计:?(\d{1,9})[票人份]?)")
_IN_ALL = r"(?:^|\W|本表|以上|全部|张(?=收))((?:共|[共合总]计|共?收回)(?:选票)?:?(\d{1,9})张)"
_OWN = regex(r"(?:本[组箱表]|以上)共?(?:选票)?(\d{1,9})张(?:选票)?(\W?(?:全部|均)为?有效)?")
_A_HEAP = regex(r"[×xX*＊](\d{1,4})\W?$|(\d{1,4})张")  # in the name of a sheet with one row
_NO_SIZE = regex("累|室|楼|厅|电话|工号")  # a running total; 会议室201 张敏
_OF_A_BLOCK = regex("小计|本页")
# Compiled when first needed: most sheets say no number.
_SIZE = rf"([^\W\d张]{{0,8}}(?:张数)?[:(]{{0,2}}){_ALONE}(\d{{1,9}})张(?!票?(为?[有无]效|作?废|空白|相同|一[页摞捆]))"
_NOT_ALL = "[有无]效|废|空白|得票|赞成|反对|弃权|同样|相同|其中|抽|剩|备用|印|每|[第前后另]|[实已]发|发[出放]"
_RANGE = r"(?<![-\d.年月])(\d{1,4})号?[-—–~至到]第?(\d{1,4})(?![-\d.:月日点时页行])([号张]?)"
_LONGEST = 200  # characters
_STRETCH = r"(?<![-\d])(\d{1,5})号?[-－—–~～至到](\d{1,5})(?![-\d日])号?"
_A_SIZE = r"[(（]共?([2-9]\d|[1-9]\d\d)[份票]?[)）]"  # smaller ones number copies, longer ones are days
_NEAR = 5  # a number is that of the ballots where no more than one in so many lacks


def more_in_all(grid: Grid, contests: Sequence[Contest], election: Election) -> Iterator[Problem]:
    """Warn where a sheet of these contests speaks of more ballots than the whole count is to have (T878)."""
    most = max(election.ballots_due(contest) for contest in contests)
    together = sum(election.ballots_due(contest) for contest in election.contests)
    ranges = (grid.texts[code] for code in grid.texts.words if "号" in grid.texts[code])
    for named in (_UP_TO.search(grid.file.rpartition("/")[2]), *map(_UP_TO.search, ranges)):
        last = int(named[1] or (named[2] if named.string in grid.file else 0)) if named else 0
        if named and 0 < most < last != together:
            found = say("写着“{text}”，要计的却只有{count}张", text=named[0], count=most)
            yield warning("T878", grid.place(), found, LOOK_FOR_THE_MISSING)
            return
    for note in stating(grid, "张收计"):
        bare = _BARE_TOTAL.fullmatch(fold(note))  # a far greater one is that of the votes
        said = re.search(_IN_ALL, fold(note)) or (bare if bare and 2 * int(bare[2]) < 3 * most else None)
        if said and 0 < most < int(said[2]) != together:
            found = say("表里写着“{text}”，要计的却只有{count}张", text=said[1], count=most)
            yield warning("T878", grid.place(), found, LOOK_FOR_THE_MISSING)
            return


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


def short_of_its_name(grid: Grid, piles: Sequence[Batch]) -> Iterator[Problem]:
    """Warn where a file or sheet is called after a stretch of 票号 that its ballots begin and do not end, or
    after a number in brackets that they nearly reach (T857)."""
    names = (grid.sheet, PurePath(grid.file).stem)
    sizes = (re.search(_A_SIZE, name) for name in names) if len(piles) == 1 else ()
    for size in [one for one in sizes if one and 0 < _NEAR * (int(one[1]) - piles[0].ballots) <= int(one[1])][:1]:
        found = say("名称里写着“{text}”，录入的是{count}张", text=size[0], count=piles[0].ballots)
        yield warning("T857", grid.place(), found, LOOK_FOR_THE_MISSING)
        return
    named = (re.search(_STRETCH, name) for name in names)
    for said in [*filter(None, named)][:1]:
        first, last = int(said[1]), int(said[2])
        for pile in piles:
            numbers = [int(text) for text in pile.numbers or () if text.isdecimal() and len(text) < 10]
            if numbers and min(numbers) == first and max(numbers) < last and pile.ballots <= last - first:
                found = say("名称是“{text}”，票号却只录到{number}", text=said[0], number=max(numbers))
                yield warning("T857", grid.place(), found, LOOK_FOR_THE_MISSING)
                return


def _nearly_its_own(grid: Grid, piles: Sequence[Pile], election: Election) -> Iterator[Problem]:
    """Warn of a number of ballots that is a few off the number typed, unless others account for it; and of one that
    is far greater, where the sheet has no other and it is neither the hall's nor that of all its ballots (T857)."""
    said = _said_of_the_pile(grid, piles) if piles else []
    numbers, typed = [number for _, number in said], [pile.batch.ballots for pile in piles]
    if said and {sum(numbers), *numbers}.isdisjoint({sum(typed), *typed}):
        alone = not election.title and sum(typed) >= election.ballots_due(piles[0].contest)
        most = 0 if alone else election.ballots_due(piles[0].contest)  # a trial knows the hall only by these rows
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
    if len(in_all := [one for note in notes if "张" in note and (one := re.search(_IN_ALL, fold(note)))]) == 1:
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
    for size in re.finditer(_SIZE + _NO_SURNAME * a_name, bare):
        if not re.search(_NOT_ALL, re.sub("第.{1,3}?[组箱团]", "", size[1])):
            closed = "(" in size[1] and bare.startswith(")", size.end())
            yield size[0] + ")" * closed, int(size[2])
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
