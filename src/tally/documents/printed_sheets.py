"""How workbooks are set that are printed and filled in by hand: ruled, on A4 landscape, columns wide enough."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from math import ceil
from typing import TYPE_CHECKING, Any

from tally.domain.text_width import text_width

if TYPE_CHECKING:
    from openpyxl.worksheet.worksheet import Worksheet

_NARROWEST, _WIDEST, _LINE = 6, 28, 16
_LINE_OF_A4 = 112  # so wide are the columns that fill A4 across, where the workbook's own font is missing too
_LEAST_SCALE = 0.6  # smaller, hands cannot write in the cells


def dress(cells: Iterable[Any], **styles: object) -> None:
    """Give cells a `border`, an `alignment`, a `fill` or a `font`.

    openpyxl looks a style up among all others whenever it is set: so it is set once, and the others get its number.
    """
    from openpyxl.styles.cell_style import StyleArray

    numbers: dict[str, int] = {}
    for cell in cells:
        cell._style = cell._style or StyleArray()
        for kind, style in styles.items():
            if kind not in numbers:
                setattr(cell, kind, style)
                numbers[kind] = getattr(cell._style, f"{kind}Id")
            setattr(cell._style, f"{kind}Id", numbers[kind])


def rule(sheet: Worksheet, head: int) -> None:
    """Rule the table that starts with the heading in row `head` and print it on A4, its heading on every page."""
    from openpyxl.styles import Alignment, Border, Font, Side
    from openpyxl.utils import get_column_letter

    thin = Side(style="thin")
    centre = Alignment(horizontal="center", vertical="center", wrap_text=True)
    columns: Any = sheet.iter_cols(min_row=head)
    for at, column in enumerate(columns, start=1):
        longest = max(_width(cell.value) for cell in column)
        sheet.column_dimensions[get_column_letter(at)].width = min(max(longest + 2, _NARROWEST), _WIDEST)
        dress(column, border=Border(thin, thin, thin, thin), alignment=centre)
        column[0].font = Font(name=column[0].font.name, size=column[0].font.size, bold=True)
    for number, row in enumerate(sheet.iter_rows(min_row=head), start=head):
        lines = max(-(-_width(cell.value) // (_WIDEST - 2)) for cell in row)
        if lines > 1:
            sheet.row_dimensions[number].height = lines * _LINE
    print_on_a4(sheet, f"{head}:{head}")


def print_on_a4(sheet: Worksheet, repeated_rows: str, pages_wide: int = 1) -> None:
    """Set a sheet up for A4 across: as wide as `pages_wide` pages, rows repeated on each, pages numbered."""
    setup, options = sheet.page_setup, sheet.sheet_properties.pageSetUpPr
    setup.paperSize, setup.orientation = sheet.PAPERSIZE_A4, sheet.ORIENTATION_LANDSCAPE
    setup.fitToWidth, setup.fitToHeight = pages_wide, 0
    if options is not None:
        options.fitToPage = True
    sheet.print_title_rows = repeated_rows
    if sheet.oddFooter is not None and sheet.oddFooter.center is not None:
        sheet.oddFooter.center.text = "第&P页，共&N页"
    margins = sheet.page_margins
    margins.left = margins.right = 0.4
    margins.top, margins.bottom = 0.8, 0.7
    margins.header = margins.footer = 0.35


def print_side_by_side(sheet: Worksheet, parts: Sequence[int]) -> None:
    """Print a sheet that is too wide for one page on pages beside each other, the first two columns on each.

    `parts` are how many columns stand together; no page ends inside a part.
    """
    from openpyxl.utils import get_column_letter
    from openpyxl.worksheet.pagebreak import Break

    widths = [sheet.column_dimensions[get_column_letter(at)].width for at in range(1, sum(parts) + 1)]
    repeated, whole = sum(widths[:2]), sum(widths[2:])
    pages = ceil(whole / (_LINE_OF_A4 / _LEAST_SCALE - repeated))
    if pages < 2:
        return
    at, used, page, widest = 0, 0.0, 0.0, 0.0
    for part in parts:
        width = sum(widths[at : at + part]) if at >= 2 else 0.0
        if page and used + width / 2 > whole * (len(sheet.col_breaks) + 1) / pages:
            sheet.col_breaks.append(Break(id=at))
            page = 0.0
        at, used, page = at + part, used + width, page + width
        widest = max(widest, page)
    sheet.print_title_cols = "A:B"
    sheet.page_setup.scale = max(10, min(100, int(100 * _LINE_OF_A4 / (repeated + widest))))
    if sheet.sheet_properties.pageSetUpPr is not None:
        sheet.sheet_properties.pageSetUpPr.fitToPage = False


def _width(value: object) -> int:
    return 0 if value is None else text_width(str(value))
