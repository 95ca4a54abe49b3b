"""One typist's entry (录入): every ballot of every contest as typed, in its order, each with its place in the sheet."""

from __future__ import annotations

import hashlib
import json
from collections import defaultdict
from collections.abc import Container, Hashable, Mapping, Sequence
from dataclasses import field, replace
from typing import Protocol

import numpy as np

from tally.ballots.ballot_columns import TIMES_HEADING, VOID_HEADING, meanings
from tally.ballots.ballot_numbers import number_key
from tally.ballots.heading_words import SIGN, WRITE_IN
from tally.ballots.notes.unused import Unused
from tally.ballots.rulings.rulings_file import Rulings
from tally.counting.canvass import Pile
from tally.counting.piles import Counted, Scope, read_piles
from tally.domain.ballot import Batch, Choice, WriteIn
from tally.domain.count import AnyPile, Tallied
from tally.domain.election import Contest, Election, InputFile
from tally.domain.frozen import frozen
from tally.domain.legend import Mark, fold
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, error, errors_among, refuse
from tally.double_entry.alignment import Content
from tally.sheets.grid import Grid
from tally.sheets.table import Table

_MARKS: Mapping[Hashable, str] = {Mark.APPROVE: "赞成", Mark.OPPOSE: "不赞成", Mark.ABSTAIN: "弃权"}
_SIGNS: Mapping[Hashable, str] = {Choice.APPROVED: "赞成", Choice.OTHER: "不赞成", Choice.DOUBTFUL: "无法辨认"}


class Side(Protocol):
    """What one entry holds of something that is compared: a ballot, or a team's figures."""

    @property
    def number(self) -> str:
        """Return the 票号, or the team."""

    def text(self, column: str) -> str:
        """Return what was typed in a column."""

    def place(self, column: str = "") -> str:
        """Return `file › sheet › D17`."""

    def cell(self, column: str = "") -> str:
        """Return `sheet!D17`."""


def short_place(place: str) -> str:
    """Return a place as the table of differences shows it.

    >>> short_place("a.xlsx › 党委委员 › D17"), short_place("a.csv › D17")
    ('党委委员!D17', 'a.csv!D17')
    """
    file, *steps = place.split(" › ")
    return "!".join((steps[0] if len(steps) > 1 else file, steps[-1])) if steps else file


@frozen(eq=False)
class Typed:
    """A row as typed, a ballot or `times` equal ones (张数): its 票号, `content` (one value for each of `columns`), and
    where it stands."""

    number: str
    columns: tuple[str, ...]
    content: Content
    batch: Batch
    grid: Grid
    at: int
    pile: int = 0
    times: int = 1
    file: str = ""  # where the entry has several that may have this row

    @property
    def key(self) -> tuple[int, int | str]:
        """Return the 票号 as it is compared, with the pile where each pile has its own numbers."""
        return self.pile, number_key(self.number)

    @property
    def row(self) -> int:
        """Return the row in the sheet, from nought."""
        return int(self.batch.rows[self.at]) if self.batch.rows is not None else self.at

    def text(self, column: str) -> str:
        """Return what was typed in a column; a mark's name where the layout has no cell for it."""
        at = self.batch.columns.get(column)
        if column == TIMES_HEADING and (self.times > 1 or (self.batch.nth is not None and self.batch.nth[self.at])):
            return str(self.times)  # of a part of the row, if it was cut to fit the other entry
        if at is not None and self.at < self.batch.ballots - self.batch.unlisted:
            return self.grid.text(self.row, at).strip()
        return meaning(column, self.content[self.columns.index(column)]) if column in self.columns else ""

    def cell(self, column: str = "") -> str:
        """Return `sheet!D17`, of a delimited file `file!D17`; `sheet!17行` for the whole ballot. Of
        several workbooks, `file#sheet!D17`."""
        place = self.place(column)
        return f"{self.file}#{short_place(place)}" if self.file and place.count(" › ") > 1 else short_place(place)

    def place(self, column: str = "") -> str:
        """Return `file › sheet › D17`."""
        return self.grid.place(self.row, self.batch.columns.get(column))


