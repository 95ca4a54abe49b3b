"""What goes wrong with the machine, or in the program, comes out as one sentence with a remedy, in both languages."""

from __future__ import annotations

import errno
import json
from pathlib import Path

import pytest
import typer

from building import a_whole_folder
from commanding import every_command
from running import tally
from tally.cli.console import open_console
from tally.cli.result import leave
from tally.folder.election import read_election
from tally.records.count_election import count_election

FAILURES = [
    (MemoryError(), "T903", "内存不足", "not enough memory"),
    (PermissionError(errno.EACCES, "Permission denied", "/x/y"), "T901", "没有权限", "permission"),
    (OSError(errno.EROFS, "Read-only file system", "/x/y"), "T901", "没有权限", "permission"),
    (OSError(errno.ENOSPC, "No space left on device", "/x/y"), "T902", "磁盘已满", "disk is full"),
    (
        OSError(errno.EIO, "Input/output error", "/x/y"),
        "T904",
        "读写文件出错：Input/output error",
        "Input/output error",
    ),
    (OSError(), "T904", "读写文件出错：OSError", "OSError"),
    (KeyError("甲"), "T909", "程序内部错误（KeyError）", "KeyError"),
]


@pytest.mark.parametrize(("failure", "code", "chinese", "english"), FAILURES)
def test_a_failure_is_one_problem(
    failure: Exception, code: str, chinese: str, english: str, capsys: pytest.CaptureFixture[str]
) -> None:
    for lang, text in (("zh", chinese), ("en", english)):
        with pytest.raises(typer.Exit) as end, open_console(lang, as_json=True):
            raise failure
        assert end.value.exit_code == 1
        said = capsys.readouterr()
        (problem,) = json.loads(said.out)["problems"]
        assert (problem["code"], text in problem["found"]) == (code, True)
        assert problem["remedy"]
        assert problem["place"] == ("/x/y" if getattr(failure, "filename", None) else "")
        assert "Traceback" not in said.err


def test_verbose_shows_where_the_program_is_wrong(capsys: pytest.CaptureFixture[str]) -> None:
    with pytest.raises(typer.Exit), open_console("zh", verbose=True):
        raise KeyError("甲")
    said = capsys.readouterr().err
    assert "KeyError: '甲'" in said
    assert "T909" in said


def test_a_reader_that_went_away_is_no_problem_of_ours(capsys: pytest.CaptureFixture[str]) -> None:
    with pytest.raises(BrokenPipeError), open_console("zh"):
        raise BrokenPipeError(errno.EPIPE, "Broken pipe")
    assert capsys.readouterr().err == ""


def test_an_interruption_is_said_with_its_own_status(capsys: pytest.CaptureFixture[str]) -> None:
    with pytest.raises(typer.Exit) as end, open_console("en"):
        raise KeyboardInterrupt
    assert end.value.exit_code == 130
    assert capsys.readouterr().err.strip()


def test_every_command_has_the_options_that_all_have() -> None:
    for words, command in every_command().items():
        options = {name for param in command.params for name in param.opts}
        if not hasattr(command, "commands"):
            assert {"--json", "--lang", "--quiet", "--verbose"} <= options, words


def test_a_command_that_only_writes_answers_a_program_with_its_files(tmp_path: Path) -> None:
    run = tally("init", tmp_path / "town", "--json")
    assert sorted(run.json["written"]) == [str(path) for path in sorted((tmp_path / "town").iterdir())]
    assert tally("init", tmp_path / "town", "--json").codes == {"T650"}


def test_a_failure_after_the_record_was_written_says_so(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    election = read_election(a_whole_folder(tmp_path) / "election.toml")
    canvass, record = count_election(election, [str(tmp_path / "ballots.xlsx")])
    monkeypatch.setattr("tally.documents.screens.screen.result_table", None)
    with pytest.raises(typer.Exit), open_console("zh") as console:
        leave(console, canvass, record, tmp_path / "out", [])
    assert f"出错以前已写入 {tmp_path / 'out' / 'result.json'}" in capsys.readouterr().err
