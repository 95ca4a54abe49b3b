"""Honest elections divided at random, in which no pile may pass for a copy; and piles replaced by a copy of another.

`python tests/trust/copied_piles.py 10000` tries ten thousand of the first kind and prints how many were refused or
said; then which share of the copies is found, by the size and the likeness of the piles.
"""

from __future__ import annotations

import sys
import time
from collections import Counter
from collections.abc import Callable, Sequence
from itertools import combinations, permutations
from math import prod
from typing import Any

import numpy as np
import numpy.typing as npt

from tally.ballots.traces.filled_down import filled_down
from tally.ballots.traces.untyped_column import untyped_columns
from tally.counting.patterns import Patterns, patterns_of
from tally.counting.slips.change_point import change_point
from tally.counting.slips.exchanged import ONCE_IN, Team, exchanged, of_one_sign
from tally.counting.slips.long_runs import long_runs
from tally.counting.slips.rearranged import as_meant, rearranged
from tally.counting.slips.reversed_rows import reversed_rows
from tally.counting.slips.short_drags import short_drags
from tally.counting.slips.slid_column import slid_column
from tally.counting.slips.twin_columns import columns_again, twins
from tally.counting.slips.unlike_rows import askew, left_as_filled
from tally.counting.twice.copies import Copy, find_copies
from tally.counting.twice.edited_copy import edited_copies
from tally.counting.twice.equal_figures import agree_beyond_chance, are_no_chance, rarity
from tally.counting.twice.kept_crosses import kept_crosses
from tally.counting.twice.likely_places import in_a_likely_place
from tally.counting.twice.pasted_twice import MOST, pasted_twice, pasted_with_edits, perhaps_pasted
from tally.counting.twice.rare_rows import rare_rows
from tally.counting.twice.similar_piles import abreast
from tally.counting.twice.sorted_stretch import sorted_anew
from tally.counting.twice.unnamed_copies import each_twice, in_pairs, is_certain, repeated, turned_over
from tally.domain.ballot import Batch
from tally.domain.count import CandidateCount

Ballots = npt.NDArray[np.uint8]  # marks[candidate, ballot]
Chance = np.random.Generator

LEFT = (5, 8, 10, 15, 20)
SIZES = (10, 15, 30, 50, 100, 400)
LIKENESS = {"half": 0.5, "two thirds": 0.67, "four fifths": 0.8}  # of the ballots are marked as was proposed


