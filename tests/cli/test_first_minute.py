"""The first minute: a workbook of ballots and two numbers, and who passes is on the screen."""

from __future__ import annotations

import os
import pty
import re
import select
import shutil
import subprocess
import tomllib
from collections.abc import Sequence
from pathlib import Path

import pytest
from openpyxl import load_workbook

from building import TEN, a_folder, a_workbook, ballot_rows
from running import TALLY, tally

CONGRESS = Path(__file__).parents[2] / "sample_ballots" / "congress"


@pytest.fixture
def typed(tmp_path: Path) -> Path:
    """A folder with a workbook of ballots, and nothing else."""
    shutil.copy(CONGRESS / "ballots.xlsx", tmp_path)
    return tmp_path


def figures(text: str) -> list[str]:
    """Return the lines of people with their figures and what came of them."""
    return [" ".join(line.split()) for line in text.splitlines() if line.strip()[:1].isdecimal()]


def test_two_numbers_give_the_table_of_the_real_count(typed: Path) -> None:
    run = tally("count", "ballots.xlsx", "--seats", "7,5", "--present", "148", cwd=typed)
    assert run.status == 0, run.err
    assert figures(run.out) == figures(tally("count", CONGRESS / "ballots.xlsx", "--out", typed.parent / "out").out)
    assert run.out.rstrip().endswith("tally init 选举 --from ballots.xlsx --seats 7,5 --present 148")
    assert "核验码" not in run.out
    assert [path.name for path in typed.iterdir()] == ["ballots.xlsx"]


@pytest.mark.parametrize(
    "command", [("count", "--seats", "7"), ("inspect",), ("init", "选举", "--seats", "7", "--from")]
)
def test_a_sheet_that_is_not_there_is_answered_with_those_that_are(typed: Path, command: tuple[str, ...]) -> None:
    run = tally(*command, "ballots.xlsx#党委", cwd=typed)
    assert (run.status, re.findall(r"T\d{3}", run.out + run.err)) == (1, ["T354"])
    assert "党委委员、纪委委员" in run.out + run.err


@pytest.mark.parametrize(
    ("heading", "cell"), [("复核", "√"), ("核对", "√"), ("有效", "√"), ("是否有效", "是"), ("监票人", "罗白云")]
)
def test_a_column_of_the_checkers_is_no_candidate(tmp_path: Path, heading: str, cell: str) -> None:
    head, *rows = (row[:5] for row in ballot_rows(TEN))
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": [(*head, heading), *((*row, cell) for row in rows)]})
    run = tally("count", "ballots.xlsx", "--seats", "3", cwd=tmp_path)
    assert (run.status, "候选人4名" in run.out) == (0, True), run.err


def test_more_than_half_of_whom_is_said(tmp_path: Path) -> None:
    """乙二 has 6 of 10: more than half of the ballots, and not of 12 people."""
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": ballot_rows(("○○○×",) * 6 + ("○×○_",) * 4)})
    passed = {}
    for words in ((), ("--present", 12)):
        run = tally("count", "ballots.xlsx", "--seats", 3, *words, "--json", cwd=tmp_path)
        passed[words] = set(run.json["contests"][0]["outcome"]["elected"])
        assert "check_code" not in run.json
    assert passed == {(): {"甲一", "乙二", "丙三"}, ("--present", 12): {"甲一", "丙三"}}
    assert "按选票张数算" in tally("count", "ballots.xlsx", "--seats", 3, cwd=tmp_path).out
    run = tally("count", "ballots.xlsx", "--seats", 3, "--present", 9, cwd=tmp_path)
    assert (run.status, "T128" in run.err) == (1, True)


def test_without_seats_the_refusal_has_the_line_to_type(typed: Path) -> None:
    run = tally("count", "ballots.xlsx", cwd=typed)
    line = run.err.rpartition("输入：")[2].splitlines()[0]
    assert (run.status, line) == (1, "tally count ballots.xlsx --seats 7,5")
    assert tally(*line.split()[1:], cwd=typed).status == 0
    run = tally("count", "ballots.xlsx", "--seats", "7", cwd=typed)
    assert (run.status, line in run.err) == (1, True)


@pytest.mark.parametrize("seats", ["７，５", "7、5", "7名,5名", " 7 5 "])
def test_numbers_as_people_type_them(seats: str, typed: Path) -> None:
    assert tally("count", "ballots.xlsx", "--seats", seats, cwd=typed).status == 0


def test_other_signs_are_asked_about(tmp_path: Path) -> None:
    a_workbook(tmp_path / "票.xlsx", {"党委委员": ballot_rows([ballot.replace("○", "√") for ballot in TEN])})
    run = tally("count", "票.xlsx", "--seats", 3, cwd=tmp_path)
    line = run.err.rpartition("输入：")[2].splitlines()[0]
    assert (run.status, line) == (1, "tally count 票.xlsx --seats 3 --legend L2")
    assert tally(*line.split()[1:], cwd=tmp_path).status == 0


