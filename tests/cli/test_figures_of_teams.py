"""What the teams counted themselves is held against what was entered, wherever it lies: 丙 has 20 votes, 丁 has 16."""

from __future__ import annotations

import re
from collections.abc import Sequence
from pathlib import Path

import pytest

from building import NAMES, a_folder, a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long

Votes = Sequence[int]
TEAMS = {"一组": (10, 10, 8, 2), "二组": (10, 9, 5, 6), "三组": (7, 8, 7, 8)}
EXCHANGED = {**TEAMS, "一组": (10, 10, 2, 8)}


def figures(votes: Votes, ballots: int = 10, team: str = "") -> list[tuple[object, ...]]:
    people = ((name, got, ballots - got, 0) for name, got in zip(NAMES, votes, strict=True))
    return [(team,), (f"领回{ballots}张，有效{ballots}张，无效0张",), ("姓名", "赞成", "不赞成", "弃权"), *people]


def marked(votes: Votes, first: int = 1) -> list[tuple[object, ...]]:
    """Return ten ballots that choose three people each."""
    crossed = [at for at, got in enumerate(votes) for _ in range(10 - got)]
    head, *rows = ballot_rows(["○" * at + "×" + "○" * (3 - at) for at in crossed])
    return [head, *((number, *row[1:]) for number, row in enumerate(rows, first))]


def added(teams: dict[str, Votes]) -> Votes:
    return [*map(sum, zip(*teams.values(), strict=True))]


def said(folder: Path, *files: str) -> str:
    run = tally("count", *files, cwd=a_folder(folder, present=30))
    assert run.status in (0, 3), run.err
    return run.err


@pytest.mark.parametrize("single", [False, True])
@pytest.mark.parametrize("summed", [TEAMS, EXCHANGED])
def test_a_summary_beside_the_files_of_the_teams(tmp_path: Path, summed: dict[str, Votes], single: bool) -> None:
    for at, (team, votes) in enumerate(TEAMS.items()):
        rows = marked(votes, 10 * at + 1) if single else figures(votes, team=team)
        a_workbook(tmp_path / f"{team}.xlsx", {"党委委员": rows})
    a_workbook(tmp_path / "汇总.xlsx", {"党委委员": figures(added(summed), 30)})
    assert ("T873" in said(tmp_path, "汇总.xlsx")) == (summed is EXCHANGED)


@pytest.mark.parametrize("last", ["一组", "一组（更正）"])
def test_a_summary_made_before_a_team_corrected_itself(tmp_path: Path, last: str) -> None:
    for name, votes in sorted({**EXCHANGED, "一组（更正）": TEAMS["一组"]}.items(), key=lambda one: one[0] == last):
        a_workbook(tmp_path / f"{name}.xlsx", {"党委委员": figures(votes, team=name[:2])})
    a_workbook(tmp_path / "汇总.xlsx", {"党委委员": figures(added(EXCHANGED), 30)})
    assert "一组（更正）.xlsx" in said(tmp_path, "汇总.xlsx")


@pytest.mark.parametrize("inside", [False, True])
@pytest.mark.parametrize("typed", [TEAMS, EXCHANGED])
def test_the_hand_count_of_one_team(tmp_path: Path, typed: dict[str, Votes], inside: bool) -> None:
    (tmp_path / "ballots").mkdir()
    for at, (team, votes) in enumerate(typed.items()):
        by_hand = {"唱票": [("姓名", "得票数"), *zip(NAMES, TEAMS[team], strict=True)]} if inside else {}
        a_workbook(tmp_path / "ballots" / f"{team}.xlsx", {"党委委员": marked(votes, 10 * at + 1), **by_hand})
    if not inside:
        a_workbook(tmp_path / "一组计票单.xlsx", {"党委委员": figures(TEAMS["一组"], team="一组")})
    assert (("T857" if inside else "T873") in said(tmp_path, "ballots")) == (typed is EXCHANGED)


@pytest.mark.parametrize("summed", [TEAMS, EXCHANGED])
def test_columns_of_the_teams_beside_their_sums(tmp_path: Path, summed: dict[str, Votes]) -> None:
    rows = figures(added(summed), 30)
    rows[2:] = [(*row, *more) for row, more in zip(rows[2:], [TEAMS, *zip(*TEAMS.values(), strict=True)], strict=True)]
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": rows})
    assert ("T857" in said(tmp_path, "ballots.xlsx")) == (summed is EXCHANGED)


