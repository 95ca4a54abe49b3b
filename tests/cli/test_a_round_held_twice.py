"""A third round that is prepared from the first one loses whoever the second elected, and people are told so."""

from __future__ import annotations

import os
import shutil
from collections.abc import Callable
from pathlib import Path

import pytest
from openpyxl import load_workbook

from building import NAMES, a_whole_folder, a_workbook, ballot_rows, edit_settings
from running import tally

pytestmark = pytest.mark.long

FIRST = ["○○××"] * 4 + ["○×○×"] * 3 + ["○××○"] * 3
SECOND = ["○○×"] * 5 + ["○×○"] * 4 + ["○××"]
LOST = f"选出了{NAMES[1]}；"


def voted(folder: Path, ballots: list[str]) -> str:
    rows = [("票号", *NAMES[1:]), *((number, *ballot) for number, ballot in enumerate(ballots, 1))]
    a_workbook(folder / "ballots.xlsx", {"党委委员": rows})
    run = tally("count", "ballots.xlsx", cwd=folder)
    assert run.status in (0, 3), run.err
    return run.err


@pytest.fixture
def first(tmp_path: Path) -> Path:
    """One of three seats is filled in the first round, and one in the second."""
    a_whole_folder(tmp_path, FIRST)
    assert [tally(*command, cwd=tmp_path).status for command in (("count", "ballots.xlsx"), ("next",))] == [3, 0]
    assert "T689" not in voted(tmp_path / "next/further", SECOND)
    return tmp_path


def test_nobody_is_told_to_move_a_counted_round(first: Path) -> None:
    assert "不要移走；还要再投一轮的" in tally("next", cwd=first).err
    assert "T689" not in tally("next", cwd=first / "next/further").err


@pytest.mark.parametrize("out", ["next", "next2", "../第三轮"])
def test_a_third_round_from_the_first(out: str, first: Path) -> None:
    if out == "next":
        (first / "next/further").rename(first / "next/第二轮")
    assert LOST in tally("next", "--out", out, cwd=first).err
    third = first / out / "further"
    assert LOST in voted(third, ["×○○"] * 7 + ["○○×"] * 3)
    assert LOST in tally("report", "--only", "D12", "--format", "txt", cwd=third).err


@pytest.mark.parametrize("command", ["verify", "seal"])
def test_whoever_verifies_or_seals_that_round_is_told_too(command: str, first: Path) -> None:
    assert LOST not in tally("verify", cwd=first / "next/further").err
    tally("next", "--out", "next2", cwd=first)
    voted(first / "next2/further", ["×○○"] * 7 + ["○○×"] * 3)
    assert tally(command, cwd=first / "next2/further").err.count(LOST) == 1


@pytest.mark.parametrize("record", [None, "{}", "[1"])
def test_a_copy_of_the_same_round(record: str | None, first: Path) -> None:
    copy = shutil.copytree(first / "next/further", first / "next/备份")
    if record:
        (copy / "out/result.json").write_text(record)
    run = tally("count", "ballots.xlsx", cwd=first / "next/further")
    assert (run.status, "T689" in run.err) == (3, False)


def saved_and_counted_again(first: Path) -> None:
    workbook = load_workbook(first / "ballots.xlsx")
    workbook.worksheets[0].column_dimensions["B"].width = 15
    workbook.save(first / "ballots.xlsx")
    assert "T691" in tally("count", "ballots.xlsx", cwd=first).err


def corrected_and_counted_again(first: Path) -> None:
    a_workbook(first / "ballots.xlsx", {"党委委员": ballot_rows(["○○××"] * 4 + ["○×○×"] * 4 + ["○××○"] * 2)})
    assert "T691" in tally("count", "ballots.xlsx", cwd=first).err


@pytest.mark.parametrize("again", [saved_and_counted_again, corrected_and_counted_again])
def test_a_recount_leaves_the_first_round_the_first(again: Callable[[Path], None], first: Path) -> None:
    again(first)
    refused = tally("next", cwd=first)
    assert (refused.status, "check_code" in refused.err, "--out" in refused.err) == (1, True, False)
    assert LOST in tally("next", "--out", "next2", cwd=first).err
    assert LOST in voted(first / "next2/further", ["×○○"] * 7 + ["○○×"] * 3)


