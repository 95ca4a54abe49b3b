"""Questions about two piles that are alike (相像的两摞), and too plain for the count to call one a copy."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import accumulate, chain, combinations, groupby, islice, permutations
from math import comb

from tally.ballots.layouts.tallies.team_names import is_sum
from tally.ballots.other_team import are_other_teams, teams_named
from tally.counting.canvass import Canvass, ContestResult, Pile
from tally.counting.patterns import order_of
from tally.counting.slips.twin_columns import columns_again
from tally.counting.twice.counted_again import counted_again
from tally.counting.twice.edited_copy import edited_copies, same_heaps, shared_heaps
from tally.counting.twice.equal_figures import equal_at_an_end, is_odd, nearly_equal
from tally.counting.twice.even_deal import TEAMS
from tally.counting.twice.heaps_again import heaps_again, lie_in_heaps
from tally.counting.twice.piles_twice import is_distinct
from tally.counting.twice.row_for_row import row_for_row
from tally.counting.twice.rows_twice import COPY
from tally.counting.twice.seldom_rows import is_seldom
from tally.domain.ballot import Marks
from tally.domain.message import Message, say
from tally.domain.problem import Problem, warning
from tally.domain.remedies import CHECK_THESE_BALLOTS
from tally.records.questions.at_stake import A_MINORITY, is_told, typed_singly, votes_of, within_reach
from tally.records.questions.team_twice import team_twice

_WORTH_A_LOOK = 50  # once in so many honest counts
_BEGUN = 3  # ballots of a pile for each one of a false start
_SIZES = 4  # that differ among a pile's heaps
_USUAL, _BEYOND = 2, 6  # heaps that any two teams share in a contest; none of 10,000 honest halls had six more
_BOTH_SHEETS = say("对照两个组的纸质计票单；没有错的不用改")


def like_piles(canvass: Canvass) -> Iterator[Problem]:
    """Ask about tally sheets with the same figures or nearly, and files with the same columns (T322)."""
    if any(problem.code == COPY for problem in canvass.remarks):
        return
    results = [
        replace(result, piles=tuple(one for one in result.piles if not is_distinct(canvass.election, one.name)))
        for result in canvass.results
    ]
    yield from (said := [*_in_each_contest(canvass, results)])
    yield from islice(_same_in_all(results, {one.place for one in said}), 1)


def _in_each_contest(canvass: Canvass, results: Sequence[ContestResult]) -> Iterator[Problem]:
    heaps: dict[tuple[int, ...], str] = {}
    for result in results:
        yield from _equal_figures(result.piles, _BOTH_SHEETS)
        sheets = [pile for pile in result.piles if not pile.seen]
        unlike = len({pile.count.candidates for pile in result.piles}) == len(result.piles)
        once_more = chain(_called_a_sum(result), _counted_again(result), team_twice(result) if unlike else ())
        yield from [*_nearly_equal(result.piles)] or [*_not_typed_over(sheets)] or islice(once_more, 1)
        yield from _without_its_crosses(result.piles)
        singly = typed_singly(canvass, result)
        in_heaps = chain(_same_heaps(canvass, result, heaps), _same_rows(result, singly), _pasted(canvass, result))
        yield from islice(chain(_edited(result), in_heaps), 1)
    if not any(one.code == "T883" for one in canvass.remarks):
        yield from islice(_column_again(results), 1)


def equal_stretches(canvass: Canvass) -> Iterator[Problem]:
    """Ask about a team between borders of a sheet whose figures are all another's (T322), where a team can turn a
    seat: one heap of papers was typed twice, in whatever order."""
    for result in () if any(one.code == COPY for one in canvass.remarks) else canvass.results:
        piles = [one for one in result.piles if not is_distinct(canvass.election, one.name)]
        most = max((one.count.valid for one in piles), default=0)
        if result.count is not None and within_reach(result, votes_of(result.count), most):
            yield from _equal_figures(piles, say("核对是不是同一摞票录了两遍；是两摞的，不用改"))


def _equal_figures(piles: Sequence[Pile], remedy: Message) -> Iterator[Problem]:
    known: dict[object, Pile] = {}
    for pile in piles:
        first = known.setdefault(pile.count.candidates, pile)
        if first is not pile and is_odd(pile.count, len(piles)):
            yield warning(
                COPY, pile.name, say("每个数都与 {first} 的相同；票少，也可能是巧合", first=first.name), remedy
            )


def equal_piles(canvass: Canvass, result: ContestResult, said: Sequence[Problem]) -> Iterator[Message]:
    """Yield piles that are wholly another one, where a pile can turn a seat. With few ballots, or one contested seat,
    that happens by chance too often for a warning; but nothing is looked up faster."""
    if canvass.election.distinct or result.count is None or any(is_told(one, canvass, said) for one in result.piles):
        return
    singly, known = {one.name for one in typed_singly(canvass, result)}, dict[object, dict[bytes | None, str]]()
    for pile in result.piles:
        rows = pile.marks.tobytes() if pile.marks is not None and pile.name in singly else None
        alike = known.setdefault(pile.count.candidates, {})  # figures alone tell where one of two has no order of rows
        own = alike.setdefault(rows, pile.name)
        first = next(iter(alike.values())) if rows is None else alike.get(None, own)
        divided = any(min(who.approve, pile.count.valid - who.approve) >= A_MINORITY for who in pile.count.candidates)
        if (
            first != pile.name
            and (divided or _is_seldom(pile, result))
            and (names := within_reach(result, votes_of(result.count), pile.count.valid))
        ):
            yield say(
                "先核对 {pile}：与 {first} 完全相同。可能是巧合；要是另存以后没有改，关系到{names}的结果。",
                pile=pile.name,
                first=first,
                names=names,
            )


def nearly_equal_piles(canvass: Canvass, result: ContestResult, said: Sequence[Problem]) -> Iterator[Message]:
    """Yield piles that follow another one row for row, from either end and but for a slip, less surely than a warning
    needs."""
    typed = typed_singly(canvass, result) if len(result.piles) <= TEAMS and not canvass.election.distinct else []
    piles = {one.name: order_of(one.marks) for one in typed if one.marks is not None}
    if result.count is None or any(is_told(one, canvass, said) for one in result.piles):
        return
    for (first, one), (second, other) in combinations(piles.items(), 2):
        same = row_for_row(one, other)
        if same.once_in >= _WORTH_A_LOOK * comb(len(piles), 2) and (
            names := within_reach(result, votes_of(result.count), same.agree)
        ):
            yield say(
                "先核对 {pile}：有{count}张与 {first} 的依次（或倒过来）相同。"
                "可能是巧合；要是同一摞录了两遍，关系到{names}的结果。",
                pile=second,
                count=same.agree,
                first=first,
                names=names,
            )


def false_starts(canvass: Canvass, result: ContestResult, said: Sequence[Problem]) -> Iterator[Message]:
    """Yield a trial's piles that are just the first or last ballots of a far longer one, where they can turn a seat:
    somebody began anew in another file, or added a small box there. So few agree by chance too, but in a trial no
    number from the box tells."""
    singly = typed_singly(canvass, result) if len(result.piles) <= TEAMS and not canvass.election.title else []
    piles = [(one.name, one.marks) for one in singly if one.marks is not None]
    if result.count is None or any(is_told(one, canvass, said) for one in result.piles):
        return
    for (name, few), (longer, many) in permutations(piles, 2):
        size = few.shape[1]
        if not 0 < _BEGUN * size <= many.shape[1] or not (names := within_reach(result, votes_of(result.count), size)):
            continue
        if (few == many[:, :size]).all():
            yield say(
                "先核对 {pile}：{count}张票与 {first} 开头的依次相同。"
                "可能是巧合；要是录了个开头又从头录的，不要计它，关系到{names}的结果。",
                pile=name,
                count=size,
                first=longer,
                names=names,
            )
        elif _are_the_same_in_any_order(few, many[:, -size:]):
            yield say(
                "先核对 {pile}：{count}张票与 {first} 末尾的那几张相同。"
                "可能是巧合；要是已经补录在那里了，不要计它，关系到{names}的结果。",
                pile=name,
                count=size,
                first=longer,
                names=names,
            )


def _are_the_same_in_any_order(one: Marks, other: Marks) -> bool:
    """Whether a few ballots are row for row some others, or in another order if they are of several kinds."""
    ours, theirs = (order_of(marks).tolist() for marks in (one, other))
    return len(ours) > 1 and (ours == theirs or (sorted(ours) == sorted(theirs) and len({*ours}) >= _SIZES))


def _is_seldom(pile: Pile, result: ContestResult) -> bool:
    """Whether some two piles would seldom both have just these ballots, in their order."""
    orders = [order_of(one.marks).tolist() for one in result.piles if one.marks is not None]
    own = order_of(pile.marks).tolist() if pile.marks is not None else []
    return is_seldom(own, Counter(chain(*orders)), comb(len(orders), 2))


def _nearly_equal(piles: Sequence[Pile]) -> Iterator[Problem]:
    for one, other, lines in nearly_equal([pile.count for pile in piles]):
        if not (piles[one].seen and piles[other].seen):
            found = say("除了{count}名候选人，每个数都与 {first} 的相同", count=lines, first=piles[one].name)
            yield warning(COPY, piles[other].name, found, _BOTH_SHEETS)


def _called_a_sum(result: ContestResult) -> Iterator[Problem]:
    """Ask about the one tally sheet that is called a sum, and has as many ballots as several in other files."""
    called = [pile for pile in result.piles if not pile.seen and any(map(is_sum, pile.name.split(" › ")[1:]))]
    for pile in called if len(called) == 1 and not teams_named(called[0].name) else ():
        sizes = [other.count.ballots for other in result.piles if other is not pile and other.count.ballots]
        if pile.count.ballots in (*map(sum, combinations(sizes[:TEAMS], 2)), *islice(accumulate(sizes), 1, None)):
            found = say("叫“{name}”，张数又正好是别的几摞之和，却与它们加在了一起", name=pile.name.rpartition(" › ")[2])
            yield warning(COPY, pile.name, found, say("核对是不是同一摞票录了两遍；是两摞的，不用改"))


def _counted_again(result: ContestResult) -> Iterator[Problem]:
    """Ask about a tally sheet that is a little off another pile for many people, where a pile can turn a seat."""
    if result.count is None:
        return
    for first, second in counted_again([pile.count for pile in result.piles]):
        one, other = result.piles[first], result.piles[second]
        if one.count.candidates == other.count.candidates or (one.seen and other.seen):
            continue  # there is better evidence on these
        if not are_other_teams(one.name, other.name) and within_reach(
            result, votes_of(result.count), other.count.valid
        ):
            found = say("各人的票数都与 {first} 的只差一点，张数也相当：可能是同一摞票又数了一遍", first=one.name)
            yield warning(COPY, other.name, found, say("核对是不是同一摞票录了两遍；是两摞的，不用改"))


def _not_typed_over(sheets: Sequence[Pile]) -> Iterator[Problem]:
    """Ask about a tally sheet that begins or ends as another does, by the order of the first one's lines."""
    lines = [[one.count.candidates[who] for who in sheets[0].lines] for one in sheets]
    for one, other, same in equal_at_an_end(lines, [sheet.count.valid for sheet in sheets]):
        found = say(
            "开头或末尾一连{count}名候选人的数都与 {first} 的相同：可能是另存以后没有改完",
            count=same,
            first=sheets[one].name,
        )
        yield warning(COPY, sheets[other].name, found, _BOTH_SHEETS)


