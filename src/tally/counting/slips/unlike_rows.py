"""Rows that are unlike all others of their count (与其余选票不同的一段): pasted askew, or never typed over.

People do not change their minds from one row to the next. Each test asks for a difference that not one of a thousand
honest counts has at any of the places looked at, and leaves alone what sorting brings about. Whole numbers decide.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

import numpy as np
import numpy.typing as npt

from tally.ballots.traces.filled_down import MOST, in_heaps
from tally.counting.heaps import beside_heaps, is_sort_key, lie_together
from tally.counting.patterns import Order, order_of
from tally.counting.positions import of_ballots
from tally.counting.slips.exchanged import Team, differences, fits, fits_closely
from tally.domain.ballot import Batch, Marks
from tally.domain.election import Contest
from tally.domain.legend import Mark
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.remedies import CHECK_THE_COLUMNS, CHECK_THESE_BALLOTS

_ASTRAY, _BEYOND_CHANCE = 16, 36  # spreads, squared: at one given place; at whichever place of a pile
_OF_TWO = 50  # spreads, squared, of two candidates together who are no rivals
_FEW = 4  # candidates: of so few, two teams may well favour one each
_SHORTEST = 15  # ballots
_HEAPS = 2  # rows with 张数: their ballots lie together because they were sorted

Askew = tuple[int, int, tuple[int, ...]]


def askew(marks: Marks) -> Askew | None:
    """Return from which ballot up to which the figures are those of all others in other columns, or with the signs the
    other way round, and the candidates in whom they differ."""
    if not 2 * _SHORTEST <= marks.shape[1] <= MOST or not len(marks):
        return None
    if found := _among(marks, strict=False):
        return found
    odd = beside_heaps(order_of(marks))
    found = _among(marks[:, odd], strict=True) if 2 * _SHORTEST <= len(odd) < marks.shape[1] else None
    return found and (int(odd[found[0]]), int(odd[found[1] - 1]) + 1, found[2])


def _among(marks: Marks, *, strict: bool) -> Askew | None:
    """Cut where somebody is farthest from an even share: in votes, then by how seldom people differ on him. Teams may
    have their own minds, so each look but the first is `strict`: one known slip must explain all figures."""
    approved, ballots = marks == Mark.APPROVE, marks.shape[1]
    sums = np.hstack([np.zeros((len(marks), 1), dtype=np.int64), approved.cumsum(axis=1)])
    ahead = sums * ballots - sums[:, -1:] * np.arange(ballots + 1)  # of an even share, times the ballots
    width, votes = np.ptp(ahead, axis=1), sums[:, -1]
    widest, rarest = width.argmax(), (width**2 // ((votes + 1) * (ballots - votes + 1))).argmax()
    found = _cut(marks, sums, ahead[widest], strict=strict)
    return found or (_cut(marks, sums, ahead[rarest], strict=True) if rarest != widest else None)


def _cut(marks: Marks, sums: npt.NDArray[np.int64], widest: npt.NDArray[np.int64], *, strict: bool) -> Askew | None:
    ballots = marks.shape[1]
    one, other = sorted((int(widest.argmin()), int(widest.argmax())))
    cuts = [
        cut for cut in ((one, other), (0, one), (other, ballots)) if _SHORTEST <= cut[1] - cut[0] <= ballots - _SHORTEST
    ]
    if not cuts:
        return None
    first, last = max(cuts, key=lambda cut: _evidence(widest, *cut))
    if 4 * abs(widest[last] - widest[first]) < (last - first) * (ballots - last + first):  # by less than a quarter
        return None
    inside = sums[:, last] - sums[:, first]
    some = Team(last - first, tuple(inside.tolist()))
    rest = Team(ballots - some.ballots, tuple((sums[:, -1] - inside).tolist()))
    spreads = [apart // spread for apart, spread in differences(some, rest)]
    astray = tuple(at for at, apart in enumerate(spreads) if apart >= _ASTRAY)
    divided = any(team.ballots < 5 * team.approve[at] < 4 * team.ballots for team in (some, rest) for at in astray)
    if len(astray) < (2 if divided else 3):  # two rivals may have been sorted apart
        return None
    if len(astray) == 2 and sum(is_sort_key(marks[at]) for at in astray) == 1:
        return None
    opposed = np.count_nonzero(marks[:, first:last] == Mark.OPPOSE, axis=1)
    turned = some.mirrored(), Team(some.ballots, tuple(opposed.tolist()))  # abstentions may have stayed
    if max(spreads) < _BEYOND_CHANCE:
        told = sum(sorted(spreads)[-2:]) >= _OF_TWO and _favourite_moved(some, rest, astray)
    elif strict:
        slips = (*turned, *some.rearranged()) if len(astray) > 2 else ()
        told = any(fits(slip, rest) for slip in slips) or _favourite_moved(some, rest, astray)
    else:
        told = fits(some.by_votes(), rest.by_votes()) or any(fits(slip, rest) for slip in turned[: len(astray) - 1])
    if not told:
        return None
    parts = marks[:, first:last], np.delete(marks, np.s_[first:last], axis=1)
    if len(astray) == 2 and any(_was_laid_aside(part, marks) for part in parts):  # those for one of two rivals
        return None
    explained = (in_heaps(part, 0, 3) or _is_one_heap(part) or _has_only_crosses(part) for part in parts)
    return None if any(explained) else (first, last, astray)


def _favourite_moved(some: Team, rest: Team, astray: Sequence[int]) -> bool:
    """Whether nearly all approve one person here and another one there, and the figures are else as out of one box."""
    favoured = all(any(8 * team.approve[at] >= 7 * team.ballots for at in astray) for team in (some, rest))
    return favoured and len(some.approve) > _FEW and fits_closely(some.by_votes(), rest.by_votes())


def _evidence(ahead: npt.NDArray[np.int64], first: int, last: int) -> int:
    """Return how far a stretch is from an even share, squared and measured by what its length lets expect."""
    return int(ahead[last] - ahead[first]) ** 2 // ((last - first) * (len(ahead) - 1 - last + first))


def _is_one_heap(marks: Marks) -> bool:
    return bool(10 * np.unique(marks, axis=1, return_counts=True)[1].max() > 9 * marks.shape[1])


def _has_only_crosses(marks: Marks) -> bool:
    """Whether nine ballots of ten are mostly empty and approve nobody: that has a warning of its own (T875, T888)."""
    empty = np.count_nonzero(marks == Mark.ABSTAIN, axis=0)
    bare = (len(marks) < 2 * empty) & (empty < len(marks)) & ~(marks == Mark.APPROVE).any(axis=0)
    return bool(10 * np.count_nonzero(bare) >= 9 * marks.shape[1])


def _was_laid_aside(part: Marks, whole: Marks) -> bool:
    """Whether most of a part are equal, and in the whole pile no other ballot lies between two of that kind."""
    patterns, times = np.unique(part, axis=1, return_counts=True)
    places = np.flatnonzero((whole == patterns[:, [times.argmax()]]).all(axis=0))
    return bool(2 * times.max() > part.shape[1] and np.ptp(places) < len(places))


def told_of_askew(batch: Batch, contest: Contest) -> Iterator[Problem]:
    """Warn of rows of one pile that seem to have their columns in another order, or their signs reversed (T880)."""
    as_typed = np.argsort(of_ballots(batch, contest) or np.arange(len(batch.marks)), kind="stable")
    if batch.ballots <= MOST and (found := askew(batch.marks[as_typed])):
        first, last, astray = found
        if batch.nth is not None and sum(first <= at < last for at in batch.first_of_rows()) <= _HEAPS:
            return
        said = say(
            "第{first}至{last}张票上，{names}的得票与其余的票大不相同，不像巧合：两段里可能有一段错了列，或录反了符号",
            first=first + 1,
            last=last,
            names=tuple(contest.candidates[at].name for at in sorted(as_typed[[*astray]].tolist())),
        )
        yield warning("T880", batch.name, said, CHECK_THE_COLUMNS)


def left_as_filled(piles: Sequence[Order]) -> Iterator[tuple[int, int]]:
    """Yield the piles, by their index, that end with so many equal ballots as the others, which are mixed, have not;
    each with the first of these.

    >>> mixed = np.arange(50, dtype=np.uint32) % 5
    >>> [*left_as_filled([mixed, mixed, mixed * 0])], [*left_as_filled([mixed, mixed, np.sort(mixed)])]
    ([(2, 0)], [])
    """
    for at, pile in enumerate(piles if len(piles) > 1 else ()):
        if len(pile) < _SHORTEST or (pile[-_SHORTEST:] != pile[-1]).any():
            continue
        others = np.concatenate([*piles[:at], *piles[at + 1 :]])
        teams = (Team(len(order), (int(np.count_nonzero(order == pile[-1])),)) for order in (pile, others))
        own, rest = teams
        [(apart, spread)] = differences(own, rest)
        more = own.approve[0] * rest.ballots > rest.approve[0] * own.ballots
        if more and apart > _ASTRAY * spread and not lie_together(others, 3):
            yield at, int(np.flatnonzero(pile != pile[-1]).max(initial=-1)) + 1


def told_of_left(names: Sequence[str], piles: Sequence[Order]) -> Iterator[Problem]:
    """Warn of named piles whose last rows seem to be as they were filled in beforehand (T883)."""
    for at, first in left_as_filled(piles) if sum(map(len, piles)) <= MOST else ():
        found = say("从第{first}张到最后，每张票都画得一样，别的组却不是：可能是预先填好、没有录入的", first=first + 1)
        yield warning("T883", names[at], found, CHECK_THESE_BALLOTS)
