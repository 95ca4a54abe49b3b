"""A sheet of which nothing is counted (没有计的工作表): its rows, or of a list of people only what stands out."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import groupby, islice
from operator import itemgetter

import numpy as np

from tally.ballots.addresses import without_addresses
from tally.ballots.ballot_columns import NUMBER_HEADING
from tally.ballots.notes.plain_rows import standing_out
from tally.ballots.notes.unused import KEPT, OF_THE_PAGE, Unused, as_notes, both_ends, discreet, quoted_line, texts_of
from tally.ballots.unfollowed.routine_words import HELP, VERDICTS
from tally.ballots.weighty_words import weight
from tally.domain.regex import regex
from tally.names.normalise import name_key
from tally.names.titles import is_likely_name
from tally.sheets.grid import Grid
from tally.sheets.table import Flaw

_HEADINGS, _A_LINE = 3, 4  # rows: over a table, and that one line of the screen quotes
_FEW = 24  # lines; more under a heading 姓名 are a list of people
_OF_THE_COVER = regex(
    r"(录入|复核|监票)人：|第\W*\w?\W*份录入\W*共\W*\w?\W*份|选票类别|应[选到]|候选人|实到|发出|收回|已录入|[有无]效|核对|相符|一致"
    r"|不?赞成|弃权|[\W或]*(（空白）)?\W*"
)
_OF_VOTES = regex("(?!.*(提交|是否赞成)).*(得票|赞成)")
_A_LABEL = 4  # characters of a sheet's name, as 纪委委员
_UNNAMED = regex(r"(?i)(sheet|工作表) ?\d+( \(\d+\))?|WpsReserved_\w+")
_OF_VOTING = regex("^列席|[未没]有?[投领]票|(中途)?离场|(会前)?[换撤拿][掉下]|不再?参加.{0,4}选举")
_WORDS = 5000  # different texts that are looked at
_A_PICTURE = "[图片或图形]"
_NUMBERED = "“0123456789"


def whole_sheet(grid: Grid, own: Sequence[str], *, a_list: bool = False) -> Iterator[Unused]:
    """Yield the rows of a sheet of which nothing is counted; of an entry workbook's cover, what people have added."""
    grid = without_addresses(grid)
    filled = np.flatnonzero(grid.codes.any(axis=0))
    rows = [texts_of(grid, grid.codes[:, row]) for row in both_ends(filled)]
    if any(texts[0].endswith(HELP[0]) for texts in rows if texts):
        last = max(at for at, texts in enumerate(rows) if texts and texts[0].endswith(tuple(HELP)))
        added = (texts if at > last else _added(texts, own) for at, texts in enumerate(rows))
        yield from as_notes(grid, (*map(quoted_line, added), *_beside_cells(grid, private=False)), own)
    elif grid.visible and (lines := [*filter(None, map(quoted_line, rows))]):
        heading = next((line for line in lines[:_HEADINGS] if "姓名" in line or "提交" in line), "")
        private = bool(heading) and len(lines) > _FEW and not _sums_up(heading, rows, own)  # the hall may see it
        times = Counter(line.lstrip(_NUMBERED) for line in lines)
        lines = [heading] if private else sorted(lines, key=lambda line: times[line.lstrip(_NUMBERED)])
        odd = (
            standing_out(grid, both_ends(filled), {*map(name_key, own)}, private=private or a_list)
            if len(rows) > _A_LINE
            else ()
        )
        notes = [*dict.fromkeys((*map(quoted_line, odd), *_beside_cells(grid, private=private or a_list)))]
        notes = [*dict.fromkeys(_with_its_row(note, lines) for note in notes)]
        notes += _of_a_few(grid, filled.tolist()) if private else ()
        notes.sort(key=lambda line: -weight(line[1:]))
        notes += [_A_PICTURE] * (len(rows) <= _A_LINE and not all(map(str.strip, grid.shapes.values())))
        lines = [*notes, *(line for line in lines if line not in notes)]
        yield from _put_out(grid)
        yield Unused(grid.place(), tuple(lines), max(len(filled), len(lines)), sheet=not a_list, notes=len(notes))
    elif grid.visible and (grid.shapes or grid.comments):  # a page for a text box, or a photograph of the blackboard
        over = (*_beside_cells(grid, private=a_list),) or (_A_PICTURE,)
        yield Unused(grid.place(), over, len(over))
    elif rows and not grid.visible and not grid.sheet.startswith("WpsReserved"):  # somebody may have had a reason
        yield Unused(grid.file, (quoted_line([discreet(grid.sheet)]),), 1, hidden=True)
    elif not rows and len(grid.sheet) > _A_LABEL and not _UNNAMED.fullmatch(grid.sheet):  # a note on an empty tab
        yield Unused(grid.file, (quoted_line([grid.sheet]),), 1)


