"""Where two unusual things meet in one election, every paper still says what the records say."""

from __future__ import annotations

import subprocess
import sys
from collections.abc import Sequence
from pathlib import Path

import pytest

from building import edit_settings
from running import tally
from tally.documents.papers import render_all
from tally.folder.election import read_election
from tally.records.corrections import corrections
from voting import NAMES, an_election_folder, record_of, settle, vote

pytestmark = pytest.mark.long

SECOND = '[[contest]]\nid = "discipline"\noffice = "纪委委员"\nseats = 2\ncandidates = "candidates.xlsx"\n'
TIE, CLEAR = (100, 90, 90), (120, 110, 20)


def held(folder: Path, *approvals: Sequence[int], next_status: int = 0) -> dict[str, str]:
    """Count a vote, prepare those that follow, and return its papers by name."""
    figures = {
        contest.office: dict(zip((one.name for one in contest.candidates), votes, strict=True))
        for contest, votes in zip(read_election(folder / "election.toml").contests, approvals, strict=True)
    }
    run = vote(folder, figures, 148)
    assert run.status in (0, 3), run.out
    assert tally("next", cwd=folder).status == next_status
    return {Path(name).stem: text.decode() for name, text in render_all(record_of(folder), None, ["txt"], "zh")}


def test_whoever_withdrew_is_named_with_reservation_to_the_last_vote(tmp_path: Path) -> None:
    folder = an_election_folder(tmp_path, 2, NAMES[:4], contest='withdrawn = ["甲立春"]')
    first, last = held(folder, (*TIE, 5)), held(folder / "next/revote", (80, 60), next_status=1)  # no plenary yet
    slip = first["D11-党委委员选举结果报告单"]
    assert slip.count("甲立春已经退出，不计入候选人数") == 2
    assert "已退出，待定" in slip
    assert all("甲立春已在投票前退出" in text for text in (slip, first["D12-当选名单"], last["D12-当选名单"]))
    assert not any(name.startswith(("D12-公告", "D15", "D22")) for name in last)


@pytest.mark.parametrize(("setting", "out", "said"), [("eligible", 2, "得票算数"), ("ineligible", 0, "得票不算数")])
def test_the_decision_on_one_who_withdrew_is_followed(tmp_path: Path, setting: str, out: int, said: str) -> None:
    folder = an_election_folder(tmp_path, 2, NAMES[:4], contest=f'withdrawn = ["甲立春"]\n{setting} = ["甲立春"]')
    ballot = tally("report", "--only", "D6", "--format", "txt", cwd=folder)
    assert "T448" in ballot.out + ballot.err
    papers = held(folder, (100, 95, 90, 5))
    assert [name for name in NAMES[:3] if name not in papers["D12-公告"]] == [NAMES[out]]
    assert all(said in papers[name] for name in ("D11-党委委员选举结果报告单", "D15-选举结果的报告", "D22-公布单"))
    assert not any("待定" in text for text in papers.values())
    again = subprocess.run([sys.executable, folder / "out/recount.py"], capture_output=True, check=False)
    assert again.returncode == 0, again.stdout


def test_one_who_withdrew_and_is_written_in_is_not_called_unfit(tmp_path: Path) -> None:
    folder = an_election_folder(tmp_path, 2, NAMES[:3], contest='withdrawn = ["戊己"]\nineligible = ["戊己", "庚辛"]')
    votes = dict(zip(NAMES, (100, 0, 0), strict=False))
    vote(folder, {"党委委员": votes}, 148, write_ins={"戊己": 90, "庚辛": 5}, seats=2)
    reasons = [one["reason"] for one in record_of(folder)["contests"][0]["write_ins"]]
    assert reasons == ["已退出，经决定得票不算数", "经核对没有被选举权"]


def test_the_request_has_a_blank_for_each_deputy_secretary(tmp_path: Path) -> None:
    second = SECOND.replace("seats = 2", "seats = 3")
    folder = an_election_folder(tmp_path, 3, NAMES[:4], contest='heads = {"书记" = 1, "副书记" = 2}\n' + second)
    held(folder, (120, 110, 100, 5), (120, 110, 90, 90))
    request = held(folder / "next/revote", (80, 60))["D15-选举结果的请示"]
    assert [part.partition("）")[0].count("、") for part in request.split("为副书记")[1:]] == [1, 0]


