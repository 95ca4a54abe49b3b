"""Forms as offices draw them up: titles, feet, pages and recounts. What agrees with the ballots passes in silence."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from building import a_folder, a_workbook, edit_settings
from cli.test_slips_and_their_twins import HALL, HEAD, NAMES, OTHERS, VOTES, Rows, figures, rows, said
from running import tally

pytestmark = pytest.mark.long


def counted(folder: Path, **sheets: Rows) -> str:
    a_workbook(a_folder(folder, names=NAMES, seats=7, present=120) / "ballots.xlsx", sheets)
    return tally("count", "ballots.xlsx", cwd=folder).err


@pytest.mark.parametrize(
    "line",
    [
        "县委换届指导组（签字）：",
        "监票人（3人）|江月明|高山|方圆",
        "||2026|年|12|月|28|日",
        "发出选票|120|张|收回选票|120|张",
        "注：收回的选票等于或少于发出的选票，选举有效；多于发出的选票，选举无效，应重新选举。",
        "注：得赞成票超过实到会有选举权人数一半的始得当选。本表涂改无效。",
    ],
)
def test_a_usual_foot(line: str, tmp_path: Path) -> None:
    assert "注意" not in said(tmp_path, [*rows(), line.split("|")])


def test_names_above_the_headings_a_ticked_total_and_a_list_of_who_came(tmp_path: Path) -> None:
    sheet = [("候选人：", *NAMES), *rows(), ("电脑合计", *VOTES), ("核对", *"√" * 9)]
    assert "注意" not in said(tmp_path, sheet, 签到=[("姓名", "上午", "下午"), *((name, "√", "√") for name in NAMES)])


@pytest.mark.parametrize(
    "title",
    [
        "类别：|无效票",
        "□有效票 ☑无效票",
        "无效票||监票人：江月明",
        "预 选 计 票 表",
        "计票表（列席）",
        "☑有效票 □无效票",
    ],
)
def test_a_title_speaks_from_any_row(title: str, tmp_path: Path) -> None:
    last = [("附件2",), ("换届选举",), ("计票表",), title.split("|"), HEAD, *rows()[117:]]
    assert ("T877" in counted(tmp_path, 会场=rows()[:117], Sheet2=last)) is not title.startswith("☑")


@pytest.mark.parametrize("slip", [False, True])
def test_a_slip_that_runs_over_pages(slip: bool, tmp_path: Path) -> None:
    typed = rows([f"{one[:6]}×{one[7:]}" if slip and 40 <= at < 70 else one for at, one in enumerate(HALL)])
    pages = {f"第{page + 1}页": [HEAD, *typed[1 + 10 * page : 11 + 10 * page]] for page in range(12)}
    assert ("拖下来" in counted(tmp_path, **pages)) is slip


@pytest.mark.parametrize("form", range(4))
@pytest.mark.parametrize("got", [VOTES, OTHERS])
def test_a_recount_of_the_close_two(form: int, got: list[int], tmp_path: Path) -> None:
    two = [*zip(NAMES, got, strict=True)][6:8]
    forms: list[Rows] = [
        [(" ".join(f"{name}{votes}" for name, votes in two),)],
        [("姓名", "反对"), *((name, 120 - votes) for name, votes in two)],
        [("姓名", "甲", "乙", "丙"), *((name, 25, 24, votes - 49) for name, votes in two)],
        [(f"选{name}的", votes) for name, votes in two],
    ]
    assert ("T857" in said(tmp_path, rows(), 复核=forms[form])) is (got is OTHERS)


@pytest.mark.parametrize("sheet", ["有效票", "党委委员"])
def test_too_many_choices_among_the_valid_ballots(sheet: str, tmp_path: Path) -> None:
    slips = [at for at, one in enumerate(HALL) if one[6:8] == "○×"][::9][:3]
    typed = [f"{one[:7]}○{one[8:]}" if at in slips else one for at, one in enumerate(HALL)]
    assert ("却选得过多" in counted(tmp_path, **{sheet: rows(typed)})) is (sheet == "有效票")


@pytest.mark.parametrize("others_too", [False, True])
def test_circles_where_a_blank_approves(others_too: bool, tmp_path: Path) -> None:
    typed = [[sign.replace("○", "") for sign in one] for one in HALL]
    for one in [one for one in typed if not one[6]][::9][:4]:
        one[6], one[0] = "○", "○" if others_too else one[0]
    edit_settings(a_folder(tmp_path, names=NAMES, seats=7, present=120), ('"L1"', '"L3"'))
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": [HEAD, *((at, *one) for at, one in enumerate(typed, 1))]})
    assert ("把赞成录成了○" in tally("count", "ballots.xlsx", cwd=tmp_path).err) is not others_too


def test_a_choice_left_open_stops_no_count_that_does_not_need_it(tmp_path: Path) -> None:
    said(tmp_path, rows())
    file = tmp_path / "election.toml"
    text = re.sub("writein_unmarked.*\n", "", file.read_text("utf-8"))
    file.write_text(text.replace("[method]", '[method]\nwritein_unmarked = ""'), "utf-8")
    assert tally("count", "ballots.xlsx", "--out", "a", cwd=tmp_path).status == 0
    a_workbook(
        tmp_path / "ballots.xlsx",
        {"党委委员": [("票号", *NAMES, "另选他人1", "另选他人1符号"), *rows()[2:], (1, *"×" * 9, "钱夏至")]},
    )
    assert "writein_unmarked" in tally("count", "ballots.xlsx", "--out", "b", cwd=tmp_path).err


@pytest.mark.parametrize("order", [NAMES, NAMES[::-1]])
def test_a_second_team_with_names_of_its_own(order: tuple[str, ...], tmp_path: Path) -> None:
    sheet = [("姓名", "赞成", "不赞成", None, "赞成", "不赞成")]
    people = [(name, 40, 20, other, 41, 19) for name, other in zip(NAMES, order, strict=True)]
    assert ("次序却与左边的不同" in counted(tmp_path, 党委委员=[*sheet, *people])) is (order is not NAMES)


def test_a_numbered_table_of_those_written_in(tmp_path: Path) -> None:
    own = figures([VOTES[0] - 2, *VOTES[1:]], [122 - VOTES[0], *(120 - got for got in VOTES[1:])])
    said(tmp_path, [*own, ("另选他人",), ("序号", "姓名", "得票数"), (1, "钱夏至", 2)])
    assert re.search(r"钱夏至 +2\b", tally("count", "ballots.xlsx", cwd=tmp_path).out)


def test_a_title_does_not_overrule_the_figures_filled_in(tmp_path: Path) -> None:
    sheet = [("收回120张，有效120张，无效0张",), *figures()[:10], ("领回", 126), ("有效", 126), ("无效", 0)]
    assert "T374" in counted(tmp_path, 党委委员=sheet)


def test_more_tally_sheets_than_any_hall_has(tmp_path: Path) -> None:
    assert "多于500份" in counted(tmp_path, 党委委员=[*figures()[:2], ()] * 501)


@pytest.mark.parametrize("label", ["填表人：", "填表人：罗白云"])
def test_a_signature_below_its_label_proves_no_margin_in_silence(label: str, tmp_path: Path) -> None:
    names = [(name,) for name in ("姓名", *NAMES[:8], label, NAMES[8])]
    a_workbook(a_folder(tmp_path, names=NAMES, seats=7) / "candidates.xlsx", {"党委委员": names})
    assert ("像是签名" in tally("verify-margin", cwd=tmp_path).err) is label.endswith("：")


@pytest.mark.parametrize("one_more", [False, True])
def test_five_hundred_piles_are_the_most_of_a_whole_file(one_more: bool, tmp_path: Path) -> None:
    more = {"Sheet2": figures()} if one_more else {}
    assert ("多于500份" in counted(tmp_path, Sheet1=[*figures(), ()] * 500, **more)) is one_more
