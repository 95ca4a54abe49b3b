"""Whether two piles hold the same ballots: a copy (副本), also one sorted anew or with some marks changed.

Like ballots alone are no proof: people of one mind mark alike. So the chance that honest piles agree is taken at its
greatest, whatever their people think: the number of ways to agree but for m ballots, times the greatest chance that any
single way can have. Only a pattern that stands once in each pile has its chance from the whole count, for one ballot
shows no team's mind. Each m, each kind of copy and each pair of piles has its share of the limits, so that of a million
honest elections about one is refused at most, and of a thousand one is told something.

Three traces are followed. The same patterns, each as often: like-minded piles that have a pattern a and b times differ
by chance, with a spread of √(a+b), so that no difference is likelier than 1/√(2π(a+b)). And the same ballots in the
same order: s of them, s₁ of the first pattern, s₂ of the second …, have at most the chance (s₁/s)^s₁ · (s₂/s)^s₂ …; but
like ballots that lie together are one heap, whose place is habit and not chance. And some rows of one pile in another.

All is reckoned in whole numbers, of which logarithms are kept: half bits, rounded against the suspicion.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from functools import cached_property
from itertools import combinations
from math import comb, factorial, prod

import numpy as np
import numpy.typing as npt

from tally.counting.heaps import are_stacked
from tally.counting.patterns import KEPT, Groups, Order, Patterns
from tally.counting.twice.even_deal import TEAMS, too_alike
from tally.counting.twice.out_of_step import in_step
from tally.counting.twice.pasted_across import met_again
from tally.counting.twice.row_for_row import FEWEST, FEWEST_LEFT, row_for_row
from tally.counting.twice.similar_piles import abreast, in_crowds, keys, meeting_in_place, sharing, windows
from tally.domain.frozen import frozen

SAID, REFUSED = 20, 40  # half bits: 2¹⁰ > a thousand, 2²⁰ > a million
SAME_ORDER, SAME_PATTERNS, STRETCH, LEFT, MET = 2, 5, 6, 6, 8  # half bits: shares of the kinds of copies, not over one
REVERSED = 14  # what those leave
OUT_OF_STEP = 8  # a sixteenth beyond one; `make copies` shows how far all together stay below the limits

_RUNS = (3, 16)  # ballots in a row; where there are two ways to mark, as in a revote, any three are common

Trace = tuple[int, int]  # evidence in half bits, and how many ballots are alike
NOTHING: Trace = (0, 0)


@frozen
class Copy:
    """Two parts, by their index, of which `alike` ballots agree beyond chance; `evidence` says in half bits how far."""

    first: int
    second: int
    alike: int
    evidence: int
    rows: range = range(0)  # of the second, where it is known that these do

    @property
    def certain(self) -> bool:
        """Whether honest piles would agree so much less than once in a million times."""
        return self.evidence >= REFUSED


def find_copies(parts: Sequence[Mapping[str, Patterns]]) -> list[Copy]:
    """Return which parts of the input hold the same ballots. A part is given as its pile of each contest; that it is a
    copy at several contests is so much more evidence.

    >>> from tally.counting.patterns import patterns_of
    >>> from tally.domain.ballot import Batch
    >>> marks = np.random.default_rng(1).integers(0, 3, (5, 30), dtype=np.uint8)
    >>> pile = {"committee": patterns_of(Batch("committee", "", marks, np.zeros(30, dtype=np.uint8)))}
    >>> again = {"committee": patterns_of(Batch("committee", "", marks[:, ::-1], np.zeros(30, dtype=np.uint8)))}
    >>> [(copy.first, copy.second, copy.alike, copy.certain) for copy in find_copies([pile, {}, again])]
    [(0, 2, 30, True)]
    """
    contests = sorted({contest for part in parts for contest in part})
    traces: dict[tuple[int, int], list[Trace]] = {}
    for contest in contests:
        at = [index for index, part in enumerate(parts) if contest in part]
        if len(at) < 2:
            continue
        for (first, second), trace in _Piles([parts[index][contest] for index in at]).traces().items():
            traces.setdefault((at[first], at[second]), []).append(trace)
    pairs = len(parts) * (len(parts) - 1) // 2
    several = 2 * len(contests) if len(contests) > 1 else 0  # which contests the copy is of
    copies = []
    for (first, second), found in sorted(traces.items()):
        evidence = sum(bits for bits, _ in found) - _half_bits(pairs) - several
        if evidence >= SAID:
            copies.append(Copy(first, second, max(alike for _, alike in found), evidence))
    known = {(copy.first, copy.second): copy for copy in copies}
    dealt = (Copy(one, other, alike, REFUSED if certain else SAID) for one, other, alike, certain in too_alike(parts))
    for copy in (*_sorted_anew(parts, pairs), *dealt, *_in_the_same_rows(parts, pairs)):
        if copy.certain > known.setdefault((copy.first, copy.second), copy).certain:
            known[copy.first, copy.second] = copy
    return [*known.values()]


def _in_the_same_rows(parts: Sequence[Mapping[str, Patterns]], pairs: int) -> Iterator[Copy]:
    """Yield parts that agree row for row: in one contest, or in all, a row of each taken for one ballot. A
    handful of rows is never refused: ways of laying ballots that nobody here knows may bring that about."""
    mixed = [all(map(_is_mixed, part.values())) for part in parts] if 1 < len(parts) <= TEAMS else []
    for (first, one), (second, other) in combinations(enumerate(parts), 2) if len(parts) <= TEAMS else ():
        views = [(one[contest].order, other[contest].order) for contest in sorted({*one} & {*other})]
        if len(views) > 1:
            mine, theirs = map(abreast, zip(*views, strict=True))
            views.append((mine[: len(theirs)], theirs[: len(mine)]))
        left = FEWEST_LEFT if mixed[first] and mixed[second] else FEWEST
        for same in (row_for_row(*view, left) for view in views):
            if same.once_in and (evidence := _log2(same.once_in**2, (pairs * len(views)) ** 2)) >= SAID:
                yield Copy(first, second, same.agree, evidence if same.agree >= FEWEST else SAID, same.rows)


def _is_mixed(pile: Patterns) -> bool:
    """Whether a pile is known not to lie in stacks, whose rare ballots meet at the same end of each."""
    return pile.marks is not None and not are_stacked(pile.marks)


def _sorted_anew(parts: Sequence[Mapping[str, Patterns]], pairs: int) -> Iterator[Copy]:
    """Yield parts that have just the same ballots in each of several contests, by the exact chance that the ballots of
    both are dealt so evenly. They have half the limit for what is said, and are never refused for this alone."""
    first: dict[object, int] = {}
    for at, part in enumerate(parts):
        piles = [part[contest] for contest in sorted(part)]
        if len(piles) < 2 or any(pile.ballots > KEPT for pile in piles):
            continue
        other = first.setdefault((*sorted(part), *(np.sort(pile.order).tobytes() for pile in piles)), at)
        if other != at:
            heaps = (heap for pile in piles for heap in np.unique(pile.order, return_counts=True)[1].tolist())
            deals = prod(comb(2 * len(pile.order), len(pile.order)) for pile in piles)
            if 2 * _log2(deals, pairs * prod(comb(2 * heap, heap) for heap in heaps)) > SAID:
                yield Copy(other, at, max(pile.ballots for pile in piles), SAID)


class _Piles:
    """The piles of one contest, compared with each other."""

    def __init__(self, piles: Sequence[Patterns]) -> None:
        self.piles = piles
        self._owners = np.repeat(np.arange(len(piles)), [len(pile.order) for pile in piles])
        self._order = np.concatenate([pile.order for pile in piles])
        together, self._times = np.unique(self._owners << 32 | self._order, return_counts=True)
        self._whose, self._patterns = together >> 32, (together & 0xFFFFFFFF).astype(np.uint32)
        self._starts = np.searchsorted(self._whose, np.arange(len(piles) + 1))

    def traces(self) -> dict[tuple[int, int], Trace]:
        """Return the best evidence for each pair of piles, the smaller index first, that has any."""
        found: dict[tuple[int, int], Trace] = {}
        crowds = in_crowds([pile.order for pile in self.piles])
        meetings = [met for run in _RUNS for met in self._with_the_same_runs(run)]
        for first, second, shift in dict.fromkeys((*meetings, *((*pair, 0) for pair in crowds))):
            trace = self._same_order(first, second, shift)
            found[first, second] = max(trace, found.get((first, second), NOTHING))
        for first, second in (*sharing(*self._features()), *crowds):
            trace = max(self._same_patterns(first, second), self._reversed(first, second))
            found[first, second] = max(trace, found.get((first, second), NOTHING))
        for first, second in combinations(range(len(self.piles)), 2) if len(self.piles) <= TEAMS else ():
            found[first, second] = max(self._out_of_step(first, second), found.get((first, second), NOTHING))
        return {pair: trace for pair, trace in found.items() if trace[0] > 0}

    def _same_patterns(self, first: int, second: int) -> Trace:
        """Return the evidence that two piles have the same patterns, each as often, but for some ballots."""
        ballots = self.piles[first].ballots, self.piles[second].ballots
        long = max(ballots) > KEPT
        (patterns, times), (others, their_times) = (self._composition(index, long=long) for index in (first, second))
        shared, here, there = np.intersect1d(patterns, others, assume_unique=True, return_indices=True)
        alike = int(np.minimum(times[here], their_times[there]).sum())
        changed = [number - alike for number in ballots]
        if alike <= min(changed):
            return NOTHING
        kinds = len(patterns) + len(others) - len(shared)
        ways = prod(comb(number + kinds - 1, number) for number in changed) * _share(min(changed))
        rarer, common = (1, 1) if long else self._in_the_whole(first, second, shared)
        spreads = prod((6 * (times[here] + their_times[there])).tolist())
        return _log2(spreads * rarer**2, 6 * sum(ballots) * (ways * common) ** 2) - SAME_PATTERNS, alike

    def _same_order(self, first: int, second: int, shift: int) -> Trace:
        """Return the evidence that ballots stand in one pile as in the other, `shift` places further on."""
        mine, other = self.piles[first].order, self.piles[second].order
        start, end = max(0, -shift), min(len(mine), len(other) - shift)
        mine, other = mine[start:end], other[start + shift : end + shift]
        begin, stop = _stretch(mine, other)
        places = _half_bits((len(self.piles[first].order) + len(self.piles[second].order)) * len(mine) ** 2)
        bits, alike = self._in_order(first, second, mine[begin:stop], other[begin:stop])
        found = max((bits - places - STRETCH, alike), self._met_again(first, second, shift))
        if shift:
            return found
        bits, alike = self._in_order(first, second, mine, other)
        found = max(found, (bits - SAME_ORDER, alike))
        begin = _left_over(mine, other)
        bits, alike = self._in_order(first, second, mine[begin:], other[begin:])
        return max(found, (bits - _half_bits(len(mine)) - LEFT, alike))

    def _reversed(self, first: int, second: int) -> Trace:
        """Return the evidence that one pile is the other from below, as it lies after it was typed once."""
        mine, other = self.piles[first].order, self.piles[second].order[::-1]
        if len(mine) != len(other) or 2 * np.count_nonzero(mine == other) <= len(mine):
            return NOTHING
        bits, alike = self._in_order(first, second, mine, other)
        return bits - REVERSED, alike

    def _out_of_step(self, first: int, second: int) -> Trace:
        """Return the evidence that one pile is the other, but for ballots that were skipped or put in."""
        if (aligned := in_step(self.piles[first].order, self.piles[second].order)) is None:
            return NOTHING
        mine, other, ways = aligned
        bits, alike = self._in_order(first, second, mine, other)
        return bits - _half_bits(ways) - OUT_OF_STEP, alike

    def _met_again(self, first: int, second: int, shift: int) -> Trace:
        """Return the evidence of the longest stretch of rows that both have."""
        met = met_again(self.piles[first].order, self.piles[second].order, shift)
        return (_log2(met.likelier**2, met.honest**2) - MET, met.length) if met.length else NOTHING

    def _in_order(self, first: int, second: int, mine: Order, other: Order) -> Trace:
        """Return the evidence of two stretches laid side by side."""
        ballots = mine[mine == other]
        alike, changed = len(ballots), len(mine) - len(ballots)
        patterns, counts = np.unique(ballots, return_counts=True)
        times = counts.tolist()
        rarer, common = self._in_the_whole(first, second, patterns)
        likelier = alike**alike * prod(map(factorial, times)) * _arrangements(ballots, patterns, counts) * rarer
        honest = factorial(alike) * prod(number**number for number in times) * common
        return _log2(likelier**2, (honest * comb(len(mine), changed) * _share(changed)) ** 2), alike

    def _in_the_whole(self, first: int, second: int, patterns: Order) -> tuple[int, int]:
        """Return, as a fraction, by how much those of the patterns that stand once in each of two piles are rarer in
        the whole count."""
        (some, times), (others, their_times) = self._composition(first), self._composition(second)
        once = np.intersect1d(some[times == 1], others[their_times == 1], assume_unique=True)
        once = np.intersect1d(once, patterns, assume_unique=True)
        known, totals = self._totals
        here = len(self.piles[first].order) + len(self.piles[second].order)
        elsewhere = totals[np.searchsorted(known, once)] - 2
        return (2 * len(self._order) - here) ** len(once), prod((here * (1 + elsewhere)).tolist())

    @cached_property
    def _totals(self) -> tuple[Order, Groups]:
        return np.unique(self._order, return_counts=True)

    def _composition(self, index: int, *, long: bool = False) -> tuple[Order | Groups, Groups]:
        """Return a pile's patterns, or of `long` ones its groups, and how many ballots have each."""
        if not long:
            own = slice(self._starts[index], self._starts[index + 1])
            return self._patterns[own], self._times[own]
        groups = self.piles[index].groups
        if groups is None:
            return self._patterns[:0], self._times[:0]
        return np.flatnonzero(groups), groups[groups > 0]

    def _with_the_same_runs(self, run: int) -> list[tuple[int, int, int]]:
        """Return pairs of piles, and a shift, where the same `run` ballots lie one on another again and again."""
        pairs = len(self.piles) * (len(self.piles) - 1) // 2
        inside = np.flatnonzero(self._owners[run - 1 :] == self._owners[: 1 - run])
        runs = keys(windows(self._order, run)[inside] if len(inside) else inside)
        places = inside - np.searchsorted(self._owners, np.arange(len(self.piles)))[self._owners[inside]]
        return meeting_in_place(runs, self._owners[inside], places, least=2 + pairs.bit_length() // 6)

    def _features(self) -> tuple[npt.NDArray[np.uint64], Groups]:
        """Return a key for each pattern, or group of a long pile, and how often it stands in a pile, and for each two
        neighbours of these; and whose they are."""
        long = [index for index, pile in enumerate(self.piles) if pile.groups is not None]
        whole = np.array([pile.ballots <= KEPT for pile in self.piles])[self._whose]
        alone = [keys(self._patterns[whole], self._times[whole])]
        alone += [keys(*self._composition(index, long=True)) for index in long]
        whose = [
            self._whose[whole],
            *(np.full(len(found), index) for index, found in zip(long, alone[1:], strict=True)),
        ]
        each, owners = np.concatenate(alone), np.concatenate(whose)
        neighbours = owners[1:] == owners[:-1]
        pairs = keys(each[:-1][neighbours], each[1:][neighbours])
        return np.concatenate([each, pairs]), np.concatenate([owners, owners[1:][neighbours]])


def _stretch(mine: Order, other: Order) -> tuple[int, int]:
    """Return the stretch with the most agreement: a like ballot speaks for it by its rarity, an unlike one against."""
    sums = np.concatenate([[0], np.cumsum(_speaking(mine, other))])
    stop = int(np.argmax(sums - np.minimum.accumulate(sums)))
    return int(np.argmin(sums[: stop + 1])), stop


def _left_over(mine: Order, other: Order) -> int:
    """Return from where on two piles agree to their end, as where somebody typed over a copy and did not finish."""
    sums = np.cumsum(_speaking(mine, other)[::-1])
    return len(mine) - int(np.argmax(sums)) - 1 if len(sums) and sums.max() > 0 else len(mine)


def _speaking(mine: Order, other: Order) -> Groups:
    """Return how much each place speaks for a copy."""
    _, at, counts = np.unique(np.concatenate([mine, other]), return_inverse=True, return_counts=True)
    rarity = np.array([(2 * len(mine) // number).bit_length() for number in counts.tolist()], dtype=np.int64)
    return np.where(mine == other, rarity[at[: len(mine)]], -len(mine).bit_length())


def _arrangements(ballots: Order, patterns: Order, counts: Groups) -> int:
    """Return in how many orders the ballots might stand.

    Equal ones that lie together are a heap, whose place is known. The others are put, one pattern after another and
    the rarest first, between those that stand there.
    """
    from_rarest = np.argsort(counts, kind="stable")
    rank = np.argsort(from_rarest)[np.searchsorted(patterns, ballots)]
    single = int(np.count_nonzero(counts == 1))
    ways = factorial(single)
    for at, times in enumerate(counts[from_rarest[single:]].tolist(), start=single):
        rarer = np.cumsum(rank < at)
        groups = len(set(rarer[rank == at].tolist()))
        if groups > 1:
            ways *= comb(times - 1, groups - 1) * comb(int(rarer[-1]) + 1, groups)
    return ways


def _share(changed: int) -> int:
    """Return one over the share of copies with so many changes: ½, ⅙, 1/12, … add up to one."""
    return (changed + 1) * (changed + 2)


def _log2(numerator: int, denominator: int) -> int:
    """Return the logarithm to base 2 of a fraction, rounded down.

    >>> _log2(8, 1), _log2(7, 1), _log2(1, 3)
    (3, 2, -2)
    """
    power = numerator.bit_length() - denominator.bit_length()
    return power - ((numerator << max(0, -power)) < (denominator << max(0, power)))


def _half_bits(number: int) -> int:
    """Return twice the logarithm to base 2 of a number, rounded up.

    >>> _half_bits(1), _half_bits(3), _half_bits(4)
    (0, 4, 4)
    """
    return int(number**2 - 1).bit_length()
