"""What careful typists add up for themselves stops no count where it is right, and is asked about where it is not."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from building import NAMES, a_folder, a_workbook
from cli.test_totals_far_off import BALLOTS, HEAD, ROWS, Rows, total
from running import tally

pytestmark = pytest.mark.long
either_count = pytest.mark.parametrize("trial", [False, True])


def said(town: Path, rows: Rows, *, trial: bool = False, ballots: int = 60, **more: Rows) -> list[str]:
    if not trial:
        a_folder(town, present=ballots)
    a_workbook(town / "ballots.xlsx", {"党委委员": rows, **more})
    run = tally("count", "ballots.xlsx", *("--seats", 3, "--present", ballots) * trial, cwd=town)
    assert run.status == 0, run.err
    return re.findall(r"注意 (T\d+)", run.err)


@either_count
@pytest.mark.parametrize("off", [0, 1])
@pytest.mark.parametrize(
    "heads", [("赞成", "反对", "弃权"), ("赞成票", "不赞成票", "弃权票"), ("○数", "×数", "空格数"), ("同意", "不同意")]
)
def test_each_ballots_answers_added_up(heads: tuple[str, ...], off: int, trial: bool, tmp_path: Path) -> None:
    sums = [[ballot.count(sign) for sign in "○×_"[: len(heads)]] for ballot in BALLOTS]
    sums[7][0] -= off
    rows = [(*HEAD, *heads), *((*row, *own) for row, own in zip(ROWS, sums, strict=True))]
    assert said(tmp_path, rows, trial=trial) == ["T857"] * off


@either_count
@pytest.mark.parametrize("noted", [1, 3])
@pytest.mark.parametrize("form", ["空白票|{}", "空白票：|{}张", "弃权票|{}", "无效票|0|空白票|{}", "空白票数|{}"])
def test_blank_ballots_noted_under_the_table(form: str, noted: int, trial: bool, tmp_path: Path) -> None:
    rows = [(*HEAD, "备注"), *ROWS, (61, "", "", "", "", "空白票"), (), (*form.format(noted).split("|"),)]
    assert said(tmp_path, rows, trial=trial, ballots=61) == ["T857"] * (noted != 1)


@pytest.mark.parametrize("more", [0, 1, 2])
def test_totals_before_and_after_a_ruling(more: int, tmp_path: Path) -> None:
    label, *sums = total("合计")
    sums = [int(str(one)) + added for one, added in zip(sums, (1, 1, more, 0), strict=True)]
    rulings: Rows = [
        ("选票类别", "票号", "列", "认定为", "裁定人", "理由"),
        ("党委委员", 61, NAMES[2], "赞成", "戊五", "是圈"),
    ]
    rows = [HEAD, *ROWS, (61, *"○○?×"), (label, *sums)]
    assert said(tmp_path, rows, ballots=61, 裁定=rulings) == ["T857"] * (more == 2)


@either_count
def test_totals_that_are_the_same_for_everybody_are_no_votes(trial: bool, tmp_path: Path) -> None:
    assert said(tmp_path, [HEAD, *ROWS, ("合计", 60, 60, 60, 60)], trial=trial) == []


def test_a_list_of_vetted_candidates_holds_no_ballots(tmp_path: Path) -> None:
    rows = [("候选人预备人选联审表",), ("姓名", "纪委", "公安", "信访", "法院"), *((name, *"√√√√") for name in NAMES)]
    a_workbook(tmp_path / "人选联审表.xlsx", {"Sheet1": rows})
    assert said(tmp_path, [HEAD, *ROWS]) == []


@either_count
def test_the_votes_of_another_box_above_the_headings(trial: bool, tmp_path: Path) -> None:
    assert said(tmp_path, [("流动票箱", 20, 18, 1, 19), HEAD, *ROWS], trial=trial) == ["T879"]
    assert said(tmp_path, [total("一号票箱"), HEAD, *ROWS], trial=trial) == []


@pytest.mark.parametrize(
    ("votes", "asked"), [((30, 28, 1, 29), True), ((30, 28, 29, 1), False), (total("", 40)[1:], False)]
)
def test_a_team_that_handed_in_its_votes_alone(votes: tuple[int, ...], asked: bool, tmp_path: Path) -> None:
    sheet: Rows = [("姓名", "得票"), *zip(NAMES, votes, strict=True)]
    assert said(tmp_path, [HEAD, *ROWS], 四组=sheet) == ["T879"] * asked


@pytest.mark.parametrize("counted", [60, 58])
@pytest.mark.parametrize("label", ["唱票合计", "手工计票", "人工统计"])
def test_totals_that_are_called_a_hand_count(label: str, counted: int, tmp_path: Path) -> None:
    assert said(tmp_path, [HEAD, *ROWS, total(label, 0, counted)]) == ["T857"] * (counted != 60)


@pytest.mark.parametrize("issued", [60, 64])
def test_the_cover_has_more_ballots_issued(issued: int, tmp_path: Path) -> None:
    cover: Rows = [("选票类别", "应选", "发出", "收回"), ("党委委员", 3, issued, "")]
    assert said(tmp_path, [HEAD, *ROWS], 封面=cover) == ["T878"] * (issued != 60)


@pytest.mark.parametrize("signs", ["10", "01"])
@pytest.mark.parametrize(
    "key", ["{0}-赞成 {1}-反对", "赞成{0} 反对{1}", "○录{0}，×录{1}", "{1}表示画×", "注：{0}：同意"]
)
def test_the_typists_key_is_held_against_the_settings(key: str, signs: str, tmp_path: Path) -> None:
    a_folder(tmp_path, present=60, extra='[input]\ntyped = { "1" = "○", "0" = "×" }\n')
    rows = [[{"○": 1, "×": 0}.get(str(cell), cell) for cell in row] for row in ROWS]
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": [(key.format(*signs),), HEAD, *rows]})
    assert ("T878" in tally("count", "ballots.xlsx", "--json", cwd=tmp_path).codes) == (signs == "01")


@pytest.mark.parametrize(
    "foot", ["大会主席团", "二〇二六年十二月", "镇换届工作领导小组", "组织办", "（按姓氏笔画为序）", "排名不分先后"]
)
def test_who_made_the_list_does_not_prove_the_margin(foot: str, tmp_path: Path) -> None:
    run = tally("verify-margin", "--json", cwd=a_folder(tmp_path, names=(*NAMES[:3], foot)))
    assert (run.status, run.json[0]["candidates"]) == (1, 3)
