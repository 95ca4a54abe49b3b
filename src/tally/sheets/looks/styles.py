"""The styles of an .xlsx workbook, and the texts with fonts of their own: which cells look otherwise than they read."""

from __future__ import annotations

import colorsys
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import lru_cache
from typing import TypeVar
from xml.etree.ElementTree import Element, ParseError, fromstring

from tally.domain.regex import regex
from tally.sheets.looks.cell_looks import BLACK, PLAIN, WHITE, Font, Look, look_of, look_of_part, of_parts
from tally.sheets.looks.colours import UNDRESSED, Dress, dress_of, is_red

THEME = (WHITE, BLACK)  # where a workbook has no theme: background and text
PALETTE = bytes.fromhex(  # the colours that older workbooks name by number; the last two are text and background
    "000000FFFFFFFF000000FF000000FFFFFF00FF00FF00FFFF000000FFFFFFFF000000FF000000FFFFFF00FF00FF00FFFF"
    "800000008000000080808000800080008080C0C0C08080809999FF993366FFFFCCCCFFFF660066FF80800066CCCCCCFF"
    "000080FF00FFFFFF0000FFFF8000808000000080800000FF00CCFFCCFFFFCCFFCCFFFF9999CCFFFF99CCCC99FFFFCC99"
    "3366FF33CCCC99CC00FFCC00FF9900FF6600666699969696003366339966003300333300993300993366333399333333"
    "000000FFFFFF"
)
# What a part of a text with a font of its own must have to look otherwise: most such parts only change the typeface.
TELLING = regex(rb"strike|dings|arlett|<(?:[\w.-]+:)?color\s|<(?:[\w.-]+:)?sz\s+val=.[0-3]\b", re.IGNORECASE)
_OF_THE_TEXT = (77, 81, 0x7FFF)  # numbers beyond the palette that stand for the system's colour of text
_SYSTEM = {"window": WHITE, "windowText": BLACK}
_HEAVY = ("medium", "thick", "double")
_ROOT = regex(rb"<([\w.-]+:)?sst[\s>]")
_PREFIX = regex(rb"(</?)[\w.-]+:(?=[\w.-]+[\s/>])")
_PREFIXED = regex(rb"""\s[\w.-]+:[\w.-]+=(?:"[^"]*"|'[^']*')""")

Parts = tuple[tuple[str, Font | None], ...]
T = TypeVar("T")


@dataclass(slots=True)
class Looks:
    """How the cells of a workbook look: styles that tell something by number, the colour behind each style's text, the
    shared texts with parts that tell something by number, the looks that conditional formats give (`changes`),
    and the colours of styles that have some (`dresses`) and of conditional formats (`paints`)."""

    styles: Mapping[int, Look] = field(default_factory=dict)
    fills: Sequence[int | None] = ()
    texts: Mapping[int, Parts] = field(default_factory=dict)
    colours: Colours = field(default_factory=lambda: Colours())
    changes: Sequence[Look] = ()
    dresses: Mapping[int, Dress] = field(default_factory=dict)
    paints: Mapping[str, Dress] = field(default_factory=dict)
    _known: dict[tuple[int, Parts], Look] = field(default_factory=dict)

    def of_cell(self, style: int, parts: Parts = ()) -> Look:
        """Return how a cell looks that has this style, and a text of these parts."""
        whole = self.styles.get(style, PLAIN)
        if not parts:
            return whole
        if (style, parts) not in self._known:
            fill = self.fills[style] if style < len(self.fills) else WHITE
            looks = [(text, None if font is None else look_of_part(font, fill)) for text, font in parts]
            self._known[style, parts] = of_parts(whole, looks)
        return self._known[style, parts]


