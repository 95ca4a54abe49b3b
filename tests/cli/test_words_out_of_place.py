"""Words where no remark belongs, and results that were never worked out again: each beside its honest twin."""

from __future__ import annotations

from pathlib import Path
from zipfile import ZipFile

import pytest

from cli.test_forms_and_their_twins import counted
from cli.test_slips_and_their_twins import HEAD, HEAPS, Rows, heaps, rows, said
from running import tally

ROWS = rows()


def beside(heading: str, text: str) -> Rows:
    return [(*HEAD, heading), (*ROWS[1], "", "", text), *ROWS[2:]]


@pytest.mark.parametrize("heading", ["提示", "已选", "录入人", "组别"])
def test_several_ballots_in_whatever_column(heading: str, tmp_path: Path) -> None:
    assert "错误 T385" in counted(tmp_path, 党委委员=beside(heading, "同样3张"))


@pytest.mark.parametrize(("text", "shown"), [("这张撕了", True), ("共3张", True), ("已核对", False), ("缺票号", False)])
def test_words_typed_over_a_hint(text: str, shown: bool, tmp_path: Path) -> None:
    assert ("T885" in said(tmp_path, beside("提示", text))) is shown


@pytest.mark.parametrize(("text", "shown"), [("弃权票", True), ("复核", True), ("小计", False), ("复核人：", False)])
def test_a_word_between_ballots(text: str, shown: bool, tmp_path: Path) -> None:
    assert ("T885" in said(tmp_path, [*ROWS[:100], (text,), *ROWS[100:]])) is shown


def test_a_void_ballot_that_is_to_count(tmp_path: Path) -> None:
    assert "照计" in said(tmp_path, [HEAD, (*ROWS[1], "有记号", "照计"), *ROWS[2:]])


def test_a_number_twice_once_in_words(tmp_path: Path) -> None:
    assert "错误 T344" in counted(tmp_path, 党委委员=[*ROWS[:-1], ("第3张", *ROWS[3][1:])])


def test_a_free_line_over_the_signatures_of_two_blocks(tmp_path: Path) -> None:
    both = ((*left, *right) for left, right in zip(ROWS[1:61], ROWS[61:], strict=True))
    assert "注意" not in said(tmp_path, [HEAD[:10] * 2, *both, (), ("监票人：江月明", *[""] * 9, "计票人：高山")])


@pytest.mark.parametrize("since", [0, 4])
def test_manual_calculation(since: int, tmp_path: Path) -> None:
    marks, times = HEAPS[0]
    said(tmp_path, heaps((*marks, f"={times}+{since}")), [times])
    with ZipFile(tmp_path / "ballots.xlsx") as book:
        parts = {name: book.read(name) for name in book.namelist()}
    with ZipFile(tmp_path / "ballots.xlsx", "w") as book:
        for name, part in parts.items():
            book.writestr(name, part.replace(b"<calcPr ", b'<calcPr calcMode="manual" '))
    assert ("T324  ballots.xlsx › 党委委员 › J2" in tally("count", "ballots.xlsx", cwd=tmp_path).err) is bool(since)
