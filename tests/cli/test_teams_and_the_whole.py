"""What shows only when a team is held against the whole count: long runs in its pile, its column on a summary."""

from __future__ import annotations

from itertools import product
from pathlib import Path
from random import Random

import numpy as np
import pytest
from openpyxl import load_workbook

from building import NAMES, a_folder, a_whole_folder, a_workbook, ballot_rows
from running import tally
from tally.counting.slips.change_point import change_point
from tally.counting.slips.long_runs import Run, long_runs
from tally.counting.twice.equal_figures import nearly_equal
from tally.counting.twice.row_for_row import row_for_row
from tally.domain.count import CandidateCount, Count

pytestmark = pytest.mark.long

BOX = Random(4).sample(["○○○×"] * 45 + ["○○×○"] * 42 + ["×○○○"] * 17 + ["○×○○"] * 16, 120)
FIGURES = {"一组": (35, 33, 27, 25), "二组": (34, 36, 24, 26), "三组": (32, 37, 28, 23)}


def said_of_teams(folder: Path, ballots: list[str]) -> str:
    head, *rows = ballot_rows(ballots)
    for at, team in enumerate(FIGURES):
        a_workbook(folder / f"{team}.xlsx", {"党委委员": [head, *rows[40 * at : 40 * at + 40]]})
    return tally("count", *(f"{team}.xlsx" for team in FIGURES), cwd=a_folder(folder, present=120)).err


@pytest.mark.parametrize(
    "typed",
    [["○○×○"] * 24, ["○○×○", "×○○○"] * 7, [f"{one[:2]}×{one[3]}" for one in BOX[40:56]]],
    ids=["a row", "two rows", "a cross"],
)
def test_a_run_at_the_top_of_a_teams_file(typed: list[str], tmp_path: Path) -> None:
    said = said_of_teams(tmp_path, [*BOX[:40], *typed, *BOX[40 + len(typed) :]])
    assert "T888  二组.xlsx" in said
    assert "第1张起一连" in said


@pytest.mark.parametrize("second", [BOX[40:80], sorted(BOX[40:80]), sorted(BOX[40:80], key="○○○×".__ne__)])
def test_a_team_may_sort_its_ballots(second: list[str], tmp_path: Path) -> None:
    assert "一连" not in said_of_teams(tmp_path, [*BOX[:40], *second, *BOX[80:]])


@pytest.mark.parametrize(
    ("teams", "less", "codes"),
    [
        (FIGURES, 0, set()),
        (FIGURES | {"三组": (32, 37, 2, 23)}, 0, {"T880"}),
        (FIGURES, 1, {"T885"}),
        (FIGURES | {"三组": FIGURES["一组"]}, 0, {"T322"}),
        (FIGURES | {"三组": (32, 37, 0, 23)}, 0, {"T857"}),
        ({team.replace("三", "四"): own for team, own in FIGURES.items()}, 0, {"T872"}),
    ],
)
def test_columns_on_a_summary(teams: dict[str, tuple[int, ...]], less: int, codes: set[str], tmp_path: Path) -> None:
    rows: list[tuple[object, ...]] = [("领回", 120), ("有效", 120), ("无效", 0), ("姓名", *teams, "赞成", "不赞成")]
    for name, own in zip(NAMES, zip(*teams.values(), strict=True), strict=True):
        rows.append((name, *(one or "" for one in own), sum(own) - less, 120 - sum(own) + less))
    a_workbook(a_folder(tmp_path, present=120) / "ballots.xlsx", {"党委委员": rows})
    problems = tally("count", "ballots.xlsx", "--json", cwd=tmp_path).json["problems"]
    assert {one["code"] for one in problems} & {"T857", "T322", "T872", "T880", "T885"} == codes


def test_teams_side_by_side_under_the_halls_numbers(tmp_path: Path) -> None:
    def counted(*numbers: object) -> str:
        rows = [("领回", *numbers), ("有效", *numbers), ("无效", *(one and 0 for one in numbers))]
        rows += [("姓名", "一组", "", "二组", "", "三组"), ("", *("赞成", "不赞成") * 3)]
        rows += [
            (who, *(n for own in FIGURES.values() for n in (own[at], 40 - own[at]))) for at, who in enumerate(NAMES)
        ]
        a_workbook(a_folder(tmp_path, present=120) / "ballots.xlsx", {"党委委员": rows})
        return tally("count", "ballots.xlsx", cwd=tmp_path).err

    assert "共1处错误" in counted(120)
    assert "错误" not in counted(40, "", 40, "", 40)


def test_ballots_typed_twice_are_named_in_their_own_file(tmp_path: Path) -> None:
    doubled = [one for one in BOX[40:60] for _ in range(2)]
    ballots = [*BOX[:40], *doubled, *BOX[80:118], BOX[0], BOX[0]]  # 三组 is read before 二组
    assert "T322  二组.xlsx › 党委委员\n    第1张起的40张" in said_of_teams(tmp_path, ballots)


@pytest.mark.parametrize(("name", "entry"), [("ballots - 副本.xlsx", "single"), ("乙.xlsx", "double")])
def test_a_second_entry_that_is_called_a_copy(name: str, entry: str, tmp_path: Path) -> None:
    book = load_workbook(a_whole_folder(tmp_path) / "ballots.xlsx")
    book.properties.lastModifiedBy = "乙"
    book.save(tmp_path / name)
    assert tally("count", "ballots.xlsx", "--second", name, "--json", cwd=tmp_path).json["entry"] == entry


