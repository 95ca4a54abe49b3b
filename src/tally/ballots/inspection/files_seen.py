"""What an unknown file holds: sheet by sheet the layout, the columns, the ballots, the signs, what was skipped."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from dataclasses import field, replace
from itertools import takewhile
from pathlib import Path

import numpy as np

from tally.ballots.ballot_sheet import setting_of
from tally.ballots.columnar.column_grid import as_grid
from tally.ballots.diagnosis.first_cause import traced
from tally.ballots.diagnosis.shared_rows import of_its_contest
from tally.ballots.exports.profiled import recognised
from tally.ballots.exports.ranked import PROFILE, people_of_ranks
from tally.ballots.guessing.contests import guess_contests, seats_said
from tally.ballots.guessing.people import as_listed, may_be_person
from tally.ballots.guessing.tables import first_of_figures
from tally.ballots.heading_words import COVER
from tally.ballots.headings import read_headings
from tally.ballots.inspection.odd_headings import behind_a_gap, odd_headings
from tally.ballots.layouts.arranging import within
from tally.ballots.layouts.layout import ABSTAIN, Part, Setting, is_of
from tally.ballots.layouts.like_figures import like_figures
from tally.ballots.layouts.lists.listed_names import ALL, EXCEPT
from tally.ballots.layouts.office_titles import office_above
from tally.ballots.layouts.tallies.sums_of_teams import without_sums
from tally.ballots.matrix import read_matrix
from tally.ballots.other_sheets import like_ballots
from tally.ballots.statistics import without_statistics
from tally.ballots.traces.untouched_rows import without_nobodies
from tally.ballots.unsigned_names import unprovided
from tally.ballots.which_layout import in_usual_words, parts_of
from tally.ballots.which_sheets import accompanies, no_such_sheet
from tally.domain.ballot import Batch
from tally.domain.election import Contest, Election, Method
from tally.domain.frozen import frozen
from tally.domain.legend import Legend, fold
from tally.domain.message import Message, say
from tally.domain.problem import Problem, Problems, place, refuse
from tally.sheets.formats.stored import StoredWorkbook
from tally.sheets.grid import Grid, Texts
from tally.sheets.parquet import COLUMNAR, ColumnFile, sha256_of
from tally.sheets.paths import SheetPath
from tally.sheets.table import address, addressed
from tally.sheets.workbook import DELIMITED, Workbook, open_workbook

MOST_SIGNS, SHOWN = 200, 40
_TELLING = 20  # ballots
UNSAID = Method(Legend(approve=("",), oppose=(), abstain=()), writein_unmarked="approve")


@frozen
class PartSeen:
    """One contest's ballots in a sheet: `columns` are names with where each stands, `signs` how often each was typed.

    `guessed` is whether the candidates are the sheet's own headings, because no election said who they are; then
    `candidates` are they, and `seats` how many the file says may be chosen. `ordered` is whether the ballots are orders
    of choice. Where names are written out ballot by ballot, `mentions` is on how many each is chosen or opposed, and
    `by_exception` whether some approve of whoever they do not name.
    """

    office: str
    layout: str
    profile: str
    guessed: bool
    columns: tuple[tuple[str, str], ...]
    ballots: int | None
    signs: Mapping[str, int] = field(default_factory=dict)
    problems: tuple[Problem, ...] = ()
    candidates: tuple[str, ...] = ()
    seats: int | None = None
    ordered: bool = False
    mentions: Mapping[str, int] = field(default_factory=dict)
    added: tuple[str, ...] = ()  # whose columns look like those of people written in
    apart: tuple[tuple[str, Message], ...] = ()  # whose headings are unlike the others', and how
    by_exception: bool = False
    titled: str = ""  # the committee that the sheet's title names
    place: str = ""


@frozen
class SheetSeen:
    """One sheet: how far its contents reach, whether users see it, and the ballots in it. Without any, `figures`
    is where people stand with numbers that may be their votes."""

    name: str
    rows: int
    columns: int
    visible: bool
    formulas: int
    hidden: int
    parts: tuple[PartSeen, ...] = ()
    problems: tuple[Problem, ...] = ()
    figures: str = ""


@frozen
class FileSeen:
    """One file; what kept it from being opened stands in its problems. `apart` is whether its sheets are elections."""

    shown: str
    sha256: str = ""
    sheets: tuple[SheetSeen, ...] = ()
    problems: tuple[Problem, ...] = ()
    apart: bool = False

    @property
    def all_problems(self) -> tuple[Problem, ...]:
        """Return everything to be said about the file, its sheets and their ballots."""
        inside = [*(problem for sheet in self.sheets for problem in sheet.problems)]
        inside += [problem for sheet in self.sheets for part in sheet.parts for problem in part.problems]
        return (*dict.fromkeys((*self.problems, *inside)),)  # a shared 票号 is read once for each contest


def inspect_file(
    target: SheetPath,
    election: Election | None = None,
    opened: Workbook | None = None,
    typed: Mapping[str, str] | None = None,
    lists: Collection[Sequence[str]] = (),
) -> FileSeen:
    """Look into a file; of an election's candidates where it is given, else of whatever the headings name.

    `typed` are the typists' own signs, each with the one drawn; `lists` the candidates that other sheets have.
    """
    shown = target.file.name
    if target.file.suffix.lower() in COLUMNAR:
        return _columns_seen(target, shown, election)
    try:
        workbook = opened or open_workbook(target.file, shown)
    except Problems as found:
        return FileSeen(shown, problems=found.problems)
    delimited = target.file.suffix.lower() in DELIMITED
    if target.sheet is not None and not delimited and target.sheet not in workbook.sheet_names:
        return FileSeen(shown, workbook.sha256, problems=(no_such_sheet(shown, target.sheet, workbook.sheet_names),))
    named = _named(workbook.sheet_names, election) if target.sheet is None and not delimited else frozenset()
    sheets = []
    for name in workbook.sheet_names:
        if target.sheet is not None and not delimited and name != target.sheet:
            continue
        try:
            grid = workbook.grid(name)
        except Problems as found:
            sheets.append(SheetSeen(name, 0, 0, True, 0, 0, problems=found.problems))
            continue
        if target.area is not None:
            grid = within(grid, target.area)
        grid = _as_drawn(grid, typed) if typed else grid
        beside = shown if named and name not in named else None
        sheets.append(_sheet(grid, name, place(shown, "" if delimited else name), election, beside, lists))
    apart = target.sheet is None and isinstance(workbook, StoredWorkbook) and workbook.apart
    return FileSeen(shown, workbook.sha256, tuple(sheets), workbook.problems, apart)


def _as_drawn(grid: Grid, typed: Mapping[str, str]) -> Grid:
    """Return a sheet with the signs that words of the typists' stand for: 不选 or OK looks like no sign."""
    words = {own: drawn for own, drawn in typed.items() if len(own) > 1 and not own.isdecimal()}
    cells = {code: words[own] for code in grid.texts.words if (own := fold(grid.texts[code])) in words}
    texts = [*grid.texts, *sorted({*cells.values()}.difference(grid.texts))]
    codes = np.arange(len(grid.texts), dtype=grid.codes.dtype)
    codes[[*cells]] = [*map(texts.index, cells.values())]
    return replace(grid, codes=codes[grid.codes], texts=Texts(texts))


