"""What the program would only assume of an office, a sign or a person is told from the file, or asked."""

from __future__ import annotations

import tomllib
from pathlib import Path

import pytest

from building import a_folder, a_whole_folder, a_workbook, ballot_rows, edit_settings
from cli.test_round_the_totals import BALLOTS, HEAD, PEOPLE
from running import tally
from trust.same_traces import Rows

pytestmark = pytest.mark.long


@pytest.mark.parametrize(("sheet", "kind"), [("纪检委员", "JW"), ("纪工委委员", "JW"), ("出席县党代会代表", "DB")])
def test_the_kind_goes_by_the_sheet(sheet: str, kind: str, tmp_path: Path) -> None:
    a_workbook(tmp_path / "b.xlsx", {sheet: [HEAD, *BALLOTS]})
    tally("init", "柳溪镇", "--from=b.xlsx", "--seats=4", cwd=tmp_path)
    town = tmp_path / "柳溪镇"
    assert tomllib.loads((town / "election.toml").read_text("utf-8"))["contest"][0]["kind"] == kind
    assert tally("count", "b.xlsx", cwd=town).status != 1
    edit_settings(town, (f'"{kind}"', '"DW"'))
    assert f'写成：kind = "{kind}"' in tally("verify-margin", cwd=town).err


def test_a_trial_says_what_it_takes_a_bare_name_for(tmp_path: Path) -> None:
    a_workbook(tmp_path / "b.xlsx", {"党委委员": [HEAD, *([at, *"○○○×××", "钱夏至"] for at in range(1, 9))]})
    said = tally("count", "b.xlsx", "--seats=4", cwd=tmp_path).err
    assert ("writein_unmarked" in said, "本来不计" in said) == (True, False), said


def test_nobody_knows_whether_0_or_2_opposes(tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path) / "b.xlsx", {"党委委员": ballot_rows(["1102"] * 10)})
    assert '"2" = "…"' in tally("count", "b.xlsx", cwd=tmp_path).err


@pytest.mark.parametrize(
    ("last", "people"), [([[7, "陆名"]], 7), ([["", "伍位"], ["", "陈大雪"]], 8), ([["合计", "陆名"]], 6)]
)
def test_six_people_or_somebody_called_lu(last: Rows, people: int, tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path) / "candidates.xlsx", {"党委委员": [["序号", "姓名"], *enumerate(PEOPLE, 1), *last]})
    assert f"候选人{people}名" in tally("verify-margin", cwd=tmp_path).out


def test_nobody_marks_who_has_withdrawn(tmp_path: Path) -> None:
    a_whole_folder(tmp_path, ["○○×_", "○×○_", "○○×_"] * 15, seats=2, contest='withdrawn = ["丁四"]')
    run = tally("count", "ballots.xlsx", cwd=tmp_path)
    assert (run.status, "漏录的格" in run.err) == (0, False), run.err
    assert "丁四（已退出）" in tally("explain", "丁四", cwd=tmp_path).out


@pytest.mark.parametrize(("gone", "asked"), [("何秋分", False), ("李清明", True)])
def test_a_remark_that_was_followed_is_not_asked_about_again(gone: str, asked: bool, tmp_path: Path) -> None:
    rows = [["姓名", "备注"], *([name, "已退出" * (name == "何秋分")] for name in PEOPLE)]
    a_workbook(a_folder(tmp_path, contest=f'withdrawn = ["{gone}"]') / "candidates.xlsx", {"党委委员": rows})
    assert ("T279" in tally("verify-margin", cwd=tmp_path).err) == asked


def test_a_line_pasted_from_a_message_is_no_slip(tmp_path: Path) -> None:
    run = tally("count", "ballots.xlsx", cwd=a_whole_folder(tmp_path, extra='[input] numbering = "per-file"'))
    assert (run.status, "T129" in run.err) == (0, False), run.err


@pytest.mark.parametrize("command", [("count", "b.xlsx"), ("init", "柳溪镇", "--from=b.xlsx")])
@pytest.mark.parametrize(("unchosen", "asked"), [("", 1), ("×", 0)])
def test_a_column_for_somebody_written_in(command: tuple[str, ...], unchosen: str, asked: int, tmp_path: Path) -> None:
    rows = ([*row[:7], "○" if "钱夏至" in row else unchosen] for row in BALLOTS)
    a_workbook(tmp_path / "b.xlsx", {"党委委员": [[*HEAD[:7], "钱夏至"], *rows]})
    assert tally(*command, "--seats=4", cwd=tmp_path).err.count("T281") == asked
