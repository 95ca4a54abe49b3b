"""Titles and units written together with a name, no part of it: 钱夏至主任, 财政所钱夏至.

And two names written as one: 钱夏至孙立冬.
"""

from __future__ import annotations

import re
from collections.abc import Container
from functools import lru_cache

from tally.names.normalise import ADDED, normalise, without_note

_POST = (
    r"(?:党委|支部|总支|党组|常务|第一|副)*(?:书记|村?支书|主任|主席|[镇乡县区市局所站村组科股处部校园院馆厂队班会社]长"
    r"|(?:总|副总)?经理|董事长|委员|常委|干事|秘书|教授|医生|老师|师傅|会计|文书|代表|(?:副|四级)?主任科员|科员|先生|女士|同志)"
)
_UNIT = (
    r"(?:[\u3400-\u9fff]+[所局办站校院厂社镇乡村县区市部处科室组团]"
    r"|(?:党委|纪委|政府|人大|政协|妇联|中心|公司|[小中]学|[一二三四五六七八九十]中|幼儿园))"
)
_DOUBLE = "欧阳|司马|上官|诸葛|东方|皇甫|尉迟|公孙|慕容|令狐|夏侯|司徒|司空|端木|南宫|长孙|宇文|轩辕|百里|东郭"
_HAN = "[\u3400-\u9fff]"
_NAME = rf"(?:(?:{_DOUBLE}){_HAN}{{1,2}}|{_HAN}{{2,3}}?)"
# Compiled when first needed: a range of Chinese characters takes a millisecond, and most names have no title.
_BEHIND = rf"({_NAME}|.*·.*?)({_POST})"
_BEFORE = rf"({_HAN}{{0,20}}(?:{_UNIT}|{_POST}))({_NAME})"
_MORE = rf"{_HAN}+.*(?:{_POST}|{_UNIT}).*"
LONGEST_TOLD = 30  # characters of a name with all that people write beside it
LONGEST = 4  # characters of a Chinese name without a dot: 欧阳明华
_SURNAME = (
    "[王李张刘陈杨黄赵吴周徐孙朱胡郭何高林罗郑梁谢宋唐许韩冯邓曹彭曾肖田董袁潘于蒋蔡余杜叶程苏魏吕丁任沈姚卢姜崔钟谭陆汪范"
    "金石廖贾夏韦付方白邹孟熊秦邱尹薛段雷侯龙史陶黎贺顾毛郝龚邵万钱严覃武戴莫孔向汤]"
)
# These do not part two names: some stand inside long ones. Those that begin everyday words (应、全、关) are left out.
_RARER = (
    "江马闫阎康洪傅萧赖乔庞樊兰殷翟颜倪牛温芦俞鲁葛伍聂焦邢岳梅庄祝谷祁舒耿牟卜詹苗凌靳盛童欧甄裴屈鲍霍翁隋甘柏宁柯阮桂闵"
    "柴冉岑蒲褚娄窦戚仇邬滕穆栾臧邝蔺郗佟喻鞠尤辛瞿卞芮邸奚鄢冼晏虞艾"
)
_SOUNDS = frozenset(  # with which Tibetan, Mongolian and Turkic names are usually written
    "阿依古丽尔买提布热曼吾孜努娜玛扎西顿珠卓让才旺仁桑洛丹增措央拉姆巴特格日勒图斯琴木吉尼达娃朗嘎乌兰哈克艾麦吐逊苏莫"
)
_LONGEST_DOTTED = 16
_NAMELESS = rf"(?:{_DOUBLE}|.)(?:{_POST}|[局总处队工所哥姐叔姨]|某某?)|[老小]{_SURNAME}"  # 陈科 is a name
_TWO_SHORT = f"(?!{_DOUBLE}){_SURNAME}(?!{_SURNAME}){_HAN}{{1,2}}{_SURNAME}{_HAN}{{1,2}}"
_TWO = f"{_SURNAME}{_HAN}{{2}}{_SURNAME}{_HAN}{{2}}|{_SURNAME}{_HAN}{{1,2}}[和与及跟]{_SURNAME}{_HAN}{{1,2}}"


@lru_cache(maxsize=65536)
def with_title_in_brackets(text: str) -> str:
    """Return a name as typed with the post or unit beside it in brackets, where whatever is beside a name stands; and
    without its number in a list.

    >>> [with_title_in_brackets(text) for text in ("钱夏至主任", "财政所钱夏至", "一中钱夏至", "钱夏至党委副书记")]
    ['钱夏至（主任）', '钱夏至（财政所）', '钱夏至（一中）', '钱夏至（党委副书记）']
    >>> [with_title_in_brackets(text) for text in ("钱夏至", "欧阳主任", "王主任", "阿布都热合曼", "田中村")]
    ['钱夏至', '欧阳主任', '王主任', '阿布都热合曼', '田中村']
    """
    text = ADDED.sub("", text)
    outside = without_note(text)
    bare, notes = "".join(outside.split()), text.removeprefix(outside)
    if not LONGEST <= len(bare) <= LONGEST_TOLD or is_nameless(bare):
        return text
    if match := re.fullmatch(_BEHIND, bare):
        return f"{match[1]}（{match[2]}）{notes}"
    match = re.fullmatch(_BEFORE, bare) if len(bare) > LONGEST else None
    return f"{match[2]}（{match[1]}）{notes}" if match and not re.search(_POST, match[2]) else text


