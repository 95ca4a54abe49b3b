"""Names that no longer stand where the ballot has them, while a list or a column of numbers still shows it."""

from __future__ import annotations

import re
from collections.abc import Sequence
from pathlib import Path
from zipfile import ZipFile

import pytest

from building import a_folder, a_workbook, ballot_rows, edit_settings
from running import tally

pytestmark = pytest.mark.long

NAMES = ("王小满", "周谷雨", "马立春", "孙惊蛰", "李清明", "何秋分", "陈大雪")
BALLOTS = ("○○○○○××", "○○○○×○×", "○○○×○○×", "○○×○○×○", "○○○○○××", "○×○○○○×", "○○○○××○", "×○○○○○×")
EXCHANGED, SHUFFLED = (0, 1, 2, 3, 5, 4, 6), (6, 4, 2, 0, 5, 3, 1)


def listed(order: Sequence[int], title: str = "") -> list[tuple[object, ...]]:
    return [*[(title,)] * bool(title), ("序号", "姓名"), *((at, NAMES[who]) for at, who in enumerate(order, start=1))]


@pytest.mark.parametrize("command", [("count",), ("init", "镇", "--from")])
@pytest.mark.parametrize("inside", [True, False])
@pytest.mark.parametrize(
    ("order", "title", "told"),
    [
        (EXCHANGED, "", True),
        ((0, 6, 1, 2, 3, 4, 5), "", True),
        (SHUFFLED, "候选人名单（按姓氏笔画排序）", True),
        (SHUFFLED, "", True),
        (range(7), "候选人名单（按选票顺序）", False),
    ],
)
def test_a_list_in_another_order_than_the_headings(
    command: Sequence[str], inside: bool, order: Sequence[int], title: str, told: bool, tmp_path: Path
) -> None:
    sheets = {"党委委员": ballot_rows(BALLOTS, ("票号", *NAMES))}
    a_workbook(tmp_path / "票.xlsx", sheets | ({"候选人名单": listed(order, title)} if inside else {}))
    if not inside:
        a_workbook(tmp_path / "候选人名单.xlsx", {"Sheet1": listed(order, title)})
    run = tally(*command, "票.xlsx", "--seats", 5, cwd=tmp_path)
    assert (run.status != 1, run.err.count("T219")) == (True, told), run.err


@pytest.mark.parametrize(
    ("order", "title", "name", "told"),
    [
        (EXCHANGED, "姓名", "{1}", True),
        ((0, 5, 2, 3, 4, 1, 6), "姓名", "{1}", True),
        ((1, 0, 3, 2, 5, 4, 6), "姓名", "{1}", False),
        (SHUFFLED, "姓名", "{1}", False),
        (SHUFFLED, "按姓氏笔画", "{1}", True),
        (SHUFFLED, "姓名", "{0}.{1}", True),
    ],
)
def test_a_list_of_bare_names(order: Sequence[int], title: str, name: str, told: bool, tmp_path: Path) -> None:
    names = [(title,), *((name.format(at, NAMES[who]),) for at, who in enumerate(order, start=1))]
    a_workbook(tmp_path / "票.xlsx", {"党委委员": ballot_rows(BALLOTS, ("票号", *NAMES)), "候选人": names})
    run = tally("count", "票.xlsx", "--seats", 5, cwd=tmp_path)
    assert (run.status != 1, run.err.count("T219")) == (True, told), run.err


def test_a_tally_sheet_is_filled_in_by_name(tmp_path: Path) -> None:
    lines = [(name, got, 60 - got, 0) for name, got in zip(NAMES, (57, 55, 56, 50, 44, 28, 10), strict=True)]
    rows = [("领回60张，有效60张，无效0张",), ("姓名", "赞成", "不赞成", "弃权"), *lines]
    a_workbook(tmp_path / "候选人名单.xlsx", {"Sheet1": listed(EXCHANGED, "按选票顺序")})
    run = tally("count", a_workbook(tmp_path / "票.xlsx", {"党委委员": rows}), "--seats", 5, cwd=tmp_path)
    assert (run.status, "T219" in run.err) == (0, False), run.err


@pytest.mark.parametrize(
    ("heading", "order", "told"), [("序号", EXCHANGED, True), ("序号", range(7), False), ("名次", EXCHANGED, False)]
)
def test_numbers_before_names_where_a_ballot_is_a_column(
    heading: str, order: Sequence[int], told: bool, tmp_path: Path
) -> None:
    lines = [(who + 1, NAMES[who], *(marks[at] for marks in BALLOTS)) for at, who in enumerate(order)]
    a_workbook(tmp_path / "票.xlsx", {"党委委员": [(heading, "姓名", *range(1, 9)), *lines]})
    run = tally("count", "票.xlsx", "--seats", 5, cwd=tmp_path)
    assert (run.status != 1, "T219  票.xlsx › 党委委员 › A6" in run.err) == (True, told), run.err


@pytest.mark.parametrize(
    ("order", "setting", "told"),
    [(EXCHANGED, "given", True), (range(7), "given", False), (EXCHANGED, "strokes", False)],
)
def test_a_list_sorted_after_it_was_numbered(order: Sequence[int], setting: str, told: bool, tmp_path: Path) -> None:
    edit_settings(a_folder(tmp_path, seats=5), ('"given"', f'"{setting}"'))
    a_workbook(tmp_path / "candidates.xlsx", {"党委委员": [("序号", "姓名"), *((at + 1, NAMES[at]) for at in order)]})
    run = tally("verify-margin", cwd=tmp_path)
    assert (run.status, "何秋分的序号是6，却排在第5" in run.err) == (0, told), run.err


