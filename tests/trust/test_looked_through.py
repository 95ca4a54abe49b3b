"""What a reader does to a sealed folder is said as it is and is no 不符; the fraud nearest to each still is."""

from __future__ import annotations

import shutil
from pathlib import Path

import openpyxl
import pytest

from building import NAMES, TEN, a_folder, a_whole_folder
from running import tally
from trust.frauds import in_cell, in_text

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
