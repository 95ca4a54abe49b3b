"""A sample vouches for the result it was drawn for, and for no other."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

import pytest
from openpyxl import load_workbook

from building import HEADER, a_whole_folder, a_workbook, ballot_rows
from running import Run, tally

pytestmark = pytest.mark.long

SEED = "31415926535"
CLEAR = [*["○○○×"] * 68, *["○○×○"] * 32]
WRITTEN_IN = (*"○○××", "钱夏至", "○")


def counted(folder: Path) -> Run:
    run = tally("count", folder / "ballots.xlsx")
    assert run.status in (0, 3), run.err
    return run


def rule(folder: Path, ballots: Sequence[int], column: str, read_as: str) -> None:
    fields = f'contest = "committee"\ncolumn = "{column}"\nread_as = "{read_as}"\nby = "罗白云"\nreason = "看原票"\n'
    (folder / "rulings.toml").write_text("".join(f"[[ruling]]\nballot = {n}\n{fields}" for n in ballots), "utf-8")


def sampled(folder: Path, papers: Sequence[Sequence[str]]) -> Run:
    """Count, draw, type the `papers` that were drawn, and check."""
    counted(folder)
    assert tally("audit", "--seed", SEED, "--election", folder).status == 0
    book = load_workbook(folder / "out" / "audit-sample.xlsx")
    for number, *cells in book["党委委员"].iter_rows(min_row=3):
        for cell, mark in zip(cells, papers[int(number.value) - 1], strict=False):
            cell.value = mark
    book.save(folder / "out" / "audit-sample.xlsx")
    return checked(folder)


def checked(folder: Path, seed: str = SEED) -> Run:
    return tally("audit", "--seed", seed, "--check", folder / "out" / "audit-sample.xlsx", "--election", folder)


def test_a_winner_whom_the_entry_never_names_is_found(tmp_path: Path) -> None:
    run = sampled(a_whole_folder(tmp_path, ["○○××"] * 100), [WRITTEN_IN] * 100)
    assert (run.status, "剩余风险100.00%" in run.out) == (1, True)


def test_the_dice_are_the_same_however_typed_and_others_are_refused(tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path, CLEAR)
    assert sampled(folder, CLEAR).status == checked(folder, "31415 9265３５").status == 0
    assert f"是用种子 {SEED} 抽的" in checked(folder, "31415926536").err


def test_a_corrected_result_needs_a_sample_of_its_own(tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path, CLEAR)
    assert sampled(folder, CLEAR).status == 0
    a_workbook(folder / "ballots.xlsx", {"党委委员": ballot_rows([*CLEAR[:-1], "○○○×"])})
    counted(folder)
    assert "重新掷骰子" in checked(folder).err


@pytest.mark.parametrize(("on_paper", "status"), [("○○?×", 0), ("○○××", 1), ("○○×?", 1)])
def test_a_ruling_decides_only_what_the_auditors_doubt_too(tmp_path: Path, on_paper: str, status: int) -> None:
    folder = a_whole_folder(tmp_path, ["○○?×"] * 40)
    rule(folder, range(1, 41), HEADER[3], "approve")
    run = sampled(folder, [on_paper] * 40)
    assert (run.status, "认定为赞成（罗白云：看原票）" in run.out) == (status, True)


@pytest.mark.parametrize("late", ["rulings.toml", "roster.xlsx"])
def test_what_came_after_the_seal_changes_no_answer_and_accuses_no_other_file(tmp_path: Path, late: str) -> None:
    folder = a_whole_folder(tmp_path / "e", [*CLEAR[1:], WRITTEN_IN])
    counted(folder)
    assert tally("seal", "--election", folder).status == 0
    if late == "rulings.toml":
        rule(folder, [1], HEADER[3], "oppose")
    else:
        a_workbook(folder / late, {"名册": [("姓名",), *((name,) for name in HEADER[1:5])]})
    for command in (["audit"], ["explain", "--change"], ["export", "--format", "proof", "--out", tmp_path], ["verify"]):
        run = tally(*command, "--election", folder)
        assert (run.status, f"T607  {late}" in run.err, "T693" in run.err) == (1, True, False), run.err


@pytest.mark.parametrize("command", [("audit", "--seed", SEED), ("candidates",)])
@pytest.mark.parametrize("name", ["ballots.xlsx", "out/audit-sample.xlsx"])
def test_nothing_typed_is_written_over(tmp_path: Path, command: tuple[str, ...], name: str) -> None:
    folder = a_whole_folder(tmp_path, CLEAR)
    sampled(folder, CLEAR)
    typed = (folder / name).read_bytes()
    assert "T650" in tally(*command, "--out", folder / name, "--election", folder).err
    assert (folder / name).read_bytes() == typed


def test_an_export_does_not_replace_the_ballots_it_is_made_from(tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path, CLEAR)
    (folder / "ballots.xlsx").unlink()
    (folder / "ballots.csv").write_text("\n".join(",".join(map(str, row)) for row in ballot_rows(CLEAR)), "utf-8")
    assert tally("count", folder / "ballots.csv").status == 0
    assert "T650" in tally("export", "--format", "ballots", "--out", folder, "--election", folder).err


@pytest.mark.parametrize(
    ("sign", "column", "read_as", "said"),
    [
        *(("○", "另选他人1", how, True) for how in ("drop", "abstain", "unclear", "name:孙小寒")),
        *(("○", "另选他人1", how, False) for how in ("count", "name:钱夏志", "name:钱夏至（东村）")),
        ("○", "", "void", True),
        ("×", "另选他人1", "approve", True),
        *(("?", "另选他人1", how, False) for how in ("approve", "abstain")),
    ],
)
def test_a_ruling_against_a_clear_write_in_is_said(
    tmp_path: Path, sign: str, column: str, read_as: str, said: bool
) -> None:
    folder = a_whole_folder(tmp_path, [(*WRITTEN_IN[:-1], sign), *CLEAR])
    rule(folder, [1], column, read_as)
    assert ("T397" in counted(folder).err) == said


def test_votes_exchanged_between_namesakes_are_found(tmp_path: Path) -> None:
    folder, people = a_whole_folder(tmp_path, CLEAR), [("甲一", ""), ("乙二", ""), ("李明", "东村"), ("李明", "西村")]
    a_workbook(folder / "candidates.xlsx", {"党委委员": [("姓名", "区分"), *people]})
    header = ("票号", "甲一", "乙二", "李明（东村）", "李明（西村）")
    a_workbook(folder / "ballots.xlsx", {"党委委员": ballot_rows(CLEAR, header)})
    run = sampled(folder, ["○○×○"] * 100)
    assert (run.status, "请全部人工复核" in run.out) == (1, True)


def test_a_doubt_that_nobody_ruled_on_counts_against_the_result(tmp_path: Path) -> None:
    run = sampled(a_whole_folder(tmp_path, CLEAR), [ballot.replace("×", "?") for ballot in CLEAR])
    assert (run.status, "请全部人工复核" in run.out) == (1, True)


def test_the_entry_is_not_its_own_sample(tmp_path: Path) -> None:
    counted(folder := a_whole_folder(tmp_path, CLEAR))
    assert "T354" in tally("audit", "--seed", SEED, "--check", folder / "ballots.xlsx", "--election", folder).err
