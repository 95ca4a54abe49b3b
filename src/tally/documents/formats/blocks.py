"""The parts that every paper is made of, whatever prints it: titles, sentences, tables, names, signatures.

A template under `templates/` is written once, in a small markup; `read` turns it into these blocks and one renderer a
format prints them. How a new paper is added stands in `tally.documents.paper_kinds`.

The markup is XML. Values come in escaped, so a name can hold any character and stay a name::

    <paper form="slip">                   form: slip (one page), script, ballot, official (公文), wide (landscape)
      <title name="…">…</title>           the meeting; name is what the paper is
      <heading>…</heading> <to>…</to>     a heading; whom it is for
      <p>…</p> <p role="centre">…</p>     roles: body (indented), plain, centre, right, small, order, loud, section
      <table widths="1 2 1">              relative widths; role="grid|open"
        <tr role="head"><td>…</td></tr>   a heading row is repeated on every page
        <tr height="12"><td span="2">…</td><n>139</n></tr>      <n> holds a figure, a line or nothing
          <tr><name note="女">…</name></tr>   a person, the note below the name (or role="beside")
      </table>
      <names><li>…</li></names>           five to a row, below each other
      <signatures><sign label="…">…</sign></signatures>
      <signed by="…">…</signed>           the body that signs, centred over the date (公文)
          <tr><td box="1"></td></tr>         a box of a ballot: whose sign or name is written there
          <tr><td code="…">…</td></tr>       a small QR code, the words beside it; empty where no picture can stand
      <date>…</date> <code>…</code>       a QR code of the text, or one of each <li> in it
      <break/>                            a new page
    </paper>

Any block may say `only="xlsx"` or `not="xlsx,txt"`.
"""

from __future__ import annotations

from dataclasses import replace
from xml.etree import ElementTree

from tally.documents.layout import headed, name_and_notes, name_columns
from tally.domain.frozen import frozen
from tally.domain.message import say
from tally.domain.problem import Problems, error


@frozen
class Title:
    """The meeting's name above, the paper's name below; either may be empty."""

    meeting: str
    name: str


@frozen
class Heading:
    """A heading inside a paper."""

    text: str


@frozen
class Paragraph:
    """A sentence or more; `role` is body, plain, centre, right, small, order, loud or section (一、…)."""

    text: str
    role: str = "body"


@frozen
class Cell:
    """A cell of a table: a text, or a whole number that stays one in a workbook.

    A `name` is never broken; a note stands below it. `prose` begins at the left. A `code` is a small QR code, with a
    `caption` beside it. What is written by hand into a `box` of a ballot goes into that column of the entry workbook;
    candidates have their numbers.
    """

    value: str | int
    span: int = 1
    figure: bool = False
    name: bool = False
    prose: bool = False
    code: str = ""
    caption: str = ""
    box: str = ""

    @property
    def text(self) -> str:
        """What stands in the cell."""
        return str(self.value)


@frozen
class Row:
    """A row of a table; `height` in millimetres where hands will write in it, else 0."""

    cells: tuple[Cell, ...]
    head: bool = False
    height: int = 0


@frozen
class Table:
    """A table; `widths` are relative, one a column. `ruled` tables have lines."""

    rows: tuple[Row, ...]
    widths: tuple[int, ...]
    ruled: bool = True

    @property
    def shares(self) -> tuple[float, ...]:
        """The share of the width that each column takes."""
        return tuple(width / sum(self.widths) for width in self.widths)

    @property
    def together(self) -> bool:
        """Whether it is so small that it never breaks across pages."""
        return len(self.rows) <= _TOGETHER


@frozen
class Names:
    """Names five to a row."""

    people: tuple[str, ...]


@frozen
class Signatures:
    """Who signs: label, printed name (may be empty), and a line; never parted from the text before."""

    lines: tuple[tuple[str, str], ...]


@frozen
class Signed:
    """The signing body centred over the date, which stands four characters in from the right (GB/T 9704, 7.3.5)."""

    body: str
    date: str


@frozen
class Code:
    """QR codes beside each other, each of a text."""

    texts: tuple[str, ...]


@frozen
class Break:
    """A new page."""


Block = Title | Heading | Paragraph | Table | Names | Signatures | Signed | Code | Break
NUMBERED_ALONE = frozenset({"official", "ballot", "script"})
_TOGETHER = 6  # a table of so few rows stands on one page


