"""An office before a name that tells nobody apart (党委委员-王小满): under a title that says it, on a tally sheet.

Without it the sheet is one that the layouts know. In a single row of headings it is what parts the contests, and stays.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from tally.ballots.layouts.layout import WITHIN
from tally.ballots.layouts.office_titles import OFFICE, office_in
from tally.ballots.layouts.tallies.tally_blocks import blocks_of
from tally.domain.regex import regex
from tally.sheets.grid import Grid, Texts

PREFIXED = regex(rf"{OFFICE}[-_—:：](?P<rest>.+)")


def without_needless_offices(grid: Grid) -> Grid:
    """Return the sheet with the bare names in such cells."""
    rows = grid.rows_with(PREFIXED.fullmatch, WITHIN, digits=False)
    cells = [*_under_their_titles(grid, rows[0])] or [*_on_tally_sheets(grid)] if rows else []
    if not cells:
        return grid
    codes, known = grid.codes.copy(), {text: code for code, text in enumerate(grid.texts)}
    texts = [*grid.texts]
    for row, column in cells:
        bare = PREFIXED.sub(r"\g<rest>", grid.text(row, column))
        if known.setdefault(bare, len(texts)) == len(texts):
            texts.append(bare)
        codes[column, row] = known[bare]
    return replace(grid, codes=codes, texts=Texts(texts))


def _under_their_titles(grid: Grid, row: int) -> Iterator[tuple[int, int]]:
    """Yield the headings with an office, if the row above names both committees and each stands under its own."""
    titles = [office_in(text)[:1] for text in grid.row_texts(row - 1)] if row else []
    reaching = [*titles]
    for at in range(1, len(titles)):
        reaching[at] = titles[at] or reaching[at - 1]
    named = {at: text[0] for at, text in enumerate(grid.row_texts(row)) if PREFIXED.fullmatch(text)}
    if len({*titles} - {""}) > 1 and all(reaching[at] == committee for at, committee in named.items()):
        yield from ((row, at) for at in named)


def _on_tally_sheets(grid: Grid) -> Iterator[tuple[int, int]]:
    """Yield the names with an office in each list that has one committee's alone."""
    for block in blocks_of(grid):
        column = block.columns["person"]
        rows = [row for row in range(block.row + 1, block.end) if PREFIXED.fullmatch(grid.text(row, column))]
        if len({grid.text(row, column)[0] for row in rows}) == 1:
            yield from ((row, column) for row in rows)
