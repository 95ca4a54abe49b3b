"""What was done to mislead before a count is named; a folder that came to harm says what still holds."""

from __future__ import annotations

import shutil
from hashlib import sha256
from pathlib import Path

import openpyxl
import pytest

from building import a_folder, a_whole_folder, a_workbook
from running import tally
from trust.test_corrections import TEN, A, B, numbered
from trust.test_later_votes import answer, code

pytestmark = pytest.mark.long

ANNOUNCEMENT = "out/D22-公布单.txt"


def announce(town: Path, first: str = "", form: str = "txt") -> None:
    if first:
        a_workbook(town / "ballots.xlsx", {"党委委员": numbered(first, *TEN[1:])})
    assert tally("count", "ballots.xlsx", cwd=town).status == 0
    assert tally("report", "--only", "D22", "--format", form, cwd=town).status == 0


def said(town: Path, *words: str) -> str:
    run = tally("verify", *words, cwd=town)
    return run.out + run.err


@pytest.fixture(scope="module")
def corrected(tmp_path_factory: pytest.TempPathFactory) -> Path:
    town = a_whole_folder(tmp_path_factory.mktemp("corrected") / "town")
    announce(town, A, "md")
    for words in ("seal", "seal --reopen --by 甲 --reason 乙"):
        assert tally(*words.split(), cwd=town).status == 0
    announce(town, B)
    assert tally("seal", cwd=town).status == 0
    return town


@pytest.fixture
def town(corrected: Path, tmp_path: Path) -> Path:
    return shutil.copytree(corrected, tmp_path / "town")


def test_the_announcement_tells_of_a_look_that_came_with_a_recount(tmp_path: Path) -> None:
    announce(town := a_whole_folder(tmp_path), A)
    assert "提醒过" not in (town / ANNOUNCEMENT).read_text("utf-8")
    book = openpyxl.load_workbook(town / "ballots.xlsx")
    book.worksheets[0].row_dimensions[3].hidden = True
    book.save(town / "ballots.xlsx")
    announce(town)
    paper = (town / ANNOUNCEMENT).read_text("utf-8")
    assert [words in paper for words in ("提醒过：ballots.xlsx", "样子变了", "选票没有改动")] == [True, True, False]


@pytest.mark.parametrize(("label", "asked"), [("合计", True), ("赞成合计", True), ("不赞成合计", False)])
def test_exchanged_sums_of_two_rivals(label: str, asked: bool, tmp_path: Path) -> None:
    a_folder(tmp_path, names=("甲一", "乙二"), seats=1, present=12)
    rows = [(number, *("○×" if number < 8 else "×○")) for number in range(1, 13)]
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": [("票号", "甲一", "乙二"), *rows, (label, 5, 7)]})
    status, codes = answer(tmp_path, "count", "ballots.xlsx")
    assert (status, "T857" in codes) == (0, asked)


def test_free_words_about_a_candidate_are_no_result(tmp_path: Path) -> None:
    town = a_whole_folder(tmp_path)
    sheets = {"附": [("丁四8票当选",)], "人员": [("甲一",)]}
    a_workbook(town / "ballots.xlsx", {"党委委员": numbered(*TEN), **sheets})
    with (town / "election.toml").open("a", encoding="utf-8") as settings:
        settings.write('\n[papers]\nplace = "礼堂。丁 四胜出"\nsigned_by = "甲一"\n')
    announce(town)
    run = tally("verify", "--json", cwd=town)
    places = [one["place"] for one in run.json["problems"] if one["code"] == "T697"]
    assert (run.status, places) == (0, ["election.toml", "ballots.xlsx › 附"])


def test_a_signature_is_not_vouched_for_without_its_key(town: Path) -> None:
    (town / "out/seal.json.sig").write_text("丁四当选", "utf-8")
    assert "seal.json.sig" in said(town)


def test_a_damaged_manifest_leaves_the_recount(town: Path) -> None:
    whole = (town / "out/seal.json").read_bytes()
    (town / "out/seal.json").write_bytes(whole[:200])
    assert answer(town, "verify") == (1, {"T636"})
    assert "没有出入" in said(town, code(town), sha256(whole).hexdigest()[:16])


def test_without_the_journal_only_a_changed_paper_is_accused(town: Path) -> None:
    (town / "out/journal.jsonl").unlink()
    assert answer(town, "verify")[1] & {"T632", "T635", "T693", "T859"} == {"T632", "T859"}
    (town / ANNOUNCEMENT).write_text("丁四当选", "utf-8")
    assert "T635" in answer(town, "verify")[1]


def test_a_new_file_under_an_old_name_is_of_no_other_count(town: Path) -> None:
    shutil.copy(town / ANNOUNCEMENT, town / "out/D22-公布单.md")
    assert answer(town, "verify") == (1, {"T693"})
    shutil.copy(next(town.glob("out/replaced/*/D22*.md")), town / "out")
    assert answer(town, "verify") == (1, {"T692"})


def test_a_record_that_stood_twice_holds_with_both_announcements(tmp_path: Path) -> None:
    town = a_whole_folder(tmp_path / "town")
    for first, form in ((A, "md"), (B, "txt"), (A, "txt"), (B, "txt")):
        announce(town, first, form)
    assert answer(town, "verify") == (0, set())


def test_ballots_that_cannot_be_read_point_to_their_original(town: Path) -> None:
    (town / "ballots.xlsx").write_bytes(b"")
    assert "原件在 out/counted.zip" in said(town)


def test_without_an_original_saving_is_not_called_a_change(town: Path) -> None:
    (town / "out/counted.zip").unlink()
    a_workbook(town / "ballots.xlsx", {"党委委员": numbered(B, *TEN[1:]), "空": []})
    assert "分不清是改过，还是只重新保存过" in said(town)


def test_codes_are_typed_as_they_are_listed_and_in_full(town: Path) -> None:
    assert answer(town, "verify", f"{code(town)}、{code(town)}") == (0, set())
    assert "要打全" in said(town, code(town)[:14])
