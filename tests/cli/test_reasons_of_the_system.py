"""Why the system refused a file is said in the language of the message."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import TEN, a_whole_folder
from running import tally


@pytest.mark.parametrize(("lang", "words"), [("zh", "名称太长"), ("en", "the name is too long")])
def test_a_name_that_no_disk_takes(lang: str, words: str, tmp_path: Path) -> None:
    a_whole_folder(tmp_path, TEN)
    run = tally("count", "ballots.xlsx", "--out", "长" * 200, "--lang", lang, cwd=tmp_path)
    assert (run.status, words in run.err, "File name" in run.err) == (1, True, False)
