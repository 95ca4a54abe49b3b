"""Rows, entries, headings and people that stand twice in ways that no single cell shows."""

from __future__ import annotations

import csv
from collections.abc import Sequence
from pathlib import Path

import pytest
from openpyxl import load_workbook

from building import NAMES, TEN, a_folder, a_whole_folder, a_workbook, ballot_rows
from cli.test_not_passed_over import SIX
from running import tally
from trust.pasted_heaps import is_asked, teams

pytestmark = pytest.mark.long

KINDS = ("○○○×", "○○×○", "○×○○", "×○○○")


@pytest.mark.parametrize(("third", "asked"), [((25, 17, 5, 3), True), ((25, 16, 6, 3), False)])
def test_a_teams_heaps_pasted_in_place_of_the_next(third: Sequence[int], asked: bool, tmp_path: Path) -> None:
    heaps = [
        (*kind, size)
        for team in ((22, 21, 5, 2), (25, 17, 5, 3), third)
        for kind, size in zip(KINDS, team, strict=True)
    ]
    rows = ballot_rows(heaps, ("票号", *NAMES, "张数"))
    a_workbook(a_folder(tmp_path, present=150) / "ballots.xlsx", {"党委委员": rows})
    said = tally("count", "ballots.xlsx", cwd=tmp_path).err
    assert ("第101张起的50张" in said and "第51张起" in said, "T322" in said) == (asked, asked), said


def test_honest_heaps_are_seldom_asked_about() -> None:
    assert sum(is_asked(teams(seed)) for seed in range(2000)) <= 2


@pytest.mark.parametrize(
    ("heading", "ours", "theirs", "entry"),
    [
        ("录入人", ["张建国"] * 10, ["张建国"] * 10, "single"),
        ("录入人", ["张建国"] * 10, ["李秀英"] * 10, "double"),
        ("录入人", ["张建国", "李秀英"] * 5, ["李秀英", "张建国"] * 5, "double"),
        ("录入人", *[["张建国", "李秀英"] * 5] * 2, "double"),
        ("录入时间", *[[f"10:0{at}:17" for at in range(10)]] * 2, "single"),
        ("录入时间", *[[f"10:0{at}:00" for at in range(10)]] * 2, "double"),
        ("录入时间", *[[f"10:0{at}" for at in range(10)]] * 2, "double"),
        ("录入时间", [f"10:0{at}:17" for at in range(10)], [f"10:0{at}:18" for at in range(10)], "double"),
    ],
)
def test_a_second_entry_typed_by_the_same_hand_at_the_same_time(
    heading: str, ours: list[str], theirs: list[str], entry: str, tmp_path: Path
) -> None:
    first, second = (
        ballot_rows([(*ballot, text) for ballot, text in zip(TEN, texts, strict=True)], ("票号", *NAMES, heading))
        for texts in (ours, theirs)
    )
    a_workbook(a_folder(tmp_path) / "甲.xlsx", {"党委委员": first})
    with (tmp_path / "乙.csv").open("w", encoding="utf-8", newline="") as file:
        csv.writer(file).writerows(second)
    assert tally("count", "甲.xlsx", "--second", "乙.csv", "--json", cwd=tmp_path).json["entry"] == entry


@pytest.mark.parametrize(
    ("last", "merged", "said"),
    [
        (("备注", "陈大雪"), "", "排在“备注”"),
        (("整票无效", "陈大雪"), "", "排在“备注”"),
        (("陈大雪", "备注"), "B1:F1", "合并的表头"),
        (("何秋分2", "备注"), "", "又来了一遍"),
        (("陈大雪", "备注"), "B1:G1", ""),
    ],
)
def test_a_heading_apart_from_the_rest(last: tuple[str, str], merged: str, said: str, tmp_path: Path) -> None:
    ballots = ["○○○○○×"] * 6 + ["○○○○×○"] * 4
    rows = [(*one[:5], *(one[5] if "陈" in head or "何" in head else "" for head in last)) for one in ballots]
    title = [("", "候选人")] * bool(merged)
    path = a_workbook(tmp_path / "b.xlsx", {"党委委员": [*title, *ballot_rows(rows, ("票号", *SIX[:5], *last))]})
    if merged:
        (book := load_workbook(path)).worksheets[0].merge_cells(merged)
        book.save(path)
    run = tally("count", "b.xlsx", "--seats", "5", cwd=tmp_path)
    assert (run.status, "T281" in run.err, said in run.err) == (0, bool(said), True), run.err


@pytest.mark.parametrize(
    ("born", "position", "asked"),
    [
        ("1970年3月", "副镇长", True),
        ("1970.03", "党委委员、副镇长", True),
        ("1971.03", "副镇长", False),
        ("1970-03-21", "副镇长", False),
        ("1970.3.5", "副镇长", True),
    ],
)
def test_one_person_as_two_hands_list_him(born: str, position: str, asked: bool, tmp_path: Path) -> None:
    people = [(name, f"197{at}.03.05", "副镇长") for at, name in enumerate(SIX[:3])]
    rows = [("姓名", "出生年月", "单位及职务"), *people, ("王晓满", born, position)]
    a_workbook(a_folder(tmp_path) / "candidates.xlsx", {"党委委员": rows})
    assert ("王晓满与王小满" in tally("verify-margin", cwd=tmp_path).err) == asked


def test_a_file_that_came_before_the_season_was_resumed(tmp_path: Path) -> None:
    town = a_whole_folder(tmp_path / "样板")
    tally("count", "--all", tmp_path)
    (town / "录入更正单.jpg").write_bytes(b"\0")
    run = tally("count", "--all", tmp_path, "--resume")
    assert ("没有变化" in run.out + run.err, "录入更正单.jpg" in run.account) == (True, True)