@pytest.mark.parametrize("word", ["经手人", "柳溪镇"])
def test_no_margin_is_proved_in_silence_by_a_word(word: str, tmp_path: Path) -> None:
    run = tally("verify-margin", cwd=a_folder(tmp_path, names=[*NAMES[:3], word]))
    assert run.status or "T281" in run.err


def test_a_column_copied_in_one_teams_file() -> None:
    copied = [f"×{one[1]}{one[3]}{one[3]}" for one in BOX[40:80]]
    piles = [np.array([[" ○×".index(sign) for sign in one] for one in some], np.uint8).T for some in (BOX[:40], copied)]
    assert Run(1, range(40), 2, 3) in long_runs(piles, 3)


@pytest.mark.parametrize(("changed", "found"), [(0, []), (2, [(0, 1, 2)]), (3, [])])
def test_a_tally_sheet_with_a_few_lines_typed_over(changed: int, found: list[object]) -> None:
    def sheet(less: int) -> Count:
        votes = (39 - at - (at < less) for at in range(9))
        return Count("", tuple(CandidateCount(one, 40 - one, 0, 0) for one in votes), 40)

    assert [*nearly_equal([sheet(0), sheet(changed)])] == found


def test_a_copy_with_two_columns_exchanged(tmp_path: Path) -> None:
    copy = [f"{one[:2]}{one[3]}{one[2]}" for one in BOX[:40]]
    assert "与 一组.xlsx › 党委委员 的一列逐张相同" in said_of_teams(tmp_path, [*BOX[:40], *copy, *BOX[80:]])


@pytest.mark.parametrize("teams", [("A", "C"), ("1-", "3-"), ("一组", "三组"), ("一组", "二组")])
def test_two_teams_numbers_tell_of_one_between(teams: tuple[str, str], tmp_path: Path) -> None:
    rows = [(f"{teams[at // 40]}{at % 40 + 1}", *one) for at, one in enumerate(BOX[:80])]
    a_workbook(tmp_path / "b.xlsx", {"党委委员": [("票号", *NAMES), *rows]})
    assert ("选票可能不全" in tally("count", "b.xlsx", "--seats", 3, cwd=tmp_path).err) == ("二组" not in teams)


@pytest.mark.parametrize(
    ("typed_over", "found"),
    [(slice(20), range(20, 40)), (slice(20, 40), range(20)), (slice(5, 40, 10), range(40)), (slice(32), None)],
)
def test_a_copy_in_a_vote_between_two(typed_over: slice, found: range | None) -> None:
    one = np.array(Random(2).choices((0, 1), k=40), np.uint32)
    other = one.copy()
    other[typed_over] ^= 1
    same = row_for_row(one, other)
    assert (same.rows if same.once_in > 1000 else None) == found


@pytest.mark.parametrize(("less", "asked"), [((0, 0, 12, 0), True), ((3, 3, 3, 3), True), ((4, 3, 3, 3), False)])
def test_a_team_whose_approvals_add_up_to_too_few(less: tuple[int, ...], asked: bool, tmp_path: Path) -> None:
    short = [*map(int.__sub__, (40, 39, 24, 17), less)]  # blank ballots explain the last; the second fits to the vote
    for team, votes in zip(FIGURES, (short, (39, 40, 21, 20), (38, 39, 20, 23)), strict=True):
        rows: list[tuple[object, ...]] = [("领回", 40), ("有效", 40), ("无效", 0), ("姓名", "赞成", "不赞成")]
        rows += [(name, one, 40 - one) for name, one in zip(NAMES, votes, strict=True)]
        a_workbook(tmp_path / f"{team}.xlsx", {"党委委员": rows})
    run = tally("count", *(f"{team}.xlsx" for team in FIGURES), cwd=a_folder(tmp_path, present=120))
    assert (f"比选满少{sum(less)}票" in run.err) == asked


@pytest.mark.parametrize("pasted", [0, 5])
def test_answers_pasted_again_with_their_times(pasted: int, tmp_path: Path) -> None:
    answers = [(f"2026-11-20 10:0{at // 8}:{at % 8 * 7:02}", *one) for at, one in enumerate(BOX[:40])]
    answers[30 : 30 + pasted] = answers[10 : 10 + pasted]
    rows = [("序号", "提交答卷时间", *NAMES), *((at, *one) for at, one in enumerate(answers, 1))]
    a_workbook(a_folder(tmp_path, present=40) / "b.xlsx", {"党委委员": rows})
    assert ("连提交时间也是" in tally("count", "b.xlsx", cwd=tmp_path).err) == bool(pasted)


def test_rows_pasted_under_headings_in_another_order() -> None:
    marks = (1 + (np.random.default_rng(1).random((4, 120)) > [[0.97], [0.9], [0.55], [0.4]])).astype(np.uint8)
    assert change_point(marks) is change_point(marks[:, np.lexsort(marks)]) is None
    marks[:, 60:] = marks[::-1, 60:].copy()
    assert change_point(marks) in product((0, 3), range(55, 66))
    marks[0] = [1] * 47 + [2] * 73
    assert change_point(marks) is None  # sorted by the first
    marks[0, 100] = 1
    assert change_point(marks) == (0, 47)
