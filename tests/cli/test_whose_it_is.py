"""A column, a word or a finding that might be taken for another contest's, another entry's or another vote's."""

from __future__ import annotations

import os
import subprocess
import sys
from collections.abc import Sequence
from pathlib import Path

import pytest
from openpyxl import load_workbook

from building import NAMES, a_folder, a_workbook, ballot_rows, edit_settings
from refuse.test_sheets_people_bring import FOUND, TWO, approvals, counted, election, refused
from running import tally
from tally.domain.election import Attendance, Contest
from tally.domain.kinds import Kind
from tally.rules.meeting import issue_problem

pytestmark = pytest.mark.long
VOID = ("整票无效", "破损", "", "")
EMPTY = ("", "", "", "")
NUMBERS = [row[0] for row in TWO]
Column = Sequence[object]


def abreast(before: Sequence[Column], between: Sequence[Column], behind: Sequence[Column], title: str) -> list[Column]:
    """Return both contests under their offices, with columns round them, and a `title` over the last of these."""
    offices = ["", *[""] * len(before), "党委委员", *[""] * (3 + len(between)), "纪委委员", "", *[title] * len(behind)]
    return [
        offices,
        *(
            [
                row[0],
                *(one[at] for one in before),
                *row[1:5],
                *(one[at] for one in between),
                *row[5:],
                *(one[at] for one in behind),
            ]
            for at, row in enumerate(TWO)
        ),
    ]


@pytest.mark.parametrize(
    ("before", "between", "behind", "title"),
    [
        ([], [NUMBERS, VOID], [], ""),
        ([("整票无效", "", "", "")], [VOID], [], ""),
        ([], [EMPTY, VOID], [], ""),
        ([], [("整票无效", "", "", "")], [VOID], "党委、纪委"),
    ],
)
def test_void_ballots_of_either_contest(
    tmp_path: Path, before: list[Column], between: list[Column], behind: list[Column], title: str
) -> None:
    assert "T331" in refused(counted(tmp_path, abreast(before, between, behind, title), both=True, ballots=3))


def test_each_contest_has_its_own_numbers(tmp_path: Path) -> None:
    election(tmp_path, 3, both=True)
    rulings = [("选票类别", "票号", "列", "认定为", "裁定人", "理由"), ("纪委委员", 1, "", "无效", "甲", "有记号")]
    book = a_workbook(tmp_path / "b.xlsx", {"唱票": abreast([], [("票号", 3, 2, 1)], [], ""), "裁定": rulings})
    assert approvals(tally("count", book, "--json")) == [FOUND[0], {"戊五": 1, "丁四": 1}]


@pytest.mark.parametrize("title", ["一、{}选票（应选2名）", "{}计票表"])
def test_tables_under_longer_titles(tmp_path: Path, title: str) -> None:
    first, second = [row[:5] for row in TWO], [[row[0], *row[5:]] for row in TWO]
    rows = [[title.format("党委委员")], *first, [], [title.format("纪委委员")], *second]
    assert approvals(counted(tmp_path, rows, both=True, ballots=3)) == FOUND


@pytest.mark.parametrize(
    ("files", "word", "code"),
    [("甲乙", "甲", ""), ("乙甲", "甲", "T613"), ("甲乙", "甲对", "T612"), ("甲乙", "同乙", "T612")],
)
def test_which_entry_is_meant(tmp_path: Path, files: str, word: str, code: str) -> None:
    a_folder(tmp_path, present=3)
    for file, name in (("甲", "钱夏至"), ("乙", "钱夏致")):
        rows = ballot_rows([(*"○○××", name, "○"), "○○○×", "○○×○"])
        a_workbook(tmp_path / f"{file}.xlsx", {"党委委员": rows})
    pair = ("reconcile", *(f"{file}.xlsx" for file in files))
    tally(*pair, "--out=k.xlsx", cwd=tmp_path)
    book = load_workbook(tmp_path / "k.xlsx")
    book["核对"]["J6"] = word
    book.save(tmp_path / "k.xlsx")
    said = tally(*pair, "--apply=k.xlsx", "--out=g.xlsx", cwd=tmp_path).err
    assert [one for one in ("T612", "T613") if one in said] == [*filter(None, [code])]


@pytest.mark.parametrize(("sign", "said"), [("○", False), ("×", True)])
def test_a_tick_that_is_to_mean_no_approval(tmp_path: Path, sign: str, said: bool) -> None:
    a_folder(tmp_path, present=3, extra=f'[input]\ntyped = {{ "√" = "{sign}" }}\n')
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": ballot_rows(["○○√×", "○○○×", "○○×○"])})
    assert ("按选举办法不是赞成" in tally("count", "ballots.xlsx", cwd=tmp_path).err) == said


