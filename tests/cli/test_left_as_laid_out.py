"""What stood in a sheet before anybody typed, or was copied and half changed, is not taken for a ballot unasked."""

from __future__ import annotations

import os
from collections.abc import Sequence
from pathlib import Path
from random import Random

import pytest

from building import HEADER, TEN, a_folder, a_whole_folder, a_workbook, ballot_rows, edit_settings
from cli.test_one_cause_among_piles import HEAD, SIX, ballots
from cli.test_one_way_on import codes
from cli.test_tick_boxes import recounted
from office import needs_office, saved_as
from running import Run, tally
from typists import settled

pytestmark = pytest.mark.long

Signs = tuple[object, object, str]  # ticked, not ticked, and the line that says so
BOXES: list[Signs] = [
    (True, False, '"true" = "○", "false" = ""'),
    ("☑", "☐", '"☑" = "○", "☐" = ""'),
    (1, 0, '"1" = "○", "0" = "×"'),
]


def ticked(folder: Path, signs: Signs, skipped: Sequence[int], remark: str = "") -> Run:
    a_folder(folder, names=SIX, seats=5, present=30, extra=f"[input]\ntyped = {{ {signs[2]} }}")
    rows = [
        [number, *(signs[mark == "×" or number in skipped] for mark in ballot), remark * (number in skipped)]
        for number, ballot in enumerate(ballots(30), 1)
    ]
    return tally("count", a_workbook(folder / "票.xlsx", {"党委委员": [[*HEAD, "备注"], *rows]}).name, cwd=folder)


@pytest.mark.parametrize("signs", BOXES)
def test_rows_that_nobody_clicked(signs: Signs, tmp_path: Path) -> None:
    asked, answered = ticked(tmp_path / "a", signs, (7, 30)), ticked(tmp_path / "b", signs, (7, 30), "已核对")
    assert (codes(asked), "票号7、30每一格" in asked.err, codes(answered)) == (["T684"], True, [])
    assert tally("verify", cwd=tmp_path / "a").status == 0


@pytest.mark.parametrize("signs", BOXES)
def test_a_sheet_that_nobody_clicked(signs: Signs, tmp_path: Path) -> None:
    run = ticked(tmp_path, signs, range(31))
    assert (run.status, codes(run)) == (1, ["T338"])


@needs_office
def test_a_formula_that_calls_empty_rows_blank(tmp_path: Path) -> None:
    head, *rows = ballot_rows([*ballots(10), "______", *ballots(10, 2)], HEAD)
    noted = [[*row, f'=IF(COUNTA(B{at}:G{at})=0,"空白票","")'] for at, row in enumerate(rows, 2)]
    folder = a_folder(tmp_path / "town", names=SIX, seats=5, present=21)
    saved_as("xlsx", folder, a_workbook(tmp_path / "票.xlsx", {"党委委员": [[*head, "备注"], *noted]}))
    assert "按空白票计：票号11" in tally("count", "票.xlsx", cwd=folder).err


def heaps(kinds: Sequence[int], sizes: Sequence[int], names: Sequence[str] = SIX) -> list[Sequence[object]]:
    rows = ([*("○×"[at == out] for at in range(6)), size] for out, size in zip(kinds, sizes, strict=True))
    return [[*names, "张数"], *rows]


@pytest.mark.parametrize(
    ("kinds", "sizes", "asked"),
    [
        ((5, 5, 3), (20, 28, 3), True),
        ((5, 3, 5, 2), (20, 7, 28, 6), True),
        ((5, 5, 3, 2, 3), (20, 28, 6, 2, 1), True),
        pytest.param((5, 5, 5, 4), (20, 20, 8, 9), False, id="bundles of twenty"),
        pytest.param((5, 4, 5, 4), (20, 7, 18, 9), False, id="two teams"),
        pytest.param((5, 3, 5, 2), (20, 1, 18, 2), False, id="two teams of one mind"),
    ],
)
def test_a_heap_copied_without_moving_its_cross(
    kinds: list[int], sizes: list[int], asked: bool, tmp_path: Path
) -> None:
    a_folder(tmp_path, names=SIX, seats=5, present=sum(sizes))
    a_workbook(tmp_path / "票.xlsx", {"党委委员": heaps(kinds, sizes)})
    assert ("的符号相同" in tally("count", "票.xlsx", cwd=tmp_path).err) is asked