def test_a_line_added_below_a_long_text(tmp_path: Path) -> None:
    agenda = [(f"第{at}项议程",) for at in range(1, 21)]
    sheets = {"党委委员": ballot_rows(TEN), "议程": [*agenda, (), ("7 8 丙× 丁○",)]}
    a_workbook(a_folder(tmp_path) / "ballots.xlsx", sheets)
    assert "7 8 丙× 丁○" in tally("count", "ballots.xlsx", cwd=tmp_path).account


@pytest.mark.parametrize("name", ["roster.xlsx", "candidates.xlsx"])
def test_ballots_called_like_a_list_of_the_folder(name: str, tmp_path: Path) -> None:
    a_workbook(tmp_path / name, {"党委委员": ballot_rows(TEN)})
    made = tally("init", "柳溪镇", "--from", name, "--seats", "3", cwd=tmp_path)
    assert tally("count", (made.out + made.err).rpartition("tally count ")[2].strip(), cwd=tmp_path).status == 0


def test_teams_on_unnamed_sheets_that_number_from_one(tmp_path: Path) -> None:
    a_workbook(tmp_path / "b.xlsx", {"Sheet1": ballot_rows(TEN[:4]), "Sheet2": ballot_rows(TEN[4:])})
    assert "改名为“一组”“二组”" in tally("count", "b.xlsx", "--seats", "3", cwd=tmp_path).err
    a_workbook(tmp_path / "b.xlsx", {"一组": ballot_rows(TEN[:4]), "二组": ballot_rows(TEN[4:])})
    assert tally("count", "b.xlsx", "--seats", "3", cwd=tmp_path).status == 0


def test_who_has_withdrawn_is_called_so_beside_the_last_seat(tmp_path: Path) -> None:
    ballots = ["○○○××"] * 6 + ["○○×○×"] * 4
    folder = a_folder(tmp_path, names=SIX[:5], contest='withdrawn = ["马立春"]')
    a_workbook(folder / "ballots.xlsx", {"党委委员": ballot_rows(ballots, ("票号", *SIX[:5]))})
    assert "马立春（已退出）6票" in tally("count", "ballots.xlsx", cwd=folder).out


@pytest.mark.parametrize("heading", ["{} {}票", "{}\n{}"])
def test_votes_beside_the_names_are_no_part_of_them(heading: str, tmp_path: Path) -> None:
    headings = map(heading.format, SIX, (9, 10, 7, 3))
    a_workbook(tmp_path / "b.xlsx", {"党委委员": ballot_rows(TEN, ("票号", *headings))})
    run = tally("count", "b.xlsx", "--seats", "3", cwd=tmp_path)
    assert (run.status, "T330" in run.err, "每格只写姓名" in run.err) == (1, True, True), run.err


@pytest.mark.parametrize(("typist", "named"), [("一组", "乙一组.csv"), ("二组", "")])
def test_typists_who_change_piles(typist: str, named: str, tmp_path: Path) -> None:
    a_folder(tmp_path, present=20, extra='\n[input]\nnumbering = "per-file"\n')
    for team, ballots in (("一组", TEN), ("二组", ("○○○×", "○×○○") * 5)):
        for entry, signs in (("甲", team == "一组"), ("乙", team == typist)):
            rows = ballot_rows([(*one, "张建国") for one in ballots], ("票号", *NAMES, "录入人"))
            with (tmp_path / f"{entry}{team}.csv").open("w", encoding="utf-8" + "-sig" * (entry == "甲")) as file:
                file.writelines(",".join(map(str, row if signs else row[:-1])) + "\n" for row in rows)
    seconds = ("--second", "乙二组.csv", "--second", "乙一组.csv")
    said = tally("count", "甲一组.csv", "甲二组.csv", *seconds, "--json", cwd=tmp_path).json["problems"]
    assert [one["place"] for one in said if one["code"] == "T359"] == [named] * bool(named)


@pytest.mark.parametrize(
    ("above", "merged"),
    [
        (("", "继续提名的候选人", "", "", "", "新提名的候选人"), "B1:E1"),
        (("", "党委委员候选人计票表"), "B1:F1"),
    ],
)
def test_headings_that_set_nobody_apart(above: tuple[str, ...], merged: str, tmp_path: Path) -> None:
    rows = ballot_rows(["○○○○○×"] * 6 + ["○○○○×○"] * 4, ("票号", *SIX))
    (book := load_workbook(a_workbook(tmp_path / "b.xlsx", {"党委委员": [above, *rows]}))).active.merge_cells(merged)
    book.save(tmp_path / "b.xlsx")
    run = tally("count", "b.xlsx", "--seats", "5", cwd=tmp_path)
    assert (run.status, "T281" in run.err) == (0, False), run.err


@pytest.mark.parametrize(
    ("heading", "usual", "odd"),
    [
        ("确认时间", ["11月2日"] * 5, "11月3日"),
        ("是否入选后备干部", ["是"] * 5, "否"),
        ("是否为本次党代会正式代表", ["是"] * 5, "否"),
        ("本人确认", SIX[:5], "已电话确认"),
        ("简历", ["2015年任村党支部书记"] * 5, "2021年任村民选举委员会主任，后退出选举委员会参选村主任"),
    ],
)
def test_columns_that_say_nothing_of_standing(heading: str, usual: Sequence[str], odd: str, tmp_path: Path) -> None:
    rows = [("姓名", heading), *zip(SIX, (*usual, odd), strict=True)]
    a_workbook(a_folder(tmp_path, seats=5) / "candidates.xlsx", {"党委委员": rows})
    run = tally("verify-margin", cwd=tmp_path)
    assert (run.status, "T279" in run.err) == (0, False), run.err
