"""Every sheet of paper once: what clerks do between two runs of `tally scan`, and sheets that are not this vote's."""

from __future__ import annotations

import shutil
import subprocess
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from zipfile import ZipFile

import numpy as np
import openpyxl
import pytest
import zxingcpp
from PIL import Image, ImageDraw

from building import a_folder, edit_settings
from drawn_ballots import MM, Blank, blank_ballots
from running import Run, tally
from scanning import as_pdf
from tally.folder.election import read_election

pytestmark = pytest.mark.long

FOUR = ("王小满", "李立春", "张谷雨", "赵白露")
WORKBOOK = "scan/ballots.xlsx"
VOIDED = '[[ruling]]\ncontest="committee"\nballot=1\ncolumn=""\nread_as="void"\nby="监票人"\nreason="有记号"\n'


@pytest.fixture
def town(tmp_path: Path) -> Path:
    return a_folder(tmp_path / "镇", names=FOUR, present=4)


def blank_of(town: Path) -> Blank:
    return blank_ballots(read_election(town / "election.toml"))[0]


def sheets(town: Path, seeds: Sequence[int], boxes: str = "123") -> list[Image.Image]:
    """Return a sheet for each seed, with circles that nobody else draws just there."""
    blank, pages = blank_of(town), []
    for random in map(np.random.default_rng, seeds):
        pages.append(blank.page.convert("L"))
        for box in (blank.form.boxes[one][0] for one in boxes):
            x, y = (box.left + random.uniform(5, 12)) * MM, (box.top + random.uniform(5, 7)) * MM
            ImageDraw.Draw(pages[-1]).circle((blank.origin[0] + x, blank.origin[1] + y), 3 * MM, outline=40, width=4)
    return pages


def blotted(page: Image.Image) -> Image.Image:
    (code,) = zxingcpp.read_barcodes(page)
    corners = (code.position.top_left, code.position.bottom_right)
    ImageDraw.Draw(page).rectangle([(corner.x, corner.y) for corner in corners], fill=255)
    return page


def scan(town: Path, name: str, pages: Sequence[Image.Image], *options: str) -> Run:
    return tally("scan", as_pdf(pages, town / name), *options, "--json", cwd=town)


def codes(run: Run) -> list[str]:
    return [problem["code"] for problem in run.json["problems"]]


@contextmanager
def edited(town: Path) -> Iterator[openpyxl.Workbook]:
    yield (book := openpyxl.load_workbook(town / WORKBOOK))
    book.save(town / WORKBOOK)


def numbers(town: Path) -> list[object]:
    rows = openpyxl.load_workbook(town / WORKBOOK)["党委委员"].iter_rows(min_row=2, values_only=True)
    return [row[1] for row in rows if row[2] == "○"]


@pytest.mark.parametrize(
    ("names", "seats", "mode"),
    [
        ((*FOUR[:2], FOUR[3], FOUR[2]), 3, "official"),
        ((*FOUR[:2], "郑芒种", FOUR[3]), 3, "official"),
        (FOUR, 2, "official"),
        (FOUR, 3, "rehearsal"),
    ],
)
def test_a_sheet_of_another_print_is_set_aside(town: Path, names: Sequence[str], seats: int, mode: str) -> None:
    other = a_folder(town.with_name("别处"), names=names, seats=seats)
    edit_settings(other, ("schema = 1", f'schema = 1\nmode = "{mode}"'))
    run = scan(town, "a.pdf", [*sheets(town, [1]), *sheets(other, [2])])
    assert (run.json["ballots"]["committee"], codes(run)) == (1, ["T826"])
    assert ("演练" in run.json["problems"][0]["found"]) == (mode == "rehearsal")


def test_real_ballots_may_be_used_for_a_rehearsal(town: Path) -> None:
    pages = sheets(town, [1])
    edit_settings(town, ("schema = 1", 'schema = 1\nmode = "rehearsal"'))
    assert scan(town, "a.pdf", pages).json["ballots"]["committee"] == 1


@pytest.mark.parametrize(("foreign", "read"), [(0, 1), (1, 0)])
def test_a_sheet_without_a_legible_code_goes_with_the_others(town: Path, foreign: int, read: int) -> None:
    other = a_folder(town.with_name("别处"), names=FOUR, seats=2)
    first, *pages = sheets(other, range(foreign + 1))
    run = scan(town, "a.pdf", [blotted(first), *pages, Image.new("L", first.size, 250)])
    assert (run.json["ballots"]["committee"], run.json["aside"]) == (read, 2 * foreign)


def test_two_sheets_on_one_page_are_set_aside(town: Path) -> None:
    first, second, third = sheets(town, [1, 2, 3])
    both = Image.new("L", (2 * first.width, first.height))
    both.paste(first)
    both.paste(second, (first.width, 0))
    run = scan(town, "a.pdf", [both, third])
    assert (run.json["ballots"]["committee"], codes(run)) == (1, ["T827"])


