"""Papers as one self-contained HTML file each, which prints as the Word file does."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from html import escape
from itertools import accumulate, pairwise

from tally.documents.formats.blocks import (
    Block,
    Break,
    Cell,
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
from tally.documents.formats.fitting import fitted, room
from tally.documents.formats.page import FORMS, GAP, SMALL, SMALL_CODE_MM, Form, name_lines, qr_svg
from tally.documents.layout import note_below, right_of_body, title_lines
from tally.documents.templates import folder

_CODED = f"display:flex;justify-content:flex-end;align-items:center;gap:2mm;padding:1mm;font-size:{SMALL}pt"
_MARGINS, _FOOT = 50, 14  # points: between blocks of a page, and for each line at its foot


def as_html(paper: Paper) -> str:
    """Return a paper as an HTML page without any outside resource."""
    pages = "\n".join(_page(page, paper) for page in paper.pages())
    banner = f'<p class="rehearsal">{escape(paper.banner)}</p>\n' if paper.banner else ""
    watermark = f'<div class="watermark" aria-hidden="true">{escape(paper.banner)}</div>\n' if paper.banner else ""
    return (
        f'<!doctype html>\n<html lang="{escape(paper.lang)}">\n<head>\n<meta charset="utf-8">\n'
        '<meta name="viewport" content="width=device-width, initial-scale=1">\n'
        f"<title>{escape(paper.title)}</title>\n<style>\n{_style(paper)}</style>\n</head>\n"
        f'<body class="{escape(paper.form)}">\n{watermark}{banner}{pages}\n</body>\n</html>\n'
    )


def _style(paper: Paper) -> str:
    form = FORMS[paper.form]
    size = "A4 landscape" if form.landscape else "A4"
    colour = f"h1 {{ color: {paper.colour}; }}\n" if paper.colour else ""
    return (
        f"@page {{ size: {size}; margin: {form.top}mm {form.right}mm {form.bottom - 4}mm {form.left}mm; }}\n"
        f"body {{ font-size: {form.size}pt; }}\n"
        f"{colour}{(folder() / 'page' / 'paper.css').read_text(encoding='utf-8')}"
    )


def _page(blocks: list[Block], paper: Paper) -> str:
    form = fitted(blocks, FORMS[paper.form], _MARGINS + _FOOT * len(paper.foot))
    *others, last = (list(chain) for chain in _chains(blocks))
    content = "".join(_chain(chain, paper, form) for chain in others)
    foot = "".join(f"<p>{escape(line)}</p>" for line in paper.foot)
    end = _chain(last, paper, form) + (f"<footer>{foot}</footer>\n" if foot else "")
    style = f"font-size:{form.size}pt;--line:{form.pitch}pt;--table:{form.table}pt;--pad:{form.pad:.1f}pt"
    kept = any(isinstance(block, Table) and not block.together for block in last)
    return f'<main style="{style}">\n{content}{end if kept else f"""<div class="whole">{end}</div>"""}</main>'


def _chains(blocks: Sequence[Block]) -> Iterator[list[Block]]:
    """Yield blocks with those that stand on their page."""
    chain: list[Block] = []
    for block, after in zip(blocks, [*blocks[1:], None], strict=True):
        chain.append(block)
        if not stays(block, after):
            yield chain
            chain = []
    if chain:
        yield chain


def _chain(chain: Sequence[Block], paper: Paper, form: Form) -> str:
    """Return a chain as one whole; a long table is none, what follows it is."""
    large = [at for at, block in enumerate(chain, start=1) if isinstance(block, Table) and not block.together]
    parted = large[-1] if large else 0
    before, after = ("".join(_block(block, paper, form) for block in part) for part in (chain[:parted], chain[parted:]))
    return f'{before}<div class="whole">\n{after}</div>\n' if len(chain) - parted > 1 else before + after


def _block(block: Block, paper: Paper, form: Form) -> str:
    match block:
        case Title(meeting, name):
            small = f'<small style="font-size:{form.meeting}pt">{_title(meeting, form, form.meeting)}</small>'
            above = small if meeting and name else ""
            return f'<h1 style="font-size:{form.title}pt">{above}{_title(name or meeting, form, form.title)}</h1>\n'
        case Heading(text):
            return f"<h2>{escape(text)}</h2>\n"
        case Paragraph(text, role):
            return f'<p class="{escape(role)}">{escape(text)}</p>\n'
        case Table():
            return _table(block, form)
        case Names(people):
            columns = paper.name_columns(form.line)
            shown = (note_below(name, form.line // columns) for name in people)
            listed = "".join(f"<li>{_name(name, form.size, form.width / columns - GAP)}</li>" for name in shown)
            return f'<ul class="names" style="grid-template-columns:repeat({columns},1fr)">\n{listed}\n</ul>\n'
        case Signatures(lines):
            signed = "".join(f"<div><dt>{escape(label)}{escape(name)}</dt><dd></dd></div>" for label, name in lines)
            return f'<dl class="signatures">{signed}</dl>\n'
        case Signed(body, date):
            above = f'<p style="margin-right:{right_of_body(body, date)}em">{escape(body)}</p>'
            return f'<div class="signed">{above}<p>{escape(date)}</p></div>\n'
        case Code(texts):
            codes = (f'<span title="{escape(text)}">{qr_svg(text)}</span>' for text in texts)
            return f'<div class="code">{"".join(codes)}</div>\n'
        case Break():
            return ""


def _title(text: str, form: Form, size: float) -> str:
    return "<br>".join(map(escape, title_lines(text, room(form.width, size))))


def _name(text: str, size: float, width: float) -> str:
    """Return a name that stands on one line, its note on the next."""
    return "<br>".join(
        f'<span style="font-size:{own}pt">{escape(line)}</span>' if own < size else escape(line)
        for line, own in name_lines(text, size, width)
    )


def _table(table: Table, form: Form) -> str:
    columns = "".join(f'<col style="width:{100 * share:.1f}%">' for share in table.shares)
    head = "".join(_row(row, "th", table, form) for row in table.rows if row.head)
    body = "".join(_row(row, "td", table, form) for row in table.rows if not row.head)
    kinds = [name for name, held in (("open", not table.ruled), ("small", table.together)) if held]
    kind = f' class="{" ".join(kinds)}"' if kinds else ""
    heading = f"<thead>{head}</thead>\n" if head else ""
    return f"<table{kind}>\n<colgroup>{columns}</colgroup>\n{heading}<tbody>\n{body}</tbody>\n</table>\n"


def _row(row: Row, tag: str, table: Table, form: Form) -> str:
    height = f' style="height:{row.height * form.scale:.1f}mm"' if row.height else ""
    ends = list(accumulate((cell.span for cell in row.cells), initial=0))
    widths = [form.width * sum(table.shares[start:end]) - 1.5 for start, end in pairwise(ends)]
    cells = (_cell(cell, tag, form.table, width) for cell, width in zip(row.cells, widths, strict=True))
    return f"<tr{height}>{''.join(cells)}</tr>\n"


def _cell(cell: Cell, tag: str, size: float, width: float) -> str:
    span = f' colspan="{cell.span}"' if cell.span > 1 else ""
    figure = ' class="figure"' if isinstance(cell.value, int) else ' class="prose"' if cell.prose else ""
    text = _name(cell.text, size, width) if cell.name else escape(cell.text)
    if cell.code:
        drawn = qr_svg(cell.code, border=0).replace("<svg ", f'<svg style="width:{SMALL_CODE_MM}mm;flex:none" ', 1)
        text = f'<span style="{_CODED}">{escape(cell.caption)}{drawn}</span>'
    return f"<{tag}{span}{figure}>{text}</{tag}>"
