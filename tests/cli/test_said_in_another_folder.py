"""What an earlier vote's folder, a counting place or a file beside the ballots knows reaches whoever counts."""

from __future__ import annotations

import os
from pathlib import Path

import pytest

from building import HEADER, NAMES, TEN, a_folder, a_whole_folder, a_workbook, ballot_rows, edit_settings
from cli.test_one_way_on import codes
from running import tally
from typists import VARIED

pytestmark = pytest.mark.long

WRITTEN = [(*"○○××", "钱夏至", "○")] * 7 + [*VARIED[:3]]


@pytest.mark.parametrize(
    ("before", "line", "said"),
    [
        ("writein_boxes", "", ""),
        ("writein_boxes", 'ineligible = ["钱夏至"]', "钱夏至在此前的这次投票里不能当选"),
        ("writein_boxes", 'withdrawn = ["钱夏至"]', "（已经退出）"),
        ("ballot_order", 'majority_base = "entitled"', "majority_base = entitled"),
    ],
)
def test_corrected_after_the_next_vote_was_prepared(before: str, line: str, said: str, tmp_path: Path) -> None:
    a_whole_folder(tmp_path, ["○○○×"] * 4 + ["○○×○"] * 3 + ["○○××"] * 3)
    tally("count", "ballots.xlsx", cwd=tmp_path)
    tally("next", cwd=tmp_path)
    edit_settings(tmp_path, (before, f"{line}\n{before}"))
    rows = ballot_rows([(*"××", "钱夏至", "○")] * 7 + ["○×"] * 3, ["票号", *HEADER[3:]])
    further = a_workbook(tmp_path / "next/further/ballots.xlsx", {"党委委员": rows}).parent
    run = tally("count", "ballots.xlsx", cwd=further)
    assert (run.status, said in run.err, bool({"T279", "T857"} & {*codes(run)})) == (3, True, bool(said))


@pytest.mark.parametrize(
    ("file", "content", "said"),
    [
        ("申请.txt", "丙三同志因故退出", True),
        ("申请.txt", "丁四同志因故退出", False),
        ("预备党员名单.xlsx", [("姓名",), ("丙三",)], True),
        ("candidates.xlsx", [("姓名", "是否参选"), *zip(NAMES, "是是否是", strict=True)], True),
        ("candidates.xlsx", [("姓名", "是否参选"), *zip(NAMES, "是是是否", strict=True)], False),
    ],
)
def test_left_in_the_first_vote_s_folder(
    file: str, content: str | list[tuple[str, ...]], said: bool, tmp_path: Path
) -> None:
    a_whole_folder(tmp_path, ["○○○×"] * 4 + ["○○×○"] * 3 + ["○○××"] * 3)
    if isinstance(content, list):
        a_workbook(tmp_path / file, {"党委委员": content})
    tally("count", "ballots.xlsx", cwd=tmp_path)
    tally("next", cwd=tmp_path)
    if isinstance(content, str):
        (tmp_path / file).write_text(content, encoding="utf-8")
    rows = ballot_rows(["○×"] * 7 + ["×○"] * 3, ["票号", *NAMES[2:]])
    further = a_workbook(tmp_path / "next/further/ballots.xlsx", {"党委委员": rows}).parent
    run = tally("count", "ballots.xlsx", cwd=further)
    assert (run.status, run.err.count(f"../../{file}")) == (0, said)


def test_the_report_after_a_revote_says_that_the_other_body_s_seats_were_reduced(tmp_path: Path) -> None:
    names = ("乙雨水", "丁春分", "甲立春", "丙惊蛰")
    second = (
        '\n[[contest]]\nid = "discipline"\noffice = "纪委委员"\nseats = 3\ncandidates = "candidates.xlsx#党委委员"\n'
        'writein_boxes = 0\nissued = 12\nreduce_seats = { to = 2, by = "presidium" }\n'
    )
    folder = a_folder(tmp_path, names=names, present=12, contest="issued = 12", extra=second)
    tied = ballot_rows(["○○○×"] * 5 + ["○○×○"] * 5 + ["○×○○"] * 2, ("票号", *names))
    two_pass = ballot_rows(["○○××"] * 12, ("票号", *names))
    a_workbook(folder / "ballots.xlsx", {"党委委员": tied, "纪委委员": two_pass})
    assert [tally(*words, cwd=folder).status for words in (("count", "ballots.xlsx"), ("next",))] == [3, 0]
    revote = folder / "next" / "revote"
    a_workbook(revote / "ballots.xlsx", {"党委委员": ballot_rows(["○×"] * 12, ("票号", *names[2:]))})
    tally("count", "ballots.xlsx", cwd=revote)
    tally("report", "--only", "D15", "--format", "txt", cwd=revote)
    report = next(revote.glob("out/D15*报告.txt")).read_text("utf-8-sig")
    assert ("纪委委员：应选3名，当选2名；经决定减少名额" in report, report.count("减少名额")) == (True, 1)


