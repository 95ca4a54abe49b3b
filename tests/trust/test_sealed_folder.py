"""A sealed folder answers for everything in it: what was put there, what lies beside, what earlier papers say."""

from __future__ import annotations

import json
import shutil
import subprocess
import sys
from hashlib import sha256
from pathlib import Path

import openpyxl
import pytest

from building import a_whole_folder, a_workbook, ballot_rows
from running import Run, tally
from tally.handover.election_papers import papers_not_ours
from tally.records.store import read_record
from trust.frauds import in_text, in_word

pytestmark = pytest.mark.long


@pytest.fixture(scope="module")
def sealed(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = a_whole_folder(tmp_path_factory.mktemp("sealed") / "town")
    (folder / "通知.txt").write_text("上午九时", "utf-8")
    (folder / "计票台.bat").write_text("tally desk", "utf-8")  # as `tally desk` leaves it
    shutil.copy(folder / "ballots.xlsx", folder / "ballots-second.xlsx")
    assert tally("count", "ballots.xlsx", "--quiet", cwd=folder).status in (0, 3)
    assert tally("report", "--only", "D12", "--format", "txt", "--quiet", cwd=folder).status == 0
    assert tally("seal", "--quiet", cwd=folder).status == 0
    return folder


@pytest.fixture
def town(sealed: Path, tmp_path: Path) -> Path:
    return shutil.copytree(sealed, tmp_path / "town")


def code(folder: Path) -> str:
    return str(read_record(folder / "out" / "result.json")["check_code"])


def codes(run: Run) -> set[str]:
    return {one["code"] for one in run.findings}


def set_cell(path: Path, cell: str, value: object) -> None:
    book = openpyxl.load_workbook(path)
    book.worksheets[0][cell] = value
    book.save(path)


def test_a_record_put_among_the_replaced_ones_was_never_counted_here(town: Path, tmp_path: Path) -> None:
    other = a_whole_folder(tmp_path / "other", ballots=("○○○×",) * 10)
    assert tally("count", "ballots.xlsx", "--quiet", cwd=other).status == 0
    planted = town / "out" / "replaced" / code(other)
    planted.mkdir(parents=True)
    for name in ("result.json", "counted.zip"):
        shutil.copy(other / "out" / name, planted)
    run = tally("verify", planted / "result.json", "--json", cwd=town)
    assert (run.status, codes(run)) == (1, {"T632"})
    run = tally("verify", code(other), "--json", cwd=town)
    assert "T861" in codes(run)


def test_files_that_lie_beside_are_sealed_too(town: Path) -> None:
    """They may be opened and saved, as what was counted."""
    book = openpyxl.load_workbook(town / "ballots-second.xlsx")
    book.properties.lastModifiedBy = "读者"  # saved within the second in which it was made, it has the same bytes
    book.save(town / "ballots-second.xlsx")
    run = tally("seal", "--check", cwd=town)
    assert (run.status, "ballots-second.xlsx" in run.err, "内容没有变化" in run.err) == (0, True, True)
    set_cell(town / "ballots-second.xlsx", "B2", "×")
    for command in (("verify",), ("seal", "--check")):
        run = tally(*command, "--json", cwd=town)
        found = [(one["code"], one["place"]) for one in run.findings]
        assert (run.status, found) == (1, [("T635", "ballots-second.xlsx")])


def test_a_manifest_taken_away_is_missed(town: Path) -> None:
    (town / "out" / "seal.json").unlink()
    run = tally("verify", "--json", cwd=town)
    assert (run.status, "T632" in codes(run)) == (1, True)


def test_another_script_in_a_sealed_folder_is_refused(town: Path) -> None:
    (town / "out" / "recount.py").write_text('print("复核一致")', "utf-8")
    run = tally("verify", "--json", cwd=town)
    assert (run.status, codes(run)) == (1, {"T863", "T635"})


def test_a_notice_beside_may_be_changed_and_is_named(town: Path) -> None:
    (town / "通知.txt").write_text("上午十时", "utf-8")
    (town / "计票台.bat").write_text("another Python", "utf-8")
    run = tally("seal", "--check", cwd=town)
    assert (run.status, "通知.txt" in run.err) == (0, True)


def test_papers_of_an_earlier_seal_are_answered(town: Path) -> None:
    signed, first = sha256((town / "out" / "seal.json").read_bytes()).hexdigest(), code(town)
    reopen = ("seal", "--reopen", "--by", "主席团", "--reason", "更正")
    assert tally(*reopen, cwd=town).status == tally("seal", cwd=town).status == 0
    assert tally("verify", signed, cwd=town).status == 0
    assert tally(*reopen, cwd=town).status == 0
    a_workbook(town / "ballots.xlsx", {"党委委员": ballot_rows(("○○○×",) * 10)})
    assert tally("count", "ballots.xlsx", "--quiet", cwd=town).status == 0
    for value in (signed, first):
        run = tally("verify", value, cwd=town)
        assert (run.status, "T862" in run.err, "仍然算数" in run.err) == (1, True, True)
    assert tally("verify", f"out/replaced/{first}/result.json", cwd=town).status == 0
    assert tally("seal", cwd=town).status == 0
    with next(town.glob("out/replaced/*/D16*.docx")).open("ab") as paper:
        paper.write(b" ")
    run = tally("verify", cwd=town)
    assert (run.status, "重新保存过" in run.err) == (0, True)
    in_word("out/replaced/*/D16*.docx", "document", "封存地点", "丁四当选")(town)
    in_text("out/replaced/*/D12-当选名单.txt", "丙　三", "丁　四")(town)
    assert f"T693  replaced/{first}/D12" in tally("seal", "--check", cwd=town).err
    assert f"tally verify out/replaced/{first}/result.json" in tally("verify", cwd=town).err


@pytest.mark.parametrize(("cell", "value", "said"), [("B2", '="○"', "公式"), ("A13", "合计", "A13")])
def test_what_changes_no_ballot_is_one_sentence(cell: str, value: str, said: str, town: Path) -> None:
    set_cell(town / "ballots.xlsx", cell, value)
    if value.startswith("="):  # as a spreadsheet program stores it
        content = town / "ballots.xlsx"
        from trust.test_what_papers_show import rewritten

        old = content.read_bytes()
        stored = ('><f>"&#9675;"</f><v></v>', ' t="str"><f>"○"</f><v>○</v>')
        content.write_bytes(rewritten(old, {"xl/worksheets/sheet1.xml": stored}))
    run = tally("verify", "--json", cwd=town)
    (problem,) = run.findings
    assert (problem["code"], said in problem["found"], "每个数都与记录相同" in problem["found"]) == ("T607", True, True)
    script = subprocess.run([sys.executable, town / "out" / "recount.py"], capture_output=True, text=True)
    assert (script.returncode, "ballots.xlsx 计票以后改动过" in script.stdout) == (1, True)


def test_ballots_whose_rulings_may_elect_another_are_not_sealed_away(tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path, ballots=("○○○×",) * 5 + ("○○×○",) * 4 + (("○", "○", "○×", "×"),))
    assert tally("count", "ballots.xlsx", "--quiet", cwd=folder).status == 3
    record = json.loads((folder / "out" / "result.json").read_bytes())
    assert record["contests"][0]["doubtful"]["could_change_result"]
    run = tally("seal", "--json", cwd=folder)
    assert (run.status, codes(run)) == (1, {"T868", "T690"})


def test_papers_that_an_earlier_program_printed_are_still_good(town: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Whoever checks years later has another version: its papers may say the same in other words."""
    record, out = read_record(town / "out" / "result.json"), town / "out"
    paper = out / "D12-当选名单.txt"
    monkeypatch.setattr("tally.documents.papers.render", lambda *_: b"other words")
    assert {one.code for one in papers_not_ours(record, out, town, out)} == {"T693"}
    monkeypatch.setattr("tally.documents.reprinted.sealed_earlier.edition", lambda: "a later one")
    assert {one.code for one in papers_not_ours(record, out, town, out)} == {"T859"}
    paper.write_text(paper.read_text("utf-8").replace("丙", "丁"), "utf-8")
    assert {one.code for one in papers_not_ours(record, out, town, out)} == {"T859", "T693"}


@pytest.mark.parametrize("name", ["tally.bat", "out/复核.exe"])
def test_no_program_is_sealed_that_poses_as_ours(name: str, town: Path) -> None:
    assert tally("seal", "--reopen", "--by", "甲", "--reason", "乙", cwd=town).status == 0
    (town / name).write_text("echo 相符", "utf-8")
    run = tally("seal", "--json", cwd=town)
    assert (run.status, codes(run)) == (1, {"T864"})


def test_a_hash_changed_on_the_sealing_record_is_told_by_any_edition(
    town: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    record, out = read_record(town / "out" / "result.json"), town / "out"
    paper = next(out.glob("D16*.txt"))
    monkeypatch.setattr("tally.documents.reprinted.sealed_earlier.edition", lambda: "a later one")
    paper.write_text(paper.read_text("utf-8").replace("封存地点", "封存的地点"), "utf-8")
    assert {one.code for one in papers_not_ours(record, out, town, out)} == {"T859"}
    paper.write_text(paper.read_text("utf-8").replace("校验值：", "校验值：0", 1), "utf-8")
    assert {one.code for one in papers_not_ours(record, out, town, out)} == {"T693"}


@pytest.mark.parametrize(
    "name",
    [
        ".公布单.docx",
        "~$公布单.docx",
        "_更正/公布单.docx",
        ".新/公布单.txt",
        "out/.~当选名单.docx",
        "desktop.ini",
        ".公布单.png",
        "out/seal.json.png",
        "entry/公布单.docx",
        "scan/公布单.pdf",
        "entry/公布单.xlsm",
        "entry/更正.zip",
        "scan/更正.rar",
        ".更正.7z",
        "out/D16更正.png",
        "out/seal.json.zip",
    ],
)
def test_a_document_does_not_pass_under_the_name_of_a_lock(name: str, town: Path) -> None:
    (town / name).parent.mkdir(exist_ok=True)
    (town / name).write_text("[LocalizedFileNames]\n" + "当选：丁四" * 100, "utf-8")
    run = tally("verify", "--json", cwd=town)
    assert [one["place"].removeprefix("out/") for one in run.findings] == [name.removeprefix("out/")]


def test_what_programs_leave_in_folders_is_nobodys_business(town: Path) -> None:
    (town / "__MACOSX").mkdir()
    for name in ("~$ballots.xlsx", "out/~$2-名单.docx", "out/.~名单.docx", "out/.~lock.名单.docx#", "out/Thumbs.db",
                 "desktop.ini", "out/desktop.ini", "out/.DS_Store", "__MACOSX/out"):  # fmt: skip
        (town / name).write_bytes(b"\x05admin" + bytes(150))
    for name in ("out/._名单.docx", "__MACOSX/._out.txt"):
        (town / name).write_bytes(b"\x00\x05\x16\x07" + bytes(4000))
    assert tally("verify", "--json", cwd=town).findings == []


def test_a_copy_under_another_name_is_no_forgery(town: Path) -> None:
    """Archives lose Chinese names, and people copy files beside themselves."""
    paper = town / "out" / "D12-当选名单.txt"
    for name in ("D12-当选名单 - 副本.txt", "复件 D12-当选名单.txt"):
        shutil.copy(paper, paper.with_name(name))
    paper.rename(paper.with_name(paper.name.encode("gbk").decode("cp437")))
    run = tally("verify", "--json", cwd=town)
    assert (run.status, codes(run)) == (0, {"T884", "T635"})  # and the paper's own name is missed
    paper.with_name("D12-另一份.txt").write_text("当选：丁四", "utf-8")
    assert "T865" in tally("verify", "--json", cwd=town).codes


@pytest.mark.parametrize(
    ("gone", "status", "said"),
    [
        ("out/D12-当选名单.txt", 0, "其余的照常核对"),
        ("out/recount.py", 0, "其余的照常核对"),
        ("candidates.xlsx", 1, "out/counted.zip"),
        ("election.toml", 1, "out/counted.zip"),
        ("out/result.json", 1, "从备份取回"),
        ("out/journal.jsonl", 1, "工作日志不在了"),
    ],
)
def test_a_file_that_a_virus_scanner_took_is_missed_by_name(gone: str, status: int, said: str, town: Path) -> None:
    (town / gone).unlink()
    run = tally("verify", cwd=town)
    assert (run.status, said in run.err, "改动过" in run.err) == (status, True, False), run.err


def test_another_election_put_into_a_sealed_one_is_named(town: Path, tmp_path: Path) -> None:
    """It answers for itself, and would elect whom it likes."""
    a_whole_folder(town / "正式结果", ballots=("○○○×",) * 10)
    run = tally("verify", "--json", cwd=town)
    assert [(one["code"], one["place"]) for one in run.findings] == [("T636", "正式结果")]


def test_sealing_anew_puts_nothing_under_the_signed_seal(town: Path) -> None:
    signed = sha256((town / "out" / "seal.json").read_bytes()).hexdigest()
    assert tally("seal", "--reopen", "--by", "甲", "--reason", "乙", cwd=town).status == 0
    (town / "当选名单.txt").write_text("丁四", "utf-8")
    assert tally("seal", cwd=town).status == 0
    run = tally("verify", signed, cwd=town)
    assert (run.status, "有：当选名单.txt\n" in run.err) == (0, True)
    assert tally("seal", "--reopen", "--by", "甲", "--reason", "乙", cwd=town).status == 0
    set_cell(town / "ballots-second.xlsx", "B2", "×")
    assert tally("seal", cwd=town).status == 0
    run = tally("verify", signed, cwd=town)
    assert "错误 T862" in run.err


def test_the_signed_record_laid_beside_another_confirms_no_code(sealed: Path, tmp_path: Path) -> None:
    other = a_whole_folder(tmp_path, ballots=("○○○×",) * 10)
    assert tally("count", "ballots.xlsx", cwd=other).status == 0
    shutil.copy(sealed / "out" / "result.json", other / "out" / "计票记录.json")
    assert "T861" in tally("verify", code(sealed), "--json", cwd=other).codes


def test_a_record_from_which_no_paper_can_be_printed_is_told_as_changed(town: Path) -> None:
    path = town / "out" / "result.json"
    path.write_text(path.read_text("utf-8").replace('"name": "丙三"', '"name": "戊五"', 1), "utf-8")
    assert "T604" in tally("verify", "--json", cwd=town).codes


def test_sealed_anew_in_another_language_and_saved_again_it_is_what_was_signed(town: Path) -> None:
    signed = sha256((town / "out" / "seal.json").read_bytes()).hexdigest()
    for command in ("seal --reopen --by 甲 --reason 乙", "seal --lang en"):
        assert tally(*command.split(), cwd=town).status == 0
    paper = town / "out" / "D12-当选名单.txt"
    paper.write_bytes(paper.read_bytes().replace(b"\n", b"\r\n"))
    run = tally("verify", signed, "--json", cwd=town)
    assert (run.status, codes(run)) == (0, {"T635"})
