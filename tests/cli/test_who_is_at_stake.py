"""A slip is asked about where it decides: also for somebody written in, and behind somebody who takes no seat."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from random import Random

import pytest
from openpyxl import load_workbook

from building import a_folder, a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long

NAMES = ("王小满", "何秋分", "陈大雪", "周谷雨")
HEADER = ("票号", *NAMES, "另选他人1", "另选他人1符号", "整票无效")
RULING = ("选票类别", "票号", "列", "认定为", "裁定人", "理由")
Ballots = Sequence[Sequence[str]]


def said(folder: Path, odd: Ballots, hall: Ballots, contest: str = "", **sheets: Sequence[Sequence[object]]) -> str:
    """Count for three seats; the `odd` ballots come first."""
    a_folder(folder, names=NAMES, present=len(odd) + len(hall), contest=contest)
    rows = ballot_rows([*odd, *Random(4).sample(hall, len(hall))], HEADER)
    run = tally("count", a_workbook(folder / "b.xlsx", {"党委委员": rows, **sheets}), cwd=folder)
    assert run.status in (0, 3), run.err
    return run.err


def with_a_rival(lead: int) -> Ballots:
    """Return a hall in which 陈大雪 has the last seat, so far before 钱夏至, who is written in."""
    name = ("钱夏至", "○")
    return ["○○○×"] * (20 + lead) + [(*"○○××", *name)] * 20 + [(*"○×○×", *name), (*"×○○×", *name)] * 6


@pytest.mark.parametrize("lead", [1, 5])
@pytest.mark.parametrize(
    ("ballot", "ruled", "why"),
    [
        ((*"○○××", "钱夏至", "○", "超选"), False, "按整票无效计"),
        ((*"○○××", "无法辨认", "○", "无法辨认"), False, "按整票无效计"),
        ((*"○○××", "钱夏至", "○×", "无法辨认"), False, "按整票无效计"),
        ((*"○○××", "无法辨认", "○"), True, "只裁定了整张票有效"),
        ((*"○○××", "无法辨认"), False, "另选他人只有姓名"),
        ((*"○○××", "线夏到"), False, "另选他人只有姓名"),
        ((*"○○__", "钱夏至", "○×"), False, "票上一个不赞成也没有"),
    ],
)
def test_votes_kept_from_one_written_in(
    ballot: Sequence[str], ruled: bool, why: str, lead: int, tmp_path: Path
) -> None:
    rulings = [RULING, *(("党委委员", at, "", "有效", "监票人", "经辨认") for at in (1, 2) if ruled)]
    assert (f"票号1—2：{why}" in said(tmp_path, [ballot] * 2, with_a_rival(lead), 裁定=rulings)) == (lead == 1)


CLOSE = ["○○○×"] * 21 + ["○○×○"] * 20 + ["○×○○", "×○○○"] * 6  # 陈大雪 33, 周谷雨 32
VOIDED = (*"○○×○", "", "", "超选")


@pytest.mark.parametrize(
    ("odd", "asked"),
    [
        ([(*"○○×", "无法辨认", "", "", "无法辨认")] * 2, True),
        ([(*"○○×○", "周谷雨", "○", "超选")] * 2, True),
        ([VOIDED, (*"○○○×", "", "", "超选")], True),  # only one of them may be mistyped
        ([(*"○×○○", "", "", "超选")] * 2, False),  # both gain alike
        ([(*["无法辨认"] * 4, "", "", "无法辨认")] * 2, False),
    ],
)
def test_ballots_called_void(odd: Ballots, asked: bool, tmp_path: Path) -> None:
    assert ("票号1—2：按整票无效计" in said(tmp_path, odd, CLOSE)) == asked


@pytest.mark.parametrize("struck", [True, False])
def test_who_may_not_be_elected_takes_no_seat(struck: bool, tmp_path: Path) -> None:
    """周谷雨 lacks one vote to pass; 钱夏至 is well before her."""
    name = ("钱夏至", "○")
    hall = [(*"○○××", *name)] * 25 + [(*"○××○", *name), (*"×○×○", *name)] * 9 + ["○○×○"] * 8
    assert ("这关系到周谷雨是否当选" in said(tmp_path, [VOIDED], hall, 'ineligible = ["钱夏至"]' * struck)) == struck


@pytest.mark.parametrize(("by_hand", "asked"), [(31, True), (34, False)])
def test_a_hand_count_by_which_one_written_in_has_the_seat(by_hand: int, asked: bool, tmp_path: Path) -> None:
    counted = [("姓名", "得票"), *zip(NAMES, (47, 47, by_hand, 0), strict=True)]
    assert (f"陈大雪是{by_hand}票" in said(tmp_path, [], with_a_rival(1), 唱票=counted)) == asked


def test_a_ballot_called_void_is_explained_with_all_its_choices(tmp_path: Path) -> None:
    said(tmp_path, [(*"○○××", "钱夏至", "○", "超选")], CLOSE)
    told = tally("explain", "--ballot", 1, cwd=tmp_path).out
    assert "赞成2 + 另选1 = 3 ≤ 应选3" in told
    assert "整票无效是录入或裁定的" in told


def test_a_column_merged_over_two_rulings_holds_for_both(tmp_path: Path) -> None:
    rulings = [RULING, *(("党委委员", at, "周谷雨", "赞成", "监票人", "经辨认") for at in (1, 2))]
    said(tmp_path, [(*"○○×", "无法辨认")] * 2, CLOSE, 裁定=rulings)
    book = load_workbook(tmp_path / "b.xlsx")
    book["裁定"].merge_cells("C2:C3")
    book.save(tmp_path / "b.xlsx")
    assert [one["column"] for one in tally("count", "b.xlsx", "--json", cwd=tmp_path).json["rulings"]] == ["周谷雨"] * 2


def test_rulings_that_a_trial_follows_go_into_the_folder_without_a_word(tmp_path: Path) -> None:
    (tmp_path / "票").mkdir()
    a_workbook(tmp_path / "票" / "b.xlsx", {"党委委员": ballot_rows(CLOSE, HEADER)})
    ruling = 'contest = "committee"\nballot = "1"\ncolumn = ""\nread_as = "void"\nby = "监票人"\nreason = "有记号"'
    (tmp_path / "票" / "rulings.toml").write_text(f"[[ruling]]\n{ruling}", "utf-8")
    assert "无效票1张" in tally("count", "b.xlsx", "--seats", 3, cwd=tmp_path / "票").out
    run = tally("init", "选举", "--from", "票", "--seats", 3, cwd=tmp_path)
    assert (run.status, "T511" in run.err, (tmp_path / "选举" / "rulings.toml").exists()) == (0, False, True)
