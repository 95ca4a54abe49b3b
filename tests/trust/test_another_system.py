"""What is written on one system is the same bytes on another, and is not called saved again there."""

from __future__ import annotations

import io
import sys
import zlib
from functools import partial
from pathlib import Path

import pytest

from building import a_whole_folder
from running import tally
from tally import cli
from tally.documents.packing import without_times
from tally.records.originals import packed
from tally.records.store import read_record


def test_archives_do_not_tell_their_system(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    assert tally("count", "ballots.xlsx", cwd=a_whole_folder(tmp_path)).status == 0
    record, book = read_record(tmp_path / "out/result.json"), (tmp_path / "ballots.xlsx").read_bytes()
    here = packed(record, tmp_path), without_times(book)
    monkeypatch.setattr(sys, "platform", "win32")
    assert (packed(record, tmp_path), without_times(book)) == here


@pytest.mark.long
def test_papers_that_another_library_compressed(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    a_whole_folder(tmp_path)
    for words in ("count ballots.xlsx", "report --only D12 --format docx"):
        assert tally(*words.split(), cwd=tmp_path).status == 0
    paper, compress = tmp_path / "out/D12-当选名单.docx", partial(zlib.compressobj, 1)
    monkeypatch.setattr(zlib, "compressobj", lambda _, *rest: compress(*rest))
    other = without_times(paper.read_bytes())
    assert other != paper.read_bytes()
    paper.write_bytes(other)
    assert tally("seal", cwd=tmp_path).status == 0
    assert tally("verify", "--json", cwd=tmp_path).findings == []


def test_what_goes_into_a_file_has_the_same_line_ends(monkeypatch: pytest.MonkeyPatch) -> None:
    stream = io.TextIOWrapper(written := io.BytesIO(), encoding="gbk", newline="\r\n")
    for name in ("stdout", "stderr"):
        monkeypatch.setattr(sys, name, stream)
    cli._speak_utf8()
    print("票", flush=True)
    assert written.getvalue() == "票\n".encode()
