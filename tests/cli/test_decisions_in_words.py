"""What people decided or doubted in words of their own is shown where the count went the other way."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from building import HEADER, NAMES, TEN, a_folder, a_whole_folder, a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long

RULED = ("选票类别", "票号", "候选人", "认定为", "理由", "裁定人")


def said(folder: Path, sheets: dict[str, list[tuple[object, ...]]]) -> str:
    a_workbook(a_folder(folder) / "ballots.xlsx", sheets)
    run = tally("count", "ballots.xlsx", cwd=folder)
    assert run.status in (0, 3), run.err
    return run.err


@pytest.mark.parametrize(
    ("remark", "shown"), [("待裁定", True), ("有一个圈被涂黑", True), ("符号模糊", True), ("多选了一人", False)]
)
def test_doubt_beside_a_ballot_with_one_choice_too_many(tmp_path: Path, remark: str, shown: bool) -> None:
    rows = ballot_rows([("○", "○", "○", "○", remark), *TEN[1:]], ("票号", *NAMES, "备注"))
    assert ("T885" in said(tmp_path, {"党委委员": rows})) == shown


@pytest.mark.parametrize(
    ("remark", "shown"),
    [
        ("已交监票人", True),
        ("暂按无效", True),
        ("三组未交", True),
        ("不算废票", True),
        ("整张涂黑", False),
        ("监票人认定无效", False),
    ],
)
def test_a_ballot_that_is_only_parked_as_void(tmp_path: Path, remark: str, shown: bool) -> None:
    rows = ballot_rows([("", "", "", "", "无法辨认", remark), *TEN[1:]], ("票号", *NAMES, "整票无效", "备注"))
    assert ("T885" in said(tmp_path, {"党委委员": rows})) == shown


@pytest.mark.parametrize(
    ("file", "code"), [("意见.txt", "T885"), ("存疑票处理意见.docx", "T511"), ("选举办法.docx", None)]
)
def test_decisions_in_a_text_beside_the_ballots(tmp_path: Path, file: str, code: str | None) -> None:
    (tmp_path / file).write_text("监票人裁定：票号3、5有记号，整票无效。", encoding="utf-8")
    told = said(tmp_path, {"党委委员": ballot_rows(TEN)})
    assert [one for one in ("T885", "T511") if one in told] == ([code] if code else [])


def test_rulings_are_named_in_the_order_of_the_pile(tmp_path: Path) -> None:
    ruled = [("党委委员", number, "", "无效", "罗白云", "撕破") for number in (10, 3, 9)]
    said(
        tmp_path,
        {"党委委员": ballot_rows(TEN), "裁定": [("选票类别", "票号", "列", "认定为", "裁定人", "理由"), *ruled]},
    )
    assert "已照3条裁定计：票号3、9—10" in tally("count", "ballots.xlsx", cwd=tmp_path).out
    tally("report", "--only", "D22", "--format", "txt", cwd=tmp_path)
    (paper,) = (tmp_path / "out").rglob("*D22*.txt")
    assert re.findall(r"票号(\d+)：", paper.read_text(encoding="utf-8")) == ["3", "9", "10"]


@pytest.mark.parametrize(("last_word", "shown"), [("○", False), ("√", False), ("×", True)])
def test_the_screen_names_the_rulings_and_a_last_word_against_them(tmp_path: Path, last_word: str, shown: bool) -> None:
    ruled = [
        ("选票类别", "票号", "列", "认定为", "裁定人", "理由", "最终"),
        ("党委委员", 1, NAMES[0], "赞成", "罗白云", "清楚", last_word),
    ]
    assert (
        "T885" in said(tmp_path, {"党委委员": ballot_rows([("○×", "○", "○", "×"), *TEN[1:]]), "裁定": ruled})
    ) == shown
    assert "已照1条裁定计：票号1" in tally("count", "ballots.xlsx", cwd=tmp_path).out


@pytest.mark.parametrize("reason", ["× 已涂改，○ 清楚", "应为赞成", "赞成", "以O为准", "X被划掉", "改画○"])
def test_a_reason_for_the_other_sign(tmp_path: Path, reason: str) -> None:
    for read_as in ("赞成", "不赞成"):
        ruled = [
            ("选票类别", "票号", "列", "认定为", "裁定人", "理由"),
            ("党委委员", 1, NAMES[0], read_as, "罗白云", reason),
        ]
        told = said(tmp_path / read_as, {"党委委员": ballot_rows([("○×", "○", "○", "×"), *TEN[1:]]), "裁定": ruled})
        assert ("T885" in told) == (read_as == "不赞成")


@pytest.mark.parametrize("register", [[("票号", "情况", "处理意见"), (1, "签了名", "作废")], [("票号",), (1,)]])
@pytest.mark.parametrize("first", ["○○○×", "○○○○"])
def test_a_register_of_void_ballots_in_a_file_of_its_own(
    tmp_path: Path, register: list[tuple[object, ...]], first: str
) -> None:
    a_workbook(a_whole_folder(tmp_path, [first, *TEN[1:]]) / "无效票登记.xlsx", {"Sheet1": register})
    assert ("T511" in tally("count", "ballots.xlsx", cwd=tmp_path).err) == (first == "○○○×")


@pytest.mark.parametrize(
    ("above", "shown"),
    [
        (("序号", 1, 2, 3, 4), False),
        (("名次", 2, 1, 3, 4), False),
        (("序号", 1, 2, 4, 3), True),
        (("", "", "", NAMES[3], NAMES[2]), True),
    ],
)
def test_another_order_above_the_headings(tmp_path: Path, above: tuple[object, ...], shown: bool) -> None:
    assert ("T219" in said(tmp_path, {"党委委员": [above, *ballot_rows(TEN)]})) == shown


def answers(who: str, names: str, times: list[str]) -> list[tuple[object, ...]]:
    rows = zip(times, names, (*TEN[:-1], "×○○×"), strict=True)
    return [("提交时间", who, *NAMES), *((f"2026/11/20 {time}:00", name, *signs) for time, name, signs in rows)]


@pytest.mark.parametrize("who", ["1、您的姓名：", "代表证编号", "*请填写真实姓名（必填）", "联系电话"])
def test_somebody_who_answered_a_form_twice(tmp_path: Path, who: str) -> None:
    times = [f"9:3{minute}" for minute in range(10)]
    for names in ("ABCDEFGHIJ", "ABCDEFGHIA"):
        a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"党委委员": answers(who, names, times)})
        assert ("T886" in tally("count", "ballots.xlsx", cwd=tmp_path).err) == (names[-1] == "A")


@pytest.mark.parametrize(("first", "shown"), [("9:01", False), ("9:00", True), ("10:09", False), ("10:10", True)])
def test_an_answer_long_before_or_after_the_vote(tmp_path: Path, first: str, shown: bool) -> None:
    times = [first, *(f"9:3{minute}" for minute in range(1, 10))]
    assert ("T886" in said(tmp_path, {"党委委员": answers("姓名", "ABCDEFGHIJ", times)})) == shown


@pytest.mark.parametrize(("sheet", "head", "code"), [("续", [HEADER], "T321"), ("Sheet2", [], "T879")])
def test_ballots_that_go_on_in_another_sheet_are_no_second_election(
    tmp_path: Path, sheet: str, head: list[tuple[object, ...]], code: str
) -> None:
    rows = ballot_rows(TEN * 2)
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": rows[:11], sheet: [*head, *rows[11:]]})
    assert code in tally("count", "ballots.xlsx", "--seats", 3, cwd=tmp_path).err


@pytest.mark.parametrize(
    ("reason", "shown"),
    [("先画圈后改叉", True), ("不算赞成", True), ("先画叉后改圈", False), ("改×为○", False), ("不算弃权", False)],
)
def test_a_reason_that_tells_which_sign_came_last(tmp_path: Path, reason: str, shown: bool) -> None:
    ruled = [RULED, ("党委委员", 1, "丙三", "赞成", reason, "监票人")]
    sheets = {"党委委员": ballot_rows([("○", "○", "○×", "×"), *TEN[1:]]), "裁定": ruled}
    assert ("与认定的不同" in said(tmp_path, sheets)) == shown


def test_a_ruling_on_a_row_of_several_ballots(tmp_path: Path) -> None:
    rows = ballot_rows([(*"○○○×", "4"), (*"○○×○", "6")], ("票号", *NAMES, "张数"))
    ruled = [RULED, ("党委委员", 2, "丙三", "弃权", "看不清", "监票人")]
    a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"党委委员": rows, "裁定": ruled})
    run = tally("count", "ballots.xlsx", cwd=tmp_path)
    assert (run.status, "2/1 至 2/6" in run.err, "没有票号" in run.err) == (1, True, False), run.err


@pytest.mark.parametrize("options", [(), ("--seats", 3)])
def test_what_was_ruled_and_why_stands_beside_the_result(tmp_path: Path, options: tuple[object, ...]) -> None:
    ruled = [RULED, *(("党委委员", number, "丙三", "弃权", "圈很淡", "监票人") for number in (1, 2))]
    sheets = {"党委委员": ballot_rows([("○", "○", "○×", "×")] * 2 + [*TEN[2:]]), "裁定": ruled}
    a_workbook((tmp_path if options else a_folder(tmp_path)) / "ballots.xlsx", sheets)
    out = tally("count", "ballots.xlsx", *options, cwd=tmp_path).out
    assert "票号1—2：丙三认定为弃权（监票人：圈很淡）" in out


@pytest.mark.parametrize(("reason", "shown"), [("应为丙三×、丁四○", True), ("应为丙三○、丁四×", False)])
def test_a_ballot_ruled_valid_for_a_reason_that_corrects_two_cells(tmp_path: Path, reason: str, shown: bool) -> None:
    ruled = [RULED, ("党委委员", 1, "", "有效", reason, "监票人")]
    assert ("T399" in said(tmp_path, {"党委委员": ballot_rows(["○○○×", *TEN[1:]]), "裁定": ruled})) == shown


@pytest.mark.parametrize(("number", "asked"), [(3, True), (2, False), (9, False)])
def test_a_void_ballot_ruled_on_by_the_number_of_its_row(tmp_path: Path, number: int, asked: bool) -> None:
    rows = ballot_rows([TEN[0], (*"○○○×", "", "", "破损"), *["○○○×"] * 8])
    ruled = [RULED, ("党委委员", number, "", "无效", "破损", "监票人")]
    assert ("旁边的票号2录入时已因同一原因无效" in said(tmp_path, {"党委委员": rows, "裁定": ruled})) == asked


@pytest.mark.parametrize(
    ("file", "text", "told"),
    [("rulings.toml", '# [[ruling]]\n# ballot = "8"\n', "ballot = "), ("out/rulings.toml", "", "没有这个文件")],
)
def test_rulings_that_were_not_read(tmp_path: Path, file: str, text: str, told: str) -> None:
    (a_whole_folder(tmp_path) / "out").mkdir()
    (tmp_path / file).write_text(text, encoding="utf-8")
    assert told in tally("count", "ballots.xlsx", cwd=tmp_path).err


@pytest.mark.parametrize(("name", "told"), [("录入表(8号9号不算)", True), ("1号票箱（含废票）", False)])
def test_void_ballots_in_the_name_of_the_file(tmp_path: Path, name: str, told: bool) -> None:
    file = a_workbook(a_folder(tmp_path) / f"{name}.xlsx", {"党委委员": ballot_rows(TEN)})
    assert ("T885" in tally("count", file, cwd=tmp_path).err) == told


@pytest.mark.parametrize(("number", "status"), [(1, 0), (2, 1)])
def test_a_row_of_one_ballot_is_ruled_on_and_one_of_two_is_not(tmp_path: Path, number: int, status: int) -> None:
    rows = ballot_rows([(*"○○○×", "1"), (*"○○×○", "2"), (*"○○○×", "7")], ("票号", *NAMES, "张数"))
    ruled = [RULED, ("党委委员", number, "丙三", "弃权", "看不清", "监票人")]
    a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"党委委员": rows, "裁定": ruled})
    run = tally("count", "ballots.xlsx", cwd=tmp_path)
    assert (run.status, "代表2张票" in run.err) == (status, bool(status)), run.err