def test_what_lies_in_the_folder_of_scans(town: Path) -> None:
    """A copy is read once, the empty ballot not at all, and a kind of file that cannot be read is named."""
    empty, (first, second) = blank_of(town).page.convert("L"), sheets(town, [1, 2])
    shutil.copy(as_pdf([first], town / "s/1.pdf"), town / "s/1 (2).pdf")
    second.save(town / "s/2.jfif", "JPEG")
    empty.save(town / "s/空白.png")
    (town / "s/3.ofd").write_bytes(b"PK")
    run = tally("scan", "s", "--blank", "s/空白.png", "--json", cwd=town)
    assert (run.json["ballots"]["committee"], {"T820", "T833"} <= {*codes(run)}) == (2, True)


@pytest.mark.parametrize(("again", "asked"), [((2, 3, 4), 3), ((4, 3, 2), 3), ((2, 4, 1), 0)])
def test_sheets_with_one_sign_are_known_by_their_order(town: Path, again: Sequence[int], asked: int) -> None:
    scan(town, "a.pdf", sheets(town, [1, 2, 3, 4], "1"))
    assert codes(scan(town, "b.pdf", sheets(town, again, "1"), "--add")) == ["T834"] * asked


def test_the_number_of_a_deleted_row_is_not_given_again(town: Path) -> None:
    scan(town, "a.pdf", sheets(town, [1, 2]))
    with edited(town) as book:
        book["党委委员"].delete_rows(3)
    scan(town, "b.pdf", sheets(town, [3]), "--add")
    assert numbers(town) == [1, 3]


def test_rows_typed_in_stay_and_are_asked_about(town: Path) -> None:
    scan(town, "a.pdf", sheets(town, [1]))
    with edited(town) as book:
        for row, number in ((3, "补1"), (4, None)):
            for column, text in enumerate((number, *"○○○×"), start=2):
                book["党委委员"].cell(row, column, text)
    run = scan(town, "b.pdf", sheets(town, [2]), "--add")
    assert (numbers(town), codes(run), run.status) == ([1, "补1", None, 2], ["T834"], 3)


@pytest.mark.parametrize(("sheet", "cell"), [("页", "A5"), ("页", "J2"), ("裁定", "H2")])
def test_a_note_is_not_written_over(town: Path, sheet: str, cell: str) -> None:
    scan(town, "a.pdf", sheets(town, [1]))
    with edited(town) as book:
        book[sheet][cell] = "已复核"
    assert scan(town, "b.pdf", sheets(town, [2]), "--add").codes == {"T832"}


@pytest.mark.parametrize("cell", ["A2", "A12", "C6", "last"])
def test_words_where_the_workbook_works_things_out(town: Path, cell: str) -> None:
    scan(town, "a.pdf", sheets(town, [1]))
    with edited(town) as book:
        sheet = book["党委委员"]
        (sheet.cell(2, sheet.max_column) if cell == "last" else sheet[cell]).value = "作废"
    assert scan(town, "b.pdf", sheets(town, [2]), "--add").codes == {"T832"}


@pytest.mark.parametrize(("sheet", "cell"), [("党委委员", "B2"), ("党委委员", "D2"), ("页", "A2")])
def test_a_colour_is_not_washed_out(town: Path, sheet: str, cell: str) -> None:
    scan(town, "a.pdf", sheets(town, [1]))
    with edited(town) as book:
        book[sheet][cell].fill = openpyxl.styles.PatternFill("solid", fgColor="FF0000")
    assert scan(town, "b.pdf", sheets(town, [2]), "--add").codes == {"T832"}


def test_what_people_wrote_on_the_cover_stays(town: Path) -> None:
    scan(town, "a.pdf", sheets(town, [1]))
    written = {"A25": "第1张背面有签名，作废", "I7": 3, "J7": 1, "B4": "钱夏至", "D4": "复核人：孙立冬"}
    with edited(town) as book:
        before = {cell.value for row in book["封面"].iter_rows() for cell in row}
        for cell, value in {**written, "B9": "○ 或 √ 都算"}.items():
            book["封面"][cell] = value
    for seed in (2, 3):
        scan(town, f"{seed}.pdf", sheets(town, [seed]), "--add")
    cover = openpyxl.load_workbook(town / WORKBOOK)["封面"]
    assert {cell: cover[cell].value for cell in written} == written
    added = [cell.value for row in cover.iter_rows() for cell in row if cell.value not in {*before, *written.values()}]
    assert added == ["○ 或 √ 都算"]


