"""Widths and tables are worked out without loading wcwidth and tabulate, and come out as theirs do."""

from __future__ import annotations

from hypothesis import given
from hypothesis import strategies as st
from tabulate import tabulate
from wcwidth import wcswidth

from tally.documents.layout import grid, headed
from tally.domain.text_width import text_width

SIGNS = "王小满𠮷欧阳·\u3000 ○×√（），。Ab1-%e\u0308\u200bگۈل"
TEXTS = st.text(SIGNS, max_size=8)


@given(TEXTS)
def test_widths_are_those_of_wcwidth(text: str) -> None:
    assert text_width(text) == wcswidth(text)


@given(st.data(), st.lists(st.booleans(), min_size=1, max_size=4))
def test_tables_are_those_of_tabulate(data: st.DataObject, right: list[bool]) -> None:
    row = st.lists(TEXTS, min_size=len(right), max_size=len(right))
    headings, rows = data.draw(row), data.draw(st.lists(row, min_size=1, max_size=3))
    sides = ["right" if one else "left" for one in right]
    theirs = tabulate(rows, [*map(headed, headings)], colalign=sides, disable_numparse=True, preserve_whitespace=True)
    assert grid(headings, rows, right) == theirs


def test_a_cell_of_two_lines_keeps_its_column() -> None:
    assert grid(["甲", "乙"], [["1", "上\n下"]], [False, False]).splitlines()[2:] == ["1     上", "      下"]