def _edited(result: ContestResult) -> Iterator[Problem]:
    """Ask about a small pile that follows another one but for some rows."""
    piles = {one.name: order_of(one.marks) for one in result.piles if one.marks is not None}
    for first, second in edited_copies([*piles.values()]):
        found = say(
            "有一段票与 {first} 的依次相同（至多个别几张不同），很少这样巧：可能是另存以后没有改完",
            first=[*piles][first],
        )
        yield warning(COPY, [*piles][second], found, CHECK_THESE_BALLOTS)


def _same_heaps(canvass: Canvass, result: ContestResult, of_sheets: dict[tuple[int, ...], str]) -> Iterator[Problem]:
    """Ask about a pile whose 张数 are row for row another's. Those that only fall may well be, in teams of one size.

    `of_sheets` gathers those of every contest that has a sheet to itself: two in one row share their 张数.
    """
    singly, known = typed_singly(canvass, result), dict(of_sheets)
    sheets = {one.place.rpartition(" › ")[0] for one in canvass.remarks if one.code == "T325"}
    for name, marks in ((one.name, one.marks) for one in result.piles if one.marks is not None and one not in singly):
        sizes = [len([*heap]) for _, heap in groupby(order_of(marks).tolist())]
        told = len({*sizes}) >= _SIZES + (sizes == sorted(sizes, reverse=True)) * 2
        if name in sheets:
            of_sheets.setdefault(tuple(sizes), name)
        if told and (first := known.setdefault(tuple(sizes), name)) != name:
            found = say("各行的张数与 {first} 的一行行相同：可能是另存以后没有改张数", first=first)
            yield warning(COPY, name, found, CHECK_THESE_BALLOTS)


