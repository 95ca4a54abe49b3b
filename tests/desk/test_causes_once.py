"""At the desk too, a hundred cells with one cause are one message; who wants them all unfolds it."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Any
from urllib.parse import urljoin

from at_the_desk import Started
from building import a_folder, a_workbook, ballot_rows


def test_many_cells_are_one_message(tmp_path: Path, start: Callable[..., Started], page: Any) -> None:
    (scans := a_folder(tmp_path, present=25) / "scan").mkdir()
    a_workbook(scans / "ballots.xlsx", {"党委委员": ballot_rows(["1110"] * 25)})
    page.goto(start(tmp_path).addresses["desk"])
    page.goto(urljoin(page.url, "/host/count"))
    page.locator("form button").first.click()
    page.get_by_text("共100处").wait_for()
    assert (page.locator(".problem").count(), page.locator(".problem small:visible").count()) == (1, 3)
    page.get_by_text("共100处").click()
    assert page.locator(".problem small:visible").count() == 100
