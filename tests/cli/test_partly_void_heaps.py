"""A heap is void as a whole; a remark that speaks of fewer ballots is asked about, whoever is elected."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import NAMES, a_folder, a_workbook
from running import tally

pytestmark = pytest.mark.long


@pytest.mark.parametrize(
    ("void", "remark", "asked"),
    [
        ("有记号", "1张", True),
        ("破损", "其中两张", True),
        ("破损", "3张", False),
        ("破损", "1张撕角，2票沾水", False),
        ("破损", "1张撕角，其余沾水", False),
    ],
)
def test_a_remark_beside_a_void_heap(void: str, remark: str, asked: bool, tmp_path: Path) -> None:
    rows = [("票号", *NAMES, "张数", "整票无效", "备注"), (1, *"○○○×", 7), (2, *"○○○×", 3, void, remark)]
    a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"党委委员": rows})
    assert ("这一行的3张却都按无效票计" in tally("count", "ballots.xlsx", cwd=tmp_path).err) == asked
