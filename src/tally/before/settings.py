"""The settings file of a step before the vote (recommend.toml, plan.toml, …), read with the sheets it names."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from pathlib import Path
from typing import Any

from tally.domain.message import say
from tally.domain.problem import Problems, error, place, warning
from tally.folder.settings_file import SettingsFile
from tally.rules.book import RuleBook
from tally.rules.rulebook import load_rule_book
from tally.settings.toml_file import misnamed
from tally.sheets.table import Table

ELECTION = "election.toml"
CODES = {"T102": "T701", "T120": "T702"}


def find_settings(given: Path | None, file: str) -> Path:
    """Return the path of a settings file: the one given (file or folder), else the one in this folder.

    Raises `Problems` (T700) when there is none.
    """
    path = Path(file) if given is None else given / file if given.is_dir() else given
    if not path.is_file():
        found = say("没有找到 {path}", path=str(path))
        missing = error("T700", str(path), found, say("写明文件，或放有 {file} 的文件夹", file=file))
        raise Problems([misnamed(path) or missing])
    return path


class Settings(SettingsFile):
    """A settings file of what comes before the vote; `shape` is the dataclass that says what it may hold."""

    def __init__(self, path: Path, shape: Any) -> None:
        """Read the file; raises `Problems`: T701 not TOML. T702 is a date without its year or that does not exist."""
        super().__init__(path, shape, codes=CODES)

    def table(self, written: str, role: str, path: str) -> Table | None:
        """Read a sheet, and warn of one beside it that is called a version of it, 单位（更正） (T873)."""
        from tally.ballots.files.versions import called

        if table := super().table(written, role, path):
            for other in self.sheets.get(table.file, ()):
                if other != table.sheet and called(f"{other}.sheet") == called(f"{table.sheet}.sheet"):
                    found = say("读的是工作表“{sheet}”，这一张没有读入", sheet=table.sheet)
                    remedy = say("这一张才是改好的，在 {file} 里写它的名称", file=self.file)
                    self.problems.append(warning("T873", place(table.file, other), found, remedy))
        return table

    def keep_apart(self) -> None:
        """Refuse (T788) settings in an election's folder: what informs and what elects are kept and deleted apart."""
        if (self.folder / ELECTION).exists():
            found = say("这个文件夹里有选举文件 {file}", file=ELECTION)
            self.add(
                "T788",
                "",
                found,
                say("推荐、测评和选举分开存放：把 {file} 和它用到的文件移到另一个文件夹", file=self.file),
            )

    def inputs_as_json(self, hashless: Collection[str] = ()) -> list[dict[str, str | None]]:
        """Return the files read as records list them; of those in the roles `hashless` no hash is kept."""
        return [
            {"role": file.role, "path": file.path, "sha256": None if file.role in hashless else file.sha256}
            for file in self.inputs
        ]

    def rule_book(self) -> RuleBook | None:
        """Return the rule book that key `rules` names; None, with its problems, where there is none such."""
        if "rules" not in self.values:
            return None
        try:
            return load_rule_book(self.values["rules"])
        except Problems as refused:
            self.problems += [replace(problem, place=place(self.file, "rules")) for problem in refused.problems]
            return None
