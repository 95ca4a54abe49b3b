"""Layout *side by side* (并排): several contests on one sheet, a merged heading with the office over each."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import pairwise

import numpy as np

from tally.ballots.ballot_columns import BALLOT_COLUMNS, is_of_the_row
from tally.ballots.headings import COUNTING, WRITE_IN, folded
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
from tally.ballots.layouts.names import names
from tally.ballots.layouts.table import matrix
from tally.ballots.layouts.three_columns import three_columns
from tally.ballots.layouts.three_headings import named_answer
from tally.ballots.remarks import names_contest, says_blank
from tally.domain.election import Contest
from tally.domain.message import say
from tally.domain.problem import Problem, error
from tally.names.normalise import normalise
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
    else:
        starts = _from_their_numbers(grid, row, starts)
    if len(starts) < 2:
        return []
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
    numbered = _numbered_otherwise(grid, row, starts[0][0], shared["number"]) if "number" in shared else ()
    unclear = (*_whose(grid, row, starts, by_office), *_whose_times(grid, row, starts[0][0], shared))
    return [*parts[:-1], parts[-1].saying(*unclear, *numbered)]


def _whose_times(grid: Grid, row: int, first: int, shared: Mapping[str, int]) -> list[Problem]:
    """Refuse 张数 before the `first` contest where it stands more than once: nobody can tell whose it is."""
    lines = range(row, min(row + 3, grid.rows))
    cells = [(line, at) for at in range(first) for line in lines if kind_of(grid.text(line, at)) == "times"]
    found, remedy = say("“张数”不止一列，分不清各是哪种选票的"), say("每种选票放一张工作表，各带自己的“张数”一列")
    return [error("T332", grid.place(*cells[0]), found, remedy)] if cells and "times" not in shared else []


def _of_the_row(grid: Grid, row: int) -> dict[str, int]:
    """Return the columns that say something of a whole row, by kind, where there is one of a kind."""
    found: dict[str, list[int]] = {kind: [] for kind in BALLOT_COLUMNS if is_of_the_row(kind)}
    for column in range(grid.columns):
        kinds = {kind_of(grid.text(line, column)) for line in range(row, min(row + 3, grid.rows))}
        for kind in kinds & found.keys():
            found[kind].append(column)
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


def _whose(grid: Grid, row: int, starts: Sequence[tuple[int, Contest]], by_office: bool) -> list[Problem]:
    """Refuse what stands before all contests, or behind the last one alone without its office over it.

    整票无效 there may be meant of every contest's ballot, and a name written in as well.
    """
    first, last = starts[0][0], starts[-1][0]
    covered = {
        column
        for area in grid.merged
        if by_office and area.first_row <= row <= area.last_row and area.first_column >= last
        for column in range(area.first_column, area.last_column + 1)
    }
    kinds = {column: kind for column in range(grid.columns) if (kind := _shared_kind(grid, row, column))}
    before = {column for column in kinds if column < first}
    before |= _before_everybody(grid, row, kinds, starts[0][1])
    own = {kind for column, kind in kinds.items() if first <= column < last}
    behind = {column for column, kind in kinds.items() if column >= last and column not in covered and kind not in own}
    leading = {kinds[column] for column in before}  # then each may begin a contest
    between = {column for column, kind in kinds.items() if kind in leading}
    between |= {column for column in kinds if first < column < last and not grid.codes[column - 1].any()}  # set apart
    titled = {column for column in kinds if by_office and grid.text(row, column).strip()}
    between |= {
        column
        for column in titled
        if any(names_contest(grid.text(row, column), one) for _, one in starts[:-1]) and column > last
    }
    contests = [contest for _, contest in starts]
    others = {
        column
        for (start, contest), (stop, _) in pairwise([*starts, (grid.columns, contests[0])])
        for column in range(start, stop)
        for line in range(row, row + (3 if column in kinds else 1))
        if _of_another(grid.text(line, column), contest, contests)
    }
    filled = ((column, _first_filled(grid, row, column)) for column in sorted(before | behind | between | others))
    return [
        error(
            "T331",
            grid.place(line, column),
            say("分不清这一列是哪一种选票的：{text}", text=grid.text(line, column).strip()[:20]),
            say("每种选票都加上这样的一列，没有内容的空着，各紧接在自己的候选人后面；或者每种选票各用一张工作表"),
        )
        for column, line in filled
        if line is not None
    ]


def _before_everybody(grid: Grid, row: int, kinds: Mapping[int, str], first: Contest) -> set[int]:
    """Return the only 整票无效 if it stands before the first candidate: a title in the corner does not claim it."""
    void = [column for column, kind in kinds.items() if kind == "void"]
    left = (grid.text(line, at) for column in void for at in range(column) for line in range(row, row + 3))
    return (
        {*void}
        if len(void) == 1 and not any(who.key in folded(text) for text in left for who in first.candidates)
        else set()
    )


def _numbered_otherwise(grid: Grid, row: int, first: int, numbers: int) -> Iterator[Problem]:
    """Refuse a 序号 among the contests that is not the one 票号: a ruling would meet another ballot by each."""
    for line in range(row, min(row + 3, grid.rows)):
        for column in range(max(first, numbers) + 2, grid.columns - 1):
            if folded(grid.text(line, column)) in COUNTING:
                own, common = (grid.codes[at, line + 1 :] for at in (column, numbers))
                if ((own != common) & (own != 0) & (common != 0)).any():
                    found = say("这一列的序号与前面的票号不同，分不清后一种选票按哪一列编号")
                    remedy = say("是它自己的票号的，表头改为“票号”；不是的，删去这一列")
                    yield error("T331", grid.place(line, column), found, remedy)


def _shared_kind(grid: Grid, row: int, column: int) -> str:
    for line in range(row, min(row + 3, grid.rows)):
        kind = kind_of(grid.text(line, column))
        if kind in BALLOT_COLUMNS and BALLOT_COLUMNS[kind].on_the_paper:
            return kind
        if folded(grid.text(line, column)).startswith(WRITE_IN):
            return "write-in"
    return ""


def _first_filled(grid: Grid, row: int, column: int) -> int | None:
    """Return the first row of ballots in which a column holds something besides its heading."""
    filled = [line for line in range(row, grid.rows) if grid.text(line, column).strip()]
    headings = [line for line in filled[:1] if kind_of(grid.text(line, column)) or "另选" in grid.text(line, column)]
    return next((line for line in filled if line not in headings), None)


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


def _from_their_numbers(grid: Grid, row: int, starts: Sequence[tuple[int, Contest]]) -> list[tuple[int, Contest]]:
    """Let each contest begin at its own 票号, where every one has that before its office and behind the last people."""
    found, contests = [], [contest for _, contest in starts]
    for start, contest in starts:
        for column in range(start, -1, -1):
            headings = [grid.text(line, column) for line in (row + 1, row + 2)]
            if "number" in map(kind_of, headings):
                found.append((column, contest))
                break
            if column < start and any(stands(text, contests) for text in headings if text.strip()):
                break
    return found if len({at for at, _ in found}) == len(starts) else [*starts]


def _with_number(texts: Sequence[str], first: int) -> int:
    """Return where a contest begins: at the 票号 right before its candidates, where several contests have their own."""
    several = sum(kind_of(text) == "number" for text in texts) > 1
    return first - 1 if several and first and kind_of(texts[first - 1]) == "number" else first


def _by_people(grid: Grid, contests: Sequence[Contest]) -> tuple[list[tuple[int, Contest]], int]:
    """Find one row that names all candidates of one contest, then all of the next; somebody may stand in several."""
    narrowest = sum(sorted(len(contest.candidates) for contest in contests)[:2])
    if grid.columns < narrowest:
        return [], 0
    for row in sorted({*rows_naming(grid, contests), *grid.rows_with(named_answer, WITHIN, digits=False)}):
        texts = [(named_answer(text) or (text,))[0] for text in grid.row_texts(row)]
        named = [at for at, text in enumerate(texts) if text.strip() and stands(text, contests)]
        once = [at for at in named if not at or texts[at] != texts[at - 1]]  # a name may stand over each of its answers
        found = in_turn(texts, named, contests) or in_turn(texts, once, contests)
        if len(found) != 1 or len(found[0]) < 2:
            continue
        starts = found[0]
        if not any("另选他人" in folded(text) for text in texts[: starts[0][0]]):
            return [(_with_number(texts, first), contest) for first, contest in starts], row
    return [], 0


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
        own = [texts[column] for column in mine if not _of_another(texts[column], contest, every or contests)]
        if own and hits(own, keys_of(contest)) == len(contest.candidates):
            rest = in_turn(
                texts, named[len(mine) :], [other for other in contests if other is not contest], every or contests
            )
            found += [((mine[0], contest), *following) for following in rest]
    return found


def _of_another(heading: str, contest: Contest, contests: Sequence[Contest]) -> bool:
    """Tell whether the note behind a heading says that it is of another contest: 白露（纪委）."""
    note = normalise(heading).note
    said = [one for one in contests if note.removesuffix("委员") == one.office.removesuffix("委员")]
    return bool(note and said) and contest not in said
