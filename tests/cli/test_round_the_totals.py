"""A clerk's own sheet of totals: what stands round the figures, those written in, and figures corrected by hand."""

from __future__ import annotations

from pathlib import Path
from random import Random

import pytest

from building import a_folder, a_workbook
from cli.test_lists_as_people_make_them import listed
from running import Run, tally
from trust.same_traces import Rows
from trust.test_same_traces import warned

pytestmark = pytest.mark.long

PEOPLE = ("王小满", "周谷雨", "马立春", "孙惊蛰", "李清明", "何秋分")
HEAD = ["票号", *PEOPLE, "另选他人1", "另选他人1符号"]


def a_ballot(number: int) -> list[object]:
    chosen = Random(number).sample([*PEOPLE, "钱夏至"], 4)
    return [number, *("○" if name in chosen else "×" for name in PEOPLE), *["钱夏至", "○"] * ("钱夏至" in chosen)]


BALLOTS = [*map(a_ballot, range(1, 61))]
WRITTEN = sum("钱夏至" in row for row in BALLOTS)


def totals(ballots: Rows = BALLOTS) -> Rows:
    return [["姓名", "得票"], *([name, sum(row[at] == "○" for row in ballots)] for at, name in enumerate(PEOPLE, 1))]


def counted(folder: Path, files: dict[str, dict[str, Rows]]) -> Run:
    a_workbook(a_folder(folder, present=60, seats=4) / "candidates.xlsx", {"党委委员": listed(*PEOPLE)})
    for name, sheets in files.items():
        a_workbook(folder / f"{name}.xlsx", sheets)
    run = tally("count", *(f"{name}.xlsx" for name in files if "党委委员" in files[name]), cwd=folder)
    assert run.status != 1, run.err
    return run


def with_totals(folder: Path, sheet: Rows) -> Run:
    return counted(folder, {"ballots": {"党委委员": [HEAD, *BALLOTS], "统计": sheet}})


def doubts(run: Run) -> list[str]:
    return [code for code in warned(run) if code != "T412"]  # no roster vouches for whoever is written in


@pytest.mark.parametrize(
    ("below", "codes"),
    [
        ([["计票人：柳青青", "监票人：江月明"]], []),
        ([["注：16、19号票有记号，监票人认定作废"]], ["T509"]),
        ([["何秋分同志已退出选举"]], ["T885"]),
        ([["无效票号", 16, 19]], ["T885"]),
        ([["选票类别", "票号", "认定为"], ["党委委员", 16, "无效"]], ["T511"]),
        ([HEAD, a_ballot(61), a_ballot(62)], ["T879"]),
        ([["党委委员应选3名"]], ["T878"]),
        ([["党委委员应选4名，纪委委员应选5名"]], []),
    ],
)
def test_what_stands_below(below: Rows, codes: list[str], tmp_path: Path) -> None:
    assert doubts(with_totals(tmp_path, [*totals(), [], *below])) == codes


def test_unknown_words_are_shown_before_the_figures(tmp_path: Path) -> None:
    assert "统计：“等老江回来再说”" in with_totals(tmp_path, [*totals(), *totals(), ["等老江回来再说"]]).account


@pytest.mark.parametrize("more", [0, 3])
@pytest.mark.parametrize("label", [["钱夏至（另选）"], ["另选他人：钱夏至"], ["另选他人"], ["另选他人", "钱夏至"]])
def test_somebody_written_in(label: list[str], more: int, tmp_path: Path) -> None:
    run = with_totals(tmp_path, [*totals(), [*label, WRITTEN + more]])
    assert (f"是{WRITTEN + more}票，录入的是{WRITTEN}票" in run.err, doubts(run)) == (more > 0, ["T857"][:more])


def test_a_committee_that_is_counted_elsewhere_was_not_written_in(tmp_path: Path) -> None:
    assert "T857" not in doubts(with_totals(tmp_path, [*totals(), ["赵立夏", 58], ["吴霜降", 55]]))


@pytest.mark.parametrize("followed", [True, False])
@pytest.mark.parametrize("cell", ["{}改{}", "{}→{}", "{}更正为{}"])
def test_a_figure_corrected_in_its_cell(cell: str, followed: bool, tmp_path: Path) -> None:
    *rows, (name, votes) = totals()
    figures = (int(str(votes)) - 2, votes)[:: 1 if followed else -1]
    assert ("T857" in doubts(with_totals(tmp_path, [*rows, [name, cell.format(*figures)]]))) != followed


@pytest.mark.parametrize("off", [0, 2])
@pytest.mark.parametrize("slip", [True, False])
def test_one_team_counted_again(slip: bool, off: int, tmp_path: Path) -> None:
    *rows, (name, votes) = totals(BALLOTS[:30])
    again = int(str(votes)) - off
    correction: Rows = [["组别", "姓名", "原票数", "更正票数"], ["一组", name, again + 2, again]]
    teams = {"一组": {"党委委员": [HEAD, *BALLOTS[:30]]}, "二组": {"党委委员": [HEAD, *BALLOTS[30:]]}}
    run = counted(tmp_path, {**teams, "复核": {"Sheet1": correction if slip else [*rows, [name, again]]}})
    assert doubts(run) == ["T857"][:off]


