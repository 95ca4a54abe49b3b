"""Ordinary tables that were refused for where they stand or what their title adds; and what else a form knows."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

import pytest

from building import NAMES, TEN, a_folder, a_workbook
from running import Run, tally

pytestmark = pytest.mark.long

PARTY, DISCIPLINE = ("王小满", "周谷雨", "马立春", "孙惊蛰"), ("冯处暑", "朱霜降", "杨寒露", "吴芒种")
OTHER_TEN = ("×○○○",) * 2 + ("○×○○",) * 7 + ("○○○×",)
SECOND = (
    '[[contest]]\nid = "jw"\nkind = "JW"\noffice = "纪委委员"\nseats = 3\ncandidates = "candidates.xlsx#纪委委员"\n'
)


def marked(people: Sequence[str], ballot: str, sign: str = "○") -> list[str]:
    return [name for name, mark in zip(people, ballot, strict=True) if mark == sign]


def as_names(people: Sequence[str], ballots: Sequence[str], first: int = 1) -> list[Sequence[object]]:
    rows = ((at, *("、".join(marked(people, one, sign)) for sign in "○×")) for at, one in enumerate(ballots, first))
    return [("序号", "赞成的候选人", "不赞成的候选人"), *rows]


def as_marks(people: Sequence[str], ballots: Sequence[str], first: int = 1) -> list[Sequence[object]]:
    return [("票号", *people), *((at, *(mark.strip("_") for mark in one)) for at, one in enumerate(ballots, first))]


def approvals(run: Run) -> dict[str, int]:
    return {who["name"]: who["approve"] for one in run.json["contests"] for who in one["candidates"]}


def by_hand(people: Sequence[str], ballots: Sequence[str]) -> dict[str, int]:
    return {name: sum(one[at] == "○" for one in ballots) for at, name in enumerate(people)}


@pytest.mark.parametrize("empty", [1, 3])
@pytest.mark.parametrize("above", [[], [[]], [[], ["党委委员选举计票表"]]], ids=["none", "a row", "a title"])
def test_names_that_begin_further_right_in_a_trial(empty: int, above: list[list[str]], tmp_path: Path) -> None:
    a_workbook(tmp_path / "b.xlsx", {"党委委员": [[*[""] * empty, *row] for row in (*above, *as_names(PARTY, TEN))]})
    assert approvals(tally("count", "b.xlsx", "--seats", 3, "--json", cwd=tmp_path)) == by_hand(PARTY, TEN)


@pytest.mark.parametrize("names", [True, False])
def test_a_sheet_for_each_team_with_both_committees_under_titles(names: bool, tmp_path: Path) -> None:
    table = as_names if names else as_marks
    sheets = {
        team: [
            [f"党委委员选举计票表（{team}）"],
            *table(PARTY, TEN[first : first + 5], first + 1),
            [],
            [f"纪委委员选举计票表（{team}）"],
            *table(DISCIPLINE, OTHER_TEN[first : first + 5], first + 1),
        ]
        for team, first in (("第一组", 0), ("第二组", 5))
    }
    a_workbook(a_folder(tmp_path, extra=SECOND) / "b.xlsx", sheets)
    lists = {"党委委员": [("姓名",), *zip(PARTY)], "纪委委员": [("姓名",), *zip(DISCIPLINE)]}
    a_workbook(tmp_path / "candidates.xlsx", lists)
    run = tally("count", "b.xlsx", "--json", cwd=tmp_path)
    assert approvals(run) == by_hand(PARTY, TEN) | by_hand(DISCIPLINE, OTHER_TEN)
    assert "赞成的候选人" not in run.account


def test_a_column_for_somebody_written_in_is_sent_to_its_place(tmp_path: Path) -> None:
    head, *rows = as_marks(PARTY, TEN)
    a_workbook(tmp_path / "b.xlsx", {"党委委员": [(*head, "另：钱夏至"), *rows[:-1], (*rows[-1], "○")]})
    run = tally("count", "b.xlsx", "--seats", 3, cwd=tmp_path)
    assert (run.status, "另选他人1" in run.err, "表里少了" in run.err) == (1, True, False)


@pytest.mark.parametrize(
    ("edited", "rows", "heard"),
    [
        ("2027/1/8 15:20:04", 2, True),
        ("2027/1/9 08:00:04", 1, True),
        ("2027/1/8 10:12:04", 2, False),
        ("2027/1/8 10:39:04", 2, False),
        ("2027/1/8 10:40:04", 2, True),
        ("2027/1/8 15:20:04", 10, False),
    ],
    ids=["hours later", "next day", "during the vote", "half an hour on", "a minute more", "all, by the export"],
)
def test_answers_changed_after_the_vote(edited: str, rows: int, heard: bool, tmp_path: Path) -> None:
    times = [f"2027/1/8 10:0{at}:17" for at in range(10)]
    answers = [
        (at + 1, times[at], edited if at < rows else times[at], "┋".join(marked(NAMES, one)))
        for at, one in enumerate(TEN)
    ]
    head = ("序号", "提交答卷时间", "修改时间", "请勾选您赞成的党委委员候选人")
    a_workbook(a_folder(tmp_path) / "b.xlsx", {"党委委员": [head, *answers]})
    run = tally("count", "b.xlsx", cwd=tmp_path)
    assert (run.status, f"有{rows}行在大家都交完以后很久又改过" in run.err) == (0, heard)


@pytest.mark.parametrize(
    ("note", "heard"),
    [("预选未过", True), ("县委未批", True), ("县委未批准", True), ("不上会", True), ("主持工作", False)],
)
def test_a_refusal_in_brackets_behind_a_post(note: str, heard: bool, tmp_path: Path) -> None:
    listed = [("姓名", "单位及职务"), *((name, "副镇长") for name in NAMES[:3]), (NAMES[3], f"财政所副所长（{note}）")]
    a_workbook(a_folder(tmp_path) / "candidates.xlsx", {"党委委员": listed})
    assert ("T279" in tally("verify-margin", cwd=tmp_path).err) is heard


@pytest.mark.parametrize(("note", "heard"), [("已调离", True), ("2019年调离原单位", False)])
def test_a_candidate_who_has_moved_away_by_the_roster(note: str, heard: bool, tmp_path: Path) -> None:
    people = [("姓名", "备注"), *((name, "") for name in (*NAMES[:3], *PARTY, *DISCIPLINE[:2])), (NAMES[3], note)]
    a_workbook(a_folder(tmp_path) / "roster.xlsx", {"选举人": people})
    assert ("丁四" in tally("verify-margin", cwd=tmp_path).err) is heard


@pytest.mark.parametrize(
    ("card", "time", "said"),
    [("LX001", True, "不是一个编法"), ("", True, "匿名交的"), ("", False, ""), ("DB099", True, "")],
    ids=["a guest's card", "none", "a paper ballot typed below", "a delegate's"],
)
def test_one_answer_with_another_card(card: str, time: bool, said: str, tmp_path: Path) -> None:
    rows = [[at + 1, f"2027/1/8 10:0{at}:17", f"DB{at:03}", "┋".join(marked(NAMES, one))] for at, one in enumerate(TEN)]
    rows[-1][1:3] = rows[-1][1] if time else "", card
    head = ("序号", "提交答卷时间", "代表证号", "请勾选您赞成的党委委员候选人")
    a_workbook(a_folder(tmp_path) / "b.xlsx", {"党委委员": [head, *rows]})
    run = tally("count", "b.xlsx", cwd=tmp_path)
    assert (run.status, "T886" in run.err, said in run.err) == (0, bool(said), True)


def test_votes_with_a_space_before_their_word(tmp_path: Path) -> None:
    figures = [(name, f"{votes} 票", 10 - votes, 0) for name, votes in zip(NAMES, (9, 9, 4, 7), strict=True)]
    sheet = [("候选人姓名", "赞成", "不赞成", "弃权"), *figures, ("领回", 10), ("有效", 10), ("无效", 0)]
    a_workbook(a_folder(tmp_path) / "b.xlsx", {"党委委员": sheet})
    assert approvals(tally("count", "b.xlsx", "--json", cwd=tmp_path)) == dict(zip(NAMES, (9, 9, 4, 7), strict=True))


def test_votes_alone_with_one_odd_cell_are_one_cause(tmp_path: Path) -> None:
    sheet = [("姓名", "得票数"), *zip(NAMES, (9, 8, "4+3", 5), strict=True)]
    a_workbook(a_folder(tmp_path) / "b.xlsx", {"党委委员": sheet})
    problems = tally("count", "b.xlsx", "--json", cwd=tmp_path).json["problems"]
    assert [one["code"] for one in problems if one["severity"] != "info"] == ["T319"]


@pytest.mark.parametrize(("sender", "heard"), [("组织办", True), ("技术员", True), ("钱夏至", False)])
def test_an_answer_from_the_office(sender: str, heard: bool, tmp_path: Path) -> None:
    senders = (*PARTY, *DISCIPLINE, "白寒露", sender)
    rows = [(at + 1, f"2027/1/8 10:0{at}:17", senders[at], "┋".join(marked(NAMES, one))) for at, one in enumerate(TEN)]
    head = ("序号", "提交答卷时间", "提交者", "请勾选您赞成的党委委员候选人")
    a_workbook(a_folder(tmp_path) / "b.xlsx", {"党委委员": [head, *rows]})
    assert ("T886" in tally("count", "b.xlsx", cwd=tmp_path).err) is heard
