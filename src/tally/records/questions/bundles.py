"""Questions whether the piles are the box, cut once (各摞是不是不重不漏), by their names, numbers and sizes."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import chain, combinations, islice, pairwise, permutations

from tally.ballots.other_team import teams_named
from tally.counting.canvass import Canvass, Pile
from tally.counting.gaps import gaps
from tally.counting.twice.even_deal import TEAMS
from tally.counting.twice.piles_twice import is_distinct
from tally.counting.twice.same_approvals import Approvals, same_approvals
from tally.domain.message import say
from tally.domain.problem import Problem, place, warning
from tally.domain.regex import regex
from tally.domain.remedies import LOOK_FOR_THE_MISSING
from tally.records.questions.at_stake import is_told

_RANGE = regex(r"(?<![\d-])(\d{1,4})号?\s*[-—–~～至到_]+\s*(\d{1,4})(?![\d-])")
_A_PILE = 10  # ballots
_TELLING = 3  # different figures, which two honest teams may share
_SET_ASIDE = 3  # ballots that a pile may lack of the range in its name


def bundles(canvass: Canvass, said: Sequence[Problem], *, trial: bool) -> Iterator[Problem]:
    """Ask once where piles overlap (T322) or leave a gap (T872). In a `trial` no number collected says so."""
    asks = (_overlapping, _in_a_summary, _subtotal, *((_with_a_gap, _heap_missing, _running_totals) if trial else ()))
    contests = (result.piles for result in canvass.results if len(result.piles) <= TEAMS)
    untold = (piles for piles in contests if not any(is_told(pile, canvass, said) for pile in piles))
    return islice(chain(*(ask(piles) for piles in untold for ask in asks), _counted_twice(canvass, said)), 1)


def _counted_twice(canvass: Canvass, said: Sequence[Problem]) -> Iterator[Problem]:
    """Ask about a pile, or a team that a column names, whose approvals are those of other ballots."""
    for result in () if any(one.code == "T322" for one in (*said, *canvass.remarks)) else canvass.results:
        piles = [pile for pile in result.teams if not is_distinct(canvass.election, pile.name)]
        figures = [
            Approvals(pile.count.ballots, pile.count.valid, tuple(who.approve for who in pile.count.candidates), (at,))
            for at, pile in enumerate(piles)
        ]
        marks = [None if pile.marks is None else pile.marks[: len(result.contest.candidates)] for pile in piles]
        for at, other in same_approvals(figures, marks, result.contest.seats):
            names = tuple(piles[one].name for one in other.piles)
            there = names if other.first is None else say("{pile}（第{first}张起）", pile=names, first=other.first + 1)
            found = say(
                "各人的赞成票数与 {other} 那些票的至多差一张，张数也相同，很少这样巧；两份都已计入", other=there
            )
            yield warning("T322", piles[at].name, found, say("核对是不是同一摞票录了两遍；是两摞的，不用改"))


def _ranges(piles: Sequence[Pile]) -> list[tuple[int, int, Pile]]:
    """Return the piles that are called after their first and last 票号, in that order; none if each begins anew."""
    found = [
        (int(first), int(last), pile)
        for pile in piles
        for first, last in _RANGE.findall(pile.name)[-1:]
        if pile.count.ballots >= _A_PILE and 0 <= int(last) - int(first) + 1 - pile.count.ballots <= _SET_ASIDE
    ]
    return sorted(found, key=lambda one: one[:2]) if any(first > 1 for first, _, _ in found) else []


def _overlapping(piles: Sequence[Pile]) -> Iterator[Problem]:
    for (_, end, one), (first, last, other) in pairwise(_ranges(piles)):
        if first < end:
            found = say("按名称，票号{numbers}在 {first} 里也有", numbers=f"{first}—{min(end, last)}", first=one.name)
            yield warning("T322", other.name, found, say("核对是不是同一摞票录了两遍；是两摞的，不用改"))


def _in_a_summary(piles: Sequence[Pile]) -> Iterator[Problem]:
    """Ask about a pile that another one has among its teams: by the name, or by a column with its approvals."""
    for summary, pile in permutations(piles, 2):
        votes, called = tuple(who.approve for who in pile.count.candidates), teams_named(_own_name(pile, piles))
        inside = teams_named(" ".join((*summary.summed, summary.name.rpartition("/")[2])))
        named = len(called) == 1 and called < inside and not summary.seen and summary.count.ballots > pile.count.ballots
        columns = {"": votes} | {team: own for team, own in pile.summed.items() if len({*own}) > _TELLING}
        for team in (team for team, own in columns.items() if any(own) and (named or own in summary.summed.values())):
            found = say("按名称或票数，这一摞可能在 {first} 里已经算过；两份都已计入", first=summary.name)
            yield warning("T322", place(pile.name, team), found, say("核对是不是同一摞票录了两遍；是两摞的，不用改"))


def _own_name(pile: Pile, piles: Sequence[Pile]) -> str:
    """Return what a pile is called, unless its file has several of them and not all: each place has a 一组."""
    file = pile.name.partition(" › ")[0]
    return file if 1 < sum(one.name.partition(" › ")[0] == file for one in piles) < len(piles) else pile.name


def _with_a_gap(piles: Sequence[Pile]) -> Iterator[Problem]:
    ranges = _ranges(piles)
    if len(ranges) == len(piles) and not any(pile.numbers.size for pile in piles):  # which speak for themselves
        for end, (first, _, pile) in zip((0, *(last for _, last, _ in ranges)), ranges, strict=False):
            if first > end + 1 and first % 100 != 1:
                found = say("按名称，没有票号{numbers}：选票可能不全", numbers=f"{end + 1}—{first - 1}")
                yield warning("T872", pile.name, found, LOOK_FOR_THE_MISSING, "I1")


def _heap_missing(piles: Sequence[Pile]) -> Iterator[Problem]:
    """Ask about a number or two that lack among rows with 张数: each may have stood for a third of the hall."""
    for pile in piles if len(piles) == 1 else ():
        rows = pile.numbers.size
        if 0 < 2 * rows < pile.count.ballots and 0 < len(lacking := gaps([pile.numbers], 1)) <= min(rows // 3, 2):
            found = say("各行的编号里没有{numbers}，一行是一摞票：选票可能不全", numbers=tuple(lacking))
            yield warning("T872", pile.name, found, LOOK_FOR_THE_MISSING, "I1")


def _running_totals(piles: Sequence[Pile]) -> Iterator[Problem]:
    """Ask about tally sheets of which each holds the one before, and about as many ballots more as the first has."""
    sheets = sorted((pile for pile in piles if not pile.seen), key=lambda pile: pile.count.ballots)
    if len(sheets) > 2 and (step := sheets[0].count.ballots) >= _A_PILE:
        even = all(step <= 2 * (more.count.ballots - less.count.ballots) for less, more in pairwise(sheets))
        if even and all(_holds(more, less) for less, more in pairwise(sheets)):
            sizes = tuple(str(pile.count.ballots) for pile in sheets)
            found = say("各张计票单有{sizes}张票，每个数都不比前一张少，像是累计数；都已相加", sizes=sizes)
            yield warning("T322", sheets[-1].name, found, say("是累计数的，只计最后一张；不是的，不用改"))


def _holds(more: Pile, less: Pile) -> bool:
    lines = zip(more.count.candidates, less.count.candidates, strict=True)
    return all(one.approve >= other.approve and one.oppose >= other.oppose for one, other in lines)


def _subtotal(piles: Sequence[Pile]) -> Iterator[Problem]:
    """Ask about a tally sheet with the figures of two or three typed piles together."""
    sheets = {pile.count.candidates: pile for pile in piles if not pile.seen}
    typed = [pile for pile in piles if pile.seen and pile.count.valid] if sheets else []
    for first, *others in chain(combinations(typed, 2), combinations(typed, 3)):
        if sheet := sheets.get(sum((pile.count for pile in others), first.count).candidates):
            found = say(
                "每个数都等于{parts}各组之和，像是它们的合计", parts=tuple(one.name for one in (first, *others))
            )
            yield warning("T322", sheet.name, found, say("同一些选票只给出一种：逐票录入的，或计票单"))
