"""What is right by itself and wrong together: two versions, a ruling and its ballot, a paper and a list."""

from __future__ import annotations

import csv
import zipfile
from collections.abc import Sequence
from itertools import groupby
from pathlib import Path
from random import Random

import pytest
from openpyxl import load_workbook

from building import HEADER, a_whole_folder, a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long

THIRD, FOURTH = "○○○×", "○○×○"
RULING = """
[[ruling]]
contest = "committee"
ballot = {}
column = "丁四"
read_as = "{}"
by = "监票人"
reason = "看原票"
"""


def box(third: int, fourth: int) -> list[str]:
    """Return ballots of which the first four choose 丙三; some choose both rivals, so that each has a majority."""
    rest = [*[THIRD] * (third - 4), *[FOURTH] * fourth, *["×○○○"] * 4, *["○×○○"] * 4]
    return [*[THIRD] * 4, *Random(1).sample(rest, len(rest))]


def corrected(ballots: Sequence[str], *numbers: int) -> list[str]:
    return [FOURTH if number in numbers else one for number, one in enumerate(ballots, 1)]


@pytest.mark.parametrize(("lead", "theirs", "asked"), [(3, (2,), True), (5, (2,), False), (3, (), False)])
def test_two_versions_with_a_correction_each(lead: int, theirs: tuple[int, ...], asked: bool, tmp_path: Path) -> None:
    ballots = box(15 + lead, 15)
    a_whole_folder(tmp_path, corrected(ballots, 1))
    a_workbook(tmp_path / "ballots-1.xlsx", {"党委委员": ballot_rows(corrected(ballots, *theirs))})
    run = tally("count", "ballots.xlsx", cwd=tmp_path)
    assert run.status == 0
    assert (
        "票号1—2与所计的不同；两份各改了几张的，关系到丁四、丙三是否当选" in run.err.replace("1、2", "1—2")
    ) == asked


@pytest.mark.parametrize(
    ("lead", "read_as", "asked"), [(1, "approve", True), (1, "oppose", False), (9, "approve", False)]
)
def test_rulings_that_make_ballots_choose_too_many(lead: int, read_as: str, asked: bool, tmp_path: Path) -> None:
    unread = [("○", "○", "○", "无法辨认")] * 2
    a_whole_folder(tmp_path, [*unread, *box(15, 15 + lead)])
    (tmp_path / "rulings.toml").write_text("".join(RULING.format(number, read_as) for number in (1, 2)), "utf-8")
    run = tally("count", "ballots.xlsx", cwd=tmp_path)
    assert (run.status, "有一格认定为赞成，算上它就多选了" in run.err) == (0, asked)


@pytest.mark.parametrize("layout", ["A", "B"])
@pytest.mark.parametrize(
    ("one", "other", "asked"), [("丙三", "丁四", True), ("甲一", "乙二", False), ("选举", "选举", False)]
)
def test_a_ballot_edited_where_it_was_written(one: str, other: str, asked: bool, layout: str, tmp_path: Path) -> None:
    a_whole_folder(tmp_path, box(20, 12), extra=f'\n[papers]\nballot_layout = "{layout}"\n')
    assert tally("report", "--only", "D6", "--format", "docx", cwd=tmp_path).status == 0
    (paper,) = (tmp_path / "out").glob("D6-*.docx")
    with zipfile.ZipFile(paper) as printed:
        parts = {name: printed.read(name) for name in printed.namelist()}
    exchanged = dict(zip(one + other, other + one, strict=True))
    parts["word/document.xml"] = parts["word/document.xml"].decode().translate(str.maketrans(exchanged)).encode()
    with zipfile.ZipFile(paper, "w") as edited:
        for name, content in parts.items():
            edited.writestr(name, content)
    assert (f"丁四（改过的 {paper.name}）" in tally("count", "ballots.xlsx", cwd=tmp_path).out) == asked
    paper.rename(tmp_path / "党委委员选票.docx")
    assert ("丁四（党委委员选票.docx 里的次序）" in tally("count", "ballots.xlsx", cwd=tmp_path).out) == asked


@pytest.mark.parametrize("files", [("ballots.xlsx", "乙.csv"), ("乙.csv", "ballots.xlsx")])
def test_a_second_entry_that_may_have_been_saved_as_text(files: tuple[str, str], tmp_path: Path) -> None:
    a_whole_folder(tmp_path, ballots := box(16, 15))
    with (tmp_path / "乙.csv").open("w", encoding="utf-8-sig", newline="") as text:
        csv.writer(text).writerows(ballot_rows(ballots, HEADER))
    counted = tally("count", files[0], "--second", files[1], cwd=tmp_path)
    assert ("看不出是不是照另一份另存的" in counted.err, "差得很少" in counted.err) == (True, True)
    assert "看不出是不是照另一份另存的" in tally("reconcile", *files, cwd=tmp_path).err


@pytest.mark.parametrize("right", ["甲", "乙"])
@pytest.mark.parametrize("files", [("ballots.xlsx", "runs.xlsx"), ("runs.xlsx", "ballots.xlsx")])
def test_one_typist_writes_equal_neighbours_in_one_row(files: tuple[str, str], right: str, tmp_path: Path) -> None:
    ballots = Random(2).choices((THIRD, FOURTH, "×○○○", "○×○○", "○○××", "×○○×", "○×○×", "×○×○"), k=60)
    slipped = [*ballots[:30], "××○×", *ballots[31:]]
    a_whole_folder(tmp_path, slipped)
    runs = [(at, *signs, len([*run])) for at, (signs, run) in enumerate(groupby(ballots), 1)]
    a_workbook(tmp_path / "runs.xlsx", {"党委委员": [(*HEADER[:5], "张数"), *runs]})
    compared = tally("reconcile", *files, "--out", "核对单.xlsx", cwd=tmp_path)
    assert f"差异{sum(map(str.__ne__, ballots[30], slipped[30]))}处" in compared.out
    assert "次序" not in compared.out
    book = load_workbook(tmp_path / "核对单.xlsx")
    for row in (row for row in book["核对"].iter_rows() if isinstance(row[0].value, int)):
        row[9].value = right
    book.save(tmp_path / "核对单.xlsx")
    assert tally("reconcile", *files, "--apply", "核对单.xlsx", "--out", "录入表.xlsx", cwd=tmp_path).status == 0
    meant = slipped if files[right == "乙"] == "ballots.xlsx" else ballots
    (counted,) = tally("count", "录入表.xlsx", "--json", cwd=tmp_path).json["contests"]
    assert [who["approve"] for who in counted["candidates"]] == [signs.count("○") for signs in zip(*meant, strict=True)]


def test_the_pages_that_a_scan_names_are_no_other_remarks(tmp_path: Path) -> None:
    a_whole_folder(tmp_path, ballots := box(16, 15))
    named = [(*one, "", "", "", f"{at}.jpg 第1页" if at else "有折角") for at, one in enumerate(ballots)]
    a_workbook(tmp_path / "读出.xlsx", {"党委委员": ballot_rows(named)})
    compared = tally("reconcile", "读出.xlsx", "ballots.xlsx", cwd=tmp_path).out
    assert ("有折角" in compared, "jpg" in compared) == (True, False)