class Colours:
    """The colours that a workbook's styles name: by themselves, by number, or by their place in its theme."""

    def __init__(self, theme: bytes = b"") -> None:
        self._theme = _theme(theme) if theme else THEME
        self._palette = PALETTE

    def renumber(self, styles: Element) -> None:
        """Take the colours that a workbook gives the numbers itself."""
        groups = [group for group in _children(styles, "colors") if _local(group) == "indexedColors"]
        own = [colour.get("rgb", "")[-6:] for group in groups for colour in group]
        given = b"".join(int(colour, 16).to_bytes(3) for colour in own[:64] if _number(colour, 16) is not None)
        self._palette = given + PALETTE[len(given) :]

    def of(self, element: Element | None, automatic: int | None = BLACK, odd: int | None = None) -> int | None:
        """Return the colour of an element such as `<color theme="1" tint="-0.5"/>`; `automatic` where it names none,
        and `odd` where programs make of it what they like."""
        if element is None:
            return automatic
        given, at = element.attrib, _number(element.get("theme", ""))
        if at is not None and at < len(self._theme):  # it outweighs a colour given beside it
            colour = self._theme[at]
        elif "rgb" in given:
            colour = _number(given["rgb"][-6:], 16)
        elif "theme" in given:
            return None
        elif (at := _number(given.get("indexed", ""))) is None or at in _OF_THE_TEXT:
            colour = automatic
        else:
            colour = int.from_bytes(self._palette[3 * at : 3 * at + 3]) if 3 * at < len(PALETTE) else None
        return odd if colour is None else _tinted(colour, given["tint"]) if "tint" in given else colour


def read_styles(styles: Element, colours: Colours) -> Looks:
    """Return the looks that the part `xl/styles.xml` defines."""
    colours.renumber(styles)
    formats = {element.get("numFmtId"): element.get("formatCode", "") for element in _children(styles, "numFmts")}
    fonts = [_font(font, colours) for font in _children(styles, "fonts")]
    fills = [_fill(fill, colours) for fill in _children(styles, "fills")]
    crossed = [_is_crossed(border) for border in _children(styles, "borders")]
    red = [_is_ringed(border, colours) for border in _children(styles, "borders")]
    heavy = [_is_framed(border) for border in _children(styles, "borders")]
    looks: dict[int, Look] = {}
    behind = []
    dresses: dict[int, Dress] = {}
    for number, cell in enumerate(_children(styles, "cellXfs")):
        fill = _of(fills, cell.get("fillId"), WHITE)
        behind.append(fill)
        font = _of(fonts, cell.get("fontId"), Font())
        ringed = _of(red, cell.get("borderId"), False)
        lines = _of(crossed, cell.get("borderId"), False)
        framed = _of(heavy, cell.get("borderId"), False)
        code = formats.get(cell.get("numFmtId"), "")
        if (dress := font.under(code).dress(fill, framed=framed, crossed=lines, ringed=ringed)) != UNDRESSED:
            dresses[number] = dress
        look = look_of(font, fill, code, crossed=lines)
        if look != PLAIN:
            looks[number] = look
    changes = [change_of(change, colours) for change in _children(styles, "dxfs")]
    changed = (_changed(change, colours) for change in _children(styles, "dxfs"))
    paints = {str(number): dress_of(fill, font.colour) for number, (font, fill, _) in enumerate(changed)}
    return Looks(looks, behind, colours=colours, changes=changes, dresses=dresses, paints=paints)


def _is_ringed(border: Element, colours: Colours) -> bool:
    """Whether a border has a red line: people ring a cell as they colour it."""
    return any(is_red((colours.of(colour, None), None)) for side in border for colour in side)


def _is_framed(border: Element) -> bool:
    """Whether heavy lines run above and below a cell; the frame round a table, or a line under a team, gives it one."""
    return {"top", "bottom"} <= {_local(side) for side in border if side.get("style") in _HEAVY}


def change_of(change: Element, colours: Colours) -> Look:
    """Return how a cell looks that a conditional format has changed; of what it leaves, that it is as usual."""
    return look_of(*_changed(change, colours))


def _changed(change: Element, colours: Colours) -> tuple[Font, int | None, str]:
    own = {_local(part): part for part in change}
    pattern = next(iter(own["fill"]), None) if "fill" in own else None
    behind = None if pattern is None else {_local(colour): colour for colour in pattern}
    fill = WHITE if behind is None else colours.of(behind.get("bgColor", behind.get("fgColor")), None)
    font = _font(own["font"], colours) if "font" in own else Font()
    return font, fill, own["numFmt"].get("formatCode", "") if "numFmt" in own else ""


def rich_texts(shared: bytes, colours: Colours) -> dict[int, Parts]:
    """Return the shared texts with parts that tell something, by the number under which cells name them."""
    root = _ROOT.search(shared)
    prefix = (root[1] or b"") if root else b""
    found: dict[int, Parts] = {}
    number = 0
    for item in shared.split(b"</" + prefix + b"si>")[:-1]:
        number += item.count(b"<" + prefix + b"si/>") if b"si/>" in item else 0
        if b"rPr" in item and TELLING.search(item):
            start = item.find(b">", item.rfind(b"<" + prefix + b"si")) + 1
            if parts := parts_of(item[start:], colours):
                found[number] = parts
        number += 1
    return found


