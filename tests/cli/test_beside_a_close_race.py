"""What a clerk adds to the ballots of a close race, in the spellings of a blackboard or an account book."""

from __future__ import annotations

import random
import re
from collections.abc import Mapping, Sequence
from itertools import pairwise
from operator import sub
from pathlib import Path

import pytest

from building import NAMES, a_whole_folder, a_workbook, ballot_rows
from running import Run, tally

pytestmark = pytest.mark.long

PEOPLE = ("王小满", "周谷雨", "何秋分", "陈大雪")
BALLOTS = [*["○○○×"] * 20, *["○○×○"] * 18, *["○×○○"] * 8, *["×○○○"] * 14]  # 46, 52, 42, 40
random.Random(3).shuffle(BALLOTS)
ROWS = [("票号", *PEOPLE), *((at, *marks) for at, marks in enumerate(BALLOTS, start=1))]


def tried(folder: Path, rows: Sequence[Sequence[object]]) -> Run:
    a_workbook(folder / "票.xlsx", {"党委委员": rows})
    return tally("count", "票.xlsx", "--seats", 3, cwd=folder)


def codes(run: Run) -> list[str]:
    return re.findall(r" (T\d{3}) ", run.err)


@pytest.mark.parametrize(
    ("label", "right"),
    [
        ("名次", "第2名 第1名 第3名 第4名"),
        ("得票排名", "第二 第一 第三 第四"),
        ("排名", "② ① ③ ④"),
        ("结果", "第2名 第1名 第3名 第4名"),
        ("合计", "46√ 52√ 42√ 40√"),
        ("合计", "46○14× 52○8× 42○18× 40○20×"),
        ("合计", "77% 87% 70% 67%"),
    ],
)
def test_a_hand_count_is_held_against_the_ballots(label: str, right: str, tmp_path: Path) -> None:
    *first, third, fourth = right.split()
    assert "T857" not in codes(tried(tmp_path, [*ROWS, (label, *first, third, fourth)]))
    assert "T857" in codes(tried(tmp_path, [*ROWS, (label, *first, fourth, third)]))


@pytest.mark.parametrize(
    ("heading", "flagged"), [("涂改", 4), ("补盖", 4), ("连号", 4), ("连号", 0), ("白票", 4), ("高亮", 4)]
)
def test_a_column_of_yes_and_no_is_nobody(heading: str, flagged: int, tmp_path: Path) -> None:
    flags = [
        "○" if at in [at for at, one in enumerate(BALLOTS) if one == "○○○×"][:flagged] else "×" for at in range(60)
    ]
    run = tried(tmp_path, [(*row, flag) for row, flag in zip(ROWS, (heading, *flags), strict=True)])
    assert (codes(run).count("T281"), f"“{heading}”" in run.err) == (1, True)


@pytest.mark.parametrize(("name", "votes"), [("郑小暑", 0), ("郑夏", 2), ("连夏", 3)])
def test_somebody_with_few_votes_is_somebody(name: str, votes: int, tmp_path: Path) -> None:
    rows = [(at, *("○○××○" if at <= votes else f"{marks}×")) for at, marks in enumerate(BALLOTS, start=1)]
    assert "T281" not in codes(tried(tmp_path, [(*ROWS[0], name), *rows]))


def so_far(ballots: int) -> list[int]:
    return [sum(marks[at] == "○" for marks in BALLOTS[:ballots]) for at in range(4)]


def test_sums_carried_from_page_to_page(tmp_path: Path) -> None:
    run = tried(tmp_path, [*ROWS[:31], ("过次页", *so_far(30)), ("承前页", *so_far(30)), *ROWS[31:]])
    assert (run.status, codes(run), "选票60张" in run.out) == (0, [], True)


@pytest.mark.parametrize("label", ["承前页", "上页合计", "结转"])
def test_sums_carried_from_a_page_that_is_not_there(label: str, tmp_path: Path) -> None:
    rows = [(at, *row[1:]) for at, row in enumerate(ROWS[31:], start=1)]
    assert "票.xlsx › 党委委员 › A2" in tried(tmp_path, [ROWS[0], (label, *so_far(30)), *rows]).err


def test_sums_carried_from_another_sheet(tmp_path: Path) -> None:
    pages = {"第1页": [*ROWS[:31], ("过次页", *so_far(30))], "第2页": [ROWS[0], ("承前页", *so_far(30)), *ROWS[31:]]}
    a_workbook(tmp_path / "票.xlsx", pages)
    run = tally("count", "票.xlsx", "--seats", 3, cwd=tmp_path)
    assert (run.status, codes(run), "选票60张" in run.out) == (0, [], True)


