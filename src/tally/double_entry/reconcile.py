"""Two independent entries of one stack (双人录入核对): which ballots, and which cells, were typed differently.

Ballots are paired by 票号, and also by what they hold: when one ballot was left out or typed twice, everything behind
it has moved, and the pairing that leaves the fewest differences is the one that says what happened.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence

from tally.ballots.ballot_columns import NUMBER_HEADING, REMARK_HEADING, VOID_HEADING, meanings
from tally.domain.election import Contest
from tally.domain.frozen import frozen
from tally.double_entry.alignment import GAP, Apart, Content, Pair, differing
from tally.double_entry.difference import Difference, Found
from tally.double_entry.entry import Entry, Typed, compared_columns
from tally.double_entry.handling import other_orders
from tally.double_entry.pairing import by_content, by_number, by_position, by_stack

IN_ORDER = 10  # ballots that agree for each one that does not
FAR = 4  # rows; ballots that lie further apart do not change places in a hand


@frozen
class Matched:
    """One contest of two entries: its ballots in pairs, in the order of the first entry, the differences, and where the
    two have another 备注, which is none. `as_heaps` they were paired by what they hold alone."""

    contest: Contest
    pairs: tuple[tuple[Typed | None, Typed | None], ...]
    differences: tuple[Found, ...]
    remarks: tuple[Found, ...] = ()
    as_heaps: bool = False


def matched_ballots(contest: Contest, first: Entry, second: Entry) -> Matched:
    """Pair the ballots of one contest by 票号 and by content; the pairing that leaves fewer differences stands."""
    columns = compared_columns(contest, first, second)
    a, b = first.ballots(contest, columns), second.ballots(contest, columns)
    numbered = all(ballot.number for ballot in (*a, *b))
    pairs = by_number(a, b) if numbered else by_position(a, b)
    plans = [Plan(contest, columns, a, b, tuple(pairs), numbered)]
    apart = _apart(columns)
    price = sum(GAP if i is None or j is None else apart(a[i].content, b[j].content) for i, j in pairs)
    moved = by_content(a, b, price, apart) if price else None
    if moved is not None:
        plans.append(Plan(contest, columns, a, b, tuple(moved), numbered=False))
    tried = [(plan, plan.differences()) for plan in plans]
    if price and not any(_is_close(found, len(a)) for _, found in tried):
        handled = (Plan(contest, columns, a, b, one, numbered=False) for one in _handled(a, b, apart))
        tried += (one for plan in handled if _is_close((one := (plan, plan.differences()))[1], len(a)))
    stack = None
    if price and not numbered and not any(_keeps_the_order(found, len(a)) for _, found in tried):
        stack = Plan(contest, columns, a, b, tuple(by_stack(a, b)), numbered)
        tried.append((stack, stack.differences()))
    best, differences = min(tried, key=lambda found: len(found[1]))
    ballots = tuple((None if i is None else a[i], None if j is None else b[j]) for i, j in best.pairs)
    return Matched(contest, ballots, tuple(differences), tuple(_remarks(contest, ballots)), best is stack)


def _handled(a: Sequence[Typed], b: Sequence[Typed], apart: Apart) -> Iterator[tuple[Pair, ...]]:
    """Yield the pairs for each way in which the stack may have been turned or cut."""
    for order in other_orders(a, b):
        if pairs := by_content(a, [b[at] for at in order], GAP * len(a) // IN_ORDER, apart):
            yield tuple((i, None if j is None else order[j]) for i, j in pairs)


def _is_close(differences: Sequence[Found], ballots: int) -> bool:
    """Whether few ballots have a difference of any kind."""
    return IN_ORDER * len({id(one.first or one.second) for one in differences}) <= ballots


def _apart(columns: Sequence[str]) -> Apart:
    """Return how far apart two ballots are. Typing the marks of a void one or not is one choice, not a slip a cell."""
    at, valid = columns.index(VOID_HEADING), meanings()[VOID_HEADING]("")

    def apart(mine: Content, theirs: Content) -> int:
        cells = differing(mine, theirs)
        return cells if mine[at] == valid == theirs[at] else min(cells, GAP)

    return apart


def _keeps_the_order(differences: Sequence[Found], ballots: int) -> bool:
    """Whether so few ballots have other cells that both plainly typed the pile in one order. Taken as a heap, a slip of
    one typist would then cancel the same slip of the other on another ballot."""
    return 0 < IN_ORDER * len({id(one.first) for one in differences if one.kind is Difference.CELL}) <= ballots


def _may_be_slips(mine: Content, theirs: Content, apart: int, people: int) -> bool:
    """Whether two ballots that seem to have changed places, so many rows `apart`, may as well hold a slip each: one
    cell typed otherwise, or a sign in the box beside its own, which between two `people` is any difference."""
    cells = [at for at, (one, other) in enumerate(zip(mine, theirs, strict=True)) if one != other]
    return apart > 1 if len(cells) == 1 or people == 2 else apart > FAR and cells[-1] - cells[0] == 1


def _remarks(contest: Contest, pairs: Iterable[tuple[Typed | None, Typed | None]]) -> Iterator[Found]:
    for ballot, other in pairs:
        if ballot is not None and other is not None and ballot.text(REMARK_HEADING) != other.text(REMARK_HEADING):
            yield Found(Difference.CELL, contest, REMARK_HEADING, ballot, other)


@frozen
class Plan:
    """One way of pairing the ballots. In a `numbered` one pairs have the same 票号 unless it was mistyped."""

    contest: Contest
    columns: tuple[str, ...]
    a: Sequence[Typed]
    b: Sequence[Typed]
    pairs: tuple[Pair, ...]
    numbered: bool

    def differences(self) -> list[Found]:
        """Return the differences that this pairing leaves, in the order of the first entry."""
        moved = self._moved()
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
        return found or self._numbers(self.pairs)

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
            if i is not None and j is not None and self.a[i].key != self.b[j].key
        ]

    def _moved(self) -> dict[int, int | None]:
        """Return the ballots of the first entry that stand elsewhere in the second, and where; of two that changed
        places with each other the second one stands nowhere else (None)."""
        people = len(self.contest.candidates)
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
            partner = next((other for other in others if not _may_be_slips(mine, theirs, at - other, people)), None)
            if partner is None:
                waiting.setdefault((mine, theirs), []).append(at)
            else:
                others.remove(partner)
                moved |= {self.pairs[partner][0] or 0: j, i: None}
        for i, j in self.pairs:
            if i is not None and j is None and alone.get(self.a[i].content):
                moved[i] = alone[self.a[i].content].pop(0)
        return moved

    def _twice(self, own: Sequence[Typed], mine: Sequence[int], theirs: Sequence[int]) -> set[int]:
        """Return which of the ballots without a partner were typed twice here, and not left out there.

        By 票号: the number is there again. Otherwise a neighbour holds the same; where one entry alone has too many,
        the number of ballots collected tells which of the two is wrong.
        """
        if self.numbered:
            times = Counter(ballot.key for ballot in own)
            return {at for at in mine if times[own[at].key] > 1}
        if mine and not theirs and self.contest.collected == sum(ballot.times for ballot in own):
            return set()
        return {
            at
            for at in mine
            if any(0 <= near < len(own) and own[near].content == own[at].content for near in (at - 1, at + 1))
        }
