"""A check finds the entry wrong and nobody follows it up; a dry run's rows stay: whoever goes on is told."""

from __future__ import annotations

import json
import random
from collections.abc import Sequence
from pathlib import Path

import pytest
from openpyxl import load_workbook

from building import a_folder, a_workbook
from running import tally
from tally.records.beside.left_open import note_sample

pytestmark = pytest.mark.long

PEOPLE = ("孙惊蛰", "周谷雨", "王小满", "何秋分", "陈大雪")
SEED = "31415926535"
FOR_HE, FOR_CHEN = "○○○○×", "○○○×○"


def box(he: int, chen: int, seed: int = 1) -> list[str]:
    ballots = [*[FOR_HE] * he, *[FOR_CHEN] * chen, *["○○×○○", "○×○○○", "×○○○○"] * 34][:100]
    return random.Random(seed).sample(ballots, 100)


def exchanged(ballots: Sequence[str], most: int = 100) -> list[str]:
    """Give 陈大雪 the first ballots for 何秋分."""
    wrong = [at for at, marks in enumerate(ballots) if marks == FOR_HE][:most]
    return [FOR_CHEN if at in wrong else marks for at, marks in enumerate(ballots)]


def type_in(path: Path, ballots: Sequence[str]) -> Path:
    path.parent.mkdir(exist_ok=True)
    return a_workbook(path, {"党委委员": [("票号", *PEOPLE), *((at, *marks) for at, marks in enumerate(ballots, 1))]})


@pytest.fixture
def town(tmp_path: Path) -> Path:
    return a_folder(tmp_path / "镇", names=PEOPLE, seats=4, present=100, contest="issued = 100\ncollected = 100")


def count(town: Path, ballots: Sequence[str]) -> str:
    type_in(town / "ballots.xlsx", ballots)
    run = tally("count", "ballots.xlsx", cwd=town)
    assert run.status == 0, run.err
    return run.err


def audit(town: Path, papers: Sequence[str], at: Path | None = None) -> int:
    book = load_workbook(sample := at or town / "out" / "audit-sample.xlsx")
    for number, *cells in book["党委委员"].iter_rows(min_row=3):
        for cell, mark in zip(cells, papers[int(str(number.value)) - 1], strict=False):
            cell.value = mark
    book.save(sample)
    return tally("audit", "--seed", SEED, "--check", sample, cwd=town).status


def test_a_sample_that_did_not_pass(town: Path) -> None:
    typed = exchanged(papers := box(80, 5))
    count(town, typed)
    assert tally("audit", "--seed", SEED, cwd=town).status == 0
    assert audit(town, papers) == 1
    for command in (("report", "--format", "txt"), ("verify",), ("check", "--after"), ("count", "ballots.xlsx")):
        assert "抽样核对时有" in tally(*command, cwd=town).err
    assert audit(town, typed) == 0  # it was the sample that was mistyped
    assert "T648" not in tally("verify", cwd=town).err
    assert audit(town, papers) == 1
    assert "T648" not in count(town, papers)
    assert tally("journal", "--check", cwd=town).status == 0


def test_rules_are_checked_on_a_count_whose_ballots_were_corrected(town: Path) -> None:
    count(town, papers := box(44, 40))
    assert "T698" not in tally("check", cwd=town).err
    type_in(town / "ballots.xlsx", exchanged(papers, 4))
    assert ["T698" in tally("check", *when, cwd=town).err for when in ([], ["--after"], ["--before"])] == [1, 1, 0]


def test_a_second_entry_on_a_stick_was_refused(town: Path) -> None:
    stick = type_in(town.parent / "U盘" / "乙.xlsx", papers := box(44, 40))
    count(town, exchanged(papers, 4))
    record = (town / "out" / "result.json").read_bytes()
    assert tally("count", "ballots.xlsx", "--second", stick, cwd=town).status == 1
    assert (town / "out" / "result.json").read_bytes() == record
    assert "与 --second 给的第二份录入不同" in tally("report", "--format", "txt", cwd=town).err
    assert "T873" not in count(town, papers)


@pytest.mark.parametrize(("left", "said"), [(3, True), (0, False)])
def test_some_differences_are_corrected(town: Path, left: int, said: bool) -> None:
    stick = type_in(town.parent / "U盘" / "乙.xlsx", papers := box(44, 40))
    type_in(town / "ballots.xlsx", exchanged(papers, 4))
    assert tally("reconcile", "ballots.xlsx", stick, cwd=town).status == 1
    stick.unlink()
    assert ("改过以后没有再核对" in count(town, exchanged(papers, left))) == said


def test_the_last_rows_of_a_dry_run(town: Path) -> None:
    count(town, dry := box(20, 30, seed=2))
    assert "行与上一次计票的一行行相同" in count(town, box(44, 40)[:75] + dry[75:])


