"""A code is read out group by group, and typed with spaces round its hyphens."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import a_whole_folder, edit_settings
from running import tally
from trust.frauds import in_cell
from trust.test_later_votes import code

pytestmark = pytest.mark.long


@pytest.fixture(scope="module")
def corrected(tmp_path_factory: pytest.TempPathFactory) -> tuple[Path, str]:
    town = a_whole_folder(tmp_path_factory.mktemp("corrected") / "town")
    tally("count", "ballots.xlsx", cwd=town)
    old = code(town)
    in_cell("ballots.xlsx", 0, "B2", "×")(town)
    tally("count", "ballots.xlsx", cwd=town)
    return town, old


@pytest.mark.parametrize("quoted", [False, True])
@pytest.mark.parametrize("hyphen", [" -", "- ", " - ", " － "])
def test_on_the_command_line(hyphen: str, quoted: bool, corrected: tuple[Path, str]) -> None:
    town, old = corrected
    then, now = ([text] if quoted else text.split() for text in (one.replace("-", hyphen) for one in (old, code(town))))
    run = tally("verify", *now, "--verbose", cwd=town)
    assert (run.status, run.out.count("是计票记录的核验码")) == (0, 1)
    assert "票号1：甲一 ○→×" in tally("diff", *then, *now, cwd=town).out


def test_in_an_election_file(corrected: tuple[Path, str], tmp_path: Path) -> None:
    town = corrected[0]
    assert tally("next", "--out", tmp_path, cwd=town).status == 0
    later = tmp_path / "plenary-committee"
    edit_settings(later, (code(town), code(town).replace("-", " - ")))
    assert "T453" not in tally("candidates", cwd=later).err
