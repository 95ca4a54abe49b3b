"""Short slips in a mixed pile, and a hand count beside it that says otherwise, are spoken of; an honest one is not."""

from __future__ import annotations

from pathlib import Path
from random import Random

import numpy as np
import pytest

from building import HEADER, NAMES, TEN, a_whole_folder, a_workbook, ballot_rows
from ruling import ruling
from running import tally
from tally.ballots.filled_down import filled_down
from tally.counting.equal_figures import are_no_chance
from tally.counting.rare_rows import rare_rows
from tally.domain.count import CandidateCount
from trust.copied_piles import an_electorate, in_heaps

RULED = ["选票类别", "票号", "列", "认定为", "裁定人", "理由"]


def box(seed: int) -> list[str]:
    """Return 120 ballots marked in some forty ways."""
    chance = Random(seed)
    return ["".join(chance.sample([*chance.choices("○×_", [3, 2, 1], k=3), "×"], 4)) for _ in range(120)]


def said(folder: Path, *files: str) -> str:
    run = tally("count", *(files or ["ballots.xlsx"]), cwd=folder)
    assert run.status in (0, 3), run.err
    return run.err


@pytest.mark.parametrize("seed", range(3))
def test_five_rows_pasted_right_below_themselves(seed: int, tmp_path: Path) -> None:
    ballots = box(seed)
    assert "T322" not in said(a_whole_folder(tmp_path, ballots))
    ballots[45:50] = ballots[40:45]
    assert "很少这样巧：可能粘贴了两遍" in said(a_whole_folder(tmp_path, ballots))


def test_the_same_rows_of_another_file_tell_more_than_any_others() -> None:
    one, other = np.random.default_rng(1).integers(0, 40, (2, 60), dtype=np.uint32)
    assert rare_rows([one, np.concatenate([other[:-5], one[-5:]])], 4) is not None
    assert rare_rows([one, np.concatenate([other[:-5], one[20:25]])], 4) is None


def test_rows_dragged_down_are_told_whatever_neighbours_chance_has_made() -> None:
    piles = [an_electorate(np.random.default_rng(seed), 9, 0)(150) for seed in range(60)]
    for pile in piles:
        pile[:, 60:75] = pile[:, 60:61]
    assert all(filled_down(pile) is not None for pile in piles)
    assert not any(filled_down(in_heaps(pile[:, 40:80], np.random.default_rng(0))) for pile in piles)


def test_a_tally_sheet_with_most_lines_of_another() -> None:
    lines = [CandidateCount(50 - out - none, out, none, 0) for out, none in ((3, 1), (6, 2), (11, 3), (17, 5), (20, 4))]
    assert are_no_chance(lines, 6, 50, 3)
    assert not are_no_chance([CandidateCount(50, 0, 0, 0)] * 4 + lines[:1], 6, 50, 3)


HAND = [9, 8, 3, 7]
AROUND = {
    "a row apart": [[], ["合计", *HAND]],
    "with the word": [[], ["合计", *(f"{votes}票" for votes in HAND)]],
    "a list below": [[], ["姓名", "得票"], *map(list, zip(NAMES, HAND, strict=False))],
}


@pytest.mark.parametrize("how", AROUND)
@pytest.mark.parametrize("ballots", [["○○○×"] * 7 + ["○○×○", "○××○", "×××○"], ["○○×○"] * 7 + ["○○○×", "○×○×", "××○×"]])
def test_a_hand_count_below_the_ballots(how: str, ballots: list[str], tmp_path: Path) -> None:
    a_workbook(a_whole_folder(tmp_path, ballots) / "ballots.xlsx", {"党委委员": [*ballot_rows(ballots), *AROUND[how]]})
    assert ("T857" in said(tmp_path)) == (ballots[0] == "○○○×")


@pytest.mark.parametrize(("number", "told"), [(2, True), (7, False)])
def test_a_team_rules_on_a_ballot_of_another(number: int, told: bool, tmp_path: Path) -> None:
    a_whole_folder(tmp_path, TEN[:5], present=10)
    rulings = [RULED, ["党委委员", number, "", "无效", "罗白云", "破损"]]
    a_workbook(tmp_path / "二组.xlsx", {"党委委员": [HEADER, *ballot_rows(TEN)[6:]], "裁定": rulings})
    assert ("裁定用在了 ballots.xlsx 的票上" in said(tmp_path, "ballots.xlsx", "二组.xlsx")) == told


@pytest.mark.parametrize(
    ("by", "reason", "told"),
    [("待定", "涂改", True), ("罗白云", "圈清楚，按赞成计", True), ("罗白云", "不能按赞成计", False)],
)
def test_a_ruling_that_is_not_meant(by: str, reason: str, told: bool, tmp_path: Path) -> None:
    rulings = [RULED, ["党委委员", 1, NAMES[2], "不赞成", by, reason]]
    a_workbook(
        a_whole_folder(tmp_path) / "ballots.xlsx", {"党委委员": ballot_rows(["○○？×", *TEN[1:]]), "裁定": rulings}
    )
    assert ("T885" in said(tmp_path)) == told


def test_a_name_twice_in_one_cell(tmp_path: Path) -> None:
    rows = [["票号", "赞成"], *([at, "、".join(NAMES[:3])] for at in range(1, 10)), [10, "甲一、乙二、乙二"]]
    a_workbook(a_whole_folder(tmp_path) / "ballots.xlsx", {"党委委员": rows})
    assert "B11 乙二" in said(tmp_path)


@pytest.mark.parametrize(
    ("first", "told"),
    [(("2026/11/18 16:00:00", "5秒"), "以前提交的"), (("2026/11/20 10:00:02", "9秒"), "完全相同"), ((), "")],
)
def test_answers_to_a_form_that_are_no_ballots(first: tuple[str, ...], told: str, tmp_path: Path) -> None:
    rows = [[at, f"2026/11/20 10:00:{at:02}", "9秒", "甲一┋乙二┋丙三"] for at in range(1, 13)]
    rows[0][1 : 1 + len(first)] = first
    head = ["序号", "提交答卷时间", "所用时间", "1、党委委员（选3名）"]
    a_workbook(a_whole_folder(tmp_path, present=12) / "ballots.xlsx", {"党委委员": [head, *rows]})
    answer = said(tmp_path)
    assert (told in answer, "T886" in answer) == (True, bool(told))


def test_a_surname_written_in_alone(tmp_path: Path) -> None:
    assert "T269" in said(a_whole_folder(tmp_path, [(*"○○××", "钱", "○"), (*"○○××", "钱夏至", "○"), *TEN[2:]]))


def test_doubtful_stands_on_the_number_that_the_count_was_given(tmp_path: Path) -> None:
    settings = a_whole_folder(tmp_path, present=12) / "election.toml"
    settings.write_text(settings.read_text("utf-8").replace("seats =", "collected = 11\nseats ="), "utf-8")
    (tmp_path / "rulings.toml").write_text(ruling(1, "", "valid"), encoding="utf-8")
    said(tmp_path, "ballots.xlsx", "--collected=10")
    assert tally("doubtful", cwd=tmp_path).status == 0
