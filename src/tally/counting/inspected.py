"""Files looked into beside their election (`tally inspect`): what they hold, and all that a count would say of them."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from functools import cache

from tally.ballots.inspection.files_seen import FileSeen, inspect_file
from tally.counting.piles import Scope, read_piles
from tally.domain.election import Election
from tally.domain.problem import Problems, Severity
from tally.sheets.formats.xlsx import Spreadsheet
from tally.sheets.parquet import COLUMNAR
from tally.sheets.paths import SheetPath, shown_path
from tally.sheets.workbook import Workbook, open_workbook


def inspect_files(election: Election, targets: Sequence[SheetPath]) -> list[FileSeen]:
    """Look into files. Those with ballots of the election go the count's way together, so that what it refuses, in one
    file or between two, is refused here; that others may be missing is no problem yet."""
    opened: dict[SheetPath, Workbook] = {}
    for target in targets:
        if target.file.suffix.lower() not in COLUMNAR:
            with suppress(Problems):  # looking into it says why
                opened[target] = workbook = open_workbook(target.file, shown_path(target.file, election.folder))
                opened[target] = _Remembered(workbook) if isinstance(workbook, Spreadsheet) else workbook
    seen = {target: inspect_file(target, election, opened.get(target)) for target in targets}
    ours = [target for target, file in seen.items() if _holds_ballots(file)]
    paths = list(map(str, ours))
    said = {problem.code for file in seen.values() for problem in file.all_problems}
    for problem in read_piles(election, paths, scope=Scope.SOME, opened=opened).problems if ours else ():
        if problem.code not in said and problem.severity is not Severity.INFO:
            of = next((target for target in ours if target.file.name in problem.place), ours[0])
            seen[of] = replace(seen[of], problems=(*seen[of].problems, problem))
    return list(seen.values())


def _holds_ballots(file: FileSeen) -> bool:
    return any(not part.guessed for sheet in file.sheets for part in sheet.parts)


class _Remembered:
    """An .xlsx whose sheets are parsed once, to be described and counted; other files are when they are opened."""

    def __init__(self, workbook: Workbook) -> None:
        self.shown, self.sha256, self.problems = workbook.shown, workbook.sha256, workbook.problems
        self.sheet_names, self.table = workbook.sheet_names, workbook.table
        self.grid = cache(workbook.grid)
