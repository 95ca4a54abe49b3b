"""Candidates who have withdrawn: gone for every command that counts candidates, before and after the vote."""

from __future__ import annotations

from pathlib import Path

from building import a_folder, a_whole_folder
from running import tally

WAIVER = '\n[[waiver]]\nrule = "M1"\ncontest = "committee"\nby = "上级党委"\ndocument = "一号"\n'


def test_whoever_withdrew_is_no_candidate_for_any_command(tmp_path: Path) -> None:
    folder = a_folder(tmp_path / "town", contest='withdrawn = ["丁 四"]')
    run = tally("verify-margin", "--election", folder, "--json")
    assert (run.status, run.json[0]["candidates"], run.json[0]["holds"]) == (1, 3, False)
    doctor = tally("doctor", "--election", folder, "--json")
    assert [check["good"] for check in doctor.json if "差额" in check["check"]] == [False]
    listed = tally("candidates", "--election", folder)
    assert "候选人3名" in listed.out
    assert listed.out.rstrip().endswith("已退出")
    count = tally("count", folder / "ballots.xlsx", "--election", folder, "--json")
    assert count.status == 1


def test_one_cause_is_one_problem_and_one_waiver(tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path / "town", contest='withdrawn = ["丁四"]')
    run = tally("count", folder / "ballots.xlsx", "--election", folder, "--json")
    assert (run.status, run.codes) == (1, {"T441"})
    waived = a_whole_folder(tmp_path / "waived", contest='withdrawn = ["丁四"]', extra=WAIVER)
    run = tally("count", waived / "ballots.xlsx", "--election", waived, "--json")
    assert run.json["contests"][0]["margin"]["waived"] is True


def test_a_withdrawn_candidate_who_passes_is_confirmed_by_people(tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path / "town", ("○○××",) * 10, seats=2, contest='withdrawn = ["甲一"]')
    run = tally("count", folder / "ballots.xlsx", "--election", folder, "--json")
    assert run.status == 3
    assert "T444" in {problem["code"] for problem in run.json["problems"]}


def test_whoever_withdrew_stands_in_no_later_vote(tmp_path: Path) -> None:
    """丁四 left the list of a vote that nobody passed, and of one that was void."""
    for ballots, present, kind in (
        (("○×××", "×○××", "××○×", "×××○") * 3, 12, "further"),
        (("○○××",) * 11, 10, "rerun"),
    ):
        fields = {"seats": 2, "present": present, "contest": 'withdrawn = ["丁四"]\ncollected = ' + str(len(ballots))}
        folder = a_whole_folder(tmp_path / kind, ballots, **fields)
        assert tally("count", "ballots.xlsx", cwd=folder).status == 3
        assert tally("next", "--out", "next", cwd=folder).status == 0
        following = tally("candidates", "--election", folder / "next" / kind, "--json").json[0]
        assert {candidate["name"] for candidate in following["candidates"]} == {"甲一", "乙二", "丙三"}


def test_a_withdrawn_name_that_nobody_has_is_said(tmp_path: Path) -> None:
    run = tally("verify-margin", "--election", a_folder(tmp_path / "town", contest='withdrawn = ["丁死"]'))
    assert "T122" in run.err
    assert "丁死" in run.err


def test_no_plenary_is_prepared_until_it_is_decided_whether_the_votes_count(tmp_path: Path) -> None:
    for decided, status in (("", 1), ('\neligible = ["甲一"]', 0)):
        fields = {"seats": 2, "contest": f'withdrawn = ["甲一"]{decided}'}
        folder = a_whole_folder(tmp_path / str(status), ("○○××",) * 10, **fields)
        tally("count", "ballots.xlsx", cwd=folder)
        run = tally("next", "--out", "next", cwd=folder)
        assert (run.status, "T444" in run.err, (folder / "next").exists()) == (status, bool(status), not status)


def test_a_further_vote_is_prepared_with_a_word_about_it(tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path, ("○○××", "○×○×") * 5, seats=2, contest='withdrawn = ["甲一"]')
    tally("count", "ballots.xlsx", cwd=folder)
    run = tally("next", "--out", "next", cwd=folder)
    assert (run.status, "甲一已在投票前退出" in run.err) == (0, True)


def test_nothing_calls_him_elected_while_that_is_pending(tmp_path: Path) -> None:
    folder = a_whole_folder(tmp_path, ("○○××",) * 10, seats=2, contest='withdrawn = ["甲一"]')
    said = tally("count", "ballots.xlsx", cwd=folder).out
    assert ("甲一待定" in said, "全部当选" in said) == (True, False)
    assert ["，当选。" in tally("explain", name, cwd=folder).out for name in ("甲一", "乙二")] == [False, True]
