"""No file or folder answers for another one of the same name or the same record, and no manifest for a workbook."""

from __future__ import annotations

import shutil
from collections.abc import Callable
from pathlib import Path
from typing import Any

import docx
import openpyxl
import pytest

from building import edit_settings
from running import count_by_hand, tally
from tally.handover import sealing
from tally.records import journal
from tally.records.seal import sealing_figures
from tally.records.succession import succession
from trust.frauds import a_font_of_signs, in_book, in_cell
from trust.test_answers import said
from trust.test_later_votes import REVOTE, answer, code, town, voted_twice
from trust.test_recount import ROOT

__all__ = ["town", "voted_twice"]
pytestmark = pytest.mark.long


@pytest.fixture
def congress(tmp_path: Path) -> Path:
    folder = shutil.copytree(ROOT / "sample_ballots/congress", tmp_path / "c", ignore=shutil.ignore_patterns("out"))
    for words in ("count ballots.xlsx", "report --only D22 --format docx", "seal"):
        assert tally(*words.split(), cwd=folder).status == 0
    return folder


def test_a_second_folder_of_a_revote_is_named_and_may_tell_of_no_other_corrections(town: Path) -> None:
    twin = shutil.copytree(town / REVOTE, town / "next/twin")
    assert f"在 {REVOTE} 里还有一份" in said(town)
    assert answer(town, "verify")[0] == 0
    shutil.rmtree(twin / "out")
    in_cell("ballots.xlsx", 0, "C13", "×")(twin)
    assert count_by_hand("ballots.xlsx", cwd=twin).status == 0
    shutil.copy(town / REVOTE / "ballots.xlsx", twin)
    assert count_by_hand("ballots.xlsx", cwd=twin).status == 0
    assert answer(town, "verify")[0] == 1
    assert f"这里写的更正与 {REVOTE} 的不同" in said(town)


def test_the_sealing_record_of_a_later_vote_is_asked_for_too(town: Path) -> None:
    first, later = (sealing_figures(folder / "out")["journal"] for folder in (town, town / REVOTE))
    assert f"后来的投票（{REVOTE}）另有封存单" in said(town, first)
    assert "还没有与纸对照" not in said(town, first, later)


def test_the_first_votes_ballots_are_not_taken_for_those_that_a_revote_has_lost(town: Path) -> None:
    (town / REVOTE / "ballots.xlsx").rename(town / REVOTE / "重新投票.xlsx")
    for told in (said(town), said(town, REVOTE)):
        assert ("改了名字或位置" in told, "改动过" in told) == (True, False)


def test_a_true_paper_in_out_does_not_vouch_for_a_file_of_that_name_beside_it(congress: Path) -> None:
    for home in ("公布", "out/公布"):
        (congress / home).mkdir()
        shutil.copy(congress / "out/D22-公布单.docx", congress / home)
    (congress / "公布/D22-公布单.docx").write_bytes(b"another")
    found = {one["place"]: one["code"] for one in tally("verify", "--json", cwd=congress).findings}
    assert (found["out/公布/D22-公布单.docx"], found["公布/D22-公布单.docx"]) == ("T884", "T636")


