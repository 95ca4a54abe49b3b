"""Neither entry is wholly right. Settled by the papers, the agreed one is the papers, under their own numbers."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import combinations
from pathlib import Path
from random import Random

import pytest
from openpyxl import load_workbook

from building import NAMES, a_folder, a_workbook, ballot_rows, edit_settings
from running import Run, tally
from trust.two_typists import VOTES, WAYS, is_any_hidden
from typists import VARIED, numbered, settled

pytestmark = pytest.mark.long

Rows = Sequence[Sequence[object]]
PAPERS = Random(5).choices(VARIED[:4], k=60)
HEAD, RULINGS = ("票号", *NAMES), ("选票类别", "票号", "认定为", "裁定人", "理由")


def compared(folder: Path, a: Rows, b: Rows, *more: str, ruled: int = 0) -> Run:
    ruling = {"裁定": [RULINGS, ("党委委员", ruled, "无效", "监票人", "有记号")]} if ruled else {}
    if not (folder / "election.toml").exists():
        a_folder(folder, present=60, contest="issued = 60")
    for file, rows in (("a.xlsx", a), ("b.xlsx", b)):
        a_workbook(folder / file, {"党委委员": rows, **ruling})
    return tally("reconcile", "a.xlsx", "b.xlsx", "--out", "k.xlsx", *more, cwd=folder)


def applied(folder: Path, answers: Sequence[str], out: str = "c.xlsx", sheet: str = "k.xlsx") -> Run:
    return tally("reconcile", "a.xlsx", "b.xlsx", "--apply", settled(folder / sheet, answers), "--out", out, cwd=folder)


def printed(folder: Path) -> str:
    return str([*load_workbook(folder / "k.xlsx")["核对"].values])


@pytest.mark.parametrize("vote", VOTES)
@pytest.mark.parametrize("way", [way for way, (numbers, _) in WAYS.items() if numbers == "paper"])
def test_under_true_numbers_every_slip_is_named(vote: str, way: str) -> None:
    assert not [seed for seed in range(150) if is_any_hidden(vote, way, seed)]


@pytest.mark.parametrize("start", [1, 101])
@pytest.mark.parametrize(
    ("a", "b", "answers", "then"),
    [
        (PAPERS[:8] + PAPERS[7:], PAPERS[:49] + PAPERS[50:], "乙甲", 39),
        (PAPERS[:7] + PAPERS[8:], PAPERS[:49] + PAPERS[50:], "乙甲", 41),
        (PAPERS[1:], PAPERS, "乙", 41),
        (PAPERS, PAPERS[:7] + PAPERS[8:], "甲", 0),
    ],
)
def test_numbers_that_ran_on_are_put_right(
    a: list[str], b: list[str], answers: str, then: int, start: int, tmp_path: Path
) -> None:
    numbers = range(start, start + 61)
    compared(tmp_path, [HEAD, *numbered(a, numbers)], [HEAD, *numbered(b, numbers)], ruled=numbers[39])
    run = applied(tmp_path, answers)
    book = load_workbook(tmp_path / "c.xlsx")
    assert [row[:5] for row in book["党委委员"].values] == [HEAD, *numbered(PAPERS, numbers)]
    assert book["裁定"]["B2"].value == numbers[39]
    assert f"票号{numbers[39]}，核定后是票号{numbers[then - 1]}" in run.err if then else "注意" not in run.err
    assert ("裁定可能落在别的票上" in tally("count", "c.xlsx", cwd=tmp_path).err) == bool(then)


def test_each_skips_a_number_in_one_heap(tmp_path: Path) -> None:
    rows = ballot_rows(["○○○×"] * 40 + ["○○×○"] * 20)
    run = compared(tmp_path, rows[:9] + rows[10:], [*rows[:35], *rows[36:60], (60, *"○○××")], "--json")
    found = [(one["kind"], one["ballot"]) for one in run.json["differences"]]
    assert found == [("missing_in_a", "9"), ("missing_in_b", "35"), ("cell", "60")]


def test_a_stack_numbered_from_its_other_end(tmp_path: Path) -> None:
    run = compared(tmp_path, ballot_rows(PAPERS[::-1]), ballot_rows([PAPERS[0].replace("×", "_"), *PAPERS[1:]]))
    assert ("翻过或切过" in run.out, "漏了或重了" in run.out) == (True, False)
    assert "T613" in applied(tmp_path, "甲").err


def test_the_sheet_shows_both_ballots_that_seem_to_have_changed_places(tmp_path: Path) -> None:
    compared(tmp_path, ballot_rows(VARIED), ballot_rows([VARIED[1], VARIED[0], *VARIED[2:]]))
    assert "甲录的票号1是丙三“○”、丁四“×”，票号2是丙三“×”、丁四“○”" in printed(tmp_path)
    assert "T885" not in applied(tmp_path, "甲").err


def test_the_sheet_names_the_whole_run_in_which_one_is_missing(tmp_path: Path) -> None:
    compared(tmp_path, ballot_rows([VARIED[0]] * 3 + [*VARIED]), ballot_rows([VARIED[0]] * 2 + [*VARIED]))
    assert "票号1—4一连4张相同（没有赞成丁四）" in printed(tmp_path)


@pytest.mark.parametrize("size", [19, 60])
def test_two_slips_do_not_cancel_without_numbers(size: int, tmp_path: Path) -> None:
    places = [at for at, one in enumerate(PAPERS[:size]) if one == "○○○×"]
    a, b = ([NAMES, *PAPERS[:at], "○×○○", *PAPERS[at + 1 : size]] for at in (places[0], places[-1]))
    assert [one["kind"] for one in compared(tmp_path, a, b, "--json").json["differences"]] == ["cell"] * 4


def test_one_typist_has_no_numbers(tmp_path: Path) -> None:
    assert compared(tmp_path, ballot_rows(PAPERS), [NAMES, *PAPERS]).status == 0


def heaps(papers: Sequence[str], patterns: Sequence[str]) -> Rows:
    return [(*HEAD, "张数"), *((at, *one, papers.count(one)) for at, one in enumerate(patterns, start=1))]


@pytest.mark.parametrize("right", ["甲", "乙"])
@pytest.mark.parametrize("single", [False, True])
def test_heaps_beside_single_ballots_or_in_another_order(single: bool, right: str, tmp_path: Path) -> None:
    wrong = [next(one for one in VARIED if one != PAPERS[0]), *PAPERS[1:]]
    a, b = (PAPERS, wrong) if right == "甲" else (wrong, PAPERS)
    first = ballot_rows(a) if single else heaps(a, VARIED[3::-1])
    assert "每种画法各有几张" in compared(tmp_path / "same", first, heaps(a, VARIED[:4])).out
    run = compared(folder := tmp_path / "other", first, heaps(b, VARIED[:4]), "--json")
    assert [one["column"] for one in run.json["differences"]] in (
        [[*two] for two in combinations(NAMES, 2)] if single else [["张数"] * 2]
    )
    applied(folder, right * 2)
    people = tally("count", "c.xlsx", "--json", cwd=folder).json["contests"][0]["candidates"]
    assert [who["approve"] for who in people] == [sum(one[at] == "○" for one in PAPERS) for at in range(4)]


def test_entries_of_exceptions(tmp_path: Path) -> None:
    edit_settings(a_folder(tmp_path, present=60), ('"L1"', '"L3"'))
    typed = [one.replace("○", "_") for one in PAPERS[:58]]
    a, b = ([*ballot_rows([first, *typed[1:]]), ("其余全部赞成", 2)] for first in ("×___", "××__"))
    assert len(compared(tmp_path, a, b, "--json").json["differences"]) == 1
    assert applied(tmp_path, "乙").status == 0
    agreed, right = (tally("count", one, "--json", cwd=tmp_path).json["contests"][0] for one in ("c.xlsx", "b.xlsx"))
    assert (agreed["candidates"], agreed["ballots"]) == (right["candidates"], right["ballots"])


def test_a_word_that_is_no_name_is_refused_where_it_was_written(tmp_path: Path) -> None:
    compared(tmp_path, *(ballot_rows([(*"○○××", name, "○"), *PAPERS[1:]]) for name in ("冯小寒", "冯大寒")))
    assert "T612  k.xlsx › 核对 › J" in applied(tmp_path, "无").err


def test_what_settling_leaves_unreadable_is_named_by_its_ballot(tmp_path: Path) -> None:
    a, b = (ballot_rows([*PAPERS[:2], third, *PAPERS[3:]]) for third in ((*"○○××", "冯小寒", "○"), "○○××"))
    compared(tmp_path, *([rows[0], *((100 + row[0], *row[1:]) for row in rows[1:])] for rows in (a, b)))
    assert "党委委员 › 票号103 › 另选他人1\n" in applied(tmp_path, "乙甲").err


def test_an_agreed_entry_that_was_settled_once_more(tmp_path: Path) -> None:
    compared(tmp_path, *(ballot_rows([first, *PAPERS[1:]]) for first in ("○○○×", "○○××")))
    (tmp_path / "k2.xlsx").write_bytes((tmp_path / "k.xlsx").read_bytes())
    applied(tmp_path, "甲")
    applied(tmp_path, "乙", "d.xlsx", "k2.xlsx")
    assert "又核定过一次，写在 d.xlsx" in tally("count", "c.xlsx", cwd=tmp_path).err
    assert "又核定过" not in tally("count", "d.xlsx", cwd=tmp_path).err


@pytest.mark.parametrize("numbers", [[*range(1, 5), *range(6, 62)], range(1, 121, 2), range(60, 0, -1)])
def test_numbers_are_those_of_the_typist_who_missed_nothing(numbers: Sequence[int], tmp_path: Path) -> None:
    whole = [HEAD, *numbered(PAPERS, numbers)]
    compared(tmp_path, [HEAD, *numbered(PAPERS[:18] + PAPERS[19:], numbers)], whole)
    applied(tmp_path, "乙")
    assert [row[:5] for row in load_workbook(tmp_path / "c.xlsx")["党委委员"].values] == whole


def test_a_mistyped_mark_hides_no_number_that_differs(tmp_path: Path) -> None:
    first = numbered([PAPERS[0].replace("×", " "), *PAPERS[1:]], [*range(1, 41), *range(42, 62)])
    run = compared(tmp_path, [HEAD, *first], ballot_rows(PAPERS), "--json")
    assert [one["b"] for one in run.json["differences"]] == ["×", *map(str, range(41, 61))]


@pytest.mark.parametrize(
    ("second", "kind"), [(PAPERS[:20] + PAPERS[30:], "missing_in_b"), (PAPERS[:30] + PAPERS[20:], "twice")]
)
def test_a_page_skipped_or_typed_twice_is_one_stretch(second: list[str], kind: str, tmp_path: Path) -> None:
    first = [*PAPERS[:36], next(one for one in VARIED if one != PAPERS[36]), *PAPERS[37:]]
    found = compared(tmp_path, ballot_rows(first), ballot_rows(second), "--json").json["differences"]
    assert [one["kind"] for one in found] == [kind] * 10 + ["cell"] * 2
    assert (int(found[9]["ballot"]) - int(found[0]["ballot"]), found[10]["ballot"]) == (9, "37")


def test_slips_in_the_heaps_of_two_teams_do_not_cancel(tmp_path: Path) -> None:
    a_folder(tmp_path, present=60, extra='[input]\nnumbering = "per-file"\n')
    one, two = (["○○○×", *PAPERS[at : at + 29]] for at in (0, 30))
    a_workbook(tmp_path / "a.xlsx", {"一组": heaps(["○○×○", *one[1:]], VARIED[:4]), "二组": heaps(two, VARIED[:4])})
    a_workbook(tmp_path / "b.xlsx", {"一组": ballot_rows(one), "二组": ballot_rows(["○○×○", *two[1:]])})
    found = tally("reconcile", "a.xlsx", "b.xlsx", "--out", "k.xlsx", "--json", cwd=tmp_path).json["differences"]
    assert [one["a_cell"][:2] for one in found] == ["一组", "一组", "二组", "二组"]
    applied(tmp_path, "乙乙甲甲")
    people = tally("count", "c.xlsx", "--json", cwd=tmp_path).json["contests"][0]["candidates"]
    assert [who["approve"] for who in people] == [sum(paper[at] == "○" for paper in one + two) for at in range(4)]


def test_single_ballots_keep_their_numbers_beside_heaps(tmp_path: Path) -> None:
    compared(tmp_path, ballot_rows(PAPERS), heaps(PAPERS, VARIED[:4]), ruled=40)
    applied(tmp_path, "")
    assert "已照1条裁定计：票号40" in tally("count", "c.xlsx", cwd=tmp_path).out


def test_a_ruling_on_a_number_that_is_another_heap_for_each_typist(tmp_path: Path) -> None:
    papers = [VARIED[4], *PAPERS[1:]]
    compared(tmp_path, heaps(papers, VARIED[:5]), heaps(papers, VARIED[4::-1]), ruled=5)
    for run in (tally("count", "a.xlsx", "--second", "b.xlsx", cwd=tmp_path), applied(tmp_path, "")):
        assert "票号5在两份录入里不是同一张票" in run.err


@pytest.mark.parametrize(
    ("line", "status"),
    [
        ({"C": 11, "E": "丙三", "J": "×"}, 1),
        ({"C": "11号", "J": "○"}, 1),
        ({"C": 11, "F": "×"}, 1),
        ({"J": "罗白云"}, 0),
    ],
)
@pytest.mark.parametrize("below", [-2, 2])
def test_a_line_added_to_the_sheet(line: dict[str, object], status: int, below: int, tmp_path: Path) -> None:
    compared(tmp_path, *(ballot_rows([first, *PAPERS[1:]]) for first in ("○○○×", "○○××")))
    sheet = load_workbook(tmp_path / "k.xlsx")["核对"]
    row = sheet.max_row + below
    for column, value in line.items():
        sheet[f"{column}{row}"] = value
    sheet.parent.save(tmp_path / "k.xlsx")
    run = applied(tmp_path, "甲")
    assert (run.status, "这一行是后加的" in run.err) == (status, bool(status)), run.err


@pytest.mark.parametrize(("answers", "told"), [("甲甲乙乙", True), ("乙乙甲甲", False), ("甲甲甲甲", False)])
def test_a_settlement_that_elects_whom_neither_entry_does(answers: str, told: bool, tmp_path: Path) -> None:
    rest = Random(1).sample(VARIED[:4], counts=(21, 20, 9, 8), k=58)
    compared(tmp_path, ballot_rows([VARIED[1], *rest, VARIED[0]]), ballot_rows([VARIED[0], *rest, VARIED[1]]))
    assert ("丙三、丁四是否当选，两份录入本来相同" in applied(tmp_path, answers).err) == told


def test_a_slip_where_the_numbers_of_both_are_off(tmp_path: Path) -> None:
    slipped = [*PAPERS[:49], PAPERS[49].replace("×", "_"), *PAPERS[50:]]
    compared(tmp_path, ballot_rows(slipped[:8] + slipped[7:]), ballot_rows(PAPERS[:35] + PAPERS[34:]))
    assert "可能都错了位" in printed(tmp_path)
    assert "内容不同的现在是票号50，" in applied(tmp_path, "乙甲乙").err


def test_one_ballot_left_out_of_a_sheet_that_was_sorted_afterwards(tmp_path: Path) -> None:
    first = sorted(numbered(PAPERS[:7] + PAPERS[8:]), key=lambda row: row[1:])
    assert len(compared(tmp_path, [HEAD, *first], ballot_rows(PAPERS), "--json").json["differences"]) == 1
    applied(tmp_path, "乙")
    assert [row[:5] for row in load_workbook(tmp_path / "c.xlsx")["党委委员"].values] == [HEAD, *numbered(PAPERS)]


def test_a_ruling_by_the_paper_beside_heaps(tmp_path: Path) -> None:
    papers = [*PAPERS[1:], VARIED[4]]
    compared(tmp_path, heaps(papers, VARIED[:5]), ballot_rows(papers), ruled=5)
    assert "不是同一张票" in tally("count", "a.xlsx", "--second", "b.xlsx", cwd=tmp_path).err


@pytest.mark.parametrize(("text", "told"), [("改乙", True), ("未核", True), ("罗白云", False)])
def test_a_second_thought_in_the_place_of_the_signature(text: str, told: bool, tmp_path: Path) -> None:
    compared(tmp_path, *(ballot_rows([first, *PAPERS[1:]]) for first in ("○○○×", "○○××")))
    sheet = load_workbook(tmp_path / "k.xlsx")["核对"]
    sheet[f"K{sheet.max_row - 3}"] = text
    sheet.parent.save(tmp_path / "k.xlsx")
    assert ("T885" in applied(tmp_path, "甲").err) == told


@pytest.mark.parametrize(
    "ruling",
    [
        ("党委委员", 5, "无效", "监票人", ""),
        ("党委委员", 5, "废票", "监票人", "有记号"),
        ("党委", 5, "无效", "监票人", "有记号"),
    ],
)
def test_a_ruling_that_cannot_be_read_is_passed_over_nowhere(ruling: Sequence[object], tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path, present=60) / "a.xlsx", {"党委委员": ballot_rows(PAPERS), "裁定": [RULINGS, ruling]})
    a_workbook(tmp_path / "b.xlsx", {"党委委员": ballot_rows(PAPERS)})
    assert "T511  a.xlsx › 裁定" in tally("count", "b.xlsx", "--second", "a.xlsx", cwd=tmp_path).err
    assert "a.xlsx › 裁定" in tally("convert", "a.xlsx", "a.csv", cwd=tmp_path).err
    assert "a.xlsx › 裁定" in tally("reconcile", "a.xlsx", "b.xlsx", "--out", "k.xlsx", cwd=tmp_path).err
    assert (applied(tmp_path, "").status, (tmp_path / "c.xlsx").exists()) == (1, False)


def test_an_exchange_of_each_typist_under_numbers_that_differ(tmp_path: Path) -> None:
    papers = [*PAPERS[:10], *VARIED[4:6], *PAPERS[12:40], *VARIED[6:8], *PAPERS[42:]]
    a, b = ([*papers[:at], papers[at + 1], papers[at], *papers[at + 2 :]] for at in (10, 40))
    compared(tmp_path, [HEAD, *numbered(a, range(2, 62))], ballot_rows(b))
    assert applied(tmp_path, "乙甲" + "乙" * 60).status == 0
    assert [row[:5] for row in load_workbook(tmp_path / "c.xlsx")["党委委员"].values] == [HEAD, *numbered(papers)]


@pytest.mark.parametrize("counted", [True, False])
def test_a_result_that_was_counted_before_the_entries_differed(counted: bool, tmp_path: Path) -> None:
    a_folder(tmp_path, present=60)
    a_workbook(tmp_path / "a.xlsx", {"党委委员": ballot_rows(PAPERS)})
    a_workbook(tmp_path / "b.xlsx", {"党委委员": ballot_rows(["××××", *PAPERS[1:]])})
    if counted:
        tally("count", "a.xlsx", cwd=tmp_path)
    run = tally("count", "a.xlsx", "--second", "b.xlsx", cwd=tmp_path)
    assert (run.status, "核定以前不要打印" in run.err) == (1, counted)


def test_the_blank_sheet_of_both_lacks_the_column_for_others(tmp_path: Path) -> None:
    a_folder(tmp_path, present=60)
    rows = ballot_rows(Random(1).sample(["○○××"] * 25 + ["○×○×"] * 10 + ["○○○×"] * 22 + ["○○×○"] * 3, 60))
    for name, typist in (("a", "张敏"), ("b", "罗白云")):
        a_workbook(tmp_path / f"{name}.xlsx", {"封面": [("录入人", typist)], "党委委员": rows})
    run = tally("count", "a.xlsx", "--second", "b.xlsx", cwd=tmp_path)
    assert ("双人录入" in run.out, "出自同一个" in run.err, "还多35票" in run.err) == (True, False, True), run.err
