"""Exports with one ballot per row and a column for each choice, first, second, third: form *ranked*.

Which columns of an export are a contest's choices, in what order: the headings of a profile's form *ranked*.

Whether a sheet that nobody has explained holds ranks: columns of people over cells of 1, 2, 3…
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Mapping, Sequence

import numpy as np

from tally.ballots.exports.choices import left_out, pool, which
from tally.ballots.exports.columns_of_marks import column_called, read_by_profile
from tally.ballots.exports.headed_columns import heading_row
from tally.ballots.foot import without_foot
from tally.ballots.heading_words import folded
from tally.ballots.headings import double_column
from tally.ballots.heaps.equal_ballots import ballots_of_rows, withheld
from tally.ballots.layouts.arranging import Matrix
from tally.ballots.layouts.layout import ABSTAIN, APPROVE, WITHIN, Part, Setting, keys_of, kind_of, last_filled
from tally.ballots.layouts.tallies.tally_blocks import blocks_of
from tally.ballots.suspicion import each, suspicious
from tally.domain.election import Contest
from tally.domain.message import say
from tally.domain.problem import Problem, error
from tally.domain.regex import regex
from tally.folder.profiles import Profile, fold_label, shipped
from tally.names.normalise import find_person, normalise
from tally.sheets.grid import Grid

NOBODY, SEVERAL, POOL, UNKNOWN = -1, -2, -3, -4


def ranked(grid: Grid, contests: Sequence[Contest], setting: Setting, profile: Profile) -> list[Part]:
    """Arrange the choices of each contest.

    Problems: T386 whether the first choice counts or any was not said, T387 a name nobody has, T388 (a warning)
    write-ins without a name, T389 (info) a second choice that was not counted, T381, T385, T325 (info).
    """
    row, groups = choice_columns(grid, profile)
    if row is None:
        return []
    count = (setting.choices or profile.count) if profile.choices else "any"
    parts = []
    for contest in contests:
        columns = choices_of(groups, contest, contests)
        if columns is None:
            if len(contests) == 1:
                parts.append(
                    Part(contest, "ranked", problems=(_untold(grid, row, contest, list(groups)),), profile=profile.id)
                )
            continue
        if not count:
            parts.append(Part(contest, "ranked", problems=(which(grid, row, columns[0]),), profile=profile.id))
            continue
        unsure = _unsure_order(grid, profile, row, columns)
        if unsure:
            parts.append(Part(contest, "ranked", problems=tuple(unsure), profile=profile.id))
            continue
        parts.append(_part(grid, profile, row, contest, columns, count, alone=len(groups) == 1))
    return parts


def _unsure_order(grid: Grid, profile: Profile, row: int, columns: Sequence[int]) -> list[Problem]:
    """Refuse the same choice in two columns, and a first choice that has none (T332, T326)."""
    if profile.choices is None:
        return []
    ranks = [rank_of(profile.choices.match(grid.text(row, column))) for column in columns]
    problems = [
        double_column(grid, row, column)
        for at, column in enumerate(columns)
        if ranks[at] is not None and ranks[at] in ranks[:at]
    ]
    if ranks[0] is not None and ranks[0] != 1:
        found = say("排在最前的选择一列是“{heading}”，没有第一选择", heading=grid.text(row, columns[0]).strip())
        problems.append(error("T326", grid.place(row, columns[0]), found, say("核对导出文件，补上缺少的列")))
    return problems


def _part(
    grid: Grid, profile: Profile, row: int, contest: Contest, columns: list[int], count: str, *, alone: bool
) -> Part:
    number, weight = column_called(grid, row, profile.number), column_called(grid, row, profile.weight)
    looked_at = [*columns, *(column for column in (number, weight) if column is not None)]
    rows = np.arange(row + 1, last_filled(grid, range(grid.columns)) + 1, dtype=np.int64)
    rows, problems = without_foot(grid, rows, number, columns)
    problems += suspicious(grid, rows, looked_at)
    weighted, remarks = ballots_of_rows(grid, weight, rows, contest)
    problems += remarks
    problems += withheld(grid, number, rows)
    number = number if len(weighted) == len(rows) else None
    rows = weighted
    filled = (grid.codes[:, rows] != 0).any(axis=0)
    problems += each(
        np.unique(rows[~filled]).tolist(),
        lambda line: error(
            "T336", grid.place(line), say("选票中间有一个空行"), say("核对导出文件；没有这张票的，删去这一行")
        ),
    )
    if profile.choices is None or (not alone and _says_nobody(grid, profile, rows, columns)):
        rows = rows[~grid.blank()[grid.codes[np.array(columns)][:, rows]].all(axis=0)]
    used = columns[:1] if count == "first" else columns
    who = _who(grid, profile, contest)
    choice = who[grid.codes[np.array(used)][:, rows]]
    unknown = np.argwhere(choice.T == UNKNOWN).tolist()
    problems += each(unknown, lambda cell: _stranger(grid, int(rows[cell[0]]), used[cell[1]], contest))
    matrix = Matrix(grid, rows, row)
    if number is not None:
        matrix.take("票号", number)
    places = np.array(used)
    named = np.zeros(len(rows), dtype=bool)
    for index, candidate in enumerate(contest.candidates):
        hit = choice == index
        chosen = hit.any(axis=0)
        named |= chosen
        matrix.add(
            candidate.name,
            np.where(chosen, matrix.code(APPROVE), matrix.code(ABSTAIN)),
            places[hit.argmax(axis=0)],
        )
    several, unnamed = (choice == SEVERAL).any(axis=0), (choice == POOL).any(axis=0)
    if profile.choices is None:
        void = several | (unnamed & (_choices(choice, len(contest.candidates)) > contest.seats))
    elif count == "first":
        void = several
    else:
        void = several & ~named & ~unnamed
        problems += [left_out(grid, row, int(places[0]), int(several.sum()))] if several.any() else []
    matrix.add("整票无效", np.where(void, matrix.code("超选"), matrix.code("")), places[0])
    problems += _unnamed(grid, choice, rows, used)
    matrix.add("备注", np.where(named | void, matrix.code(""), matrix.code("空白票")), places[0])
    problems.append(read_by_profile(grid, row, profile, count if profile.choices else ""))
    ordered = profile.choices is not None
    return Part(contest, "ranked", matrix.grid(), problems=tuple(problems), profile=profile.id, ordered=ordered)


def _says_nobody(grid: Grid, profile: Profile, rows: np.ndarray, columns: Sequence[int]) -> bool:
    """Tell whether an unused choice is written out, so that an empty one is of a ballot without the contest."""
    codes = grid.used(grid.codes[np.array(columns)][:, rows])
    return any(fold_label(grid.texts[code]) in profile.nobody - {""} for code in codes)


def _choices(choice: np.ndarray, people: int) -> np.ndarray:
    """Return how many each ballot chooses: a person once, everybody without a name for one more."""
    chosen: np.ndarray = (choice == POOL).sum(axis=0)
    for who in range(people):
        chosen += (choice == who).any(axis=0)
    return chosen


def _who(grid: Grid, profile: Profile, contest: Contest) -> np.ndarray:
    """Return for each text who it names."""
    keys = keys_of(contest)
    aliases = {normalise(alias).key: name for alias, name in profile.aliases.items()}
    between = profile.several_between
    who = np.full(len(grid.texts), UNKNOWN, dtype=np.int32)
    for code, text in enumerate(grid.texts):
        label, key = fold_label(text), normalise(text).key if text.strip() else ""
        index = find_person(text, keys) if key else None
        if index is None and key in aliases:
            index = find_person(aliases[key], keys)
        if index is not None:
            who[code] = index
        elif label in profile.nobody:
            who[code] = NOBODY
        elif label in profile.several:
            who[code] = SEVERAL
        elif profile.is_write_in(text):
            who[code] = POOL
        elif between and between in text and all(find_person(name, keys) is not None for name in text.split(between)):
            who[code] = SEVERAL
    return who


def _unnamed(grid: Grid, choice: np.ndarray, rows: np.ndarray, columns: Sequence[int]) -> list[Problem]:
    """Say how many ballots choose somebody without a name: a pool of write-ins is no person and is never elected."""
    unnamed = (choice == POOL).any(axis=0)
    if not unnamed.any():
        return []
    ballot = int(unnamed.argmax())
    column = columns[int((choice[:, ballot] == POOL).argmax())]
    texts = Counter(grid.texts[grid.codes[column, row]] for row in rows[unnamed].tolist())
    label = texts.most_common(1)[0][0]
    return [pool(grid, int(rows[ballot]), column, label, int(unnamed.sum()))]


def _stranger(grid: Grid, row: int, column: int, contest: Contest) -> Problem:
    return error(
        "T387",
        grid.place(row, column),
        say("“{name}”不是{office}的候选人", name=grid.text(row, column).strip()[:30], office=contest.office),
        say("列入候选人名单；是别名的，写进格式说明的 [aliases]"),
    )


def _untold(grid: Grid, row: int, contest: Contest, headings: Sequence[str]) -> Problem:
    return error(
        "T381",
        grid.place(row),
        say("分不清哪几列是{office}的", office=contest.office),
        say("office 写成列名里的职务：{headings}", headings=tuple(headings)),
    )


_ORDER = regex(r"\b(\d+(st|nd|rd|th)?|choice|rank|of\s+\d+)\b|\(\d+\)|#", re.IGNORECASE)

ChoiceGroups = Mapping[str, list[int]]


def choice_columns(grid: Grid, profile: Profile) -> tuple[int | None, ChoiceGroups]:
    """Return the heading row, and for each contest its columns in the order of choice."""
    pattern = profile.choices
    if pattern is None:
        return _office_columns(grid, profile)
    numbered = any(map(pattern.match, ("0", "1", "01", "001")))  # the first choice is headed by digits alone
    for row in grid.rows_with(pattern.match, WITHIN, digits=numbered):
        wide = _width(grid, row)
        if any(_width(grid, above) >= wide for above in range(row)):  # of a table whose headings stand above
            break
        groups: dict[str, list[tuple[int, int]]] = {}
        for column, text in enumerate(grid.row_texts(row)):
            match = pattern.match(text)
            if match is None or not text.strip():
                continue
            contest = " ".join(_ORDER.sub(" ", text).split())
            same = next((group for group in groups if folded(group) == folded(contest)), contest)
            groups.setdefault(same, []).append((rank_of(match) or len(groups) + 1, column))
        if groups:
            return row, {contest: [column for _, column in sorted(found)] for contest, found in groups.items()}
    return None, {}


def rank_of(match: re.Match[str] | None) -> int | None:
    """Return the rank that a choice's heading says."""
    return next((int(group) for group in (match.groups() if match else ()) if group and group.isdecimal()), None)


