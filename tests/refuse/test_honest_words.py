"""What honest teams write round their ballots passes without a word, and its nearest dangerous like does not."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import TEN
from refuse.test_hand_results import codes


def first(marks: str, void: str = "", *more: str) -> list[object]:
    """Return ten ballots, the first with these marks, reason and further cells from 备注 on."""
    return [[*marks, "", "", void, *more], *TEN[1:]]


@pytest.mark.parametrize(
    ("marks", "remark", "said"),
    [
        ("○○○×", "用铅笔填写", []),
        ("○○○×", "用铅笔填写，丙三擦掉了", ["T885"]),
        ("○○○×", "用铅笔填写，作废", ["T340"]),
        ("○○○×", "圈画得不圆", []),
        ("○○○×", "圈画得不圆，像叉", ["T885"]),
        ("○○××", "少选一人", []),
        ("○○××", "只选2人", []),
        ("○○○×", "少选一人", ["T885"]),
        ("○○○×", "少选", ["T885"]),
        ("○×××", "只选两人", ["T885"]),
        ("○○○×", "剪角作废", ["T340"]),
    ],
)
def test_a_remark(tmp_path: Path, marks: str, remark: str, said: list[str]) -> None:
    assert codes(tmp_path, {}, first(marks, "", remark)) == said


@pytest.mark.parametrize(
    ("rows", "said"),
    [
        ([("剩余", 2), ("剪角作废", 2)], []),
        ([("剩余选票2张，已剪角作废",)], []),
        ([("剩余", 2), ("剪角作废", 3)], ["T885"]),
        ([("收回", 10), ("剪角作废", 2)], ["T885"]),
        ([("剩余选票2张，3号票剪角作废",)], ["T509"]),
    ],
)
def test_spare_ballots(tmp_path: Path, rows: list[tuple[object, ...]], said: list[str]) -> None:
    assert codes(tmp_path, {"选票清点": rows}) == said
