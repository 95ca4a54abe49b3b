"""OpenDocument spreadsheets (.ods): cells, error values and formulas without a result in one pass over content.xml.

A fast reader shows an error value as a text or a nought and says nothing of hidden rows and merged cells, so each cell
is read where it is judged. Nothing outside the file is opened; a DOCTYPE is refused before it can expand.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from xml.parsers import expat

from tally.domain.message import say
from tally.domain.problem import Problems, error
from tally.sheets.extent import too_far
from tally.sheets.looks import PLAIN, Look, of_parts
from tally.sheets.number_format import DASHES
from tally.sheets.ods_colours import MOST_CELLS, Run, Runs, colours_of
from tally.sheets.ods_styles import Styles
from tally.sheets.package import BROKEN, MOST_SHEETS, SAVE_AGAIN, Archive
from tally.sheets.sheet_scan import CHUNK, MOST_FLAWS, Scan
from tally.sheets.stored import MOST_STORED_CELLS, StoredSheet
from tally.sheets.table import Area, Flaw, cell_text, date_text

CONTENT, STYLES, MANIFEST, TYPE = "content.xml", "styles.xml", "META-INF/manifest.xml", "mimetype"
LARGEST_CONTENT = 512 << 20
MOST_ROWS, MOST_COLUMNS, MOST_TEXT, MOST_LETTERS = 1 << 20, 1 << 14, 1 << 20, 1 << 28
_SHORT = {
    "urn:oasis:names:tc:opendocument:xmlns:table:1.0": "table",
    "urn:oasis:names:tc:opendocument:xmlns:office:1.0": "office",
    "urn:oasis:names:tc:opendocument:xmlns:text:1.0": "text",
    "urn:oasis:names:tc:opendocument:xmlns:style:1.0": "style",
    "urn:oasis:names:tc:opendocument:xmlns:drawing:1.0": "draw",
    "urn:oasis:names:tc:opendocument:xmlns:xsl-fo-compatible:1.0": "fo",
    "urn:org:documentfoundation:names:experimental:calc:xmlns:calcext:1.0": "calcext",
}
_ERROR = re.compile(r"#(?:[A-Z][A-Z0-9/]*[!?]?|DIV/0!)|(?:Err|错误|錯誤)\s*[:：]\s*[0-9]+")
_CELLS = ("table:table-cell", "table:covered-table-cell")
_FIGURES = ("float", "percentage", "currency")
_ASIDE = ("office:annotation", "text:ruby-text", "table:shapes", "table:dde-links")  # not what a cell itself says
_CACHE = re.compile(r"'.*'#\$.*", re.DOTALL)  # LibreOffice keeps what it last saw of another file in a table so named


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
    except (expat.ExpatError, _StrangeContent):
        raise Problems([error("T311", shown, say("工作表的内容不合格式"), SAVE_AGAIN)]) from None
    except BROKEN:
        raise archive.damaged(CONTENT) from None
    if not 0 < len(content.sheets) <= MOST_SHEETS:
        raise archive.refuse("T304", say("工作簿里没有工作表，或者多得不像录入表"), SAVE_AGAIN)
    return content.sheets


class _StrangeContent(Exception):  # noqa: N818 - said to users as a problem, with the file's name
    """No spreadsheet program writes this."""


@dataclass(slots=True)
class _Sheet:
    """The sheet being read; `row` and `columns` are where the next ones stand."""

    name: str
    visible: bool
    rows: list[list[str]] = field(default_factory=list)
    scan: Scan = field(default_factory=Scan)
    row: int = 0
    cells: int = 0
    letters: int = 0
    columns: int = 0
    styles: list[str] = field(default_factory=list)  # of the columns' cells that have none of their own
    hidden: list[tuple[int, int]] = field(default_factory=list)
    runs: Runs = field(default_factory=list)
    conditional: str = ""  # the cells that the conditional format being read is for


@dataclass(slots=True)
class _Row:
    """The row being read, which stands `repeat` times: its texts, `empty` cells after them, and what is known of cells,
    by column."""

    repeat: int
    style: str
    texts: list[str] = field(default_factory=list)
    empty: int = 0
    formulas: int = 0
    flaws: dict[int, Flaw] = field(default_factory=dict)
    looks: dict[int, tuple[Look, bool]] = field(default_factory=dict)
    comments: dict[int, str] = field(default_factory=dict)
    shapes: dict[int, str] = field(default_factory=dict)
    runs: list[Run] = field(default_factory=list)
    spans: list[tuple[int, int, int]] = field(default_factory=list)


@dataclass(slots=True)
class _Cell:
    """The cell being read: its attributes, its displayed text in pieces with the style of each, what lies over it."""

    attributes: Mapping[str, str]
    pieces: list[tuple[str, str]] = field(default_factory=list)
    length: int = 0
    paragraphs: int = 0
    comment: str = ""
    drawn: bool = False

    def add(self, text: str, style: str) -> None:
        self.length += len(text)
        if self.length > MOST_TEXT:
            raise _StrangeContent
        self.pieces.append((text, style))


class _Content:
    """What the parser's events build."""

    def __init__(self, shown: str) -> None:
        self.sheets: list[StoredSheet] = []
        self._shown = shown
        self._styles = Styles()
        self._hidden_styles: set[str] = set()
        self._style = ""
        self._sheet: _Sheet | None = None
        self._row = _Row(1, "")
        self._cell: _Cell | None = None
        self._aside = 0  # how deep within something that no cell says itself
        self._reading = self._commenting = False
        self._span = ""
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
        raise _StrangeContent

    def _start(self, long_name: str, long_attributes: dict[str, str]) -> None:
        name = _short(long_name)
        if self._aside or name in _ASIDE or (self._sheet is not None and name.startswith("draw:")):
            self._start_aside(name)
            return
        attributes = {_short(key): value for key, value in long_attributes.items()}
        if self._sheet is not None:
            self._start_inside(self._sheet, name, attributes)
        elif name == "table:table":
            visible = attributes.get("table:style-name", "") not in self._hidden_styles
            self._sheet = _Sheet(attributes.get("table:name", ""), visible)
        else:
            self._styles.take(name, attributes)
            if name == "style:style":
                self._style = attributes.get("style:name", "")
            elif name == "style:table-properties" and attributes.get("table:display") == "false":
                self._hidden_styles.add(self._style)

    def _start_aside(self, name: str) -> None:
        self._aside += 1
        if name == "office:annotation":
            self._commenting = True
        elif self._cell is not None and not self._commenting:  # charts are drawn too, and say nothing of a ballot
            self._cell.drawn = name != "draw:object" and (self._cell.drawn or name.startswith("draw:"))
        self._reading = self._commenting and name == "text:p"

    def _start_inside(self, sheet: _Sheet, name: str, attributes: dict[str, str]) -> None:
        if name == "table:table-column":
            repeat = _number(attributes, "table:number-columns-repeated")
            last = min(sheet.columns + repeat, MOST_COLUMNS)
            if _hidden(attributes):
                sheet.scan.hidden_columns.update(range(sheet.columns, last))
            sheet.styles += [attributes.get("table:default-cell-style-name", "")] * (last - len(sheet.styles))
            sheet.columns += repeat
        elif name == "table:table-row":
            repeat = _number(attributes, "table:number-rows-repeated")
            if _hidden(attributes):
                sheet.hidden.append((sheet.row, sheet.row + repeat))
            self._row = _Row(repeat, attributes.get("table:default-cell-style-name", ""))
        elif name in _CELLS:
            self._cell = _Cell(attributes)
        elif name == "table:table":  # within a cell
            raise _StrangeContent
        elif name == "calcext:conditional-format":
            sheet.conditional = attributes.get("calcext:target-range-address", "")
        elif name == "calcext:condition":
            sheet.scan.conditions += self._styles.condition(sheet.conditional, attributes)
        elif self._cell is not None:
            self._start_text(self._cell, name, attributes)

    def _start_text(self, cell: _Cell, name: str, attributes: dict[str, str]) -> None:
        if name == "text:p":
            if cell.paragraphs:
                cell.add("\n", "")
            cell.paragraphs += 1
            self._reading = True
        elif name == "text:span":
            self._span = attributes.get("text:style-name", "")
        elif name == "text:s":
            self._characters(" " * min(_number(attributes, "text:c"), MOST_TEXT + 1))
        elif name in ("text:tab", "text:line-break"):
            self._characters("\t" if name == "text:tab" else "\n")

    def _characters(self, text: str) -> None:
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
            self._reading = False
            return
        name = _short(long_name)
        if self._sheet is None:
            return
        if name in _CELLS and self._cell is not None:
            self._end_cell(self._sheet, self._row, self._cell)
            self._cell = None
        elif name == "text:p":
            self._reading = False
        elif name == "text:span":
            self._span = ""
        elif name == "table:table-row":
            self._end_row(self._sheet, self._row)
        elif name == "table:table":
            self._end_sheet(self._sheet)
            self._sheet = None

    def _end_cell(self, sheet: _Sheet, row: _Row, cell: _Cell) -> None:
        shown, attributes = "".join(text for text, _ in cell.pieces), cell.attributes
        repeat = _number(attributes, "table:number-columns-repeated")
        down = _number(attributes, "table:number-rows-spanned")
        right = _number(attributes, "table:number-columns-spanned")
        at = len(row.texts) + row.empty
        if at < MOST_COLUMNS:
            row.runs.append((at, repeat, attributes.get("table:style-name", row.style)))
        if down > 1 or right > 1:
            row.spans.append((at, down, right))
        if cell.comment:
            row.comments[at] = cell.comment
        if cell.drawn:
            row.shapes[at] = ""
        text = _value(attributes, shown)
        if len(text) > MOST_TEXT:
            raise _StrangeContent
        flaw = _flaw(attributes, text, shown, cell.paragraphs > 0)
        if not (text or flaw):
            row.empty += repeat
            return
        if at + repeat > MOST_COLUMNS:
            raise too_far(self._shown, sheet.name, sheet.row + 1, at + repeat)
        row.texts.extend([""] * row.empty + [text] * repeat)
        sheet.letters += len(text) * repeat * row.repeat
        if sheet.letters > MOST_LETTERS:
            raise too_far(self._shown, sheet.name, sheet.row + 1, at + repeat)
        row.empty = 0
        row.formulas += repeat if "table:formula" in attributes else 0
        look = self._look(sheet, row, cell, at, shown)
        if flaw:
            row.flaws |= dict.fromkeys(range(at, at + repeat), flaw)
        elif look != PLAIN:
            row.looks |= dict.fromkeys(range(at, at + repeat), (look, attributes.get("office:value-type") in _FIGURES))

    def _look(self, sheet: _Sheet, row: _Row, cell: _Cell, at: int, shown: str) -> Look:
        """Return how a cell looks; the file has what it is displayed as beside what it holds."""
        column = sheet.styles[at] if at < len(sheet.styles) else ""
        look = self._styles.look(cell.attributes.get("table:style-name", row.style or column))
        if any(style and self._styles.look(style) != PLAIN for _, style in cell.pieces):
            return of_parts(look, [(text, self._styles.look(style) if style else None) for text, style in cell.pieces])
        if look != PLAIN or not cell.paragraphs:
            return look
        held = cell.attributes.get("office:string-value", shown)
        if cell.attributes.get("office:value-type") in _FIGURES:
            as_held = any(map(str.isnumeric, shown)) or (shown.strip() and {*shown} <= DASHES)
        else:
            as_held = shown.split() == held.split()
        if as_held:
            return look
        return Look(text=shown.strip()) if shown.strip() else Look(Flaw.UNSEEN)

    def _end_row(self, sheet: _Sheet, row: _Row) -> None:
        scan, high = sheet.scan, sheet.row + row.repeat
        if row.texts:
            sheet.cells += len(row.texts) * row.repeat
            known = (len(row.flaws) + len(row.looks)) * row.repeat + len(scan.flaws) + len(scan.looks)
            wide = max(scan.columns, len(row.texts))
            crowded = high * wide > MOST_STORED_CELLS or sheet.cells > MOST_STORED_CELLS or known > MOST_FLAWS
            if high > MOST_ROWS or crowded:
                raise too_far(self._shown, sheet.name, high, wide)
            sheet.rows.extend([[]] * (sheet.row - len(sheet.rows)))
            sheet.rows.extend([row.texts] * row.repeat)
            scan.rows, scan.columns = high, wide
            if high * wide <= self._cells_left:
                sheet.runs.append((range(sheet.row, high), row.runs[: self._cells_left // high]))
            scan.formulas += row.formulas * row.repeat
            for at in range(sheet.row, high) if row.flaws or row.looks else ():
                scan.flaws |= {(at, column): flaw for column, flaw in row.flaws.items()}
                scan.looks |= {(at, column): look for column, look in row.looks.items()}
        scan.comments |= {(sheet.row, column): text for column, text in row.comments.items()}
        scan.shapes |= {(sheet.row, column): text for column, text in row.shapes.items()}
        for column, down, right in row.spans:
            scan.merged.append(Area(sheet.row, column, sheet.row + down - 1, column + right - 1))
        sheet.row = min(high, 2 * MOST_ROWS)

    def _end_sheet(self, sheet: _Sheet) -> None:
        for first, after in sheet.hidden:
            sheet.scan.hidden_rows.update(range(first, min(after, len(sheet.rows))))
        if _CACHE.fullmatch(sheet.name):
            return
        if len(self.sheets) > MOST_SHEETS or any(other.name == sheet.name for other in self.sheets):
            raise _StrangeContent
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


def _number(attributes: Mapping[str, str], name: str) -> int:
    text = attributes.get(name, "1")
    if not (text.isascii() and text.isdigit() and len(text) < 10):
        raise _StrangeContent
    return max(int(text), 1)


def _hidden(attributes: Mapping[str, str]) -> bool:
    return attributes.get("table:visibility", "visible") != "visible"


def _value(cell: Mapping[str, str], shown: str) -> str:
    """Return the cell's text as the same cell of an .xlsx reads."""
    match cell.get("office:value-type", ""):
        case "float" | "percentage" | "currency":
            return _figure(cell["office:value"]) if "office:value" in cell else shown
        case "boolean":
            return cell.get("office:boolean-value", shown)
        case "date":
            return date_text(cell["office:date-value"].replace("T", " ")) if "office:date-value" in cell else shown
        case "time":
            return cell.get("office:time-value", shown)
        case _:
            return cell.get("office:string-value", shown)


def _figure(text: str) -> str:
    try:
        return cell_text(float(text))
    except ValueError:
        raise _StrangeContent from None


def _flaw(cell: Mapping[str, str], text: str, shown: str, said: bool) -> Flaw | None:
    """Return why the cell cannot be trusted; `said` is whether it has a displayed text, be it empty."""
    if cell.get("calcext:value-type") == "error" or _ERROR.fullmatch(shown.strip()) or _ERROR.fullmatch(text.strip()):
        return Flaw.ERROR_VALUE
    if "table:formula" not in cell:
        return None
    if shown.startswith("#"):
        return Flaw.ERROR_VALUE
    value_type = cell.get("office:value-type", "")
    empty = said and not shown  # so LibreOffice writes a result that is an empty text: without a type, with a paragraph
    stored = {"": empty, "string": said or "office:string-value" in cell, "boolean": "office:boolean-value" in cell}
    dated = {"date": "office:date-value" in cell, "time": "office:time-value" in cell}
    return None if {**stored, **dated}.get(value_type, "office:value" in cell) else Flaw.FORMULA_WITHOUT_VALUE
