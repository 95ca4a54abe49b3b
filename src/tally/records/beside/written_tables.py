"""Corrections typed into the tables of ballots that the program wrote (改在了程序写出的表里): no count reads those.

`ballots.csv` and the proof workbook list every ballot as an entry does, and are what people have open when they find a
slip.
"""

from __future__ import annotations

import csv
import io
from collections import Counter
from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any

from tally.ballots.ballot_columns import VOID_HEADING
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, warning
from tally.records import understood
from tally.records.beside.unused_ballots import MOST_BALLOTS, as_counted
from tally.records.journal import sha256
from tally.records.late_inputs import came_since
from tally.records.publish import PROOF
from tally.records.store import FILE, parse_record
from tally.records.vote_chain import OUT
from tally.sheets.inert import as_written
from tally.sheets.workbook import open_workbook

_NAMED = 3
_MOST_BYTES = 512 * MOST_BALLOTS

_Ballot = tuple[str, frozenset[tuple[str, str]]]  # where it was read from, and its filled cells by heading


def corrected_in_tables(folder: Path) -> Iterator[Problem]:
    """Warn of such a table whose ballots are no longer those of the record beside it (T873). Saving or sorting it
    changes none; of counted files that changed, something else is said."""
    out = folder / OUT
    for path in (path for path in (out / understood.FILE, out / PROOF) if path.is_file()):
        with suppress(Problems, OSError, TypeError, ValueError):  # counting again mends a damaged record
            # A count writes its list anew, and leaves the proof of the same result as it is.
            untouched = path.name != PROOF and path.stat().st_mtime <= (out / FILE).stat().st_mtime
            if untouched or path.stat().st_size > _MOST_BYTES:
                continue
            if places := _other_ballots(path, parse_record(out / FILE)[0], folder):
                shown = (*places[:_NAMED], *["…"] * bool(places[_NAMED:]))
                found = say("这份表是程序写出的，改在里面的不算。与所计的票不同的：{places}", places=shown)
                yield warning("T873", f"{OUT}/{path.name}", found, say("要更正的，改录入表里的这几处，再计票"))


def _other_ballots(path: Path, record: Mapping[str, Any], folder: Path) -> list[str]:
    """Return where the ballots were read from that a table has otherwise, lacks, or has too often."""
    few = sum(file.get("ballots", 0) for file in record["inputs"]) <= MOST_BALLOTS
    read = ((folder / file["path"], file["sha256"]) for file in record["inputs"])
    same = few and all(file.is_file() and sha256(file) == digest for file, digest in read)
    if not (files := understood.at_hand(record, folder) if same and not came_since(record, folder) else None):
        return []
    election = as_counted(record, folder)
    if path.name == PROOF:  # it has the rulings applied, and names as the record spells them
        piles = understood.single_ballots(understood.piles_as_counted(election, files))
    else:
        piles = understood.piles_as_read(election, files)
    written = [*csv.reader(io.StringIO(understood.as_csv(election, piles).decode("utf-8-sig")))]
    marks = {VOID_HEADING, *(who.name for contest in election.contests for who in contest.candidates)}
    compared = {*map(_as_saved, marks if path.name == PROOF else written[0][3:])}
    book = open_workbook(path, path.name)
    then = Counter(_ballots(written, compared))
    now = Counter(one for sheet in book.sheet_names for one in _ballots(book.table(sheet).rows, compared))
    return [*dict.fromkeys(where for where, _ in (then - now) + (now - then))] if now else []


def _ballots(rows: Iterable[Sequence[str]], compared: Container[str]) -> Iterator[_Ballot]:
    """Yield the rows below the headings that hold a mark; people's own sums below them hold none."""
    headings: Sequence[str] = ()
    for number, row in enumerate(rows, 1):
        cells = {heading: _as_saved(text) for heading, text in zip(headings, row, strict=False) if text.strip()}
        if understood.PLACE in row and VOID_HEADING in row:
            headings = [*map(_as_saved, row)]
        elif any(text in understood.MARK_WORDS.values() for text in cells.values()):
            filled = frozenset(cell for cell in cells.items() if cell[0] in compared)
            yield cells.get(understood.PLACE, f"{number}行").replace(" ? ", " › "), filled  # GBK lacks that sign


def _as_saved(text: str) -> str:
    """Return a text as a spreadsheet program gives it back, which takes digits for a number.

    >>> _as_saved("007"), _as_saved("'+一组.xlsx 2行")
    ('7', '+一组.xlsx 2行')
    """
    return text.lstrip("0") if (text := text.strip()).isdigit() else as_written(text)
