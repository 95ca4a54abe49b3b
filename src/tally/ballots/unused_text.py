"""All that a ballot file holds and the count makes no use of (没有用到的内容), found by where it stands.

Warnings know what some words mean, and no list of words ends. This account judges nothing: it puts the other sheets,
the other columns and the lines round the ballots before the counters, who know what they meant by them.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence

import numpy as np

from tally.ballots.ballot_columns import REMARK_HEADING
from tally.ballots.headings import NEVER_READ, is_write_in
from tally.ballots.layouts.layout import kind_of
from tally.ballots.layouts.tally_blocks import blocks_of, is_label
from tally.ballots.remarks import BLANK_BALLOT, Pile
from tally.ballots.routine_words import HELP, ON_THE_FORM, is_routine
from tally.domain.frozen import frozen
from tally.domain.message import Message, say
from tally.domain.regex import regex
from tally.domain.text_width import quoted
from tally.names.normalise import NOTE, name_key
from tally.sheets.annotations import is_total
from tally.sheets.grid import Codes, Flags, Grid

_KEPT = 120  # texts of a sheet or a column, and cells of a row
_HEADINGS = 3  # rows
_FEW = 6  # different texts; a column with more, and few gaps, holds times or senders, which are nobody's business
_NUMBERED = "“0123456789"
_OF_THE_FORM = regex(r"[正止下丅丁T一 ]+|组别\W?|第?\w{1,2}组|((其中)?(领回|收回|有效|无效)选?票?\d+张\W?)+")
_SHOWN = 4  # lines, and texts in a line


@frozen
class Unused:
    """Some of the `count` different texts in a sheet, or in its column with this `heading`; the rarest first."""

    place: str
    texts: tuple[str, ...]
    count: int
    heading: str | None = None


def whole_sheet(grid: Grid) -> Iterator[Unused]:
    """Yield the rows of a sheet of which nothing is counted; the cover of an entry workbook is the program's own."""
    if not any(text.endswith(HELP[0]) for text in grid.words_within(_KEPT)):
        rows = np.flatnonzero(grid.codes.any(axis=0))
        lines = [*filter(None, (_line(_texts(grid, grid.codes[:, row])) for row in _ends(rows)))]
        times = Counter(line.lstrip(_NUMBERED) for line in lines)
        lines.sort(key=lambda line: times[line.lstrip(_NUMBERED)])
        yield from [Unused(grid.place(), tuple(lines), len(rows))] if lines else ()


def beside_ballots(grid: Grid, piles: Sequence[Pile], tables: Sequence[Grid], own: Sequence[str]) -> Iterator[Unused]:
    """Yield the 备注, the unread columns and the other rows of a sheet whose `piles` were read from `tables`.

    Headings and the election's `own` names are left out. Where a ballot is a column, rows and columns change places.
    """
    for pile, table in zip(piles, tables, strict=False):
        if pile.batch.rows is not None and (at := pile.batch.columns.get(REMARK_HEADING)) is not None:
            rows = pile.batch.rows[: len(pile.batch.rows) - pile.batch.unlisted]
            yield from _column(table, grid.place(), REMARK_HEADING, table.codes[at, rows])
        for heading, at in pile.batch.columns.items() if pile.batch.write_ins else ():
            if is_write_in(heading):  # the name is read, and not what stands in brackets behind it
                cells = table.codes[at, pile.batch.rows]
                yield from _column(table, grid.place(), heading, cells * table.told(NOTE.search)[cells])
    if not (piles := [pile for pile in piles if pile.batch.ballots]):
        return
    across = piles[0].across
    codes = grid.codes.T if across else grid.codes
    taken, read = _read(grid, piles)
    first, others = int(taken.argmax()), np.flatnonzero(~taken)
    around = codes[:, others]
    for at in np.flatnonzero(~read & codes.any(axis=1))[:_KEPT].tolist():
        heading = "".join(_texts(grid, codes[at, :first][-_HEADINGS:])[-1:])
        read[at] = codes[at, taken].any()  # and so its heading is no note
        if heading in NEVER_READ:
            around[at] = 0
        elif kind_of(heading) not in ("person", "contest", "number", "remark"):  # these say where a mark belongs
            yield from _column(grid, grid.place(), heading, codes[at, taken])
    names, notes = {*map(name_key, own)}, list[str]()
    for at in _ends(np.flatnonzero(around.any(axis=0))):
        row, texts = int(others[at]), _texts(grid, around[:, at])
        heads = _are_headings(texts, names) or (row == first - 1 and around[read, at].all())
        if heads and taken[row : row + _HEADINGS + 1].any():
            notes += (_line([text]) for text in _texts(grid, around[~read, at]) if not _are_headings([text], names))
        elif not _is_a_sum(texts):
            notes.append(_line(texts))
    yield from _notes(grid, notes, own)


