"""Sheets as clerks lay them out by themselves: each is read rightly, or gets one message with a way out that works."""

from __future__ import annotations

import json
from collections.abc import Sequence
from pathlib import Path
from random import Random

import openpyxl
import pytest
from openpyxl.comments import Comment
from openpyxl.styles import Border, Side

from building import NAMES, a_folder, a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long
PLAIN = ("票号", *NAMES)
MARKS = Random(2).sample(["○○○×"] * 22 + ["○○×○"] * 19 + ["○×○○"] * 11 + ["×○○○"] * 8, 60)  # 52, 49, 41, 38
Rows = Sequence[Sequence[object]]


def counted(folder: Path, ballots: Rows, *options: str, legend: str = "L1", **sheets: Rows) -> str:
    settings = a_folder(folder, present=60) / "election.toml"
    settings.write_text(settings.read_text("utf-8").replace("L1", legend), "utf-8")
    a_workbook(folder / "ballots.xlsx", {"党委委员": ballots, **sheets})
    return tally("count", "ballots.xlsx", *options, cwd=folder).err


def codes(said: str) -> list[str]:
    return [line.split()[1] for line in said.splitlines() if line.startswith(("错误 T", "注意 T"))]


def votes(folder: Path) -> list[tuple[int, int, int]]:
    [contest] = json.loads((folder / "out/result.json").read_bytes())["contests"]
    people = {who["name"]: who for who in contest["candidates"]}
    return [(people[name]["approve"], people[name]["oppose"], people[name]["abstain"]) for name in NAMES]


def test_a_heading_in_two_rows_without_a_sign(tmp_path: Path) -> None:
    said = counted(tmp_path, [(*PLAIN, "另选他人"), ("",) * 5 + ("姓名",), *ballot_rows(MARKS, PLAIN)[1:]])
    assert (codes(said), "F1 另选他人1；再删去第2行" in said) == (["T331"], True)


def test_a_row_that_parts_two_delegations_is_said_once(tmp_path: Path) -> None:
    rows = ballot_rows(MARKS, PLAIN)
    assert codes(counted(tmp_path, [*rows[:30], ("第二代表团",), *rows[30:]])) == ["T343"]


def test_only_the_crosses_were_typed(tmp_path: Path) -> None:
    said = counted(tmp_path, ballot_rows([one.replace("○", "_") for one in MARKS], PLAIN))
    assert (codes(said), "选中 B2:E61" in said) == (["T875"], True)


def test_only_those_opposed_are_named_where_the_empty_space_approves(tmp_path: Path) -> None:
    rows = [(number, NAMES[marks.index("×")], "") for number, marks in enumerate(MARKS[1:], 2)]
    first = (1, "", NAMES[MARKS[0].index("×")])
    counted(tmp_path, [("票号", "不赞成的候选人", "弃权的候选人"), first, *rows], legend="L3")
    assert [approve for approve, _, _ in votes(tmp_path)] == [52, 49, 41, 38]
    assert sum(abstain for _, _, abstain in votes(tmp_path)) == 1
    assert tally("verify", cwd=tmp_path).status == 0


def test_only_those_opposed_are_not_enough_where_it_abstains(tmp_path: Path) -> None:
    rows = [(number, NAMES[marks.index("×")]) for number, marks in enumerate(MARKS, 1)]
    assert codes(counted(tmp_path, [("票号", "不赞成的候选人"), *rows])) == ["T330"]
    advised = [(number, f"除{name}外同意") for number, name in rows]
    counted(tmp_path, [("票号", "赞成的候选人"), *advised])
    assert votes(tmp_path) == [(52, 8, 0), (49, 11, 0), (41, 19, 0), (38, 22, 0)]


