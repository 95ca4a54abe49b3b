"""Layout *long* (逐格): one row for each mark (票号, 候选人, 符号), as databases export."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

import numpy as np

from tally.ballots.ballot_columns import BALLOT_COLUMNS
from tally.ballots.ballot_numbers import in_short, number_key, unlike_numbers
from tally.ballots.foot import above_foot
from tally.ballots.heading_words import WRITE_IN, folded
from tally.ballots.headings import double_column, unheaded
from tally.ballots.headings_astray import ballots_above
from tally.ballots.layouts.arranging import Matrix, spread
from tally.ballots.layouts.forms.numbering import rival_numbers
from tally.ballots.layouts.layout import (
    WITHIN,
    Part,
    Setting,
    best_contest,
    keys_of,
    kind_of,
    last_filled,
)
from tally.ballots.layouts.lists.named_amiss import approved_unnamed, misnumbered, strayed
from tally.ballots.layouts.office_titles import titled
from tally.ballots.suspicion import each, suspicious
from tally.ballots.unfollowed.unread_columns import unused_columns
from tally.domain.election import Contest, Method
from tally.domain.legend import Mark, read_mark
from tally.domain.message import say
from tally.domain.problem import Problem, error, warning
from tally.domain.remedies import CHECK_THESE_BALLOTS
from tally.names.brackets import sets_apart
from tally.names.normalise import find_person, normalise
from tally.names.titles import is_likely_name
from tally.sheets.grid import Grid

SIGNS = frozenset({"符号", "画票", "意见", "标记", "票", "选择", "mark", "sign", "vote"})
_PLACE_IN_THE_LIST = ("候选人序号", "候选人编号", "候选人号", "候选人id")
NEEDED = ("number", "person", "sign")
# Here 整票无效 is a row of its own, and 票数 beside a mark may be that mark's votes.
_BESIDE = tuple(kind for kind in BALLOT_COLUMNS if kind not in ("number", "void", "times"))


def long(grid: Grid, contests: Sequence[Contest], setting: Setting) -> list[Part]:
    """Find the heading row 票号, 候选人, 符号 and gather each ballot's marks.

    Problems: T362 a candidate nobody is, T331, T332, T334 columns that are not read,
    T363 one candidate twice on a ballot, T364 a row without 票号 or candidate, or a ballot without a row,
    T365 a contest nobody knows.
    """
    row, places = headings_of(grid)
    if row is None:
        return []
    grid = spread(grid, row + 1, [at for kind, at in places.items() if kind in ("number", "contest")])
    columns = list(places.values())
    rows = np.arange(row + 1, last_filled(grid, columns) + 1, dtype=np.int64)
    rows, remarks = above_foot(grid, rows, places["number"], [places["person"], places["sign"]])
    problems = [*remarks, *suspicious(grid, rows, columns), *unread_columns(grid, row, rows, places)]
    problems += ballots_above(grid, row, places["number"], [places["person"]])
    problems += _pasted_aside(grid, int(rows[-1]) + 1 if len(rows) else row + 1, places, contests, setting.method)
    per_contest: dict[str, list[int]] = {}
    if "contest" in places:
        known = {code: titled(grid.texts[code], contests) for code in set(grid.codes[places["contest"], rows].tolist())}
        for at, code in enumerate(grid.codes[places["contest"], rows].tolist()):
            contest = known[code]
            if contest is None:
                problems.append(_unknown_contest(grid, int(rows[at]), places["contest"]))
            else:
                per_contest.setdefault(contest.id, []).append(at)
    else:
        people = {grid.texts[code] for code in set(grid.codes[places["person"], rows].tolist())}
        named = contests[0] if len(contests) == 1 and people else best_contest(people, contests)
        if named is None:
            return []
        per_contest[named.id] = list(range(len(rows)))
    parts = [
        _part(grid, contest, rows[per_contest[contest.id]], row, places, setting.method)
        for contest in contests
        if contest.id in per_contest
    ]
    if not parts:
        return []
    return [parts[0].saying(*problems), *parts[1:]]


def headings_of(grid: Grid) -> tuple[int | None, dict[str, int]]:
    """Return the row with the headings of 票号, 候选人 and 符号, and where they stand."""
    for row in grid.rows_with(lambda text: folded(text) in SIGNS, WITHIN, digits=False):
        places: dict[str, int] = {}
        for column, text in enumerate(grid.row_texts(row)):
            kind = "sign" if folded(text) in SIGNS else kind_of(text)
            if kind in (*NEEDED, "contest", *_BESIDE):
                places.setdefault(kind, column)
        if all(kind in places for kind in NEEDED):
            return row, places
    return None, {}


def unread_columns(grid: Grid, row: int, rows: np.ndarray, places: Mapping[str, int]) -> list[Problem]:
    """Refuse a column that says something of a ballot and would not be read (T331), one twice (T332) or without a
    heading (T334); of others that hold something say that they were not read (T255)."""
    problems: list[Problem] = []
    unread: list[int] = []
    for column, text in enumerate(grid.row_texts(row)):
        heading = folded(text)
        if column in places.values() or not any(grid.text(line, column).strip() for line in rows.tolist()):
            continue
        kind = "sign" if heading in SIGNS else kind_of(text)
        if not heading:
            problems += unheaded(grid, row, column)
        elif kind in places:
            problems.append(double_column(grid, row, column))
        elif kind or heading.startswith(WRITE_IN):
            problems.append(_unread(grid, row, column))
        else:
            unread.append(column)
    named = (column for column in unread if "票" in grid.text(row, column))  # any other number counts the rows
    return [*problems, *unused_columns(grid, row, unread), *rival_numbers(grid, row, places["number"], named)]


def _pasted_aside(
    grid: Grid, end: int, places: Mapping[str, int], contests: Sequence[Contest], method: Method
) -> Iterator[Problem]:
    """Refuse rows from the table's `end` on that have a number, a candidate and a sign in other columns (T334)."""
    if end >= grid.rows:
        return
    number, person, sign = (places[kind] - places["person"] for kind in NEEDED)
    named = grid.told(lambda text: any(find_person(text, keys_of(one)) is not None for one in contests))
    signed = grid.told(lambda text: text.strip() and read_mark(text, method.legend, method.foreign_marks) is not None)
    for column in range(-min(number, person, sign), grid.columns - max(number, person, sign)):
        numbers, names, signs = (grid.codes[column + step, end:] for step in (number, person, sign))
        rows = np.flatnonzero(named[names] & signed[signs] & ~grid.blank()[numbers]) + end
        if len(rows) and column != places["person"]:
            found = say("表的下面另有{count}行像是选票，不在表头的那几列里", count=len(rows))
            yield error(
                "T334", grid.place(int(rows[0]), column), found, say("是选票的，移到表头下面；不是的，移到另一张工作表")
            )
            return


