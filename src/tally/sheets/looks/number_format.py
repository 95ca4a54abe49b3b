"""Number formats that show another sign than the cell holds: `[=1]"√";[=2]"×"` over figures, `;;;` over anything.

Most formats show the cell's own figures or text in some dress; of those nothing is said here.
"""

from __future__ import annotations

import re
from dataclasses import replace
from functools import lru_cache
from operator import eq, ge, gt, le, lt, ne

from tally.domain.frozen import frozen
from tally.domain.regex import regex

MOST_SECTIONS = 4  # more than nought, less, nought, texts
OVERFLOW = "####"  # what is shown where no section is for the figure
_PIECE = regex(
    r'"(?P<quoted>[^"]*)"?|\\(?P<escaped>.?)|[_*].?|\[(?P<bracket>[^\]]*)\]?|(?P<end>;)|(?P<other>.)', re.DOTALL
)
_CONDITION = regex(r"(<=|>=|<>|<|>|=)\s*(-?[0-9.]+)")
_COMPARE = {"<=": le, ">=": ge, "<>": ne, "<": lt, ">": gt, "=": eq}
_ELAPSED = regex(r"[hms]+", re.IGNORECASE)
_WHITE = regex(r"white|白色|(color|颜色) ?0?2", re.IGNORECASE)  # on white paper that shows nothing
_FIGURES, _ONLY_IF_ANY = frozenset("0?@"), "#"
DASHES = frozenset("-—–－ ")
VERDICT = regex("[废删错误改疑退不○×√]|无效|弃权|反对|赞成|重复")  # beside what a cell holds, these are no dress
_DRESS = regex(  # all that is known to be nothing else
    r"(?i)[\s\d.,:/()（）：%$¥￥#№—–－+-]|[第号票张份名人位个组团箱页届次年月日时分秒元万岁共计]"
    r"|[编序]号|[合小总]计|[选得]票|周岁|[上下]午|星期|no"
)


@frozen
class _Section:
    """What one section shows: its fixed `text`, and whether the figure or text of the cell itself stands in it.

    `some` is whether it shows a figure only where it is not nought (`#`); `test` for which figures it is.
    """

    text: str
    itself: bool
    some: bool
    test: tuple[str, float] | None

    def holds(self, figure: float) -> bool:
        return self.test is None or bool(_COMPARE[self.test[0]](figure, self.test[1]))

    def shows(self, held: str, figure: float | None) -> str | None:
        if self.itself or (self.some and figure != 0):
            return held + self.text if self.text and VERDICT.search(self.text) else None
        return self.text


def shown(code: str, text: str, *, figure: bool) -> str | None:
    """Return what a format shows of a cell instead of its text, None where it shows that.

    `figure` is whether the cell holds a number. A dash for nought is how amounts are written, and no sign.

    >>> shown('[=1]"√";[=2]"×"', "1", figure=True), shown('"○"', "1", figure=True), shown('"○"', "×", figure=False)
    ('√', '○', None)
    >>> shown(";;;", "○", figure=False), shown('"第"0"票"', "12", figure=True), shown("0;-0;;@", "0", figure=True)
    ('', None, '')
    >>> shown("[White]@", "○", figure=False), shown("[Color2]0", "1", figure=True), shown("[Red]@", "○", figure=False)
    ('', '', None)
    """
    sections = _sections(code)
    if not figure:
        return sections[-1].shows(text, None) if len(sections) == MOST_SECTIONS or "@" in code.split(";")[-1] else None
    try:
        value = float(text)
    except ValueError:
        return None  # a day, a time, yes or no
    if any(section.test for section in sections):
        section = next((section for section in sections[:3] if section.holds(value)), None)
        return OVERFLOW if section is None else section.shows(text, value)
    if value < 0:
        found = sections[0 if len(sections) == 1 else 1].shows(text, value)
        return f"-{found}" if found and len(sections) == 1 else found
    return sections[2 if value == 0 and len(sections) > 2 else 0].shows(text, value)


def tells(code: str) -> bool:
    """Whether a format may show another sign than the cell holds."""
    return adds_words(code) or any(not section.itself for section in _sections(code))


@lru_cache(1024)
def adds_words(code: str) -> bool:
    """Whether a format shows something beside what a cell holds that is not known to be mere dress.

    >>> adds_words('0"（撕毁）"'), adds_words('"第"0"号"'), adds_words('yyyy"年"m"月"')
    (True, False, False)
    """
    return any((section.itself or section.some) and _DRESS.sub("", section.text) for section in _sections(code))


@lru_cache(1024)
def _sections(code: str) -> tuple[_Section, ...]:
    sections: list[_Section] = []
    text, itself, some, test, white = "", False, False, None, False
    for piece in _PIECE.finditer(code + ";"):
        if piece["end"]:
            sections.append(_Section("", False, False, test) if white else _Section(text.strip(), itself, some, test))
            text, itself, some, test, white = "", False, False, None, False
        elif piece["bracket"] is not None:
            condition = _CONDITION.fullmatch(piece["bracket"])
            if condition:
                test = (condition[1], float(condition[2]))
            white |= _WHITE.fullmatch(piece["bracket"]) is not None
            itself |= _ELAPSED.fullmatch(piece["bracket"]) is not None
        elif piece["other"] is None:
            text += piece["quoted"] or piece["escaped"] or ""
        elif piece["other"] in _FIGURES or (piece["other"].isascii() and piece["other"].isalpha()):
            itself = True  # letters are those of days and times, and of General
        elif piece["other"] == _ONLY_IF_ANY:
            some = True
        else:
            text += piece["other"]
    beside_figures = any(section.itself for section in sections)
    return tuple(
        replace(section, itself=section.itself or (beside_figures and bool(section.text) and {*section.text} <= DASHES))
        for section in sections[:MOST_SECTIONS]
    )
