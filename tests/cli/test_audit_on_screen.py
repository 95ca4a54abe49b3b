"""What `tally audit` shows and prints for those who look at the paper ballots again."""

from __future__ import annotations

import shutil
from hashlib import sha256
from pathlib import Path

import pytest
from openpyxl import load_workbook

from building import a_folder, a_whole_folder, a_workbook, ballot_rows
from running import tally
from tally.domain.check_code import figure_code
from tally.records.store import read_record

pytestmark = pytest.mark.long

SAMPLES = Path(__file__).parents[2] / "sample_ballots"


def audited(folder: Path, *arguments: object) -> str:
    run = tally("audit", *arguments, "--election", folder)
    assert run.status == 0, run.err
    return run.out


def test_an_audit_of_a_close_result_says_to_count_all_by_hand(tmp_path: Path) -> None:
    """丙三 is elected by one ballot: no sample is less work, and a doubtful ballot decides it."""
    ballots = [*["○○○×"] * 6, *["○○×○"] * 5, ("○", "○", "○×", "×")]
    folder = a_whole_folder(tmp_path, ballots, present=12)
    run = tally("count", folder / "ballots.xlsx", "--quiet")
    assert run.status == 3
    shown = audited(folder)
    assert "存疑的票有1张，能改变谁当选：先裁定。" in shown
    assert "抽样不比全部复核省事：请全部人工复核12张。" in shown
    seeded = tally("audit", "--seed", "1234567890", "--election", folder)
    assert (seeded.status, "audit-sample" in seeded.err) == (0, False)
    assert not (folder / "out" / "audit-sample.xlsx").exists()
    checked = tally("audit", "--seed", "1234567890", "--check", folder / "ballots.xlsx", "--election", folder)
    assert (checked.status, checked.out.strip()) == (1, "党委委员：抽样不比全部复核省事：请全部人工复核12张。")


def test_an_audit_of_a_result_that_one_ballot_in_a_hundred_turns(tmp_path: Path) -> None:
    ballots = [*["○○○×"] * 55, *["○○×○"] * 45]
    folder = a_whole_folder(tmp_path, ballots, present=100)
    assert tally("count", folder / "ballots.xlsx", "--quiet").status == 0
    assert "不超过选票的1%" not in audited(folder)
    a_workbook(folder / "ballots.xlsx", {"党委委员": ballot_rows([*["○○○×"] * 51, *["○○×○"] * 49])})
    assert tally("count", folder / "ballots.xlsx", "--quiet").status == 0
    shown = audited(folder)
    assert "最少1张票就能改变结果，不超过选票的1%：建议全部人工复核。" in shown
    assert "没有存疑的票。" in shown


def test_sheets_to_print_are_ruled_on_a4_and_bear_the_id_where_the_office_is_too_long(tmp_path: Path) -> None:
    """A sheet's name holds 31 characters; the sample that was written so is found again when it is typed."""
    office = "委员会委员（含党务工作者、农村基层党组织和非公有制企业党组织的代表）"
    folder = a_whole_folder(tmp_path, [*["○○○×"] * 68, *["○○×○"] * 32], present=100)
    settings = (folder / "election.toml").read_text(encoding="utf-8")
    (folder / "election.toml").write_text(
        settings.replace('office = "党委委员"', f'office = "{office}"\nkind = "DW"'), encoding="utf-8"
    )
    ballots = load_workbook(folder / "ballots.xlsx")
    ballots["党委委员"].title = "committee"
    ballots.save(folder / "ballots.xlsx")
    assert tally("count", folder / "ballots.xlsx", "--election", folder, "--quiet").status == 0
    seed = ("--seed", "31415926535", "--election", folder)
    assert tally("audit", *seed).status == 0
    assert tally("candidates", "--out", tmp_path / "list.xlsx", "--election", folder).status == 0
    sample, listed = (load_workbook(folder / "out" / "audit-sample.xlsx"), load_workbook(tmp_path / "list.xlsx"))
    for book, rows in ((sample, "$2:$2"), (listed, "$1:$1")):
        sheet = book["committee"]
        assert (sheet.page_setup.paperSize, sheet.page_setup.fitToWidth, sheet.print_title_rows) == (9, 1, rows)
        assert sheet.cell(3, 1).border.left.style == "thin"
    checked = tally("audit", *seed, "--check", folder / "out" / "audit-sample.xlsx")
    assert "T354" not in checked.err