RULINGS = ["选票类别", "票号", "列", "认定为", "裁定人", "理由"]


@pytest.mark.parametrize(
    ("notes", "said"),
    [
        (["第17号票裁定为无效票"], False),
        (["17、19号票作废"], True),
        (["纪委17号票作废"], True),
        (["第17号票作废", "何秋分同志已退出选举"], True),
    ],
)
def test_a_note_that_a_ruling_answers(notes: list[str], said: bool, tmp_path: Path) -> None:
    ruled: Rows = [RULINGS, ["党委委员", 17, "", "无效", "罗白云", "有记号"]]
    sheets = {"党委委员": [HEAD, *BALLOTS], "统计": [*totals(), *zip(notes)], "裁定": ruled}
    assert bool({"T509", "T885"} & {*doubts(counted(tmp_path, {"ballots": sheets}))}) == said


@pytest.mark.parametrize(
    ("sheet", "rows"),
    [
        ("裁定", [RULINGS]),
        ("候选人名单", [["姓名", "性别", "单位"], *([name, "男", "党政办"] for name in PEOPLE * 3)]),
        ("计票流程", [["时间", "事项", "经办人"], *([f"9:{at}", "清点", "江月明"] for at in range(10, 30))]),
    ],
)
def test_a_note_is_not_lost_behind_a_table(sheet: str, rows: Rows, tmp_path: Path) -> None:
    run = counted(tmp_path, {"ballots": {"党委委员": [HEAD, *BALLOTS], sheet: [*rows, ["注：有列席人员投的，应剔除"]]}})
    assert "应剔除" in run.account


def test_a_list_of_other_people_stays_off_the_screen(tmp_path: Path) -> None:
    staff = [[f"{surname}立夏", "138-0000-0000", "样板路"] for surname in "赵钱孙李周吴郑"]
    run = with_totals(tmp_path, [*totals(), ["工作人员", "电话", "住址"], *staff])
    assert "138" not in run.account + run.err


def test_a_note_under_totals_that_were_not_named(tmp_path: Path) -> None:
    with_totals(tmp_path, [*totals(), ["16、19号票作废"]])
    assert "作废" in tally("count", "ballots.xlsx#党委委员", cwd=tmp_path).err


@pytest.mark.parametrize(
    ("label", "number", "said"), [("无效", 2, True), ("无效", 0, False), ("收回", 63, True), ("收回", 60, False)]
)
def test_the_numbers_of_the_hall_in_one_teams_workbook(label: str, number: int, said: bool, tmp_path: Path) -> None:
    first = {"党委委员": [HEAD, *BALLOTS[:30]], "统计": [*totals(), [label, number]]}
    run = counted(tmp_path, {"一组": first, "二组": {"党委委员": [HEAD, *BALLOTS[30:]]}})
    assert doubts(run) == ["T857"] * said


@pytest.mark.parametrize(
    ("called", "below", "said"),
    [
        (BALLOTS[:30], [["领回", 30], ["有效", 30], ["无效", 0]], False),
        (BALLOTS[:30], [["有效票", 28]], True),
        (BALLOTS[30:], [], False),
        (BALLOTS[:30], [["无效票", 2]], True),
        (BALLOTS[:30], [["领回", 33]], True),
        ([*BALLOTS[:30], *map(a_ballot, range(61, 67))], [], True),
    ],
)
def test_a_teams_own_hand_count(called: Rows, below: Rows, said: bool, tmp_path: Path) -> None:
    sheet = "二组唱票" if called == BALLOTS[30:] else "唱票"
    first = {"党委委员": [HEAD, *BALLOTS[:30]], sheet: [*totals(called), *below]}
    run = counted(tmp_path, {"一组": first, "二组": {"党委委员": [HEAD, *BALLOTS[30:]]}})
    assert doubts(run) == ["T857"] * said


def test_void_ballots_on_a_sheet_that_was_not_named(tmp_path: Path) -> None:
    with_totals(tmp_path, totals())
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": [HEAD, *BALLOTS], "无效票": [["票号"], [16], [19]]})
    assert "T509" in warned(tally("count", "ballots.xlsx#党委委员", cwd=tmp_path))


def test_a_remark_in_a_roster_stays_off_the_screen(tmp_path: Path) -> None:
    roster = [["姓名", "住址", "备注"], *([name, "样板路"] for name in PEOPLE[1:]), [PEOPLE[0], "样板路", "住院"]]
    roster += ([f"{surname}{name}", "样板路"] for surname in "赵钱孙李周吴郑" for name in ("立夏", "霜降", "寒露"))
    assert "住院" not in counted(tmp_path, {"ballots": {"党委委员": [HEAD, *BALLOTS], "代表名册": roster}}).account


def test_the_number_of_the_hall_beside_a_small_box(tmp_path: Path) -> None:
    hall = {"党委委员": [HEAD, *BALLOTS[:56]], "统计": [*totals(BALLOTS[:56]), ["收回", 60]]}
    assert doubts(counted(tmp_path, {"会场": hall, "流动": {"党委委员": [HEAD, *BALLOTS[56:]]}})) == []
