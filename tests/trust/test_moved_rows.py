"""Rows that were moved after sealing: sorting changes nothing, going under other headings or out of sight does."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

import pytest
from openpyxl import load_workbook

from building import NAMES, TEN, a_folder, a_workbook, ballot_rows
from running import Run, tally
from tally.domain.message import say
from tally.records.resaved.cells_shown import rows_of
from trust.test_later_votes import REVOTE, answer, town, voted_twice  # noqa: F401

pytestmark = pytest.mark.long

Sheets = dict[str, list[tuple[object, ...]]]
OTHERS = ("王小满", "田处暑", "许冬至", "赵立夏")
SECOND = '\n[[contest]]\nid = "discipline"\noffice = "纪委委员"\nseats = 3\ncandidates = "纪委.xlsx"\nissued = 10\n'
ROWS = [
    *[("党委委员",), *ballot_rows(TEN, ("票号", *NAMES))],
    *[("纪委委员",), *ballot_rows([*["○○×○"] * 8, "____", "○○○×"], ("票号", *OTHERS))],
]


def exchanged(*pairs: tuple[int, int]) -> list[tuple[object, ...]]:
    places = dict(pairs) | {other: one for one, other in pairs}
    return [ROWS[places.get(at, at)] for at in range(len(ROWS))]


def sealed(folder: Path, rows: list[tuple[object, ...]]) -> None:
    a_workbook(a_folder(folder, extra=SECOND) / "ballots.xlsx", {"选票": rows})
    a_workbook(folder / "纪委.xlsx", {"纪委委员": [("姓名",), *((name,) for name in OTHERS)]})
    for command in (("count", "ballots.xlsx"), ("seal",)):
        assert (run := tally(*command, cwd=folder)).status == 0, run.err


@pytest.mark.parametrize(("other", "status"), [(9, 0), (14, 1)])
def test_every_means_knows_tables_by_their_titles(tmp_path: Path, other: int, status: int) -> None:
    def unnumbered(rows: list[tuple[object, ...]]) -> list[tuple[object, ...]]:
        return [row[1:] or row for row in (*rows[:22], rows[23], rows[23])]

    sealed(tmp_path, unnumbered(ROWS))
    a_workbook(tmp_path / "ballots.xlsx", {"选票": unnumbered(exchanged((2, other)))})
    script = subprocess.run([sys.executable, "out/recount.py"], cwd=tmp_path, capture_output=True, check=False)
    others = [tally(*command, cwd=tmp_path).status for command in (("verify",), ("seal", "--check"))]
    assert [script.returncode, *others] == [status] * 3


@pytest.mark.parametrize(
    ("rows", "said"),
    [
        (exchanged((2, 9)), ""),
        (exchanged((2, 9), (22, 23)), ""),  # the blank ballot is the last now
        (exchanged((2, 14), (22, 23)), "不在原来的表头下面"),
        (exchanged((1, 5)), "不在原来的表头下面"),
        ([*ROWS[:5], (), *ROWS[5:]], "行挪动过"),
    ],
)
def test_rows_stay_in_their_table(tmp_path: Path, rows: list[tuple[object, ...]], said: str) -> None:
    sealed(tmp_path, ROWS)
    a_workbook(tmp_path / "ballots.xlsx", {"选票": rows})
    run = tally("verify", cwd=tmp_path)
    assert (run.status, said in run.err, "与记录没有出入" in run.err) == (bool(said), True, bool(said)), run.err


@pytest.mark.parametrize("code", ["T606", "T607"])
def test_a_first_vote_that_cannot_be_read_does_not_hide_a_changed_revote(town: Path, code: str) -> None:  # noqa: F811
    for folder, cell, text in ((town, "D16", 7), (town / REVOTE, "B2", "○")):
        book = load_workbook(folder / "ballots.xlsx")
        book.worksheets[0][cell] = text
        book.save(folder / "ballots.xlsx")
    for gone in ("ballots.xlsx", "out/counted.zip") if code == "T606" else ():
        (town / gone).unlink()
    assert answer(town, "verify")[1] >= {code, "T689"}


def after_sealing(folder: Path, then: Sheets, now: Sheets) -> Run:
    a_workbook(a_folder(folder) / "ballots.xlsx", then)
    for command in (("count", "ballots.xlsx"), ("seal",)):
        assert (run := tally(*command, cwd=folder)).status == 0, run.err
    a_workbook(folder / "ballots.xlsx", now)
    return tally("verify", cwd=folder)


def test_ballots_moved_out_of_what_the_sheet_adds_up(tmp_path: Path) -> None:
    total = ("合计", *(f'=COUNTIF({at}4:{at}13,"○")' for at in "BCDE"))
    run = after_sealing(
        tmp_path, {"党委委员": [(), (), *ROWS[1:12], total]}, {"党委委员": [*ROWS[1:12], (), (), total]}
    )
    assert (run.status, "公式没有跟着挪" in run.err) == (1, True)


def test_the_sheet_whose_rows_have_another_order_is_named(tmp_path: Path) -> None:
    listed: list[tuple[object, ...]] = [("当选",), (NAMES[0],), ("未当选",), (NAMES[3],)]
    run = after_sealing(
        tmp_path, {"党委委员": ROWS[1:12], "汇总": listed}, {"党委委员": ROWS[1:12], "汇总": listed[::-1]}
    )
    assert (run.status, "；汇总 各行的次序不是计票时的" in run.err) == (0, True)
    (tmp_path / "out" / "ballots.xlsx").write_bytes(b"")  # what is said of its namesake is not said of this one
    assert "T636  out/ballots.xlsx" in tally("verify", cwd=tmp_path).err


def test_a_text_file_sorted_and_saved_without_its_noughts(tmp_path: Path) -> None:
    head, *lines = (",".join(map(str, row)) for row in ROWS[1:12])
    (path := a_folder(tmp_path) / "党委委员.csv").write_text("\n0".join([head, *lines]), "utf-8")
    assert tally("count", path.name, cwd=tmp_path).status == 0
    path.write_text("\n".join([head, *lines[::-1]]), "utf-8")
    run = tally("verify", cwd=tmp_path)
    assert (run.status, "次序不是计票时的" in run.err, "前面的0" in run.err) == (0, True, True)


def test_rows_of_sheets_whose_names_begin_with_figures_stay_apart() -> None:
    assert rows_of({"1组!A21": say("空"), "11组!A2": say("空")}).total() == 2


def test_a_ballot_changed_under_cover_of_sorting_is_named(tmp_path: Path) -> None:
    run = after_sealing(tmp_path, {"党委委员": ROWS[1:12]}, {"党委委员": [ROWS[1], *ROWS[11:2:-1], (1, *"×○○×")]})
    assert (run.status, "选票改过：党委委员 票号1 甲一" in run.err) == (1, True), run.err
