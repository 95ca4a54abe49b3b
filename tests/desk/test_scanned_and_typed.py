"""One committee's ballots are scanned and the other's typed at the desk; a stack is scanned again meanwhile."""

from __future__ import annotations

import json
from collections.abc import Callable
from pathlib import Path
from typing import Any

from at_the_desk import Started, press
from building import NAMES, TEN, a_folder, a_workbook, ballot_rows
from calling import type_in
from tally.desk.desk import Desk

OTHERS = ("戊五", "己六", "庚七", "辛八")
DISCIPLINE = '\n[[contest]]\nid = "discipline"\noffice = "纪委委员"\nseats = 3\ncandidates = "others.xlsx#纪委委员"\n'


def a_desk(path: Path) -> Desk:
    """Return a desk whose second committee was scanned; each has one doubtful ballot."""
    folder = a_folder(path, contest="collected = 10", extra=f"{DISCIPLINE}collected = 10\n")
    a_workbook(folder / "others.xlsx", {"纪委委员": [("姓名",), *zip(OTHERS)]})
    (folder / "scan").mkdir()
    pages = [("文件", "页", "选票类别", "票号"), *(("a.pdf", at, "纪委委员", at) for at in range(1, 11))]
    scanned = ballot_rows([*TEN[:-1], "×○○？"], ("票号", *OTHERS))
    a_workbook(folder / "scan/ballots.xlsx", {"党委委员": [("票号", *NAMES)], "纪委委员": scanned, "页": pages})
    desk = Desk(folder)
    type_in(desk, *TEN[:-1], "？○○×")
    return desk


def test_both_are_ruled_on_and_counted(page: Any, start: Callable[..., Started], tmp_path: Path) -> None:
    addresses = start(a_desk(tmp_path).folder).addresses
    page.goto(addresses["rulings"])
    for name in ("甲一", "辛八"):
        page.get_by_role("heading", name=name).wait_for()
        press(page, "1")
    page.get_by_text("没有要裁定的选票").wait_for()
    page.goto(addresses["count"])
    page.get_by_role("button", name="计票").click()
    page.get_by_role("heading", name="计票结果").wait_for()
    contests = json.loads((tmp_path / "out/result.json").read_bytes())["contests"]
    assert [[who["approve"] for who in one["candidates"]] for one in contests] == [[10, 10, 7, 3], [9, 10, 7, 4]]


def test_a_page_from_before_the_scan_was_replaced(page: Any, start: Callable[..., Started], tmp_path: Path) -> None:
    page.goto(start(a_desk(tmp_path).folder).addresses["rulings"])
    page.get_by_role("heading", name="甲一").wait_for()
    (tmp_path / "scan/replaced/0123456789ab").mkdir(parents=True)
    press(page, "1")
    page.get_by_text("这条裁定没有存").wait_for()
    assert not (tmp_path / "rulings.toml").exists()