def _part(grid: Grid, contest: Contest, rows: np.ndarray, row: int, places: dict[str, int], method: Method) -> Part:
    keys = keys_of(contest)
    problems: list[Problem] = []
    number, person, sign = (places[kind] for kind in NEEDED)
    first: dict[int | str, int] = {}  # a 票号 as it is compared → its ballot
    order: list[int] = []
    misspelt: set[str] = set()  # where the ballots with such a name begin
    cells: dict[tuple[int, str], int] = {}
    beside: dict[str, dict[int, int]] = {
        kind: {} for kind in _BESIDE if kind in places
    }  # a ballot → its first row with it
    for line in rows.tolist():
        ballot_number, name = grid.text(line, number), grid.text(line, person).strip()
        if not ballot_number.strip() or (not name and grid.text(line, sign).strip()):
            problems.append(_incomplete(grid, line, number))
            continue
        key = number_key(ballot_number)
        if key not in first:
            first[key] = len(order)
            order.append(line)
        for kind, lines_of in beside.items():
            if text := grid.text(line, places[kind]).strip():
                before, meaning = lines_of.setdefault(first[key], line), BALLOT_COLUMNS[kind].meaning
                if meaning and meaning(text) != meaning(grid.text(before, places[kind]).strip()):
                    problems.append(_twice(grid, line, places[kind], before))
        if not name:
            continue  # a ballot without any mark has one row with its 票号
        heading = _heading(name, keys, contest)
        if heading is None:
            problems.append(_stranger(grid, line, person, contest))
            misspelt.add(grid.place(order[first[key]], number))
            continue
        if (first[key], heading) in cells:
            problems.append(_twice(grid, line, person, cells[first[key], heading]))
            continue
        cells[first[key], heading] = line
    marks = [line for (_, heading), line in cells.items() if not (heading.startswith(WRITE_IN) or kind_of(heading))]
    missing = _missing(grid, contest, places, order, cells, method)
    problems += (replace(one, follows=one.place in misspelt) for one in missing)
    problems += () if missing else strayed(grid, rows[np.isin(rows, marks)], number)
    listed = next((at for at, text in enumerate(grid.row_texts(row)) if folded(text) in _PLACE_IN_THE_LIST), None)
    problems += (*misnumbered(grid, rows, [person], keys, listed), *_undrawn(grid, contest, sign, cells, method))
    matrix = Matrix(grid, np.array(order, dtype=np.int64), row)
    matrix.take("票号", number)
    headings = [candidate.name for candidate in contest.candidates]
    positions = sorted({heading for _, heading in cells} - set(headings))
    under: dict[str, dict[int, int]] = {}
    for (ballot, heading), line in cells.items():
        under.setdefault(heading, {})[ballot] = line
    for heading in (*headings, *positions):
        codes = np.full(len(order), matrix.code(""), dtype=np.int32)
        lines = matrix.rows.copy()
        for ballot, at in under.get(heading, {}).items():
            codes[ballot], lines[ballot] = grid.codes[sign, at], at
        matrix.add(heading, codes, sign, lines)
    for kind, lines_of in beside.items():
        said = np.array([lines_of.get(ballot, line) for ballot, line in enumerate(order)], dtype=np.int64)
        matrix.add(BALLOT_COLUMNS[kind].heading, grid.codes[places[kind], said], places[kind], said)
    if "remark" not in places:
        blank = np.full(len(order), matrix.code(""), dtype=np.int32)
        marked = {ballot for ballot, _ in cells}
        for ballot in range(len(order)):
            if ballot not in marked:
                blank[ballot] = matrix.code("空白票")
        unmarked = [line for ballot, line in enumerate(order) if ballot not in marked]
        problems += unlike_numbers(grid, number, unmarked, [order[ballot] for ballot in sorted(marked)])
        matrix.add("备注", blank, number)
    return Part(contest, "long", matrix.grid(), problems=tuple(each(problems, lambda problem: problem)))


