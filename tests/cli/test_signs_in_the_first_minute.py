"""Somebody who has only a workbook, typed in signs of their own, gets the table by following what is said."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from building import NAMES, TEN, a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long

TRIAL = ("count", "票.xlsx", "--seats", "3")


def typed_as(folder: Path, approve: str, oppose: str) -> Path:
    ballots = [[{"○": approve, "×": oppose}.get(sign, sign) for sign in marks] for marks in TEN]
    folder.mkdir(exist_ok=True)
    a_workbook(folder / "票.xlsx", {"党委委员": ballot_rows(ballots, ("票号", *NAMES))})
    return folder


def table(folder: Path, *words: str) -> object:
    return tally(*words, "--json", cwd=folder).json["contests"][0]["candidates"]


@pytest.mark.parametrize("signs", ["1 0", "√ ×", "是 否", "Y N", "√ 0"])
def test_the_option_that_is_named_gives_the_table_and_then_the_folder(signs: str, tmp_path: Path) -> None:
    right = table(typed_as(tmp_path / "a", "○", "×"), *TRIAL)
    folder, option = typed_as(tmp_path / "b", *signs.split()), list[str]()
    for _ in range(2):  # √ is asked about first
        if (run := tally(*TRIAL, *option, cwd=folder)).status == 1:
            option = ["--typed", re.findall(r"--typed ([^\s；]+)", run.err)[-1]]
    assert table(folder, *TRIAL, *option) == right
    line = re.search("tally (init .*)", tally(*TRIAL, *option, cwd=folder).out)
    assert line
    assert tally(*line[1].split(), cwd=folder).status == 0
    assert table(folder / "选举", "count", "票.xlsx") == right


@pytest.mark.parametrize("signs", ["选 不选", "YES NO", "通过 不通过", "OK NG", "A B"])
def test_words_for_signs(signs: str, tmp_path: Path) -> None:
    right, option = table(typed_as(tmp_path / "a", "○", "×"), *TRIAL), "{}=○,{}=×".format(*signs.split())
    assert table(typed_as(tmp_path / "b", *signs.split()), *TRIAL, "--typed", option) == right


def test_pairs_one_by_one_or_parted_by_a_space(tmp_path: Path) -> None:
    right, folder = table(typed_as(tmp_path / "a", "○", "×"), *TRIAL), typed_as(tmp_path / "b", "1", "0")
    assert table(folder, *TRIAL, "--typed", "1=○", "--typed", "0=×") == right
    assert "--seats 3 --typed 1=○,0=×\n" in tally(*TRIAL, "--typed", "1=○", "0=×", cwd=folder).err


def test_what_stood_for_approving_does_so_under_the_legend_proposed(tmp_path: Path) -> None:
    right = table(typed_as(tmp_path / "a", "○", "×"), *TRIAL)
    ballots = [[*marks.replace("○", "1" if at < 6 else "√")] for at, marks in enumerate(TEN)]
    a_workbook(tmp_path / "票.xlsx", {"党委委员": ballot_rows(ballots, ("票号", *NAMES))})
    run = tally(*TRIAL, "--typed", "1=○", cwd=tmp_path)
    [line] = re.findall("tally (count .* --legend L2)", run.err)
    assert (run.status != 1, table(tmp_path, *line.split())) == (True, right)


@pytest.mark.parametrize("option", ["1", "1=√", "○=×", "1=○,1=×", "=○", "1=○=×", "赞成=×"])
def test_signs_that_cannot_be_meant(option: str, tmp_path: Path) -> None:
    run = tally(*TRIAL, "--typed", option, cwd=typed_as(tmp_path, "1", "0"))
    assert (run.status, "--typed" in run.err) == (2, True)


def test_an_election_file_has_the_last_word(tmp_path: Path) -> None:
    tally("init", "镇", "--from", "票.xlsx", "--seats", "3", "--typed", "1=○,0=×", cwd=typed_as(tmp_path, "1", "0"))
    assert tally("count", "镇/票.xlsx", "--typed", "1=×,0=○", cwd=tmp_path).status == 2


@pytest.mark.parametrize("folder", [("镇",), ()])
def test_a_sign_behind_a_space_is_no_folder(folder: tuple[str, ...], tmp_path: Path) -> None:
    run = tally("init", *folder, "--from", "票.xlsx", "--typed", "1=○", "0=×", cwd=typed_as(tmp_path, "1", "0"))
    assert (run.status, "要写逗号" in run.err, (tmp_path / "0=×").exists()) == (2, True, False)
