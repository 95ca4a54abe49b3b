"""What was done to a paper that is not as the program prints it (文书哪里不同), in one sentence."""

from __future__ import annotations

import re
from collections.abc import Sequence
from contextlib import suppress
from html import unescape
from itertools import takewhile
from pathlib import Path

from tally.documents.read_alike import DAMAGED, but_for_spaces, text_of
from tally.documents.reprinted.in_use import filled_blanks
from tally.domain.message import Message, say
from tally.domain.text_file import recoded
from tally.records.sealed.cut_short import CUT_SHORT, is_cut_short
from tally.sheets.shown.word_seen import seen

_BEFORE, _AFTER = 10, 20  # letters quoted round the first that differs
_DRAWN = ("drawing", "pict", "object", "AlternateContent")


def how_it_differs(path: Path, printed: Sequence[bytes]) -> Message:
    """Say how a paper differs from each of its printings: blanks filled in, a picture, spaces, or other words."""
    if is_cut_short(path):
        return CUT_SHORT
    with suppress(*DAMAGED):
        if path.suffix == ".html" and _shown(path.read_bytes()) in map(_shown, printed):
            return say("这份网页被别的软件重新保存过，或改过样式：字和先后都与打印的相同，显示的样子没有核对")
        if filled := filled_blanks(path, printed):
            return filled
        if path.suffix in (".docx", ".txt") and but_for_spaces(path, printed):
            if path.suffix == ".docx" and _drawn(path.read_bytes()) not in map(_drawn, printed):
                return say("这份文书与记录不符：字与打印的相同，图片或图形不同（加了、换了或删了）；图里有什么没有核对")
            return say("这份文书与记录不符：字和先后都与打印的相同，换行、空格或所在的格子不同，看起来可能不一样")
        if path.suffix == ".xlsx" and (other := _first_cell(path.read_bytes(), printed)):
            return other
        if path.suffix in (".docx", ".txt", ".pdf", ".html") and (other := _first_other(path, printed)):
            return other
    return say("这份文书与记录不符：打印以后被改动过、由别的软件转成，或记录、设置后来变了")


def _shown(page: bytes) -> str:
    """Return the letters of a web page."""
    bare = re.sub(r"(?is)<head\b.*?</head>|<[^<>]*>", "", recoded(page).decode())
    return "".join(unescape(bare).split())


def _drawn(word: bytes) -> list[tuple[object, ...]]:
    """Return the pictures and shapes of a Word file."""
    beside = (one for part in seen(word).looks if isinstance(part, tuple) for one in part)
    return [one for one in beside if isinstance(one[-1], str) and one[0].endswith(_DRAWN)]


def _first_cell(content: bytes, printed: Sequence[bytes]) -> Message | None:
    """Name the first cell in which a workbook parts from the printing that is most like it."""
    from tally.documents.workbook_seen import shown_cells

    own = shown_cells(content)
    pairs = ((one, [at for at in {**one, **own} if one.get(at) != own.get(at)]) for one in map(shown_cells, printed))
    ours, cells = min(pairs, key=lambda pair: len(pair[1]))
    for cell in cells:
        now, then = (side.get(cell, "").partition("｜")[0] for side in (own, ours))
        if now != then and re.search(r"![A-Z]+\d+$", cell):
            quoted = slice(max((at := _alike_for(now, then)) - _BEFORE, 0), at + _AFTER)
            texts = {"own": now[quoted], "ours": then[quoted]}
            return say("这份文书与记录不符：{cell} 写的是“{own}”，程序按记录印的是“{ours}”", cell=cell, **texts)
    return say("这份文书与记录不符：{cell} 的格式、批注或隐藏与打印的不同", cell=cells[0]) if cells else None


def _first_other(path: Path, printed: Sequence[bytes]) -> Message | None:
    """Quote where a paper first parts from the printing that it follows longest; None if no word differs."""
    contents = [recoded(one) if path.suffix in (".txt", ".html") else one for one in (path.read_bytes(), *printed)]
    own, *texts = (" ".join(text_of(path.suffix, one).split()) for one in contents)
    if own in texts or not own:
        return None
    at, ours = max((_alike_for(own, one), one) for one in texts)
    quoted = slice(max(at - _BEFORE, 0), at + _AFTER)
    return say(
        "这份文书与记录不符：最先不同的一处写的是“{own}”，程序按记录印的是“{ours}”", own=own[quoted], ours=ours[quoted]
    )


def _alike_for(own: str, ours: str) -> int:
    """Return for how many letters two texts begin alike."""
    return sum(takewhile(bool, map(str.__eq__, own, ours)))
