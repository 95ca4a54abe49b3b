"""Words against somebody's right to stand, where no rule reads them: in his own row, over it, beside the folder."""

from __future__ import annotations

from pathlib import Path

import pytest
from openpyxl import load_workbook
from openpyxl.styles import Font

from building import NAMES, TEN, a_folder, a_whole_folder, a_workbook, ballot_rows
from cli.test_one_way_on import codes
from cli.test_round_the_totals import PEOPLE
from running import Run, tally
from trust.same_traces import Rows

pytestmark = pytest.mark.long


def with_a_roster(folder: Path, rows: Rows) -> Run:
    a_workbook(a_whole_folder(folder) / "roster.xlsx", {"名册": rows})
    return tally("count", "ballots.xlsx", cwd=folder)


@pytest.mark.parametrize(
    ("heading", "usual", "own", "said"),
    [
        ("转正时间", "201{}-07", "未转正", True),
        ("入党日期", "201{}-07", "2026-07", True),
        ("入党日期", "201{}-07", "2025-07", False),
        ("职务", "{}村支书", "副镇长（已被留置）", True),
        ("职务", "{}村支书", "留置看护队长", False),
        ("代表类别", "正式代表", "特邀代表", True),
        ("政治面貌", "中共党员", "共青团员", True),
        ("备注", "", "老党员，已故", True),
        ("备注", "", "老党员", False),
        ("入党介绍人", "{}村支书", "王德福（已故）", False),
    ],
)
def test_in_the_row_of_somebody_elected(heading: str, usual: str, own: str, said: bool, tmp_path: Path) -> None:
    others = [[who, usual.format(at)] for at, who in enumerate((*PEOPLE, *NAMES[1:]))]
    run = with_a_roster(tmp_path, [["姓名", heading], *others, [NAMES[0], own]])
    assert (run.status, "T279" in codes(run)) == (0, said)


def test_under_a_title_or_a_ditto(tmp_path: Path) -> None:
    above: Rows = [["姓名", "备注"], *([who] for who in (*PEOPLE[1:], *NAMES[1:]))]
    assert "T278" in codes(with_a_roster(tmp_path / "a", [*above, ["入党积极分子名单"], [PEOPLE[0]], [NAMES[0]]]))
    assert "T279" in codes(with_a_roster(tmp_path / "b", [*above, [PEOPLE[0], "预备党员"], [NAMES[0], "〃"]]))


def test_a_loser_who_is_barred_proves_no_margin(tmp_path: Path) -> None:
    rows: Rows = [["姓名", "备注"], *([who] for who in (*PEOPLE, *NAMES[:3])), [NAMES[3], "已被留置"]]
    assert "丁四不再是党委委员候选人，差额就不够了" in with_a_roster(tmp_path, rows).err


@pytest.mark.parametrize("note", ["东村", "东村支书"])
def test_a_namesake_withdraws(note: str, tmp_path: Path) -> None:
    a_folder(tmp_path, names=[*NAMES, "李明（东村）", "李明（西村）"], contest=f'withdrawn = ["李明（{note}）"]')
    assert ("T122" in codes(tally("verify-margin", cwd=tmp_path))) is (note != "东村")


def test_what_a_new_folder_leaves_behind(tmp_path: Path) -> None:
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": ballot_rows(TEN)})
    a_workbook(tmp_path / "党员名册.xlsx", {"名册": [["姓名"], [NAMES[0]]]})
    a_workbook(tmp_path / "候选人名单.xlsx", {"名单": [["姓名", "备注"], [NAMES[0], "已退出"], *zip(NAMES[1:])]})
    (tmp_path / "通知.txt").write_text("甲一同志退出本次选举。", "utf-8")
    said = tally("init", "柳溪镇", "--from", "ballots.xlsx", "--seats", "3", cwd=tmp_path).err
    assert all(file in said for file in ("党员名册.xlsx", "候选人名单.xlsx", "通知.txt"))


def test_a_number_struck_out_in_the_list(tmp_path: Path) -> None:
    path = a_workbook(a_folder(tmp_path) / "candidates.xlsx", {"党委委员": [("序号", "姓名"), *enumerate(NAMES, 1)]})
    (book := load_workbook(path)).worksheets[0]["A5"].font = Font(strike=True)
    book.save(path)
    assert "丁四的序号被划掉了" in tally("verify-margin", cwd=tmp_path).err
