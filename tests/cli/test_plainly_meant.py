"""What anybody would understand at a glance is understood, and what is said about it is true."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import combinations
from pathlib import Path

import pytest

from building import NAMES, TEN, a_folder, a_whole_folder, a_workbook, ballot_rows, edit_settings
from running import tally
from tally.folder.election import read_election

pytestmark = pytest.mark.long

HEAD = ("票号", *NAMES)


def codes(folder: Path, rows: list[tuple[object, ...]], present: int = 10) -> set[str]:
    a_workbook(a_folder(folder, present=present) / "票.xlsx", {"党委委员": rows})
    run = tally("count", "票.xlsx", "--json", cwd=folder)
    return {one["code"] for one in run.json["problems"] if one["severity"] != "info"}


def test_nothing_more_as_the_remark_on_a_last_ballot_without_marks(tmp_path: Path) -> None:
    assert "T338" in codes(tmp_path, [*ballot_rows(TEN, (*HEAD, "备注")), (11, *[None] * len(NAMES), "以下空白")])


def test_a_remark_is_quoted_as_it_was_typed(tmp_path: Path) -> None:
    rows = ballot_rows([*TEN[:9], (*"○○××", "钱夏至", "○", "另选")], (*HEAD, "另选他人1", "另选他人1符号", "备注"))
    a_workbook(a_folder(tmp_path) / "票.xlsx", {"党委委员": rows})
    assert "“另选”" in tally("count", "票.xlsx", cwd=tmp_path).account


@pytest.mark.parametrize("headings", ["另选他人姓名", "另选人姓名", "另选", "另选人员", "另选人姓名1 另选人姓名2"])
def test_a_column_of_names_without_one_of_signs(headings: str, tmp_path: Path) -> None:
    head = (*HEAD, *headings.split())
    assert codes(tmp_path / "a", ballot_rows(TEN, head)) == codes(tmp_path / "b", ballot_rows(TEN, HEAD))
    assert "T682" in codes(tmp_path / "c", ballot_rows([*TEN[:9], (*"○○××", "钱夏至")], head))


@pytest.mark.parametrize(("ticked", "asked"), [((57, 58, 59), True), ((20, 21, 22), True), ((7, 30, 31), False)])
def test_a_few_ballots_by_a_typist_of_other_signs(ticked: tuple[int, ...], asked: bool, tmp_path: Path) -> None:
    ballots = [marks.replace("○", "√") if at in ticked else marks for at, marks in enumerate([*TEN] * 6)]
    assert ("T681" in codes(tmp_path, ballot_rows(ballots, HEAD), 60)) == asked


def test_chinese_words_in_quotation_marks(tmp_path: Path) -> None:
    changes = ("2026-11-20", '"2026年11月21日"'), ('"abstain"', '"算赞成"')
    edit_settings(a_whole_folder(tmp_path), *changes)
    read = read_election(tmp_path / "election.toml")
    assert (read.date.day, read.method.writein_unmarked) == (21, "approve")
    assert [one.code for one in read.remarks].count("T129") == 2


def test_void_may_be_said_of_a_name_or_of_its_ballot(tmp_path: Path) -> None:
    edit_settings(a_whole_folder(tmp_path), ('"abstain"', '"无效"'))
    assert tally("count", "ballots.xlsx", "--json", cwd=tmp_path).codes == {"T106"}


@pytest.mark.parametrize(("leaders", "first"), [("", False), ('leaders = ["书记"]', True)])
def test_secretaries_are_said_to_stand_first_only_where_they_do(leaders: str, first: bool, tmp_path: Path) -> None:
    edit_settings(a_folder(tmp_path, contest=leaders), ('"given"', '"leaders-first"'))
    people = zip(NAMES, ("", "", "党委书记", ""), strict=True)
    a_workbook(tmp_path / "candidates.xlsx", {"党委委员": [("姓名", "拟任职务"), *people]})
    said = tally("candidates", cwd=tmp_path).out
    assert ("副书记在前" in said, 'leaders = ["书记"]' in said) == (first, not first)


PEOPLE = ["王小满", "周谷雨", "马立春", "孙惊蛰", "白露"]
KINDS = [["×○"[at in chosen] for at in range(5)] for chosen in combinations(range(5), 3)]
SIZES = (24, 17, 1, 9, 1, 3, 2, 1)


def tried(folder: Path, numbers: Sequence[object], ballots: Sequence[Sequence[str]], *more: str) -> str:
    rows = [("票号", *PEOPLE), *((number, *marks) for number, marks in zip(numbers, ballots, strict=False))]
    run = tally("count", a_workbook(folder / "票.xlsx", {"党委委员": rows}), "--seats", "3", *more, cwd=folder)
    return run.out + run.err


@pytest.mark.parametrize("bare", [False, True])
@pytest.mark.parametrize(
    "form", ["{0}（×{1}）", "{0}×{1}", "{0}x{1}", "{0}*{1}", "{0}号×{1}", "{0}（{1}）", "{2}（{1}）"]
)
def test_the_size_of_a_heap_behind_its_label(form: str, bare: bool, tmp_path: Path) -> None:
    numbers = [at if bare and size == 1 else form.format(at, size, chr(64 + at)) for at, size in enumerate(SIZES, 1)]
    assert "T385" in tried(tmp_path, numbers, KINDS)


@pytest.mark.parametrize("numbers", ["A（24） B C D", "A（2） B（5） C（9） D（24）"])
def test_one_large_heap_or_the_smallest_first(numbers: str, tmp_path: Path) -> None:
    assert "T385" in tried(tmp_path, numbers.split(), KINDS)


@pytest.mark.parametrize("form", ["1x{0}", "X{0}", "{0}（1）", "甲（{0}）", "{0}（{0}）", "K{0}X24"])
def test_numbers_that_only_look_so(form: str, tmp_path: Path) -> None:
    assert (
        "张数" not in tried(tmp_path, [*map(form.format, range(1, 21))], KINDS * 2, "--present", "20").partition("→")[2]
    )


@pytest.mark.parametrize(
    ("ballots", "more", "asked"),
    [
        (KINDS[:8], (), True),
        (KINDS[:5], (), False),
        ([*KINDS, KINDS[0]], (), False),
        (KINDS, ("--present", "10"), False),
    ],
)
def test_no_two_rows_alike(ballots: list[list[str]], more: tuple[str, ...], asked: bool, tmp_path: Path) -> None:
    assert ("没有两行相同" in tried(tmp_path, range(1, 20), ballots, *more)) == asked


@pytest.mark.parametrize(
    ("heading", "usual", "odd", "asked"),
    [
        *(("进退留转", "留", odd, odd != "进") for odd in ("退", "转", "转出", "转任", "进")),
        *(("是否提名", tick, "", True) for tick in "√是"),
        ("是否在编", "√", "", False),
        ("是否继续提名", "是", "新提名", False),
        *(
            ("拟任职务", "委员", odd, "纪委书记" not in odd)
            for odd in ("纪委委员", "纪委副书记", "县党代表", "纪委书记")
        ),
        ("现任职务", "柳溪镇干部", "××镇党委书记", True),
        ("现任职务", "××镇干部", "××镇党委书记", False),
    ],
)
def test_one_in_the_list_who_is_no_candidate(heading: str, usual: str, odd: str, asked: bool, tmp_path: Path) -> None:
    people = zip(PEOPLE, (*[usual] * 4, odd), strict=True)
    a_workbook(a_folder(tmp_path) / "candidates.xlsx", {"党委委员": [("姓名", heading), *people]})
    assert ("白露" in tally("verify-margin", cwd=tmp_path).err) == asked
