"""What lies over a sheet's cells and not in them: comments (批注), and shapes and pictures that somebody drew there."""

from __future__ import annotations

from contextlib import suppress
from xml.etree.ElementTree import Element, ParseError, fromstring

from tally.domain.regex import regex
from tally.sheets.table import column_of

Notes = dict[tuple[int, int], str]  # where a comment belongs, or a shape begins, and its text
_VALIDATION = regex(rb"[<:]dataValidation\s([^<]*)")
_ITS_WORDS = regex(rb'\b(?:prompt(?:Title)?|sqref)="[^"]*"')
_LONGEST_HINT = 288  # characters: no spreadsheet program lets title and text be longer
_IN_ONE_ROW = regex(r"([A-Z]{1,3})([1-9][0-9]{0,6})(?::[A-Z]{1,3}\2)?")
_ADDRESS = regex(r"([A-Z]{1,3})([0-9]{1,7})(?::.*)?")


def comments_of(root: Element) -> Notes:
    """Return the comments of a part, those of one cell together; newer programs keep theirs as a conversation."""
    notes: Notes = {}
    for comment in root.iter():
        at = _ADDRESS.fullmatch(comment.get("ref", "")) if _local(comment) in ("comment", "threadedComment") else None
        if at is not None:
            place = int(at[2]) - 1, column_of(at[1]) - 1
            text = "".join(part.text or "" for part in comment.iter() if _local(part) in ("t", "text")).strip()
            notes[place] = f"{notes[place]} {text}" if place in notes else text
    return notes


def prompts_of(chunk: bytes) -> tuple[Notes, list[str]]:
    """Return the hints (输入提示) in a piece of a sheet's XML: those that open, like a comment, at cells of single
    rows, and those of whole ranges, which tell how to type."""
    notes: Notes = {}
    of_ranges = []
    for tag in _VALIDATION.findall(chunk, chunk.index(b"dataValidation")):
        with suppress(ParseError):
            rule = fromstring(b"<rule %b/>" % b" ".join(_ITS_WORDS.findall(tag)))
            text = f"{rule.get('promptTitle', '')} {rule.get('prompt', '')}".strip()
            cells = [_IN_ONE_ROW.fullmatch(area) for area in rule.get("sqref", "").split()]
            if text and all(cells):
                notes |= {(int(at[2]) - 1, column_of(at[1]) - 1): f"输入提示：{text}" for at in cells if at}
            elif text:
                of_ranges.append(text[:_LONGEST_HINT])
    return {cell: text for cell, text in notes.items() if cell[0]}, of_ranges  # the first row holds no ballot


def shapes_of(root: Element) -> Notes:
    """Return what is drawn over cells, by the cell where it begins, else the first; charts are drawn beside ballots and
    say nothing. An equation is wrapped once more, for programs that cannot show it."""
    notes: Notes = {}
    for anchor in (part for part in root.iter() if _local(part).endswith("Anchor")):
        if any(_local(part) == "graphicFrame" for part in anchor):
            continue
        start = next((part for part in anchor if _local(part) == "from"), ())
        at = {_local(part): part.text or "" for part in start}
        row, column = (int(at[key]) if at.get(key, "").isdecimal() else 0 for key in ("row", "col"))
        text = "".join(part.text or "" for part in anchor.iter() if _local(part) == "t").strip()
        notes[row, column] = f"{notes.get((row, column), '')} {text}".strip()
    return notes


def _local(element: Element) -> str:
    return str(element.tag).rpartition("}")[2]
