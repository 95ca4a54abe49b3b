"""The approval, a notice or a heading says what the count does not follow; and a question that names the wrong one."""

from __future__ import annotations

import re
from collections.abc import Sequence
from itertools import count
from pathlib import Path
from random import Random

import pytest

from building import NAMES, TEN, a_folder, a_whole_folder, a_workbook, ballot_rows, edit_settings
from running import tally

pytestmark = pytest.mark.long

COMMANDS = [("verify-margin",), ("count", "ballots.xlsx")]
PEOPLE = ("王小满", "周谷雨", "马立春", "孙惊蛰", "李清明", "何秋分", "陈大雪", "郑小暑")


def warned(folder: Path, *command: str) -> list[tuple[str, str]]:
    run = tally(*command, cwd=folder)
    assert run.status == 0, run.err
    return re.findall(r"(?m)^注意 (T\d+) +(.*)", run.err)


@pytest.mark.parametrize("command", COMMANDS)
@pytest.mark.parametrize(
    ("name", "text", "heard"),
    [
        ("批复", "同意新一届党委设委员4名，纪委设委员3名。", True),
        ("批复", "同意新一届党委设委员3名，纪委设委员5名。", False),
        ("批复", "上届党委设委员4名。", False),
        ("选举办法", "党委由四名委员组成。", True),
        ("补充通知", "党委委员名额由3名调整为4名", True),
        ("补充通知", "党委委员名额由4名减为3名", False),
        ("请示", "拟设党委委员4名", False),
    ],
)
def test_a_paper_that_gives_other_seats(
    name: str, text: str, heard: bool, command: tuple[str, ...], tmp_path: Path
) -> None:
    (a_whole_folder(tmp_path) / f"{name}.txt").write_text(text, encoding="utf-8")
    assert warned(tmp_path, *command) == [("T878", f"{name}.txt")] * heard


@pytest.mark.parametrize(("comment", "heard"), [("县委批复4名", True), ("县委批复3名", False)])
def test_the_approved_seats_in_a_comment(comment: str, heard: bool, tmp_path: Path) -> None:
    edit_settings(a_folder(tmp_path), ("seats = 3", f"seats = 3  # {comment}"))
    assert warned(tmp_path, "verify-margin") == [("T878", "election.toml")] * heard


@pytest.mark.parametrize("name", ["election.toml.txt", "election(改).toml"])
def test_settings_saved_under_another_name_are_said_before_the_vote(name: str, tmp_path: Path) -> None:
    settings = (a_folder(tmp_path) / "election.toml").read_text(encoding="utf-8")
    (tmp_path / name).write_text(settings.replace("seats = 3", "seats = 4"), encoding="utf-8")
    assert warned(tmp_path, "verify-margin") == [("T873", "election.toml")]


@pytest.mark.parametrize(("name", "named"), [("名额调整批复.pdf", True), ("会议通知.pdf", False)])
def test_a_paper_of_a_change_is_named_though_it_cannot_be_read(name: str, named: bool, tmp_path: Path) -> None:
    (a_whole_folder(tmp_path) / name).write_bytes(b"%PDF-1.4")
    assert (name in tally("count", "ballots.xlsx", cwd=tmp_path).account) is named


@pytest.mark.parametrize(
    ("life", "heard"),
    [("2026年12月调任县农业局副局长，组织关系已转出。", True), ("2019年组织关系转出，2022年任副镇长。", False)],
)
def test_a_life_that_ends_elsewhere(life: str, heard: bool, tmp_path: Path) -> None:
    listed = [("姓名", "简历"), *((name, "历任科员、副主任。") for name in NAMES[:3]), (NAMES[3], life)]
    a_workbook(a_folder(tmp_path) / "candidates.xlsx", {"党委委员": listed})
    assert bool(warned(tmp_path, "verify-margin")) is heard