def test_a_subheading_in_a_list_is_nobody(tmp_path: Path) -> None:
    assert "像是小标题" in tally("candidates", cwd=a_folder(tmp_path, names=(*NAMES, "列席人员"))).err


def test_who_may_not_be_elected_may_not_in_the_next_vote_either(tmp_path: Path) -> None:
    a_folder(tmp_path, names=(*NAMES, "戊五"), present=3, contest='ineligible = ["钱夏至"]')
    head = ("票号", *NAMES, "戊五", "另选他人1", "另选他人1符号")
    ballots = [(*"○○×××", "钱夏至", "○"), (*"○○×××", "钱夏至", "○"), "○○○××"]
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": ballot_rows(ballots, head)})
    assert tally("count", "ballots.xlsx", cwd=tmp_path).status == 3
    assert tally("next", "--out", "next", cwd=tmp_path).status == 0
    assert 'ineligible = ["钱夏至"]' in (tmp_path / "next/further/election.toml").read_text("utf-8")


@pytest.mark.parametrize(("name", "said"), [("甲一（西村）", True), ("甲一", False), ("钱夏至（西村）", False)])
def test_a_candidates_name_written_in_with_another_village(tmp_path: Path, name: str, said: bool) -> None:
    rows = ballot_rows([(*"○○××", name, "○"), "○○○×", "○○×○"])
    a_workbook(a_folder(tmp_path, present=3) / "ballots.xlsx", {"党委委员": rows})
    assert ("T512" in tally("count", "ballots.xlsx", cwd=tmp_path).err) == said


@pytest.mark.parametrize(("office", "said"), [("副党委委员", True), ("纪委委员", False)])
def test_somebody_who_is_elected_as_their_own_deputy(tmp_path: Path, office: str, said: bool) -> None:
    file = election(tmp_path, 3, both=True) / "election.toml"
    file.write_text(file.read_text("utf-8").replace('office = "纪委委员"', f'office = "{office}"'), "utf-8")
    run = tally("count", a_workbook(tmp_path / "b.xlsx", {"唱票": TWO}))
    assert ("丁四既当选" in run.err) == said


def test_a_namesake_whom_people_have_declared_gets_votes(tmp_path: Path) -> None:
    rows = ballot_rows([(*"○○××", "甲一（西村）", "○"), (*"○○××", "甲一(西村)", "○"), "○○×○"])
    a_workbook(
        a_folder(tmp_path, present=3, contest='eligible = ["甲一（西村）"]') / "ballots.xlsx", {"党委委员": rows}
    )
    run = tally("count", "ballots.xlsx", "--json", cwd=tmp_path)
    (other,) = run.json["contests"][0]["write_ins"]
    assert (run.status, other["name"], other["approve"], other["elected"]) == (0, "甲一（西村）", 2, True)
    assert tally("seal", cwd=tmp_path).status == 0
    assert subprocess.run([sys.executable, "out/recount.py"], cwd=tmp_path, check=False).returncode == 0


@pytest.mark.parametrize("own", [(1, 2, 3), (3, 2, 1)])
def test_a_later_contest_that_is_numbered_apart(tmp_path: Path, own: tuple[int, ...]) -> None:
    run = counted(tmp_path, abreast([], [("序号", *own)], [], ""), both=True, ballots=3)
    assert ("T331" in run.codes, run.status == 1) == (own != (1, 2, 3),) * 2


@pytest.mark.parametrize(("again", "refused"), [("甲", False), ("乙", True), ("", True)])
def test_a_second_sheet_of_settlements(tmp_path: Path, again: str, refused: bool) -> None:
    a_folder(tmp_path, present=3)
    for file, first in (("甲", "○○××"), ("乙", "○×○×")):
        a_workbook(tmp_path / f"{file}.xlsx", {"党委委员": ballot_rows([first, "○○○×", "○○×○"])})
    tally("reconcile", "甲.xlsx", "乙.xlsx", "--out=k.xlsx", cwd=tmp_path)
    book = load_workbook(tmp_path / "k.xlsx")
    book["核对"]["J6"] = book["核对"]["J7"] = "甲"
    if again:
        book.copy_worksheet(book["核对"])["J6"] = again
    else:
        book.create_sheet("备忘")["A1"] = "3号票两人都录错了"
    book.save(tmp_path / "k.xlsx")
    run = tally("reconcile", "甲.xlsx", "乙.xlsx", "--apply=k.xlsx", "--out=g.xlsx", cwd=tmp_path)
    assert ("T610" in run.err, (tmp_path / "g.xlsx").exists()) == (refused, not refused)


