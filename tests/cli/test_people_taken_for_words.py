"""A name that reads like an answer, and remarks on a candidate that read like leaving."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import a_folder, a_workbook
from running import tally

pytestmark = pytest.mark.long

PEOPLE = ("孙惊蛰", "周谷雨", "王小满", "何秋分")


@pytest.mark.parametrize(
    ("written", "eligible", "said"),
    [
        ("李赞成", "", '写 eligible = ["李赞成"]'),
        ("李赞成", "李赞成", ""),
        ("不赞成", "不赞成", "不要错列"),
        ("钱夏至（不赞成）", "钱夏至", "不要错列"),
    ],
)
def test_somebody_called_like_an_answer(tmp_path: Path, written: str, eligible: str, said: str) -> None:
    a_folder(tmp_path, names=PEOPLE, contest="collected = 10\n" + (eligible and f'eligible = ["{eligible}"]'))
    rows = [(1, *"○○××", written, "○"), *((at, *"○○○×") for at in range(2, 11))]
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": [("票号", *PEOPLE, "另选他人1", "另选他人1符号"), *rows]})
    run = tally("count", "ballots.xlsx", cwd=tmp_path)
    assert (run.status, said in run.err, written in run.out) == (1 if said else 0, True, not said), run.err


@pytest.mark.parametrize(
    ("remark", "asked"),
    [
        *((remark, False) for remark in ("试用期", "不再兼任副镇长", "曾用名何小秋", "因病请假，未到会")),
        *(
            (remark, True)
            for remark in ("试用期不合格", "不再担任党委委员", "曾用名何小秋，已退出", "因病请假，不参选")
        ),
    ],
)
def test_remarks_on_a_candidate(tmp_path: Path, remark: str, asked: bool) -> None:
    a_folder(tmp_path, names=PEOPLE)
    a_workbook(tmp_path / "candidates.xlsx", {"党委委员": [("姓名", "备注"), *zip(PEOPLE[:3]), (PEOPLE[3], remark)]})
    assert ("T279" in tally("verify-margin", cwd=tmp_path).err) == asked