@pytest.mark.parametrize("shared", [False, True])
def test_sizes_left_from_the_other_committee(shared: bool, tmp_path: Path) -> None:
    sizes, others = (17, 31, 4, 9, 2, 7), ("冯立夏", "许芒种", "吕处暑", "施寒露", "陈霜降", "杨冬至")
    one, other = heaps(range(6), sizes), heaps((3, 5, 0, 1, 2, 4), sizes, others)
    abreast = [["党委委员", *[""] * 5, "纪委委员"], *([*a[:-1], *b] for a, b in zip(one, other, strict=True))]
    a_workbook(tmp_path / "票.xlsx", {"选票": abreast} if shared else {"党委委员": one, "纪委委员": other})
    run = tally("count", "票.xlsx", "--seats", "5,5", cwd=tmp_path)
    assert (run.status, "没有改张数" in run.err) == (0, not shared)


@pytest.mark.parametrize(
    ("signs", "answers", "asked"),
    [
        ("√×", "√√√", True),
        ("12", "222", True),
        ("12", "乙乙乙", False),
        ("√×", "√√乙", False),
        ("√×", "√乙乙乙乙", True),
    ],
)
def test_a_settlement_that_may_mean_checked(signs: str, answers: str, asked: bool, tmp_path: Path) -> None:
    """Three differences turn no seat here, five do."""
    a_folder(tmp_path, extra='[input]\ntyped = { "√" = "○", "1" = "○", "2" = "×" }')
    for name, first in (("a", "○○××"), ("b", "○○○×")):
        marks = [one.translate(str.maketrans("○×", signs)) for one in [*[first] * len(answers), *["○○○×"] * 10][:10]]
        a_workbook(tmp_path / f"{name}.xlsx", {"党委委员": ballot_rows(marks)})
    tally("reconcile", "a.xlsx", "b.xlsx", "--out", "核对.xlsx", cwd=tmp_path)
    settled(tmp_path / "核对.xlsx", [*answers])
    run = tally("reconcile", "a.xlsx", "b.xlsx", "--apply", "核对.xlsx", "--out", "定.xlsx", cwd=tmp_path)
    assert (run.status, "T613" in codes(run)) == (0, asked)


@pytest.mark.parametrize(("typed", "asked"), [("×", True), ("√", False)])
def test_one_tick_that_is_no_sign_of_the_ballot(typed: str, asked: bool, tmp_path: Path) -> None:
    a_folder(tmp_path)
    for name, sign in (("a", typed), ("b", "○")):
        a_workbook(tmp_path / f"{name}.xlsx", {"党委委员": ballot_rows([f"○○{sign}×", *TEN[1:]])})
    tally("reconcile", "a.xlsx", "b.xlsx", "--out", "核对.xlsx", cwd=tmp_path)
    settled(tmp_path / "核对.xlsx", ["√"])
    run = tally("reconcile", "a.xlsx", "b.xlsx", "--apply", "核对.xlsx", "--out", "定.xlsx", cwd=tmp_path)
    assert (run.status, "已当作票上这一格画的符号" in run.err) == (0, asked)


@pytest.mark.parametrize(("sheet", "asked"), [("反对票", True), ("党委委员", False)])
def test_ones_and_noughts_called_votes_against(sheet: str, asked: bool, tmp_path: Path) -> None:
    a_folder(tmp_path, names=SIX[:2], seats=1, present=5, extra='[input]\ntyped = { "1" = "○", "0" = "×" }')
    a_workbook(tmp_path / "票.xlsx", {sheet: ballot_rows(["10", "01", "10", "10", "01"], HEAD[:3])})
    assert ("T878" in codes(tally("count", "票.xlsx", cwd=tmp_path))) is asked


def test_a_cell_called_void_in_part_voids_no_ballot(tmp_path: Path) -> None:
    said = tally("count", "ballots.xlsx", cwd=a_whole_folder(tmp_path, [(*"○○×", "部分无效"), *TEN])).err
    assert ("在那一格写“无法辨认”" in said, "逐张写明原因" in said) == (True, False)


@pytest.mark.parametrize(("name", "later", "said"), [("选举", 60, 1), ("election(1)", 60, 1), ("选举", -60, 0)])
def test_settings_saved_under_another_name(name: str, later: int, said: int, tmp_path: Path) -> None:
    own, other = a_whole_folder(tmp_path) / "election.toml", tmp_path / f"{name}.toml"
    other.write_text(f'{own.read_text("utf-8")}withdrawn = ["甲一"]', "utf-8")
    os.utime(other, (own.stat().st_mtime + later,) * 2)
    assert codes(tally("count", "ballots.xlsx", cwd=tmp_path)) == ["T873"] * said


