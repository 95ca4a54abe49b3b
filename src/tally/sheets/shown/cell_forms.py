"""What a style does to the cells that have it (格式). What is plain is listed here; all else is a trait."""

from __future__ import annotations

import re
from collections.abc import Iterator
from xml.etree.ElementTree import Element

from tally.domain.frozen import frozen
from tally.domain.regex import regex
from tally.sheets.looks.cell_looks import BLACK, WHITE
from tally.sheets.looks.colours import UNDRESSED, dress_of
from tally.sheets.looks.styles import Colours
from tally.sheets.markup.known_parts import local
from tally.sheets.shown.fonts import shows_other_signs

ON, OFF = ("1", "true"), ("0", "false")
_PLAIN = regex(  # as `element.attribute=value`; colours and strokes are judged apart
    r"(?!sz|.*showZeros).*=(0|false|none)"
    r"|(b|i|u|strike|name|rFont|family|charset|scheme|\w*[cC]olor|pane|selection|border|numFmt|protection)\..*"
    r"|(left|right|top|bottom|start|end|vertical|horizontal|stop|gradientFill)\..*|sz\.val=([6-9]|[12]\d)(\.\d+)?"
    r"|vertAlign\.val=baseline|patternFill\.patternType=solid"
    r"|alignment\.(vertical=.*|wrapText=.*|readingOrder=1|horizontal=(general|left|center|right))"
    r"|sheetView\.(?!rightToLeft|showZeros=[0f]).*"
)
_CALLED = {
    "diagonal": "crossed",
    "patternType": "covered",
    "indent": "indented",
    "textRotation": "turned",
    "sz": "sized",
}
_AS_IT_IS = regex(
    r"(\[\$-\w{3,4}\])?(General|@|(#,##)?0+(\.0+)?(_.|\\? )?)(;[^;=<>@]+)?", re.IGNORECASE
)  # number formats
_BUILT_IN = dict.fromkeys(("0", "1", "2", "3", "4", "49"), "General")  # those of them that have only a number
_BUILT_IN |= dict.fromkeys(("14", "20", "21", "22", "31", "32", "33", "57", "58"), "yyyy/m/d")
_BETWEEN = r'(?:\\?[-/:., ]|"[-/:年月日时分秒 ]{1,2}"|[年月日时分秒])'
_A_DAY = regex(  # or a time: two parts of it at least
    rf"(?i)(\[\$-[\w,-]{{3,20}}\])?([ymdhs]{{1,4}}{_BETWEEN}{{1,3}}){{1,6}}[ymdhs]{{1,4}}{_BETWEEN}?(AM/PM)?(;@)?"
)
_LEAST_CONTRAST = 59.7  # of 255, in brightness: yellow on white has 29, red on black 76
_PARTS = {"font": "applyFont", "fill": "applyFill", "border": "applyBorder"}


@frozen
class Form:
    """A style, a conditional one, or the font of a part of a text; a colour is None where it says nothing of it."""

    traits: frozenset[str]
    ink: int | None
    fill: int | None
    size: float
    wraps: bool
    from_the_left: bool
    level: str  # where in its row's height the text stands
    dated: bool  # whether all that masks a cell is the format of a day or a time


def not_plain(part: Element) -> Iterator[str]:
    """Yield what a font, a fill, a border, an alignment or a view says that is not plain."""
    for one in part.iter():
        name = local(one.tag)
        if name == "gradientFill":
            yield f"covered:{one.get('type', 'linear')}"
        for key, value in one.attrib.items():
            if not _PLAIN.fullmatch(f"{name}.{key}={value}"):
                kind = _CALLED.get(name) or _CALLED.get(key)
                yield f"{kind}:{value.removesuffix('.0')}" if kind else f"form:{name if key == 'val' else key}"


def form_of(parts: list[Element], colours: Colours, *, conditional: bool = False) -> Form:
    """Return what these parts of a style come to."""
    said = {local(one.tag): one for part in parts if local(part.tag) != "border" for one in part.iter()}

    def value(name: str, key: str = "val", otherwise: str = "") -> str:
        return said[name].get(key, otherwise) if name in said else ""

    traits = {trait for part in parts for trait in not_plain(part)}
    code, font = value("numFmt", "formatCode", "?"), value("name") or value("rFont")
    struck = value("strike", otherwise="1") in ON
    if (code and not _AS_IT_IS.fullmatch(code)) or struck:
        traits.add("masked:")  # as a day, 82 votes are 22
    if shows_other_signs(font):
        traits.add(f"font:{font}")
    if code.endswith(";;") and code.count(";") > 2:
        traits.add("textless:")
    filled = value("patternFill", "patternType") == "solid"
    solid = said.get("fgColor") if filled else None
    ink = colours.of(said.get("color"), None)
    fill = colours.of(
        said.get("bgColor", solid) if conditional else solid, BLACK if filled and not conditional else None
    )
    if dress_of(WHITE if fill is None else fill, ink) != UNDRESSED:
        traits.add("coloured:")
    wraps, side = value("alignment", "wrapText") in ON, value("alignment", "horizontal")
    size, level = float(value("sz") or 11), value("alignment", "vertical") or "bottom"
    dated = not struck and _A_DAY.fullmatch(code) is not None
    return Form(frozenset(traits), ink, fill, size, wraps, side in ("", "general", "left"), level, dated)


def forms_of(styles: Element, colours: Colours) -> Iterator[tuple[Form, Form]]:
    """Yield each style of cells as it says itself, and with its parent's for what is not applied: programs differ."""
    codes = _BUILT_IN | {one.get("numFmtId", ""): one.get("formatCode", "") for one in styles.iterfind("{*}numFmts/*")}
    listed = {name: styles.findall(f"{{*}}{name}s/*") for name in (*_PARTS, "cellStyleXf")}

    def named(kind: str, at: str) -> list[Element]:
        return listed[kind][int(at) : int(at) + 1]

    def form(own: Element, parent: Element) -> Form:
        source = {key: parent if own.get(key) in OFF else own for key in (*_PARTS.values(), "applyNumberFormat")}
        parts = [part for kind, key in _PARTS.items() for part in named(kind, source[key].get(f"{kind}Id", "0"))]
        shown = Element("numFmt", formatCode=codes.get(source["applyNumberFormat"].get("numFmtId", "0"), "?"))
        return form_of([*parts, shown, *own.iterfind("{*}alignment")], colours)

    for own in styles.findall("{*}cellXfs/*") or [Element("xf")]:
        yield form(own, own), form(own, next(iter(named("cellStyleXf", own.get("xfId", "0"))), own))


def is_faint(*forms: Form) -> bool:
    """Whether a text hardly stands out from what is behind it; earlier forms lie over later ones."""
    ink = next((one.ink for one in forms if one.ink is not None), BLACK)
    fill = next((one.fill for one in forms if one.fill is not None), WHITE)
    red, green, blue = (one - other for one, other in zip(ink.to_bytes(3), fill.to_bytes(3), strict=True))
    return abs(0.299 * red + 0.587 * green + 0.114 * blue) < _LEAST_CONTRAST
