"""No later vote is built on a record that a correction has replaced."""

from __future__ import annotations

import re
import shutil
from pathlib import Path

import pytest

from building import a_whole_folder, a_workbook
from running import tally
from trust.test_answers import announce
from trust.test_corrections import A, B, numbered
from trust.test_later_votes import code
from voting import NAMES, an_election_folder, settle, vote


@pytest.fixture(scope="module")
def corrected(tmp_path_factory: pytest.TempPathFactory) -> tuple[Path, str]:
    """A folder whose correction has elected somebody else, with its plenary prepared; and the replaced code."""
    town, codes = a_whole_folder(tmp_path_factory.mktemp("corrected") / "town"), []
    for most, others in ((B, A), (A, B)):
        a_workbook(town / "ballots.xlsx", {"党委委员": numbered(*[most, most, others] * 3, most)})
        announce(town)
        codes.append(code(town))
    assert tally("next", cwd=town).status == 0
    return town, codes[0]


@pytest.mark.parametrize(("key", "refused"), [("pool", "T463"), ("record", "T453"), ("nothing", None)])
def test_a_plenary(corrected: tuple[Path, str], key: str, refused: str | None, tmp_path: Path) -> None:
    town, old = shutil.copytree(corrected[0], tmp_path / "town"), corrected[1]
    settings = town / "next/plenary-committee/election.toml"
    text = re.sub(rf"(?m)^({key} *=.*out/)", rf"\1replaced/{old}/", settings.read_text("utf-8"))
    settings.write_text(text.replace(code(town), old) if key == "record" else text, "utf-8")
    said = tally("candidates", cwd=settings.parent).err
    assert {*re.findall("T453|T463", said)} == {refused} - {None}


def test_other_votes_of_those_who_lost_may_mean_another_further_vote(tmp_path: Path) -> None:
    folder = an_election_folder(tmp_path / "first", 7, NAMES)

    def count(*last: int) -> None:
        vote(folder, {"党委委员": dict(zip(NAMES, (140, 135, 130, 126, 110, 100, *last), strict=True))}, 148)

    count(72, 71, 60)
    assert tally("next", "--election", folder, "--out", tmp_path).status == 0
    settle(tmp_path / "further/election.toml", present=146)
    vote(tmp_path / "further", {"党委委员": dict(zip(NAMES[6:], (90, 50, 0), strict=True))}, 146, seats=1)
    count(60, 71, 72)
    assert "当选人可能已经不对" in tally("report", "--only", "D12", cwd=tmp_path / "further").err
