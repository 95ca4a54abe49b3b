"""Short slips in a mixed pile, and a hand count beside it that says otherwise, are spoken of; an honest one is not."""

from __future__ import annotations

from pathlib import Path
from random import Random

import numpy as np
import pytest
from openpyxl import load_workbook
from openpyxl.styles import Font

from building import HEADER, NAMES, TEN, a_folder, a_whole_folder, a_workbook, ballot_rows
from ruling import ruling
from running import tally
from tally.ballots.traces.filled_down import filled_down
from tally.counting.slips.short_drags import short_drags
from tally.counting.slips.twin_columns import twins
from tally.counting.twice.equal_figures import are_no_chance
from tally.counting.twice.rare_rows import rare_rows
from tally.domain.count import CandidateCount
from trust.copied_piles import Ballots, an_electorate, in_heaps

pytestmark = pytest.mark.long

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


@pytest.mark.parametrize("note", ["看不清", "涂改", "否"])
def test_a_name_with_a_doubt_behind_it_is_no_approval(note: str, tmp_path: Path) -> None:
    rows = [["票号", "赞成"], *([at, "、".join(NAMES[:3])] for at in range(1, 10)), [10, f"甲一、丙三（{note}）"]]
    a_workbook(a_whole_folder(tmp_path) / "ballots.xlsx", {"党委委员": rows})
    assert tally("count", "ballots.xlsx", cwd=tmp_path).status == 1


