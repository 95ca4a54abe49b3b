"""Papers and the record beside them: none of an older count stays, none changed by hand is sealed."""

from __future__ import annotations

import json
import shutil
from pathlib import Path

import docx
import pytest
from openpyxl import load_workbook

from office import needs_office, saved_as
from running import tally
from tally.documents.own_templates import lines_of
from tally.documents.paper_kinds import BEFORE_THE_VOTE
from tally.records.printed.paper_index import EARLY

pytestmark = pytest.mark.long

SAMPLE = Path(__file__).parents[2] / "sample_ballots" / "congress"


@pytest.fixture(scope="module")
def counted_once(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("counted") / "congress"
    shutil.copytree(SAMPLE, folder, ignore=shutil.ignore_patterns("out"))
    assert tally("count", "ballots.xlsx", cwd=folder).status == 0
    for papers, forms in (("D4,D6,D11", "txt"), ("D5,D12", "txt,docx")):
        assert tally("report", "--only", papers, "--format", forms, cwd=folder).status == 0
    return folder


@pytest.fixture
def counted(counted_once: Path, tmp_path: Path) -> Path:
    return shutil.copytree(counted_once, tmp_path / "congress")


def code(folder: Path) -> str:
    return str(json.loads((folder / "out" / "result.json").read_bytes())["check_code"])


def count_otherwise(folder: Path) -> None:
    """Count again with another officer, which changes the record and no ballot."""
    path = folder / "election.toml"
    path.write_text(path.read_text("utf-8").replace("罗白云", "程晚舟"), "utf-8")


def test_papers_of_the_older_count_move_with_it(counted: Path) -> None:
    old = code(counted)
    (counted / "out" / "D12.txt").write_text("当选名单", "utf-8")  # as the first version named it
    assert tally("report", "--only", "D12", "--format", "txt", "--out", "大门口", cwd=counted).status == 0
    count_otherwise(counted)
    run = tally("count", "ballots.xlsx", cwd=counted)
    assert "T691" in run.err
    assert "大门口/D12-当选名单.txt" in run.err
    kept = {path.name for path in (counted / "out" / "replaced" / old).iterdir()}
    assert {"result.json", "D12.txt", "D12-当选名单.docx", "D11-党委委员选举结果报告单.txt"} <= kept
    left = {path.name.partition("-")[0] for path in (counted / "out").glob("D*")}
    assert left == {"D4", "D5", "D6"}  # they come from the election's folder


def test_a_paper_changed_by_hand_is_named_and_not_sealed(counted: Path) -> None:
    assert tally("verify", cwd=counted).status == 0
    path = counted / "out" / "D12-当选名单.txt"
    path.write_text(path.read_text("utf-8").replace("王小满", "陈大雪"), "utf-8")
    for command in ("verify", "seal"):
        run = tally(command, cwd=counted)
        assert run.status == 1
        assert "T693  D12-当选名单.txt" in run.err
    assert not (counted / "out" / "seal.json").exists()


@needs_office
def test_a_paper_saved_again_says_the_same_and_one_with_another_name_does_not(counted: Path) -> None:
    assert tally("report", "--only", "D11", "--format", "xlsx", "--quiet", cwd=counted).status == 0
    papers = counted / "out" / "D12-当选名单.docx", counted / "out" / "D11-党委委员选举结果报告单.xlsx"
    assert tally("seal", cwd=counted).status == 0
    for paper in papers:
        form = paper.suffix.removeprefix(".")
        shutil.copy(saved_as(form, counted / "saved", paper) / paper.name, paper)
    run = tally("seal", "--check", cwd=counted)
    assert (run.status, run.err.count("内容没有变化")) == (0, 1), run.err
    word = docx.Document(str(papers[0]))
    name = next(part for part in word.element.iter() if part.tag.endswith("}t") and "王小满" in (part.text or ""))
    name.text = "陈大雪"
    word.save(str(papers[0]))
    run = tally("seal", "--check", cwd=counted)
    assert (run.status, "T693  D12-当选名单.docx" in run.err) == (1, True)


def test_a_seal_taken_away_and_made_anew_shows(counted: Path) -> None:
    assert tally("seal", cwd=counted).status == 0
    (counted / "out" / "seal.json").unlink()
    count_otherwise(counted)
    tally("count", "ballots.xlsx", cwd=counted)
    assert "T695" in tally("seal", cwd=counted).err
    assert "T695" in tally("verify", cwd=counted).err
    assert "T695" in tally("journal", "--check", cwd=counted).err


def test_ballots_put_into_a_sealed_folder_show(counted: Path) -> None:
    assert tally("seal", cwd=counted).status == 0
    assert "T636" not in tally("seal", "--check", cwd=counted).err
    shutil.copy(counted / "ballots.xlsx", counted / "补录.xlsx")
    assert "补录.xlsx" in tally("seal", "--check", cwd=counted).err


@pytest.mark.parametrize("part", ["outcome", "majority", "ballots", "seats"])
def test_a_record_without_one_of_its_parts_is_refused(counted: Path, part: str) -> None:
    path = counted / "out" / "result.json"
    record = json.loads(path.read_bytes())
    del record["contests"][1][part]
    path.write_text(json.dumps(record), "utf-8")
    run = tally("verify", cwd=counted)
    assert run.status == 1
    assert f"contests[2].{part}" in run.err


def test_what_is_printed_from_the_folder_never_counts_as_a_paper_of_a_count() -> None:
    assert set(EARLY) == BEFORE_THE_VOTE


def test_papers_from_before_the_vote_are_compared_too(counted: Path) -> None:
    """One that was printed before something else was decided is named; one changed by hand is not sealed."""
    count_otherwise(counted)
    assert tally("count", "ballots.xlsx", cwd=counted).status == 0
    run = tally("verify", "--json", cwd=counted)
    found = {(one["code"], one["severity"], one["place"]) for one in run.json["problems"]}
    assert (run.status, found) == (
        0,
        {("T869", "warning", f"D5-监票人、计票人名单.{form}") for form in ("docx", "txt")},
    )
    ballot = counted / "out" / "D6-党委委员选票.txt"
    ballot.write_text(ballot.read_text("utf-8").replace("王小满", "陈大雪"), "utf-8")
    run = tally("seal", cwd=counted)
    assert (run.status, "T693  D6-党委委员选票.txt" in run.err) == (1, True)


def test_pictures_and_exports_are_compared_and_strangers_named(counted: Path) -> None:
    out = counted / "out"
    assert tally("report", "--format", "svg,check,board", "--quiet", cwd=counted).status == 0
    assert tally("export", "--format", "csv,sp1500-100", "--quiet", cwd=counted).status == 0
    (out / "figures.csv").write_text((out / "figures.csv").read_text("utf-8-sig"), "gb18030", newline="\r\n")
    (out / "备忘.md").write_text("下午三时", "utf-8")
    run = tally("verify", "--json", cwd=counted)
    assert (run.status, run.codes) == (0, {"T867"})
    (out / "figures.csv").write_text("姓名,赞成\n陈大雪,148\n", "utf-8")
    (out / "check.html").write_text("一致", "utf-8")
    (out / "新").mkdir()
    (out / "新" / "当选名单.txt").write_text("当选：陈大雪", "utf-8")
    run = tally("seal", "--json", cwd=counted)
    found = {(one["code"], one["place"]) for one in run.json["problems"] if one["severity"] == "error"}
    assert (run.status, found) == (1, {("T693", "figures.csv"), ("T693", "check.html"), ("T865", "新/当选名单.txt")})


def test_a_name_of_the_programs_vouches_for_no_file(counted: Path) -> None:
    assert "T697" not in tally("verify", "--json", cwd=counted).codes
    names = ("audit-sample.xlsx", "proof.xlsx", "partial.json", "D16-当选名单.html")
    for name in names:
        (counted / "out" / name).write_text("陈大雪当选", "utf-8")
    (counted / "out" / "final").symlink_to(SAMPLE)
    said = tally("verify", cwd=counted).err.partition("T697")[2]
    assert [name for name in (*names, "final") if name not in said] == []


def test_what_is_planted_beside_a_replaced_record_is_named(counted: Path) -> None:
    old = counted / "out" / "replaced" / code(counted)
    count_otherwise(counted)
    tally("count", "ballots.xlsx", cwd=counted)
    assert "T697" not in tally("verify", cwd=counted).err
    (old / "更正.html").write_text("陈大雪当选", "utf-8")
    assert "更正.html" in tally("verify", cwd=counted).err


def test_who_verifies_hears_what_the_counters_were_warned_of(counted: Path) -> None:
    book = load_workbook(counted / "ballots.xlsx")
    book.worksheets[0].row_dimensions[3].hidden = True
    book.save(counted / "ballots.xlsx")
    tally("count", "ballots.xlsx", cwd=counted)
    run = tally("verify", "--json", cwd=counted)
    assert (run.status, "T348" in run.codes) == (0, True)


def test_a_sample_drawn_before_sealing_may_be_filled_in_after(counted: Path) -> None:
    tally("audit", "--seed", "31415926535", cwd=counted)
    assert tally("seal", cwd=counted).status == 0
    book = load_workbook(path := counted / "out" / "audit-sample.xlsx")
    book.worksheets[0]["D6"] = "○"
    book.save(path)
    run = tally("verify", cwd=counted)
    assert (run.status, "封存以后填写" in run.err) == (0, True)


def test_a_history_is_told_to_whoever_types_the_check_code_and_a_planted_one_is_named(counted: Path) -> None:
    old = code(counted)
    assert "计票以后没有更正" in tally("verify", old, cwd=counted).out
    count_otherwise(counted)
    assert tally("count", "ballots.xlsx", cwd=counted).status == 0
    run = tally("verify", code(counted), cwd=counted)
    assert (f"此前的记录依次是 {old}" in run.out, "T696" in run.err) == (True, False)
    shutil.copytree(counted / "out" / "replaced" / old, counted / "out" / "replaced" / code(counted))
    assert f"T696  replaced/{code(counted)}" in tally("verify", cwd=counted).err


def test_a_cell_merged_over_two_rows_is_said_of_both(tmp_path: Path) -> None:
    paper = docx.Document()
    table = paper.add_table(2, 2)
    table.cell(0, 0).text, table.cell(1, 0).text = "王小满", "陈大雪"
    table.cell(0, 1).merge(table.cell(1, 1)).text = "当选"
    paper.save(tmp_path / "a.docx")
    assert [*lines_of((tmp_path / "a.docx").read_bytes())] == ["王小满｜当选", "陈大雪｜当选"]


def test_a_changed_paper_is_told_from_a_changed_count(counted: Path) -> None:
    (counted / "out" / "D12-当选名单.txt").write_text("陈大雪", "utf-8")
    assert "没有出入" in tally("verify", cwd=counted).out
    assert "没有出入" not in tally("verify", "7K3M-Q9ZT", cwd=counted).out
    shutil.copy(counted / "ballots-second.xlsx", counted / "ballots.xlsx")
    assert "没有出入" not in tally("verify", cwd=counted).out


@pytest.mark.parametrize(
    ("old", "new", "encoding", "said"),
    [
        ("  ", "    ", "utf-8", "只是空格"),
        ("", "", "gb18030", "另存为 UTF-8"),
        ("王小满", "王 小满", "utf-8", "被改动过"),
        ('"entry"', '"entry": "double", "entry"', "utf-8", "被改动过"),
    ],
)
def test_a_record_saved_by_an_editor(old: str, new: str, encoding: str, said: str, counted: Path) -> None:
    path = counted / "out" / "result.json"
    path.write_text(path.read_text("utf-8").replace(old, new), encoding)
    run = tally("verify", cwd=counted)
    assert (run.status, said in run.err) == (1, True)


def test_a_renamed_out_folder_is_pointed_to(counted: Path) -> None:
    (counted / "out").rename(counted / "结果")
    assert "结果/result.json" in tally("verify", cwd=counted).err
