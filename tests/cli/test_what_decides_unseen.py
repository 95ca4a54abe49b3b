"""What no ballot shows is asked about where it decides: ballots not collected, people not counted, notes by hand."""

from __future__ import annotations

import re
import shutil
from collections.abc import Sequence
from pathlib import Path
from random import Random

import openpyxl
import pytest
from openpyxl.styles import PatternFill

from building import NAMES, a_folder, a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long
Rows = Sequence[Sequence[object]]


def ballots(third: int, fourth: int, number: int = 60, more: Sequence[Sequence[str]] = ()) -> Rows:
    """Return ballots that all approve the first two candidates, and so many the other two, in any order."""
    rest = number - third - fourth - len(more)
    return ballot_rows(Random(1).sample([*["○○○×"] * third, *["○○×○"] * fourth, *["○○××"] * rest, *more], number))


def said(folder: Path, rows: Rows, *words: str, entitled: int = 60, **sheets: Rows) -> str:
    a_folder(folder, present=60, entitled=entitled)
    a_workbook(folder / "ballots.xlsx", {"党委委员": rows, **sheets})
    return tally("count", "ballots.xlsx", *words, cwd=folder).err


@pytest.mark.parametrize(("third", "asked"), [(28, False), (29, True), (30, True), (31, False)])
def test_two_ballots_that_did_not_come_back(tmp_path: Path, third: int, asked: bool) -> None:
    told = said(tmp_path, ballots(third, 20, 58), "--collected", "58")
    assert ("比该收回的少2张；要是投了而没有录入，关系到丙三是否当选" in told) is asked


@pytest.mark.parametrize(("third", "entitled", "asked"), [(32, 64, True), (33, 64, False), (31, 61, False)])
def test_a_majority_of_those_present_only(tmp_path: Path, third: int, entitled: int, asked: bool) -> None:
    told = said(tmp_path, ballots(third, 20), entitled=entitled)
    assert ("丙三按实到60名过半数，按应到不过；实到再多4名" in told, "T405" in told) == (asked, asked)


@pytest.mark.parametrize(("third", "words", "asked"), [(31, "", True), (32, "", False), (31, "--present 60", False)])
def test_a_majority_of_the_rows_only(tmp_path: Path, third: int, words: str, asked: bool) -> None:
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": ballots(third, 20)})
    told = tally("count", "ballots.xlsx", "--seats", "3", *words.split(), cwd=tmp_path).err
    assert ("丙三按60张票才过半数" in told) is asked


@pytest.mark.parametrize(
    ("third", "heading", "noted", "told"),
    [
        (31, "是否当选", "是 是 是 否", ""),
        (31, "是否当选", "是 是 否 否", "丙三写的是“否”；录入的是31票，过半数需31票"),
        (30, "是否当选", "是 是 否 否", ""),
        (30, "是否当选", "是 是 是 否", "丙三写的是“是”；录入的是30票"),
        (31, "结果", "当选 当选 票数相等 票数相等", "丙三写的是“票数相等”"),
        (31, "是否过半", "是 是 否 否", "丙三写的是“否”"),
        (31, "名次", "1 1 3 3", "丙三与丁四名次相同"),
        (31, "名次", "1 1 3 4", ""),
        (31, "与唱票是否一致", "是 是 否 是", "丙三写的是“否”：与唱票不一致"),
        (31, "与唱票是否一致", "是 是 是 是", ""),
        (31, "得票率", "100.0% 100.0% 48.3% 33.3%", "丙三是29票，录入的是31票"),
        (31, "得票率", "100.0% 100.0% 51.7% 33.3%", ""),
    ],
)
def test_an_outcome_noted_by_hand(tmp_path: Path, third: int, heading: str, noted: str, told: str) -> None:
    err = said(tmp_path, ballots(third, 20), 结果=[("姓名", heading), *zip(NAMES, noted.split(), strict=True)])
    assert (told in err, "T857" in err) == (True, bool(told))


