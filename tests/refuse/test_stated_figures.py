"""Figures of the count in whatever shape people note them, against ten valid ballots with 9, 10, 7 and 3 votes."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from building import NAMES, TEN, ballot_rows
from refuse.test_hand_results import codes

Shape = Callable[..., list[Any]]
VOTES, OTHER = (9, 10, 7, 3), (9, 10, 5, 3)


@pytest.mark.parametrize(
    ("shape", "honest", "other"),
    [
        (lambda void: [("发出选票", "收回选票", "有效票", "无效票"), (10, 10, 10 - void, void)], 0, 2),
        (lambda void: [("有效票（张）", 10 - void), ("无效票（张）", void)], 0, 2),
        (lambda void: [("项目", "党委委员", "纪委委员"), ("有效票", 10 - void, 7), ("无效票", void, 3)], 0, 2),
        (lambda void: [("类别", "有效", "无效"), ("纪委委员", 7, 3), ("党委委员", 10 - void, void)], 0, 2),
        (lambda back: [("组别", "收回"), ("一组", 8), ("二组", back - 8)], 10, 11),
        (lambda back: [("收回选票", back)], 10, 9),
        (lambda issued: [("发出",), (issued,)], 10, 12),
        (lambda void: [(f"废票：{void}张",)], "零", "两"),
        (lambda present: [(f"实到{present}人",)], "十", "十二"),
        (lambda present: [("应到", "实到"), (12, present)], 11, 12),
        (lambda came: [("姓名", "签到"), *((f"代表{at}", "√" if at < came else "请假") for at in range(12))], 10, 12),
    ],
)
def test_numbers_of_ballots_and_people(tmp_path: Path, shape: Shape, honest: Any, other: Any) -> None:
    ballots = ["○○×○", *TEN[1:]]  # the third is elected by six
    assert "T857" not in codes(tmp_path, {"统计": shape(honest)}, ballots)
    assert codes(tmp_path, {"统计": shape(other)}, ballots).count("T857") == 1


@pytest.mark.parametrize(
    "rows",
    [
        [("主会场",), ("收回", "有效"), (8, 8)],
        [("党委委员",), ("有效", "无效"), (10, 0), ("纪委委员",), ("有效", "无效"), (8, 2)],
        [("再次投票",), ("有效", "无效"), (8, 2)],
        [("预选情况",), ("有效", "无效"), (7, 3)],
        [("姓名", "无效"), *((name, 2) for name in NAMES)],
        [("代表团", "实到"), ("一团", 4), ("二团", 6), ("合计", 10)],
    ],
)
def test_numbers_of_something_else(tmp_path: Path, rows: list[Any]) -> None:
    assert "T857" not in codes(tmp_path, {"统计": rows})


def listed(write: Callable[[int], object], title: str = "") -> Shape:
    return lambda votes: [
        ("姓名", "得票"),
        *((name + title, write(got)) for name, got in zip(NAMES, votes, strict=True)),
    ]


@pytest.mark.parametrize(
    "shape",
    [
        listed(lambda got: "零一二三四五六七八九十"[got]),
        listed(lambda got: f"{got}/{10 - got}/0"),
        listed(lambda got: f"{got - 2}+2"),
        listed(lambda got: f"{got}票", "同志"),
        lambda votes: [("得票", "姓名"), *zip(votes, NAMES, strict=True)],
        lambda votes: [(name[0], got) for name, got in zip(NAMES, votes, strict=True)],
        lambda votes: [votes],
    ],
)
def test_votes_however_they_are_written(tmp_path: Path, shape: Shape) -> None:
    assert codes(tmp_path, {"汇总": shape(VOTES)}) == []
    assert codes(tmp_path, {"汇总": shape(OTHER)}) == ["T857"]


@pytest.mark.parametrize(("votes", "said"), [(VOTES, []), (OTHER, ["T857"])])
def test_votes_without_names_in_the_order_typed(tmp_path: Path, votes: tuple[int, ...], said: list[str]) -> None:
    turned = ballot_rows([ballot[::-1] for ballot in TEN], ("票号", *NAMES[::-1]))
    assert codes(tmp_path, {"党委委员": turned, "汇总": [("得票", *votes[::-1])]}) == said


@pytest.mark.parametrize(("sheet", "votes"), [("唱票（3-9号）", (7, 7, 4, 3)), ("二组唱票", (4, 5, 2, 3))])
def test_one_team_among_all_ballots(tmp_path: Path, sheet: str, votes: tuple[int, ...]) -> None:
    assert "T857" not in codes(tmp_path, {sheet: listed(int)(votes)})
    assert "T857" in codes(tmp_path, {sheet: listed(int)((votes[0], votes[1] - 1, *votes[2:]))})
