"""Which ballots of two versions are taken together, and whose a cell is where two contests share a sheet."""

from __future__ import annotations

from dataclasses import replace

import pytest

from building import a_box, a_contest, a_count, an_election, decided
from tally.counting.canvass import Pile
from tally.counting.pile_count import PileCount
from tally.counting.seen_numbers import Numbers
from tally.domain.message import NOTHING
from tally.domain.problem import warning
from tally.records.beside.each_mended import mixtures
from tally.records.questions.one_slip import is_of

CONTEST = a_contest(2, "ABCD")


def version(*first: str) -> list[PileCount]:
    ballots = [*first, *["○×○×"] * 10]
    batch = replace(a_box(CONTEST, ballots), numbers=tuple(map(str, range(1, len(ballots) + 1))))
    count = a_count([signs.count("○") for signs in zip(*ballots, strict=True)], len(ballots))
    return [PileCount(CONTEST.id, batch.name, count, len(ballots), Numbers(), batch=batch)]


def test_only_the_ballots_that_give_somebody_more_are_taken() -> None:
    theirs, ours = version("○×○×", "○×○×"), version("×○○×", "○××○")
    mixed = [(numbers, [who.approve for who in count.candidates]) for numbers, count in
             mixtures(theirs[0].count, theirs, lambda: ours, CONTEST.seats)]  # fmt: skip
    assert mixed == [(["1", "2"], [11, 1, 12, 0]), (["1", "2"], [12, 0, 11, 1])]


@pytest.mark.parametrize(("cell", "own"), [("B7", True), ("E7", True), ("7行", True), ("A7", False), ("F7", False)])
def test_a_cell_of_a_shared_sheet_is_of_the_contest_whose_column_it_is_in(cell: str, own: bool) -> None:
    count = a_count([8, 6, 4, 2], 10)
    pile = Pile("票.xlsx › 一组 › 党委委员", count, columns=(1, 2, 3, 4))
    result = replace(decided(an_election(CONTEST, present=10), count), piles=(pile,))
    assert is_of(warning("T883", f"票.xlsx › 一组 › {cell}", NOTHING), result) == own
