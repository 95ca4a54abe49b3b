"""Names made comparable: what typists and spreadsheets add is taken off, what people wrote is kept.

Folding never turns one written character into another person's: simplified and traditional forms stay apart.
"""

from __future__ import annotations

import unicodedata
from collections.abc import Mapping
from functools import lru_cache
from typing import TypeVar

from tally.domain.frozen import frozen
from tally.domain.regex import regex

T = TypeVar("T")

# One family of dots in names such as 努尔·白克力; every keyboard has another one.
DOTS = "·•‧∙⋅・･●˙．.。᛫ꞏ"
_DOT = "·"
_INVISIBLE = regex(
    r"[\u00ad\u034f\u061c\u115f\u1160\u17b4\u17b5\u180b-\u180f\u200b-\u200f\u202a-\u202e\u2060-\u206f\ufe00-\ufe0f\ufeff\U000e0000-\U000e0fff]"
)
NOTE = regex(r"[（(\[［【〔]([^（）()\[\]［］【】〔〕]*)[）)\]］】〕]")
_ANSWER = regex(r".*(赞成|同意|反对|弃权|无效|作废|划掉|[不难]清|模糊|涂改|存疑).*|否|[√✓✔×✕✖╳xX○〇◯?？]+")
_BESIDE = regex(r"^\s*[√✓✔×✕✖╳xX○〇◯Oo?？]+|([√✓✔×✕✖╳xX○◯Oo?？]+|赞成|同意|反对|弃权)\s*$")
ADDED = regex(  # an on-line form's question or letter, a number in a list, 同志
    r"^\s*(\d{1,3}[.．、](?:(?!\W\d+[.．])[^—]){1,60}—+|[A-Z][.．、])\s*(?=[^ -~])"
    r"|^\s*[(（]?\d{1,3}(\s*[)）.．、:：号]|\s)\s*(?=\D)|\s*同\s*志\s*$"
)
ASKED = regex("[您你]?是否(赞成|同意)[?？]?|(?<=同志)[?？]$")  # round the name in a form's question
_PLAIN = regex(r"[\u4e00-\u9fff]+|[0-9]+")
_LONGEST = 400  # characters of a name with all that may stand round it
_DEEPEST = 8  # brackets within brackets
_SPACES = regex(r"\s+")
_HAN = ("\u4e00\u9fff", "\u3400\u4dbf", "\U00020000\U0003ffff", "\uf900\ufaff", "\u2e80\u2fd5", "\u3007\u3007")


@frozen
class Name:
    """A name: `written` as it is printed, `key` for comparing, `note` what stood in brackets.

    `changes` tells what was folded: space, invisible, width, compatibility, radical, dot, note.
    """

    written: str
    key: str
    note: str = ""
    changes: tuple[str, ...] = ()


@lru_cache(maxsize=65536)
def normalise(text: str) -> Name:
    """Return a name as typed, made comparable.

    >>> normalise("王　明"), normalise("迪力夏提•柯德尔汗（维吾尔族）").note
    (Name(written='王明', key='王明', note='', changes=('space',)), '维吾尔族')
    >>> normalise("努尔・白克力").key == normalise("努尔·白克力").key
    True
    """
    if _PLAIN.fullmatch(text):
        return Name(text, text)
    changes: dict[str, None] = {}

    def note_change(kind: str, before: str, after: str) -> str:
        if before != after:
            changes[kind] = None
        return after

    bare = note_change("invisible", text, _INVISIBLE.sub("", text))
    rest, parts = _apart(bare)
    notes = "，".join(part.strip() for part in parts if part.strip())
    bare = note_change("note", bare, rest)
    folded = "".join(_character(character, changes) for character in bare)
    spaced = _SPACES.sub(" ", folded).strip()
    chinese = has_chinese(spaced)
    written = _SPACES.sub("", spaced) if chinese else spaced
    note_change("space", folded, written)
    dotted = "".join(_DOT if character in DOTS else character for character in written)
    key = "".join(dotted.replace(_DOT, "").split()).casefold()
    if not chinese:  # J. K. Doe: the stops of a name in letters are its own
        return Name(written, key, notes, tuple(changes))
    return Name(note_change("dot", written, dotted).strip(_DOT), key, notes, tuple(changes))


def has_chinese(text: str) -> bool:
    """Whether a text holds a Chinese character.

    >>> has_chinese("A王"), has_chinese("𠮷"), has_chinese("Doe，○")
    (True, True, False)
    """
    return not text.isascii() and any(ends[0] <= sign <= ends[1] for ends in _HAN for sign in set(text))


