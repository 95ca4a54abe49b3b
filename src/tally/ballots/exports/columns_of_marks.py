"""Exports with one ballot per row and a column of marks (0 and 1) for each candidate: form *columns*.

What the cells of an export's columns of marks say, as numbers.
"""

from __future__ import annotations

from collections.abc import Container, Mapping, Sequence
from dataclasses import replace

import numpy as np

from tally.ballots.exports.choices import Choices, Values, left_out, plain_choices, pool, ranked_choices, which
from tally.ballots.exports.headed_columns import (
    Headed,
    columns_of,
    contest_groups,
    heading_row,
    people_row,
)
from tally.ballots.exports.unprofiled import (
    SAYS_NOTHING,
    crosses_for,
    holds_names,
    of_which_contest,
    other_people,
    typed_columns,
    unopposed,
    untyped_rows,
)
from tally.ballots.foot import without_foot
from tally.ballots.headings import without_column
from tally.ballots.heaps.equal_ballots import ballots_of_rows, withheld
from tally.ballots.layouts.arranging import Matrix
from tally.ballots.layouts.layout import (
    ABSTAIN,
    APPROVE,
    OPPOSE,
    WITHIN,
    Part,
    Setting,
    hits,
    keys_of,
    last_filled,
)
from tally.ballots.suspicion import each, suspicious
from tally.domain.election import Contest
from tally.domain.message import say
from tally.domain.problem import Problem, error, info, warning
from tally.folder.profiles import Profile, fold_label
from tally.names.normalise import find_person
from tally.sheets.grid import Codes, Grid, Rows


def columns_of_marks(grid: Grid, contests: Sequence[Contest], setting: Setting, profile: Profile) -> list[Part]:
    """Arrange each contest's columns; a ballot whose cells are all `absent` does not carry the contest.

    Problems: T381 a contest whose columns cannot be told, T382 a cell that the profile does not read, T383 a mark in a
    column of the contest that is no candidate's, T385 a number of ballots that is none, T386 choices in order without
    `count`, T325 (info) rows that stand for several ballots, T388 (a warning) write-ins without a name, T389 (info) a
    choice that was not counted, T257 (a warning) other seats.
    """
    row = heading_row(grid, profile) if profile.heading else None
    row = people_row(grid, contests) if row is None else row
    if row is None or row < max(profile.contest_row, profile.people_row):
        return []
    groups = contest_groups(grid, profile, row)
    parts = []
    people = [headed.person for headed in groups.get("", ())]
    here = [one for one in contests if 2 * hits(people, keys_of(one)) > len(one.candidates)]  # a file for each contest
    for contest in here or contests:
        columns = columns_of(groups, profile, contest)
        if columns is None:
            if len(contests) == 1 or not profile.names_contests:
                parts.append(
                    Part(contest, "columns", problems=(_untold(grid, row, contest, [*groups]),), profile=profile.id)
                )
            continue
        parts.append(_part(grid, profile, row, contest, columns, setting, alone=len(here) < 2))
    return parts


