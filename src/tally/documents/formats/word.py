"""Papers as Word files (.docx): the form in which they are edited and signed, set as official papers are."""

from __future__ import annotations

import io
from copy import deepcopy
from functools import cache
from typing import TYPE_CHECKING, Any

from tally.documents.formats.blocks import (
    Block,
    Code,
    Heading,
    Names,
    Paper,
    Paragraph,
    Row,
    Signatures,
    Signed,
    Table,
    Title,
    stays,
)
from tally.documents.formats.fitting import AFTER_TABLE, AFTER_TITLE, LEADING, fitted, room
from tally.documents.formats.page import CODE_MM, FONTS, FORMS, GAP, SMALL, Form, name_lines, qr_png, small_code
from tally.documents.layout import in_rows, note_below, right_of_body, title_lines
from tally.documents.packing import without_times

if TYPE_CHECKING:
    from docx.document import Document

_W = "http://schemas.openxmlformats.org/wordprocessingml/2006/main"
_ALTERNATIVES = {"方正小标宋简体": "SimSun", "仿宋_GB2312": "FangSong", "黑体": "SimHei"}
_FONT_TABLE = (
    '<?xml version="1.0" encoding="UTF-8" standalone="yes"?>\n'
    f'<w:fonts xmlns:w="{_W}">'
    + "".join(
        f'<w:font w:name="{name}"><w:altName w:val="{other}"/><w:charset w:val="86"/></w:font>'
        for name, other in _ALTERNATIVES.items()
    )
    + "</w:fonts>"
).encode()
_WATERMARK = (
    '<w:pict xmlns:w="{w}" xmlns:v="urn:schemas-microsoft-com:vml" xmlns:o="urn:schemas-microsoft-com:office:office">'
    '<v:shapetype id="_x0000_t136" coordsize="21600,21600" o:spt="136" adj="10800" '
    'path="m@7,l@8,m@5,21600l@6,21600e"><v:path textpathok="t" o:connecttype="rect"/><v:textpath on="t" fitshape="t"/>'
    '</v:shapetype><v:shape id="rehearsal" type="#_x0000_t136" style="position:absolute;width:380pt;height:190pt;'
    "rotation:315;z-index:-251658752;mso-position-horizontal:center;mso-position-horizontal-relative:margin;"
    'mso-position-vertical:center;mso-position-vertical-relative:margin" fillcolor="#d9d9d9" stroked="f">'
    '<v:textpath style="font-family:&quot;SimHei&quot;;font-size:1pt" string="{text}"/></v:shape></w:pict>'
)


def as_word(paper: Paper) -> bytes:
    """Return a paper as a .docx file."""
    import docx

    document = docx.Document(io.BytesIO(_blank()))
    _Writer(document, paper, FORMS[paper.form]).write()
    document.save(written := io.BytesIO())
    return without_times(written.getvalue(), {"word/fontTable.xml": _FONT_TABLE})


@cache
def _blank() -> bytes:
    """Return the library's empty document without its hundred styles of tables, which are most of every file."""
    import docx
    from docx.enum.style import WD_STYLE_TYPE

    document = docx.Document()
    for key, link in [*document.part.rels.items()]:
        if link.reltype.endswith("/stylesWithEffects"):  # a second set of styles, which Word 2010 would follow
            del document.part.rels[key]
    for style in [*document.styles]:
        if style.type == WD_STYLE_TYPE.TABLE and style.name not in ("Normal Table", "Table Grid"):
            style.delete()
    document.save(written := io.BytesIO())
    return written.getvalue()


