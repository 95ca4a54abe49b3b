"""Whether rows that have moved were merely sorted: a row's place says whose it is, and under which names it stands."""

from __future__ import annotations

from bisect import bisect
from collections import Counter
from collections.abc import Iterable, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from tally.ballots.layouts.layout import kind_of
from tally.domain.election import Contest
from tally.domain.message import Message
from tally.domain.problem import Problems
from tally.domain.regex import regex
from tally.folder.election import FILE as ELECTION
from tally.folder.election import read_election
from tally.names.normalise import name_key
from tally.records.resaved.cells_shown import rows_of
from tally.records.store import FILE as RECORD
from tally.records.store import as_typed, read_record
from tally.sheets.markup.stored_results import can_be_checked

Cells = Mapping[str, object]  # by `sheet!A1`
_A_CELL = regex(r"(?:(.*)!)?[A-Z]+(\d+)")


def teams_kept(
    entry: Mapping[str, Any],
    beside: Path,
    files: tuple[Path, Path],
    cells: tuple[Cells, Cells],
    formulas: Iterable[str],
) -> bool:
    """Whether every team of an input has the figures that it had, under the title that it had; true of single ballots.

    `files` and `cells` are the input as it was counted and as it is now; `beside` is its record's folder. Of
    `formulas` that nobody works out here, it is not known whose figures they add up now.
    """
    from tally.counting.piles import Scope, read_piles

    with suppress(Problems):
        tallied = any(one["code"] == "T378" for one in read_record(beside / RECORD)["problems"])
        if tallied and entry["role"] in ("ballots", "second"):
            election = read_election(beside.resolve().parent / ELECTION)
            both = (read_piles(election, [as_typed(entry, path)], scope=Scope.ENTRY).piles for path in files)
            old, new = (
                [(one.team, one.count) for own in side.values() for one in own if not one.seen] for side in both
            )
            people = {who.key for contest in election.contests for who in contest.candidates}
            kept = old == new and _titles(cells[0], people) == _titles(cells[1], people)
            return not old or (kept and all(map(can_be_checked, formulas)))
    return True


def tables(cells: Mapping[str, Message], beside: Path) -> dict[tuple[str, int], dict[str, Message]]:
    """Return the cells by sheet and by how many rows of headings stand above them, their own too. Such a row has a
    heading of 票号, or nothing but the title of a contest of the record in `beside`."""
    from tally.ballots.layouts.office_titles import titled

    contests: tuple[Contest, ...] = ()
    with suppress(Problems):
        contests = read_election(beside.resolve().parent / ELECTION).contests
    places = _rows(cells)
    texts = {at: text for at in places if (text := str(cells[at]).partition("［")[0].strip())}  # without comments
    words = {text for text in texts.values() if not text.isdecimal()}
    numbers = {text for text in words if kind_of(text) == "number"}
    titles, width = {text for text in words if titled(text, contests)}, Counter(map(places.get, texts))
    heads = sorted(
        {places[at] for at, text in texts.items() if text in numbers or (text in titles and width[places[at]] == 1)}
    )
    parts: dict[tuple[str, int], dict[str, Message]] = {}
    for at, row in places.items():
        parts.setdefault((row[0], bisect(heads, row) - bisect(heads, (row[0], 0))), {})[at] = cells[at]
    return parts


def stay_in_their_sums(old: Mapping[str, Message], new: Mapping[str, Message], sums: Iterable[str]) -> bool:
    """Whether the same rows are filled as were, and none has gone past one of the cells that hold `sums`."""
    lines = sorted({*_rows(sums).values()})

    def between(cells: Mapping[str, Message]) -> dict[int, object]:
        parts: dict[int, dict[str, Message]] = {}
        for at, row in _rows(cells).items():
            parts.setdefault(bisect(lines, row), {})[at] = cells[at]
        return {number: rows_of(part) for number, part in parts.items()}

    return {*_rows(old).values()} == {*_rows(new).values()} and between(old) == between(new)


def _rows(cells: Iterable[str]) -> dict[str, tuple[str, int]]:
    return {at: (found[1] or "", int(found[2])) for at in cells if (found := _A_CELL.fullmatch(at))}


def _titles(cells: Cells, people: set[str]) -> dict[str, str]:
    """Return the words in rows that name no candidate."""

    def row(at: str) -> tuple[str, str]:
        sheet, _, address = at.rpartition("!")
        return sheet, address.lstrip("ABCDEFGHIJKLMNOPQRSTUVWXYZ")

    named = {row(at) for at, text in cells.items() if name_key(str(text)) in people}
    return {at: str(text) for at, text in cells.items() if row(at) not in named and row(at)[1].isdecimal()}
