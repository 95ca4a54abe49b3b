"""A folder that was counted from teams' tally sheets defends itself as one of single ballots does."""

from __future__ import annotations

import shutil
from pathlib import Path

import openpyxl
import pytest

from building import NAMES, a_folder, a_workbook, ballot_rows
from cli.test_figures_of_teams import TEAMS, figures, marked
from office import needs_office
from running import tally
from tally.sheets.markup.stored_results import false_results
from trust.test_proof import recalculated, summary

pytestmark = pytest.mark.long


def sealed(town: Path, typed: int = 0, beside: str = "") -> Path:
    """Seal the count of three teams, the first `typed` of which typed their ballots; one has a void ballot."""
    teams = [*TEAMS.items()]
    rows = [row for team, votes in teams[typed:] for row in (*figures(votes, team=f"{team}计票单"), ())]
    rows[1] = ("领回11张，有效10张，无效1张",)
    a_workbook(
        a_folder(town, present=31) / "ballots.xlsx", {"党委委员": rows, **({"说明": [(beside,)]} if beside else {})}
    )
    files = [a_workbook(town / f"{team}.xlsx", {"党委委员": marked(votes)}) for team, votes in teams[:typed]]
    for words in (("count", "ballots.xlsx", *files), ("seal",)):
        assert (run := tally(*words, cwd=town)).status == 0, run.err
    return town


@needs_office
@pytest.mark.parametrize("typed", [0, 1])
def test_the_proof_workbook_adds_up_tally_sheets(tmp_path: Path, typed: int) -> None:
    town = sealed(tmp_path / "town", typed)
    book = openpyxl.load_workbook(shutil.copy(town / "out/proof.xlsx", tmp_path))
    book["1 党委委员 计票单"]["C6"] = 1
    book.save(tmp_path / "changed.xlsx")
    shown = recalculated(tmp_path)
    assert [summary(shown / name)[0][1] for name in ("proof.xlsx", "changed.xlsx")] == ["全部一致", "有不一致"]
    assert {row[0]: row[1] for row in summary(shown / "proof.xlsx")}[NAMES[2]] == 20
    assert false_results((shown / "proof.xlsx").read_bytes()) == {}
    shutil.copy(shown / "proof.xlsx", town / "out")
    assert tally("verify", cwd=town).status == 0


@pytest.mark.parametrize(
    ("pairs", "status"),
    [([(6, 7)], 0), ([(1, 9)], 1), ([(6, 14)], 1), ([(row, row + 8) for row in range(4, 8)], 1)],
    ids=["sorted", "titles", "one person's", "all figures"],
)
def test_rows_of_tally_sheets_that_change_places(tmp_path: Path, pairs: list[tuple[int, int]], status: int) -> None:
    book = openpyxl.load_workbook(sealed(tmp_path) / "ballots.xlsx")
    for rows in pairs:
        for one, other in zip(*(book["党委委员"][row] for row in rows), strict=True):
            one.value, other.value = other.value, one.value
    book.save(tmp_path / "ballots.xlsx")
    assert [tally(*words.split(), cwd=tmp_path).status for words in ("verify", "seal --check")] == [status, status]


@pytest.mark.parametrize(("value", "status"), [(8, 0), ("8", 1)])
def test_a_figure_that_no_sum_has_any_longer(tmp_path: Path, value: object, status: int) -> None:
    book = openpyxl.load_workbook(sealed(tmp_path, beside="=SUM(党委委员!B6,党委委员!B14)") / "ballots.xlsx")
    book["党委委员"]["B6"], book.properties.creator = value, "甲"
    book.save(tmp_path / "ballots.xlsx")
    run = tally("verify", cwd=tmp_path)
    assert (run.status, "B6" in run.err) == (status, bool(status))


def test_rows_that_moved_under_a_formula_that_nobody_works_out(tmp_path: Path) -> None:
    book = openpyxl.load_workbook(sealed(tmp_path, beside="=SUBTOTAL(9,党委委员!B6,党委委员!B14)") / "ballots.xlsx")
    for one, other in zip(book["党委委员"][6], book["党委委员"][7], strict=True):
        one.value, other.value = other.value, one.value
    book.save(tmp_path / "ballots.xlsx")
    assert tally("verify", cwd=tmp_path).status == 1


@pytest.mark.parametrize(("typed", "said"), [(False, "计票单1：丙三"), (True, "变了的赞成票：丙三 20→19")])
def test_a_correction_says_what_changed(tmp_path: Path, typed: bool, said: str) -> None:
    assert tally("seal", "--reopen", "--by", "甲", "--reason", "乙", cwd=sealed(tmp_path)).status == 0
    teams = {**TEAMS, "一组": (10, 10, 7, 3)}
    rows = [row for team, votes in teams.items() for row in (*figures(votes, team=f"{team}计票单"), ())]
    rows[1] = ("领回11张，有效10张，无效1张",)
    if typed:
        head, *void = ballot_rows(["○○○○"])
        rows = [head, *void, *(row for at, got in enumerate(teams.values()) for row in marked(got, 10 * at + 2)[1:])]
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": rows})
    for words in ("count ballots.xlsx", "report --only D22 --format txt", "seal"):
        assert tally(*words.split(), cwd=tmp_path).status == 0
    assert said in (tmp_path / "out/D22-公布单.txt").read_text("utf-8")
    kept = next(tmp_path.glob("out/replaced/*/counted.zip"))
    shutil.unpack_archive(kept, kept.with_suffix(""))
    run = tally("verify", cwd=tmp_path)
    assert ("与计票时的原件完全相同" in run.err, "不是程序写的" in run.err) == (True, False)
    shutil.copy(tmp_path / "ballots.xlsx", kept.with_suffix(""))
    assert "不是程序写的" in tally("verify", cwd=tmp_path).err


def test_nobody_is_told_that_no_other_could_win_or_to_draw_ballots(tmp_path: Path) -> None:
    told = tally("explain", "--change", cwd=sealed(tmp_path)).out
    assert ("没有其他人可以当选" in told, "看不到单张" in told) == (False, True)
    assert "掷骰子" not in tally("audit", cwd=tmp_path).err


@needs_office
def test_the_proof_workbook_adds_up_a_name_written_in_however_it_is_spelt(tmp_path: Path) -> None:
    town = a_folder(tmp_path / "town", present=23, contest='eligible = ["钱夏至"]')
    teams = [("一组", (10, 10, 2, 1), "钱夏至", 7), ("二组", (10, 9, 3, 2), "钱 夏至", 6)]
    rows = [row for team, got, *other in teams for row in (*figures(got, team=team), ("另选他人",), other, ())]
    a_workbook(town / "sheets.xlsx", {"党委委员": rows})
    a_workbook(town / "ballots.xlsx", {"党委委员": ballot_rows([(*"○○××", "钱夏 至", "○"), "○○○×", "○○×○"])})
    for words in ("count sheets.xlsx ballots.xlsx", "export --format proof --out .."):
        run = tally(*words.split(), cwd=town)
        assert run.status == 0, run.err
    shown = {row[0]: row for row in summary(recalculated(tmp_path) / "proof.xlsx")}
    assert (shown["全部"][1], *shown["另选他人 钱夏至"][1::6]) == ("全部一致", 14, "当选")