def _with_its_row(note: str, lines: Sequence[str]) -> str:
    """Return the one line that quotes a cell, which would else be read twice; the cell itself, if there is none.

    >>> _with_its_row("“甲退出”", ["“9:30 签到”", "“11:10 甲退出 小李”"])
    '“11:10 甲退出 小李”'
    """
    rows = [line for line in lines if f" {note[1:-1]} " in f" {line[1:-1]} "]
    return rows[0] if len(rows) == 1 else note


def _of_a_few(grid: Grid, rows: list[int]) -> Iterator[str]:
    """Yield the words in which a list of people takes the vote from a few, and from how many; never who, nor why."""
    times = Counter[str]()
    for code in grid.texts.words[:_WORDS]:
        if said := _OF_VOTING.search(grid.texts[code][:KEPT]):
            times[said[0]] += int(np.count_nonzero(grid.codes[:, rows[1:]] == code))
    return (f"{quoted_line([words])}×{count}" for words, count in times.items() if 0 < 4 * count <= len(rows))


def _sums_up(heading: str, rows: Sequence[Sequence[str]], own: Sequence[str]) -> bool:
    """Whether a sheet is of votes, and no list of who has voted how: few other people stand in it, or the same few
    again and again, as those written in do."""
    people = {*map(name_key, own)}
    theirs = sum(not people.isdisjoint(map(name_key, texts)) and any(map(str.isdecimal, texts)) for texts in rows)
    others = Counter(name_key(text) for texts in rows for text in texts if is_likely_name(text))
    strangers = sum(times for key, times in others.items() if key not in people)
    written_in = (
        NUMBER_HEADING in heading and max(map(len, rows)) <= _HEADINGS and 4 * len(others) <= others.total() > 0
    )
    return written_in or (strangers < theirs and _OF_VOTES.match(heading) is not None)


def _beside_cells(grid: Grid, *, private: bool) -> Iterator[str]:
    """Yield a sheet's comments, text boxes and margins; of a `private` one, those that may bear on the count."""
    margins = (text for text in grid.margins if not OF_THE_PAGE.fullmatch(text))
    for text in islice((*grid.comments.values(), *grid.shapes.values(), *margins), KEPT):
        if text.strip() and (weight(text) or not private):
            yield quoted_line([text])


def _put_out(grid: Grid) -> Iterator[Unused]:
    """Yield the cells that are struck out: quoted with the rest, they would look as if they stood."""
    cells = sorted(at for at, flaw in grid.flaws.items() if flaw in (Flaw.STRUCK, Flaw.PARTLY_STRUCK))
    rows = [quoted_line([grid.text(*at) for at in own]) for _, own in groupby(cells, itemgetter(0))]
    yield from [Unused(grid.place(), tuple(rows[:KEPT]), len(rows), struck=True)] if rows else ()


def _added(texts: list[str], own: Sequence[str]) -> list[str]:
    """Return a row of a cover if there is more in it than the program wrote and asks for."""
    signed = bool(texts) and texts[0].startswith("录入人")

    def is_printed(text: str) -> bool:
        rest = text.lstrip("0123456789. ")
        named = text.partition("\u3000")[0] in own or (signed and is_likely_name(text.rpartition("：")[2]))
        return named or len(rest) < 2 or rest in (*HELP, *VERDICTS) or _OF_THE_COVER.fullmatch(text) is not None

    of_a_person = not signed and any(text in own and is_likely_name(text) for text in texts)
    figures = not signed and sum(map(str.isdecimal, texts)) > 1 and texts[0] not in own  # only a contest's row has such
    return [] if all(map(is_printed, texts)) and not (of_a_person or figures) else texts
