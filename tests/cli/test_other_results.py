"""A correction that elects somebody else is named, whatever its file is called and whichever command comes next."""

from __future__ import annotations

import os
import shutil
from collections.abc import Sequence
from pathlib import Path

import pytest
from openpyxl import load_workbook

from building import NAMES, a_folder, a_whole_folder, a_workbook, ballot_rows, edit_settings
from running import tally

pytestmark = pytest.mark.long

CLOSE = ["○○○×"] * 4 + ["○○×○"] * 3 + ["×○○○"] * 2 + ["○×○○"]
TURNED, HARMLESS, TIED = ([first, *CLOSE[1:]] for first in ("○○×○", "○×○×", "○×○○"))
RULING = '[[ruling]]\ncontest="党委委员"\nballot=1\ncolumn=""\nread_as="void"\nby="罗白云"\nreason="破损"\n'
COUNT, REPORT, EXPORT = "count ballots.xlsx", "report --only D11 --format txt", "export --format csv"


def said(folder: Path, line: str) -> str:
    run = tally(*line.split(), cwd=folder)
    assert run.status in (0, 3), run.err
    return run.err


def typed(path: Path, ballots: Sequence[str], rows: slice = slice(None)) -> None:
    heading, *others = ballot_rows(ballots)
    a_workbook(path, {"党委委员": [heading, *others[rows]]})


def long_ago(folder: Path) -> Path:
    for path in folder.rglob("*"):
        os.utime(path, (10**9, 10**9))
    return folder


@pytest.fixture
def town(tmp_path: Path) -> Path:
    said(a_whole_folder(tmp_path / "town", CLOSE), COUNT)
    return long_ago(tmp_path / "town")


def test_a_workbook_of_any_name_that_elects_another(town: Path) -> None:
    typed(town / "小王.xlsx", HARMLESS)
    a_workbook(town / "签到.xlsx", {"签到": [["姓名"], ["罗白云"]]})
    (town / "坏.xlsx").write_bytes(b"PK")
    assert "T873" not in said(town, COUNT)
    typed(town / "小王.xlsx", TURNED)
    for line in (REPORT, "verify", "count --all . --resume", COUNT):
        assert "小王.xlsx" in said(town, line), line
    said(town, "count 小王.xlsx")
    assert "T873" not in said(town, REPORT)


def test_one_teams_workbook_under_another_name(tmp_path: Path) -> None:
    typed(a_folder(tmp_path) / "东.xlsx", CLOSE, slice(5))
    typed(tmp_path / "西.xlsx", CLOSE, slice(5, None))
    typed(tmp_path / "小王.xlsx", TURNED, slice(5))
    assert "小王.xlsx" in said(tmp_path, "count 东.xlsx 西.xlsx")


@pytest.mark.parametrize("name", ["重录.xlsx", "U盘/东.xlsx"])
@pytest.mark.parametrize("rows", [slice(3), slice(9)], ids=["some", "all but one"])
def test_ballots_that_cannot_be_counted_alone(town: Path, name: str, rows: slice) -> None:
    (town / "U盘").mkdir()
    typed(town / name, CLOSE, rows)
    assert "T873" not in said(town, COUNT)
    typed(town / name, TURNED, rows)
    assert name in said(town, COUNT)


def test_an_entry_with_a_slip_is_not_passed_over(town: Path) -> None:
    typed(town / "乙.xlsx", ["○○×q", *CLOSE[1:]])
    assert "乙.xlsx" in said(town, COUNT)


def test_the_files_that_were_pasted_together_and_an_empty_one(town: Path) -> None:
    typed(town / "东.xlsx", CLOSE[:5])
    typed(town / "西.xlsx", CLOSE[5:])
    said(town, "template --out 空.xlsx")
    assert "T873" not in said(town, COUNT)


@pytest.mark.parametrize("how", ["--collected 8", "--seats 3"])
def test_a_box_that_came_late(tmp_path: Path, how: str) -> None:
    typed((tmp_path if "seats" in how else a_folder(tmp_path)) / "ballots.xlsx", CLOSE, slice(8))
    typed(tmp_path / "流动票箱.xlsx", CLOSE, slice(8, None))
    assert "流动票箱.xlsx" in said(tmp_path, f"{COUNT} {how}")


