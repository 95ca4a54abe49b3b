"""The list that people write for a further vote (另行选举): who may stand on it, and how many must."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import a_workbook
from cli.test_next import X48, G, counted
from running import tally
from voting import NAMES

pytestmark = pytest.mark.long


def test_somebody_elected_stands_again_as_a_comrade(tmp_path: Path) -> None:
    tally("next", "--election", counted(tmp_path, X48), "--out", tmp_path)
    names = ("姓名", f"{G}同志", f"{NAMES[0]}同志")
    a_workbook(tmp_path / "further" / "candidates.xlsx", {"党委委员": [*zip(names)]})
    assert f"{NAMES[0]}已经当选" in tally("verify-margin", cwd=tmp_path / "further").err


def test_a_further_vote_says_who_asks_for_its_margin(tmp_path: Path) -> None:
    assert (
        "是否必须差额，照大会的选举办法" in tally("next", "--election", counted(tmp_path, X48), "--out", tmp_path).out
    )
    a_workbook(tmp_path / "further" / "candidates.xlsx", {"党委委员": [("姓名",), (G,)]})
    run = tally("verify-margin", cwd=tmp_path / "further")
    assert (run.status, "这一轮不要求；选举办法另有差额要求的，至少2名候选人" in run.out) == (0, True)
