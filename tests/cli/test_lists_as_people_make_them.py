"""Lists of candidates and rosters with posts over two lines, footnotes, and traces that somebody stands no longer."""

from __future__ import annotations

import json
from collections.abc import Callable
from pathlib import Path

import pytest
from openpyxl import load_workbook
from openpyxl.styles import Font, PatternFill

from building import NAMES, a_folder, a_whole_folder, a_workbook, edit_settings
from running import tally
from tally.domain.kinds import Kind
from tally.domain.offices import leading_office
from trust.same_traces import Rows
from trust.test_same_traces import warned

pytestmark = pytest.mark.long

NINE = ("孙惊蛰", "周谷雨", "王小满", "马立春", "赵立夏", "李清明", "郑小暑", "何秋分", "陈大雪")
LOSER = NINE[-1]


@pytest.mark.parametrize(
    ("post", "leads_as"),
    [
        ("委员、纪委\n书记", None),
        ("纪委（监察办）书记", None),
        ("村党总支 书记", None),
        ("党委副\n书记", "副书记"),
        ("专职副书记", "副书记"),
        ("党委副书记镇长", "副书记"),
        ("镇长 副书记", "副书记"),
        ("委员\n书记", "书记"),
        ("党委 书 记", "书记"),
        ("人大主席（兼）书记", "书记"),
    ],
)
def test_a_post_however_its_cell_is_broken(post: str, leads_as: str | None) -> None:
    assert leading_office(post, ("书记", "副书记"), Kind.DW) == leads_as


def listed(*names: str) -> Rows:
    return [["姓名"], *([name] for name in names)]


def with_a_sheet(title: str, *names: str) -> Callable[[Path], object]:
    return lambda town: a_workbook(town / "candidates.xlsx", {"党委委员": listed(*NINE), title: listed(*names)})


def with_a_cell(heading: str, text: str, people: int = 1) -> Callable[[Path], object]:
    rows = [["姓名", heading], *([name, text * (name in NINE[-people:])] for name in NINE)]
    return lambda town: a_workbook(town / "candidates.xlsx", {"党委委员": rows})


def behind_a_hash(town: Path) -> None:
    edit_settings(town, ("writein_boxes", f'# withdrawn = ["{LOSER}"]\nwritein_boxes'))


def barred(town: Path) -> None:
    others = ([f"钱{name}", ""] for name in ("立冬", "小雪"))
    rows = [["姓名", "处分或措施"], *([name, "留置" * (name == LOSER)] for name in NINE), *others]
    a_workbook(town / "roster.xlsx", {"名册": rows})


FEWER = {
    "a later sheet": (with_a_sheet("党委委员（调整后）", *NINE[:-1]), ["T885"]),
    "a later file": (lambda town: a_workbook(town / "候选人名单（最终）.xlsx", {"名单": listed(*NINE[:-1])}), ["T885"]),
    "a comment": (behind_a_hash, ["T885"]),
    "a text": (lambda town: (town / "说明.txt").write_text(f"{LOSER}同志已退出", "utf-8"), ["T885"]),
    "among honours": (with_a_cell("奖惩", "2020年记三等功；被留置，取消候选人资格"), ["T279"]),
    "in reserve": (with_a_cell("备注", "备用人选"), ["T279"]),
    "of the other committee": (with_a_cell("拟任职务", "纪委委员", 2), ["T281"]),
    "on the roster": (barred, ["T279"]),
    "not saved": (lambda town: (town / "~$candidates.xlsx").touch(), ["T924"]),
    "the team": (with_a_sheet("拟任班子", *NINE[:7]), []),
    "an earlier list": (with_a_sheet("初步人选", *NINE[:-1]), []),
}


@pytest.mark.parametrize("trace", FEWER)
def test_the_margin_is_not_proved_in_silence(trace: str, tmp_path: Path) -> None:
    change, codes = FEWER[trace]
    change(a_folder(tmp_path, names=NINE, seats=7))
    assert warned(tally("verify-margin", cwd=tmp_path)) == codes


@pytest.mark.parametrize(("seats", "said"), [(7, True), (6, False)])
def test_a_loser_who_left_is_asked_about_where_the_margin_needs_him(seats: int, said: bool, tmp_path: Path) -> None:
    town = a_folder(tmp_path, names=NINE, seats=seats)
    behind_a_hash(town)
    rows = [["票号", *NINE], *([number, *"○" * seats, *"×" * (9 - seats)] for number in range(1, 11))]
    a_workbook(town / "ballots.xlsx", {"党委委员": rows})
    runs = (tally("check", "--before", cwd=town), tally("count", "ballots.xlsx", cwd=town))
    assert ["差额就不够了" in run.err for run in runs] == [said, said]