def test_a_place_that_is_not_merged(tmp_path: Path) -> None:
    for name, rows in (("会场", slice(8)), ("流动", slice(8, None))):
        typed(a_folder(tmp_path) / f"{name}.xlsx", CLOSE, rows)
        said(tmp_path, f"count {name}.xlsx --partial --place {name}")
    assert "流动.partial.json" in said(tmp_path, "merge out/会场.partial.json --collected 8")
    assert "没有合并" not in said(tmp_path, "merge out/会场.partial.json out/流动.partial.json")


def test_ballots_that_lack_because_a_place_is_not_merged_get_one_message(tmp_path: Path) -> None:
    for name, rows in (("会场", slice(8)), ("流动", slice(8, None))):
        typed(a_folder(tmp_path) / f"{name}.xlsx", CLOSE, rows)
        said(tmp_path, f"count {name}.xlsx --partial --place {name}")
    run = tally("merge", "out/会场.partial.json", cwd=tmp_path)
    assert (run.status, "错误 T507" in run.err, "注意" in run.err) == (1, True, False)
    assert "→ 流动.partial.json 没有合并" in run.err
    assert tally("merge", "out/会场.partial.json", "--json", cwd=tmp_path).codes == {"T507", "T873"}


def test_another_number_collected_than_the_file_has(town: Path) -> None:
    edit_settings(town, ("seats = 3", "seats = 3\ncollected = 10"))
    assert "T872" not in said(town, f"{COUNT} --collected 10")
    typed(town / "ballots.xlsx", CLOSE, slice(8))
    assert "写的是10张" in said(town, f"{COUNT} --collected 8")


@pytest.mark.parametrize("sheet", ["裁定", "Sheet1"])
def test_rulings_in_a_workbook_of_any_name(town: Path, sheet: str) -> None:
    rows = [["选票类别", "票号", "列", "认定为", "裁定人", "理由"], ["党委委员", "1", "", "无效", "罗白云", "破损"]]
    a_workbook(town / "意见.xlsx", {sheet: rows})
    assert "意见.xlsx" in said(town, COUNT)


def test_a_later_list_of_candidates(town: Path) -> None:
    a_workbook(town / "candidates(1).xlsx", {"党委委员": [["姓名"], ["甲一"]]})
    assert "candidates(1)" in said(town, COUNT)
    (town / "candidates(1).xlsx").replace(town / "candidates.xlsx")
    assert "T698" in said(town, REPORT)


@pytest.mark.parametrize(("how", "named"), [("--out out2", "out2/"), ("--partial --place 一", "一.partial")])
def test_counted_again_into_another_file(town: Path, how: str, named: str) -> None:
    typed(town.parent / "新.xlsx", TURNED)
    said(town, f"count ../新.xlsx {how}")
    assert named in said(town, REPORT)
    said(long_ago(town), "count ../新.xlsx")
    assert "T873" not in said(town, REPORT)


def test_a_correction_and_the_old_file_copied_over_it(town: Path) -> None:
    old = (town / "ballots.xlsx").read_bytes()
    typed(town / "ballots.xlsx", TURNED)
    for line in (f"{EXPORT} --out 公开", "explain 丙三"):
        assert "T698" in said(town, line)
    again = said(town, COUNT)
    assert ("公开/" in again, "T873" in again) == (True, False)
    replaced = next(town.glob("out/replaced/*/result.json")).relative_to(town)
    assert "T691" in said(town, f"{REPORT} {replaced}")
    (town / "ballots.xlsx").write_bytes(old)
    assert "改以前的" in said(town, COUNT)


def test_the_second_entry_corrected_after_the_count(town: Path) -> None:
    typed(town / "乙.xlsx", [ballot.replace("○", "O") for ballot in CLOSE])
    said(town, f"{COUNT} --second 乙.xlsx")
    typed(town / "乙.xlsx", TURNED)
    assert "T698" in said(town, REPORT)


def test_a_ruling_that_got_lost(town: Path) -> None:
    (town / "rulings.toml").write_text(RULING, "utf-8")
    assert "T873" not in said(town, COUNT)
    (town / "rulings.toml").unlink()
    assert "票号1的裁定" in said(town, COUNT)


def test_ballots_sorted_under_a_ruling(town: Path) -> None:
    (town / "rulings.toml").write_text(RULING, "utf-8")
    said(town, COUNT)
    typed(town / "ballots.xlsx", TURNED)
    assert "T511" not in said(town, COUNT)
    typed(town / "ballots.xlsx", sorted(TURNED))
    assert "T511" in said(town, COUNT)


