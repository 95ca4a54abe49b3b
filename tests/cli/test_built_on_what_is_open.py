"""A later vote beside or after one that is not over, and a plenary whose lists do not fit the congress."""

from __future__ import annotations

import re
import shutil
from pathlib import Path
from random import Random

import openpyxl
import pytest

from building import a_workbook, edit_settings
from running import Run, tally
from voting import NAMES, an_election_folder, record_of, settle, vote

pytestmark = pytest.mark.long

HALL = "entitled = 60\npresent = 60"
OTHERS = ("赵小雪", "钱大雪", "孙冬至")
DISCIPLINE = """
[[contest]]
id = "discipline"
office = "纪委委员"
kind = "JW"
seats = 2
candidates = "others.xlsx"
"""
POSTS = {"党委书记": {NAMES[0]: 5}, "党委副书记": {NAMES[1]: 5, NAMES[2]: 5}}


def in_doubt(folder: Path, column: int, cells: int) -> Run:
    """Turn some × of a counted folder's first sheet into cells that need a ruling, and count again."""
    book = openpyxl.load_workbook(folder / "ballots.xlsx")
    for row in [row for row in book.worksheets[0].iter_rows() if row[column].value == "×"][:cells]:
        row[column].value = "○×"
    book.save(folder / "ballots.xlsx")
    return tally("count", "ballots.xlsx", cwd=folder)


def follow(later: Path, congress: Path) -> None:
    text = (later / "election.toml").read_text(encoding="utf-8")
    edit_settings(later, (re.findall(r"\w{4}(?:-\w{4}){3}", text)[0], record_of(congress)["check_code"]))


def congress_of(folder: Path, last: tuple[int, int] = (33, 31), heads: str = "") -> Run:
    heads = heads or 'leaders = ["书记", "副书记"]'
    an_election_folder(
        folder, 5, NAMES[:6], HALL, ("书记、常委", "副书记、常委", "副书记、常委", "常委"), contest=heads
    )
    return vote(folder, {"党委委员": dict(zip(NAMES, (58, 55, 52, 50, *last), strict=False))}, 60, seats=5)


@pytest.fixture
def plenary(tmp_path: Path) -> Path:
    assert (congress_of(tmp_path).status, tally("next", cwd=tmp_path).status) == (0, 0)
    return tmp_path / "next/plenary-committee"


def warned(run: Run) -> set[str]:
    return {one["code"] for one in run.json["problems"] if one["severity"] == "warning"}


def test_a_sound_plenary(plenary: Path) -> None:
    run = vote(plenary, POSTS, 5)
    assert (run.status, warned(run) & {"T279", "T456", "T463", "T468"}) == (0, set())


def test_rulings_are_open_since_a_correction(plenary: Path, tmp_path: Path) -> None:
    assert in_doubt(tmp_path, 6, 4).status == 3
    follow(plenary, tmp_path)
    run = vote(plenary, POSTS, 5)
    assert (run.status, run.codes) == (1, {"T661"})


def test_the_committee_is_not_complete_since_a_correction(plenary: Path, tmp_path: Path) -> None:
    shutil.rmtree(tmp_path / "out")
    assert congress_of(tmp_path, (32, 32)).status == 3
    follow(plenary, tmp_path)
    said = tally("verify-margin", cwd=plenary).err
    assert ("党委委员得票相等，须再次投票" in said, "应到写的是" in said) == (True, False)


def test_two_lists_have_changed_places(plenary: Path) -> None:
    rows = [("姓名", "拟任职务"), (NAMES[1], "副书记"), (NAMES[0], "书记"), (NAMES[2], "副书记")]
    a_workbook(plenary / "candidates.xlsx", {"党委书记": rows[:2], "党委副书记": [rows[0], *rows[2:]]})
    assert "乙雨水的拟任职务是“副书记”，却是党委书记候选人" in tally("verify-margin", cwd=plenary).err


def test_more_deputies_than_the_congress_knows(plenary: Path) -> None:
    lists = {"党委书记": [("姓名",), NAMES[:1]], "党委副书记": [("姓名",), *zip(NAMES[1:4], strict=True)]}
    a_workbook(plenary / "candidates.xlsx", lists)
    settings = plenary / "election.toml"
    settings.write_text(re.sub(r"(?m)^(seats *= )2", r"\g<1>3", settings.read_text("utf-8")), "utf-8")
    assert "写的是3名，大会的记录里是2名" in tally("verify-margin", cwd=plenary).err


