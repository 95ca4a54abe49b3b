"""What stands where nobody looks for it (above the headings, behind a post, in the next folder) is said."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import accumulate
from pathlib import Path
from random import Random

import pytest

from building import a_folder, a_workbook, ballot_rows
from cli.test_one_way_on import codes
from running import Run, tally

pytestmark = pytest.mark.long

PEOPLE = ("王小满", "周谷雨", "马立春", "孙惊蛰")


def listed(folder: Path, rows: Sequence[Sequence[object]]) -> Run:
    a_workbook(a_folder(folder, names=PEOPLE) / "candidates.xlsx", {"党委委员": rows})
    return tally("candidates", cwd=folder)


@pytest.mark.parametrize(
    ("above", "said"),
    [
        (("", "白露", "女"), ["T260"]),
        ((5, "库尔班", "男"), ["T260"]),
        (("", "白露", ""), ["T278"]),
        ((5, "白　露", ""), ["T278"]),
        (("", "白露", "女", "党委书记"), ["T260"]),
        (("第一组", "白露", "女", "东村党支部"), ["T260"]),
        (("应到", 40, "男", 30, "女", 10), []),
        (("代表团", "东片", "少数民族", 3), []),
        (("示例", "张三", "男"), []),
        (("", "柳溪镇", ""), []),
        (("", "花名册", ""), []),
        (("填表人：", "白露", ""), []),
        (("", "党委委员候选人名单", ""), []),
    ],
)
def test_a_row_above_the_headings(above: Sequence[object], said: list[str], tmp_path: Path) -> None:
    run = listed(tmp_path, [above, ("序号", "姓名", "性别"), *((at, name, "男") for at, name in enumerate(PEOPLE, 1))])
    assert (codes(run), run.status) == (said, said == ["T260"])


def test_headings_sorted_to_the_very_end(tmp_path: Path) -> None:
    run = listed(tmp_path, [*((name, "男") for name in PEOPLE), ("姓名", "性别")])
    assert (codes(run), "有4行像是人" in run.err, "第5行" in run.err) == (["T260"], True, True)


@pytest.mark.parametrize(
    ("remark", "asked"),
    [
        ("接替已退出的赵大寒", False),
        ("顶替调离的赵大寒同志", False),
        ("已退出，由赵大寒接替", True),
        ("接替已退出的赵大寒，后也退出", True),
        ("接替已退出的赵大寒后也退出", True),
    ],
)
def test_who_has_left(remark: str, asked: bool, tmp_path: Path) -> None:
    run = listed(tmp_path, [("姓名", "备注"), *((name, remark * (name == "马立春")) for name in PEOPLE)])
    assert codes(run) == ["T279"] * asked


def test_who_was_replaced_and_is_still_listed(tmp_path: Path) -> None:
    run = listed(tmp_path, [("姓名", "备注"), *((name, "接替已退出的王小满" * (name == "马立春")) for name in PEOPLE)])
    assert (codes(run), 'withdrawn = ["王小满"]' in run.err) == (["T279"], True)


@pytest.mark.parametrize("heading", ["单位及职务", "工作单位"])
@pytest.mark.parametrize(
    ("post", "asked"),
    [
        ("东村委员（预备）", True),
        ("东村村民(非党)", True),
        ("副镇长，党外人士", True),
        ("东村委员\u3000预备", True),
        ("民兵连长（预备役）", False),
        ("委员，负责党员、团员、妇女工作", False),
    ],
)
def test_a_standing_added_to_a_post(heading: str, post: str, asked: bool, tmp_path: Path) -> None:
    folder = a_folder(tmp_path, names=PEOPLE, present=5)
    posts = [
        *((name, f"{village}村支部书记") for name, village in zip(PEOPLE, "东南西北", strict=True)),
        ("钱夏至", post),
    ]
    a_workbook(folder / "roster.xlsx", {"名册": [("姓名", heading), *posts]})
    rows = ballot_rows([(*"○○××", "钱夏至", "○")] * 4 + ["○○○×"], ("票号", *PEOPLE, "另选他人1", "另选他人1符号"))
    run = tally("count", a_workbook(folder / "票.xlsx", {"党委委员": rows}).name, cwd=folder)
    assert ("T279" in codes(run)) == asked


@pytest.mark.parametrize(
    ("sizes", "asked"),
    [
        ([*accumulate([26, 9, 4, 3])], True),
        ([*accumulate([4, 26, 9, 2])], True),
        ([2, 5, 9, 26], False),
        ([1, 5, 14, 18], False),
    ],
)
def test_running_totals_for_heaps(sizes: list[int], asked: bool, tmp_path: Path) -> None:
    rows = ([*("○×"[at == out] for at in range(4)), size] for out, size in enumerate(sizes))
    a_workbook(tmp_path / "票.xlsx", {"党委委员": [[*PEOPLE, "张数"], *rows]})
    run = tally("count", "票.xlsx", "--seats", 3, cwd=tmp_path)
    assert (f"那样共{sizes[-1]}张，现在计作{sum(sizes)}张" in run.err) == asked


def test_running_totals_hide_no_other_doubt(tmp_path: Path) -> None:
    rows = (
        [*("○×"[at == out] for at in range(4)), size] for out, size in zip((0, 1, 2, 2), (5, 9, 16, 17), strict=True)
    )
    a_workbook(tmp_path / "票.xlsx", {"党委委员": [[*PEOPLE, "张数"], *rows]})
    assert {*codes(tally("count", "票.xlsx", "--seats", 3, cwd=tmp_path))} >= {"T857", "T883"}


@pytest.mark.parametrize("exchanged", ["10", "01", "110", "1100"])
def test_any_team_may_have_the_headings_that_are_right(exchanged: str, tmp_path: Path) -> None:
    """By position 马立春 is elected; the teams under exchanged headings give the seat to 孙惊蛰."""
    sheets, random = {}, Random(1)
    for team, wrong in enumerate(exchanged):
        third = 14 + team if wrong == "1" else 9 + team
        marks = random.sample(["○○○×"] * third + ["○○×○"] * 10 + ["×○○○", "○×○○"], third + 12)
        names = (*PEOPLE[:2], *PEOPLE[2:][:: -1 if wrong == "1" else 1])
        sheets[f"{'一二三四'[team]}组"] = [names, *map(tuple, marks)]
    run = tally("count", a_workbook(tmp_path / "票.xlsx", sheets).name, "--seats", 3, cwd=tmp_path)
    assert codes(run).count("T219") == 1


def test_a_trial_in_the_folder_of_one_team(tmp_path: Path) -> None:
    for team, marks in (("一组", ["○○○×"] * 7 + ["○○×○"] * 3), ("二组", ["○○×○"] * 9 + ["○×○○"])):
        (tmp_path / team).mkdir()
        a_workbook(tmp_path / team / "ballots.xlsx", {"党委委员": ballot_rows(marks, ("票号", *PEOPLE))})
    assert "计的只是“一组/ballots.xlsx" in tally("count", "ballots.xlsx", "--seats", 3, cwd=tmp_path / "一组").out
    assert "和其他录入表一起计票" in tally("count", "一组/ballots.xlsx", "--seats", 3, cwd=tmp_path).err


@pytest.mark.parametrize("words", ["3、4两格录颠倒了", "后两格填反了", "错了一列"])
def test_a_remark_that_undoes_among_many_that_describe(words: str, tmp_path: Path) -> None:
    remarks = [*(f"{colour}色笔画得{size}" for colour in "蓝黑红绿紫" for size in "大小轻"), words, words]
    rows = ballot_rows([(*"○○○×", remark) for remark in remarks], ("票号", *PEOPLE, "备注"))
    run = tally("count", a_workbook(tmp_path / "票.xlsx", {"党委委员": rows}).name, "--seats", 3, cwd=tmp_path)
    assert words in run.err
    assert words in run.account