@pytest.mark.parametrize("turned", [False, True])
@pytest.mark.parametrize(("called", "asked"), [((52, 49, 41, 38), []), ((52, 49, 38, 41), ["T857"])])
def test_a_blackboard_with_one_stroke_sign_a_cell(
    tmp_path: Path, called: Sequence[int], asked: list[str], turned: bool
) -> None:
    board = [
        (name, *"正" * (got // 5), " 一丅下止"[got % 5].strip(), *[""] * (11 - got // 5))
        for name, got in zip(NAMES, called, strict=True)
    ]
    said = counted(tmp_path, ballot_rows(MARKS, PLAIN), 唱票=[*zip(*board, strict=True)] if turned else board)
    assert ([code for code in codes(said) if code == "T857"], "错误" in said) == (asked, False)


@pytest.mark.parametrize(("ticks", "asked"), [("√√√ ", []), ("√√ √", ["T857"])])
def test_the_elected_are_ticked_off(tmp_path: Path, ticks: str, asked: list[str]) -> None:
    result = [("姓名", "当选"), *zip(NAMES, map(str.strip, ticks), strict=True)]
    assert codes(counted(tmp_path, ballot_rows(MARKS, PLAIN), 唱票=result)) == asked


def on_trial(folder: Path, **sheets: Rows) -> tuple[int, list[str]]:
    a_workbook(folder / "ballots.xlsx", sheets)
    result = tally("count", "ballots.xlsx", "--seats", "3", cwd=folder)
    return result.status, codes(result.err)


def test_the_morning_and_the_afternoon_are_one_vote(tmp_path: Path) -> None:
    head, *rows = ballot_rows(MARKS, PLAIN)
    assert on_trial(tmp_path, 上午=[head, *rows[:30]], 下午=[head, *rows[30:]]) == (0, [])


@pytest.mark.parametrize(("heading", "text", "asked"), [("代表团", "列席", ["T877"]), ("代表团", "机关", [])])
def test_ballots_of_guests(tmp_path: Path, heading: str, text: str, asked: list[str]) -> None:
    head, *rows = ballot_rows(MARKS, PLAIN)
    told = [(*row, text if at % 10 == 3 else "农村") for at, row in enumerate(rows)]
    assert on_trial(tmp_path, 党委委员=[(*head, heading), *told])[1] == asked


def test_a_column_for_spot_checks_is_no_candidate(tmp_path: Path) -> None:
    rows = ballot_rows([marks + "○_"[bool(at % 10)] for at, marks in enumerate(MARKS)], (*PLAIN, "查验"))
    assert "T281" in on_trial(tmp_path, 党委委员=rows)[1]


@pytest.mark.parametrize(
    ("heading", "usual", "odd", "asked"),
    [("复核", "√", "", ["T885"]), ("复核", "", "√", []), ("涂改", "", "×", ["T281"])],
)
def test_a_last_column_in_which_two_rows_differ(
    tmp_path: Path, heading: str, usual: str, odd: str, asked: list[str]
) -> None:
    head, *rows = ballot_rows(MARKS, PLAIN)
    told = [(*row, odd if at in (12, 19) else usual) for at, row in enumerate(rows)]
    assert on_trial(tmp_path, 党委委员=[(*head, heading), *told])[1] == asked


@pytest.mark.parametrize("sign", "?？*")
def test_a_query_behind_a_number(tmp_path: Path, sign: str) -> None:
    rows = [(f"13{sign}" if row[0] == 13 else row[0], *row[1:]) for row in ballot_rows(MARKS, PLAIN)]
    assert codes(counted(tmp_path, rows)) == ["T885"]


def test_ballots_set_aside(tmp_path: Path) -> None:
    head, *rows = ballot_rows(MARKS, PLAIN)
    assert on_trial(tmp_path, 一团=[head, *rows[:50]], 存疑票=[head, *rows[50:]])[1] == ["T877"]
    assert codes(counted(tmp_path / "town", [head, *rows], 有记号=[(6,), (11,)])) == ["T885"]


@pytest.mark.parametrize("files", [("党委委员.xlsx", "纪委委员.xlsx"), ("党委委员/票.xlsx", "纪委委员/票.xlsx")])
def test_a_workbook_for_each_committee(tmp_path: Path, files: tuple[str, str]) -> None:
    for file, head in zip(files, (PLAIN, ("票号", "戊五", "己六", "庚七", "丁四")), strict=True):
        (tmp_path / file).parent.mkdir(exist_ok=True)
        a_workbook(tmp_path / file, {"Sheet1": ballot_rows(Random(file).sample(MARKS, 60), head)})
    run = tally("count", *files, "--seats", "3,3", cwd=tmp_path)
    assert (run.status, "【党委委员】" in run.out, "【纪委委员】" in run.out) == (0, True, True), run.err


@pytest.mark.parametrize(("title", "asked"), [("党委委员、纪委委员选举计票表", ["T878"]), ("党委委员选举计票表", [])])
def test_two_offices_over_one_contest(tmp_path: Path, title: str, asked: list[str]) -> None:
    assert on_trial(tmp_path, Sheet1=[(title,), *ballot_rows(MARKS, PLAIN)])[1] == asked


@pytest.mark.parametrize(("addresses", "asked"), [(60, ["T886"]), (2, [])])
def test_a_form_sent_again_from_one_address(tmp_path: Path, addresses: int, asked: list[str]) -> None:
    people = ("王小满", "周谷雨", "何秋分", "陈大雪")
    chosen = ["┋".join(name for name, mark in zip(people, marks, strict=True) if mark == "○") for marks in MARKS]
    rows = [(at + 1, "微信", f"10.1.1.{at % addresses}", chosen[at % 60]) for at in range(62)]
    assert on_trial(tmp_path, Sheet1=[("序号", "来源", "来自IP", "1、党委委员（应选3名）"), *rows])[1] == asked


def test_a_backup_of_the_same_bytes_is_no_other_version(tmp_path: Path) -> None:
    a_workbook(tmp_path / "ballots - 副本.xlsx", {"党委委员": ballot_rows(MARKS, PLAIN)})
    assert codes(counted(tmp_path, ballot_rows(MARKS, PLAIN))) == []


@pytest.mark.parametrize(("name", "asked"), [("1-100号", ["T857"]), ("1-60", []), ("党委4选2", ["T878"]), ("4选3", [])])
def test_what_a_file_is_called(tmp_path: Path, name: str, asked: list[str]) -> None:
    a_workbook(tmp_path / f"{name}.xlsx", {"党委委员": ballot_rows(MARKS, PLAIN)})
    assert codes(tally("count", f"{name}.xlsx", "--seats", "3", cwd=tmp_path).err) == asked


@pytest.mark.parametrize(
    ("reason", "remark", "asked"), [("超选", "选了3人", True), ("超选", "选了4人", False), ("无法辨认", "丁四", True)]
)
def test_a_remark_that_does_not_make_a_ballot_void(tmp_path: Path, reason: str, remark: str, asked: bool) -> None:
    head, *rows = ballot_rows(MARKS, (*PLAIN, "整票无效", "备注"))
    rows[7] = (8, "", "", "", "", reason, remark)
    assert ("T885" in codes(counted(tmp_path, [head, *rows]))) is asked


@pytest.mark.parametrize(
    ("called", "asked"), [((52, 49, 41, 38), []), ((52, 49, 38, 41), ["T857"]), ((9, 8, 5, 7), [])]
)
def test_votes_noted_in_the_list_of_candidates(tmp_path: Path, called: Sequence[int], asked: list[str]) -> None:
    a_workbook(a_folder(tmp_path, present=60) / "ballots.xlsx", {"党委委员": ballot_rows(MARKS, PLAIN)})
    a_workbook(tmp_path / "candidates.xlsx", {"党委委员": [("姓名", "得票"), *zip(NAMES, called, strict=True)]})
    assert codes(tally("count", "ballots.xlsx", cwd=tmp_path).err) == asked


def approved(marks: str) -> list[str]:
    return [name for name, mark in zip(NAMES, marks, strict=True) if mark == "○"]


def test_one_approved_name_in_each_column(tmp_path: Path) -> None:
    rows = [(number, *approved(marks)) for number, marks in enumerate(MARKS, 1)]
    said = counted(tmp_path, [("票号", "第1人", "第2人", "第3人"), *rows])
    assert (codes(said), "共3处错误" in said) == (["T686"], True)
    counted(tmp_path, [("票号", *["党委委员赞成的候选人"] * 3), *rows])
    assert [approve for approve, _, _ in votes(tmp_path)] == [52, 49, 41, 38]


def test_posts_below_the_names(tmp_path: Path) -> None:
    said = counted(tmp_path, ballot_rows(MARKS, ("票号", *(f"{name}\n副镇长" for name in NAMES))))
    assert (codes(said), "› B1" in said, "次序不要动" in said) == (["T330"], True, True)


@pytest.mark.parametrize(("typed", "asked"), [("○○_×", True), ("○○×_", True), ("_○○×", False)])
def test_the_only_empty_cell_decides(tmp_path: Path, typed: str, asked: bool) -> None:
    marks = Random(3).sample(["○○○×"] * 18 + ["○○×○"] * 19 + ["○×○○"] * 11 + ["×○○○"] * 11, 59)  # 48, 48, 40, 41
    marks = [*marks[:30], typed, *marks[30:]] if asked else [*MARKS[:30], typed, *MARKS[31:]]
    assert ("可能是漏录的" in counted(tmp_path, ballot_rows(marks, PLAIN))) is asked


def test_a_few_rows_name_who_was_crossed_out(tmp_path: Path) -> None:
    marks = Random(3).sample(["○○○×"] * 18 + ["○○×○"] * 18 + ["○×○○"] * 11 + ["×○○○"] * 11, 58)
    rows = [*map("、".join, map(approved, marks)), "丁四", "丁四"]
    assert "录成了划掉的人" in counted(tmp_path, [("票号", "赞成的候选人"), *enumerate(rows, 1)])


@pytest.mark.parametrize(
    ("name", "rows", "asked"),
    [
        (
            "候选人名单",
            [("姓名", "性别", "备注"), *((name, "女", "已退出" * (name == "丙三")) for name in NAMES)],
            ["T279"],
        ),
        ("候选人名单", [("姓名", "性别", "备注"), *((name, "女", "新提名") for name in NAMES)], []),
        ("Sheet2", [("丙", 38), ("丁", 41)], ["T857"]),
        ("Sheet2", [("丙", 41), ("丁", 38)], []),
        ("汇总", [("姓名", "得票", "核对"), *zip(NAMES, (52, 49, 41, 38), "√√×√", strict=True)], ["T857"]),
        ("汇总", [("姓名", "得票", "核对"), *zip(NAMES, (52, 49, 41, 38), "√√√√", strict=True)], []),
        ("丙三丁四两列录反了", [], ["T885"]),
    ],
)
def test_another_sheet_of_the_workbook(tmp_path: Path, name: str, rows: Rows, asked: list[str]) -> None:
    a_workbook(a_folder(tmp_path, present=60) / "ballots.xlsx", {"党委委员": ballot_rows(MARKS, PLAIN), name: rows})
    assert codes(tally("count", "ballots.xlsx", cwd=tmp_path).err) == asked


def test_a_red_border_and_a_comment_on_the_sums(tmp_path: Path) -> None:
    sums = [("姓名", "得票"), *zip(NAMES, (52, 49, 41, 38), strict=True)]
    assert codes(counted(tmp_path, ballot_rows(MARKS, PLAIN), 汇总=sums)) == []
    book = openpyxl.load_workbook(tmp_path / "ballots.xlsx")
    book["党委委员"]["D9"].border = Border(top=Side("thick", "FFFF0000"))
    book["汇总"]["B5"].comment = Comment("唱票是42票", "")
    book.save(tmp_path / "ballots.xlsx")
    assert {"T807", "T882"} <= {*codes(tally("count", "ballots.xlsx", cwd=tmp_path).err)}


@pytest.mark.parametrize(("teams", "asked"), [("三", True), ("二", False)])
def test_the_last_team_is_not_there(tmp_path: Path, teams: str, asked: bool) -> None:
    head, *rows = ballot_rows(MARKS, PLAIN)
    for team, own in (("一", rows[:30]), ("二", rows[30:])):
        a_workbook(tmp_path / f"{team}组.xlsx", {"党委委员": [(f"计票表（第{team}组，共{teams}组）",), head, *own]})
    assert ("T878" in tally("count", "一组.xlsx", "二组.xlsx", "--seats", "3", cwd=tmp_path).err) is asked


@pytest.mark.parametrize(
    ("crossed", "close"),
    [((0, 0, 27, 33), True), ((0, 0, 0, 60), False), ((9, 9, 10, 32), False)],  # the last: just under half, far behind
)
def test_only_a_close_result_is_called_close(tmp_path: Path, crossed: Sequence[int], close: bool) -> None:
    marks = ["○" * at + "×" + "○" * (3 - at) for at, times in enumerate(crossed) for _ in range(times)]
    a_workbook(a_folder(tmp_path, present=60) / "ballots.xlsx", {"党委委员": ballot_rows(marks, PLAIN)})
    assert ("差得很少" in tally("count", "ballots.xlsx", cwd=tmp_path).out) is close


@pytest.mark.parametrize(("headings", "names"), [("1、请选出 2、请选出", 3), ("第1轮请选出 第2轮请选出", 1)])
def test_two_questions_are_not_one_list(tmp_path: Path, headings: str, names: int) -> None:
    rows = [
        (at, "、".join(approved(one)[:names]), "、".join(approved(one)[-names:])) for at, one in enumerate(MARKS, 1)
    ]
    assert "T686" in codes(counted(tmp_path, [("票号", *headings.split()), *rows]))


@pytest.mark.parametrize(
    ("foot", "asked"),
    [("组长签字：", False), ("经复核，以上记录与选票一致。", False), ("经复核，以上记录与选票不一致。", True)],
)
def test_what_a_team_writes_below_its_ballots(tmp_path: Path, foot: str, asked: bool) -> None:
    assert bool(codes(counted(tmp_path, [*ballot_rows(MARKS, PLAIN), (), (foot,)]))) is asked


def test_a_team_whose_sheet_is_still_empty(tmp_path: Path) -> None:
    head, *rows = ballot_rows(MARKS, PLAIN)
    assert on_trial(tmp_path, 一组=[head, *rows[:30]], 二组=[head, *rows[30:]], 三组=[])[1] == ["T872"]


@pytest.mark.parametrize(("sheet", "refused"), [("录入", True), ("选票统计表", True), ("纪委委员", False)])
def test_no_paper_elects_to_the_name_of_a_sheet(tmp_path: Path, sheet: str, refused: bool) -> None:
    a_workbook(tmp_path / "b.xlsx", {sheet: ballot_rows(MARKS, PLAIN)})
    assert tally("init", "town", "--from", "b.xlsx", "--seats", "3", cwd=tmp_path).status == 0
    assert tally("count", "b.xlsx", cwd=tmp_path / "town").status == 0
    assert (f"“{sheet}”还没有填好" in tally("report", cwd=tmp_path / "town").err) is refused


@pytest.mark.parametrize(("present", "need"), [((), 31), (("--present", "70"), 36)])
def test_on_trial_half_is_of_those_present_where_they_are_given(
    tmp_path: Path, present: Sequence[str], need: int
) -> None:
    a_workbook(tmp_path / "b.xlsx", {"党委委员": ballot_rows(MARKS, PLAIN)})
    [contest] = json.loads(tally("count", "b.xlsx", "--seats", "3", *present, "--json", cwd=tmp_path).out)["contests"]
    assert (contest["majority"]["need"], contest["majority"]["base"]) == (need, "present" if present else "voted")
