"""Ballots, rulings and corrections that lie where the count does not read are named, whichever way people go on."""

from __future__ import annotations

import os
from pathlib import Path
from unittest.mock import Mock

import pytest

from building import TEN, a_folder, a_whole_folder, a_workbook, ballot_rows
from running import tally
from tally.desk.announcement import last_record
from tally.desk.ballots_file import write_ballots
from tally.desk.desk import FIRST, Desk
from tally.desk.entries import Renumbering
from tally.desk.next_pages import NextPages
from tally.desk.outdated import count_again
from tally.desk.renumbering import renumber
from tally.desk.seal_pages import SealPages
from tally.desk.typed import Form, TypedBallot
from tally.domain.problem import Problems

pytestmark = pytest.mark.long

BALLOTS, CORRECTED = {"党委委员": ballot_rows(TEN)}, {"党委委员": ballot_rows([*TEN[1:], "×○○○"])}
RULING = '[[ruling]]\ncontest="党委委员"\nballot=5\ncolumn=""\nread_as="void"\nby="罗白云"\nreason="破损"\n'


def counted(folder: Path, name: str = "ballots.xlsx") -> str:
    run = tally("count", name, cwd=folder)
    assert run.status in (0, 3), run.err
    return run.err


def of_a_place(folder: Path, name: str = "ballots.xlsx") -> str:
    return tally("count", name, "--partial", "--place", "一", cwd=folder).err


def reported(folder: Path) -> str:
    return tally("report", "--only", "D11", "--format", "txt", cwd=folder).err


def type_ballot(desk: Desk, number: int, signs: str, *, again: bool = False) -> None:
    contest = desk.election().contests[0]
    desk.log(contest, FIRST).add(Form.of(contest), TypedBallot(number, tuple(signs)), f"{number}{signs}", again=again)


@pytest.fixture
def desk(tmp_path: Path) -> Desk:
    desk = Desk(a_folder(tmp_path, present=6))
    for number in range(1, 7):
        type_ballot(desk, number, "○○○×")
    write_ballots(desk, desk.election())
    assert "T873" not in counted(tmp_path)
    return desk


def test_corrected_at_the_desk_and_counted_by_command(desk: Desk) -> None:
    type_ballot(desk, 2, "×○○○", again=True)
    assert "T873" in reported(desk.folder)
    assert "T873" in tally("verify", cwd=desk.folder).err
    assert "T873" in counted(desk.folder)
    write_ballots(desk, desk.election())
    assert "T873" not in counted(desk.folder)


@pytest.mark.parametrize("name", ["entry/committee-甲 (2).jsonl", "entry (2)/committee-甲.jsonl"])
def test_a_later_log_under_the_name_of_a_copy(desk: Desk, name: str) -> None:
    log, copy = desk.folder / "entry" / "committee-甲.jsonl", desk.folder / name
    copy.parent.mkdir(exist_ok=True)
    copy.write_bytes(old := log.read_bytes())
    type_ballot(desk, 2, "×○○○", again=True)
    assert "可能也有选票" not in counted(desk.folder)
    log.replace(copy)
    log.write_bytes(old)
    assert "可能也有选票" in counted(desk.folder)


def test_corrected_at_the_desk_and_sealed(desk: Desk) -> None:
    type_ballot(desk, 2, "×○○○", again=True)
    assert "T873" in tally("seal", cwd=desk.folder).err


def test_corrected_in_the_workbook_and_printed_at_the_desk(desk: Desk) -> None:
    assert not count_again(desk, last_record(desk.folder))
    a_workbook(desk.folder / "ballots.xlsx", CORRECTED)
    assert count_again(desk, last_record(desk.folder))


def test_the_desk_neither_goes_on_from_an_old_count_nor_seals_it(desk: Desk) -> None:
    type_ballot(desk, 2, "×○○○", again=True)
    pages = Mock(lang="zh")
    for press in (NextPages(desk, pages).prepare, SealPages(desk, pages).seal):
        with pytest.raises(Problems) as refused:
            press(Mock(), Mock())
        assert [problem.code for problem in refused.value.problems] == ["T698"]


def test_a_typists_workbook_changed_by_hand_is_kept(desk: Desk) -> None:
    content = a_workbook(desk.folder / "entry" / "甲.xlsx", CORRECTED).read_bytes()
    write_ballots(desk, desk.election())
    assert [path.read_bytes() for path in desk.folder.glob("entry/甲-*.xlsx")] == [content]
    assert "entry/甲-改" in counted(desk.folder)


@pytest.mark.parametrize("struck", [2, 6])
def test_a_ruling_whose_ballot_got_another_number(desk: Desk, struck: int) -> None:
    (desk.folder / "rulings.toml").write_text(RULING, "utf-8")
    renumber(desk, desk.election().contests[0], FIRST, Renumbering(struck, twice=True))
    type_ballot(desk, 6, "×○○○")
    write_ballots(desk, desk.election())
    assert ("T511" in counted(desk.folder)) == (struck < 5)
    assert ("T511" in of_a_place(desk.folder)) == (struck < 5)
    assert tally("journal", cwd=desk.folder).status == 0