def _width(grid: Grid, row: int) -> int:
    """Return how many cells of a row are filled."""
    return sum(bool(text.strip()) for text in grid.row_texts(row))


def _office_columns(grid: Grid, profile: Profile) -> tuple[int | None, ChoiceGroups]:
    """Return the heading row, and the columns headed by each office: right of the profile's own headings, whatever has
    no other meaning."""
    row = heading_row(grid, profile) if profile.heading else None
    if row is None:
        return None, {}
    own = set(map(fold_label, profile.heading))
    others = own | {fold_label(text) for text in (*profile.number, *profile.ignore, *profile.weight)}
    labels = [*map(fold_label, grid.row_texts(row))]
    first = max(column for column, label in enumerate(labels) if label in own)
    groups: dict[str, list[int]] = {}
    office = ""
    for column, text in enumerate(grid.row_texts(row)):
        # Where several may be chosen, the office heads only the first of its columns.
        if text.strip() or labels.count(fold_label(office)) != 1 or not _holds_choices(grid, row, column):
            office = text.strip() if column > first and labels[column] not in others else ""
        if office:
            groups.setdefault(profile.bare(office), []).append(column)
    return (row, groups) if groups else (None, {})


def _holds_choices(grid: Grid, row: int, column: int) -> bool:
    """Whether a column has names or labels, and not sums or somebody's ticks."""
    own, before = (
        {grid.texts[code].strip() for code in grid.used(grid.codes[at, row + 1 :])} for at in (column, column - 1)
    )
    return any(text in before or (len(text.encode()) > 3 and text[0].isalpha()) for text in own - {""})


