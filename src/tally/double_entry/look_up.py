"""What to compare with the papers (对照原票) where a difference is not one cell.

"Left out", "typed twice" and "changed places" are the likeliest stories, no more: a slip among ballots that look alike
tells the same. So people are not asked whether the story is true, but what each of these papers shows.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from itertools import groupby, starmap

from tally.ballots.ballot_numbers import in_short, number_key
from tally.ballots.other_team import are_other_teams
from tally.domain.election import Contest
from tally.domain.legend import Mark
from tally.domain.message import Message, say
from tally.domain.problem import Problem, warning
from tally.domain.ruling import Ruling, names_pile
from tally.double_entry.difference import Difference, Found
from tally.double_entry.entry import Typed, heading
from tally.double_entry.pairing import Pairing
from tally.double_entry.reconcile import Matched

SHIFTED = say("票号有两个的：一份录入漏了或重了票，此后的票号错了位。纸上的票号，照没有漏、没有重的那一份找。")
HANDLED = say("两份录入的先后不同：这摞票翻过或切过。先弄清哪一份的票号与票堆相符。")
HEAPED = say("两份的次序对不上，列出的位置只是这样画的票里的一张；同样画法的每一张都要对照原票。")
_EQUAL_HEAPS = say("两份的次序不同，比的只是每种画法各有几张。")
_SOME_HEAPS = say("写了张数的那一摞，比的只是每种画法各有几张；那一摞有差异的，同样画法的每一张都要对照原票。")
NEITHER = say("整张票的差异，照写明的逐张对照；两份都与选票不符的，先改正录入，再重新核对。")
_TWICE_SHIFTED = say("漏了、重了的不止一处，两份的票号可能都错了位：先改正这几处，重新核对，再看内容不同的。")
_OTHER_TEAMS = say("同一摞票，两份录入写的不是同一个组：先弄清是哪个组的，改正文件或工作表的名称。")
HINTS = (_OTHER_TEAMS, _TWICE_SHIFTED, SHIFTED, HANDLED, HEAPED, _EQUAL_HEAPS, _SOME_HEAPS, NEITHER)


def how_to_find(matched: Matched) -> Iterator[Message]:
    """Yield what people must know to find the papers of a contest's differences."""
    piles = {(a.batch.name, b.batch.name) for a, b in matched.pairs if a and b}
    if crossed := len(dict(piles)) == len(piles) and any(starmap(are_other_teams, piles)):
        yield _OTHER_TEAMS
    if matched.by is Pairing.HEAPS:
        yield HEAPED if matched.differences else _EQUAL_HEAPS
    elif matched.by is Pairing.SOME_HEAPS:
        yield _SOME_HEAPS
    elif matched.by is Pairing.HANDLED and matched.differences and not crossed:
        yield HANDLED
    elif matched.by is Pairing.ORDER and _is_behind_two_gaps(matched):
        yield _TWICE_SHIFTED
    elif any(found.paper != found.ballot for found in matched.differences) and not all(map(all, matched.pairs)):
        yield SHIFTED
    if any(found.kind is not Difference.CELL for found in matched.differences):
        yield NEITHER


def _is_behind_two_gaps(matched: Matched) -> bool:
    """Whether a cell differs where each entry may have slipped by a row: then neither 票号 need be the paper's."""
    stretches = [[*pairs] for _, pairs in groupby(matched.pairs, key=all)]
    gaps = [at for at, pairs in enumerate(stretches) if not all(pairs[0])]
    behind = stretches[gaps[1] :] if gaps[1:] else []
    return any(a and b and a.content != b.content for pairs in behind for a, b in pairs)


