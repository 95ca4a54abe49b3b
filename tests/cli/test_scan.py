"""`tally scan`: paper ballots in, an entry workbook out; every page accounted for, every doubt left to a person."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path

import openpyxl
import pytest
from PIL import Image, ImageDraw

from drawn_ballots import Blank, blank_ballots
from running import tally
from scanning import as_pdf, scanned
from tally.ballots.rulings.rulings_file import open_lines
from tally.desk.doubts import questions
from tally.domain.ruling import ReadAs
from tally.folder.election import read_election
from tally.scanning.registration import best_of
from tally.scanning.table_cells import find_cells
from tally.scanning.words import names_agree
from tally.sheets.workbook import open_workbook

pytestmark = pytest.mark.long

PEOPLE = 6
WORDS = {"○": "赞成", "×": "不赞成", "": "弃权", "√": "部分无效"}


@pytest.fixture
def town(samples: Path) -> Path:
    """A congress of six people, who voted on paper."""
    folder = samples / "congress"
    text = (folder / "election.toml").read_text(encoding="utf-8")
    text = re.sub(r"(entitled|present|printed|issued|collected)( *)= \d+", rf"\1\2= {PEOPLE}", text)
    (folder / "election.toml").write_text(text, encoding="utf-8")
    (folder / "ballots.xlsx").unlink()
    return folder


@pytest.fixture
def blanks(town: Path) -> Mapping[str, Blank]:
    return {blank.form.contest: blank for blank in blank_ballots(read_election(town / "election.toml"))}


def signs_of(contest: str, number: int) -> dict[str, str]:
    """Return how somebody voted: plainly, and not like the one before."""
    count = 9 if contest == "committee" else 6
    signs = {str(at): "×" if (at + number) % 5 == 0 else "○" for at in range(1, count + 1)}
    return signs | {str(number % count + 1): ""}


def test_a_stack_of_paper_becomes_the_count_that_people_would_type(town: Path, blanks: Mapping[str, Blank]) -> None:
    """Both kinds mixed, some upside down, a blank back between them; the doubts are decided, and all is counted."""
    voted = [(contest, number) for number in range(PEOPLE) for contest in ("committee", "discipline")]
    pages = [
        scanned(blanks[contest], signs_of(contest, number), 10 * number + len(contest)) for contest, number in voted
    ]
    as_pdf([*pages[:5], Image.new("L", pages[0].size, 250), *pages[5:]], town / "扫描" / "mfp.pdf")
    run = tally("scan", town / "扫描", "--json", cwd=town)
    assert run.status in (0, 3), run.err
    assert run.json | {"open": 0, "workbook": ""} == {
        "pages": 2 * PEOPLE + 1, "ballots": {"committee": PEOPLE, "discipline": PEOPLE},
        "blank": 1, "aside": 0, "open": 0, "workbook": "", "problems": [],
    }  # fmt: skip
    path = town / "scan" / "ballots.xlsx"
    truth = {(contest, number + 1): signs_of(contest, number) for contest, number in voted}
    book = openpyxl.load_workbook(path)
    for contest, office in (("committee", "党委委员"), ("discipline", "纪委委员")):
        sheet = book[office]
        for number in range(1, PEOPLE + 1):
            wanted = truth[contest, number]
            for box, sign in wanted.items():
                read = sheet.cell(number + 1, 2 + int(box)).value or ""
                assert read in (sign, "无法辨认"), (office, number, box)
    rulings = book["裁定"]
    if run.json["open"]:
        assert "T830" in tally("count", path, "--json", cwd=town).codes
    offices = {"党委委员": "committee", "纪委委员": "discipline"}
    for row in range(2, run.json["open"] + 2):
        office, number, name = (rulings.cell(row, column).value for column in (1, 2, 3))
        names = [cell.value for cell in book[office][1]]
        sign = truth[offices[office], number].get(str(names.index(name) - 1))
        rulings.cell(row, 4, "不计入" if sign is None else WORDS[sign])  # a fold may look like a name
    book.save(path)
    counted = tally("count", path, "--json", cwd=town)
    assert counted.status in (0, 3), counted.err
    assert counted.json["entry"] == "scanned"
    for contest in counted.json["contests"]:
        ballots = [signs for (kind, _), signs in truth.items() if kind == contest["id"]]
        for at, candidate in enumerate(contest["candidates"], start=1):
            signs = [signs[str(at)] for signs in ballots]
            assert [candidate[key] for key in ("approve", "oppose", "abstain")] == [
                signs.count(one) for one in "○×"
            ] + [signs.count("")]
    assert "机器识别，存疑处由人裁定" in tally("report", "--only", "D11", "--format", "txt", cwd=town).out + "".join(
        file.read_text(encoding="utf-8") for file in (town / "out").glob("D11*.txt")
    )


def test_pages_that_are_no_plain_ballot_are_set_aside_each_with_what_to_do(
    town: Path, blanks: Mapping[str, Blank]
) -> None:
    """Black and white, a letter, a table half covered, another list of names: the good page is read all the same."""
    good = scanned(blanks["discipline"], signs_of("discipline", 1), 1)
    letter = Image.new("L", good.size, 255)
    ImageDraw.Draw(letter).text((200, 300), "Dear town,\n" * 30, fill=0, font_size=40)
    committee = blanks["committee"]
    covered = committee.page.copy()
    covered.paste((235, 235, 235), (0, covered.height // 6, covered.width * 2 // 3, covered.height // 2))
    covered = scanned(replace(committee, page=covered), {}, 2)
    folder = town / "scans"
    folder.mkdir()
    scanned(blanks["committee"], signs_of("committee", 1), 3).point(lambda value: 255 * (value > 128)).convert(
        "1"
    ).save(folder / "1.tif")
    half = blanks["committee"].page.copy()
    half.paste((255, 255, 255), (0, half.height // 2, half.width, half.height))
    torn = scanned(replace(blanks["committee"], page=half), signs_of("committee", 3), 4)
    for name, page in {"2.png": letter, "3.png": covered, "4.png": good, "6.png": torn}.items():
        page.save(folder / name)
    (folder / "5.pdf").write_bytes(b"%PDF-1.7\n1 0 obj")
    run = tally("scan", folder, "--json", cwd=town)
    assert run.status == 3
    assert (run.json["pages"], run.json["aside"], run.json["ballots"]) == (5, 4, {"committee": 0, "discipline": 1})
    told = {problem["place"].partition(" ")[0]: problem["code"] for problem in run.json["problems"]}
    assert told.pop("3.png") in ("T825", "T827")
    assert told == {"1.tif": "T824", "2.png": "T825", "5.pdf": "T821", "6.png": "T827"}
    pages = openpyxl.load_workbook(town / "scan" / "ballots.xlsx")["页"]
    assert len(pages._images) == 4


def test_a_sheet_with_the_names_in_another_order_is_no_ballot_of_this_list(blanks: Mapping[str, Blank]) -> None:
    """Printed before the list changed: its lines fit, and each sign would go to somebody else."""
    blank = blanks["committee"]
    page = scanned(blank, signs_of("committee", 1), 5).convert("L")
    (laid,) = best_of(find_cells(page), [blank.form])
    assert names_agree(page, laid) == (True, True)
    assert laid.form.words
    first, second, *others = laid.form.words.cells
    moved = replace(laid.form, words=replace(laid.form.words, cells=(first, second, *others[1:], others[0])))
    assert names_agree(page, replace(laid, form=moved))[0] is False


def test_scanning_again_never_doubles(town: Path, blanks: Mapping[str, Blank]) -> None:
    folder = town / "scans"
    as_pdf([scanned(blanks["discipline"], signs_of("discipline", 1), 1)], folder / "a.pdf")
    assert tally("scan", folder, cwd=town).status == 3
    assert "T832" in tally("scan", folder, "--json", cwd=town).codes
    as_pdf([scanned(blanks["discipline"], signs_of("discipline", 2), 2)], folder / "b.pdf")
    added = tally("scan", folder, "--add", "--json", cwd=town)
    assert (added.json["pages"], added.json["ballots"]["discipline"]) == (1, 2)
    assert [problem["code"] for problem in added.json["problems"]] == ["T833"]
    before = (town / "scan" / "ballots.xlsx").read_bytes()
    assert tally("scan", folder, "--replace", "--json", cwd=town).json["ballots"]["discipline"] == 2
    assert [path.read_bytes() for path in (town / "scan" / "replaced").glob("*/ballots.xlsx")] == [before]


def test_added_pages_are_compared_with_those_read_before(town: Path, blanks: Mapping[str, Blank]) -> None:
    """A renamed file is not read again, a new one of its name is; the same sheet and a small one are noticed."""
    blank, folder = blanks["discipline"], town / "scans"
    pages = [scanned(blank, signs_of("discipline", seed), seed, dpi=150) for seed in range(1, 7)]
    sideways, small = pages[4].rotate(90, expand=True), Image.new("L", pages[5].size, 240)
    small.paste(pages[5].resize([side * 9 // 10 for side in small.size]), (50, 50))
    as_pdf([*pages[:4], sideways], folder / "a.pdf")
    assert tally("scan", folder, "--json", cwd=town).json["problems"] == []
    (folder / "a.pdf").rename(folder / "b.pdf")
    as_pdf([pages[0].rotate(180), small], folder / "a.pdf")
    added = tally("scan", folder, "--add", "--json", cwd=town).json
    told = {problem["place"]: problem["code"] for problem in added["problems"]}
    assert told == {"b.pdf": "T833", "a.pdf (2) 第1页": "T834", "a.pdf (2) 第2页": "T827"}


def test_a_page_set_aside_is_read_when_its_remedy_is_given(town: Path, blanks: Mapping[str, Blank]) -> None:
    page = blanks["discipline"].page.convert("L")
    as_pdf([page, page.point(lambda value: 255 * (value > 128)).convert("1")], town / "a.pdf")
    assert tally("scan", "a.pdf", "--json", cwd=town).json["aside"] == 1
    assert tally("scan", "a.pdf", "--add", "--accept-bw", "--json", cwd=town).json["ballots"]["discipline"] == 2
    assert openpyxl.load_workbook(town / "scan" / "ballots.xlsx")["页"].max_row == 3


def test_what_the_desk_decided_is_replaced_with_its_scan(town: Path, blanks: Mapping[str, Blank]) -> None:
    """Ballot 1 of the next scan is another sheet. Rulings that answer no box of the scan stay."""
    blanks["discipline"].page.convert("L").point(lambda value: 255 * (value > 128)).save(town / "a.png")
    ruling = '[[ruling]]\ncontest="discipline"\ncolumn="赵立夏"\nread_as="approve"\nby="监票人"\nreason="看图"\nballot='
    for ballot, stays in (("1", True), ("2", True), ("1", False)):
        (town / "rulings.toml").write_text(ruling + ballot, encoding="utf-8")
        assert tally("scan", "a.png", "--accept-bw", "--replace", cwd=town).status == 3
        assert (town / "rulings.toml").exists() == stays
    assert len(list(town.glob("scan/replaced/*/rulings.toml"))) == 1


def test_a_name_is_asked_for_before_its_sign(town: Path, blanks: Mapping[str, Blank]) -> None:
    """The other way round, 不计入 for a smudge is a second ruling on its sign, and nothing can be counted."""
    scanned(blanks["discipline"], {"另选他人1符号": "?"}, 1).save(town / "a.jpg")
    tally("scan", "a.jpg", cwd=town)
    election = read_election(town / "election.toml")
    sheets = [open_workbook(town / "scan" / "ballots.xlsx", "ballots.xlsx").table("裁定")]
    name, sign = open_lines(election, sheets, ())
    assert (name.column, sign.column) == ("另选他人1", "另选他人1符号")
    offered = [ReadAs(answer.read_as) for answer in questions(election, [], [name], ())[0].answers]
    assert offered == [ReadAs.UNCLEAR, ReadAs.DROP]
    assert not any(open_lines(election, sheets, [replace(name, read_as=one)]) for one in offered)


def test_what_holds_no_page_is_refused(town: Path) -> None:
    empty, bomb = town / "empty", town / "bomb.png"
    empty.mkdir()
    Image.new("1", (25_000, 20_000)).save(bomb)
    assert tally("scan", empty, "--json", cwd=town).codes == {"T820"}
    assert tally("scan", bomb, "--json", cwd=town).codes == {"T823"}
    assert not (town / "scan").exists()
