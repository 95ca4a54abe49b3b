"""A second entry, a roster or a list of candidates that shows other ballots or votes than were counted."""

from __future__ import annotations

import subprocess
import sys
from hashlib import sha256
from pathlib import Path

import pytest

from building import NAMES, TEN, a_whole_folder, a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long
OTHER = ballot_rows(("○○×○",) * 6 + TEN[6:])
PEOPLE = [("姓名", "身份"), *((name, "正式党员") for name in (*NAMES, *(f"代表{one}" for one in "甲乙丙丁戊己")))]


def verified(town: Path, *more: str) -> str:
    assert tally("count", "ballots.xlsx", *more, cwd=town).status == 0
    return tally("verify", cwd=town).err


def test_a_range_of_the_second_entry_is_named(tmp_path: Path) -> None:
    a_workbook(a_whole_folder(tmp_path) / "乙.xlsx", {"党委委员": [*OTHER, *[()] * 88, *ballot_rows(TEN)]})
    assert "范围：乙.xlsx#党委委员!A100:I110" in verified(tmp_path, "--second", "乙.xlsx#党委委员!A100:I110")


def test_the_sheet_that_was_not_compared_is_the_one_named(tmp_path: Path) -> None:
    a_workbook(a_whole_folder(tmp_path) / "乙.xlsx", {"党委委员": OTHER, "Sheet2": ballot_rows(TEN)})
    said = verified(tmp_path, "--second", "乙.xlsx#Sheet2")
    assert ("T697  乙.xlsx › 党委委员" in said, "T697  乙.xlsx › Sheet2" in said) == (True, False)


@pytest.mark.parametrize("sheet", ["", "计票结果", "党委委员"])
def test_a_further_sheet_of_the_roster(sheet: str, tmp_path: Path) -> None:
    votes = {sheet: [("姓名", "赞成"), *zip(NAMES, (9, 10, 3, 7), strict=True)]} if sheet else {}
    a_workbook(a_whole_folder(tmp_path) / "roster.xlsx", {"名册": PEOPLE, **votes})
    said = verified(tmp_path)
    assert (f"T697  roster.xlsx › {sheet}" in said, "› 名册" in said) == (bool(sheet), False)


@pytest.mark.parametrize(("ballots", "named"), [(10, True), (1, False)])
def test_ballots_in_the_list_of_candidates(ballots: int, named: bool, tmp_path: Path) -> None:
    settings = a_whole_folder(tmp_path) / "election.toml"
    lines = settings.read_text("utf-8").splitlines()
    lines = ['candidates = "名单.xlsx"' if line.startswith("candidates") else line for line in lines]
    settings.write_text("\n".join(lines), "utf-8")
    turned = [*zip(*OTHER[: ballots + 1], strict=True)]
    a_workbook(tmp_path / "名单.xlsx", {"党委委员": [("姓名", *turned[0][1:]), *turned[1:5]]})
    assert ("里面的符号没有计入" in verified(tmp_path)) == named


def test_the_hash_of_a_file_that_was_sealed_along_and_renamed(tmp_path: Path) -> None:
    first = a_workbook(a_whole_folder(tmp_path) / "甲.xlsx", {"党委委员": ballot_rows(TEN), "说明": [("甲",)]})
    verified(tmp_path)
    assert tally("seal", cwd=tmp_path).status == 0
    digest = sha256(first.rename(tmp_path / "柳青.xlsx").read_bytes()).hexdigest()[:16]
    run = tally("verify", digest, cwd=tmp_path)
    assert (run.status, "它现在叫“柳青.xlsx”" in run.out) == (0, True)


def test_the_recount_of_a_layout_that_it_cannot_read_misses_no_ballots(tmp_path: Path) -> None:
    turned = [*zip(*ballot_rows(TEN, ("票号", *NAMES)), strict=True)]
    a_workbook(a_whole_folder(tmp_path) / "ballots.xlsx", {"党委委员": turned})
    verified(tmp_path)
    said = subprocess.run([sys.executable, "out/recount.py"], cwd=tmp_path, capture_output=True, check=True).stdout
    assert ("本程序读不全它" in said.decode(), "少了票" in said.decode()) == (True, False)


@pytest.mark.parametrize(
    ("slip", "misspelt", "asked"), [("钱晩晴", 2, True), ("钱晴晚", 2, True), ("钱晩晴", 0, False)]
)
def test_a_name_written_in_whose_second_spelling_decides(slip: str, misspelt: int, asked: bool, tmp_path: Path) -> None:
    names = [*[slip] * misspelt, *["钱晚晴"] * (7 - misspelt)]
    marks = ["×○○×"] * 3 + ["○×○×"] + ["○○××"] * 3
    a_whole_folder(tmp_path, [*((*row, name, "○") for row, name in zip(marks, names, strict=True)), *TEN[:2], "○○××"])
    tally("count", "ballots.xlsx", cwd=tmp_path)
    assert ("要是“钱晚晴”写错的" in tally("verify", cwd=tmp_path).err) == asked
    tally("report", "--only", "D22", "--format", "txt", cwd=tmp_path)
    printed = "".join(word for paper in tmp_path.glob("out/D22*") for word in paper.read_text("utf-8").split())
    assert (f"“{slip}”的2票要是“钱晚晴”写错的，当选人就不同；现在是按两个人计的" in printed) == asked


@pytest.mark.parametrize("sealed", [False, True])
def test_a_paper_behind_another_document(sealed: bool, tmp_path: Path) -> None:
    verified(a_whole_folder(tmp_path))
    assert tally("report", "--format", "docx", cwd=tmp_path).status == 0
    assert not sealed or tally("seal", cwd=tmp_path).status == 0
    paper = next(tmp_path.glob("out/D12*.docx"))
    paper.write_bytes(rb"{\rtf1 somebody else}" + paper.read_bytes())
    run = tally("verify" if sealed else "seal", cwd=tmp_path)
    assert (run.status, f"T693  {paper.name}" in run.err) == (1, True)
