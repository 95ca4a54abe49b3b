"""`tally scan`: whose the boxes are is read from the empty ballot, and ink outside them is shown to people."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

import openpyxl
import pypdfium2
import pytest
from openpyxl.comments import Comment
from PIL import Image, ImageDraw

from building import a_folder, a_workbook
from drawn_ballots import MM, Blank, blank_ballots
from office import needs_office, saved_as
from running import Run, tally
from scanning import scanned
from tally.documents import fonts
from tally.domain.problem import Problems
from tally.folder.election import read_election
from tally.scanning.blank import blank_form
from tally.scanning.form import BallotForm
from tally.scanning.strays import Stray, unusual

pytestmark = pytest.mark.long

SIX = ("王小满", "孙惊蛰", "李清明", "何秋分", "陈大雪", "周谷雨")


def a_town(path: Path, names: Sequence[str] = SIX, seats: int = 5) -> Path:
    return a_folder(path / "town", names=names, seats=seats, present=1)


def blank_of(town: Path) -> Blank:
    return blank_ballots(read_election(town / "election.toml"))[0]


def scan(town: Path, blank: Blank, *options: object) -> tuple[Run, list[str]]:
    """Scan one sheet; return the run, and the columns that wait for a person."""
    scanned(blank, {}, 3).save(town / "sheet.jpg")
    run = tally("scan", "sheet.jpg", *options, "--json", cwd=town)
    lines = openpyxl.load_workbook(town / "scan/ballots.xlsx")["裁定"].iter_rows(min_row=2, values_only=True)
    return run, [str(line[2]) for line in lines if line[2]]


def drawn_on(blank: Blank, *points: tuple[float, float]) -> Blank:
    page = blank.page.copy()
    line = [(blank.origin[0] + x * MM, blank.origin[1] + y * MM) for x, y in points]
    ImageDraw.Draw(page).line(line, fill=(20, 20, 60), width=round(MM / 2))
    return replace(blank, page=page)


@pytest.mark.parametrize(("candidates", "seats"), [(6, 5), (7, 5), (9, 7), (14, 11)])
def test_nothing_that_is_printed_is_taken_for_handwriting(tmp_path: Path, candidates: int, seats: int) -> None:
    names = [*SIX, *(name[0] + "立春" for name in SIX), "赵小暑", "钱芒种"]
    town = a_town(tmp_path, names[:candidates], seats)
    assert scan(town, blank_of(town))[1] == []
    assert "T873" not in tally("count", "scan/ballots.xlsx", "--json", cwd=town).codes


def test_a_name_that_is_crossed_out_is_shown(tmp_path: Path) -> None:
    town = a_town(tmp_path)
    blank = blank_of(town)
    (box,) = blank.form.boxes["3"]
    assert scan(town, drawn_on(blank, (box.left + 4, box.bottom + 13), (box.right - 4, box.bottom + 4)))[1] == [SIX[2]]


def test_a_signature_waits_for_a_ruling_on_the_whole_ballot(tmp_path: Path) -> None:
    town = a_town(tmp_path)
    run, waiting = scan(town, drawn_on(blank_of(town), (20, 196), (26, 188), (30, 197), (38, 189), (45, 196)))
    assert (run.status, waiting) == (3, ["整票"])
    assert "T830" in tally("count", "scan/ballots.xlsx", "--json", cwd=town).codes
    book = openpyxl.load_workbook(town / "scan/ballots.xlsx")
    book["裁定"]["D2"] = "无效"
    book.save(town / "scan/ballots.xlsx")
    run = tally("count", "scan/ballots.xlsx", cwd=town)
    assert "无效票1张" in run.out, run.err


def test_a_cross_in_the_spare_cell_below_the_last_name_is_shown(tmp_path: Path) -> None:
    town = a_town(tmp_path, (*SIX, "郑小暑"))
    assert scan(town, drawn_on(blank_of(town), (143, 33), (151, 41), (151, 33), (143, 41)))[1] == ["整票"]


@pytest.mark.parametrize(
    ("printed", "status"), [((*SIX[:3], SIX[4], SIX[3], SIX[5]), 1), ((*SIX[:3], "林大寒", *SIX[4:]), 0)]
)
def test_a_ballot_that_was_edited_under_its_code(tmp_path: Path, printed: tuple[str, ...], status: int) -> None:
    town = a_town(tmp_path)
    blank, edited = blank_of(town), blank_of(a_town(tmp_path / "edited", printed))
    names = (0, 0, blank.page.width, round(blank.origin[1] + 29 * MM))
    blank.page.paste(edited.page.crop(names), names)
    for seed in range(3):
        scanned(blank, {}, seed).save(town / f"{seed}.jpg")
    run = tally("scan", ".", "--collected", 3, cwd=town)
    assert (run.status % 3, "T826" in run.err) == (status, True)


@needs_office
def test_the_same_names_printed_from_word_in_another_face(tmp_path: Path) -> None:
    town = a_town(tmp_path, (*SIX, "马立春", "白露", "郑小暑"), 7)
    assert tally("report", "--only", "D6", "--format", "docx", cwd=town).status == 0
    [printed] = saved_as("pdf", tmp_path, *town.glob("out/D6*.docx")).glob("*.pdf")
    page = pypdfium2.PdfDocument(printed)[0].render(scale=200 / 72).to_pil().convert("L")
    for turn in range(3):
        page.rotate(turn / 4, Image.Resampling.BICUBIC, fillcolor=255).save(town / f"{turn}.jpg", dpi=(200, 200))
    run = tally("scan", ".", "--collected", 3, cwd=town)
    assert ("选票3张" in run.out + run.err, "T826" in run.err) == (True, False)


def test_a_ballot_of_two_pages_is_said_when_it_is_printed(tmp_path: Path) -> None:
    names = [first + last for first in "王孙李何陈周郑吴" for last in ("立春", "小满", "秋分")]
    town = a_folder(tmp_path, names=names, seats=20, extra='\n[papers]\nballot_layout = "B"\n')
    assert "T835" in tally("report", "--only", "D6", "--format", "pdf", cwd=town).err


def test_what_most_sheets_have_in_one_place_came_with_the_paper() -> None:
    printed, crossed = Stray("2", (40, 18, 50, 22)), [Stray("3", (60 + 2 * at, 15, 70, 26)) for at in range(5)]
    assert unusual([[printed, one] for one in crossed]) == [{"3"}] * 5
    assert unusual([[printed]] * 3) == [{"2"}] * 3  # too few to tell


def test_adding_pages_loses_no_comment(tmp_path: Path) -> None:
    town = a_town(tmp_path)
    scan(town, blank_of(town))
    book = openpyxl.load_workbook(town / "scan/ballots.xlsx")
    book["党委委员"]["B2"].comment = Comment("签了名", "监票人")
    book.save(town / "scan/ballots.xlsx")
    kept = (town / "scan/ballots.xlsx").read_bytes()
    assert "T832" in tally("scan", "sheet.jpg", "--add", "--json", cwd=town).codes
    assert (town / "scan/ballots.xlsx").read_bytes() == kept


def own_ballot(path: Path, rows: Sequence[Sequence[str]]) -> Path:
    import typst

    cells = ", ".join(f"[{text}]" for row in rows for text in row)
    table = f"#table(columns: {len(rows[0])} * (23mm,), rows: 14mm, align: center + horizon, {cells})"
    source = f"#set text(size: 14pt)\n选票\n{table}".encode()
    path.write_bytes(typst.compile(source, font_paths=[str(fonts.FOLDER)], ignore_system_fonts=True))
    return path


def read_blank(town: Path, file: Path) -> tuple[list[tuple[int, int]], list[str]]:
    """Return row and column of each candidate's box in an own ballot's table, and what is said."""
    contest = read_election(town / "election.toml").contests[0]
    form, said = blank_form(file, contest, blank_of(town).form, ())
    return places(form), [str(one.found) for one in said]


def places(form: BallotForm) -> list[tuple[int, int]]:
    return [(round(box.top / 14), round(box.left / 23)) for at in range(1, 7) for box in form.boxes[str(at)][:1]]


@pytest.mark.parametrize(
    ("rows", "boxes"),
    [
        ([["符号", *[""] * 6], ["姓名", *reversed(SIX)]], [(0, 6 - at) for at in range(6)]),
        (
            [["姓名", "符号"] * 2, *([SIX[at], "", SIX[at + 3], ""] for at in range(3))],
            [(at % 3 + 1, at // 3 * 2 + 1) for at in range(6)],
        ),
        ([["姓名", "符号", "备注"], *([name, "", ""] for name in SIX)], [(at + 1, 1) for at in range(6)]),
        (
            [["姓名", "赞成", "不赞成", "弃权"], *([name, "", "", ""] for name in SIX[::-1])],
            [(6 - at, 1) for at in range(6)],
        ),
    ],
    ids=["another order", "two blocks", "a column of remarks", "three boxes"],
)
def test_a_box_is_that_of_the_name_beside_it(
    tmp_path: Path, rows: list[list[str]], boxes: list[tuple[int, int]]
) -> None:
    assert read_blank(a_town(tmp_path), own_ballot(tmp_path / "own.pdf", rows)) == (boxes, [])


def test_one_name_spelt_otherwise_is_said_and_one_too_many_refused(tmp_path: Path) -> None:
    town = a_town(tmp_path)
    boxes, said = read_blank(town, own_ballot(tmp_path / "a.pdf", [[""] * 6, ["周古雨", *SIX[:5]]]))
    assert (boxes[5], "周古雨" in said[0]) == ((0, 0), True)
    with pytest.raises(Problems) as refused:
        read_blank(town, own_ballot(tmp_path / "b.pdf", [[""] * 7, ["郑小暑", *SIX]]))
    assert "只印在票上的：郑小暑" in str(refused.value.problems[0].found)


def test_of_a_picture_the_order_that_was_taken_is_said(tmp_path: Path) -> None:
    own = own_ballot(tmp_path / "own.pdf", [["姓名", "符号"], *([f"候选{name[0]}", ""] for name in SIX)])
    picture: Image.Image = pypdfium2.PdfDocument(own)[0].render(scale=2.5).to_pil()
    picture.save(tmp_path / "own.png")
    assert "依次算作：王小满、孙惊蛰" in read_blank(a_town(tmp_path), tmp_path / "own.png")[1][0]


def test_a_picture_of_the_names_in_another_order_is_refused(tmp_path: Path) -> None:
    town = a_town(tmp_path)
    blank_of(town).page.save(tmp_path / "printed.png")
    assert read_blank(town, tmp_path / "printed.png")[1] == []
    a_workbook(town / "candidates.xlsx", {"党委委员": [("姓名",), *((name,) for name in reversed(SIX))]})
    with pytest.raises(Problems, match="T831"):
        read_blank(town, tmp_path / "printed.png")
