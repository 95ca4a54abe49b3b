"""Ballots that a colour singles out (标色): whoever strikes a ballot in red or yellow takes it for read.

Colours are habit where they follow from something else: every second row, a column, all × in red. So a row is dressed
as usual if a quarter of the ballots are dressed alike, or some at equal distances through half of them or more;
any other one is asked about, and so are a few that stand far from the block whose colour they have.
Red and grey put rows out of use, and a colour on single marks points at them, however many: beside plain rows they are
usual only as stripes.
Of columns only a candidate's is, that is grey or red where the others are not: so people mark who withdrew.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from itertools import groupby, pairwise

import numpy as np
import numpy.typing as npt

from tally.ballots.headings import Headings
from tally.domain.election import Contest
from tally.domain.message import say
from tally.domain.people import Candidate
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.names.namesakes import keys_of
from tally.names.normalise import find_person, name_key
from tally.sheets.grid import Grid
from tally.sheets.looks.colours import UNDRESSED, Dress, is_greyed, is_put_out, is_red

_BESIDE_A_NAME = regex(r"[-—_:：()（）\[\]【】]")
_NAMED = 5  # rows or cells that a sentence names
_SELDOM = 5  # ballots for each with a colour beside it: a team of its own colour has more
_A_BLOCK = 4  # rows
_BESIDE = 64  # columns that are looked at
_BY_HABIT = 8  # fewer of one sign may all stand in a ballot that was struck in red
_IF_MEANT = say("颜色若表示作废、赞成或改动，写进“整票无效”一列或改录符号；只是提醒自己的，不用改")

Row = tuple[Dress, ...]


def singled_out(grid: Grid, rows: npt.NDArray[np.int64], columns: Collection[int]) -> list[Problem]:
    """Warn of ballots, or cells on them, that have colours of their own (T882)."""
    chosen = sorted({*columns})
    if len(rows) < 3 or not any(column in chosen for _, column in grid.colours):
        return []
    dressed = _dressed(grid, rows.tolist(), chosen)
    usual = [*_usual([*dressed.values()])]
    places, strays = [], {*_far_from_their_block(dressed)}
    for row, dress in dressed.items():
        others = [known for known in usual if known != dress]
        if others and (dress not in usual or row in strays):
            other = min(([a != b for a, b in zip(dress, known, strict=True)] for known in others), key=sum)
            cells = [column for column, differs in zip(chosen, other, strict=True) if differs]
            places += (
                [grid.place(row)] if 2 * len(cells) > len(chosen) else [grid.place(row, column) for column in cells]
            )
    return _warned(places)


def _far_from_their_block(dressed: Mapping[int, Row]) -> Iterator[int]:
    """Yield the few rows that have, one or two at a time, the colour of a block elsewhere: there it tells a team, or
    how far somebody has checked, and here something else."""
    runs: dict[Row, list[list[int]]] = defaultdict(list)
    end = max(dressed)
    for dress, run in groupby(dressed, dressed.__getitem__):
        runs[dress].append([*run])
    for dress, found in runs.items():
        block, last = max(map(len, found)), found[-1]
        cut_short = last[-1] == end and (len(dressed) - len(last)) % block == 0  # the last of equal bands
        strays = [row for run in found[: len(found) - cut_short] if len(run) < _A_BLOCK for row in run]
        if {*dress} != {UNDRESSED} and block >= max(2 * len(strays), 2 * _A_BLOCK):
            yield from strays


def coloured_beside(grid: Grid, rows: npt.NDArray[np.int64], read: Collection[int]) -> list[Problem]:
    """Warn of the few ballots that have a colour of their own beside them, in a column that is not read (T882)."""
    ballots, places = rows.tolist() if grid.colours else [], list[str]()
    beside = {column for row, column in grid.colours if ballots and ballots[0] <= row <= ballots[-1]}.difference(read)
    for column in sorted(beside)[:_BESIDE]:
        dresses = [grid.colours.get((row, column), UNDRESSED) for row in ballots]
        [(usual, _)] = Counter(dresses).most_common(1)
        odd = [row for row, dress in zip(ballots, dresses, strict=True) if dress not in (usual, UNDRESSED)]
        if _SELDOM * len(odd) <= len(ballots) and not _are_even(odd, len(ballots)):
            places += (grid.place(row, column) for row in odd)
    return _warned(places)


def greyed_reasons(grid: Grid, rows: npt.NDArray[np.int64], headings: Headings) -> list[Problem]:
    """Warn of reasons for being void, and names written in, that are grey (T882). Were all so, it would pass for the
    column's colour; but that is how people take such a word back."""
    columns = [
        at for at in (headings.of_ballot.get("void"), *headings.names.values()) if grid.colours and at is not None
    ]
    cells = ((row, at) for at in columns for row in rows[grid.codes[at, rows] != 0].tolist())

    def is_grey(row: int, column: int) -> bool:
        return is_greyed((None, grid.colours.get((row, column), UNDRESSED)[1]))

    return _warned(
        [grid.place(row, at) for row, at in cells if is_grey(row, at) and not is_grey(row, headings.read[0])]
    )


