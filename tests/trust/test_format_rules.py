"""A conditional format that was rewritten after the count is named; one that saving has respelled or cut up is not."""

from __future__ import annotations

from pathlib import Path

import openpyxl
import pytest
from openpyxl.formatting.formatting import ConditionalFormattingList
from openpyxl.formatting.rule import FormulaRule
from openpyxl.styles import PatternFill

from building import a_whole_folder
from running import tally

pytestmark = pytest.mark.long


def with_rules(path: Path, rules: dict[str, str]) -> None:
    book = openpyxl.load_workbook(path)
    sheet = book.worksheets[0]
    sheet.conditional_formatting = ConditionalFormattingList()
    for cells, formula in rules.items():
        sheet.conditional_formatting.add(cells, FormulaRule(formula=[formula], fill=PatternFill(bgColor="FFC7CE")))
    book.save(path)


@pytest.mark.parametrize(
    ("rules", "named"),
    [
        ({"A2:E5": 'countif($B2:$E2, "○")>3', "A6:E11": 'COUNTIF($B6:$E6,"○")>3'}, False),
        ({"A2:E11": 'AND($B2="○",$E2="×")'}, True),
        ({"A2:E11": 'COUNTIF($B3:$E3,"○")>3'}, True),
    ],
)
def test_a_rule_that_marks_other_ballots_is_named(rules: dict[str, str], named: bool, tmp_path: Path) -> None:
    town = a_whole_folder(tmp_path)
    with_rules(town / "ballots.xlsx", {"A2:E11": 'COUNTIF($B2:$E2,"○")>3'})
    assert [tally(*words.split(), cwd=town).status for words in ("count ballots.xlsx", "seal")] == [0, 0]
    with_rules(town / "ballots.xlsx", rules)
    for words in ("verify", "seal --check"):
        told = tally(*words.split(), cwd=town).err
        assert "文件重新保存过" in told
        assert ("不只是保存，还多了：改过或新加的条件格式“党委委员!A2:E11 " in told, "条件格式" in told) == (
            named,
            named,
        )
