"""Which fonts draw what is typed (字体): those known to, those known not to, and the rest, which is named."""

from __future__ import annotations

import re

from tally.domain.regex import regex

_OF_SIGNS = regex(  # “Segoe UI Symbol” and its like draw ○ as ○, and are what programs fall back on for it
    "^symbol|dings|dingbat|mt ?extra|marlett|bookshelf|ms outlook|specialty|sorts|standard symbols|d050000l|euclid"
    "|bar ?code|blank|符号",
    re.IGNORECASE,
)
_OF_TEXT = regex(
    "(新?宋体|黑体|仿宋|楷体|等线|微软雅黑|方正小标宋简体|华文(宋体|中宋|仿宋|楷体)|n?simsun|simhei|fangsong|kaiti"
    "|dengxian|microsoft yahei"
    "|(pingfang|songti) sc|meiryo|(ms|ｍｓ) (mincho|gothic|明朝|ゴシック)|unifont|wenquanyi (zen|micro) hei"
    "|arial|aptos|calibri|cambria|carlito|caladea|courier( new)?|tahoma|times new roman|verdana|segoe ui( symbol)?"
    "|lucida sans|free(sans|serif)|(noto|dejavu|liberation) (sans|serif)( cjk)?( sc| symbols2?| devanagari)?)"
    "(_gb2312| light| narrow| display| ui| unicode ms)?",
    re.IGNORECASE,
)


def shows_other_signs(font: str) -> bool:
    """Whether a font is known to draw something else than the letters set in it."""
    return _OF_SIGNS.search(font.strip("'@ ")) is not None


def is_ordinary(font: str) -> bool:
    """Whether a font, and what stands in for it, is one that office programs set ordinary text in."""
    return all(_OF_TEXT.fullmatch(name.strip("' ")) for name in font.split(";") if name)
