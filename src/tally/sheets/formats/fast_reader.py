"""The values of a sheet from python-calamine, asked for in the way that each of its releases understands."""

from __future__ import annotations

from typing import Any

_MERGED = "load_merged_cells"  # unknown before 0.12, which warns where it is not given; the scan finds merged cells


def values_of(book: Any, sheet: str) -> list[list[object]]:
    """Return the rows of a sheet of a `CalamineWorkbook`, from A1 on; raises what the reader does."""
    options = {_MERGED: False} if _MERGED in (book.get_sheet_by_name.__text_signature__ or "") else {}
    rows: list[list[object]] = book.get_sheet_by_name(sheet, **options).to_python(skip_empty_area=False)
    return rows
