"""What offices write under every table stops no count, and one cause has one message."""

from __future__ import annotations

import re
import shutil
from pathlib import Path

import pytest

from building import NAMES, TEN, a_folder, a_whole_folder, a_workbook, ballot_rows
from ruling import ruling
from running import Run, tally

pytestmark = pytest.mark.long


def said(run: Run) -> list[str]:
    return re.findall(r"(?m)^(?:注意|错误) (T\d+)", run.err)


@pytest.mark.parametrize(
    ("line", "quiet"),
    [
        ("机密★会后销毁", True),
        ("内部资料，注意保密", True),
        ("以上数据真实有效", True),
        ("本表一式三份，党委、纪委、组织部各一份", True),
        ("经核对，以上记录与原始选票一致", True),
        ("监票人意见：同意", True),
        ("本次选举无废票", True),
        ("监票人意见：不同意", False),
        ("经核对，以上记录与原始选票不一致", False),
        ("机密，3号票销毁", False),
    ],
)
def test_a_line_under_the_ballots(line: str, quiet: bool, tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path) / "b.xlsx", {"党委委员": [*ballot_rows(TEN), (), (line,)]})
    assert (said(tally("count", "b.xlsx", cwd=tmp_path)) == []) is quiet


def test_three_rows_a_candidate_with_their_totals(tmp_path: Path) -> None:
    rows: list[list[object]] = [["姓名", "意见", *range(1, 11), "合计"]]
    for at, name in enumerate(NAMES):
        for answer, sign in (("赞成", "○"), ("不赞成", "×"), ("弃权", "_")):
            ticks = ["√" * (one[at] == sign) for one in TEN]
            rows.append([name * (sign == "○"), answer, *ticks, ticks.count("√")])
    a_workbook(a_folder(tmp_path) / "b.xlsx", {"党委委员": rows})
    [contest] = tally("count", "b.xlsx", "--json", cwd=tmp_path).json["contests"]
    assert {who["name"]: who["approve"] for who in contest["candidates"]} == dict(
        zip(NAMES, (9, 10, 7, 3), strict=True)
    )


def test_a_bar_in_the_rosters_remarks_is_said_once(tmp_path: Path) -> None:
    others = [(f"赵{word}", "") for word in ("立春", "小满", "大暑", "白露", "春分", "冬至")]
    people = [("姓名", "备注"), *((name, "留党察看" * (name == "乙二")) for name in NAMES), *others]
    a_workbook(a_whole_folder(tmp_path) / "roster.xlsx", {"选举人": people})
    assert said(tally("count", "ballots.xlsx", cwd=tmp_path)) == ["T279"]


def test_two_places_with_one_file_name_are_one_cause(tmp_path: Path) -> None:
    hall = a_folder(tmp_path / "会场", extra='[input]\nnumbering = "per-file"\n')
    (hall / "rulings.toml").write_text(ruling(3, "整票无效", "void"), encoding="utf-8")
    head, *rows = ballot_rows(TEN)
    for place, own in (("二号", [(at, *row[1:]) for at, row in enumerate(rows[5:], 1)]), ("一号", rows[:5])):
        folder = shutil.copytree(hall, tmp_path / place)
        a_workbook(folder / "ballots.xlsx", {"党委委员": [head, *own]})
        assert tally("count", "ballots.xlsx", "--partial", "--place", place, cwd=folder).status == 0
    shutil.copy(tmp_path / "一号" / "ballots.xlsx", hall)
    partials = (shutil.copy(one, hall) for one in sorted(tmp_path.glob("*号/out/*.partial.json")))
    assert said(tally("merge", *partials, cwd=hall)) == ["T327"]