@pytest.mark.parametrize(("sealed", "name"), [(True, "second/further"), (False, "second/二"), (False, "二/further")])
def test_a_second_round_that_no_journal_leads_to(sealed: bool, name: str, tmp_path: Path) -> None:
    first = a_whole_folder(tmp_path / "first", FIRST)
    assert tally("count", "ballots.xlsx", cwd=first).status == 3
    assert not sealed or tally("seal", cwd=first).status == 0
    assert tally("next", "--out", "../second", cwd=first).status == 0
    voted(tmp_path / "second/further", SECOND)
    (tmp_path / "second/further").rename(tmp_path / "aside")
    (tmp_path / name).parent.mkdir(exist_ok=True)
    (tmp_path / "aside").rename(tmp_path / name)
    for number in range(40):  # more than are looked into, from years ago
        (old := tmp_path / f"old-{number}").mkdir()
        os.utime(old, (0, 0))
    assert LOST in tally("next", "--out", "../third", cwd=first).err
    assert LOST in voted(tmp_path / "third/further", ["×○○"] * 7 + ["○○×"] * 3)


def test_a_neighbour_that_follows_another_folder_is_another_election(tmp_path: Path) -> None:
    for name in ("a", "b"):
        first = a_whole_folder(tmp_path / name, FIRST)
        assert tally("count", "ballots.xlsx", cwd=first).status == 3
        assert "T689" not in tally("next", "--out", f"../{name}2", cwd=first).err
        voted(tmp_path / f"{name}2/further", SECOND)


@pytest.mark.parametrize(("where", "lost"), [(".", True), ("next/further", False)])
def test_seats_are_reduced_in_the_last_round(where: str, lost: bool, first: Path) -> None:
    advice = tally("next", cwd=first / "next/further").out
    assert ("各轮共已选出2名" in advice, "to = 1" in advice) == (True, True)
    decision = 'reduce_seats = { to = 1, by = "presidium", document = "主席团决定" }'
    edit_settings(first / where, ("[[contest]]", f"[[contest]]\n{decision}"))
    for command in (("count", "ballots.xlsx"), ("report", "--only", "D12", "--format", "txt")):
        run = tally(*command, cwd=first / where)
        assert (run.status, LOST in run.err) == (0, lost)


def test_a_first_round_whose_record_is_not_in_out(tmp_path: Path) -> None:
    a_whole_folder(tmp_path, FIRST)
    assert tally("count", "ballots.xlsx", "--out", "结果", cwd=tmp_path).status == 3
    assert tally("next", "结果/result.json", cwd=tmp_path).status == 0
    voted(tmp_path / "next/further", SECOND)
    assert LOST in tally("next", "结果/result.json", "--out", "next2", cwd=tmp_path).err
    assert LOST in voted(tmp_path / "next2/further", ["×○○"] * 7 + ["○○×"] * 3)


def test_a_reduction_that_was_not_adopted_loses_nobody(first: Path) -> None:
    decision = 'reduce_seats = { to = 2, by = "presidium", document = "主席团决定" }'
    edit_settings(first, ("[[contest]]", f"[[contest]]\n{decision}"))
    said = tally("count", "ballots.xlsx", cwd=first).err
    assert ("T439" in said, "T689" in said) == (True, False)


@pytest.mark.skipif(os.name != "posix", reason="pipes and links as files")
def test_no_neighbour_stops_a_later_vote(tmp_path: Path) -> None:
    first = a_whole_folder(tmp_path / "first", FIRST)
    assert [tally(*command, cwd=first).status for command in (("count", "ballots.xlsx"), ("next",))] == [3, 0]
    voted(first / "next/further", SECOND)
    for name in ("pipe", "long", "loop"):
        (tmp_path / name / "out").mkdir(parents=True)
    os.mkfifo(tmp_path / "pipe/out/result.json")
    (tmp_path / "long/link").symlink_to("x" * 300)
    (tmp_path / "loop/round").symlink_to("round")
    record = (first / "next/further/out/result.json").read_bytes()
    (tmp_path / "loop/out/result.json").write_bytes(record.replace(b"../../out/", b"round/out/"))
    assert "T689" not in voted(first / "next/further", SECOND)
    assert tally("next", "--out", "next2", cwd=first).status == 0


def test_a_rehearsed_round_elected_nobody(first: Path) -> None:
    record = first / "next/further/out/result.json"
    record.write_bytes(record.read_bytes().replace(b'"official"', b'"rehearsal"'))
    run = tally("next", "--out", "next2", cwd=first)
    assert (run.status, "T689" in run.err) == (0, False)


def test_whom_a_correction_elects_in_the_first_round_is_not_lost(first: Path) -> None:
    a_workbook(first / "ballots.xlsx", {"党委委员": ballot_rows(["○○××"] * 6 + ["○×○×"] * 2 + ["○××○"] * 2)})
    assert tally("count", "ballots.xlsx", cwd=first).status == 3
    assert "T689" not in tally("next", "--out", "next2", cwd=first).err
    rows = [("票号", *NAMES[2:4]), *((number, "○", "×") for number in range(1, 11))]
    a_workbook(first / "next2/further/ballots.xlsx", {"党委委员": rows})
    run = tally("count", "ballots.xlsx", cwd=first / "next2/further")
    assert (run.status, "T689" in run.err) == (0, False)
