"""What is printed of a double entry, and printed again of a record that was replaced."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import a_whole_folder, a_workbook
from running import tally
from trust.test_answers import announce
from trust.test_corrections import TEN, B, numbered

pytestmark = pytest.mark.long


@pytest.mark.parametrize("line", ["report {} --only D22 --format txt", "export {} --format csv"])
def test_a_replaced_record_gets_no_journal_of_its_own(tmp_path: Path, line: str) -> None:
    town = a_whole_folder(tmp_path / "town")
    a_workbook(town / "ballots.xlsx", {"党委委员": numbered(*[B] * 5, *TEN[5:])})
    announce(town)
    announce(town, B)
    assert tally("seal", cwd=town).status == 0
    old = next(town.glob("out/replaced/*/result.json")).relative_to(town)
    assert tally(*line.format(old).split(), "--out", "../copy", cwd=town).status == 0
    assert [one["code"] for one in tally("verify", "--json", cwd=town).findings] == []


@pytest.mark.parametrize("second", [(), ("--second", "second.xlsx")])
def test_the_announcement_says_that_one_entry_alone_is_no_result(tmp_path: Path, second: tuple[str, ...]) -> None:
    a_workbook(a_whole_folder(tmp_path) / "ballots.xlsx", {"党委委员": numbered(*TEN)})
    head, *rows = numbered(*TEN)
    a_workbook(tmp_path / "second.xlsx", {"党委委员": [head, *reversed(rows)]})
    assert tally("count", "ballots.xlsx", *second, cwd=tmp_path).status == 0
    assert tally("report", "--only", "D22", "--format", "txt", cwd=tmp_path).status == 0
    assert ("单独的一份不是结果" in (tmp_path / "out/D22-公布单.txt").read_text("utf-8")) == bool(second)
