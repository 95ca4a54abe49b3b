"""`tally reconcile`: which ballots of two entries belong together, and what counts as a difference."""

from __future__ import annotations

from pathlib import Path
from random import Random
from typing import Any

import pytest
from openpyxl import load_workbook

from building import a_folder, a_workbook, ballot_rows
from running import Run, tally
from typists import VARIED, entries, numbered, settled

pytestmark = pytest.mark.long


def kinds(run: Run) -> list[tuple[str, str]]:
    return [(difference["kind"], difference["ballot"]) for difference in run.json["differences"]]


def test_a_ballot_left_out_with_its_number(tmp_path: Path) -> None:
    rows = numbered(VARIED)
    run = entries(tmp_path, rows, rows[:4] + rows[5:])
    assert run.json["differences"] == [
        {"kind": "missing_in_b", "contest": "committee", "ballot": "5", "column": "", "a": "5", "b": "",
         "a_cell": "党委委员!6行", "b_cell": ""}
    ]  # fmt: skip


def test_a_ballot_left_out_and_everything_behind_it_moved(tmp_path: Path) -> None:
    run = entries(tmp_path, numbered(VARIED), numbered(VARIED[:4] + VARIED[5:]))
    assert kinds(run) == [("missing_in_b", "5")]


def test_a_ballot_typed_twice(tmp_path: Path) -> None:
    rows = numbered(VARIED)
    assert kinds(entries(tmp_path / "same number", rows, rows[:5] + rows[4:])) == [("twice", "5")]
    moved = numbered([*VARIED[:5], *VARIED[4:]])
    assert kinds(entries(tmp_path / "moved", rows, moved)) == [("twice", "6")]
    assert kinds(entries(tmp_path / "in a", moved, rows)) == [("twice", "6")]
    known = entries(tmp_path / "collected", rows, moved, contest="issued = 12\ncollected = 13")
    assert kinds(known) == [("missing_in_a", "6")]  # the second entry has as many as were collected


@pytest.mark.parametrize("with_numbers", [True, False])
def test_the_same_slip_of_both_typists_does_not_cancel(tmp_path: Path, with_numbers: bool) -> None:
    """Each put one × into the next box, on another ballot: as heaps the entries are equal, and both are wrong."""
    pile = [*VARIED, *VARIED]
    pile[1] = pile[20] = "○○○×"
    first, second = ([*pile[:at], "○○×○", *pile[at + 1 :]] for at in (1, 20))
    folder, skipped = a_folder(tmp_path, present=len(pile)), 0 if with_numbers else 1
    for name, one in (("a.xlsx", first), ("b.xlsx", second)):
        a_workbook(folder / name, {"党委委员": [row[skipped:] for row in ballot_rows(one)]})
    assert [kind for kind, _ in kinds(tally("reconcile", "a.xlsx", "b.xlsx", "--json", cwd=folder))] == ["cell"] * 4


def test_two_ballots_that_changed_places(tmp_path: Path) -> None:
    swapped = list(VARIED)
    swapped[3], swapped[7] = swapped[7], swapped[3]
    assert kinds(entries(tmp_path / "far", numbered(VARIED), numbered(swapped))) == [("swapped", "4")]
    near = list(VARIED)
    near[3], near[4] = near[4], near[3]
    run = entries(tmp_path / "near", numbered(VARIED), numbered(near))
    assert [(difference["kind"], difference["a"], difference["b"]) for difference in run.json["differences"]] == [
        ("swapped", "4", "5")
    ]


def test_the_order_of_rows_is_nothing_where_numbers_agree(tmp_path: Path) -> None:
    rows = numbered(VARIED)
    assert entries(tmp_path, rows, rows[::-1]).json == {"agree": True, "differences": [], "notes": []}


def test_a_mistyped_number(tmp_path: Path) -> None:
    run = entries(tmp_path, numbered(VARIED), numbered(VARIED, [1, 2, 33, *range(4, 13)]))
    assert [
        (difference["kind"], difference["column"], difference["a"], difference["b"])
        for difference in run.json["differences"]
    ] == [("cell", "票号", "3", "33")]


def test_look_alikes_and_words_are_no_differences_but_other_signs_are(tmp_path: Path) -> None:
    a = numbered(["○○○×", "√○××", "○×○○"])
    b = numbered([("O", "〇", "赞成", "x"), ("√ ", "○", "×", "×"), ("◯", "反对", "○", " ○")])
    assert entries(tmp_path / "same", a, b).json["agree"]
    other = entries(tmp_path / "other", a, numbered(["○○○×", "△○××", "○×○○"]))
    assert [(difference["a"], difference["b"]) for difference in other.json["differences"]] == [("√", "△")]


