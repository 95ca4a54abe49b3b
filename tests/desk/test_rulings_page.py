"""裁定: what could change the result first, one key a place, nothing passed over."""

from __future__ import annotations

import base64
import tomllib
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any

from at_the_desk import Started, press
from building import a_workbook, ballot_rows
from calling import a_desk, type_in
from ruling import HEADER
from tally.desk.scanned import open_boxes
from tally.scanning.pictures import box_name, packed

CLOSE = ("○○○○○○○__",) * 5 + ("○○○○○○_○_",) * 3  # the seventh has five of ten and needs six
DOUBTS = ("○○○○○○__？", "○○○○○○？__")

DOT = base64.b64decode("iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAAAAAA6fptVAAAACklEQVR4nGNgAAAAAgABSK+kcQAAAABJRU5ErkJggg==")


def rulings(folder: Path) -> list[dict[str, str]]:
    return tomllib.loads((folder / "rulings.toml").read_text("utf-8"))["ruling"]


def decide(page: Any, ballot: int, keys: Sequence[str]) -> None:
    page.get_by_text(f"票号 {ballot}", exact=True).wait_for()
    for key in keys:
        press(page, key)


def test_one_key_a_place(page: Any, start: Callable[..., Started], tmp_path: Path) -> None:
    folder = a_desk(tmp_path, *CLOSE, *DOUBTS).folder
    page.goto(start(folder).addresses["rulings"])
    decide(page, 10, "0")  # left to the chief scrutineer: it comes back last
    decide(page, 9, "3")
    decide(page, 10, "1")
    page.get_by_text("没有要裁定的选票").wait_for()
    assert [(one["ballot"], one["column"], one["read_as"]) for one in rulings(folder)] == [
        ("9", "壬", "abstain"), ("10", "庚", "approve")]  # fmt: skip
    assert all(one["by"] and one["reason"] for one in rulings(folder))
    press(page, "Backspace")  # the last one taken back is asked again
    decide(page, 10, "2")
    page.get_by_text("没有要裁定的选票").wait_for()
    assert rulings(folder)[-1]["read_as"] == "oppose"


def test_a_key_pressed_twice_decides_one_place(page: Any, start: Callable[..., Started], tmp_path: Path) -> None:
    folder = a_desk(tmp_path, *CLOSE, *DOUBTS).folder
    page.clock.set_fixed_time(1000)
    page.goto(start(folder).addresses["rulings"])
    decide(page, 10, "1")
    decide(page, 9, "1")  # the next page was faster than the finger
    page.clock.set_fixed_time(1001)
    decide(page, 9, "2")
    page.get_by_text("没有要裁定的选票").wait_for()
    assert [one["read_as"] for one in rulings(folder)] == ["approve", "oppose"]


def test_a_ballot_can_be_ruled_on_while_others_are_typed(
    page: Any, start: Callable[..., Started], tmp_path: Path
) -> None:
    desk = a_desk(tmp_path, "○○○○○○○××", "○○○○○○？××")
    page.goto(start(desk.folder).addresses["rulings"])
    page.get_by_text("庚+1").wait_for()
    assert page.get_by_text("当选").count() == 0  # nobody knows before all are typed
    decide(page, 2, "1")
    page.get_by_text("没有要裁定的选票").wait_for()
    type_in(desk, "？○○○○○○××")
    decide(page, 3, "2")  # it comes by itself
    page.get_by_text("没有要裁定的选票").wait_for()
    assert [one["column"] for one in rulings(desk.folder)] == ["庚", "甲"]


def test_what_a_scanner_left_open_is_decided_by_its_picture(
    page: Any, start: Callable[..., Started], tmp_path: Path
) -> None:
    folder = a_desk(tmp_path).folder
    (folder / "scan").mkdir()
    lines = [("党委委员", 2, column, "", "监票人", "机器没有读准，看图认定") for column in ("庚", "另选他人1")]
    headings = ("选票类别", "票号", "列", "认定为", "裁定人", "理由")
    ballots = ["○○○○○○○××", (*"○○○○○○", "无法辨认", "×", "×", "无法辨认", "○")]
    sheets = {"党委委员": ballot_rows(ballots, HEADER), "裁定": [headings, *lines]}
    a_workbook(folder / "scan" / "ballots.xlsx", sheets)
    pictures = {box_name("committee", "2", column): DOT for column in ("庚", "另选他人1")}
    (folder / "scan" / "pictures.zip").write_bytes(packed(pictures))
    page.goto(start(folder).addresses["rulings"])  # two of ten are scanned: nothing can be counted yet
    for column, keys in (("庚", ["1"]), ("另选他人1", ["+", "钱", "Enter"])):
        page.get_by_role("heading", name=column).wait_for()
        assert page.locator("img").evaluate("one => one.decode().then(() => one.naturalWidth)") == 1
        for key in keys:
            page.keyboard.insert_text(key) if key == "钱" else page.keyboard.press(key)
    page.get_by_text("先改好这些").wait_for()
    assert [(one["column"], one["read_as"]) for one in rulings(folder)] == [("庚", "approve"), ("另选他人1", "name:钱")]


def test_the_papers_page_says_what_still_waits(page: Any, start: Callable[..., Started], tmp_path: Path) -> None:
    page.goto(start(a_desk(tmp_path, *CLOSE, *DOUBTS).folder).addresses["count"])
    page.get_by_role("button", name="计票").click()
    page.get_by_role("link", name="文书", exact=True).click()
    page.get_by_text("有存疑选票没有裁定").wait_for()


def test_a_scan_without_a_sheet_of_rulings(tmp_path: Path) -> None:
    desk = a_desk(tmp_path)
    (desk.folder / "scan").mkdir()
    a_workbook(desk.folder / "scan" / "ballots.xlsx", {"党委委员": ballot_rows(CLOSE, HEADER)})
    assert open_boxes(desk, desk.election()) == []