def stays(block: Block, follows: Block | None) -> bool:
    """Whether a block, or its last line, stands on the page of the next one.

    A heading does, words that end in a colon, a sentence before its table or names, a table before its notes, and what
    is signed before the signatures or the signing body and the date.
    """
    match block, follows:
        case (Title() | Heading() | Paragraph(role="section"), _):
            return True
        case (_, Signatures() | Signed() | Paragraph(role="right")):
            return True
        case (Paragraph(), Table() | Names()) | (Table() | Paragraph(role="small"), Paragraph(role="small")):
            return True
        case (Paragraph(role="plain", text=text), Paragraph()):
            return text.endswith(("：", ":"))
    return False


@frozen
class Paper:
    """A whole paper ready for any format. `banner` stands across every page, `foot` at the foot of every page."""

    title: str
    blocks: tuple[Block, ...]
    form: str = "slip"
    foot: tuple[str, ...] = ()
    banner: str = ""
    colour: str = ""
    lang: str = "zh-CN"

    @property
    def numbered_alone(self) -> bool:
        """Whether only the page's number stands at its foot: official papers (公文), ballots, what is read out."""
        return self.form in NUMBERED_ALONE

    @property
    def people(self) -> list[str]:
        """Everybody in the lists of the paper."""
        return [name for block in self.blocks if isinstance(block, Names) for name in block.people]

    def name_columns(self, line: int) -> int:
        """How many names stand to a row of `line` half-width characters, alike in every list of the paper."""
        return name_columns(self.people, line)

    def pages(self) -> list[list[Block]]:
        """The blocks between breaks."""
        pages: list[list[Block]] = [[]]
        for block in self.blocks:
            if isinstance(block, Break):
                pages.append([])
            else:
                pages[-1].append(block)
        return pages


def read(markup: str, source: str, target: str) -> tuple[tuple[Block, ...], dict[str, str]]:
    """Return the blocks that one format (`target`) prints, and the attributes of the whole paper.

    Raises `Problems` (T670) when the markup is broken; `source` is the template's name.
    """
    try:
        root = ElementTree.fromstring(markup)
        return tuple(_block(one) for one in root if _wanted(one, target)), dict(root.attrib)
    except (ElementTree.ParseError, KeyError, ValueError) as exception:
        found = say("模板写得不对：{detail}", detail=str(exception))
        raise Problems([error("T670", source, found, say("按模板的写法改正，或用程序自带的模板"))]) from exception


def _wanted(element: ElementTree.Element, target: str) -> bool:
    only, excluded = element.get("only"), element.get("not", "")
    return (only is None or target in only.split(",")) and target not in excluded.split(",")


def _block(element: ElementTree.Element) -> Block:
    text = _text(element)
    match element.tag:
        case "title":
            return Title(text, element.get("name", ""))
        case "heading":
            return Heading(text)
        case "to":
            return Paragraph(text, "plain")
        case "date":
            return Paragraph(text, "right")
        case "p":
            return Paragraph(text, element.get("role", "body"))
        case "table":
            return _table(element)
        case "names":
            return Names(tuple(_text(one) for one in element))
        case "signatures":
            return Signatures(tuple((one.get("label", ""), _text(one)) for one in element))
        case "signed":
            return Signed(element.get("by", ""), text)
        case "code":
            return Code(tuple(_text(one) for one in element) or (text,))
        case "break":
            return Break()
    raise ValueError(f"<{element.tag}>")


def _table(element: ElementTree.Element) -> Table:
    rows = tuple(map(_row, element))
    columns = max((sum(cell.span for cell in row.cells) for row in rows), default=1)
    widths = tuple(map(int, element.get("widths", "").split())) or (1,) * columns
    if len(widths) != columns:
        raise ValueError(f"widths={len(widths)}, {columns}")
    return Table(rows, widths, element.get("role", "grid") == "grid")


def _row(element: ElementTree.Element) -> Row:
    """Return a row; a heading has what stands above a column."""
    head, cells = element.get("role") == "head", tuple(map(_cell, element))
    if head:
        cells = tuple(replace(cell, value=headed(cell.text)) for cell in cells)
    return Row(cells, head, int(element.get("height", "0")))


def _cell(element: ElementTree.Element) -> Cell:
    text, span = _text(element), int(element.get("span", "1"))
    if element.tag == "n":
        return Cell(int(text) if text.isdecimal() else text, span, figure=True)
    if element.tag == "name":
        name, notes = name_and_notes(text, element.get("note", ""))
        apart = "" if element.get("role") == "beside" else "\n"
        return Cell(f"{name}{apart}（{notes}）" if notes else name, span, name=True)
    if element.tag != "td":
        raise ValueError(f"<{element.tag}>")
    if code := element.get("code"):
        return Cell("", span, code=code, caption=text)
    return Cell(text, span, prose=element.get("role") == "prose", box=element.get("box", ""))


def _text(element: ElementTree.Element) -> str:
    return "".join(element.itertext()).strip(" \n\r\t")