class _Writer:
    """Fills one document; sizes are points, lengths millimetres."""

    def __init__(self, document: Document, paper: Paper, form: Form) -> None:
        self.document, self.paper, self.form, self.size = document, paper, form, form.size

    def write(self) -> None:
        """Set the page, then the blocks."""
        self._properties()
        self._page()
        self._foot()
        for number, page in enumerate(self.paper.pages()):
            self.form = fitted(page, FORMS[self.paper.form])
            for at, block in enumerate(page):
                self._put(block, page[at + 1] if at + 1 < len(page) else None, fresh=bool(number) and not at)

    def _properties(self) -> None:
        properties = self.document.core_properties
        properties.author, properties.title, properties.comments = "tally", self.paper.title, ""
        language = self.document.styles.element.find(f".//{{{_W}}}lang")
        if language is not None:
            language.set(f"{{{_W}}}eastAsia", "zh-CN")
        normal = self.document.styles["Normal"]
        _set_font(normal, "body", self.form.size)
        normal.paragraph_format.space_after = 0
        _set_font(self.document.styles["Footer"], "body", 9)  # what a field comes to takes the style's size

    def _page(self) -> None:
        from docx.enum.section import WD_ORIENT
        from docx.oxml.ns import qn
        from docx.shared import Mm

        section = self.document.sections[0]
        width, height = (297, 210) if self.form.landscape else (210, 297)
        section.page_width, section.page_height = Mm(width), Mm(height)
        section.orientation = WD_ORIENT.LANDSCAPE if self.form.landscape else WD_ORIENT.PORTRAIT
        section.top_margin, section.bottom_margin = Mm(self.form.top), Mm(self.form.bottom)
        section.left_margin, section.right_margin = Mm(self.form.left), Mm(self.form.right)
        section.header_distance, section.footer_distance = Mm(10), Mm(8)
        for grid in section._sectPr.findall(qn("w:docGrid")):
            section._sectPr.remove(grid)  # every line has its exact distance; a grid would double the titles

    def _foot(self) -> None:
        from docx.enum.text import WD_ALIGN_PARAGRAPH
        from docx.oxml import parse_xml

        section = self.document.sections[0]
        footer = section.footer.paragraphs[0]
        footer.alignment = WD_ALIGN_PARAGRAPH.CENTER
        footer.add_run("— ")
        _field(footer, "PAGE")
        if not self.paper.numbered_alone:
            footer.add_run(" / ")
            _field(footer, "NUMPAGES")
        footer.add_run(" —")
        for line in self.paper.foot:
            one = section.footer.add_paragraph()
            one.paragraph_format.line_spacing = 1
            self._run(one, line, "body", 8)
        if self.paper.banner:
            header = section.header.paragraphs[0]
            header.alignment = WD_ALIGN_PARAGRAPH.CENTER
            self._run(header, self.paper.banner, "heading", 12)
            short = self.paper.banner.split("，")[0].split(":")[0]
            header.add_run()._r.append(parse_xml(_WATERMARK.format(w=_W, text=short)))

    def _put(self, block: Block, follows: Block | None, *, fresh: bool) -> None:
        from docx.shared import Mm, Pt

        kept = stays(block, follows)
        match block:
            case Title(meeting, name):
                sizes = ((meeting, self.form.meeting), (name, self.form.title))
                for text, size in ((text, size) for text, size in sizes if text):
                    for line in title_lines(text, room(self.form.width, size)):
                        one = self._line(line, "centre", "title", size, stays=True, fresh=fresh)
                        fresh = False
                one.paragraph_format.space_after = Pt(AFTER_TITLE)
            case Heading(text):
                one = self._line(text, "centre", "heading", self.form.size, stays=True, fresh=fresh, before=6)
                one.paragraph_format.space_after = Pt(3)
            case Paragraph(text, role):
                face = "heading" if role in ("loud", "section") else "body"
                size = self.form.size + 2 * (role == "loud")
                one = self._line(text, role, face, 9 if role == "small" else size, stays=kept, fresh=fresh)
                if isinstance(follows, Table):
                    one.paragraph_format.space_after = Pt(4)
            case Table():
                self._table(block, stays=kept, fresh=fresh)
            case Names(people):
                self._names(people, fresh=fresh)
            case Signatures(lines):
                self._signatures(lines, stays=kept)
            case Signed():
                self._signed(block)
            case Code(texts):
                one = self._line("", "right", "body", 9, fresh=fresh)
                for text in texts:
                    one.add_run().add_picture(io.BytesIO(qr_png(text)), width=Mm(CODE_MM))
            case _:
                pass

    def _line(
        self, text: str, role: str, face: str, size: float, *, stays: bool = False, fresh: bool = False, before: int = 0
    ) -> Any:
        from docx.enum.text import WD_ALIGN_PARAGRAPH
        from docx.shared import Pt

        one = self.document.add_paragraph()
        shape = one.paragraph_format
        pitch = {"small": size * 1.6}.get(role, max(self.form.pitch, size * 1.35 * (role != "body")))
        shape.line_spacing = Pt(pitch) if text else 1.0
        shape.space_before, shape.keep_with_next, shape.page_break_before = Pt(before), stays, fresh
        if role in ("body", "section"):
            shape.first_line_indent = Pt(2 * size)
        align = {
            "centre": WD_ALIGN_PARAGRAPH.CENTER,
            "order": WD_ALIGN_PARAGRAPH.CENTER,
            "right": WD_ALIGN_PARAGRAPH.RIGHT,
        }
        if role in align:
            one.alignment = align[role]
        self._run(one, text, face, size)
        return one

    def _run(self, paragraph: Any, text: str, face: str, size: float) -> None:
        run = paragraph.add_run(text)
        if (face, size) != ("body", self.size):  # that is what the style says
            run.element.insert(0, deepcopy(_font(face, size)))
        if self.paper.colour and face == "title":
            from docx.shared import RGBColor

            run.font.color.rgb = RGBColor.from_string(self.paper.colour.lstrip("#"))

    def _table(self, table: Table, *, stays: bool, fresh: bool) -> None:
        from docx.shared import Mm, Pt

        if fresh:
            self._line("", "plain", "body", 1, fresh=True)
        made = self.document.add_table(rows=0, cols=len(table.widths))
        if table.ruled:
            made.style = "Table Grid"
        made.autofit = False
        _cell_margins(made, self.form.pad)
        for column, share in zip(made.columns, table.shares, strict=True):
            column.width = Mm(self.form.width * share)
        heads, last = sum(row.head for row in table.rows), len(table.rows) - 1
        for at, row in enumerate(table.rows):
            inside = at < last and (table.together or at <= heads or at == last - 1)
            self._row(made, row, table, stays=inside or (at == last and stays))
        after = self._line("", "plain", "body", 1, stays=stays)
        after.paragraph_format.line_spacing = Pt(AFTER_TABLE)

    def _row(self, made: Any, row: Row, table: Table, *, stays: bool) -> None:
        from docx.enum.table import WD_ALIGN_VERTICAL, WD_ROW_HEIGHT_RULE
        from docx.enum.text import WD_ALIGN_PARAGRAPH
        from docx.shared import Mm

        line = made.add_row()
        _row_property(line, "w:cantSplit")
        if row.head:
            _row_property(line, "w:tblHeader")
        if row.height:
            line.height, line.height_rule = Mm(row.height * self.form.scale), WD_ROW_HEIGHT_RULE.AT_LEAST
        at, cells = 0, line.cells
        for cell in row.cells:
            place = cells[at] if cell.span == 1 else cells[at].merge(cells[at + cell.span - 1])
            place.width = Mm(self.form.width * sum(table.shares[at : at + cell.span]))
            place.vertical_alignment = WD_ALIGN_VERTICAL.CENTER
            paragraph = place.paragraphs[0]
            paragraph._p.insert(0, deepcopy(_in_a_cell(self.form.table, prose=cell.prose, stays=stays)))
            width = self.form.width * sum(table.shares[at : at + cell.span]) - 1.5
            face = "heading" if row.head else "body"
            if cell.name:
                self._name(paragraph, cell.text, self.form.table, width)
            elif cell.code:
                paragraph.alignment, paragraph.paragraph_format.line_spacing = WD_ALIGN_PARAGRAPH.RIGHT, 1.0
                self._run(paragraph, f"{cell.caption}　", "body", SMALL)
                picture = io.BytesIO(qr_png(cell.code, border=1))
                paragraph.add_run().add_picture(picture, width=Mm(small_code(row.height, self.form.scale) * 23 / 21))
            else:
                self._run(paragraph, cell.text, face, self.form.table)
            at += cell.span

    def _signed(self, block: Signed) -> None:
        """Set the date four characters in from the right, the signing body centred over it."""
        from docx.shared import Pt

        size = self.form.size
        for text, right in ((block.body, right_of_body(block.body, block.date) * size), (block.date, 4 * size)):
            one = self._line(text, "right", "body", size, stays=text == block.body)
            one.paragraph_format.right_indent = Pt(right)

    def _names(self, people: tuple[str, ...], *, fresh: bool) -> None:
        from docx.shared import Mm, Pt

        if fresh:
            self._line("", "plain", "body", 1, fresh=True)
        columns = self.paper.name_columns(self.form.line)
        made = self.document.add_table(rows=0, cols=columns)
        made.autofit = False
        _cell_margins(made, 0)
        for column in made.columns:
            column.width = Mm(self.form.width / columns)
        for names in in_rows(people, columns):
            line = made.add_row()
            _row_property(line, "w:cantSplit")
            for place in line.cells:
                place.width = Mm(self.form.width / columns)
            for place, name in zip(line.cells, names, strict=False):
                place.paragraphs[0].paragraph_format.line_spacing = Pt(self.form.pitch)
                shown = note_below(name, self.form.line // columns)
                self._name(place.paragraphs[0], shown, self.form.size, self.form.width / columns - GAP)

    def _name(self, paragraph: Any, text: str, size: float, width: float) -> None:
        """Write a name on a line, which it is never too long for, and its note on the next."""
        for at, (line, own) in enumerate(name_lines(text, size, width)):
            if at:
                paragraph.add_run().add_break()
            self._run(paragraph, line, "body", own)

    def _signatures(self, lines: tuple[tuple[str, str], ...], *, stays: bool) -> None:
        from docx.enum.text import WD_TAB_ALIGNMENT, WD_TAB_LEADER
        from docx.shared import Mm, Pt

        for at, (label, name) in enumerate(lines):
            one = self._line(f"{label}{name}　", "plain", "body", self.form.size, stays=stays or at + 1 < len(lines))
            one.paragraph_format.keep_together = True
            one.paragraph_format.tab_stops.add_tab_stop(
                Mm(self.form.width), WD_TAB_ALIGNMENT.RIGHT, WD_TAB_LEADER.LINES
            )
            one.paragraph_format.space_before = Pt(4)
            self._run(one, "\t", "body", self.form.size)


@cache
def _font(face: str, size: float) -> Any:
    """Return the properties of a run. They are copied many times faster than the library sets them."""
    run = _loose_paragraph().add_run()
    _set_font(run, face, size)
    return run.element.rPr


@cache
def _in_a_cell(size: float, *, prose: bool, stays: bool) -> Any:
    """Return the properties of a paragraph in a table."""
    from docx.enum.text import WD_ALIGN_PARAGRAPH
    from docx.shared import Pt

    shape = _loose_paragraph().paragraph_format
    shape.alignment = WD_ALIGN_PARAGRAPH.LEFT if prose else WD_ALIGN_PARAGRAPH.CENTER
    shape.line_spacing, shape.keep_with_next = Pt(LEADING * size), stays or None
    return shape.element.pPr


def _loose_paragraph() -> Any:
    from docx.oxml import OxmlElement
    from docx.text import paragraph

    return paragraph.Paragraph(OxmlElement("w:p"), None)  # type: ignore[arg-type]  # it belongs to no document


def _set_font(styled: Any, face: str, size: float) -> None:
    from docx.oxml.ns import qn
    from docx.shared import Pt

    styled.font.size = Pt(size)
    styled.font.name = FONTS[face]
    fonts = styled.element.get_or_add_rPr().get_or_add_rFonts()
    for script in ("w:ascii", "w:hAnsi", "w:eastAsia", "w:cs"):
        fonts.set(qn(script), FONTS[face])


def _cell_margins(made: Any, pad: float) -> None:
    """Let three characters stand in a narrow column; `pad` is the room above and below, in points."""
    from docx.oxml import parse_xml

    widths = {"top": int(20 * pad), "left": 40, "bottom": int(20 * pad), "right": 40}
    sides = "".join(f'<w:{side} w:w="{width}" w:type="dxa"/>' for side, width in widths.items())
    margins = parse_xml(f'<w:tblCellMar xmlns:w="{_W}">{sides}</w:tblCellMar>')
    look = made._tbl.tblPr.find(f"{{{_W}}}tblLook")
    if look is None:
        made._tbl.tblPr.append(margins)
    else:
        look.addprevious(margins)


def _row_property(row: Any, name: str) -> None:
    from docx.oxml import OxmlElement

    row._tr.get_or_add_trPr().append(OxmlElement(name))


def _field(paragraph: Any, code: str) -> None:
    from docx.oxml import OxmlElement
    from docx.oxml.ns import qn

    run = paragraph.add_run()
    for kind, text in (("begin", ""), ("", code), ("end", "")):
        if kind:
            part = OxmlElement("w:fldChar")
            part.set(qn("w:fldCharType"), kind)
        else:
            part = OxmlElement("w:instrText")
            part.text = text
        run._r.append(part)