def _missing(
    grid: Grid,
    contest: Contest,
    places: Mapping[str, int],
    order: Sequence[int],
    cells: Mapping[tuple[int, str], int],
    method: Method,
) -> list[Problem]:
    """Refuse ballots without a row of some candidate (T364) where most have a row of everybody, and abstentions are
    written out: a row was deleted, or a mistyped 票号 makes two ballots of one. Where nobody is seen to abstain, those
    rows may be the abstentions, which is said."""
    people = [candidate.name for candidate in contest.candidates]
    marked = {ballot for ballot, heading in cells if heading in people}
    lacking = [(ballot, name) for ballot in sorted(marked) for name in people if (ballot, name) not in cells]
    whole = len(marked) - len({ballot for ballot, _ in lacking})
    if not lacking or 2 * whole <= len(marked):
        return []
    signs = {grid.text(line, places["sign"]).strip() for line in cells.values()}
    if not any(not sign or read_mark(sign, method.legend, method.foreign_marks) is Mark.ABSTAIN for sign in signs):
        numbers = in_short([grid.text(order[at], places["number"]).strip() for at in dict(lacking)])
        found = say("有几张票少了候选人的行，少的按没有画符号计：票号{numbers}", numbers=numbers)
        remedy = say("对照选票：不是没有画符号，而是删去或漏录的，补上这些行")
        return [warning("T364", grid.place(order[lacking[0][0]], places["number"]), found, remedy)]
    return each(
        lacking,
        lambda cell: error(
            "T364",
            grid.place(order[cell[0]], places["number"]),
            say("这张票没有“{name}”的一行，别的票都有", name=cell[1]),
            say("核对票号；空白的也写一行"),
        ),
    )


