"""Papers that people used to type from last time's file: the election method, its officers, introductions, the plan."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest

from building import a_workbook
from running import tally

pytestmark = pytest.mark.long

SAMPLE = Path(__file__).parents[2] / "sample_ballots"


@pytest.fixture
def town(tmp_path: Path) -> Path:
    return Path(shutil.copytree(SAMPLE / "congress", tmp_path / "town", ignore=shutil.ignore_patterns("out")))


def edit(folder: Path, old: str, new: str) -> None:
    text = (folder / "election.toml").read_text(encoding="utf-8")
    assert old in text
    (folder / "election.toml").write_text(text.replace(old, new), encoding="utf-8")


def paper(folder: Path, code: str) -> str:
    run = tally("report", "--election", folder, "--only", code, "--format", "txt")
    assert run.status == 0, run.err
    return run.out


METHOD = {
    "the base of the majority": ("[method]", '[method]\nmajority_base = "entitled"', "超过应到人数的半数，始得当选"),
    "a name without a sign": ('writein_unmarked = "abstain"', 'writein_unmarked = "void"', "不画符号的，该栏无效"),
    "the limit of ballots": ("[method]", '[method]\nvalid_limit = "issued"', "多于发出的选票，选举无效"),
    "the signs": ('legend = "L1"', 'legend = "L2"', "赞成的画“√”"),
    "public counting": ("[method]", "[method]\npublic_count = true", "计票时公开唱票"),
    "the boxes": ("\nboxes = 2", "\nboxes = 3", "设票箱3个"),
    "other signs": ("[method]", '[method]\nforeign_marks = "read"', "照意思计"),
}


@pytest.mark.parametrize("setting", METHOD)
def test_each_clause_of_the_method_follows_its_setting_and_check_names_the_change(setting: str, town: Path) -> None:
    old, new, clause = METHOD[setting]
    assert clause not in paper(town, "D4")
    edit(town, old, new)
    run = tally("check", "--election", town, "--before", "--json")
    changed = [one for one in run.json if one["rule"] == "method"]
    assert [one["verdict"] for one in changed] == ["fails"]
    assert new.splitlines()[-1].split(" = ")[0] in changed[0]["sentence"]
    assert clause in paper(town, "D4")
    again = tally("check", "--election", town, "--before", "--json").json
    assert [one["verdict"] for one in again if one["rule"] == "method"] == ["holds"]


def test_what_is_printed_after_the_vote_is_not_what_was_adopted(town: Path) -> None:
    paper(town, "D4")
    shutil.copy(SAMPLE / "hands" / "hands.toml", town)
    assert tally("hands", town).status == 0
    edit(town, 'writein_unmarked = "abstain"', 'writein_unmarked = "void"')
    paper(town, "D4")
    found = [one for one in tally("check", "--election", town, "--before", "--json").json if one["rule"] == "method"]
    assert [one["verdict"] for one in found] == ["fails"]


def test_no_list_of_scrutineers_with_a_candidate_on_it(town: Path) -> None:
    assert "江月明" in paper(town, "D5")
    edit(town, '"江月明"', '"马立春"')
    run = tally("report", "--election", town, "--only", "D5", "--format", "txt")
    assert (run.status, "T406" in run.err) == (1, True)


def test_every_candidate_is_introduced_alike(town: Path) -> None:
    """Whoever has less to tell has the same room, and those who print the paper hear of it."""
    people = [
        ("姓名", "简历", "奖惩"),
        ("甲立春", "一直务农。", "无"),
        ("乙雨水", "曾任会计。", ""),
        ("丙惊蛰", "", ""),
    ]
    a_workbook(town / "candidates.xlsx", {"党委委员": people, "纪委委员": [*people[:1], ("丁春分",), ("戊小满",)]})
    edit(town, 'ballot_order = "leaders-first"', 'ballot_order = "given"')
    edit(town, "seats         = 7", "seats         = 2")
    edit(town, "seats         = 5", "seats         = 1")
    run = tally("report", "--election", town, "--only", "D20", "--format", "txt")
    assert (run.status, run.err.count("T280")) == (0, 1)
    assert "乙雨水、丙惊蛰" in run.err
    assert run.out.count("简历") == run.out.count("奖惩") == 3
    assert "工作业绩" not in run.out
    assert "丁春分" not in run.out


def test_the_personnel_plan_brings_its_figures(town: Path) -> None:
    text = paper(town, "D21")
    for figure in ("9名", "35岁以下至少2名", "谈话推荐（2026年8月20日09:30）", "应选7名，候选人9名，差额2名"):
        assert figure in text
    assert "×" not in text  # no formulas: it is read aloud
    (town / "roster.xlsx").unlink()
    run = tally("report", "--election", town, "--only", "D21", "--format", "txt")
    assert (run.status, "T445" in run.err) == (0, True)


@pytest.mark.parametrize(("delegates", "said"), [(152, False), (320, True)])
def test_a_leave_stands_on_papers_where_it_was_needed(delegates: int, said: bool, town: Path) -> None:
    edit(town, "delegates    = 152", f"delegates    = {delegates}")
    leave = (
        '\n[[waiver]]\nrule = "D2"\ncontest = "committee"\nby = "中共示例县委组织部"\ndocument = "示组〔2026〕3号"\n'
    )
    with (town / "election.toml").open("a", encoding="utf-8") as file:
        file.write(leave)
    assert ("“党代表名额”的规定" in paper(town, "D6")) is said
    assert tally("count", town / "ballots.xlsx").status == 0
    assert ("“党代表名额”的规定" in paper(town, "D11")) is said


def test_no_paper_names_a_superior_that_nobody_filled_in(town: Path) -> None:
    edit(town, "[papers]", '[papers]\nsuperior = "中共××县委"')
    run = tally("report", "--election", town, "--only", "D4", "--format", "txt")
    assert (run.status, "papers.superior" in run.err) == (1, True)