def _part(
    grid: Grid, profile: Profile, row: int, contest: Contest, headed: Sequence[Headed], setting: Setting, *, alone: bool
) -> Part:
    count = setting.choices or profile.count
    people, ranked = row - profile.people_row, profile.ranks or any(headed_column.rank > 1 for headed_column in headed)
    if ranked and not count:
        return Part(contest, "columns", problems=(which(grid, people, headed[0].column),), profile=profile.id)
    used = [headed_column for headed_column in headed if headed_column.rank == 1 or count != "first"]
    own, pools, strangers, problems = _whose(grid, profile, people, contest, used)
    problems += without_column(grid, people, contest, dict.fromkeys(own.values(), 0))
    if problems:
        return Part(contest, "columns", problems=tuple(problems), profile=profile.id)
    number, weight = column_called(grid, row, profile.number), column_called(grid, row, profile.weight)
    places = [*own, *pools]
    looked_at = [*places, *(column for column in (number, weight) if column is not None)]
    rows = np.arange(row + 1, last_filled(grid, range(grid.columns)) + 1, dtype=np.int64)
    rows, remarks = without_foot(grid, rows, number, [*own])
    problems += [*remarks, *suspicious(grid, rows, looked_at)]
    weighted, remarks = ballots_of_rows(grid, weight, rows, contest)
    problems += remarks
    problems += withheld(grid, number, rows)
    number = number if len(weighted) == len(rows) else None
    labels = [fold_label(text) for text in grid.texts]
    rows = _carrying(grid, profile, labels, [headed_column.column for headed_column in headed], weighted)
    matrix = Matrix(grid, rows, people)
    if number is not None:
        matrix.add("票号", _plain(grid, matrix, number, rows), number)
    rank = {headed_column.column: headed_column.rank for headed_column in used}
    values, unread = read_values(grid, profile, {column: rank[column] for column in places}, rows)
    problems += unread
    whose = [own.get(column, -1) for column in places]
    choices = ranked_choices(values, whose, count) if ranked else plain_choices(values, whose, contest.seats)
    words = np.array([matrix.code(word) for word in (OPPOSE, ABSTAIN, APPROVE)], dtype=np.int32)
    for index, candidate in enumerate(contest.candidates):
        matrix.add(candidate.name, words[choices.of(index) + 1], places[whose.index(index)])
    by_hand = not (profile.names_contests or ranked)
    typed = typed_columns(grid, people, strangers, rows, profile) if by_hand else {}
    if not alone:
        problems += (of_which_contest(grid, people, column) for column, kind in typed.items() if kind != "times")
    _add_beside(matrix, people, typed, choices, places[0], profile)
    problems += suspicious(grid, rows, [*typed]) if typed else ()
    strangers = [column for column in strangers if column not in typed]
    problems += _foreign_marks(grid, profile, labels, strangers, rows)
    if by_hand:
        problems += unopposed(grid, people, typed, profile, setting)
        problems += other_people(grid, people, strangers, rows, profile, setting)
        problems += (*untyped_rows(grid, places, rows), *crosses_for(grid, places, rows, profile, setting))
    problems += _pooled(grid, people, choices, pools, rows)
    problems += [left_out(grid, people, places[0], choices.left_out)] if choices.left_out else []
    problems += _other_seats(grid, people, contest, headed[0])
    problems.append(read_by_profile(grid, people, profile, count if ranked else ""))
    part = Part(contest, "columns", matrix.grid(), problems=tuple(problems), profile=profile.id)
    return replace(part, ordered=ranked, by_hand=by_hand)


def _add_beside(
    matrix: Matrix, row: int, typed: Mapping[int, str], choices: Choices, first: int, profile: Profile
) -> None:
    """Add the columns that people have `typed`, and what the marks themselves tell: too many choices, or none."""
    grid, void = matrix.source, next((column for column, kind in typed.items() if kind == "void"), None)
    for column in (column for column in typed if column != void):
        matrix.take(grid.text(row, column), column)
    reasons = remarks = np.full(len(matrix.rows), matrix.code(""))
    if void is not None:
        valid = _are([*map(fold_label, grid.texts)], SAYS_NOTHING.union(profile.marks.get("abstain", ())))
        reasons = np.where(valid[grid.codes[void, matrix.rows]], reasons, grid.codes[void, matrix.rows])
        if (remark := column_called(grid, row, ["备注"])) is not None:  # which explains 其他
            remarks = grid.codes[remark, matrix.rows]
    if void is not None or choices.void.any():
        matrix.add("整票无效", np.where(choices.void, matrix.code("超选"), reasons), first if void is None else void)
    others = [column for column in typed if "另选" in grid.text(row, column)]
    blank = (
        choices.blank & ~choices.void & (remarks == matrix.code("")) & ~grid.codes[others][:, matrix.rows].any(axis=0)
    )
    matrix.add("备注", np.where(blank, matrix.code("空白票"), remarks), first)