ELECTORS = [f"钱{name}" for name in ("立春", "雨水", "惊蛰", "春分", "清明", "谷雨", "立夏", "小满", "芒种", "夏至")]
WRITTEN_IN = [(*"○○××", ELECTORS[-1], "○")] * 7 + [(*"○○○×", "", "")] * 3


@pytest.mark.parametrize(
    ("note", "sign", "dress", "said"),
    [
        ("注：红字为受留党察看处分人员", "", ("font", Font(color="FF0000")), True),
        ("注：标黄的为预备党员", "", ("fill", PatternFill("solid", fgColor="FFFF00")), True),
        ("注：△为预备党员。", "△", None, True),
        ("注：序号3、10为预备党员", "", None, True),
        ("注：序号1为预备党员", "", None, False),
        ("注：△为女代表；▲为预备党员", "△", None, False),
        ("注：红字为预备党员", "", None, False),
        ("注：1为正式党员，2为预备党员", "2", None, True),
        ("注：1为正式党员，2为预备党员", "1", None, False),
    ],
)
def test_a_footnote_on_the_roster(
    note: str, sign: str, dress: tuple[str, object] | None, said: bool, tmp_path: Path
) -> None:
    rows = [[at, name, sign * (at == 10)] for at, name in enumerate(ELECTORS, 1)]
    roster = a_workbook(
        a_whole_folder(tmp_path, WRITTEN_IN) / "roster.xlsx", {"名册": [["序号", "姓名", "备注"], *rows, [note]]}
    )
    book = load_workbook(roster)
    for cell in book["名册"][11] if dress else ():
        setattr(cell, *dress or ())
    book.save(roster)
    assert ("钱夏至当选；名册里还写着" in tally("count", "ballots.xlsx", cwd=tmp_path).err) == said


@pytest.mark.parametrize(
    ("others", "own", "elected"),
    [("正式代表", "正式代表", True), ("正式", "预备", False), ("中共正式党员", "中共预备党员", False)],
)
def test_a_status_by_its_other_names(tmp_path: Path, others: str, own: str, elected: bool) -> None:
    rows = [[name, own if name == "钱夏至" else others] for name in (*ELECTORS, *["高芒种"] * (not elected))]
    a_workbook(a_whole_folder(tmp_path, WRITTEN_IN) / "roster.xlsx", {"名册": [["姓名", "身份"], *rows]})
    run = tally("count", "ballots.xlsx", "--json", cwd=tmp_path)
    assert ("钱夏至" in str(json.loads(run.out)["contests"][0]["outcome"]["elected"])) == elected


def test_an_observer_on_the_roster_is_not_told_to_pass_for_a_member(tmp_path: Path) -> None:
    rows = [*([name, "正式代表"] for name in ELECTORS), ["高芒种", "列席代表"]]
    a_workbook(a_folder(tmp_path) / "roster.xlsx", {"名册": [["姓名", "身份"], *rows]})
    run = tally("verify-margin", cwd=tmp_path)
    assert (warned(run), "删去这一行" in run.err, "可以填" in run.err) == (["T270"], True, False)


def test_a_roster_that_is_not_read_rightly_has_one_message(tmp_path: Path) -> None:
    roster = a_folder(tmp_path) / "roster.xlsx"
    a_workbook(roster, {"名册": [["姓名", "身份"], *([name, "中共党员"] for name in ELECTORS)]})
    assert warned(tally("verify-margin", cwd=tmp_path)) == ["T270"]
    a_workbook(roster, {"第一代表团": listed(*ELECTORS[:5]), "第二代表团": listed(*ELECTORS[5:])})
    run = tally("verify-margin", cwd=tmp_path)
    assert (warned(run), "第二代表团" in run.err) == (["T272"], True)


