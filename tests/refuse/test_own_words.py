"""What a sheet says of itself is asked about where the count goes against it, and ordinary words are left in peace."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from building import a_contest, an_election, ballot_rows
from refuse.layouts import NAMES, matrix
from refuse.test_beside_the_marks import form, read, told
from tally.documents.entries.entry_cover import add_cover


@pytest.mark.parametrize("title", ["本表录的是不赞成票", "注：只录反对票", "党委委员选票（应选2名）", "实到150人"])
def test_a_title_against_the_count(title: str, tmp_path: Path) -> None:
    assert told(read(tmp_path, [[title], *matrix()])) == ["T878"]


def test_ordinary_notes(tmp_path: Path) -> None:
    notes = ["画×的是不赞成票", "另有2张未发出", "补发选票1张", "以上4张，无废票", "另选他人0票"]
    assert not told(read(tmp_path, [["选票（应选3名）"], *matrix(), [], *([f"注：{note}"] for note in notes)]))


@pytest.mark.parametrize(
    ("column", "codes"),
    [
        (["小计", 12, 1, 5, 1], ["T885"]),
        (["小计", 3, 3, 2, 3], []),
        (["备注", "已复核", "少选1人", "张三录入", "OK"], []),
        (["备注", "已复核 江月明", "江月明已核对", "已核对（江月明）", ""], []),
        (["备注", "已复核 有出入", "", "", ""], ["T885"]),
        (["提交者", "游客", "游客", "a", "b"], []),
        (["来源", "预览", "微信", "微信", "链接"], ["T886"]),
        (["来源", "手机提交", "微信", "微信", "链接"], []),
    ],
)
def test_a_column_beside_a_form(column: list[object], codes: list[str], tmp_path: Path) -> None:
    assert told(read(tmp_path, [[*row, cell] for row, cell in zip(form(), column, strict=True)])) == codes


@pytest.mark.parametrize(("collected", "codes"), [(4, []), (10, []), (11, ["T878"])])
def test_ballots_collected_on_the_cover(collected: int, codes: list[str], tmp_path: Path) -> None:
    def covered(sheet: Any) -> None:
        cover = sheet.parent.create_sheet("封面")
        cover.append(["选票类别", "收回"])
        cover.append(["党委委员", collected])

    assert told(read(tmp_path, matrix(), covered, collected=10)) == codes


def test_what_the_cover_works_out_itself_is_no_note(tmp_path: Path) -> None:
    def covered(sheet: Any) -> None:
        contest = a_contest(3, NAMES)
        add_cover(sheet.parent, an_election(contest), [(contest, sheet.title, "A", 2, 5)])
        cover = sheet.parent["封面"]
        for row, verdict in enumerate(filter(None, cover["K7"].value.split('"')[1::2]), 7):
            cover.cell(row, 11, verdict)

    assert not told(read(tmp_path, matrix(), covered))


@pytest.mark.parametrize("words", ["看不清", "字迹潦草", "认不出", "难以辨认"])
def test_that_a_name_cannot_be_read_is_nobody(words: str, tmp_path: Path) -> None:
    assert told(read(tmp_path, [*map(list, ballot_rows([(*"○○××", words, "○")]))])) == ["T342"]


@pytest.mark.parametrize(("marks", "codes"), [("○○○○", ["T885"]), ("○○○×", [])])
def test_called_valid(marks: str, codes: list[str], tmp_path: Path) -> None:
    assert told(read(tmp_path, [*map(list, ballot_rows([(*marks, *"___", "已核对，有效")]))])) == codes
