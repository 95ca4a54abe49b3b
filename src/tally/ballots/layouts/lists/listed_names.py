"""What a cell with names in it says of each candidate: 甲一、丙三, 除乙二外同意, 全部赞成."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Container, Iterable, Mapping, Sequence
from dataclasses import field

from tally.ballots.form_headings import UNANSWERED
from tally.ballots.layouts.layout import ABSTAIN, APPROVE, OPPOSE
from tally.domain.frozen import frozen
from tally.domain.regex import regex
from tally.names.normalise import find_person, normalise
from tally.names.titles import LONGEST, is_likely_name
from tally.sheets.annotations import is_remark

# A name may have a comma in it, or a number a stroke: what is between stronger signs is looked up before it is parted.
SIGNS = tuple(map(re.compile, (r"[;；|┋\n\r\t]+", "[、，,]+", "/+")))
ALL = regex(r"(全部|全体|均|都|全)(同意|赞成|选|○|√)|全选|(同意|赞成)全部")
NONE = regex(r"(全部|全体|均|都)(不同意|不赞成|反对)|(不同意|反对)全部")
WRITTEN_IN = regex(r"(?:其[他它]|另选)[^〖〗、，,;；|┋]{0,12}〖([^〖〗]+)〗")  # a form's option with a blank to fill
ABSTAINED = regex(r"(全部|全体|均|都)?弃权|空白|空白票|白票")
EXCEPT = regex(r"除了?\s*(.+?)\s*(以外|之外|外)\s*[，,、]?\s*(其余|其他)?(全部|全体|均|都|全)?(同意|赞成)", re.DOTALL)
BOX = regex("([☑☐□])")
_STROKE = regex(r"(?<=[\u4e00-\u9fff]{2})/(?=[\u4e00-\u9fff]{2})")
_NOTES = regex(r"(?<=[\u4e00-\u9fff])[(（]([^()（）、，,]{1,20}[、，,][^()（）]{1,30})[)）]")
_PADDED = regex(r"(?<![\u4e00-\u9fff])([\u4e00-\u9fff])[ 　]{1,4}([\u4e00-\u9fff])(?![\u4e00-\u9fff])")  # 白　露
_BETWEEN = regex(  # two whole Chinese names; 白 露 and 欧阳 明华 are one each
    r"(?<=[\u4e00-\u9fff]{2})(?<!欧阳|司马|上官|诸葛)[ 　/]{1,4}(?=[\u4e00-\u9fff]{2})"
)


@frozen
class Said:
    """What one cell says: for each candidate named a word, `rest` for everybody else; `unknown` is what nobody is,
    `twice` who is named more than once."""

    words: Mapping[int, str]
    rest: str = ""
    unknown: str = ""
    twice: tuple[int, ...] = field(default=(), repr=False)


def read_names(text: str, keys: Mapping[str, int], word: str) -> Said:
    """Read one cell.

    >>> keys = {"甲一": 0, "乙二": 1, "丙三": 2}
    >>> read_names("甲一、丙三", keys, "赞成").words, read_names("除 乙二 外同意", keys, "赞成")
    ({0: '赞成', 2: '赞成'}, Said(words={1: '不赞成'}, rest='赞成', unknown=''))
    >>> read_names("甲　一 乙二", keys, "赞成").words, read_names("甲一、王五", keys, "赞成").unknown
    ({0: '赞成', 1: '赞成'}, '王五')
    """
    text = _ticked(text, keys)
    bare = "".join(text.split())
    if bare.endswith(("..", "…", "。。")):  # cut short where it was copied from
        return Said({}, "", text.strip())
    if (index := find_person(text, keys)) is not None:
        return Said({index: word})
    if bare in UNANSWERED or bare == "无":
        return Said({})
    if ABSTAINED.fullmatch(bare):
        return Said({}, ABSTAIN)
    approving, opposing = ALL.fullmatch(bare) or EXCEPT.fullmatch(text.strip()), NONE.fullmatch(bare)
    if (approving and word != APPROVE) or (opposing and word == ABSTAIN):
        return Said({}, "", text.strip())  # the contrary of what the heading says
    if ALL.fullmatch(bare):
        return Said({}, word)
    if opposing:
        return Said({}, OPPOSE)
    if match := EXCEPT.fullmatch(text.strip()):
        inner = _listed(match[1], keys)
        return Said(dict.fromkeys(inner.words, OPPOSE), APPROVE, inner.unknown, inner.twice)
    listed = _listed(text, keys)
    return Said(dict.fromkeys(listed.words, word), "", listed.unknown, listed.twice)


def _ticked(text: str, keys: Mapping[str, int]) -> str:
    """Return the ticked names of a cell that has every candidate behind a box, and any other cell as it is.

    >>> [_ticked(text, {"甲一": 0, "乙二": 1}) for text in ("☑甲一 ☐乙二", "☐甲一、☐乙二", "☑甲一 ☐王五", "☐甲一 乙二")]
    ['甲一', '无', '☑甲一 ☐王五', '☐甲一 乙二']
    >>> [_ticked(text, {"甲一": 0}) for text in ("☑甲一 ☐弃权", "☐甲一 ☑弃权", "☑甲一 ☑弃权")]
    ['甲一', '弃权', '甲一、弃权']
    """
    before, *boxed = BOX.split(text)
    names = [name.strip().rstrip("、，,;；") for name in boxed[1::2]]
    bullets = "□" in text and "☑" not in text  # they may stand before those who were chosen
    people = {find_person(name, keys) for name in names if not ABSTAINED.fullmatch(name)}
    if before.strip() or not names or bullets or people != {*keys.values()}:
        return text
    return "、".join(name for box, name in zip(boxed[::2], names, strict=True) if box == "☑") or "无"


def _listed(text: str, keys: Mapping[str, int]) -> Said:
    named: list[int] = []
    for part in parted(_notes_whole(text), keys):
        indices = _tokens(part.split(), keys)
        if indices is None or ("—" in part and find_person(part.partition("—")[0], keys) not in (None, *indices)):
            return Said(dict.fromkeys(named, ""), "", part)
        named += indices
    twice = tuple(who for who, times in Counter(named).items() if times > 1)
    return Said(dict.fromkeys(named, ""), twice=twice) if named else Said({}, "", text.strip())


def parted(text: str, keys: Mapping[str, int], signs: Sequence[re.Pattern[str]] = SIGNS) -> list[str]:
    """Part a list of names at its signs, the strongest first, until each part is somebody's name.

    >>> parted("2024/1,2024/2", {"2024/1": 0, "2024/2": 1}), parted("甲一/乙二、丙三", {"甲一": 0})
    (['2024/1', '2024/2'], ['甲一', '乙二', '丙三'])
    """
    bare = text.strip()
    if not bare or not signs or find_person(bare, keys) is not None:
        return [bare] if bare else []
    return [name for part in signs[0].split(bare) for name in parted(part, keys, signs[1:])]


def names_in(cells: Iterable[str]) -> list[str]:
    """Return the names in cells when nobody has said whose they are: a stroke parts them where nothing else does."""
    texts = [_PADDED.sub(r"\1\2", _notes_whole(BOX.sub("、", WRITTEN_IN.sub("", text)))) for text in cells]
    texts = [text for text in texts if not is_remark(text)]  # a signature below the ballots
    texts = [text for text in texts if not any(words.fullmatch(text.strip()) for words in (ALL, NONE, ABSTAINED))]
    texts = [but[1] if (but := EXCEPT.fullmatch(text.strip())) else text for text in texts]
    texts = [_BETWEEN.sub("、", text) if _is_spaced(text) else _STROKE.sub("、", text) for text in texts]
    signs = next((sign for sign in SIGNS if any(sign.search(text) for text in texts)), SIGNS[-1])
    if signs is SIGNS[0]:
        signs = re.compile(f"{SIGNS[0].pattern}|{SIGNS[1].pattern}")
    parts = {part.strip() for text in texts for part in signs.split(text) if 0 < len(part.strip()) <= 40}
    # Two words are two people where either stands alone elsewhere.
    pairs = {part: words for part in parts if _are_two(words := _BETWEEN.split(part), parts)}
    found = {name for part in parts for name in pairs.get(part, [part]) if not ABSTAINED.fullmatch(name)}
    known = {name for name in found if is_likely_name(name)}
    return sorted({name for text in found for name in _unglued(text, known)})


def _unglued(text: str, known: Container[str]) -> list[str]:
    """Return the people in a text that holds somebody's name and more. As a candidate it would take the votes of all
    in it; without it the cell is read as a list, or refused.

    >>> [_unglued(text, {"王伟", "扎西"}) for text in ("王伟.李娜", "王伟等7人", "王伟华", "扎西顿珠", "王伟（东村）")]
    [['王伟', '李娜'], ['王伟'], ['王伟华'], ['扎西顿珠'], ['王伟（东村）']]
    """
    key = normalise(text).key
    inside = (key[at : at + length] for at in range(len(key)) for length in (4, 3, 2))
    first = next((name for name in inside if name != key and name in known), None)
    if first is None or (not key.endswith("等") and (len(key) < LONGEST or "·" in key or is_likely_name(key))):
        return [text]
    return [first, *(word for word in re.split(r"[\W\d]+", text) if first not in word and is_likely_name(word))]


def _notes_whole(text: str) -> str:
    """Return a list without the commas that part nobody.

    >>> _notes_whole("何秋分（女，回族），王伟（李娜、刘强）")
    '何秋分（女 回族），王伟（李娜、刘强）'
    """

    def whole(note: re.Match[str]) -> str:
        words = SIGNS[1].split(note[1])
        return note[0] if any(map(is_likely_name, words)) else f"（{' '.join(words)}）"

    return _NOTES.sub(whole, text)


def _are_two(words: Sequence[str], known: set[str]) -> bool:
    return any(word in known for word in words) and all(word in known or is_likely_name(word) for word in words)


def _is_spaced(text: str) -> bool:
    """Whether spaces alone part a list; two words may be one name (阿依 古丽)."""
    return len(_BETWEEN.findall(text)) > 1 and not any(sign.search(text) for sign in SIGNS[:2])


def _tokens(tokens: Sequence[str], keys: Mapping[str, int]) -> list[int] | None:
    """Read words parted by spaces as names, some of which have a space inside; None when they are not all names."""
    if not tokens:
        return []
    for length in range(len(tokens), 0, -1):
        index = find_person(" ".join(tokens[:length]), keys)
        if index is not None and (rest := _tokens(tokens[length:], keys)) is not None:
            return [index, *rest]
    return None