def _columns_seen(target: SheetPath, shown: str, election: Election | None) -> FileSeen:
    try:
        sha256 = sha256_of(target.file, shown)
        grid = as_grid(ColumnFile(target.file, shown))
    except Problems as found:
        return FileSeen(shown, problems=found.problems)
    return FileSeen(shown, sha256, (_sheet(grid, target.file.stem, shown, election, None),))


def _named(sheets: Sequence[str], election: Election | None) -> frozenset[str]:
    """Return the sheets that bear a contest's name."""
    contests = () if election is None else election.contests
    return frozenset(name for name in sheets if any(is_of(name, contest) for contest in contests))


def _sheet(
    grid: Grid,
    name: str,
    where: str,
    election: Election | None,
    beside: str | None,
    lists: Collection[Sequence[str]] = (),
) -> SheetSeen:
    """Look into one sheet; `beside` is the file in which other sheets bear a contest's name and this one does not."""
    parts: list[PartSeen] = []
    problems: tuple[Problem, ...] = ()
    of_others = accompanies(name, lambda _: grid)
    try:
        if election is not None:
            setting = setting_of(election, where)
            found = _parts(grid, election.contests, setting)
            parts = [_part(part, setting, guessed=False) for part in found]
            if beside is not None and not of_others:
                problems = tuple(problem for _, problem in like_ballots(found, beside, name))
        if not parts and name.strip() != COVER and not of_others:
            refuse(like_figures(grid))
            profile = PROFILE if recognised(grid) is None and people_of_ranks(grid) else ""
            setting = Setting(UNSAID, profile=profile, choices="any", folder=Path(), name=where)
            found = _parts(grid, [as_listed(one, grid, lists) for one in guess_contests(grid)], setting)
            said = seats_said(grid)
            parts = [
                _guessed(_part(part, setting, guessed=True), part, grid, said.get(part.contest.office))
                for part in found
            ]
        contests = [part.contest for part in found] if parts else []
        for at, seen in enumerate(parts):
            own = [*of_its_contest(found[at], len(parts), seen.problems)]
            parts[at] = replace(seen, problems=(*traced(grid, contests, own),))
    except Problems as found:
        problems = found.problems
    hidden = len(grid.hidden_rows) + len(grid.hidden_columns)
    cell = None if parts or of_others else first_of_figures(grid)
    sheet = SheetSeen(name, grid.rows, grid.columns, grid.visible, grid.formulas, hidden, tuple(parts), problems)
    return replace(sheet, figures=grid.place(*cell)) if cell else sheet


