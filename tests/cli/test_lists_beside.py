"""What scrutineers keep by 票号, and what stands round a list of candidates, each with its honest twin."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import HEADER, NAMES, TEN, a_whole_folder, a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long


def warned(folder: Path, file: str, sheets: dict[str, list[tuple[object, ...]]]) -> str:
    a_workbook(a_whole_folder(folder) / file, sheets)
    run = tally("count", "ballots.xlsx", cwd=folder)
    assert run.status == 0, run.err
    return " ".join(line.split()[1] for line in run.err.splitlines() if line.startswith("注意"))


@pytest.mark.parametrize(
    ("heading", "usual", "odd"),
    [
        ("是否有效", "是", "否"), ("有效", 1, 0), ("无效", "", "√"), ("是否计入", "是", "否"), ("是否盖章", "是", "否"),
        ("情况", "无误", "未盖章"), ("情况", "正常", "非本次选票"), ("情况", "", "白票"),
        ("复核人", "施建国", "不一致"), ("结果", "对", "错"), ("差异", 0, 2), ("有效", "√", ""),
    ],
)  # fmt: skip
def test_a_list_by_number(tmp_path: Path, heading: str, usual: object, odd: object) -> None:
    for third, code in ((usual, ""), (odd, "T885")):
        listed = [("票号", heading), *((at, third if at == 3 else usual) for at in range(1, 11))]
        assert warned(tmp_path / f"e{code}", "ballots.xlsx", {"党委委员": ballot_rows(TEN), "复核": listed}) == code


@pytest.mark.parametrize(("votes", "code"), [((9, 10, 7, 3), ""), ((9, 10, 5, 3), "T857")])
def test_a_hand_count_by_the_candidates_numbers(tmp_path: Path, votes: tuple[int, ...], code: str) -> None:
    sheets = {"党委委员": ballot_rows(TEN), "唱票": [("1号", "2号", "3号", "4号"), votes]}
    assert warned(tmp_path, "ballots.xlsx", sheets) == code


@pytest.mark.parametrize(
    ("heading", "text", "code"), [("批次", "演练", "T877"), ("批次", "第二批", ""), ("核对（√正确 ×有误）", "√", "")]
)
def test_a_column_of_bookkeeping(tmp_path: Path, heading: str, text: str, code: str) -> None:
    rows = [(*HEADER, heading), *((*row, text) for row in ballot_rows(TEN)[1:])]
    assert warned(tmp_path, "ballots.xlsx", {"党委委员": rows}) == code


@pytest.mark.parametrize(
    ("note", "code"),
    [
        ("应选2名", "T878"), ("应选名额调整为2名", "T878"), ("委员名额2名", "T878"), ("应选3名", ""),
        ("3号候选人已退出", "T885"), ("带*者已退出", "T885"), ("斜体为已退出人员", "T885"), ("无人退出", ""),
    ],
)  # fmt: skip
def test_a_note_below_the_candidates(tmp_path: Path, note: str, code: str) -> None:
    rows = [("序号", "姓名"), *enumerate(NAMES, 1), (f"注：{note}",)]
    assert warned(tmp_path, "candidates.xlsx", {"党委委员": rows}) == code


@pytest.mark.parametrize(("heading", "code"), [("是否首次参选", ""), ("上届参选", ""), ("是否参选", "T279")])
def test_a_column_of_a_life_puts_nobody_in_doubt(tmp_path: Path, heading: str, code: str) -> None:
    rows = [("姓名", heading), *zip(NAMES, "是是否是", strict=True)]
    assert warned(tmp_path, "candidates.xlsx", {"党委委员": rows}) == code


@pytest.mark.parametrize("number", ["序号", "编号"])
def test_validity_under_any_heading_of_numbers(tmp_path: Path, number: str) -> None:
    sheets = {"党委委员": ballot_rows(TEN), "复核": [(number, "是否有效"), (3, "否")]}
    assert warned(tmp_path, "ballots.xlsx", sheets) == "T885"


@pytest.mark.parametrize(
    ("void", "remark", "code"),
    [
        *(("有记号", words, "T885") for words in ("改为有效", "按有效票计", "不作废")),
        *(("", "非有效票", "T885"), ("", "改为有效", ""), ("有记号", "背面有记号", "")),
    ],
)
def test_a_remark_against_the_column_beside_it(tmp_path: Path, void: str, remark: str, code: str) -> None:
    rows = ballot_rows([(*TEN[0], void, remark), *TEN[1:]], ("票号", *NAMES, "整票无效", "备注"))
    assert warned(tmp_path, "ballots.xlsx", {"党委委员": rows}) == code


@pytest.mark.parametrize(("remark", "codes"), [(-2, "T378 T885"), ("", "T378")])
def test_votes_taken_off_beside_a_tally(tmp_path: Path, remark: object, codes: str) -> None:
    rows: list[tuple[object, ...]] = [
        ("领回10张，有效10张，无效0张",),
        ("候选人姓名", "赞成", "不赞成", "弃权", "备注"),
    ]
    rows += ((who, got, 10 - got, 0, remark if got == 7 else "") for who, got in zip(NAMES, (9, 10, 7, 3), strict=True))
    assert warned(tmp_path, "ballots.xlsx", {"党委委员": rows}) == codes


@pytest.mark.parametrize(
    ("reason", "code"), [("甲一部分无效，其余有效", "T399"), ("甲一的○已划掉", "T399"), ("折痕", "")]
)
def test_a_ruling_whose_reason_takes_a_vote(tmp_path: Path, reason: str, code: str) -> None:
    ruled = [("选票类别", "票号", "列", "认定为", "裁定人", "理由"), ("党委委员", 1, None, "有效", "罗白云", reason)]
    assert warned(tmp_path, "ballots.xlsx", {"党委委员": ballot_rows(TEN), "裁定": [*ruled]}) == code
