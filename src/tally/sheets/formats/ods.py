"""OpenDocument spreadsheets (.ods): cells, error values and formulas without a result in one pass over content.xml.

A fast reader shows an error value as a text or a nought and says nothing of hidden rows and merged cells, so each cell
is read where it is judged. Nothing outside the file is opened; a DOCTYPE is refused before it can expand.
"""

from __future__ import annotations

import re
from contextlib import suppress
from xml.parsers import expat

from tally.domain.message import say
from tally.domain.problem import Problems, error
from tally.domain.regex import regex
from tally.sheets.formats.ods_cell import MOST_TEXT, Cell, StrangeContent, times_of
from tally.sheets.formats.ods_colours import MOST_CELLS, colours_of
from tally.sheets.formats.ods_sheet import MOST_COLUMNS, Row, Sheet, put_cell, put_row
from tally.sheets.formats.ods_styles import Styles
from tally.sheets.formats.stored import StoredSheet
from tally.sheets.looks.page_margins import LONGEST
from tally.sheets.looks.print_area import printed_rows
from tally.sheets.markup.archive import BROKEN, SAVE_AGAIN, Archive
from tally.sheets.markup.package import MOST_SHEETS, NO_SHEETS
from tally.sheets.markup.sheet_scan import CHUNK
from tally.sheets.table import Flaw

CONTENT, STYLES, MANIFEST, TYPE = "content.xml", "styles.xml", "META-INF/manifest.xml", "mimetype"
SETTINGS = "settings.xml"
LARGEST_CONTENT, _SETTINGS_READ = 512 << 20, 1 << 20  # bytes
_NO_NOUGHTS = regex(rb'name="ShowZeroValues"[^<>]{0,80}>false<')
_SHORT = {
    "urn:oasis:names:tc:opendocument:xmlns:table:1.0": "table",
    "urn:oasis:names:tc:opendocument:xmlns:office:1.0": "office",
    "urn:oasis:names:tc:opendocument:xmlns:text:1.0": "text",
    "urn:oasis:names:tc:opendocument:xmlns:style:1.0": "style",
    "urn:oasis:names:tc:opendocument:xmlns:datastyle:1.0": "number",
    "urn:oasis:names:tc:opendocument:xmlns:drawing:1.0": "draw",
    "urn:oasis:names:tc:opendocument:xmlns:xsl-fo-compatible:1.0": "fo",
    "urn:oasis:names:tc:opendocument:xmlns:svg-compatible:1.0": "svg",
    "urn:org:documentfoundation:names:experimental:calc:xmlns:calcext:1.0": "calcext",
}
_MOST_LINES = 50  # of a page's header and footer
_CELLS = ("table:table-cell", "table:covered-table-cell")
_ASIDE = ("office:annotation", "text:ruby-text", "table:shapes", "table:dde-links")  # not what a cell itself says
_CACHE = regex(r"'.*'#\$.*", re.DOTALL)  # LibreOffice keeps what it last saw of another file in a table so named


def read_opendocument(data: bytes, shown: str) -> list[StoredSheet]:
    """Read every sheet of an .ods file.

    Raises `Problems`: those of `Archive`, T304 no spreadsheet, T305 protected by a password, T306 damaged, T307 too
    large, T310 contents that reach too far, T311 XML that is not that of a spreadsheet.
    """
    archive = Archive(data, shown)
    if not {CONTENT, TYPE} <= archive.names or b"opendocument.spreadsheet" not in archive.small(TYPE):
        raise archive.refuse("T304", say("不是 OpenDocument 表格（.ods）"), say("按真实格式改好扩展名，或另存为 .xlsx"))
    if MANIFEST in archive.names and b"encryption-data" in archive.small(MANIFEST):
        raise archive.refuse("T305", say("文件有打开密码"), say("用表格软件打开，取消密码后另存"))
    if archive.size(CONTENT) > LARGEST_CONTENT:
        raise archive.refuse("T307", say("解开后大得不像录入表，没有打开"), say("用表格软件另存为 .xlsx"))
    content = _Content(shown)
    try:
        if STYLES in archive.names:
            content.feed_styles(archive.small(STYLES))
        with archive.stream(CONTENT) as stream:
            while piece := stream.read(CHUNK):
                content.feed(piece)
        content.feed(b"", last=True)
    except (expat.ExpatError, StrangeContent):
        raise Problems([error("T311", shown, say("工作表的内容不合格式"), SAVE_AGAIN)]) from None
    except BROKEN:
        raise archive.damaged(CONTENT) from None
    if not 0 < len(content.sheets) <= MOST_SHEETS:
        raise archive.refuse("T304", *NO_SHEETS)
    hidden = _hides_noughts(archive)
    for sheet in content.sheets:
        sheet.scan.noughts_hidden = hidden
    return content.sheets


