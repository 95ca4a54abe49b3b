"""A merged 票号 holds for all its rows; one that has swallowed a ballot does not."""

from __future__ import annotations

import subprocess
import sys
from collections.abc import Callable, Sequence
from pathlib import Path

import pytest
from openpyxl import load_workbook
from openpyxl.styles import Font

from building import HEADER, NAMES, a_folder, a_workbook, edit_settings
from cli.test_every_way_in import a_town
from cli.test_round_the_totals import BALLOTS, HEAD, PEOPLE, totals
from cli.test_whole_tables import votes
from running import tally
from trust.same_traces import Rows

pytestmark = pytest.mark.long

LISTED = ["票号", "赞成的候选人"]
Typing = Callable[[Sequence[object]], Rows]


def a_name_a_row(marks: Sequence[object]) -> Rows:
    return [[name] for name, sign in zip(PEOPLE, marks, strict=True) if sign == "○"]


def two_rows_high(marks: Sequence[object]) -> Rows:
    return [marks, []]


def typed(folder: Path, head: Sequence[str], rows_of: Typing, ballots: Rows = BALLOTS, struck: str = "") -> Path:
    book = load_workbook(file := a_workbook(folder / "ballots.xlsx", {"党委委员": [head]}))
    sheet, last = book.worksheets[0], 1
    for number, *marks in ballots:
        rows = rows_of(marks[: len(PEOPLE)])
        for row in rows:
            sheet.append([number, *row])
        sheet.merge_cells(f"A{last + 1}:A{last + len(rows)}")
        last += len(rows)
    if struck:
        sheet[struck].font = Font(strike=True)
    book.save(file)
    return folder


@pytest.mark.parametrize("trial", [False, True])
@pytest.mark.parametrize(("head", "rows_of"), [(LISTED, a_name_a_row), (HEAD, two_rows_high)])
def test_they_are_read(head: Sequence[str], rows_of: Typing, trial: bool, tmp_path: Path) -> None:
    folder = typed(tmp_path if trial else a_town(tmp_path), head, rows_of)
    run = tally("count", "ballots.xlsx", "--json", *["--seats=4"] * trial, cwd=folder)
    assert votes(run) == {row[0]: row[1] for row in totals()[1:]}
    assert trial or tally("verify", cwd=folder).status == 0


def test_a_fault_has_its_own_address(tmp_path: Path) -> None:
    typed(a_town(tmp_path), HEAD, two_rows_high, [*BALLOTS[:-1], [60, *"○○○○×", "昨天"]])
    assert "T339  ballots.xlsx › 党委委员 › G120" in tally("count", "ballots.xlsx", cwd=tmp_path).err


@pytest.mark.parametrize(
    ("head", "rows_of", "ballots", "struck"),
    [
        pytest.param(HEAD, two_rows_high, BALLOTS[::2], "", id="numbers skipped"),
        pytest.param(HEAD, lambda marks: [marks, marks], BALLOTS, "", id="two rows of marks"),
        pytest.param(LISTED, lambda _: [["王小满、周谷雨"], ["马立春、何秋分"]], BALLOTS, "", id="two lists"),
        pytest.param(LISTED, lambda _: [["王小满"], [], ["马立春"]], BALLOTS, "", id="a hole"),
        pytest.param(LISTED, a_name_a_row, BALLOTS, "B3", id="a name struck out"),
    ],
)
def test_nothing_is_swallowed(head: Sequence[str], rows_of: Typing, ballots: Rows, struck: str, tmp_path: Path) -> None:
    typed(a_town(tmp_path), head, rows_of, ballots, struck)
    assert "T347" in tally("count", "ballots.xlsx", "--json", cwd=tmp_path).codes


def test_the_last_ballots_with_one_name_are_no_table_of_votes(tmp_path: Path) -> None:
    ballots = [*BALLOTS[:20], *([at, *"××○×××"] for at in (21, 22, 23))]
    run = tally("count", "ballots.xlsx", "--json", "--seats=4", cwd=typed(tmp_path, LISTED, a_name_a_row, ballots))
    assert votes(run) == {row[0]: row[1] for row in totals(ballots)[1:]}


TWO_NAMES = [[2, *"○×××", "戊五", "○"], [*[""] * 5, "己六", "○"]]


def written_below(folder: Path, rows: Rows, merged: Sequence[str], head: Sequence[str] = HEADER) -> Path:
    """Write four ballots, of which the second takes the `rows`."""
    edit_settings(a_folder(folder, present=4), ("writein_boxes = 1", "writein_boxes = 3"))
    ballots = [head, [1, *"○○○×"], *rows, [3, *"○○×○"], [4, *"○×○○"]]
    book = load_workbook(file := a_workbook(folder / "ballots.xlsx", {"党委委员": ballots}))
    for area in merged:
        book.worksheets[0].merge_cells(area)
    book.save(file)
    return folder


