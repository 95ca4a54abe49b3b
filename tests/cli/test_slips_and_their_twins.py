"""A slip leaves a trace somewhere in the workbook. Each is tried with its honest twin, of which nothing is said."""

from __future__ import annotations

import random
from collections import Counter
from collections.abc import Sequence
from datetime import date
from itertools import compress
from pathlib import Path
from zipfile import ZipFile

import numpy as np
import pytest

from building import a_box, a_contest, a_folder, a_whole_folder, a_workbook, edit_settings
from running import tally
from tally.counting.slips.odd_heaps import left_empty, mistyped_heaps
from tally.counting.slips.short_drags import bunched
from tally.sheets.annotations import annotates

pytestmark = pytest.mark.long

Rows = Sequence[Sequence[object]]
NAMES = ("孙惊蛰", "周谷雨", "王小满", "马立春", "白露", "李清明", "何秋分", "陈大雪", "郑小暑")
HEAD = ("票号", *NAMES, "整票无效", "备注")


def a_hall(seed: int) -> list[str]:
    draw, ballots = random.Random(seed), list[str]()
    while len(ballots) < 120:
        if len(out := {*draw.choices(range(9), [1, 1, 2, 2, 3, 3, 11, 12, 30], k=2)}) == 2:
            ballots.append("".join("×" if at in out else "○" for at in range(9)))
    return ballots


def votes(ballots: Sequence[str], sign: str = "○") -> list[int]:
    return [column.count(sign) for column in zip(*ballots, strict=True)]


HALL = next(
    hall
    for hall in map(a_hall, range(999))
    if votes(hall)[6] - votes(hall)[7] == 2 and Counter(hall).most_common(1)[0][0][7] == "×"
)
VOTES = votes(HALL)
OTHERS = [*VOTES[:6], VOTES[6] - 4, VOTES[7] + 4, VOTES[8]]
HEAPS = Counter(HALL).most_common()


def rows(ballots: Sequence[str] = HALL) -> list[Sequence[object]]:
    return [HEAD, *((at, *ballot) for at, ballot in enumerate(ballots, 1))]


def heaps(first: Sequence[object] = ()) -> Rows:
    usual = [(*ballot, times) for ballot, times in HEAPS]
    return [(*NAMES, "张数"), first or usual[0], *usual[1:]]


def figures(approvals: Sequence[object] = VOTES, opposed: Sequence[object] = votes(HALL, "×")) -> Rows:
    people = zip(NAMES, approvals, opposed, strict=True)
    return [("候选人姓名", "赞成", "不赞成"), *people, ("领回", 120), ("有效", 120), ("无效", 0)]


def said(folder: Path, ballots: Rows, stored: Sequence[int] = (), **sheets: Rows) -> str:
    """Return the warnings of a count; `stored` are the results of the formulas among the ballots."""
    file = a_folder(folder, names=NAMES, seats=7, present=120) / "ballots.xlsx"
    with ZipFile(a_workbook(file, {"党委委员": ballots, **sheets})) as book:
        parts = {name: book.read(name) for name in book.namelist()}
    with ZipFile(file, "w") as book:
        for name, part in parts.items():
            content = part.replace(b"<v />", b"<v></v>").replace(b"<v/>", b"<v></v>")
            for result in stored:
                content = content.replace(b"<v></v>", b"<v>%d</v>" % result, 1)
            book.writestr(name, content)
    run = tally("count", "ballots.xlsx", cwd=folder)
    assert run.status in (0, 3), run.err
    return run.err


@pytest.mark.parametrize("day", [19, 20])
def test_the_day_under_or_over_a_table(day: int, tmp_path: Path) -> None:
    for sheet in (
        [*rows(), (), ("计票人：柳青青", "", f"日期：2026年11月{day}日")],
        [("日期：", date(2026, 11, day)), *rows()],
        [*figures(), ("监票人：江月明",), ("", "", f"2026年11月{day}日")],
        [*figures(), (f"2026.11.{day}",)],
    ):
        assert ("早于选举日" in said(tmp_path, sheet)) is (day == 19)