@pytest.mark.parametrize(
    ("note", "shown"),
    [("本题供熟悉操作", True), ("供熟悉候选人用", True), ("按姓氏笔画排序", False), ("最多选3人，不得多选", False)],
)
def test_a_sentence_in_the_heading_of_names(note: str, shown: bool, tmp_path: Path) -> None:
    chosen = ("、".join(name for name, mark in zip(NAMES, ballot, strict=True) if mark == "○") for ballot in TEN)
    rows = [("序号", f"请勾选您赞成的党委委员候选人（{note}）"), *enumerate(chosen, 1)]
    a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"党委委员": rows})
    run = tally("count", "ballots.xlsx", cwd=tmp_path)
    assert (run.status, note in run.account + run.err) == (0, shown)


@pytest.mark.parametrize(
    ("heading", "cell"), [("无效原因", "破损"), ("问题", "是"), ("抽查", "√"), ("其他人选", "钱夏至"), ("原因", "破损")]
)
def test_a_trial_takes_a_column_of_notes_for_no_candidate(heading: str, cell: str, tmp_path: Path) -> None:
    rows = [(number, *"○○○○×", cell * (number == 4)) for number in range(1, 11)]
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": [("票号", *PEOPLE[:5], heading), *rows]})
    run = tally("count", "ballots.xlsx", "--seats", 4, "--json", cwd=tmp_path)
    assert [(one["code"], one["place"][-2:]) for one in run.json["problems"] if one["severity"] == "error"] == [
        ("T331", "G1")
    ]


def test_a_rare_name_that_alone_is_crossed_out_stays_a_candidate(tmp_path: Path) -> None:
    rows = [(number, *"○○○○×") for number in range(1, 11)]
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": [("票号", *PEOPLE[:4], "兑晴"), *rows]})
    assert "候选人5名" in tally("count", "ballots.xlsx", "--seats", 4, cwd=tmp_path).out


@pytest.mark.parametrize("heading", ["投票箱", "捆号", "录入员签字"])
def test_more_columns_of_bookkeeping(heading: str, tmp_path: Path) -> None:
    head, *rows = ballot_rows(TEN)
    a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"党委委员": [(*head, heading), *((*row, "甲") for row in rows)]})
    assert warned(tmp_path, "count", "ballots.xlsx") == []


@pytest.mark.parametrize("wrong", ["一组", "二组"])
@pytest.mark.parametrize("seed", range(8))
def test_of_two_piles_that_disagree_the_wrong_one_is_named(wrong: str, seed: int, tmp_path: Path) -> None:
    """Chance cannot tell which of two has exchanged its columns."""
    a_folder(tmp_path, names=PEOPLE, seats=6, present=60)
    kinds = ["○○○○○○××"] * 12 + ["○○○○○×○×"] * 9 + ["○○○○×○○×"] * 5 + ["○○○×○○○×"] * 2 + ["○○○○○××○"] * 2
    for first, team in enumerate(("一组", "二组")):
        ballots = Random(2 * seed + first).choices(kinds, k=30)
        typed = [one[:5] + one[7] + one[6] + one[5] for one in ballots] if team == wrong else ballots
        rows = [("票号", *PEOPLE), *((30 * first + at, *one) for at, one in enumerate(typed, 1))]
        a_workbook(tmp_path / f"{team}.xlsx", {"党委委员": rows})
    run = tally("count", "一组.xlsx", "二组.xlsx", cwd=tmp_path)
    asked = re.findall(r"注意 T880.*\n.*\n.*", run.err)
    assert any(wrong in one for one in asked), run.err


def test_a_run_that_is_odd_only_beside_the_other_pile_names_that_too(tmp_path: Path) -> None:
    """二组 has exchanged two columns, and so an honest stretch of 一组 stands out."""
    crossed = (  # the two candidates whom each ballot leaves out
        "28 23 28 78 12 38 12 27 02 27 27 27 78 67 27 27 27 27 37 26 27 27 28 28 02 ",
        "36 23 23 68 28 27 36 23 26 28 28 16 26 67 16 24 68 28 23 26 26 26 24 12 12 36 26 28 46 36 ",
    )
    people, number = (*PEOPLE, "白寒露"), count(1)
    a_folder(tmp_path, names=people, seats=7, present=sum(len(pile.split()) for pile in crossed))
    for team, pile in zip(("一组", "二组"), crossed, strict=True):
        rows = [(next(number), *("×" if str(at) in two else "○" for at in range(9))) for two in pile.split()]
        a_workbook(tmp_path / f"{team}.xlsx", {"党委委员": [("票号", *people), *rows]})
    run = tally("count", "一组.xlsx", "二组.xlsx", cwd=tmp_path)
    assert re.search("T888 +一组.*\n.*也可能错在 二组", run.err), run.err


