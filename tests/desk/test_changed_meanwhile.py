"""The election is changed while pages stand open and ballots are typed: no mark moves to another person."""

from __future__ import annotations

import json
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor, wait
from functools import partial
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import pytest
from openpyxl import load_workbook

from at_the_desk import Started, few, press, type_ballot
from building import a_workbook, edit_settings
from calling import a_desk, type_in
from ruling import LETTERS
from running import tally
from tally.desk.ballots_file import standing, write_ballots
from tally.desk.desk import FIRST, SECOND, Desk
from tally.desk.entries import Renumbering
from tally.desk.host_pages import HostPages
from tally.desk.people_form import fingerprint, write_people
from tally.desk.renumbering import renumber
from tally.desk.settings_form import document_of
from tally.desk.take_back import take_back
from tally.desk.typed import Form, TypedBallot
from tally.desk.typing_doubts import typing_doubts
from tally.domain.problem import Problems


def typed(folder: Path) -> int:
    desk = Desk(folder)
    return len(desk.log(desk.election().contests[0], FIRST).read().ballots)


def counted(page: Any, desk: Started) -> str:
    page.goto(desk.addresses["count"])
    with page.expect_navigation():
        page.click("main button")
    return str(page.inner_text("main"))


@pytest.mark.parametrize("change", [('"leaders-first"', '"strokes"'), ('"L1"', '"L3"')])
def test_a_page_of_the_old_ballot_saves_nothing(
    page: Any, start: Callable[..., Started], congress: Path, change: tuple[str, str]
) -> None:
    page.goto(start(congress).entry("committee"))
    edit_settings(congress, change)
    for key in ("1", "9", "Enter"):
        press(page, key)
    page.get_by_text("这张票没有存").wait_for()
    assert typed(congress) == 0
    page.on("dialog", lambda dialog: dialog.accept())
    page.reload()
    type_ballot(page, 1, ["1", "9", "Enter"])
    assert typed(congress) == 1


def test_an_old_page_does_not_write_the_old_list_back(page: Any, start: Callable[..., Started], congress: Path) -> None:
    desk = start(congress)
    page.goto(desk.addresses["desk"])
    page.click("nav >> text=候选人")
    for name in ("白霜", "白雪"):  # its own changes are no obstacle
        page.locator('input[name="0.8.0"]').fill(name)
        page.keyboard.press("Enter")
        page.locator(".order").get_by_text(name, exact=True).wait_for()
    book = load_workbook(congress / "candidates.xlsx")
    book.worksheets[1].delete_rows(book.worksheets[1].max_row)
    book.save(congress / "candidates.xlsx")
    kept = (congress / "candidates.xlsx").read_bytes()
    page.locator('input[name="0.8.0"]').fill("白云")
    page.keyboard.press("Enter")
    page.get_by_text("名单在别处改过").wait_for()
    assert (congress / "candidates.xlsx").read_bytes() == kept


def test_a_name_is_put_right_after_typing(page: Any, start: Callable[..., Started], congress: Path) -> None:
    desk = start(few(congress))
    for typist in "甲乙":
        page.goto(desk.entry("committee", typist))
        for number, keys in enumerate(("89", "79", "19"), start=1):
            type_ballot(page, number, [*keys, "Enter"])
    old = Desk(congress).election().contests[0].candidates[0].name
    people = desk.addresses["count"].partition("/host")[0] + "/host/people"
    page.goto(desk.addresses["desk"])
    page.goto(people)
    page.locator(f'input[value="{old}"]').first.fill(new := f"{old[:-1]}改")
    page.keyboard.press("Enter")
    page.get_by_text(f"已经录入的选票上是“{old}”").wait_for()
    assert "T844" in counted(page, desk)

    page.goto(people)
    with page.expect_navigation():
        page.get_by_role("button", name="是同一个人").click()
    assert "双人录入" in counted(page, desk)
    record = json.loads((congress / "out" / "result.json").read_bytes())
    assert {one["name"]: one["approve"] for one in record["contests"][0]["candidates"]}[new] == 2
    assert '"respelt"' in (congress / "out" / "journal.jsonl").read_text("utf-8")


def test_a_ruling_on_a_number_that_has_moved_is_not_kept(
    page: Any, start: Callable[..., Started], tmp_path: Path
) -> None:
    desk = a_desk(tmp_path, "○○○○○○○××", "○○○○○○？××", "○○○○○○？××")
    page.goto(start(desk.folder).addresses["rulings"])
    page.get_by_text("票号 2", exact=True).wait_for()
    renumber(desk, desk.election().contests[0], FIRST, Renumbering(1, twice=True))
    press(page, "1")
    page.get_by_text("这条裁定没有存").wait_for()
    assert not (desk.folder / "rulings.toml").exists()