@pytest.mark.parametrize("noted", [VOTES, OTHERS])
def test_a_hand_count_however_it_is_laid_out(noted: list[int], tmp_path: Path) -> None:
    for sheet in (
        [noted, NAMES],
        [*zip(noted, NAMES, strict=True)],
        [(name, f"{got}/120") for name, got in zip(NAMES, noted, strict=True)],
        [(f"{name}同志得赞成票（{got}）张",) for name, got in zip(NAMES, noted, strict=True)],
        [(f"老{name[-1]}", "", got) for name, got in zip(NAMES, noted, strict=True)],
    ):
        assert ("T857" in said(tmp_path, rows(), 唱票=sheet)) is (noted is OTHERS)
    total = ("合计", *(f"○{got} ×{120 - got}" for got in noted))
    assert ("T857" in said(tmp_path, [*rows(), total])) is (noted is OTHERS)


@pytest.mark.parametrize("below", [False, True])
@pytest.mark.parametrize("noted", [(16, 14), (14, 16)])
def test_a_hand_count_of_two_rivals_needs_no_heading(noted: tuple[int, int], below: bool, tmp_path: Path) -> None:
    ballots = random.Random(0).sample(["○×"] * 16 + ["×○"] * 14, 30)
    typed, hand = [("票号", *NAMES[:2]), *rows(ballots)[1:]], [*zip(NAMES, noted, strict=False)]
    sheets: dict[str, Rows] = (
        {"党委委员": [*typed, (), *hand]} if below else {"党委委员": typed, "唱票": [("唱票",), *hand]}
    )
    a_workbook(a_folder(tmp_path, names=NAMES[:2], seats=1, present=30) / "ballots.xlsx", sheets)
    assert ("T857" in tally("count", "ballots.xlsx", cwd=tmp_path).err) is (noted[0] == 14)


@pytest.mark.parametrize("more", [0, 4])
def test_totals_of_void_ballots_and_of_boxes(more: int, tmp_path: Path) -> None:
    assert ("至多0张无效" in said(tmp_path, [*rows(), ("合计", *VOTES, more)])) is bool(more)
    boxes = [("票箱", "张数"), ("一号", 70), ("二号", 50), ("流动票箱", more), ("合计", 120 + more)]
    assert ("T857" in said(tmp_path, rows(), 开箱记录=boxes)) is bool(more)


@pytest.mark.parametrize("remark", ["全票看不清", "郑小暑一栏符号看不清", "部分无法辨认", "两张票都有记号"])
def test_a_remark_that_does_not_explain_why_this_whole_ballot_is_void(remark: str, tmp_path: Path) -> None:
    sheet = [*rows()[:-1], (120, *[""] * 9, "无法辨认", remark)]
    assert (remark in said(tmp_path, sheet)) is (remark != "全票看不清")


@pytest.mark.parametrize("title", ["有效票（120张）", "无效票（120张）", "有记号的", "剔除"])
def test_a_pile_that_is_called_void(title: str, tmp_path: Path) -> None:
    assert ("T877" in said(tmp_path, [(title,), *rows()])) is ("有效" not in title)


def test_a_workbook_that_has_lost_its_ending(tmp_path: Path) -> None:
    a_workbook(tmp_path / "改12.28", {"党委委员": rows(HALL[::-1])})
    (tmp_path / "LICENSE").write_text("…", "utf-8")
    assert "T873  改12.28\n" in said(tmp_path, rows())


def test_a_slip_in_the_row_of_a_great_heap(tmp_path: Path) -> None:
    ballot, times = HEAPS[0]
    assert (ballot, "T888" in said(tmp_path, heaps())) == ("○○○○○○○××", False)
    for slip in ((*"○○○○○○", "", *"××"), "×××××××○○", ("", *ballot[:-1])):
        assert "T888" in said(tmp_path, heaps((*slip, times)))