def test_settings_prepared_for_a_revote_are_no_newer_ones(tmp_path: Path) -> None:
    own, other = a_whole_folder(tmp_path) / "election.toml", tmp_path / "再次投票.toml"
    other.write_text(f'stage = "revote"{own.read_text("utf-8")}', "utf-8")
    os.utime(other, (own.stat().st_mtime + 60,) * 2)
    assert codes(tally("count", "ballots.xlsx", cwd=tmp_path)) == []


@pytest.mark.parametrize(("legend", "marks", "code"), [("L3", "○○○_", "T510"), ("L1", "___×", "T875")])
def test_a_sign_is_doubted_by_ballots_and_not_by_rows(legend: str, marks: str, code: str, tmp_path: Path) -> None:
    edit_settings(a_folder(tmp_path, present=45), ('"L1"', f'"{legend}"'))
    usual = "__×_" if legend == "L3" else "○○×○"
    a_workbook(tmp_path / "票.xlsx", {"党委委员": ballot_rows([(*marks, "28"), (*usual, "17")], (*HEADER[:5], "张数"))})
    run = tally("count", "票.xlsx", cwd=tmp_path)
    assert (code in codes(run), "有28张票" in run.err) == (True, True)


@pytest.mark.parametrize(("typed", "answer", "asked"), [("×", "○", True), ("○", "○", False), ("×", "赞成", False)])
def test_a_circle_that_settles_and_abstains(typed: str, answer: str, asked: bool, tmp_path: Path) -> None:
    edit_settings(a_folder(tmp_path), ('"L1"', '"L3"'))
    for name, sign in (("a", typed), ("b", "_")):
        a_workbook(tmp_path / f"{name}.xlsx", {"党委委员": ballot_rows([f"__{sign}×", *["___×", "__×_", "___×"] * 3])})
    tally("reconcile", "a.xlsx", "b.xlsx", "--out", "核对.xlsx", cwd=tmp_path)
    settled(tmp_path / "核对.xlsx", [answer])
    run = tally("reconcile", "a.xlsx", "b.xlsx", "--apply", "核对.xlsx", "--out", "定.xlsx", cwd=tmp_path)
    again = "T613" in tally("count", "定.xlsx", cwd=tmp_path).err
    assert (run.status, "票号1核定为 ○" in run.err, again) == (0, asked, asked)


def test_a_few_circles_in_a_vote_between_two(tmp_path: Path) -> None:
    edit_settings(a_folder(tmp_path, names=SIX[:2], seats=1, present=51), ('"L1"', '"L3"'))
    marks = Random(3).sample(["_×"] * 24 + ["×_"] * 23 + ["○_"] * 4, 51)
    a_workbook(tmp_path / "票.xlsx", {"党委委员": ballot_rows(marks, HEAD[:3])})
    assert "把赞成录成了○" in tally("count", "票.xlsx", cwd=tmp_path).err


@pytest.mark.parametrize("nothing", "_0")
@pytest.mark.parametrize(("at", "code"), [(4, "T684"), (9, "T338")])
def test_noughts_that_approve_are_as_untyped_as_empty_cells(nothing: str, at: int, code: str, tmp_path: Path) -> None:
    marks = ["___×", "__×_", "___×"] * 3
    typed = [one.replace("_", nothing) for one in (*marks[:at], "____", *marks[at:])]
    edit_settings(a_whole_folder(tmp_path, typed, extra='[input]\ntyped = { "0" = "" }'), ('"L1"', '"L3"'))
    assert codes(tally("count", "ballots.xlsx", cwd=tmp_path)) == [code]


@pytest.mark.parametrize(("sign", "votes"), [("0", []), ("_", []), ("赞成", [1])])
def test_a_nought_beside_a_name_written_in_is_no_sign(sign: str, votes: list[int], tmp_path: Path) -> None:
    typed = [(*"00××", "钱夏至", sign), *["000×", "00×0", "000×"] * 3]
    edit_settings(a_whole_folder(tmp_path, typed, extra='[input]\ntyped = { "0" = "" }'), ('"L1"', '"L3"'))
    counted = tally("count", "ballots.xlsx", "--json", cwd=tmp_path).json["contests"][0]
    assert [one["approve"] for one in counted["write_ins"]] == votes
    assert recounted(tmp_path)


def test_one_heap_in_a_sign_that_is_not_prescribed(tmp_path: Path) -> None:
    rows = ballot_rows([(*"√√√×", "4"), (*"○○×○", "6")], (*HEADER[:5], "张数"))
    a_workbook(a_folder(tmp_path) / "票.xlsx", {"党委委员": rows})
    assert "T681" in codes(tally("count", "票.xlsx", cwd=tmp_path))


