"""Where in an .xlsx workbook cells are not shown plainly and whole (哪一列的样子).

A trait names sheet and column, and how many cells have it: the line through a heading is then no licence for lines
through ballots, rows may still be sorted, and styles that no cell has are nobody's business.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cache
from hashlib import sha256
from itertools import product
from xml.etree.ElementTree import Element, fromstring
from zipfile import ZipFile

from tally.domain.regex import regex
from tally.sheets.looks.styles import Colours
from tally.sheets.markup.known_parts import BOOK, STYLES, TEXTS, THEME, links, local
from tally.sheets.shown.cell_forms import ON, Form, form_of, forms_of, is_faint, not_plain
from tally.sheets.table import address, column_of

At = tuple[int, int]  # row and column, from 1
_WITHOUT_TEXT = ("crossed:", "covered:", "coloured:")  # what is seen of an empty cell too
_MOST_CELLS = 2_000_000
_WIDTH, _HEIGHT, _LINE = 8.7, 14.0, 1.2  # letters and points where nothing is said; a line to the size of its letters
_TALL = 33.3  # points: more than two lines, and no round figure that saving would cross
_A_MOMENT = regex(r"[45]\d{4}(\.\d+)?|0\.\d+")  # days since 1900: from 2009 on, or a part of one
_DENIAL = regex("有?不|未")
_COMPARES = regex(r"([=>]|COUNTIFS?\([^()]*,)$")
_PLAIN_TABLE = regex(r"(TableStyle(Light|Medium)\d+)?")


def cell_traits(package: ZipFile) -> Iterator[str]:
    """Yield the traits of every sheet; raises LookupError or ValueError where parts do not fit each other."""
    book = _Book(package)
    # LibreOffice saves the sheet of a chart as a worksheet.
    parts = {key: target for key, kind, target in links(package, BOOK) if kind in ("worksheet", "chartsheet")}
    for one in fromstring(package.read(BOOK)).iterfind("{*}sheets/*"):
        for part in (parts[value] for key, value in one.attrib.items() if key.endswith("}id") and value in parts):
            sheet = _Sheet(book, one.get("name", ""), fromstring(package.read(part)))
            yield from (f"sheet:{sheet.name}", *sheet.forms(), *sheet.cuts(), *sheet.slid(), *sheet.spaces())
            for _, kind, target in links(package, part):
                if kind == "table":
                    yield from sheet.table(fromstring(package.read(target)))
                elif kind == "drawing":
                    drawn = len(fromstring(package.read(target)))
                    yield from (f"drawn:{sheet.name} {number + 1}" for number in range(drawn))
                    files = (file for _, kind, file in links(package, target) if kind == "image")
                    yield from (f"picture:{sheet.name} {sha256(package.read(file)).hexdigest()[:8]}" for file in files)


def spaces_round(text: str, place: str) -> Iterator[str]:
    """Yield the trait of a text that has spaces before or after it."""
    if text.strip() and (spaces := len(lines := text.replace("\r", "")) - len(lines.strip())):
        yield f"spaces:{place} ×{spaces}"


class _Book:
    """What the sheets of a workbook share."""

    def __init__(self, package: ZipFile) -> None:
        there = {name: package.read(name) for name in (STYLES, TEXTS, THEME) if name in package.namelist()}
        self.styles, self.texts = (fromstring(there.get(name, b"<none/>")) for name in (STYLES, TEXTS))
        self.colours = Colours(there.get(THEME, b""))
        self.colours.renumber(self.styles)
        self.forms = list(forms_of(self.styles, self.colours))
        self.changes = self.styles.findall("{*}dxfs/*")
        self.letter = form_of(self.styles.findall("{*}fonts/*")[:1], self.colours).size  # widths are counted in these

    def held(self, cell: Element) -> Element:
        """Return what holds a cell's text."""
        return self.texts[int(number)] if cell.get("t") == "s" and (number := cell.findtext("{*}v")) else cell


