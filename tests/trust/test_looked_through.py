"""What a reader does to a sealed folder is said as it is and is no 不符; the fraud nearest to each still is."""

from __future__ import annotations

import re
import shutil
from pathlib import Path
from zipfile import ZIP_DEFLATED, ZipFile

import docx
import openpyxl
import pytest
from docx.shared import Twips
from openpyxl.styles import Alignment, Font, PatternFill

from building import NAMES, TEN, a_folder, a_whole_folder, a_workbook, ballot_rows
from consulting import SAMPLES
from office import needs_office, saved_as
from running import tally
from tally.records import journal
from trust.frauds import in_cell, in_text, in_word
from trust.test_recount import recount

pytestmark = pytest.mark.long


@pytest.fixture(scope="module")
def sealed(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = a_whole_folder(tmp_path_factory.mktemp("sealed") / "town")
    for words in ("count ballots.xlsx", "report --only D22 --format docx", "seal"):
        assert tally(*words.split(), cwd=folder).status == 0
    return folder


@pytest.fixture
def town(sealed: Path, tmp_path: Path) -> Path:
    return shutil.copytree(sealed, tmp_path / "town")


def answers(folder: Path, status: int, *words: str) -> None:
    for command in ("verify", "seal --check"):
        run = tally(*command.split(), cwd=folder)
        assert (run.status, [one for one in words if one not in run.err]) == (status, []), run.err


def hide(path: Path, at: int, *rows: int, column: str = "") -> None:
    book = openpyxl.load_workbook(path)
    sheet = book.worksheets[at]
    sheet.auto_filter.ref = sheet.dimensions
    sheet.auto_filter.add_filter_column(2, ["○"])
    for row in rows:
        sheet.row_dimensions[row].hidden = True
    if column:
        sheet.column_dimensions[column].hidden = True
    book.save(path)


@pytest.mark.parametrize(("whole", "status"), [(True, 0), (False, 1)])
def test_the_proof_may_be_sorted_by_whole_rows_only(whole: bool, status: int, town: Path) -> None:
    book = openpyxl.load_workbook(path := town / "out/proof.xlsx")
    rows = [*book.worksheets[1].iter_rows(min_row=2, min_col=1 if whole else 2)]
    for cells, values in zip(rows, [[cell.value for cell in row] for row in reversed(rows)], strict=True):
        for cell, value in zip(cells, values, strict=True):
            cell.value = cell.value if cell.data_type == "f" else value
    book.save(path)
    answers(town, status, "out/proof.xlsx")


def reverse(path: Path, first: int = 1) -> None:
    book = openpyxl.load_workbook(path)
    rows = [*book.worksheets[-1].iter_rows(min_row=2, min_col=first)]
    for cells, values in zip(rows, [[cell.value for cell in row] for row in reversed(rows)], strict=True):
        for cell, value in zip(cells, values, strict=True):
            cell.value = value
    book.save(path)


def test_a_list_that_gives_the_order_of_the_ballot_is_called_sorted(town: Path) -> None:
    reverse(town / "candidates.xlsx")
    run = tally("verify", cwd=town)
    assert (run.status, "每一行的字没有变" in run.err, "手工" in run.err) == (1, True, False)


def test_a_candidate_list_may_be_sorted_by_whole_rows_only(tmp_path: Path) -> None:
    town = shutil.copytree(SAMPLES / "congress", tmp_path / "town")
    for words in ("count ballots.xlsx", "seal"):
        assert tally(*words.split(), cwd=town).status == 0
    reverse(town / "candidates.xlsx")
    answers(town, 0, "只是整行排过序")
    assert recount(town)[0] == 0
    reverse(town / "candidates.xlsx", first=2)
    answers(town, 1, "candidates.xlsx")
    assert recount(town)[0] == 1


@pytest.mark.parametrize(("first", "status"), [(2, 0), (3, 1)])
def test_ballots_may_be_sorted_without_the_row_numbers_but_not_without_their_own(
    first: int, status: int, tmp_path: Path
) -> None:
    town = a_folder(tmp_path, present=10)
    rows = [(at or "行", *row) for at, row in enumerate(ballot_rows(TEN))]
    a_workbook(town / "ballots.xlsx", {"党委委员": rows})
    for words in ("count ballots.xlsx", "seal"):
        assert tally(*words.split(), cwd=town).status == 0
    reverse(town / "ballots.xlsx", first)
    answers(town, status, "ballots.xlsx")
    assert recount(town)[0] == status


def test_the_figures_of_the_proof_cannot_be_sorted_and_its_ballots_can_be_changed(town: Path) -> None:
    figures, ballots, *_ = openpyxl.load_workbook(town / "out/proof.xlsx").worksheets
    assert (figures.protection.sheet, figures.protection.password, ballots.protection.sheet) == (True, None, False)


@pytest.mark.parametrize(("file", "sheet"), [("ballots.xlsx", 0), ("out/proof.xlsx", 1)])
def test_filtered_rows_are_named_and_cover_nothing(file: str, sheet: int, town: Path) -> None:
    hide(town / file, sheet, 3, 4, 5, 9)
    answers(town, 0, "只是有4行被筛选或隐藏了", "第3–5、9行", "取消隐藏")
    filtered = (town / file).read_bytes()
    in_cell(file, sheet, "C4", "×" if sheet == 0 else "不赞成")(town)
    answers(town, 1, file)
    assert "C4" in tally("verify", cwd=town).err
    (town / file).write_bytes(filtered)
    hide(town / file, sheet, column="C")
    answers(town, 1, file)


@pytest.mark.parametrize("file", ["candidates.xlsx", "out/proof.xlsx"])
def test_a_hidden_candidate_or_figure_is_no_filter_on_ballots(file: str, town: Path) -> None:
    hide(town / file, 0, 4)
    answers(town, 1, file)


@pytest.mark.parametrize(("height", "level", "status"), [(75, "top", 1), (75, "bottom", 0), (20, "top", 0)])
def test_a_word_slid_towards_the_next_row(height: int, level: str, status: int, town: Path) -> None:
    book = openpyxl.load_workbook(path := town / "out/proof.xlsx")
    book["核对"].row_dimensions[8].height = height
    book["核对"]["A8"].alignment = Alignment(vertical=level)
    book.save(path)
    answers(town, status, "out/proof.xlsx")


def test_a_figure_under_a_fill_that_names_no_colour(town: Path) -> None:
    book = openpyxl.load_workbook(path := town / "out/proof.xlsx")
    book["核对"]["B8"].fill = PatternFill("solid")
    book.save(path)
    answers(town, 1, "核对!B")


@pytest.mark.parametrize(("cell", "added"), [("Z70", True), ("C4", False)])
def test_a_readers_own_work_in_the_proof_is_told_from_a_changed_ballot(cell: str, added: bool, town: Path) -> None:
    in_cell("out/proof.xlsx", 1, cell, "不赞成")(town)
    run = tally("verify", cwd=town)
    assert (run.status, "程序写的每一格" in run.err) == (1, added)


@pytest.mark.parametrize(("more", "status"), [(b"\0\5\26\7", 0), (b"PK", 1)])
def test_originals_that_were_packed_again(more: bytes, status: int, town: Path) -> None:
    with ZipFile(path := town / "out/counted.zip") as kept:
        files = {f"counted/{name}": kept.read(name) for name in kept.namelist()}
    with ZipFile(path, "w", ZIP_DEFLATED) as again:
        for name, content in {**files, "__MACOSX/counted/._ballots.xlsx": more}.items():
            again.writestr(name, content)
    answers(town, status, "counted.zip")


@pytest.mark.parametrize(("name", "status"), [("签到表.xlsx", 0), ("名次.xlsx", 1)])
def test_a_list_that_was_sealed_along_and_sorted(name: str, status: int, tmp_path: Path) -> None:
    a_workbook(a_whole_folder(tmp_path) / name, {"表": [("姓名", "单位"), ("罗白云", "一村"), ("江月明", "二村")]})
    for words in ("count ballots.xlsx", "seal"):
        assert tally(*words.split(), cwd=tmp_path).status == 0
    reverse(tmp_path / name)
    answers(tmp_path, status, "每一行的内容没有变化")
    reverse(tmp_path / name, first=2)
    answers(tmp_path, 1, "计票没有读它")


@pytest.mark.parametrize(
    ("old", "new", "status"), [("COUNTIFS", "COUNT IFS", 1), ("'1 ", "'1", 1), ("(", "('", 1), (",", ", ", 0)]
)
def test_a_formula_that_a_space_breaks(old: str, new: str, status: int, town: Path) -> None:
    book = openpyxl.load_workbook(path := town / "out/proof.xlsx")
    cell = next(cell for cell in book["核对"]["B"] if "COUNTIFS" in str(cell.value))
    cell.value = cell.value.replace(old, new, 1)
    book.save(path)
    answers(town, status, "out/proof.xlsx")


def test_a_table_that_is_pushed_off_its_page(tmp_path: Path) -> None:
    town = a_whole_folder(tmp_path / "town")
    for words in ("count ballots.xlsx", "report --only D11 --format docx", "seal"):
        assert tally(*words.split(), cwd=town).status == 0
    paper = docx.Document(str(path := next(town.glob("out/D11-*.docx"))))
    paper.tables[0].columns[0].width = Twips(9000)
    paper.save(str(path))
    answers(town, 1, "D11-")


def test_a_ballot_moved_to_where_no_formula_counts_it(town: Path) -> None:
    book = openpyxl.load_workbook(path := town / "out/proof.xlsx")
    book.worksheets[1].move_range("A11:Z11", rows=100, translate=True)
    book.save(path)
    answers(town, 1, "out/proof.xlsx")


def test_a_figure_of_the_proof_made_a_text(town: Path) -> None:
    book = openpyxl.load_workbook(path := town / "out/proof.xlsx")
    book["核对"]["C5"] = str(book["核对"]["C5"].value)
    book.save(path)
    answers(town, 1, "核对!C5")


def test_a_list_that_lost_the_noughts_before_its_numbers(tmp_path: Path) -> None:
    town = a_folder(tmp_path, present=10)
    rows = [f"{number:03},{','.join(marks).strip('_')}\n" for number, marks in enumerate(TEN, 1)]
    (town / "ballots.csv").write_text("".join([f"票号,{','.join(NAMES[:4])}\n", *rows]), "utf-8")
    ruling = 'contest = "committee"\nballot = "002"\ncolumn = "甲一"\nread_as = "oppose"\nby = "甲"\nreason = "乙"\n'
    (town / "rulings.toml").write_text(f"[[ruling]]\n{ruling}", "utf-8")
    for words in ("count ballots.csv", "seal"):
        assert (run := tally(*words.split(), cwd=town)).status == 0, run.err
    in_text("ballots.csv", "\n00", "\n")(town)
    answers(town, 0, "保存时去掉了数字前面的0：A2 001→1")
    in_text("ballots.csv", "\n010,", "\n100,")(town)
    answers(town, 1, "ballots.csv")


def fill(town: Path, text: str, *, hidden: bool = False) -> None:
    paper = docx.Document(str(path := next(town.glob("out/D16-*.docx"))))
    run = next(run for one in paper.paragraphs for run in one.runs if "封存时间" in run.text)
    run.text = run.text.replace("_" * 16, text, 1)
    paper.tables[0].cell(1, 5).paragraphs[0].add_run("甲-1")
    paper.tables[1].cell(1, 2).paragraphs[0].runs[0].font.hidden = hidden or None
    paper.save(str(path))


def test_what_was_typed_into_the_blanks_of_the_sealing_record_is_quoted(town: Path) -> None:
    fill(town, "11月20日 16时")
    in_text("out/D16-*.txt", "保管人：____", "保管人：罗白云")(town)
    answers(town, 0, "党委委员“甲-1”、封存时间“11月20日 16时”", "保管人“罗白云”")
    in_word("out/D16-*.docx", "document", "有效票", "无效票")(town)
    answers(town, 1, "T693")


@pytest.mark.parametrize(("text", "hidden"), [("丁四当选", False), ("0123456789abcdef", False), ("16时", True)])
def test_a_blank_is_no_place_for_results_or_hashes(text: str, hidden: bool, town: Path) -> None:
    fill(town, text, hidden=hidden)
    answers(town, 1, "D16-选票封存单.docx")


@needs_office
def test_a_pdf_of_one_page_may_have_the_very_words_of_the_programs_own(tmp_path: Path) -> None:
    town = a_whole_folder(tmp_path / "town")
    for words in ("count ballots.xlsx", "report --only D12 --format docx", "seal"):
        assert tally(*words.split(), cwd=town).status == 0
    saved_as("pdf", town / "out", town / "out/D12-当选名单.docx")
    answers(town, 1, "字与 D12-当选名单.docx 相同")


@needs_office
@pytest.mark.parametrize("forged", [False, True])
def test_a_paper_that_was_saved_as_a_pdf(forged: bool, town: Path, tmp_path: Path) -> None:
    other = shutil.copytree(town, tmp_path / "other")
    if forged:
        in_word("out/D22-*.docx", "document", "甲一", "丁四")(other)
    saved_as("pdf", town / "out", other / "out/D22-公布单.docx")
    answers(town, 1, "D22-公布单.pdf", "与记录不符" if forged else "字与 D22-公布单.docx 相同")
    assert tally("seal", "--reopen", "--by", "甲", "--reason", "乙", cwd=town).status == 0
    assert ("与记录不符" if forged else "另存的 PDF") in tally("seal", cwd=town).err
    assert not (town / "out/seal.json").exists()  # nobody has seen what it shows


@pytest.mark.parametrize("into", ["out/counted", "counted"])
def test_unpacked_originals_are_no_other_election_unless_there_is_more(into: str, town: Path) -> None:
    shutil.unpack_archive(town / "out/counted.zip", town / into)
    assert "另一个选举目录" not in tally("verify", cwd=town).err + tally("seal", "--check", cwd=town).err
    answers(town, 0, "与计票时的原件完全相同")
    in_cell(f"{into}/ballots.xlsx", 0, "C4", "×")(town)
    answers(town, 0, "另一个选举目录")


def test_a_reopened_folder_is_called_so_and_knows_the_hash_of_a_workbook_saved_before_sealing(town: Path) -> None:
    assert tally("seal", "--reopen", "--by", "甲", "--reason", "乙", cwd=town).status == 0
    assert "封存过，后来启封了" in tally("seal", "--check", cwd=town).err
    openpyxl.load_workbook(town / "ballots.xlsx").save(town / "ballots.xlsx")
    assert tally("seal", cwd=town).status == 0
    run = tally("verify", journal.sha256(town / "ballots.xlsx"), cwd=town)
    assert (run.status, "ballots.xlsx 封存时的校验值；它与计票时的不同" in run.out) == (0, True)
    in_cell("ballots.xlsx", 0, "C4", "×")(town)
    assert "T861" in tally("verify", journal.sha256(town / "ballots.xlsx"), cwd=town).err
    (town / "out/seal.json").unlink()
    assert "封存清单却不见了" in tally("seal", "--check", cwd=town).err


def test_an_out_folder_alone_is_recounted(town: Path, tmp_path: Path) -> None:
    shutil.copytree(town / "out", tmp_path / "mailed/out")
    alone = tally("verify", "out/result.json", "--json", cwd=tmp_path / "mailed").json
    assert alone["figures"] == tally("verify", "--json", cwd=town).json["figures"] > 0


def test_many_files_are_counted_and_hide_no_lone_one(town: Path) -> None:
    for name in (*(f"副本/{number:02}.txt" for number in range(40)), "副本2/当选名单.txt"):
        (town / name).parent.mkdir(exist_ok=True)
        (town / name).write_text("丁四", "utf-8")
    answers(town, 0, "副本/02.txt、副本2/当选名单.txt……共41处（每一处：加 --verbose）")
    assert "副本/39.txt" in tally("verify", "--verbose", cwd=town).err
    assert "副本/39.txt" in tally("verify", "--json", cwd=town).out


def turned_over(path: Path) -> None:
    book = openpyxl.load_workbook(path)
    rows = [row for row in book["党委委员"].iter_rows(min_row=2) if str(row[0].value).isdecimal()]
    for cells, values in zip(rows, [[cell.value for cell in row] for row in reversed(rows)], strict=True):
        for cell, value in zip(cells, values, strict=True):
            cell.value = value
    book.save(path)


@pytest.mark.parametrize("words", ["录入表.xlsx", "ballots.xlsx --second 乙.xlsx"])
def test_a_double_entry_may_be_sorted(words: str, tmp_path: Path) -> None:
    a_workbook(a_whole_folder(tmp_path) / "乙.xlsx", {"党委委员": ballot_rows(TEN), "空": []})
    for more in ("--out 核对单.xlsx", "--apply 核对单.xlsx --out 录入表.xlsx"):
        assert tally("reconcile", "ballots.xlsx", "乙.xlsx", *more.split(), cwd=tmp_path).status == 0
    assert tally("count", *words.split(), "--json", cwd=tmp_path).json["entry"] == "double"
    turned_over(tmp_path / words.split()[-1])
    assert (tally("verify", cwd=tmp_path).status, recount(tmp_path)[0]) == (0, 0)


@pytest.mark.parametrize(("remark", "said"), [("空白票", "末尾一连"), ("", "T338")])
def test_runs_that_come_of_sorting_are_not_asked_about(remark: str, said: str, tmp_path: Path) -> None:
    rows = ballot_rows([*[(*"____", remark)] * 6, *["○○○×"] * 21, *["○○×○"] * 20], ("票号", *NAMES, "备注"))
    a_workbook(a_folder(tmp_path, present=47) / "ballots.xlsx", {"党委委员": rows})
    assert said not in tally("count", "ballots.xlsx", cwd=tmp_path).err
    turned_over(tmp_path / "ballots.xlsx")
    run = tally("verify", cwd=tmp_path)
    assert (run.status, "T860" in run.err, said in run.err) == (0, True, False)
    assert said in tally("count", "ballots.xlsx", cwd=tmp_path).err


@needs_office
def test_the_sealing_record_filled_in_and_saved_as_a_pdf(town: Path) -> None:
    fill(town, "11月20日 16时")
    saved_as("pdf", town / "out", town / "out/D16-选票封存单.docx")
    answers(town, 1, "字与 D16-选票封存单.docx 相同")


@pytest.mark.parametrize("name", ["proof.xlsx", "D22-公布单.docx", "papers.json"])
def test_a_copy_cut_short_is_called_damaged(name: str, town: Path) -> None:
    path = town / "out" / name
    path.write_bytes(path.read_bytes()[: 0 if name.endswith("json") else 4000])
    answers(town, 1, "多半是没有拷完")


def test_a_copy_of_the_proof_and_a_renamed_script_are_known(town: Path) -> None:
    shutil.copy(town / "out/proof.xlsx", town / "out/proof - 副本.xlsx")
    shutil.copy(town / "out/recount.py", town / "out/recount.py.txt")
    answers(town, 0, "与 proof.xlsx 完全相同", "与 recount.py 完全相同")


def test_originals_packed_again_under_chinese_names(tmp_path: Path) -> None:
    (a_whole_folder(tmp_path) / "ballots.xlsx").rename(tmp_path / "录入表.xlsx")
    for words in ("count 录入表.xlsx", "seal"):
        assert tally(*words.split(), cwd=tmp_path).status == 0
    with ZipFile(path := tmp_path / "out/counted.zip") as packed:
        files = {name.replace("录入表", "LURUBI"): packed.read(name) for name in packed.namelist()}
    with ZipFile(path, "w") as packed:
        for name, content in files.items():
            packed.writestr(name, content)
    path.write_bytes(path.read_bytes().replace(b"LURUBI", "录入表".encode("gbk")))
    answers(tmp_path, 0, "只是重新压缩过")


@pytest.mark.parametrize(("ninth", "status"), [("1月9日", 0), ("1月19日", 1)])
def test_numbers_of_ballots_saved_as_days(ninth: str, status: int, tmp_path: Path) -> None:
    head, *rows = ballot_rows([*TEN[:8], "○○?×", TEN[9]])
    a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"Sheet1": [head, *((f"1-{row[0]}", *row[1:]) for row in rows)]})
    ruling = (
        'contest = "committee"\nballot = "1-9"\ncolumn = "丙三"\nread_as = "approve"\nby = "罗白云"\nreason = "是圈"'
    )
    (tmp_path / "rulings.toml").write_text(f"[[ruling]]\n{ruling}\n", "utf-8")
    for words in ("count ballots.xlsx", "seal"):
        assert tally(*words.split(), cwd=tmp_path).status == 0
    listed = tmp_path / "out/ballots.csv"
    listed.write_text(re.sub(r",1-(\d+),", r",1月\1日,", listed.read_text("utf-8")).replace("1月9日", ninth), "utf-8")
    assert (tally("verify", cwd=tmp_path).status, recount(tmp_path)[0]) == (status, status)


@pytest.mark.parametrize(("height", "status"), [(52, 1), (82, 0)])
def test_a_denial_wrapped_out_of_sight(height: int, status: int, town: Path) -> None:
    book = openpyxl.load_workbook(path := town / "out/proof.xlsx")
    sheet = book.worksheets[1]
    for cell in (cell for cell in sheet["F"] if cell.value == "不赞成"):
        cell.alignment, cell.font = Alignment(wrap_text=True), Font(sz=18)
        sheet.row_dimensions[cell.row].height = height
    sheet.column_dimensions["F"].width = 5.3
    book.save(path)
    answers(town, status, "out/proof.xlsx")


@pytest.mark.parametrize(("more", "status"), [("\n", 0), ("print()\n", 1)])
def test_a_line_more_at_the_end_of_the_script(more: str, status: int, town: Path) -> None:
    with (town / "out/recount.py").open("a", encoding="utf-8") as script:
        script.write(more)
    answers(town, status, "recount.py")
