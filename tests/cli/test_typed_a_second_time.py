"""Ballots that were typed twice or never, where the number of rows is right all the same."""

from __future__ import annotations

from pathlib import Path
from random import Random

import pytest

from building import NAMES, TEN, a_folder, a_workbook, ballot_rows
from cli.test_one_cause_among_piles import HEAD, SIX, counted
from cli.test_one_way_on import codes
from running import tally
from typists import VARIED

pytestmark = pytest.mark.long

BOX = [f"○○{ballot}" for ballot in Random(4).choices(VARIED, k=100)]
AGAIN = [*BOX[:5], *BOX[6:12], BOX[99], *BOX[13:19], BOX[98], *BOX[19:25]]  # skipped, mistyped, put in


@pytest.mark.parametrize("piles", [[[*BOX[:75], *AGAIN]], [BOX[:50], [*BOX[50:75], *AGAIN]]], ids=["sheet", "team"])
def test_a_bundle_typed_again_with_slips(piles: list[list[str]], tmp_path: Path) -> None:
    run = counted(tmp_path, *piles)
    assert (codes(run).count("T322"), "第1张起" in run.err) == (1, True)
    settings = tmp_path / "election.toml"
    settings.write_text(f"{settings.read_text('utf-8')}\n{run.err.partition('[input] ')[2].splitlines()[0]}", "utf-8")
    assert "T322" not in codes(tally("count", "票.xlsx", cwd=tmp_path))


def test_the_bundles_as_they_came(tmp_path: Path) -> None:
    assert "T322" not in codes(counted(tmp_path, BOX))


def test_a_team_lacks_and_every_number_was_taken_from_the_rows(tmp_path: Path) -> None:
    head, *rows = ballot_rows(BOX[:40], HEAD)
    for team, first in (("一", 0), ("二", 10), ("四", 30)):
        a_workbook(tmp_path / f"{team}组.xlsx", {"党委委员": [head, *rows[first : first + 10]]})
    files = ["一组.xlsx", "二组.xlsx", "四组.xlsx"]
    tally("init", "样板镇", "--from", *files, "--seats", "5", cwd=tmp_path)
    assert "找不到“三组”" in tally("count", *files, "--collected", "30", cwd=tmp_path / "样板镇").err


def test_two_entries_that_agree_on_reversed_signs(tmp_path: Path) -> None:
    marks = ["○○○○○×"] * 10 + ["×××××○"] * 2 + ["○○○○×○"] * 9
    a_folder(tmp_path, names=SIX, seats=5, present=len(marks))
    a_workbook(tmp_path / "甲.xlsx", {"党委委员": ballot_rows(marks, HEAD)})
    a_workbook(tmp_path / "乙.xlsx", {"党委委员": ballot_rows(marks, (*HEAD, "备注"))})
    run = tally("count", "甲.xlsx", "--second", "乙.xlsx", cwd=tmp_path)
    assert ("双人录入" in run.out, "票号11—12，不赞成的人数正好是应选名额" in run.err) == (True, True)


@pytest.mark.parametrize("words", ["第7号票两格录反", "第7号票有一格录错"])
def test_a_long_note_is_quoted_where_it_corrects(words: str, tmp_path: Path) -> None:
    note = f"说明：本表由计票人照原票逐张录入，赞成画○，不赞成画×，弃权不填。{words}。以上。"
    a_workbook(a_folder(tmp_path) / "票.xlsx", {"党委委员": [*ballot_rows(TEN), [], [note]]})
    assert words in tally("count", "票.xlsx", cwd=tmp_path).err


def test_a_trial_of_one_sheet_names_the_other_once(tmp_path: Path) -> None:
    sheets = {
        "党委委员": ballot_rows(BOX[:20], HEAD),
        "纪委委员": ballot_rows(TEN * 2, ("票号", "冯立夏", "许芒种", "吕处暑", "施寒露")),
    }
    run = tally("count", f"{a_workbook(tmp_path / '票.xlsx', sheets).name}#党委委员", "--seats", "5", cwd=tmp_path)
    assert ([code for code in codes(run) if code in ("T879", "T885")], "没有表头" in run.err) == (["T879"], False)


def test_hundreds_written_in_leave_the_result_on_the_screen(tmp_path: Path) -> None:
    names = [f"{first}{last}" for first in "赵钱孙李周吴郑王" for last in "春夏秋冬山川江河"]
    rows = ballot_rows([(*"○○××", name, "○") for name in names])
    a_workbook(a_folder(tmp_path, names=NAMES, present=64) / "票.xlsx", {"党委委员": rows})
    out = tally("count", "票.xlsx", cwd=tmp_path).out
    assert (sum(name[0] + "　" + name[1] in out for name in names), "另有14人，各得1票或更少" in out) == (50, True)


@pytest.mark.parametrize(
    "note",
    [
        "1号、2号票丙三应为×，丁四应为○，请照此改过来；第6号票没有盖章，整张作废。",
        "丙三和丁四两列填反了，请按相反的算。本表由计票人照原票逐张录入，赞成画○，不赞成画×。多选的选票作废。",
    ],
)
def test_no_correction_gives_way_to_another_sentence(note: str, tmp_path: Path) -> None:
    a_workbook(a_folder(tmp_path) / "票.xlsx", {"党委委员": [*ballot_rows(TEN), [], [note]]})
    [found] = (line for line in tally("count", "票.xlsx", cwd=tmp_path).err.splitlines() if "照它改" in line)
    assert (note[:16] in found, "作废" in found) == (True, True)
