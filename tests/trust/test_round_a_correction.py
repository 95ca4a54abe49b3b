"""A correction is told as what it was: files that were merely saved, rulings and added ballots each by their name."""

from __future__ import annotations

from hashlib import sha256
from pathlib import Path

import pytest

from building import TEN, a_whole_folder, a_workbook, ballot_rows
from running import tally
from trust.frauds import in_book

pytestmark = pytest.mark.long

RULING = '[[ruling]]\ncontest="committee"\nballot="10"\ncolumn="丁四"\nread_as="{}"\nby="监票人"\nreason="看清了"\n'
REOPEN = "seal --reopen --by 甲 --reason 乙"


def run(folder: Path, *lines: str) -> None:
    for line in lines:
        assert (done := tally(*line.split(), cwd=folder)).status == 0, done.err


def announced(folder: Path) -> str:
    run(folder, "count ballots.xlsx", "report --only D22 --format txt")
    return (folder / "out/D22-公布单.txt").read_text("utf-8")


@pytest.mark.parametrize("saved", [True, False])
def test_a_list_that_was_saved_before_a_ballot_was_corrected(saved: bool, tmp_path: Path) -> None:
    run(a_whole_folder(tmp_path), "count ballots.xlsx")
    digest = sha256((tmp_path / "candidates.xlsx").read_bytes()).hexdigest()
    in_book("candidates.xlsx", lambda sheet: setattr(sheet.sheet_view, "zoomScale", 120))(tmp_path)
    in_book("candidates.xlsx", lambda sheet: saved or sheet.cell(1, 2, "性别"))(tmp_path)
    in_book("ballots.xlsx", lambda sheet: sheet.cell(2, 2, "×"))(tmp_path)
    for text in (announced(tmp_path), tally("diff", cwd=tmp_path).out):
        assert ("candidates.xlsx 只是重新保存过" in text) == saved
    assert (tally("verify", digest, cwd=tmp_path).status == 0) == saved


def test_a_ruling_that_was_revised(tmp_path: Path) -> None:
    a_whole_folder(tmp_path, (*TEN[:9], "×○○?"))
    for read_as in ("abstain", "oppose"):
        (tmp_path / "rulings.toml").write_text(RULING.format(read_as), "utf-8")
        run(tmp_path, "count ballots.xlsx")
    assert "这次新作的裁定：党委委员 票号10：丁四认定为不赞成" in tally("diff", cwd=tmp_path).out


def test_what_a_forgotten_ballot_brought(tmp_path: Path) -> None:
    run(a_whole_folder(tmp_path, TEN[:9], present=10), "count ballots.xlsx --collected 9")
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": ballot_rows(TEN)})
    assert "变了的赞成票：乙二 9→10、丙三 6→7" in announced(tmp_path)


def test_a_signed_seal_does_not_vouch_for_looks_that_came_with_a_reopening(tmp_path: Path) -> None:
    run(a_whole_folder(tmp_path), "count ballots.xlsx", "seal")
    signed = sha256((tmp_path / "out/seal.json").read_bytes()).hexdigest()
    run(tmp_path, REOPEN, "seal", f"verify {signed}", REOPEN)
    in_book("ballots.xlsx", lambda sheet: sheet.parent.create_sheet("丁四当选"))(tmp_path)
    run(tmp_path, "seal")
    assert tally("verify", signed, cwd=tmp_path).status == 1


def test_a_saved_proof_is_held_against_the_originals(tmp_path: Path) -> None:
    run(a_whole_folder(tmp_path), "count ballots.xlsx", "seal")
    in_book("out/proof.xlsx", lambda sheet: None)(tmp_path)
    in_book("ballots.xlsx", lambda sheet: sheet.cell(2, 2, "×"))(tmp_path)
    found = tally("seal", "--check", "--json", cwd=tmp_path).findings
    assert {one["place"]: one["severity"] for one in found} == {"ballots.xlsx": "error", "out/proof.xlsx": "warning"}


def test_two_headings_that_had_changed_places(tmp_path: Path) -> None:
    run(a_whole_folder(tmp_path, ["○○○×"] * 20 + ["×○○○"] * 2 + ["○○×○"] * 8), "count ballots.xlsx")
    in_book("ballots.xlsx", lambda sheet: [sheet.cell(1, 4, "丁四"), sheet.cell(1, 5, "丙三")])(tmp_path)
    assert "票号1—20、23—30：丙三、丁四两列的符号对调；其余2张未改" in announced(tmp_path)