@pytest.mark.parametrize(
    ("note", "code"),
    [
        ("说明：不画符号的视为赞成。", "T878"),
        ("同意的画○或不画，不同意的画×", "T878"),
        ("赞成的画○，不赞成的画×，不画任何符号的为弃权", ""),
        ("共60张，缺6张", "T885"),
        ("注：流动票箱6张", "T885"),
        ("共60张，其中4张重复", "T885"),
        ("复核人：江月明 不一致", "T885"),
        ("监票人：拒签", "T885"),
        ("不赞成的画○", "T878"),
        ("×赞成，○不赞成", "T878"),
        ("○赞成，×不赞成", ""),
        ("本组领取60张，有效60张，无效0张", ""),
        ("全部有效", ""),
        ("候选人按姓氏笔画为序排列", ""),
        ("共60张，含流动票箱6张", ""),
        ("每张选票所选人数等于或少于应选名额3名的为有效票，多于3名的为无效票", ""),
        ("注：每张选票最多选3人，超过3人的无效。", ""),
    ],
)
def test_a_note_in_the_usual_words(tmp_path: Path, note: str, code: str) -> None:
    told = said(tmp_path, [*ballots(35, 20), (), (note,)])
    assert code in told if code else not ("注意" in told or "错误" in told)


@pytest.mark.parametrize(("slips", "asked"), [(3, True), (2, False)])
def test_a_name_written_in_that_the_input_method_changed(tmp_path: Path, slips: int, asked: bool) -> None:
    written = [(*"○○××", name, "○") for name in ["钱夏至"] * 28 + ["前夏季"] * slips]
    assert ("“前夏季”的" in said(tmp_path, ballots(10, 10, more=written))) is asked


@pytest.mark.parametrize(("name", "refused"), [("李明 王芳", True), ("欧阳 明月", False), ("李 明", False)])
def test_two_short_names_in_one_box(tmp_path: Path, name: str, refused: bool) -> None:
    assert ("T342" in said(tmp_path, ballots(35, 20, more=[(*"○○××", name, "○")]))) is refused


@pytest.mark.parametrize(
    ("heading", "note"), [("备注", "×"), ("备注", "改为纪委委员候选人"), ("单位及职务", "副镇长（已免职、调离）")]
)
def test_a_candidate_who_may_stand_no_longer(tmp_path: Path, heading: str, note: str) -> None:
    a_workbook(a_folder(tmp_path, present=60) / "ballots.xlsx", {"党委委员": ballots(35, 20)})
    people = [(name, note * (name == "丙三")) for name in NAMES]
    a_workbook(tmp_path / "candidates.xlsx", {"党委委员": [("姓名", heading), *people]})
    assert "T279" in tally("count", "ballots.xlsx", cwd=tmp_path).err


def test_a_note_behind_a_post_is_said_once(tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path, present=60) / "ballots.xlsx", {"党委委员": ballots(35, 20)})
    people = [(name, "副镇长" + "（不作候选人）" * (name == "丙三")) for name in NAMES]
    a_workbook(tmp_path / "candidates.xlsx", {"党委委员": [("姓名", "单位及职务"), *people]})
    assert tally("count", "ballots.xlsx", cwd=tmp_path).err.count("不作候选人") == 1


@pytest.mark.parametrize("everywhere", [False, True])
def test_a_withdrawal_noted_at_one_place_reaches_the_merge_once(tmp_path: Path, everywhere: bool) -> None:
    here = a_folder(tmp_path / "here", present=60)
    there = shutil.copytree(here, tmp_path / "there")
    people = [("姓名", "备注"), *((name, "已退出" * (name == "丙三")) for name in NAMES)]
    for folder in (there, here)[: 1 + everywhere]:
        a_workbook(folder / "candidates.xlsx", {"党委委员": people})
    a_workbook(there / "ballots.xlsx", {"党委委员": ballots(35, 20)})
    assert tally("count", "ballots.xlsx", "--partial", "--place", "一", cwd=there).status == 0
    assert tally("merge", str(there / "out/一.partial.json"), cwd=here).err.count("T279") == 1
    shutil.copy(there / "ballots.xlsx", here)
    verified = tally("verify", cwd=here)
    assert (verified.status, "已退出" in verified.err) == (0, True)


