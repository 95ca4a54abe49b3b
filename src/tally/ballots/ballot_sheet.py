"""One sheet of a ballot file, in whatever layout it was typed, becomes piles of ballots."""

from __future__ import annotations

import re
from dataclasses import replace
from pathlib import Path

import numpy as np

from tally.ballots.by_hand.labels import may_sum_up
from tally.ballots.by_hand.pile_size import more_in_all
from tally.ballots.by_hand.which_ballots import may_state
from tally.ballots.diagnosis.shared_rows import of_its_contest, unless_told_apart
from tally.ballots.doubts.sheet_doubts import ReadSheet, look_over
from tally.ballots.layouts.arranging import within
from tally.ballots.layouts.forms.margins import is_an_export
from tally.ballots.layouts.layout import Part, Setting, is_of
from tally.ballots.layouts.tallies.tally_sheet import is_a_spare_page
from tally.ballots.matrix import read_matrix
from tally.ballots.notes.other_occasion import not_for_counting
from tally.ballots.notes.own_words import cut_off, other_figures, other_key
from tally.ballots.other_team import of_another_team
from tally.ballots.reading import Reading
from tally.ballots.statistics import without_statistics
from tally.ballots.tall_ballots import said_of_names_below
from tally.ballots.which_layout import in_usual_words, parts_of
from tally.ballots.written_below import of_one_box
from tally.domain.ballot import Batch, Marks
from tally.domain.election import Contest, Election
from tally.domain.legend import Mark
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, Severity, errors_among, info, place, warning
from tally.sheets.grid import Grid
from tally.sheets.looks.misleading import noted
from tally.sheets.paths import SheetPath
from tally.sheets.table import Flaw
from tally.sheets.workbook import DELIMITED, Workbook


def read_sheet(
    workbook: Workbook,
    name: str,
    contests: tuple[Contest, ...],
    target: SheetPath,
    shown: str,
    election: Election,
    skip: frozenset[str],
    reading: Reading,
) -> bool:
    """Read one sheet; False when it holds something and is nobody's ballots."""
    where = place(shown, "" if target.file.suffix.lower() in DELIMITED else name)
    setting = setting_of(election, where)
    own = contests if len(contests) < len(election.contests) or len(contests) == 1 else ()
    try:
        grid = brought = workbook.grid(name)
        if target.area is not None:
            reading.problems += cut_off(grid, target.area)
            grid = within(grid, target.area)
        if is_a_spare_page(grid):
            reading.figures.append(grid)
            return True
        whole = in_usual_words(grid)
        grid, said = without_statistics(whole, election.contests, setting)
        parts = parts_of(grid, contests, setting)
    except Problems as found:
        if not own or any(contest.id not in skip for contest in own):
            reading.problems += found.problems
            reading.refused.update(contest.id for contest in contests)
        return True
    named = tuple(
        contest for contest in contests if is_of(target.sheet or target.file.stem, contest) or is_of(name, contest)
    )
    if not parts:
        if not named:
            reading.aside.append(grid)
            return not grid.rows
        parts = [Part(contest, "matrix", grid) for contest in named]
    reading.known = True
    if all(part.contest.id in skip for part in parts):  # the marks of a void vote are no notes on another's ballots
        return True
    reading.counted += [] if election.title else [whole]  # only a trial count looks at them again
    reading.figures += [whole] if parts[0].tallied or said or may_sum_up(whole) or may_state(whole) else []
    reading.problems += said
    if not grid.visible:
        reading.problems.append(_hidden_sheet(shown, name))
    first = len(reading.problems)
    reading.problems += [
        *_computed(grid, where, target.file),
        *noted(grid),
        *(below := said_of_names_below(grid)),
        *of_another_team(grid, target.file.stem),
    ]
    own_words = [
        *not_for_counting(grid, target.file.stem, election),
        *other_key(whole, target.file.stem, election),
        *other_figures(grid, election),
        *more_in_all(grid, [part.contest for part in parts], election),
    ]
    reading.problems += own_words
    before, refused, earlier = len(reading.piles), set(reading.refused), len(reading.problems)
    for part in parts:
        if part.contest.id not in skip:
            if part.contest not in named or part.layout != "matrix":
                reading.problems.append(read_as(part, where))
            read_part(part, where, len(parts), election, reading)
    reading.problems[earlier:] = [*unless_told_apart(brought, parts, reading.problems[earlier:])]
    if errors_among(reading.problems[earlier:]):
        from tally.ballots.diagnosis.first_cause import once_a_cell, traced
        from tally.ballots.diagnosis.in_headings import named_in

        reading.problems[earlier:] = traced(brought, election.contests, reading.problems[earlier:])
        reading.problems[first:] = once_a_cell(reading.problems[first:])
        if below:
            reading.problems[first:] = map(of_one_box, reading.problems[first:])
        if is_an_export(brought):
            reading.problems[first:] = map(_of_a_form, reading.problems[first:])
        done = {pile.contest for pile in reading.piles} | skip  # the others are not to be looked for elsewhere
        reading.refused |= {contest.id for contest in named_in(grid, election.contests)} - done
    if reading.refused == refused:
        quoted = tuple(str(problem.found.values["text"]) for problem in own_words)
        sheet = ReadSheet(election, target.file, setting, whole, grid, parts, skip, quoted, before, first)
        look_over(sheet, reading, summed=bool(said))
    return True