def _same_rows(result: ContestResult, singly: Sequence[Pile]) -> Iterator[Problem]:
    """Ask about a pile with 张数 whose rows are another's, but for one or two of these figures."""
    piles = {one.name: order_of(one.marks) for one in result.piles if one.marks is not None and one not in singly}
    for first, second in same_heaps([*piles.values()]):
        found = say("各行的符号与 {first} 的相同，张数至多两行不同：可能是另存以后只改了几格", first=[*piles][first])
        yield warning(COPY, [*piles][second], found, CHECK_THESE_BALLOTS)


def _pasted(canvass: Canvass, result: ContestResult) -> Iterator[Problem]:
    """Ask about some heaps that stand once more, in their sheet or another: rows with 张数, or ballots that were sorted
    and then typed one by one."""
    singly = {one.name for one in typed_singly(canvass, result)}
    untold = (one for one in result.piles if not is_told(one, canvass, ()))
    orders = ((one.name, order_of(one.marks).tolist()) for one in untold if one.marks is not None)
    piles = {name: order for name, order in orders if name not in singly or lie_in_heaps(order)}
    for twice in heaps_again([*piles.values()]):
        name, other = ([*piles][at] for at, _ in (twice.second, twice.first))
        where = {"second": twice.second[1] + 1, "count": twice.length, "other": other, "first": twice.first[1] + 1}
        found = say(
            "第{second}张起的{count}张，各行的符号和张数都与 {other} 第{first}张起的相同，很少这样巧：可能是粘贴的",
            **where,
        )
        if name in singly:
            found = say(
                "第{second}张起的{count}张，与 {other} 第{first}张起的逐张相同，分过摞的票也很少这样巧：可能是粘贴的",
                **where,
            )
        yield warning(COPY, name, found, CHECK_THESE_BALLOTS)


