"""Files of another time are not counted without a word: of the vote before, or from before a correction."""

from __future__ import annotations

import os
import shutil
from pathlib import Path
from random import Random

import pytest

from building import HEADER, TEN, a_whole_folder, a_workbook, ballot_rows
from ruling import ruling
from running import tally

pytestmark = pytest.mark.long

RULED = [["选票类别", "票号", "列", "认定为", "裁定人", "理由"], ["党委委员", 4, "", "无效", "罗白云", "破损"]]
OTHERS = ["×○○○"] * 10


def box(seed: int, ballots: int = 80) -> list[str]:
    return Random(seed).choices(["○○○×", "○○×○", "○×○○", "×○○○"], [4, 3, 2, 1], k=ballots)


def typed(path: Path, ballots: list[str]) -> Path:
    return a_workbook(path, {"党委委员": ballot_rows(ballots)})


@pytest.mark.parametrize("named", [["ballots.xlsx"], []])
def test_the_workbook_of_a_void_vote(named: list[str], tmp_path: Path) -> None:
    old, rerun = box(1, 81), tmp_path / "next" / "rerun"
    a_whole_folder(tmp_path, old, present=80)
    os.utime(tmp_path / "ballots.xlsx", (0, 0))
    tally("count", *named, "--collected=81", cwd=tmp_path)
    tally("next", cwd=tmp_path)
    for ballots, said in ((old[1:], True), (box(2, 40) + old[40:80], True), (box(2), False)):
        assert ("T877" in tally("count", typed(rerun / "ballots.xlsx", ballots)).err) == said


@pytest.mark.parametrize(("seed", "said"), [(1, True), (2, False)])
def test_a_pile_typed_once_more_without_its_crosses(seed: int, said: bool, tmp_path: Path) -> None:
    a_whole_folder(tmp_path, box(1, 50), present=100, extra='[input]\nnumbering = "per-file"')
    typed(tmp_path / "more.xlsx", [ballot.replace("×", "_") for ballot in box(seed, 50)])
    assert ("只看赞成" in tally("count", "ballots.xlsx", "more.xlsx", cwd=tmp_path).err) == said
    for name in ("ballots", "more"):
        tally("count", f"{name}.xlsx", "--partial", f"--place={name}", cwd=tmp_path)
    assert ("只看赞成" in tally("merge", *tmp_path.glob("out/*.partial.json"), cwd=tmp_path).err) == said


def test_a_partial_count_of_a_void_vote(tmp_path: Path) -> None:
    tally("count", "ballots.xlsx", "--partial", "--place=一", cwd=a_whole_folder(tmp_path))
    tally("count", "--collected=11", cwd=tmp_path)
    tally("next", cwd=tmp_path)
    assert "T625" in tally("merge", "../../out/一.partial.json", cwd=tmp_path / "next" / "rerun").err


def test_a_revote_typed_over_the_first_vote(tmp_path: Path) -> None:
    old = Random(1).sample(["○○○×", "○○×○", "○×○○", "×○○○"], counts=[29, 29, 10, 11], k=79)
    old.insert(3, "○○○×")
    a_workbook(a_whole_folder(tmp_path, old) / "ballots.xlsx", {"党委委员": ballot_rows(old), "裁定": RULED})
    tally("count", "ballots.xlsx", cwd=tmp_path)
    tally("next", cwd=tmp_path)
    rows = ballot_rows([one[2:] for one in box(2, 30) + old[30:]], ("票号", *HEADER[3:]))
    said = tally("count", a_workbook(tmp_path / "next/revote/a.xlsx", {"党委委员": rows, "裁定": RULED})).err
    assert "张票与上一次投票的 ballots.xlsx" in said
    assert "票号4的裁定" in said