def test_two_revotes_beside_a_void_vote(tmp_path: Path) -> None:
    folder = an_election_folder(tmp_path, 2, NAMES[:3], contest=SECOND + "issued = 147\ncollected = 148")
    assert "纪委委员选举无效" in held(folder, TIE, CLEAR)["D22-公布单"]
    again = held(folder / "next/revote", (74, 74))["D22-公布单"]
    assert "此前已选出1名，这一次没有当选" in again
    assert "这一次投票计票以后没有更正" in again
    assert "见各次的公布单" in again
    assert "（重新选举）" in held(folder / "next/rerun", CLEAR)["D22-公布单"]
    last = held(folder / "next/revote/next/revote", (70, 60))
    assert last["D15-选举结果的报告"].count("第2轮再次投票时") == 1
    assert all("待上级确认" in last[name] for name in ("D12-当选名单", "D12-公告", "D22-公布单", "D15-选举结果的报告"))


@pytest.mark.parametrize(("top", "votes"), [("", (100, 30, 10)), ("by_election = true", CLEAR)])
def test_only_a_new_committee_goes_on_to_elect_leaders(tmp_path: Path, top: str, votes: Sequence[int]) -> None:
    fields = {"top": top, "contest": 'leaders = ["书记", "副书记"]'}
    folder = an_election_folder(tmp_path, 2 if top else 1, NAMES[:3], posts=("书记", "副书记"), **fields)
    papers = held(folder, votes)
    assert "D15-选举结果的报告" in papers
    assert not any(word in text for text in papers.values() for word in ("全体会议", "副书记"))
    assert not (folder / "next").exists()


@pytest.mark.parametrize("step", [1, -1])
def test_a_tie_in_a_preliminary_vote_still_ends_in_one_notice(tmp_path: Path, step: int) -> None:
    fields = {"stage": "preliminary", "contest": 'leaders = ["副书记"]\n' + SECOND}
    folder = an_election_folder(tmp_path, 3, NAMES[:4], posts=("副书记", "副书记"), **fields)
    settle(folder / "election.toml", ballot_order='"leaders-first"')
    held(folder, (120, *TIE), (*CLEAR, 5))
    assert "纪律检查委员会" in held(folder / "next/revote", (80, 60))["D12-正式候选人名单"]
    committee = folder / "next/revote/next/formal"
    formal = [(folder / "next/formal", (140, 130)), (committee, (140, 130, 120))][::step]
    early, last = (held(*one) for one in formal)
    assert "D12-公告" not in early
    assert (committee / "next/plenary-committee").exists() == (step == 1)  # after the discipline committee (R5)
    assert "样板镇委员会、纪律检查委员会选举结果的报告" in last["D15-选举结果的报告"]
    assert tuple(one["name"] for one in record_of(committee)["contests"][0]["candidates"][:2]) == NAMES[:2]
    for one in (folder / "next/revote", *dict(formal)):
        assert "T870" not in {problem["code"] for problem in record_of(one)["problems"]}
        assert tally("verify", cwd=one).status == 0


def test_a_preliminary_vote_fills_no_discipline_committee(tmp_path: Path) -> None:
    folder = an_election_folder(tmp_path, 2, NAMES[:3], stage="preliminary", contest=SECOND)
    held(folder, CLEAR, CLEAR)
    held(folder / "next/formal", (140, 130), (140, 30))
    assert [path.name for path in (folder / "next/formal/next").iterdir()] == ["further"]


def test_who_falls_back_into_a_tie_is_not_said_to_be_out(tmp_path: Path) -> None:
    folder = an_election_folder(tmp_path, 2, NAMES[:3])
    vote(folder, {"党委委员": dict(zip(NAMES, (100, 91, 90), strict=False))}, 148, seats=2)
    edit_settings(folder, ("152", "153"))
    vote(folder, {"党委委员": dict(zip(NAMES, (100, 90, 90), strict=False))}, 148, seats=2)
    said = [*map(str, corrections(folder / "out", record_of(folder)))]
    assert said[1:] == [
        "改过的设置：应到人数 152→153。",
        f"这次更正改变了党委委员的结果：不再当选的：{NAMES[1]}；新当选的：没有。",
        f"{NAMES[1]}现在与别人票数相等，还没有定。",
    ]
