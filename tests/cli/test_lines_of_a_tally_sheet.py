"""Lines of a tally sheet that add up and may still be wrong, and what stands beside them."""

from __future__ import annotations

import re
from collections.abc import Sequence
from itertools import zip_longest
from pathlib import Path
from random import Random

import pytest
from openpyxl import load_workbook
from openpyxl.styles import Font

from building import a_folder, a_workbook
from running import tally

pytestmark = pytest.mark.long

NAMES = ("王小满", "周谷雨", "马立春", "何秋分", "陈大雪")
HEADER = ("票号", *NAMES)


@pytest.mark.parametrize(("last", "asked"), [((9, 9), True), ((9, 10), False), ((33, 33), False)])
def test_a_line_of_a_tally_sheet_that_repeats_its_neighbour(last: Sequence[int], asked: bool, tmp_path: Path) -> None:
    lines = [(name, got, 60 - got, 0) for name, got in zip(NAMES, (57, 56, 55, *last), strict=True)]
    rows = [("领回60张，有效60张，无效0张",), ("姓名", "赞成", "不赞成", "弃权"), *lines]
    run = tally("count", a_workbook(tmp_path / "b.xlsx", {"党委委员": rows}), "--seats", 4, cwd=tmp_path)
    assert ("何秋分、陈大雪相邻两行" in run.err) == asked, run.err


@pytest.mark.parametrize(("last", "asked"), [(30, True), (28, False)])
def test_a_line_reversed_that_makes_up_just_what_is_short(last: int, asked: bool, tmp_path: Path) -> None:
    lines = [(name, got, 60 - got, 0) for name, got in zip(NAMES, (57, 57, 57, 21, last), strict=True)]
    rows = [("领回60张，有效60张，无效0张",), ("姓名", "赞成", "不赞成", "弃权"), *lines]
    run = tally("count", a_workbook(tmp_path / "b.xlsx", {"党委委员": rows}), "--seats", 4, cwd=tmp_path)
    assert ("两个数可能写反了" in run.err) == asked, run.err


def a_tally_sheet(beside: Sequence[Sequence[object]] = ()) -> list[tuple[object, ...]]:
    lines = [(name, got, 60 - got, 0) for name, got in zip(NAMES, (57, 56, 55, 39, 33), strict=True)]
    table = [("姓名", "赞成", "不赞成", "弃权"), *lines]
    return [
        ("领回60张，有效60张，无效0张",),
        *((*row, "", *more) for row, more in zip_longest(table, beside, fillvalue=())),
    ]


@pytest.mark.parametrize(("cells", "told"), [(["A6"], True), (["A7"], False), (["A3", "A4", "A5", "A6"], False)])
def test_a_greyed_name_unless_it_has_lost(cells: Sequence[str], told: bool, tmp_path: Path) -> None:
    book = load_workbook(file := a_workbook(tmp_path / "b.xlsx", {"党委委员": a_tally_sheet()}))
    for cell in cells:
        book.worksheets[0][cell].font = Font(color="A6A6A6")
    book.save(file)
    assert ("何秋分涂成了灰色" in (said := tally("count", file, "--seats", 4, cwd=tmp_path).err), "T882" in said) == (
        told,
        told,
    )


@pytest.mark.parametrize("lines", [[("钱夏至", 1)], [*zip(NAMES, (9, 9, 9, 0, 9), strict=True)]])
def test_names_and_votes_beside_it_are_refused_for_what_they_are(lines: list[Sequence[object]], tmp_path: Path) -> None:
    a_workbook(tmp_path / "b.xlsx", {"党委委员": a_tally_sheet([("姓名", "赞成"), *lines])})
    run = tally("count", "b.xlsx", "--seats", 4, cwd=tmp_path)
    assert (run.status, "T376  b.xlsx › 党委委员 › F2" in run.err) == (1, True), run.err


