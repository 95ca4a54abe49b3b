"""The styles of an OpenDocument spreadsheet: how cells look that have them, by name."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace

from tally.domain.regex import regex
from tally.sheets.looks.cell_looks import BLACK, PLAIN, WHITE, Font, Look, alike, look_of
from tally.sheets.looks.colours import Dress, is_red
from tally.sheets.looks.conditions import Condition, Test, areas_of, drowning, painting, value_of
from tally.sheets.looks.picking import as_picked
from tally.sheets.markup.sheet_scan import LEAST_HEIGHT
from tally.sheets.table import Flaw

Attributes = Mapping[str, str]
_SIZE = regex(r"([0-9]+(?:\.[0-9]+)?)pt")
_COMPARED = regex(r"(=|!=|<>|>=|<=|>|<)(.+)", re.DOTALL)
_SHEET = regex(r"(?:'[^']*'|[^\s:'.]*)\.")  # before each cell of a range
_PROPERTIES = {f"style:{of}-properties" for of in ("text", "table-cell", "table-row", "table-column", "table")}
_LENGTH = regex(r"([0-9]*\.?[0-9]+)(pt|mm|cm|in)")
_POINTS = {"pt": 1, "mm": 2.835, "cm": 28.35, "in": 72}
_HEAVY = 1.5  # points of a line
_BY_NUMBER = regex(r"=(\d+)|between\((\d+),(\d+)\)")
MOST_PARENTS = 16


@dataclass(slots=True)
class _Style:
    parent: str = ""
    page: str = ""
    said: dict[str, str] = field(default_factory=dict)
    applied: list[str] = field(default_factory=list)  # under conditions
    format: str = ""  # the name of its own number format


class Styles:
    """The styles met so far, those of the document and those of the spreadsheet program's making alike."""

    def __init__(self) -> None:
        self._styles: dict[str, _Style] = {}
        self._formats: dict[str, _Style] = {}  # of texts
        self._own = _Style()
        self._fonts: dict[str, str] = {}
        self._looks: dict[str, Look] = {}
        self._dresses: dict[str, Dress] = {}

    def take(self, name: str, attributes: Attributes) -> None:
        """Take an element that begins, if it says something of a style."""
        if name == "style:style":
            self._own = _Style(attributes.get("style:parent-style-name", ""))
            for key in ("style:name", "style:display-name"):
                if key in attributes:
                    self._styles[attributes[key]] = self._own
            self._own.page = attributes.get("style:master-page-name", "")
            self._own.format = "" if (own := attributes.get("style:data-style-name", "")) == "N0" else own
        elif name.startswith("number:") and name.endswith("-style"):  # its colour is not that of the style before it
            self._own = _Style()
            if name == "number:text-style":
                self._formats[attributes.get("style:name", "")] = self._own
        elif name in _PROPERTIES:
            self._own.said |= attributes
            if family := self._fonts.get(attributes.get("style:font-name", "")):
                self._own.said["style:font-name"] = family
        elif name == "style:font-face":  # the second Wingdings 2 is called Wingdings 21
            self._fonts[attributes.get("style:name", "")] = attributes.get("svg:font-family", "")
        elif name == "style:map":
            self._own.applied.append(attributes.get("style:apply-style-name", ""))

    def look(self, name: str) -> Look:
        """Return how a style makes cells look, and with conditions of its own that it may."""
        if name not in self._looks:
            look = self._look(name)
            if look == PLAIN and any(self._look(other) != PLAIN for other in self._applied(name)):
                look = Look(Flaw.PERHAPS)
            self._looks[name] = look
        return self._looks[name]

    def part(self, name: str) -> Look:
        """Return how a style makes a part of a text look."""
        return replace(self.look(name), ink=self.dress(name)[1])

    def hides(self, attributes: Attributes) -> bool:
        """Tell whether a sheet, a row or a column is hidden, or so flat or narrow that nothing of it is seen."""
        said = self._said(attributes.get("table:style-name", ""))
        size = _LENGTH.fullmatch(said.get("style:row-height", said.get("style:column-width", ""))[:20])
        squeezed = size is not None and round(float(size[1]) * _POINTS[size[2]], 1) < LEAST_HEIGHT
        return (
            squeezed
            or said.get("table:display") == "false"
            or attributes.get("table:visibility", "visible") != "visible"
        )

    def page(self, attributes: Attributes) -> str:
        """Return the style of the pages that a sheet is printed on."""
        return self._styles.get(attributes.get("table:style-name", ""), _Style()).page

    def dress(self, name: str) -> Dress:
        """Return the colours that a style gives cells."""
        if name not in self._dresses:
            own = self._format(name).said
            in_red = is_red((None, _font(own).colour))
            self._dresses[name] = _dress({**self._said(name), **(own if in_red else {})})
        return self._dresses[name]

    def condition(self, ranges: str, attributes: Attributes) -> Iterator[Condition]:
        """Yield a conditional format of newer programs, which stands beside the cells, if it changes what is seen."""
        name, rule = attributes.get("calcext:apply-style-name", ""), attributes.get("calcext:value", "")
        look = self._look(name)
        if look == PLAIN and name in self._styles and self._styles[name].format:
            look = Look(Flaw.PERHAPS)
        areas = tuple(areas_of(_SHEET.sub("", ranges)))
        compared = _COMPARED.fullmatch(rule)
        value = value_of(compared[2].strip()) if compared else None
        how = "" if compared is None else {"!=": "<>"}.get(compared[1], compared[1])
        test = None if value is None else Test(how, value)
        if look == PLAIN or not areas:
            ends = _BY_NUMBER.fullmatch(rule)
            formula = as_picked(areas, ends.groups("")) if ends else rule.partition("formula-is(")[2][:-1]
            yield from (*painting(areas, self.dress(name), formula), *drowning(areas, self.dress(name), test))
        else:
            yield Condition(areas, look, test)

    def _format(self, name: str) -> _Style:
        """Return what a style's number format says of texts."""
        return self._formats.get(self._styles.get(name, _Style()).format, _Style())

    def _applied(self, name: str) -> list[str]:
        return self._styles[name].applied if name in self._styles else []

    def _said(self, name: str) -> dict[str, str]:
        said: dict[str, str] = {}
        for _ in range(MOST_PARENTS):
            style = self._styles.get(name)
            if style is None:
                break
            said = style.said | said
            name = style.parent
        return said

    def _look(self, name: str) -> Look:
        said = self._said(name)
        own, fill = self._format(name), _fill(said)
        hides = "fo:color" in own.said and alike(_font(own.said).colour, fill)
        code = "0;0;0;[White]@" if own.applied else "[White]@"  # figures then have formats of their own
        return look_of(_font(said), fill, code * hides, crossed=_is_crossed(said))


