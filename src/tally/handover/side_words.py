"""Words that the count never reads, in the files of settings, ballots, rulings and electors (注释和表旁的话).

These files are sealed and their hashes signed, so whatever stands in them looks official. It is quoted where it names
somebody who was voted on or tells of a result; nobody is accused.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from tally.ballots.rulings.rulings_file import holds_rulings
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, info
from tally.handover.counted_books import further_sheets
from tally.handover.free_words import letters, voted_on
from tally.sheets.shown.appearance import WORKBOOKS
from tally.sheets.small_files import MOST_BYTES
from tally.sheets.workbook import open_workbook

_OF_A_RESULT = r"^[当落]选$|(号|\d票)[当落入]选"
_WITH_A_NAME = r"[当落入胜]选|选上|递补|胜出|[\d一二三四五六七八九十]票"
_QUOTED = 6


def side_words(record: Mapping[str, Any], root: Path) -> Iterator[Problem]:
    """Quote such words (T697), unless the record has them: those are spoken of as what is printed."""
    names = voted_on(record)
    recorded = {letters(one[key]) for one in record.get("rulings", ()) for key in ("by", "reason")}
    for name, role in {file["path"]: file["role"] for file in record["inputs"] if file["role"] != "previous"}.items():
        with suppress(Problems, OSError):
            texts = _unread(record, root / name, role) if (root / name).stat().st_size <= MOST_BYTES else ()
            odd = (text for text in texts if letters(text) not in recorded and _tells(letters(text), names, name))
            if quoted := tuple(dict.fromkeys(f"“{text.strip()[:60]}”" for text in odd))[:_QUOTED]:
                yield info("T697", name, say("这些话是人写的，不能当作结果：{texts}", texts=quoted))


def _unread(record: Mapping[str, Any], path: Path, role: str) -> Iterator[str]:
    """Yield a file's name, the comments of settings, all texts of the sheets of rulings and of a roster, and the words
    that stand among ballots."""
    yield path.stem  # which every paper prints
    if path.suffix.lower() == ".toml":
        yield from re.findall("#(.+)", path.read_text("utf-8", "replace"))
        return
    book = open_workbook(path, path.name)
    further = further_sheets(book, record, role) if path.suffix.lower() in WORKBOOKS else ()  # named as a whole
    for sheet in book.sheet_names:
        if role in ("rulings", "roster") or holds_rulings(sheet):
            grid = book.grid(sheet)
            yield from (*grid.texts, *grid.margins, *grid.comments.values(), *grid.shapes.values(), sheet)
        elif role in ("ballots", "second") and sheet not in further:
            grid = book.grid(sheet)
            yield from map(grid.texts.__getitem__, grid.texts.words)


def _tells(text: str, names: Collection[str], file: str) -> bool:
    """Rulings and rosters name people by right; a comment does not."""
    telling = file.lower().endswith(".toml") or re.search(_WITH_A_NAME, text)
    return bool(re.search(_OF_A_RESULT, text) or (telling and any(one in text for one in names)))