class _Sheet:
    """One sheet, with the texts of the cells that hold something: "" of a number, of a formula the longest it names."""

    def __init__(self, book: _Book, name: str, root: Element) -> None:
        self.book, self.name, self.root = book, name, root
        self.rows: dict[int, Element] = {}
        self.cells: dict[At, Element] = {}
        number = 0
        for row in root.iterfind("{*}sheetData/*"):  # what does not say where it stands comes next
            number, column = int(row.get("r", number + 1)), 0
            self.rows[number] = row
            for cell in row:
                column = _at(cell.attrib["r"])[1] if "r" in cell.attrib else column + 1
                self.cells[number, column] = cell
        shared: dict[str, str | None] = {}
        for formula in root.iterfind(".//{*}f[@si]"):  # Excel writes a formula that was filled along only once
            formula.text = shared.setdefault(formula.attrib["si"], formula.text)
        self.texts = {at: text for at, cell in self.cells.items() if (text := _text(book.held(cell))) is not None}
        self.merged = {area[0]: area[1] for area in map(_area, root.iterfind("{*}mergeCells/*"))}
        self.usual = next(root.iterfind("{*}sheetFormatPr"), Element("none"))
        self.column = cache(self._column)

    def _column(self, number: int) -> Mapping[str, str]:
        columns = (one.attrib for one in reversed(self.root.findall("{*}cols/*")))
        return next((one for one in columns if int(one["min"]) <= number <= int(one["max"])), {})

    def _style(self, at: At) -> int:
        """LibreOffice gives a cell without a style that of its row or column."""
        own = self.cells[at].get("s") if at in self.cells else None
        return int(own or self.rows[at[0]].get("s") or self.column(at[1]).get("style", "0"))

    def _place(self, column: int) -> str:
        return f"{self.name}!{address(0, column - 1).rstrip('1')}"

    def forms(self) -> Iterator[str]:
        """Yield what styles and conditional formats do to cells, also to the empty ones between the others."""
        rows, columns = ({at[way] for at in self.texts} for way in (0, 1))
        if len(rows) * len(columns) > _MOST_CELLS:
            raise ValueError(self.name)
        rules = dict.fromkeys(self._rules())
        for rule in self.root.iterfind(".//{*}cfRule"):
            drawn = (one for one in rule if local(one.tag) in ("colorScale", "dataBar", "iconSet"))
            yield from (f"rule:{self.name} {local(one.tag)}" for one in drawn)
        yield from (f"{trait} {self.name}!*" for rule in rules for trait in rule.traits)
        yield from (trait for view in self.root.iterfind("{*}sheetViews/*") for trait in not_plain(view))
        under = {
            at
            for (top, left), (bottom, right) in self.merged.items()
            for at in product(rows.intersection(range(top, bottom + 1)), columns.intersection(range(left, right + 1)))
        }.difference(self.merged)
        cells = (at for at in product(rows, columns) if at not in under)
        alike = Counter((at[1], self._style(at), self._runs(at), self._is_dated(at)) for at in cells)
        found: Counter[str] = Counter()
        for (column, style, runs, dated), times in alike.items():
            forms = [_unmasked(one) if dated and one.dated else one for one in self.book.forms[style]]
            for trait in _traits(forms, runs, list(rules)):
                found[f"{trait} {self._place(column)}"] += times
        yield from (f"{trait} ×{times}" for trait, times in found.items())

    def _is_dated(self, at: At) -> bool:
        """Whether a cell holds a day or a time, which the format of one shows as what it is."""
        cell = self.cells.get(at)
        if cell is None or cell.get("t", "n") != "n" or cell.find("{*}f") is not None:
            return False
        return _A_MOMENT.fullmatch(cell.findtext("{*}v") or "") is not None

    def _rules(self) -> Iterator[Form]:
        for rule in self.root.iterfind(".//{*}cfRule"):
            changes = [self.book.changes[int(at)]] if (at := rule.get("dxfId")) else rule.findall("{*}dxf")
            yield from (form_of(list(one), self.book.colours, conditional=True) for one in changes)

    def _runs(self, at: At) -> tuple[Form, ...] | None:
        """Return the fonts that parts of a cell's text have of their own; None of an empty cell."""
        if at not in self.texts:
            return None
        fonts = (one for one in self.book.held(self.cells[at]).iter() if one.tag.endswith("}rPr"))
        return tuple(form_of([font], self.book.colours) for font in fonts)

    def spaces(self) -> Iterator[str]:
        """Yield the spaces round texts as they are stored: unless told to keep them, one program does, another not."""
        for column, held in {(at[1], self.book.held(self.cells[at])) for at in self.texts}:
            yield from spaces_round(_typed(held), self._place(column))

    def slid(self) -> Iterator[str]:
        """Yield how many tall rows have their cells at different heights: one then seems to be of the next row."""
        tall = {number for number, row in self.rows.items() if float(row.get("ht", self._height)) >= _TALL}
        levels = {(at[0], self.book.forms[self._style(at)][0].level) for at in self.texts if at[0] in tall}
        if rows := sum(times > 1 for times in Counter(row for row, _ in levels).values()):
            yield f"slid:{self.name} ×{rows}"

    @property
    def _height(self) -> float | str:
        return self.usual.get("defaultRowHeight") or _HEIGHT

    def cuts(self) -> Iterator[str]:
        """Yield what share of the texts of each length has room in a column.

        They are `cut` where nothing is left, or another word may be (of 不赞成, 赞成); the others are merely `tight`.
        """
        least: dict[str, float] = {}
        words, cut = set(self.texts.values()), set()
        for at, text in self.texts.items():
            hidden = self.rows[at[0]].get("hidden") in ON  # such rows are named as what they are
            if text and not hidden and (share := self._share(at, text)) < 1:
                key = f"{self._place(at[1])} ({len(text)})"
                least[key] = min(share, least.get(key, 1))
                ends = (text[start:] for start in range(1, len(text)))
                if share * len(text) < 1 or _DENIAL.match(text) or not words.isdisjoint(ends):
                    cut.add(key)
        yield from (f"{'cut' if key in cut else 'tight'}:{key} {share:.0%}" for key, share in least.items())

    def _share(self, at: At, text: str) -> float:
        form, (bottom, right) = self.book.forms[self._style(at)][0], self.merged.get(at, at)
        size = max(one.size for one in self._runs(at) or (form,)) or 1
        columns, row = map(self.column, range(at[1], right + 1)), self.rows[at[0]]
        width = sum(_measure(one, "width", self.usual.get("defaultColWidth") or _WIDTH) for one in columns)
        height = _measure(row.attrib, "ht", self._height) + (bottom - at[0]) * _HEIGHT
        across = width * self.book.letter / size / len(text.encode("gb18030"))  # as many bytes as it is letters wide
        fixed = at in self.merged or (row if "ht" in row.attrib else self.usual).get("customHeight") in ON
        lines = height / size / _LINE if fixed or not height else len(text)
        if form.wraps and across < 1 and _DENIAL.match(text):  # whole letters on whole lines: one less is the contrary
            return min(lines, max(int(across * len(text)), 1) * max(int(lines), 1) / len(text))
        if form.wraps:
            return min(lines, across * max(lines, 1))
        spills = width and form.from_the_left and at not in self.merged and (at[0], right + 1) not in self.texts
        return lines if spills else min(lines, across)

    def table(self, table: Element) -> Iterator[str]:
        """Yield a table (表格), the names of its columns where they are not those in its cells, a style of its own."""
        yield f"table:{self.name}"
        (top, left), _ = _area(table)
        headed = table.get("headerRowCount") != "0"
        for column, one in enumerate(table.iterfind("{*}tableColumns/*"), left):
            name = "".join(re.sub("_x000[aAdD]_", "", one.get("name", "")).split())
            if headed and name != "".join(self.texts.get((top, column), "").split()):
                yield f"heading:{self._place(column)} {name}"
        own = {one.get("name") for one in self.book.styles.iterfind("{*}tableStyles/*")}
        for style in (one.get("name", "") for one in table.iterfind("{*}tableStyleInfo")):
            if style in own or not _PLAIN_TABLE.fullmatch(style):
                yield f"form:{style}"


