"""Figures corrected in a paper instead of the entry: the count says so, and printing again loses nothing."""

from __future__ import annotations

import os
import shutil
from pathlib import Path

import pytest
from docx import Document
from openpyxl import load_workbook

from building import TEN, a_whole_folder, a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long


def with_a_line(paper: Path, line: str) -> bytes:
    """Add a paragraph to a Word paper, and return it as it is saved."""
    document = Document(str(paper))
    document.add_paragraph(line)
    document.save(str(paper))
    return paper.read_bytes()


@pytest.mark.parametrize("edited", [False, True])
def test_a_tally_sheet_corrected_in_place(edited: bool, tmp_path: Path) -> None:
    report = ("report", "--only", "D10", "--format", "xlsx")
    tally("count", "ballots.xlsx", cwd=a_whole_folder(tmp_path))
    tally(*report, cwd=tmp_path)
    (paper,) = (tmp_path / "out").glob("D10*.xlsx")
    if edited:
        book = load_workbook(paper)
        next(cell for row in book.worksheets[0].rows for cell in row if cell.value == 7).value = 2
        book.save(paper)
    theirs = paper.read_bytes()
    assert (f"T889  out/{paper.name}" in tally("count", "ballots.xlsx", cwd=tmp_path).err) == edited
    assert ("留在 改过的文书/" in tally(*report, cwd=tmp_path).err) == edited
    assert [path.read_bytes() for path in tmp_path.glob("改过的文书/*")] == [theirs] * edited
    assert "T889" not in tally("count", "ballots.xlsx", cwd=tmp_path).err
    runs = [tally(command, cwd=tmp_path) for command in ("seal", "verify")]
    assert [run.status for run in runs] == [0, 0], runs[0].err


def test_a_note_in_the_original_is_not_placed_in_the_copy(tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path / "样板镇")
    noted = [[*TEN[0], "", "", "", "废票"], *TEN[1:]]
    original = a_workbook(tmp_path / "ballots.xlsx", {"党委委员": ballot_rows(noted)})
    os.utime(original, (original.stat().st_mtime + 60,) * 2)
    assert "T873  ../ballots.xlsx › 党委委员 › I2" in tally("count", "ballots.xlsx", cwd=folder).err


@pytest.mark.parametrize("edited", [False, True])
@pytest.mark.parametrize(
    ("code", "saved_as"), [("KIT", "out/{}.docx"), ("D10", "{}-复点.docx"), ("D11", "签字/{}.docx")]
)
def test_figures_filled_in_with_a_word_processor(code: str, saved_as: str, edited: bool, tmp_path: Path) -> None:
    tally("count", "ballots.xlsx", cwd=a_whole_folder(tmp_path))
    tally("report", "--only", code, "--format", "docx", cwd=tmp_path)
    (paper,) = (tmp_path / "out").glob(f"{code}*.docx")
    (theirs := tmp_path / saved_as.format(paper.stem)).parent.mkdir(exist_ok=True)
    theirs.write_bytes(paper.read_bytes())
    if edited:
        document = Document(str(theirs))
        document.tables[-1].rows[-1].cells[-1].text = "2"
        document.save(str(theirs))
    said = tally("count", "ballots.xlsx", cwd=tmp_path).err
    assert (f"T889  {saved_as.format(paper.stem)}" in said) == edited, said


def test_papers_printed_into_another_folder_are_the_program_s(tmp_path: Path) -> None:
    tally("count", "ballots.xlsx", cwd=a_whole_folder(tmp_path))
    tally("report", "--only", "D10", "--format", "txt", cwd=tmp_path)
    tally("report", "--only", "D11", "--format", "docx", "--out", "打印", cwd=tmp_path)
    assert "T889" not in tally("count", "ballots.xlsx", cwd=tmp_path).err


def test_a_form_is_not_counted_where_it_would_be_printed_over(tmp_path: Path) -> None:
    tally("count", "ballots.xlsx", cwd=a_whole_folder(tmp_path))
    tally("report", "--only", "D10", "--format", "xlsx", cwd=tmp_path)
    (paper,) = (tmp_path / "out").glob("D10*.xlsx")
    assert tally("count", paper, "--json", cwd=tmp_path).codes == {"T889"}
    (tmp_path / "ballots.xlsx").unlink()
    assert tally("count", paper.rename(tmp_path / paper.name), cwd=tmp_path).status == 0
    assert [tally(command, cwd=tmp_path).status for command in ("report", "seal", "verify")] == [0, 0, 0]