def choices_of(groups: ChoiceGroups, contest: Contest, contests: Sequence[Contest]) -> list[int] | None:
    """Return a contest's columns: the only ones, or those whose heading names its office; None when unsure."""
    if len(groups) == 1 and len(contests) == 1:
        return next(iter(groups.values()))
    office = folded(contest.office)
    exact = [columns for heading, columns in groups.items() if folded(heading) == office]
    within = ((folded(heading), columns) for heading, columns in groups.items() if heading)
    named = exact or [columns for heading, columns in within if office in heading or heading in office]
    return named[0] if len(named) == 1 else None


PROFILE = "rank-columns"
MOST_RANKS, LEAST_SHARE = 60, 0.9


def people_of_ranks(grid: Grid) -> list[str]:
    """Return the headings over ranks: a ballot has a 1, hardly ever a rank twice, and mostly more than the first."""
    if grid.rows < 3 or grid.columns < 2 or blocks_of(grid):
        return []
    value = np.array([_rank(text) for text in grid.texts], dtype=np.int64)
    below = value[grid.codes[:, 1:]]
    numbers = [fold_label(text) for profile in shipped() if profile.id == PROFILE for text in profile.number]
    columns = [
        column
        for column, text in enumerate(grid.row_texts(0))
        if text.strip() and not kind_of(text) and fold_label(text) not in numbers and _is_of_ranks(below[column])
    ]
    if len(columns) < 2:
        return []
    ranks = below[np.array(columns)]
    filled = ranks.max(axis=0) > 0
    several = (ranks.max(axis=0) > 1).mean()
    given = [ranking[ranking > 0].tolist() for ranking in ranks.T if ranking.any()]
    fair = [1 in ranking and len(set(ranking)) == len(ranking) for ranking in given]
    if not filled.any() or several < 0.5 or np.mean(fair) < LEAST_SHARE or ranks.max() > max(len(columns), 2):
        return []
    return [grid.text(0, column).strip() for column in columns]


def _is_of_ranks(values: np.ndarray) -> bool:
    return bool((values >= 0).all() and (values > 0).any())


def _rank(text: str) -> int:
    """Return the rank a cell holds, 0 for none, -1 for what is no rank."""
    bare = text.strip()
    if not bare:
        return 0
    return int(bare) if bare.isascii() and bare.isdigit() and len(bare) <= 2 and int(bare) <= MOST_RANKS else -1
