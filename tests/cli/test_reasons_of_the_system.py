"""Why the system refused a file is said in the language of the message."""

from __future__ import annotations

import errno
import os
from pathlib import Path

import pytest

from building import TEN, a_whole_folder
from running import tally


@pytest.mark.parametrize(("lang", "chinese"), [("zh", True), ("en", False)])
def test_a_name_that_no_disk_takes(lang: str, chinese: bool, tmp_path: Path) -> None:
    a_whole_folder(tmp_path, TEN)
    run = tally("count", "ballots.xlsx", "--out", "长" * 200, "--lang", lang, cwd=tmp_path)
    assert (run.status, "名称太长" in run.err, os.strerror(errno.ENAMETOOLONG) in run.err) == (1, chinese, True)
