"""The figures that one piece of work gives: a ballot file, or one block of a long one.

A piece goes to wherever it is counted and its count comes back; both are small and can be pickled.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from functools import lru_cache
from pathlib import Path
from platform import node

import numpy as np

from tally.ballots.ballot_file import read_ballot_file
from tally.ballots.ballot_numbers import plain_numbers
from tally.ballots.columnar.column_file import read_block, read_head
from tally.ballots.diagnosis.other_paper import traced_to_the_name
from tally.ballots.rulings.rulings_file import rulings_beside
from tally.ballots.team_column import by_team, stretches_of
from tally.ballots.text_blocks import BLOCK_SIZE, is_long, read_text_blocks
from tally.ballots.traces.number_order import is_sorted_by_marks, put_back, said_by_number
from tally.ballots.which_sheets import AGREEMENT, columns_of
from tally.counting.cutting import Piece
from tally.counting.kernel import count
from tally.counting.patterns import patterns_of
from tally.counting.pile_count import PieceCount, PileCount, joined
from tally.counting.positions import of_ballots, of_figures
from tally.counting.rulings import settle
from tally.counting.seen_numbers import Numbers
from tally.counting.slips.exchanged import exchange_problems
from tally.counting.slips.pages import as_one_pile, told_of_pages
from tally.counting.slips.twin_columns import told_of_twins
from tally.counting.slips.unlike_rows import told_of_askew
from tally.counting.slips.why_withheld import OF_A_RUN, Withheld
from tally.counting.slips.withheld import full_ballots, withheld
from tally.domain.ballot import Batch
from tally.domain.count import Count, Tallied
from tally.domain.election import Contest, Election, InputFile
from tally.domain.problem import Problem, Problems, place
from tally.domain.ruling import Ruling
from tally.sheets.delimited import NotPlainError
from tally.sheets.parquet import Block, ColumnFile, sha256_of
from tally.sheets.paths import stamp_of

MOST_PROBLEMS = 1000  # of one piece; whoever mends that many starts again


def count_piece(election: Election, piece: Piece, skip: frozenset[str], rulings: Sequence[Ruling]) -> PieceCount:
    """Read and count one piece with the rulings applied; nothing is raised but what the machine is to blame for."""
    stamp = stamp_of(piece.target.file)
    if stamp == piece.stamp:
        return _count(election, piece, skip, rulings)
    if stamp is None:
        return PieceCount(None, elsewhere=node())
    try:
        counted = _count(election, piece, skip, rulings)
    except (Problems, LookupError, OSError, ValueError):  # blocks of one file may be none of another
        return PieceCount(None, elsewhere=node())
    read = counted.input and replace(counted.input, sha256=counted.input.sha256 or _hash_of(piece.target.file, stamp))
    return replace(counted, input=read, elsewhere=node())


@lru_cache
def _hash_of(file: Path, stamp: tuple[int, ...]) -> str:
    return sha256_of(file, file.name)


def _count(election: Election, piece: Piece, skip: frozenset[str], rulings: Sequence[Ruling]) -> PieceCount:
    if piece.block is not None:
        return _count_block(election, piece, piece.block, skip, rulings)
    if not piece.keep and piece.opened is None and is_long(piece.target, piece.size):
        try:
            return count_text(election, piece, skip, rulings)
        except (NotPlainError, Problems):
            pass  # the whole file tells what it is
    read = read_ballot_file(election, piece.target, skip, cells=piece.keep, entry=piece.entry, opened=piece.opened)
    beside = [table for _, table in read.sheets]
    if beside and not piece.entry:
        rulings = (*rulings, *rulings_beside(election, beside))
    agreed = any(table.sheet.strip() == AGREEMENT for table in beside)  # to be held against what it says
    keep = piece.keep or agreed or sum(pile.ballots for pile in read.piles) <= piece.room
    problems = traced_to_the_name(piece.shown, read.problems)
    grids = iter(read.grids)
    piles = []
    for pile in read.piles:
        if isinstance(pile, Tallied):
            lines = of_figures(pile, election.contest(pile.contest))
            counted = PileCount(
                pile.contest,
                pile.name,
                pile.count,
                pile.ballots,
                Numbers(),
                seen=False,
                team=pile.team,
                columns=lines,
                summed=pile.summed,
            )
        else:
            numbers = Numbers.of_pile(pile)
            counted = replace(
                _count_batch(election, pile, numbers, rulings, problems), grid=next(grids, None) if piece.keep else None
            )
        piles.append(replace(counted, batch=pile) if keep else counted)
    for contest in election.contests:
        if whole := as_one_pile([one for one in read.piles if isinstance(one, Batch) and one.contest == contest.id]):
            problems += () if any(one.code == "T883" for one in problems) else told_of_pages(whole, contest)
            runs = [one for one in withheld(whole, contest, election.method, ()) if one.why in OF_A_RUN]
            piles = [_with_runs(pile, runs) if pile.contest == contest.id else pile for pile in piles]
    return PieceCount(
        read.input,
        tuple(piles),
        tuple(problems),
        read.sheets,
        read.refused,
        noted=read.noted,
        signed=tuple(grid for grid in read.by_hand if "签到" in grid.sheet),
        totals=read.totals,
        covered=read.covered,
        senders=read.senders,
        unused=read.unused,
    )


def _with_runs(page: PileCount, runs: Sequence[Withheld]) -> PileCount:
    known = {(one.why, one.number) for one in page.withheld}
    own = (one for one in runs if page.numbers.has(one.number) and (one.why, one.number) not in known)
    return replace(page, withheld=(*page.withheld, *own))


def count_text(
    election: Election, piece: Piece, skip: frozenset[str], rulings: Sequence[Ruling], size: int = BLOCK_SIZE
) -> PieceCount:
    """Count a long file of text block by block; raises `NotPlainError` or `Problems` when it must be read whole."""
    problems: list[Problem] = []
    sha256 = sha256_of(piece.target.file, piece.shown)
    total: PileCount | None = None
    whole, texts = [np.zeros(0, dtype=np.int64)], list[str]()
    for batch in read_text_blocks(election, piece.target, skip, size):
        part = _count_batch(election, batch, Numbers(), rulings, problems, part=True)
        if problems:
            raise NotPlainError
        total = part if total is None else joined([total, part])
        listed = tuple(text for text in batch.numbers or () if text)
        plain = plain_numbers(listed)
        if plain is None:
            texts += listed
        else:
            whole.append(plain)
    numbers = Numbers.of(np.concatenate(whole), texts)
    if total is None or numbers.twice:
        raise NotPlainError
    read = InputFile("ballots", piece.shown, sha256, total.read, piece.target.part)
    return PieceCount(read, (replace(total, numbers=numbers),))


def _count_batch(
    election: Election,
    batch: Batch,
    numbers: Numbers,
    rulings: Sequence[Ruling],
    problems: list[Problem],
    *,
    part: bool = False,
) -> PileCount:
    """Count a batch, or `part` of a pile of any length, with the rulings on its ballots."""
    contest = election.contest(batch.contest)
    settled = settle(batch, contest, election.method, election.roster, rulings)
    problems += settled.problems
    teams = _teams(election, batch, settled.batch)
    again = None if part else put_back(batch)
    if not part:
        # Of one sheet's teams only reversed signs are recorded: delegations may well have other favourites.
        unlike = exchange_problems(contest, [(team.name, team.count) for team in teams])
        problems += (
            [one for one in unlike if one.code == "T881"]
            or ([] if again and is_sorted_by_marks(batch) else [*told_of_askew(batch, contest)])
            or said_by_number(told_of_askew(again, contest) if again else ())
        )
        problems += told_of_twins(batch, contest)
    result = count(settled.batch, contest, election.method, election.roster)
    patterns = patterns_of(batch, part=part)
    hall = election.ballots_due(contest)
    kept = () if part else tuple(withheld(settled.batch, contest, election.method, settled.used, hall))
    if again and (ruled := put_back(settled.batch)):
        known = {(one.why, one.number) for one in kept}
        more = withheld(ruled, contest, election.method, settled.used, hall)
        kept += tuple(one for one in more if (one.why, one.number) not in known)
    columns = () if part else of_ballots(batch, contest)
    return PileCount(
        batch.contest,
        batch.name,
        result,
        batch.ballots,
        numbers,
        settled.used,
        team=teams[0].team if len(teams) == 1 else "",
        patterns=patterns,
        withheld=kept,
        columns=columns,
        full=None if part else full_ballots(settled.batch, contest),
        teams=teams,
        stretches=() if part else _stretches(election, batch, settled.batch),
    )


def _stretches(election: Election, typed: Batch, settled: Batch) -> tuple[PileCount, ...]:
    called = stretches_of(typed)
    return _teams(election, replace(typed, teams=called), replace(settled, teams=called)) if called else ()


def _teams(election: Election, typed: Batch, settled: Batch) -> tuple[PileCount, ...]:
    """Count by themselves the ballots of each team that a column names."""
    contest, ruled = election.contest(typed.contest), by_team(settled)
    return tuple(
        PileCount(
            typed.contest,
            place(typed.name, team),
            count(ruled[team], contest, election.method, election.roster),
            own.ballots,
            Numbers(),
            team=team,
            patterns=patterns_of(own),
            full=full_ballots(ruled[team], contest),
        )
        for team, own in by_team(typed).items()
    )


def _count_block(
    election: Election, piece: Piece, block: Block, skip: frozenset[str], rulings: Sequence[Ruling]
) -> PieceCount:
    problems: list[Problem] = []
    piles: list[PileCount] = []
    refused: set[str] = set()
    file = ColumnFile(piece.target.file, piece.shown)
    for contest in columns_of(election, piece.target, piece.shown, skip, problems, file.names):
        pile = _count_columns(election, file, block, contest, rulings, problems)
        if pile is None:
            refused.add(contest.id)
        else:
            piles.append(pile)
    read = InputFile("ballots", piece.shown, "", sum(pile.read for pile in piles), piece.target.part)
    return PieceCount(read, tuple(piles), tuple(problems), refused=frozenset(refused))


def _count_columns(
    election: Election,
    file: ColumnFile,
    block: Block,
    contest: Contest,
    rulings: Sequence[Ruling],
    problems: list[Problem],
) -> PileCount | None:
    """Count a contest's ballots of one block, stretch by stretch; None when any of them is refused."""
    ruled = any(ruling.contest == contest.id for ruling in rulings)
    parts: list[PileCount] = []
    whole, texts = [np.zeros(0, dtype=np.int64)], list[str]()
    refused = False
    try:
        headings = read_head(file, contest)
        for stretch in read_block(file, block, contest, election.method, headings, texts=ruled):
            problems += stretch.problems
            if stretch.batch is None:
                refused = True
            else:
                part = _count_batch(election, stretch.batch, Numbers(), rulings, problems, part=not block.entire)
                parts.append(replace(part, unmarked=stretch.unmarked, tail=stretch.tail))
                whole.append(stretch.whole)
                texts += stretch.texts
            if refused and len(problems) > MOST_PROBLEMS:
                break
            del stretch  # the next one takes its place in memory
    except Problems as found:
        problems += found.problems
        return None
    if refused:
        return None
    nothing = PileCount(contest.id, file.shown, Count.zero(contest.id, len(contest.candidates)), 0, Numbers())
    numbers = Numbers.of(np.concatenate(whole), texts)
    return replace(joined(parts or [nothing]), numbers=numbers, columns=headings.candidates)