def _parts(grid: Grid, contests: Sequence[Contest], setting: Setting) -> list[Part]:
    if not contests or not grid.rows:
        return []
    ballots, _ = without_statistics(in_usual_words(grid), contests, setting)
    return list(parts_of(ballots, contests, setting))


def _guessed(seen: PartSeen, part: Part, sheet: Grid, seats: int | None) -> PartSeen:
    candidates = tuple(candidate.name for candidate in part.contest.candidates)
    unsaid = ("T257", "T857", "T875")  # nobody has said how many are to be elected, nor which sign approves
    problems = tuple(problem for problem in seen.problems if problem.code not in unsaid)
    problems = tuple(_perhaps_unopposed(problem, sheet, turned=part.layout == "transposed") for problem in problems)
    if seen.mentions:
        commonest = next((fold(sign) for sign in seen.signs if sign), "")
        all_but = any(ALL.fullmatch(text) or EXCEPT.fullmatch(text) for text in map(str.strip, sheet.texts))
        opposed = "" in seen.signs and commonest in ("×", "不赞成", "反对")
        seen = replace(seen, by_exception=all_but or opposed)
    seen = replace(seen, titled=office_above(sheet))
    return replace(seen, problems=problems, candidates=candidates, seats=seats, ordered=part.ordered)


def _perhaps_unopposed(problem: Problem, sheet: Grid, *, turned: bool) -> Problem:
    """Give the way out for a heading with nothing under it: a rare name that nobody crossed out looks like any word."""
    row, column = (addressed(problem.place) if problem.code == "T331" else None) or (0, None)
    if column is None or sheet.origin is not None or not may_be_person(sheet.text(row, column)):
        return problem
    if (sheet.codes[column + 1 :, row] if turned else sheet.codes[column, row + 1 :]).any():
        return problem
    found = say("“{heading}”下面一格也没有填，看不出是不是候选人", heading=sheet.text(row, column).strip())
    remedy = say("是候选人的，在第一张票的这一格照票面写“赞成”或“弃权”；不是的，删去这一列")
    return replace(problem, found=found, remedy=remedy)