def test_a_heap_whose_size_is_what_the_others_leave(tmp_path: Path) -> None:
    ballot, times = HEAPS[0]
    assert "减出来的" in said(tmp_path, heaps((*ballot, "=120-SUM(J3:J99)")), [times])
    assert "减出来的" in said(tmp_path, heaps((*ballot, f"=120-{120 - times}")), [times])
    assert "减出来的" not in said(tmp_path, heaps((*ballot, f"={times + 1}-1")), [times])


@pytest.mark.parametrize(
    ("starts", "off", "words"), [((0, 40, 80), 0, ""), ((0, 40, 0), 0, "加了两遍"), ((0, 40, 80), 1, "F9")]
)
def test_teams_added_up_within_cells(starts: tuple[int, ...], off: int, words: str, tmp_path: Path) -> None:
    teams = [*zip(*(votes(HALL[start : start + 40]) for start in starts), strict=True)]
    shown = [sum(parts) - off for parts in teams]
    told = said(tmp_path, figures(["={}+{}+{}".format(*parts) for parts in teams], [120 - got for got in shown]), shown)
    assert words in told if words else "T857" not in told


def test_a_dragged_approval_shows_in_where_the_overvotes_lie(tmp_path: Path) -> None:
    dragged = [f"{one[:7]}○{one[8]}" if 40 <= at < 62 else one for at, one in enumerate(HALL)]
    assert "集中在这一段" in said(tmp_path, rows(dragged))


def test_honest_halls_have_no_bunches_and_no_odd_heaps() -> None:
    contest = a_contest()
    for seed in range(200):
        hall = random.Random(seed).sample([*a_hall(seed), *["○" * 9] * 7], 127)
        kinds, times = zip(*Counter(hall).items(), strict=True)
        sorted_ = a_box(contest, kinds).repeated(np.array(times))
        assert not [*bunched(a_box(contest, hall), 7), *left_empty(sorted_), *mistyped_heaps(sorted_, contest)]
    rivals = a_contest(1, "AB")
    assert not [*mistyped_heaps(a_box(rivals, ["○×", "×○"]).repeated(np.array([64, 56])), rivals)]


def test_a_tick_beside_a_candidates_figures(tmp_path: Path) -> None:
    head, first, *rest = figures()
    assert "是否退出：√" in said(tmp_path, [(*head, "是否退出"), (*first, "√"), *rest])


def test_answers_that_a_form_has_lettered_get_their_line(tmp_path: Path) -> None:
    sheet = [[{"○": "A.赞成", "×": "B.不赞成"}.get(str(cell), cell) for cell in row] for row in rows()]
    with pytest.raises(AssertionError, match=r'typed = \{ "A.赞成" = "○", "B.不赞成" = "×" \}'):
        said(tmp_path, sheet)


@pytest.mark.parametrize("text", ["承办人", "上报时间", "余下空白", "全文完", "共捌人", "书记签字", "县委组织部"])
def test_the_foot_of_a_list_is_nobody(text: str) -> None:
    assert annotates(text)


@pytest.mark.parametrize(
    ("box", "marks", "words"),
    [("流动", "○" * 9, "都按无效计"), ("无效票", "○" * 9, ""), ("流动", "○" * 6, "可能没有录"), ("流动", "", "")],
)
def test_a_small_box_that_was_never_typed(box: str, marks: str, words: str, tmp_path: Path) -> None:
    typed = rows([*HALL[:110], *(marks or ballot for ballot in HALL[110:])])
    a_workbook(a_folder(tmp_path, names=NAMES, seats=7, present=120) / "会场.xlsx", {"党委委员": typed[:111]})
    a_workbook(tmp_path / f"{box}.xlsx", {"党委委员": [HEAD, *typed[111:]]})
    told = tally("count", "会场.xlsx", f"{box}.xlsx", cwd=tmp_path).err
    assert words in told if words else "T880" not in told


def test_the_file_of_the_rehearsal_counted_in_earnest(tmp_path: Path) -> None:
    edit_settings(a_whole_folder(tmp_path), ("schema = 1", 'schema = 1\nmode = "rehearsal"'))
    assert "T877" not in tally("count", "ballots.xlsx", cwd=tmp_path).err
    edit_settings(tmp_path, ("rehearsal", "official"))
    assert "在演练时就计过" in tally("count", "ballots.xlsx", "--out", "正式", cwd=tmp_path).err


