"""Two independent entries of one stack (双人录入核对): which ballots, and which cells, were typed differently.

Ballots are paired by 票号, and also by what they hold: when one ballot was left out or typed twice, everything behind
it has moved. But among ballots that look alike, a few slips can be told as such a story too, and are then never looked
up: so ballots are taken to have moved only where that explains many more of them.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import chain, count

from tally.ballots.ballot_columns import REMARK_HEADING
from tally.domain.election import Contest
from tally.domain.frozen import frozen
from tally.domain.regex import regex
from tally.double_entry.alignment import GAP, Pair
from tally.double_entry.difference import Difference, Found
from tally.double_entry.entry import Entry, Typed, compared_columns
from tally.double_entry.handling import other_orders
from tally.double_entry.heaps import Rows, by_heaps, marked, pile_by_pile, singly
from tally.double_entry.pairing import Pairing, apart, by_content, by_number, by_page, by_position
from tally.double_entry.plan import IN_ORDER, Plan

_A_PAGE = regex(r"[^；]+\.[A-Za-z]{3,4} 第\d+页")


@frozen
class Matched:
    """One contest of two entries: its ballots in pairs, in the order of the first entry, the differences, and where the
    two have another 备注, which is none."""

    contest: Contest
    pairs: tuple[tuple[Typed | None, Typed | None], ...]
    differences: tuple[Found, ...]
    remarks: tuple[Found, ...]
    by: Pairing

    @property
    def typed(self) -> Iterator[Typed]:
        """The rows of both entries."""
        return (row for pair in self.pairs for row in pair if row)


def matched_ballots(contest: Contest, first: Entry, second: Entry) -> Matched:
    """Pair the ballots of one contest by 票号 and by content; the pairing that supposes the least stands."""
    columns = compared_columns(contest, first, second)
    a, b = first.ballots(contest, columns), second.ballots(contest, columns)
    if all(ballot.number for ballot in (*a, *b)):
        plain = Plan(contest, columns, a, b, by_number(a, b), Pairing.NUMBER)
    else:
        plain = Plan(contest, columns, a, b, by_position(a, b), Pairing.ORDER)
    plans = [plain]
    if price := sum(GAP if i is None or j is None else apart(a[i].content, b[j].content) for i, j in plain.pairs):
        if abs(len(a) - len(b)) > 1:
            plans.append(replace(plain, pairs=by_page(a, b), by=Pairing.ORDER))
        if moved := by_content(a, b, price):
            plans.append(replace(plain, pairs=moved, by=Pairing.ORDER))
        if not any(one.is_close for one in plans):
            handled = (replace(plain, pairs=pairs, by=Pairing.HANDLED) for pairs in _handled(a, b))
            plans += (one for one in (*handled, *_sorted_back(plain, price)) if one.is_close)
        plans += _unfolded(plain)
        if not any(one.keeps_the_order for one in plans):
            plans += _as_heaps(plain)
        plans += _partly_as_heaps(plain)
    best = min(plans, key=lambda one: one.supposed)
    return Matched(contest, best.rows, tuple(best.differences), tuple(_remarks(contest, best.rows)), best.by)


def _sorted_back(plain: Plan, most: int) -> Iterator[Plan]:
    """Yield the pairing in the order of the 票号, where a sheet was sorted otherwise after its numbers had run on."""
    a, b = (sorted(side, key=lambda row: (row.pile, len(row.number), row.number)) for side in (plain.a, plain.b))
    if plain.numbered and (a, b) != ([*plain.a], [*plain.b]) and (pairs := by_content(a, b, most)):
        yield replace(plain, a=a, b=b, pairs=pairs, by=Pairing.ORDER)


def _as_heaps(plain: Plan) -> Iterator[Plan]:
    """Yield the pairing that knows no order: for ballots without 票号, and for those that were sorted out (张数), where
    each typist takes the heaps as they come and numbers the rows."""
    if _is_sorted_out(plain) if _is_heaped(plain) else not plain.numbered:
        yield _of_heaps(plain, by_heaps(plain.a, plain.b))


def _partly_as_heaps(plain: Plan) -> Iterator[Plan]:
    """Yield the pairing for entries in which only some teams' piles were sorted out; the others keep their order."""
    pair = by_number if plain.numbered else by_position
    both = pile_by_pile(plain.a, plain.b) if _is_heaped(plain) else ()
    piles = [replace(plain, a=a, b=b, pairs=pair(a, b)) for a, b in both]
    sorted_out = [_is_heaped(pile) and _is_sorted_out(pile) for pile in piles]
    if any(sorted_out) and not all(sorted_out):
        rows = (by_heaps(one.a, one.b) if heaps else one.rows for one, heaps in zip(piles, sorted_out, strict=True))
        yield replace(_of_heaps(plain, [*chain(*rows)]), by=Pairing.SOME_HEAPS)


def _unfolded(plain: Plan) -> Iterator[Plan]:
    """Yield the pairing ballot after ballot, where just one typist wrote 张数 for equal ballots that lay together."""
    if sum(any(row.times > 1 for row in side) for side in (plain.a, plain.b)) == 1:
        a, b = ([one for row in side for one in singly(row, row.times)] for side in (plain.a, plain.b))
        if len(a) == len(b) and (plan := _of_heaps(plain, [*zip(a, b, strict=True)])).is_close:
            yield replace(plan, by=Pairing.UNFOLDED)


def _is_heaped(plan: Plan) -> bool:
    return any(row.times > 1 for row in (*plan.a, *plan.b))


def _is_sorted_out(plan: Plan) -> bool:
    return 4 * sum(not (one and other) or marked(one) != marked(other) for one, other in plan.rows) > len(plan.a)


def _of_heaps(plain: Plan, rows: Sequence[Rows]) -> Plan:
    i, j = count(), count()
    a, b = ([row for pair in rows if (row := pair[side])] for side in (0, 1))
    pairs = [(next(i) if one else None, next(j) if other else None) for one, other in rows]
    return replace(plain, a=a, b=b, pairs=pairs, by=Pairing.HEAPS)


def _handled(a: Sequence[Typed], b: Sequence[Typed]) -> Iterator[tuple[Pair, ...]]:
    """Yield the pairs for each way in which the stack may have been turned or cut."""
    for order in other_orders(a, b):
        if pairs := by_content(a, [b[at] for at in order], GAP * len(a) // IN_ORDER):
            yield tuple((i, None if j is None else order[j]) for i, j in pairs)


def _remarks(contest: Contest, pairs: Iterable[tuple[Typed | None, Typed | None]]) -> Iterator[Found]:
    for ballot, other in pairs:
        if ballot is not None and other is not None and _remark(ballot) != _remark(other):
            yield Found(Difference.CELL, contest, REMARK_HEADING, ballot, other)


def _remark(ballot: Typed) -> str:
    """Return a ballot's 备注, but for the page that a scan names there."""
    return "" if _A_PAGE.fullmatch(text := ballot.text(REMARK_HEADING)) else text