def test_pages_are_not_added_to_those_read_in_another_order(town: Path) -> None:
    scan(town, "a.pdf", sheets(town, [1]))
    with edited(town) as book:
        heads = book["党委委员"]["C1"], book["党委委员"]["D1"]
        heads[0].value, heads[1].value = heads[1].value, heads[0].value
    run = scan(town, "b.pdf", sheets(town, [2]), "--add")
    assert (run.status, run.codes, "次序在上次扫描以后改过" in run.out) == (1, {"T832"}, True)


def test_a_workbook_that_an_office_suite_worked_out_is_added_to(town: Path) -> None:
    if not (soffice := shutil.which("soffice")):
        pytest.skip("LibreOffice is not installed")
    scan(town, "a.pdf", sheets(town, [1]) + sheets(town, [4], "1234"))
    profile = f"-env:UserInstallation={(town.parent / 'office').as_uri()}"
    convert = ["--headless", "--convert-to", "xlsx", "--outdir", town.parent, town / WORKBOOK]
    subprocess.run([soffice, profile, *convert], check=True, capture_output=True)
    before = [*openpyxl.load_workbook(town / WORKBOOK)["封面"].values]
    shutil.copy(town.parent / "ballots.xlsx", town / WORKBOOK)
    assert codes(scan(town, "b.pdf", sheets(town, [2]), "--add")) == []
    assert [*openpyxl.load_workbook(town / WORKBOOK)["封面"].values] == before


def test_a_second_workbook_has_its_own_pictures_and_is_compared(town: Path) -> None:
    scan(town, "a.pdf", sheets(town, [1, 2]))
    pictures = (town / "scan/pictures.zip").read_bytes()
    assert codes(scan(town, "b.pdf", sheets(town, [3, 2]), "--out", "scan/b.xlsx")) == ["T834"]
    assert (town / "scan/pictures.zip").read_bytes() == pictures
    assert ZipFile(town / "scan/b.pictures.zip").namelist()
    edit_settings(town, ("[[contest]]", '[input]\nnumbering = "per-file"\n[[contest]]'))
    assert "票号2、scan/ballots.xlsx › 2的笔迹" in tally("count", WORKBOOK, "scan/b.xlsx", cwd=town).err


def test_rulings_that_outlast_their_numbers_are_said(town: Path) -> None:
    scan(town, "a.pdf", sheets(town, [1, 2]))
    (town / "rulings.toml").write_text(VOIDED, encoding="utf-8")
    assert codes(scan(town, "b.pdf", sheets(town, [2, 1]), "--replace")) == ["T832"]


def test_boxes_decided_at_the_desk_wait_no_longer(town: Path) -> None:
    black_and_white = sheets(town, [1])[0].point(lambda value: 255 * (value > 128)).convert("1")
    assert scan(town, "a.pdf", [black_and_white], "--accept-bw").json["open"]
    (town / "rulings.toml").write_text(VOIDED, encoding="utf-8")
    assert scan(town, "b.pdf", sheets(town, [2]), "--add").json["open"] == 0


def test_the_count_names_the_scan_that_was_never_read(town: Path) -> None:
    scan(town, "a.pdf", sheets(town, [1, 2, 3, 4]))
    as_pdf(sheets(town, [5]), town / "b.pdf")
    assert tally("count", WORKBOOK, cwd=town).account == "选举目录里还有这些文件，计票没有照它们：b.pdf\n"
    assert "没有新的页" in tally("scan", "a.pdf", "--add", cwd=town).err
    assert "多1张" in tally("scan", "b.pdf", "--add", "--collected", 4, cwd=town).out


def test_one_stray_sheet_does_not_take_along_those_without_a_code(town: Path) -> None:
    other = a_folder(town.with_name("别处"), names=FOUR, seats=2)
    run = scan(town, "a.pdf", [*map(blotted, sheets(town, [1, 2])), *sheets(other, [3])])
    assert (run.json["ballots"]["committee"], run.json["aside"]) == (2, 1)


def test_a_ruling_of_the_desk_closes_a_box_however_ballots_are_numbered(town: Path) -> None:
    edit_settings(town, ("[[contest]]", '[input]\nnumbering = "per-file"\n[[contest]]'))
    first, *others = sheets(town, [1, 2, 3, 4])
    scan(town, "a.pdf", [first.point(lambda value: 255 * (value > 128)).convert("1"), *others], "--accept-bw")
    (town / "rulings.toml").write_text(VOIDED, encoding="utf-8")
    assert "无效票1张" in tally("count", WORKBOOK, cwd=town).out


def test_rulings_on_other_ballots_that_go_away_with_a_scan_are_said(town: Path) -> None:
    page = sheets(town, [1])[0].point(lambda value: 255 * (value > 128)).convert("1")
    scan(town, "a.pdf", [page], "--accept-bw")
    (town / "rulings.toml").write_text(VOIDED + VOIDED.replace("=1", "=7"), encoding="utf-8")
    (said,) = scan(town, "a.pdf", [page], "--accept-bw", "--replace").json["problems"]
    assert said["found"] == "对党委委员7号票的裁定，也随上次的扫描移走了"