def _hides_noughts(archive: Archive) -> bool:
    """Whether the window is set to show 0 as an empty cell; in this format that holds for all sheets."""
    with suppress(KeyError, *BROKEN), archive.stream(SETTINGS) as stream:
        return _NO_NOUGHTS.search(stream.read(_SETTINGS_READ)) is not None
    return False


class _Content:
    """What the parser's events build."""

    def __init__(self, shown: str) -> None:
        self.sheets: list[StoredSheet] = []
        self._shown = shown
        self._styles = Styles()
        self._sheet: Sheet | None = None
        self._row = Row(1, "")
        self._cell: Cell | None = None
        self._aside = 0  # how deep within something that no cell says itself
        self._paragraph = 0  # how deep the open paragraph of a comment began; its words may stand in spans
        self._reading = self._commenting = self._charting = False
        self._span = ""
        self._pages: dict[str, list[str]] = {}  # the lines of header and footer, by the style of the page
        self._margins: list[str] | None = None  # those that are being read
        self._cells_left = MOST_CELLS  # whose colours are looked at
        self._parser = self._new_parser()

    def feed_styles(self, styles: bytes) -> None:
        """Take the styles that stand in a part of their own."""
        self._parser.Parse(styles, True)
        self._parser = self._new_parser()

    def feed(self, piece: bytes, last: bool = False) -> None:
        """Parse the next piece."""
        self._parser.Parse(piece, last)

    def _new_parser(self) -> expat.XMLParserType:
        parser = expat.ParserCreate(namespace_separator=" ")
        parser.buffer_text = True
        parser.StartElementHandler = self._start
        parser.EndElementHandler = self._end
        parser.CharacterDataHandler = self._characters
        parser.StartDoctypeDeclHandler = self._doctype
        return parser

    def _doctype(self, *_: object) -> None:
        raise StrangeContent

    def _start(self, long_name: str, long_attributes: dict[str, str]) -> None:
        name = _short(long_name)
        if self._aside or name in _ASIDE or (self._sheet is not None and name.startswith("draw:")):
            self._start_aside(name)
            return
        attributes = {_short(key): value for key, value in long_attributes.items()}
        if self._sheet is not None:
            self._start_inside(self._sheet, name, attributes)
        elif name == "table:table":
            visible = not self._styles.hides(attributes)
            self._sheet = Sheet(self._shown, attributes.get("table:name", ""), visible)
            self._sheet.scan.margins = self._pages.get(self._styles.page(attributes), [])[:_MOST_LINES]
            self._sheet.scan.printed = printed_rows(attributes.get("table:print-ranges", ""))
        elif name == "style:master-page":
            self._margins = self._pages[attributes.get("style:name", "")] = []
        elif name == "text:p" and self._margins is not None:
            self._margins.append("")
        else:
            self._styles.take(name, attributes)

    def _start_aside(self, name: str) -> None:
        self._aside += 1
        if name == "office:annotation":
            self._commenting = True
        elif self._cell is not None and not self._commenting:  # charts are drawn too, and say nothing of a ballot
            self._cell.drawn = name != "draw:object" and (self._cell.drawn or name.startswith("draw:"))
        elif self._sheet is not None and self._cell is None and name.startswith("draw:"):  # anchored to the page
            self._charting = name == "draw:object" or (self._charting and name == "draw:image")
            if name != "draw:frame" and not self._charting:
                self._sheet.scan.shapes[0, 0] = ""
        if self._commenting and name == "text:p" and not self._paragraph:
            self._paragraph = self._aside
        self._reading = bool(self._paragraph)

    def _start_inside(self, sheet: Sheet, name: str, attributes: dict[str, str]) -> None:
        if name == "table:table-column":
            repeat = times_of(attributes, "table:number-columns-repeated")
            last = min(sheet.columns + repeat, MOST_COLUMNS)
            if self._styles.hides(attributes):
                sheet.scan.hidden_columns.update(range(sheet.columns, last))
            sheet.styles += [attributes.get("table:default-cell-style-name", "")] * (last - len(sheet.styles))
            sheet.columns += repeat
        elif name == "table:table-row":
            repeat = times_of(attributes, "table:number-rows-repeated")
            if self._styles.hides(attributes):
                sheet.hidden.append((sheet.row, sheet.row + repeat))
            self._row = Row(repeat, attributes.get("table:default-cell-style-name", ""))
        elif name in _CELLS:
            self._cell = Cell(attributes)
        elif name == "table:table":  # within a cell
            raise StrangeContent
        elif name == "calcext:conditional-format":
            sheet.conditional = attributes.get("calcext:target-range-address", "")
        elif name == "calcext:condition":
            sheet.scan.conditions += self._styles.condition(sheet.conditional, attributes)
        elif self._cell is not None:
            self._start_text(self._cell, name, attributes)

    def _start_text(self, cell: Cell, name: str, attributes: dict[str, str]) -> None:
        if name == "text:p":
            if cell.paragraphs:
                cell.add("\n", "")
            cell.paragraphs += 1
            self._reading = True
        elif name == "text:span":
            self._span = attributes.get("text:style-name", "")
        elif name == "text:s":
            self._characters(" " * min(times_of(attributes, "text:c"), MOST_TEXT + 1))
        elif name in ("text:tab", "text:line-break"):
            self._characters("\t" if name == "text:tab" else "\n")

    def _characters(self, text: str) -> None:
        if self._margins:
            self._margins[-1] = (self._margins[-1] + text)[:LONGEST]
        if self._cell is None or not self._reading:
            return
        if self._aside:
            self._cell.comment = (self._cell.comment + text)[:MOST_TEXT]
        else:
            self._cell.add(text, self._span)

    def _end(self, long_name: str) -> None:
        if self._aside:
            self._aside -= 1
            self._commenting = self._commenting and self._aside > 0
            self._paragraph = self._paragraph if self._paragraph <= self._aside else 0
            self._reading = bool(self._paragraph)
            return
        name = _short(long_name)
        if name == "style:master-page":
            self._margins = None
        if self._sheet is None:
            return
        if name in _CELLS and self._cell is not None:
            put_cell(self._sheet, self._row, self._cell, self._styles)
            self._cell = None
        elif name == "text:p":
            self._reading = False
        elif name == "text:span":
            self._span = ""
        elif name == "table:table-row":
            put_row(self._sheet, self._row, self._cells_left)
        elif name == "table:table":
            self._end_sheet(self._sheet)
            self._sheet = None

    def _end_sheet(self, sheet: Sheet) -> None:
        for first, after in sheet.hidden:
            sheet.scan.hidden_rows.update(range(first, min(after, len(sheet.rows))))
        if _CACHE.fullmatch(sheet.name):
            return
        if len(self.sheets) > MOST_SHEETS or any(other.name == sheet.name for other in self.sheets):
            raise StrangeContent
        if sheet.conditional:  # what styles say of conditions in the way of older programs is said once more here
            looks = sheet.scan.looks
            sheet.scan.looks = {at: look for at, look in looks.items() if look[0].flaw is not Flaw.PERHAPS}
        if (cells := sheet.scan.rows * sheet.scan.columns) <= self._cells_left:
            self._cells_left -= cells
            sheet.scan.colours = colours_of(sheet.runs, self._styles, sheet.styles, sheet.scan.columns)
        self.sheets.append(StoredSheet(sheet.name, sheet.rows, sheet.scan, sheet.visible))


def _short(name: str) -> str:
    space, _, local = name.rpartition(" ")
    return f"{_SHORT.get(space, '')}:{local}"