@pytest.mark.parametrize(("word", "asked"), [("同意", True), ("赞成", False)])
def test_a_word_that_signs_a_difference_off(word: str, asked: bool, tmp_path: Path) -> None:
    edit_settings(a_folder(tmp_path), ("[method]", '[method]\nforeign_marks = "read"'))
    for name, sign in (("a", "×"), ("b", "○")):
        a_workbook(tmp_path / f"{name}.xlsx", {"党委委员": ballot_rows([f"○○{sign}×", *TEN[1:]])})
    tally("reconcile", "a.xlsx", "b.xlsx", "--out", "核对.xlsx", cwd=tmp_path)
    settled(tmp_path / "核对.xlsx", [word])
    run = tally("reconcile", "a.xlsx", "b.xlsx", "--apply", "核对.xlsx", "--out", "定.xlsx", cwd=tmp_path)
    assert (run.status, "已当作票上这一格画的符号" in run.err) == (0, asked)


@pytest.mark.parametrize(
    ("first", "second", "words"),
    [
        ("3012 3012", "3012 3012", "不是按设置排出的选票顺序"),
        ("0123 3012", "0123 3012", "T219（姓名的顺序与选票上的不同"),
        ("3012 3012", "0123 0123", ""),
        ("0123 1023", "0123 1023", ""),  # both are elected
    ],
)
def test_both_entries_under_headings_in_their_own_order(first: str, second: str, words: str, tmp_path: Path) -> None:
    a_folder(tmp_path)
    for name, orders, slipped in (("a", first, "○○○×"), ("b", second, "○○××")):
        head, *rows = ballot_rows([slipped, *TEN[1:]])
        teams = zip(("一组", "二组"), (rows[:1], rows[1:]), orders.split(), strict=True)
        sheets = {
            team: [(row[0], *(row[1 + int(at)] for at in order)) for row in (head, *own)] for team, own, order in teams
        }
        a_workbook(tmp_path / f"{name}.xlsx", sheets)
    tally("reconcile", "a.xlsx", "b.xlsx", "--out", "核对.xlsx", cwd=tmp_path)
    settled(tmp_path / "核对.xlsx", ["甲"])
    tally("reconcile", "a.xlsx", "b.xlsx", "--apply", "核对.xlsx", "--out", "定.xlsx", cwd=tmp_path)
    run = tally("count", "定.xlsx", cwd=tmp_path)
    assert (run.status, "双人录入" in run.out) == (0, True)
    assert (words in run.err, "顺序" in run.err) == (True, bool(words)), run.err


@pytest.mark.parametrize(("answers", "asked"), [("甲 甲 甲 甲", True), ("21 19 24 16", True), ("甲 甲 乙 乙", False)])
def test_one_typist_s_tally_sheet_dragged_down_the_settlement(answers: str, asked: bool, tmp_path: Path) -> None:
    a_folder(tmp_path, present=40)
    for name, votes in (("a", (38, 36, 21, 24)), ("b", (38, 36, 24, 21))):
        lines = [(who, got, 40 - got, 0) for who, got in zip(HEADER[1:5], votes, strict=True)]
        rows = [("领回40张，有效40张，无效0张",), ("姓名", "赞成", "不赞成", "弃权"), *lines]
        a_workbook(tmp_path / f"{name}.xlsx", {"党委委员": rows})
    tally("reconcile", "a.xlsx", "b.xlsx", "--out", "核对.xlsx", cwd=tmp_path)
    settled(tmp_path / "核对.xlsx", answers.split())
    run = tally("reconcile", "a.xlsx", "b.xlsx", "--apply", "核对.xlsx", "--out", "定.xlsx", cwd=tmp_path)
    assert (run.status, "4处差异都核定为甲" in run.err) == (0, asked), run.err


def test_a_part_of_the_hall_with_one_sheet_in_its_own_order(tmp_path: Path) -> None:
    a_folder(tmp_path, present=40)
    for name, slipped in (("a", "○○○×"), ("b", "○○××")):
        head, *rows = ballot_rows([slipped, *TEN[1:]])
        moved = [(*row[:3], row[4], row[3]) for row in (head, *rows[1:])]
        a_workbook(tmp_path / f"{name}.xlsx", {"一组": [head, rows[0]], "二组": moved})
    tally("reconcile", "a.xlsx", "b.xlsx", "--out", "核对.xlsx", cwd=tmp_path)
    settled(tmp_path / "核对.xlsx", ["甲"])
    assert (
        "T219" in tally("reconcile", "a.xlsx", "b.xlsx", "--apply", "核对.xlsx", "--out", "定.xlsx", cwd=tmp_path).err
    )