def test_one_of_the_tied_withdraws(tmp_path: Path) -> None:
    names = (*NAMES, "戊五")
    ballots = ["○○○××", "○○×○×", "○○××○", "○×○○×", "×○○×○", "○××○○", "×○○○×", "○×○×○", "×○×○○"]
    a_workbook(
        a_folder(tmp_path, names=names, present=9) / "票.xlsx", {"党委委员": ballot_rows(ballots, ["票号", *names])}
    )
    tally("count", "票.xlsx", cwd=tmp_path)
    tally("next", cwd=tmp_path)
    revote = tmp_path / "next/revote"
    edit_settings(revote, ("writein_boxes", 'withdrawn = ["戊五"]\nineligible = ["戊五"]\nwritein_boxes'))
    a_workbook(revote / "ballots.xlsx", {"党委委员": ballot_rows([("○", "×", "弃权")] * 9, ["票号", *names[2:]])})
    assert tally("count", "ballots.xlsx", cwd=revote).status == 0
    a_workbook(revote / "candidates.xlsx", {"党委委员": [[name] for name in ("姓名", *NAMES[2:])]})
    assert "退出的人仍留在名单里" in tally("count", "ballots.xlsx", cwd=revote).err


@pytest.mark.parametrize(
    ("line", "said"), [('ineligible = ["钱夏至"]', "钱夏至不能当选"), ('ineligible = ["冯小寒"]', "")]
)
def test_the_settings_of_a_place(line: str, said: str, tmp_path: Path) -> None:
    place = a_whole_folder(tmp_path / "东", WRITTEN, contest=line, present=11)
    tally("count", "ballots.xlsx", "--partial", "--place", "东", cwd=place)
    run = tally("merge", place / "out/东.partial.json", cwd=a_folder(tmp_path / "总"))
    assert (said in run.err, "T857" in run.err) == (True, bool(said))


@pytest.mark.parametrize(("seconds", "code"), [(60, "T513"), (-60, "T873")])
def test_ballots_corrected_outside_the_folder_of_a_place(seconds: int, code: str, tmp_path: Path) -> None:
    folder, file = a_folder(tmp_path / "镇"), a_workbook(tmp_path / "东.xlsx", {"党委委员": ballot_rows(TEN)})
    assert codes(tally("count", "../东.xlsx", "--partial", "--place", "东", cwd=folder)) == ["T606"]
    saved = a_workbook(file, {"党委委员": ballot_rows(VARIED[:10])}).stat().st_mtime + seconds
    os.utime(file, (saved, saved))
    assert code in codes(tally("merge", "out/东.partial.json", cwd=folder))


@pytest.mark.parametrize("name", ["无效票", "废票", "存疑票", "抽查"])
def test_rows_copied_into_a_file_of_void_ballots(name: str, tmp_path: Path) -> None:
    head, *rows = ballot_rows(TEN)
    a_workbook(a_whole_folder(tmp_path) / f"{name}.xlsx", {"党委委员": [head, rows[1], rows[7]]})
    assert ("2张却按有效票计入" in tally("count", "ballots.xlsx", cwd=tmp_path).err) == (name != "抽查")


@pytest.mark.parametrize("name", ["无效票名单", "退选名单", "另选他人名单", "就餐名单"])
def test_a_list_that_is_no_usual_paper(name: str, tmp_path: Path) -> None:
    (a_whole_folder(tmp_path) / f"{name}.txt").write_text("2 3", encoding="utf-8")
    assert (name in tally("count", "ballots.xlsx", cwd=tmp_path).account) == (name != "就餐名单")


@pytest.mark.parametrize(("heading", "text"), [("更换为", "冯雨水"), ("是否退选", "Y"), ("预选结果", "落选")])
def test_a_column_that_singles_a_candidate_out(heading: str, text: str, tmp_path: Path) -> None:
    rows = [["姓名", heading], *([name, text * (name == "丙三")] for name in NAMES)]
    a_workbook(a_whole_folder(tmp_path) / "candidates.xlsx", {"党委委员": rows})
    assert "T279" in codes(tally("count", "ballots.xlsx", cwd=tmp_path))