def test_corrections_round_the_vote_before(tmp_path: Path) -> None:
    said(a_whole_folder(tmp_path, TIED), COUNT)
    said(tmp_path, "next")
    revote, settings = tmp_path / "next" / "revote", tmp_path / "election.toml"
    a_workbook(revote / "ballots.xlsx", {"党委委员": [["丙三", "丁四"], *[["○", "×"]] * 10]})
    typed(tmp_path / "小王.xlsx", TURNED)
    assert "../../小王.xlsx" in said(revote, COUNT)
    a_folder(tmp_path, entitled=11)
    assert f"../../{settings.name}" in said(revote, COUNT)
    said(tmp_path, "count 小王.xlsx")
    assert "T453" in tally(*EXPORT.split(), cwd=revote).err


def test_a_correction_that_may_stand_on_the_screen_alone(town: Path) -> None:
    (town / "~$candidates.xlsx").touch()
    assert "T924" in said(town, COUNT)
    (town / "~$candidates.xlsx").rename(town / "~$ballots.xlsx")
    for line in (REPORT, "seal"):
        assert "T924" in said(town, line)


@pytest.mark.parametrize(("name", "ballots"), [("小王.xlsx", ["○○哈○", *CLOSE[1:]]), ("收到/流动.xlsx", CLOSE[:2])])
def test_the_old_record_after_a_refused_recount(town: Path, name: str, ballots: list[str]) -> None:
    (town / "收到").mkdir()
    typed(town / name, ballots)
    assert tally("count", name, cwd=town).status == 1
    assert name in said(town, REPORT)


def test_later_files_that_are_no_other_ballots(town: Path) -> None:
    a_workbook(town / "签到.xlsx", {"党委委员": [["姓名"], *([name] for name in NAMES)]})
    load_workbook(town / "ballots.xlsx").save(town / "留底.xlsx")
    for line in (
        "template --out 空表.xlsx",
        f"{EXPORT} --out 公开",
        "report --format xlsx --out 打印",
        "convert ballots.xlsx 乙.csv",
    ):
        said(town, line)
    assert "T873" not in said(town, REPORT)


@pytest.mark.parametrize(("name", "file"), [("town - 副本", "ballots.xlsx"), ("小王", "改.xlsx")])
def test_a_correction_in_a_copy_of_the_folder(town: Path, name: str, file: str) -> None:
    copy = shutil.copytree(town, town.with_name(name), copy_function=shutil.copy)
    assert "T873" not in said(town, REPORT)
    typed(copy / file, TURNED)
    assert f"../{name}" in said(town, REPORT)
    said(copy, f"count {file}")
    assert "T873" not in said(copy, REPORT)
    settings = copy / "election.toml"
    settings.write_text(settings.read_text("utf-8").replace('title = "', 'title = "邻镇'), "utf-8")
    assert "T873" not in said(town, REPORT)


def test_rulings_thrown_away_after_the_count(town: Path) -> None:
    (town / "rulings.toml").write_text(RULING, "utf-8")
    said(town, COUNT)
    (town / "rulings.toml").unlink()
    assert "T698" in said(town, REPORT)


def test_a_roster_after_the_count_and_its_notes(town: Path) -> None:
    for note, told in (("请假", False), ("预备党员", True), ("关系在外地", True)):
        rows = [["姓名", "情况"], [NAMES[0], note], *([name] for name in NAMES[1:]), ["罗白云", "关系在外地"]]
        a_workbook(town / "roster.xlsx", {"名册": rows + [[f"王{name}"] for name in "东南西北中"]})
        assert "T698" in said(town, REPORT)
        assert said(town, COUNT).count("T279") == told


@pytest.mark.parametrize(
    ("cells", "code", "told"),
    [
        ("A3:A3", '0"（撕毁）"', True),
        ("B3:B3", '@"拿掉"', True),
        ("A3:A3", '"第"0"号"', False),
        ("A2:A11", '"柳溪"000', False),
    ],
)
def test_words_in_a_number_format(tmp_path: Path, cells: str, code: str, told: bool) -> None:
    book = load_workbook(a_whole_folder(tmp_path) / "ballots.xlsx")
    for (cell,) in book.worksheets[0][cells]:
        cell.number_format = code
    book.save(tmp_path / "ballots.xlsx")
    assert ("T805" in said(tmp_path, COUNT)) == told
