"""The ballots as the program read them (`ballots.csv`): every mark, and the cell that it was read from.

`ballots.csv` holds them where the ballots came in another form than sheets a person can read line by line; the
stand-alone recount and the proof workbook start from here.
"""

from __future__ import annotations

import random
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import repeat
from pathlib import Path, PurePosixPath
from typing import Any

import numpy as np

from tally.ballots.ballot_columns import NUMBER_HEADING, VOID_HEADING, VOID_WORDS
from tally.ballots.heading_words import SIGN, WRITE_IN
from tally.counting.canvass import void_before_counting
from tally.counting.piles import Counted, read_piles
from tally.domain.ballot import VOID_REASONS, Batch, Choice
from tally.domain.count import AnyPile
from tally.domain.election import Election
from tally.domain.legend import Mark
from tally.domain.problem import Problems, refuse
from tally.sheets.inert import inert
from tally.sheets.parquet import sha256_of
from tally.sheets.table import address, column_address

FILE = "ballots.csv"
SHUFFLED = "ballots-shuffled.csv"  # beside a record: its recount goes by FILE, and needs the numbers for the rulings
CAST = "cast-vote-records.json"
EXPORTS = (FILE, SHUFFLED, CAST)
READ_ALONE = frozenset({".xlsx", ".xlsm", ".csv", ".tsv", ".txt"})
MOST_BALLOTS = 100_000  # more are listed when somebody asks
MARK_WORDS: Mapping[int, str] = {
    Mark.ABSTAIN: "弃权",
    Mark.APPROVE: "赞成",
    Mark.OPPOSE: "不赞成",
    Mark.ILLEGIBLE: "看不清",
    Mark.CONFLICT: "两个符号",
    Mark.FOREIGN: "别的符号",
    Mark.SETTLED: "部分无效",
}
SIGN_WORDS = {Choice.UNMARKED: "", Choice.APPROVED: "赞成", Choice.OTHER: "不赞成", Choice.DOUBTFUL: "看不清"}
VOID_TEXTS = {reason: word for word, reason in VOID_WORDS.items()}
PLACE = "出处"
_QUOTED = re.compile('[,"\\r\\n]')
_VOID_WORDS = ("", *map(VOID_TEXTS.__getitem__, VOID_REASONS))

Piles = Mapping[str, Sequence[Batch]]


def piles_as_read(election: Election, paths: Sequence[str]) -> Piles:
    """Read the ballots of every contest that was counted, rulings left aside. Raises `Problems`."""
    return single_ballots(_read(election, paths).batches)


def piles_as_counted(election: Election, paths: Sequence[str]) -> Mapping[str, Sequence[AnyPile]]:
    """Read the ballots with the rulings on them applied, and the tally sheets. Raises `Problems`."""
    return _read(election, paths).adjudicated(election)


def _read(election: Election, paths: Sequence[str]) -> Counted:
    counted = read_piles(election, paths, void_before_counting(election), keep=True)
    refuse(counted.problems)
    return counted


def single_ballots(piles: Mapping[str, Sequence[AnyPile]]) -> Piles:
    """Leave out piles that arrive counted: nobody here has seen their ballots."""
    return {key: tuple(batch for batch in batches if isinstance(batch, Batch)) for key, batches in piles.items()}


def at_hand(record: Mapping[str, Any], folder: Path) -> tuple[str, ...] | None:
    """Return the ballot files of a record as paths below the election's folder, None when any is not there as it was
    counted."""
    paths = []
    for file in record["inputs"]:
        if file["role"] == "ballots":
            try:
                same = sha256_of(folder / file["path"], file["path"]) == file["sha256"]
            except Problems:
                return None
            if not same:
                return None
            paths.append(f"{folder / file['path']}#{file['sheet']}" if "sheet" in file else str(folder / file["path"]))
    return tuple(paths)


def needs_list(record: Mapping[str, Any]) -> bool:
    """Whether some ballots came in a form that the stand-alone recount does not read by itself."""
    files = [PurePosixPath(file["path"]) for file in record["inputs"] if file["role"] == "ballots"]
    # in another layout than a matrix; notes or headings between the ballots; signs that are shown and not stored
    arranged = any(problem["code"] in ("T320", "T318", "T803") for problem in record["problems"])
    arranged = arranged or any("!" in file.get("sheet", "") for file in record["inputs"])  # part of a sheet
    return arranged or any(file.suffix.lower() not in READ_ALONE for file in files)


def as_csv(election: Election, piles: Piles, shuffle: random.Random | None = None) -> bytes:
    """Return `ballots.csv`: one ballot per line, all contests in one table, with the place each ballot stands at.

    With `shuffle` the ballots of a contest stand in another order, without place and number.
    """
    names = list(dict.fromkeys(candidate.name for contest in election.contests for candidate in contest.candidates))
    positions = max(
        (write_in.position for pile in piles.values() for batch in pile for write_in in batch.write_ins), default=0
    )
    written = [f"{WRITE_IN}{position}{what}" for position in range(1, positions + 1) for what in ("", SIGN)]
    headings = [PLACE, NUMBER_HEADING, *names, *written, VOID_HEADING]
    lines = [",".join(map(_cell, ["选举", *headings]))]
    for contest in election.contests:
        order = [candidate.name for candidate in contest.candidates]
        ballots = [
            line
            for batch in piles.get(contest.id, ())
            for line in _lines(contest.id, batch, order, headings, hidden=shuffle is not None)
        ]
        if shuffle is not None:
            shuffle.shuffle(ballots)
        lines += ballots
    return "\n".join([*lines, ""]).encode("utf-8-sig")


def addresses(batch: Batch) -> Iterator[str]:
    """Yield where each ballot stands in the sheet as it was brought: `17行`, or `Q列` where ballots are columns."""
    lines: list[int] = batch.lines_of(NUMBER_HEADING).tolist()
    return map(column_address, lines) if batch.origin and batch.origin.turned else map(address, lines)


def _lines(contest: str, batch: Batch, names: Sequence[str], headings: Sequence[str], *, hidden: bool) -> Iterator[str]:
    """Yield each ballot of a pile as a line of words under the headings; place and number may be `hidden`."""
    nothing = repeat("", batch.ballots)
    columns: dict[str, Iterable[str]] = {VOID_HEADING: map(_VOID_WORDS.__getitem__, batch.void.tolist())}
    if not hidden:
        before, after = _cell(f"{batch.name} \0").split("\0")
        columns[PLACE] = (f"{before}{line}{after}" for line in addresses(batch))
        columns[NUMBER_HEADING] = map(_cell, batch.numbers or nothing)
    words = np.array([MARK_WORDS[mark] for mark in Mark], dtype=object)
    for name, marks in zip(names, batch.marks, strict=True):
        columns[name] = words[marks].tolist()
    for position in {write_in.position for write_in in batch.write_ins}:
        written, signs = [""] * batch.ballots, [""] * batch.ballots
        for write_in in batch.write_ins:
            if write_in.position == position:
                written[write_in.ballot] = _cell(write_in.name) if write_in.key else "无法辨认"
                signs[write_in.ballot] = SIGN_WORDS[write_in.choice]
        columns |= {f"{WRITE_IN}{position}": written, f"{WRITE_IN}{position}{SIGN}": signs}
    cells = (columns.get(heading, repeat("")) for heading in headings)
    return map(",".join, zip(repeat(_cell(contest), batch.ballots), *cells, strict=False))


def _cell(text: str) -> str:
    """Return a text as a cell of the file; a million marks are a few words, which never need this."""
    text = inert(text)
    return '"' + text.replace('"', '""') + '"' if _QUOTED.search(text) else text
