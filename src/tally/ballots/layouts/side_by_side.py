"""Layout *side by side* (并排): several contests on one sheet, a merged heading with the office over each."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from itertools import product

import numpy as np

from tally.ballots.ballot_columns import BALLOT_COLUMNS, is_of_the_row
from tally.ballots.heading_words import COUNTING, folded
from tally.ballots.headings import is_write_in
from tally.ballots.layouts.arranging import cut
from tally.ballots.layouts.layout import (
    WITHIN,
    Part,
    Setting,
    hits,
    keys_of,
    kind_of,
    named_contest,
    rows_naming,
    stands,
)
from tally.ballots.layouts.lists.names import names
from tally.ballots.layouts.office_titles import titled
from tally.ballots.layouts.table import matrix
from tally.ballots.layouts.three_columns import three_columns
from tally.ballots.layouts.three_headings import named_answer
from tally.ballots.layouts.whose_columns import (
    before_all,
    headed_too_high,
    is_somebodys,
    numbered_otherwise,
    of_another,
    times_between,
    whose,
    whose_times,
)
from tally.ballots.remarks import names_contest, says_blank
from tally.domain.election import Contest
from tally.domain.message import say
from tally.domain.problem import Problem, error
from tally.names.normalise import name_key, normalise
from tally.sheets.grid import Flags, Grid

INSIDE: Sequence[Callable[[Grid, Sequence[Contest], Setting], list[Part]]] = (three_columns, matrix, names)


def side_by_side(grid: Grid, contests: Sequence[Contest], setting: Setting) -> list[Part]:
    """Cut the sheet at the offices' headings, or where one contest's candidates follow another's.

    A column that says something of the whole row, and stands there once (票号, 张数, 备注), belongs to every contest.
    Problems: T331 a column of void reasons or of names written in of which nobody can tell whose it is.
    """
    if len(contests) < 2:
        return []
    starts, row = _by_office(grid, contests)
    by_office = len(starts) >= 2
    if not by_office:
        starts, row = _by_people(grid, contests)
    if len(starts) < 2:
        return []
    starts = _from_their_numbers(grid, row, starts)
    shared = _of_the_row(grid, row)
    remark = shared.get("remark")
    blocks = []
    for at, (start, contest) in enumerate(starts):
        stop = starts[at + 1][0] if at + 1 < len(starts) else grid.columns
        first = start + _only_office(grid, row, start, stop, contest)
        blocks.append([column for column in range(first, stop) if column not in shared.values()])
    parts = []
    for at, (_, contest) in enumerate(starts):
        inside = cut(grid, 0, grid.rows, (*shared.values(), *blocks[at]))  # with what stands above: it may be ballots
        if remark is not None:
            others = [column for other, columns in enumerate(blocks) if other != at for column in columns]
            contests_here = [each_contest for _, each_contest in starts]
            mine = _own_remarks(grid, remark, blocks[at], others, starts[at][1], contests_here)
            codes = inside.codes.copy()
            codes[list(shared).index("remark"), ~mine] = 0
            inside = replace(inside, codes=codes)
        for layout in INSIDE:
            if found := layout(inside, [contest], setting):
                parts += [replace(part, layout="side-by-side") for part in found]
                break
    if len(parts) < 2:
        return []
    if "times" in shared and (between := (*times_between(grid, row, contests, shared["times"], _numbers(grid, row)),)):
        return [Part(part.contest, part.layout, problems=() if at else between) for at, part in enumerate(parts)]
    numbered = (
        numbered_otherwise(grid, row, starts[0][0], starts[-1][0], shared["number"]) if "number" in shared else ()
    )
    unclear = (*whose(grid, row, starts, by_office), *whose_times(grid, row, starts[0][0], shared))
    unclear = unclear or (*before_all(grid, row, sorted({*range(starts[0][0])} - {*shared.values()})),)
    return [*parts[:-1], parts[-1].saying(*unclear, *numbered, *headed_too_high(grid, row, starts[0][0]))]


def _of_the_row(grid: Grid, row: int) -> dict[str, int]:
    """Return the columns that say something of a whole row, by kind, where there is one of a kind."""
    found: dict[str, list[int]] = {kind: [] for kind in BALLOT_COLUMNS if is_of_the_row(kind)}
    for column in range(grid.columns):
        kinds = {kind_of(grid.text(line, column)) for line in range(row, min(row + 3, grid.rows))}
        for kind in kinds & found.keys():
            found[kind].append(column)
    found["number"] = _numbers(grid, row)
    return {kind: columns[0] for kind, columns in found.items() if len(columns) == 1}


def _own_remarks(
    grid: Grid, remark: int, own: Sequence[int], others: Sequence[int], contest: Contest, contests: Sequence[Contest]
) -> Flags:
    """Mark the rows whose 备注 is a contest's, and its heading: 纪委票空白 speaks of that one, 空白票 of those that the
    row leaves blank, else of all; whatever else it says is about the last contest, beside which it stands."""
    blank, texts = grid.blank(), grid.codes[remark]
    typed, elsewhere = (
        (~blank[grid.codes[np.array(columns, dtype=np.int64)]]).any(axis=0) for columns in (own, others)
    )
    says = grid.told(says_blank)[texts]
    mine = np.where(says, ~typed | elsewhere, contest is contests[-1])
    named = grid.told(lambda text: any(names_contest(text, one) for one in contests))[texts]
    here = grid.told(lambda text: names_contest(text, contest) or kind_of(text) == "remark")[texts]
    return np.asarray(here | (mine & ~named))


def _only_office(grid: Grid, row: int, start: int, stop: int, contest: Contest) -> bool:
    """Tell whether an office stands in the very row of its candidates with nothing under it: a turned sheet's row."""
    below = any(grid.text(line, start).strip() for line in range(grid.rows) if line != row)
    return not below and bool(hits(_line(grid, row, range(start + 1, stop)), keys_of(contest)))