@pytest.mark.parametrize("heading", [["不再提名人员"], ["", "后备人选"]])
def test_the_people_below_a_heading_are_not_lost_with_it(heading: list[str], tmp_path: Path) -> None:
    rows = [["序号", "姓名"], *([at, name] for at, name in enumerate(NINE, 1))]
    a_workbook(a_folder(tmp_path, seats=7) / "candidates.xlsx", {"党委委员": [*rows[:-1], heading, rows[-1]]})
    run = tally("verify-margin", cwd=tmp_path)
    assert (run.status, "先把他们从名单里删去" in run.err) == (1, True)


@pytest.mark.parametrize("number", ["11张", '"11"', "１１，", "11（含废票）"])
def test_a_number_behind_a_hash_however_written(number: str, tmp_path: Path) -> None:
    town = a_whole_folder(tmp_path, contest=f"# collected = {number}")
    assert "前面有 #" in tally("count", "ballots.xlsx", cwd=town).err


def test_a_key_in_chinese_is_not_to_be_deleted(tmp_path: Path) -> None:
    assert "是不是想写“withdrawn”" in tally("verify-margin", cwd=a_folder(tmp_path, contest='"退出" = ["丁四"]')).err


@pytest.mark.parametrize(
    ("note", "codes"),
    [
        ("注：加粗的为预备党员", ["T279"]),
        ("第七位已留置", ["T279"]),
        ("钱某已留置", ["T279"]),
        ("注：预备党员没有选举权，未列入", []),
    ],
)
@pytest.mark.parametrize("apart", [False, True])
def test_a_footnote_whose_rows_cannot_be_found(note: str, codes: list[str], apart: bool, tmp_path: Path) -> None:
    rows = [["序号", "姓名"], *([at, name] for at, name in enumerate(ELECTORS, 1))]
    sheets = {"名册": rows, "说明": [[note]]} if apart else {"名册": [*rows, [f"说明：{note}"]]}
    a_workbook(a_folder(tmp_path) / "roster.xlsx", sheets)
    assert warned(tally("verify-margin", cwd=tmp_path)) == codes


def with_a_column(heading: str, usual: str, last: str, above: str = "") -> dict[str, Rows]:
    cells = [*[usual] * (len(ELECTORS) - 2), above or usual, last]
    return {"名册": [["姓名", heading], *map(list, zip(ELECTORS, cells, strict=True))]}


@pytest.mark.parametrize(
    ("sheets", "said"),
    [
        (with_a_column("转正时间", "2011-07-01", "2026.11.21"), True),
        (with_a_column("转正时间", "2026-11-20", "2026-11-20"), False),
        (with_a_column("转正时间", "38534", "38534"), False),
        ({"名册": listed(*ELECTORS), "审查": [["钱夏至", "没有受过党纪处分"]]}, False),
        ({"名册": listed(*ELECTORS), "代表及列席人员住宿": listed(*ELECTORS)}, False),
        (with_a_column("正式党员", "√", ""), True),
        (with_a_column("代表团", "东片", "列席人员"), True),
        (with_a_column("职务", "", "西村村民（群众）"), True),
        (with_a_column("职务", "", "群众工作办主任"), False),
        (with_a_column("备注", "", "", "以下二人为预备党员"), True),
        (with_a_column("备注", "", "", "预备党员"), False),
        ({"名册": [*listed(*ELECTORS), ["注：钱夏至同志尚在预备期"]]}, True),
        ({"名册": [*listed(*ELECTORS), ["填表人：钱夏至"]]}, False),
        ({"名册": listed(*ELECTORS), "受处分人员": listed("钱夏至")}, True),
        ({"名册": listed(*ELECTORS), "Sheet2": [["已转出党员"], *listed("钱夏至")]}, True),
        ({"名册": listed(*ELECTORS), "签到表": listed(*ELECTORS[:-1])}, False),
        ({"名册": listed(*ELECTORS), "最终": listed(*ELECTORS[:-1], "孙小寒")}, True),
        ({"名册": listed(*ELECTORS[:-1], "钱夏至（群众）")}, True),
    ],
)
def test_what_else_the_roster_says_of_the_elected(sheets: dict[str, Rows], said: bool, tmp_path: Path) -> None:
    a_workbook(a_whole_folder(tmp_path, WRITTEN_IN) / "roster.xlsx", sheets)
    run = tally("count", "ballots.xlsx", cwd=tmp_path)
    assert (run.status, "钱夏至当选；名册里" in run.err) == (0, said)