def test_files_of_teams_are_one_count(tmp_path: Path) -> None:
    for name, ballots in (("一组", TEN[:4]), ("二组", TEN[4:])):
        a_workbook(tmp_path / f"{name}.xlsx", {"党委委员": ballot_rows(ballots)})
    run = tally("count", "一组.xlsx", "二组.xlsx", "--seats", 3, "--json", cwd=tmp_path)
    assert run.json["contests"][0]["ballots"]["collected"] == 10


def test_where_there_is_a_folder_it_decides(tmp_path: Path) -> None:
    town = shutil.copytree(CONGRESS, tmp_path / "town", ignore=shutil.ignore_patterns("out"))
    run = tally("count", "ballots.xlsx", "--seats", "7,5", cwd=town)
    assert (run.status, "election.toml" in run.err) == (2, True)


def test_a_trial_with_too_few_candidates_says_so(typed: Path) -> None:
    run = tally("count", "ballots.xlsx", "--seats", "8,5", cwd=typed)
    assert run.status in (0, 3)
    assert "至少要10名候选人" in run.out


def at_a_terminal(arguments: Sequence[str], cwd: Path, answers: Sequence[str]) -> str:
    """Run a command at a terminal, answer each question, and return all that the terminal showed."""
    ours, theirs = pty.openpty()
    command = subprocess.Popen([str(TALLY), *arguments], cwd=cwd, stdin=theirs, stdout=theirs, stderr=theirs)
    os.close(theirs)
    shown, left = b"", list(answers)
    while True:
        ready, _, _ = select.select([ours], [], [], 60)
        try:
            piece = os.read(ours, 65536) if ready else b""
        except OSError:  # the terminal is closed once the command has ended
            piece = b""
        if not piece:
            break
        shown += piece
        if left and shown.rstrip(b" ").decode("utf-8", "ignore").endswith(("？", "）")):
            os.write(ours, f"{left.pop(0)}\n".encode())
    os.close(ours)
    assert command.wait(60) == 0, shown.decode("utf-8", "replace")
    return shown.decode("utf-8")


def test_at_a_terminal_the_seats_are_asked_for(typed: Path) -> None:
    shown = at_a_terminal(["count", "ballots.xlsx"], typed, ["七", "7", "5"])
    assert "党委委员（候选人9名）应选几名？" in shown
    assert "纪委委员（候选人6名）应选几名？" in shown
    assert "--seats 7,5" in shown


def test_one_more_command_makes_the_folder_of_the_same_workbook(typed: Path) -> None:
    line = tally("count", "ballots.xlsx", "--seats", "7,5", cwd=typed).out.rpartition("：")[2]
    made = tally(*line.split()[1:], cwd=typed)
    assert made.status == 0
    assert "改原来的文件不算" in made.err
    folder = typed / "选举"
    assert (folder / "ballots.xlsx").read_bytes() == (typed / "ballots.xlsx").read_bytes()
    run = tally("count", "ballots.xlsx", cwd=folder)
    assert run.status == 0, run.err
    trial = tally("count", "ballots.xlsx", "--seats", "7,5", "--present", 148, cwd=typed)
    assert figures(run.out) == figures(trial.out)
    assert tally("verify", cwd=folder).status == 0
    assert load_workbook(folder / "roster.xlsx").sheetnames == ["班子"]
    checked = tally("check", "--json", cwd=folder)
    assert {one["rule"]: one["verdict"] for one in checked.json}["s2"] == "untested"


def test_a_folder_made_beside_ballots_that_lie_in_it_copies_nothing(typed: Path) -> None:
    run = tally("init", ".", "--from", "ballots.xlsx", "--seats", "7,5", cwd=typed)
    assert run.status == 0, run.err
    assert tally("count", "ballots.xlsx", cwd=typed).status == 0


def test_names_follow_from_the_town(tmp_path: Path) -> None:
    assert tally("init", "柳溪镇", "--congress", 12, "--entitled", 152, "--present", 148, cwd=tmp_path).status == 0
    made = tomllib.loads((tmp_path / "柳溪镇" / "election.toml").read_text("utf-8"))
    assert [made[key] for key in ("title", "unit", "term")] == [
        "中国共产党柳溪镇第十二次代表大会",
        "中国共产党柳溪镇",
        "第十二届",
    ]
    assert made["attendance"] == {"entitled": 152, "present": 148}
    assert "××" not in str(made)


def test_names_that_nobody_filled_in_are_named_before_the_day(typed: Path) -> None:
    assert tally("init", "选举", "--from", "ballots.xlsx", "--seats", "7,5", cwd=typed).status == 0
    found = {check["check"]: check for check in tally("doctor", "--json", cwd=typed / "选举").json}
    assert found["名称"]["good"] is False
    assert "××" in found["名称"]["found"]