def test_a_report_filled_into_its_blanks_names_no_ballot(tmp_path: Path) -> None:
    assert "T509" not in said(tmp_path, rows(), 报告单=[("收回选票（120）张，其中有效票（120）张，无效票（0）张。",)])


def test_figures_laid_out_otherwise_are_told_the_way_to_a_tally_sheet(tmp_path: Path) -> None:
    head, *people = figures()[:10]
    halves = [(*left, *right) for left, right in zip([head, *people[:5]], [head, *people[5:], ()], strict=True)]
    with pytest.raises(AssertionError, match=r"(?s)左右两栏.*共1处错误"):
        said(tmp_path, [*halves, *figures()[10:]])
    across = [(name, "赞成", got, "", "不赞成", against) for name, got, against in people]
    lines = [(first, *(cell for one in across for cell in one[at::3])) for at, first in enumerate(("组别", "", "一组"))]
    with pytest.raises(AssertionError, match="改排成计票单"):
        said(tmp_path, lines)


def test_what_stands_under_a_tally_sheet_is_nobody(tmp_path: Path) -> None:
    foot = [("其中：超选", 0), ("过半数票数", 61), ("本次选举有效。",), ("总监票人签字：",), ("罗白云",)]
    said(tmp_path, [*figures(), *foot])
    assert "T857" in said(tmp_path, [*figures(), (f"当选人：{'、'.join((*NAMES[:6], NAMES[7]))}",)])
    with pytest.raises(AssertionError, match="T377"):
        said(tmp_path, [*figures(), ("阿依古丽·买买提", 3)])


@pytest.mark.parametrize("noted", [VOTES, OTHERS])
def test_a_second_count_beside_the_first(noted: list[int], tmp_path: Path) -> None:
    first = [("姓名", "得票"), *zip(NAMES, VOTES, strict=True)]
    for sheet in (
        [*first, (), ("复核",), *zip(NAMES[6:8], noted[6:8], strict=True)],
        [("", *NAMES), ("第一遍", *VOTES), ("第二遍", *noted)],
        [("姓名", *NAMES[:5]), ("得票", *noted[:5]), ("姓名", *NAMES[5:]), ("得票", *noted[5:])],
        [("姓名", "赞成人数"), *((name, f"{got}人") for name, got in zip(NAMES, noted, strict=True))],
    ):
        assert ("T857" in said(tmp_path, rows(), 汇总=sheet)) is (noted is OTHERS), sheet
    for foot in ([("合计", *VOTES), ("复核", *[""] * 6, *noted[6:8])], [("○", *noted), ("×", *votes(HALL, "×"))]):
        assert ("T857" in said(tmp_path, [*rows(), *foot])) is (noted is OTHERS)


@pytest.mark.parametrize("noted", [1, 66])
def test_the_total_of_somebody_written_in(noted: int, tmp_path: Path) -> None:
    ballots = [*HALL[:-1], "○○○○○○×××"]
    sheet = [("票号", *NAMES, "另选他人1", "另选他人1符号"), *rows()[1:-1], (120, *ballots[-1], "钱夏至", "○")]
    for foot in (("合计", *votes(ballots), "钱夏至", noted), (f"另选他人：钱夏至{noted}票",)):
        assert ("钱夏至是66票" in said(tmp_path, [*sheet, foot])) is (noted == 66)


@pytest.mark.parametrize("label", ["无效票", "空白票", "赞成票"])
def test_a_heap_that_has_its_size_and_no_marks(label: str, tmp_path: Path) -> None:
    sheet = [(at or "序号", *row) for at, row in enumerate(heaps())]
    assert "这36张没有计入" in said(tmp_path, [*sheet, (label, *[""] * 9, 36)])