@pytest.mark.parametrize("trial", [False, True])
@pytest.mark.parametrize("box", [("另选他人1", "另选他人1符号"), ("另选他人", "符号")])
@pytest.mark.parametrize("merged", ["A", "ABCDE"])
def test_names_written_in_one_under_another(merged: str, box: Sequence[str], trial: bool, tmp_path: Path) -> None:
    folder = written_below(tmp_path, TWO_NAMES, [f"{at}3:{at}4" for at in merged], ["票号", *NAMES, *box])
    if trial:
        (folder / "election.toml").unlink()
    run = tally("count", "ballots.xlsx", "--json", *["--seats=3"] * trial, cwd=folder)
    assert votes(run) == {"甲一": 4, "乙二": 2, "丙三": 2, "丁四": 2}
    assert {who["name"]: who["approve"] for who in run.json["contests"][0]["write_ins"]} == {"戊五": 1, "己六": 1}
    assert "己六" not in run.err + run.account
    assert trial or tally("verify", cwd=folder).status == 0


def test_the_name_below_uses_up_a_choice(tmp_path: Path) -> None:
    written_below(tmp_path, [[2, *"○○××", "戊五", "○"], TWO_NAMES[1]], ["A3:A4"])
    assert votes(tally("count", "ballots.xlsx", "--json", cwd=tmp_path)) == {"甲一": 3, "乙二": 2, "丙三": 2, "丁四": 2}


def test_a_fault_of_the_name_below_has_its_own_address(tmp_path: Path) -> None:
    written_below(tmp_path, [TWO_NAMES[0], [*[""] * 5, "己六", "昨天"]], ["A3:A4"])
    assert "T339  ballots.xlsx › 党委委员 › G4" in tally("count", "ballots.xlsx", cwd=tmp_path).err


@pytest.mark.parametrize(
    ("rows", "merged"),
    [
        pytest.param([TWO_NAMES[0], ["", "○", "", "", "", "己六", "○"]], [], id="a mark too"),
        pytest.param([TWO_NAMES[0], [*TWO_NAMES[1], "破损"]], [], id="void below"),
        pytest.param([TWO_NAMES[0], [*[""] * 6, "×"]], [], id="a sign alone"),
        pytest.param([[2, *"○×××"], TWO_NAMES[1]], [], id="no name above"),
        pytest.param([TWO_NAMES[0], TWO_NAMES[1][:-1]], ["G3:G4"], id="one sign for two"),
        pytest.param([[7, *TWO_NAMES[0][1:]], TWO_NAMES[1]], [], id="numbers skipped"),
    ],
)
def test_what_else_stands_below_is_refused(rows: Rows, merged: Sequence[str], tmp_path: Path) -> None:
    written_below(tmp_path, rows, ["A3:A4", *merged])
    assert "T347" in tally("count", "ballots.xlsx", "--json", cwd=tmp_path).codes


def test_the_recount_script_agrees_about_names_below(tmp_path: Path) -> None:
    tally("count", "ballots.xlsx", cwd=written_below(tmp_path, TWO_NAMES, ["A3:A4"]))
    script = subprocess.run([sys.executable, tmp_path / "out" / "recount.py"], capture_output=True, check=False)
    assert script.returncode == 0, script.stdout.decode()


def test_names_below_want_one_column_for_their_signs(tmp_path: Path) -> None:
    written_below(tmp_path, [row[:-1] for row in TWO_NAMES], ["A3:A4"], HEADER[:6])
    said = tally("count", "ballots.xlsx", cwd=tmp_path).err
    assert (said.count("T682"), "加“另选他人符号”一列" in said) == (1, True)
    written_below(tmp_path, TWO_NAMES, ["A3:A4"], [*HEADER[:6], "另选他人符号"])
    assert votes(tally("count", "ballots.xlsx", "--json", cwd=tmp_path))["甲一"] == 4


def test_names_below_on_a_sheet_that_repeats_its_headings(tmp_path: Path) -> None:
    written_below(tmp_path, [*TWO_NAMES, HEADER], ["A3:A4"])
    assert votes(tally("count", "ballots.xlsx", "--json", cwd=tmp_path))["甲一"] == 4


def test_names_below_stay_with_the_committee_over_their_column(tmp_path: Path) -> None:
    rows = [
        ["", "党委委员", "", "", "", "纪委委员"],
        ["票号", *NAMES, "子一", "丑二", "寅三", *HEADER[5:7]],
        [1, *"○○○×○○×"],
        [2, *"○○×○×××", "戊五", "○"],
        [*[""] * 8, "己六", "○"],
        [3, *"○×○○○×○"],
    ]
    book = load_workbook(file := a_workbook(tmp_path / "ballots.xlsx", {"选票": rows}))
    for area in ("B1:E1", "F1:J1", "A4:A5"):
        book.worksheets[0].merge_cells(area)
    book.save(file)
    contests = tally("count", "ballots.xlsx", "--seats=3,2", "--json", cwd=tmp_path).json["contests"]
    assert [{who["name"] for who in one["write_ins"]} for one in contests] == [set(), {"戊五", "己六"}]
