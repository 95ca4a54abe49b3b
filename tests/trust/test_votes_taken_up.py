"""The elected that a vote takes from another's record are posted as its own: that record has to be a true one."""

from __future__ import annotations

import shutil
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from building import edit_settings
from cli.test_one_election_of_many_votes import FURTHER, GAP, REVOTE, SECOND, TIE
from running import Run, tally
from tally.domain.check_code import canonical, check_code
from voting import NAMES, an_election_folder, record_of, vote

pytestmark = pytest.mark.long

Contest = dict[str, Any]
AWAY = "附件/out/result.json"


@pytest.fixture(scope="module")
def revoted(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A tie in one committee, voted on again and counted; the further vote for the other is still to be counted."""
    folder = an_election_folder(tmp_path_factory.mktemp("votes") / "town", 7, NAMES, contest=SECOND)
    both = {"党委委员": dict(zip(NAMES, TIE, strict=True)), "纪委委员": dict(zip(NAMES, GAP, strict=True))}
    assert vote(folder, both, 148).status == 3
    assert tally("next", cwd=folder).status == 0
    assert vote(folder / "next/revote", {"党委委员": REVOTE}, 148, seats=1).status == 0
    return folder


@pytest.fixture
def town(revoted: Path, tmp_path: Path) -> Path:
    return shutil.copytree(revoted, tmp_path / "town")


def further(town: Path) -> Run:
    return vote(town / "next/further", {"纪委委员": FURTHER | dict.fromkeys(NAMES[4:], 0)}, 148, seats=1)


def forge(town: Path, change: Callable[[Contest], object], *, away: bool = True) -> None:
    """Write the revote's record anew with a check code that fits, in its place or `away` from its ballots."""
    record = record_of(town / "next/revote")
    change(record["contests"][0])
    path = town / ("next/further/" + AWAY if away else "next/revote/out/result.json")
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(canonical({**record, "check_code": check_code(record)}))
    if away:
        edit_settings(town / "next/further", ("../revote/out/result.json", AWAY))


def renamed(*pairs: tuple[str, str]) -> Callable[[Contest], None]:
    def change(contest: Contest) -> None:
        names = dict(pairs)
        for one in (*contest["candidates"], *contest["elected_before"]):
            one["name"] = names.get(one["name"], one["name"])
        for key in ("elected", "elected_in_all"):
            contest["outcome"][key] = [names.get(name, name) for name in contest["outcome"][key]]

    return change


THE_OTHER = renamed((NAMES[6], NAMES[7]), (NAMES[7], NAMES[6]))


def with_fewer_votes(contest: Contest) -> None:
    first, second = contest["candidates"]
    first["approve"], second["approve"] = second["approve"], first["approve"]


def one_more(contest: Contest) -> None:
    contest["candidates"][1] |= {"elected": True, "approve": 80}
    contest["outcome"]["elected_in_all"].append(contest["candidates"][1]["name"])


@pytest.mark.parametrize(
    ("change", "said"),
    [
        (renamed((NAMES[6], NAMES[8])), "不在得票相等的人里"),
        (renamed((NAMES[0], NAMES[8])), "当选名单与各次投票选出的人不同"),
        (with_fewer_votes, "自己写的得票"),
        (one_more, "多于应选名额"),
        (lambda contest: contest.update(id="another"), "没有这种选举"),
    ],
)
def test_what_cannot_be_true_is_not_counted_on(change: Callable[[Contest], object], said: str, town: Path) -> None:
    forge(town, change)
    run = further(town)
    assert (run.status, run.codes, said in run.out) == (1, {"T897"}, True)


@pytest.mark.parametrize("away", [True, False])
def test_what_the_ballots_belie_is_not_sealed(away: bool, town: Path) -> None:
    forge(town, THE_OTHER, away=away)
    assert further(town).status == 0
    for command in ("seal", "verify"):
        run = tally(command, "--json", cwd=town / "next/further")
        assert (run.status, "T897" in run.codes) == (1, True)
    assert tally("verify", cwd=town).status == 1


@pytest.mark.parametrize("disguised", [False, True])
def test_what_cannot_be_counted_again_is_not_said_to_hold(disguised: bool, town: Path) -> None:
    forge(town, THE_OTHER)
    if disguised:
        shutil.copy(town / "next/revote/election.toml", town / "next/further/附件")
    shutil.rmtree(town / "next/revote")
    further(town)
    assert "T687" in tally("seal", cwd=town / "next/further").err
    said = tally("verify", cwd=town / "next/further").out
    assert (said.startswith("没有复核完"), "相符" in said, AWAY in said) == (True, False, True)
    assert not tally("verify", cwd=town).out.startswith("相符")


def test_true_votes_hold_also_when_only_the_record_and_its_originals_were_brought(town: Path) -> None:
    (town / "next/revote/ballots.xlsx").unlink()
    assert further(town).status == 0
    assert tally("seal", cwd=town / "next/further").status == 0
    run = tally("verify", cwd=town / "next/further")
    assert (run.out.startswith("相符"), record_of(town / "next/revote")["check_code"] in run.err) == (True, True)
