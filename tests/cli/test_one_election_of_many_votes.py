"""One committee is voted on again, the other once more: the last papers tell of every vote and of everybody elected."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import a_workbook
from running import tally
from voting import NAMES, an_election_folder, elected, record_of, settle, vote

pytestmark = pytest.mark.long

SECOND = """
[[contest]]
id = "discipline"
office = "纪委委员"
seats = 3
candidates = "candidates.xlsx"
writein_boxes = 0
"""
DEPUTY = """
[[contest]]
id = "deputy"
office = "党委副书记"
kind = "ZW"
body = "样板镇委员会"
seats = 1
candidates = "deputy.xlsx"
writein_boxes = 0
"""
SEVEN = "entitled = 7\npresent = 7"
TIE = (140, 135, 130, 126, 110, 100, 90, 90, 60)
GAP = (140, 130, 60, 20, 10, 5, 4, 3, 2)
REVOTE, FURTHER = {NAMES[6]: 80, NAMES[7]: 60}, {NAMES[2]: 100, NAMES[3]: 30}


def papers(folder: Path) -> dict[str, str]:
    assert tally("report", "--election", folder, "--format", "txt").status == 0
    return {path.stem: path.read_text("utf-8") for path in (folder / "out").glob("D*.txt")}


@pytest.fixture
def votes(tmp_path: Path) -> Path:
    """A tie for the last seat of one committee, an empty seat in the other; the revote is counted first."""
    folder = an_election_folder(tmp_path / "congress" / "first", 7, NAMES, contest=SECOND)
    both = {"党委委员": dict(zip(NAMES, TIE, strict=True)), "纪委委员": dict(zip(NAMES, GAP, strict=True))}
    assert vote(folder, both, 148).status == 3
    assert tally("next", "--election", folder, "--out", folder.parent).status == 0
    return folder.parent


def test_the_last_vote_tells_of_the_whole_election(votes: Path) -> None:
    revote, further = votes / "revote", votes / "further"
    settle(revote / "election.toml", present=146)
    assert elected(vote(revote, {"党委委员": REVOTE}, 146, seats=1)) == {NAMES[6]}
    early = papers(revote)
    assert not any(name.startswith(("D12-公告", "D15")) for name in early)
    assert "纪委委员还没有选满" in early["D12-当选名单"]
    assert "（再次投票）" in early["D9-清点选票报告单"]

    settle(further / "election.toml", present=147, date="2026-11-21")
    assert elected(vote(further, {"纪委委员": {**FURTHER, **dict.fromkeys(NAMES[4:], 0)}}, 147, seats=1)) == {NAMES[2]}
    last = papers(further)
    spread = [name if len(name) > 2 else f"{name[0]}　{name[1]}" for name in NAMES]
    for name in ("D12-当选名单", "D12-公告", "D15-选举结果的报告"):
        assert all(
            last[name].count(one) == times for one, times in zip(spread, (2, 2, 2, 1, 1, 1, 1, 0, 0), strict=True)
        )
        assert "没有选满" not in last[name]
    report = last["D15-选举结果的报告"]
    assert "关于中国共产党示例县样板镇委员会、纪律检查委员会选举结果的报告" in report
    assert "于2026年11月20日、2026年11月21日在" in report
    assert "会议应到有选举权的152名，实到148名，占应到的97.37%" in report
    assert "再次投票时应到152名，实到146名，占应到的96.05%" in report
    assert "另行选举时应到152名，实到147名，占应到的96.71%" in report
    ballots = [line.strip().split("；")[0] for line in report.splitlines() if "候选人" in line]
    assert ballots == [
        "党委委员：应选7名，候选人9名，差额2名",
        "纪委委员：应选3名，候选人9名，差额6名",
        "党委委员（再次投票）：应选1名，候选人2名，差额1名",
        "纪委委员（另行选举）：应选1名，候选人7名，差额6名",
    ]
    assert "会议应到152名，实到148名" in last["D12-公告"]
    for folder in (revote, further):
        assert tally("verify", "--election", folder).status == 0, folder


def test_votes_counted_on_two_computers_hold_when_put_together(votes: Path, tmp_path: Path) -> None:
    revote, further = votes / "revote", votes / "further"
    assert vote(revote, {"党委委员": REVOTE}, 148, seats=1).status in (0, 3)
    away = (revote / "out").rename(tmp_path / "away")
    assert vote(further, {"纪委委员": FURTHER | dict.fromkeys(NAMES[4:], 0)}, 148, seats=1).status in (0, 3)
    away.rename(revote / "out")
    for folder in (revote, further):
        run = tally("verify", "--json", cwd=folder)
        assert (run.status, "T870" in run.codes) == (0, True)


def test_a_vote_beside_of_another_election_is_said_and_left_out(votes: Path, tmp_path: Path) -> None:
    other = an_election_folder(tmp_path / "other", 2, NAMES[:3])
    assert vote(other, {"党委委员": dict.fromkeys(NAMES[:3], 5)}, 148, seats=3).status == 3
    revote = votes / "revote"
    assert vote(revote, {"党委委员": REVOTE}, 148, seats=1).status in (0, 3)
    text = (revote / "election.toml").read_text("utf-8")
    (revote / "election.toml").write_text(text.replace('"../further/out', f'"{other.as_posix()}/out'), "utf-8")
    run = tally("count", revote / "ballots.xlsx", "--election", revote, "--json")
    assert "T870" in {problem["code"] for problem in run.json["problems"]}
    assert [body["id"] for body in record_of(revote)["open_before"]] == ["discipline"]


def test_the_approved_order_of_the_leaders_outlasts_a_revote(tmp_path: Path) -> None:
    """On the first ballot 甲立春 stood before 乙雨水, who has fewer strokes: so they stand in the plenary as well."""
    posts = ("副书记", "副书记", "书记")
    heads = "heads = { 书记 = 1, 副书记 = 2 }"
    folder = an_election_folder(tmp_path / "first", 7, NAMES, posts=posts, contest=heads)
    assert vote(folder, {"党委委员": dict(zip(NAMES, TIE, strict=True))}, 148).status == 3
    assert tally("next", "--election", folder, "--out", tmp_path).status == 0
    assert vote(tmp_path / "revote", {"党委委员": REVOTE}, 148, seats=1).status == 0
    run = tally("next", "--election", tmp_path / "revote", "--out", tmp_path / "last", "--json")
    standing = {contest["office"]: contest["candidates"] for contest in run.json[0]["contests"]}
    assert standing == {"党委书记": ["丙惊蛰"], "党委副书记": ["甲立春", "乙雨水"]}


def test_what_a_plenary_left_open_is_filled_by_the_same_plenary(tmp_path: Path) -> None:
    fields = {"id": "head", "office": "党委书记", "kind": "ZW", "stage": "plenary", "attendance": SEVEN}
    folder = an_election_folder(tmp_path / "plenary", 1, NAMES[:1], contest=DEPUTY, **fields)
    a_workbook(folder / "deputy.xlsx", {"候选人": [("姓名",), (NAMES[1],)]})
    assert vote(folder, {"党委书记": {NAMES[0]: 7}, "党委副书记": {NAMES[1]: 3}}, 7, seats=1).status == 3
    assert tally("next", "--election", folder, "--out", tmp_path).status == 0
    a_workbook(tmp_path / "further" / "candidates.xlsx", {"党委副书记": [("姓名",), (NAMES[2],)]})
    assert vote(tmp_path / "further", {"党委副书记": {NAMES[2]: 6}}, 7, seats=1).status == 0
    last = papers(tmp_path / "further")
    assert last["D12-公告"].startswith("样板镇委员会第一次全体会议")
    assert last["D12-公告"].index(NAMES[0]) < last["D12-公告"].index(NAMES[2])
    assert "现在另行选举，选举党委副书记" in last["D14-党委第一次全体会议用表"]
    assert "选举办法（草案）" not in last["D14-党委第一次全体会议用表"]


def test_the_ballots_of_the_vote_before_are_counted_again(tmp_path: Path) -> None:
    folder = an_election_folder(tmp_path / "first", 2, NAMES[:3])
    nobody = dict(zip(NAMES[:3], (70, 60, 50), strict=True))
    assert vote(folder, {"党委委员": nobody}, 148, seats=2).status == 3
    assert tally("next", "--election", folder).status == 0
    (later,) = (folder / "next").iterdir()
    assert "T877" in vote(later, {"党委委员": nobody}, 148, seats=2).err
    assert "T877" not in vote(later, {"党委委员": nobody | {NAMES[0]: 80}}, 148, seats=2).err
