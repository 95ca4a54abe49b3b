"""The one way from ballot files to the count: every command that looks at ballots gets its batches here.

Files are cut into pieces, each read once, counted wherever the engine runs, and summed; the sum is compared with the
ballots read, and each file is hashed once more after the count. Every test that a ballot was given once and that
nothing is missing (`pile_checks`) is made here, so that no command can miss one.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from enum import Enum
from functools import reduce
from operator import add

from tally.ballots.answers.senders import sent_twice, without_a_vote
from tally.ballots.ballot_numbers import row_number
from tally.ballots.by_hand.answered import unanswered
from tally.ballots.by_hand.figures import Noted
from tally.ballots.files.paths import find_ballot_files
from tally.ballots.notes.unused import Unused
from tally.ballots.rulings.rulings_file import Rulings, left_in_folder, read_rulings
from tally.ballots.which_sheets import SCANNED_PAGES
from tally.counting.canvass import Pile
from tally.counting.cutting import Piece, cut
from tally.counting.duplicates import cells_named_twice
from tally.counting.engine import Engine, Load, here, run
from tally.counting.pieces import count_piece
from tally.counting.pile_checks import each_ballot_once, incomplete, nothing_typed
from tally.counting.pile_count import PieceCount, PileCount, joined
from tally.counting.rulings import apply_rulings, is_ruled
from tally.counting.shared_numbers import traced_to_the_form
from tally.counting.twice.scanned_twice import scanned_twice
from tally.counting.unchanged import Unchanged, elsewhere_problems, seen_elsewhere
from tally.counting.whole_hall import against_the_hall, more_present_on_covers, of_the_whole_hall
from tally.domain.count import AnyPile
from tally.domain.election import Election, InputFile
from tally.domain.frozen import frozen
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, error, errors_among, place
from tally.domain.ruling import Ruling
from tally.sheets.paths import SheetPath, recorded_path
from tally.sheets.table import Table
from tally.sheets.workbook import Workbook


class Scope(Enum):
    """What the files named hold: all ballots of an election; those of one counting place (计票点), which `merge` adds
    to others; one typist's entry (一份录入), in which a second one shows what is missing or was typed twice; or
    just some, which somebody looks into."""

    ELECTION = "election"
    PLACE = "place"
    ENTRY = "entry"
    SOME = "some"


@frozen
class Progress:
    """How far a count has come: pieces of work done and ballots read."""

    done: int
    pieces: int
    ballots: int


Watch = Callable[[Progress], None]


@frozen
class Counted:
    """What the files come to: every contest's piles in order, the files, the rulings applied, everything to be said,
    the sheets beside the ballots, and the contests with a sheet that was refused."""

    piles: Mapping[str, tuple[PileCount, ...]]
    inputs: tuple[InputFile, ...]
    rulings: Rulings
    problems: tuple[Problem, ...]
    sheets: tuple[Table, ...] = ()
    refused: frozenset[str] = frozenset()
    unused: tuple[Unused, ...] = ()
    noted: tuple[tuple[str, Noted], ...] = ()  # hand counts of more ballots than their file has, by contest
    totals: tuple[tuple[str, Noted], ...] = ()  # and totals that are not those of its ballots

    @property
    def counts(self) -> dict[str, tuple[Pile, ...]]:
        """Return every pile with its count."""
        return {key: tuple(map(as_pile, piles)) for key, piles in self.piles.items()}

    @property
    def batches(self) -> dict[str, tuple[AnyPile, ...]]:
        """Return the ballots that were kept, by contest id, as they were typed."""
        return {key: tuple(pile.batch for pile in piles if pile.batch is not None) for key, piles in self.piles.items()}

    @property
    def all_kept(self) -> bool:
        """Whether `batches` has every ballot that was counted."""
        return all(pile.batch is not None for piles in self.piles.values() for pile in piles)

    def entered(self, *, doubled: bool) -> str:
        """Return how the ballots came in, as a record says it: by two typists (`doubled`), a machine, or one typist."""
        scanned = any(sheet.sheet.strip() == SCANNED_PAGES for sheet in self.sheets)
        return "double" if doubled else "scanned" if scanned else "single"

    def adjudicated(self, election: Election) -> dict[str, tuple[AnyPile, ...]]:
        """Return the ballots that were kept with the scrutineers' rulings applied, as they were counted."""
        return dict(apply_rulings(election, self.batches, self.rulings.rulings)[0])


def as_pile(pile: PileCount) -> Pile:
    """Return what a canvass keeps of a pile."""
    teams = {team.team: as_pile(team) for team in pile.teams}
    traces = pile.withheld, pile.columns, pile.full, teams, pile.patterns.marks, pile.summed
    more = tuple(map(as_pile, pile.stretches)), pile.patterns.marks_by_number(), pile.patterns.written
    return Pile(pile.name, pile.count, pile.seen, pile.numbers, *traces, *more)