def test_write_ins_and_void_reasons_are_compared(tmp_path: Path) -> None:
    a = [(1, *"○○×_".replace("_", " "), "冯小寒", "○"), (2, *"○○○×", "", "", "有记号")]
    b = [(1, *"○○×_".replace("_", " "), "冯大寒", "○"), (2, *"○○○×", "", "", "破损")]
    run = entries(tmp_path, a, b)
    assert [
        (difference["column"], difference["a"], difference["b"], difference["a_cell"])
        for difference in run.json["differences"]
    ] == [
        ("另选他人1", "冯小寒", "冯大寒", "党委委员!F2"),
        ("整票无效", "有记号", "破损", "党委委员!H3"),
    ]


def test_missing_and_repeated_ballots_are_settled(tmp_path: Path) -> None:
    rows = numbered(VARIED)
    a, b = rows[:4] + rows[5:], rows[:8] + rows[7:]
    assert kinds(entries(tmp_path, a, b)) == [("missing_in_a", "5"), ("twice", "8")]
    folder = tmp_path / "town"
    tally("reconcile", "a.xlsx", "b.xlsx", "--out", "sheet.xlsx", cwd=folder)
    settled(folder / "sheet.xlsx", ["乙", "甲"])
    run = tally("reconcile", "a.xlsx", "b.xlsx", "--apply", "sheet.xlsx", "--json", cwd=folder)
    assert run.status == 0, run.out
    record = tally("count", "out/agreed.xlsx", "--json", cwd=folder).json
    assert record["entry"] == "double"
    assert record["contests"][0]["ballots"]["collected"] == 12
    a_workbook(folder / "whole.xlsx", {"党委委员": [*ballot_rows([]), *rows]})
    whole = tally("count", "whole.xlsx", "--json", cwd=folder).json
    assert [candidate["approve"] for candidate in record["contests"][0]["candidates"]] == [
        candidate["approve"] for candidate in whole["contests"][0]["candidates"]
    ]


def test_files_numbered_each_by_itself(tmp_path: Path) -> None:
    folder = a_folder(tmp_path / "town", present=12, extra='\n[input]\nnumbering = "per-file"\n')
    for entry, last in (("a", "×○××"), ("b", "×○○×")):
        (folder / entry).mkdir()
        a_workbook(folder / entry / "1.xlsx", {"党委委员": [*ballot_rows([]), *numbered(VARIED[:6])]})
        rows = [*ballot_rows([]), *numbered([*VARIED[6:11], last])]
        a_workbook(folder / entry / "2.xlsx", {"党委委员": rows})
    run = tally("reconcile", "a", "b", "--election", ".", "--json", cwd=folder)
    assert [
        (difference["kind"], difference["ballot"], difference["column"]) for difference in run.json["differences"]
    ] == [("cell", "6", "丙三")]


def test_other_remarks_are_notes_and_the_agreed_entry_keeps_what_one_wrote(tmp_path: Path) -> None:
    a = [(1, *"○○××"), (2, "", "", "", ""), (3, *"×○○○")]
    b = [(1, *"○○××", "", "", "", "折角"), (2, "", "", "", "", "", "", "", "空白票"), (3, *"×○○×")]
    run = entries(tmp_path, a, b)
    assert [difference["column"] for difference in run.json["differences"]] == ["丁四"]
    assert [(note["ballot"], note["a"], note["b"], note["b_cell"]) for note in run.json["notes"]] == [
        ("1", "", "折角", "党委委员!I2"),
        ("2", "", "空白票", "党委委员!I3"),
    ]
    folder = tmp_path / "town"
    tally("reconcile", "a.xlsx", "b.xlsx", "--out", "sheet.xlsx", cwd=folder)
    settled(folder / "sheet.xlsx", ["甲"])
    assert tally("reconcile", "a.xlsx", "b.xlsx", "--apply", "sheet.xlsx", cwd=folder).status == 0
    sheet = load_workbook(folder / "out" / "agreed.xlsx")["党委委员"]
    assert [(row[4].value, row[-1].value) for row in sheet][1:] == [("×", "折角"), (None, "空白票"), ("○", None)]


