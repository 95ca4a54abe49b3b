"""Texts in a list of names that are nobody's name: 待定, ×××, two people, a sentence."""

from __future__ import annotations

from collections.abc import Sequence

from tally.domain.message import Message, say
from tally.domain.regex import regex
from tally.names.normalise import has_chinese, normalise, without_note

_PLACEHOLDER = regex(
    r"(另选他?人|候选人)?姓名|另选他?人\d*|候补|备选|其他|(画票)?符号栏?|画票栏|"
    r"没有|[否空有是]|[不未无]另?选(他?人)?|跳过|"
    r"待定|另定|未定|暂定|空缺|暂缺|缺|暂无|无人?|未[填写选]|空白|已核对|略|同上|\W+|.{0,2}(×+|[xX]{2,}|某某|[*＊_]+)"
)
_BETWEEN_PEOPLE = regex(r"[、，,；;/]|(?<![·•・.．])\s*\n\s*")
_SEVERAL = regex(r"[\u3400-\u9fff]{2,4}(\s+[\u3400-\u9fff]{2,4})+")
_SENTENCE = regex(r"[。；：！？:!?]")
LONGEST_UNDIVIDED = 12  # characters of a name without a dot


def misnomers(names: Sequence[str]) -> dict[int, Message]:
    """Return what is wrong with texts that name nobody, or more than one, by their place in the list.

    A list without a Chinese name is left alone: other languages write names in ways that nobody can tell from texts.

    >>> {at: str(found) for at, found in misnomers(["王小满", "待定", "周谷雨、马立春", "6"]).items()}
    {1: '“待定”不是姓名', 2: '“周谷雨、马立春”像是几个人', 3: '“6”不是姓名'}
    >>> misnomers(["李明（女，回族）", "迪力夏提·柯德尔汗", "计小满"]), misnomers(["6", "7"])
    ({}, {})
    """
    if not any(map(has_chinese, names)):
        return {}
    return {at: found for at, name in enumerate(names) if (found := _misnomer(name)) is not None}


def _misnomer(text: str) -> Message | None:
    name = normalise(text).written.strip("（）()【】[]")
    if not name:
        return None
    shown = " ".join(text.split())[:30]
    parts = [part for part in _BETWEEN_PEOPLE.split(without_note(text).strip()) if has_chinese(part)]
    spaced = len(name) > len("欧阳明华") and _SEVERAL.fullmatch(without_note(text).strip()) is not None
    if spaced or (len(parts) > 1 and all(len(part) <= LONGEST_UNDIVIDED for part in parts)):
        return say("“{text}”像是几个人", text=shown)
    if not any(map(str.isalpha, name)) or _PLACEHOLDER.fullmatch(name) or _SENTENCE.search(name):
        return say("“{text}”不是姓名", text=shown)
    if has_chinese(name) and "·" not in name and len(name) > LONGEST_UNDIVIDED:
        return say("“{text}”不是姓名", text=shown)
    return None
