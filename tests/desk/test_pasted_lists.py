"""A list of candidates pasted over the one before."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from desk.test_every_key import Start

pytestmark = pytest.mark.long

PASTE = """(field, text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", text);
    field.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
}"""


@pytest.mark.parametrize("numbered", [False, True])
@pytest.mark.parametrize("fewer", [0, 1])
def test_who_is_left_over_is_said(fewer: int, numbered: bool, page: Any, start: Start, congress: Path) -> None:
    page.goto(start(congress).addresses["desk"])
    page.click("nav >> text=候选人")
    page.wait_for_load_state()
    fields = page.locator('[name^="0."][name$=".0"]')
    before = [name for field in fields.all() if (name := field.input_value())]
    names = before[fewer:]
    fields.first.evaluate(PASTE, "".join(f"{at}\t" * numbered + f"{name}\n" for at, name in enumerate(names, 1)))
    assert [field.input_value() for field in fields.all()][: len(names)] == names
    notice = page.locator(".problem:visible", has_text="比原来的短")
    assert notice.locator("span").all_inner_texts() == before[-1:] * fewer


@pytest.mark.parametrize("heading", ["", "姓名\n"])
def test_names_in_another_order_take_their_rows_along(heading: str, page: Any, start: Start, congress: Path) -> None:
    page.goto(start(congress).addresses["desk"])
    page.click("nav >> text=候选人")
    page.wait_for_load_state()
    names, beside = (page.locator(f'[name^="0."][name$=".{column}"]') for column in (0, 1))
    first, second, third, fourth = (field.input_value() for field in names.all()[:4])
    for field, text in zip(beside.all(), "甲乙丙丁", strict=False):
        field.evaluate("(field, text) => (field.value = text)", text)
    names.first.evaluate(PASTE, heading + "\n".join((third, first, "新来的", fourth + "子")))
    assert second not in [field.input_value() for field in names.all()]
    assert [field.input_value() for field in beside.all()[:4]] == ["丙", "甲", "", "丁"]
