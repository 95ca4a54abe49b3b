"""One committee's ballots are scanned and the other's typed at the desk; a stack is scanned again meanwhile."""

from __future__ import annotations

import json
from collections.abc import Callable
from pathlib import Path
from typing import Any

from openpyxl import load_workbook

from at_the_desk import Started, press
from building import NAMES, TEN, a_folder, a_workbook, ballot_rows
from calling import type_in
from running import tally
from tally.desk.ballots_file import write_ballots
from tally.desk.desk import Desk

OTHERS = ("戊五", "己六", "庚七", "辛八")
DISCIPLINE = '\n[[contest]]\nid = "discipline"\noffice = "纪委委员"\nseats = 3\ncandidates = "others.xlsx#纪委委员"\n'


def a_desk(path: Path) -> Desk:
    """Return a desk whose second committee was scanned; each has one doubtful ballot."""
    folder = a_folder(path, contest="collected = 10", extra=f"{DISCIPLINE}collected = 10\n")
    a_workbook(folder / "others.xlsx", {"纪委委员": [("姓名",), *zip(OTHERS)]})
    (folder / "scan").mkdir()
    pages = [("文件", "页", "选票类别", "票号"), *(("a.pdf", at, "纪委委员", at) for at in range(1, 11))]
    pages.append(("a.pdf", 11, "党委委员", 1))  # it had strayed into the stack, and its row was deleted
    scanned = ballot_rows([*TEN[:-1], "×○○？"], ("票号", *OTHERS))
    a_workbook(folder / "scan/ballots.xlsx", {"党委委员": [("票号", *NAMES)], "纪委委员": scanned, "页": pages})
    desk = Desk(folder)
    type_in(desk, *TEN[:-1], "？○○×")
    return desk


def test_both_are_ruled_on_and_counted(page: Any, start: Callable[..., Started], tmp_path: Path) -> None:
    addresses = start(a_desk(tmp_path).folder).addresses
    for second, name in enumerate(("甲一", "辛八")):
        page.clock.set_fixed_time(1000 + second)  # a key that follows at once is taken for the same stroke
        page.goto(addresses["rulings"])
        page.get_by_role("heading", name=name).wait_for()
        with page.expect_navigation():
            press(page, "1")
    page.get_by_text("没有要裁定的选票").wait_for()
    page.goto(addresses["count"])
    page.get_by_role("button", name="计票").click()
    page.get_by_role("heading", name="计票结果").wait_for()
    contests = json.loads((tmp_path / "out/result.json").read_bytes())["contests"]
    assert [[who["approve"] for who in one["candidates"]] for one in contests] == [[10, 10, 7, 3], [9, 10, 7, 4]]


def test_the_typed_are_ruled_on_while_the_scan_is_short(
    page: Any, start: Callable[..., Started], tmp_path: Path
) -> None:
    folder = a_desk(tmp_path).folder
    book = load_workbook(folder / "scan/ballots.xlsx")
    book["纪委委员"].delete_rows(11)
    book.save(folder / "scan/ballots.xlsx")
    page.goto(start(folder).addresses["rulings"])
    assert "甲一" in page.inner_text("main")


def test_a_committee_that_is_scanned_and_typed(page: Any, start: Callable[..., Started], tmp_path: Path) -> None:
    book = load_workbook(path := a_desk(tmp_path).folder / "scan/ballots.xlsx")
    book["党委委员"].append((1, *TEN[0]))
    book.save(path)
    page.goto(start(tmp_path).addresses["count"])
    page.get_by_role("button", name="计票").click()
    page.get_by_text("既在计票台录了").wait_for()
    assert ("per-file" in page.inner_text("main"), (tmp_path / "out/result.json").exists()) == (False, False)


def test_the_typed_committee_may_be_typed_twice(tmp_path: Path) -> None:
    type_in(desk := a_desk(tmp_path), *TEN[:-1], "？○○×", typist="乙")
    counted = tally("count", *write_ballots(desk, desk.election()), cwd=tmp_path)
    verified = tally("verify", cwd=tmp_path)
    assert ("T834" in counted.err, verified.status, "T615" in verified.err) == (False, 0, False), verified.err


def test_a_page_from_before_the_scan_was_replaced(page: Any, start: Callable[..., Started], tmp_path: Path) -> None:
    page.goto(start(a_desk(tmp_path).folder).addresses["rulings"])
    page.get_by_role("heading", name="甲一").wait_for()
    (tmp_path / "scan/replaced/0123456789ab").mkdir(parents=True)
    press(page, "1")
    page.get_by_text("这条裁定没有存").wait_for()
    assert not (tmp_path / "rulings.toml").exists()
