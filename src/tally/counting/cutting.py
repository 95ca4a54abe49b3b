"""Ballot files cut into pieces of work: a whole file, or one block of a long one."""

from __future__ import annotations

from collections.abc import Sequence

from tally.domain.election import Election
from tally.domain.frozen import frozen
from tally.domain.problem import Problem, Problems
from tally.sheets.parquet import COLUMNAR, Block, ColumnFile
from tally.sheets.paths import SheetPath, shown_path, stamp_of
from tally.sheets.workbook import Workbook

MOST_HELD = 100_000  # ballots of all files that stay in memory though nobody asked for them


@frozen
class Piece:
    """A file, or of a file in columns one block (its hash is then taken elsewhere).

    `stamp` tells whether the file that a process sees at its path, on whatever machine, is the one that was cut.
    With `keep` the ballots come back beside their count; without, only if there is `room` for so many. An `entry` is
    one typist's, to be compared with another: its rulings are left aside, and what the other entry will settle is no
    problem yet.
    """

    target: SheetPath
    shown: str
    size: int = 0
    block: Block | None = None
    stamp: tuple[int, ...] | None = None
    keep: bool = False
    entry: bool = False
    opened: Workbook | None = None
    room: int = 0


def cut(
    election: Election, targets: Sequence[SheetPath], *, keep: bool = False, entry: bool = False
) -> tuple[list[Piece], list[Problem]]:
    """Cut the files into pieces, in order; those whose ballots are kept stay whole.

    Problems: those of a file in columns that cannot be opened.
    """
    pieces: list[Piece] = []
    problems: list[Problem] = []
    for target in targets:
        shown = shown_path(target.file, election.folder)
        if keep or target.file.suffix.lower() not in COLUMNAR:
            stamp, room = stamp_of(target.file), MOST_HELD // len(targets)
            pieces.append(Piece(target, shown, _size(target), stamp=stamp, keep=keep, entry=entry, room=room))
            continue
        try:
            stamp = stamp_of(target.file)
            file = ColumnFile(target.file, shown)
            pieces += [Piece(target, shown, block.rows, block, stamp) for block in file.blocks()]
        except Problems as refused:
            problems += refused.problems
    return pieces, problems


def _size(target: SheetPath) -> int:
    try:
        return target.file.stat().st_size
    except OSError:
        return 0
