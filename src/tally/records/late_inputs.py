"""Inputs that no setting names (后放进来的文件): they are read because they are there, also after the count."""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from tally.domain.message import say
from tally.domain.problem import Problem, Problems, error
from tally.folder.roster import ROSTER, filled_sheets
from tally.folder.team import TEAM_SHEET
from tally.records.atomic import SEAL
from tally.records.vote_chain import OUT
from tally.sheets.workbook import open_workbook

UNNAMED = ("rulings.toml", ROSTER)  # read wherever they lie beside the settings


def came_since(record: Mapping[str, Any], folder: Path) -> list[Problem]:
    """Name rulings or a roster that the count did not have, and with which its ballots would now be read (T607)."""
    late = (name for name in UNNAMED if all(Path(file["path"]).name != name for file in record["inputs"]))
    found, remedy = say("计票时没有读这个文件"), say("移走它，再复核；要照它计的，先启封，重新计票并说明更正")
    if not (folder / OUT / SEAL).is_file():
        remedy = say("要照它计的，重新计票：tally count；不是的，移走它")
    return [error("T607", name, found, remedy) for name in late if came_or_went(folder / name, counted=False)]


def came_or_went(path: Path, *, counted: bool) -> bool:
    """Whether a file that is read wherever it lies would be read now and was not, or the other way round."""
    if counted or not path.is_file():
        return counted != path.is_file()
    with suppress(Problems):
        return path.name != ROSTER or filled_sheets(open_workbook(path, ROSTER)) != (TEAM_SHEET,)
    return True
