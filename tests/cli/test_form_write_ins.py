"""Names written into an on-line form count, however its question is numbered and worded."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import NAMES, a_folder, a_workbook, edit_settings
from running import tally

pytestmark = pytest.mark.long
CHOSEN = [(NAMES[:2], "钱夏至")] * 6 + [(NAMES[:3], "(空)")] * 3 + [(NAMES[1:], "(跳过)")]


@pytest.mark.parametrize("ticks", [False, True])
@pytest.mark.parametrize("question", ["另选他人", "2、另选他人", "Q2.如另选他人，请填写姓名：", "其他人选（选填）"])
def test_the_question_for_other_names(question: str, ticks: bool, tmp_path: Path) -> None:
    edit_settings(a_folder(tmp_path), ('"abstain"', '"approve"\nwritein_needs_oppose = false'))
    heads = [f"1、党委委员 [{name}]" for name in NAMES] if ticks else ["1、党委委员（可另选他人）"]
    rows = [
        (
            at,
            f"2026/11/20 10:{at:02}:00",
            *([int(one in names) for one in NAMES] if ticks else ["┋".join(names)]),
            other,
        )
        for at, (names, other) in enumerate(CHOSEN, start=1)
    ]
    a_workbook(tmp_path / "ballots.xlsx", {"Sheet1": [("序号", "提交答卷时间", *heads, question), *rows]})
    run = tally("count", "ballots.xlsx", "--json", cwd=tmp_path)
    assert (run.status, "T885" in run.codes) == (3, False), run.err
    assert [(one["name"], one["approve"]) for one in run.json["contests"][0]["write_ins"]] == [("钱夏至", 6)]
