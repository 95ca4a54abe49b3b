"""A settings file being read: what it says, the problems so far, and every file that it names, with its hash."""

from __future__ import annotations

import hashlib
from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import cache
from pathlib import Path
from typing import Any

from tally.domain.election import InputFile
from tally.domain.message import NOTHING, Message, say
from tally.domain.problem import Problem, Problems, place, warning
from tally.settings.reader import Reader
from tally.settings.said_once import mistyped_paths, once_a_line
from tally.settings.toml_file import read_toml
from tally.sheets.paths import shown_path, stands
from tally.sheets.table import Table
from tally.sheets.workbook import DELIMITED, Workbook, open_workbook, the_sheet


class SettingsFile(Reader):
    """`values` are those that fit what `shape` declares; `inputs` are the files read so far, itself first."""

    def __init__(self, path: Path, shape: Any, role: str = "settings", codes: Mapping[str, str] | None = None) -> None:
        """Read the file; raises `Problems` (T102) when it cannot be read at all."""
        super().__init__(path.name, codes)
        content, tables, problems = read_toml(path, codes)
        self.problems += problems
        self.mistyped = mistyped_paths(problems)
        self.folder = path.parent
        self.sheets: dict[str, Sequence[str]] = {}  # of each workbook of which a table was read
        self.read_from: set[str] = set()  # the places of those tables
        self.inputs = [InputFile(role, path.name, hashlib.sha256(content).hexdigest())]
        self._open = cache(open_workbook)  # both lists of one workbook come from the same bytes
        self.values = self.read(shape, tables)
        self.problems = once_a_line(problems, self.problems[len(problems) :])

    def warn(self, code: str, path: str, found: Message, remedy: Message, rule: str | None = None) -> None:
        """Note at a path of the file what people should know and the record keeps."""
        self.problems.append(warning(code, place(self.file, path), found, remedy, rule))

    def take(self, file: str, role: str) -> None:
        """Note a file that was read by other means, with its hash."""
        path = self.folder / file
        self.inputs.append(
            InputFile(role, shown_path(path, self.folder), hashlib.sha256(path.read_bytes()).hexdigest())
        )

    def workbook(self, file: str, role: str) -> Workbook | None:
        """Open a file that the settings name; None, and its problems, when it cannot be read."""
        target = self.folder / file
        shown = shown_path(target, self.folder)
        try:
            workbook = self._open(target, shown)
        except Problems as refused:
            self.problems += refused.problems
            return None
        self.problems += workbook.problems
        self.inputs.append(InputFile(role, shown, workbook.sha256))
        return workbook

    def _as_typed(self, written: str, path: str) -> str:
        """Return `file#sheet` as it was meant where a Chinese keyboard or Windows gave other signs, which is said."""
        plain = written.replace("＃", "#").replace("\\", "/").replace("。", ".").strip()
        named, meant = (self.folder / text.partition("#")[0] for text in (written, plain))
        if written == plain or stands(named) or not stands(meant):
            return written
        self.warn("T129", path, say("{line} 按 {meant} 读", line=written, meant=plain), NOTHING)
        return plain

    def table(self, written: str, role: str, path: str) -> Table | None:
        """Read the sheet `file#sheet` that key `path` names; None, and its problems, when it cannot be read."""
        name, mark, sheet = self._as_typed(written, path).rpartition("#")
        workbook = self.workbook(name if mark else written, role)
        if workbook is None:
            return None
        self.sheets[workbook.shown] = workbook.sheet_names
        if Path(workbook.shown).suffix.lower() in DELIMITED:
            sheet = ""  # a text is the one sheet it is, whatever it is called
        try:
            table = workbook.table(the_sheet(workbook, sheet if mark else None, place(self.file, path)))
        except Problems as refused:
            self.problems += map(_a_sheet_each, refused.problems) if role == "candidates" else refused.problems
            return None
        self.read_from.add(place(table.file, table.sheet))
        return table


def _a_sheet_each(problem: Problem) -> Problem:
    remedy = say("{first}；{then}", first=problem.remedy, then=say("每种选票各用一张工作表，以所选职务为名"))
    return replace(problem, remedy=remedy) if problem.code == "T266" else problem