def test_files_that_came_between_count_and_report(tmp_path: Path) -> None:
    counted(a_whole_folder(tmp_path))
    os.utime(tmp_path / "ballots.xlsx", (0, 0))
    names = ["裁定.txt", "rulings.toml.txt", "裁定表.xlsx", "ballots-改.xlsx"]
    for name in (*names, "裁定单.pdf"):
        (tmp_path / name).write_text(RULING, "utf-8")
    said = reported(tmp_path)
    assert ("T511" in said, "ballots-改.xlsx" in said, ".pdf" in said) == (True, True, False)


def test_files_in_and_beside_a_folder_of_ballots(tmp_path: Path) -> None:
    (a_folder(tmp_path) / "ballots").mkdir()
    a_workbook(tmp_path / "ballots" / "全部.xlsx", BALLOTS)
    tally("template", cwd=tmp_path)
    assert "T873" not in counted(tmp_path, "ballots")
    a_workbook(tmp_path / "ballots.xlsx", CORRECTED)
    for name in ("ballots/补.zip", "裁定.txt"):
        (tmp_path / name).touch()
    said = counted(tmp_path, "ballots")
    assert all(name in said for name in ("ballots.xlsx", "补.zip", "裁定.txt")), said


def test_sheets_beside_the_one_named(tmp_path: Path) -> None:
    others = {"补录": ballot_rows(TEN[:2]), "存疑": [["票号", "认定为"], ["5", "无效"]], "附言": [["后两位弄拧了"]]}
    a_workbook(a_folder(tmp_path) / "ballots.xlsx", {**BALLOTS, **others})
    said = counted(tmp_path, "ballots.xlsx#党委委员")
    assert all(name in said for name in others), said
    assert "补录" in of_a_place(tmp_path, "ballots.xlsx#党委委员")


def test_the_vote_before_was_corrected_and_not_counted_anew(tmp_path: Path) -> None:
    counted(a_whole_folder(tmp_path, ["○○○×", "○○×○"] * 4 + ["×○○○", "○×○○"]))
    tally("next", "--out", "next", cwd=tmp_path)
    revote = tmp_path / "next" / "revote"
    a_workbook(revote / "ballots.xlsx", {"党委委员": [["丙三", "丁四"], *[["○", "×"]] * 10]})
    assert "T698" not in counted(revote)
    a_workbook(tmp_path / "ballots.xlsx", CORRECTED)
    assert "T698" in tally("count", "--all", revote, "--resume", "--out", tmp_path / "all").err
    assert "T698" in of_a_place(revote)
    assert "T698" in counted(revote)
    assert "T698" in reported(revote)


def test_the_rulings_of_a_trial_go_into_its_folder(tmp_path: Path) -> None:
    a_workbook(tmp_path / "ballots.xlsx", BALLOTS)
    (tmp_path / "rulings.toml").write_text(RULING, "utf-8")
    tally("init", "柳溪镇", "--from", "ballots.xlsx", "--seats", "3", cwd=tmp_path)
    counted(tmp_path / "柳溪镇")
    assert len(last_record(tmp_path / "柳溪镇")["rulings"]) == 1


def test_a_trial_against_its_cover(tmp_path: Path) -> None:
    a_workbook(tmp_path / "a.xlsx", {**BALLOTS, "封面": [["选票类别", "应选", "实到"], ["党委委员", 2, 14]]})
    said = tally("count", "a.xlsx", "--seats", "3", cwd=tmp_path).err
    assert ("应选2" in said, "实到14" in said) == (True, True)


def test_a_trial_tells_why_a_sheet_was_refused(tmp_path: Path) -> None:
    other = [["票号", "赵立夏", "吴芒种"], *([number, "○", "×"] for number in range(1, 11))]
    a_workbook(tmp_path / "a.xlsx", {"党委委员": [*ballot_rows(TEN), [], ["丁四已退出"]], "纪委委员": other})
    assert "丁四已退出" in tally("count", "a.xlsx", "--seats", "3,1", cwd=tmp_path).err


@pytest.mark.parametrize(("mark", "said"), [("○" + " " * 22, True), ("　　　○", True), ("○\n\n", True), (" ○ ", False)])
def test_a_mark_pushed_out_of_its_cell(tmp_path: Path, mark: str, said: bool) -> None:
    heading, first, *rows = ballot_rows(TEN)
    a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"党委委员": [heading, (1, mark, *first[2:]), *rows]})
    assert ("T805  ballots.xlsx › 党委委员 › B2" in counted(tmp_path)) == said
