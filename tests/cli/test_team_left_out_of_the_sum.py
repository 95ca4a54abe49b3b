"""A summary that lacks a team, or a team's last word, and what else lies beside it and says so."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

import pytest
from docx import Document

from building import NAMES, a_workbook, ballot_rows
from running import tally
from trust.same_traces import Rows

pytestmark = pytest.mark.long

FIRST = ["○○○×"] * 7 + ["○○×○"] * 5 + ["○×○○"] * 2
SECOND = ["○○×○", "○○○×"] * 6 + ["×○○○"] * 3
THIRD = ["○○×○"] * 4  # with these 丁四 overtakes 丙三


def figures(ballots: Sequence[str]) -> Rows:
    people = (
        (name, *(sum(ballot[at] == sign for ballot in ballots) for sign in "○×"), 0) for at, name in enumerate(NAMES)
    )
    return [
        ("候选人姓名", "赞成", "不赞成", "弃权"),
        *people,
        ("收回", len(ballots)),
        ("有效", len(ballots)),
        ("无效", 0),
    ]


def rows(ballots: Sequence[str]) -> Rows:
    return ballot_rows(ballots, ("票号", *NAMES))


def said(folder: Path, **files: Rows) -> str:
    for name, sheet in files.items():
        a_workbook(folder / f"{name}.xlsx", {"党委委员": sheet})
    run = tally("count", "汇总.xlsx", "--seats=3", cwd=folder)
    assert run.status != 1, run.err
    return run.err + run.account


@pytest.mark.parametrize("summed", [False, True])
def test_the_teams_have_more_ballots_than_their_sum(summed: bool, tmp_path: Path) -> None:
    teams = {"一组": figures(FIRST), "二组": figures(SECOND), "三组": figures(THIRD)}
    told = said(tmp_path, 汇总=figures(FIRST + SECOND + THIRD * summed), **teams)
    assert ("共33张，所计的只有29张" in told, "T873" in told) == (not summed, not summed)


@pytest.mark.parametrize("team", ["三组", "二组"])
def test_a_tally_sheet_of_a_team_that_the_rows_do_not_name(team: str, tmp_path: Path) -> None:
    head, *typed = rows(FIRST + SECOND)
    named = [(*head, "组别"), *((*row, "一组" if at < len(FIRST) else "二组") for at, row in enumerate(typed))]
    told = said(tmp_path, 汇总=named, **{team: figures(THIRD if team == "三组" else SECOND)})
    assert ("T873" in told) == (team == "三组")


@pytest.mark.parametrize("stale", [False, True])
def test_one_team_in_rows_and_one_in_figures(stale: bool, tmp_path: Path) -> None:
    first = ["○○×○"] * 4 + FIRST[4:] if stale else FIRST
    told = said(tmp_path, 汇总=figures(FIRST + SECOND), 一组=rows(first), 二组=figures(SECOND))
    assert ("当选人不同" in told) == stale


@pytest.mark.parametrize(("name", "named"), [("第1代表团签到表", True), ("监票记录", True), ("监票人名单", False)])
def test_a_trial_names_what_the_scrutineers_wrote(name: str, named: bool, tmp_path: Path) -> None:
    assert (name in said(tmp_path, 汇总=rows(FIRST), **{name: [("姓名",), ("罗白云",)]})) == named


@pytest.mark.parametrize(("cells", "asked"), [(("5", "有记号", "无效"), True), (("1", "无效票", "的认定"), False)])
def test_void_ballots_in_the_table_of_a_word_file(cells: Sequence[str], asked: bool, tmp_path: Path) -> None:
    document = Document()
    for cell, text in zip(document.add_table(1, 3).rows[0].cells, cells, strict=True):
        cell.text = text
    document.save(str(tmp_path / "记录.docx"))
    assert ("T889" in said(tmp_path, 汇总=rows(FIRST))) == asked


@pytest.mark.parametrize("team", ["三组", "二组"])
def test_a_tally_sheet_beside_files_called_after_their_typists(team: str, tmp_path: Path) -> None:
    sheets = {"小王": rows(FIRST), "小李": rows(SECOND), team: figures(THIRD if team == "三组" else SECOND)}
    for name, sheet in sheets.items():
        a_workbook(tmp_path / f"{name}.xlsx", {"党委委员": sheet})
    told = tally("count", "小王.xlsx", "小李.xlsx", "--seats=3", cwd=tmp_path).err
    assert (f"T873  {team}.xlsx" in told) == (team == "三组")


@pytest.mark.parametrize(("words", "asked"), [("不再作为候选人", True), ("不再担任监票人", False)])
def test_a_candidate_who_leaves_for_a_reason(words: str, asked: bool, tmp_path: Path) -> None:
    (tmp_path / "主持词.txt").write_text(f"丙三同志因工作调动，{words}。", encoding="utf-8")
    assert ("主持词" in said(tmp_path, 汇总=rows(FIRST))) == asked