def _whose(
    grid: Grid, profile: Profile, row: int, contest: Contest, headed: Sequence[Headed]
) -> tuple[dict[int, int], list[int], list[int], list[Problem]]:
    """Return whose each column is, the columns of write-ins without a name, and those of nobody (T332 twice one's)."""
    keys = keys_of(contest)
    own: dict[int, int] = {}
    pools: list[int] = []
    strangers: list[int] = []
    problems: list[Problem] = []
    taken: set[tuple[int, int]] = set()
    fields = {fold_label(text) for text in (*profile.number, *profile.ignore, *profile.weight)}
    for headed_column in headed:
        if (index := find_person(headed_column.person, keys)) is None:  # no alias gives one candidate another's votes
            index = find_person(profile.aliases.get(headed_column.person, ""), keys)
        pooled = profile.is_write_in(headed_column.person)
        if index is not None and (index, headed_column.rank) in taken and not pooled:
            problems.append(_person_again(grid, row, headed_column.column))
        elif index is not None:
            own[headed_column.column] = index
            taken.add((index, headed_column.rank))
        elif pooled and (profile.names_contests or profile.ranks or not holds_names(grid, row, headed_column.column)):
            pools.append(headed_column.column)
        elif fold_label(headed_column.person) not in fields:
            strangers.append(headed_column.column)
    return own, pools, strangers, problems


def _carrying(grid: Grid, profile: Profile, labels: Sequence[str], columns: Sequence[int], rows: Rows) -> Rows:
    """Return the rows that carry the contest: not all of its cells are `absent`."""
    absent = _are(labels, profile.marks.get("absent", frozenset()))
    return rows[~absent[grid.codes[np.array(columns)][:, rows]].all(axis=0)] if absent.any() else rows


def _plain(grid: Grid, matrix: Matrix, column: int, rows: np.ndarray) -> np.ndarray:
    """Return a column's codes with the quotes of `="1"` taken off."""
    codes: Codes = grid.codes[column, rows].copy()
    for code in set(codes.tolist()):
        text = grid.texts[code].strip()
        if text.startswith('="') and text.endswith('"'):
            codes[codes == code] = matrix.code(text[2:-1])
    return codes


def read_by_profile(grid: Grid, row: int, profile: Profile, count: str) -> Problem:
    """Return by which profile a contest was read, and which of the choices counted (T384)."""
    said = {"first": say("只计第一选择"), "any": say("凡写到的都计一票")}.get(count)
    title = say("{title}，{count}", title=profile.title, count=said) if said else profile.title
    return info("T384", grid.place(row), say("按格式“{profile}”读入", profile=title))


def column_called(grid: Grid, row: int, labels: Sequence[str]) -> int | None:
    """Return the first column of the heading row that goes by one of these labels."""
    wanted = [fold_label(label) for label in labels]
    found = [column for column, text in enumerate(grid.row_texts(row)) if text.strip() and fold_label(text) in wanted]
    return found[0] if found else None


def _are(labels: Sequence[str], listed: Container[str]) -> np.ndarray:
    return np.array([label in listed for label in labels], dtype=bool)


def _pooled(grid: Grid, row: int, choices: Choices, columns: Sequence[int], rows: Rows) -> list[Problem]:
    marked = choices.pooled
    if not marked.any():
        return []
    at = int(marked.any(axis=1).argmax())
    ballots = int(marked.any(axis=0).sum())
    return [pool(grid, int(rows[marked[at].argmax()]), columns[at], grid.text(row, columns[at]), ballots)]


def _other_seats(grid: Grid, row: int, contest: Contest, headed: Headed) -> list[Problem]:
    """Warn when the export says that another number may be chosen than are to be elected (T257)."""
    if headed.seats in (None, contest.seats):
        return []
    found = say(
        "文件写着这项选举可选{said}名，election.toml 的应选人数是{seats}名", said=headed.seats, seats=contest.seats
    )
    return [warning("T257", grid.place(row, headed.column), found, say("核对应选人数；它也是一张票最多可选的人数"))]