def is_likely_name(text: str) -> bool:
    """Tell whether a text begins with a known surname and is as long as a name, or is made like the names of peoples
    that have none. No such list is complete: a name that is not likely may still be one.

    >>> [*map(is_likely_name, ("钱夏至", "欧阳立春", "扎西顿珠", "阿依·买买提", "无效", "王", "扎西已退出"))]
    [True, True, True, True, False, False, False]
    """
    if not (1 < len(text) <= _LONGEST_DOTTED and all(map(_begins_chinese, text.replace("·", "")))):
        return False
    if len(text) < LONGEST and text[0] in _SURNAME + _RARER and "·" not in text:
        return True
    if len(text) <= LONGEST and text[:2] in _DOUBLE:
        return True
    sounds = sum(letter in _SOUNDS for letter in text)
    return sounds > 1 and 3 * sounds >= (1 if "·" in text else 2) * len(text)


def is_unit(note: str) -> bool:
    """Tell whether what stands beside a name says where somebody works, and not 女 or 主任."""
    return re.search(_UNIT, note[:LONGEST_TOLD]) is not None


def ends_as_post_or_unit(note: str) -> bool:
    """Tell whether a note is a post or a unit, and nothing follows."""
    return re.search(f"(?:{_POST}|{_UNIT})$", note[-LONGEST_TOLD:]) is not None


def is_nameless(text: str) -> bool:
    """Tell whether a text gives a surname and a post, but no name.

    >>> [is_nameless(text) for text in ("王主任", "欧阳书记", "王局", "老钱", "钱支书", "王小满")]
    [True, True, True, True, True, False]
    """
    return _begins_chinese(text.strip()) and re.fullmatch(_NAMELESS, "".join(text.split())) is not None


def _begins_chinese(text: str) -> bool:
    return "\u3400" <= text[:1] <= "\u9fff"


def is_a_name(heading: str) -> bool:
    """Whether a heading is likely somebody's, however it is spaced, numbered or annotated: 1.王 芳（女）."""
    return not heading.isascii() and is_likely_name(normalise(ADDED.sub("", heading[:40])).key)


def says_more(text: str) -> bool:
    """Tell whether a text holds more than a name, and nobody can tell for certain where the name ends.

    >>> [says_more(text) for text in ("钱夏至财政所所长", "钱夏至2组", "钱夏至", "阿布都热合曼")]
    [True, True, False, False]
    """
    bare = "".join(text.split())
    if not bare.isalpha() and re.fullmatch(rf"{_HAN}+\d+.*", bare):
        return True
    return LONGEST < len(bare) <= LONGEST_TOLD and "·" not in bare and re.fullmatch(_MORE, bare) is not None


def holds_another(text: str, known: Container[str]) -> bool:
    """Tell whether a text is the name of somebody else with something before or behind it; `known` as in `are_two`.

    >>> [holds_another(text, {"钱夏至", "王红"}) for text in ("老钱夏至", "王红女士长", "王红梅", "欧阳王红")]
    [True, True, False, False]
    """
    if not (LONGEST <= len(text) <= LONGEST_TOLD and all(map(_begins_chinese, text))):
        return False
    cuts = [(text[:at], text[at:]) for at in range(1, len(text))]
    parts = {part for cut in cuts for part in cut if len(part) > 2 or len(text) > LONGEST}
    return any(len(part) > 1 and part in known for part in parts)


def are_two(text: str, known: Container[str]) -> bool:
    """Tell whether a text is two names without anything between them; `known` are those that stand alone elsewhere.

    >>> [are_two(text, ()) for text in ("钱夏至孙立冬", "李明和王红", "阿布都热合曼", "欧阳明华", "张和平")]
    [True, True, False, False, False]
    >>> [are_two(text, ()) for text in ("李明王芳", "张杨子涵", "白玛罗布")]
    [True, False, False]
    >>> are_two("李明王红", {"李明", "王红"})
    True
    """
    if len(text) < LONGEST:
        return False
    if re.fullmatch(_TWO_SHORT, text) and sum(letter in _SOUNDS for letter in text) < 2:  # unlike 白玛罗布
        return True
    cuts = [(text[:at], text[at:]) for at in range(2, len(text) - 1)] if re.fullmatch(f"{_HAN}{{4,8}}", text) else []
    return re.fullmatch(_TWO, text) is not None or any(first in known and second in known for first, second in cuts)