@pytest.mark.parametrize(
    ("post", "phone", "heard"),
    [
        ("东村党支部书记，本人放弃", "", True),
        ("东村党支部书记 自愿退出", "", True),
        ("东村党支部书记", "不参选", True),
        ("东村党支部书记，放弃高薪返乡", "", False),
    ],
)
def test_a_withdrawal_noted_in_a_cell_for_something_else(post: str, phone: str, heard: bool, tmp_path: Path) -> None:
    listed = [
        ("姓名", "单位及职务", "联系电话"),
        *((name, "副镇长", "") for name in NAMES[:3]),
        (NAMES[3], post, phone),
    ]
    a_workbook(a_folder(tmp_path) / "candidates.xlsx", {"党委委员": listed})
    assert [code for code, _ in warned(tmp_path, "verify-margin")] == ["T279"] * heard


@pytest.mark.parametrize("heading", ["请选择您的姓名", "选举人", "选民姓名", "选票验证码"])
@pytest.mark.parametrize("twice", [True, False])
def test_who_answered_twice_under_a_heading_with_xuan(heading: str, twice: bool, tmp_path: Path) -> None:
    senders = [*PEOPLE, "白寒露", PEOPLE[0] if twice else "钱夏至"]
    chosen = ("┋".join(name for name, mark in zip(NAMES, ballot, strict=True) if mark == "○") for ballot in TEN)
    rows = [(at, f"2027/1/8 10:0{at - 1}:17", *row) for at, row in enumerate(zip(senders, chosen, strict=True), 1)]
    head = ("序号", "提交答卷时间", heading, "请勾选您赞成的党委委员候选人")
    a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"党委委员": [head, *rows]})
    assert [code for code, _ in warned(tmp_path, "count", "ballots.xlsx")] == ["T886"] * twice


def with_total(people: Sequence[str], heads: str, numbers: str, ballots: Sequence[str]) -> list[list[object]]:
    head = [
        "票号",
        *("\n".join(name) if heads == "upright" else f"{at}号\n{name}" for at, name in enumerate(people, 1)),
    ]
    total = ["合计", *(column.count("○") for column in zip(*ballots, strict=True))]
    return [[*head], *([numbers.format(at), *one] for at, one in enumerate(ballots, 1)), [*total]]


@pytest.mark.parametrize("heads", ["upright", "numbered"])
@pytest.mark.parametrize("stacked", [True, False])
def test_a_total_is_held_against_its_own_committee(heads: str, stacked: bool, tmp_path: Path) -> None:
    """The names are spelt out one character a line, or numbered; side by side, somebody stands for both."""
    others = (*PEOPLE[4:7], "郑小暑" if stacked else PEOPLE[3])
    party = with_total(PEOPLE[:4], heads, "第{}号", ["○○○×"] * 7 + ["○○×○"] * 2 + ["×○○○"])
    discipline = with_total(others, heads, "第{}号", ["×○○○"] * 7 + ["○○×○"] * 2 + ["○×○○"])
    rows = [["党委委员"], *party, [], ["纪委委员"], *discipline]
    rows = rows if stacked else [[*left, "", *right] for left, right in zip(party, discipline, strict=True)]
    second = (
        '[[contest]]\nid = "jw"\nkind = "JW"\noffice = "纪委委员"\nseats = 3\ncandidates = "candidates.xlsx#纪委委员"\n'
    )
    lists = {"党委委员": PEOPLE[:4], "纪委委员": others}
    a_folder(tmp_path, extra=second)
    a_workbook(tmp_path / "candidates.xlsx", {office: [("姓名",), *zip(people)] for office, people in lists.items()})
    a_workbook(tmp_path / "ballots.xlsx", {"录入": rows})
    assert "T857" not in dict(warned(tmp_path, "count", "ballots.xlsx"))
