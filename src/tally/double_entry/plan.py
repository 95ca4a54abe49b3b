"""One way of laying two entries side by side: the differences that it leaves, and how much it supposes."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import groupby, pairwise

from tally.ballots.ballot_columns import NUMBER_HEADING
from tally.domain.election import Contest
from tally.double_entry.alignment import Content, Pair
from tally.double_entry.difference import Difference, Found
from tally.double_entry.entry import Typed
from tally.double_entry.pairing import Pairing

IN_ORDER = 10  # ballots that agree for each one that does not
SHIFT = 3  # mistyped ballots that are as likely as one left out or repeated without a trace in the 票号
_BEYOND_CHANCE = 2  # ballots; so short a pile may be shuffled and lie much as before
FAR = 4  # rows; ballots that lie further apart do not change places in a hand


@dataclass(frozen=True)
class Plan:
    """One way of pairing the ballots."""

    contest: Contest
    columns: tuple[str, ...]
    a: Sequence[Typed]
    b: Sequence[Typed]
    pairs: Sequence[Pair]
    by: Pairing

    @property
    def numbered(self) -> bool:
        """Whether pairs have the same 票号, unless it was mistyped."""
        return self.by is Pairing.NUMBER

    @cached_property
    def rows(self) -> tuple[tuple[Typed | None, Typed | None], ...]:
        """The pairs, as what was typed."""
        return tuple((None if i is None else self.a[i], None if j is None else self.b[j]) for i, j in self.pairs)

    @property
    def supposed(self) -> int:
        """Return how much must have gone wrong if these are the pairs, in mistyped ballots."""
        lone = [None in pair for pair in self.pairs]
        mistyped = sum(a.content != b.content for a, b in self.rows if a and b) + sum(lone)
        if self.numbered:  # only behind the last number does a ballot leave no trace
            return mistyped + len(self._numbers(self.pairs)) + SHIFT * any(lone[-1:])
        shifts = sum(alone for alone, _ in groupby(lone)) + (self.by is Pairing.HANDLED)
        if self.by is Pairing.ORDER:  # numbers that part, or meet again, where no ballot is said to be missing
            equal = (a and b and a.number and b.number and a.key == b.key for a, b in self.rows)
            shifts += sum({one, other} == {True, False} for one, other in pairwise((True, *equal)))
        return mistyped + SHIFT * shifts

    @property
    def is_close(self) -> bool:
        """Whether few ballots have a difference: few of all, or far fewer than differ from the row above."""
        ballots = len({id(one.first or one.second) for one in self.differences if one.column != NUMBER_HEADING})
        changes = sum(one.content != other.content for one, other in pairwise(self.a))
        return IN_ORDER * ballots <= len(self.a) or 2 * (ballots + _BEYOND_CHANCE) <= changes

    @property
    def keeps_the_order(self) -> bool:
        """Whether both plainly typed the pile in one order, and not all cells alike. Taken as a heap, a slip of one
        typist would then cancel the same slip of the other on another ballot."""
        return any(one.column not in ("", NUMBER_HEADING) for one in self.differences) and self.is_close

    @cached_property
    def differences(self) -> list[Found]:
        """Return the differences that this pairing leaves, in the order of the first entry."""
        moved = {} if self.by.has_heaps else self._moved()
        explained = {j for j in moved.values() if j is not None}
        only_a = [i for i, j in self.pairs if i is not None and j is None and i not in moved]
        only_b = [j for i, j in self.pairs if i is None and j is not None and j not in explained]
        twice = self._twice(self.a, only_a, only_b) | {~j for j in self._twice(self.b, only_b, only_a)}
        found: list[Found] = []
        for i, j in self.pairs:
            if i is not None and i in moved:
                found += [] if moved[i] is None else [self._found(Difference.SWAPPED, "", i, moved[i])]
            elif i is not None and j is not None:
                found += self._cells(i, j)
            elif i is not None:
                kind = Difference.TWICE if i in twice else Difference.MISSING_IN_B
                found.append(self._found(kind, "", i, None))
            elif j is not None and j not in explained:
                kind = Difference.TWICE if ~j in twice else Difference.MISSING_IN_A
                found.append(self._found(kind, "", None, j))
        if not found:
            return [] if self.by.has_heaps else self._numbers(self.pairs)
        in_step = self.by is Pairing.ORDER and all(a and b and a.pile == b.pile for a, b in self.rows)
        return found + self._numbers(self.pairs if in_step else ())  # else a ballot that lacks explains them

    def _found(self, kind: Difference, column: str, i: int | None, j: int | None) -> Found:
        return Found(kind, self.contest, column, None if i is None else self.a[i], None if j is None else self.b[j])

    def _cells(self, i: int, j: int) -> list[Found]:
        first, second = self.a[i].content, self.b[j].content
        found = self._numbers([(i, j)]) if self.numbered else []
        if first == second:
            return found
        return found + [
            self._found(Difference.CELL, column, i, j)
            for column, mine, theirs in zip(self.columns, first, second, strict=True)
            if mine != theirs
        ]

    def _numbers(self, pairs: Iterable[Pair]) -> list[Found]:
        """Return the 票号 that differ although the ballots are the same."""
        return [
            self._found(Difference.CELL, NUMBER_HEADING, i, j)
            for i, j in pairs
            if i is not None
            and j is not None
            and self.a[i].key != self.b[j].key
            and self.a[i].number
            and self.b[j].number
        ]

    def _moved(self) -> dict[int, int | None]:
        """Return the ballots of the first entry that stand elsewhere in the second, and where; of two that changed
        places with each other the second one stands nowhere else (None)."""
        moved: dict[int, int | None] = {}
        waiting: dict[object, list[int]] = {}
        alone: dict[object, list[int]] = {}
        for at, (i, j) in enumerate(self.pairs):
            if i is None or j is None:
                if j is not None and not self.numbered:
                    alone.setdefault(self.b[j].content, []).append(j)
                continue
            mine, theirs = self.a[i].content, self.b[j].content
            if mine == theirs:
                continue
            others = waiting.get((theirs, mine), [])
            partner = next((other for other in others if not self._may_be_slips(mine, theirs, at - other)), None)
            if partner is None:
                waiting.setdefault((mine, theirs), []).append(at)
            else:
                others.remove(partner)
                moved |= {self.pairs[partner][0] or 0: j, i: None}
        for i, j in self.pairs:
            if i is not None and j is None and alone.get(self.a[i].content) and self._times[self.a[i].content] == 1:
                moved[i] = alone[self.a[i].content].pop(0)
        return moved

    @cached_property
    def _times(self) -> Counter[Content]:
        return Counter(ballot.content for ballot in self.a)

    def _may_be_slips(self, mine: Content, theirs: Content, rows: int) -> bool:
        """Whether two ballots that seem to have changed places, so many `rows` apart, may as well hold a slip each: one
        cell typed otherwise, a sign in the box beside its own, or one usual way of marking for another."""
        cells = [at for at, (one, other) in enumerate(zip(mine, theirs, strict=True)) if one != other]
        if len(cells) == 1 or len(self.contest.candidates) == 2 or min(self._times[mine], self._times[theirs]) > 1:
            return rows > 1
        return rows > FAR and cells[-1] - cells[0] == 1

    def _twice(self, own: Sequence[Typed], mine: Sequence[int], theirs: Sequence[int]) -> set[int]:
        """Return which of the ballots without a partner were typed twice here, and not left out there.

        By 票号: the number is there again. Otherwise neighbours hold the same, and the ballots collected are not
        just those that either entry has.
        """
        if self.numbered:
            times = Counter(ballot.key for ballot in own)
            return {at for at in mine if times[own[at].key] > 1}
        if (self.contest.collected or self.contest.issued) == sum(ballot.times for ballot in own) + len(theirs):
            return set()
        contents, twice = [row.content for row in own], set[int]()
        for _, stretch in groupby(enumerate(mine), key=lambda one: one[1] - one[0]):
            places = [at for _, at in stretch]
            start, size = places[0], len(places)
            copied = (contents[near : near + size] for near in (start - size, start - 1, start + 1) if near >= 0)
            twice.update(places if contents[start : start + size] in copied else ())
        return twice