@pytest.mark.parametrize(
    ("headed", "seats", "told"),
    [(NAMES[:6], 5, False), (NAMES[:5], 5, True), (NAMES[1:], 5, False), (NAMES, 5, False), (NAMES[:3], 5, False)],
)
def test_a_margin_beside_an_entry_with_fewer_people(
    headed: Sequence[str], seats: int, told: bool, tmp_path: Path
) -> None:
    a_folder(tmp_path, names=NAMES, seats=seats)
    a_workbook(
        tmp_path / "ballots.xlsx", {"党委委员": [("计票表",), ("票号", *(f"{name}（委员）" for name in headed))]}
    )
    run = tally("verify-margin", cwd=tmp_path)
    assert (run.status, "表头里没有何秋分、陈大雪" in run.err, "T894" in run.err) == (0, told, told), run.err


def test_a_scrutineer_who_has_signed_right_below_the_list(tmp_path: Path) -> None:
    a_folder(tmp_path, names=NAMES, seats=5, extra='[officers]\nchief_scrutineer = "陈大雪"\n')
    run = tally("verify-margin", cwd=tmp_path)
    assert (run.status, "监票人陈大雪是党委委员候选人" in run.err) == (0, True), run.err


def test_who_stands_in_both_lists_is_named(tmp_path: Path) -> None:
    second = '[[contest]]\nid = "discipline"\noffice = "纪委委员"\nseats = 1\ncandidates = "纪委.xlsx"\n'
    a_workbook(
        a_folder(tmp_path, names=NAMES, seats=5, extra=second) / "纪委.xlsx",
        {"纪委委员": [("姓名",), ("田处暑",), ("周谷雨",)]},
    )
    assert tally("verify-margin", cwd=tmp_path).out.endswith("田处暑、周谷雨\n  其中也是党委委员候选人的：周谷雨\n")


def with_formulas(path: Path, rows: Sequence[Sequence[object]]) -> Path:
    """Write a sheet in which each text that begins with = is a formula, with the rest as its stored result."""
    with ZipFile(a_workbook(path, {"党委委员": rows})) as book:
        parts = {name: book.read(name).decode() for name in book.namelist()}
    with ZipFile(path, "w") as book:
        for name, text in parts.items():
            book.writestr(name, re.sub("><f>(.*?)</f>.*?</c>", r' t="str"><f>Z1</f><v>\1</v></c>', text))
    return path


@pytest.mark.parametrize("turned", [False, True])
@pytest.mark.parametrize(("name", "mark", "told"), [("=", "", 1), ("=", "=", 0), ("", "", 0)])
def test_names_that_follow_a_source_which_their_marks_do_not(
    name: str, mark: str, told: int, turned: bool, tmp_path: Path
) -> None:
    rows = [("票号", *(name + who for who in NAMES))]
    rows += [(str(at), *(mark + sign for sign in marks)) for at, marks in enumerate(BALLOTS, start=1)]
    path = with_formulas(tmp_path / "票.xlsx", [*zip(*rows, strict=True)] if turned else rows)
    run = tally("count", path, "--seats", 5, cwd=tmp_path)
    assert (run.status != 1, run.err.count("姓名是公式取来的")) == (True, told), run.err


@pytest.mark.parametrize(("first", "told"), [("", True), ("A1", False)])
def test_names_below_the_headings_are_headings_or_a_ballot(first: str, told: bool, tmp_path: Path) -> None:
    a_folder(tmp_path, names=NAMES, seats=5)
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": [("票号", "党委委员"), (first, *NAMES[:5])]})
    assert ("T894" in tally("verify-margin", cwd=tmp_path).err) == told


def test_ranks_are_no_order_of_a_list(tmp_path: Path) -> None:
    a_folder(tmp_path, seats=5)
    a_workbook(
        tmp_path / "candidates.xlsx", {"党委委员": [("名次", "姓名"), *((at + 1, NAMES[at]) for at in EXCHANGED)]}
    )
    run = tally("verify-margin", cwd=tmp_path)
    assert (run.status, "T278" in run.err) == (0, False), run.err


@pytest.mark.parametrize(
    ("title", "names", "told"),
    [
        ("候选人按姓氏笔画为序", "马立春 王小满 何秋分 周谷雨 陈大雪", True),
        ("候选人按姓氏笔画为序", "马立春 王小满 何秋分 陈大雪 周谷雨", False),
        ("候选人按姓氏笔画为序", "周谷雨 陈大雪 何秋分 马立春 王小满", False),  # the leaders stand first
        ("候选人按姓氏笔画为序", "马立春 王小满 周谷雨 陈大雪 何秋分", False),  # as many strokes
        ("候选人不按姓氏笔画排", "马立春 王小满 何秋分 周谷雨 陈大雪", False),
        ("党委委员选票", "马立春 王小满 何秋分 周谷雨 陈大雪", False),
    ],
)
def test_headings_said_to_be_in_stroke_order(title: str, names: str, told: bool, tmp_path: Path) -> None:
    rows = [(at, *marks) for at, marks in enumerate(("○○○××", "○○×○×", "○×○×○", "○○○××", "×○○○×"), start=1)]
    path = a_workbook(tmp_path / "票.xlsx", {"党委委员": [(title,), ("票号", *names.split()), *rows]})
    said = tally("count", path, "--seats", 3, cwd=tmp_path).err
    assert ("周谷雨却在陈大雪前面" in said, "T219" in said) == (told, told), said
