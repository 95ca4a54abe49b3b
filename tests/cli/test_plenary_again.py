"""A first plenary elects from among its members (W15), however often it votes and whatever its file leaves out."""

from __future__ import annotations

import re
import shutil
from pathlib import Path

import pytest

from building import a_workbook, edit_settings
from running import Run, tally
from voting import elected, first, vote

pytestmark = pytest.mark.long

LOST, MEMBER = "陈大雪", "李清明"


@pytest.fixture(scope="module")
def left_open(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The plenary has elected no secretary; its further vote is prepared."""
    root = tmp_path_factory.mktemp("plenary")
    sample = Path(__file__).parents[2] / "sample_ballots/congress"
    congress = shutil.copytree(sample, root / "congress", ignore=shutil.ignore_patterns("out"))
    assert tally("count", "ballots.xlsx", cwd=congress).status == 0
    assert tally("next", "--out", root, cwd=congress).status == 0
    posts = {"党委书记": {"孙惊蛰": 3}, "党委副书记": {"周谷雨": 7, "王小满": 7}}
    assert vote(root / "plenary-committee", posts, 7).status == 3
    assert tally("next", "--out", root, cwd=root / "plenary-committee").status == 0
    return root


@pytest.fixture
def further(left_open: Path, tmp_path: Path) -> Path:
    return shutil.copytree(left_open, tmp_path / "votes") / "further"


def standing(name: str, folder: Path, votes: int = 7, **write_ins: int) -> Run:
    a_workbook(folder / "candidates.xlsx", {"党委书记": [("姓名",), (name,)]})
    return vote(folder, {"党委书记": {name: votes}}, 7, write_ins=write_ins)


def without_pool(folder: Path) -> Path:
    edit_settings(folder, ("\npool ", "\n# pool "))
    return folder


def test_who_lost_at_the_congress_does_not_stand(further: Path) -> None:
    run = standing(LOST, without_pool(further))
    assert (run.status, run.codes) == (1, {"T463"})


def test_nor_is_written_in(further: Path) -> None:
    run = standing(MEMBER, without_pool(further), 0, **{LOST: 7})
    assert (elected(run), first(run)["write_ins"][0]["eligible"]) == (set(), False)
    assert tally("next", "--out", further.parent / "third", cwd=further).status == 0
    assert standing(LOST, further.parent / "third/further").codes == {"T463"}


def test_a_member_is_elected_and_that_holds_wherever_the_folder_goes(further: Path, tmp_path: Path) -> None:
    assert elected(standing(MEMBER, without_pool(further))) == {MEMBER}
    assert [tally(command, cwd=further).status for command in ("seal", "verify")] == [0, 0]
    assert tally("verify", cwd=shutil.copytree(further, tmp_path / "a/stick")).status == 0


def test_the_pool_of_another_committee_is_refused(further: Path) -> None:
    edit_settings(further, ("#committee", "#discipline"))
    assert re.search("T463.*这份记录里的委员，与", tally("candidates", cwd=further).err, re.DOTALL)


def test_without_the_congress_at_hand_a_pool_is_asked_for(further: Path) -> None:
    shutil.rmtree(further.parent / "congress")
    run = standing(LOST, without_pool(further))
    assert (run.status, run.codes, "写上 pool" in run.out) == (1, {"T463"}, True)