@pytest.mark.parametrize("edited", [False, True])
def test_a_sealing_record_filled_in_before_sealing(edited: bool, tmp_path: Path) -> None:
    report = ("report", "--only", "D16", "--format", "docx")
    tally("count", "ballots.xlsx", cwd=a_whole_folder(tmp_path))
    tally(*report, cwd=tmp_path)
    (paper,) = (tmp_path / "out").glob("D16*.docx")
    theirs = with_a_line(paper, "存放在镇党政办") if edited else paper.read_bytes()
    assert [tally(command, cwd=tmp_path).status for command in ("seal", "verify")] == [0, 0]
    assert tally("seal", "--reopen", "--by", "罗白云", "--reason", "补印", cwd=tmp_path).status == 0
    tally(*report, cwd=tmp_path)
    assert [path.read_bytes() for path in tmp_path.glob("改过的文书/*")] == [theirs] * edited


@pytest.mark.parametrize("edited", [False, True])
@pytest.mark.parametrize("out", ["打印", "../U盘"])
def test_a_paper_edited_where_it_was_printed_to(out: str, edited: bool, tmp_path: Path) -> None:
    folder, report = a_whole_folder(tmp_path / "样板镇"), ("report", "--only", "D10", "--format", "xlsx", "--out", out)
    tally("count", "ballots.xlsx", cwd=folder)
    tally(*report, cwd=folder)
    (paper,) = (folder / out).glob("D10*.xlsx")
    if edited:
        book = load_workbook(paper)
        next(cell for row in book.worksheets[0].rows for cell in row if cell.value == 7).value = 2
        book.save(paper)
    theirs = paper.read_bytes()
    assert (f"T889  打印/{paper.name}" in tally("count", "ballots.xlsx", cwd=folder).err) == (edited and out == "打印")
    a_workbook(folder / "ballots.xlsx", {"党委委员": ballot_rows([*TEN[:9], TEN[0]])})
    assert tally("count", "ballots.xlsx", cwd=folder).status == 0
    assert (f"留在 {out}/改过的文书/" in tally(*report, cwd=folder).err) == edited
    assert paper.read_bytes() != theirs
    assert [path.read_bytes() for path in (folder / out).glob("改过的文书/*")] == [theirs] * edited
    assert [tally(command, cwd=folder).status for command in ("seal", "verify")] == [0, 0]


def test_the_usual_folder_named_in_full_is_no_other(tmp_path: Path) -> None:
    tally("count", "ballots.xlsx", cwd=a_whole_folder(tmp_path))
    for ballots in (TEN, [*TEN[:9], TEN[0]]):
        a_workbook(tmp_path / "ballots.xlsx", {"党委委员": ballot_rows(ballots)})
        said = tally("count", "ballots.xlsx", cwd=tmp_path).err
        said += tally("report", "--only", "D11", "--format", "txt", "--out", "打印/../out", cwd=tmp_path).err
        assert "T889" not in said
        assert "别的文件夹" not in said


@pytest.mark.parametrize("edited", [False, True])
@pytest.mark.parametrize("first", ["out", "打印"])
def test_a_folder_of_papers_that_was_copied(first: str, edited: bool, tmp_path: Path) -> None:
    folder, report = a_whole_folder(tmp_path / "样板镇"), ("report", "--only", "D11", "--format", "txt", "--out")
    tally("count", "ballots.xlsx", cwd=folder)
    tally(*report, first, cwd=folder)
    (paper,) = Path(shutil.copytree(folder / first, tmp_path / "U盘")).glob("D11*")
    paper.write_bytes(theirs := paper.read_bytes() + "监票人：罗白云".encode() * edited)
    tally(*report, "../U盘", cwd=folder)
    assert [path.read_bytes() for path in tmp_path.glob("U盘/改过的文书/*")] == [theirs] * edited


@pytest.mark.parametrize("edited", [False, True])
def test_a_paper_edited_before_the_count(edited: bool, tmp_path: Path) -> None:
    report = ("report", "--only", "D4", "--format", "docx", "--out", "会前")
    tally(*report, cwd=a_whole_folder(tmp_path))
    (paper,) = (tmp_path / "会前").glob("D4*")
    theirs = with_a_line(paper, "本办法由大会主席团解释。") if edited else paper.read_bytes()
    assert ("留在 会前/改过的文书/" in tally(*report, cwd=tmp_path).err) == edited
    assert [path.read_bytes() for path in tmp_path.glob("会前/改过的文书/*")] == [theirs] * edited
