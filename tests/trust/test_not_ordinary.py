"""Words, looks, sheets and records that are sealed with a count and are not known to be ordinary are named."""

from __future__ import annotations

import io
import shutil
from pathlib import Path

import docx
import openpyxl
import pytest
from docx.shared import RGBColor
from openpyxl.styles import Alignment

from building import a_whole_folder, a_workbook
from running import tally
from tally.documents.read_alike import Alike, read_alike
from tally.documents.reprinted.own_claims import false_claims
from tally.handover.free_words import free_words
from tally.records import journal
from tally.records.printed.paper_index import note_papers
from tally.records.store import read_record
from trust.test_answers import announce, said
from trust.test_corrections import TEN, A, B, numbered

pytestmark = pytest.mark.long

SAMPLES = Path(__file__).parents[2] / "sample_ballots"


@pytest.fixture(scope="module")
def counted(tmp_path_factory: pytest.TempPathFactory) -> Path:
    announce(town := a_whole_folder(tmp_path_factory.mktemp("counted") / "town"), A)
    return town


@pytest.fixture
def town(counted: Path, tmp_path: Path) -> Path:
    return shutil.copytree(counted, tmp_path / "town")


@pytest.mark.parametrize(
    ("key", "ordinary", "odd"),
    [
        ("ethnic_group", "维吾尔族", "回族）　老丁（汉族"),
        ("position", "镇党委副书记、镇长", "让位给下一位"),
        ("signed_by", "大会主席团", "第三名让位给第四名。大会主席团"),
        ("place", "镇政府三楼会议室", "陳·雪委员"),
        ("approval", "示委〔2026〕12号", "以另一份为准"),
    ],
)
def test_words_out_of_their_place_are_quoted(key: str, ordinary: str, odd: str, counted: Path) -> None:
    record = dict(read_record(counted / "out/result.json"))
    for text in (ordinary, odd):
        record["papers"] = {key: text}
        record["contests"][0]["candidates"][0] |= {"name": "陈雪", key: text}
        assert [text in str(one.found) for one in free_words(record)] == [True] * (text == odd)


def test_what_a_template_hides_and_adds_is_named(town: Path) -> None:
    paper = docx.Document()
    paper.add_paragraph("平常的字").add_run("白字").font.color.rgb = RGBColor(255, 255, 255)
    paper.add_paragraph(style="List Number")
    for label in paper.part.numbering_part.element.iter("{*}lvlText"):
        label.set(label.keys()[0], "丁四")
    (town / "templates").mkdir()
    paper.save(town / "templates/D10.docx")
    assert tally("report", "--only", "D10", "--format", "docx", cwd=town).status == 0
    assert "有字的颜色“白字”、自动编号“丁四”：" in said(town)
    assert tally("seal", cwd=town).status == 0
    saved = docx.Document(str(path := next(town.glob("out/D10*.docx"))))
    saved.save(str(path))
    assert (tally("verify", cwd=town).status, "又保存过" in said(town)) == (0, True)


def test_a_template_with_our_lines_in_another_order(town: Path) -> None:
    report = ("report", "--only", "D10", "--format", "docx")
    tally(*report, cwd=town)
    lines = (one.text for one in docx.Document(str(next(town.glob("out/D10*.docx")))).paragraphs)
    paper = docx.Document()
    for line in [*filter(None, lines)][1::-1]:
        paper.add_paragraph(line)
    (town / "templates").mkdir()
    paper.save(town / "templates/D10.docx")
    assert tally(*report, cwd=town).status == 0
    told = said(town)
    assert ("先后颠倒了" in told, "以计票记录为准" in told) == (True, False)


def test_the_label_of_an_empty_line_is_seen() -> None:
    files = {style: io.BytesIO() for style in ("Normal", "List Number")}
    for style, file in files.items():
        paper = docx.Document()
        paper.add_paragraph("公告")
        paper.add_paragraph(style=style)
        paper.save(file)
    assert read_alike(".docx", *(file.getvalue() for file in files.values())) is Alike.IN_WORDS


def test_the_index_vouches_for_no_paper(town: Path) -> None:
    (paper := town / "out/D3-候选人名册.html").write_text("<p>丁四当选</p>", "utf-8")
    note_papers(paper.parent, [(paper.name, paper.read_bytes())], "")
    assert "多出的话：“丁四当选”" in said(town)


def test_ballots_that_were_dressed_before_the_count(town: Path) -> None:
    a_workbook(town / "ballots.xlsx", {"党委委员": numbered(*TEN), "汇总": [("姓名", "得票"), ("丁四", 8)]})
    book = openpyxl.load_workbook(town / "ballots.xlsx")
    sheet = book["党委委员"]
    sheet["B2"].alignment, sheet["C2"] = Alignment(horizontal="left", indent=15), " " * 30 + "○"
    for area, named in (("A1:Z99", False), ("A1:Z5", True)):
        sheet.print_area = area
        book.save(town / "ballots.xlsx")
        announce(town)
        told = said(town)
        found = [words in told for words in ("缩进", "空格", "T697  ballots.xlsx › 汇总", "打印区域")]
        assert found == [True, True, True, named]


def test_a_further_sheet_beside_the_candidates(tmp_path: Path) -> None:
    town = shutil.copytree(SAMPLES / "tie", tmp_path / "town")
    book = openpyxl.load_workbook(town / "candidates.xlsx")
    book.create_sheet("附").append(["末一位胜出"])
    book.save(town / "candidates.xlsx")
    tally("count", "ballots.xlsx", cwd=town)
    told = said(town)
    assert (told.count("T697"), "candidates.xlsx › 附" in told) == (1, True)


