"""A word means what its place makes of it: in a form's question, in a list's title, in the course of a life."""

from __future__ import annotations

from datetime import date
from pathlib import Path

import pytest

from building import NAMES, TEN, a_folder, a_whole_folder, a_workbook
from cli.test_not_passed_over import SIX, margin
from running import tally
from tally.ballots.layouts.lists.asked_for import asked_for
from tally.folder.probation import lasting

pytestmark = pytest.mark.long


@pytest.mark.parametrize(
    ("question", "asks"),
    [
        ("党委委员（已删除）", "赞成"),
        ("党委委员（2选1，得票少的落选）", "赞成"),
        ("党委委员（多选或不选无效）", ""),
        ("已删除的候选人", "不赞成"),
        ("您认为应当落选的", "不赞成"),
        ("您不选的人", "不赞成"),
    ],
)
def test_what_befalls_a_question_or_a_ballot_opposes_nobody(question: str, asks: str) -> None:
    assert asked_for(question, ticked=True) == asks


def listed(ballot: str, sign: str) -> str:
    return "、".join(who for who, mark in zip(NAMES, ballot, strict=True) if mark == sign)


def test_answers_to_a_question_that_was_made_anew(tmp_path: Path) -> None:
    rows: list[tuple[object, ...]] = [("序号", "提交答卷时间", "党委委员（您赞成的）", "党委委员（已删除）")]
    for at, ballot in enumerate(TEN, start=1):
        rows.append((at, f"2026-12-19 09:{at:02}:00", *(listed(ballot, "○"), "")[:: 1 if at > 2 else -1]))
    a_workbook(a_whole_folder(tmp_path) / "ballots.xlsx", {"党委委员": rows})
    run = tally("count", "ballots.xlsx", cwd=tmp_path)
    assert (run.status, "“党委委员（已删除）”" in run.err) == (1, True), run.err


def test_the_ways_out_for_names_taken_to_be_opposed(tmp_path: Path) -> None:
    def counted(*head: str, cell: str, sign: str) -> str:
        rows = [head, *((at, cell.format(listed(ballot, sign))) for at, ballot in enumerate(TEN, start=1))]
        a_workbook(tmp_path / "ballots.xlsx", {"党委委员": rows})
        run = tally("count", "ballots.xlsx", "--json", cwd=tmp_path)
        return run.err if run.status == 1 else str([who["approve"] for who in run.json["contests"][0]["candidates"]])

    a_whole_folder(tmp_path)
    said = counted("票号", "不赞成的候选人", cell="{}", sign="×")
    assert ("只把表头改为" in said, "要有“票号”一列" in said) == (True, True)
    assert counted("票号", "赞成的候选人", cell="{}", sign="○") == "[9, 10, 7, 3]"
    assert counted("票号", "赞成的候选人", cell="除{}外同意", sign="×") == "[9, 10, 7, 4]"  # the last abstains


@pytest.mark.parametrize(
    ("title", "shown"),
    [
        *((f"{words}候选人名单", True) for words in ("两委", "上届党委委员", "第九届委员会委员", "东河乡党委委员")),
        *((f"{words}候选人名单", True) for words in ("党委委员预选", "出席县党代会代表", "监票人及")),
        *((f"{words}候选人名单", False) for words in ("党委委员", "样板镇党委委员", "新一届镇党委委员", "预选产生的")),
    ],
)
def test_a_title_that_calls_the_list_another(title: str, shown: bool, tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path, seats=5) / "candidates.xlsx", {"党委委员": [(title,), ("姓名",), *zip(SIX)]})
    assert (title in tally("verify-margin", cwd=tmp_path).err) == shown


@pytest.mark.parametrize(
    ("heading", "usual", "odd", "asked"),
    [
        *(("现任职务", "镇干部", f"主任{note}", True) for note in ("（预选落选）", "（作废）", "，资格审查未通过")),
        *(("政治面貌", "中共党员", odd, True) for odd in ("民盟盟员", "未入党", "预备期满未转正")),
        *(("现任职务", "镇干部", f"主任（{note}）", False) for note in ("已调入", "上届落选")),
        ("入党时间", "2001.07", "2005年7月（预备期满）", False),
        ("简历", "镇干部", "照顾病故战友父母十余年", False),
    ],
)
def test_a_note_behind_a_post(heading: str, usual: str, odd: str, asked: bool, tmp_path: Path) -> None:
    assert ("T279" in margin(tmp_path, heading, *[usual] * 5, odd).err) == asked


@pytest.mark.parametrize(("first", "asked"), [(0, True), (1, False)])
def test_a_row_numbered_nought(first: int, asked: bool, tmp_path: Path) -> None:
    rows = [("序号", "姓名"), *enumerate(SIX, start=first)]
    a_workbook(a_folder(tmp_path, seats=5) / "candidates.xlsx", {"党委委员": rows})
    assert ("“王小满”像是空表里留下的样例" in tally("verify-margin", cwd=tmp_path).err) == asked


@pytest.mark.parametrize(
    ("life", "words"),
    [
        ("2026年6月被接收为预备党员，将于2027年6月转正。", "预备党员"),
        ("2007年转正定级。2026年6月被接收为预备党员。", "预备党员"),
        ("2025年12月为预备党员，至今未转正。", "预备党员"),
        ("2025年试用期满转正，现为预备党员。", "预备党员"),
        ("2026.01预备，2027.01转正", "预备"),
        ("2015年警告处分已解除；2024年受留党察看二年处分", "留党察看"),
        ("2025.12预备，2026.12转正", ""),
        ("2025年为预备党员，按期转正", ""),
        ("2023年为预备党员，后任村支书", ""),
        ("2025年留党察看一年，2026年恢复党员权利", ""),
        ("2026年负责发展预备党员工作", ""),
        ("2026年3月预备役连长", ""),
    ],
)
def test_a_probation_lasts_until_a_life_ends_it(life: str, words: str) -> None:
    assert lasting(life, date(2026, 12, 19)) == words


@pytest.mark.parametrize(("end", "asked"), [("将于2027年1月转正", True), ("2026年1月按期转为正式党员", False)])
def test_somebody_elected_while_on_probation(end: str, asked: bool, tmp_path: Path) -> None:
    lives = [f"2020年参加工作，2025年1月被接收为预备党员，{end}。", *["镇干部"] * 3]
    rows = [(at, who, "男", "汉族", life) for at, (who, life) in enumerate(zip(NAMES, lives, strict=True), start=1)]
    headings = ("序号", "姓名", "性别", "民族", "简历")
    a_workbook(a_whole_folder(tmp_path) / "candidates.xlsx", {"党委委员": [headings, *rows]})
    assert (f"{NAMES[0]}当选；这里写着“预备党员”" in tally("count", "ballots.xlsx", cwd=tmp_path).err) == asked
