"""Tally sheets and summaries (汇总表) whose figures pass every identity, and still show a slip."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path
from random import Random

import pytest

from building import a_folder, a_workbook
from running import Run, tally

pytestmark = pytest.mark.long

NAMES = ("马立春", "王小满", "孙惊蛰", "何秋分", "陈大雪", "郑小暑")
ONE, TWO, THREE = (38, 37, 35, 26, 17, 7), (36, 38, 34, 20, 23, 9), (37, 35, 36, 21, 24, 7)  # of 40 full ballots
TEAMS = {"一组": ONE, "二组": TWO, "三组": THREE}
Rows = list[Sequence[object]]


def sheet(teams: Mapping[str, Sequence[int]], valid: int = 0, abstain: Sequence[int] = (0,) * 6, void: int = 0) -> Rows:
    valid, several = valid or 40 * len(teams), len(teams) > 1
    rows: Rows = [("领回", valid + void), ("有效", valid), ("无效", void)]
    rows.append(("姓名", *[*teams] * several, "赞成", "不赞成", "弃权"))
    for name, none, *own in zip(NAMES, abstain, *teams.values(), strict=True):
        rows.append((name, *own * several, sum(own), valid - sum(own) - none, none))
    return rows


def said(folder: Path, files: Mapping[str, Rows], present: int = 120, *, merged: bool = False) -> str:
    a_folder(folder, names=NAMES, seats=4, present=present)
    paths = [a_workbook(folder / f"{name}.xlsx", {"党委委员": rows}).name for name, rows in files.items()]
    for name in files if merged else ():
        tally("count", f"{name}.xlsx", "--partial", "--place", name, cwd=folder)
    run = tally(*(("merge", *folder.glob("out/*.partial.json")) if merged else ("count", *paths)), cwd=folder)
    assert run.status != 1, run.err
    return run.err


def test_an_honest_summary_with_each_teams_numbers(tmp_path: Path) -> None:
    numbers = [("领回", 40, 40, 40, 120), ("有效", 40, 40, 40, 120), ("无效", 0, 0, 0, 0)]
    rows = [*sheet(TEAMS)[3:], *numbers, (), ("经核对，以上录入与原票一致。",)]
    assert said(tmp_path, {"b": rows}).count("注意") == 1  # that no single ballots were seen


@pytest.mark.parametrize(
    ("votes", "abstain", "words"), [(14, 0, "两个数可能写反了"), (16, 10, "对何秋分弃权的10张票里有10张"), (26, 0, "")]
)
def test_one_line_of_a_teams_sheet(votes: int, abstain: int, words: str, tmp_path: Path) -> None:
    first = sheet({"": (*ONE[:3], votes, *ONE[4:])}, abstain=(0, 0, 0, abstain, 0, 0))
    told = said(tmp_path, {"一组": first, "二组": sheet({"": TWO}), "三组": sheet({"": THREE})})
    assert words in told if words else "T880" not in told


@pytest.mark.parametrize(
    ("teams", "words"),
    [
        ({"一组": (38, 37, 35, 26, 23, 7), "二组": (36, 40, 34, 20, 20, 4)}, "共166票，40张有效票投不出"),
        ({"一组": (40, 37, 33, 16, 17, 7)}, "共150票，比选满少10票"),
        ({"一组": (38, 37, 35, 7, 17, 26)}, "T880"),
        ({"三组": (0,) * 6}, "“三组”一列没有票数"),
    ],
)
def test_one_column_of_a_summary(teams: Mapping[str, Sequence[int]], words: str, tmp_path: Path) -> None:
    assert words in said(tmp_path, {"b": sheet({**TEAMS, **teams})})


def test_sums_of_pages_and_of_somebody_written_in(tmp_path: Path) -> None:
    pages = sheet({f"第{at}页": own for at, own in enumerate(TEAMS.values(), 1)})
    pages[7] = ("何秋分", 26, 20, 21, 57, 63, 0)
    assert "合计写的是57，各组之和是67" in said(tmp_path / "a", {"b": pages})
    rows = [*sheet({team: (*own[:5], 0) for team, own in TEAMS.items()}), ("另选他人",), ("钱夏至", 7, 9, 7, 13)]
    assert "合计写的是13，各组之和是23" in said(tmp_path / "b", {"b": rows})


@pytest.mark.parametrize("merged", [False, True])
@pytest.mark.parametrize(
    ("name", "votes", "twice"), [("三组", TWO, True), ("二组", THREE, True), ("三组", THREE, False)]
)
def test_a_team_beside_a_summary(name: str, votes: Sequence[int], twice: bool, merged: bool, tmp_path: Path) -> None:
    files = {"东片": sheet({"一组": ONE, "二组": TWO}), name: sheet({"": votes})}
    assert ("已经算过" in said(tmp_path, files, merged=merged)) == twice


@pytest.mark.parametrize(("blank", "void", "asked"), [(12, 0, True), (0, 12, True), (3, 4, False)])
def test_a_heap_that_nobody_called_out(blank: int, void: int, asked: bool, tmp_path: Path) -> None:
    rows = sheet({"": (111, 110, 105, 69, 67, 18)}, 120 + blank, (blank,) * 6, void)
    assert ("没有唱到" in said(tmp_path, {"b": rows}, 120 + blank + void)) == asked


@pytest.mark.parametrize("noted", [6, 8, 10])
def test_a_total_under_the_names_written_in(noted: int, tmp_path: Path) -> None:
    ballots = [(*"○○○×××", "钱夏至", "○")] * 8 + [(*"○○○○××",)] * 12
    head, total = ("票号", *NAMES, "另选他人1", "另选他人1符号"), ("合计", 20, 20, 20, 12, 0, 0, "", noted)
    told = said(tmp_path, {"b": [head, *((at, *one) for at, one in enumerate(ballots, 1)), total]}, 20)
    assert (f"这里另选他人是{noted}票，录入的是8票" in told) == (noted != 8)


def test_the_teams_of_a_place_are_still_teams_at_the_merge(tmp_path: Path) -> None:
    head, mine, other = ("组别", *NAMES, "张数"), "○○○○××", "○○○×○×"
    east = [head, ("一组", *mine, 24), ("一组", *other, 16), ("二组", *other, 20)]
    west = [head, ("三组", *mine, 33), ("三组", *other, 27)]
    assert "T880  东.xlsx › 党委委员 › 二组" in said(tmp_path, {"东": [*east], "西": [*west]}, merged=True)


@pytest.mark.parametrize("copied", [ONE, (38, 37, 35, 23, 20, 7)], ids=["rightly", "wrongly"])
def test_a_summary_is_held_against_the_teams_own_sheets(copied: Sequence[int], tmp_path: Path) -> None:
    summary, teams = sheet({**TEAMS, "一组": copied}), {team: sheet({"": own}) for team, own in TEAMS.items()}
    beside = a_workbook(tmp_path / "一组.xlsx", {"党委委员": teams["一组"]})
    assert ("何秋分是26票，录入的是23票" in said(tmp_path, {"b": summary})) == (copied != ONE)
    beside.unlink()
    a_workbook(tmp_path / "b.xlsx", {"汇总": summary, **teams})
    assert ("T873" in tally("count", "b.xlsx#汇总", cwd=tmp_path).err) == (copied != ONE)


@pytest.mark.parametrize("called", ["东村 西村 机关", "1-40号 41-80号 81-120号", "刘芳 杨军 黄丽", "甲 乙 丙"])
def test_teams_are_known_by_their_sum_whatever_they_are_called(called: str, tmp_path: Path) -> None:
    honest, twice = (sheet(dict(zip(called.split(), (ONE, TWO, last), strict=True))) for last in (THREE, TWO))
    assert said(tmp_path / "a", {"b": honest}).count("注意") == 1
    assert "票数几乎都相同" in said(tmp_path / "b", {"b": twice})
    honest[7] = ("何秋分", 26, 20, 21, 57, 63, 0)
    assert "合计写的是57，各组之和是67" in said(tmp_path / "c", {"b": honest})


@pytest.mark.parametrize("between", ["小计", "四组", "其中流动票箱"])
@pytest.mark.parametrize(
    ("valid", "words"), [((40, 40, 40), ""), ((40, 40, 50), "各组之和是130"), ((38, 42, 40), "38张有效票投不出")]
)
def test_each_teams_numbers_beside_another_column(
    between: str, valid: Sequence[int], words: str, tmp_path: Path
) -> None:
    head, *rows = [*sheet(TEAMS)[3:], ("领回", *valid, 120), ("有效", *valid, 120), ("无效", 0, 0, 0, 0)]
    cells = [{"小计": sum(int(str(one)) for one in row[1:3]), "四组": None}.get(between, 0) for row in rows]
    wider: Rows = [(*row[:3], cell, *row[3:]) for row, cell in zip((head, *rows), (between, *cells), strict=True)]
    told = said(tmp_path, {"b": wider})
    assert words in told if words else told.count("注意") == 1


def test_one_teams_sheet_in_the_workbook_of_the_summary(tmp_path: Path) -> None:
    a_folder(tmp_path, names=NAMES, seats=4, present=120)
    summary = sheet({"东村": TWO, "西村": THREE, "机关": (38, 37, 35, 23, 20, 7)})
    a_workbook(tmp_path / "b.xlsx", {"汇总": summary, "机关": sheet({"": ONE})})
    assert "何秋分是26票，录入的是23票" in tally("count", "b.xlsx#汇总", cwd=tmp_path).err


@pytest.mark.parametrize("noted", [0, 6, 7, 23])
def test_a_name_written_in_that_the_summary_lacks(noted: int, tmp_path: Path) -> None:
    teams = {team: (*own[:5], 0) for team, own in TEAMS.items()}
    a_workbook(tmp_path / "一组.xlsx", {"党委委员": [*sheet({"": teams["一组"]}), ("另选他人",), ("钱夏至", 7)]})
    whole = sheet({"": [*map(sum, zip(*teams.values(), strict=True))]}, 120)
    told = said(tmp_path, {"b": whole + [("另选他人",), ("钱夏至", noted)] * bool(noted)})
    assert (f"钱夏至是7票，录入的是{noted}票" in told) == (noted < 7)


@pytest.mark.parametrize("second", [None, (19, 18, 18, 12, 9, 4), (19, 18, 18, 10, 11, 4)])
def test_the_halves_of_a_team_are_added(second: Sequence[int] | None, tmp_path: Path) -> None:
    for at, half in enumerate(filter(None, ((19, 19, 17, 14, 8, 3), second)), 1):
        a_workbook(tmp_path / f"一组（{at}）.xlsx", {"党委委员": sheet({"": half}, 20)})
    assert ("T857" in said(tmp_path, {"b": sheet(TEAMS)})) == (second is not None and second[3] != 12)


@pytest.mark.parametrize("last", [THREE, TWO])
def test_a_copy_among_the_files_that_were_summed(last: Sequence[int], tmp_path: Path) -> None:
    for team, own in {**TEAMS, "三组": last}.items():
        a_workbook(tmp_path / f"{team}.xlsx", {"党委委员": sheet({"": own})})
    whole = sheet({"": [*map(sum, zip(ONE, TWO, last, strict=True))]}, 120)
    assert said(tmp_path, {"b": whole}).count("T322") == (last == TWO)


def test_each_place_has_a_first_team(tmp_path: Path) -> None:
    a_folder(tmp_path, names=NAMES, seats=4, present=160)
    a_workbook(tmp_path / "东.xlsx", {"党委委员": sheet({"一组": ONE, "二组": TWO})})
    a_workbook(tmp_path / "西.xlsx", {"一组": sheet({"": THREE}), "二组": sheet({"": (35, 36, 37, 24, 20, 8)})})
    run = tally("count", "东.xlsx", "西.xlsx", cwd=tmp_path)
    assert (run.status, "T322" in run.err) == (0, False)


@pytest.mark.parametrize("first", [0, 3, None])
def test_two_cells_filled_down_from_the_top(first: int | None, tmp_path: Path) -> None:
    ways = Random(1).choices(["○○○○××", "○○○×○×", "×○○○×○", "○×○○×○", "○○×○×○"], [30, 3, 2, 2, 2], k=117)
    ways = ["○○○○××"] * 3 + ways
    typed = [way if first is None or at < first else f"{way[:3]}×○{way[5]}" for at, way in enumerate(ways)]
    a_folder(tmp_path, names=NAMES, seats=4, present=120)
    a_workbook(tmp_path / "b.xlsx", {"党委委员": [NAMES, *map(tuple, typed)]})
    asked = "抽几张原票" if first is None else f"第{first + 1}张起一连{120 - first}张都没有赞成何秋分"
    assert (asked in tally("count", "b.xlsx", cwd=tmp_path).out) == (first is not None)
    assert (asked in tally("count", "b.xlsx", "--json", cwd=tmp_path).err) == (first is not None)


@pytest.mark.parametrize(
    "headings", ["赞成票合计 不赞成票合计 弃权合计", "总得票数 不赞成 弃权", "合计赞成 不赞成 弃权"]
)
def test_sums_that_are_called_so(headings: str, tmp_path: Path) -> None:
    rows = sheet(TEAMS)
    rows[3] = (*rows[3][:4], *headings.split())
    assert said(tmp_path, {"b": rows}).count("注意") == 1


def test_the_headings_of_a_tally_sheet_exchanged(tmp_path: Path) -> None:
    rows = sheet({"": ONE})
    rows[3] = ("姓名", "不赞成", "赞成", "弃权")
    assert "T856" in said(tmp_path, {"b": rows}, 40)


def with_others(folder: Path, *lines: str, numbered: bool = False) -> Run:
    rows = sheet({"": (38, 37, 35, 21, 2, 1)})
    rows[3:] = [(*[at or "序号"] * numbered, *row) for at, row in enumerate(rows[3:])]
    a_folder(folder, names=NAMES, seats=4, present=40)
    return tally("count", a_workbook(folder / "b.xlsx", {"党委委员": [*rows, *map(str.split, lines)]}), "--json")


@pytest.mark.parametrize(
    ("head", "line"),
    [
        ("姓名 票数", "钱夏至 25"),
        ("姓名 正字 票数", "钱夏至 正正正正正 25"),
        ("姓名 一组 二组 得票", "钱夏至 10 15 25"),
        ("序号 姓名 单位 得票数", "1 钱夏至 东村党支部 25"),
    ],
)
def test_a_table_of_those_written_in_is_read(head: str, line: str, tmp_path: Path) -> None:
    run = with_others(tmp_path, "另选他人", head, line, numbered="序号" in head)
    assert [(one["name"], one["approve"]) for one in run.json["contests"][0]["write_ins"]] == [("钱夏至", 25)]
    assert "T887" not in run.codes


@pytest.mark.parametrize(
    "lines",
    [
        ("姓名 得票 流动票箱 合计", "钱夏至 15 10 25"),
        ("姓名 得票 姓名 得票", "钱夏至 12 钱夏至 12"),
        ("钱夏至 8 9 17",),
        ("姓名 单位 多少", "钱夏至 东村党支部 25"),
    ],
)
def test_no_figure_of_somebody_written_in_is_dropped_in_silence(lines: Sequence[str], tmp_path: Path) -> None:
    assert "T887" in with_others(tmp_path, "另选他人", *lines).codes


def test_the_odd_team_may_be_the_only_right_one(tmp_path: Path) -> None:
    teams = [(37, 36, 35, 30, 18, 4), (36, 38, 34, 11, 32, 9), (37, 35, 36, 14, 31, 7), (35, 36, 37, 12, 34, 6)]
    assert "T880" in said(tmp_path, {f"{at}组": sheet({"": own}) for at, own in enumerate(teams, 1)}, 160)
