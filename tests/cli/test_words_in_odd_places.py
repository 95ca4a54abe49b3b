"""A correction is heard wherever it was written, and the same place without one stays quiet."""

from __future__ import annotations

import re
import shlex
from pathlib import Path
from typing import Any

import pytest

from building import NAMES, TEN, a_folder, a_whole_folder, a_workbook, ballot_rows, edit_settings
from running import tally

pytestmark = pytest.mark.long

CORRECTED = ("○○×○",) * 6 + ("○○○×",) * 3 + ("×○○_",)  # elects 丁四 for 丙三


def warned(folder: Path, *command: str) -> list[tuple[str, str]]:
    run = tally(*(command or ("count", "ballots.xlsx")), cwd=folder)
    assert run.status == 0
    return re.findall(r"(?m)^注意 (T\d+) +(.*)", run.err)


@pytest.mark.parametrize(
    ("line", "heard"),
    [
        ("更正：2、3号丙三应为×，丁四应为○", True),
        ("5号票作废", True),
        ("丙三已退出", True),
        ("会场在3号楼", False),
        ("- 党委委员：应选3名，候选人4名：甲一、乙二、丙三、丁四", False),
    ],
)
def test_a_line_added_to_the_folders_readme(line: str, heard: bool, tmp_path: Path) -> None:
    (a_whole_folder(tmp_path) / "README.md").write_text(f"# 选举目录\n\n{line}\n", encoding="utf-8")
    assert warned(tmp_path) == [("T885", "README.md")] * heard


@pytest.mark.parametrize(
    ("rows", "heard"),
    [(ballot_rows(CORRECTED), True), (ballot_rows(TEN), False), ([["票号", *NAMES], [1], [2], [3]], False)],
    ids=["other winners", "the same", "untyped"],
)
def test_an_entry_in_the_workbook_of_the_candidates(rows: list[list[Any]], heard: bool, tmp_path: Path) -> None:
    listed = [("姓名",), *((name,) for name in NAMES)]
    a_workbook(a_whole_folder(tmp_path) / "candidates.xlsx", {"党委委员": listed, "录入": rows})
    assert warned(tmp_path) == [("T873", "candidates.xlsx › 录入")] * heard


@pytest.mark.parametrize(
    ("comment", "heard"), [("应选2名", True), ("4选2", True), ("应选3名", False), ("上届应选2名", False)]
)
@pytest.mark.parametrize("command", [("verify-margin",), ("count", "ballots.xlsx")])
def test_a_comment_that_gives_other_seats(comment: str, heard: bool, command: tuple[str, ...], tmp_path: Path) -> None:
    edit_settings(a_whole_folder(tmp_path), ("seats = 3", f"seats = 3  # {comment}"))
    assert warned(tmp_path, *command) == [("T878", "election.toml")] * heard


@pytest.mark.parametrize(("post", "heard"), [("委员 不计", True), ("不当选", True), ("组织委员、副镇长", False)])
def test_a_word_among_the_posts_under_the_names(post: str, heard: bool, tmp_path: Path) -> None:
    head, *rows = ballot_rows(TEN)
    posts = ["职务", "书记", "副书记", post, "委员"]
    a_workbook(a_folder(tmp_path) / "ballots.xlsx", {"党委委员": [head, posts, *rows]})
    assert warned(tmp_path) == [("T885", "ballots.xlsx › 党委委员")] * heard


@pytest.mark.parametrize(("empty", "heard"), [(2, True), (1, False)])
def test_somebody_parked_below_the_list(empty: int, heard: bool, tmp_path: Path) -> None:
    listed = [("姓名", "性别"), *((name, "男") for name in NAMES), *[()] * empty, ("钱夏至", "男")]
    a_workbook(a_folder(tmp_path, seats=4) / "candidates.xlsx", {"党委委员": listed})
    assert [code for code, _ in warned(tmp_path, "verify-margin")] == ["T281"] * heard


def test_the_readme_of_a_new_folder_counts_the_files_that_are_there(tmp_path: Path) -> None:
    a_workbook(tmp_path / "1号票箱 (新).xlsx", {"党委委员": ballot_rows(TEN)})
    assert tally("init", "会", "--from", "1号票箱 (新).xlsx", "--seats", 3, cwd=tmp_path).status == 0
    [command] = re.findall("`tally (count .*?)`", (tmp_path / "会" / "README.md").read_text(encoding="utf-8"))
    assert ("T885", "README.md") not in warned(tmp_path / "会", *shlex.split(command))
