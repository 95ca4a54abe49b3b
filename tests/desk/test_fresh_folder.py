"""From an empty folder to signed papers, without a command or an editor."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Any

from at_the_desk import Started, type_ballot

COMMITTEE = ("孙惊蛰", "周谷雨", "王小满", "马立春", "白露", "李清明", "何秋分", "陈大雪", "郑小暑")
DISCIPLINE = ("赵立夏", "吴霜降", "丁芒种", "田处暑", "许冬至", "梁寒露")


def test_a_congress_from_nothing(page: Any, start: Callable[..., Started], tmp_path: Path) -> None:
    folder = tmp_path / "柳溪镇"
    folder.mkdir()
    desk = start(folder)
    page.goto(desk.addresses["desk"])
    page.get_by_label("第几次代表大会").fill("第五次")
    page.get_by_label("应到人数").fill("5")
    page.get_by_role("button", name="新建").click()

    page.get_by_role("heading", name="候选人").wait_for()
    page.wait_for_load_state()  # until its script has come, Enter sends the form
    for contest, names in enumerate((COMMITTEE, DISCIPLINE)):
        page.locator(f"[name='{contest}.0.0']").click()
        for name in names:  # as in a spreadsheet
            page.keyboard.insert_text(name)
            page.keyboard.press("Enter")
    page.get_by_role("button", name="接着下一步").click()

    page.get_by_role("link", name="会前：打印选票").click()  # nobody knows yet how many will come
    home = desk.addresses["desk"].partition("?")[0]
    address = page.get_by_role("link", name="党委委员选票").get_attribute("href")
    assert page.request.get(f"{home}{address}").body().startswith(b"%PDF-")
    page.get_by_role("link", name="计票台").click()

    page.get_by_role("link", name="计票", exact=True).click()
    page.get_by_role("button", name="计票").click()  # too early
    page.get_by_role("link", name="到“到会”页改").wait_for()
    page.get_by_role("link", name="计票台").click()
    page.get_by_role("link", name="填实到人数").click()
    page.get_by_label("实到").fill("3")
    page.get_by_role("button", name="存好").click()
    page.get_by_text("没有达到法定人数").wait_for()
    page.get_by_label("实到").fill("5")
    page.get_by_role("button", name="存好").click()
    page.get_by_text("达到法定人数，可以选举").wait_for()
    page.get_by_role("link", name="接着下一步").click()

    page.get_by_role("link", name="填发出和收回的张数").click()
    for label in ("发出", "收回"):
        for field in page.get_by_label(label).all():
            field.fill("5")
    page.get_by_role("button", name="存好").click()
    page.get_by_text("选举有效").first.wait_for()
    page.get_by_role("link", name="接着下一步").click()

    page.get_by_role("link", name="录入选票").first.click()
    for at, keys in enumerate((["8", "9", "Enter"], ["6", "Enter"])):
        with page.expect_popup() as opened:
            page.get_by_role("link", name=("党委委员", "纪委委员")[at], exact=True).first.click()
        opened.value.wait_for_load_state()
        for number in range(1, 6):
            type_ballot(opened.value, number, keys)
        opened.value.get_by_text("录完了").wait_for()
    page.goto(home)
    page.get_by_role("link", name="计票", exact=True).click()
    page.get_by_role("button", name="计票").click()
    page.get_by_text("核验码").wait_for()

    page.get_by_role("link", name="打印、签字").click()
    papers = page.locator("main a[href$='.pdf']")
    assert papers.first.text_content() == "党委委员计票单"
    for name in ("党委委员选举结果报告单", "当选名单"):
        address = page.get_by_role("link", name=name, exact=True).first.get_attribute("href")
        printed = page.request.get(f"{home}{address}")
        assert printed.body().startswith(b"%PDF-")
    assert list((folder / "out").glob("D12-*.pdf"))

    page.goto(home)
    page.get_by_role("button", name="总监票人已报告").click()
    page.goto(home)
    page.get_by_role("link", name="封存").click()
    page.get_by_role("button", name="封存").click()
    page.get_by_role("heading", name="已封存").wait_for()
    assert page.request.get(f"{home}seal/record.pdf").body().startswith(b"%PDF-")
    assert page.request.get(f"{home}{address}").body().startswith(b"%PDF-")  # papers can still be looked at
