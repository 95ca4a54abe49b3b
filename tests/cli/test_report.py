"""`tally report`: the first two papers from the record, in three formats, compared with what they must say."""

from __future__ import annotations

import hashlib
import html.parser
import json
import re
import shutil
from pathlib import Path

import pytest

from building import a_folder, edit_settings
from paper_cases import write_in_elected
from running import tally
from tally.documents.papers import print_papers, render_all

pytestmark = pytest.mark.long

SAMPLES = Path(__file__).parents[2] / "sample_ballots"
TEXTS = ("--only", "D11,D12", "--format", "txt,md,html")


def counted(name: str, tmp_path: Path, *changes: tuple[str, str]) -> Path:
    folder = tmp_path / name
    shutil.copytree(SAMPLES / name, folder, ignore=shutil.ignore_patterns("out"))
    edit_settings(folder, *changes)
    assert tally("count", folder / "ballots.xlsx", "--election", folder).status in (0, 3)
    assert tally("report", "--election", folder, *TEXTS).status == 0
    return folder


def papers(folder: Path) -> dict[str, str]:
    return {
        path.name: path.read_text(encoding="utf-8")
        for path in sorted((folder / "out").iterdir())
        if re.match(r"(演练-)?D\d", path.name)
    }


def test_the_announcement_has_no_votes_and_names_five_to_a_row(tmp_path: Path) -> None:
    text = papers(counted("congress", tmp_path))["D12-当选名单.txt"]
    assert "白　露" in text
    assert "以姓氏笔画为序" in text
    assert "票" not in text.replace("选票", "")
    lines = text.splitlines()
    first = next(at for at, line in enumerate(lines) if "马立春" in line)
    assert lines[first].split() == ["马立春（女，回族）", "王小满（女）", "白", "露", "孙惊蛰", "李清明"]
    assert lines[first + 1].split() == ["何秋分", "周谷雨"]


def test_a_rehearsal_says_so_everywhere(tmp_path: Path) -> None:
    folder = counted("congress", tmp_path, ('mode   = "official"', 'mode   = "rehearsal"'))
    for name, text in papers(folder).items():
        assert name.startswith("演练-")
        assert "演练，不作为选举结果" in text


def test_every_paper_carries_the_check_code(tmp_path: Path) -> None:
    folder = counted("congress", tmp_path)
    code = json.loads((folder / "out" / "result.json").read_text(encoding="utf-8"))["check_code"]
    written = papers(folder)
    assert len(written) == 12
    kept = json.loads((folder / "out" / "papers.json").read_text(encoding="utf-8"))
    assert all(code in text for name, text in written.items() if "公告" not in name)
    assert all(entry["check_code"] == code for entry in kept.values())
    assert {name: hashlib.sha256((folder / "out" / name).read_bytes()).hexdigest() for name in written} == {
        name: kept[name]["sha256"] for name in written
    }


def test_markup_in_names_stays_text(tmp_path: Path) -> None:
    kept = (counted("congress", tmp_path) / "out" / "result.json").read_text(encoding="utf-8")
    record = json.loads(kept.replace("白露", "甲<script>alert(1)</script>|*_`{{ 7*7 }}"))
    files = {name: content.decode("utf-8") for name, content in render_all(record, ("D11",), ("html", "md"), "zh")}
    page, text = (files[f"D11-党委委员选举结果报告单.{form}"] for form in ("html", "md"))
    assert "<script>" not in page
    assert "&lt;script&gt;" in page
    assert "{{ 7*7 }}" in page
    assert "\\|\\*\\_" in text


class Balance(html.parser.HTMLParser):
    """Checks that every element is closed in its turn."""

    def __init__(self) -> None:
        super().__init__()
        self.open: list[str] = []

    def handle_starttag(self, tag: str, attrs: object) -> None:
        if tag not in ("meta", "col", "path", "br"):
            self.open.append(tag)

    def handle_endtag(self, tag: str) -> None:
        if tag != "path":
            assert self.open.pop() == tag


@pytest.mark.parametrize("sample", ["congress", "tie", "gap"])
def test_pages_are_whole(sample: str, tmp_path: Path) -> None:
    for name, text in papers(counted(sample, tmp_path)).items():
        if name.endswith(".html"):
            parser = Balance()
            parser.feed(text)
            assert parser.open == []
            assert "http" not in text.replace("http://www.w3.org/2000/svg", "")


def test_english_papers_hold_no_chinese_words_of_ours(tmp_path: Path) -> None:
    folder = counted("congress", tmp_path)
    out = tmp_path / "english"
    assert tally("report", "--election", folder, "--lang", "en", "--out", out, *TEXTS).status == 0
    for path in out.iterdir():
        text = path.read_text(encoding="utf-8")
        for word in ("赞成", "当选", "候选人", "监票", "核验码", "报告单"):
            assert word not in text, path.name


def test_a_record_changed_by_hand_is_refused(tmp_path: Path) -> None:
    folder = counted("congress", tmp_path)
    path = folder / "out" / "result.json"
    path.write_text(path.read_text(encoding="utf-8").replace('"approve": 139', '"approve": 140', 1), encoding="utf-8")
    run = tally("report", "--election", folder)
    assert run.status == 1
    assert "T604" in run.err