def read_piles(
    election: Election,
    paths: Sequence[str],
    skip: frozenset[str] = frozenset(),
    engine: Engine = here,
    watch: Watch | None = None,
    *,
    scope: Scope = Scope.ELECTION,
    keep: bool = False,
    rulings: Rulings | None = None,
    opened: Mapping[SheetPath, Workbook] | None = None,
) -> Counted:
    """Read and count the ballots of every contest not in `skip`; what stands against them is in `problems`.

    With `keep`, and of an entry, each pile brings its ballots back beside its count; else only small files do, and
    memory stays flat however many there are. `rulings` are those of the election's folder and workbooks where none are
    given. Files that were `opened` already are not opened again.

    Problems besides those of single files and rulings: T350 a path without ballot files, T351 cells named twice, T352 a
    contest without a sheet, T344 and T355 a 票号 twice, T392 and T393 a ruling without its one ballot, T338 unmarked
    ballots at the end of a file in columns, T620 a file that changed while it was counted, T919 one that is another
    where it is counted, T624 too many 票号 that are no whole numbers, T628 a sum that does not agree with the ballots
    read, T654 a team that is the sum of others, T316 and T322 figures that are there already, T655 a counting place
    without a single ballot.
    """
    election = replace(election, folder=election.folder.absolute())  # workers may stand in other folders
    given, problems = find_ballot_files(election, paths)
    targets = [replace(target, file=target.file.absolute()) for target in given]
    unchanged = Unchanged(targets)
    entry = scope is Scope.ENTRY
    pieces, unopened = cut(election, targets, keep=keep or entry, entry=entry)
    if opened:
        books = dict(zip(targets, map(opened.get, given), strict=True))
        pieces = [replace(piece, opened=books[piece.target]) for piece in pieces]
    problems += unopened
    counts, sheets, ruled = _count_pieces(election, pieces, skip, engine, watch, unchanged, rulings)
    others = seen_elsewhere(pieces, counts, unchanged)
    told = set[SheetPath]().union(*others.values())
    counts = [
        PieceCount(None) if count.elsewhere and piece.target in told else _hashed(piece, count, unchanged)
        for piece, count in zip(pieces, counts, strict=True)
    ]
    refused = frozenset[str]().union(skip, *(count.refused for count in counts))
    if problems or others:
        refused |= {contest.id for contest in election.contests}
    parts, twice = _each_once(list(zip(pieces, counts, strict=True)))
    problems += [*twice, *dict.fromkeys(problem for _, count in parts for problem in count.problems)]
    inputs = _inputs(parts)
    problems += elsewhere_problems(others)
    problems += unchanged.problems({target: file for target, file in inputs.items() if target not in told})
    found = {
        contest.id: [(piece, pile) for piece, count in parts for pile in count.piles if pile.contest == contest.id]
        for contest in election.contests
        if contest.id not in skip
    }
    piles = {contest_id: _joined(pieces, numbers=scope is Scope.PLACE) for contest_id, pieces in found.items()}
    problems += each_ballot_once(election, found, piles, numbered=not entry)
    problems += scanned_twice(election, sheets, piles)
    senders = [column for _, count in parts for column in count.senders]
    problems += (*sent_twice(senders), *without_a_vote(senders, election.roster))
    if paths and scope is Scope.ELECTION:
        problems += incomplete(election, piles, ruled, refused)
        if not errors_among(problems) and {election.contest(key).collected for key in piles} == {0}:
            problems += nothing_typed(inputs.values(), piles)  # with any other number, the rows are too few
        problems += () if errors_among(problems) else against_the_hall(election, [count for _, count in parts], piles)
    if entry and parts[1:] and not errors_among(problems) and (whole := of_the_whole_hall(election, piles)):
        problems += against_the_hall(election, [count for _, count in parts], whole)
    if scope is Scope.PLACE and not refused:
        problems += nothing_typed(inputs.values(), piles)
        problems += more_present_on_covers(election, [count for _, count in parts])
    if ruled.rulings:
        totals = {key: reduce(add, (pile.count for pile in some)) for key, some in piles.items() if some}
        problems = [*unanswered(problems, ruled.rulings, totals, election)]
    problems += ruled.problems
    problems += [] if entry or scope is Scope.SOME else left_in_folder(election, {target.file for target in targets})
    placed = tuple(replace(file, path=recorded_path(target.file, election.folder)) for target, file in inputs.items())
    unused = tuple(one for _, count in parts for one in count.unused)
    noted = tuple(one for _, count in parts for one in count.noted)
    sums = tuple(one for _, count in parts for one in count.totals)
    return Counted(piles, placed, ruled, tuple(problems), sheets, refused, unused, noted, sums)