def test_at_a_terminal_init_asks_for_what_it_needs(tmp_path: Path) -> None:
    shown = at_a_terminal(["init", "新选举"], tmp_path, ["柳溪镇", "5", "152", "", "9", ""])
    made = tomllib.loads((tmp_path / "新选举" / "election.toml").read_text("utf-8"))
    assert made["title"] == "中国共产党柳溪镇第五次代表大会", shown
    assert [contest["seats"] for contest in made["contest"]] == [9, 5]
    assert made["attendance"] == {"entitled": 152, "present": 152}


def test_an_entry_workbook_that_came_without_its_folder(tmp_path: Path) -> None:
    """Its cover, its own columns and its sums are no ballots, and the number of a row is no 票号."""
    folder = a_folder(tmp_path / "town")
    assert tally("template", "--out", tmp_path / "sent" / "ballots.xlsx", cwd=folder).status == 0
    workbook = load_workbook(tmp_path / "sent" / "ballots.xlsx")
    for row, ballot in enumerate(TEN, start=2):
        cells = (row - 1, *("" if sign == "_" else sign for sign in ballot))
        for column, value in enumerate(cells, start=2):
            workbook["党委委员"].cell(row, column).value = value or None
    workbook.save(tmp_path / "sent" / "ballots.xlsx")
    run = tally("count", "ballots.xlsx", "--seats", 3, "--json", cwd=tmp_path / "sent")
    assert run.status == 0, run.err
    assert {person["name"]: person["approve"] for person in run.json["contests"][0]["candidates"]} == {
        "甲一": 9,
        "乙二": 10,
        "丙三": 7,
        "丁四": 3,
    }


def test_an_english_folder_is_english(tmp_path: Path) -> None:
    folder = tmp_path / "willow"
    asked = ("--title", "First congress of Willow Creek", "--seats", "7,5", "--lang", "en")
    assert tally("init", folder, *asked).status == 0
    text = (folder / "election.toml").read_text(encoding="utf-8")
    assert set(re.findall("[\u3400-\u9fff]+", text)) == {"第", "届", "书记", "副书记"}  # posts are what lists say
    candidates = load_workbook(folder / "candidates.xlsx")
    for sheet, needed in zip(candidates, (9, 6), strict=True):
        assert [cell.value for cell in sheet[1]][:2] == ["name", "gender"]
        for row in range(needed):
            sheet.cell(row + 2, 1, f"Person {'ABCDEFGHI'[row]}")
    candidates.save(folder / "candidates.xlsx")
    listed = tally("candidates", "--election", folder, "--lang", "en")
    assert "Person I" in listed.out, listed.err


def test_the_doctor_names_placeholders_before_there_are_candidates(tmp_path: Path) -> None:
    for folder, named in (("town", True), ("柳溪镇", False)):
        assert tally("init", folder, cwd=tmp_path).status == 0
        assert ("还没有填好" in tally("doctor", cwd=tmp_path / folder).out) is named


@pytest.mark.parametrize("corner", ["序号", "编号", "No."])
def test_numbers_down_the_side_are_no_candidates(corner: str, tmp_path: Path) -> None:
    a_workbook(
        tmp_path / "ballots.xlsx", {"Sheet1": ballot_rows(TEN, (corner, "王小满", "周谷雨", "马立春", "孙惊蛰"))}
    )
    run = tally("count", "ballots.xlsx", "--seats", 3, cwd=tmp_path)
    assert [line.split()[2] for line in figures(run.out)] == ["10", "9", "7", "3"]


@pytest.mark.parametrize("heading", ["请选出党委委员 [{}]", "1、党委委员({})"])
def test_a_form_with_a_column_for_each_name(heading: str, tmp_path: Path) -> None:
    head = ["提交时间", *map(heading.format, ("王小满", "周谷雨", "马立春", "孙惊蛰"))]
    rows = [[f"9:0{at}", *(int(sign == "○") for sign in ballot)] for at, ballot in enumerate(TEN)]
    a_workbook(tmp_path / "ballots.xlsx", {"Sheet1": [head, *rows]})
    run = tally("count", "ballots.xlsx", "--seats", 3, cwd=tmp_path)
    assert [line.split()[1:3] for line in figures(run.out)][:2] == [["周谷雨", "10"], ["王小满", "9"]]


@pytest.mark.parametrize(("sheet", "asked"), [("录入页", True), ("Sheet1", True), ("党委委员", False), ("镇长", False)])
def test_a_sheet_name_that_is_no_office_is_to_be_changed(tmp_path: Path, sheet: str, asked: bool) -> None:
    a_workbook(tmp_path / "ballots.xlsx", {sheet: ballot_rows(TEN)})
    run = tally("init", "样板镇", "--from", "ballots.xlsx", "--seats", "3", cwd=tmp_path)
    assert (run.status, "把 office 改成所选的职务" in run.err) == (0, asked)


def test_seats_parted_by_a_space_are_answered_with_the_line_meant(typed: Path) -> None:
    assert "tally count ballots.xlsx --seats 7,5\n" in tally("count", "ballots.xlsx", "--seats", 7, 5, cwd=typed).err