@pytest.mark.parametrize(
    ("change", "code", "named"),
    [
        (in_cell("out/proof.xlsx", 0, "A2", "另有裁定"), "T693", "核对!A2"),
        (in_book("out/proof.xlsx", a_font_of_signs), "T854", "MT Extra"),
    ],
)
def test_a_false_proof_is_named_though_it_was_sealed(
    change: Callable[[Path], None], code: str, named: str, town: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    write = sealing.write_proof

    def falsely(*given: Any) -> Path | None:
        path = write(*given)
        change(town)
        return path

    assert tally("seal", "--reopen", "--by", "甲", "--reason", "乙", cwd=town).status == 0
    monkeypatch.setattr(sealing, "write_proof", falsely)
    sealing.seal_election(town / "out", town / "election.toml", "zh")
    for command in ("verify", "seal --check"):
        run = tally(*command.split(), cwd=town)
        assert (run.status, f"{code}  out/proof.xlsx" in run.err, named in run.err) == (1, True, True)


@pytest.mark.parametrize("sheet", ["党委委员", "纪委委员"])
@pytest.mark.parametrize("renamed", [True, False])
def test_one_of_two_sheets_renamed_or_deleted_has_an_answer(congress: Path, sheet: str, renamed: bool) -> None:
    book = openpyxl.load_workbook(congress / "ballots.xlsx")
    book[sheet].title = "已核"
    if not renamed:
        del book["已核"]
    book.save(congress / "ballots.xlsx")
    told = said(congress)
    assert "用留存的原件重数，与记录没有出入" in told
    assert (f"只改了工作表的名称 {sheet}→已核" in told) == renamed


@pytest.mark.parametrize("lost", ["seal.json", "counted.zip"])
def test_a_slip_in_a_workbook_never_outweighs_the_signed_figures(town: Path, lost: str) -> None:
    (town / "out" / lost).unlink()
    for cell in ("B2", "C3", "D4"):
        in_cell("ballots.xlsx", 0, cell, "")(town)
    told = said(town)
    assert ("T608" in told, "以重新计票为准" in told) == (True, False)
    assert ("用留存的原件重数，与记录没有出入" in told) == (lost == "seal.json")


def test_the_hash_of_a_script_that_mail_took_out_is_known(town: Path) -> None:
    value = journal.sha256(town / "out/recount.py")[:16]
    (town / "out/recount.py").unlink()
    assert f"{value} 是封存清单里 recount.py 的校验值" in said(town, value)


def test_after_a_harmless_recount_the_revote_stands_and_the_new_announcement_is_not_the_signed_one(town: Path) -> None:
    old = code(town)
    tally("seal", "--reopen", "--by", "甲", "--reason", "乙", cwd=town)
    book = openpyxl.load_workbook(town / "ballots.xlsx")
    book.properties.creator = "丙"
    book.save(town / "ballots.xlsx")
    told = tally("count", "ballots.xlsx", cwd=town).err
    assert ("它仍然算数" in told, "收回后来各次投票的文书" in told) == (True, False)
    assert f"没有人担保，以签了字的为准；按这个文件夹，替换过的记录依次是 {old}。" in said(town, old)


@pytest.mark.parametrize("words", ["丙惊蛰当选", "../../x", "\0"])
def test_words_in_a_codes_place_in_the_journal_reach_no_paper(town: Path, words: str) -> None:
    journal.append(town / "out", [journal.Act("replaced", {}, {"old": words, "new": code(town)})])
    assert [old for old, _ in succession(town / "out")] == ["XXXX"]
    assert "不符" in said(town)


def test_of_a_file_that_several_records_share_the_last_one_answers(town: Path) -> None:
    later = town / REVOTE
    value = journal.sha256(later / "election.toml")[:16]
    tally("seal", "--reopen", "--by", "甲", "--reason", "乙", cwd=later)
    in_cell("ballots.xlsx", 0, "C13", "×")(later)
    assert count_by_hand("ballots.xlsx", cwd=later).status == 0
    edit_settings(later, ("schema = 1", "schema = 1  # 改过"))
    assert count_by_hand("ballots.xlsx", cwd=later).status == 0
    assert "与现在的相比，得票和当选人都相同" in said(later, value)


def test_an_empty_line_more_is_told_from_other_words(congress: Path) -> None:
    for added, same in (("", True), ("又", False)):
        paper = docx.Document(str(path := congress / "out/D22-公布单.docx"))
        paper.add_paragraph(added)
        paper.save(str(path))
        assert ("字和先后都与打印的相同" in said(congress)) == same


def test_the_announcement_says_whom_a_correction_unseated(town: Path) -> None:
    later = town / REVOTE
    for cells, changed in ((["B13"], False), (["B2", "B3", "C2", "C3"], True)):
        tally("seal", "--reopen", "--by", "甲", "--reason", "乙", cwd=later)
        for cell in cells:
            in_cell("ballots.xlsx", 0, cell, "○" if cell in ("B2", "B3") else "×")(later)
        in_cell("ballots.xlsx", 0, "B13", "○" if changed else "×")(later)
        assert count_by_hand("ballots.xlsx", cwd=later).status == 0
        assert tally("report", "--only", "D22", "--format", "txt", cwd=later).status == 0
        paper = (later / "out/D22-公布单.txt").read_text("utf-8")
        assert ("不再当选的：甲立春；新当选的：丙惊蛰。" in paper, "这次更正改变了" in paper) == (changed, changed)
