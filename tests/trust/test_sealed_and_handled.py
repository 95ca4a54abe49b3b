"""An honest sealed folder that was sorted, saved or handed on in part accuses nobody, and its advice can be taken."""

from __future__ import annotations

import shutil
import subprocess
import sys
from pathlib import Path

import docx
import openpyxl
import pytest

from building import TEN, a_whole_folder, a_workbook, ballot_rows
from running import tally
from tally.documents import fonts
from tally.domain.message import say
from tally.records.corrected.ballot_changes import ContestChanges
from trust.frauds import in_word
from voting import NAMES, an_election_folder, vote

pytestmark = pytest.mark.long


def a_template(path: Path, text: str) -> None:
    paper = docx.Document()
    paper.add_paragraph(text)
    path.parent.mkdir(exist_ok=True)
    paper.save(str(path))


@pytest.fixture(scope="module")
def sealed(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = a_whole_folder(tmp_path_factory.mktemp("sealed") / "town")
    a_template(folder / "templates/D10.docx", "本次选举有效")
    assert tally("count", "ballots.xlsx", "--quiet", cwd=folder).status in (0, 3)
    assert tally("report", "--only", "D10,D12", "--format", "docx", "--quiet", cwd=folder).status == 0
    assert tally("seal", "--quiet", cwd=folder).status == 0
    return folder


@pytest.fixture
def town(sealed: Path, tmp_path: Path) -> Path:
    return shutil.copytree(sealed, tmp_path / "town")


def errors(folder: Path) -> list[str]:
    run = tally("verify", "--json", cwd=folder)
    assert "check_code" in run.json
    return [f"{one['code']} {one['place']}" for one in run.findings if one["severity"] == "error"]


@pytest.mark.parametrize("forged", [False, True])
def test_ballots_sorted_and_the_proof_saved(forged: bool, town: Path) -> None:
    book = openpyxl.load_workbook(town / "ballots.xlsx")
    sheet = book.worksheets[0]
    for at, row in enumerate(reversed(list(sheet.iter_rows(min_row=2, values_only=True))), start=2):
        for column, value in enumerate(row, start=1):
            sheet.cell(at, column).value = value
    book.save(town / "ballots.xlsx")
    proof = openpyxl.load_workbook(town / "out/proof.xlsx")
    if forged:
        proof.worksheets[1]["C2"] = "弃权"
    proof.save(town / "out/proof.xlsx")
    assert errors(town) == ["T635 out/proof.xlsx"] * forged


@pytest.mark.parametrize("handled", ["left out", "a draft beside"])
@pytest.mark.parametrize("forged", [False, True])
def test_templates_that_went_or_came_accuse_no_sealed_paper(handled: str, forged: bool, town: Path) -> None:
    if handled == "left out":
        shutil.rmtree(town / "templates")
    else:
        a_template(town / "templates/D12.docx", "{{ election.titel }}")
    paper = next(town.glob("out/D10-*.docx"))
    if forged:
        in_word("out/D10-*.docx", "document", "有效", "无效")(town)
    assert (f"T693 {paper.name}" in errors(town)) is forged
    assert forged or not errors(town)


def test_the_advice_for_a_changed_paper_works_under_the_seal(town: Path, tmp_path: Path) -> None:
    in_word("out/D12-当选名单*.docx", "document", "当选", "落选")(town)
    said = tally("verify", cwd=town).err
    assert ("tally report --out" in said, "重新打印" in said) == (True, False)
    assert tally("report", "--out", tmp_path / "other", "--format", "txt", cwd=town).status == 0


@pytest.mark.parametrize("file", ["out/proof.xlsx", "out/seal.json"])
def test_another_file_in_place_of_the_record(file: str, town: Path) -> None:
    assert "不用写文件名" in tally("verify", file, cwd=town).err


def test_a_code_typed_after_the_script_gets_no_words_of_python(town: Path) -> None:
    done = subprocess.run([sys.executable, "out/recount.py", "H4A9-YZP8"], capture_output=True, text=True, cwd=town)
    assert (done.returncode, "不用写码" in done.stderr, "Err" in done.stderr) == (1, True, False)


@pytest.mark.parametrize("left", [0, 5])
def test_a_correction_speaks_of_other_ballots_only_where_there_are_any(left: int) -> None:
    changes = ContestChanges("committee", "党委委员", (say("删去"),), left)
    assert ("未改" in str(changes.sentence)) is bool(left)


def test_a_font_that_stayed_on_the_organisers_computer(tmp_path: Path) -> None:
    font = shutil.copy(fonts.FOLDER / "NotoSansSC-Regular.otf", tmp_path / "own.otf")
    town = a_whole_folder(tmp_path / "town", extra='[papers]\nfont = "../own.otf"\n')
    for words in ("count ballots.xlsx", "report --only D22 --format pdf,txt", "seal"):
        assert tally(*words.split(), cwd=town).status == 0
    Path(font).unlink()
    assert (errors(town), "T859  D22-公布单.pdf" in tally("verify", cwd=town).err) == ([], True)
    (town / "out/D22-公布单.pdf").write_bytes(b"%PDF-1.7")
    assert errors(town) == ["T635 out/D22-公布单.pdf"]


@pytest.mark.parametrize(("words", "status"), [("本次选举有效", 0), ("丁四9票当选", 1)])
def test_a_paper_from_before_a_correction_and_a_later_template(tmp_path: Path, words: str, status: int) -> None:
    town = a_whole_folder(tmp_path)
    a_template(town / "templates/D10.docx", "本次选举有效")
    tally("count", "ballots.xlsx", cwd=town)
    assert tally("report", "--only", "D10", "--format", "docx", cwd=town).status == 0
    a_workbook(town / "ballots.xlsx", {"党委委员": ballot_rows(["○○×○", *TEN[1:]])})
    tally("count", "ballots.xlsx", cwd=town)
    a_template(town / "templates/D10.docx", "本次选举有效，特此报告")
    if status:
        in_word("out/replaced/*/D10-*.docx", "document", "本次选举有效", words)(town)
    run = tally("verify", *town.glob("out/replaced/*/result.json"), cwd=town)
    assert (run.status, "后来改过模板的" in run.err) == (status, not status), run.err


def test_a_revote_has_the_font_of_the_vote_before(tmp_path: Path) -> None:
    town = an_election_folder(tmp_path, 2, NAMES[:3], contest='[papers]\nfont = "own.otf"')
    shutil.copy(fonts.FOLDER / "NotoSansSC-Regular.otf", town / "own.otf")
    vote(town, {"党委委员": dict(zip(NAMES, (100, 90, 90), strict=False))}, 148, seats=2)
    assert tally("next", cwd=town).status == 0
    assert (town / "next/revote/own.otf").read_bytes() == (town / "own.otf").read_bytes()


def test_a_further_vote_that_was_prepared_and_fell_away(tmp_path: Path) -> None:
    town = an_election_folder(tmp_path, 4, NAMES[:5])
    vote(town, {"党委委员": dict(zip(NAMES, (140, 130, 120, 50, 40), strict=False))}, 148, seats=4)
    assert tally("next", cwd=town).status == 0
    with (town / "election.toml").open("a", encoding="utf-8") as settings:
        settings.write('reduce_seats = { to = 3, by = "presidium" }\n')
    assert tally("count", "ballots.xlsx", cwd=town).status == 0
    said = tally("verify", cwd=town).err
    assert ("更正以前为后来的投票准备的" in said, "不是 tally next 写出的" in said) == (True, False)