@pytest.mark.parametrize(
    ("content", "code"),
    [
        ("", "T602"),
        ("[]", "T602"),
        ("{}", "T603"),
        ('{"schema": 99}', "T603"),
        ('{"schema": 1}', "T605"),
        ("[" * 100_000, "T602"),
    ],
)
def test_what_is_no_record(content: str, code: str, tmp_path: Path) -> None:
    path = tmp_path / "result.json"
    path.write_text(content, encoding="utf-8")
    run = tally("report", path)
    assert run.status == 1
    assert code in run.err


def test_no_record_yet(tmp_path: Path) -> None:
    run = tally("report", "--election", a_folder(tmp_path / "town"))
    assert run.status == 1
    assert "T601" in run.err
    assert "tally count" in run.err


def test_only_and_format(tmp_path: Path) -> None:
    folder = counted("congress", tmp_path)
    out = tmp_path / "some"
    run = tally("report", "--election", folder, "--only", "D12,D11", "--format", "md", "--out", out)
    assert run.status == 0
    assert sorted(path.name for path in out.glob("D*")) == [
        "D11-党委委员选举结果报告单.md",
        "D11-纪委委员选举结果报告单.md",
        "D12-公告.md",
        "D12-当选名单.md",
    ]


def test_what_to_print_now_stands_on_the_screen_in_the_order_of_signing(tmp_path: Path) -> None:
    folder = counted("congress", tmp_path)
    short = tally("report", "--election", folder).out
    found = [
        short.find(name) for name in ("D10-党委委员计票单.docx", "D11-党委委员选举结果报告单.docx", "D12-当选名单.docx")
    ]
    assert -1 not in found
    assert found == sorted(found)
    assert "D15" not in short
    assert "D9" not in short
    written = {path.name for path in (folder / "out").iterdir()}
    whole = tally("report", "--election", folder, "--all").out
    assert {"D9-清点选票报告单.docx", "D15-选举结果的报告.docx"} <= set(re.findall(r"D[\w-]+\.docx", whole))
    assert {path.name for path in (folder / "out").iterdir()} == written


def test_json_lists_every_file(tmp_path: Path) -> None:
    folder = counted("congress", tmp_path)
    listed = tally("report", "--election", folder, "--json", "--only", "D11,D12", "--format", "docx,md").json
    assert {Path(one["file"]) for one in listed} <= set((folder / "out").iterdir())
    assert [(one["number"], one["contest"], one["format"]) for one in listed] == [
        ("D11", "committee", "docx"),
        ("D11", "committee", "md"),
        ("D11", "discipline", "docx"),
        ("D11", "discipline", "md"),
        *[("D12", None, form) for _ in ("当选名单", "公告") for form in ("docx", "md")],
    ]
    code = json.loads((folder / "out" / "result.json").read_text(encoding="utf-8"))["check_code"]
    assert {one["check_code"] for one in listed} == {code}
    (ballot, _) = tally("report", "--election", folder, "--json", "--only", "D6", "--format", "docx").json
    assert ballot["check_code"] is None


def test_files_in_english_and_of_two_contests_for_one_office(tmp_path: Path) -> None:
    folder = counted("congress", tmp_path)
    tally("report", "--election", folder, "--only", "D11", "--format", "md", "--out", tmp_path / "en", "--lang", "en")
    assert {path.name for path in (tmp_path / "en").glob("D*")} == {
        "D11-committee-result.md",
        "D11-discipline-result.md",
    }
    record = json.loads((folder / "out" / "result.json").read_text(encoding="utf-8"))
    record["contests"][1]["office"] = "党委/委员"
    record["contests"][0]["office"] = "党委/委员"
    files = [name for name, _ in render_all(record, ("D11",), ("md",), "zh")]
    assert files == ["D11-党委委员选举结果报告单-committee.md", "D11-党委委员选举结果报告单-discipline.md"]


def test_a_file_is_called_what_its_paper_is_called(tmp_path: Path) -> None:
    record = json.loads((counted("congress", tmp_path) / "out" / "result.json").read_text(encoding="utf-8"))
    for paper in print_papers(record, None, ("txt",), str):
        head = paper.files[0][1].decode("utf-8").partition("\n\n")[0]
        assert str(paper.kind.name) in re.sub(r"\s", "", head), paper.title


@pytest.mark.parametrize(
    ("found", "is_elected", "is_sent"), [("", True, False), ("eligible", True, True), ("ineligible", False, False)]
)
def test_no_notice_names_somebody_who_may_not_be_elected(
    tmp_path: Path, found: str, is_elected: bool, is_sent: bool
) -> None:
    """戊五 was written in: people find out whether they may be elected, and write it; only then there is a notice."""
    folder = write_in_elected(tmp_path)
    if found:
        text = (folder / "election.toml").read_text("utf-8")
        (folder / "election.toml").write_text(f'{text}{found} = ["戊 五"]\n', "utf-8")
    record = tally("count", folder / "ballots.xlsx", "--json").json
    assert ("戊五" in record["contests"][0]["outcome"]["elected"]) is is_elected
    assert ("T412" in {problem["code"] for problem in record["problems"]}) is (not found)
    assert ("T871" in tally("report", "--election", folder, "--format", "txt").err) is (not found)
    made = papers(folder)
    assert ("D12-公告.txt" in made) is is_sent
    assert ("戊五得8票，不能当选" in made.get("D22-公布单.txt", "")) is not is_elected
    assert ("公布前须确认" in made["D12-当选名单.txt"]) is (not found)
    assert not any("须确认" in text for name, text in made.items() if name.startswith(("D12-公告", "D15")))
