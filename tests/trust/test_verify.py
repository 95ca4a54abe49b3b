"""`tally verify`: a record holds, or it is said exactly where not."""

from __future__ import annotations

import json
import shutil
import subprocess
import sys
from pathlib import Path
from zipfile import ZipFile

import openpyxl
import pytest
from openpyxl.comments import Comment

from building import a_whole_folder, a_workbook, ballot_rows
from office import needs_office, saved_as
from running import tally
from tally.domain.check_code import check_code
from tally.folder.election import read_election
from tally.records.comparing.differences import differences
from tally.records.count_election import count_election
from tally.records.publish import publish
from tally.records.store import write_record
from tally.records.verifying.verify import verify
from trust.flipped_bits import CHECKS, a_sealed_folder, unseen

pytestmark = pytest.mark.long

ROOT = Path(__file__).parents[2]
SAMPLES = ("congress", "tie", "gap", "void")


def a_counted_folder(path: Path, **fields: object) -> Path:
    folder = a_whole_folder(path, **fields)
    assert tally("count", folder / "ballots.xlsx", "--election", folder).status in (0, 3)
    return folder


@pytest.mark.parametrize("sample", SAMPLES)
def test_every_sample_holds(sample: str, tmp_path: Path) -> None:
    folder = shutil.copytree(ROOT / "sample_ballots" / sample, tmp_path / sample)
    assert tally("count", folder / "ballots.xlsx").status in (0, 3)
    run = tally("verify", folder / "out" / "result.json")
    assert (run.status, run.err) == (0, "")
    assert run.out.startswith("相符：")