def test_what_outlasts_more_pages_and_what_ends_them(town: Path) -> None:
    """The cover's signatures stay, a file's name is no remark, a respelt name is said, and a seal is the end."""
    scan(town, "a.pdf", sheets(town, [1, 2, 3]))
    with edited(town) as book:
        (cell,) = (cell for row in book["封面"].iter_rows() for cell in row if cell.value == "监票人：")
        cell.value = "监票人：孙惊蛰"
        book["党委委员"]["C1"] = "王晓满"
    (said,) = scan(town, "重复进纸.pdf", sheets(town, [4]), "--add").json["problems"]
    assert said["found"] == "“王晓满”不是现在的表头"
    with edited(town) as book:
        book["党委委员"]["C1"] = FOUR[0]
    tally("scan", "重复进纸.pdf", "--add", cwd=town)
    assert openpyxl.load_workbook(town / WORKBOOK)["封面"][cell.coordinate].value == "监票人：孙惊蛰"
    assert [tally(*command, cwd=town).status for command in (("count", WORKBOOK), ("seal",))] == [0, 0]
    assert tally("scan", "a.pdf", "--replace", "--json", cwd=town).codes == {"T634"}


def test_the_scans_of_the_vote_before(town: Path) -> None:
    scan(town, "a.pdf", [page for seed in range(4) for page in sheets(town, [seed], "1234"[seed])])
    assert [tally(*command, cwd=town).status for command in (("count", WORKBOOK), ("next",))] == [3, 0]
    run = tally("scan", town / "a.pdf", "--election", town / "next/further", "--json", cwd=town / "next/further")
    assert "T833" in codes(run)


def test_workbooks_of_one_name_in_two_folders(town: Path) -> None:
    edit_settings(town, ("[[contest]]", '[input]\nnumbering = "per-file"\n[[contest]]'))
    for box, seeds in (("一箱", [1, 1]), ("二箱", [2, 3])):
        scan(town, f"{box}/scan.pdf", sheets(town, seeds), "--out", f"{box}/ballots.xlsx")
    assert "票号1、2的笔迹" in tally("count", "一箱/ballots.xlsx", "二箱/ballots.xlsx", cwd=town).err


def test_one_file_read_into_two_workbooks(town: Path) -> None:
    scan(town, "a.pdf", sheets(town, [1]))
    as_pdf(sheets(town, [2, 3]), town / "b.pdf")
    assert codes(tally("scan", "a.pdf", "b.pdf", "--out", "复扫.xlsx", "--json", cwd=town)) == ["T833"]
    edit_settings(town, ("[[contest]]", '[input]\nnumbering = "per-file"\n[[contest]]'))
    assert "T834" in tally("count", WORKBOOK, "复扫.xlsx", cwd=town).err


@pytest.mark.parametrize(("old", "new"), [("seats = 3", "seats = 2"), ('"official"', '"rehearsal"')])
def test_the_code_is_read_where_it_stands_below_the_tables(old: str, new: str, town: Path) -> None:
    edit_settings(town, ("writein_boxes = 1", "writein_boxes = 0"), ("[attendance]", 'mode = "official"\n[attendance]'))
    ours = sheets(town, [1, 2])
    edit_settings(town, (old, new))
    theirs = sheets(town, [3])
    edit_settings(town, (new, old))
    assert scan(town, "a.pdf", [*ours, *theirs]).json["aside"] == 1


@pytest.mark.parametrize(
    ("cells", "said"),
    [
        ({}, []),
        ({"C2": "〇", "D2": "赞成"}, []),
        ({"E3": None, "F3": "○"}, ["票号2的符号与扫描读到的不同，按表里现在的计"]),
        ({"B5": "补1"}, ["有1张票不是扫描读出的，只录入了一遍；文书上仍写“机器识别”"]),
    ],
)
def test_what_people_did_to_the_rows_of_a_scan(cells: dict[str, str | None], said: list[str], town: Path) -> None:
    scan(town, "a.pdf", sheets(town, range(4)))
    with edited(town) as book:
        for cell, sign in cells.items():
            book["党委委员"][cell] = sign
    told = tally("count", WORKBOOK, cwd=town).err
    assert (told.count("T834"), [one for one in said if one not in told]) == (len(said), []), told


def test_a_list_put_in_order_and_a_sheet_renamed_change_no_sign(town: Path) -> None:
    scan(town, "a.pdf", sheets(town, range(4)))
    a_folder(town, names=FOUR[::-1], present=4)
    with edited(town) as book:
        book["党委委员"].title = "党委"
    run = tally("count", WORKBOOK, cwd=town)
    assert (run.status, "T834" in run.err) == (0, False), run.err