def parts_of(item: bytes, colours: Colours) -> Parts:
    """Return the parts of a text, each with its own font if it has one; none for a text without such parts."""
    try:
        runs = fromstring(b"<si>" + without_prefixes(item) + b"</si>").findall("r")
    except ParseError:
        return ()  # what is no XML is found by whoever reads the texts
    return tuple(
        (run.findtext("t") or "", None if (font := run.find("rPr")) is None else _font(font, colours)) for run in runs
    )


def without_prefixes(part: bytes) -> bytes:
    """Return a piece of XML that can be parsed by itself: without prefixes, and without attributes that have one."""
    return _PREFIXED.sub(b"", _PREFIX.sub(rb"\1", part))


def _font(font: Element, colours: Colours) -> Font:
    own = {_local(element): element for element in font}
    size = own["sz"].get("val", "") if "sz" in own else ""
    name = own.get("name", own.get("rFont"))
    return Font(
        struck="strike" in own and own["strike"].get("val", "1") not in ("0", "false"),
        size=float(size) if re.fullmatch(r"\d{1,4}(\.\d+)?", size) else Font().size,
        colour=colours.of(own.get("color"), odd=WHITE),  # nobody can vouch that such a text is seen
        name="" if name is None else name.get("val", ""),
        stressed=any(own[way].get("val") not in ("0", "false", "none") for way in "biu" if way in own),
    )


def _fill(fill: Element, colours: Colours) -> int | None:
    """Return the colour behind a text, None where it is a pattern or a gradient."""
    pattern = next((element for element in fill if _local(element) == "patternFill"), None)
    if pattern is None:
        return None if len(fill) else WHITE
    kind = pattern.get("patternType", "none")
    if kind == "none":
        return WHITE
    front = next((element for element in pattern if _local(element) == "fgColor"), None)
    return colours.of(front) if kind == "solid" else None


def _is_crossed(border: Element) -> bool:
    drawn = any(border.get(way, "0") in ("1", "true") for way in ("diagonalUp", "diagonalDown"))
    return drawn and any(_local(side) == "diagonal" and side.get("style", "none") != "none" for side in border)


@lru_cache(4)  # the workbooks of one program have the same
def _theme(theme: bytes) -> tuple[int | None, ...]:
    """Return a theme's colours as styles number them: light before dark."""
    try:
        scheme = next((element for element in fromstring(theme).iter() if _local(element) == "clrScheme"), None)
    except ParseError:
        scheme = None
    if scheme is None:
        return THEME
    colours = [next(iter(colour)) for colour in scheme if len(colour)]
    found = [_in_theme(colour) for colour in colours]
    return (found[1], found[0], found[3], found[2], *found[4:]) if len(found) > 3 else THEME


def _in_theme(colour: Element) -> int | None:
    """Return a theme's colour; None of one that is named otherwise than by its value, or is lightened or darkened."""
    if len(colour):
        return None
    return _SYSTEM.get(colour.get("val", ""), _number(colour.get("lastClr", colour.get("val", "")), 16))


def _tinted(colour: int, tint: str) -> int:
    try:
        share = max(-1.0, min(1.0, float(tint)))
    except ValueError:
        return colour
    red, green, blue = ((colour >> shift & 0xFF) / 255 for shift in (16, 8, 0))
    hue, light, depth = colorsys.rgb_to_hls(red, green, blue)
    light = light * (1 + share) if share < 0 else light + (1 - light) * share
    parts = (round(255 * part) for part in colorsys.hls_to_rgb(hue, light, depth))
    return int.from_bytes(bytes(parts), "big")


def _children(styles: Element, name: str) -> Iterator[Element]:
    for group in styles:
        if _local(group) == name:
            yield from group


def _of(listed: Sequence[T], at: str | None, otherwise: T) -> T:
    number = _number(at or "0")
    return listed[number] if number is not None and number < len(listed) else otherwise


def _number(text: str, base: int = 10) -> int | None:
    try:
        return int(text, base)
    except ValueError:
        return None


def _local(element: Element) -> str:
    return str(element.tag).rpartition("}")[2]
