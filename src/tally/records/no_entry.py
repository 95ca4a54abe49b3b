"""Files that name candidates and are no entry of ballots (不是录入表): the program's own tables, and running text."""

from __future__ import annotations

from contextlib import suppress
from pathlib import Path

from tally.domain.problem import Problems
from tally.sheets.workbook import open_workbook

# How an audit's sample and the exports of figures and of ballots begin, under whatever name they were saved.
_OWN = ("抽样核对：", "contest,part,name,", "选举,出处,票号,")


def is_no_entry(path: Path, *, refused: bool) -> bool:
    """Whether a file is one of the program's own tables, or a text that was `refused` and is mostly no table."""
    with suppress(Problems):
        book = open_workbook(path, path.name)
        tables = [book.table(name).rows for name in book.sheet_names]
        if all(rows and ",".join(rows[0]).startswith(_OWN) for rows in tables):
            return True
        if refused and path.suffix.lower() == ".txt":
            widths = [sum(map(bool, row)) for row in tables[0] if any(row)]
            return 2 * widths.count(1) >= len(widths)
    return False
