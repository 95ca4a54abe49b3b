"""Papers of a sealed folder that people used as papers are used (填写、另存过的文书): blanks filled in, a PDF made."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from contextlib import suppress
from itertools import chain
from pathlib import Path
from typing import Any

from tally.documents.read_alike import DAMAGED, pages
from tally.documents.reprinted.reprint import code_of
from tally.documents.reprinted.sealed_earlier import SEALING
from tally.domain.message import Message, say
from tally.domain.problem import Problem, error, warning
from tally.domain.regex import regex
from tally.domain.text_file import recoded
from tally.records.resaved.saved_again import SEE_SIGNED
from tally.records.seal import as_sealed, is_listed
from tally.sheets.shown.word_seen import Seen, seen

_BLANK = regex("_{4,}")
_TYPED = "(.{0,60}?)"
_OF_THE_RESULT = regex(r"当选|落选|赞成|[校核]验|结果|\d ?票|[0-9A-Za-z]{16}|[0-9A-Z]{4}(-[0-9A-Z]{4}){3}")


def in_use(path: Path, printed: Mapping[str, Sequence[bytes]]) -> Problem | None:
    """Say what was done to a paper that is not as `printed` (T693); None if it is more than using it."""
    with suppress(*DAMAGED):
        if path.suffix == ".pdf" and not as_sealed(path):
            source = path.with_suffix(".docx").name
            word, known = path.with_name(source), [*printed.get(source, ())]
            if known and code_of(source) == SEALING and word.is_file() and filled_blanks(word, known):
                known.append(word.read_bytes())
            if any(same_words(path.read_bytes(), one) for one in known):
                found = say("后来另存的 PDF，字与 {paper} 相同；显示的样子没有核对，不能当作结果", paper=source)
                remedy = say("从备份取回封存时的文件") if is_listed(path) else say("移到 out/ 以外；以签了字的纸为准")
                return error("T693", path.name, found, remedy)  # a picture can lie over the true words
        elif code_of(path.name) == SEALING and (filled := filled_blanks(path, printed[path.name])):
            return warning("T693", path.name, filled, SEE_SIGNED)
    return None


def filled_blanks(path: Path, printed: Sequence[bytes]) -> Message | None:
    """Say where what was typed into the blanks of a paper; None if anything else was done to it."""
    for one in printed if path.suffix in (".docx", ".txt") else ():
        with suppress(*DAMAGED):  # also of more or fewer lines
            if filled := _filled_in(path.suffix, path.read_bytes(), one):
                return say("空白处填了字，其余与打印的相同；填的字没有人担保：{filled}", filled=filled)
    return None


def same_words(pdf: bytes, word: bytes) -> bool:
    """Whether a PDF has the words of a Word file in their order, and besides only its foot, on whatever pages."""
    *feet, body = sorted(seen(word).words, key=len)
    lines = (re.sub("(NUM)?PAGES?", r"\\d+", re.escape("".join(line.split()))) for foot in feet for line in foot)
    foot = "".join(lines)
    text = "".join(re.sub(foot, "", page, count=1) for page in pages(pdf))
    return text.replace("_", "") == "".join("".join(body).split()).replace("_", "")


def _filled_in(suffix: str, content: bytes, printed: bytes) -> tuple[Message, ...]:
    """Return what was typed into each blank and empty cell; nothing if anything else differs, or it tells a result."""
    if suffix == ".docx":
        now, then = seen(content), seen(printed)
        if not _looks_kept(now, then):
            return ()
        lines = [[line for part in paper.words for line in part] for paper in (now, then)]
    else:
        lines = [recoded(one).decode().splitlines() for one in (content, printed)]
    filled, before = [], ""
    for line, blank in zip(*lines, strict=True):
        pieces = _BLANK.split(blank) if blank else ["", ""]
        typed = re.fullmatch(_TYPED.join(map(re.escape, pieces)), line)
        if typed is None or any(map(_OF_THE_RESULT.search, typed.groups())):
            return ()
        for piece, text in zip(pieces, (*typed.groups(), ""), strict=True):
            before = piece.strip(" 　：:") if re.search(r"[^\d\s]", piece) else before  # of a cell, its row's name
            filled += [say("{place}“{text}”", place=before, text=text.strip("_ "))] if text.strip("_ ") else []
    return tuple(filled)


def _looks_kept(now: Seen, then: Seen) -> bool:
    """Whether every printed letter looks as it did, and nothing but letters and spaces has come."""
    (letters, beside), (printed, usual) = _looks(now), _looks(then)
    rest = iter(letters)
    return beside == usual and all(letter in rest for letter in printed)


def _looks(paper: Seen) -> tuple[list[object], list[object]]:
    """Return each letter of a paper with its look, without the blanks; and what stands beside them, but for spaces."""
    letters: list[object] = []
    beside: list[object] = []
    parts: list[Any] = [part if isinstance(part, tuple) else [(part,)] for part in paper.looks]
    for one in chain(*parts):
        if isinstance(one[-1], frozenset):
            letters += ((letter, one[1]) for letter in one[0] if letter != "_")
        elif not one[0].isspace():
            beside.append(one)
    return letters, beside