@pytest.mark.parametrize(("note", "asked"), [("", True), ("东村", False)])
def test_one_of_two_namesakes_was_elected(note: str, asked: bool, tmp_path: Path) -> None:
    an_election_folder(tmp_path, 3, (), HALL, contest='leaders = ["书记"]')
    people = [("姓名", "区分"), (NAMES[0], "东村"), (NAMES[1], ""), (NAMES[2], ""), (NAMES[0], "西村")]
    a_workbook(tmp_path / "candidates.xlsx", {"候选人": people})
    votes = {f"{NAMES[0]}（东村）": 50, NAMES[1]: 50, NAMES[2]: 50, f"{NAMES[0]}（西村）": 20}
    assert (vote(tmp_path, {"党委委员": votes}, 60, seats=3).status, tally("next", cwd=tmp_path).status) == (0, 0)
    a_workbook(tmp_path / "next/plenary-committee/candidates.xlsx", {"党委书记": [people[0], (NAMES[0], note)]})
    assert ("T468" in tally("verify-margin", cwd=tmp_path / "next/plenary-committee").err) is asked


@pytest.mark.parametrize(("votes", "asked"), [((5, 1, 5, 4), True), ((5, 4, 5, 1), False)])
def test_a_deputy_who_is_not_of_the_standing_committee(votes: tuple[int, ...], asked: bool, tmp_path: Path) -> None:
    congress_of(tmp_path, heads='heads = { "常委" = 3, "书记" = 1, "副书记" = 2 }')
    assert "等额选举" not in tally("next", cwd=tmp_path).out
    plenary = tmp_path / "next/plenary-committee"
    vote(plenary, {"党委常委": dict(zip(NAMES, votes, strict=False)), **POSTS}, 5, seats=3)
    assert ("乙雨水没有当选党委常委，却当选党委副书记" in tally("count", "ballots.xlsx", cwd=plenary).err) is asked


@pytest.fixture
def two_votes(tmp_path: Path) -> Path:
    """A revote for the committee and a further vote for the discipline committee are prepared."""
    an_election_folder(tmp_path, 5, NAMES[:6], HALL, contest=DISCIPLINE)
    a_workbook(tmp_path / "others.xlsx", {"候选人": [("姓名",), *zip(OTHERS, strict=True)]})
    committee = dict(zip(NAMES, (58, 55, 52, 50, 32, 32), strict=False))
    vote(tmp_path, {"党委委员": committee, "纪委委员": dict(zip(OTHERS, (55, 28, 25), strict=True))}, 60, seats=5)
    assert tally("next", cwd=tmp_path).status == 0
    return tmp_path / "next"


def shuffled(folder: Path, office: str, names: tuple[str, ...], seed: int) -> Run:
    marks = ["○×"] * 32 + ["×○"] * 28
    Random(seed).shuffle(marks)
    rows = [(number, *signs) for number, signs in enumerate(marks, 1)]
    a_workbook(folder / "ballots.xlsx", {office: [("票号", *names), *rows]})
    return tally("count", "ballots.xlsx", cwd=folder)


@pytest.mark.parametrize("cells", [0, 6])
def test_no_notice_while_rulings_are_open_in_the_vote_beside(cells: int, two_votes: Path) -> None:
    shuffled(two_votes / "revote", "党委委员", NAMES[4:6], 1)
    assert in_doubt(two_votes / "revote", 2, cells).status == (3 if cells else 0)
    run = shuffled(two_votes / "further", "纪委委员", OTHERS[1:], 2)
    assert (run.status, "T661  ../revote/out/result.json" in run.err, "T877" in run.err) == (0, bool(cells), False)
    tally("report", "--format", "txt", cwd=two_votes / "further")
    papers = "".join(path.read_text(encoding="utf-8") for path in (two_votes / "further/out").glob("*.txt"))
    assert (NAMES[4] in papers) is not bool(cells)


def test_the_workbook_of_the_vote_beside_with_other_headings(two_votes: Path) -> None:
    shuffled(two_votes / "revote", "党委委员", NAMES[4:6], 1)
    assert "有60张票与上一次投票的" in shuffled(two_votes / "further", "纪委委员", OTHERS[1:], 1).err