@pytest.mark.parametrize("summed", [TEAMS, EXCHANGED])
def test_strokes_beside_the_figures(tmp_path: Path, summed: dict[str, Votes]) -> None:
    rows = figures(added(summed), 30)
    strokes = ["赞成（正字）", *("正" * (got // 5) + " 一丅下止"[got % 5] for got in added(TEAMS))]
    rows[2:] = [(*row, more) for row, more in zip(rows[2:], strokes, strict=True)]
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": rows})
    told = said(tmp_path, "ballots.xlsx")
    assert ("T857" in told, "T885" in told) == (summed is EXCHANGED, False)


def typed_whole(teams: dict[str, Votes]) -> list[tuple[object, ...]]:
    parts = [marked(votes, 10 * at + 1) for at, votes in enumerate(teams.values())]
    return [parts[0][0], *(row for part in parts for row in part[1:])]


def listed(votes: Votes, heading: str = "得票") -> list[tuple[object, ...]]:
    return [("姓名", heading), *zip(NAMES, votes, strict=True)]


BY_HAND = {
    "a block each": {"唱票": [row for team, votes in TEAMS.items() for row in ((team,), *listed(votes))]},
    "and their sum": {"唱票": [row for votes in (*TEAMS.values(), added(TEAMS)) for row in listed(votes)]},
    "a sheet each": {f"{team}唱票": listed(votes) for team, votes in TEAMS.items()},
    "those against": {"唱票": listed([30 - got for got in added(TEAMS)], "不赞成")},
}


@pytest.mark.parametrize("apart", [False, True])
@pytest.mark.parametrize("way", BY_HAND)
def test_hand_counts_beside_one_entry_of_all_ballots(tmp_path: Path, way: str, apart: bool) -> None:
    for typed in (TEAMS, EXCHANGED):
        (folder := tmp_path / str(typed is TEAMS)).mkdir()
        a_workbook(folder / "ballots.xlsx", {"党委委员": typed_whole(typed), **({} if apart else BY_HAND[way])})
        for name, rows in BY_HAND[way].items() if apart else ():
            a_workbook(folder / f"{name}.xlsx", {"Sheet1": rows})
        assert re.findall("T8..", said(folder, "ballots.xlsx")) == (["T857"] if typed is EXCHANGED else [])


@pytest.mark.parametrize(("file", "told"), [("流动票箱", ["T873"]), ("民主推荐", [])])
def test_other_votes_for_the_same_people(tmp_path: Path, file: str, told: list[str]) -> None:
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": typed_whole(TEAMS)})
    a_workbook(tmp_path / f"{file}.xlsx", {"Sheet1": listed((3, 2, 0, 4) if told else added(EXCHANGED))})
    assert re.findall("T8..", said(tmp_path, "ballots.xlsx")) == told


def test_totals_of_those_against_are_no_votes_however_like_them(tmp_path: Path) -> None:
    head, *rows = ballot_rows(["○×"] * 16 + ["×○"] * 14, ("票号", *NAMES[:2]))
    totals = [("赞成", "合计", 16, 14), ("不赞成", "合计", 14, 16)]
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": [("行", *head), *((row[0], *row) for row in rows), *totals]})
    run = tally("count", "ballots.xlsx", cwd=a_folder(tmp_path, names=NAMES[:2], seats=1, present=30))
    assert (run.status, "T857" in run.err) == (0, False)


@pytest.mark.parametrize("void", [0, 2])
@pytest.mark.parametrize("where", ["below", "apart", "another sheet", "one team"])
def test_void_ballots_counted_by_hand(tmp_path: Path, where: str, void: int) -> None:
    rows, ballots = typed_whole(TEAMS), 10 if where == "one team" else 30
    noted = [("有效票", ballots - void), ("无效票", void)]
    sheets = {"党委委员": [*rows[: ballots + 1], *([()] if where == "apart" else []), *noted]}
    a_workbook(tmp_path / "a.xlsx", {"党委委员": rows, "统计": noted} if where == "another sheet" else sheets)
    others = [a_workbook(tmp_path / "b.xlsx", {"党委委员": [rows[0], *rows[11:]]}).name] if ballots < 30 else []
    assert ("T857" in said(tmp_path, "a.xlsx", *others)) == bool(void)


def test_ballots_that_stand_across_are_counted_and_not_the_totals_behind_them(tmp_path: Path) -> None:
    head, *people = [*zip(*typed_whole(TEAMS), strict=True)][: len(NAMES) + 1]
    rows = [(*row, got, 30 - got) for row, got in zip(people, added(EXCHANGED), strict=True)]
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": [("候选人", *head[1:], "赞成", "反对"), *rows]})
    contest = tally("count", "ballots.xlsx", "--json", cwd=a_folder(tmp_path, present=30)).json["contests"][0]
    assert [who["approve"] for who in contest["candidates"]] == added(TEAMS)


def test_a_signature_in_two_cells_is_no_ballot(tmp_path: Path) -> None:
    a_workbook(
        tmp_path / "ballots.xlsx",
        {"党委委员": [*typed_whole(TEAMS), ("以上录入经核对无误",), ("计票人", "罗白云", "监票人", "江月明")]},
    )
    assert "注意 T8" not in said(tmp_path, "ballots.xlsx")


@pytest.mark.parametrize("files", [1, 3])
@pytest.mark.parametrize(
    ("columns", "told"),
    [
        ({"流动票箱": (3, 2, 0, 3)}, True),
        ({"流动票箱": ("", "", 2, "")}, True),  # as many as oppose there
        ({"迟到的": (3, 2, 1, 3)}, True),
        ({"迟到的": (0, 0, 0, 3)}, True),
        ({"流动票箱": (0, 0, 0, 3)}, True),
        ({"流动票箱": (0, 0, 0, 0)}, False),
        ({"其中流动票箱": (3, 2, 1, 1)}, False),
        ({"固定票箱": (7, 8, 7, 1), "流动票箱": (3, 2, 1, 1)}, False),
        ({"固定票箱": (10, 10, 8, 2), "流动票箱": ("", "", "", 1)}, True),
    ],
)
def test_a_column_of_figures_beside_a_tally_sheet(
    tmp_path: Path, columns: dict[str, Sequence[object]], told: bool, files: int
) -> None:
    teams = [*TEAMS][:files]
    for team in teams:
        rows = figures(TEAMS[team], team=team)
        if team == "一组":
            more = [tuple(columns), *zip(*columns.values(), strict=True)]
            rows[2:] = [(*row, *cells) for row, cells in zip(rows[2:], more, strict=True)]
        a_workbook(tmp_path / f"{team}.xlsx", {"党委委员": rows})
    run = tally("count", *(f"{team}.xlsx" for team in teams), cwd=a_folder(tmp_path, present=10 * files))
    assert ("T885" in run.err, run.status) == (told, 0)


@pytest.mark.parametrize(
    ("rates", "told"),
    [
        (("100%", "100%", "80%", "20%"), False),
        (("90.0%", "90.0%", "66.7%", "53.3%"), False),  # of all teams
        (("100%", "100%", "20%", "80%"), True),
        ((1, 1, 0.7, 0.3), True),
    ],
)
def test_the_rates_of_one_team(tmp_path: Path, rates: Sequence[object], told: bool) -> None:
    for team, votes in TEAMS.items():
        rows = figures(votes, team=team)
        if team == "一组":
            rows[2:] = [(*row, rate) for row, rate in zip(rows[2:], ("得票率", *rates), strict=True)]
        a_workbook(tmp_path / f"{team}.xlsx", {"党委委员": rows})
    assert ("T857" in said(tmp_path, *(f"{team}.xlsx" for team in TEAMS))) == told


@pytest.mark.parametrize("inside", [False, True])
@pytest.mark.parametrize(
    ("title", "votes", "told"),
    [("复点", (20, 16), False), ("复点", (16, 20), True), ("复点", (5, 6), False), ("纪委委员", (16, 20), False)],
)
def test_a_hand_count_of_two_people(tmp_path: Path, title: str, votes: Votes, told: bool, inside: bool) -> None:
    again = {title: [("姓名", "得票"), *zip(NAMES[2:], votes, strict=True)]}
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": typed_whole(TEAMS), **(again if inside else {})})
    if not inside:
        a_workbook(tmp_path / "唱票.xlsx", again)
    assert ("T857" in said(tmp_path, "ballots.xlsx")) == told


@pytest.mark.parametrize(("votes", "told"), [((8, 2), False), ((2, 8), True)])
def test_a_team_counts_two_people_again(tmp_path: Path, votes: Votes, told: bool) -> None:
    for at, team in enumerate(TEAMS):
        again = {} if at else {"复点": [("姓名", "得票"), *zip(NAMES[2:], votes, strict=True)]}
        a_workbook(tmp_path / f"{team}.xlsx", {"党委委员": marked(TEAMS[team], 10 * at + 1), **again})
    assert ("T857" in said(tmp_path, *(f"{team}.xlsx" for team in TEAMS))) == told


@pytest.mark.parametrize("typed", [TEAMS, EXCHANGED])
@pytest.mark.parametrize("way", ["one team's table", "two people", "two people in blocks", "at the foot"])
def test_teams_in_one_workbook_note_their_counts_as_they_like(
    tmp_path: Path, typed: dict[str, Votes], way: str
) -> None:
    sheets = {team: marked(votes, 10 * at + 1) for at, (team, votes) in enumerate(typed.items())}
    if way == "one team's table":
        sheets["一组"] += [(), ("姓名", "得票"), *zip(NAMES, TEAMS["一组"], strict=True)]
    for team, votes in TEAMS.items() if "two people" in way else ():
        sheets[team].append(("小计", "", "", *votes[2:]))
    if way in ("two people in blocks", "at the foot"):
        foot = [(f"{team}小计", *votes) for team, votes in TEAMS.items() if way == "at the foot"]
        sheets = {"党委委员": [sheets["一组"][0], *(row for rows in sheets.values() for row in rows[1:]), *foot]}
    a_workbook(tmp_path / "ballots.xlsx", sheets)
    assert said(tmp_path, "ballots.xlsx").count("T857") == (typed is EXCHANGED)