def _line(grid: Grid, row: int, columns: Sequence[int]) -> list[str]:
    return [grid.text(row, column) for column in columns]


def _by_office(grid: Grid, contests: Sequence[Contest]) -> tuple[list[tuple[int, Contest]], int]:
    numbered = any(name.strip().isdecimal() for contest in contests for name in (contest.id, contest.office))
    for row in grid.rows_with(lambda text: named_contest(text, contests), WITHIN, digits=numbered):
        found = [
            (column, contest)
            for column, text in enumerate(grid.row_texts(row))
            if text.strip() and (contest := named_contest(text, contests)) is not None
        ]
        offices = [contest.id for _, contest in found]
        if len(found) >= 2 and len(set(offices)) == len(offices):
            return found, row
    return [], 0


def _numbers(grid: Grid, row: int) -> list[int]:
    """Return the columns of 票号; where there is none, those of 序号."""
    cells = [(at, grid.text(line, at)) for at in range(grid.columns) for line in range(row, row + 3)]
    numbers = {at for at, text in cells if kind_of(text) == "number"}
    return sorted(numbers or {at for at, text in cells if folded(text) in COUNTING})


def _from_their_numbers(grid: Grid, row: int, starts: Sequence[tuple[int, Contest]]) -> list[tuple[int, Contest]]:
    """Let each contest begin at its own 票号, where every one has that before its office and behind the last people."""
    found, numbers = [], _numbers(grid, row)
    for start, contest in starts:
        for column in range(start, -1, -1):
            if column in numbers:
                found.append((column, contest))
                break
            if column < start and any(is_somebodys(grid, row, column, one) for _, one in starts):
                break
    return found if len({at for at, _ in found}) == len(starts) else [*starts]


def _first_heading_row(grid: Grid, row: int) -> int:
    """Return where the headings begin: 票号 and its like often reach down from the row of the titles."""
    for line in range(max(row - 2, 0), row):
        for column, text in enumerate(grid.row_texts(line)):
            known = kind_of(text) in BALLOT_COLUMNS or folded(text) in COUNTING
            if (known and not grid.text(row, column).strip()) or is_write_in(text):
                return line
    return row


def _by_people(grid: Grid, contests: Sequence[Contest]) -> tuple[list[tuple[int, Contest]], int]:
    """Find one row that names all candidates of one contest, then all of the next; somebody may stand in several."""
    narrowest = sum(sorted(len(contest.candidates) for contest in contests)[:2])
    if grid.columns < narrowest:
        return [], 0
    for row in sorted({*rows_naming(grid, contests), *grid.rows_with(named_answer, WITHIN, digits=False)}):
        texts = [(named_answer(text) or (text,))[0] for text in grid.row_texts(row)]
        named = [at for at, text in enumerate(texts) if text.strip() and stands(text, contests)]
        once = [at for at in named if not at or texts[at] != texts[at - 1]]  # a name may stand over each of its answers
        texts = _with_their_offices(grid, row, texts, named, contests)
        found = in_turn(texts, named, contests) or in_turn(texts, once, contests)
        if len(found) != 1 or len(found[0]) < 2:
            continue
        starts = found[0]
        if not any("另选" in folded(text) for text in texts[: starts[0][0]]):
            return [*starts], _first_heading_row(grid, row)
    return [], 0


def against_their_offices(grid: Grid, contests: Sequence[Contest]) -> Iterator[Problem]:
    """Refuse names that part into contests by their order, but not by the offices written beside them (T685)."""
    for row in rows_naming(grid, contests):
        texts = grid.row_texts(row)
        named = [at for at, text in enumerate(texts) if text.strip() and stands(text, contests)]
        called = _with_their_offices(grid, row, texts, named, contests)
        both = [at for at in named if called[at] != texts[at]]
        if both and not in_turn(called, named, contests):
            found = say("{name}旁边写的职务，与他排在哪一种选票的候选人里不合", name=texts[both[0]].strip())
            yield error("T685", grid.place(row, both[0]), found, say("每种选票各用一张工作表，以所选职务为名"))


def _with_their_offices(
    grid: Grid, row: int, texts: Sequence[str], named: Sequence[int], contests: Sequence[Contest]
) -> list[str]:
    """Return headings with the office in brackets where one name has another over or under each of its columns."""
    found, columns = [*texts], defaultdict[str, list[int]](list)
    for at in named:
        columns[name_key(texts[at])].append(at)
    for line, (name, own) in product((max(row - 1, 0), row + 1), columns.items()):
        offices = {one.office: at for at in own if (one := titled(grid.text(line, at), contests))}
        for office, at in offices.items() if len(offices) == len(own) > 1 else ():
            found[at] = texts[at] if normalise(texts[at]).note else f"{name}（{office}）"
    return found


def in_turn(
    texts: Sequence[str], named: Sequence[int], contests: Sequence[Contest], every: Sequence[Contest] = ()
) -> list[tuple[tuple[int, Contest], ...]]:
    """Return every way to read names as all candidates of one contest, then all of another, and so on: where each
    contest begins. `named` are the columns of the names; `every` contest there is, where some are placed already."""
    if not named:
        return [()]
    found = []
    for contest in contests:
        mine = named[: len(contest.candidates)]
        own = [texts[column] for column in mine if not of_another(texts[column], contest, every or contests)]
        if own and hits(own, keys_of(contest)) == len(contest.candidates):
            rest = in_turn(
                texts, named[len(mine) :], [other for other in contests if other is not contest], every or contests
            )
            found += [((mine[0], contest), *following) for following in rest]
    return found
