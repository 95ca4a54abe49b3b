"""A 票号 that names several ballots (1-6, 7、8、9, 第1摞26张), told from a team's prefix (2-1) by its neighbours."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Sequence
from itertools import pairwise, takewhile

from tally.ballots.ballot_numbers import WITHHELD, number_key
from tally.ballots.heaps.heap_sizes import MOST_KINDS
from tally.domain.legend import fold
from tally.domain.regex import regex

_RANGE = regex(  # 1-6, 第1至6号, 1、2、3
    r"(?P<letter>[A-Za-z])?(?P<first>\d{1,9})\s*(?P<sign>[-－—–―─~～〜→]{1,3}>?|[至到一]|\.\.+|…+)\s*"
    r"(?(letter)(?P=letter))(?P<last>\d{1,9})"
    r"|(?P<list>\d+(\s*[、;；+＋和]\s*\d+)+)"
)
_OF_ONE_SERIES = regex(
    r"(?P<series>.{0,12}?\D|)(?P<first>\d{1,9})(?P<sign>[-—–―─~〜至到]+)(?P=series)(?P<last>\d{1,9})"
)
_ROUND_A_NUMBER = regex(r"(?i)(第|no\.?|#)\s?(?=\d)|(?<=\d)[号张]票?(?!\d)")
_TEAMS = 24  # a hall has no more
_A_SIZE = regex(r"[x×*](\d{1,7})|(\d{1,7})[人份]")
_PAIR = regex(r"(\d{1,9})[/／\\_&\s]+(\d{1,9})")
_COMMAS = regex(r"(?!\d\d?,\d{3}$)\d{1,9}(\s*[,，]\s*\d{1,9})+")
_AND_SO_MANY = regex(r"(?P<first>\d{1,9})号?(\(共?|,?[等起]?共|[等起])(?P<count>\d{1,7})(?P<of>[张份票人])?\)?")
_HEAP_AND_FIGURE = regex(r"(?P<first>.{0,8}?[摞叠沓堆类种].{0,3}?)[(,:×xX*](?P<count>\d{1,7})(?P<of>[份票])?\)?")
_LABEL_AND_FIGURE = regex(r"(?P<first>[^(×*]{1,8})(?:(?P<times>\(?[×*])|\()(?P<count>\d{1,4})\)?")
_TIMES = regex(r"^(第?\d+号?\(?|.{1,8}\()[xX](?=\d)")  # not within a code such as KD7X24
_FEW_HEAPS = 8  # rows; among more, rising figures or a single one are numbers of another kind
_A_FEW = 5  # a team's number, or a second try, is no greater
A_HEAP = regex(r"(?P<first>.{0,8}?[^第\d-])[(,:]?共?(?<![第\d])(?P<count>\d{1,7})(?P<of>张)\)?")  # 第1摞26张


def several_numbers(numbers: Sequence[str], times: Iterable[int] = ()) -> dict[int, int]:
    """Return which 票号 are ranges or lists of several, with how many they name.

    A hyphen also parts a team from its ballots (2-1, 2-2): then it makes a range only beside plain numbers, where the
    ranges go on from one another in whatever order, or where half of them are as long as their rows' 张数 (`times`).

    >>> several_numbers(["1-6", "7-9", "10"]), several_numbers(["1-1", "1-2", "2-3"]), several_numbers(["3至5", "6"])
    ({0: 6, 1: 3}, {}, {0: 3})
    """
    found: dict[int, tuple[int, int, bool]] = {}
    if "".join(numbers).isdecimal():
        return {}
    heaps, numbers = _times_so_many(numbers), _without_prefixes(numbers)
    plain = any(isinstance(number_key(text), int) for text in numbers)
    for at, text in enumerate(numbers):
        match = _RANGE.fullmatch(_ROUND_A_NUMBER.sub("", text).strip())
        if (match and match["list"]) or (plain and _rises(text)):
            found[at] = (0, len(re.findall(r"\d+", text)) - 1, True)
        elif match and int(match["first"]) <= int(match["last"]):
            found[at] = (int(match["first"]), int(match["last"]), match["sign"] not in "-－")
        elif (ends := _OF_ONE_SERIES.fullmatch(fold(text))) and ends["sign"] in "~〜至到" and (span := _span(ends)):
            found[at] = (span[0], span[-1], True)  # A-1至A-6
    ranges = [found[at][:2] if at in found else (0, 0) for at in range(len(numbers))]
    one_after_another = all(0 < last == first - 1 for (_, last), (first, _) in pairwise(sorted(ranges)))
    fitting = sum(1 < size == last - first + 1 for (first, last), size in zip(ranges, times, strict=False))
    spans = plain or one_after_another or (fitting > 1 and 2 * fitting >= len(found))
    named = {at: last - first + 1 for at, (first, last, sure) in found.items() if sure or spans}
    named = {at: size for at, size in named.items() if found[at][2] or not _is_of_a_team(numbers, at, *ranges[at])}
    named |= _sizes_alone(numbers)
    named |= _from_to(numbers) if plain else {}
    return named | _with_commas(numbers, plain=plain) | heaps | _with_a_count(numbers)


def numbers_named(text: str, ballots: int) -> list[str]:
    """Return the numbers that the 票号 of a heap spells out; none unless they are as many as its `ballots`.

    >>> numbers_named("1-3、7", 4), numbers_named("A-09至A-10", 2), numbers_named("1-3", 5), numbers_named("4", 2)
    (['1', '2', '3', '7'], ['A-09', 'A-10'], [], [])
    """
    found: list[str] = []
    for part in re.split("[、,;+和]", _ROUND_A_NUMBER.sub("", fold(text))):
        if ends := _OF_ONE_SERIES.fullmatch(part):
            found += (f"{ends['series']}{number:0{len(ends['first'])}}" for number in _span(ends)[: ballots + 1])
        else:
            found.append(part)
        if len(found) > ballots:
            break
    return found if len(found) == ballots else []


def _span(ends: re.Match[str]) -> range:
    return range(int(ends["first"]), int(ends["last"]) + 1)


def _is_of_a_team(numbers: Sequence[str], at: int, team: int, own: int) -> bool:
    """Whether 2-7 follows 2-6, or comes before 2-8: ranges would overlap."""
    near = (text.strip().replace("－", "-").partition("-") for text in numbers[max(at - 1, 0) : at + 2])
    return team <= _TEAMS and any(
        number_key(first) == team and number_key(last) in (own - 1, own + 1) for first, _, last in near
    )


def _sizes_alone(numbers: Sequence[str]) -> dict[int, int]:
    """Return the figures of a column that has only sizes, such as 40人 or x40. Numbers would run on.

    >>> _sizes_alone(["x40", "x1", "x3"]), _sizes_alone(["x12", "x11", "x13"])
    ({0: 40, 2: 3}, {})
    """
    sizes = [int(one[1] or one[2]) for one in takewhile(bool, map(_A_SIZE.fullmatch, numbers)) if one]
    scattered = len(sizes) == len(numbers) > 1 and 2 * len(sizes) < max(sizes) - min(sizes)
    return {at: size for at, size in enumerate(sizes) if size > 1} if scattered else {}


def _from_to(numbers: Sequence[str]) -> dict[int, int]:
    """Return the pairs of numbers that go on from the row before, as a team's and its ballot's would not.

    >>> _from_to(["56", "57/60"]), _from_to(["6", "7/1", "7/8"]), _from_to(["56", "2_15"])
    ({1: 4}, {}, {})
    """
    pairs = {
        at: (int(one[1]), int(one[2])) for at, text in enumerate(numbers) if (one := _PAIR.fullmatch(text.strip()))
    }
    times = Counter(first for first, _ in pairs.values())
    return {
        at: last - first + 1
        for at, (first, last) in pairs.items()
        if at and first < last and times[first] == 1 and number_key(numbers[at - 1]) == first - 1
    }


def _without_prefixes(numbers: Sequence[str]) -> Sequence[str]:
    """Return 票号 without the words or letters that most of them have before a plain number.

    >>> _without_prefixes(["A1", "A2", "A3-A8"]), _without_prefixes(["A1-1", "A1-2"])
    (['1', '2', '3-8'], ['A1-1', 'A1-2'])
    """
    bare = [text.rstrip("0123456789") for text in numbers]
    known = {one for one in {*bare} if one.isalpha() and not re.fullmatch(WITHHELD, one)}  # 差3、5 names people
    if not len(numbers) > sum(map(known.__contains__, bare)) > len(numbers) // 2:
        return numbers
    firsts = (re.split(r"\d", text, maxsplit=1)[0] for text in numbers)
    return [text.replace(first, "") if first in known else text for text, first in zip(numbers, firsts, strict=True)]


def _with_commas(numbers: Sequence[str], *, plain: bool) -> dict[int, int]:
    """Return the lists with commas. Two numbers may be a team's and its ballot's, or one of thousands.

    >>> _with_commas(["1,2,3", "4，5", "1,234"], plain=False), _with_commas(["1,1", "1,2"], plain=False)
    ({0: 3, 1: 2}, {})
    """
    lists = {at: re.findall(r"\d+", text) for at, text in enumerate(numbers) if _COMMAS.fullmatch(text.strip())}
    rising = {at: len(own) for at, own in lists.items() if all(int(a) < int(b) for a, b in pairwise(own))}
    return rising if plain or max(rising.values(), default=0) > 2 else {}


def _with_a_count(numbers: Sequence[str]) -> dict[int, int]:
    """Return the numbers that go on with how many there are. Bare figures in brackets say so only where they cannot
    be teams, which come in turn, or ballots of one.

    >>> _with_a_count(["1", "2（6张）", "8等3张"]), _with_a_count(["1(16)", "2(9)"]), _with_a_count(["1(1)", "2(2)"])
    ({1: 6, 2: 3}, {0: 16, 1: 9}, {})
    >>> _with_a_count(["第1摞（26张）", "2号21张", "丙类共3张"]), _with_a_count(["一组第2张", "第12张", "1组-3张"])
    ({0: 26, 1: 21, 2: 3}, {})
    >>> _with_a_count(["第1摞（14）", "乙类：20", "第3摞"]), _with_a_count(["第1摞（1）", "第1摞（2）"])
    ({0: 14, 1: 20}, {})
    >>> _with_a_count(["1", "第2摞：2", "3", "第3摞：4"])
    {}
    """
    found = {at: said for at, text in enumerate(numbers) if (said := _AND_SO_MANY.fullmatch(fold(text)))}
    called = {at: said for at, text in enumerate(numbers) if (said := _HEAP_AND_FIGURE.fullmatch(fold(text)))}
    called = {at: said for at, said in called.items() if int(said["count"]) != at + 1}  # else its first ballot's number
    found |= called
    found |= {at: said for at, text in enumerate(numbers) if "张" in text and (said := A_HEAP.fullmatch(fold(text)))}
    counts = [int(said["count"]) for said in found.values()]
    firsts = {said["first"] for said in found.values()}
    heaps = len(firsts) == len(found) == len(called) > 1 or (len(firsts) == len(numbers) and counts != sorted(counts))
    return {at: int(said["count"]) for at, said in found.items() if int(said["count"]) > 1 and (said["of"] or heaps)}


def _times_so_many(numbers: Sequence[str]) -> dict[int, int]:
    """Return the figures behind labels that tell all rows apart without them: after a sign of times, or in brackets
    where they do not number the rows or name a team.

    >>> _times_so_many(["1×24", "2号x7", "3"]), _times_so_many(["A（24）", "B（7）", "C"])
    ({0: 24, 1: 7}, {0: 24, 1: 7})
    >>> _times_so_many(["1x1", "1x2"]), _times_so_many(["1（11）", "2（12）", "3"]), _times_so_many(["KD7X24", "X7"])
    ({}, {}, {})
    """
    signed = (_TIMES.sub(r"\1×", fold(text)) for text in numbers) if len(numbers) <= MOST_KINDS else ()
    found = {at: said for at, text in enumerate(signed) if (said := _LABEL_AND_FIGURE.fullmatch(text))}
    labels = {found[at]["first"] if at in found else text for at, text in enumerate(numbers)}
    if not found or len(labels) < len(numbers):
        return {}
    counts = [int(said["count"]) for said in found.values()]
    numbering = len(counts) > 1 and counts == sorted(counts) and counts[-1] - counts[0] <= 2 * len(counts)
    uneven = max(counts) > _A_FEW and (counts != sorted(counts) or (len(numbers) <= _FEW_HEAPS and not numbering))
    heaps = (at for at, said in found.items() if uneven or (said["times"] and len(found) > 1))  # else T885 asks
    return {at: size for at in heaps if (size := int(found[at]["count"])) > 1}


def _rises(text: str) -> bool:
    """Tell whether a text has three numbers and more, each above the last, with whatever between them.

    >>> _rises("13/19/23"), _rises("3 7 12"), _rises("7/2"), _rises("2026/1/3")
    (True, True, False, False)
    """
    parts = re.split(r"[/／\\;；+&._．。\s]+", text.strip())
    if len(parts) < 3 or not all(part.isdecimal() and len(part) < 10 for part in parts):
        return False
    return all(int(one) < int(following) for one, following in pairwise(parts))
