"""Whether a paper that was opened and saved in an office program still shows what was printed."""

from __future__ import annotations

import csv
import re
from collections.abc import Iterable
from enum import IntEnum
from itertools import chain
from pathlib import Path
from xml.etree.ElementTree import ParseError

from tally.domain.problem import Problems
from tally.domain.text_file import json_as_written, recoded
from tally.sheets.markup.archive import BROKEN

_QUOTED = 12
DAMAGED = (*BROKEN, LookupError, TypeError, AttributeError, ParseError, csv.Error, Problems)


class Alike(IntEnum):
    """How much of a printed paper another file is: nothing, its words in another look, all that is seen."""

    NOT = 0
    IN_WORDS = 1
    WHOLLY = 2


def read_alike(suffix: str, content: bytes, printed: bytes) -> Alike:
    """Compare a paper with what was printed, as somebody would who looks at both."""
    if content == printed:
        return Alike.WHOLLY
    same = False
    try:
        match suffix:
            case ".txt":  # GBK, in which Notepad may save it, has no minus sign
                same = recoded(content) in (recoded(printed).replace("−".encode(), one.encode()) for one in "−?-－")
            case ".html" | ".md" | ".svg" | ".toml":
                same = recoded(content) == recoded(printed)
            case ".json":
                same = json_as_written(content) == json_as_written(printed)
            case ".csv":
                same = _rows(printed, "utf-8-sig") in (_rows(content, "utf-8-sig"), _rows(content, "gb18030"))
            case ".docx":
                from tally.sheets.shown.word_seen import seen

                found, wanted = seen(content), seen(printed)
                if found.words == wanted.words and found.looks != wanted.looks:
                    return Alike.IN_WORDS
                same = found == wanted
            case ".pdf":
                return Alike.IN_WORDS if pages(content) == pages(printed) else Alike.NOT
            case ".xlsx":
                from tally.documents.workbook_seen import shown_cells

                same = shown_cells(content) == shown_cells(printed)
    except DAMAGED:  # no paper of ours
        return Alike.NOT
    return Alike.WHOLLY if same else Alike.NOT


def tells(suffix: str, content: bytes, values: Iterable[str]) -> bool:
    """Whether a paper holds all of these values, whatever stands round them; a damaged one holds none."""
    try:
        bare = "".join(text_of(suffix, content).split())
    except DAMAGED:
        return False
    return all(re.search(rf"(?<![0-9A-Za-z]){re.escape(value)}(?![0-9A-Za-z])", bare) for value in values)


def other_words(path: Path, printed: Iterable[bytes]) -> tuple[str, ...]:
    """Quote the first clauses of a paper that are in none of these printings."""
    try:
        texts = [text_of(path.suffix, one) for one in (path.read_bytes(), *printed)]
    except DAMAGED:
        return ("…",)
    own, *ours = (re.split(r"(?s)<style.*?</style>|<[^<>]*>|[\n。；]", text) for text in texts)
    known = {"", *map(str.strip, chain(*ours))}
    other = [f"“{clause[:80]}”" for clause in dict.fromkeys(map(str.strip, own)) if clause not in known]
    return (*other[:_QUOTED], "…") if other[_QUOTED:] else tuple(other)


def but_for_spaces(path: Path, printed: Iterable[bytes]) -> bool:
    """Whether a paper has all the letters of a printing in their order, and no others."""
    try:
        own, *ours = ("".join(text_of(path.suffix, one).split()) for one in (path.read_bytes(), *printed))
    except DAMAGED:
        return False
    return own in ours


def text_of(suffix: str, content: bytes) -> str:
    """Return the words of a paper, its body before its foot; raises one of `DAMAGED`."""
    match suffix:
        case ".docx":
            from tally.sheets.shown.word_seen import seen

            return "\n".join(chain(*sorted(seen(content).words, key=len, reverse=True)))
        case ".xlsx":
            from tally.documents.workbook_seen import shown_cells

            return "\n".join(shown_cells(content).values())
        case ".pdf":
            return "\n".join(pages(content))
        case _:
            return content.decode("utf-8", "replace")


def _rows(content: bytes, encoding: str) -> list[list[str]]:
    """Return the cells of a list; spreadsheet programs save `true` in capitals, and GBK has no ›."""
    return list(csv.reader(content.decode(encoding, "replace").upper().replace("›", "?").splitlines()))


def pages(content: bytes) -> list[str]:
    """Return the words of a PDF page by page; raises ValueError or what the library raises for a damaged one."""
    import pypdfium2

    try:
        document = pypdfium2.PdfDocument(content)
        return ["".join(page.get_textpage().get_text_bounded().split()) for page in document]
    except pypdfium2.PdfiumError as failure:
        raise ValueError(str(failure)) from failure
