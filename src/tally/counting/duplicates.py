"""Ballots given to the count twice: cells that were named twice, a 票号 in two places."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence
from contextlib import suppress
from functools import lru_cache
from itertools import islice

from tally.ballots.ballot_columns import NUMBER_HEADING
from tally.ballots.ballot_file import read_ballot_file
from tally.ballots.ballot_numbers import number_key
from tally.ballots.columnar.column_file import read_block, read_head
from tally.counting.cutting import Piece
from tally.counting.pile_count import PileCount
from tally.counting.seen_numbers import MOST_TEXTS, doubles, texts_in
from tally.counting.shared_numbers import EACH_BY_ITSELF, NUMBERED_BEFOREHAND, number_twice, what_to_mend, within_heaps
from tally.domain.ballot import Batch
from tally.domain.election import Contest, Election, InputFile
from tally.domain.frozen import frozen
from tally.domain.legend import Mark
from tally.domain.message import Message, say
from tally.domain.problem import FEW, Problem, Problems, error, place
from tally.sheets.parquet import ColumnFile
from tally.sheets.paths import SheetPath, area_of
from tally.sheets.table import address

SHOWN_AT_MOST = 200

Part = tuple[InputFile, Collection[PileCount]]


def cells_named_twice(parts: Sequence[Part]) -> dict[int, int]:
    """Return which parts of the input hold cells of an earlier one, by their places in `parts`.

    They do when their files hold the same bytes and the same was named of both, or one pile of one contest comes from
    overlapping cells: a file and one of its sheets, a sheet and a part of it.
    """
    known: dict[str, list[int]] = defaultdict(list)
    twice: dict[int, int] = {}
    for at, (file, piles) in enumerate(parts):
        earlier = next((other for other in known[file.sha256] if _overlap(parts[other], (file, piles))), None)
        if earlier is None:
            known[file.sha256].append(at)
        else:
            twice[at] = earlier
    return twice


def _overlap(first: Part, second: Part) -> bool:
    if first[0].sheet == second[0].sheet:
        return True
    sheets, others = (
        {(pile.contest, pile.name.removeprefix(file.path)) for pile in piles} for file, piles in (first, second)
    )
    areas = [area_of(file.sheet or "") for file, _ in (first, second)]
    return not sheets.isdisjoint(others) and (areas[0] is None or areas[1] is None or areas[0].meets(areas[1]))


def numbers_given_twice(
    election: Election, contest: Contest, piles: Sequence[tuple[Piece, PileCount]]
) -> list[Problem]:
    """Return a problem for each ballot whose 票号 an earlier one of the contest has: in its own pile (T344) or another
    one, or within a heap (T355); T624 where too many of them are texts to be compared.

    Where the ballots were not kept, their files are looked at once more, for these numbers alone.
    """
    groups: dict[object, list[tuple[Piece, PileCount]]] = defaultdict(list)
    for piece, pile in piles:
        alone = election.numbering == "per-file"
        groups[(piece.target, pile.name) if alone else None].append((piece, pile))
    problems: list[Problem] = []
    if texts_in(pile.numbers for _, pile in groups.get(None, ())) > MOST_TEXTS:
        problems.append(
            error(
                "T624",
                place("election.toml", contest.id),
                say("{office}不是整数的票号超过{most}个，不能核对重号", office=contest.office, most=MOST_TEXTS),
                say('票号改用整数，或各文件分别编号：[input] numbering = "per-file"'),
            )
        )
    for found in groups.values():
        parts = [pile.numbers for _, pile in found]
        if twice := doubles(parts):
            rows = _rows_of(_holding(election, contest, found, twice), frozenset(twice), election.method.legend.empty)
            problems += _told(contest, [*islice(_pairs(rows), SHOWN_AT_MOST)], what_to_mend(parts, twice))
        else:
            problems += within_heaps([(pile.name, pile.numbers) for _, pile in found])
    return problems


@frozen
class _Row:
    """Where a 票号 stands, and whether anything was typed beside it."""

    number: str
    target: SheetPath
    pile: str
    cell: tuple[int, int | None]
    untyped: bool

    @property
    def place(self) -> str:
        return place(self.pile, address(*self.cell))


def _rows_of(piles: Iterable[tuple[Piece, Batch]], numbers: Collection[int | str], empty: Mark) -> Iterator[_Row]:
    for piece, batch in piles:
        for ballot, text in batch.typed_numbers():
            if _key(text) in numbers:
                untyped = not batch.void[ballot] and bool((batch.marks[:, ballot] == empty).all())
                yield _Row(text, piece.target, batch.name, batch.cell(ballot, NUMBER_HEADING), untyped)


def _pairs(rows: Iterable[_Row]) -> Iterator[tuple[_Row, _Row]]:
    first: dict[int | str, _Row] = {}
    for row in rows:
        earlier = first.setdefault(_key(row.number), row)
        if (earlier.target, earlier.pile, earlier.cell[0]) != (row.target, row.pile, row.cell[0]):
            yield earlier, row


def _told(contest: Contest, pairs: Sequence[tuple[_Row, _Row]], remedy: Message) -> Iterator[Problem]:
    if len(pairs) > FEW and all(earlier.untyped or row.untyped for earlier, row in pairs):
        remedy = NUMBERED_BEFOREHAND
    for earlier, row in pairs:
        if (earlier.target, earlier.pile) != (row.target, row.pile):
            first = earlier.pile if remedy is EACH_BY_ITSELF else earlier.place
            yield number_twice(contest, row.place, row.number, first, remedy)
        else:
            found = say("票号{number}已在第{row}行用过", number=row.number[:20], row=earlier.cell[0] + 1)
            yield error("T344", row.place, found, say("核对是否重复录入了同一张票；票号不能重复"))


def _holding(
    election: Election, contest: Contest, piles: Sequence[tuple[Piece, PileCount]], numbers: Collection[int | str]
) -> Iterator[tuple[Piece, Batch]]:
    """Yield the ballots of the pieces in which any of the numbers stand."""
    piles_in = lru_cache(1)(lambda target: read_ballot_file(election, target).piles)  # not again for each of its sheets
    for piece, pile in piles:
        if not any(pile.numbers.has(str(number)) for number in numbers):
            continue
        if isinstance(pile.batch, Batch):
            yield piece, pile.batch
        elif piece.block is None:
            batches = piles_in(piece.target)
            yield from ((piece, batch) for batch in batches if isinstance(batch, Batch) and batch.name == pile.name)
        else:
            with suppress(Problems):  # a file that is another one by now is told elsewhere
                file = ColumnFile(piece.target.file, piece.shown)
                head = read_head(file, contest)
                for stretch in read_block(file, piece.block, contest, election.method, head, texts=True):
                    if stretch.batch is not None:
                        yield piece, stretch.batch


def _key(text: str) -> int | str:
    key = number_key(text)
    return key if isinstance(key, int) and key < 1 << 62 else str(key)