def _are_even(rows: Sequence[int], ballots: int) -> bool:
    """Whether rows lie at equal distances through half of the ballots or more."""
    steps = {after - before for before, after in pairwise(rows)}
    return len(rows) > 2 and len(steps) == 1 and steps != {1} and 2 * max(steps) * len(rows) >= ballots


def _warned(places: Sequence[str]) -> list[Problem]:
    if not places:
        return []
    shown = tuple(place.rpartition(" › ")[2] for place in places[:_NAMED])
    found = say("有{count}处的颜色、字形或斜线与别的选票不同，没有读入：{places}", count=len(places), places=shown)
    return [warning("T882", places[0], found, _IF_MEANT)]


def columns_put_out(grid: Grid, headings: Headings, rows: npt.NDArray[np.int64], contest: Contest) -> Iterator[Problem]:
    """Warn of the one or two candidates whose heading, or all of whose marks, are grey or red (T882)."""
    out = _grey_and_red(grid)
    if not out:
        return

    def is_out(column: int, lines: Sequence[int]) -> bool:
        return len(lines) > 0 and all(grid.colours.get((row, column)) in out for row in lines)

    people = dict(zip(headings.candidates, contest.candidates, strict=True))
    headed = [column for column in people if is_out(column, [headings.row])]
    marked = [column for column in people if is_out(column, _of_all_signs(grid, column, rows))]
    if all(is_out(column, rows[grid.codes[column, rows] != 0].tolist()) for column in people):
        marked = []  # the whole pile, which says nothing of anybody
        dresses = (grid.colours.get((row, column), UNDRESSED) for row in rows[:1].tolist() for column in people)
        if all(is_put_out((fill, None)) or is_red((None, ink)) for fill, ink in dresses):
            found = say("这一摞的票都涂成了红色或灰色，颜色没有读入")
            yield warning("T882", grid.place(), found, _IF_MEANT)
    few = {column for some in (headed, marked) if len(some) <= min(2, len(people) // 3) for column in some}
    for column in sorted(few):
        yield from _still_stands(people[column], contest, grid.place(headings.row, column))


def names_put_out(grid: Grid, contest: Contest, behind: Collection[int] = ()) -> Iterator[Problem]:
    """Warn of the one or two candidates whose name is grey or red wherever it stands (T882), but for those who are
    `behind`, by index: beside votes, that is how the losers are marked."""
    out, keys = _grey_and_red(grid), keys_of(contest.candidates)
    cells = sorted((cell for cell, dress in grid.colours.items() if dress in out), reverse=True) if out else ()
    named = {who: cell for cell in cells if (who := _headed(grid.text(*cell), keys)) is not None}
    for who in sorted({*named} - {*behind}) if len(named) <= min(2, len(keys) // 3) else ():
        yield from _still_stands(contest.candidates[who], contest, grid.place(*named[who]))


def _headed(text: str, keys: Mapping[str, int]) -> int | None:
    """Return whom a heading names, alone or beside a question or an answer: 党委委员 [甲一], 甲一-赞成."""
    people = (find_person(part, keys) for part in (text, *_BESIDE_A_NAME.split(text, 4)))
    return next((who for who in people if who is not None), None)


def _grey_and_red(grid: Grid) -> set[Dress]:
    return {dress for dress in {*grid.colours.values()} if is_greyed(dress) or is_red(dress)}


def _still_stands(who: Candidate, contest: Contest, where: str) -> Iterator[Problem]:
    """Leaders are set off by colour too, but they stand for a post."""
    if not who.post.endswith("书记") and who.key not in map(name_key, contest.withdrawn or ()):
        found = say("{name}涂成了灰色、红色，或画了斜线；这些没有读入，仍算候选人", name=who.name)
        remedy = say('退出的，在 [[contest]] 写 withdrawn = ["{name}"]；没有退出的，不用改', name=who.name)
        yield warning("T882", where, found, remedy)


def _of_all_signs(grid: Grid, column: int, rows: npt.NDArray[np.int64]) -> list[int]:
    """Return a column's filled rows; none where all hold one sign, whose colour it may be."""
    filled = rows[grid.codes[column, rows] != 0]
    codes = grid.codes[column, filled]
    return filled.tolist() if (codes != codes[:1]).any() else []


def _dressed(grid: Grid, rows: Sequence[int], columns: Sequence[int]) -> dict[int, Row]:
    """Return how each ballot is dressed, but for columns and signs that always have the same colour."""
    cells = grid.codes[np.ix_(columns, rows)].T
    numbers = grid.among([code for code in grid.used(cells) if _is_no_sign(grid.texts[code])])
    codes: list[list[int]] = np.where(
        numbers[cells], -1, cells
    ).tolist()  # a 票号 on many rows has no colour of its own
    worn = [[grid.colours.get((row, column), UNDRESSED) for column in columns] for row in rows]
    worn = _without_the_signs_ink(worn, codes)
    dresses: dict[int, Counter[Dress]] = defaultdict(Counter)
    ground = [_ground(line, held) for line, held in zip(zip(*worn, strict=True), zip(*codes, strict=True), strict=True)]
    for line, held in zip(worn, codes, strict=True):
        whole = _ground(line, held)
        for at, code in enumerate(held):
            line[at] = UNDRESSED if ground[at] else whole or line[at]
            dresses[code][line[at]] += 1
    own = {code for code, found in dresses.items() if code and len(found) == 1 and found.total() > 1}
    if len(worn) > _BY_HABIT and all(line == other for line, other in zip(worn, worn[2:], strict=False)):
        own = set()  # a rare text may stand on stripes of one colour only
    return {
        row: tuple(UNDRESSED if code in own else dress for dress, code in zip(line, held, strict=True))
        for row, line, held in zip(rows, worn, codes, strict=True)
    }


def _is_no_sign(text: str) -> bool:
    return text.isdecimal() and text not in ("0", "1")


def _without_the_signs_ink(worn: list[list[Dress]], codes: Sequence[Sequence[int]]) -> list[list[Dress]]:
    """Take away the colour in which a sign is always written, whatever lies behind it: red × on banded rows."""
    inks: dict[int, Counter[int | None]] = defaultdict(Counter)
    for line, held in zip(worn, codes, strict=True):
        for (_, ink), code in zip(line, held, strict=True):
            inks[code][ink] += 1
    inks = {code: found for code, found in inks.items() if code > 0}  # neither empty cells nor 票号 are signs
    plain = sum(found[None] for found in inks.values())  # where all is coloured, no colour is a sign's own
    own = {code for code, found in inks.items() if len(found) == 1 and _BY_HABIT < found.total() <= plain}
    return [
        [(fill, None if code in own else ink) for (fill, ink), code in zip(line, held, strict=True)]
        for line, held in zip(worn, codes, strict=True)
    ]


def _ground(line: Sequence[Dress], codes: Sequence[int]) -> Dress | None:
    """Return the colour that a whole row or column has; files need not say it of its empty cells."""
    known = [dress for dress, code in zip(line, codes, strict=True) if code or dress != UNDRESSED]
    return known[0] if sum(map(bool, codes)) > 1 and len({*known}) == 1 and known[0] != UNDRESSED else None


def _usual(rows: Sequence[Row]) -> Iterator[Row]:
    plain = (UNDRESSED,) * len(rows[0])
    [(commonest, times)] = Counter(rows).most_common(1)
    ticked_off = 2 * commonest.count(UNDRESSED) < len(plain) and _SELDOM * (len(rows) - times) <= len(rows)
    # Where each row that was checked is coloured, the plain ones are the odd ones; but nobody ticks off in red or grey.
    if not ticked_off or any(map(is_put_out, commonest)):
        yield plain
    places: dict[Row, list[int]] = defaultdict(list)
    for at, dress in enumerate(rows):
        places[dress].append(at)
    for dress, found in places.items():
        steps = {after - before for before, after in pairwise(found)}
        banded = len(steps) == 2 and 1 in steps and sum(after - before > 1 for before, after in pairwise(found)) > 1
        cells = 2 * dress.count(UNDRESSED) > len(dress) and {*dress[1:]} != {UNDRESSED}  # and not only the 票号
        out = plain in places and not banded and (cells or any(map(is_put_out, dress)))
        if len(found) > 1 and (_are_even(found, len(rows)) or (4 * len(found) >= len(rows) and not out)):
            yield dress
