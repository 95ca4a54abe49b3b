"""One slip that two checks see is told once, and what every congress does is no remark."""

from __future__ import annotations

import re
from pathlib import Path
from random import Random

import pytest

from building import NAMES, TEN, a_box, a_contest, a_folder, a_whole_folder, a_workbook, ballot_rows
from running import tally
from tally.counting.slips.given_up import beyond_the_name

pytestmark = pytest.mark.long
STEPS = ("奏国歌", "宣读选举办法", "通过监票人名单", "检查票箱并加封", "分发选票", "休息五分钟", "宣布选举结果")


@pytest.mark.parametrize(("rightly", "decides"), [(5, True), (3, False)])
def test_a_second_spelling(rightly: int, decides: bool, tmp_path: Path) -> None:
    names = [*["钱晚情"] * 2, *["钱晚晴"] * rightly, *["孙立冬"] * (5 - rightly)]
    marks = ["×○○×"] * 3 + ["○×○×"] + ["○○××"] * 3
    a_whole_folder(tmp_path, [*((*row, name, "○") for row, name in zip(marks, names, strict=True)), *TEN[:2], "○○××"])
    said = tally("count", "ballots.xlsx", cwd=tmp_path).err
    assert (said.count("T269"), "与另一个姓名相近" in said, "当选人就不同" in said) == (1, True, decides)


def test_one_total_that_is_not_the_votes(tmp_path: Path) -> None:
    names = (*NAMES, "戊五", "己六")
    votes = zip(names, (58, 57, 50, 40, 37, 35), (58, 57, 50, 40, 34, 35), strict=True)
    rows = [
        ("候选人姓名", "赞成", "不赞成", "弃权", "合计"),
        *((who, got, 60 - got, 0, sum_) for who, got, sum_ in votes),
    ]
    sheet = [*rows, ("领回", 60), ("有效", 60), ("无效", 0)]
    a_workbook(a_folder(tmp_path, names=names, seats=5, present=60) / "b.xlsx", {"党委委员": sheet})
    said = tally("count", "b.xlsx", cwd=tmp_path).err
    assert (said.count("T857"), "E6" in said) == (1, True)


def with_a_log(folder: Path, *steps: str) -> Path:
    log = [("时间", "事项", "记录人"), *((f"10:{10 + at}", step, "小李") for at, step in enumerate(steps))]
    a_workbook(a_folder(folder) / "b.xlsx", {"党委委员": ballot_rows(TEN), "工作记录": log})
    return folder


def test_a_log_of_the_usual_steps(tmp_path: Path) -> None:
    run = tally("count", "b.xlsx", cwd=with_a_log(tmp_path, *STEPS))
    assert (run.status, "T885" in run.err, "工作记录" in run.account) == (0, False, True)


@pytest.mark.parametrize(
    "step", ["未通过选举办法", "重新分发选票", "票箱没有加封", "打印错了重来", "丁四同志表示不参加选举"]
)
def test_a_log_with_a_step_that_is_not_usual(step: str, tmp_path: Path) -> None:
    run = tally("count", "b.xlsx", cwd=with_a_log(tmp_path, *STEPS, step))
    assert ("有1处文字" in run.err, step in run.err) == (True, True)
    assert tally("count", "b.xlsx", "--verbose", cwd=tmp_path).account.count(step) == 1


def test_a_second_spelling_that_is_like_no_name(tmp_path: Path) -> None:
    names = ("前夏至", "钱夏至", "钱夏至")
    a_whole_folder(tmp_path, [*((*"○○××", name, "○") for name in names), *TEN])
    said = tally("count", "ballots.xlsx", cwd=tmp_path).err
    assert (said.count("T269"), "钱夏至" in said) == (1, True)


def test_two_names_exchanged_beside_their_posts(tmp_path: Path) -> None:
    names, posts = (*NAMES, "戊五"), ("镇长", "副镇长", "组织委员", "宣传委员", "武装部长")
    folder = a_folder(tmp_path, names=names, seats=4, present=60)
    a_workbook(folder / "candidates.xlsx", {"党委委员": [("姓名", "单位及职务"), *zip(names, posts, strict=True)]})
    lines = zip((*names[:3], names[4], names[3]), posts, (55, 58, 56, 33, 37), strict=True)
    rows = [("候选人姓名", "单位及职务", "赞成", "不赞成", "弃权"), *((*line, 60 - line[2], 0) for line in lines)]
    a_workbook(folder / "b.xlsx", {"党委委员": [*rows, ("领回", "", 60), ("有效", "", 60), ("无效", "", 0)]})
    assert tally("count", "b.xlsx", cwd=folder).err.count("T219") == 1


@pytest.mark.parametrize(("at_first", "given_up"), [([], True), ([("钱夏至", "")], False)])
def test_a_name_whose_sign_was_typed_only_later(at_first: list[tuple[str, str]], given_up: bool) -> None:
    written = [("○○××", [] if at % 3 else [("钱夏至", "○")] if at > 60 else at_first) for at in range(120)]
    assert any(beyond_the_name(a_box(a_contest(3, "ABCD"), written))) == given_up


def test_attendance_below_the_ballots(tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path) / "b.xlsx", {"党委委员": [*ballot_rows(TEN), (), ("实到代表", 12)]})
    run = tally("count", "b.xlsx", cwd=tmp_path)
    assert (run.status, "T878" in run.err, "T343" in run.err) == (0, True, False)