def _read(grid: Grid, piles: Sequence[Pile]) -> tuple[Flags, Flags]:
    """Return which lines of a sheet hold ballots, and which lines across them were read."""
    found = np.zeros(grid.rows, dtype=bool), np.zeros(grid.columns, dtype=bool)
    for pile in piles:
        own = np.array([*pile.batch.columns.values()])
        cells = (pile.cells[0], own) if pile.batch.origin is None else tuple(places[own] for places in pile.cells)
        for flags, places, first in zip(found, cells, grid.cell_of(0, 0), strict=True):
            flags[places[(places >= first) & (places < first + len(flags))] - first] = True
    return found[::-1] if piles[0].across else found


def beside_figures(grid: Grid, people: Iterable[str], own: Sequence[str]) -> Iterator[Unused]:
    """Yield the rows of a tally sheet that have other words than the `people` (keys), labels and headings."""
    heads, names = {block.row for block in blocks_of(grid)}, {*people, *map(name_key, own)}

    def is_read(text: str) -> bool:
        figure = text.isdecimal() or _OF_THE_FORM.fullmatch(text)
        return bool(figure or name_key(text) in names or is_label(text) or kind_of(text) or is_total(text))

    rows = (_texts(grid, grid.codes[:, row]) for row in _ends(np.arange(grid.rows)) if row not in heads)
    notes = (texts for texts in rows if ON_THE_FORM not in texts and not all(map(is_read, texts)))
    yield from _notes(grid, map(_line, notes), own)


def account(unused: Iterable[Unused], *, whole: bool = False) -> Iterator[Message]:
    """Yield a few lines for the counters, or the `whole` account; what several sheets have alike is said once."""
    alike: dict[object, Unused] = {}
    for one in unused:
        alike.setdefault((one.heading, one.texts), one)
    bare = tuple(one.heading for one in alike.values() if not one.texts)
    told = [one for one in alike.values() if one.texts]
    most = len(told) if whole or len(told) == _SHOWN + 1 else _SHOWN
    if alike:
        yield say("表里另外写着这些，请过目；关系到票怎样算的，改好再计：")
    for one in told[:most]:
        texts: tuple[str | Message, ...] = one.texts[: None if whole else _SHOWN]
        texts += (say("……共{count}处", count=one.count),) if len(texts) < one.count else ()
        yield say("  {place}：{texts}", place=_called(one), texts=texts)
    if rest := tuple(map(_called, told[most:])):
        yield say("  另有{count}处，加 --verbose 看：{places}", count=len(rest), places=rest[:_SHOWN])
    if bare:
        yield say("  各行不同的列：{headings}", headings=bare[: None if whole else 2 * _SHOWN])


def _called(one: Unused) -> str:
    return one.place if one.heading is None else f"{one.place} › {one.heading}"


def _column(grid: Grid, place: str, heading: str, cells: Codes) -> Iterator[Unused]:
    times = np.bincount(cells, minlength=len(grid.texts)) * ~grid.blank()
    used = np.flatnonzero(times)
    if len(used) > _FEW and 2 * times.sum() > len(cells) and heading != REMARK_HEADING:
        yield Unused(place, (), len(used), quoted(heading) or "—")
        return
    rarest = used[np.argsort(times[used], kind="stable")][:_KEPT].tolist()
    texts = tuple(f"{_line([grid.texts[at]])}×{times[at]}" for at in rarest if grid.texts[at] != BLANK_BALLOT)
    if texts:
        yield Unused(place, texts, len(used) - len(rarest) + len(texts), quoted(heading) or "—")


def _notes(grid: Grid, lines: Iterable[str], own: Sequence[str]) -> Iterator[Unused]:
    """Yield the lines that say more than the election's names. Usual words only decide which are shown first."""
    notes = [line for line in dict.fromkeys(lines) if line and not {*line[1:-1].split()} <= {*own[:2]}]
    if len(notes) > _SHOWN:
        notes.sort(key=lambda line: (is_routine(line, own), not any(map(str.isdecimal, line))))
    yield from [Unused(grid.place(), tuple(notes), len(notes))] if notes else ()


def _are_headings(texts: Sequence[str], names: set[str]) -> bool:
    known = sum(bool(name_key(text) in names or kind_of(text) or is_write_in(text)) for text in texts)
    return known == len(texts) or (known > 0 and len(texts) > 1)


def _is_a_sum(texts: Sequence[str]) -> bool:
    """Whether a row has totals and nothing else: those are held against the count."""
    return bool(texts) and is_total(texts[0]) and all(text.isdecimal() or kind_of(text) for text in texts[1:])


def _texts(grid: Grid, cells: Codes) -> list[str]:
    return [text for code in cells[cells != 0][:_KEPT].tolist() if (text := grid.texts[code].strip())]


def _line(texts: Sequence[str]) -> str:
    return f"“{quoted(' '.join(' '.join(text[:_KEPT] for text in texts).split()))}”" if texts else ""


def _ends(rows: Sequence[int] | np.ndarray) -> list[int]:
    """Return the first and the last of very many rows."""
    return [*map(int, rows[:_KEPT]), *map(int, rows[_KEPT:][-_KEPT:])]