def test_a_committee_that_had_no_preliminary_vote(tmp_path: Path) -> None:
    an_election_folder(tmp_path, 5, NAMES[:6], HALL, stage="preliminary")
    vote(tmp_path, {"党委委员": dict(zip(NAMES, (58, 55, 52, 50, 40, 20), strict=False))}, 60, seats=5)
    tally("next", cwd=tmp_path)
    a_workbook((formal := tmp_path / "next/formal") / "others.xlsx", {"候选人": [("姓名",), *zip(OTHERS, strict=True)]})
    with (formal / "election.toml").open("a", encoding="utf-8") as settings:
        settings.write(DISCIPLINE)
    assert "上一次没有选纪委委员：为它另建一个选举目录" in tally("verify-margin", cwd=formal).err


@pytest.mark.parametrize(("present", "asked"), [(47, True), (48, False)])
def test_those_who_left_were_taken_off_the_entitled(present: int, asked: bool, two_votes: Path) -> None:
    settle((further := two_votes / "further") / "election.toml", entitled=present, present=present)
    vote(further, {"纪委委员": {OTHERS[1]: 30, OTHERS[2]: 10}}, present, seats=1)
    assert ("照上一次的算，不够法定人数" in tally("count", "ballots.xlsx", cwd=further).err) is asked


@pytest.mark.parametrize("line", ["", 'eligible = ["高小寒"]'])
def test_a_name_written_in_comes_through_a_revote(line: str, tmp_path: Path) -> None:
    an_election_folder(tmp_path, 2, NAMES[:3], HALL, contest=line)
    rows = [
        (at + 1, "○", *("○×" if at < 32 else "××"), *(("高小寒", "○") if at >= 28 else ("", ""))) for at in range(60)
    ]
    rows = [(row[0], "×", *row[2:]) if 28 < row[0] <= 32 else row for row in rows]
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": [("票号", *NAMES[:3], "另选他人1", "另选他人1符号"), *rows]})
    assert (tally("count", "ballots.xlsx", cwd=tmp_path).status, tally("next", cwd=tmp_path).status) == (3, 0)
    said = shuffled(tmp_path / "next/revote", "党委委员", ("高小寒", NAMES[1]), 1).err
    assert ("高小寒在上一次是另选的人" in said) is not bool(line)


def test_the_preliminary_workbook_after_a_revote(tmp_path: Path) -> None:
    an_election_folder(tmp_path, 5, NAMES[:6], HALL, stage="preliminary")
    crosses = [*[0] * 1, *[1] * 2, *[2] * 3, *[3] * 4, *[4] * 25, *[5] * 25]
    Random(4).shuffle(crosses)
    rows = [(number, *("×" if at == cross else "○" for at in range(6))) for number, cross in enumerate(crosses, 1)]
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": (rows := [("票号", *NAMES[:6]), *rows])})
    assert (tally("count", "ballots.xlsx", cwd=tmp_path).status, tally("next", cwd=tmp_path).status) == (3, 0)
    shuffled(revote := tmp_path / "next/revote", "党委委员", NAMES[4:6], 1)
    tally("next", "--out", tmp_path / "next", cwd=revote)
    a_workbook(tmp_path / "next/formal/ballots.xlsx", {"党委委员": [row[:6] for row in rows]})
    assert "T877" in tally("count", "ballots.xlsx", cwd=tmp_path / "next/formal").err


def test_seats_reduced_at_a_preliminary_vote(tmp_path: Path) -> None:
    an_election_folder(
        tmp_path, 5, NAMES[:6], HALL, stage="preliminary", contest='reduce_seats = { to = 4, by = "presidium" }'
    )
    vote(tmp_path, {"党委委员": dict(zip(NAMES, (58, 55, 52, 50, 25, 20), strict=False))}, 60, seats=5)
    assert "得票过半数4名，少于应选5名；经主席团决定，名额减为4名。" in tally("count", "ballots.xlsx", cwd=tmp_path).out
    assert "再写一次 reduce_seats" in tally("next", cwd=tmp_path).out


def test_a_name_written_in_at_a_preliminary_vote_is_not_called_elected(tmp_path: Path) -> None:
    an_election_folder(tmp_path, 2, NAMES[:3], HALL, stage="preliminary")
    rows = [(at + 1, "○", "×", "×", "高小寒", "○") for at in range(60)]
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": [("票号", *NAMES[:3], "另选他人1", "另选他人1符号"), *rows]})
    assert "另选他人高小寒列为正式候选人，公布前" in tally("count", "ballots.xlsx", cwd=tmp_path).out