def test_a_tally_sheet_with_the_names_across_is_one_problem(tmp_path: Path) -> None:
    told = said(tmp_path, [("项目", *NAMES), ("赞成", 60, 60, 35, 20), ("不赞成", 0, 0, 25, 40), ("弃权", 0, 0, 0, 0)])
    assert ("转置" in told, "共1处错误" in told) == (True, True)


@pytest.mark.parametrize(
    ("note", "asked"),
    [
        ("无效票0张", True),
        ("注：无废票", True),
        ("收回60张，全部有效", True),
        ("无效票2张", False),
        ("一组无效票1张", False),
    ],
)
def test_overvotes_that_the_scrutineers_did_not_find(tmp_path: Path, note: str, asked: bool) -> None:
    assert ("录入的票里有2张无效" in said(tmp_path, [*ballots(35, 20, more=["○○○○"] * 2), (), (note,)])) is asked


@pytest.mark.parametrize(("last", "asked"), [("√√×○", True), ("○○×○", False)])
def test_one_ballot_with_the_typists_sign_beside_the_one_it_stands_for(tmp_path: Path, last: str, asked: bool) -> None:
    rows = [[str(cell).replace("○", "√") for cell in row] for row in ballots(35, 20, 59)]
    a_folder(tmp_path, present=60, extra='[input]\ntyped = { "√" = "○" }')
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": [*rows, (60, *last)]})
    assert ("T874" in tally("count", "ballots.xlsx", cwd=tmp_path).err) is asked


@pytest.mark.parametrize(("third", "how"), [(35, "记录相同"), (20, "记录不同")])
def test_a_folder_that_was_sent_in_again(tmp_path: Path, third: int, how: str) -> None:
    a_workbook(a_folder(tmp_path / "样板镇", present=60) / "ballots.xlsx", {"党委委员": ballots(35, 20)})
    again = shutil.copytree(tmp_path / "样板镇", tmp_path / "样板镇(1)")
    if third != 35:
        a_workbook(again / "ballots.xlsx", {"党委委员": ballots(third, 35)})
    assert f"同一次选举有2个目录，{how}" in tally("count", "--all", ".", cwd=tmp_path).err
    (again / "election.toml").unlink()
    told = tally("count", "--all", ".", cwd=tmp_path).err
    assert ("同一次选举" in told, "不在任何选举目录里，没有读：样板镇(1)/ballots.xlsx" in told) == (False, True)


@pytest.mark.parametrize(
    ("approves", "abstains", "asked"), [("○", "留空", False), ("√", "○", True), ("○或空白", "", True)]
)
def test_the_signs_on_the_cover(tmp_path: Path, approves: str, abstains: str, asked: bool) -> None:
    cover = [("赞成", approves), ("不赞成", "×"), ("弃权", abstains)]
    assert ("核对 legend" in said(tmp_path, ballots(35, 20), 封面=cover)) is asked


@pytest.mark.parametrize("number", ["新15", "15(2)"])
def test_a_ballot_typed_anew_beside_the_old_row(tmp_path: Path, number: str) -> None:
    assert f"“{number}”" in said(tmp_path, [*ballots(35, 20, 59), (number, *"×○×○")])


@pytest.mark.parametrize(("void", "asked"), [(0, True), (2, False)])
def test_overvotes_that_a_team_did_not_find(tmp_path: Path, void: int, asked: bool) -> None:
    head, *rows = ballots(35, 20, more=["○○○○"] * 2)
    rows.sort(key=lambda row: "×" in row)
    a_workbook(tmp_path / "一组.xlsx", {"党委委员": [head, *rows[:30], (f"注：本组收回30张，无效票{void}张",)]})
    a_workbook(a_folder(tmp_path, present=60) / "二组.xlsx", {"党委委员": [head, *rows[30:]]})
    assert ("录入的票里有2张无效" in tally("count", "一组.xlsx", "二组.xlsx", cwd=tmp_path).err) is asked