@pytest.mark.parametrize("way", ["all anew", "a few cells", "a third of the rows", "one row moved"])
def test_other_ways_to_count_again(town: Path, way: str) -> None:
    count(town, first := box(20, 30, seed=2))
    other = box(44, 40)
    ways = {"all anew": other, "a few cells": exchanged(first, 4), "a third of the rows": other[:34] + first[34:]}
    assert "T877" not in count(town, ways.get(way, [*first[:20], *first[21:], first[20]]))


@pytest.mark.parametrize("signs", [str.maketrans("○×", "10"), str.maketrans("○×", "○k")], ids=["1 and 0", "unknown"])
@pytest.mark.parametrize("beside", ["更正.txt", "乙/小王.xlsx", ""])
def test_what_stays_behind_a_workbook_that_cannot_be_counted_yet(
    tmp_path: Path, signs: dict[int, int], beside: str
) -> None:
    papers = box(44, 40)
    type_in(tmp_path / "ballots.xlsx", [marks.translate(signs) for marks in exchanged(papers, 4)])
    if beside.endswith(".txt"):
        (tmp_path / beside).write_text("68、71号何秋分、陈大雪录反了", encoding="utf-8")
    elif beside:
        type_in(tmp_path / beside, papers)
    run = tally("init", "会", "--from", "ballots.xlsx", "--seats", 4, cwd=tmp_path)
    assert (run.status, run.err.count("没有复制到选举目录")) == (0, bool(beside)), run.err
    assert "typed = {" not in (tmp_path / "会" / "election.toml").read_text(encoding="utf-8").replace("# typed = {", "")


def test_a_write_ins_own_column_in_ones_and_noughts(tmp_path: Path) -> None:
    ballots = random.Random(1).sample([*["11110"] * 96, *["11101"] * 4], 100)
    type_in(tmp_path / "ballots.xlsx", ballots)
    assert "陈大雪排在最后，只得4票" in tally("init", "会", "--from", "ballots.xlsx", "--seats", 4, cwd=tmp_path).err


def test_a_sample_that_passed_despite_a_difference(town: Path) -> None:
    count(town, box(44, 40))
    record = json.loads((town / "out" / "result.json").read_bytes())
    note_sample(town / "out", record, 1, enough=True)
    assert "T648" not in tally("verify", cwd=town).err


def test_a_readers_sample_leaves_a_sealed_folder_as_it_is(town: Path) -> None:
    count(town, papers := box(80, 5))
    assert [tally(command, cwd=town).status for command in ("report", "seal")] == [0, 0]
    kept = (town / "out" / "journal.jsonl").read_bytes()
    assert tally("audit", "--seed", SEED, cwd=town).status == 0
    assert audit(town, exchanged(papers), town / "audit-sample.xlsx") == 1
    assert (town / "out" / "journal.jsonl").read_bytes() == kept


@pytest.mark.parametrize(("unread", "said"), [(1, True), (5, True), (6, False)])
def test_a_write_ins_own_column_beside_cells_that_nobody_can_read(tmp_path: Path, unread: int, said: bool) -> None:
    ballots = [*["k○○○×"] * unread, *random.Random(1).sample([*["○○○○×"] * 96, *["○○○×○"] * 4], 100)]
    type_in(tmp_path / "ballots.xlsx", ballots)
    run = tally("init", "会", "--from", "ballots.xlsx", "--seats", 4, cwd=tmp_path)
    assert (run.status, "陈大雪排在最后，只得4票" in run.err) == (0, said)


@pytest.mark.parametrize(("mended", "said"), [(1, ""), (4, "结果变了：陈大雪现在当选、何秋分不再当选")])
def test_a_recount_says_who_is_elected_in_place_of_whom(town: Path, mended: int, said: str) -> None:
    count(town, papers := box(44, 40))
    told = count(town, exchanged(papers, mended))
    assert (said in told, "T691" in told) == (True, bool(said))


@pytest.mark.parametrize(("mended", "said"), [(1, False), (4, True)])
def test_a_recount_that_is_written_elsewhere(town: Path, mended: int, said: bool) -> None:
    count(town, papers := box(44, 40))
    type_in(town / "ballots.xlsx", exchanged(papers, mended))
    run = tally("count", "ballots.xlsx", "--out", town.parent / "U盘", cwd=town)
    assert (run.status, "还是上一次的结果，党委委员的当选人与这一次不同：何秋分、陈大雪" in run.err) == (0, said)


def test_a_name_spelt_rightly_is_no_other_winner(town: Path) -> None:
    count(town, papers := box(80, 5))
    people = ("孙惊哲", *PEOPLE[1:])
    a_workbook(town / "candidates.xlsx", {"党委委员": [("姓名",), *zip(people)]})
    a_workbook(
        town / "ballots.xlsx", {"党委委员": [("票号", *people), *((at, *one) for at, one in enumerate(papers, 1))]}
    )
    run = tally("count", "ballots.xlsx", cwd=town)
    assert (run.status, "结果变了" in run.err) == (0, False)