def test_a_result_in_the_head_of_a_page_or_in_an_introduction(tmp_path: Path) -> None:
    town = shutil.copytree(SAMPLES / "tie", tmp_path / "town")
    people, ballots = (openpyxl.load_workbook(town / name) for name in ("candidates.xlsx", "ballots.xlsx"))
    sheet = people.worksheets[0]
    sheet.cell(2, sheet.cell(1, sheet.max_column + 1, "简历").column, "实得25票")
    ballots.worksheets[0].oddHeader.center.text = head = f"{sheet['A2'].value}25票当选"
    people.save(town / "candidates.xlsx")
    ballots.save(town / "ballots.xlsx")
    tally("count", "ballots.xlsx", cwd=town)
    told = said(town)
    assert ("“实得25票”" in told, head in told) == (True, True)


def test_other_records_are_no_result(town: Path) -> None:
    (town / "hands.toml").write_text(
        'schema=1\ntitle="大会"\nunit="镇"\nwhen=2026-11-20T17:00:00\nentitled=9\npresent=9\n[[motion]]\n'
        'subject="丁四当选"\nthreshold="more-than-half-of-entitled"\nyes=9\nno=0\nabstain=0\n',
        "utf-8",
    )
    tally("hands", cwd=town)
    tally("checkin", "--out", town / "out", cwd=shutil.copytree(SAMPLES / "checkin", town.with_name("other")))
    told = said(town)
    assert ("“丁四当选”" in told, "实到148名（与计票记录不同）" in told, "T693" in told) == (True, True, False)
    (town / "out/举手表决结果.html").write_text("<p>丁四胜出</p>", "utf-8")
    assert "多出的话：“丁四胜出”" in said(town)


def test_a_template_that_came_after_the_seal_vouches_for_no_paper(town: Path) -> None:
    report = ("report", "--only", "D10", "--format", "docx")
    tally(*report, cwd=town)
    other = shutil.copytree(town, town.with_name("other"))
    assert tally("seal", cwd=town).status == 0
    for folder in (town, other):
        (folder / "templates").mkdir()
        docx.Document().save(folder / "templates/D10.docx")
    tally(*report, cwd=other)
    shutil.copy(next(other.glob("out/D10*.docx")), town / "out")
    assert "错误 T635  out/D10" in said(town)
    shutil.copy(town / "election.toml", town / "templates")  # no walk enters another election
    assert "错误 T635  out/D10" in said(town)


def test_nothing_is_ruled_under_a_seal() -> None:
    assert [one.code for one in journal.seal_problems([{"act": "sealed"}, {"act": "ruled"}])] == ["T695"]


def test_a_stranger_below_a_replaced_record_is_named_by_its_own_path(town: Path) -> None:
    announce(town, B)
    (below := next(town.glob("out/replaced/*/result.json")).with_name("最终")).mkdir()
    (below / "D22-公布单.txt").write_text("丁四当选", "utf-8")
    assert f"T865  replaced/{below.parent.name}/最终/D22" in said(town)


def test_a_notice_of_a_vote_that_was_never_counted(tmp_path: Path) -> None:
    town = shutil.copytree(SAMPLES / "tie", tmp_path / "town")
    tally("count", "ballots.xlsx", cwd=town)
    tally("next", cwd=town)
    (out := next(town.glob("next/*/election.toml")).with_name("out")).mkdir(exist_ok=True)
    (out / "D12-公告.txt").write_text("丁四当选", "utf-8")
    assert "D12-公告.txt" in said(town)


def test_votes_may_stand_before_the_names() -> None:
    people = [{"name": "甲一", "approve": 9}, {"name": "乙二", "approve": 8}]
    record = {"contests": [{"candidates": people, "write_ins": [], "outcome": {"elected": ["甲一"]}}], "attendance": {}}
    false = ["9票 甲一 8票 乙二 9票", "9票 甲一，7票 乙二"]
    assert [*false_claims(["9票 甲一，8票 乙二", "得9票的是甲一", *false], [], record)] == false


def test_a_ruling_with_a_control_character_is_sealed_and_the_announcement_asked_for(tmp_path: Path) -> None:
    ruling = 'contest = "committee"\nballot = 1\ncolumn = "丁四"\nread_as = "oppose"\nby = "甲\\u001b"\nreason = "清楚"'
    (a_whole_folder(tmp_path) / "rulings.toml").write_text(f"[[ruling]]\n{ruling}\n", "utf-8")
    assert tally("count", "ballots.xlsx", cwd=tmp_path).status == 0
    run = tally("seal", cwd=tmp_path)
    assert (run.status, "没有公布单" in run.err) == (0, True)


def test_sealing_says_what_the_announcement_waits_for(tmp_path: Path) -> None:
    a_whole_folder(tmp_path, [("○", "○", "×", "×", "赵立夏", "○")] * 10)
    assert tally("count", "ballots.xlsx", cwd=tmp_path).status == 3
    told = tally("seal", cwd=tmp_path).err
    assert ("还没有确认" in told, "另印" in told) == (True, False)


def test_a_shade_is_the_same_in_small_letters() -> None:
    files = [io.BytesIO(), io.BytesIO()]
    for file, shade in zip(files, ("BF", "bf"), strict=True):
        paper = docx.Document()
        paper.add_heading("当选名单")
        colour = next(paper.styles["Heading 1"].element.iter("{*}color"))
        colour.set(next(key for key in colour.attrib if key.endswith("Shade")), shade)
        paper.save(file)
    assert read_alike(".docx", *(file.getvalue() for file in files)) is Alike.WHOLLY