def setting_of(election: Election, where: str) -> Setting:
    """Return what the election file says of ballots, for the sheet at `where`."""
    return Setting(
        election.method,
        election.layout,
        election.profile,
        election.choices,
        folder=election.folder,
        name=where,
        contests=election.contests,
        finished=election.finished,
    )


def read_part(part: Part, where: str, parts: int, election: Election, reading: Reading) -> None:
    """Read one contest's part of a sheet that has so many `parts`."""
    reading.problems += of_its_contest(part, parts, part.problems)
    if any(problem.severity is Severity.ERROR for problem in part.problems):
        reading.refused.add(part.contest.id)
        return
    reading.piles += part.tallied
    if part.grid is None:
        return
    name = place(where, part.contest.office) if parts > 1 else where
    read = read_matrix(
        part.grid, part.contest, election.method, name, doubles=reading.entry, finished=election.finished
    )
    if read.batch is None:
        from tally.ballots.by_hand.across import as_a_tally_sheet

        said = [*map(_of_a_turned_sheet, read.problems)] if part.layout == "transposed" else read.problems
        said = [*map(_of_a_long_sheet, said)] if part.layout == "long" else said
        reading.problems += as_a_tally_sheet(part.grid, part.contest) or of_its_contest(part, parts, said)
        reading.refused.add(part.contest.id)
        return
    reading.problems += of_its_contest(part, parts, read.problems)
    reading.piles.append(with_rest(read.batch, part.rest, part.rest_row) if part.rest else read.batch)
    if reading.cells:
        reading.grids.append(part.grid)


def _of_a_turned_sheet(problem: Problem) -> Problem:
    """Return a problem that was found in the plain table, for those who see a row for each candidate."""
    if not re.search("[一两这该的”各][行列]", f"{problem.found}{problem.remedy}"):
        return problem
    return replace(problem, remedy=say("{remedy}（这张表一人一行，所说的行、列要对调）", remedy=problem.remedy))


def _of_a_long_sheet(problem: Problem) -> Problem:
    """Return the want of signs beside names (T682) for those who have a row for each mark, and can add no column."""
    remedy = say(
        "这张票再加一行：候选人一格写“{heading}符号”，符号一格照选票录入；票上没有画的留空",
        heading=problem.remedy.values.get("heading"),
    )
    return replace(problem, remedy=remedy) if problem.code == "T682" else problem


def _of_a_form(problem: Problem) -> Problem:
    """Return the want of signs beside names (T682) for those who have a form's answers, and no paper to look at."""
    remedy = say(
        "表单里只填姓名算什么？在这一列后面加“{heading}符号”一列：算赞成的，姓名旁填“赞成”；不算的留空；纸质票照票面录入",
        heading=problem.remedy.values.get("heading"),
    )
    return replace(problem, remedy=remedy) if problem.code == "T682" else problem


def _computed(grid: Grid, where: str, file: Path) -> list[Problem]:
    """Say that cells are formulas whose stored results were read (T324)."""
    count = grid.formulas - sum(flaw is Flaw.FORMULA_WITHOUT_VALUE for flaw in grid.flaws.values())
    if count > 0 and grid.linked:
        found = say("公式引用了别的工作簿；读的是上次更新链接时存下的结果，那些文件以后改的没有算进来")
        return [warning("T324", where, found, say("直接计被引用的那些文件；或在“数据”里更新链接，保存，再计票"))]
    if count > 0 and grid.manual:
        from tally.ballots.worked_out import stale_results

        if stale := [*stale_results(grid, file)]:
            return stale
    return [info("T324", where, say("有{count}格是公式，读的是文件里存下的结果", count=count))] if count > 0 else []


def with_rest(batch: Batch, rest: int, row: int) -> Batch:
    """Add ballots that approve everybody printed, given by their number in one row."""
    approving: Marks = np.full((len(batch.marks), rest), Mark.APPROVE, dtype=np.uint8)
    rows = batch.rows if batch.rows is not None else np.arange(batch.ballots, dtype=np.int64)
    return replace(
        batch,
        marks=np.concatenate([batch.marks, approving], axis=1),
        void=np.concatenate([batch.void, np.zeros(rest, dtype=np.uint8)]),
        numbers=None if batch.numbers is None else (*batch.numbers, *[""] * rest),
        rows=np.concatenate([rows, np.full(rest, row, dtype=np.int64)]),
        unlisted=rest,
        nth=None if batch.nth is None else np.concatenate([batch.nth, np.zeros(rest, dtype=np.int64)]),
    )


def read_as(part: Part, where: str) -> Problem:
    """Say in which layout, and as whose ballots, a part of a sheet is read (T320)."""
    return info(
        "T320",
        where,
        say("按“{layout}”读作{office}的选票", layout=part.profile or part.layout, office=part.contest.office),
    )


def _hidden_sheet(shown: str, sheet: str) -> Problem:
    return warning(
        "T317", place(shown, sheet), say("工作表是隐藏的，其中的选票已照常计入"), say("取消隐藏，核对是不是要计的票")
    )
