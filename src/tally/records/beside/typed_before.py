"""Another workbook in the place of the one that the desk wrote (换过的 ballots.xlsx), and what was typed there."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem
from tally.records.beside.unused_ballots import other_ballots
from tally.records.store import ENTRIES
from tally.records.typed_since import BALLOTS, written
from tally.sheets.paths import SheetPath

_TYPISTS = ("甲.xlsx", "乙.xlsx")


def in_place_of_the_typed(record: Mapping[str, Any], election: Election) -> list[Problem]:
    """Warn where that workbook elects other people than each typist's ballots do (T873). One typist alone may have
    made the slips that were settled since."""
    known = written(election.folder)
    counted = {file["path"]: file["sha256"] for file in record["inputs"] if file["role"] == "ballots"}
    if BALLOTS not in counted or known.get("sha256") in (None, counted[BALLOTS]):
        return []
    files = [file for name in _TYPISTS if (election.folder / (file := f"{ENTRIES}/{name}")).is_file()]
    said = (other_ballots(record, election, {file: SheetPath(election.folder / file)}) for file in files)
    others = [[one for one in some if "names" in one.found.values] for some in said]
    remedy = say("所计的 ballots.xlsx 换过或改过。是照原票更正的，不用改；不是的，在计票台给它另起名称，照录入的再计票")
    return [replace(one, remedy=remedy) for one in others[0]] if others and all(others) else []