@pytest.mark.parametrize(("older", "votes", "codes"), [(True, 0, {"T679"}), (True, 1, {"T608"}), (False, 0, {"T608"})])
def test_another_version_may_have_warned_otherwise_and_not_counted_otherwise(
    older: bool, votes: int, codes: set[str], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    folder = a_whole_folder(tmp_path / "town")
    election, ballots = read_election(folder / "election.toml"), [str(folder / "ballots.xlsx")]
    record = count_election(election, ballots)[1]
    said = {"code": "T883", "severity": "warning", "place": "", "found": "旧的提醒", "remedy": "", "rule": ""}
    record["problems"].append(said)
    record["contests"][0]["candidates"][0]["approve"] += votes
    if older:
        monkeypatch.setattr("tally.records.journal.VERSION", "0.0.9")
    path, _ = publish(record | {"check_code": check_code(record)}, folder / "out", election, ballots)
    assert {problem.code for problem in verify(path).problems} == codes


@pytest.mark.parametrize("part", ["candidates", "write_ins", "id", "papers", "previous"])
def test_a_part_of_another_kind_under_a_check_code_that_fits(part: str, tmp_path: Path) -> None:
    folder = a_counted_folder(tmp_path / "town")
    tally("report", "--only", "D11", "--format", "txt", cwd=folder)
    record = json.loads((folder / "out" / "result.json").read_bytes())
    (record if part in record else record["contests"][0])[part] = [[]] if part == "id" else 7
    write_record(record | {"check_code": check_code(record)}, folder / "out")
    assert tally("verify", record["check_code"], "--json", cwd=folder).codes & {"T605", "T608"}


def test_ballots_saved_again_are_told_kind_by_kind(tmp_path: Path) -> None:
    folder = shutil.copytree(ROOT / "sample_ballots" / "congress", tmp_path / "town")
    tally("count", folder / "ballots.xlsx")
    with ZipFile(folder / "ballots.xlsx", "a") as package:
        package.comment = b"saved"
    (said,) = verify(folder / "out" / "result.json").problems
    assert str(said.found) == "文件重新保存过，148张选票没有变化（党委委员）、148张选票没有变化（纪委委员）"


def test_a_copied_folder_holds_from_anywhere(tmp_path: Path) -> None:
    folder = a_counted_folder(tmp_path / "here")
    moved = tmp_path / "years later" / "copy"
    shutil.move(folder, moved)
    assert tally("verify", cwd=moved).status == 0
    assert tally("verify", moved / "out" / "result.json", cwd=tmp_path).status == 0
    assert tally("verify", "--election", moved, "--lang", "en").out.startswith("holds: ")


def test_one_figure_changed_is_named(tmp_path: Path) -> None:
    path = a_counted_folder(tmp_path) / "out" / "result.json"
    record = json.loads(path.read_text(encoding="utf-8"))
    record["contests"][0]["candidates"][1]["approve"] += 1
    path.write_text(json.dumps(record, ensure_ascii=False, sort_keys=True, indent=2) + "\n", encoding="utf-8")
    run = tally("verify", path, "--json")
    assert run.status == 1
    assert [(problem["code"], problem["place"]) for problem in run.json["problems"]] == [
        ("T604", "result.json"),
        ("T608", "result.json › 党委委员 › 乙二"),
    ]
    assert run.json["problems"][1]["found"] == "赞成：记录写的是 11，重新计票得到 10"


def test_a_ballot_changed_after_the_count_names_the_file_and_the_figures(tmp_path: Path) -> None:
    folder = a_counted_folder(tmp_path)
    changed = ["×○○○", *(("○○○×",) * 5), *(("○○×○",) * 3), "×○○_"]
    a_workbook(folder / "ballots.xlsx", {"党委委员": ballot_rows(changed)})
    run = tally("verify", folder / "out" / "result.json", "--json")
    assert run.status == 1
    codes = [problem["code"] for problem in run.json["problems"]]
    assert codes[0] == "T607"
    assert set(codes[1:]) == {"T608"}
    assert run.json["problems"][0]["found"] == "计票以后改动过：B2 ○→×、E2 ×→○。用留存的原件重数，与记录没有出入"
    assert any("党委委员 › 甲一" in problem["place"] for problem in run.json["problems"])


@needs_office
@pytest.mark.parametrize("file", ["ballots.xlsx", "candidates.xlsx", "election.toml"])
def test_a_file_that_was_only_saved_again_is_recognised(file: str, tmp_path: Path) -> None:
    """By verifying, by the stand-alone recount, and by sealing; whatever is added, be it a comment, is named."""
    folder = a_counted_folder(tmp_path / "town")
    if file.endswith(".toml"):
        text = (folder / file).read_text(encoding="utf-8")
        (folder / file).write_bytes(b"\xef\xbb\xbf" + text.replace("\n", "\r\n").encode())
    else:
        shutil.copy(saved_as("xlsx", tmp_path / "saved", folder / file) / file, folder / file)
    same = "10张选票没有变化" if file == "ballots.xlsx" else "内容没有变化"
    run = tally("verify", cwd=folder)
    assert (run.status, same in run.err) == (0, True), run.err
    done = subprocess.run([sys.executable, folder / "out" / "recount.py"], capture_output=True, text=True)
    assert (done.returncode, f"{file} 重新保存过" in done.stdout) == (0, True), done.stdout
    assert tally("explain", "甲一", cwd=folder).status == tally("seal", cwd=folder).status == 0
    if file == "ballots.xlsx":
        book = openpyxl.load_workbook(folder / file)
        book.worksheets[0]["B2"].comment = Comment("看过", "甲")
        book.save(folder / file)
        assert "B2 ○→○［" in tally("verify", cwd=folder).err


def test_line_ends_and_the_order_of_rows_change_nothing(tmp_path: Path) -> None:
    """As a download, an editor or a sorted sheet leaves the folder: every means confirms it."""
    folder = a_counted_folder(tmp_path)
    assert tally("report", "--only", "D12", "--format", "txt", "--quiet", cwd=folder).status == 0
    assert tally("seal", "--quiet", cwd=folder).status == 0
    for path in (*folder.glob("*.toml"), *(folder / "out").glob("*.[jpt][sxy]*")):
        path.write_bytes(b"\xef\xbb\xbf" + path.read_bytes().replace(b"\n", b"\r\n"))
    head, *rows = openpyxl.load_workbook(folder / "ballots.xlsx").worksheets[0].iter_rows(values_only=True)
    a_workbook(folder / "ballots.xlsx", {"党委委员": [head, *reversed(rows)]})
    for command in (("verify",), ("seal", "--check"), ("journal", "--check")):
        run = tally(*command, cwd=folder)
        assert run.status == 0, run.err
    done = subprocess.run([sys.executable, folder / "out" / "recount.py"], capture_output=True, text=True)
    assert (done.returncode, done.stdout.splitlines()[-1]) == (0, "复核一致"), done.stdout + done.stderr


def test_a_missing_input_is_named(tmp_path: Path) -> None:
    folder = a_counted_folder(tmp_path)
    (folder / "ballots.xlsx").unlink()
    run = tally("verify", folder / "out" / "result.json", "--json")
    assert (run.status, [(problem["code"], problem["place"]) for problem in run.json["problems"]]) == (
        1,
        [("T606", "ballots.xlsx")],
    )


def test_one_sheet_of_a_file_is_recounted_as_one_sheet(tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path)
    rows = ballot_rows(("○○○×",) * 10)
    a_workbook(folder / "two.xlsx", {"committee": rows, "党委委员": rows})
    assert tally("count", f"{folder}/two.xlsx#committee", "--election", folder, "--quiet").status == 0
    assert tally("verify", "--election", folder).status == 0


def test_a_record_of_an_older_tally_is_compared_by_the_fields_it_has(tmp_path: Path) -> None:
    from tally.domain.check_code import check_code
    from tally.records.store import write_record

    folder = a_counted_folder(tmp_path)
    path = folder / "out" / "result.json"
    record = json.loads(path.read_text(encoding="utf-8"))
    for key in ("officers", "rulings"):
        del record[key]
    del record["contests"][0]["report_order"]
    del record["contests"][0]["candidates"][0]["post"]
    write_record({**record, "check_code": check_code(record)}, path.parent)
    assert verify(path).problems == ()


def test_no_flipped_bit_goes_unseen(tmp_path: Path) -> None:
    folder = a_sealed_folder(tmp_path / "town")
    assert [(target, at) for target in CHECKS for at in unseen(folder, target, 30)] == []


@pytest.mark.parametrize("outside", ["../../etc/passwd", "/etc/passwd", "C:/x", ""])
def test_a_record_names_no_file_outside_the_folder(outside: str, tmp_path: Path) -> None:
    path = a_counted_folder(tmp_path) / "out" / "result.json"
    record = json.loads(path.read_text(encoding="utf-8"))
    record["inputs"][0]["path"] = outside
    path.write_text(json.dumps(record, ensure_ascii=False), encoding="utf-8")
    run = tally("verify", path, "--json")
    assert (run.status, run.codes) == (1, {"T602"})


def test_differences_follow_names_and_see_order() -> None:
    before = {"c": [{"name": "甲", "n": 1}, {"name": "乙", "n": 2}], "kept": 1}
    after = {"c": [{"name": "乙", "n": 3}, {"name": "甲", "n": 1}], "kept": True}
    assert [(difference.path, difference.shown) for difference in differences(before, after)] == [
        (("c", "乙", "n"), ("2", "3")),
        (("c",), ("甲、乙", "乙、甲")),
        (("kept",), ("1", "true")),
    ]


def test_files_too_large_to_be_kept_are_said(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("tally.records.originals.MOST_BYTES", 1 << 10)
    election = read_election(a_whole_folder(tmp_path) / "election.toml")
    record = count_election(election, [str(tmp_path / "ballots.xlsx")])[1]
    assert [one.code for one in publish(record, tmp_path / "out", election, [])[1]] == ["T866"]