def test_a_register_of_void_ballots_that_agrees(tmp_path: Path) -> None:
    register = [("序号", "票号", "无效原因"), (1, 119, "多选"), (2, 120, "有记号"), ("合计", "2张")]
    sheet = [*rows()[:-2], (119, *"○" * 9), (120, *HALL[-1], "有记号")]
    assert "T509" not in said(tmp_path, sheet, 无效票登记=register)
    with pytest.raises(AssertionError, match="T509"):
        said(tmp_path, rows(), 无效票登记=register)


@pytest.mark.parametrize("name", ["汇总", "工作人员", "代表名册"])
def test_a_trial_count_takes_no_sum_and_no_other_list_for_ballots(name: str, tmp_path: Path) -> None:
    ticks = [("姓名", "签到", "领票"), *((who, "√", "√") for who in ("江月明", "柳青青", "罗白云"))]
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": rows(), name: figures() if name == "汇总" else ticks})
    run = tally("count", "ballots.xlsx", "--seats", "7", cwd=tmp_path)
    assert (run.status, "选票120张" in run.out) == (0, True), run.err


def test_a_summary_with_the_names_across_may_leave_its_noughts_out(tmp_path: Path) -> None:
    sheet = [("项目", *NAMES), ("赞成", *VOTES), ("弃权", 0, "/", ""), ("结果", *["当选"] * 7)]
    assert "T857" not in said(tmp_path, rows(), 汇总=sheet)


@pytest.mark.parametrize("name", ["汇总", "二组汇总", "流动票箱合计"])
def test_a_trial_count_speaks_of_a_sum_that_is_of_other_ballots(name: str, tmp_path: Path) -> None:
    late = [*figures(votes(HALL[90:]), votes(HALL[90:], "×"))[:10], ("领回", 30), ("有效", 30), ("无效", 0)]
    a_workbook(tmp_path / "ballots.xlsx", {"Sheet1": rows(HALL[:90]), name: late})
    assert name in tally("count", "ballots.xlsx", "--seats", "7", cwd=tmp_path).err


@pytest.mark.parametrize(
    ("above", "read"), [([("另选他人",), ("姓名", "得票数")], True), ([(), (), ("另选他人",)], False)]
)
def test_a_name_that_another_team_has_too_is_read_or_said(above: Rows, read: bool, tmp_path: Path) -> None:
    def team(ballots: Sequence[str], *more: Sequence[object]) -> Rows:
        cast = [ballot[:8] + "×" for ballot in ballots]
        totals = [("领回", len(cast)), ("有效", len(cast)), ("无效", 0)]
        return [("计票汇总表",), ("组长：",), *figures(votes(cast), votes(cast, "×"))[:10], *totals, *more]

    sheets = {"一组": team(HALL[:70], ("另选他人",), ("钱夏至", 3)), "二组": team(HALL[70:], *above, ("钱夏至", 2))}
    a_workbook(a_folder(tmp_path, names=NAMES, seats=7, present=120) / "ballots.xlsx", sheets)
    run = tally("count", "ballots.xlsx", "--json", cwd=tmp_path)
    assert (run.json["contests"][0]["write_ins"][0]["approve"], "T887" in run.err) == (5 if read else 3, not read)


@pytest.mark.parametrize("void", ["", "有记号"])
def test_void_ballots_set_off_by_a_title_a_note_or_their_numbers(void: str, tmp_path: Path) -> None:
    valid, rest = rows()[:-2], [(*row, void) for row in rows()[-2:]]
    for sheet in (
        [("党委委员（有效票）",), *valid, (), ("党委委员（无效票）",), HEAD, *rest],
        [*valid, *rest, ("注：119、120为无效票",)],
        [*valid, *((f"记号{at}", *row[1:]) for at, row in enumerate(rest, 1))],
    ):
        told = said(tmp_path, sheet)
        assert ("T877" in told or "T885" in told) is (not void), sheet[-3:]


@pytest.mark.parametrize("noted", [VOTES, OTHERS])
def test_a_row_of_crosses_may_leave_a_cell_empty(noted: list[int], tmp_path: Path) -> None:
    assert ("T857" in said(tmp_path, [*rows(), ("反对", "", *(120 - got for got in noted[1:]))])) is (noted is OTHERS)


