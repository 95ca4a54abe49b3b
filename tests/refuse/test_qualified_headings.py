"""What a heading says in brackets, or in a row of its own, is not thrown away."""

from __future__ import annotations

from pathlib import Path

import pytest

from refuse.layouts import LAYOUTS
from refuse.test_one_slip import put, said
from running import tally

pytestmark = pytest.mark.long

NAMES = ("甲一", "乙二", "丙三", "丁四")
BALLOTS = [[1, "甲一、乙二", "丁四"], [2, "甲一、乙二", "丙三"], [3, "甲一、丙三", "丁四"], [4, "乙二、丙三", "甲一"]]


@pytest.mark.parametrize(
    ("headings", "cell"),
    [
        ("票号|候选人（赞成）|候选人（不赞成）", "C1"),
        ("票号|姓名（○）|姓名（×）", "C1"),
        ("票号|赞成的候选人|赞成的候选人（说不准的）", "C1"),
        ("票号|赞成的候选人|姓名", "C1"),
        ("票号|姓名（弃权）|不赞成的候选人", "B1"),
        ("|赞成|不赞成/票号|姓名|姓名", "C1"),
        ("|有效票|无效票/票号|赞成的候选人|赞成的候选人", "C1"),
        ("票号|赞成的候选人（一）|赞成的候选人（二）", ""),
        ("票号|赞成的候选人（不赞成的不写）|赞成的候选人", ""),
        ("|赞成|不赞成/票号|赞成的候选人（○）|不赞成的候选人（×）", ""),
        ("|无效票|0/票号|赞成的候选人|赞成的候选人", ""),
    ],
)
def test_lists_that_people_told_apart_are_not_joined(headings: str, cell: str, tmp_path: Path) -> None:
    found = said(tmp_path, [*(line.split("|") for line in headings.split("/")), *BALLOTS])
    assert [(one[:4], one.split()[5]) for one in found] == [("T686", cell)] * bool(cell), found


@pytest.mark.parametrize(("note", "codes"), [("纪委", ["T331"]), ("党委", [])])
def test_the_other_committees_column(note: str, codes: list[str], tmp_path: Path) -> None:
    assert [one[:4] for one in said(tmp_path, LAYOUTS["matrix"](), put(F1=f"整票无效（{note}）", F2="破损"))] == codes


def test_a_write_in_with_three_columns_is_no_tally_sheet(tmp_path: Path) -> None:
    box = put(N1="另选他人", N2="姓名", O2="赞成", P2="不赞成", Q2="弃权", N4="钱夏至", O4="√")
    [found] = said(tmp_path, LAYOUTS["three-columns"](), box)
    assert found.startswith("T331")
    assert "另选他人1符号" in found


@pytest.mark.parametrize(("note", "asked"), [("无效票", True), ("作废", True), ("含无效票", False), ("第一组", False)])
def test_numbers_headed_as_those_of_void_ballots(note: str, asked: bool, tmp_path: Path) -> None:
    assert said(tmp_path, LAYOUTS["matrix"](), put(A1=f"票号（{note}）")) == []
    assert ("T877" in tally("count", "ballots.xlsx", cwd=tmp_path).err) == asked


@pytest.mark.parametrize(("parts", "asked"), [(("有效票", "无效票"), True), (("一组", "二组"), False)])
def test_a_write_ins_votes_of_which_some_are_void(parts: tuple[str, str], asked: bool, tmp_path: Path) -> None:
    said(tmp_path, [*LAYOUTS["tally-sheet"](), ["另选他人"], ["姓名", "票数", *parts], ["钱夏至", 2, 1, 1]])
    assert ("有几个数" in tally("count", "ballots.xlsx", cwd=tmp_path).err) == asked


@pytest.mark.parametrize("order", [1, -1])
def test_headings_again_with_their_brackets_exchanged(order: int, tmp_path: Path) -> None:
    def page(answers: tuple[str, ...], first: int) -> list[list[object]]:
        headings = (f"{name}（{answer}）" for name in NAMES for answer in answers)
        return [["票号", *headings], *([at, *["√", ""] * 3, "", "√"] for at in (first, first + 1))]

    answers = ("赞成", "不赞成")
    assert bool(said(tmp_path, page(answers, 1) + page(answers[::order], 3))) == (order < 0)


def test_a_candidates_name_marked_as_written_in(tmp_path: Path) -> None:
    said(tmp_path, [["票号", "赞成的候选人"], *(row[:2] for row in BALLOTS[:3]), [4, "甲一（另选）"]])
    assert "算作了同一个人" in tally("count", "ballots.xlsx", cwd=tmp_path).err


@pytest.mark.parametrize("office", ["", "党委委员-"])
def test_an_office_before_the_names_makes_no_vote_of_a_tick(office: str, tmp_path: Path) -> None:
    said(tmp_path, [["票号", *(office + name for name in NAMES)], *([at, *"√√√×"] for at in range(1, 5))])
    assert "T681" in tally("count", "ballots.xlsx", cwd=tmp_path).err