@pytest.mark.parametrize("unit", ["票", " 票"])
def test_votes_with_their_unit_and_nothing_else(unit: str, tmp_path: Path) -> None:
    rows = [("序号", "姓名", "得票数"), *((at, name, f"{10 - at}{unit}") for at, name in enumerate(NAMES, 1))]
    run = tally("count", a_workbook(a_folder(tmp_path) / "b.xlsx", {"党委委员": rows}), "--json", cwd=tmp_path)
    assert [one["code"] for one in run.json["problems"] if one["severity"] == "error"] == ["T319"]


@pytest.mark.parametrize("name", ["更正后", "未改完"])
def test_a_file_with_a_telling_name_that_elects_others(name: str, tmp_path: Path) -> None:
    a_workbook(a_whole_folder(tmp_path) / f"{name}.xlsx", {"党委委员": ballot_rows([*TEN[6:9], *TEN[3:]])})
    said = tally("count", "ballots.xlsx", cwd=tmp_path).err
    assert (said.count("T873"), "当选人不同" in said) == (1, True)


@pytest.mark.parametrize("at", [1, 2, 4])
def test_a_cell_inserted_among_the_headings(at: int, tmp_path: Path) -> None:
    head, *rows = ballot_rows([(*"○○××", "钱夏至", "○"), *TEN[1:]])
    a_workbook(a_folder(tmp_path) / "b.xlsx", {"党委委员": [(*head[:at], "", *head[at:]), *rows]})
    said = tally("count", "b.xlsx", cwd=tmp_path).err
    assert (said.count("错误 T"), f"T330  b.xlsx › 党委委员 › {'ABCDE'[at]}1" in said) == (1, True)


def test_a_further_column_of_marks_has_moved_no_heading(tmp_path: Path) -> None:
    rows = [(row[0], "○" * (at > 0), *row[1:]) for at, row in enumerate(ballot_rows(TEN))]
    said = tally("count", a_workbook(a_folder(tmp_path) / "b.xlsx", {"党委委员": rows}), cwd=tmp_path).err
    assert ("T334" in said, "T330" in said) == (True, False)


def test_a_cell_inserted_above_the_names(tmp_path: Path) -> None:
    turned = [*zip(*ballot_rows(TEN, ("姓名", *NAMES, "备注")), strict=True)]
    rows = [(head, *row[1:]) for head, row in zip(("", "姓名", *NAMES), turned, strict=True)]
    said = tally("count", a_workbook(a_folder(tmp_path) / "b.xlsx", {"党委委员": rows}), cwd=tmp_path).err
    assert (said.count("错误 T"), "向下错了一行" in said) == (1, True)


def test_a_counted_file_that_is_called_unfinished(tmp_path: Path) -> None:
    for name, warned in (("录完了", False), ("未改完", True), ("不要这个", True)):
        file = a_workbook(a_folder(tmp_path / name) / f"{name}.xlsx", {"党委委员": ballot_rows(TEN)})
        assert ("T885" in tally("count", file).err) == warned


def test_one_name_far_below_a_list(tmp_path: Path) -> None:
    people = ("王小满", "周谷雨", "马立春", "孙惊蛰", "陈大雪")
    listed = [(at, name, "男", "副镇长") for at, name in enumerate(people, 1)]
    rows = [("序号", "姓名", "性别", "单位及职务"), *listed, *[()] * 3, ("", "郑小暑", "男", "副镇长")]
    a_workbook(a_folder(tmp_path, seats=5) / "candidates.xlsx", {"党委委员": rows})
    assert tally("verify-margin", cwd=tmp_path).err.count("注意") == 1


def test_ballots_called_void_in_a_row(tmp_path: Path) -> None:
    ballots = Random(2).sample(["○○○×"] * 25 + ["○○×○"] * 23, 48)
    void = [(*marks, "", "", "无法辨认") for marks in ("○○×○", "×○○○", "○×○○", "○○×○") * 3]
    said = tally("count", a_whole_folder(tmp_path, [*ballots[:20], *void, *ballots[20:]]) / "ballots.xlsx").err
    assert said.count("票号21—32") == 1


def test_notes_in_the_column_of_hints(tmp_path: Path) -> None:
    notes = ["丙三、丁四录反了" * (at < len(NAMES)) for at in range(len(TEN))]
    rows = ballot_rows(
        [(*one, str(one.count("○")), note) for one, note in zip(TEN, notes, strict=True)],
        ("票号", *NAMES, "已选", "提示"),
    )
    run = tally("count", a_workbook(a_folder(tmp_path) / "b.xlsx", {"党委委员": rows}))
    assert (run.status, re.findall(r"T\d{3}", run.err)) == (0, ["T885"])


def test_a_corrected_file_that_elects_the_same_is_still_named(tmp_path: Path) -> None:
    a_workbook(a_whole_folder(tmp_path) / "更正后.xlsx", {"党委委员": ballot_rows([*TEN[:9], "×○○×"])})
    assert "注意 T873  更正后.xlsx" in tally("count", "ballots.xlsx", cwd=tmp_path).err


def test_other_files_of_one_among_many_elections(tmp_path: Path) -> None:
    (a_whole_folder(tmp_path / "柳溪镇") / "b.pdf").write_bytes(b"%PDF")
    assert tally("count", "--all", tmp_path).account.startswith("柳溪镇 选举目录里还有")