def test_two_are_listed_for_secretary(tmp_path: Path) -> None:
    an_election_folder(tmp_path, 5, NAMES[:6], HALL, ("书记", "书记", "副书记"), contest='leaders = ["书记", "副书记"]')
    assert "书记要选2名" in tally("verify-margin", cwd=tmp_path).err
    vote(tmp_path, {"党委委员": dict(zip(NAMES, (58, 55, 52, 50, 40, 20), strict=False))}, 60, seats=5)
    tally("next", cwd=tmp_path)
    assert "党委书记要选2名" in tally("candidates", cwd=tmp_path / "next/plenary-committee").err


def test_one_tally_sheet_for_all_posts(plenary: Path) -> None:
    head = [("领回", 5, "有效", 5, "无效", 0), ("职务", "姓名", "赞成", "不赞成", "弃权")]
    rows = [(office, name, 5, 0, 0) for office, people in POSTS.items() for name in people]
    a_workbook(plenary / "ballots.xlsx", {"Sheet1": [*head, *rows]})
    said = tally("count", "ballots.xlsx", cwd=plenary).err
    assert ("党委书记、党委副书记的票数写在同一张表里" in said, said.count("错误 T")) == (True, 1), said


@pytest.mark.parametrize("name", ["revote", "再次投票"])
def test_the_folder_of_the_vote_beside_was_renamed(name: str, two_votes: Path) -> None:
    (two_votes / "revote").rename(two_votes / name)
    assert ("T870" in shuffled(two_votes / "further", "纪委委员", OTHERS[1:], 2).err) is (name != "revote")


def test_a_standing_committee_added_by_hand(plenary: Path) -> None:
    a_workbook(plenary / "others.xlsx", {"候选人": [("姓名",), *zip(NAMES[:4], strict=True)]})
    with (plenary / "election.toml").open("a", encoding="utf-8") as settings:
        settings.write('[[contest]]\nid = "cw"\noffice = "党委常务委员"\nseats = 3\ncandidates = "others.xlsx"\n')
    run = tally("verify-margin", cwd=plenary)
    assert (run.status, "党委常务委员：应选3名，候选人4名" in run.out) == (0, True), run.err


def test_the_report_upward_tells_of_the_preliminary_vote(tmp_path: Path) -> None:
    an_election_folder(tmp_path, 5, NAMES[:6], HALL, stage="preliminary")
    vote(tmp_path, {"党委委员": dict(zip(NAMES, (58, 55, 52, 50, 40, 20), strict=False))}, 60, seats=5)
    tally("next", cwd=tmp_path)
    vote(formal := tmp_path / "next/formal", {"党委委员": dict.fromkeys(NAMES[:5], 57)}, 60, seats=5)
    tally("report", "--only", "D15", "--format", "txt", cwd=formal)
    assert "候选人经差额预选产生。" in next((formal / "out").glob("D15*.txt")).read_text(encoding="utf-8")


@pytest.mark.parametrize(("ballots", "asked"), [(47, True), (48, False)])
def test_people_went_home_and_the_number_present_stayed(ballots: int, asked: bool, two_votes: Path) -> None:
    vote(revote := two_votes / "revote", {"党委委员": {NAMES[4]: 35, NAMES[5]: 10}}, ballots, seats=1)
    said = tally("count", "ballots.xlsx", "--collected", ballots, cwd=revote).err
    assert (f"实到写的是60名，选票却只有{ballots}张" in said) is asked


@pytest.mark.parametrize(
    ("entitled", "present", "asked"),
    [(76, 60, True), (75, 60, False), (60, 47, True), (38, 30, False), (60, 30, False)],
)
def test_a_teams_sheet_gives_the_halls_attendance(entitled: int, present: int, asked: bool, tmp_path: Path) -> None:
    an_election_folder(tmp_path, 2, NAMES[:3], HALL)
    for team, votes in (("一组", (28, 22, 9)), ("二组", (25, 24, 11))):
        head = [
            (f"应到代表{entitled}名，实到代表{present}名",),
            ("领回", 30, "有效", 30, "无效", 0),
            ("姓名", "赞成", "不赞成", "弃权"),
        ]
        rows = ((name, some, 30 - some, 0) for name, some in zip(NAMES, votes, strict=False))
        a_workbook(
            tmp_path / f"{team}.xlsx",
            {"党委委员": [*head, *rows, (), ("2.本表一式两份，由监票人、计票人签字后交总监票人。",)]},
        )
    run = tally("count", "一组.xlsx", "二组.xlsx", cwd=tmp_path)
    assert (run.status, "不够法定人数；计票没有按它算" in run.err, "T885" in run.err) == (0, asked, False), run.err
