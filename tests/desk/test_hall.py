"""The hall's screen in a browser: nothing cut off, and what is hidden never arrives."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from at_the_desk import Started
from calling import a_desk, type_in
from tally.records.store import read_record

SOLAR = [
    "立春",
    "雨水",
    "惊蛰",
    "春分",
    "清明",
    "谷雨",
    "立夏",
    "小满",
    "芒种",
    "夏至",
    "小暑",
    "大暑",
    "立秋",
    "处暑",
    "白露",
]
PUBLIC = "public_count = true"
CUT_OFF = """() => [...document.querySelectorAll("body, body *")].filter((one) => {
  const { left, top, right, bottom, width } = one.getBoundingClientRect();
  return width && (left < -1 || top < -1 || right > innerWidth + 1 || bottom > innerHeight + 1);
}).map((one) => one.outerHTML.slice(0, 80))"""
# Found and measured in one step: the screen is drawn anew at any moment, and what it has dropped has no size.
LETTERS = """() => [...document.querySelectorAll(".name span")]
  .map((one) => parseFloat(getComputedStyle(one).fontSize))"""


@pytest.mark.parametrize("people", [9, 11, 15])
def test_every_name_is_shown_whole(page: Any, start: Callable[..., Started], tmp_path: Path, people: int) -> None:
    names = [f"{'欧阳' if at == 2 else '周'}{name}" for at, name in enumerate(SOLAR[:people])]
    seats = people * 4 // 5
    desk = a_desk(tmp_path, *["○" * seats + "×" * (people - seats)] * 10, names=names, seats=seats, method=PUBLIC)
    page.clock.set_fixed_time("2026-11-20T10:00:00")  # else pages also turn by themselves
    page.goto(start(desk.folder).addresses["hall"])
    for width, height in ((1920, 1080), (1280, 720)):
        page.set_viewport_size({"width": width, "height": height})
        seen: list[str] = []
        while len(seen) < people:
            page.locator(f".name:has-text('{names[len(seen)]}')").wait_for()
            shown = page.evaluate("[...document.querySelectorAll('.name')].map((one) => one.innerText.trim())")
            assert len(shown) > 1
            assert page.evaluate(CUT_OFF) == []
            assert min(page.evaluate(LETTERS)) >= 0.06 * height
            seen += shown
            page.keyboard.press("ArrowRight")
        assert seen == names


def test_a_closed_screen_receives_no_vote(page: Any, start: Callable[..., Started], tmp_path: Path) -> None:
    desk = a_desk(tmp_path, *["○○○○○○○××"] * 3, names=[f"周{name}" for name in SOLAR[:9]])
    hall = start(desk.folder).addresses["hall"]
    page.goto(hall)
    page.get_by_text("已录 3/10张").wait_for()
    heard = "() => new Promise((told) => { new EventSource('events').onmessage = ({data}) => told(data); })"
    for sent in (page.content(), page.request.get(hall.partition("?")[0] + "board").text(), page.evaluate(heard)):
        assert "党委委员" in sent
        assert "周" not in sent
        assert "votes" not in sent
    type_in(desk, "○○○○○○○××")  # by another program
    page.get_by_text("已录 4/10张").wait_for()


def test_the_report_opens_the_screen(page: Any, start: Callable[..., Started], tmp_path: Path) -> None:
    desk = a_desk(tmp_path, *["○○○○○○○××"] * 10)
    started = start(desk.folder)
    hall = page.context.new_page()
    hall.goto(started.addresses["hall"])
    page.goto(started.addresses["count"])
    early = page.request.post(f"{started.addresses['count'].partition('/host')[0]}/host/reported",
                              headers={"origin": started.addresses["count"].partition("/host")[0]})  # fmt: skip
    assert "T872" in early.text()  # there is nothing yet that could have been reported
    page.get_by_role("button", name="计票").click()
    page.get_by_text("核验码").wait_for()
    assert hall.locator(".votes").count() == 0
    page.goto(started.addresses["rulings"])
    page.get_by_role("button", name="总监票人已报告").click()
    hall.locator(".votes").first.wait_for()
    assert hall.locator(".votes").all_inner_texts() == ["10"] * 7 + ["0"] * 2
    code = read_record(desk.folder / "out" / "result.json")["contests"][0]["figure_code"]
    assert hall.locator("#official").inner_text() == f"结果码 {code}"
    assert '"announced"' in (desk.folder / "out" / "journal.jsonl").read_text("utf-8")