def _same_in_all(results: Sequence[ContestResult], named: set[str]) -> Iterator[Problem]:
    """Ask about a team whose heaps are another's in every contest, where those of one are too few to tell. The same
    people written in, and the same void ballots, count as a heap more each."""
    teams = [*zip(*(result.piles for result in results), strict=False)]
    whole = all(len(result.piles) == len(teams) <= TEAMS for result in results)
    unnamed = (team for team in teams if named.isdisjoint(pile.name for pile in team))
    for first, second in combinations(unnamed, 2) if whole else ():
        shared = [*map(_shared, first, second)]
        if all(shared) and sum(heaps - _USUAL for heaps in shared) >= _BEYOND:
            found = say(
                "各种画法都与 {first} 的依次相同，每种选票至多两处张数不同：可能是另存以后只改了几格",
                first=first[0].name,
            )
            yield warning(COPY, second[0].name, found, CHECK_THESE_BALLOTS)


def _shared(one: Pile, other: Pile) -> int:
    ours, theirs = ((pile.count.ballots, pile.count.write_ins, pile.count.invalid) for pile in (one, other))
    if one.marks is None or other.marks is None or ours != theirs:
        return 0
    heaps = shared_heaps(order_of(one.marks), order_of(other.marks))
    return heaps + len(one.count.write_ins) + len(one.count.invalid) if heaps else 0


def _column_again(results: Sequence[ContestResult]) -> Iterator[Problem]:
    """Ask about a column that a team's file has of another's."""
    for result in results:
        piles = {one.name: one.marks[: len(result.contest.candidates)] for one in result.piles if one.marks is not None}
        for first, second, who in columns_again([*piles.values()]):
            name = result.contest.candidates[who].name
            found = say("{name}的一列，与 {first} 的一列逐张相同，不像巧合", name=name, first=[*piles][first])
            yield warning(COPY, [*piles][second], found, CHECK_THESE_BALLOTS)


def _without_its_crosses(piles: Sequence[Pile]) -> Iterator[Problem]:
    """Ask about a pile of approvals alone that has those of a pile with ×: ballot by ballot they are not alike."""
    crossed = [pile for pile in piles if any(who.oppose for who in pile.count.candidates)]
    known = {(pile.count.valid, *(who.approve for who in pile.count.candidates)): pile for pile in crossed}
    for pile in (pile for pile in piles if not any(who.oppose for who in pile.count.candidates)):
        first = known.get((pile.count.valid, *(who.approve for who in pile.count.candidates)))
        if first and is_odd(pile.count, len(piles)):
            found = say("只录了赞成，各人的票数都与 {first} 的相同；票少，也可能是巧合", first=first.name)
            yield warning(COPY, pile.name, found, say("核对是不是同一摞票录了两遍；是两摞的，不用改"))
