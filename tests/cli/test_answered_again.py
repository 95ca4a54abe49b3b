"""Answers of an on-line form that came twice or never came, whatever the form calls its columns."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

import pytest

from building import NAMES, a_folder, a_workbook
from running import tally
from tally.ballots.answers.senders import accounts
from tally.sheets.workbook import open_workbook

pytestmark = pytest.mark.long

CODES = [f"k{at * 7919 % 4096:03x}{at}z" for at in range(24)]


def moment(row: int, minute: int = 10) -> str:
    return f"2026-11-20 09:{minute + row // 12}:{row % 12 * 5:02}"


def asked(folder: Path, heading: str, cells: Sequence[object], time: str = "提交时间") -> list[str]:
    chosen = ["、".join(name for name in NAMES if name != NAMES[at * at % 7 % 4]) for at in range(len(cells))]
    rows = [(time, heading, "请选择您赞成的党委委员候选人"), *zip(map(moment, range(99)), cells, chosen, strict=False)]
    a_workbook(a_folder(folder, present=len(cells)) / "票.xlsx", {"党委委员": rows})
    run = tally("count", "票.xlsx", "--json", cwd=folder)
    assert run.status != 1
    return [one["found"] for one in run.json["problems"] if one["code"] == "T886"]


@pytest.mark.parametrize("heading", ["电话", "账号", "用户标识", "UnionID", "Name", "来源详情", "入场券"])
def test_two_answers_with_one_code(heading: str, tmp_path: Path) -> None:
    [found] = asked(tmp_path / "a", heading, [*CODES, CODES[3]])
    assert found.endswith("5行、26行")
    assert CODES[3] not in found
    assert not asked(tmp_path / "b", heading, CODES)


@pytest.mark.parametrize(
    ("heading", "cells"),
    [
        ("来源详情", [*CODES, "直接访问", "直接访问"]),
        ("电话", [*CODES, "无", "无"]),
        ("经度", [f"116.{4000 + at % 23}" for at in range(25)]),
        ("设备号", CODES[:12] * 2),
        ("所用时间", [f"{100 + at % 23}s" for at in range(25)]),
        ("生辰", [f"19{50 + at % 23}-03" for at in range(25)]),
        ("支部", [f"ZB{at % 12:02}" for at in range(25)]),
    ],
)
def test_what_two_people_may_share(heading: str, cells: list[str], tmp_path: Path) -> None:
    assert not asked(tmp_path, heading, cells)


def test_everybody_answered_twice_or_a_few_typed_for_all(tmp_path: Path) -> None:
    assert "48行的提交者" in asked(tmp_path / "a", "提交者", CODES * 2)[0]
    assert not asked(tmp_path / "b", "提交者", CODES[:4] * 12)


def test_one_answer_in_a_row_for_each_committee(tmp_path: Path) -> None:
    rows = [(moment(at), code, office) for at, code in enumerate(CODES) for office in ("党委委员", "纪委委员")]
    path = a_workbook(tmp_path / "票.xlsx", {"表": [("提交时间", "提交者", "选票"), *rows]})
    assert not [*accounts(open_workbook(path, path.name).grid("表"))]


@pytest.mark.parametrize("nothing", [None, "-"])
def test_begun_and_never_handed_in(nothing: str | None, tmp_path: Path) -> None:
    ends = [nothing if at == 5 else moment(at, 12) for at in range(24)]
    assert asked(tmp_path, "提交时间", ends, time="开始时间") == ["有1行只有开始的时间，像是没有提交，都已计入：7行"]


@pytest.mark.parametrize("cell", ["□{}、□{}、□{}", "☐{}、☐{}、☐{}", "□{}、□{}、□{}、□{}"])
def test_boxes_that_may_be_bullets_are_no_blank_ballot(cell: str, tmp_path: Path) -> None:
    rows = [("票号", "赞成的候选人"), (1, "、".join(NAMES[:3])), (2, cell.format(*NAMES)), (3, NAMES[3])]
    a_workbook(a_folder(tmp_path, present=3) / "票.xlsx", {"党委委员": rows})
    assert "T367" in tally("count", "票.xlsx", "--json", cwd=tmp_path).codes


def test_overlapping_exports_where_few_gave_a_telephone_number(tmp_path: Path) -> None:
    head = ("提交时间", "所用时间", "电话", "请选择您赞成的党委委员候选人")
    rows = [
        (moment(at), f"{20 + at}秒", f"1380000{at:04}" * (at in (0, 19)), NAMES[at * at % 7 % 4]) for at in range(20)
    ]
    a_folder(tmp_path, present=24)
    a_workbook(tmp_path / "甲.xlsx", {"党委委员": [head, *rows[:12]]})
    a_workbook(tmp_path / "乙.xlsx", {"党委委员": [head, *rows[8:]]})
    assert "连时间都相同" in tally("count", "甲.xlsx", "乙.xlsx", cwd=tmp_path).err


def test_every_name_behind_its_box(tmp_path: Path) -> None:
    ballots = ["☑☑☑☐", "☑☐☑☑", "☐☐☐☐", "☑☑☐☐", "☑☑☑☐"]
    cells = [" ".join(map("".join, zip(boxes, NAMES, strict=True))) for boxes in ballots]
    rows = [("票号", "赞成的候选人"), *enumerate(cells, 1)]
    (tmp_path / "a").mkdir()
    a_workbook(a_folder(tmp_path / "b", present=5) / "票.xlsx", {"党委委员": rows})
    [contest] = tally("count", "票.xlsx", "--json", cwd=tmp_path / "b").json["contests"]
    assert {who["name"]: who["approve"] for who in contest["candidates"]} == dict(zip(NAMES, (4, 3, 3, 1), strict=True))
    [trial] = tally(
        "count",
        a_workbook(tmp_path / "a" / "票.xlsx", {"党委委员": rows}),
        "--seats",
        "3",
        "--json",
        cwd=tmp_path / "a",
    ).json["contests"]
    assert sorted(who["approve"] for who in trial["candidates"]) == [1, 3, 3, 4]