def _dress(said: Mapping[str, str]) -> Dress:
    lines = [said.get(f"fo:border-{side}", said.get("fo:border", "")) for side in ("top", "bottom", "left", "right")]
    widths = [float(size[1]) * _POINTS[size[2]] if (size := _LENGTH.match(line[:20])) else 0 for line in lines[:2]]
    ringed = any(is_red((_colour(line[-7:], BLACK), None)) for line in lines)
    return _font(said).dress(_fill(said), framed=min(widths) > _HEAVY, crossed=_is_crossed(said), ringed=ringed)


def _fill(said: Mapping[str, str]) -> int:
    return _colour(said.get("fo:background-color", ""), WHITE)


def _is_crossed(said: Mapping[str, str]) -> bool:
    return any(said.get(f"style:diagonal-{way}", "none") != "none" for way in ("bl-tr", "tl-br"))


def _font(said: Mapping[str, str]) -> Font:
    size = _SIZE.fullmatch(said.get("fo:font-size", ""))
    lines = (said.get(f"style:text-line-through-{key}", "none") for key in ("style", "type"))
    ways = (said.get(way, "none") for way in ("fo:font-weight", "fo:font-style", "style:text-underline-style"))
    return Font(
        struck=any(line != "none" for line in lines),
        size=float(size[1]) if size else Font().size,
        colour=_colour(said.get("fo:color", ""), BLACK),
        name=said.get("style:font-name", said.get("fo:font-family", "")).strip("'"),
        stressed=any(way not in ("none", "normal", "400") for way in ways),
    )


def _colour(text: str, automatic: int) -> int:
    return int(text[1:], 16) if re.fullmatch("#[0-9A-Fa-f]{6}", text) else automatic