@frozen
class Entry:
    """One entry's piles by contest id and their grids, its files, what is to be said, the sheets beside the piles, the
    piles that arrived counted, and today's names of the candidates whom it has under another (`respelt`)."""

    batches: Mapping[str, tuple[Batch, ...]]
    grids: Mapping[str, tuple[Grid, ...]]
    files: tuple[InputFile, ...]
    problems: tuple[Problem, ...]
    sheets: tuple[Table, ...] = ()
    per_file: bool = False
    tallied: Mapping[str, tuple[Tallied, ...]] = field(default_factory=dict)
    respelt: Mapping[str, str] = field(default_factory=dict)
    unused: tuple[Unused, ...] = ()
    counts: Mapping[str, tuple[Pile, ...]] = field(default_factory=dict)  # of the piles as they were read

    def ballots(self, contest: Contest, columns: tuple[str, ...]) -> tuple[Typed, ...]:
        """Return a contest's rows in their order, with what they hold in the columns of `compared_columns`."""
        piles = enumerate(zip(self.batches.get(contest.id, ()), self.grids.get(contest.id, ()), strict=True))
        several = len({grid.file for grid in self.grids.get(contest.id, ())}) > 1
        return tuple(
            replace(ballot, pile=number if self.per_file else 0, file=grid.file.rpartition("/")[2] if several else "")
            for number, (batch, grid) in piles
            for ballot in _typed(batch, grid, columns)
        )

    def piles(self, contest: Contest) -> tuple[AnyPile, ...]:
        """Return a contest's piles, single ballots first."""
        return (*self.batches.get(contest.id, ()), *self.tallied.get(contest.id, ()))

    def as_far_as(self, part: Entry) -> Entry:
        """Return the ballots that have the 票号 of a team's entry, where that is plainly a part of this one."""
        batches = dict(self.batches)
        for key, piles in () if self.per_file else self.batches.items():
            own, theirs = (
                {text for one in some for text in one.numbers or ()} for some in (piles, part.batches.get(key, ()))
            )
            if theirs and theirs < own and 10 * len(theirs) < 9 * len(own) and not any(one.unlisted for one in piles):
                batches[key] = tuple(one.taken(np.flatnonzero(np.isin(one.numbers or (), [*theirs]))) for one in piles)
        return replace(self, batches=batches)

    def without(self, files: Container[str]) -> Entry:
        """Return the entry without the piles of some files."""

        def others(name: str) -> bool:
            return name.partition(" › ")[0] not in files

        pairs = {
            key: [pair for pair in zip(batches, self.grids.get(key, ()), strict=True) if others(pair[0].name)]
            for key, batches in self.batches.items()
        }
        return replace(
            self,
            batches={key: tuple(batch for batch, _ in found) for key, found in pairs.items()},
            grids={key: tuple(grid for _, grid in found) for key, found in pairs.items()},
            files=tuple(file for file in self.files if file.path not in files),
            tallied={key: tuple(pile for pile in piles if others(pile.name)) for key, piles in self.tallied.items()},
        )


def read_entry(election: Election, paths: Sequence[str], skip: frozenset[str] = frozenset()) -> Entry:
    """Read an entry.

    Raises `Problems` when a sheet cannot be read: those of `read_piles`, T616 no ballots.
    """
    return entry_of(election, read_piles(election, paths, skip, scope=Scope.ENTRY, rulings=Rulings()))


def entry_of(election: Election, counted: Counted) -> Entry:
    """Return ballots that were kept when they were read as an entry to be compared with another one.

    Raises `Problems`: those of the reading, T616 no ballots.
    """
    problems = list(counted.problems)
    kept = {key: [pile for pile in piles if pile.batch is not None] for key, piles in counted.piles.items()}
    if not any(kept.values()) and not errors_among(problems):
        files = "、".join(file.path for file in counted.inputs)
        problems.append(error("T616", files, say("没有选票"), say("核对文件；工作表的名称应是所选职务")))
    return Entry(
        {key: tuple(pile.batch for pile in piles if isinstance(pile.batch, Batch)) for key, piles in kept.items()},
        {key: tuple(pile.grid for pile in piles if pile.grid is not None) for key, piles in kept.items()},
        counted.inputs,
        refuse(problems),
        counted.sheets,
        election.numbering == "per-file",
        {key: tuple(pile.batch for pile in piles if isinstance(pile.batch, Tallied)) for key, piles in kept.items()},
        unused=counted.unused,
        counts=counted.counts,
    )


def read_entries(election: Election, first: Sequence[str], second: Sequence[str]) -> tuple[Entry, Entry]:
    """Read both entries; raises `Problems` with everything that is wrong in either."""
    entries: list[Entry] = []
    problems: list[Problem] = []
    for paths in (first, second):
        try:
            entries.append(read_entry(election, paths))
        except Problems as refused:
            problems += refused.problems
    if problems:
        raise Problems(dict.fromkeys(problems))
    return entries[0], entries[1]


def compared_columns(contest: Contest, *entries: Entry) -> tuple[str, ...]:
    """Return the columns in which entries are compared: the write-in positions and `BALLOT_COLUMNS` that any uses."""
    piles = [
        pile
        for entry in entries
        for pile in zip(entry.batches.get(contest.id, ()), entry.grids.get(contest.id, ()), strict=True)
    ]
    positions = max((name.position for batch, _ in piles for name in batch.write_ins), default=0)
    used = [
        column for column, means in meanings().items() if any({*_meant(*pile, column)} - {means("")} for pile in piles)
    ]
    return columns_of(contest, positions, used)


def columns_of(contest: Contest, positions: int, used: Container[str]) -> tuple[str, ...]:
    """Return columns in the order of `Typed.content`: candidates, write-in positions, 整票无效, others if `used`."""
    written = [f"{WRITE_IN}{position}{what}" for position in range(1, positions + 1) for what in ("", SIGN)]
    of_ballot = [column for column in meanings() if column in used or column == VOID_HEADING]
    return (*(candidate.key for candidate in contest.candidates), *written, *of_ballot)