@pytest.mark.parametrize(("copied", "rival", "named"), [(18, 31, True), (18, 39, True), (33, 31, False)])
def test_a_deciding_figure_far_from_the_other_teams(copied: int, rival: int, named: bool, tmp_path: Path) -> None:
    teams = {"一组": (42, 41, 43, 36, 36), "二组": (42, 40, 41, copied, rival)}
    head = [("领回50张，有效50张，无效0张",), ("姓名", "赞成", "不赞成", "弃权")]
    sheets = {
        team: [*head, *((name, got, 50 - got, 0) for name, got in zip(NAMES, votes, strict=True))]
        for team, votes in teams.items()
    }
    run = tally("count", a_workbook(tmp_path / "b.xlsx", sheets), "--seats", 4, cwd=tmp_path)
    assert (bool(re.search("先核对 b.xlsx › .组：何秋分", run.out)), "T880" in run.err) == (named, False), run.out


def test_two_names_the_other_way_round_whose_figures_happen_to_fall(tmp_path: Path) -> None:
    a_folder(tmp_path, names=(*NAMES[:3], NAMES[4], NAMES[3]), seats=4, present=60)
    a_workbook(tmp_path / "b.xlsx", {"党委委员": a_tally_sheet()})
    assert "T219" in tally("count", "b.xlsx", cwd=tmp_path).err


def test_one_teams_abstentions_are_not_held_against_those_of_all(tmp_path: Path) -> None:
    def team(*lines: tuple[int, int]) -> list[tuple[object, ...]]:
        figures = ((name, got, 30 - got - blank, blank) for name, (got, blank) in zip(NAMES, lines, strict=True))
        return [("领回30张，有效30张，无效0张",), ("姓名", "赞成", "不赞成", "弃权"), *figures]

    sheets = {
        "一组": team((29, 0), (28, 1), (27, 0), (18, 0), (17, 0)),
        "二组": team((27, 0), (29, 0), (26, 0), (17, 0), (17, 2)),
    }
    a_workbook(a_folder(tmp_path, names=NAMES, seats=4, present=60) / "b.xlsx", sheets)
    run = tally("count", "b.xlsx", cwd=tmp_path)
    assert (run.status, "T857" in run.err) == (0, False), run.err


BY_STROKES = ("马立春", "王小满", "白露", "孙惊蛰", "李清明", "何秋分", "陈大雪", "周谷雨", "郑小暑")


def figures(names: Sequence[str], votes: Sequence[int], ballots: int) -> list[tuple[object, ...]]:
    lines = [(name, got, ballots - got, 0) for name, got in zip(names, votes, strict=True)]
    return [(f"领回{ballots}张，有效{ballots}张，无效0张",), ("姓名", "赞成", "不赞成", "弃权"), *lines]


@pytest.mark.parametrize(
    ("names", "votes", "asked"),
    [
        (BY_STROKES, (115, 114, 114, 107, 104, 102, 69, 66, 36), True),
        (BY_STROKES, (36, 66, 69, 102, 104, 107, 114, 114, 115), True),
        ((*BY_STROKES[-2:], *BY_STROKES[:-2]), (115, 114, 114, 107, 104, 102, 69, 66, 36), True),  # leaders first
        (BY_STROKES, (115, 114, 114, 107, 104, 69, 102, 66, 36), False),
        (BY_STROKES, (120, 120, 120, 120, 120, 120, 120, 0, 0), False),
        ((*BY_STROKES[::2], *BY_STROKES[1::2]), (115, 114, 114, 107, 104, 102, 69, 66, 36), False),  # a list by votes
    ],
)
def test_figures_in_their_order_beside_names_in_theirs(
    names: Sequence[str], votes: Sequence[int], asked: bool, tmp_path: Path
) -> None:
    a_workbook(tmp_path / "b.xlsx", {"党委委员": figures(names, votes, 120)})
    run = tally("count", "b.xlsx", "--seats", 7, cwd=tmp_path)
    assert (run.status, "票数正好按多少排" in run.out) == (0, asked), run.err


@pytest.mark.parametrize(
    ("other", "asked"),
    [
        ((38, 40, 37, 35, 34, 22, 33, 23, 12), "5名"),
        ((37, 36, 39, 38, 34, 22, 33, 23, 12), "5名"),
        ((37, 36, 39, 38, 31, 22, 33, 23, 12), "4名"),
        ((39, 37, 38, 36, 34, 22, 31, 26, 11), "6名"),
        ((39, 37, 36, 37, 32, 25, 34, 23, 12), ""),
    ],
)
def test_a_tally_sheet_that_was_not_typed_over_to_its_end(other: Sequence[int], asked: str, tmp_path: Path) -> None:
    for team, votes in (("一组", (39, 37, 38, 36, 34, 22, 33, 23, 12)), ("二组", other)):
        a_workbook(tmp_path / f"{team}.xlsx", {"党委委员": figures(BY_STROKES, votes, 40)})
    run = tally("count", "一组.xlsx", "二组.xlsx", "--seats", 7, cwd=tmp_path)
    assert run.status == 0
    assert re.search(f"T322.*\n.*{asked}候选人", run.err) if asked else "T322" not in run.err, run.err


