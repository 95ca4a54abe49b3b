"""Names that look or sound like a written one (相近的姓名): shown to the people who rule, never taken in its place."""

from __future__ import annotations

from collections.abc import Iterable
from functools import lru_cache
from itertools import islice

from tally.domain.frozen import frozen
from tally.domain.message import Message, say
from tally.names.normalise import name_key
from tally.names.pinyin import readings
from tally.names.strokes import StrokeTable
from tally.names.variants import as_simplified

SHOWN_AT_MOST = 3
ALIKE = 5  # strokes written for each one added or left out: 睛 and 晴, 己 and 已 are alike, 伟 and 纬 are not
_simplified = lru_cache(maxsize=4096)(as_simplified)  # each name of a list is compared with each


@frozen
class Near:
    """A known name near the written one, with the reason: sound, look, script, or how many characters differ."""

    name: str
    reason: Message


def nearest(written: str, known: Iterable[str], table: StrokeTable) -> tuple[Near, ...]:
    """Return the known names nearest to a written one, the nearest first; the same name is not near but found.

    Of three characters one may differ, of more a third, of two none; of those that sound or look the same any number.
    A part of a long name is near the whole.

    >>> near = nearest("王小名", ["王小明", "李大国", "王晓明"], StrokeTable.load())
    >>> [(known.name, str(known.reason)) for known in near]
    [('王小明', '“名”与“明”同音'), ('王晓明', '“小”与“晓”同音、“名”与“明”同音')]
    """
    key = name_key(written)
    found = []
    for name in dict.fromkeys(known):
        other = name_key(name)
        weight = _weight(key, other, table) if other != key else None
        if weight is not None:
            found.append((weight, name, other))
    return tuple(Near(name, _reason(key, other, table)) for _, name, other in sorted(found)[:SHOWN_AT_MOST])


def is_respelt(key: str, other: str) -> bool:
    """Whether two names may be one as an input method gives it: in the other script, or with one character for another
    of its sound. Kin of one village differ in a character too, but are not called alike.

    >>> [is_respelt("王小满", other) for other in ("王晓满", "王小滿", "王大满", "王小满", "汪晓满")]
    [True, True, False, False, False]
    """
    differing = _differing(_simplified(key), _simplified(other))
    if key == other or len(key) != len(other) or len(key) < 2:
        return False
    return not differing or (len(differing) == 1 and same_sound(*differing[0]))


def _weight(key: str, other: str, table: StrokeTable) -> int | None:
    """Return how far two names are apart, None where nobody would take one for the other."""
    if _simplified(key) == _simplified(other):
        return 0
    distance = _distance(key, other)
    if len(key) != len(other) and _is_short_for(*sorted((key, other), key=len)):
        return 2 * distance
    differing = _differing(key, other)
    unexcused = (pair for pair in differing if not (same_sound(*pair) or look_alike(*pair, table)))
    spare = len(differing) - distance  # so many may be unexcused; most names are told apart by their first character
    if spare >= 0 and not any(islice(unexcused, spare, None)):
        return 2 * distance - 1
    longest = max(len(key), len(other))
    return 2 * distance if longest > 2 and distance <= max(1, longest // 3) else None


def _is_short_for(short: str, whole: str) -> bool:
    """Whether a name is one end of a longer one, or sounds like it but for a last character that is said twice.

    >>> [_is_short_for(*pair) for pair in (("阿依古丽", "阿依古丽·买买提"), ("小满", "欧阳小满"), ("刘洋", "刘阳阳"))]
    [True, True, True]
    >>> _is_short_for("刘洋", "刘阳光"), _is_short_for("Ann", "Ann Lee")
    (False, False)
    """
    if len(short) < 2 or short.isascii():
        return False
    doubled = whole[len(short) - 1 :] == 2 * whole[-1]
    return short in (whole[: len(short)], whole[-len(short) :]) or (doubled and all(map(same_sound, short, whole)))


def _distance(key: str, other: str) -> int:
    """Return how many characters must be changed, added, left out or swapped; mostly all, which needs no library."""
    if set(key).isdisjoint(other):
        return max(len(key), len(other))
    from rapidfuzz.distance import OSA

    return OSA.distance(key, other)


def _differing(key: str, other: str) -> list[tuple[str, str]]:
    """Return the characters that differ place by place, none when the lengths do."""
    if len(key) != len(other):
        return []
    return [(mine, two) for mine, two in zip(key, other, strict=True) if mine != two]


def _reason(key: str, other: str, table: StrokeTable) -> Message:
    if as_simplified(key) == as_simplified(other):
        return say("繁体与简体之别")
    differing = _differing(key, other)
    if sorted(key) == sorted(other):
        return say("字序不同")
    if not differing:
        return say("多写或漏写了字")
    return say("{parts}", parts=tuple(_difference(mine, two, table) for mine, two in differing))


def _difference(mine: str, two: str, table: StrokeTable) -> Message:
    both = {"one": mine, "two": two}
    if same_sound(mine, two):
        return say("“{one}”与“{two}”同音", **both)
    if look_alike(mine, two, table):
        return say("“{one}”与“{two}”形近", **both)
    return say("“{one}”与“{two}”不同", **both)


def same_sound(mine: str, two: str) -> bool:
    """Whether two characters share a reading, tones apart.

    >>> same_sound("峰", "锋"), same_sound("峰", "枫"), same_sound("峰", "明")
    (True, True, False)
    """
    return not set(readings(mine)).isdisjoint(readings(two))


def look_alike(mine: str, two: str, table: StrokeTable) -> bool:
    """Whether two characters are written with nearly the same strokes in the same sequence.

    >>> look_alike("己", "已", StrokeTable.load()), look_alike("王", "欧", StrokeTable.load())
    (True, False)
    """
    first, second = table.strokes(mine), table.strokes(two)
    if not first or not second:
        return False
    if ALIKE * sum(abs(first.count(kind) - second.count(kind)) for kind in {*first, *second}) > len(first + second):
        return False
    from rapidfuzz.distance import Indel

    return ALIKE * Indel.distance(first, second) <= len(first) + len(second)