@pytest.mark.parametrize(
    ("rows", "cell"),
    [
        ([("姓名", "一组", "二组"), *zip(PEOPLE, (20, 30, 21, 9), (26, 22, 21, 31), strict=True)], "A2"),
        ([("计票组", "收回", *PEOPLE), ("一组", 30, 20, 30, 21, 19), ("二组", 30, 26, 22, 21, 21)], "C1"),
    ],
)
def test_a_summary_is_told_from_ballots(rows: list[tuple[object, ...]], cell: str, tmp_path: Path) -> None:
    assert f"T353  票.xlsx › 党委委员 › {cell}\n    这张表像是各人的票数" in tried(tmp_path, rows).err


def test_numbers_of_two_kinds_are_both_named(tmp_path: Path) -> None:
    rows = [(f"一-{at}" if at <= 30 else at, *marks) for at, marks in enumerate(BALLOTS, start=1)]
    assert "票号一-1—一-30、31—60" in tried(tmp_path, [ROWS[0], *rows]).out


def test_a_name_spelt_otherwise_by_the_first_typist(tmp_path: Path) -> None:
    chosen = ("、".join(name for name, sign in zip(PEOPLE, marks, strict=True) if sign == "○") for marks in BALLOTS)
    rows = [(at, names.replace("何秋分", "何芬") if at <= 20 else names) for at, names in enumerate(chosen, start=1)]
    said = tried(tmp_path, [("票号", "赞成的候选人"), *rows]).err
    assert ("或姓名写成了两样" in said, "重复同样的符号" in said) == (True, False)


def pages(*ends: int) -> list[list[Sequence[object]]]:
    """Return the pages that end with these ballots, each with its sums carried; the hall's last one with the total."""
    found = []
    for start, end in pairwise((0, *ends)):
        head = [("承前页", *so_far(start))] if start else []
        found.append([ROWS[0], *head, *ROWS[start + 1 : end + 1], ("过次页" if end < 60 else "合计", *so_far(end))])
    return found


def in_sheets(folder: Path, sheets: Mapping[str, Sequence[Sequence[object]]]) -> Run:
    a_workbook(folder / "票.xlsx", sheets)
    return tally("count", "票.xlsx", "--seats", 3, cwd=folder)


def test_pages_are_joined_by_their_sums_in_any_order(tmp_path: Path) -> None:
    first, second, third = pages(20, 40, 60)
    assert codes(in_sheets(tmp_path, {"第三页": third, "第一页": first, "第二页": second})) == []


@pytest.mark.parametrize("lost", [0, 1, 2])
def test_any_page_that_is_lost(lost: int, tmp_path: Path) -> None:
    sheets = {"甲乙丙"[at]: page for at, page in enumerate(pages(20, 40, 60)) if at != lost}
    assert "没有与它接得上的一页" in in_sheets(tmp_path, sheets).err


def test_a_page_is_not_its_own_page_before(tmp_path: Path) -> None:
    assert "接得上的一页" in tried(tmp_path, [ROWS[0], ("承前页", *so_far(30)), *ROWS[1:31]]).err


def test_a_tenth_more_though_nobody_has_more_votes_than_there_are_ballots(tmp_path: Path) -> None:
    summary = [("姓名", "合计"), *zip(PEOPLE, so_far(60), strict=True)]
    assert "还有票没有计" in in_sheets(tmp_path, {"党委委员": ROWS[:54], "汇总": summary}).err


def test_the_last_page_of_one_sheet_is_lost(tmp_path: Path) -> None:
    first, (_, *second) = pages(20, 40)
    assert "A44\n    这一行写着“过次页”" in tried(tmp_path, [*first, *second]).err


def test_a_slip_on_the_page_before(tmp_path: Path) -> None:
    first, second = pages(40, 60)
    at = BALLOTS.index("○○○×") + 1
    first[at] = (at, *"○○××")
    said = in_sheets(tmp_path, {"第1页": first[:-1], "第2页": second[:-1]}).err
    assert f"何秋分是{so_far(40)[2]}票，到 票.xlsx › 第1页 为止录入的是{so_far(40)[2] - 1}票" in said


@pytest.mark.parametrize(
    ("teams", "summed", "said"),
    [(2, True, "还有票没有计"), (2, False, "还有票没有计"), (1, False, "还有票没有计"), (3, True, ""), (3, False, "")],
)
def test_a_summary_with_a_team_that_was_left_out(teams: int, summed: bool, said: str, tmp_path: Path) -> None:
    sheets = {f"{'一二三'[at]}组": [ROWS[0], *ROWS[20 * at + 1 : 20 * at + 21]] for at in range(teams)}
    shares = [[*map(sub, so_far(end), so_far(end - 20))] for end in (20, 40, 60)]
    summary = [
        ("候选人", "一组", "二组", "流动票箱" if summed else "三组", "合计"),
        *zip(PEOPLE, *shares, so_far(60), strict=True),
    ]
    run = in_sheets(tmp_path, sheets | {"汇总": [row[: 4 + summed] for row in summary]})
    assert (said in run.err, bool(codes(run))) == (True, bool(said))