def an_electorate(chance: Chance, candidates: int, line: float, apart: float = 0) -> Callable[[int], Ballots]:
    """Return who fills in ballots: a share `line` marks them as was proposed, the others as they like. The same people
    like each candidate more or less; `apart` is how far a team may differ from the whole."""
    liked = chance.beta(5, 2, candidates)
    if apart:
        liked = 1 / (1 + np.exp(np.log(1 / liked - 1) + chance.normal(0, apart, candidates)))
    proposed = np.argsort(np.argsort(-liked)) < max(1, candidates * 5 // 6)

    def fill_in(ballots: int) -> Ballots:
        approved = chance.random((candidates, ballots)) < liked[:, None]
        approved[:, chance.random(ballots) < line] = proposed[:, None]
        abstained = chance.random((candidates, ballots)) < 0.05
        return np.where(approved, 1, np.where(abstained, 0, 2)).astype(np.uint8)

    return fill_in


def as_they_lie(ballots: Ballots, chance: Chance) -> Ballots:
    """Leave a pile as it came from the box."""
    return ballots


def in_heaps(ballots: Ballots, chance: Chance) -> Ballots:
    """Sort a pile: equal ballots together, the largest heap first."""
    _, at, counts = np.unique(ballots, axis=1, return_inverse=True, return_counts=True)
    return ballots[:, np.lexsort((at, -counts[at]))]


def the_line_first(ballots: Ballots, chance: Chance) -> Ballots:
    """Put the most frequent ballots on top, the others as they come."""
    _, at, counts = np.unique(ballots, axis=1, return_inverse=True, return_counts=True)
    return ballots[:, np.argsort(at != counts.argmax(), kind="stable")]


def nearly_in_heaps(ballots: Ballots, chance: Chance) -> Ballots:
    """Sort a pile, with some ballots in a wrong heap."""
    places = np.arange(ballots.shape[1]) + np.where(chance.random(ballots.shape[1]) < 0.04, ballots.shape[1], 0)
    return in_heaps(ballots, chance)[:, np.argsort(places % (ballots.shape[1] * 7 // 5 + 1), kind="stable")]


HABITS = (as_they_lie, as_they_lie, in_heaps, the_line_first, nearly_in_heaps)


def honest(chance: Chance) -> list[Copy]:
    """Divide the ballots of one honest election at random and return what passes for a copy."""
    return find_copies(divided(chance))


def divided(chance: Chance) -> list[dict[str, Patterns]]:
    """Return each team's piles of one honest election."""
    teams = int(chance.choice((2, 2, 3, 5, 8, 12)))
    size = int(chance.choice((3, 5, 8, 12, 20, 35, 60, 120, 400)))
    sizes = size + chance.integers(0, 3, teams) * int(chance.choice((0, 1, size // 4)))
    lay = HABITS[chance.integers(len(HABITS))]
    parts: list[dict[str, Patterns]] = [{} for _ in range(teams)]
    for contest in ("committee", "discipline")[: int(chance.integers(1, 3))]:
        line = float(chance.choice((0, 0.3, 0.6, 0.9, 1)))
        candidates = int(chance.integers(1, 14))
        apart = float(chance.choice((0, 0, 1.5)))  # some teams have a mind of their own, two of them the same one
        if apart:
            minds = [an_electorate(chance, candidates, line, apart) for _ in range((teams + 1) // 2)]
            piles = [minds[team // 2](int(ballots)) for team, ballots in enumerate(sizes)]
        else:
            box = an_electorate(chance, candidates, line)(int(sizes.sum()))
            piles = np.split(box[:, chance.permutation(box.shape[1])], np.cumsum(sizes)[:-1], axis=1)
        for part, pile in zip(parts, piles, strict=True):
            part[contest] = patterns_of(a_batch(contest, lay(pile, chance)))
    return parts


def a_batch(contest: str, marks: Ballots) -> Batch:
    return Batch(contest, "", np.ascontiguousarray(marks), np.zeros(marks.shape[1], dtype=np.uint8))


def copied(chance: Chance, size: int, line: float, *, teams: int = 5, sort: bool = False, left: int = 0) -> str:
    """Replace one team's pile by another's, up to two ballots changed, and return what is said of it. Where only `left`
    ballots are, somebody typed over a copy of the other team's file and did not finish."""
    parts: list[dict[str, Patterns]] = [{} for _ in range(teams)]
    for contest, candidates in (("committee", 9), ("discipline", 6)):
        fill_in = an_electorate(chance, candidates, line)
        piles = [fill_in(size) for _ in range(teams)]
        copy = piles[0].copy()
        for ballot in chance.integers(0, size, chance.integers(0, 3)):
            copy[chance.integers(candidates), ballot] = chance.integers(3)
        if left:
            copy[:, : size - left] = piles[-1][:, : size - left]
        piles[-1] = copy[:, chance.permutation(size)] if sort else copy
        for part, pile in zip(parts, piles, strict=True):
            part[contest] = patterns_of(a_batch(contest, pile))
    found = [copy for copy in find_copies(parts) if (copy.first, copy.second) == (0, teams - 1)]
    return "" if not found else "refused" if found[0].certain else "said"


def honest_elections(number: int, seed: int = 0) -> Counter[str]:
    """Return how many of so many honest elections are refused for a copy, and of how many one is said."""
    told: Counter[str] = Counter()
    for election in range(number):
        copies = honest(np.random.default_rng((seed, election)))
        told["refused" if any(copy.certain for copy in copies) else "said" if copies else ""] += 1
    return told


def honest_rows(number: int, seed: int = 0) -> Counter[str]:
    """Return in how many honest elections rows pass for pasted: into another team's file, or in both contests."""
    told: Counter[str] = Counter()
    for election in range(number):
        parts = divided(np.random.default_rng((seed, election)))
        views = [[part[contest].order for part in parts] for contest in parts[0]]
        both = [*map(abreast, zip(*views, strict=True))] if views[1:] else []
        looked_at = (view for view in (*views, both) if 0 < sum(map(len, view)) <= MOST)
        told["edited, across"] += any(pasted_with_edits(view, len(views) + 1) for view in looked_at)
        told["small and edited"] += any(any(edited_copies(view)) for view in views)
        told["both contests, refused"] += any(map(pasted_twice, both))
        told["both contests, said"] += any(perhaps_pasted(order, 2 * len(parts)) for order in both)
        one_sheet = np.concatenate(both or [np.zeros(0, dtype=np.uint32)])
        told["both in one sheet, refused"] += pasted_twice(one_sheet) is not None
        told["both in one sheet, said"] += perhaps_pasted(one_sheet, 2) is not None
    return told


def honest_teams(number: int, seed: int = 0) -> Counter[str]:
    """Return of how many teams in so many honest elections marks pass for filled down, or columns for exchanged."""
    told: Counter[str] = Counter()
    for election in range(number):
        chance = np.random.default_rng((seed, 2, election))
        teams, size = int(chance.choice((3, 5, 8))), int(chance.choice((5, 12, 35, 60, 120)))
        fill_in = an_electorate(chance, int(chance.integers(2, 14)), float(chance.choice((0, 0.3, 0.6, 0.9))))
        lay = HABITS[chance.integers(len(HABITS))]
        piles = [lay(fill_in(size), chance) for _ in range(teams)]
        told["teams"] += teams
        told["filled down"] += sum(filled_down(pile) is not None for pile in piles)
        told["untyped"] += sum(any(untyped_columns(pile, len(pile) * 5 // 6)) for pile in piles)
        told["twin columns"] += any(any(twins(pile)) for pile in piles)
        told["columns again"] += any(columns_again(piles))
        told["kept crosses"] += any(kept_crosses(*pair, teams * (teams - 1)) for pair in permutations(piles, 2))
        told["slid column"] += any(slid_column(pile, max(1, len(pile) * 5 // 6)) for pile in piles)
        told["short drags"] += any(any(short_drags(pile)) for pile in piles)
        told["long runs"] += any(long_runs(piles, max(1, len(piles[0]) * 5 // 6)))
        told["reversed rows"] += any(any(reversed_rows(pile, len(pile) - 1)) for pile in (*piles, np.hstack(piles)))
        approvals = [Team(size, *(tuple((pile == mark).sum(axis=1).tolist()) for mark in (1, 2))) for pile in piles]
        told["exchanged"] += len(exchanged(approvals))
        told["of one sign"] += any(True for _ in of_one_sign(approvals))
        told["exchanged, of two"] += bool(exchanged(approvals[:2]))
        pairs = [*combinations(approvals, 2)]
        orders = [patterns_of(a_batch("", pile)).order for pile in piles]
        whole = np.concatenate(orders)
        told["in a likely place"] += in_a_likely_place(whole) is not None
        votes = (np.hstack(piles) == 1).sum(axis=1)
        told["rearranged, a pile"] += any(
            as_meant(np.array(one.approve), size, votes, len(whole)) is not None for one in approvals
        )
        told[f"rearranged, {lay.__name__}"] += any(rearranged(one, votes, len(whole)) for one in piles)
        told["a leap"] += any(change_point(one[:, :512]) for one in (*piles, np.hstack(piles)))
        told["askew"] += askew(np.hstack(piles)) is not None
        told["askew, one pile"] += askew(lay(fill_in(teams * size), chance)) is not None
        told["left as filled"] += any(True for _ in left_as_filled(orders))
        told["a bundle twice"] += bool(
            repeated(whole) or turned_over(whole) or sorted_anew(orders) or each_twice(whole) or in_pairs(whole)
        )
        again = repeated(whole)
        told["a bundle twice, refused"] += bool(again and is_certain(whole, again))
        told["a few rows twice"] += rare_rows(orders, 2) is not None
        ends = np.concatenate([patterns_of(a_batch("", pile)).ends for pile in piles])
        told["last columns twice"] += repeated(ends, 4) is not None
        lines = [
            [CandidateCount(*np.bincount(who, minlength=3)[[1, 2, 0]].tolist(), 0) for who in one] for one in piles
        ]
        shared = ([mine for mine, theirs in zip(*two, strict=True) if mine == theirs] for two in combinations(lines, 2))
        told["most lines equal"] += any(are_no_chance(some, len(lines[0]), size, len(pairs)) for some in shared)
        told["equal figures"] += any(agree_beyond_chance(*pair, len(pairs)) for pair in pairs)
    return told


def short_copies(number: int) -> None:
    """Print what is said of honest tally sheets and long piles, and the share of copies found among them."""
    chance, wrongly = np.random.default_rng(3), Counter[str]()
    for name, line in LIKENESS.items():
        found = Counter[str]()
        for size in (10, 15, 30, 50) * number:
            minds = [an_electorate(chance, candidates, line) for candidates in (9, 6)]
            one, other = ([_figures(fill_in(size)) for fill_in in minds] for _ in range(2))
            found[f"tally sheet of {size}"] += prod(rarity(own, size) for own in one) > (ONCE_IN * 10) ** 2
            wrongly["tally sheets"] += prod(rarity(own, size) for own in one if own in other) > ONCE_IN**2
            lay = HABITS[chance.integers(len(HABITS))]
            teams = np.hstack([lay(minds[0](size), chance) for _ in range(150 // size)])
            wrongly["piles"] += perhaps_pasted(patterns_of(a_batch("", teams)).order) is not None
            order = patterns_of(a_batch("", minds[0](150))).order
            order[-size:] = order[:size]
            order[-size // 2] += 1
            found[f"{size} rows pasted"] += bool(
                pasted_twice(order) or perhaps_pasted(order, 2) or rare_rows([order], 4)
            )
        print(f"{name} alike |", " | ".join(f"{kind}: {100 * found[kind] // number}" for kind in sorted(found)))
    print(f"told of among {12 * number} honest ones:", dict(wrongly))


def _figures(pile: Ballots) -> list[int]:
    return [votes for mark in range(3) for votes in np.count_nonzero(pile == mark, axis=1).tolist()]


def main(arguments: Sequence[str]) -> int:
    number = int(arguments[0]) if arguments else 1000
    started = time.monotonic()
    told = honest_elections(number)
    print(f"{number} honest elections: {told['refused']} refused, {told['said']} said", end=" ")
    print(f"({time.monotonic() - started:.0f} s)")
    print("honest rows told of:", dict(honest_rows(number)))
    print("honest teams told of:", dict(honest_teams(number)))
    tries = max(20, number // 50)
    print(f"copies found, refused + said in per cent, {tries} tries each (5 teams, two contests, up to 2 changes each)")
    for sort in (False, True):
        for name, line in LIKENESS.items():
            cells: list[Any] = []
            for size in SIZES:
                found = Counter(copied(np.random.default_rng((1, at)), size, line, sort=sort) for at in range(tries))
                cells.append(f"{size}: {100 * found['refused'] // tries} + {100 * found['said'] // tries}")
            print(f"{'another order' if sort else 'the same order'}, {name} alike |", " | ".join(cells))
    for name, line in LIKENESS.items():
        cells = []
        for left in LEFT:
            found = Counter(copied(np.random.default_rng((1, at)), 50, line, left=left) for at in range(tries))
            cells.append(f"{left}: {100 * found['refused'] // tries} + {100 * found['said'] // tries}")
        print(f"the last ones of 50 left, {name} alike |", " | ".join(cells))
    short_copies(max(20, number // 10))
    return 1 if told["refused"] else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
