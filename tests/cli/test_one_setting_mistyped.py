"""One line of election.toml mistyped: one message that names it, and no stop where no ballot depends on it."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import NAMES, TEN, a_box, a_contest, a_folder, a_whole_folder, a_workbook, ballot_rows, edit_settings
from running import Run, tally
from tally.records.questions.overfull_box import overfull_boxes
from tally.settings.mistyped import mended

pytestmark = pytest.mark.long


def count(folder: Path, *options: str) -> Run:
    return tally("count", "ballots.xlsx", *options, cwd=folder)


def test_seats_that_a_sheet_contradicts(tmp_path: Path) -> None:
    a_folder(tmp_path, seats=2, present=30)
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": [("应选3名",), *ballot_rows(TEN * 3)]})
    said = count(tmp_path).err
    assert ("写 seats = 3" in said, "\n注意 T856" in said, "也请注意 T856" in said) == (True, False, True)
    assert "\n注意 T856" in count(tmp_path, "--verbose").err


@pytest.mark.parametrize(("present", "sent_home"), [(3, False), (15, True)])
def test_a_digit_lost_sends_nobody_home(present: int, sent_home: bool, tmp_path: Path) -> None:
    run = count(a_whole_folder(tmp_path, ["○○○×"] * 30, present=present, entitled=31))
    assert (run.status, "错误 T507" in run.err, "择日开会" in run.err) == (1, True, sent_home)


@pytest.mark.parametrize(
    ("lines", "status"),
    [
        ("[unit_facts]\nmembers = 约1200", 0),
        ("[officers]\nscrutineers = 张三 李四", 0),
        ("[officers]\nwithdrawn = 5", 1),
        ("[unit_facts]\nreference_date = 年底", 1),
    ],
)
def test_a_value_that_no_ballot_depends_on(lines: str, status: int, tmp_path: Path) -> None:
    run = count(a_whole_folder(tmp_path, extra=lines))
    assert (run.status, "计票用不到它，当作没有写" in run.err) == (status, status == 0)
    assert status or tally("verify", cwd=tmp_path).status == 0
    assert "错误 T10" in tally("check", cwd=tmp_path).err


def test_a_date_of_the_proposed_team_stops_the_check_and_not_the_count(tmp_path: Path) -> None:
    team = [("姓名", "职务", "出生年月", "任现职年限"), ("甲一", "党委书记", "八〇年", "三年半")]
    a_workbook(a_whole_folder(tmp_path) / "roster.xlsx", {"班子": team})
    run = count(tmp_path)
    assert (run.status, "注意 T274" in run.err, tally("verify", cwd=tmp_path).status) == (0, True, 0), run.err
    assert tally("check", "--json", cwd=tmp_path).codes == {"T273", "T274"}


def test_no_key_is_proposed_that_would_stand_twice(tmp_path: Path) -> None:
    edit_settings(a_whole_folder(tmp_path), ("present = 10", "present = 10\nabsent = 0"))
    said = count(tmp_path).err
    assert ("是不是想写" in said, "leave" in said) == (False, True)


@pytest.mark.parametrize(
    ("typed", "meant"),
    [
        ("名单.xlsx#党委委员  # 改", '"名单.xlsx#党委委员"'),
        ("名单.xlsx #党委委员", '"名单.xlsx"'),
        ("镇政府3#楼", '"镇政府3#楼"'),
        ("镇政府三楼#2会议室", '"镇政府三楼#2会议室"'),
        ("样板镇大会#改：全称", '"样板镇大会"'),
        ("７#应选名额", "7"),
        ('["甲一" "乙二"]#监票人', '["甲一", "乙二"]'),
        ("十二名#2个空缺", "12"),
    ],
)
def test_a_hash_within_a_text_without_quotes(typed: str, meant: str) -> None:
    assert mended(f"key = {typed}")[0].strip() == f"key = {meant}"


def test_the_other_committee_s_list_is_named_before_the_ballots_are_blamed(tmp_path: Path) -> None:
    second = '[[contest]]\nid = "discipline"\noffice = "纪委委员"\nseats = 2\ncandidates = "candidates.xlsx#党委委员"'
    ours, theirs = NAMES, ("戊五", "己六", "庚七")
    a_folder(tmp_path, extra=second)
    a_workbook(
        tmp_path / "candidates.xlsx", {"党委委员": [("姓名",), *zip(ours)], "纪委委员": [("姓名",), *zip(theirs)]}
    )
    sheets = {"党委委员": ballot_rows(TEN), "纪委委员": ballot_rows(["○○×"] * 10, ("票号", *theirs))}
    a_workbook(tmp_path / "ballots.xlsx", sheets)
    run = count(tmp_path)
    assert (run.status, "election.toml 里 candidates 的 # 后面" in run.err) == (1, True)


def test_a_stage_in_chinese(tmp_path: Path) -> None:
    edit_settings(a_whole_folder(tmp_path), ("schema = 1", 'schema = 1\nstage = "正式选举"'))
    run = count(tmp_path)
    assert (run.status, "正式选举 按 formal 读" in run.err) == (0, True)


PLAN = """title = "样板镇换届工作日程"
unit = "样板镇"
today = 2026-10-09
kind = "镇"
order = "talk-first"
[[step]]
id = "appointment_notice"
date = 2026-12-28
[calendar]
worked = 2026-10-10
"""


@pytest.mark.parametrize(
    ("years", "error"), [("2026年", "没有2027年放假"), ("今年", "calendar.years"), ("[2026, 2027]", "")]
)
def test_a_calendar_of_one_year_and_one_day(years: str, error: str, tmp_path: Path) -> None:
    (tmp_path / "plan.toml").write_text(f"{PLAN}years = {years}\n", encoding="utf-8")
    said = tally("plan", "plan.toml", cwd=tmp_path).err
    assert (said.count("错误 T"), error in said) == (bool(error), True), said


@pytest.mark.parametrize(
    ("present", "issued", "remedy"), [(24, 30, "写 present = 30"), (30, 20, "改正 election.toml 的 issued")]
)
def test_one_number_makes_a_vote_void(present: int, issued: int, remedy: str, tmp_path: Path) -> None:
    second = '[[contest]]\nid = "discipline"\noffice = "纪委委员"\nseats = 2\ncandidates = "others.xlsx"\n'
    a_folder(tmp_path, present=present, entitled=30, contest=f"issued = {issued}\ncollected = 30", extra=second)
    theirs = ("戊五", "己六", "庚七")
    a_workbook(tmp_path / "others.xlsx", {"纪委委员": [("姓名",), *zip(theirs)]})
    ours = [("党委委员选票（收回30张）",), *ballot_rows([*(TEN * 3)[:-1], [*"○○○×", "", "", "无法辨认"]])]
    a_workbook(
        tmp_path / "ballots.xlsx", {"党委委员": ours, "纪委委员": ballot_rows(["○○×"] * present, ("票号", *theirs))}
    )
    run = count(tmp_path)
    assert (run.status, remedy in run.err, "T405" in run.err, "T885" in run.err) == (3, True, False, False), run.err
    assert "票号" not in run.account


def test_somebody_whom_the_list_lacks_is_no_case_for_a_waiver(tmp_path: Path) -> None:
    a_folder(tmp_path, names=NAMES[:3])
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": ballot_rows(TEN, ("票号", *NAMES[:3], "周小军"))})
    said = count(tmp_path).err
    assert ("写进候选人名单" in said, "waiver" in said, "连带的问题（T403）" in said) == (True, False, True), said


@pytest.mark.parametrize(("rows", "asked"), [(10, True), (11, False)])
def test_one_ballot_too_many_that_nobody_typed(rows: int, asked: bool, tmp_path: Path) -> None:
    run = count(a_whole_folder(tmp_path, (TEN * 2)[:rows], present=10, contest="collected = 11"))
    assert (run.status, "录入的却正好是10张" in run.err) == (3, asked)


def test_one_name_in_brackets_is_that_name(tmp_path: Path) -> None:
    run = count(a_whole_folder(tmp_path, extra='[officers]\nchief_scrutineer = ["甲一"]'))
    assert ("T406" in run.err, "当作没有写" in run.err) == (True, False)


def test_no_ballot_too_many_is_asked_about_where_as_many_came_back_as_voted() -> None:
    void = {"id": "committee", "office": "党委委员", "outcome": {"status": "void"}}
    typed = [a_box(a_contest(3, "ABCD"), ["○○○×"] * 10)]
    records = ({"contests": [{**void, "ballots": {"collected": some, "voted": 10}}]} for some in (10, 11))
    assert [len([*overfull_boxes(record, lambda: typed)]) for record in records] == [0, 1]


@pytest.mark.parametrize(
    ("written", "read"),
    [("一百二十", True), ("一百二十人", True), ("“壹佰贰拾名”", True), ("一百二", False), ("一百二十多", False)],
)
def test_a_hall_written_out_in_words(written: str, read: bool, tmp_path: Path) -> None:
    edit_settings(a_whole_folder(tmp_path, TEN * 12), ("present = 120", f"present = {written}"))
    run = count(tmp_path)
    assert ("实到120名" in run.out, "按 120 读" in run.err, "T105" in run.err) == (read, read, not read), run.err


@pytest.mark.parametrize(("present", "said"), [(10, "写 leave = 1"), (12, "实到12名，多于应到11名")])
def test_more_on_leave_than_are_absent(present: int, said: str, tmp_path: Path) -> None:
    edit_settings(a_whole_folder(tmp_path, entitled=11), ("present = 10", f"present = {present}\nleave = 2"))
    run = count(tmp_path)
    assert (run.err.count("错误 T505"), said in run.err) == (1, True), run.err


@pytest.mark.parametrize("day", ["2026/11/20", "2026.11.20"])
def test_a_day_in_quotes_that_could_stand_no_other_way(day: str, tmp_path: Path) -> None:
    edit_settings(a_whole_folder(tmp_path), ("2026-11-20", f'"{day}"'))
    assert count(tmp_path, "--json").json["election"]["date"] == "2026-11-20"


@pytest.mark.parametrize("chiefs", ["罗白云、丙三", "丙三，罗白云"])
def test_a_candidate_among_two_chief_scrutineers(chiefs: str, tmp_path: Path) -> None:
    run = count(a_whole_folder(tmp_path, extra=f'[officers]\nchief_scrutineer = "{chiefs}"'))
    assert "错误 T406  election.toml › officers.chief_scrutineer" in run.err