@pytest.mark.parametrize(
    ("votes", "said"),
    [
        ((96, 95, 93, 91, 88, 84, 34, 60, 15), "何秋分"),  # 66 the other way round, and 12 votes still unused
        ((96, 95, 93, 91, 80, 74, 34, 60, 5), "何秋分"),
        ((96, 95, 93, 91, 88, 84, 66, 60, 15), ""),  # no room for 85 votes
        ((96, 95, 93, 91, 88, 84, 44, 60, 15), ""),  # 56 would elect nobody else
    ],
)
def test_a_line_reversed_where_some_choose_fewer_anyway(votes: Sequence[int], said: str, tmp_path: Path) -> None:
    names = (*BY_STROKES[:5], "周谷雨", "何秋分", "陈大雪", "郑小暑")
    a_workbook(tmp_path / "b.xlsx", {"党委委员": figures(names, votes, 100)})
    run = tally("count", "b.xlsx", "--seats", 7, cwd=tmp_path)
    assert (run.status, "".join(re.findall("里(.*)的赞成、不赞成对调", run.out))) == (0, said), run.out + run.err


@pytest.mark.parametrize("folder", [True, False])
def test_late_ballots_typed_below_it(folder: bool, tmp_path: Path) -> None:
    late = [(61, *"○○○○×"), (62, *"○○○×○"), (63, *"○×○○○")]
    a_workbook(tmp_path / "b.xlsx", {"党委委员": [*a_tally_sheet(), (), HEADER, *late]})
    if folder:
        a_folder(tmp_path, names=NAMES, seats=4, present=63)
    run = tally("count", "b.xlsx", *(() if folder else ("--seats", 4)), cwd=tmp_path)
    assert "这些数没有加进得票：是另一摞票的，移到另一个文件" in run.err, run.err


@pytest.mark.parametrize(("more", "named"), [([], False), ([("赵立夏", 58, 2, 0), ("吴霜降", 41, 19, 0)], True)])
def test_far_more_approvals_than_seats(more: list[tuple[object, ...]], named: bool, tmp_path: Path) -> None:
    rows = [*figures(NAMES, (57, 56, 55, 39, 36), 60), (), *more]
    run = tally("count", a_workbook(tmp_path / "b.xlsx", {"党委委员": rows}), "--seats", 4, cwd=tmp_path)
    assert ("错误 T375" in run.err, "两种选票抄在了一起" in run.err) == (True, named), run.err


AS_LISTED = (*BY_STROKES[::2], *BY_STROKES[1::2])


@pytest.mark.parametrize(
    ("votes", "asked"),
    [((115, 114, 112, 107, 104, 102, 69, 66, 36), True), ((120, 120, 120, 120, 120, 119, 118, 2, 1), False)],
)
def test_ranked_figures_beside_names_as_listed(votes: Sequence[int], asked: bool, tmp_path: Path) -> None:
    a_folder(tmp_path, names=AS_LISTED, seats=7, present=120)
    a_workbook(tmp_path / "b.xlsx", {"党委委员": figures(AS_LISTED, votes, 120)})
    assert ("姓名却是选票上的次序" in tally("count", "b.xlsx", cwd=tmp_path).out) == asked


@pytest.mark.parametrize(
    ("votes", "asked"),
    [((115, 36, 112, 107, 66, 102, 69, 114, 104), True), ((36, 66, 69, 102, 104, 107, 112, 114, 115), False)],
)
def test_names_in_an_order_that_neither_ballot_nor_votes_explain(
    votes: Sequence[int], asked: bool, tmp_path: Path
) -> None:
    a_folder(tmp_path, names=AS_LISTED, seats=7, present=120)
    a_workbook(tmp_path / "b.xlsx", {"党委委员": figures((*AS_LISTED[3:], *AS_LISTED[:3]), votes, 120)})
    assert ("不是按设置排出的选票顺序" in tally("count", "b.xlsx", cwd=tmp_path).out) == asked


