"""What a message says is true of the sheet before the reader, and what it advises leads to the right figures."""

from __future__ import annotations

import random
from pathlib import Path

import pytest

from building import NAMES, TEN, a_folder, a_whole_folder, a_workbook, edit_settings
from running import Run, tally

pytestmark = pytest.mark.long

OTHERS = ("戊五", "己六", "庚七")
DISCIPLINE = '[[contest]]\nid = "discipline"\noffice = "纪委委员"\nseats = 2\ncandidates = "others.xlsx#纪委委员"\n'


def counted(folder: Path, rows: list[list[object]], *options: str) -> Run:
    return tally("count", a_workbook(folder / "ballots.xlsx", {"Sheet1": rows}), *options)


@pytest.mark.parametrize("spelt", ["{0}委员-{1}", "{0}{1}", "{0}票 {1}", "{1}_{0}"])
def test_a_committee_named_in_the_heading_of_its_own_column(spelt: str, tmp_path: Path) -> None:
    def headed(spelling: str) -> Run:
        columns = ("另选他人1", "另选他人1符号", "整票无效")
        first, second = ([spelling.format(body, one) for one in columns] for body in ("党委", "纪委"))
        rows: list[list[object]] = [[at, *one, "", "", "破损" * (at < 3), *"○○×"] for at, one in enumerate(TEN[:9], 1)]
        last = [10, *"○○○×", "", "", "", *"○××", "钱夏至", "○"]
        return counted(tmp_path, [["票号", *NAMES, *first, *OTHERS, *second], *rows, last], "--json")

    a_workbook(a_folder(tmp_path, extra=DISCIPLINE) / "others.xlsx", {"纪委委员": [["姓名"], *zip(OTHERS)]})
    refusals = [one for one in headed(spelt).json["problems"] if one["severity"] == "error"]
    assert {"“整票无效（党委）”" in one["remedy"] for one in refusals} == {True}
    contests = headed("{1}（{0}）").json["contests"]
    assert [(one["ballots"]["invalid"], len(one["write_ins"])) for one in contests] == [(2, 0), (0, 1)]


@pytest.mark.parametrize(("legend", "advice"), [("L2", "把这些格改为 √"), ("L3", "把这些格里的符号删去")])
def test_rings_typed_for_approval_are_one_cause(legend: str, advice: str, tmp_path: Path) -> None:
    ballots = random.Random(1).choices(["○○○×", "○○×○", "○×○○", "○○××"], k=40)
    edit_settings(a_whole_folder(tmp_path, ballots), ("L1", legend))
    run = tally("count", tmp_path / "ballots.xlsx")
    assert advice in run.err
    assert "拖下来" not in run.out + run.err


def test_a_ring_is_no_empty_cell(tmp_path: Path) -> None:
    edit_settings(a_folder(tmp_path, present=60), ("L1", "L3"))
    sizes = {"  ○×": 24, "  × ": 17, " ×  ": 7, "×   ": 5, " × ×": 1, "×  ×": 1, "   ×": 2, "○  ×": 2, "××  ": 1}
    heaps = [[at, *map(str.strip, kind), sizes[kind]] for at, kind in enumerate(sizes, 1)]
    told = counted(tmp_path, [["票号", *NAMES, "张数"], *heaps]).err
    assert ("按弃权计的格" in told, "空着的格" in told) == (True, False)


def test_an_unticked_heap_is_not_one_ballot(tmp_path: Path) -> None:
    kinds = ("○○○×", "○○×○", "○×○○", "×○○○", "○○××")
    heaps: list[list[object]] = [[at, *one, 9 - at, "√" * (at != 2)] for at, one in enumerate(kinds, 1)]
    assert "有1行空着：G3" in counted(a_folder(tmp_path, present=30), [["票号", *NAMES, "张数", "复核"], *heaps]).err


@pytest.mark.parametrize(("collected", "asked"), [(11, False), (14, False), (15, True), (20, True), (100, True)])
def test_a_vote_void_by_far_is_asked_about(collected: int, asked: bool, tmp_path: Path) -> None:
    run = tally("count", a_whole_folder(tmp_path) / "ballots.xlsx", "--collected", collected)
    assert (run.status, "选举无效" in run.out, f"比投票的10人多{collected - 10}张" in run.err) == (3, True, asked)


def test_a_candidate_called_ineligible_is_named_once(tmp_path: Path) -> None:
    run = tally("count", a_whole_folder(tmp_path, contest='ineligible = ["丙三"]') / "ballots.xlsx")
    assert (run.err.count("T122"), "仍可当选" in run.err) == (1, True)


def test_too_many_heaps_are_told_the_limit(tmp_path: Path) -> None:
    rows: list[list[object]] = [["票号", *NAMES, "张数"], [1, *"○○○×", 900_000], [2, *"○○×○", 200_000]]
    assert "不能多于1000000" in counted(a_folder(tmp_path), rows).err


def test_a_trial_names_no_settings_file(tmp_path: Path) -> None:
    rows: list[list[object]] = [[at, *one] for at, one in enumerate(TEN[:9], 1)]
    headings: list[object] = ["票号", *NAMES, "另选他人1", "另选他人1符号"]
    told = counted(tmp_path, [headings, *rows, [10, *"○○××", "钱夏至"]], "--seats", "3").err
    assert ("T683" in told, "election.toml" in told) == (True, False)


@pytest.mark.parametrize(
    "last", ["平均", "平均值：", "平均分", "监票 张三", "最大值", "李四代填", "制表 张三", "审核　柳青青", "（本页完）"]
)
def test_the_foot_of_a_list_proves_no_margin(last: str, tmp_path: Path) -> None:
    run = tally("verify-margin", "--election", a_folder(tmp_path, names=("平小满", "王代录", "周均", last)), "--json")
    assert [(one["candidates"], one["holds"]) for one in run.json] == [(3, False)]