def _unmasked(form: Form) -> Form:
    return replace(form, traits=form.traits - {"masked:"})


def _traits(forms: Sequence[Form], runs: Sequence[Form] | None, rules: Sequence[Form]) -> set[str]:
    """Return the traits of one cell. Any rule of its sheet may come to hold for it, and two at once."""
    traits = {trait for form in (*forms, *(runs or ())) for trait in form.traits}
    if runs is None:
        return {trait for trait in traits if trait.startswith(_WITHOUT_TEXT)}
    own = [(run, form) for form in forms for run in (form, *runs)]
    if any(is_faint(*one) for one in own):
        return traits | {"masked:"}
    ruled = any(is_faint(first, second, *one) for first, second, one in product(rules, rules, own))
    return traits | {"rule:"} if ruled else traits


def _measure(said: Mapping[str, str], key: str, usual: float | str) -> float:
    return 0 if said.get("hidden") in ON else float(said.get(key, usual))


def _text(held: Element) -> str | None:
    parts = {local(one.tag): one for one in held}
    if "f" in parts:
        pieces = (parts["f"].text or "").split('"')  # what a formula compares with, it does not show
        named = (text for before, text in zip(pieces[::2], pieces[1::2], strict=False) if not _COMPARES.search(before))
        return max(named, key=len, default="")
    if "v" in parts:
        return (parts["v"].text or None) and (parts["v"].text if held.get("t") == "str" else "")
    return _typed(held).strip() or None


def _typed(held: Element) -> str:
    inline = next((one for one in held if local(one.tag) == "is"), held)
    runs = (one for one in inline if local(one.tag) in ("t", "r"))
    return "".join(text for one in runs for text in one.itertext())


def _at(cell: str) -> At:
    letters = cell.rstrip("0123456789")
    return int(cell.removeprefix(letters)), column_of(letters.encode())


def _area(part: Element) -> tuple[At, At]:
    corners = part.attrib["ref"].split(":")
    return _at(corners[0]), _at(corners[-1])
