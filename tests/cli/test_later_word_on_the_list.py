"""What lies beside a list of candidates, or at its end, and says that fewer stand."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

import pytest
from docx import Document

from building import NAMES, TEN, a_folder, a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long

SIX = (*NAMES, "戊五", "己六")


def a_list(path: Path, names: Sequence[str]) -> None:
    title = "党委委员候选人名单"
    if path.suffix == ".docx":
        document = Document()
        document.add_paragraph(f"同意下列同志为党委委员候选人：{'、'.join(names)}。")
        document.save(str(path))
    elif path.suffix == ".txt":
        path.write_text("\n".join((title, *names)), encoding="utf-8")
    else:
        a_workbook(path, {"Sheet1": [(title,)] * ("票" in path.stem) + [("姓名",), *zip(names)]})


@pytest.mark.parametrize("file", ["县委批复.docx", "候选人名单.txt", "最终名单.xlsx", "票样.xlsx"])
@pytest.mark.parametrize("listed", [7, 8, 9])
def test_a_later_list_that_lacks_somebody(file: str, listed: int, tmp_path: Path) -> None:
    """Seven are the committee itself, and nine are all."""
    nine = (*SIX, "庚七", "辛八", "壬九")
    a_list(a_folder(tmp_path, names=nine, seats=7) / file, nine[:listed])
    assert ("壬九不再是党委委员候选人" in tally("verify-margin", cwd=tmp_path).err) is (listed == 8)


@pytest.mark.parametrize("file", ["上届选举批复.docx", "候选人简历.txt"])
def test_a_paper_on_which_most_candidates_stand_anyway(file: str, tmp_path: Path) -> None:
    nine = (*SIX, "庚七", "辛八", "壬九")
    a_list(a_folder(tmp_path, names=nine, seats=7) / file, nine[:8])
    assert "T885" not in tally("verify-margin", cwd=tmp_path).err


@pytest.mark.parametrize(("nominated", "heard"), [(5, True), (6, False), (9, False)])
def test_fewer_nominated_than_listed(nominated: int, heard: bool, tmp_path: Path) -> None:
    a_folder(tmp_path, names=SIX, seats=5, contest=f"nominated = {nominated}")
    assert ("T878" in tally("verify-margin", cwd=tmp_path).err) is heard


@pytest.mark.parametrize(
    ("role", "heard"), [("总监票人", True), ("大会总监票人", True), ("填表人", True), ("财政所所长", False)]
)
def test_who_signed_stands_under_the_candidates(role: str, heard: bool, tmp_path: Path) -> None:
    rows = [("序号", "姓名", "单位及职务"), *((at, name, "副镇长") for at, name in enumerate(NAMES, 1))]
    a_workbook(a_folder(tmp_path, seats=4) / "candidates.xlsx", {"党委委员": [*rows, ("", "罗白云", role)]})
    assert (f"罗白云写着是“{role}”" in tally("verify-margin", cwd=tmp_path).err) is heard


@pytest.mark.parametrize(
    ("line", "heard"),
    [
        ("取消丁四候选人资格", True),
        ("丁四同志不参加本次选举", True),
        ("丁四表示放弃参选", True),
        ("丁四具备候选人资格", False),
        ("不取消丁四候选人资格", False),
    ],
)
def test_one_line_on_another_sheet_of_the_list(line: str, heard: bool, tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path) / "candidates.xlsx", {"党委委员": [("姓名",), *zip(NAMES)], "说明": [(line,)]})
    assert ("T885" in tally("verify-margin", cwd=tmp_path).err) is heard


@pytest.mark.parametrize(
    "line", ["丙三同志表示不参加选举", "主席团决定取消丙三候选人资格", "列席的三位也投了", "没盖章的三张也在里面"]
)
def test_the_line_that_matters_in_a_long_log_is_quoted(line: str, tmp_path: Path) -> None:
    steps = ["代表签到", "奏国歌", "宣读选举办法", "通过监票人名单", "检查票箱并加封", "分发选票", line, "宣布闭会"]
    log = [("时间", "事项"), *((f"10:{at}0", step) for at, step in enumerate(steps))]
    a_workbook(a_folder(tmp_path) / "b.xlsx", {"党委委员": ballot_rows(TEN), "工作记录": log})
    assert line in tally("count", "b.xlsx", cwd=tmp_path).err