@pytest.mark.parametrize(
    ("rows", "asked"),
    [
        ([("差额人员",), ("丙三",)], True),
        ([("差额人员",), ("丁四",)], False),
        ([(*"甲乙丙丁",), (60, 60, 20, 35)], True),
        ([(*"甲乙丙丁",), (60, 60, 35, 20)], False),
    ],
)
def test_a_hand_count_in_few_words(tmp_path: Path, rows: Rows, asked: bool) -> None:
    assert ("T857" in said(tmp_path, ballots(35, 20), 唱票=rows)) is asked


@pytest.mark.parametrize(("rows", "asked"), [(range(10, 62, 10), False), (range(10, 26, 4), True)])
def test_a_few_coloured_rows_at_equal_distances_are_no_stripes(tmp_path: Path, rows: range, asked: bool) -> None:
    path = a_workbook(a_folder(tmp_path, present=60) / "ballots.xlsx", {"党委委员": ballots(35, 20)})
    book = openpyxl.load_workbook(path)
    for row in rows:
        book["党委委员"].cell(row, 2).fill = PatternFill("solid", fgColor="FF0000")
    book.save(path)
    assert ("T882" in tally("count", "ballots.xlsx", cwd=tmp_path).err) is asked


@pytest.mark.parametrize(("spelt", "asked"), [("赞成", True), ("", False)])
def test_an_empty_cell_that_approves_among_approvals_spelt_out(tmp_path: Path, spelt: str, asked: bool) -> None:
    rows = [[str(cell).replace("○", spelt) for cell in row] for row in (*ballots(35, 20, 59), (60, "○", "", "○", "×"))]
    settings = a_folder(tmp_path, present=60) / "election.toml"
    settings.write_text(settings.read_text("utf-8").replace("L1", "L3"), "utf-8")
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": rows})
    assert ("有1张票写明了赞成，却还有空格" in tally("count", "ballots.xlsx", cwd=tmp_path).err) is asked


@pytest.mark.parametrize(("again", "asked"), [((5, 20), True), ((5, 21), False)])
def test_void_ballots_left_from_the_vote_before(tmp_path: Path, again: Sequence[int], asked: bool) -> None:
    def sheet(names: Sequence[str], marks: Sequence[str], void: Sequence[int]) -> dict[str, Rows]:
        dealt = Random(len(names)).sample(marks, len(marks))
        for at in void:
            dealt.insert(at, marks[0])
        rows = [(at + 1, *one, "有记号" * (at in void)) for at, one in enumerate(dealt)]
        return {"党委委员": [("票号", *names, "整票无效"), *rows]}

    first = ["○○○×"] * 25 + ["○○×○"] * 25 + ["○×○○", "×○○○"] * 4
    a_workbook(a_folder(tmp_path, present=60) / "ballots.xlsx", sheet(NAMES, first, (5, 20)))
    for words in ("count ballots.xlsx", "next"):
        tally(*words.split(), cwd=tmp_path)
    settings = tmp_path / "next/revote/election.toml"
    settings.write_text(re.sub(r"(?m)^#? *present *=.*", "present = 60", settings.read_text("utf-8")), "utf-8")
    a_workbook(settings.with_name("ballots.xlsx"), sheet(NAMES[2:], ["○×"] * 30 + ["×○"] * 28, again))
    run = tally("count", "ballots.xlsx", cwd=settings.parent)
    assert (run.status, "上一次也是整票无效" in run.err) == (0, asked), run.err


@pytest.mark.parametrize(("name", "asked"), [("不详", True), ("无意见", True), ("钱夏至", False)])
def test_words_written_in_that_are_nobody(tmp_path: Path, name: str, asked: bool) -> None:
    assert (f"{name}不像姓名" in said(tmp_path, ballots(35, 20, more=[(*"○○××", name, "○")]))) is asked


def test_every_remark_that_was_not_followed_is_shown_on_request(tmp_path: Path) -> None:
    notes = ("折了两折", "背面有字", "用的红笔", "写了投票人名字")
    rows = ballots(35, 20, more=[(*"○○××", "", "", "", note) for note in notes])
    told = said(tmp_path, rows, "--verbose")
    assert [note for note in notes if note not in told] == []
