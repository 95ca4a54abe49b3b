"""Every screen by keys alone, nothing cut off, and no serious finding by axe."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from at_the_desk import Started, few, press, type_ballot
from calling import a_desk

HOST = ("", "people", "present", "ballots", "settings", "typing", "compare", "count", "papers")
NAMES = [
    "孙惊蛰",
    "周谷雨",
    "王小满",
    "马立春",
    "白露",
    "李清明",
    "何秋分",
    "陈大雪",
    "郑小暑",
    "欧阳霜降",
    "赵立夏",
    "吴芒种",
    "田处暑",
    "许冬至",
    "梁寒露",
]


def serious(page: Any) -> list[str]:
    """Return what axe finds that keeps people out."""
    axe = pytest.importorskip("axe_playwright_python.sync_playwright").Axe()
    found = axe.run(page).response["violations"]
    return [f"{one['id']}: {one['nodes'][0]['html']}" for one in found if one["impact"] in ("serious", "critical")]


def test_screens_can_be_used_by_everybody(page: Any, start: Callable[..., Started], congress: Path) -> None:
    desk = start(few(congress))
    page.goto(desk.addresses["desk"])
    for name in HOST:
        page.goto(f"{desk.addresses['desk'].partition('?')[0]}{name}")
        assert serious(page) == [], name
        assert page.evaluate("document.documentElement.scrollWidth <= innerWidth"), name
    for typist, other in (("甲", "8"), ("乙", "7")):
        page.goto(desk.entry("committee", typist))
        assert serious(page) == []
        type_ballot(page, 1, ["9", other, "Enter"])
    page.goto(desk.addresses["compare"])
    assert serious(page) == []


def test_the_day_by_tab_and_enter(page: Any, start: Callable[..., Started], congress: Path) -> None:
    page.goto(start(congress).addresses["desk"])
    page.locator("a.large:focus").wait_for()
    press(page, "Enter")  # the next step has the focus
    page.wait_for_url("**/host/typing")
    for _ in range(30):
        press(page, "Tab")
        if page.evaluate("document.activeElement.textContent") == "党委委员":
            break
    with page.expect_popup() as opened:
        press(page, "Enter")
    opened.value.wait_for_url("**/a/committee")


SIZES = ((1920, 1080), (1366, 768), (1280, 720))
CUT_OFF = """() => [...document.querySelectorAll('.name, .sign, .hints span, .bar span')].filter((one) => {
    const box = one.getBoundingClientRect();
    const wider = one.clientWidth && one.scrollWidth > one.clientWidth + 1;
    return wider || box.right > innerWidth || box.bottom > innerHeight;
}).map((one) => one.textContent)"""


@pytest.mark.parametrize("people", [9, 11, 15])
def test_a_ballot_fits_the_screen(people: int, page: Any, start: Callable[..., Started], congress: Path) -> None:
    (congress / "names.csv").write_text("\n".join(["姓名", *NAMES[:people]]), encoding="utf-8")
    file = congress / "election.toml"
    text = file.read_text(encoding="utf-8").replace("candidates.xlsx#党委委员", "names.csv")
    file.write_text(text, encoding="utf-8")
    page.goto(start(congress).entry("committee"))
    for digit in "0111" if people > 9 else "19":  # the first one and the eleventh, or the ninth
        press(page, digit)
    assert (page.locator(".person").count(), page.locator(".differs").count()) == (people, 2)
    for width, height in SIZES:
        page.set_viewport_size({"width": width, "height": height})
        assert page.evaluate(CUT_OFF) == []


def test_papers_say_what_the_command_says_of_them(start: Callable[..., Started], congress: Path, page: Any) -> None:
    file = congress / "election.toml"
    text = file.read_text("utf-8").replace('= "discipline"', '= "discipline"\nwithdrawn = ["梁寒露"]')
    file.write_text(text, "utf-8")
    home = start(congress).addresses["desk"]
    page.goto(home)
    page.goto(f"{home.partition('?')[0]}papers")
    assert "梁寒露已经退出，仍印在纪委委员的选票上" in page.inner_text("main")


def test_a_warning_is_seen_before_anybody_prints(page: Any, start: Callable[..., Started], tmp_path: Path) -> None:
    desk = a_desk(tmp_path, *["○○○○○○○××"] * 10)
    (desk.folder / "裁定.txt").write_text("第7号票无效", "utf-8")
    page.set_viewport_size({"width": 1366, "height": 650})
    page.goto(start(desk.folder).addresses["count"])
    page.get_by_role("button", name="计票").click()
    box = page.get_by_text("T511").bounding_box()
    assert box["y"] + box["height"] < 650
