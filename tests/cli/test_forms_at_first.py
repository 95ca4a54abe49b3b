"""Exports of on-line forms, counted before there is a folder: several of them, retyped, or with one choice."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

import pytest

from building import a_workbook
from running import Run, tally

pytestmark = pytest.mark.long
PEOPLE = ("孙惊蛰", "周谷雨", "王小满")
OPTIONS = tuple(f"1、党委委员({name})" for name in PEOPLE)


def export(path: Path, headings: Sequence[str], answers: Sequence[Sequence[object]]) -> None:
    rows = [(at, f"2026/12/19 10:00:{at:02}", *answer) for at, answer in enumerate(answers, 1)]
    a_workbook(path, {"Sheet1": [("序号", "提交答卷时间", *headings), *rows]})


def tried(folder: Path, seats: int) -> Run:
    return tally("count", *sorted(path.name for path in folder.glob("*.xlsx")), "--seats", seats, cwd=folder)


@pytest.mark.parametrize(("late", "said"), [("u9", False), ("u2", True), ("匿名", False)])
def test_somebody_who_answers_in_two_exports(tmp_path: Path, late: str, said: bool) -> None:
    export(tmp_path / "a.xlsx", ("提交者", *OPTIONS), [("u1", 1, 1, 0), ("u2", 1, 0, 1), ("匿名", 1, 1, 0)])
    export(tmp_path / "b.xlsx", ("提交者", *OPTIONS), [("u8", 1, 1, 0), (late, 0, 1, 1)])
    run = tried(tmp_path, 2)
    assert run.status == 0
    assert ("T886  b.xlsx" in run.err, "a.xlsx › Sheet1 里也交过，都已计入：3行" in run.err) == (said, said)
    assert "u2" not in run.out + run.err


@pytest.mark.parametrize("at", range(3))
def test_a_heading_that_was_retyped_drops_nobody(tmp_path: Path, at: int) -> None:
    export(tmp_path / "a.xlsx", (*OPTIONS[:at], PEOPLE[at], *OPTIONS[at + 1 :]), [(1, 1, 0), (1, 0, 1), (1, 1, 0)])
    run = tried(tmp_path, 2)
    assert (run.status, "T333" in run.err, PEOPLE[at] in run.err) == (1, True, True)


@pytest.mark.parametrize("question", ["1、请选择您赞成的候选人", "1、党委委员"])
def test_one_name_in_each_answer(tmp_path: Path, question: str) -> None:
    export(tmp_path / "a.xlsx", (question,), [(PEOPLE[0],), (PEOPLE[1],), (PEOPLE[1],)])
    run = tried(tmp_path, 1)
    assert run.status == 0
    assert [line.split()[1:3] for line in run.out.splitlines() if line.endswith("  当选")] == [[PEOPLE[1], "2"]]


@pytest.mark.parametrize("question", ["1、您不赞成的候选人", "1、请选择要划掉的候选人", "1、您的联系人"])
def test_one_name_that_is_no_approval(tmp_path: Path, question: str) -> None:
    export(tmp_path / "a.xlsx", (question,), [(PEOPLE[0],), (PEOPLE[1],), (PEOPLE[1],)])
    assert tried(tmp_path, 1).status == 1


@pytest.mark.parametrize(
    ("word", "rows", "said"),
    [("匿名用户", 3, True), ("游客", 1, True), ("Anonymous", 2, True), ("匿名用户", 4, False), ("微信用户", 3, False)],
)
def test_a_few_answers_without_a_sender(tmp_path: Path, word: str, rows: int, said: bool) -> None:
    senders = [*(f"u{at}" for at in range(12)), *[word] * rows]
    answers = [(who, 1, at % 3 > 0, at % 3 == 0) for at, who in enumerate(senders)]
    export(tmp_path / "a.xlsx", ("提交者", *OPTIONS), [(who, *map(int, ticks)) for who, *ticks in answers])
    run = tried(tmp_path, 2)
    assert (run.status, f"有{rows}行却是匿名交的" in run.err, "都已计入：14行" in run.err) == (0, said, said)


@pytest.mark.parametrize(("votes", "asked"), [(3, True), (8, False)])
def test_a_weak_candidate_is_no_misspelling(tmp_path: Path, votes: int, asked: bool) -> None:
    """Nobody is opposed on a form, and two given names often share a character."""
    options = [f"1、党委委员({name})" for name in ("孙惊蛰", "周谷雨", "王小满", "郑小暑")]
    ticks = [(1, 1, 0, 0)] * (40 - votes) + [(1, 0, 1, 0)] * 38 + [(0, 1, 0, 1)] * votes
    answers = [(at, f"2026/12/19 10:{at // 3:02}:{at * 7 % 60:02}", *one) for at, one in enumerate(ticks, 1)]
    answers.append((79, "2026/12/19 10:26:30", 0, 0, 1, 0))
    a_workbook(tmp_path / "a.xlsx", {"Sheet1": [("序号", "提交答卷时间", *options), *answers]})
    assert ("写错的，当选人就不同" in tried(tmp_path, 2).err) == asked
