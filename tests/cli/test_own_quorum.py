"""A committee for which the town's own rules ask for more people than came: that vote alone is void, and held again."""

from __future__ import annotations

import subprocess
import sys
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import pytest

from building import a_folder, a_workbook, ballot_rows
from running import tally
from tally.desk.day import why_void
from tally.folder.election import read_election

pytestmark = pytest.mark.long

OWN_RULES = 'id = "town"\ntitle = "本镇办法"\nextends = "jiceng-2020"\n[quorum.JW]\nat_least = [9, 10]\n'
SECOND = """
[[contest]]
id = "discipline"
office = "纪委委员"
seats = 3
candidates = "candidates.xlsx#党委委员"
writein_boxes = 0
heads = { 书记 = 1 }
"""
ALL_TIED = ("○○○×", "○○×○", "○×○○", "×○○○") * 2
CLEAR = ("○○○×",) * 8


def a_town(path: Path, committee: Sequence[str], present: int = 8) -> Path:
    """Of ten, eight have come: enough for the Party committee, one too few for the discipline committee."""
    folder = a_folder(path, present=present, entitled=10, contest="heads = { 书记 = 1 }", extra=SECOND)
    (folder / "town.toml").write_text(OWN_RULES, encoding="utf-8")
    edit(folder, '"jiceng-2020"', '"town.toml"')
    a_workbook(folder / "ballots.xlsx", {"党委委员": ballot_rows(committee)})
    return folder


def edit(folder: Path, old: str, new: str) -> None:
    path = folder / "election.toml"
    text = path.read_text(encoding="utf-8")
    assert old in text
    path.write_text(text.replace(old, new), encoding="utf-8")


def statuses(record: Any) -> list[tuple[str, str]]:
    return [(contest["id"], contest["outcome"]["status"]) for contest in record["contests"]]


def recounted(folder: Path) -> None:
    """Count once more with the script that the public has; it must agree."""
    script = [sys.executable, folder / "out" / "recount.py"]
    run = subprocess.run(script, cwd=folder, capture_output=True, text=True, check=False)
    assert run.returncode == 0, run.stdout + run.stderr


def prepared(folder: Path, out: Path, *more: object) -> set[str]:
    run = tally("next", "--election", folder, "--out", out, *more)
    assert run.status == 0, run.err
    return {path.name for path in out.iterdir() if path.is_dir()}


def test_the_other_committee_is_counted_and_its_papers_are_true(tmp_path: Path) -> None:
    folder = a_town(tmp_path / "town", CLEAR)
    assert tally("check", "--election", folder, "--before").status == 1
    run = tally("count", folder / "ballots.xlsx", "--json")
    assert run.status == 3
    assert statuses(run.json) == [("committee", "complete"), ("discipline", "void")]
    assert [problem["severity"] for problem in run.json["problems"] if problem["code"] == "T404"] == ["warning"]
    assert tally("verify", "--election", folder).status == 0
    assert tally("report", "--election", folder, "--all", "--format", "txt").status == 0
    papers = {path.name: path.read_text("utf-8") for path in (folder / "out").glob("D*.txt")}
    why = "到会的不足9名，没有选举纪委委员，须重新选举3名。"
    assert {name for name, text in papers.items() if why in text} == {
        "D9-清点选票报告单.txt",
        "D12-当选名单.txt",
        "D22-公布单.txt",
    }
    assert "选举纪委委员应有9名以上到会，没有达到，不可以选举纪委委员。" in papers["D7-清点到会人数报告单.txt"]
    assert not any("收回的选票多于" in text for text in papers.values())
    assert not any("公告" in name or name.startswith("D11-纪委") for name in papers)
    assert "甲　一" in papers["D12-当选名单.txt"]
    recounted(folder)


def test_with_a_tie_in_the_other_committee_both_votes_are_prepared(tmp_path: Path) -> None:
    folder = a_town(tmp_path / "town", ALL_TIED)
    run = tally("count", folder / "ballots.xlsx", "--json")
    assert statuses(run.json) == [("committee", "revote"), ("discipline", "void")]
    assert prepared(folder, tmp_path / "next") == {"revote", "rerun"}
    assert "有9名以上到会再选" in (tmp_path / "next" / "rerun" / "README.md").read_text("utf-8")
    rerun, rows = tmp_path / "next" / "rerun", ballot_rows(["○○○×"] * 9)
    a_workbook(rerun / "ballots.xlsx", {"纪委委员": [(*row[:5], *row[-2:]) for row in rows]})
    assert tally("count", rerun / "ballots.xlsx", "--json").codes >= {"T404"}  # eight are as few as before
    edit(rerun, "present  = 8", "present  = 9")
    assert statuses(tally("count", rerun / "ballots.xlsx", "--json").json) == [("discipline", "complete")]