def test_a_correction_after_settling_is_settled_again(page: Any, start: Callable[..., Started], tmp_path: Path) -> None:
    desk = a_desk(tmp_path, "○○○○○○○××")
    type_in(desk, "○○○○○○×○×", typist=SECOND)
    contest, started = desk.election().contests[0], start(desk.folder)
    for signs in ("○○○○○○○××", "×○○○○○○○×"):
        desk.log(contest, FIRST).add(Form.of(contest), TypedBallot(1, tuple(signs)), signs, again=True)
        assert desk.differing(contest) == [1]
        page.goto(started.addresses["compare"])
        page.get_by_text("拿出第 1 张").wait_for()
        for key in (*(str(at) for at, sign in enumerate(signs, 1) if sign == "○"), "Enter", "2", "Enter"):
            press(page, key)
        page.get_by_text("没有不同的票").wait_for()
        assert "".join(standing(desk, contest)[0].signs) == signs


def test_ballots_typed_under_another_order_are_named(tmp_path: Path) -> None:
    desk = a_desk(tmp_path, "○○○○○○○××", "○○○○○○○××")
    assert not typing_doubts(desk)
    a_workbook(desk.folder / "candidates.xlsx", {"党委委员": [("姓名",), *((name,) for name in reversed(LETTERS))]})
    type_in(desk, "○○○○○○○××")
    assert ["第1—2张" in str(one.problem().found) for one in typing_doubts(desk)] == [True]


@pytest.mark.parametrize(("legend", "signs"), [("L2", "√×"), ("L3", "赞成×○")])
def test_typed_ballots_mean_the_same_under_other_signs(tmp_path: Path, legend: str, signs: str) -> None:
    desk = a_desk(tmp_path, "○○○○○○○×_")
    edit_settings(desk.folder, ('"L1"', f'"{legend}"'))
    type_in(desk, "×××××××××")
    entries = Desk(desk.folder).typed(desk.election().contests[0], FIRST)
    assert ("".join(entries.ballots[1].signs[-3:]), len(entries.ballots), entries.problems) == (signs, 2, ())


def test_signs_that_are_spelt_out_survive_the_settings_page(
    page: Any, start: Callable[..., Started], congress: Path
) -> None:
    edit_settings(congress, ('"L1"', '{ approve = ["○"], oppose = ["×"], abstain = [""] }'))
    page.goto(start(congress).addresses["desk"])
    page.click("nav >> text=设置")
    with page.expect_navigation():
        page.click("text=存好")
    assert Desk(congress).election().method.legend.approve == ("○",)


def test_a_copy_of_one_typists_file_is_no_second_entry(tmp_path: Path) -> None:
    desk = a_desk(tmp_path, "○○○○○○○××")
    content = (desk.folder / "entry/committee-甲.jsonl").read_bytes()
    with pytest.raises(Problems, match="T848"):
        take_back(desk, "committee-乙.jsonl", content)
    (desk.folder / "entry/committee-乙.jsonl").write_bytes(content)
    with pytest.raises(Problems, match="T848"):
        write_ballots(desk, desk.election())


def test_a_correction_in_a_spreadsheet_is_not_lost_by_counting_again(tmp_path: Path) -> None:
    pile = ("○○○○○○○××",) * 6 + ("○○○○○○×○×",) * 4
    desk = a_desk(tmp_path, *pile)
    type_in(desk, *pile, typist=SECOND)
    header = ("票号", *LETTERS)
    a_workbook(desk.folder / "ballots-1.xlsx", {"党委委员": [header, *((at, *pile[-1]) for at in range(1, 11))]})
    assert "照它，党委委员的当选人不同" in tally("count", *write_ballots(desk, desk.election())).err


def test_a_failure_is_said_in_words(page: Any, start: Callable[..., Started], congress: Path) -> None:
    desk = start(few(congress))
    (congress / "entry" / "committee-丙.jsonl").mkdir(parents=True)
    assert "T904" in counted(page, desk)


def test_one_page_may_send_its_list_twice_at_once(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    desk = a_desk(tmp_path)
    sent = {"opened": fingerprint(desk.folder, document_of(desk.folder)["contest"]) + ":page", "0.0.0": "王一"}
    take, second = partial(HostPages(desk, Mock()).take_people, Mock(), sent), []

    def written_and_overtaken(*what: Any) -> None:
        write_people(*what)
        if not second:
            second.append(pool.submit(take))
            wait(second, timeout=0.5)

    monkeypatch.setattr("tally.desk.host_pages.write_people", written_and_overtaken)
    with ThreadPoolExecutor() as pool:
        assert take().status_code == second[0].result().status_code == 303
