"""Teams that are called in a series (一组, 二组, 四组; 甲, 乙, 丁; 票号 from 101, 201, 401), and which of them lack."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable, Sequence
from itertools import pairwise

from tally.counting.numberings import of_every_ballot
from tally.counting.seen_numbers import Numbers
from tally.domain.regex import regex

_DIGITS = "零一二三四五六七八九"
NUMERAL = regex(r"[二三四五六七八九]?十[一二三四五六七八九]?|[一二三四五六七八九]|(?<!\d)\d\d?(?!\d)")
_OF_TEAMS = regex(r"小?组|代表团|团|队|号?票?箱|号?计票点")
ONE_TEAM = rf"(?<![\d{_DIGITS}十][-~至到、])({NUMERAL.pattern})({_OF_TEAMS.pattern})"  # not 1-3团
_A_TEAM = f"[1-9{_DIGITS[1:]}]"
_SEVERAL = regex(  # 1-3组, 二、四组, 一二组
    rf"(?<![-~至到、\d十{_DIGITS}])({_A_TEAM}((?P<to>[-~至到]){_A_TEAM}|([、和与及+，,]{_A_TEAM}){{1,8}})"
    rf"|^(一二|二三|三四|四五|五六))(?={_OF_TEAMS.pattern})"
)
_ALPHABETS = ("甲乙丙丁戊己庚辛", "ABCDEFGH", "123456789", _DIGITS[1:])
_LETTER = regex(rf"([甲乙丙丁戊己庚辛]|(?<![A-Za-z])[A-H])(?={_OF_TEAMS.pattern})|(?:^|(?<=[箱组点]))[甲乙丙丁A-H]$")
_PREFIX = regex(rf"第?([a-h](?![a-z])|[1-9](?!\d)|[{_ALPHABETS[0]}{_DIGITS[1:]}])(?:{_OF_TEAMS.pattern})?[-_.]?\d+号?")
_A_NAME = regex(r"[ ._、-]?(?![月日号张点时])[^\W\d]{2}")
_ONE_OF = regex(r"(?i)(?<![0-9])([1-9])(?:[ _-]?of[ _-]?|[／∕]|[份个批摞组]?\W?共(?=.[份个批摞组]))([2-9])(?![0-9])")
_A_HALF = regex(r"(?<=[(（ _—-])[上中下](?=[)）]?$)|[上下前后](?=半(部分|[段摞箱])?[)）]?$)|(?<=选票)[上中下]$")
# 伍 and 陆 are surnames.
PLAIN_NUMERALS = str.maketrans("①②③④⑤⑥⑦⑧⑨ⅠⅡⅢⅣⅤⅥⅦⅧⅨ壹贰叁肆", "123456789123456789一二三四")
_FEWEST = 2  # teams that show a series where nothing but the 票号 does

_Series = dict[tuple[str, str, bool], set[int]]  # numbers by what stands before and behind, and whether in digits


def lacking_by_letter(names: Iterable[str]) -> list[str]:
    """Return the names that lack among those of teams called by letters.

    >>> lacking_by_letter(["甲组", "丁组", "乙组"]), lacking_by_letter(["A箱票", "C箱票"]), lacking_by_letter(["丙组"])
    (['丙组'], ['B箱票'], [])
    """
    series: dict[tuple[str, str], set[str]] = defaultdict(set)
    for found in filter(None, map(_LETTER.search, names)):
        series[found.string[: found.start()], found.string[found.end() :]].add(found[0])
    return [f"{before}{one}{behind}" for (before, behind), held in sorted(series.items()) for one in _between(held)]


def teams_without_numbers(parts: Sequence[Numbers]) -> list[str]:
    """Return how the 票号 of the teams would begin that lack, where each team has a letter or a hundred of its own.

    >>> import numpy as np
    >>> teams_without_numbers([Numbers.of(np.array([101, 102, 201, 401]))])
    ['301…']
    >>> teams_without_numbers([Numbers.of(np.zeros(0, dtype=np.int64), ["a-1", "b-1", "d-1"])])
    ['C…']
    """
    starts = [start for part in parts for start in part.runs[0].tolist()]
    stops = [stop for part in parts for stop in part.runs[1].tolist()]
    if len(starts) >= _FEWEST and max(stops) < 1000 and {one // 100 for one in starts} == {one // 100 for one in stops}:
        hundreds = {str(start // 100) for start in starts if start % 100 == 1}
        return [f"{one}01…" for one in _between(hundreds)] if len(hundreds) == len(starts) else []
    texts = (text for part in of_every_ballot(parts) for text in part.texts)  # a heap 7-9 is of no seventh team
    held = {found[1].upper() for found in map(_PREFIX.fullmatch, texts) if found}
    return [f"{one}-…" if one.isdecimal() else f"{one}…" for one in _between(held)] if len(held) >= _FEWEST else []


def _between(held: set[str]) -> list[str]:
    for alphabet in (alphabet for alphabet in _ALPHABETS if held and held <= {*alphabet}):
        places = [*map(alphabet.index, held)]
        return [one for one in alphabet[min(places) : max(places)] if one not in held]
    return []


def lacking_in_series(names: Iterable[str]) -> list[str]:
    """Return the names that lack in a series of teams or parts, which differ by a number alone.

    >>> lacking_in_series(["一组", "二组", "四组", "选票3", "选票1"]), lacking_in_series(["第五次大会 2组", "二组"])
    (['三组', '选票2'], ['一组', '第五次大会 1组'])
    >>> lacking_in_series(["第十二代表团", "第十代表团"])[-2:]
    ['第九代表团', '第十一代表团']
    >>> lacking_in_series(["一组刘芳", "二组张三", "黄丽四组"]), lacking_in_series(["1东村", "2西村", "4南村"])
    (['三组'], ['3…'])
    >>> lacking_in_series(["计票1-小王", "计票2-小李", "计票4-小张"])
    ['计票3…']
    >>> lacking_in_series(["选票①", "选票③"])
    ['选票2']
    """
    series: _Series = defaultdict(set)
    for name in (name.translate(PLAIN_NUMERALS) for name in one_by_one(names)):
        for found in NUMERAL.finditer(name):
            series[name[: found.start()], name[found.end() :], found[0].isdecimal()].add(value_of(found[0]))
    lacking = []
    for (before, behind, digits), held in sorted(_without_own_names(series).items()):
        if len(held) > 1 or _OF_TEAMS.match(behind):  # a single number may be that of a congress
            others = sorted(set(range(1, max(held))) - held)
            lacking += [f"{before}{number if digits else _in_words(number)}{behind}" for number in others]
    return lacking


def one_by_one(names: Iterable[str]) -> list[str]:
    """Return a name for each of the teams that share a file or a sheet, unless a team would then be in two.

    >>> one_by_one(["四、五组", "第1-3组票", "十二组"]), one_by_one(["1-2组", "1-4组"])
    (['十二组', '四组', '五组', '第1组票', '第2组票', '第3组票'], ['1-2组', '1-4组'])
    """
    given = sorted({*names})
    each = [team for name in given for team in _teams_in(name)]
    alone, shared = ({*re.findall(ONE_TEAM, " ".join(some))} for some in ({*each} & {*given}, {*each} - {*given}))
    return each if len({*each}) == len(each) and alone.isdisjoint(shared) else given


def _teams_in(name: str) -> list[str]:
    if not (shared := _SEVERAL.search(name)):
        return [name]
    numbers = [*map(value_of, NUMERAL.findall(shared[0]))]
    each = range(numbers[0], numbers[-1] + 1) if shared["to"] else numbers
    spelt = (str(number) if shared[0][0].isdecimal() else _in_words(number) for number in each)
    return [name[: shared.start()] + number + name[shared.end() :] for number in spelt] or [name]


def _without_own_names(series: _Series) -> _Series:
    """Join teams that each bear a name beside their number, that of their typist or their village, into one series."""
    alone = defaultdict(list)
    for before, behind, digits in (key for key, held in series.items() if len(held) == 1):
        if kind := _OF_TEAMS.match(behind):
            alone["", kind[0], digits].append((before, behind, digits))
        elif digits and (not before or before.isalpha()) and _A_NAME.match(behind):
            alone[before, "…", digits].append((before, behind, digits))
    joined = dict(series)
    for key, some in alone.items():
        if len(some) + (key in series and key not in some) > 1 + (key[1] == "…"):
            joined[key] = {number for one in {key, *some} for number in joined.pop(one, ())}
    return joined


def value_of(numeral: str) -> int:
    """Return what a numeral up to 99 says.

    >>> [value_of(text) for text in ("3", "九", "十", "十二", "二十", "三十一")]
    [3, 9, 10, 12, 20, 31]
    """
    if numeral.isdecimal():
        return int(numeral)
    tens, ten, ones = numeral.rpartition("十")
    return (_DIGITS.index(tens or "一") if ten else 0) * 10 + (_DIGITS.index(ones) if ones else 0)


def _in_words(number: int) -> str:
    tens, ones = divmod(number, 10)
    return ("" if tens < 2 else _DIGITS[tens]) + ("十" if tens else "") + (_DIGITS[ones] if ones else "")


def lacking_of_so_many(names: Iterable[str]) -> list[str]:
    """Return the parts that lack where each name says of how many it is one.

    >>> lacking_of_so_many(["计票1of3", "计票2of3"]), lacking_of_so_many(["第2份（共2份）"])
    (['计票3of3'], ['第1份（共2份）'])
    >>> lacking_of_so_many(["1 of 2", "2 of 2"]), lacking_of_so_many(["第1组共30张"])
    ([], [])
    """
    parts = [part for part in map(_ONE_OF.search, sorted(names)) if part and int(part[1]) <= int(part[2])]
    held = {int(part[1]) for part in parts}
    return [
        f"{part.string[: part.start(1)]}{number}{part.string[part.end(1) :]}"
        for part in parts[:1]
        for number in range(1, int(part[2]) + 1)
        if number not in held
    ]


def lacking_halves(names: Iterable[str]) -> list[str]:
    """Return the other half of each file or sheet that is called one, where nothing else may be that half.

    >>> [lacking_halves(names.split()) for names in ("选票（上）", "选票后半", "票-上 票-下", "票-上 其余", "上午")]
    [['选票（下）'], ['选票前半'], [], [], []]
    >>> [lacking_halves(names.split()) for names in ("票（上） 票（中）", "票-中 票-下", "票-中 票-东")]
    [['票（下）'], ['票-上'], []]
    """
    halves = [_A_HALF.search(name) for name in sorted(names)]
    others = {"上": "下", "下": "上", "前": "后", "后": "前"}  # a middle part may be either's neighbour
    ends = (one for one in halves if one and one[0] in others)
    wanted = (f"{one.string[: one.start()]}{others[one[0]]}{one.string[one.end() :]}" for one in ends)
    return [name for name in wanted if all(one and one.string != name for one in halves)]


def lacking_by_range(names: Iterable[str]) -> list[str]:
    """Return the stretches that lack between files or sheets called after their ballots, from the first on.

    >>> [lacking_by_range(names.split()) for names in ("1-25 76-100 第26至50号", "1-25 26-50", "3-4 7-8", "1-2 1-4")]
    [['51-75'], [], [], []]
    """
    found = (re.fullmatch(r"\D*([0-9]{1,4})[-—–~～至到]([0-9]{1,4})\D*", name) for name in names)
    ranges = sorted({(int(one[1]), int(one[2])) for one in found if one})
    if not ranges or ranges[0][0] != 1 or any(first >= last for first, last in ranges):
        return []
    steps = ((last + 1, first - 1) for (_, last), (first, _) in pairwise(ranges))
    return [f"{first}-{last}" for first, last in steps if first <= last and last % 100]  # teams begin at 101, 201