def test_a_sheet_in_the_order_of_strokes_for_ballots_printed_elsewhere(tmp_path: Path) -> None:
    settings = a_folder(tmp_path, names=AS_LISTED, seats=7, present=120) / "election.toml"
    settings.write_text(settings.read_text("utf-8").replace('"given"', '"strokes"'), "utf-8")
    a_workbook(tmp_path / "b.xlsx", {"党委委员": figures(BY_STROKES, (115, 36, 112, 107, 66, 102, 69, 114, 104), 120)})
    assert "第2个姓名要是王小满，就没有问题；要是白露（名单的次序）" in tally("count", "b.xlsx", cwd=tmp_path).out


@pytest.mark.parametrize(("order", "asked"), [("012347568", True), ("012345678", False)])
def test_two_teams_sheets_with_three_names_in_another_order(order: str, asked: bool, tmp_path: Path) -> None:
    teams = {
        "一组": figures(AS_LISTED, (47, 49, 45, 46, 44, 43, 33, 31, 9), 50),
        "二组": figures([AS_LISTED[int(at)] for at in order], (48, 46, 47, 44, 45, 42, 34, 30, 11), 50),
    }
    run = tally("count", a_workbook(tmp_path / "b.xlsx", teams), "--seats", 7, cwd=tmp_path)
    assert ("T219" in run.err) == asked, run.err


@pytest.mark.parametrize(
    ("line", "words"),
    [((53, 34, 13), "何秋分的弃权有13票"), ((58, 36, 6), "何秋分、陈大雪相邻两行"), ((53, 44, 3), "")],
)
def test_a_line_made_to_fit_or_taken_from_the_next(line: tuple[int, ...], words: str, tmp_path: Path) -> None:
    names = ("孙惊蛰", "周谷雨", "王小满", "马立春", "白露", "李清明", "何秋分", "陈大雪", "郑小暑")
    rows = figures(names, (93, 97, 95, 96, 94, 92, 0, 0, 6), 100)
    rows[8:] = ("何秋分", *line), ("陈大雪", 58, 36, 6), ("郑小暑", 6, 88, 6)
    run = tally("count", a_workbook(tmp_path / "b.xlsx", {"党委委员": rows}), "--seats", 7, cwd=tmp_path)
    assert (words in run.out, "对一下签了字的计票单：b.xlsx" in run.out) == (True, bool(words)), run.out + run.err


@pytest.mark.parametrize("teams", ["FFFFF", "FFFFB"])
def test_what_teams_counted_is_no_hand_count_of_the_hall(teams: str, tmp_path: Path) -> None:
    """Teams with figures alone, or with ballots. The last, which is the largest, turns the fourth seat."""
    sheets = {}
    for at, (form, fourth, fifth) in enumerate(zip(teams, (13, 14, 12, 13, 6), (9, 8, 11, 9, 22), strict=True), 1):
        papers = Random(at).sample(["○○○○×", "○○○×○", "○○×○○"], fourth + fifth + 1, counts=(fourth, fifth, 1))
        votes = [column.count("○") for column in zip(*papers, strict=True)]
        typed = [HEADER, *((100 * at + number, *marks) for number, marks in enumerate(papers, start=1))]
        sheets[f"{at}组"] = figures(NAMES, votes, len(papers)) if form == "F" else typed
    a_workbook(a_folder(tmp_path, names=NAMES, seats=4, present=122) / "b.xlsx", sheets)
    run = tally("count", "b.xlsx", cwd=tmp_path)
    assert (run.status, "T857" in run.err) == (0, False), run.err


@pytest.mark.parametrize(("ballots", "asked"), [(100, True), (99, False)])
def test_five_votes_either_way_are_too_few_to_ask(ballots: int, asked: bool, tmp_path: Path) -> None:
    """47 to 53 is six votes, 47 to 52 five; the other way round each would take the last seat."""
    a_workbook(tmp_path / "b.xlsx", {"党委委员": figures(NAMES, (95, 97, 96, 47, 51), ballots)})
    run = tally("count", "b.xlsx", "--seats", 4, cwd=tmp_path)
    assert ("何秋分的赞成、不赞成对调" in run.out) == asked, run.out + run.err
