"""A correction that elects somebody else is named, whatever its file is called and whichever command comes next."""

from __future__ import annotations

import os
from collections.abc import Sequence
from pathlib import Path

import pytest

from building import a_folder, a_whole_folder, a_workbook, ballot_rows
from running import tally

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


def test_rulings_in_a_workbook_of_any_name(town: Path) -> None:
    rows = [["选票类别", "票号", "列", "认定为", "裁定人", "理由"], ["党委委员", "1", "", "无效", "罗白云", "破损"]]
    a_workbook(town / "意见.xlsx", {"裁定": rows})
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
