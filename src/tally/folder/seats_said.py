"""How many are to be elected, or stand, by the words of a title: 应选7名, 10选7, 共10人."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from itertools import pairwise

from tally.domain.numerals import number_in_words
from tally.domain.regex import regex

_NUMBER = r"(\d{1,6}|[一二两三四五六七八九十]{1,3})"
_TO_ELECT = regex(  # 选6人 by itself may be said of one ballot
    rf"(?:[应限请]选|选举(?=\d+名[党纪]委)|委员名额|候选人中选[举出]?|批[复准]|核定|(?<=[票表单员][(（])选|设(?=[党纪委])|前(?=.{{1,3}}[名人]当选))"
    rf"(?:名额|人数|代表|[党纪委员]{{2,4}})?"
    rf"(?:(?:调整|[改减增])?为)?[:：\s]*{_NUMBER}[名人]"
)
_TOTAL = regex(
    rf"(?:[合共总]计|共有?|(?<![记长席])候选人)[:：\s]*{_NUMBER}[名人]"
    rf"|(?<=[单人选])[(（]{_NUMBER}[名人][)）]"
)
_IN_FULL = {"党委委员": "(?<=[届镇乡])委员会委员", "纪委委员": "纪律检查委员会委员"}  # as a method calls them
_OF_SEATS = regex("应选(名额|人数)?|(委员)?职数|选举方式")  # headings
_BARE_TOTAL = regex(r"^[合共总]计[:：]?\d{1,6}$")
_BY_SEX = regex(rf"男性?{_NUMBER}[名人][，,、\s]*女性?{_NUMBER}[名人]")
_OUT_OF = regex(rf"(?<![\d第]){_NUMBER}\s?选\s?{_NUMBER}(?![\d年月组区号])")


def settles_seats(name: str) -> bool:
    """Whether a paper is called like those that fix the seats: the method, the approval, a notice of a change."""
    return re.search("办法|批复|决议|名额|职数|(补充|调整|变更)的?通知", name) is not None


def to_elect(texts: Iterable[str]) -> Iterator[tuple[str, int]]:
    """Yield the words that say 应选, each with its number.

    >>> [*to_elect(["名单（应选七名）", "录入表（选6人）", "（选5人）", "设委员4名", "设副书记2名"])]
    [('应选七名', 7), ('选6人', 6), ('设委员4名', 4)]
    """
    return ((said[0], _number(said[1])) for text in texts for said in _TO_ELECT.finditer(text))


def in_a_column(rows: Sequence[Sequence[str]]) -> Iterator[str]:
    """Yield what a column 应选名额 or 选举方式 says beside the first person, as a title would say it.

    >>> [*in_a_column([("姓名", "应选 名额", "选举方式"), ("甲一", "8", "9选8")])]
    ['应选8名', '9选8']
    """
    for headings, first in pairwise(rows):
        for heading, text in zip(headings, first, strict=False):
            if _OF_SEATS.fullmatch("".join(heading.split())) and text:
                yield f"应选{text}名" if text.isdecimal() else text


def for_office(texts: Iterable[str], office: str) -> Iterator[tuple[str, int]]:
    """Yield the words that give the seats of one office by its name: a method speaks of delegates and officers too.

    >>> [*for_office(["党委委员候选人9名，应选7名，代表应选12名", "应选党委委员六名"], "党委委员")]
    [('党委委员候选人9名，应选7名', 7), ('应选党委委员六名', 6)]
    >>> [*for_office(["党委设委员8名，纪委设委员5名", "党委委员名额由7名调整为9名", "上届党委设委员5名"], "党委委员")]
    [('党委设委员8名', 8), ('党委委员名额由7名调整为9名', 9)]
    >>> method = ["第五届委员会委员应选8名，纪律检查委员会委员应选5名，代表资格审查委员会委员应选3名"]
    >>> [seats for office in ("党委委员", "纪委委员") for _, seats in for_office(method, office)]
    [8, 5]
    """
    named = f"(?:{re.escape(office)}|{_IN_FULL[office]})" if office in _IN_FULL else re.escape(office)
    between = r"(?:，?(?:候选人|差额)\w{1,3}[名人]){0,2}"
    body = office.removesuffix("委员")
    changed = r"(?:由\w{1,3}[名人])?(?:调整|改|增加?|减少?)?[至到]?"
    before = (
        rf"{named}{between}[，,：:（(]?应选(?:名额|人数)?|(?:应选|设|选举产生){named}"
        rf"|{named}(?:名额|职数){changed}|{re.escape(body)}(?:设委员|由(?=\w{{1,3}}名委员组成))"
    )
    words = rf"(?<![上本]届)(?:{before})为?{_NUMBER}[名人]"
    own = (text for text in texts if body in text or "委员会委员" in text)
    return ((said[0], _number(said[1])) for text in own for said in re.finditer(words, text))


def out_of(texts: Iterable[str], candidates: int) -> Iterator[tuple[str, int]]:
    """Yield the words that say how many of just so many candidates are elected; others are of another ballot.

    >>> [*out_of(["党委10选7，纪委6选5"], 10)]
    [('10选7', 7)]
    """
    found = (said for text in texts if "选" in text for said in _OUT_OF.finditer(text))
    return ((said[0], _number(said[2])) for said in found if _number(said[1]) == candidates)


def other_seats(said: Iterable[tuple[str, int]], seats: Iterable[int]) -> str:
    """Return the first words that were said of seats, unless any of them agree: a title may name several offices."""
    numbers = dict(said)
    return next(iter(numbers), "") if {*seats}.isdisjoint(numbers.values()) else ""


def other_total(rows: Sequence[Sequence[str]], listed: Sequence[int]) -> str:
    """Return the words with which a list says that it holds one or two people more or less than are `listed`, unless
    it also says how many it does hold.

    >>> other_total([("名单（8人）", ""), ("甲一", "男")], [9]), other_total([("应选8名，共9人", "")], [9])
    ('（8人）', '')
    """
    notes = [_BARE_TOTAL.sub(r"\g<0>人", "".join(row)) for row in rows if sum(map(bool, row)) <= 2]
    said = {one[0]: _number(one[1] or one[2]) for note in notes for one in _TOTAL.finditer(note)}
    said |= {
        one[0]: _number(one[1]) + _number(one[2])
        for note in notes
        for one in _BY_SEX.finditer(note)
        if not re.search("届|现任|代表|党员", note)
    }
    return other_seats(((words, number) for words, number in said.items() if abs(number - listed[0]) <= 2), listed)


def _number(text: str) -> int:
    return int(text) if text.isdecimal() else number_in_words(text)
