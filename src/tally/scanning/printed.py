"""The ballots as `tally` prints them (D6), as forms: measured on their own print, so that no geometry stands twice."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from typing import Any

from tally.documents.formats.blocks import Block, Table
from tally.documents.papers import ballots_as_laid_out, print_papers
from tally.domain.message import say
from tally.domain.problem import Problems, error
from tally.scanning.form import BallotForm, cells_on
from tally.scanning.words import with_words

_DRAWN = 150  # dots an inch


def printed_forms(record: Mapping[str, Any]) -> tuple[BallotForm, ...]:
    """Return the form of each contest's ballot as `tally report --only D6` prints it.

    Raises `Problems` (T835) where a ballot takes more than a page.
    """
    import pypdfium2

    laid_out = ballots_as_laid_out(record, str)
    printed = {paper.contest: paper.files[0][1] for paper in print_papers(record, ["D6"], ["pdf"], str)}
    forms = []
    for contest, blocks in laid_out.items():
        page = pypdfium2.PdfDocument(printed[contest])[0].render(scale=_DRAWN / 72, grayscale=True).to_pil()
        cells = [cell for table in _tables(blocks) for row in table.rows for cell in row.cells]
        seen = cells_on(page)
        if len(seen) != len(cells):
            found = say("{contest}的选票印了不止一页，不能扫描读票", contest=contest)
            raise Problems(
                [error("T835", "D6", found, say("减少另选他人栏或换一种版式，让选票只有一页；也可以照票录入"))]
            )
        placed = [replace(at, box=cell.box, printed=bool(cell.text)) for at, cell in zip(seen, cells, strict=True)]
        forms.append(with_words(BallotForm(contest, tuple(placed), _code(blocks)), page))
    return tuple(forms)


def _tables(blocks: Iterable[Block]) -> Iterator[Table]:
    return (block for block in blocks if isinstance(block, Table) and block.ruled)


def _code(blocks: Iterable[Block]) -> str:
    tables = (block for block in blocks if isinstance(block, Table))
    return next((cell.code for table in tables for row in table.rows for cell in row.cells if cell.code), "")
