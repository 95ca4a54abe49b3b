"""Elections of deputies and of a town's heads, under the state's laws."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

import pytest

from building import NAMES, a_folder, a_workbook, ballot_rows, edit_settings
from running import Run, tally

pytestmark = pytest.mark.long


def a_state_folder(path: Path, head: str, contest: str, names: Sequence[str], ballots: Sequence[str]) -> Path:
    folder = a_folder(path, names=names)
    text = f"""
schema = 1
title = "样例选举"
unit = "示例县样板镇"
date = 2026-11-20
{head}
[method]
legend = "L1"
writein_unmarked = "approve"
ballot_order = "given"
[[contest]]
candidates = "candidates.xlsx#党委委员"
writein_boxes = 1
{contest}
"""
    (folder / "election.toml").write_text(text, encoding="utf-8")
    header = ("票号", *names, "另选他人1", "另选他人1符号", "整票无效", "备注")
    a_workbook(folder / "ballots.xlsx", {"党委委员": ballot_rows(ballots, header)})
    return folder


def counted(folder: Path) -> Run:
    return tally("count", folder / "ballots.xlsx", "--election", folder, "--json")


@pytest.mark.parametrize(("voted", "status", "codes"), [(10, 1, {"T404"}), (11, 0, set())])
def test_x55_a_direct_election(voted: int, status: int, codes: set[str], tmp_path: Path) -> None:
    """Half of 20 voters is no turnout; with 11 the need is 6, over all who took part, void ballots included."""
    ballots = ["○○×"] * 6 + ["×××"] * (voted - 6)
    folder = a_state_folder(
        tmp_path / "district",
        f'rules = "xuanju-fa-2020"\n[attendance]\nall = 20\nvoted = {voted}\nproxies = 2',
        f'id = "deputies"\noffice = "县人大代表"\nkind = "RD"\nseats = 2\nissued = {voted}',
        NAMES[:3],
        ballots,
    )
    edit_settings(folder, ("#党委委员", "#党委委员"))
    a_workbook(folder / "ballots.xlsx", {"县人大代表": ballot_rows(ballots, ("票号", *NAMES[:3]))})
    run = counted(folder)
    assert run.status == status, run.err
    if codes:
        assert run.codes == codes
        return
    contest = run.json["contests"][0]
    assert contest["majority"] == {"base": "voted", "base_count": 11, "need": 6}
    assert contest["outcome"]["elected"] == ["乙二", "甲一"]
    assert run.json["attendance"]["quorum"]["need"] == 11
    assert tally("report", "--election", folder).status == 0
    assert tally("check", "--election", folder).status == 0


@pytest.mark.parametrize(("votes", "elected"), [(31, ["甲一"]), (30, [])])
def test_x58_a_town_head_needs_half_of_all_deputies(votes: int, elected: list[str], tmp_path: Path) -> None:
    ballots = ["○×"] * votes + ["×○"] * (45 - votes)
    folder = a_state_folder(
        tmp_path / "town",
        'rules = "zuzhi-fa-2022"\n[attendance]\nall = 60\npresent = 45',
        'id = "head"\noffice = "镇长"\nkind = "RZ"\nseats = 1\nnominated = 2\nissued = 45',
        NAMES[:2],
        ballots,
    )
    a_workbook(folder / "ballots.xlsx", {"镇长": ballot_rows(ballots, ("票号", *NAMES[:2]))})
    run = counted(folder)
    assert run.json["contests"][0]["outcome"]["elected"] == elected, run.err
    assert run.json["contests"][0]["majority"] == {"base": "all", "base_count": 60, "need": 31}
    edit_settings(folder, ("present = 45", "present = 39"))
    assert "T404" in counted(folder).codes


@pytest.mark.parametrize(("office", "elected"), [("人大副主席", []), ("副镇长", ["外一"])])
def test_x60_a_write_in_for_a_post_filled_from_the_deputies(office: str, elected: list[str], tmp_path: Path) -> None:
    ballots = [("×", "×", "外一", "○")] * 10
    header = ("票号", *NAMES[:2], "另选他人1", "另选他人1符号")
    folder = a_state_folder(
        tmp_path / "town",
        'rules = "zuzhi-fa-2022"\n[attendance]\nall = 12\npresent = 10',
        f'id = "post"\noffice = "{office}"\nkind = "RZ"\nseats = 1\nfixed_margin = 1\nissued = 10',
        NAMES[:2],
        [],
    )
    a_workbook(folder / "ballots.xlsx", {office: ballot_rows(ballots, header)})
    people = [("姓名", "身份"), *((f"代{number}", "代表") for number in "一二三四五六七八九十百千"), ("外一", "选民")]
    a_workbook(folder / "roster.xlsx", {"名册": people})
    run = counted(folder)
    assert run.json["contests"][0]["outcome"]["elected"] == elected, run.err
    if not elected:
        assert run.json["contests"][0]["write_ins"][0]["reason"] == "不是代表"


@pytest.mark.parametrize(("by", "status"), [("联名一", 1), ("联名二", 0)])
def test_m12_a_joint_list_longer_than_the_posts(by: str, status: int, tmp_path: Path) -> None:
    folder = a_state_folder(
        tmp_path / "town",
        'rules = "zuzhi-fa-2022"\n[attendance]\nall = 12\npresent = 10',
        'id = "post"\noffice = "副镇长"\nkind = "RZ"\nseats = 1\nfixed_margin = 1',
        NAMES[:2],
        [],
    )
    rows = [("姓名", "提名人"), (NAMES[0], "联名一"), (NAMES[1], by)]
    a_workbook(folder / "candidates.xlsx", {"副镇长": rows, "党委委员": rows})
    run = tally("check", "--election", folder, "--before", "--json")
    assert run.status == status
    lists = [one for one in run.json if one["rule"] == "M12" and "联名一" in one["sentence"]]
    assert [one["verdict"] for one in lists] == ["untested", "fails" if status else "holds"]  # nobody's signature given
