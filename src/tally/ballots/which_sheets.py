"""Which sheets of a file hold ballots (哪张工作表是选票), and of which contest."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from pathlib import Path

from tally.ballots.ballot_sheet import read_as
from tally.ballots.layouts.forms.margins import is_an_export
from tally.ballots.layouts.layout import Part, is_of
from tally.ballots.other_sheets import (
    look_like_ballots,
    mere_lists,
)
from tally.ballots.other_team import teams_named
from tally.ballots.reading import Reading
from tally.ballots.remarks import names_contest
from tally.ballots.rulings.rulings_file import holds_rulings
from tally.domain.election import Contest, Election
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, error, info, place
from tally.names.normalise import normalise
from tally.sheets.formats.stored import StoredWorkbook
from tally.sheets.grid import Grid
from tally.sheets.parquet import COLUMNAR
from tally.sheets.paths import SheetPath
from tally.sheets.workbook import DELIMITED, Workbook

AGREEMENT = "核对记录"  # the sheet in which an entry that two typists agreed on says what it was made from
AGREEMENT_HEADINGS = ("项目", "名称", "SHA-256")
SCANNED_PAGES = "页"  # the sheet in which a workbook made from scans accounts for every page


def sheets_of(
    workbook: Workbook, target: SheetPath, shown: str, election: Election, reading: Reading
) -> list[tuple[str, tuple[Contest, ...]]]:
    """Return the sheets to be read, each with the contests it may be of."""
    names = workbook.sheet_names
    if target.file.suffix.lower() in DELIMITED:
        stem = target.file.stem
        saved = stem.rpartition("-")[2]  # spreadsheet programs save each sheet of a workbook as workbook-sheet.csv
        named = tuple(contest for contest in election.contests if is_of(target.sheet or stem, contest))
        after = tuple(contest for contest in election.contests if target.sheet is None and is_of(saved, contest))
        return [(names[0], named or after or election.contests)]
    if target.sheet is not None and target.sheet not in names:
        reading.problems.append(no_such_sheet(shown, target.sheet, names))
        reading.refused.update(contest.id for contest in election.contests)
        return []
    if target.sheet is None and isinstance(workbook, StoredWorkbook) and workbook.apart:
        found = say("文件里有{count}次选举，没有写明是哪一次", count=len(names))
        remedy = say("写 文件名#名称，名称有：{sheets}", sheets=tuple(names[:5]))
        reading.problems.append(error("T354", shown, found, remedy))
        reading.refused.update(contest.id for contest in election.contests)
        return []
    looked_at = [target.sheet] if target.sheet else [name for name in names if not accompanies(name, workbook.grid)]
    by_name = {name: tuple(contest for contest in election.contests if is_of(name, contest)) for name in looked_at}
    if any(by_name.values()):
        by_name |= _of_teams(by_name, election)
        unnamed = [name for name in looked_at if not by_name[name]]
        sums = look_like_ballots(workbook, unnamed, shown, election, reading)
        named_here = [(name, found) for name, found in by_name.items() if found]
        return [*named_here, *((name, election.contests) for name in sums)]
    lists = mere_lists(workbook, looked_at, election)
    reading.aside += map(workbook.grid, lists)
    reading.problems += (left_out(shown, name) for name in lists)
    return [(name, election.contests) for name in looked_at if name not in lists]


def _of_teams(by_name: Mapping[str, Sequence[Contest]], election: Election) -> dict[str, tuple[Contest, ...]]:
    """Return the sheets called after a team and a contest (一组党委) that has no sheet of its own: one committee was
    typed by several teams, the other in one go."""
    left = [one for one in election.contests if not any(one in found for found in by_name.values())]
    called = {name: (*(one for one in left if names_contest(name, one)),) for name in by_name if teams_named(name)}
    return {name: found for name, found in called.items() if len(found) == 1 and not by_name[name]}


def columns_of(
    election: Election,
    target: SheetPath,
    shown: str,
    skip: frozenset[str],
    problems: list[Problem],
    columns: Sequence[str],
) -> list[Contest]:
    """Return the contest that a file in columns holds: the one it is named after, or `file#contest`; else the only one
    whose candidates all have a column, which is said (T320). T353 when there is none."""
    wanted = target.sheet or target.file.stem
    found = [contest for contest in election.contests if is_of(wanted, contest)]
    if not found and target.sheet is None:
        keys = {normalise(name).key for name in columns}
        found = [
            contest for contest in election.contests if all(candidate.key in keys for candidate in contest.candidates)
        ]
        found = found if len(found) == 1 else []
        problems += [read_as(Part(contest, "matrix", None), shown) for contest in found]
    if not found:
        problems.append(nothing_here(shown, (wanted,), election))
    return [contest for contest in found if contest.id not in skip]


def accompanies(name: str, grid_of: Callable[[str], Grid]) -> bool:
    """Tell whether a sheet of a ballot workbook holds no ballots and is read by others. Clerks call their own notes
    核对记录 too: the program's is known by what it holds."""
    if name.strip() == AGREEMENT:
        with suppress(Problems):
            return AGREEMENT_HEADINGS[-1] in grid_of(name).texts
    return name.strip() in (AGREEMENT, SCANNED_PAGES) or holds_rulings(name)


def nothing_here(shown: str, names: Sequence[str], election: Election, grids: Iterable[Grid] = ()) -> Problem:
    """Return the problem of a file none of whose sheets (`names`, with their `grids`) is any contest's (T353)."""
    contest = election.contests[0]
    people = tuple(candidate.name for candidate in contest.candidates[:2])
    if form := next(filter(is_an_export, grids), None):
        found = say("像是网上表单的导出，里面却认不出候选人的姓名（{names}……）", names=people)
        remedy = say("核对是不是这次选举的表单；导出的是选项序号的，改为按选项文本导出")
        return error("T353", form.place(), found, remedy)
    headed = say("表头写 票号、{names}……（一人一列），或者写 票号、赞成的候选人（一格里写几个姓名）", names=people)
    if Path(shown).suffix.lower() in DELIMITED | COLUMNAR:
        found = say("文件里看不出是谁的选票：没有写着候选人姓名的表头")
        return error("T353", shown, found, say("{headed}；用 tally inspect 看程序读到了什么", headed=headed))
    offices = " 或 ".join(contest.office for contest in election.contests)
    found = say("没有哪张工作表的名称是所选职务，也看不出是谁的选票：{sheets}", sheets=tuple(names))
    remedy = say("不是选票的文件不要给出；把装选票的工作表改名为 {offices}；{headed}", offices=offices, headed=headed)
    return error("T353", shown, found, remedy)


def left_out(shown: str, name: str) -> Problem:
    """Return the remark that a sheet holds no ballots (T323)."""
    return info("T323", place(shown, name), say("工作表“{sheet}”不是选票，没有读入", sheet=name))


def no_such_sheet(file: str, sheet: str, names: Sequence[str]) -> Problem:
    """Return the problem of a sheet that was asked for and is not among a workbook's `names` (T354)."""
    found = say("没有名为“{sheet}”的工作表", sheet=sheet)
    return error("T354", file, found, say("文件里有：{sheets}", sheets=tuple(names)))