def _count_pieces(
    election: Election,
    pieces: Sequence[Piece],
    skip: frozenset[str],
    engine: Engine,
    watch: Watch | None,
    unchanged: Unchanged,
    rulings: Rulings | None,
) -> tuple[list[PieceCount], tuple[Table, ...], Rulings]:
    """Count the pieces with the rulings applied; return also the sheets beside the ballots, and the rulings.

    Rulings may stand in the workbook of other ballots than theirs: only then a piece is counted once more.
    """
    ruled = read_rulings(election) if rulings is None else rulings
    with engine(_load(pieces)) as executor:
        watching = _Watching(len(pieces), watch)
        counts = run(
            executor,
            count_piece,
            [(election, piece, skip, ruled.rulings) for piece in pieces],
            watching.done,
            lambda at: unchanged.ahead(pieces[at]),
            lambda at: unchanged.behind(pieces[at]),
        )
        sheets = tuple({(count.input.sha256, name): table for count in counts if count.input
                        for name, table in count.sheets}.values())  # fmt: skip
        if sheets and rulings is None:
            ruled = read_rulings(election, sheets)
            late = [at for at, count in enumerate(counts) if _lacks_rulings(count, ruled.rulings)]
            if late:
                unchanged.read_again()
            again = [(election, pieces[at], skip, ruled.rulings) for at in late]
            for at, piece_count in zip(late, run(executor, count_piece, again, lambda done: None), strict=True):
                counts[at] = piece_count
    return counts, sheets, ruled


class _Watching:
    """Adds up what has been done and tells whoever watches."""

    def __init__(self, pieces: int, watch: Watch | None) -> None:
        self._progress, self._watch = Progress(0, pieces, 0), watch

    def done(self, count: PieceCount) -> None:
        before = self._progress
        self._progress = Progress(before.done + 1, before.pieces, before.ballots + count.ballots)
        if self._watch is not None:
            self._watch(self._progress)


def _load(pieces: Sequence[Piece]) -> Load:
    columnar = bool(pieces) and all(piece.block is not None for piece in pieces)
    return Load(len(pieces), sum(piece.size for piece in pieces), columnar)


def _lacks_rulings(count: PieceCount, rulings: Sequence[Ruling]) -> bool:
    """Whether a ruling on one of these ballots was not known when they were counted."""
    return any(
        is_ruled(pile.name, pile.contest, ruling)
        and ruling not in pile.used
        and any(map(pile.numbers.has, (ruling.ballot, row_number(ruling.ballot))))
        for pile in count.piles
        for ruling in rulings
    )


def _hashed(piece: Piece, count: PieceCount, unchanged: Unchanged) -> PieceCount:
    if piece.block is None or count.input is None:
        return count
    return replace(count, input=replace(count.input, sha256=unchanged.sha256(piece.target)))


Counts = list[tuple[Piece, PieceCount]]


def _each_once(parts: Counts) -> tuple[Counts, list[Problem]]:
    """Leave out what holds cells that were named before (T351), so that nothing else is said of it."""
    first: dict[SheetPath, tuple[InputFile, tuple[PileCount, ...]]] = {}
    for piece, count in parts:
        if count.input is not None:
            first.setdefault(piece.target, (count.input, count.piles))
    targets, named = list(first), list(first.values())
    twice = cells_named_twice(named)
    left_out = {targets[at] for at in twice}
    problems = [_named_twice(named[at][0], named[earlier][0]) for at, earlier in twice.items()]
    return [(piece, count) for piece, count in parts if piece.target not in left_out], problems


def _named_twice(file: InputFile, first: InputFile) -> Problem:
    shown, other = (place(part.path, part.sheet or "") for part in (file, first))
    return error(
        "T351",
        shown,
        say("内容与 {first} 完全相同", first=other),
        say("同一个文件只给一次；若是另一位录入员的录入，用 --second；确是两个组而恰好相同的，在各自的第一行写上组别"),
    )


def _inputs(parts: Counts) -> dict[SheetPath, InputFile]:
    files: dict[SheetPath, InputFile] = {}
    for piece, count in parts:
        if count.input is not None:
            before = files.get(piece.target)
            ballots = (count.input.ballots or 0) + (before.ballots or 0 if before else 0)
            files[piece.target] = replace(count.input, ballots=ballots)
    return files


def _joined(found: Sequence[tuple[Piece, PileCount]], *, numbers: bool) -> tuple[PileCount, ...]:
    """Return the piles of a contest, the pieces of each summed; with all their `numbers` if they are asked for."""
    piles: dict[tuple[SheetPath, str], list[PileCount]] = defaultdict(list)
    for piece, pile in found:
        piles[piece.target, pile.name].append(pile)
    return tuple(joined(parts, numbers=numbers) for parts in piles.values())


def refuse_errors(problems: Sequence[Problem], before: Sequence[Problem] = ()) -> None:
    """Raise `Problems` with `before` and all of `problems` if any of these is an error."""
    if errors_among(problems):
        from tally.ballots.diagnosis.one_line import with_one_typed_line

        raise Problems(dict.fromkeys(with_one_typed_line([*before, *traced_to_the_form(problems)])))