def ruled_by_the_first(matched: Matched, rulings: Iterable[Ruling]) -> Iterator[Problem]:
    """Warn of rulings on a 票号 that each typist gave to another heap, or has in another team's file (T613)."""
    heaped = matched.by.has_heaps or any(row and row.times > 1 for pair in matched.pairs for row in pair)
    for ruling in (one for one in rulings if one.contest == matched.contest.id):
        number = number_key(ruling.ballot.partition("/")[0])
        ruled = [
            (a, b) for a, b in matched.pairs if a and b and a.key[1] == number and names_pile(ruling.file, a.batch.name)
        ]
        if any(
            (heaped and b.number and b.key[1] != number)
            or (ruling.file and are_other_teams(a.batch.name, b.batch.name))
            for a, b in ruled
        ):
            found = say("票号{ballot}在两份录入里不是同一张票；裁定照甲录入的计", ballot=ruling.ballot)
            yield warning("T613", ruling.place, found, say("对照选票，核对裁定的是哪一张"))


def whole_ballots(matched: Matched) -> Iterator[tuple[Found, Sequence[Typed], Message]]:
    """Yield each difference that is no cell, with the rows to compare with their papers and what is typed in them."""
    partners = {second: first for first, second in matched.pairs if first and second}
    mine, theirs = _runs(matched, 0), _runs(matched, 1)
    for found in matched.differences:
        row = found.first or found.second
        if found.kind is Difference.CELL or not isinstance(row, Typed):
            continue
        if isinstance(found.second, Typed) and (other := partners.get(found.second)):
            yield found, (row, other), _exchanged(matched.contest, row, other)
        else:
            run = (mine if found.first else theirs).get(row, [row])
            yield found, run, _one_more(found, run, matched.by)


def _runs(matched: Matched, side: int) -> dict[Typed, list[Typed]]:
    """Return each row of one entry with its equal neighbours: unless 票号 tell, any of them may be the one too many."""
    if matched.by is Pairing.NUMBER or matched.by.has_heaps:
        return {}
    rows = (row for pair in matched.pairs if (row := pair[side]))
    runs = ([*run] for _, run in groupby(rows, key=lambda row: row.content))
    return {row: run for run in runs for row in run}


def _exchanged(contest: Contest, one: Typed, other: Typed) -> Message:
    columns = [column for column, a, b in zip(one.columns, one.content, other.content, strict=True) if a != b]
    return say(
        "两张都要看：甲录的{one}是{marks}，{other}是{others}；乙正相反",
        one=_called([one]),
        marks=_cells(contest, one, columns),
        other=_called([other]),
        others=_cells(contest, other, columns),
    )


def _one_more(found: Found, run: Sequence[Typed], by: Pairing) -> Message:
    row, people = run[0], found.contest.candidates
    names = tuple(who.name for who, mark in zip(people, row.content, strict=False) if mark != Mark.APPROVE)
    rest = _cells(found.contest, row, [column for column in row.columns[len(people) :] if row.text(column)])
    what = say("没有赞成{names}", names=names) if names else say("都赞成")
    what = say("{first}；{then}", first=what, then=rest) if rest else what
    known = {"which": say("甲录入") if found.first else say("乙录入"), "rows": _called(run), "what": what}
    if by is Pairing.NUMBER and found.kind is Difference.TWICE:
        return say("{which}的{rows}又有一行（{what}）：看是同一张票，还是另有一张", **known)
    if len(run) == 1:
        return say("{which}的{rows}（{what}）：看有没有这一张，还要逐格对照", **known)
    return say("{which}的{rows}一连{count}张相同（{what}），另一份较少：逐张对照，数一数", count=len(run), **known)


def _cells(contest: Contest, row: Typed, columns: Sequence[str]) -> tuple[str, ...]:
    return tuple(f"{heading(column, contest)}“{row.text(column)}”" for column in columns)


def _called(rows: Sequence[Typed]) -> Message | str:
    if all(row.number for row in rows):
        return say("票号{numbers}", numbers=in_short([row.number for row in rows]))
    return "—".join(dict.fromkeys(row.cell() for row in (rows[0], rows[-1])))
