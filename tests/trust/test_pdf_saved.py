"""A sealed PDF that a PDF program saved again gets one answer."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import a_whole_folder
from running import tally
from trust.test_answers import said

pytestmark = pytest.mark.long


def test_a_sealed_pdf_that_was_saved_again_is_named_once(tmp_path: Path) -> None:
    town = a_whole_folder(tmp_path / "town")
    for words in ("count ballots.xlsx", "report --only D12 --format docx,pdf", "seal"):
        assert tally(*words.split(), cwd=town).status == 0
    paper = town / "out/D12-当选名单.pdf"
    paper.write_bytes(paper.read_bytes() + b"\n% saved\n")
    answer = said(town)
    assert (answer.count(paper.name), "从备份取回" in answer, "移到" in answer) == (1, True, False), answer
