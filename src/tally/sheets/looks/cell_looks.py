"""How cells look: what a person sees of a cell where that is not what it holds.

A ○ that the typist crossed out instead of deleting it is no approval any more; a letter O in the font Wingdings 2 is
a × for everybody but a program; white letters on white are none. Styles say so, and no fast reader gives them. Of each
format's styles only those that tell something are kept, and only their cells are looked at.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Mapping
from dataclasses import replace

from tally.domain.frozen import frozen
from tally.sheets.looks.colours import RED, Dress, dress_of
from tally.sheets.looks.number_format import adds_words, shown, tells
from tally.sheets.table import Flaw

BLACK, WHITE = 0x000000, 0xFFFFFF
BOLD = 600  # the weight of a font, in thousandths
TOO_SMALL = 4  # points; nobody reads letters below
_SMALL, _LARGE = 8, 16  # points; tables are set between
_ALIKE = 24  # of 255, in red, green and blue: a colour on another one that near is not seen
SIGNS: Mapping[str, Mapping[str, str]] = {  # what the keys give in fonts that hold signs in place of letters
    "wingdings": {"û": "×", "ü": "√", "ý": "☒", "þ": "☑", "¡": "○", "¨": "□", "o": "□", "x": "☒", "l": "●", "m": "○"},
    "wingdings 2": {"O": "×", "P": "√", "Q": "☒", "R": "☑", "S": "☒", "T": "☒", "£": "□"},
    "webdings": {"a": "√", "r": "×", "c": "□", "n": "●"},
    "wingdings 3": {},
    "marlett": {"a": "√", "b": "√", "r": "×"},
}
_PRIVATE = 0xF000  # where programs put the signs of such a font that were inserted from a table


@frozen
class Font:
    """What of a font tells how a text looks; size in points, colour as 0xRRGGBB, None if not known."""

    struck: bool = False
    size: float = 11
    colour: int | None = BLACK
    name: str = ""
    stressed: bool = False  # bold, italic or underlined

    def under(self, code: str) -> Font:
        """Return the font as a number format shows it: one that begins with [Red] colours what the cell holds."""
        return replace(self, colour=RED) if code.lower().startswith(("[red]", "[红色]")) else self

    def dress(self, fill: int | None, *, framed: bool = False, crossed: bool = False, ringed: bool = False) -> Dress:
        """Return the colours of a cell in this font; a size in which no table is set stands out as bold does, and
        lines through a cell as a ground of its own: an empty one shows nothing else. A cell is `framed` by heavy lines
        above and below, and `ringed` by any red one.

        >>> Font(size=14).dress(WHITE), Font(size=20).dress(WHITE) == Font(stressed=True).dress(WHITE)
        ((None, None), True)
        """
        stressed = self.stressed or framed or not _SMALL < self.size < _LARGE
        return dress_of(RED if ringed and fill == WHITE else None if crossed else fill, self.colour, stressed=stressed)


@frozen
class Look:
    """How a style, or the parts of a text with fonts of their own, show what a cell holds.

    `flaw` is what it does to any text; `format` a number format that may show another sign, `signs` the font of signs
    that letters stand in, `text` the whole text as it is seen where that is known, `ink` the colour of a part of it.
    """

    flaw: Flaw | None = None
    format: str = ""
    signs: str = ""
    text: str | None = None
    ink: int | None = None

    @property
    def of_texts(self) -> bool:
        """Whether some text looks otherwise; else only figures do."""
        tried = (self.seen(sign, figure=False)[1] for sign in "○×")  # two: a format may show one of them for any text
        return self != replace(PLAIN, format=self.format) or any(flaw is not None for flaw in tried)

    def seen(self, held: str, *, figure: bool) -> tuple[str, Flaw | None]:
        """Return what a person sees of a cell that holds this, and why that is not to be trusted or not as it is held.

        >>> Look(format='[=1]"√"').seen("1", figure=True)[0], Look(signs="wingdings 2").seen("O", figure=False)[0]
        ('√', '×')
        """
        if not held or self.flaw is not None:
            return held, self.flaw if held.strip() else None
        text = shown(self.format, held, figure=figure) if self.format else None
        text = held if text is None else text
        if not text.strip() and (held.strip() or not self.text):
            return held, Flaw.UNSEEN if held.strip() else None
        if self.text is not None:
            text = self.text
        elif self.signs:
            text = signs_of(text, self.signs)
        if text != held:
            return text, Flaw.SHOWN_OTHERWISE
        return text, Flaw.WORDED if (figure or "@" in self.format) and adds_words(self.format) else None


PLAIN = Look()


def look_of(font: Font, fill: int | None, code: str = "", *, crossed: bool = False) -> Look:
    """Return how a style shows what a cell holds.

    `fill` is the colour behind the text, None where it is no single one; `code` the number format; `crossed` whether
    lines run through the cell from corner to corner.

    >>> look_of(Font(), WHITE), look_of(Font(struck=True), WHITE).flaw
    (Look(flaw=None, format='', signs='', text=None, ink=None), <Flaw.STRUCK: 'struck out'>)
    >>> look_of(Font(colour=0xFEFEFE), WHITE).flaw
    <Flaw.UNSEEN: 'not to be seen'>
    """
    flaw = None
    if font.struck:
        flaw = Flaw.STRUCK
    elif crossed:
        flaw = Flaw.CROSSED
    elif font.size < TOO_SMALL or alike(font.colour, fill):
        flaw = Flaw.UNSEEN
    signs = font.name.strip().lower()
    return Look(flaw, code if code and tells(code) else "", signs if signs in SIGNS else "")


def look_of_part(font: Font, fill: int | None) -> Look:
    """Return how a part of a text looks in a font of its own, whose colour no style of a cell tells."""
    return replace(look_of(font, fill), ink=dress_of(fill, font.colour)[1])


def alike(colour: int | None, fill: int | None) -> bool:
    """Tell whether text of one colour is not seen on the other; of a colour that is not known, no.

    >>> alike(0xF2F2F2, WHITE), alike(0xD9D9D9, WHITE), alike(0xFFFF00, WHITE)
    (True, False, False)
    """
    if colour is None or fill is None:
        return False
    return all(abs((colour >> shift & 0xFF) - (fill >> shift & 0xFF)) < _ALIKE for shift in (0, 8, 16))


def signs_of(text: str, font: str) -> str:
    """Return what letters look like in a font of signs; � stands for one that is not known.

    >>> signs_of("P", "wingdings 2"), signs_of("\\uf0fc", "wingdings"), signs_of("甲h", "webdings")
    ('√', '√', '甲�')
    """
    letters = (chr(ord(letter) - _PRIVATE) if 0xF020 <= ord(letter) < 0xF100 else letter for letter in text)
    return "".join(SIGNS[font].get(letter, "�" if " " < letter < "Ā" else letter) for letter in letters)


def of_parts(whole: Look, parts: list[tuple[str, Look | None]]) -> Look:
    """Return how a text of several fonts looks in a cell; a part without a font of its own looks as the cell does.

    >>> struck = Look(flaw=Flaw.STRUCK)
    >>> of_parts(PLAIN, [("○", struck), (" ", None)]).flaw, of_parts(PLAIN, [("○", struck), ("×", None)]).flaw
    (<Flaw.STRUCK: 'struck out'>, <Flaw.PARTLY_STRUCK: 'struck out in part'>)
    """
    looks = [(text, whole if look is None else look) for text, look in parts if text.strip()]
    flaws = {look.flaw for _, look in looks}
    if len(flaws) == 1:
        flaw = flaws.pop()
    elif Flaw.STRUCK in flaws:
        flaw = Flaw.PARTLY_STRUCK
    else:
        flaw = Flaw.UNSEEN if flaws else None
    text = "".join(signs_of(text, look.signs) if look.signs else text for text, look in looks)
    inks = [look.ink for _, look in looks if look.ink is not None]
    ink = min(inks, key=Counter(inks).__getitem__, default=None)  # the rarest is the one that sets a name apart
    return replace(whole, flaw=flaw, signs="", text=text if any(look.signs for _, look in looks) else None, ink=ink)


Cells = dict[tuple[int, int], tuple[Look, bool]]  # where cells stand, how they look, whether they hold a figure


def as_seen(
    cells: Cells, held: Callable[[int, int], str]
) -> tuple[dict[tuple[int, int], str], dict[tuple[int, int], Flaw]]:
    """Return the cells that show another text than they `held`, and why each that looks otherwise does."""
    texts: dict[tuple[int, int], str] = {}
    flaws: dict[tuple[int, int], Flaw] = {}
    known: dict[tuple[Look, str, bool], tuple[str, Flaw | None]] = {}
    for at, (look, figure) in cells.items():
        key = (look, held(*at), figure)
        if key not in known:
            known[key] = look.seen(key[1], figure=figure)
        seen, flaw = known[key]
        if flaw is not None:
            flaws[at] = flaw
        if seen != key[1]:
            texts[at] = seen
    return texts, flaws