def _undrawn(
    grid: Grid, contest: Contest, sign: int, cells: Mapping[tuple[int, str], int], method: Method
) -> Iterator[Problem]:
    """Warn of a few rows without a sign (T364) where people beside whom nothing was drawn have no row otherwise."""
    people = {who.name: at for at, who in enumerate(contest.candidates)}
    lines = [line for (_, heading), line in cells.items() if heading in people]
    rowless = len({ballot for ballot, _ in cells}) * len(people) - len(lines)
    drawn = {ballot for (ballot, _), line in cells.items() if grid.text(line, sign).strip()}  # others are blank: T684
    own = (line for (ballot, heading), line in cells.items() if heading in people and ballot in drawn)
    bare = [line for line in own if not grid.text(line, sign).strip()]
    if 0 < 4 * len(bare) < min(rowless, len(lines)):
        shown = tuple(grid.address(line, sign) for line in bare[:3])
        found = say("有{count}行写了候选人，没有写符号，已按没有画符号计：{cells}", count=len(bare), cells=shown)
        yield warning("T364", grid.place(), found, CHECK_THESE_BALLOTS)
    if method.legend.empty is Mark.APPROVE:
        yield from approved_unnamed(grid, contest, {people[name] for _, name in cells if name in people})


def _heading(name: str, keys: Mapping[str, int], contest: Contest) -> str | None:
    """Return the column a row's name means: a candidate's, or one of the columns a matrix has besides."""
    index = find_person(name, keys)
    if index is not None:
        return contest.candidates[index].name
    bare = folded(name)
    box = bare.startswith("另选他人") and not (is_likely_name(normalise(name).note) or sets_apart(name))
    return bare if box or kind_of(bare) == "void" else None


def _stranger(grid: Grid, row: int, column: int, contest: Contest) -> Problem:
    return error(
        "T362",
        grid.place(row, column),
        say("“{name}”不是{office}的候选人", name=grid.text(row, column).strip()[:20], office=contest.office),
        say("改正姓名；另选他人写作 另选他人1，姓名填在符号一列"),
    )


def _unread(grid: Grid, row: int, column: int) -> Problem:
    return error(
        "T331",
        grid.place(row, column),
        say("逐格录入的表不读“{heading}”一列", heading=grid.text(row, column).strip()[:20]),
        say("整票无效、另选他人写在候选人一列，各占一行；一张票一个票号，不写张数"),
    )


def _twice(grid: Grid, row: int, column: int, first: int) -> Problem:
    return error(
        "T363",
        grid.place(row, column),
        say("这张票的这一格在第{row}行已经有了", row=first + 1),
        say("核对选票，一张票上每名候选人只写一行"),
    )


def _incomplete(grid: Grid, row: int, column: int) -> Problem:
    return error("T364", grid.place(row, column), say("这一行缺少票号或候选人"), say("补上；不是选票的内容请移到别处"))


def _unknown_contest(grid: Grid, row: int, column: int) -> Problem:
    return error(
        "T365",
        grid.place(row, column),
        say("没有“{contest}”这种选票", contest=grid.text(row, column).strip()[:20]),
        say("写 election.toml 里的 office 或 id"),
    )