@pytest.mark.parametrize(
    ("lines", "made"),
    [
        (["init 柳溪镇 --from ballots.xlsx --seats 3"], "柳溪镇/ballots.xlsx"),
        (["convert ballots.xlsx a.csv"], "a.csv"),
        ([f"reconcile ballots.xlsx b.xlsx --{how} k.xlsx" for how in ("out", "apply")], "out/agreed.xlsx"),
    ],
)
def test_the_original_is_corrected_and_its_copy_counted(lines: list[str], made: str, tmp_path: Path) -> None:
    a_workbook(a_whole_folder(tmp_path) / "b.xlsx", {"committee": ballot_rows(TEN)})
    for line in lines:
        tally(*line.split(), cwd=tmp_path)
    assert "T873" not in tally("count", tmp_path / made).err
    typed(tmp_path / "ballots.xlsx", OTHERS)
    assert "后来又保存过" in tally("count", tmp_path / made).err


def test_the_original_is_corrected_under_a_new_name_after_the_folder_was_made(tmp_path: Path) -> None:
    os.utime(typed(tmp_path / "ballots.xlsx", TEN), (0, 0))
    tally("init", "柳溪镇", "--from", "ballots.xlsx", "--seats", "3", cwd=tmp_path)
    typed(tmp_path / "ballots-更正.xlsx", OTHERS)
    assert "../ballots-更正.xlsx" in tally("count", "ballots.xlsx", cwd=tmp_path / "柳溪镇").err


@pytest.mark.parametrize("late", ["stick/rulings.toml", "hall/ballots-更正.xlsx", ""])
def test_what_came_after_a_place_was_counted(late: str, tmp_path: Path) -> None:
    tally("count", "ballots.xlsx", "--partial", "--place=一", cwd=a_whole_folder(tmp_path / "stick"))
    shutil.copytree(tmp_path / "stick", tmp_path / "hall", ignore=shutil.ignore_patterns("out", "ballots.xlsx"))
    if late.endswith(".toml"):
        (tmp_path / late).write_text(ruling(1, "", "void"), encoding="utf-8")
    elif late:
        typed(tmp_path / late, OTHERS)
    run = tally("merge", "../stick/out/一.partial.json", cwd=tmp_path / "hall")
    assert (run.status, "T873" in run.err, Path(late).name in run.err) == (0, bool(late), True)


@pytest.mark.parametrize(
    ("first", "said"), [("核定.xlsx", "当选人与上一次计票不同"), ("--collected=11", "沿用了上一次")]
)
def test_counting_all_folders_says_what_became_of_what_one_was_told(first: str, said: str, tmp_path: Path) -> None:
    typed(a_whole_folder(tmp_path) / "核定.xlsx", OTHERS)
    tally("count", first, cwd=tmp_path)
    assert said in tally("count", "--all", tmp_path, "--resume").err


def test_a_place_counts_an_entry_that_was_never_settled(tmp_path: Path) -> None:
    tally("reconcile", "ballots.xlsx", typed(a_whole_folder(tmp_path) / "b.xlsx", OTHERS), cwd=tmp_path)
    assert "T873" in tally("count", "b.xlsx", "--partial", "--place=一", cwd=tmp_path).err


@pytest.mark.parametrize("retyped", [False, True])
def test_a_team_in_the_middle_keeps_its_rows_of_the_first_vote(retyped: bool, tmp_path: Path) -> None:
    old = Random(1).sample(["○○○×", "○○×○", "○×○○", "×○○○"], counts=[45, 45, 15, 15], k=120)
    tally("count", "ballots.xlsx", cwd=a_whole_folder(tmp_path, old))
    tally("next", cwd=tmp_path)
    for at, team in enumerate((box(2, 40), box(3, 40) if retyped else old[40:80], box(4, 40))):
        rows = [(40 * at + number, *one[2:]) for number, one in enumerate(team, 1)]
        a_workbook(tmp_path / f"next/revote/{at + 1}组.xlsx", {"党委委员": [("票号", *HEADER[3:5]), *rows]})
    said = tally("count", "1组.xlsx", "2组.xlsx", "3组.xlsx", cwd=tmp_path / "next/revote").err
    assert ("40张票与上一次投票的" in said) != retyped, said
