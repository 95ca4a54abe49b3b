"""A tally sheet whose figures add up can still show that they are wrong; an honest one is asked nothing."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

import openpyxl
import pytest
from openpyxl.styles import PatternFill

from building import NAMES, a_folder, a_workbook
from cli.test_sheets_made_by_hand import Rows, codes, counted, votes
from office import needs_office, saved_as
from running import tally

pytestmark = pytest.mark.long
HEAD = ("候选人姓名", "赞成", "不赞成", "弃权")
FIGURES = ((52, 8, 0), (49, 10, 1), (36, 23, 1), (35, 25, 0))
BALLOTS = (("领回", 60), ("有效", 60), ("无效", 0))


def sheet(*more: str, figures: Rows = FIGURES, names: Sequence[str] = NAMES, below: Rows = BALLOTS) -> Rows:
    people = ((name, *own) for name, own in zip(names, figures, strict=True))
    return [(*HEAD, *more), *people, *below]


def asked(folder: Path, rows: Rows) -> list[str]:
    return [code for code in codes(counted(folder, rows)) if code != "T378"]


def beside(*cells: object) -> Rows:
    return [(*own, cell) for own, cell in zip(FIGURES, cells, strict=True)]


@pytest.mark.parametrize(
    ("rows", "said"),
    [
        (sheet(), []),
        (sheet("无法辨认", figures=[*beside(0, 0, 0, 0)[:3], (35, 23, 0, 2)]), ["T888"]),
        (sheet("无法辨认", figures=[(52, 6, 0, 2), *beside(0, 0, 0, 0)[1:]]), []),
        (sheet(figures=(*FIGURES[:3], (1, 21, 38))), ["T888"]),
        (sheet(figures=(*FIGURES[:3], (1, 29, 30))), []),
        (sheet("备注", figures=beside("", "", "差额", "")), ["T857"]),
        (sheet("备注", figures=beside("√", "√", "", "√")), ["T857"]),
        (sheet("备注", figures=beside("√", "√", "√", "")), []),
        (sheet(below=[("另选他人",), ("戊五", 2), ("戊五", 2), *BALLOTS]), ["T885"]),
        (sheet(below=[("另选他人",), ("戊五", 2), ("己六", 2), *BALLOTS]), []),
    ],
)
def test_what_the_figures_show(tmp_path: Path, rows: Rows, said: list[str]) -> None:
    assert asked(tmp_path, rows) == said


@pytest.mark.parametrize(("reason", "said"), [("少选", ["T885"]), ("超选", [])])
def test_why_ballots_are_void(tmp_path: Path, reason: str, said: list[str]) -> None:
    figures = [(approve, oppose - 2, abstain) for approve, oppose, abstain in FIGURES]
    assert asked(tmp_path, sheet(figures=figures, below=[("领回", 60), ("有效", 58), ("无效", 2, reason)])) == said


@pytest.mark.parametrize(("cells", "said"), [(["B4"], True), (["A2", "B2", "C2", "D2"], False)])
def test_one_figure_in_a_colour(tmp_path: Path, cells: list[str], said: bool) -> None:
    book = openpyxl.load_workbook(path := a_workbook(a_folder(tmp_path, present=60) / "b.xlsx", {"党委委员": sheet()}))
    for cell in cells:
        book["党委委员"][cell].fill = PatternFill("solid", fgColor="FFFF00")
    book.save(path)
    assert ("T882" in tally("count", "b.xlsx", cwd=tmp_path).err) is said


@needs_office
@pytest.mark.parametrize(("formula", "said"), [("=60-B5-D5", True), ("=20+5", False)])
def test_a_figure_that_is_the_rest_of_the_others(tmp_path: Path, formula: str, said: bool) -> None:
    typed = a_workbook(tmp_path / "ballots.xlsx", {"党委委员": sheet(figures=(*FIGURES[:3], (35, formula, 0)))})
    folder = a_folder(tmp_path / "town", present=60)
    saved_as("xlsx", folder, typed)
    assert ("减出来的" in tally("count", "ballots.xlsx", cwd=folder).err) is said
    assert tally("verify", cwd=folder).status == 0


def test_names_across_with_the_numbers_of_ballots_below(tmp_path: Path) -> None:
    answers = [(answer, *figures) for answer, *figures in zip(HEAD[1:], *FIGURES, strict=True)]
    assert asked(tmp_path, [("项目", *NAMES), *answers, *BALLOTS]) == ["T319"]


def test_both_committees_on_one_sheet_on_trial(tmp_path: Path) -> None:
    others = sheet(names=("戊五", "己六", "庚七", "辛八"))
    a_workbook(tmp_path / "b.xlsx", {"Sheet1": [("党委委员",), *sheet(), (), ("纪委委员",), *others]})
    run = tally("count", "b.xlsx", "--seats", "3,3", cwd=tmp_path)
    assert (run.status, "【党委委员】" in run.out, "【纪委委员】" in run.out) == (0, True, True)


def test_running_totals_are_not_added_in_silence(tmp_path: Path) -> None:
    half = sheet(
        figures=((26, 4, 0), (25, 5, 0), (17, 12, 1), (18, 12, 0)), below=[("领回", 30), ("有效", 30), ("无效", 0)]
    )
    a_workbook(tmp_path / "b.xlsx", {"党委委员": [("唱票至第30张",), *half, (), ("唱票完毕",), *sheet()]})
    assert "像是累计的数" in tally("count", "b.xlsx", "--seats", "3", cwd=tmp_path).err


@pytest.mark.parametrize(("last", "said"), [("三组", []), ("四组", ["T872"]), ("列席代表", ["T877"])])
def test_what_the_teams_are_called(tmp_path: Path, last: str, said: list[str]) -> None:
    rows: list[Sequence[object]] = []
    for less, team in enumerate(("一组", "二组", last)):
        figures = [(approve - less, oppose + less, abstain) for approve, oppose, abstain in FIGURES]
        rows += [(team,), *sheet(figures=figures[less:] + figures[:less]), ()]
    a_workbook(tmp_path / "b.xlsx", {"党委委员": rows})
    told = codes(tally("count", "b.xlsx", "--seats", "3", cwd=tmp_path).err)
    assert [code for code in told if code in ("T872", "T877")] == said


@pytest.mark.parametrize(("total", "said"), [(172, []), (171, ["T857"])])
def test_the_sums_are_called_so_left_of_the_names(tmp_path: Path, total: int, said: list[str]) -> None:
    head, *people = sheet(below=())
    rows = [
        ("序号", *head),
        *((at, *row) for at, row in enumerate(people, 1)),
        ("合计", "", total, 66, 2),
        (),
        *BALLOTS,
    ]
    book = openpyxl.load_workbook(path := a_workbook(a_folder(tmp_path, present=60) / "b.xlsx", {"党委委员": rows}))
    book["党委委员"].merge_cells("A6:B6")
    book.save(path)
    assert sorted(codes(tally("count", "b.xlsx", cwd=tmp_path).err)) == ["T378", *said]


def test_figures_in_words_and_in_strokes_beside_them(tmp_path: Path) -> None:
    asked(tmp_path, sheet("赞成票（大写）", figures=beside("伍拾贰", "肆拾玖", "叁拾陆", "叁拾伍")))
    assert votes(tmp_path) == [*FIGURES]
    people = [
        (name, *(cell for got in own for cell in ("正" * (got // 5), got)))
        for name, own in zip(NAMES, FIGURES, strict=True)
    ]
    parted = [("姓名", "赞成", "", "不赞成", "", "弃权"), ("", *("划记", "票数") * 3), *people, *BALLOTS]
    assert asked(tmp_path, parted) == ["T372"]
    assert "T372" not in asked(
        tmp_path, [("姓名", "正字", "赞成", "正字", "不赞成", "正字", "弃权"), *people, *BALLOTS]
    )


def test_a_sum_of_two_teams_that_are_not_neighbours(tmp_path: Path) -> None:
    teams = {"一组": FIGURES, "三组": FIGURES[::-1], "二组": (*FIGURES[1:], FIGURES[0])}
    for team, figures in teams.items():
        a_workbook(tmp_path / f"{team}.xlsx", {"党委委员": sheet(figures=figures)})
    sums = [[*map(sum, zip(*pair, strict=True))] for pair in zip(teams["一组"], teams["二组"], strict=True)]
    both = sheet(figures=sums, below=[("领回", 120), ("有效", 120), ("无效", 0)])
    a_workbook(tmp_path / "一二组合计.xlsx", {"党委委员": both})
    files = (f"{name}.xlsx" for name in ("一二组合计", *teams))
    assert "T654" in codes(tally("count", *files, "--seats", "3", cwd=tmp_path).err)


@pytest.mark.parametrize(
    ("heading", "cells", "said"),
    [
        ("复核", ("", "", 23, 35), ["T857"]),
        ("复核", ("", "", 23, ""), ["T857"]),
        ("复核", ("", "", 36, 35), []),
        ("复核", (8, 10, 23, 25), []),
        ("", (52, 49, "正正正正下", 35), ["T857"]),
        ("名次", (1, 2, 3, 4), []),
        ("备注", ("", "", "有误", ""), ["T885"]),
        ("", ("", "", "？", ""), ["T885"]),
        ("备注", ("书记", "女", "无误", "已核"), []),
    ],
)
@pytest.mark.parametrize("stacked", [False, True])
def test_the_margin_of_one_team_among_others(
    tmp_path: Path, heading: str, cells: tuple[object, ...], said: list[str], stacked: bool
) -> None:
    first = sheet(figures=((50, 10, 0), (48, 12, 0), (40, 20, 0), (33, 25, 2)))
    teams = {"第一组": [("第一组",), *first], "第二组": [("第二组",), *sheet(heading, figures=beside(*cells))]}
    sheets = {"党委委员": [*teams["第一组"], (), *teams["第二组"]]} if stacked else teams
    a_workbook(a_folder(tmp_path, present=120) / "b.xlsx", sheets)
    problems = tally("count", "b.xlsx", "--json", cwd=tmp_path).json["problems"]
    assert [one["code"] for one in problems if one["severity"] == "warning" and one["code"] != "T378"] == said


@pytest.mark.parametrize(("more", "said"), [(("待裁定", 2), True), (("其中存疑2张",), True), (("存疑", 0), False)])
def test_ballots_that_wait_among_the_void(tmp_path: Path, more: tuple[object, ...], said: bool) -> None:
    figures = [(approve, oppose - 2, abstain) for approve, oppose, abstain in FIGURES]
    rows = sheet(figures=figures, below=[("领回", 60, "有效", 58, "无效", 2, *more)])
    assert ("T885" in asked(tmp_path, rows)) is said


def test_a_teams_rates_are_of_its_own_ballots(tmp_path: Path) -> None:
    def team(figures: Sequence[tuple[int, ...]]) -> Rows:
        return sheet("得票率", figures=[(*own, f"{own[0] / 60:.1%}") for own in figures])

    other = ((50, 10, 0), (48, 12, 0), (33, 25, 2), (40, 20, 0))
    a_workbook(a_folder(tmp_path, present=120) / "b.xlsx", {"第一组": team(FIGURES), "第二组": team(other)})
    assert "T857" not in tally("count", "b.xlsx", cwd=tmp_path).err


@pytest.mark.parametrize(("among", "said"), [("其中部分无效", True), ("其中另选他人", True), ("其中超选", False)])
def test_ballots_that_count_among_the_void(tmp_path: Path, among: str, said: bool) -> None:
    figures = [(approve, oppose - 2, abstain) for approve, oppose, abstain in FIGURES]
    rows = sheet(figures=figures, below=[("领回", 60, "有效", 58, "无效", 2, among, 2)])
    assert ("T885" in asked(tmp_path, rows)) is said


@pytest.mark.parametrize(
    ("below", "said"),
    [
        ([("戊五", 2), ("合计", 2)], []),
        ([("戊五", 2), ("合计", 174)], []),
        ([("戊五", 2), ("合计", 7)], ["T857"]),
        ([("戊五", 5, "", "", "正丁")], ["T857"]),
    ],
)
def test_the_only_checks_that_a_name_written_in_has(tmp_path: Path, below: Rows, said: list[str]) -> None:
    assert asked(tmp_path, sheet("正字", below=[("另选他人",), *below, *BALLOTS])) == said