def without_note(text: str) -> str:
    """Return a name as typed without what stands in brackets; a text in brackets alone stays.

    >>> without_note("李明（女）"), without_note("（空缺）")
    ('李明', '（空缺）')
    """
    return _apart(text)[0]


def _apart(text: str) -> tuple[str, list[str]]:
    """Return a name and its notes, the outer ones first.

    >>> _apart("李明［东村（二组）］")
    ('李明', ['东村', '二组'])
    """
    bare, notes = text, list[str]()
    for _ in range(_DEEPEST):
        if not (found := NOTE.findall(bare)):
            break
        bare, notes = NOTE.sub("", bare), found + notes
    return bare if bare.strip() else text, notes


@lru_cache(maxsize=65536)
def name_key(text: str) -> str:
    """Return the key of a name alone; nearly every name is plain and needs no folding.

    >>> name_key("王 明")
    '王明'
    """
    return text if _PLAIN.fullmatch(text) else normalise(text).key


def find_person(text: str, persons: Mapping[str, T]) -> T | None:
    """Return the person of a name as typed: the one its note tells from namesakes, else the one of that key, unless
    others of that name are known by their notes. A note that says how somebody was voted on names nobody. A number
    or a letter before a name that is nobody's, and 同志 behind it, are no part of it.

    >>> persons = {"王明（一中）": 0, "王明（二中）": 1, "李四": 2}
    >>> find_person("王 明（二中）", persons), find_person("李四（女）", persons), find_person("3、李四同志", persons)
    (1, 2, 2)
    >>> find_person("李四（不同意）", persons)
    """
    if len(text) > _LONGEST and len(text.strip()) > _LONGEST:
        return None
    found = _find(text, persons)
    return _find(bare, persons) if found is None and (bare := _without_added(text)) != text else found


@lru_cache(maxsize=4096)  # every layout asks about the same headings
def _without_added(text: str) -> str:
    return ADDED.sub("", ASKED.sub("", text))


def _find(text: str, persons: Mapping[str, T]) -> T | None:
    name = normalise(text)
    if not name.note:
        return persons.get(name.key)
    if says_an_answer(name.note) or (name.note != name.key and name.note in persons and has_chinese(name.note)):
        return None
    told_apart = persons.get(f"{name.key}（{name.note}）")
    if told_apart is None and not any(key.startswith(f"{name.key}（") for key in persons):
        return persons.get(name.key)
    return told_apart


def says_an_answer(note: str) -> bool:
    """Tell whether a note beside a name says how it was marked, and not who it is.

    >>> says_an_answer("不赞成"), says_an_answer("×"), says_an_answer("女")
    (True, True, False)
    """
    return _ANSWER.fullmatch(note) is not None


def with_a_sign(text: str) -> bool:
    """Tell whether a sign or an answer stands right beside a name: 钱夏至○, 钱夏至 赞成.

    >>> [with_a_sign(text) for text in ("钱夏至○", "√ 钱夏至", "钱夏至 赞成", "钱夏至", "Alex")]
    [True, True, True, False, False]
    """
    return has_chinese(text) and _BESIDE.search(text) is not None


def _character(character: str, changes: dict[str, None]) -> str:
    code = ord(character)
    if code < 0x2E80 or 0x3400 <= code < 0xF900 or code >= 0x2FA20:
        return character
    if 0x2E80 <= code <= 0x2FDF:
        kind, plain = "radical", _RADICALS.get(character, unicodedata.normalize("NFKC", character))
    elif 0xF900 <= code <= 0xFAFF or 0x2F800 <= code <= 0x2FA1F:
        kind, plain = "compatibility", unicodedata.normalize("NFC", character)
    elif 0xFF01 <= code <= 0xFF5E:
        kind, plain = "width", unicodedata.normalize("NFKC", character)
    else:
        return character
    if plain != character:
        changes[kind] = None
    return plain


# CJK radicals supplement: Unicode gives these no decomposition, PDFs use them in names all the same.
_RADICALS = dict(
    zip(
        "⺌⺮⻅⻉⻋⻓⻔⻘⻙⻚⻛⻜⻝⻢⻤⻥⻦⻨⻩⻫⻬⻮⻰⻳",
        "小竹见贝车长门青韦页风飞食马鬼鱼鸟麦黄齐齐齿龙龟",
        strict=True,
    )
)