def _part(part: Part, setting: Setting, *, guessed: bool) -> PartSeen:
    office, layout, profile = part.contest.office, part.layout, part.profile
    if part.grid is None:
        piles, summed = without_sums(part.tallied, [part.contest])
        ballots = sum(pile.ballots for pile in piles) if piles else None
        return PartSeen(office, layout, profile, guessed, (), ballots, {}, (*part.problems, *summed))
    typed = _texts(part.grid, part.contest, setting.method.legend)
    method = replace(setting.method, legend=_every(typed)) if guessed else setting.method
    read = read_matrix(part.grid, part.contest, method, setting.name, guessed=guessed)
    problems = (*part.problems, *read.problems)
    if read.batch is None:
        return PartSeen(office, layout, profile, guessed, (), None, {}, problems)
    problems += (*unprovided(read.batch.write_ins, read.batch.marks, read.batch.void, part.contest, method),)
    columns = _columns(read.batch, part.grid, part.contest)
    ballots = read.batch.ballots + part.rest
    signs = _signs(read.batch, part.grid, part.contest)
    mentions = _mentions(read.batch, part.grid, part.contest) if guessed and layout in ("names", "long") else {}
    added = _added(read.batch, part.grid, part.contest) if guessed and layout == "matrix" else ()
    seen = PartSeen(office, layout, profile, guessed, columns, ballots, signs, problems, mentions=mentions, added=added)
    odd = {"matrix": odd_headings, "transposed": behind_a_gap}.get(layout)
    return replace(seen, apart=(*odd(part.grid, part.contest),)) if guessed and odd else seen


def _added(batch: Batch, grid: Grid, contest: Contest) -> tuple[str, ...]:
    """Return the last candidates if their cells are often empty and else alike, where all others' are filled."""
    filled = _mentions(batch, grid, contest)
    full = len([*takewhile(lambda cells: 5 * cells > 4 * batch.ballots, filled.values())])
    rest = contest.candidates[full:] if 3 * full > 2 * len(filled) and batch.ballots >= _TELLING else ()
    of_one_sign = (who for who in rest if len(grid.used(grid.codes[batch.columns[who.key], batch.rows])) == 2)
    opposed = any(
        len({*grid.used(grid.codes[batch.columns[who.key], batch.rows])} - {0}) > 1 for who in contest.candidates
    )
    return tuple(who.name for who in of_one_sign if opposed and 0 < 5 * filled[who.name] <= 4 * batch.ballots)


def _mentions(batch: Batch, grid: Grid, contest: Contest) -> dict[str, int]:
    filled = np.array([text.strip() not in ("", ABSTAIN) for text in grid.texts], dtype=bool)
    rows = np.arange(0) if batch.rows is None else batch.rows
    return {who.name: int(filled[grid.codes[batch.columns[who.key], rows]].sum()) for who in contest.candidates}


def _texts(grid: Grid, contest: Contest, legend: Legend) -> list[str]:
    """Return what stands in the columns of signs: all of it is signs when nobody says which signs there are."""
    headings, _ = read_headings(grid, contest)
    if headings is None:
        return []
    grid, _ = without_nobodies(grid, headings, legend)
    codes = grid.used(grid.codes[np.array([*headings.candidates, *headings.signs.values()])][:, headings.row + 1 :])
    return sorted({fold(grid.texts[code]) for code in codes if grid.texts[code].strip()})[:MOST_SIGNS]


def _every(signs: Sequence[str]) -> Legend:
    return Legend(approve=tuple(signs), oppose=(), abstain=("",))


def _signs(batch: Batch, grid: Grid, contest: Contest) -> dict[str, int]:
    if batch.rows is None or not batch.ballots:
        return {}
    columns = np.array([batch.columns[candidate.key] for candidate in contest.candidates])
    codes, counts = np.unique(grid.codes[columns][:, batch.rows], return_counts=True)
    found: Counter[str] = Counter()
    for code, number in zip(codes.tolist(), counts.tolist(), strict=True):
        found[grid.texts[code].strip()[:SHOWN]] += number
    return dict(sorted(found.items(), key=lambda sign: (-sign[1], sign[0])))


def _columns(batch: Batch, grid: Grid, contest: Contest) -> tuple[tuple[str, str], ...]:
    names = {candidate.key: candidate.name for candidate in contest.candidates}
    places = []
    for key, column in batch.columns.items():
        heading = max(int(batch.rows[0]) - 1, 0) if batch.rows is not None and batch.ballots else 0
        row, at = grid.origin.cell(0, column) if grid.origin is not None else (heading, column)
        places.append((names.get(key, key), address(row, at)))
    return tuple(places)