def test_two_rivals_stand_on_other_lists_too(tmp_path: Path) -> None:
    ballots = [("票号", *NAMES[:2]), *rows(["○×"] * 6 + ["×○"] * 4)[1:]]
    sheets: dict[str, Rows] = {"Sheet1": ballots, "签到": [("姓名", "签到"), *((name, "√") for name in NAMES)]}
    a_workbook(a_folder(tmp_path, names=NAMES[:2], seats=1) / "ballots.xlsx", sheets)
    assert tally("count", "ballots.xlsx", cwd=tmp_path).status == 0


@pytest.mark.parametrize("noted", [VOTES, OTHERS])
def test_one_summary_across_both_committees(noted: list[int], tmp_path: Path) -> None:
    others = ("赵立夏", "吴霜降", "丁芒种")
    second = '[[contest]]\nid = "d"\noffice = "纪委委员"\nseats = 2\ncandidates = "d.xlsx"\n'
    a_folder(tmp_path, names=NAMES, seats=7, present=120, extra=second)
    a_workbook(tmp_path / "d.xlsx", {"纪委委员": [("姓名",), *zip(others)]})
    summary = [("姓名", *NAMES, *others), ("得票", *noted, 120, 120, 0)]
    theirs = [("票号", *others), *rows(["○○×"] * 120)[1:]]
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": rows(), "纪委委员": theirs, "汇总": summary})
    run = tally("count", "ballots.xlsx", cwd=tmp_path)
    assert (run.status, "T857" in run.err) == (0, noted is OTHERS), run.err


@pytest.mark.parametrize(
    ("formula", "words"),
    [
        ("=一组!B2+二组!B2+三组!B2", ""),
        ("=一组!B2+二组!B2+二组!$B$2", "同一格加了两遍：二组!B2"),
        ("=SUM(H2,I2,H2)", "同一格加了两遍：H2"),
        ("=[1]一组!B2+'[2]二 组'!B2", "引用了别的工作簿"),
    ],
)
def test_teams_added_up_from_other_cells(formula: str, words: str, tmp_path: Path) -> None:
    told = said(tmp_path, figures([formula, *VOTES[1:]]), VOTES[:1])
    assert words in told if words else told.count("注意") == 1


@pytest.mark.parametrize(("order", "asked"), [("476530281", True), ("182035674", True), ("746530218", False)])
def test_only_the_names_were_sorted(order: str, asked: bool, tmp_path: Path) -> None:
    sheet = [*figures()]
    sheet[1:10] = [(NAMES[int(at)], *row[1:]) for at, row in zip(order, sheet[1:10], strict=True)]
    assert ("T219" in said(tmp_path, sheet)) == asked


def test_a_cross_filled_in_under_a_filter(tmp_path: Path) -> None:
    filled = [f"{one[:6]}×{one[7:]}" if one[7] == "×" else one for one in HALL]
    assert "都少选了人，又都没有赞成何秋分" in said(tmp_path, rows(filled))


@pytest.mark.parametrize("seed", range(12))
def test_one_team_that_types_only_approvals(seed: int, tmp_path: Path) -> None:
    hall = rows(a_hall(seed))
    named = ((one[0], "、".join(compress(NAMES, map("○".__eq__, one[1:])))) for one in hall[41:81])
    teams: dict[str, Rows] = {"一组": hall[:41], "二组": [("票号", "赞成的候选人"), *named], "三组": [HEAD, *hall[81:]]}
    run = tally("count", a_workbook(a_folder(tmp_path, names=NAMES, seats=7, present=120) / "b.xlsx", teams))
    assert (run.status != 1, "T88" in run.err) == (True, False), run.err


@pytest.mark.parametrize("heading", ["需要", "复点"])
def test_a_table_of_votes_needed_is_no_hand_count(heading: str, tmp_path: Path) -> None:
    table = [("实到", heading), *((present, present // 2 + 1) for present in range(100, 121))]
    assert ("对不上的数" in said(tmp_path, rows(), 其他=table)) == (heading != "需要")