def test_a_void_vote_has_nothing_to_audit(tmp_path: Path) -> None:
    folder = shutil.copytree(SAMPLES / "void", tmp_path / "void", ignore=shutil.ignore_patterns("out"))
    tally("count", "--election", folder, "--quiet")
    run = tally("audit", "--seed", "1234567890", "--check", "x.xlsx", "--election", folder)
    assert (run.status, run.out.strip()) == (1, "没有可以抽样核对的选举：请全部人工复核。")


def test_the_findings_of_a_sample_in_words_and_what_is_no_sample(tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path, [*["○○○×"] * 68, *["○○×○"] * 32], present=100)
    assert tally("count", folder / "ballots.xlsx", "--quiet").status == 0
    seed = ("--seed", "31415926535")
    assert tally("audit", *seed, "--election", folder).status == 0
    sheet = folder / "out" / "audit-sample.xlsx"
    check = (*seed, "--check", sheet, "--election", folder)
    typed = {row[0].value: row[1:5] for row in load_workbook(folder / "ballots.xlsx")["党委委员"].iter_rows(min_row=2)}

    def fill(wrong: int) -> int:
        book = load_workbook(sheet)
        rows = list(book["党委委员"].iter_rows(min_row=3))
        for at, row in enumerate(rows):
            marks = [cell.value for cell in typed[int(row[0].value)]]
            for cell, mark in zip(row[1:5], "×××○" if at < wrong else marks, strict=True):
                cell.value = mark
        book.save(sheet)
        return len(rows)

    drawn = fill(0)
    right = tally("audit", *check)
    assert (right.status, "够了，可以停止。" in right.out) == (0, True)
    fill(1)
    one = tally("audit", *check)
    assert (one.status, "还不够，要核对到第" in one.out, "与录入不同的票号：" in one.out) == (1, True, True)
    book = load_workbook(sheet)
    for number in one.out.partition("样本表末尾：")[2].split()[0].split("、"):
        book["党委委员"].append([number, *(cell.value for cell in typed[int(number)])])
    book.save(sheet)
    assert "核对到第33次" in one.out
    assert "核对到第33次抽取" in tally("audit", *check).out
    fill(drawn)
    assert "不相符的太多：请全部人工复核。" in tally("audit", *check).out
    book = load_workbook(sheet)
    book["党委委员"].cell(3, 1).value = 999
    book.save(sheet)
    assert "T648" in tally("audit", *check).err
    a_workbook(sheet, {"别的": [("票号",)]})
    assert "T354" in tally("audit", *check).err


def test_ballots_without_numbers_of_their_own_are_not_drawn(tmp_path: Path) -> None:
    folder = a_folder(tmp_path, present=2)
    text = (folder / "election.toml").read_text(encoding="utf-8") + '\n[input]\nnumbering = "per-file"\n'
    (folder / "election.toml").write_text(text, encoding="utf-8")
    for name in "ab":
        a_workbook(folder / f"{name}.xlsx", {"党委委员": ballot_rows((f"○○○{'×○'[name == 'a']}",))})
    assert tally("count", folder / "a.xlsx", folder / "b.xlsx", "--quiet").status in (0, 3)
    run = tally("audit", "--election", folder)
    assert (run.status, "没有统一编的票号" in run.err, "最少几张选票改画" in run.out) == (1, True, True)


@pytest.mark.parametrize("number", ["{}", "A-{}"])
def test_moving_rows_does_not_steer_the_sample(tmp_path: Path, number: str) -> None:
    ballots = [*["○○○×"] * 68, *["○○×○"] * 32]
    folder, (head, *rows) = a_whole_folder(tmp_path, ballots, present=100), ballot_rows(ballots)
    rows, samples = [(number.format(row[0]), *row[1:]) for row in rows], []
    for order in (rows, rows[::-1]):
        a_workbook(folder / "ballots.xlsx", {"党委委员": [head, *order]})
        assert tally("count", folder / "ballots.xlsx", "--quiet").status == 0
        (folder / "out" / "audit-sample.xlsx").unlink(missing_ok=True)
        audited(folder, "--seed", "31415926535")
        samples.append(
            [cell.value for cell in load_workbook(folder / "out" / "audit-sample.xlsx")["党委委员"]["A"][2:]]
        )
    code = figure_code(read_record(folder / "out" / "result.json")["contests"][0])
    drawn = {int(sha256(f"31415926535 {code},{nth}".encode()).hexdigest(), 16) % 100 + 1 for nth in range(1, 17)}
    assert samples == [[*map(number.format, sorted(drawn))]] * 2
