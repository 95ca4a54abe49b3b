"""One person is the same person in the roster, the settings, a tally sheet and the next vote; two are two."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

import pytest

from building import a_folder, a_workbook, ballot_rows, edit_settings
from running import Run, tally
from tally.folder.election import read_election

pytestmark = pytest.mark.long

NAMES = ("马立春", "王小满", "何秋分", "陈大雪", "郑小暑")
EAST, WEST = "钱夏至（东村）", "钱夏至（西村）"
TWO = [("钱夏至", "东村"), ("钱夏至", "西村")]


def town(folder: Path, *more: Sequence[str], contest: str = "") -> Path:
    """Ten electors and three seats; `more` are people of the roster, with 区分 and measure."""
    a_folder(folder, names=NAMES, contest=contest)
    voting = sum(len(one) < 3 for one in more)
    if more:
        others = [(f"林{sign}",) for sign in "山水云风花月松竹梅兰"[voting:]]
        a_workbook(folder / "roster.xlsx", {"名册": [("姓名", "区分", "处分或措施"), *more, *others]})
    return folder


def elect(folder: Path, *chosen: Sequence[str], ballots: int = 10, of: int = 10) -> Run:
    """Count so many `ballots` that choose the same people in each contest, printed or not; the rest are against all."""
    sheets = {}
    for contest, people in zip(read_election(folder / "election.toml").contests, chosen, strict=True):
        names = [who.name for who in contest.candidates]
        written = [cell for who in people if who not in names for cell in (who, "○")]
        rows = [(*("×○"[who in people] for who in names), *written)] * ballots + ["×" * len(names)] * (of - ballots)
        sheets[contest.office] = ballot_rows(rows, ("票号", *names, "另选他人1", "另选他人1符号"))
    run = tally("count", a_workbook(folder / "ballots.xlsx", sheets), cwd=folder)
    assert run.status in (0, 3), run.err
    return run


def following(folder: Path, name: str = "further") -> Path:
    tally("next", cwd=folder)
    return folder / "next" / name


@pytest.mark.parametrize(("again", "status"), [(EAST, 3), (WEST, 0)])
def test_nobody_has_two_seats(again: str, status: int, tmp_path: Path) -> None:
    elect(town(tmp_path, *TWO), ["马立春", EAST])
    run = elect(following(tmp_path), [again])
    assert (run.status, "不能当选：上一次投票已经当选" in run.out, "T512" in run.err) == (status, again == EAST, False)


def test_who_may_be_the_one_elected_before(tmp_path: Path) -> None:
    elect(town(tmp_path, ("马立春", "东村"), ("马立春", "西村")), NAMES[:2])
    assert "可能是同一个人" in elect(following(tmp_path), ["马立春（东村）"]).err


def plenary(folder: Path) -> Path:
    people = [("马立春", "", "书记"), ("钱夏至", "东村"), ("钱夏至", "西村"), ("王小满", "", "副书记"), ("陈大雪",)]
    a_workbook(a_folder(folder, seats=4) / "candidates.xlsx", {"党委委员": [("姓名", "区分", "拟任职务"), *people]})
    elect(folder, ["马立春", "王小满", EAST, WEST])
    return following(folder, "plenary-committee")


@pytest.mark.parametrize("name", [EAST, "钱夏至"])
def test_one_of_two_members_of_a_name_is_written_in(name: str, tmp_path: Path) -> None:
    run = elect(plenary(tmp_path), ["马立春"], [name], ballots=4, of=4)
    assert (run.status == 0, "看不出是哪一位" in run.err) == (name == EAST, name != EAST)


@pytest.mark.parametrize("setting", ["eligible", "ineligible"])
@pytest.mark.parametrize("name", [EAST, WEST])
def test_the_settings_speak_of_another(setting: str, name: str, tmp_path: Path) -> None:
    run = elect(town(tmp_path, contest=f'{setting} = ["{name}"]'), [*NAMES[:2], EAST])
    assert ("（东村、西村），按一个人计" in run.err) == (name == WEST)


@pytest.mark.parametrize(
    ("written", "asked"), [([(EAST, 5), ("钱夏至", 1)], True), ([(EAST, 4), ("钱夏至", 1)], False)]
)
def test_a_tally_sheet_with_a_name_that_two_have(
    written: Sequence[Sequence[object]], asked: bool, tmp_path: Path
) -> None:
    run = tally("count", a_tally_sheet(town(tmp_path, *TWO) / "b.xlsx", *written), cwd=tmp_path)
    assert (run.status, "有1票看不出是哪一位" in run.err) == (3, asked)


@pytest.mark.parametrize(("which", "code"), [("东村", "T279"), ("西村", ""), ("", "T512")])
def test_a_candidate_or_his_namesake_is_detained(which: str, code: str, tmp_path: Path) -> None:
    town(tmp_path, ("马立春", "东村", "留置"), ("马立春", "西村"))
    a_workbook(tmp_path / "candidates.xlsx", {"党委委员": [("姓名", "区分"), ("马立春", which), *zip(NAMES[1:])]})
    said = elect(tmp_path, NAMES[:3]).err
    assert "".join(one for one in ("T279", "T512") if one in said) == code


@pytest.mark.parametrize(("file", "who"), [("代表名册.xlsx", 0), ("roster.xlsx.xlsx", 1), ("代表名册.xlsx", 4)])
def test_a_roster_under_another_name(file: str, who: int, tmp_path: Path) -> None:
    a_workbook(town(tmp_path) / file, {"名册": [("姓名", "处分或措施"), (NAMES[who], "留置")]})
    assert ("只读叫 roster.xlsx 的名册" in elect(tmp_path, NAMES[:3]).err) == (who < 3)


def test_local_rules_that_the_settings_do_not_name(tmp_path: Path) -> None:
    (town(tmp_path) / "local.toml").write_text('extends = "jiceng-2020"\n', "utf-8")
    assert 'rules = "local.toml"' in elect(tmp_path, NAMES[:3]).err


@pytest.mark.parametrize("decided", ["eligible", "ineligible"])
def test_who_withdrew_is_written_in_at_the_next_vote(decided: str, tmp_path: Path) -> None:
    elect(town(tmp_path, contest=f'withdrawn = ["郑小暑"]\n{decided} = ["郑小暑"]'), NAMES[:2])
    assert ("上一次投票时已经退出" in elect(following(tmp_path), ["郑小暑"]).err) == (decided == "ineligible")


@pytest.mark.parametrize(("ballots", "asked"), [(6, True), (7, False)])
def test_fewer_are_entitled_at_the_next_vote(ballots: int, asked: bool, tmp_path: Path) -> None:
    a_folder(tmp_path, names=NAMES, entitled=12)
    edit_settings(tmp_path, ("[method]", '[method]\nmajority_base = "entitled"'))
    elect(tmp_path, NAMES[:2])
    edit_settings(further := following(tmp_path), ("= 12", "= 10"))
    assert ("应到上一次是12名" in elect(further, ["何秋分"], ballots=ballots).err) == asked


def with_a_distinction(folder: Path) -> Path:
    a_workbook(folder / "candidates.xlsx", {"党委委员": [("姓名", "区分"), ("马立春", "东村"), *zip(NAMES[1:])]})
    return folder


def ruled(folder: Path, read_as: str) -> None:
    line = 'contest = "committee"\ncolumn = "另选他人1"\nby = "监票人"\nreason = "经辨认"'
    lines = (f'[[ruling]]\n{line}\nballot = {at}\nread_as = "{read_as}"\n' for at in range(1, 11))
    (folder / "rulings.toml").write_text("".join(lines), "utf-8")


@pytest.mark.parametrize("known", [True, False])
def test_a_ruling_names_the_namesake_of_a_candidate(known: bool, tmp_path: Path) -> None:
    ruled(with_a_distinction(town(tmp_path, *[("马立春", "东村"), ("马立春", "西村")] * known)), "name:马立春（西村）")
    run = elect(tmp_path, [*NAMES[:2], "无法辨认"])
    assert (run.status, 'eligible = ["马立春（西村）"]' in run.err) == ((0, False) if known else (3, True))


def test_a_ruling_that_it_counts_does_not_say_for_whom(tmp_path: Path) -> None:
    ruled(town(tmp_path, *TWO), "count")
    assert "有10票看不出是哪一位" in elect(tmp_path, [*NAMES[:2], "钱夏至"]).err


def a_tally_sheet(path: Path, *written: Sequence[object]) -> Path:
    lines = [(name, got, 10 - got, 0) for name, got in zip(NAMES, (10, 9, 3, 1, 1), strict=True)]
    rows = [("领回10张，有效10张，无效0张",), ("姓名", "赞成", "不赞成", "弃权"), *lines, ("另选他人",), *written]
    return a_workbook(path, {"党委委员": rows})


@pytest.mark.parametrize("declared", [True, False])
def test_a_tally_sheet_elects_no_name_twice(declared: bool, tmp_path: Path) -> None:
    with_a_distinction(town(tmp_path, contest='eligible = ["马立春（西村）"]' * declared))
    run = tally("count", a_tally_sheet(tmp_path / "b.xlsx", ("马立春（西村）", 6)), cwd=tmp_path)
    assert (run.status, "与候选人同名" in run.err) == ((0, False) if declared else (1, True))


@pytest.mark.parametrize("second", [EAST, WEST])
def test_two_entries_mean_two_people(second: str, tmp_path: Path) -> None:
    entries = a_tally_sheet(town(tmp_path) / "a.xlsx", (EAST, 6)), a_tally_sheet(tmp_path / "b.xlsx", (second, 6))
    assert ("T512" in tally("reconcile", *entries, cwd=tmp_path).err) == (second == WEST)