def test_a_remark_merged_over_two_people(tmp_path: Path) -> None:
    file = a_workbook(a_whole_folder(tmp_path, WRITTEN_IN) / "roster.xlsx", with_a_column("备注", "", "", "预备党员"))
    book = load_workbook(file)
    book["名册"].merge_cells("B10:B11")
    book.save(file)
    assert "钱夏至当选；名册里" in tally("count", "ballots.xlsx", cwd=tmp_path).err


@pytest.mark.parametrize(("last", "said"), [("钱夏至", False), ("孙小寒", True), ("江月明", True)])
def test_an_answer_from_somebody_without_a_vote(last: str, said: bool, tmp_path: Path) -> None:
    people = [["姓名", "身份"], *([name, "正式党员"] for name in ELECTORS), ["孙小寒", "预备党员"]]
    a_workbook(a_folder(tmp_path) / "roster.xlsx", {"名册": people})
    rows = ([f"10:0{at}", who, *"○○○×"] for at, who in enumerate((*ELECTORS[:-1], last)))
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": [["提交时间", "提交者", *NAMES], *rows]})
    run = tally("count", "ballots.xlsx", cwd=tmp_path)
    assert (run.status, "没有选举权，都已计入：11行" in run.err, last in run.err) == (0, said, False)


def test_an_odd_word_among_many_villages(tmp_path: Path) -> None:
    rows = ([at + 1, *"○○○×", "未盖章" if at % 25 == 3 else f"{chr(0x6C40 + at % 34)}河村"] for at in range(100))
    a_workbook(a_folder(tmp_path, present=100) / "a.xlsx", {"党委委员": [["票号", *NAMES, "代表团"], *rows]})
    assert "“未盖章”×4" in tally("count", "a.xlsx", cwd=tmp_path).account


@pytest.mark.parametrize(("file", "people", "status"), [("roster", ELECTORS, 1), ("candidates", NAMES, 0)])
def test_a_list_on_a_hidden_sheet(file: str, people: tuple[str, ...], status: int, tmp_path: Path) -> None:
    sheets = {"党委委员": listed(*people), "最终": listed(*people)}
    book = load_workbook(path := a_workbook(a_whole_folder(tmp_path) / f"{file}.xlsx", sheets))
    book["党委委员"].sheet_state = "hidden"
    book.save(path)
    run = tally("count", "ballots.xlsx", cwd=tmp_path)
    assert (run.status, warned(run)) == (status, ["T317"])


@pytest.mark.parametrize(
    ("heading", "text", "said"),
    [
        ("奖惩", "开除党籍", True),
        ("现实表现", "被逮捕", True),
        ("拟任职务", "不提名", True),
        ("简历", "曾在留置中心工作", False),
    ],
)
def test_a_bar_in_any_column_of_a_candidate(heading: str, text: str, said: bool, tmp_path: Path) -> None:
    with_a_cell(heading, text)(a_folder(tmp_path, names=NINE, seats=7))
    assert ("T279" in warned(tally("verify-margin", cwd=tmp_path))) == said


def test_only_the_bar_is_quoted(tmp_path: Path) -> None:
    sheets = {"名册": listed(*ELECTORS), "变动": [["钱夏至", "住院，电话13800000000", "已立案"]]}
    a_workbook(a_whole_folder(tmp_path, WRITTEN_IN) / "roster.xlsx", sheets)
    said = tally("count", "ballots.xlsx", "--verbose", cwd=tmp_path).err
    assert ("“立案”" in said, "住院" in said, "13800000000" in said) == (True, False, False)


def test_merged_branches_hide_no_remark(tmp_path: Path) -> None:
    rows = [[name, "机关支部" * (at == 4), "已被留置" * (at == 9)] for at, name in enumerate(ELECTORS)]
    file = a_workbook(a_whole_folder(tmp_path, WRITTEN_IN) / "roster.xlsx", {"名册": [["姓名", "支部", "备注"], *rows]})
    book = load_workbook(file)
    book["名册"].merge_cells("B6:B11")
    book.save(file)
    said = tally("count", "ballots.xlsx", cwd=tmp_path).err
    assert ("已被留置" in said, "机关支部" in said) == (True, False)


def test_a_notice_of_correction_is_no_usual_paper(tmp_path: Path) -> None:
    (a_whole_folder(tmp_path) / "更正通知.txt").write_text("二组把丙三和丁四两列录反了", encoding="utf-8")
    assert "更正通知.txt" in tally("count", "ballots.xlsx", cwd=tmp_path).err