@pytest.mark.parametrize(
    ("a", "b", "wrong", "right"),
    [
        ((1, *"○○×", "", "冯小寒", "○"), (1, *"○○×", "", "冯大寒", "○"), "", "冯中寒"),
        ((1, *"○○×", "", "冯小寒", "○"), (1, *"○○×", "", "冯大寒", "○"), "已", "冯中寒"),
        ((1, *"○○×", "", "冯小寒", "○"), (1, *"○○×", "", "冯大寒", "○"), "yi", "冯中寒"),
        ((1, *"○○×", "", "冯小寒", "○"), (1, *"○○×", "", "冯大寒", "○"), "大", "钱夏至"),
        ((1, *"○○×", "", "冯小寒", "○"), (1, *"○○×", "", "冯大寒", "○"), "右边", "逢大寒"),
        ((1, *"○○○×", "", "", "有记号"), (1, *"○○○×", "", "", "破损"), "不好看", "无法辨认"),
        ((1, *"○○×", "", "冯小寒", "○"), (1, *"○○×", "", "冯小寒", "×"), "大概", "空"),
    ],
)
def test_what_people_may_settle_depends_on_the_column(a: Any, b: Any, wrong: str, right: str, tmp_path: Path) -> None:
    rest = numbered(VARIED[1:], range(2, 13))
    assert len(entries(tmp_path, [a, *rest], [b, *rest]).json["differences"]) == 1
    folder = tmp_path / "town"
    pair = ("reconcile", "a.xlsx", "b.xlsx")
    tally(*pair, "--out", "sheet.xlsx", cwd=folder)
    settled(folder / "sheet.xlsx", [wrong])
    assert tally(*pair, "--apply", "sheet.xlsx", "--json", cwd=folder).status == 1
    settled(folder / "sheet.xlsx", [right])
    run = tally(*pair, "--apply", "sheet.xlsx", "--json", cwd=folder)
    assert run.status == 0, run.out
    sheet = load_workbook(folder / "out" / "agreed.xlsx")["党委委员"]
    assert (right in [cell.value for cell in sheet[2]]) is (right != "空")


def test_a_mistyped_number_is_settled_and_two_equal_ones_are_numbered_anew(tmp_path: Path) -> None:
    entries(tmp_path, numbered(VARIED), numbered(VARIED, [1, 2, 33, *range(4, 13)]))
    folder = tmp_path / "town"
    pair = ("reconcile", "a.xlsx", "b.xlsx")
    tally(*pair, "--out", "sheet.xlsx", cwd=folder)
    settled(folder / "sheet.xlsx", ["空"])
    assert tally(*pair, "--apply", "sheet.xlsx", "--json", cwd=folder).codes == {"T612"}
    settled(folder / "sheet.xlsx", ["4"])
    run = tally(*pair, "--apply", "sheet.xlsx", "--json", cwd=folder)
    assert (run.status, "T613" in run.err + run.out) == (0, True)
    sheet = load_workbook(folder / "out" / "agreed.xlsx")["党委委员"]
    assert [str(row[0].value) for row in sheet.iter_rows(min_row=2)] == [str(at) for at in range(1, 13)]


@pytest.mark.parametrize(("skipping", "paper"), [(0, "甲8／乙9"), (1, "甲9／乙8")])
def test_a_slip_behind_a_ballot_left_out_has_both_numbers(skipping: int, paper: str, tmp_path: Path) -> None:
    """Whoever looks at the paper of the wrong number settles the wrong way."""
    short = numbered([*VARIED[:2], *VARIED[3:8], "×○××", *VARIED[9:]])
    entries(tmp_path, *((numbered(VARIED), short) if skipping else (short, numbered(VARIED))))
    run = tally("reconcile", "a.xlsx", "b.xlsx", "--out", "核对单.xlsx", cwd=tmp_path / "town")
    cells = [cell for row in load_workbook(tmp_path / "town/核对单.xlsx").worksheets[0].values for cell in row]
    assert (paper in run.out, paper in cells, "票号错了位" in run.out) == (True, True, True)

    book = load_workbook(tmp_path / "town/核对单.xlsx")
    for row in book.worksheets[0].iter_rows():
        if str(row[0].value).isdecimal():
            row[-2].value, row[-1].value = "乙甲"[skipping], "罗白云"
    book.save(tmp_path / "town/核对单.xlsx")
    run = tally("reconcile", "a.xlsx", "b.xlsx", "--apply", "核对单.xlsx", "--out", "c.xlsx", cwd=tmp_path / "town")
    agreed = [*load_workbook(tmp_path / "town/c.xlsx")["党委委员"].values][1:]
    assert (run.status, "T885" in run.err) == (0, False)
    assert ["".join(map(str, row[1:5])) for row in agreed] == [*VARIED]


