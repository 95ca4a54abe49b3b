"""Which election a command is about, from the files that its line names and the folder it is typed in."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import NAMES, a_whole_folder
from running import tally


def two_elections(path: Path) -> tuple[Path, Path]:
    """Return the folder of an election, and within it that of another one."""
    first = a_whole_folder(path / "first")
    second = a_whole_folder(first / "again", seats=2, ballots=("○○××",) * 10)
    return first, second


@pytest.mark.parametrize("command", ["count", "doubtful", "inspect", "candidates", "convert"])
def test_ballots_of_another_election_than_the_one_here_are_refused(command: str, tmp_path: Path) -> None:
    first, second = two_elections(tmp_path)
    to = ("ballots.parquet",) if command == "convert" else ()
    run = tally(command, "again/ballots.xlsx", *to, cwd=first)
    assert (run.status, "T124" in run.err) == (1, True)
    assert f"--election {second.name}" in run.err
    assert "--election ." in run.err
    assert str(first) in run.err
    assert not (first / "out").exists()
    if command != "convert":
        assert tally(command, "again/ballots.xlsx", "--election", "again", cwd=first).status == 0


def test_the_nearest_election_at_or_above_the_ballots_is_meant(tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path / "town")
    deep = folder / "录入" / "一组"
    deep.mkdir(parents=True)
    (folder / "ballots.xlsx").rename(deep / "ballots.xlsx")
    elsewhere = tmp_path / "elsewhere"
    elsewhere.mkdir()
    for where in (elsewhere, folder, deep):
        run = tally("count", deep / "ballots.xlsx", "--json", cwd=where)
        assert (run.status, run.json["election"]["title"]) == (0, "中国共产党示例县样板镇第五次代表大会")
    assert (folder / "out" / "result.json").is_file()
    assert not (elsewhere / "out").exists()


def test_a_copy_of_the_election_file_is_the_same_election(tmp_path: Path) -> None:
    first = a_whole_folder(tmp_path / "first")
    second = a_whole_folder(tmp_path / "second")
    assert tally("count", "../second/ballots.xlsx", cwd=first).status == 0
    assert (second / "out" / "result.json").is_file()


@pytest.mark.parametrize("names", [NAMES, (*NAMES[:3], "戊五")])
def test_another_list_round_a_copy_that_lies_inside_is_named(names: tuple[str, ...], tmp_path: Path) -> None:
    a_whole_folder(a_whole_folder(tmp_path, names=names) / "copy")
    run = tally("count", "copy/ballots.xlsx", cwd=tmp_path)
    assert (run.status, str(tmp_path / "candidates.xlsx") in run.err) == (0, names != NAMES)


def test_a_record_brings_its_election_along(tmp_path: Path) -> None:
    first, _ = two_elections(tmp_path)
    run = tally("next", "again/out/result.json", "--out", "next", cwd=first)
    assert (run.status, "T124" in run.err) == (1, True)


@pytest.mark.parametrize("name", ["election.toml.txt", "election (1).toml", "Election.TOML.txt"])
def test_an_election_file_under_another_name_is_named(name: str, tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path / "town")
    (folder / "election.toml").rename(folder / name)
    for words in (("count", "ballots.xlsx"), ("doctor",), ("doctor", "--election", ".")):
        run = tally(*words, cwd=folder)
        assert (run.status, name in run.err) == (1, True)


@pytest.mark.parametrize("name", ["election.toml.txt", "election(1).toml"])
def test_an_election_under_a_name_that_a_program_gave_it_is_one_too(name: str, tmp_path: Path) -> None:
    first, second = two_elections(tmp_path)
    (second / "election.toml").rename(second / name)
    for files in (("again/ballots.xlsx",), ("ballots.xlsx", "again/ballots.xlsx")):
        run = tally("count", *files, cwd=first)
        assert (run.status, "T124" in run.err, name in run.err) == (1, True, True), run.err
    assert tally("count", "again/ballots.xlsx", "--election", f"again/{name}", cwd=first).status == 0
    same = (first / "election.toml").read_text(encoding="utf-8")
    for text in (f"{same}# 备份", "[[contest]] 每种选票一段"):
        (second / name).write_text(text, encoding="gb18030")
        assert "T124" not in tally("count", "again/ballots.xlsx", cwd=first).err


def test_settings_astray_in_a_folder_above_both_are_nobodys(tmp_path: Path) -> None:
    folder, other = a_whole_folder(tmp_path / "town"), a_whole_folder(tmp_path / "U盘", seats=2)
    (other / "election.toml").rename(tmp_path / "election.toml.txt")
    assert "T124" not in tally("count", "../U盘/ballots.xlsx", cwd=folder).err
