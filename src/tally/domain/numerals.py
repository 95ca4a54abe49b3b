"""Numbers as they are written in Chinese words."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable
from typing import TypeVar

T = TypeVar("T")

_ONES = ("", *"一二三四五六七八九")
_TENS = ("", "十", *(f"{digit}十" for digit in _ONES[2:]))
_NUMBERS = {ten + one: 10 * tens + ones for tens, ten in enumerate(_TENS) for ones, one in enumerate(_ONES)}
_PLAIN = str.maketrans("壹贰叁肆伍陆柒捌玖拾佰仟两〇", "一二三四五六七八九十百千二零")
_WORDS = "零〇一二两三四五六七八九十百千壹贰叁肆伍陆柒捌玖拾佰仟"
_NUMERAL = r"[一二三四五六七八九十]{1,3}|\d{1,9}"
_COUNTED = rf"(?<![第每{_WORDS}])[{_WORDS}]{{1,8}}(?=[张票人名]|$)"
_BLANK = rf"[(（_＿]+\s*([\d{_WORDS}]{{1,8}})\s*[)）_＿]+(?=[张票人名])"
_MEASURE_BEFORE = r"[(（][张人名][)）](?=[:：\s]*\d)"
_IN_PAIRS = r"(应到)[/／](实到)(?:人数)?[:：\s]*(\d{1,6})[/／](\d{1,6})"
_VOID_BEHIND = r"(?<![第\d])(\d{1,6}张)票?(无效|废票)(?![票的])"
_LISTED = r"((?:无效|废)票[:：])(\d+(?:、\d+)+)(?=[。，,\s]|$)"  # by their 票号
_UNMEASURED = (
    r"(?:(应选|[应实]到|差额)(?:名额|人数|代表)?|(?:发出|实[发收]|收回|[有无]效|废(?=票))(?:选?票)?张?数?|张数)"
    r"[:：\s]*\d{1,6}(?=$|[,，;；。)）]|\s+(?![\s张票人名]))"
)


def number_in_words(text: str) -> int:
    """Return the number below a hundred that a text is, nought where it is not just one.

    >>> [number_in_words(text) for text in ("五", "两", "十二", "一十二", "三十", "七八", "")]
    [5, 2, 12, 12, 30, 0, 0]
    """
    return _NUMBERS.get(text.replace("两", "二").replace("一十", "十"), 0)


def number_written_out(text: str) -> int:
    """Return the number of people or ballots that a text is, of any size; nought where it could be another.

    >>> [number_written_out(text) for text in ("一百二十", "一百零六人", "壹佰肆拾捌名", "一百二", "一二〇", "百")]
    [120, 106, 148, 0, 0, 0]
    """
    words = re.fullmatch(f"([{_WORDS}]{{1,8}})[名人位个张票席]?", text.strip())
    spoken = words and re.search("[百千][^零十]$", words[1].translate(_PLAIN))  # 一百二: 120, or 102 that lost its 零
    return int(digits) if words and not spoken and (digits := _digits(words[1])).isascii() else 0


def ordinal(number: int) -> str:
    """Return a number up to 99 as titles write it.

    >>> ordinal(5), ordinal(10), ordinal(12), ordinal(21)
    ('五', '十', '十二', '二十一')
    """
    return _TENS[number // 10] + _ONES[number % 10]


def in_series(things: Iterable[T], name: Callable[[T], str]) -> list[T]:
    """Return things as people count them off, those together whose names differ in numbers alone. Files are
    read by code point, which puts 三 before 二 and 10 before 9.

    >>> in_series(["一组", "三组", "二组"], str), in_series(["10号", "9号"], str)
    (['一组', '二组', '三组'], ['9号', '10号'])
    >>> in_series(["三组", "流动", "二组"], str)
    ['二组', '三组', '流动']
    """
    series: dict[str, int] = {}

    def rank(thing: T) -> tuple[int, list[int]]:
        called = name(thing)
        numbers = [int(one) if one.isdecimal() else number_in_words(one) for one in re.findall(_NUMERAL, called)]
        return series.setdefault(re.sub(_NUMERAL, "#", called), len(series)), numbers

    return sorted(things, key=rank)


def in_digits(text: str) -> str:
    """Return a text with the numbers of ballots, votes and people in digits, and a number that ends it.

    >>> [in_digits(text) for text in ("实到一百零六人", "废票两张", "捌拾捌", "一百一", "零张", "第三张", "七八张")]
    ['实到106人', '废票2张', '88', '110', '0张', '第三张', '七八张']
    >>> in_digits("收回一百一十五张")
    '收回115张'
    """
    return text if text.isascii() else re.sub(_COUNTED, lambda words: _digits(words[0]), text)


def as_stated(text: str) -> str:
    """Return a text with the figures that it states written one way: in digits, out of the blanks that they were
    filled into, behind their label and with their measure word.

    >>> [as_stated(text) for text in ("实到：168", "无效票（25）张", "收回选票__九十__张", "注：25张无效", "应选 6")]
    ['实到：168名', '无效票25张', '收回选票90张', '注：无效25张', '应选 6名']
    >>> as_stated("收回12号票"), as_stated("发出 9:30"), as_stated("无效票：17、58")
    ('收回12号票', '发出 9:30', '无效票：2张')
    """
    if text.isascii() or not any(sign.isdecimal() or sign in _WORDS for sign in text):
        return text
    text = re.sub(_LISTED, lambda said: f"{said[1]}{said[2].count('、') + 1}张", text)
    bare = in_digits(re.sub(_MEASURE_BEFORE, "", re.sub(_BLANK, r"\1", text)))
    bare = re.sub(_IN_PAIRS, r"\1\3名，\2\4名", re.sub(_VOID_BEHIND, r"\2\1", bare))
    return re.sub(_UNMEASURED, lambda said: said[0] + ("名" if said[1] else "张"), bare)


def _digits(words: str) -> str:
    said = re.fullmatch("(?:(.)千)?零?(?:(.)百)?(零?)(.*)", words.translate(_PLAIN).replace("一十", "十"))
    if not said or any(part and part not in _NUMBERS for part in said.group(1, 2, 4)):
        return words
    thousands, hundreds, rest = (_NUMBERS[part or ""] for part in said.group(1, 2, 4))
    spoken = hundreds and rest < 10 and not said[3]  # 一百一
    return str(1000 * thousands + 100 * hundreds + rest * (10 if spoken else 1))
