"""Sheets of attendance, recommendation and appraisal as people keep them: what is not followed is said."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path
from random import Random

import openpyxl
import pytest

from building import a_workbook
from cli.test_delegates_and_units import Rows, with_column
from running import Run, tally
from voting import NAMES, an_election_folder, vote

pytestmark = pytest.mark.long

CHECK_IN = """title = "示例镇党代会"
date = 2026-11-20
rules = "jiceng-2020"
entitled = 9
sheet = "b.xlsx"
[[sitting]]
name = "开幕"
column = "开幕"
[[sitting]]
name = "选举"
column = "选举"
"""
CIRCLE = 'title = "示例"\nunit = "示例镇"\nwhen = 2026-08-21\nbase = "valid"\n{top}\n[circle]\n{circle}\n'
FORTY = "entitled = 40\npresent = 40\nissued = 40\ncollected = 40"
POST = '[form]\nform = "free"\nmarks = "tick"\n{source}\n[[post]]\nid = "a"\noffice = "副镇长"\nseats = 1\n'
SUBJECTS = '[[scale]]\nkind = "member"\ngrades = ["优秀", "称职", "不称职"]\n' + "".join(
    f'[[subject]]\nname = "{name}"\nkind = "member"\n' for name in NAMES[:2]
)
CAME: Rows = [
    ("代表团", "姓名", "类别", "开幕", "选举"),
    *(("一团" if at < 5 else "二团", name, "出席", "到", "到" if at < 8 else "事假") for at, name in enumerate(NAMES)),
]


def run(folder: Path, command: str, settings: str, sheets: Mapping[str, Rows]) -> Run:
    (folder / f"{command}.toml").write_text(settings, encoding="utf-8")
    a_workbook(folder / "b.xlsx", sheets)
    return tally(command, "--format", "txt", cwd=folder)


def checked_in(folder: Path, rows: Rows, settings: str = CHECK_IN) -> Run:
    return run(folder, "checkin", settings, {"签到": rows})


def renamed(row: int, name: str) -> Rows:
    return [(one[0], name, *one[2:]) if at == row else one for at, one in enumerate(CAME)]


@pytest.mark.parametrize(
    "rows",
    [
        [*CAME, ("合计", "", "", 9, 8), ("应到9人，实到8人",), ("复核人：高小寒 2026年11月20日",)],
        with_column(CAME, "备注", "团长", *[""] * 7, "提前离会"),
        with_column(with_column(CAME, "离会时间", "无"), "出生年代", "80年代"),
        renamed(7, f"{NAMES[0]}（二团）"),
        [*CAME, ("列席人员",), ("", "高小寒", "列席", "到", "到"), (), ("会务组：高山", "", "核对人：林青")],
        with_column([*CAME[:-1], (*CAME[-1][:4], "到")], "备注", "下午回村处理火情"),
        [(*row[:2], "正式代表", *row[3:]) if at else row for at, row in enumerate(CAME)],
    ],
)
def test_a_sound_attendance_sheet(rows: Rows, tmp_path: Path) -> None:
    done = checked_in(tmp_path, rows)
    assert (done.status, "注意" in done.err) == (0, False), done.err


@pytest.mark.parametrize(
    ("rows", "said"),
    [
        (with_column(CAME, "备注", "10:20提前离会"), "没有照它改：F2\n"),
        (with_column(CAME, "备注", "", "由其子代签"), "没有照它改：F3\n"),
        (with_column(CAME, "离会时间", "10:20"), "没有照它改：F2\n"),
        (with_column(CAME, "有无选举权", "有", "无"), "没有照它改：F3\n"),
        (renamed(1, f"{NAMES[0]}（高小寒代）"), "没有照它改：B2\n"),
        ([*CAME, (f"注：{NAMES[0]}同志选举前离会",)], "没有照它改：A11\n"),
        ([*CAME, ("合计", "", "", 9, 7)], "表上写的是7名，逐人数出来是8名"),
        ([("签到表（实到7人）",), *CAME], "表上写的是7名"),
        (with_column(CAME, "选举（复点）", "事假"), "“选举（复点）”一列与读入的“选举”不同"),
        (with_column(CAME, "下午", "事假", *["到"] * 7, "事假"), "“下午”一列也是到会情况"),
        (with_column(CAME, "备注", "下午回村处理火情"), "少1人就不够法定人数，而算作到会的人里有1人写着备注：F2"),
        (renamed(7, NAMES[0]), "各算了两人：第2/8行"),
    ],
)
def test_what_speaks_against_the_number_present(rows: Rows, said: str, tmp_path: Path) -> None:
    done = checked_in(tmp_path, rows)
    assert (done.status, said in done.err, done.err.count("注意")) == (0, True, 1), done.err
    assert not any(name in (tmp_path / "out/checkin.json").read_text(encoding="utf-8") for name in (*NAMES, "高小寒"))


def test_two_sittings_read_one_column(tmp_path: Path) -> None:
    assert (
        "两次清点读的是同一列" in checked_in(tmp_path, CAME, CHECK_IN.replace('column = "选举"', 'column = "开幕"')).err
    )


def test_delegations_merged_downwards_and_a_hidden_row(tmp_path: Path) -> None:
    checked_in(tmp_path, CAME)
    book = openpyxl.load_workbook(tmp_path / "b.xlsx")
    book["签到"].merge_cells("A2:A6")
    book["签到"].row_dimensions[8].hidden = True
    book.save(tmp_path / "b.xlsx")
    done = tally("checkin", "--json", cwd=tmp_path)
    assert [one["present"] for one in done.json["sittings"][1]["delegations"]] == [5, 3]
    assert "T348" in {one["code"] for one in done.json["problems"]}


def test_leave_at_both_sittings_is_no_signature(tmp_path: Path) -> None:
    an_election_folder(tmp_path, 2, NAMES[:3], "entitled = 9\npresent = 8")
    rows = [(*row[:3], row[4], row[4]) if at else row for at, row in enumerate(CAME)]
    a_workbook(tmp_path / "签到.xlsx", {"签到": rows})
    vote(tmp_path, {"党委委员": dict(zip(NAMES, (7, 5, 4), strict=False))}, 8, seats=2)
    assert "T857" not in tally("count", "ballots.xlsx", cwd=tmp_path).err


def recommended(folder: Path, names: Sequence[str]) -> Run:
    slips = Random(1).sample([*names, *[NAMES[1]] * (40 - len(names))], 40)
    settings = CIRCLE.format(top='order = "talk-first"', circle=FORTY) + POST.format(source='slips = ["b.xlsx"]')
    return run(folder, "recommend", settings, {"副镇长": [("票号", "推荐人选1"), *enumerate(slips, 1)]})


def test_a_free_recommendation_with_numbers(tmp_path: Path) -> None:
    assert recommended(tmp_path, [NAMES[0]] * 22).status == 0
    people = tally("recommend", "--json", cwd=tmp_path).json["posts"][0]["people"]
    assert [(one["name"], one["votes"]) for one in people] == [(NAMES[0], 22), (NAMES[1], 18)]


@pytest.mark.parametrize(
    ("one", "other", "code"),
    [
        ("王建国", "王健国", "T269"),
        ("王建国", "王建國", "T269"),
        ("王建国（大）", "王建国（小）", "T512"),
        ("王建国", "王建军", ""),
    ],
)
def test_one_person_or_two(one: str, other: str, code: str, tmp_path: Path) -> None:
    said = recommended(tmp_path, [one] * 17 + [other] * 4).err
    assert [some for some in ("T269", "T512") if some in said] == [code] * bool(code)


@pytest.mark.parametrize(
    ("rows", "said"),
    [
        ([(NAMES[0], 22), (f"{NAMES[0]}同志", 18)], "与另一个姓名相近"),
        ([(NAMES[0], 22), ("其他", 18)], "“其他”不是完整的姓名"),
        ([(NAMES[0], 22, "复核为17票"), (NAMES[1], 18)], "C2“复核为17票”"),
        ([(NAMES[0], 22), (NAMES[1], 18), ("合计", 49)], "合计写的是49，各行加起来是40"),
    ],
)
def test_votes_that_were_counted_by_hand(rows: Rows, said: str, tmp_path: Path) -> None:
    settings = CIRCLE.format(top='order = "talk-first"', circle=f"{FORTY}\nvalid = 40\ninvalid = 0")
    settings += POST.format(source='counts = "b.xlsx"') + "valid = 40\nempty = 0\n"
    assert said in run(tmp_path, "recommend", settings, {"副镇长": [("姓名", "得票数", "备注"), *rows]}).err


def graded() -> list[list[object]]:
    random = Random(2)
    return [[number, *random.choices(("优秀", "称职", "不称职"), k=2), ""] for number in range(1, 41)]


@pytest.mark.parametrize(
    ("rows", "code"),
    [
        ([[*row[:3], "建议旧规定作废"] if row[0] == 3 else row for row in graded()], ""),
        ([*graded(), [], ["录入人：高山", "", "复核人：林青"]], ""),
        ([[*row[:3], "此票作废"] if row[0] == 3 else row for row in graded()], "T885"),
        ([[row[0], *graded()[at % 20][1:]] for at, row in enumerate(graded())], "T322"),
        ([[*row[:2], "", ""] if at >= 35 else row for at, row in enumerate(graded())], "T876"),
        ([[*row[:2], "", ""] if at >= 36 else row for at, row in enumerate(graded())], ""),
    ],
)
def test_appraisal_slips(rows: Rows, code: str, tmp_path: Path) -> None:
    settings = CIRCLE.format(top='slips = ["b.xlsx"]', circle=FORTY) + SUBJECTS
    done = run(tmp_path, "appraise", settings, {"测评": [("票号", *NAMES[:2], "备注"), *rows]})
    assert (done.status, [one for one in ("T885", "T322", "T876") if one in done.err]) == (0, [code] * bool(code))


@pytest.mark.parametrize(("best", "asked"), [(12, True), (11, False)])
def test_two_groups_with_the_same_figures(best: int, asked: bool, tmp_path: Path) -> None:
    settings = CIRCLE.format(top="", circle=f"{FORTY}\nvalid = 40\ninvalid = 0") + SUBJECTS
    settings += "".join(f'[[group]]\nid = "{one}"\nheads = 20\nvalid = 20\ncounts = "b.xlsx#{one}"\n' for one in "AB")
    sheets = {
        group: [("测评对象", "优秀", "称职", "不称职"), (NAMES[0], first, 19 - first, 1), (NAMES[1], 9, 9, 2)]
        for group, first in (("A", 12), ("B", best))
    }
    assert ("T322" in run(tmp_path, "appraise", settings, sheets).err) is asked
