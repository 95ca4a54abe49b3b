"""A sealed vote and its revote answer together and apart, and so do the values typed from their papers."""

from __future__ import annotations

import json
import re
import shutil
from hashlib import sha256
from pathlib import Path
from zipfile import ZipFile

import openpyxl
import pytest

from building import a_workbook, edit_settings
from running import count_by_hand, tally
from tally.records import journal
from tally.records.corrected.ballot_changes import other_files
from tally.records.originals import laid_out
from tally.records.store import read_record
from trust.frauds import in_cell
from trust.test_recount import ROOT, recount

pytestmark = pytest.mark.long

REVOTE = "next/revote"


@pytest.fixture(scope="module")
def voted_twice(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = shutil.copytree(ROOT / "sample_ballots" / "tie", tmp_path_factory.mktemp("twice") / "tie")
    for command in ("count ballots.xlsx", "seal", "next"):
        assert tally(*command.split(), cwd=folder).status in (0, 3)
    rows = [(number, *("×○" if number < 8 else "○×")) for number in range(1, 13)]
    a_workbook(folder / REVOTE / "ballots.xlsx", {"党委委员": [("票号", "丙惊蛰", "甲立春"), *rows]})
    assert count_by_hand("ballots.xlsx", cwd=folder / REVOTE).status == 0
    assert tally("seal", cwd=folder / REVOTE).status == 0
    return folder


@pytest.fixture
def town(voted_twice: Path, tmp_path: Path) -> Path:
    return shutil.copytree(voted_twice, tmp_path / "town")


def code(folder: Path) -> str:
    return str(read_record(folder / "out" / "result.json")["check_code"])


def answer(folder: Path, *words: object) -> tuple[int, set[str]]:
    run = tally(*words, "--json", cwd=folder)
    return run.status, {one["code"] for one in run.findings}


def approval_of(name: str, folder: Path) -> str:
    sheet = openpyxl.load_workbook(folder / "ballots.xlsx").worksheets[0]
    return next(
        cell.coordinate for cells in sheet.columns if cells[0].value == name for cell in cells if cell.value == "○"
    )


def test_what_follows_a_seal_in_due_course_is_no_stranger(town: Path) -> None:
    a_workbook(town / "audit-sample.xlsx", {"党委委员": [("票号",)]})
    assert answer(town, "verify", code(town / REVOTE)) == answer(town, "seal", "--check") == (0, {"T688"})


def test_a_revote_whose_settings_are_lost_still_answers_for_its_codes(town: Path) -> None:
    (town / REVOTE / "election.toml").unlink()
    run = tally("verify", code(town / REVOTE), cwd=town)
    assert ("后来的投票（next/revote）里计票记录的核验码" in run.out, "election.toml" in run.err) == (True, True)


def test_the_first_votes_code_does_not_excuse_an_overturned_revote(town: Path) -> None:
    signed = code(revote := town / REVOTE)
    tally("seal", "--reopen", "--by", "甲", "--reason", "乙", cwd=revote)
    rows = [(number, *("○×" if number < 6 else "×○")) for number in range(1, 13)]
    a_workbook(revote / "ballots.xlsx", {"党委委员": [("票号", "甲立春", "丙惊蛰"), *rows]})
    assert count_by_hand("ballots.xlsx", cwd=revote).status == 0
    assert [tally("verify", code(vote), signed, cwd=town).status for vote in (town, revote)] == [1, 0]


def test_a_changed_revote_shows_from_above(town: Path) -> None:
    in_cell(f"{REVOTE}/ballots.xlsx", 0, "C2", "×")(town)
    assert answer(town, "verify") == (1, {"T689"})


def test_a_revote_that_is_handed_on_alone_says_what_is_missing(town: Path, tmp_path: Path) -> None:
    alone = shutil.copytree(town / REVOTE, tmp_path / "a" / "stick")
    assert answer(alone, "verify", code(town)) == answer(alone, "seal", "--check") == (0, {"T687"})
    status, said = recount(alone)
    assert (status, "没有一起拷来" in said) == (0, True)
    assert [tally(*words, cwd=alone).status for words in (("explain", "--change"), ("audit",))] == [0, 0]
    (alone / "ballots.xlsx").unlink()
    assert answer(alone, "verify") == (1, {"T687", "T606"})


def test_the_earlier_record_may_have_the_line_ends_of_windows(town: Path) -> None:
    record = town / "out" / "result.json"
    record.write_bytes(record.read_bytes().replace(b"\n", b"\r\n"))
    assert answer(town / REVOTE, "verify") == (0, {"T860"})


def test_after_a_correction_old_values_and_votes_are_called_so(town: Path) -> None:
    old, ballots = code(town), sha256((town / "ballots.xlsx").read_bytes()).hexdigest()[:12]
    assert tally("seal", "--reopen", "--by", "甲", "--reason", "乙", cwd=town).status == 0
    in_cell("ballots.xlsx", 0, approval_of("甲立春", town), "×")(town)
    assert tally("count", "ballots.xlsx", cwd=town).status == 0
    for value in (ballots, code(town / REVOTE)):  # one vote decides now, so the order of the columns is asked about
        assert answer(town, "verify", value) == (1, {"T219", "T689", "T862"})
    assert answer(town, "verify", f"out/replaced/{old}")[0] == 0
    assert "是现在的计票记录的核验码" in tally("verify", f"out/replaced/{old}", code(town), cwd=town).out


def test_codes_are_typed_as_people_type_them_and_where_they_stand(town: Path) -> None:
    wide = "".join(chr(ord(letter) + 0xFEE0) for letter in code(town))
    run = tally("verify", town, "核验码", *code(town).split("-"), wide)
    assert (run.status, run.out.count("纸上的")) == (0, 2)
    run = tally("verify", code(town), "7K3M", "Q9ZT", cwd=town / "out")
    assert (run.status, "T861  7K3M Q9ZT" in run.err) == (1, True)


def test_originals_are_laid_out_nowhere_else(tmp_path: Path) -> None:
    victim = tmp_path / "victim.txt"
    with ZipFile(tmp_path / "counted.zip", "w") as archive:
        archive.writestr(victim.as_posix(), b"x")
    with laid_out({"inputs": [{"path": victim.as_posix(), "sha256": sha256(b"x").hexdigest()}]}, tmp_path) as kept:
        assert (kept, victim.exists()) == (None, False)


@pytest.mark.filterwarnings("ignore:Duplicate name")
@pytest.mark.parametrize("name", ["ballots.xlsx", "原件.xlsx"])
def test_a_false_original_is_not_sealed(town: Path, name: str) -> None:
    tally("seal", "--reopen", "--by", "甲", "--reason", "乙", cwd=town)
    with ZipFile(town / "out" / "counted.zip", "a") as kept:
        kept.write(town / REVOTE / "ballots.xlsx", name)
    assert answer(town, "seal") == (1, {"T865"})


def test_a_document_sealed_beside_the_papers_is_named(town: Path) -> None:
    tally("seal", "--reopen", "--by", "甲", "--reason", "乙", cwd=town)
    (town / "当选名单.txt").write_text("丙惊蛰当选", "utf-8")
    tally("seal", cwd=town)
    assert "T867  expected.json、当选名单.txt" in tally("verify", cwd=town).err


def test_renamed_ballots_are_recognised(town: Path) -> None:
    (town / "ballots.xlsx").rename(town / "录入表.xlsx")
    assert "现在是 录入表.xlsx，内容没有变化" in tally("verify", cwd=town).err


@pytest.mark.parametrize("text", ["[]", "{", '{"files": []}', '{"check_code": "", "files": 1}'])
def test_a_broken_manifest_is_said_to_be_none(town: Path, text: str) -> None:
    (town / "out" / "seal.json").write_text(text, "utf-8")
    assert answer(town, "verify") == (1, {"T636", "T688"})  # the revote is verified all the same


@pytest.mark.parametrize("encoding", ["gbk", "utf-16"])
def test_what_an_editor_saved_is_known_by_its_content(town: Path, encoding: str) -> None:
    seal = town / "out" / "seal.json"
    signed = sha256(seal.read_bytes()).hexdigest()
    journal.append(seal.parent, [journal.Act("checked", {}, {"what": "当选"})])
    seal.write_text(json.dumps(json.loads(seal.read_bytes()), indent=4), "utf-8")
    for path in (seal, seal.with_name(journal.FILE), *seal.parent.glob("D16*.txt")):
        path.write_text(path.read_text("utf-8") + "\n", encoding, newline="\r\n")
    assert answer(town, "verify", signed) == (0, {"T688", "T860"})
    seal.write_text(seal.read_text(encoding).replace("{", '{"title": "",', 1), "utf-8")
    assert "T861" in answer(town, "verify", signed)[1]


def test_a_renamed_sheet_is_one_change(town: Path) -> None:
    book = openpyxl.load_workbook(town / "ballots.xlsx")
    book.worksheets[0].title = "看过"
    book.save(town / "ballots.xlsx")
    assert "只改了工作表的名称 党委委员→看过" in tally("verify", cwd=town).err


def test_a_corrected_revote_is_followed_from_above_and_stands_once(town: Path, voted_twice: Path) -> None:
    old = code(town / REVOTE)
    tally("seal", "--reopen", "--by", "甲", "--reason", "乙", cwd=town / REVOTE)
    in_cell(f"{REVOTE}/ballots.xlsx", 0, "B13", "×")(town)
    assert count_by_hand("ballots.xlsx", cwd=town / REVOTE).status == 0
    line = f"diff {REVOTE}/out/replaced/{old}"
    assert line in tally("verify", old, cwd=town).err
    assert "票号12：丙惊蛰 ○→×；其余11张未改" in tally(*line.split(), cwd=town).out
    assert REVOTE in tally("diff", cwd=town).err
    shutil.copytree(voted_twice / REVOTE, town / "next" / "twin")
    assert answer(town, "verify") == (1, {"T689"})


def test_a_revote_that_was_taken_away_is_missed(town: Path) -> None:
    tally("seal", "--reopen", "--by", "甲", "--reason", "乙", cwd=town)
    tally("seal", cwd=town)
    shutil.rmtree(town / "next")
    assert answer(town, "verify") == (0, {"T636", "T688"})


def test_exports_and_the_record_of_a_reopened_seal_are_compared(town: Path) -> None:
    def named(command: str) -> set[str]:
        problems = tally(command, "--json", cwd=town).json["problems"]
        return {one["place"] for one in problems if one["code"] in ("T693", "T865")}

    tally("seal", "--reopen", "--by", "甲", "--reason", "乙", cwd=town)
    tally("export", "--format", "ballots", cwd=town)
    tally("export", "--format", "ballots,sp1500-103", "--shuffle", cwd=town)
    assert named("verify") == set()
    (town / "out" / "D16-当选名单.txt").write_text("丙惊蛰当选", "utf-8")
    assert named("seal") == {"D16-当选名单.txt"}
    words = {"ballots.csv": "不赞成", "ballots-shuffled.csv": "不赞成", "cast-vote-records.json": "oppose"}
    for name, word in {**words, "D16-选票封存单.txt": "12"}.items():
        path = town / "out" / name
        path.write_bytes(path.read_bytes().replace(word.encode(), "赞成".encode(), 1))
    assert (named("seal"), named("verify")) == ({*words}, {*words, "D16-选票封存单.txt"})


def test_two_votes_are_compared_in_words(town: Path) -> None:
    run = tally("diff", ".", REVOTE, cwd=town)
    assert "不是更正" in run.err
    inner = r"contests|committee|(?<![A-Z0-9])DW(?![A-Z0-9])|record|[a-z]_[a-z]"  # a check code may hold a DW
    assert ("再次投票" in run.out, re.findall(inner, run.out)) == (True, [])


def test_no_corner_of_a_folder_is_sealed_in_silence(town: Path) -> None:
    tally("seal", "--reopen", "--by", "甲", "--reason", "乙", cwd=town)
    names = ("a/replaced/b/result.json", "a/replaced/b/c.html", "a/recount.py", "replaced/seal-1.json", "新D16.json")
    for path in (town / "正式" / "election.toml", *(town / "out" / name for name in names)):
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text("丙惊蛰当选", "utf-8")
    assert tally("seal", cwd=town).status == 0
    said = tally("verify", cwd=town).err
    assert [name for name in (*names, "正式") if name not in said] == []


def test_a_reopened_seal_knows_what_was_merely_saved(town: Path) -> None:
    reopen = ("seal", "--reopen", "--by", "甲", "--reason", "乙")
    tally(*reopen, cwd=town)
    book = openpyxl.load_workbook(a_workbook(town / "座位.xlsx", {"一": [("前排",)]}))
    signed = tally("seal", "--json", cwd=town).json["manifest"]
    tally(*reopen, cwd=town)
    book.properties.lastModifiedBy = "读者"
    book.save(town / "座位.xlsx")
    run = tally("verify", signed, cwd=town)
    assert (run.status, "内容没有变化的：座位.xlsx" in run.out) == (0, True)


def test_the_recount_minds_no_layout_of_the_record(town: Path) -> None:
    record = town / "out" / "result.json"
    record.write_bytes(record.read_bytes().replace(b"\n ", b"\n\t"))
    assert recount(town)[0] == 0


def test_a_revote_left_behind_is_neither_called_valid_nor_absent(town: Path) -> None:
    assert tally("seal", "--reopen", "--by", "甲", "--reason", "乙", cwd=town).status == 0
    in_cell("ballots.xlsx", 0, approval_of("甲立春", town), "×")(town)
    assert tally("count", "ballots.xlsx", cwd=town).status == 0
    said = tally("verify", code(town / REVOTE), cwd=town).err
    assert [words in said for words in ("不能用", "仍然算数", "T688")] == [True, False, False]


@pytest.mark.parametrize("what", ["a vote of somebody elected", "the title"])
def test_a_revote_stands_after_a_correction_that_leaves_the_tie(what: str, town: Path) -> None:
    assert tally("seal", "--reopen", "--by", "甲", "--reason", "乙", cwd=town).status == 0
    if what == "the title":
        edit_settings(town, ("示例", "别的"))
    else:
        in_cell("ballots.xlsx", 0, approval_of("乙雨水", town), "×")(town)
    assert tally("count", "ballots.xlsx", cwd=town).status == 3
    assert answer(town, "verify", code(town / REVOTE))[0] == 0
    run = tally("verify", cwd=town / REVOTE)
    assert (run.status, "后来更正过" in run.err, "仍然算数" in run.err) == (0, True, True)


def test_a_vote_that_follows_another_record_has_not_altered_that_record(town: Path) -> None:
    old = read_record(town / REVOTE / "out/result.json")
    new = {**old, "inputs": [one | {"sha256": ""} if one["role"] == "previous" else one for one in old["inputs"]]}
    assert [*map(str, other_files(old, new))] == ["所承接的那次投票的记录换了（../../out/result.json）"]


def test_codes_may_be_joined_by_strokes(town: Path) -> None:
    run = tally("verify", f"{code(town)}/{code(town / REVOTE)}", cwd=town)
    assert (run.status, run.out.count("纸上的")) == (0, 2)


def test_a_name_spelt_anew_is_not_called_another_winner(town: Path) -> None:
    assert tally("seal", "--reopen", "--by", "甲", "--reason", "乙", cwd=town).status == 0
    for path in town.glob("*.xlsx"):
        book = openpyxl.load_workbook(path)
        for cell in (cell for row in book.worksheets[0].iter_rows() for cell in row if cell.value == "乙雨水"):
            cell.value = "乙禹水"
        book.save(path)
    assert tally("count", "ballots.xlsx", cwd=town).status == 3
    assert tally("report", "--only", "D22", "--format", "txt", cwd=town).status in (0, 3)
    paper = "".join((town / "out/D22-公布单.txt").read_text("utf-8").split())
    assert ("姓名改了：乙雨水→乙禹水" in paper, "不再当选" in paper) == (True, False)
    notice = tally("diff", cwd=town).out
    assert ("姓名：乙雨水 → 乙禹水" in notice, "→ —" in notice) == (True, False)


def test_a_record_that_lies_in_no_election_is_named(town: Path) -> None:
    later = town / REVOTE
    assert tally("seal", "--reopen", "--by", "甲", "--reason", "乙", cwd=later).status == 0
    (later / "附件/out").mkdir(parents=True)
    shutil.copy(town / "out/result.json", later / "附件/out")
    edit_settings(later, ("../../out/", "附件/out/"))
    assert count_by_hand("ballots.xlsx", cwd=later).status == 0
    assert "T687" in answer(later, "verify")[1]
    assert "附件/out/result.json" in tally("verify", cwd=town).err


def test_a_revote_that_was_dragged_up_is_told_to_go_back(town: Path) -> None:
    moved = (town / REVOTE).rename(town / "再次投票")
    said = tally("verify", cwd=moved).err
    assert ("放回 next/ 下面" in said, "没有一起拷来" in said) == (True, False)


def test_what_is_asked_of_a_revotes_ballots_is_said_from_above(town: Path) -> None:
    book = openpyxl.load_workbook(town / REVOTE / "ballots.xlsx")
    book.properties.lastModifiedBy = "乙"
    book.save(town / REVOTE / "ballots.xlsx")
    assert "12张选票没有变化" in tally("verify", cwd=town).err


def test_a_correction_says_that_it_ends_the_revote(town: Path) -> None:
    tally("seal", "--reopen", "--by", "甲", "--reason", "乙", cwd=town)
    book = openpyxl.load_workbook(town / "ballots.xlsx")
    book.worksheets[0][approval_of("甲立春", town)] = "×"
    book.save(town / "ballots.xlsx")
    tally("count", "ballots.xlsx", cwd=town)
    tally("report", "--only=D22", cwd=town)
    assert "那一次的结果不再算数" in next(town.glob("out/D22*.txt")).read_text("utf-8")


@pytest.mark.parametrize("changed", [False, True])
def test_a_proof_that_was_saved_before_the_reopening(changed: bool, town: Path) -> None:
    signed = sha256((town / "out" / "seal.json").read_bytes()).hexdigest()
    book = openpyxl.load_workbook(town / "out" / "proof.xlsx")
    if changed:
        book.worksheets[1]["D5"] = "改过"
    book.save(town / "out" / "proof.xlsx")
    tally("seal", "--reopen", "--by", "甲", "--reason", "乙", cwd=town)
    assert tally("verify", signed, cwd=town).status == changed


def test_an_unfinished_copy_is_called_so(town: Path) -> None:
    kept, signed = town / "out" / "counted.zip", journal.read(town / "out")[-1]["hash"]
    kept.write_bytes(kept.read_bytes()[:200])
    (town / "out" / "journal.jsonl").unlink()
    told = tally("verify", signed, cwd=town).err
    assert ("没有拷完" in told, "要有封存时的日志" in told) == (True, True)


def test_a_revote_is_still_explained_after_the_first_vote_was_counted_again(town: Path) -> None:
    tally("seal", "--reopen", "--by", "甲", "--reason", "乙", cwd=town)
    in_cell("ballots.xlsx", 0, approval_of("乙雨水", town), "×")(town)
    assert tally("count", "ballots.xlsx", cwd=town).status == 3
    asked = ("explain --change", "explain --ballot 1", "audit")
    assert [tally(*words.split(), cwd=town / REVOTE).status for words in asked] == [0, 0, 0]


def test_a_proof_saved_under_another_name_is_no_list_of_rulings(town: Path) -> None:
    openpyxl.load_workbook(town / "out" / "proof.xlsx").save(town / "out" / "验算表.xlsx")
    assert answer(town, "verify") == (0, {"T688", "T867"})