@pytest.mark.parametrize(
    ("name", "later", "said"), [("录入表", 9, True), ("录入表（更正）", -9, True), ("录入表（更正前）", -9, False)]
)
def test_a_file_that_was_counted_once_is_not_forgotten(tmp_path: Path, name: str, later: int, said: bool) -> None:
    a_folder(tmp_path, present=3)
    for file, last in ((name, "○○×○"), ("ballots", "○○○×")):
        a_workbook(tmp_path / f"{file}.xlsx", {"党委委员": ballot_rows(["○○×○", "○○○×", last])})
    os.utime(tmp_path / f"{name}.xlsx", (0, (tmp_path / "ballots.xlsx").stat().st_mtime + later))
    runs = [tally("count", f"{file}.xlsx", cwd=tmp_path) for file in (name, "ballots", "ballots")]
    assert (f"T873  {name}.xlsx" in runs[-1].err) == said


def test_delegates_to_another_congress_are_elected_at_this_one(tmp_path: Path) -> None:
    office = "出席县第十五次党代会代表"
    a_folder(tmp_path, present=3, contest='kind = "DB"')
    edit_settings(tmp_path, ('"党委委员"', f'"{office}"'))
    a_workbook(tmp_path / "ballots.xlsx", {office: ballot_rows(["○○××", "○○○×", "○○×○"])})
    run = tally("count", "ballots.xlsx", cwd=tmp_path)
    assert (run.status != 1, "T877" in run.err) == (True, False)


@pytest.mark.parametrize(("voted", "said"), [(200, False), (220, True)])
def test_proxies_that_were_added_to_those_who_voted(voted: int, said: bool) -> None:
    contest = Contest("deputies", "镇人大代表", Kind.RD, 2, (), issued=200)
    problem = issue_problem(contest, Attendance(entitled=None, present=None, voted=voted, proxies=20))
    assert (problem is not None and problem.code == "T405") == said


@pytest.mark.parametrize(("sheet", "said"), [("纪委裁定", True), ("党委裁定", False), ("裁定", False)])
def test_a_ruling_on_the_sheet_of_the_other_contest(tmp_path: Path, sheet: str, said: bool) -> None:
    election(tmp_path, 3, both=True)
    rulings = [("选票类别", "票号", "列", "认定为", "裁定人", "理由"), ("党委委员", 1, "", "无效", "甲", "有记号")]
    a_workbook(tmp_path / "b.xlsx", {"Sheet1": TWO, sheet: rulings})
    assert ("这一行写的却是党委委员" in tally("count", "b.xlsx", cwd=tmp_path).err) == said


def test_the_recount_tells_a_file_from_one_whose_name_ends_alike(tmp_path: Path) -> None:
    a_folder(tmp_path, present=5, extra='[input]\nnumbering = "per-file"\n')
    rulings = [("选票类别", "票号", "列", "认定为", "裁定人", "理由"), ("党委委员", 1, "", "无效", "甲", "有记号")]
    a_workbook(tmp_path / "甲.xlsx", {"党委委员": ballot_rows(["○○××", "○○○×", "○○×○"]), "裁定": rulings})
    a_workbook(tmp_path / "乙甲.xlsx", {"党委委员": ballot_rows(["○×○×", "○○○×"])})
    assert tally("count", "甲.xlsx", "乙甲.xlsx", cwd=tmp_path).status == 0
    again = subprocess.run([sys.executable, tmp_path / "out/recount.py"], capture_output=True, check=False)
    assert again.returncode == 0, again.stdout.decode()


@pytest.mark.parametrize(
    ("typed", "ruled", "column"),
    [("1", "1号", ""), ("第1号", "1", ""), ("01", "No.1", ""), ("A1", "a1", ""), ("1", "1", f"3.{NAMES[2]}")],
)
def test_the_recount_finds_a_ballot_as_people_call_it(tmp_path: Path, typed: str, ruled: str, column: str) -> None:
    a_folder(tmp_path, present=3)
    heading, first, *rest = ballot_rows([("○", "○", "○×", "×"), "○○○×", "○○○×"])
    ruling = ("党委委员", ruled, column, "赞成" if column else "无效", "甲", "有记号")
    rulings = [("选票类别", "票号", "列", "认定为", "裁定人", "理由"), ruling]
    a_workbook(tmp_path / "b.xlsx", {"党委委员": [heading, (typed, *first[1:]), *rest], "裁定": rulings})
    assert tally("count", "b.xlsx", cwd=tmp_path).status == 0
    again = subprocess.run([sys.executable, tmp_path / "out/recount.py"], capture_output=True, check=False)
    assert again.returncode == 0, again.stdout.decode()