def positions_among(columns: Sequence[str]) -> int:
    """Return how many write-in positions the columns of `columns_of` have."""
    return sum(column.startswith(WRITE_IN) for column in columns) // 2


def _meant(batch: Batch, grid: Grid, column: str) -> list[Hashable]:
    """Return for each ballot what it has in one of `BALLOT_COLUMNS`."""
    means, at = meanings()[column], batch.columns.get(column)
    if at is None or batch.rows is None:
        return [means("")] * batch.ballots
    codes = grid.codes[at, batch.rows[: batch.ballots - batch.unlisted]]
    meant = {code: means(grid.texts[code].strip()) for code in grid.used(codes)}
    return [*map(meant.get, codes.tolist()), *[means("")] * batch.unlisted]


def heading(column: str, contest: Contest) -> str:
    """Return a compared column as people know it: a candidate by name."""
    return next((candidate.name for candidate in contest.candidates if candidate.key == column), column)


def _typed(batch: Batch, grid: Grid, columns: tuple[str, ...]) -> list[Typed]:
    names: dict[int, list[WriteIn]] = defaultdict(list)
    for write_in in batch.write_ins:
        names[write_in.ballot].append(write_in)
    empty: list[Hashable] = [None, int(Choice.UNMARKED)] * positions_among(columns)
    numbers = dict(batch.typed_numbers()) if batch.numbers else dict.fromkeys(batch.first_of_rows(), "")
    ends = [*numbers, batch.ballots][1:]
    marks, after = batch.marks.T.tolist(), columns[len(batch.marks) + len(empty) :]
    of_ballot = [*zip(*(_meant(batch, grid, column) for column in after), strict=True)]
    doubtful = set(np.flatnonzero((batch.marks >= Mark.ILLEGIBLE).any(axis=0)).tolist())
    typed = []
    for (at, number), end in zip(numbers.items(), ends, strict=True):
        written = empty
        if at in names:
            written = list(empty)
            for name in names[at]:
                written[2 * name.position - 2 : 2 * name.position] = [name.key or "?", int(name.choice)]
        ballot = Typed(number, columns, (*marks[at], *written, *of_ballot[at]), batch, grid, at, times=end - at)
        typed.append(_with_signs(ballot) if at in doubtful else ballot)
    return typed


def _with_signs(ballot: Typed) -> Typed:
    """Compare doubtful cells by what was typed: two marks that are both void in part may be different signs."""
    candidates = len(ballot.batch.marks)
    own = [
        fold(ballot.text(column)) if mark >= Mark.ILLEGIBLE else mark
        for column, mark in zip(ballot.columns, ballot.batch.marks[:, ballot.at].tolist(), strict=False)
    ]
    return replace(ballot, content=(*own, *ballot.content[candidates:]))


def meaning(column: str, value: Hashable) -> str:
    """Say what a layout without a cell of its own for a column holds there."""
    if column in meanings():
        return "1" if column == TIMES_HEADING else ""
    if column.startswith(WRITE_IN):
        words: Mapping[Hashable, str] = _SIGNS if column.endswith(SIGN) else {value: str(value or "")}
        return words.get(value, "")
    return _MARKS.get(value, "无法辨认")


def fingerprint(batch: Batch, contest: Contest) -> str:
    """Return a SHA-256 over everything a pile holds that is counted, in whatever order of rows and of candidates."""
    people = sorted(range(len(contest.candidates)), key=lambda at: contest.candidates[at].key)
    contest = replace(contest, candidates=tuple(contest.candidates[at] for at in people))
    return fingerprint_as_listed(replace(batch, marks=batch.marks[people]), contest)


def fingerprint_as_listed(batch: Batch, contest: Contest) -> str:
    """Return the same with the candidates in the contest's order, as entries that were agreed earlier carry it."""
    names = {one.ballot: (one.key or "", int(one.choice)) for one in batch.write_ins}
    numbers, marks, void = batch.numbers or ("",) * batch.ballots, batch.marks.T.tolist(), batch.void.tolist()
    keys = [(len(number), number, marks[at], void[at], names.get(at, ())) for at, number in enumerate(numbers)]
    order = sorted(range(batch.ballots), key=keys.__getitem__)
    return fingerprint_in_order(batch.taken(np.array(order, dtype=np.int64)), contest)


def fingerprint_in_order(batch: Batch, contest: Contest) -> str:
    """Return a SHA-256 over a pile's rows as they stand, which is what the agreed entries of earlier versions carry."""
    content = {
        "contest": contest.id,
        "candidates": [candidate.key for candidate in contest.candidates],
        "numbers": list(batch.numbers or ()),
        "marks": batch.marks.tolist(),
        "void": batch.void.tolist(),
        "write_ins": [
            [write_in.ballot, write_in.position, write_in.key, int(write_in.choice)] for write_in in batch.write_ins
        ],
    }
    return hashlib.sha256(json.dumps(content, ensure_ascii=False).encode("utf-8")).hexdigest()
