"""Answers of a form from people who were not in the hall, or had no vote in it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path

import pytest

from building import NAMES, a_folder, a_workbook
from running import Run, tally

pytestmark = pytest.mark.long

PEOPLE = [surname + name for surname in "赵钱孙李周" for name in ("建国", "志强", "秀英", "桂兰", "海涛", "文军")]
Rows = Sequence[Sequence[object]]


def counted(folder: Path, senders: Sequence[object], more: Mapping[str, Rows] = {}, heading: str = "提交者") -> Run:
    answers = [
        (
            at,
            f"2026/11/20 10:{at:02}:{7 * at % 60:02}",
            who,
            "┋".join(name for name in NAMES if name != NAMES[at * at % 7 % 4]),
        )
        for at, who in enumerate(senders, 1)
    ]
    sheets = {"Sheet1": [("序号", "提交答卷时间", heading, "1、请选择党委委员"), *answers], **more}
    return tally("count", a_workbook(a_folder(folder, present=len(senders)) / "b.xlsx", sheets), cwd=folder)


@pytest.mark.parametrize(
    ("last", "asked"), [("县委组织部吴丽华", True), ("赵建国代吴丽华", True), ("赵建国（代）", True), ("吴代华", False)]
)
def test_a_sender_who_says_so(last: str, asked: bool, tmp_path: Path) -> None:
    assert ("T886" in counted(tmp_path, [*PEOPLE, last]).err) == asked


@pytest.mark.parametrize(("last", "asked"), [(101, True), (100, False)])
def test_a_card_beyond_the_hall(last: int, asked: bool, tmp_path: Path) -> None:
    assert ("T886" in counted(tmp_path, [*range(1, 31), last], heading="代表证号").err) == asked


@pytest.mark.parametrize(
    ("sheet", "last", "asked"),
    [
        ("签到表", ("吴丽华", "请假"), True),
        ("签到表", ("吴丽华", "列席"), True),
        ("代表名单", ("郑永刚", ""), True),
        ("签到表", ("吴丽华", "√"), False),
        ("签到表", ("吴丽华", "请假", "已到"), False),
        ("预备会签到表", ("吴丽华", "请假"), False),
    ],
)
def test_a_sender_whom_a_list_beside_the_answers_lacks(
    sheet: str, last: Sequence[str], asked: bool, tmp_path: Path
) -> None:
    listed = [("姓名", "签到", "备注"), *((name, "√") for name in PEOPLE), last]
    run = counted(tmp_path, [*PEOPLE, "吴丽华"], {sheet: listed})
    assert (f"不在“{sheet}”上" in run.err and "32行" in run.err, "吴丽华" in run.err) == (asked, False)


def test_marks_noted_below_a_list_of_people_are_quoted(tmp_path: Path) -> None:
    listed = [("序号", "姓名", "签到"), *((at, name, "○") for at, name in enumerate(PEOPLE, 1))]
    account = counted(tmp_path, PEOPLE, {"签到表": [*listed, (), (31, "吴丽华", "×"), (11, "丁", "×")]}).account
    assert ("11 丁 ×" in account, "吴丽华" in account) == (True, False)


@pytest.mark.parametrize(
    ("last", "asked"), [("7号", True), ("第7号", True), ("07号", True), ("７", True), ("31号", False)]
)
def test_a_card_written_in_another_way(last: str, asked: bool, tmp_path: Path) -> None:
    cards = [f"{number}号" if number % 4 == 0 else number for number in range(1, 31)]
    assert ("与别的行相同" in counted(tmp_path, [*cards, last], heading="代表证号").err) == asked


@pytest.mark.parametrize(
    ("last", "asked"),
    [("赵志强（东村）", True), ("赵志强 13800000000", True), ("赵建国", True), ("赵建国（东村）", False)],
)
def test_a_name_with_and_without_more(last: str, asked: bool, tmp_path: Path) -> None:
    people = [name + "（西村）" * (at % 4 == 0) for at, name in enumerate(PEOPLE)]
    assert ("与别的行相同" in counted(tmp_path, [*people, last], heading="您的姓名").err) == asked
