"""A tally sheet whose figures are ranked by votes beside names that are not (得票排了序，姓名没有).

Papers list people by votes, or by strokes and as on the ballot, and each order is natural alone. Both at once is what
comes of sorting, or pasting, one half of the table: every line still adds up, and every figure is somebody else's.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import compress
from math import factorial, prod

from tally.counting.canvass import ContestResult, Pile
from tally.counting.positions import sorted_by_a_program
from tally.domain.message import Message, say
from tally.names.order import sort_names
from tally.names.strokes import StrokeTable

_ONCE_IN = 100  # orders of the figures, and of the names, for the one that is found
_LEADERS = 3  # who may stand before those in the order of strokes


def ranked_figures(result: ContestResult, *, listed: bool) -> Iterator[Message]:
    """Yield a sentence for each such sheet. It is no warning: electors do strike out more towards a ballot's end.

    Where people have `listed` the candidates, that order is as good as the one of strokes; but those who are meant to
    lose may stand last in it, so the others must be ranked too.
    """
    people = result.contest.candidates
    sheets = [pile for pile in result.piles if not pile.seen and pile.columns]
    yield from [*_half_sorted(result, sheets, listed=listed)] or _half_sorted(result, _totals(sheets), listed=listed)
    yield from _one_team_sorted(result, [pile for pile in sheets if not is_ranked(_votes([pile], pile.lines))])
    for pile in () if listed else sheets:  # beside a list, T219 says so
        if sorted_by_a_program([people[who].name for who in pile.lines]):
            yield _by_a_program(pile)


def _by_a_program(pile: Pile) -> Message:
    return say(
        "对一下签了字的计票单：{pile} 的姓名像是表格软件排过序的。要是只排了姓名一列，票数就安错了人。", pile=pile.name
    )


def _half_sorted(result: ContestResult, sheets: Sequence[Pile], *, listed: bool) -> Iterator[Message]:
    """Ask about ranked figures that the other sheets do not bear out, beside names in an order of their own."""
    people = result.contest.candidates
    ranked = [is_ranked(_votes([pile], pile.lines)) or is_ranked(_against(pile)) for pile in sheets]
    others = [pile for pile, is_so in zip(sheets, ranked, strict=True) if not is_so]
    for pile in compress(sheets, ranked):
        names = [people[who].name for who in pile.lines]
        if others and _ahead([pile], result) == _ahead(others, result):
            continue
        if _by_strokes(names):
            yield say(
                "对一下签了字的计票单：{pile} 的票数正好按多少排，姓名（最前面的几名不算）却像是按姓氏笔画排的。"
                "要是只排了其中一半，票数就安错了人。",
                pile=pile.name,
            )
        elif listed and pile.lines == sorted(pile.lines) and _are_ranked_ahead(pile, result):
            yield say(
                "对一下签了字的计票单：{pile} 的票数正好按多少排，姓名却是选票上的次序。"
                "要是只排了票数，票数就安错了人。",
                pile=pile.name,
            )
        elif (
            listed
            and [people[who].listed for who in pile.lines] == sorted(pile.lines)
            and _are_ranked_ahead(pile, result)
        ):
            yield say(
                "对一下签了字的计票单：{pile} 的票数正好按多少排，姓名却是名单上的次序。"
                "要是只排了票数，票数就安错了人。",
                pile=pile.name,
            )
        elif listed and sorted_by_a_program(names):
            yield _by_a_program(pile)


def _totals(teams: Sequence[Pile]) -> list[Pile]:
    """Return each sheet with the teams that stand side by side in it added up: people sort by the total."""
    sheets: dict[tuple[str, tuple[int, ...]], list[Pile]] = {}
    for pile in teams:
        sheets.setdefault((pile.name.rpartition(" › ")[0], (*pile.lines,)), []).append(pile)
    return [
        replace(first, name=name, count=sum((pile.count for pile in rest), first.count)) if rest else first
        for (name, _), (first, *rest) in sheets.items()
    ]


def _against(pile: Pile) -> list[int]:
    return [pile.count.candidates[who].oppose for who in pile.lines]


def _one_team_sorted(result: ContestResult, unranked: Sequence[Pile]) -> Iterator[Message]:
    """Ask where the names of a sheet with several teams follow the votes of one: people sort by the total."""
    for other in [pile for pile in unranked if pile.lines != sorted(pile.lines)][:1]:
        sheet = other.name.rpartition(" › ")[0]
        teams = [pile for pile in result.piles if not pile.seen and pile.name.startswith(f"{sheet} › ")]
        ranked = [pile for pile in teams if is_ranked(_votes([pile], other.lines))]
        if ranked and not is_ranked(_votes(teams, other.lines)):
            yield say(
                "对一下签了字的计票单：姓名的先后正好是 {pile} 得票的多少。"
                "要是排过序而别的组没有跟着排，票数就安错了人。",
                pile=ranked[0].name,
            )


def _are_ranked_ahead(pile: Pile, result: ContestResult) -> bool:
    return len(pile.lines) > result.places and is_ranked(sorted(_votes([pile], pile.lines))[-result.places :])


def _votes(piles: Sequence[Pile], people: Iterable[int]) -> list[int]:
    return [sum(pile.count.candidates[who].approve for pile in piles) for who in people]


def _ahead(piles: Sequence[Pile], result: ContestResult) -> set[int]:
    votes = _votes(piles, everybody := range(len(result.contest.candidates)))
    return {*sorted(everybody, key=lambda who: -votes[who])[: result.places]}


def is_ranked(votes: Sequence[int]) -> bool:
    """Whether figures fall or rise throughout, as hardly one of a hundred orders of them does.

    >>> is_ranked((60, 58, 51, 40, 33, 9)), is_ranked((60, 60, 60, 60, 33, 9)), is_ranked((60, 51, 58, 40, 33, 9))
    (True, False, False)
    """
    orders = factorial(len(votes)) // prod(map(factorial, Counter(votes).values()))
    return sorted(votes) in ([*votes], [*votes][::-1]) and orders > 2 * _ONCE_IN


def _by_strokes(names: Sequence[str]) -> bool:
    """Whether names stand in that order behind a few leaders; a list by votes seldom does."""
    table = StrokeTable.load()
    rests = (names[first:] for first in range(_LEADERS + 1) if factorial(len(names[first:])) > _ONCE_IN)
    return any(not any(map(table.unknown, rest)) and sort_names(rest, table) == [*rest] for rest in rests)
