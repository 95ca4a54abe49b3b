"""A tally sheet of ballots that are counted already: their sum, or a second count that came out a little otherwise."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path
from random import Random

import numpy as np
import pytest

from building import a_count, a_folder, a_workbook
from running import Run, tally
from tally.counting.twice.counted_again import counted_again
from trust.copied_piles import an_electorate
from trust.same_traces import Rows
from trust.test_same_traces import warned

pytestmark = pytest.mark.long

PEOPLE = ("孙惊蛰", "周谷雨", "王小满", "马立春", "赵立夏", "李清明", "何秋分", "陈大雪", "郑小暑")
SLIPS = {0: -1, 1: 1, 3: -1, 4: 1, 6: -1, 7: 1}
ADDED = "加在了一起。"


def ballot(seed: int) -> list[str]:
    chance, crossed = Random(seed), set[int]()
    while len(crossed) < 2:
        crossed.update(chance.choices(range(9), (2, 3, 4, 5, 6, 8, 14, 15, 25)))
    return ["×" if at in crossed else "○" for at in range(9)]


BALLOTS = [ballot(seed) for seed in range(90)]


def typed(ballots: Sequence[list[str]], first: int = 1) -> Rows:
    return [["票号", *PEOPLE], *([number, *signs] for number, signs in enumerate(ballots, first))]


def sheet(ballots: Sequence[list[str]], slips: Mapping[int, int] = {}) -> Rows:
    votes = [signs.count("○") + slips.get(at, 0) for at, signs in enumerate(zip(*ballots, strict=True))]
    lines = ([name, got, len(ballots) - got, 0] for name, got in zip(PEOPLE, votes, strict=True))
    return [["领回", len(ballots), "有效", len(ballots), "无效", 0], ["姓名", "赞成", "不赞成", "弃权"], *lines]


def tried(folder: Path, sheets: Mapping[str, Rows]) -> Run:
    a_workbook(folder / "a.xlsx", sheets)
    return tally("count", "a.xlsx", "--seats", 7, cwd=folder)


def said(run: Run) -> list[str]:
    return [code for code in warned(run) if code != "T378"]


TEAMS = {"一组": typed(BALLOTS[:30]), "二组": typed(BALLOTS[30:60], 31), "三组": typed(BALLOTS[60:], 61)}


@pytest.mark.parametrize("name", ["汇总", "总计票单", "总表", "全镇计票单", "选举结果报告单"])
@pytest.mark.parametrize("first", [False, True])
def test_a_sum_is_compared_wherever_it_stands(name: str, first: bool, tmp_path: Path) -> None:
    total = {name: sheet(BALLOTS, {6: -20, 7: 20})}
    run = tried(tmp_path, {**total, **TEAMS} if first else {**TEAMS, **total})
    assert ("选票90张" in run.out, said(run)) == (True, ["T857"])


def test_a_sum_of_more_ballots_than_are_there(tmp_path: Path) -> None:
    assert "T872" in said(tried(tmp_path, {"一组": TEAMS["一组"], "二组": TEAMS["二组"], "汇总": sheet(BALLOTS)}))
    assert said(tried(tmp_path, {**TEAMS, "汇总": sheet(BALLOTS)})) == []


@pytest.mark.parametrize(
    ("sheets", "asked"),
    [
        ({**TEAMS, "大会": sheet(BALLOTS, {6: -20, 7: 20})}, True),
        ({"一组": TEAMS["一组"], "大会": sheet(BALLOTS)}, True),
        ({"东片": sheet(BALLOTS[:45]), "西片": sheet(BALLOTS[45:])}, False),
        ({"礼堂": sheet(BALLOTS[:60]), "流动票箱": sheet(BALLOTS[60:])}, False),
        ({"Sheet1": typed(BALLOTS[:45]), "Sheet2": typed(BALLOTS[45:], 46)}, False),
        ({"甲": sheet(BALLOTS[:30]), "乙": sheet(BALLOTS[30:60]), "丙": sheet(BALLOTS[60:])}, False),
    ],
)
def test_a_pile_as_large_as_the_rest_under_any_name(sheets: dict[str, Rows], asked: bool, tmp_path: Path) -> None:
    run = tried(tmp_path, sheets)
    assert (run.status != 1, ADDED in run.out, said(run)) == (True, asked, [])


def official(folder: Path, piles: Mapping[str, Rows]) -> list[str]:
    a_folder(folder, names=PEOPLE, seats=7, present=90, contest="issued = 90\ncollected = 90")
    files = [a_workbook(folder / f"{name}.xlsx", {"党委委员": rows}) for name, rows in piles.items()]
    return said(tally("count", *files, cwd=folder))


@pytest.mark.parametrize(
    ("one", "other"),
    [("一组初计", "一组复计"), ("东片", "东片（更正）"), ("主会场计票单", "主会场重新计票"), ("计票单", "唱票结果")],
)
def test_a_second_count_in_the_place_of_another_pile(one: str, other: str, tmp_path: Path) -> None:
    far = {at: 2 * slip for at, slip in SLIPS.items()}
    assert official(tmp_path, {one: sheet(BALLOTS[:45]), other: sheet(BALLOTS[:45], far)}) == ["T322"]


@pytest.mark.parametrize(("again", "codes"), [(sheet(BALLOTS[:45], SLIPS), ["T322"]), (sheet(BALLOTS[45:]), [])])
def test_a_second_count_is_known_by_its_figures_too(again: Rows, codes: list[str], tmp_path: Path) -> None:
    assert official(tmp_path, {"江月明": typed(BALLOTS[:45]), "罗白云": again}) == codes


@pytest.mark.parametrize("line", [0, 0.5, 0.8])
@pytest.mark.parametrize("sizes", [(45, 45), (45, 42), (20, 18)])
def test_honest_piles_are_seldom_so_near(line: float, sizes: tuple[int, int]) -> None:
    chance, near = np.random.default_rng(20), 0
    for _ in range(1000):
        fill_in = an_electorate(chance, 9, line)
        near += any(counted_again([a_count((fill_in(size) == 1).sum(axis=1).tolist(), size) for size in sizes]))
    assert near <= 10


@pytest.mark.parametrize(("more", "codes"), [(0, []), (4, ["T885"])])
def test_strokes_beside_one_figure(more: int, codes: list[str], tmp_path: Path) -> None:
    rows = sheet(BALLOTS[:30])
    fives, ones = divmod(rows[8][1] + more, 5)
    rows[8].append("正" * fives + " 一丅下止"[ones].strip())
    assert said(tried(tmp_path, {"一组": rows, "二组": sheet(BALLOTS[30:])})) == codes


def test_strokes_and_figures_of_several_teams_are_not_added(tmp_path: Path) -> None:
    rows: Rows = []
    for team, first in zip("一二三", (0, 30, 60), strict=True):
        numbers, head, *lines = sheet(BALLOTS[first : first + 30])
        drawn = ([name, "正" * (got // 5) + " 一丅下止"[got % 5].strip(), got, *rest] for name, got, *rest in lines)
        rows += [[f"第{team}组"], numbers, [head[0], "赞成（正）", *head[1:]], *drawn, []]
    assert official(tmp_path, {"计票单": rows}) == []


@pytest.mark.parametrize(("form", "of"), [("计票{}of{}", 3), ("第{}份（共{}份）", 3), ("计票{}of{}", 2)])
def test_one_of_so_many(form: str, of: int, tmp_path: Path) -> None:
    for part, rows in enumerate([*TEAMS.values()][:2], 1):
        a_workbook(tmp_path / f"{form.format(part, of)}.xlsx", {"党委委员": rows})
    assert said(tally("count", ".", "--seats", 7, cwd=tmp_path)) == ["T872"] * (of - 2)


def test_void_is_no_candidate(tmp_path: Path) -> None:
    rows = [[*row, "无效" if at == 0 else "√" * (at == 7)] for at, row in enumerate(typed(BALLOTS))]
    run = tried(tmp_path, {"党委委员": [*map(list, zip(*rows, strict=True))]})
    assert (said(run), "整票无效" in run.err) == (["T331"], True)


@pytest.mark.parametrize(("last", "ballots"), [("三组计票汇总表", 90), ("前三组合计", None), ("二组小计", None)])
def test_a_teams_own_summary_is_one_more_team(last: str, ballots: int | None, tmp_path: Path) -> None:
    run = tried(tmp_path, {"一组": sheet(BALLOTS[:30]), "二组": sheet(BALLOTS[30:60]), last: sheet(BALLOTS[60:])})
    assert (f"选票{ballots}张" in run.out, said(run)) == ((True, []) if ballots else (False, ["T328"]))


def test_numbers_of_ballots_below_their_labels_are_nobodys_votes(tmp_path: Path) -> None:
    rows: Rows = [*sheet(BALLOTS, {0: -2})[1:], ["另选他人"], ["钱夏至", 2], ["领回", "有效", "无效"], [90, 90, 0]]
    assert official(tmp_path, {"计票单": rows}) == []


def less_void(ballots: Sequence[list[str]], void: int) -> Rows:
    return [["领回", len(ballots), "有效", len(ballots) - void, "无效", void], *sheet(ballots[void:])[1:]]


@pytest.mark.parametrize("void", [1, 3])
def test_a_second_count_after_ballots_were_made_void(void: int, tmp_path: Path) -> None:
    assert said(tried(tmp_path, {**TEAMS, "唱票": less_void(BALLOTS[:30], void)})) == ["T322"]


@pytest.mark.parametrize(("name", "codes"), [("东片定稿", ["T322"]), ("东片（核定）", ["T322"]), ("东片（续）", [])])
def test_any_word_behind_the_name_of_a_pile(name: str, codes: list[str], tmp_path: Path) -> None:
    assert official(tmp_path, {"东片": sheet(BALLOTS[:45]), name: sheet(BALLOTS[45:])}) == codes


def test_the_sum_of_three_teams_may_not_be_the_third(tmp_path: Path) -> None:
    assert ADDED in tried(tmp_path, {"一组": TEAMS["一组"], "二组": TEAMS["二组"], "三组汇总表": sheet(BALLOTS)}).out


def test_a_sheet_of_some_of_the_others(tmp_path: Path) -> None:
    assert "T873" in said(tried(tmp_path, {**TEAMS, "其中流动票箱": sheet(BALLOTS[3:8])}))


def test_the_majority_below_a_tally_sheet_called_after_the_rulings(tmp_path: Path) -> None:
    run = tried(tmp_path, {"一组裁定后": [*sheet(BALLOTS), ["过半数线", 46]]})
    assert ("选票90张" in run.out, said(run)) == (True, [])


@pytest.mark.parametrize(("name", "named"), [("流动票箱汇总", True), ("东片小计", True), ("候选人名单", False)])
@pytest.mark.parametrize("collected", ["", "collected = 70"])
def test_lacking_ballots_are_looked_for_in_unread_sheets(
    name: str, named: bool, collected: str, tmp_path: Path
) -> None:
    a_folder(tmp_path, names=PEOPLE, seats=7, present=70, contest=collected)
    rows = sheet(BALLOTS[60:70]) if named else [["姓名"], *([who] for who in PEOPLE)]
    run = tally("count", a_workbook(tmp_path / "a.xlsx", {"党委委员": typed(BALLOTS[:60]), name: rows}), cwd=tmp_path)
    assert (run.status, f"a.xlsx › {name} 写着候选人" in run.err) == (1, named)


@pytest.mark.parametrize(("ballots", "advice"), [(BALLOTS[60:], "另一摞"), (BALLOTS, "少了哪个组")])
def test_a_sum_of_other_ballots_is_one_problem(ballots: list[list[str]], advice: str, tmp_path: Path) -> None:
    run = tried(tmp_path, {"主会场": sheet(BALLOTS[:60]), "东片汇总": sheet(ballots)})
    assert (said(run), "共1处错误" in run.err, advice in run.err) == (["T328"], True, True)