@pytest.mark.parametrize(
    "columns",
    [
        {"得票数": so_far(60), "赞成(%)": [77, 87, 70, 67]},
        {"甲录": so_far(60), "乙录": so_far(60), "合计": [2 * got for got in so_far(60)]},
        {"一组": so_far(30), "二组": [*map(sub, so_far(60), so_far(30))], "三组复核": so_far(60)},
        {"一组": so_far(60), "二组": so_far(60)},
    ],
)
def test_a_summary_that_lacks_nothing(columns: dict[str, list[int]], tmp_path: Path) -> None:
    summary = [("姓名", *columns), *zip(PEOPLE, *columns.values(), strict=True)]
    assert codes(in_sheets(tmp_path, {"党委委员": ROWS, "汇总": summary})) == []


@pytest.mark.parametrize("late", [2, 20])
@pytest.mark.parametrize(
    "headings",
    [
        ("一组", "二组", "三组"),
        ("一组", "二组", "三组", "合计"),
        ("一组", "二组", "小计", "流动票箱", "合计"),
        ("会场合计", "流动票箱", "总计"),
        ("小计", "复核", "流动票箱", "总计"),
    ],
)
def test_a_column_that_is_added_to_the_votes(headings: tuple[str, ...], late: int, tmp_path: Path) -> None:
    second, box = [*map(sub, so_far(40), so_far(20))], [*map(sub, so_far(40 + late), so_far(40))]
    columns = {"一组": so_far(20), "二组": second, "小计": so_far(40), "会场合计": so_far(40), "复核": so_far(40)}
    columns |= {"三组": box, "流动票箱": box, "合计": so_far(40 + late), "总计": so_far(40 + late)}
    summary = [("候选人", *headings), *zip(PEOPLE, *map(columns.__getitem__, headings), strict=True)]
    run = in_sheets(tmp_path, {"一组": ROWS[:21], "二组": [ROWS[0], *ROWS[21:41]], "汇总": summary})
    assert run.err.count("还有票没有计") == 1


def test_a_team_that_was_checked_excuses_no_total(tmp_path: Path) -> None:
    summary = [("姓名", "一组", "一组复核", "合计"), *zip(PEOPLE, so_far(25), so_far(25), so_far(60), strict=True)]
    assert "还有票没有计" in in_sheets(tmp_path, {"一组": ROWS[:26], "汇总": summary}).err


@pytest.mark.parametrize(("heading", "more"), [("其中无效票", (1, 1, 1, 0)), ("差", (2, 0, 0, 0))])
def test_a_column_that_is_no_box(heading: str, more: tuple[int, ...], tmp_path: Path) -> None:
    figures = ((name, got + own, own, got) for name, got, own in zip(PEOPLE, so_far(60), more, strict=True))
    sheets = {"党委委员": [*ROWS, (61, *"○○○○")], "汇总": [("姓名", "得票", heading, "有效得票"), *figures]}
    assert "还有票没有计" not in in_sheets(tmp_path, sheets).err


@pytest.mark.parametrize("heading", ["得票", "合计"])
def test_ballots_that_are_missing_are_one_cause(heading: str, tmp_path: Path) -> None:
    summary = [("姓名", heading), *zip(PEOPLE, so_far(60), strict=True)]
    assert len(codes(in_sheets(tmp_path, {"党委委员": ROWS[:41], "汇总": summary}))) == 1


def test_a_hand_count_with_the_void_ballots_in_it(tmp_path: Path) -> None:
    rows = [*ROWS, *((at, *"○○○○") for at in range(61, 67))]
    summary = [("姓名", "得票"), *zip(PEOPLE, (got + 6 for got in so_far(60)), strict=True)]
    assert "还有票没有计" not in in_sheets(tmp_path, {"党委委员": rows, "汇总": summary}).err


@pytest.mark.parametrize(("present", "said"), [(12, True), (11, False)])
def test_more_present_at_a_further_vote_than_was_copied(present: int, said: bool, tmp_path: Path) -> None:
    a_whole_folder(tmp_path, ["○○○×"] * 4 + ["○○×○"] * 3 + ["○○××"] * 3, entitled=12)
    tally("count", "ballots.xlsx", cwd=tmp_path)
    tally("next", cwd=tmp_path)
    rows = [(f"另行选举（实到{present}人）",), *ballot_rows(["○×"] * 6 + ["×○"] * 4, ("票号", *NAMES[2:]))]
    further = a_workbook(tmp_path / "next/further/ballots.xlsx", {"党委委员": rows}).parent
    assert (f"这里写实到{present}名，计票按10名" in tally("count", "ballots.xlsx", cwd=further).err) == said
