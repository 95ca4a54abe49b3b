"""What only the counters' screen told reaches the losing side: parts of a file, the bar, ballots that did not come."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

import openpyxl
import pytest

from building import NAMES, a_folder, a_whole_folder, a_workbook
from running import tally
from tally.handover.election_papers import papers_not_ours
from tally.records.store import read_record
from trust.test_answers import ANNOUNCEMENT, announce, said
from trust.test_corrections import TEN, A, B, numbered
from trust.test_later_votes import answer, code

pytestmark = pytest.mark.long

RANGE = "ballots.xlsx#党委委员!A21:E31"


def paper(town: Path) -> str:
    assert tally("report", "--only", "D22", "--format", "txt", cwd=town).status == 0
    return (town / ANNOUNCEMENT).read_text("utf-8")


def test_a_range_below_the_table_that_everybody_looks_at(tmp_path: Path) -> None:
    rows = [*numbered(*TEN), *[()] * 9, *numbered(B, *TEN[1:])]
    a_workbook(a_whole_folder(tmp_path) / "ballots.xlsx", {"党委委员": rows})
    assert tally("count", RANGE, cwd=tmp_path).status == 0
    assert RANGE in paper(tmp_path)
    assert RANGE in said(tmp_path)
    assert "24行" in tally("explain", "--ballot", "3", cwd=tmp_path).out
    assert tally("seal", cwd=tmp_path).status == 0
    proof = openpyxl.load_workbook(tmp_path / "out/proof.xlsx")
    cells = {cell for sheet in proof for row in sheet.values for cell in row}
    rows_named = {cell.rpartition(" ")[2] for cell in cells if isinstance(cell, str) and "ballots.xlsx ›" in cell}
    assert rows_named == {f"{row}行" for row in range(22, 32)}


@pytest.mark.parametrize(
    ("present", "numbers", "announced", "repeated"),
    [
        (10, "issued = 10", [], set()),
        (12, "issued = 10", ["12名，超过半数为7票以上"], {"T405"}),
        (11, "issued = 11\ncollected = 10", ["发出选票11张"], set()),
    ],
    ids=["as usual", "more present", "one kept back"],
)
def test_the_bar_and_the_ballots(
    present: int, numbers: str, announced: list[str], repeated: set[str], tmp_path: Path
) -> None:
    town = a_folder(tmp_path, present=present, contest=numbers)
    a_workbook(town / "ballots.xlsx", {"党委委员": numbered(*TEN)})
    assert tally("count", "ballots.xlsx", cwd=town).status in (0, 3)
    lines = [line for line in paper(town).splitlines() if "发出选票" in line or "超过半数" in line]
    assert len(lines) == len(announced)
    assert all(words in line for words, line in zip(announced, lines, strict=True))
    assert answer(town, "verify")[1] & {"T405"} == repeated


def test_diff_takes_the_codes_of_the_announcement(tmp_path: Path) -> None:
    announce(town := a_whole_folder(tmp_path), A)
    first = code(town)
    assert ((run := tally("diff", cwd=town)).status, run.out.strip()) == (0, "计票以后没有更正。")
    announce(town, B)
    assert "票号1：" in tally("diff", first.lower(), code(town), cwd=town).out
    assert tally("diff", "AAAA-AAAA-AAAA-AAAA", "--json", cwd=town).codes == {"T861"}


def test_papers_with_garbled_names_hold_also_seen_from_inside_out(tmp_path: Path) -> None:
    announce(town := a_whole_folder(tmp_path), A)
    assert tally("seal", cwd=town).status == 0
    garbled = (town / ANNOUNCEMENT).rename(town / ANNOUNCEMENT.encode().decode("cp437"))
    assert tally("seal", "--check", cwd=town / "out").status == 0
    garbled.write_bytes(garbled.read_bytes() + b"!")
    assert tally("seal", "--check", cwd=town).status == 1


def test_the_hall_named_after_signing_is_a_setting_changed_and_no_accusation(tmp_path: Path) -> None:
    announce(town := a_whole_folder(tmp_path), A)
    signed = code(town)
    with (town / "election.toml").open("a", encoding="utf-8") as settings:
        settings.write('\n[papers]\nplace = "镇礼堂"\n')
    announce(town)
    assert "改过的设置：会场 —→镇礼堂" in paper(town)
    status, codes = answer(town, "verify", signed)
    assert (status, "重新计票以前的码" in said(town, signed)) == (0, True), codes


def test_ballots_outside_the_folder_are_warned_of_before_anything_is_signed(tmp_path: Path) -> None:
    town = a_whole_folder(tmp_path / "town")
    (town / "ballots.xlsx").rename(tmp_path / "stick.xlsx")
    assert "T606" in tally("count", "../stick.xlsx", cwd=town).err


def test_seats_that_were_reduced_stand_on_the_announcement(tmp_path: Path) -> None:
    rows = [("票号", *NAMES, "戊五"), *((at, *marks, "○") for at, marks in enumerate([A, B] * 5, 1))]
    for decision in ("", 'reduce_seats = { to = 3, by = "presidium" }'):
        a_folder(tmp_path, names=(*NAMES, "戊五"), seats=4, contest=decision)
        a_workbook(tmp_path / "ballots.xlsx", {"党委委员": rows})
        assert (run := tally("count", "ballots.xlsx", cwd=tmp_path)).status in (0, 3), run.err
    said = paper(tmp_path)
    assert all(words in said for words in ("经主席团决定，名额减为3名", "改过的设置：党委委员的“减少名额” —→3。"))
    assert "presidium" not in said


def test_the_other_committee_s_body_is_repeated_to_who_verifies(tmp_path: Path) -> None:
    a_folder(tmp_path, contest='body = "中国共产党样板镇纪律检查委员会"')
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": numbered(*TEN)})
    announce(tmp_path)
    assert "T130" in answer(tmp_path, "verify")[1]


def test_a_changed_workbook_paper_is_named_by_its_cell(tmp_path: Path) -> None:
    announce(town := a_whole_folder(tmp_path), A)
    assert tally("report", "--only", "D11", "--format", "xlsx", cwd=town).status == 0
    book = openpyxl.load_workbook(path := next(town.glob("out/D11*.xlsx")))
    cell = next(cell for row in book.worksheets[0].iter_rows() for cell in row if cell.value == 9)
    cell.value = 8
    book.save(path)
    assert f"!{cell.coordinate} 写的是“8”，程序按记录印的是“9”" in said(town)


@pytest.mark.parametrize(("total", "asked"), [(10, False), (9, False), (8, True)])
def test_a_formula_does_not_count_a_sign_that_only_looks_alike(total: int, asked: bool, tmp_path: Path) -> None:
    rows = [*numbered("O○○×", *TEN[1:]), ("合计", total, 9, 7, 4)]
    a_workbook(a_whole_folder(tmp_path) / "ballots.xlsx", {"党委委员": rows})
    assert ("T857" in tally("count", "ballots.xlsx", cwd=tmp_path).err) == asked


def test_the_script_takes_two_spellings_for_one_write_in(tmp_path: Path) -> None:
    written = [(*"○×××", "李明", "○"), (*"○×××", "李　明", "○"), (*"○×××", "李明", "√")]
    announce(a_whole_folder(tmp_path, [*written, *["○○○×"] * 7]))
    shown = subprocess.run([sys.executable, "out/recount.py"], cwd=tmp_path, capture_output=True, check=True).stdout
    assert "就不同" not in shown.decode()


@pytest.mark.parametrize("order", ["0132", "1032", "3210"])
def test_headings_that_changed_places_are_asked_about_by_verify_too(order: str, tmp_path: Path) -> None:
    rows = [("票号", *(NAMES[int(at)] for at in order)), *numbered(*TEN)[1:]]
    a_workbook(a_whole_folder(tmp_path) / "ballots.xlsx", {"党委委员": rows})
    announce(tmp_path)
    assert answer(tmp_path, "verify") == (0, {"T219"})


def test_a_sealed_entry_that_would_elect_others_is_named(tmp_path: Path) -> None:
    a_workbook(a_whole_folder(tmp_path) / "ballots-second.xlsx", {"党委委员": numbered(*[B, B, A] * 3, B)})
    announce(tmp_path, A)
    assert tally("seal", cwd=tmp_path).status == 0
    assert "当选人不同" in said(tmp_path)


def test_settings_by_which_the_same_cells_elect_others_stand_on_the_announcement(tmp_path: Path) -> None:
    settings = a_whole_folder(tmp_path) / "election.toml"
    settings.write_text(settings.read_text("utf-8").replace("[method]", '[method]\nforeign_marks = "read"'), "utf-8")
    announce(tmp_path, "√○○×")
    assert all(words in paper(tmp_path) for words in ("（如√）也照意思计", "另选他人这样计：不得多于不赞成的人数"))
    assert "（如√）也照意思计" in said(tmp_path)


def test_no_version_excuses_other_votes_and_the_code_tells_who_is_elected(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    announce(town := a_whole_folder(tmp_path), A)
    assert "党委委员：甲一10票、乙二9票、丙三7票" in said(town, code(town))
    monkeypatch.setattr("tally.documents.reprinted.printed_again.is_of_another_version", lambda *_: True)
    record, out, true = read_record(town / "out/result.json"), town / "out", paper(town)
    for old, new, found in (("不是这次的结果", "不算", "T859"), ("丙三7票", "丁四7票", "T693")):
        (town / ANNOUNCEMENT).write_text(true.replace(old, new), "utf-8")
        assert {one.code for one in papers_not_ours(record, out, town, out)} == {found}


def test_a_place_that_is_counted_anew_is_told_so(tmp_path: Path) -> None:
    said = []
    for first in (A, A, B):
        a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"党委委员": numbered(first, *TEN[1:])})
        said.append("T691" in tally("count", "ballots.xlsx", "--partial", "--place", "甲", cwd=tmp_path).err)
    assert said == [False, False, True]


def test_a_setting_changed_is_told_in_words_and_changes_no_ballot(tmp_path: Path) -> None:
    announce(town := a_whole_folder(tmp_path), "√○○×")
    settings = town / "election.toml"
    settings.write_text(settings.read_text("utf-8").replace("[method]", '[method]\nforeign_marks = "read"'), "utf-8")
    announce(town)
    assert all(words in paper(town) for words in ("该部分无效→照意思认", "票号1：甲一 √ 没有改，计法变了"))


@pytest.mark.parametrize("file", ["ballots/一组.xlsx", "../一组.xlsx"])
def test_a_workbook_in_another_folder_that_was_only_saved_again(file: str, tmp_path: Path) -> None:
    (town := a_folder(tmp_path / "town")).joinpath("ballots").mkdir()
    a_workbook(town / file, {"党委委员": numbered(*TEN)})
    for words in (f"count {file}", "export --format ballots", "seal"):
        assert tally(*words.split(), cwd=town).status == 0
    book = openpyxl.load_workbook(town / file)
    book.properties.creator = "另一个人"
    book.save(town / file)
    assert "文件重新保存过，10张选票没有变化" in said(town)
    assert (answer(town, "verify")[0], answer(town, "seal", "--check")[0]) == (0, 0), said(town)


def test_an_election_file_of_another_name_is_found_by_the_record(tmp_path: Path) -> None:
    (a_whole_folder(tmp_path) / "election.toml").rename(tmp_path / "选举.toml")
    assert tally("count", "ballots.xlsx", "--election", "选举.toml", cwd=tmp_path).status == 0
    assert answer(tmp_path, "verify", code(tmp_path))[0] == 0