@pytest.mark.parametrize(
    ("first", "told"),
    [
        (("2026/11/18 16:00:00", "5秒"), "不是 2026-11-20 提交的"),
        (("2026/11/20 10:00:02", "9秒"), "完全相同"),
        ((), ""),
    ],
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


@pytest.mark.parametrize(("second", "asked"), [((2, 28), True), ((14, 16), False), ((30, 0), False)])
def test_one_team_unlike_the_others_where_it_decides(second: tuple[int, int], asked: bool, tmp_path: Path) -> None:
    def team(third: int, fourth: int) -> list[str]:
        return Random(third).sample(["○○○×", "○○×○"], counts=[third, fourth], k=30)

    a_whole_folder(tmp_path, team(18, 12), present=90, extra='[input]\nnumbering = "per-file"')
    for name, ballots in (("b.xlsx", team(19, 11)), ("c.xlsx", team(*second))):
        a_workbook(tmp_path / name, {"党委委员": ballot_rows(ballots)})
    assert ("T880" in said(tmp_path, "ballots.xlsx", "b.xlsx", "c.xlsx")) == asked


BESIDE = {
    "T857 figures in texts": {"封面": [[f"{name} {votes}票"] for name, votes in zip(NAMES, HAND, strict=False)]},
    "T857 the elected": {"当选名单": [[NAMES[0]], [NAMES[1]], [NAMES[3]]]},
    "T857 shares": {
        "统计": [["姓名", "得票率"], *([name, votes / 10] for name, votes in zip(NAMES, HAND, strict=False))]
    },
    "T885 bare numbers": {"废票": [[3], [5]]},
    "T879 corrections": {"Sheet2": [[3, NAMES[3], "○"]]},
}


@pytest.mark.parametrize("what", BESIDE)
def test_another_sheet_that_says_otherwise(what: str, tmp_path: Path) -> None:
    ballots = ["○○○×"] * 7 + ["○○×○", "○××○", "×××○"]
    a_workbook(a_whole_folder(tmp_path, ballots) / "ballots.xlsx", {"党委委员": ballot_rows(ballots), **BESIDE[what]})
    assert what[:4] in said(tmp_path)


@pytest.mark.parametrize(("how", "told"), [("hidden", True), ("grey", True), ("all grey", False)])
def test_a_candidate_whose_row_was_put_out_of_use(how: str, told: bool, tmp_path: Path) -> None:
    book = load_workbook(a_whole_folder(tmp_path) / "candidates.xlsx")
    sheet = book.worksheets[0]
    sheet.row_dimensions[3].hidden = how == "hidden"
    for row in {"grey": [3], "all grey": range(2, 6)}.get(how, ()):
        for cell in sheet[row]:
            cell.font = Font(color="FFA0A0A0")
    book.save(tmp_path / "candidates.xlsx")
    assert said(tmp_path).count("T279") == told


@pytest.mark.parametrize(("name", "told"), [("一组测试", True), ("一组不要用", True), ("测试中心代表团", False)])
def test_a_file_that_calls_itself_a_trial(name: str, told: bool, tmp_path: Path) -> None:
    (a_whole_folder(tmp_path) / "ballots.xlsx").rename(tmp_path / f"{name}.xlsx")
    assert ("T877" in said(tmp_path, f"{name}.xlsx")) == told


@pytest.mark.parametrize(("total", "told"), [(27, False), (26, True), (10, False)])
def test_the_sum_under_a_tally_sheet(total: int, told: bool, tmp_path: Path) -> None:
    people = [(name, votes, 10 - votes, 0) for name, votes in zip(NAMES, HAND, strict=False)]
    head = [("领回", 10), ("有效", 10), ("无效", 0), ("候选人姓名", "赞成", "不赞成", "弃权")]
    a_workbook(a_whole_folder(tmp_path) / "ballots.xlsx", {"党委委员": [*head, *people, ("合计", total, 13, 0)]})
    assert ("T857" in said(tmp_path)) == told


@pytest.mark.parametrize(("name", "told"), [("ballots - 副本.xlsx", True), ("乙.xlsx", False)])
def test_a_second_entry_that_is_called_a_copy_and_has_the_same_remark(name: str, told: bool, tmp_path: Path) -> None:
    book = load_workbook(a_whole_folder(tmp_path) / "ballots.xlsx")
    book.worksheets[0].cell(3, HEADER.index("备注") + 1, "已核对")
    book.save(tmp_path / "ballots.xlsx")
    book.properties.title = name
    book.save(tmp_path / name)
    assert ("T359" in said(tmp_path, "ballots.xlsx", "--second", name)) == told


def test_a_note_beside_a_settlement(tmp_path: Path) -> None:
    a_workbook(a_whole_folder(tmp_path) / "b.xlsx", {"党委委员": ballot_rows(["×" + TEN[0][1:], *TEN[1:]])})
    tally("reconcile", "ballots.xlsx", "b.xlsx", "--out=k.xlsx", cwd=tmp_path)
    book = load_workbook(tmp_path / "k.xlsx")
    book.worksheets[0]["J6"], book.worksheets[0]["L6"] = "甲", "应为乙"
    book.save(tmp_path / "k.xlsx")
    assert "应为乙" in tally("reconcile", "ballots.xlsx", "b.xlsx", "--apply=k.xlsx", cwd=tmp_path).err


@pytest.mark.parametrize(("short", "told"), [(0, False), (1, True), (5, False)])
def test_a_comma_lost_in_a_text(short: int, told: bool, tmp_path: Path) -> None:
    lines = [f"{at},○,○,×" if at <= short else f"{at},○,○,○,×" for at in range(1, 11)]
    (a_whole_folder(tmp_path / "town") / "ballots.xlsx").unlink()
    (tmp_path / "town" / "党委委员.csv").write_text("\n".join([",".join(HEADER[:5]), *lines]), "utf-8")
    assert ("T315" in said(tmp_path / "town", "党委委员.csv")) == told


def of_nine(folder: Path, marks: Ballots) -> Path:
    """Write an election of seven out of nine."""
    names = [*NAMES, "戊五", "己六", "庚七", "辛八", "壬九"]
    a_folder(folder, names=names, seats=7, present=marks.shape[1])
    ballots = ["".join("_○×"[mark] for mark in ballot) for ballot in marks.T]
    a_workbook(folder / "ballots.xlsx", {"党委委员": ballot_rows(ballots, ("票号", *names))})
    return folder


def test_a_column_copied_onto_another(tmp_path: Path) -> None:
    marks = an_electorate(np.random.default_rng(0), 9, 0)(50)
    assert "T883" not in said(of_nine(tmp_path, marks))
    marks[2] = marks[5]
    assert "丙三、己六两列" in said(of_nine(tmp_path, marks))


def test_two_who_are_chosen_together_by_two_camps_are_no_copy() -> None:
    camps = np.array([[1, 1, 1, 2, 2], [2, 2, 1, 1, 1], [0, 0, 0, 0, 0]], dtype=np.uint8)
    assert not any(twins(np.tile(camps, (40, 1)).T))


@pytest.mark.parametrize(("seed", "asked"), [(19, True), (7, False)])
def test_a_short_drag_is_asked_about_where_it_decides(seed: int, asked: bool, tmp_path: Path) -> None:
    chance, marks = np.random.default_rng(seed), np.ones((9, 150), dtype=np.uint8)
    for ballot in marks.T:  # two are crossed out, mostly of the last three
        ballot[chance.choice(9, 2, replace=False, p=np.array([2] * 6 + [8] * 3) / 36)] = 2
    assert "注意" not in said(of_nine(tmp_path, marks))
    marks[6, 40:55] = 2
    assert (filled_down(marks), [who for who, _ in short_drags(marks)]) == (None, [6])
    assert ("可能是拖下来的；这关系到" in said(of_nine(tmp_path, marks))) == asked
