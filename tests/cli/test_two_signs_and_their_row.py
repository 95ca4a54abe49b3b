"""A missed Tab and what it does further along; and what the scrutineers have still to settle."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import product
from pathlib import Path
from random import Random

import pytest
from openpyxl import load_workbook
from openpyxl.styles import PatternFill

from building import a_folder, a_whole_folder, a_workbook, ballot_rows, edit_settings
from ruling import ruling
from running import Run, tally

pytestmark = pytest.mark.long

SIX = ("王小满", "周谷雨", "马立春", "孙惊蛰", "何秋分", "陈大雪")
FOUR = ("冯处暑", "朱霜降", "杨寒露", "吴芒种")


def a_hall(lead: int) -> list[Sequence[str]]:
    """Sixty ballots on which 何秋分 has so many more than 陈大雪, one of whom gets the last seat."""
    kinds = ["○○○○○×"] * (20 + lead // 2) + ["○○○○×○"] * (20 - lead // 2)
    return [*Random(1).sample(kinds + ["×○○○○○", "○×○○○○", "○○×○○○", "○○○×○○"] * 5, 60)]


def counted(folder: Path, ballots: Sequence[Sequence[str]]) -> Run:
    a_folder(folder, names=SIX, seats=5, present=len(ballots))
    a_workbook(folder / "b.xlsx", {"党委委员": ballot_rows(ballots, ("票号", *SIX))})
    return tally("count", "b.xlsx", cwd=folder)


@pytest.mark.parametrize(("lead", "heard"), [(2, True), (20, False)])
def test_a_neighbours_mark_in_a_doubtful_cell(lead: int, heard: bool, tmp_path: Path) -> None:
    ballots = a_hall(lead)
    for at in [at for at, one in enumerate(ballots) if one == "○○○×○○"][:3]:
        ballots[at] = ("○", "○", "○", "×○", "_", "○")
    for at in [at for at, one in enumerate(ballots) if one == "×○○○○○"]:  # others abstain too
        ballots[at] = "_○○○○○"
    assert ("可能是漏录的" in counted(tmp_path, ballots).err) is heard


@pytest.mark.parametrize(("lead", "heard"), [(2, True), (20, False)])
def test_two_crosses_in_a_cell_that_make_an_overvote(lead: int, heard: bool, tmp_path: Path) -> None:
    """Where an empty cell approves, the cell that was passed over spoils the ballot for everybody."""
    names = (*SIX, "白寒露", "郑小暑")
    ballots: list[Sequence[str]] = ["".join(one).replace("○", "_") + "××" for one in a_hall(lead)]
    for at in [at for at, one in enumerate(ballots) if one[5] == "×"][:3]:
        ballots[at] = (*ballots[at][:6], "××", "_")
    a_folder(tmp_path, names=names, seats=5, present=60)
    edit_settings(tmp_path, ('legend = "L1"', 'legend = "L3"'))
    a_workbook(tmp_path / "b.xlsx", {"党委委员": ballot_rows(ballots, ("票号", *names))})
    assert ("少按了 Tab" in tally("count", "b.xlsx", cwd=tmp_path).err) is heard


@pytest.mark.parametrize("missed", [True, False])
def test_a_missed_tab_in_one_committee_moves_the_other(missed: bool, tmp_path: Path) -> None:
    second = (
        '[[contest]]\nid = "jw"\nkind = "JW"\noffice = "纪委委员"\nseats = 3\ncandidates = "candidates.xlsx#纪委委员"\n'
    )
    a_folder(tmp_path, seats=5, present=60, extra=second)
    a_workbook(tmp_path / "candidates.xlsx", {"党委委员": [("姓名",), *zip(SIX)], "纪委委员": [("姓名",), *zip(FOUR)]})
    others = Random(2).sample(["○○○×"] * 16 + ["○○×○"] * 25 + ["×○○○"] * 6 + ["○×○○"] * 6 + ["○○○_"] * 7, 60)
    rows = [[*left, *right] for left, right in zip(a_hall(20), others, strict=True)]
    at = next(at for at, row in enumerate(rows) if "".join(row) == "○○○○○×○○×○")
    rows[at] = ["○○", *rows[at][2:], "_"] if missed else rows[at]
    a_workbook(tmp_path / "b.xlsx", {"录入": ballot_rows(rows, ("票号", *SIX, *FOUR))})
    said = tally("count", "b.xlsx", cwd=tmp_path).err
    assert (f"纪委委员\n    票号{at + 1}：有一格录着两个同样的符号" in said) is missed, said


def test_teams_named_in_a_column_are_compared_as_their_sheets_would_be(tmp_path: Path) -> None:
    others = ["×○○○○○", "○×○○○○", "○○×○○○", "○○○×○○"] * 2
    first = Random(1).sample(["○○○○○×"] * 16 + ["○○○○×○"] * 6 + others, 30)
    second = Random(10).sample(["○○○○○×"] * 4 + ["○○○○×○"] * 18 + others, 30)
    head, *rows = ballot_rows([*first, *second], ("票号", *SIX))
    a_folder(tmp_path, names=SIX, seats=5, present=60)
    a_workbook(tmp_path / "two.xlsx", {"一组": [head, *rows[:30]], "二组": [head, *rows[30:]]})
    named = [(*row, "一组" if at < 30 else "二组") for at, row in enumerate(rows)]
    a_workbook(tmp_path / "one.xlsx", {"党委委员": [(*head, "组别"), *named]})
    for file in ("two.xlsx", "one.xlsx"):
        assert f"先核对 {file} › " in tally("count", file, "--out", f"out-{file[:3]}", cwd=tmp_path).out


@pytest.mark.parametrize(("lead", "heard"), [(2, True), (20, False)])
def test_doubtful_ballots_that_matter_only_if_ruled_void(lead: int, heard: bool, tmp_path: Path) -> None:
    ballots = a_hall(lead)
    for at in [at for at, one in enumerate(ballots) if one == "○○○○○×"][:3]:
        ballots[at] = ("无法辨认", *"○○○○×")
    shown = counted(tmp_path, ballots).out
    assert ("都不改变当选结果" in shown, "要是整张认定为无效" in shown) == (True, heard)


@pytest.mark.parametrize(
    ("comment", "heard"),
    [("4、9号也一样", True), ("还有4、9", True), ("另有三张有记号，还没有写", True), ("监票人一致同意", False)],
)
def test_a_comment_on_rulings_that_are_not_written(comment: str, heard: bool, tmp_path: Path) -> None:
    text = ruling(7, "整票无效", "void")
    (a_whole_folder(tmp_path) / "rulings.toml").write_text(f"{text}\n# {comment}\n", encoding="utf-8")
    run = tally("count", "ballots.xlsx", cwd=tmp_path)
    assert (run.status != 1, comment in run.err) == (True, heard), run.err


def test_a_teams_number_without_quotes_is_no_day(tmp_path: Path) -> None:
    head, *rows = ballot_rows(["○○○×"] * 10)
    a_workbook(a_folder(tmp_path) / "b.xlsx", {"党委委员": [head, *((f"2-{row[0]}", *row[1:]) for row in rows)]})
    text = ruling("2-7", "整票无效", "void")
    (tmp_path / "rulings.toml").write_text(text.replace('"2-7"', "2-7  # 二组"), encoding="utf-8")
    assert "ballot = 2-7" in (tmp_path / "rulings.toml").read_text(encoding="utf-8")
    assert "有效票9张" in tally("count", "b.xlsx", cwd=tmp_path).out


def painted(file: Path, colour: str, rows: Sequence[int], columns: Sequence[int]) -> None:
    book = load_workbook(file)
    for row, column in product(rows, columns):
        book["党委委员"].cell(row + 1, column).fill = PatternFill("solid", fgColor=colour)
    book.save(file)


@pytest.mark.parametrize(
    ("colour", "rows", "columns", "heard"),
    [
        ("FF0000", (2, 3, 7, 13, 18), (1,), True),
        ("FF0000", range(6, 13), (6, 7), True),
        ("FF0000", (3, 6, 9, 11, 14), range(1, 8), True),
        ("DDEBF7", range(6, 13), (1,), False),
    ],
    ids=["numbers", "a block", "rows nearly even", "a team's own colour"],
)
def test_red_on_a_quarter_of_the_ballots(
    colour: str, rows: Sequence[int], columns: Sequence[int], heard: bool, tmp_path: Path
) -> None:
    a_folder(tmp_path, names=SIX, seats=5, present=20)
    file = a_workbook(tmp_path / "b.xlsx", {"党委委员": ballot_rows(a_hall(20)[:20], ("票号", *SIX))})
    painted(file, colour, rows, columns)
    assert ("T882" in tally("count", "b.xlsx", cwd=tmp_path).err) is heard


@pytest.mark.parametrize(
    ("colour", "rows", "heard"),
    [
        ("D9D9D9", (3, 7, 10), True),
        ("FF0000", (8, 9, 10), True),
        ("FF0000", (1, 2, 3), False),
        ("D9D9D9", (2, 4, 6, 8, 10), False),
        ("FFFF00", (3, 7, 10), False),
    ],
    ids=["grey", "red", "the leaders", "stripes", "yellow"],
)
def test_three_candidates_greyed_out(colour: str, rows: Sequence[int], heard: bool, tmp_path: Path) -> None:
    painted(a_folder(tmp_path, names=(*SIX, *FOUR, "白寒露"), seats=7) / "candidates.xlsx", colour, rows, (1,))
    assert ("T279" in tally("verify-margin", cwd=tmp_path).err) is heard
