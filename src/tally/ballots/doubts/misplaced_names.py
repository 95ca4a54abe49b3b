"""Names that may stand over another's marks (姓名错位): the names alone were sorted or pasted over, or a cell has two.

The marks and figures cannot show it. What else the sheet says beside a name can.
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import pairwise

import numpy as np

from tally.ballots.heading_words import HEADER_WITHIN
from tally.domain.election import Contest
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.names.normalise import name_key, normalise
from tally.names.titles import LONGEST, LONGEST_TOLD
from tally.sheets.grid import Grid

_NEAR = 4  # cells behind or below a name
_ROUND = ((0, 1), (1, 0), (-1, 0))  # behind, below, above
_LEADERS = 3  # a secretary and two deputies may stand first
_GENDERS = ("男", "女")
_BY_STROKES = regex("(?<![不未没非])[按以依]照?姓[氏名]笔[画划]")


def misplaced_names(grid: Grid, contest: Contest) -> Iterator[Problem]:
    """Warn where two candidates have, by their names, the position that the list gives another (T219)."""
    owners = {who.position: who for who in contest.candidates if who.position}
    if len(owners) < 2 or not grid.told(lambda text: text in owners or _bracketed(text) in owners).any():
        return
    people = {who.key: who for who in contest.candidates if who.position}
    named = grid.told(lambda text: len(text) <= LONGEST_TOLD and name_key(text) in people)
    cells = np.argwhere(named[grid.codes])[: 4 * len(people)].tolist()
    for down, right in _ROUND:
        astray = []
        for column, row in cells:
            who = people[name_key(grid.text(row, column))]
            near = _near(grid, row, column, down, right)
            if who.position not in near and (other := next((text for text in near if text in owners), "")):
                astray.append((grid.place(row, column), who.name, other))
        if len({name for _, name, _ in astray}) > 1:
            where, name, position = astray[0]
            found = say(
                "{name}的旁边写着“{position}”，名单里这是{other}的职务；票照姓名计入了",
                name=name,
                position=position,
                other=owners[position].name,
            )
            yield warning("T219", where, found, say("对照选票，看姓名是不是单独排过序、粘贴错了行；没有错的不用改"))
            return


def _near(grid: Grid, row: int, column: int, down: int, right: int) -> list[str]:
    """Return what stands in the brackets of a name, and in the next cells one way."""
    cells = ((row + down * step, column + right * step) for step in range(1, _NEAR + 1))
    return [_bracketed(grid.text(row, column)), *(grid.text(*cell) for cell in cells if cell[0] >= 0)]


def _bracketed(text: str) -> str:
    return normalise(text).note if text.endswith((")", "）")) and len(text) <= LONGEST_TOLD else ""


def of_other_gender(grid: Grid, contest: Contest) -> Iterator[Problem]:
    """Warn where a man of the list has 女 beside or below his name and a woman 男 (T219). One alone is a slip there."""
    people = {who.key: who for who in contest.candidates if who.gender in _GENDERS}
    if not people or not any("女" in text for text in grid.texts):
        return
    named = grid.told(lambda text: len(text) <= LONGEST_TOLD and name_key(text) in people)
    cells = np.argwhere(named[grid.codes])[: 4 * len(people)].tolist()
    for down, right in _ROUND:
        astray: dict[str, tuple[str, str]] = {}
        for column, row in cells:
            who = people[name_key(grid.text(row, column))]
            near = _near(grid, row, column, down, right)
            if (said := next((text for text in near if text in _GENDERS), who.gender)) != who.gender:
                astray.setdefault(said, (grid.place(row, column), who.name))
        if len(astray) == len(_GENDERS):
            (where, man), (_, woman) = astray["女"], astray["男"]
            found = say("{man}的旁边写着“女”，{woman}的写着“男”，与名单相反；票照姓名计入了", man=man, woman=woman)
            yield warning("T219", where, found, say("对照选票，看姓名是不是单独排过序、粘贴错了行；没有错的不用改"))
            return


def numbered_otherwise(grid: Grid, contest: Contest) -> Iterator[Problem]:
    """Warn where the names stand in a column, each behind its 序号, and these are in no order (T219)."""
    people = {who.key for who in contest.candidates}
    named = grid.told(lambda text: len(text) <= LONGEST and name_key(text) in people)[grid.codes[: 1 + _NEAR]]
    for column in (at for at in range(1, len(named)) if named[at].sum() == len(people)):
        rows = np.flatnonzero(named[column]).tolist()
        numbers = [grid.text(row, column - 1).strip().rstrip(".、") for row in rows]
        in_order = [str(at) for at in range(1, len(rows) + 1)]
        ranks = any("名" in text and "姓" not in text for text in grid.column_texts(column - 1, 0)[: rows[0]][-1:])
        if numbers != in_order and {*numbers} == {*in_order} and not ranks:
            row = next(row for row, one, due in zip(rows, numbers, in_order, strict=True) if one != due)
            found = say("姓名前面的序号，与各行的先后不同；已照姓名计")
            remedy = say("对照选票，看姓名是不是单独排过序、粘贴错了行；没有错的不用改")
            yield warning("T219", grid.place(row, column - 1), found, remedy)


def not_by_strokes(grid: Grid, contest: Contest) -> Iterator[Problem]:
    """Warn where a sheet says that its names are in stroke order, and behind the leaders they are not (T219).

    `contest` has the sheet's order. Only the surnames' numbers of strokes are compared: ties are settled in many ways.
    """
    if not grid.rows_with(_BY_STROKES.search, HEADER_WITHIN, digits=False):
        return
    from tally.names.strokes import StrokeTable

    counts = StrokeTable.load().counts
    rest = [who for who in contest.candidates[_LEADERS:] if who.key[:1] in counts]
    for before, who in pairwise(rest):
        if counts[before.key[0]] > counts[who.key[0]]:
            found = say(
                "表上写着按姓氏笔画排，{before}却在{name}前面：选票要是按笔画排的，照位置录入就录错了人",
                before=before.name,
                name=who.name,
            )
            yield warning("T219", grid.place(), found, say("拿几张原票对照：照位置录的，改正表头；照姓名录的，不用改"))
            return


def fetched_names(grid: Grid, contest: Contest) -> Iterator[Problem]:
    """Warn where every name is a formula, and what stands at it is typed (T219): the names follow their source
    whenever that is sorted, and the marks or figures stay."""
    if not grid.formula_cells:
        return
    people = {who.key for who in contest.candidates}
    named = grid.told(lambda text: len(text) <= LONGEST and name_key(text) in people)
    cells = [(row, column) for column, row in np.argwhere(named[grid.codes])[: 4 * len(people)].tolist()]
    if len(cells) < 2 or any(grid.cell_of(*cell) not in grid.formula_cells for cell in cells):
        return
    down, right = (1, 0) if cells[0][0] == cells[1][0] else (0, 1)
    after = ((row + down * step, column + right * step) for row, column in cells for step in range(1, _NEAR + 1))
    worked_out = [grid.cell_of(*cell) in grid.formula_cells for cell in after if grid.text(*cell).strip()]
    if 2 * sum(worked_out) < len(worked_out):
        found = say("姓名是公式取来的：来源在录入以后排过序、挪过的，票就安错了人")
        remedy = say("拿一两张原票对照；对得上，把姓名粘贴为数值")
        yield warning("T219", grid.place(*cells[0]), found, remedy)


def two_names(grid: Grid, contest: Contest) -> Iterator[Problem]:
    """Warn where the line that heads the candidates' marks names two of them in one cell (T219): a cell shows only
    what fits into it, and that may be the name that was not read."""
    keys = [who.key for who in contest.candidates]
    own = [key for key in keys if sum(key in other for other in keys) == 1]

    def named(text: str) -> list[str]:
        bare = "".join(text.split())
        return [key for key in own if key in bare]

    twice = grid.told(lambda text: len(text) > 3 and len(named(text)) == 2)
    for column, row in np.argwhere(twice[grid.codes])[: len(keys)].tolist() if twice.any() else ():
        lines = (grid.row_texts(row), grid.column_texts(column, 0))
        heads = ([*filter(None, map(named, line))] for line in lines)
        if any(len(line) == len(keys) and len({*map(tuple, line)}) >= len(own) - 1 for line in heads):
            names = tuple(named(grid.text(row, column)))
            found = say("这一格写着两名候选人：{names}；它的票只计给了其中一人", names=names)
            yield warning("T219", grid.place(row, column), found, say("点开这一格，只留一个姓名"))
            return
