"""Two typists: neither learns what the other typed, and where they differ the paper decides."""

from __future__ import annotations

import json
from collections.abc import Callable
from pathlib import Path
from typing import Any

from at_the_desk import Started, few, press, type_ballot
from calling import a_desk, type_in
from running import tally
from tally.desk.ballots_file import standing

BALLOTS = ("89", "79", "19")


def test_one_ballot_differs(page: Any, start: Callable[..., Started], congress: Path) -> None:
    desk = start(few(congress))
    for typist, wrong in (("甲", {}), ("乙", {2: "78"})):
        page.goto(desk.entry("committee", typist))
        for number, keys in enumerate(BALLOTS, start=1):
            type_ballot(page, number, [*wrong.get(number, keys), "Enter"])
    page.goto(desk.addresses["count"])
    page.get_by_role("button", name="计票").click()
    page.get_by_text("两份录入还有1张不同").wait_for()
    assert not (congress / "out" / "result.json").exists()

    page.goto(desk.addresses["compare"])
    page.locator("[data-ballot='2']").wait_for()
    assert page.locator("#甲 .other, #乙 .other").count() == 4  # two cells of each
    assert page.locator("#ballot svg, #ballot b").count() == 0  # nothing stands in the third one yet
    page.get_by_text("拿出第 2 张").wait_for()
    for key in ("1", "2", "3", "4", "5", "6", "8", "Enter", "2"):
        press(page, key)
    press(page, "Enter")
    page.get_by_text("没有不同的票").wait_for()
    page.goto(desk.addresses["count"])
    page.get_by_role("button", name="计票").click()
    page.get_by_text("核验码").wait_for()
    record = json.loads((congress / "out" / "result.json").read_bytes())
    assert record["entry"] == "double"
    assert "T873" not in page.inner_text("main")  # the settled ballots were read
    approved = {person["name"]: person["approve"] for person in record["contests"][0]["candidates"]}
    assert list(approved.values()) == [2, 3, 3, 3, 3, 3, 2, 2, 0]
    said = tally("verify", cwd=congress).err
    assert "不同之处已经核定，所计的与 entry/核对.xlsx 相符" in said
    assert "注意 T873" not in said


def test_one_typist_never_sees_the_other(page: Any, start: Callable[..., Started], congress: Path) -> None:
    desk = start(congress)
    page.goto(desk.entry("committee", "甲"))
    type_ballot(page, 1, ["8", "9", "Enter"])
    type_ballot(page, 2, ["0", "1", "+", "钱夏至", "Enter", "Enter"])
    answers: list[str] = []
    page.on("response", lambda answer: answers.append(answer.text()) if answer.status == 200 else None)
    page.goto(desk.entry("committee", "乙"))
    assert page.evaluate("({...document.body.dataset})") == {
        "contest": "committee", "typist": "乙", "next": "1", "saved": "0"}  # fmt: skip
    press(page, "-")
    type_ballot(page, 1, ["7", "9", "Enter"])
    said = "".join(answers)
    assert "钱夏至" not in said
    assert '"typed": 2' not in said
    assert page.request.get(desk.addresses["desk"].partition("/host")[0] + "/a/committee/ballots/1").status == 200


def test_a_settled_ballot_that_is_valid_either_way_is_read_back(
    page: Any, start: Callable[..., Started], tmp_path: Path
) -> None:
    desk = a_desk(tmp_path, "×○", names=("甲一", "乙二"), seats=1)
    type_in(desk, "○×", typist="乙")
    page.goto(start(desk.folder).addresses["compare"])
    page.get_by_text("拿出第 1 张").wait_for()
    for key in ("1", "Enter", "2", "Enter"):  # 甲一 is crossed out, and at the entry page that is this key
        press(page, key)
    page.get_by_text("赞成甲一？").wait_for()
    assert desk.differing(contest := desk.election().contests[0]) == [1]
    for key in ("Backspace", "2", "Enter", "2", "Enter", "Enter"):
        press(page, key)
    page.get_by_text("没有不同的票").wait_for()
    assert standing(desk, contest)[0].signs == ("×", "○")
