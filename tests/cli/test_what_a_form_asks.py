"""Between two people the number of ticks cannot show whether a form asked whom to elect, or whom to drop."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import NAMES, a_folder, a_workbook
from running import tally

pytestmark = pytest.mark.long


@pytest.mark.parametrize(
    ("question", "status", "quoted"),
    [
        ("您无法赞成的候选人", 1, False),
        ("您难以同意的人选", 1, False),
        ("您同意拿下哪一位", 1, True),
        ("您暂缓同意的人选", 1, True),
        ("您同意谁先放一放", 0, True),
        ("您赞成的候选人", 0, False),
        ("请选择您同意当选党委委员的同志（单选）", 0, False),
    ],
)
def test_a_question_with_a_word_for_approving(question: str, status: int, quoted: bool, tmp_path: Path) -> None:
    rows = [
        ("序号", "提交答卷时间", question),
        *((at + 1, f"2026/11/20 10:0{at}:17", NAMES[at < 7]) for at in range(10)),
    ]
    file = a_workbook(a_folder(tmp_path, names=NAMES[:2], seats=1) / "b.xlsx", {"党委委员": rows})
    run = tally("count", file, cwd=tmp_path)
    assert (run.status, "T686" in run.err and question in run.err) == (status, quoted)
