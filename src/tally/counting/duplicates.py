"""Ballots given to the count twice: cells named twice, a 票号 in two places, copied piles and figures."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress

from tally.ballots.ballot_columns import NUMBER_HEADING
from tally.ballots.ballot_file import read_ballot_file
from tally.ballots.ballot_numbers import number_key
from tally.ballots.columnar import read_block, read_head
from tally.ballots.layouts.layout import is_of
from tally.counting.copies import Copy, find_copies
from tally.counting.equal_figures import equal_figures, unchanged_copies
from tally.counting.pasted_twice import pasted_twice, perhaps_pasted
from tally.counting.pieces import Piece, PileCount
from tally.counting.seen_numbers import MOST_TEXTS, doubles, texts_in
from tally.domain.ballot import Batch
from tally.domain.count import Count
from tally.domain.election import Contest, Election, InputFile
from tally.domain.message import Message, say
from tally.domain.problem import Problem, Problems, Severity, error, place, warning
from tally.sheets.parquet import ColumnFile
from tally.sheets.paths import SheetPath, area_of
from tally.sheets.table import address

SHOWN_AT_MOST = 200
COPY = "T322"  # ballots or figures that are there already; a warning where it might be chance

Part = tuple[InputFile, Collection[PileCount]]


def cells_named_twice(parts: Sequence[Part]) -> dict[int, int]:
    """Return which parts of the input hold cells of an earlier one, by their places in `parts`.

    They do when their files hold the same bytes and the same was named of both, or one pile of one contest comes from
    overlapping cells: a file and one of its sheets, a sheet and a part of it.
    """
    known: dict[str, list[int]] = defaultdict(list)
    twice: dict[int, int] = {}
    for at, (file, piles) in enumerate(parts):
        earlier = next((other for other in known[file.sha256] if _overlap(parts[other], (file, piles))), None)
        if earlier is None:
            known[file.sha256].append(at)
        else:
            twice[at] = earlier
    return twice


def _overlap(first: Part, second: Part) -> bool:
    if first[0].sheet == second[0].sheet:
        return True
    sheets, others = (
        {(pile.contest, pile.name.removeprefix(file.path)) for pile in piles} for file, piles in (first, second)
    )
    areas = [area_of(file.sheet or "") for file, _ in (first, second)]
    return not sheets.isdisjoint(others) and (areas[0] is None or areas[1] is None or areas[0].meets(areas[1]))


def numbers_given_twice(
    election: Election, contest: Contest, piles: Sequence[tuple[Piece, PileCount]]
) -> list[Problem]:
    """Return a problem for each ballot whose 票号 an earlier one of the contest has: in its own pile (T344) or another
    one (T355); T624 where too many of them are texts to be compared.

    Where the ballots were not kept, their files are looked at once more, for these numbers alone.
    """
    groups: dict[object, list[tuple[Piece, PileCount]]] = defaultdict(list)
    for piece, pile in piles:
        alone = election.numbering == "per-file"
        groups[(piece.target, pile.name) if alone else None].append((piece, pile))
    problems: list[Problem] = []
    if texts_in(pile.numbers for _, pile in groups.get(None, ())) > MOST_TEXTS:
        problems.append(
            error(
                "T624",
                place("election.toml", contest.id),
                say("{office}不是整数的票号超过{most}个，不能核对重号", office=contest.office, most=MOST_TEXTS),
                say('票号改用整数，或各文件分别编号：[input] numbering = "per-file"'),
            )
        )
    for found in groups.values():
        if twice := frozenset(doubles([pile.numbers for _, pile in found])):
            problems += _places_of(contest, _holding(election, contest, found, twice), twice)
    return problems


def _places_of(contest: Contest, piles: Iterable[tuple[Piece, Batch]], numbers: Collection[int | str]) -> list[Problem]:
    first: dict[int | str, tuple[SheetPath, str, int]] = {}
    problems: list[Problem] = []
    for piece, batch in piles:
        for ballot, text in batch.typed_numbers():
            if _key(text) not in numbers:
                continue
            row, column = batch.cell(ballot, NUMBER_HEADING)
            standing = (piece.target, batch.name, row)
            earlier = first.setdefault(_key(text), standing)
            where = place(batch.name, address(row, column))
            if earlier[:2] != standing[:2]:
                problems.append(number_twice(contest, where, text, earlier[1]))
            elif earlier != standing:
                found = say("票号{number}已在第{row}行用过", number=text[:20], row=earlier[2] + 1)
                problems.append(error("T344", where, found, say("核对是否重复录入了同一张票；票号不能重复")))
            if len(problems) >= SHOWN_AT_MOST:
                return problems
    return problems


def number_twice(contest: Contest, where: str, number: str, first: str) -> Problem:
    """Return the problem of a 票号 that a ballot of another pile has already (T355)."""
    found = say("{office}票号{number}在 {first} 里已有", office=contest.office, number=number, first=first)
    remedy = say('核对是否重复录入；各文件分别编号的，写 [input] numbering = "per-file"')
    return error("T355", where, found, remedy)


def _holding(
    election: Election, contest: Contest, piles: Sequence[tuple[Piece, PileCount]], numbers: Collection[int | str]
) -> Iterator[tuple[Piece, Batch]]:
    """Yield the ballots of the pieces in which any of the numbers stand."""
    for piece, pile in piles:
        if not any(pile.numbers.has(str(number)) for number in numbers):
            continue
        if isinstance(pile.batch, Batch):
            yield piece, pile.batch
        elif piece.block is None:
            batches = read_ballot_file(election, piece.target).piles
            yield from ((piece, batch) for batch in batches if isinstance(batch, Batch) and batch.name == pile.name)
        else:
            with suppress(Problems):  # a file that is another one by now is told elsewhere
                file = ColumnFile(piece.target.file, piece.shown)
                head = read_head(file, contest)
                for stretch in read_block(file, piece.block, contest, election.method, head, texts=True):
                    if stretch.batch is not None:
                        yield piece, stretch.batch


def _key(text: str) -> int | str:
    key = number_key(text)
    return key if isinstance(key, int) and key < 1 << 62 else str(key)


def ballots_given_twice(election: Election, piles: Mapping[str, Sequence[PileCount]]) -> list[Problem]:
    """Say which piles hold the same ballots: refused (T322) where this can be no chance, else a warning.

    Piles that `[input] distinct` names were looked at by people. Those of one sheet, or of sheets that bear nothing but
    the offices, are compared for all contests at once.
    """
    parts = _parts(election, piles)
    names = list(parts)
    looked_at = [_is_distinct(election, name) for name in names]
    clearest: dict[int, Copy] = {}  # a pile is told of once, however often it was copied
    for copy in find_copies([{key: pile.patterns for key, pile in part.items()} for part in parts.values()]):
        known = clearest.get(copy.second)
        if (
            not looked_at[copy.first]
            and not looked_at[copy.second]
            and (known is None or copy.evidence > known.evidence)
        ):
            clearest[copy.second] = copy
    problems = []
    for copy in clearest.values():
        first, second = names[copy.first], names[copy.second]
        if copy.certain:
            said = say("{count}张票与 {first} 的相同，不会是巧合：这是同一摞票", count=copy.alike, first=first)
        else:
            said = say("{count}张票与 {first} 的相同，很少这样巧：可能是同一摞票", count=copy.alike, first=first)
        problems.append((error if copy.certain else warning)(COPY, second, said, _unless_distinct(election, second)))
    told = {
        pile.name
        for copy in clearest.values()
        for at in (copy.first, copy.second)
        for pile in parts[names[at]].values()
    }
    equal = [*unchanged_copies([*parts.values()]), *(pair for found in piles.values() for pair in equal_figures(found))]
    for one, other in {pair[1].name: pair for pair in equal}.values():
        if not _same_team(one, other) and not any(
            name in told or _is_distinct(election, name) for name in (one.name, other.name)
        ):
            said = say("各人的赞成票数都与 {first} 的相同（至多一人不同），很少这样巧：可能是同一摞票", first=one.name)
            problems.append(warning(COPY, other.name, said, _unless_distinct(election, other.name)))
    among = sum(map(len, piles.values()))
    alone = {name: part for name, part, seen in zip(names, parts.values(), looked_at, strict=True) if not seen}
    return problems + [
        problem for name, part in alone.items() for problem in _pasted(name, part.values(), election, among)
    ]


def _is_distinct(election: Election, name: str) -> bool:
    return any(f" › {known.replace('#', ' › ')} › " in f" › {name} › " for known in election.distinct)


def _unless_distinct(election: Election, name: str) -> Message:
    distinct = ", ".join(f'"{known}"' for known in (*election.distinct, name.replace(" › ", "#")))
    return say(
        "是副本的，换成这一组自己的录入；核对过，确是两摞票的，写 [input] distinct = [{distinct}]", distinct=distinct
    )


def _pasted(name: str, piles: Iterable[PileCount], election: Election, among: int) -> Iterator[Problem]:
    """Refuse a pile, one `among` so many, in which a stretch of rows comes twice (T322); warn where it might."""
    for pile in piles:
        certain = pasted_twice(pile.patterns.order)
        again = certain or perhaps_pasted(pile.patterns.order, among)
        if again is not None:
            rows = {"first": again.first + 1, "second": again.second + 1, "count": again.length}
            sure = say("第{second}张起的{count}张票，和第{first}张起的一张张相同：这些行粘贴了两遍", **rows)
            likely = say("第{second}张起的{count}张票，和第{first}张起的至多两张不同：可能粘贴了两遍", **rows)
            distinct = ", ".join(f'"{known}"' for known in (*election.distinct, name.replace(" › ", "#")))
            remedy = say(
                "删去重复的行，补上漏录的那一摞；核对过，确是不同的票，写 [input] distinct = [{distinct}]",
                distinct=distinct,
            )
            yield error(COPY, pile.name, sure, remedy) if certain else warning(COPY, pile.name, likely, remedy)


def _parts(election: Election, piles: Mapping[str, Sequence[PileCount]]) -> dict[str, dict[str, PileCount]]:
    """Return the piles of each part of the input by contest, under the name they share: the file, or one of its sheets
    that hold several contests. A further pile of one contest there has a name of its own."""
    parts: dict[str, dict[str, PileCount]] = defaultdict(dict)
    for contest_id, found in piles.items():
        contest = election.contest(contest_id)
        for number, pile in enumerate(found, start=1):
            name = place(*(step for step in pile.name.split(" › ") if not is_of(step, contest))) or pile.name
            for own in (name, pile.name, f"{pile.name} › {number}"):
                if contest_id not in parts[own]:
                    parts[own][contest_id] = pile
                    break
    return {name: part for name, part in sorted(parts.items(), key=lambda part: part[0]) if part}


def is_copy(pile: PileCount, copies: Sequence[Problem]) -> bool:
    """Whether a pile is refused for a copy: that its 票号 are there already is no cause of its own then."""
    return any(
        problem.severity is Severity.ERROR and f"{pile.name} › ".startswith(f"{problem.place} › ") for problem in copies
    )


def figures_given_twice(piles: Sequence[PileCount]) -> list[Problem]:
    """Refuse figures that are those of all single ballots together (T316), of a team that was there before: twice in
    one file, or anywhere with the same figures (T322), or of teams that stand one after another beside it (T654, I1).

    What is called a sum (合计) was compared and left out when its file was read.
    """
    seen, told = ([pile for pile in piles if pile.seen is which] for which in (True, False))
    ballots = _figures(_total(seen)) if seen else None
    problems = [
        error(
            "T316",
            pile.name,
            say("这些数恰是逐票录入的选票之和，像是同一些选票的计票单"),
            say("同一些选票只给出一种：逐票录入的，或计票单"),
        )
        for pile in told
        if pile.count.valid and _figures(pile.count) == ballots
    ]
    for at, pile in enumerate(told):
        first = next((pile_count for pile_count in told[:at] if _same_team(pile_count, pile)), None)
        if first is not None:
            found = say("{team}的计票单在 {first} 已有一份", team=pile.team, first=first.name)
            problems.append(error("T322", pile.name, found, say("是副本的，删去；是另一个组的，改正组别")))
        parts = (
            _adding_up_to(pile, [pile_count for pile_count in told if pile_count is not pile and pile_count.read])
            if pile.read
            else ()
        )
        if parts:
            found = say("每个数都等于{parts}各组之和，像是它们的合计", parts=tuple(part.name for part in parts))
            remedy = say("是合计的，改名为“合计”或删去；不是的，核对这几组的数")
            problems.append(error("T654", pile.name, found, remedy, "I1"))
    return problems


def _adding_up_to(pile: PileCount, others: Sequence[PileCount]) -> Sequence[PileCount]:
    """Return neighbours among others, two or more, that come to the same; a window slides over their ballots."""
    first = ballots = 0
    for last, other in enumerate(others):
        ballots += other.read
        while ballots > pile.read:
            ballots -= others[first].read
            first += 1
        parts = others[first : last + 1]
        if len(parts) > 1 and ballots == pile.read and _figures(_total(parts)) == _figures(pile.count):
            return parts
    return ()


def _total(piles: Sequence[PileCount]) -> Count:
    return sum((pile.count for pile in piles[1:]), piles[0].count)


def _same_team(pile_count: PileCount, other: PileCount) -> bool:
    if not pile_count.team or pile_count.team.isdecimal() or pile_count.team != other.team:
        return False
    return _file(pile_count) == _file(other) or _figures(pile_count.count) == _figures(other.count)


def _file(pile: PileCount) -> str:
    return pile.name.split(" › ")[0]


def _figures(count: Count) -> tuple[object, ...]:
    return (
        count.candidates,
        count.valid,
        sum(count.invalid.values()),
        {key: votes for key, votes in count.write_ins.items() if votes},
    )