def test_the_plenary_of_the_party_committee_waits_for_the_other_committee(tmp_path: Path) -> None:
    folder = a_town(tmp_path / "town", CLEAR)
    assert tally("count", folder / "ballots.xlsx").status == 3
    said = tally("next", "--election", folder, "--out", tmp_path / "next")
    assert (said.status, "T664" in said.err) == (0, True)
    rerun, rows = tmp_path / "next" / "rerun", ballot_rows(["○○○×"] * 9)
    a_workbook(rerun / "ballots.xlsx", {"纪委委员": [(*row[:5], *row[-2:]) for row in rows]})
    edit(rerun, "present  = 8", "present  = 9")
    assert tally("count", rerun / "ballots.xlsx").status == 0
    assert prepared(rerun, tmp_path / "later") == {"plenary-discipline"}
    done = rerun / "out" / "result.json"
    assert prepared(folder, tmp_path / "last", "--discipline", done) == {"plenary-committee"}


@pytest.mark.parametrize(("first", "then"), [(8, 9), (9, 8)])
def test_the_number_present_is_corrected(tmp_path: Path, first: int, then: int) -> None:
    """Somebody was missed, or counted twice: the next count holds the other vote good, or void, and says so."""
    folder = a_town(tmp_path / "town", CLEAR, present=first)
    rows = ballot_rows(CLEAR)
    sheets = {"党委委员": rows, "纪委委员": [(*row[:5], *row[-2:]) for row in rows]}
    a_workbook(folder / "ballots.xlsx", sheets)
    ends = {8: "void", 9: "complete"}
    for present, was in ((first, 0), (then, first)):
        if was:
            edit(folder, f"present = {was}", f"present = {present}")
        run = tally("count", folder / "ballots.xlsx", "--collected", 8, "--json")
        assert statuses(run.json) == [("committee", "complete"), ("discipline", ends[present])]
        assert tally("report", "--election", folder, "--format", "txt").status == 0
        slips = {path.name[:7] for path in (folder / "out").glob("D11*.txt")}
        assert slips == ({"D11-党委委", "D11-纪委委"} if present == 9 else {"D11-党委委"})
        assert tally("verify", "--election", folder).status == 0


def test_a_stricter_majority_of_one_committee_is_no_half_on_its_papers(tmp_path: Path) -> None:
    """Seven of ten approve, eight are asked for by the town: more than half, and not enough."""
    folder = a_town(tmp_path / "town", CLEAR, present=10)
    with (folder / "town.toml").open("a", encoding="utf-8") as file:
        file.write("[majority.JW]\nat_least = [4, 5]\n")
    assert tally("report", "--election", folder, "--only", "KIT", "--format", "txt").status == 0
    kit = (folder / "out" / "KIT-断电备用表.txt").read_text("utf-8")
    assert "党委委员当选所需赞成票" in kit
    assert "纪委委员当选所需赞成票" in kit
    rows = ballot_rows(["○○○×"] * 7 + ["×××○"] * 3)
    a_workbook(folder / "ballots.xlsx", {"党委委员": rows, "纪委委员": [(*row[:5], *row[-2:]) for row in rows]})
    said = tally("count", folder / "ballots.xlsx", "--election", folder).out
    assert "得票过半数3名，等于应选3名，全部当选。" in said
    assert "没有人达到8票，应选3名全部空缺。" in said
    assert "得赞成票8票以上（含8票）的，始得当选" in said
    recounted(folder)


def test_nobody_types_ballots_of_a_vote_that_was_not_held(tmp_path: Path) -> None:
    election = read_election(a_town(tmp_path / "town", CLEAR) / "election.toml")
    committee, discipline = (why_void(election, contest) for contest in election.contests)
    assert committee is None
    assert discipline is not None
    assert "没有达到法定人数，不用录入" in str(discipline.found)
