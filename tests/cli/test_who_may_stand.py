"""What lists show of who may be elected is read, or said before it is too late."""

from __future__ import annotations

from pathlib import Path

import openpyxl
import pytest

from building import NAMES, a_folder, a_whole_folder, a_workbook
from running import tally
from voting import NAMES as OTHERS

pytestmark = pytest.mark.long
TEN = (*NAMES, *OTHERS[:6])


@pytest.mark.parametrize("hidden", [False, True])
def test_a_status_merged_over_several_people(hidden: bool, tmp_path: Path) -> None:
    rows = [("姓名", "身份"), *((name, "正式党员") for name in TEN), ("钱夏至", "预备党员"), ("孙小寒", "")]
    book = openpyxl.load_workbook(file := a_workbook(a_whole_folder(tmp_path) / "roster.xlsx", {"名册": rows}))
    book["名册"].merge_cells("B12:B13")
    book["名册"].row_dimensions[9].hidden = hidden
    book.save(file)
    run = tally("count", "ballots.xlsx", "--json", cwd=tmp_path)
    assert (run.status, "T348" in run.codes) == (0, hidden)


@pytest.mark.parametrize(
    ("heading", "tick", "said"), [("是否预备党员", "是", True), ("有无选举权", "无", True), ("连任", "√", False)]
)
def test_a_tick_whose_meaning_is_in_its_heading(heading: str, tick: str, said: bool, tmp_path: Path) -> None:
    rows = [("姓名", heading), (TEN[0], tick), *((name,) for name in TEN[1:])]
    a_workbook(a_whole_folder(tmp_path) / "roster.xlsx", {"名册": rows})
    assert ("T279" in tally("count", "ballots.xlsx", cwd=tmp_path).err) == said


@pytest.mark.parametrize("title", ["二、纪委委员候选人", "党委委员候选人"])
def test_the_other_committee_on_the_same_list(title: str, tmp_path: Path) -> None:
    a_folder(tmp_path, names=(*NAMES[:3], title, *OTHERS[:2]))
    assert ("T281" in tally("verify-margin", cwd=tmp_path).err) == ("纪委" in title)


@pytest.mark.parametrize(("more", "said"), [("", True), ('\neligible = ["丁四"]', False)])
def test_somebody_tied_who_has_withdrawn(more: str, said: bool, tmp_path: Path) -> None:
    ballots = ["○○○××", "○○×○×"] * 3 + ["○×○○×", "×○○○×"] * 2
    a_folder(tmp_path, names=TEN[:5], contest='withdrawn = ["丁四"]' + more)
    rows = [("票号", *TEN[:5]), *((at, *marks) for at, marks in enumerate(ballots, start=1))]
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": rows})
    run = tally("count", "ballots.xlsx", cwd=tmp_path)
    assert (run.status, "丁四已经退出，却" in run.err) == (3, said)


@pytest.mark.parametrize(
    ("awards", "said"),
    [
        ("2026年3月因违反工作纪律，受到留党察看一年处分", True),
        ("留党查看", True),
        ("2015年留党察看一年，2016年恢复党员权利", False),
        ("2019年受警告处分", False),
        ("安全生产零死亡先进个人", False),
        ("未受过留党察看以上处分", False),
    ],
)
def test_a_bar_among_awards_and_punishments(awards: str, said: bool, tmp_path: Path) -> None:
    rows = [("姓名", "奖惩"), (NAMES[0], awards), *((name, "无") for name in NAMES[1:])]
    a_workbook(a_folder(tmp_path) / "candidates.xlsx", {"党委委员": rows})
    shown = tally("verify-margin", cwd=tmp_path).err
    assert ("T279" in shown, "工作纪律" in shown) == (said, False)


@pytest.mark.parametrize(
    ("names", "said"),
    [(("张三", *NAMES[:3]), True), (("张三丰", *NAMES[:3]), False), (("张三", "李四", "王五", "赵六"), False)],
)
def test_an_example_left_in_the_form(names: tuple[str, ...], said: bool, tmp_path: Path) -> None:
    assert ("T278" in tally("verify-margin", cwd=a_folder(tmp_path, names=names)).err) is said


@pytest.mark.parametrize("measure", ["留党察看一年", "留党察看（2年）"])
def test_probation_as_its_decision_words_it(measure: str, tmp_path: Path) -> None:
    a_folder(tmp_path)
    a_workbook(
        tmp_path / "roster.xlsx",
        {"名册": [("姓名", "处分或措施"), (NAMES[0], measure), *((f"赵{one}", "") for one in "甲乙丙丁戊己庚辛壬癸")]},
    )
    said = tally("verify-margin", cwd=tmp_path).err
    assert ("T271" in said, "按名册没有被选举权：留党察看" in said) == (False, True), said