def test_a_difference_among_several_files_names_its_file(tmp_path: Path) -> None:
    town = a_folder(tmp_path, present=len(VARIED), extra='[input]\nnumbering = "per-file"\n')
    for typist, last in (("甲", VARIED[-1]), ("乙", "○○××")):
        (town / typist).mkdir()
        a_workbook(town / typist / "一组.xlsx", {"党委委员": ballot_rows(VARIED[:6])})
        a_workbook(town / typist / "二组.xlsx", {"党委委员": ballot_rows([*VARIED[6:-1], last])})
    (found,) = tally("reconcile", "甲", "乙", "--json", cwd=town).json["differences"]
    assert (found["a_cell"], found["b_cell"]) == ("二组.xlsx#党委委员!B7",) * 2


@pytest.mark.parametrize(
    ("note", "told"), [("原票是×", True), ("已改×", True), ("原票不赞成", True), ("已核对", False)]
)
def test_a_note_that_names_a_mark_beside_its_line(note: str, told: bool, tmp_path: Path) -> None:
    entries(tmp_path, numbered(VARIED), numbered(["○○××", *VARIED[1:]]))
    tally("reconcile", "a.xlsx", "b.xlsx", "--out", "核对单.xlsx", cwd=tmp_path / "town")
    sheet = load_workbook(file := settled(tmp_path / "town/核对单.xlsx", ["甲"])).worksheets[0]
    sheet.cell(next(cell.row for cell in sheet["A"] if str(cell.value) == "1"), sheet.max_column + 1, note)
    sheet.parent.save(file)
    run = tally("reconcile", "a.xlsx", "b.xlsx", "--apply", file, "--out", "c.xlsx", cwd=tmp_path / "town")
    assert (run.status, note in run.err) == (0, told)


@pytest.mark.parametrize("void", [(2, 3, 4), (9, 10, 11)])
@pytest.mark.parametrize("both", [True, False])
def test_void_neighbours_typed_with_and_without_their_marks(tmp_path: Path, void: tuple[int, ...], both: bool) -> None:
    a_folder(tmp_path, present=len(VARIED))
    marked = [(*signs, "", "", "有记号" * (both and at in void)) for at, signs in enumerate(VARIED)]
    bare = [(*"____", "", "", "有记号") if at in void else signs for at, signs in enumerate(VARIED)]
    files = (
        a_workbook(tmp_path / name, {"党委委员": ballot_rows(rows)})
        for name, rows in (("a.xlsx", marked), ("b.xlsx", bare))
    )
    assert {*kinds(tally("reconcile", *files, "--json", cwd=tmp_path))} == {("cell", str(at + 1)) for at in void}


@pytest.mark.parametrize(("values", "told"), [(("×", "×"), True), (("乙", "乙"), False)])
def test_a_ballot_settled_to_fewer_choices_than_either_typed(
    tmp_path: Path, values: tuple[str, ...], told: bool
) -> None:
    entries(tmp_path, numbered(VARIED), numbered(["○○×○", *VARIED[1:]]))
    folder = tmp_path / "town"
    tally("reconcile", "a.xlsx", "b.xlsx", "--out", "k.xlsx", cwd=folder)
    run = tally("reconcile", "a.xlsx", "b.xlsx", "--apply", settled(folder / "k.xlsx", values), cwd=folder)
    assert (run.status, "与两份录入都不同" in run.err) == (0, told), run.err


@pytest.mark.parametrize(
    ("values", "lead", "told"),
    [("甲" * 6, 0, True), ("乙" * 6, 0, True), ("甲甲甲甲乙乙", 0, False), ("甲" * 6, 8, False)],
)
def test_deciding_ballots_that_are_all_settled_for_one_typist(
    tmp_path: Path, values: str, lead: int, told: bool
) -> None:
    rest = Random(1).sample(["○○○×"] * (10 + lead) + ["○○×○"] * 10 + ["×○○○"] * 4, 24 + lead)
    a_folder(tmp_path, present=len(rest) + 3)
    for name, three in (("a.xlsx", "○○○×"), ("b.xlsx", "○○×○")):
        ballots = [*rest[:3], three, *rest[3:11], three, *rest[11:], three]
        a_workbook(tmp_path / name, {"党委委员": ballot_rows(ballots)})
    tally("reconcile", "a.xlsx", "b.xlsx", "--out", "k.xlsx", cwd=tmp_path)
    filled = settled(tmp_path / "k.xlsx", [*values])
    run = tally("reconcile", "a.xlsx", "b.xlsx", "--apply", filled, "--out", "c.xlsx", cwd=tmp_path)
    assert (run.status, f"都核定为{values[0]}" in run.err) == (0, told), run.err
    assert "注意" not in tally("count", "c.xlsx", cwd=tmp_path).err  # one typist may well have been right throughout
