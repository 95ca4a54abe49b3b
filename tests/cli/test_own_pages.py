"""What else is on the pages of a town's own ballot: a second committee, a date at the foot, a line for other people."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path
from zipfile import ZipFile

import openpyxl
import pypdfium2
import pytest
import typst
from PIL import Image, ImageChops, ImageDraw

from building import a_folder, a_workbook, edit_settings
from cli.test_own_ballots import EMPTY, FOUR, HIGH, LEFT, MM, TOP, WIDE, Rows
from cli.test_scanned_once import codes
from running import Run, tally
from scanning import as_pdf
from tally.documents import fonts

pytestmark = pytest.mark.long

OTHERS = ("孙惊蛰", "王小满", "吴小雪", "郑大寒")  # one stands for both committees
LOWER = TOP + 5 * HIGH
DISCIPLINE = """
[[contest]]
id = "discipline"
office = "纪委委员"
seats = 3
candidates = "others.xlsx#纪委委员"
writein_boxes = 0
"""


def table(rows: Rows, top: int = TOP) -> str:
    cells = ", ".join(f"[{text}]" for row in rows for text in row)
    shape = f"columns: {len(rows[0])} * ({WIDE}mm,), rows: {HIGH}mm, align: center + horizon"
    return f"#place(dx: {LEFT}mm, dy: {top}mm, table({shape}, {cells}))\n"


def across(names: Sequence[str] = FOUR, top: int = TOP) -> str:
    return table([["符号", *EMPTY], ["姓名", *names]], top)


def words(text: str, top: int) -> str:
    return f"#place(dx: {LEFT}mm, dy: {top}mm)[{text}]\n"


def printed(path: Path, source: str) -> list[Image.Image]:
    source = f'#set page("a4", margin: 0mm)\n#set text(size: 14pt)\n{source}'
    path.write_bytes(typst.compile(source.encode(), font_paths=[str(fonts.FOLDER)], ignore_system_fonts=True))
    return [page.render(scale=MM * 25.4 / 72).to_pil().convert("L") for page in pypdfium2.PdfDocument(path)]


def circled(page: Image.Image, *boxes: tuple[int, int], shift: float = 0) -> Image.Image:
    """Return a sheet with circles, each by the top of its row and its column."""
    page = page.copy()
    for top, column in boxes:
        middle = ((LEFT + (column + 0.5) * WIDE + shift) * MM, (top + HIGH / 2) * MM)
        ImageDraw.Draw(page).circle(middle, 3 * MM, outline=40, width=4)
    return page


def scan(town: Path, pages: Sequence[Image.Image], blank: str = "own.pdf") -> Run:
    return tally("scan", as_pdf(pages, town / "a.pdf"), "--blank", blank, "--json", cwd=town)


def first_row(town: Path, office: str) -> str:
    return "".join(
        str(cell.value or "_") for cell in openpyxl.load_workbook(town / "scan/ballots.xlsx")[office][2][2:6]
    )


def a_town(path: Path, *, both: bool = False) -> Path:
    town = a_folder(path, names=FOUR, present=1, extra=DISCIPLINE * both)
    edit_settings(town, ("writein_boxes = 1", "writein_boxes = 0"))
    a_workbook(town / "others.xlsx", {"纪委委员": [("姓名",), *zip(OTHERS)]})
    return town


@pytest.mark.parametrize("one_page", [True, False])
def test_both_committees_in_one_file(one_page: bool, tmp_path: Path) -> None:
    town = a_town(tmp_path, both=True)
    pages = printed(town / "own.pdf", across() + "#pagebreak()\n" * (not one_page) + across(OTHERS, LOWER))
    ours, theirs = [(TOP, 1), (TOP, 2)], [(LOWER, 3), (LOWER, 4)]
    run = scan(
        town,
        [circled(pages[0], *ours, *theirs)] if one_page else [circled(pages[0], *ours), circled(pages[1], *theirs)],
    )
    assert (run.json["pages"], run.json["open"], codes(run)) == (len(pages), 0, [])
    assert (first_row(town, "党委委员"), first_row(town, "纪委委员")) == ("○○__", "__○○")
    assert "T834" not in tally("count", "scan/ballots.xlsx", "--json", cwd=town).codes


def test_a_page_is_set_aside_with_both_committees(tmp_path: Path) -> None:
    town = a_town(tmp_path, both=True)
    pages = printed(town / "own.pdf", across() + across(OTHERS, LOWER)) * 2
    pages += printed(town / "old.pdf", across() + across((*OTHERS[:3], "周冬至"), LOWER))
    run = scan(town, pages)
    assert (run.json["aside"], run.json["ballots"]) == (1, {"committee": 2, "discipline": 2})


def test_one_of_two_committees_on_a_page_is_not_all(tmp_path: Path) -> None:
    town = a_town(tmp_path, both=True)
    run = scan(town, printed(town / "own.pdf", across() + across(OTHERS, LOWER)), "discipline=own.pdf")
    assert [one["found"] for one in run.json["problems"]] == ["这一页上还有一张印着别人姓名的表格，没有读"]


def test_a_committee_that_is_counted_elsewhere(tmp_path: Path) -> None:
    town = a_town(tmp_path)
    (page,) = printed(town / "own.pdf", across() + across(("孙惊蛰", "周冬至", *OTHERS[2:]), LOWER))
    run = scan(town, [circled(page, (TOP, 1), (LOWER, 1))])
    assert (run.json["open"], codes(run), first_row(town, "党委委员")) == (0, ["T831"], "○___")


def test_a_specimen_is_no_other_committee(tmp_path: Path) -> None:
    town = a_town(tmp_path)
    edit_settings(town, ("boxes = 0", "boxes = 1"))
    specimen, below = table([["示例", "○", "×"], ["姓名", "张三", "李四"]], LOWER), LOWER + 3 * HIGH
    (page,) = printed(town / "own.pdf", across() + specimen + table([["符号", ""], ["另选人", ""]], below))
    run = scan(town, [circled(page, (TOP, 1), (below, 1), (below + HIGH, 1))])
    assert (run.json["open"] > 0, "别人姓名" in run.out) == (True, False)


def test_why_the_second_committee_is_not_read(tmp_path: Path) -> None:
    town = a_town(tmp_path, both=True)
    a_workbook(town / "others.xlsx", {"纪委委员": [("姓名",), *zip((*OTHERS, "林立夏"))]})
    run = scan(town, printed(town / "own.pdf", across() + across(OTHERS, LOWER)))
    assert (run.status, "只在名单里的：林立夏" in run.json["problems"][0]["found"]) == (1, True)


def test_places_for_other_people_behind_both_lists(tmp_path: Path) -> None:
    town = a_town(tmp_path, both=True)
    (settings := town / "election.toml").write_text(
        settings.read_text("utf-8").replace("boxes = 0", "boxes = 1"), "utf-8"
    )
    places = table([["符号", ""], ["另选人", ""]], LOWER + 3 * HIGH)
    run = scan(town, printed(town / "own.pdf", across() + across(OTHERS, LOWER) + places))
    assert (run.status, "是不是合用的" in run.json["problems"][0]["found"]) == (1, True)


def test_a_page_of_both_scanned_twice_is_said_at_the_count(tmp_path: Path) -> None:
    town = a_town(tmp_path, both=True)
    edit_settings(town, ("entitled = 1", "entitled = 2"), ("present = 1", "present = 2"))
    (page,) = printed(town / "own.pdf", across() + across(OTHERS, LOWER))
    scan(town, [circled(page, (TOP, 1), (TOP, 2), (TOP, 3), (LOWER, 1))] * 2)
    assert "党委委员票号1、2的笔迹几乎一样" in tally("count", "scan/ballots.xlsx", cwd=town).err


def test_both_committees_in_one_table(tmp_path: Path) -> None:
    town = a_town(tmp_path, both=True)
    run = scan(town, printed(town / "own.pdf", across() + across(OTHERS, TOP + 2 * HIGH)))
    assert (run.status, run.codes) == (1, {"T831"})


@pytest.mark.parametrize("torn", [False, True])
def test_white_paper_above_a_date_at_the_foot(torn: bool, tmp_path: Path) -> None:
    town = a_town(tmp_path)
    (page,) = printed(town / "own.pdf", across() + words("大会主席团　二〇二六年十一月二十日", 220))
    page.paste(255, (0, 150 * MM, page.width, page.height * torn or 150 * MM))
    assert tally("scan", as_pdf([page], town / "a.pdf"), "--blank", "own.pdf", cwd=town).status == torn


def test_a_line_for_other_people_is_said(tmp_path: Path) -> None:
    town = a_folder(tmp_path, names=FOUR, present=1)
    (said,) = scan(town, printed(town / "own.pdf", across() + words("另选他人：", 90))).json["problems"]
    assert "只找到0个另选他人栏" in said["found"]


@pytest.mark.parametrize("names", [(*FOUR[:2], FOUR[3], FOUR[2]), (*FOUR[:3], "孙惊蛰")])
def test_a_sheet_of_an_earlier_print(names: Sequence[str], tmp_path: Path) -> None:
    town = a_town(tmp_path)
    pages = [*printed(town / "own.pdf", across()) * 2, *printed(town / "old.pdf", across(names))]
    run = scan(town, pages)
    assert (run.json["aside"], [one["place"] for one in run.json["problems"]]) == (1, ["a.pdf 第3页"])
    assert tally("scan", "a.pdf", "--blank", "own.pdf", "--add", cwd=town).status == 1


@pytest.mark.parametrize(("order", "said"), [(1, []), (-1, ["T826"])])
def test_like_names_that_changed_places(order: int, said: list[str], tmp_path: Path) -> None:
    alike = ("刘志明", "刘志刚")
    town = a_folder(tmp_path, names=(*FOUR[1:3], *alike), present=1)
    printed(town / "own.pdf", across((*FOUR[1:3], *alike)))
    assert codes(scan(town, printed(town / "old.pdf", across((*FOUR[1:3], *alike[::order]))))) == said


def test_a_picture_of_three_people_and_three_answers(tmp_path: Path) -> None:
    town = a_folder(tmp_path, names=FOUR[:3], seats=1, present=1)
    answers = ([answer, *EMPTY[:3]] for answer in ("赞成", "不赞成", "弃权"))
    (page,) = printed(town / "own.pdf", table([["姓名", *FOUR[:3]], *answers]))
    page.save(town / "own.png")
    assert scan(town, [page], "own.png").codes == {"T831"}


def test_what_most_write_into_a_cell_that_is_not_read(tmp_path: Path) -> None:
    town = a_town(tmp_path)
    (page,) = printed(town / "own.pdf", table([["姓名", "符号", "备注"], *([name, "", ""] for name in FOUR)]))
    assert scan(town, [circled(page, (TOP + HIGH, 2), shift=at) for at in range(4)]).json["open"] == 4


def test_ink_below_that_most_have_is_said(tmp_path: Path) -> None:
    town = a_town(tmp_path)
    (page,) = printed(town / "own.pdf", across())
    run = scan(town, [circled(page, (150, 2), shift=at) for at in range(4)])
    assert (run.json["open"], codes(run)) == (0, ["T830"])


def test_the_picture_of_a_box_has_its_name(tmp_path: Path) -> None:
    town = a_town(tmp_path)
    (page,) = printed(town / "own.pdf", table([["姓名", "符号"], *([name, ""] for name in FOUR)]))
    stroke = [(LEFT + 3, TOP + 2 * HIGH - 3), (LEFT + WIDE - 3, TOP + HIGH + 3)]
    ImageDraw.Draw(page).line([(x * MM, y * MM) for x, y in stroke], fill=30, width=4)
    scan(town, [page])
    with ZipFile(town / "scan/pictures.zip") as kept:
        (picture,) = (Image.open(kept.open(name)) for name in kept.namelist() if name.endswith(".png"))
    assert picture.width > 2.5 * picture.height


def test_a_fold_through_the_names_makes_no_other_print(tmp_path: Path) -> None:
    town = a_town(tmp_path)
    (page,) = printed(town / "own.pdf", across())
    fold = Image.new("L", page.size, 255)
    ImageDraw.Draw(fold).line([(0, (y := (TOP + HIGH + 10) * MM)), (page.width, y)], fill=175, width=6)
    assert scan(town, [page, page, ImageChops.multiply(page, fold)]).json["aside"] == 0
