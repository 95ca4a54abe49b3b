"""What a paper that was signed before a recount still vouches for, and what a recount cannot slip under it."""

from __future__ import annotations

import io
import zipfile
from hashlib import sha256
from pathlib import Path

import pytest
from openpyxl import load_workbook

from building import TEN, a_whole_folder, a_workbook, ballot_rows
from running import tally
from tally.records.originals import not_originals
from tally.records.store import read_record

pytestmark = pytest.mark.long

RULING = '[[ruling]]\ncontest="党委委员"\nballot=5\ncolumn=""\nread_as="void"\nby="罗白云"\nreason="破损"\n'


def counted(folder: Path) -> str:
    return str(tally("count", "ballots.xlsx", "--json", cwd=folder).json["check_code"])


def resave(path: Path, note: str = "") -> None:
    book = load_workbook(path)
    book.worksheets[0]["K1"] = note or None
    book.properties.creator = "another"
    book.save(path)


@pytest.mark.parametrize("file", ["election.toml", "candidates.xlsx"])
def test_words_written_since_are_not_vouched_for(tmp_path: Path, file: str) -> None:
    signed = counted(a_whole_folder(tmp_path))
    if file.endswith(".toml"):
        (tmp_path / file).write_text((tmp_path / file).read_text("utf-8") + "# 大会通过的是4名\n", "utf-8")
    else:
        resave(tmp_path / file, "实得")
    assert counted(tmp_path) != signed
    run = tally("verify", signed, cwd=tmp_path)
    assert (run.status, f"改动过的文件：{file}" in run.err) == (1, True)


def test_a_file_merely_saved_is_of_the_record_that_still_stands(tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path)
    for first in ("○○×○", "○×○○", "×○○○", "○○○×"):  # whatever order their codes come in
        a_workbook(folder / "ballots.xlsx", {"党委委员": ballot_rows([first, *TEN[1:]])})
        counted(folder)
    signed = sha256((folder / "candidates.xlsx").read_bytes()).hexdigest()
    resave(folder / "candidates.xlsx")
    counted(folder)
    run = tally("verify", signed, cwd=folder)
    assert (run.status, "那以后重新保存过 candidates.xlsx" in run.out) == (0, True)


def test_a_ruling_that_a_correction_brought_is_on_the_announcement(tmp_path: Path) -> None:
    counted(a_whole_folder(tmp_path))
    (tmp_path / "rulings.toml").write_text(RULING, "utf-8")
    counted(tmp_path)
    tally("report", "--only", "D22", "--format", "txt", cwd=tmp_path)
    assert "这次新作的裁定：党委委员 票号5" in next(tmp_path.glob("out/D22*.txt")).read_text("utf-8")


def test_an_archive_joined_to_the_originals(tmp_path: Path) -> None:
    counted(a_whole_folder(tmp_path))
    record, kept, forged = read_record(tmp_path / "out" / "result.json"), tmp_path / "out" / "counted.zip", io.BytesIO()
    assert not_originals(record, kept.parent) == ()
    with zipfile.ZipFile(forged, "w") as archive:
        archive.writestr("ballots.csv", "○")
    kept.write_bytes(forged.getvalue() + kept.read_bytes())
    assert not_originals(record, kept.parent) == ("counted.zip",)


def test_a_record_without_its_election_says_what_was_verified(tmp_path: Path) -> None:
    counted(a_whole_folder(tmp_path))
    figures = tally("verify", "--json", cwd=tmp_path).json["figures"]
    (tmp_path / "election.toml").unlink()
    run = tally("verify", "out/result.json", "--json", cwd=tmp_path)
    assert (run.status, "out/ 外面的文件没有核对" in run.err) == (0, True)
    assert run.json["figures"] == figures > 0


def test_an_older_journal_does_not_deny_a_correction(tmp_path: Path) -> None:
    first, journal = counted(a_whole_folder(tmp_path)), tmp_path / "out" / "journal.jsonl"
    backup = journal.read_bytes()
    (tmp_path / "rulings.toml").write_text(RULING, "utf-8")
    signed = counted(tmp_path)
    journal.write_bytes(backup)
    assert f"out/replaced/ 里却有 {first}" in tally("verify", signed, cwd=tmp_path).out