def _foreign_marks(
    grid: Grid, profile: Profile, labels: Sequence[str], columns: Sequence[int], rows: Rows
) -> list[Problem]:
    """Refuse an approval in a column of the contest that is no candidate's; elsewhere such columns are only said."""
    approving = _are(labels, profile.marks.get("approve", frozenset()))
    marked = []
    for column in columns if profile.names_contests else ():
        hit = np.flatnonzero(approving[grid.codes[column, rows]])
        marked += [(int(rows[ballot]), column) for ballot in hit.tolist()]
    problems = each(sorted(marked), lambda cell: _nobodys(grid, *cell))
    unused = [column for column in columns if not profile.names_contests]
    if unused:
        problems.append(
            info(
                "T255",
                grid.place(0, unused[0]),
                say("有{count}列没有用到，从“{heading}”起", count=len(unused), heading=_any_text(grid, unused[0])),
            )
        )
    return problems


def _any_text(grid: Grid, column: int) -> str:
    return next(
        (grid.text(row, column).strip() for row in range(min(grid.rows, WITHIN)) if grid.text(row, column).strip()), ""
    )


def _nobodys(grid: Grid, row: int, column: int) -> Problem:
    return error(
        "T383",
        grid.place(row, column),
        say("这一列不是候选人的，却有选中的标记“{text}”", text=grid.text(row, column).strip()[:20]),
        say("把这一列的名称（如 Write-In）列入候选人名单，或核对导出文件"),
    )


def _person_again(grid: Grid, row: int, column: int) -> Problem:
    return error(
        "T332",
        grid.place(row, column),
        say("“{heading}”一列出现两次", heading=grid.text(row, column).strip()),
        say("核对两列，只留一列；是排序投票、每个名次各一列的，列名里要写明名次"),
    )


def _untold(grid: Grid, row: int, contest: Contest, offices: Sequence[str]) -> Problem:
    return error(
        "T381",
        grid.place(row),
        say("分不清哪几列是{office}的", office=contest.office),
        say("office 写成列名里的职务：{headings}", headings=tuple(filter(None, offices)))
        if any(offices)
        else say("election.toml 里的 office 写成导出文件里的名称，候选人与之一致"),
    )


UNREAD, ABSENT = -3, -2
KINDS = (("approve", 1), ("oppose", -1), ("abstain", 0), ("absent", ABSENT))


def read_values(grid: Grid, profile: Profile, ranks: Mapping[int, int], rows: Rows) -> tuple[Values, list[Problem]]:
    """Return the columns' marks as `Choices` has them, and what is none (T382); `ranks` are the columns with theirs.

    A cell that is `absent` beside others that are filled says no more than an unmarked one where those are left empty;
    where they are written out it is what is left of a row that was cut short.
    """
    of_text = np.array([_value(fold_label(text), profile) for text in grid.texts], dtype=np.int32)
    columns = [*ranks]
    values: Values = of_text[grid.codes[np.array(columns, dtype=np.int64)][:, rows]].reshape(len(columns), len(rows))
    unread = values == UNREAD
    if (values == 0).any():
        unread |= values == ABSENT
    cells = [(int(rows[ballot]), columns[at]) for ballot, at in np.argwhere(unread.T).tolist()]
    values[unread | (values == ABSENT)] = 0
    if not profile.ranks:
        values = np.where(values == 1, np.array([*ranks.values()], dtype=np.int32)[:, None], values)
    return values, each(cells, lambda cell: _unread(grid, *cell, profile))


def _value(label: str, profile: Profile) -> int:
    if profile.ranks and label.isascii() and label.isdigit() and len(label) <= 4:
        return int(label)
    return next((value for kind, value in KINDS if label in profile.marks.get(kind, ())), UNREAD)


def _unread(grid: Grid, row: int, column: int, profile: Profile) -> Problem:
    return error(
        "T382",
        grid.place(row, column),
        say("格式“{profile}”没有说“{text}”是什么", profile=profile.title, text=grid.text(row, column).strip()[:20]),
        say("核对这一格；确有此种标记的，在格式说明的 [marks] 里补上"),
    )
