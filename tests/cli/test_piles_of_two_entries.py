"""Two typists name and order their teams' piles as they like: each pile is still compared with its own."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path
from random import Random

import pytest
from openpyxl import load_workbook

from building import a_folder, a_workbook, ballot_rows
from cli.test_whose_ballot import IN_TOML
from running import Run, tally
from tally.double_entry.entry import fingerprint, read_entry
from tally.double_entry.settled_again import settled_again
from tally.folder.election import read_election
from tally.records.journal import sha256
from typists import VARIED, settled

pytestmark = pytest.mark.long

PILES = [Random(team).choices(VARIED[:5], k=12) for team in range(3)]
SLIPPED = [PILES[0], [*PILES[1][:4], "××○○", *PILES[1][5:]], PILES[2]]
NAMED, TWO = ("一组", "二组", "三组"), ("何秋分", "陈大雪")


def typed(folder: Path, piles: Mapping[str, Sequence[str]], *, tabs: bool) -> str:
    folder.mkdir()
    if tabs:
        a_workbook(folder / "全部.xlsx", {team: ballot_rows(pile) for team, pile in piles.items()})
    for team, pile in () if tabs else piles.items():
        a_workbook(folder / f"{team}.xlsx", {"党委委员": [(f"{folder.name}录入",), *ballot_rows(pile)]})
    return folder.name


def a_town(folder: Path) -> Path:
    with (a_folder(folder, present=36) / "election.toml").open("a", encoding="utf-8") as settings:
        settings.write('\n[input]\nnumbering = "per-file"\n')
    return folder


def cells(run: Run) -> set[tuple[str, str]]:
    return {(one["kind"], one["ballot"]) for one in run.json["differences"] if one["column"] != "票号"}


@pytest.mark.parametrize(
    ("teams", "tabs"),
    [(("第1组", "第2组", "第3组"), False), (("王五", "刘四", "张三"), False), (NAMED, True), (NAMED[::-1], True)],
)
def test_the_one_slip_is_the_only_difference(teams: Sequence[str], tabs: bool, tmp_path: Path) -> None:
    first = typed(a_town(tmp_path) / "甲", dict(zip(NAMED, SLIPPED, strict=True)), tabs=False)
    piles = PILES[::-1] if teams[0] == "三组" else PILES
    second = typed(tmp_path / "乙", dict(zip(teams, piles, strict=True)), tabs=tabs)
    run = tally("reconcile", first, second, "--json", "--out", "k.xlsx", cwd=tmp_path)
    assert cells(run) == {("cell", "5")}
    filled = settled(tmp_path / "k.xlsx", ["乙"] * len(run.json["differences"]))
    assert tally("reconcile", first, second, "--apply", filled, "--out", "c.xlsx", cwd=tmp_path).status == 0
    agreed, right = (tally("count", one, "--json", cwd=tmp_path).json["contests"][0] for one in ("c.xlsx", second))
    assert agreed["candidates"] == right["candidates"]


def test_files_of_teams_beside_one_sheet_of_all(tmp_path: Path) -> None:
    first = typed(a_town(tmp_path) / "甲", dict(zip(NAMED, SLIPPED, strict=True)), tabs=False)
    a_workbook(tmp_path / "乙.xlsx", {"党委委员": ballot_rows([one for pile in PILES for one in pile])})
    assert cells(tally("reconcile", first, "乙.xlsx", "--json", cwd=tmp_path)) == {("cell", "5")}


def test_tally_sheets_whose_teams_are_spelt_otherwise(tmp_path: Path) -> None:
    a_folder(tmp_path, names=TWO, seats=1, present=36)
    for file, teams, votes in (("a.xlsx", NAMED, (7, 5, 9)), ("b.xlsx", ("第1组", "第2组", "第3组"), (7, 4, 9))):
        rows: list[Sequence[object]] = []
        for team, got in zip(teams, votes, strict=True):
            rows += [(team,), ("领回12张，有效12张，无效0张",), ("姓名", "赞成", "不赞成", "弃权")]
            rows += [(TWO[0], got, 12 - got, 0), (TWO[1], 12 - got, got, 0), ()]
        a_workbook(tmp_path / file, {"党委委员": rows})
    differences = tally("reconcile", "a.xlsx", "b.xlsx", "--json", cwd=tmp_path).json["differences"]
    assert [(one["kind"], one["ballot"]) for one in differences] == [("cell", "二组")] * 4


def test_a_slip_of_each_typist_between_two_candidates_is_no_exchange_of_places(tmp_path: Path) -> None:
    a_folder(tmp_path, names=TWO, seats=1, present=20)
    for file, slip in (("a.xlsx", 5), ("b.xlsx", 7)):
        ballots = ["×○" if at == slip or at % 4 == 0 else "○×" for at in range(1, 21)]
        a_workbook(tmp_path / file, {"党委委员": ballot_rows(ballots, ("票号", *TWO))})
    assert cells(tally("reconcile", "a.xlsx", "b.xlsx", "--json", cwd=tmp_path)) == {("cell", "5"), ("cell", "7")}


def test_ballots_are_counted_and_not_rows(tmp_path: Path) -> None:
    a_folder(tmp_path, names=TWO, seats=1, present=20)
    for file, sizes in (("a.xlsx", (12, 8)), ("b.xlsx", (11, 9))):
        a_workbook(tmp_path / file, {"党委委员": [(*TWO, "张数"), (*"○×", sizes[0]), (*"×○", sizes[1])]})
    assert "核对20张" in tally("reconcile", "a.xlsx", "b.xlsx", cwd=tmp_path).out


@pytest.mark.parametrize("named", [False, True])
def test_a_teams_ruling_goes_with_its_ballot_into_the_agreed_entry(named: bool, tmp_path: Path) -> None:
    first, second = (
        typed(folder, dict(zip(NAMED, PILES, strict=True)), tabs=False)
        for folder in (a_town(tmp_path) / "甲", tmp_path / "乙")
    )
    ruling = [
        ("选票类别", "票号", "认定为", "裁定人", "理由", "文件"),
        ("党委委员", 5, "无效", "监票人", "有记号", "二组.xlsx" * named),
    ]
    a_workbook(tmp_path / first / "二组.xlsx", {"党委委员": ballot_rows(PILES[1]), "裁定": ruling})
    tally("reconcile", first, second, "--out", "k.xlsx", cwd=tmp_path)
    assert tally("reconcile", first, second, "--apply", "k.xlsx", "--out", "c.xlsx", cwd=tmp_path).status == 0
    own, agreed = (tally("count", one, "--json", cwd=tmp_path).json for one in (first, "c.xlsx"))
    assert agreed["contests"][0]["candidates"] == own["contests"][0]["candidates"]
    assert (agreed["entry"], [one["ballot"] for one in agreed["rulings"]]) == ("double", ["第2组-5"])
    assert tally("verify", cwd=tmp_path).status == 0
    assert tally("report", cwd=tmp_path).status == tally("seal", cwd=tmp_path).status == 0
    assert tally("verify", cwd=tmp_path).status == 0


@pytest.mark.parametrize("side", ["甲", "乙"])
def test_a_ruling_on_a_ballot_that_changes_places(side: str, tmp_path: Path) -> None:
    a_folder(tmp_path, present=len(VARIED))
    ruling = [("选票类别", "票号", "认定为", "裁定人", "理由"), ("党委委员", 4, "无效", "监票人", "有记号")]
    a_workbook(tmp_path / "a.xlsx", {"党委委员": ballot_rows(VARIED), "裁定": ruling})
    a_workbook(tmp_path / "b.xlsx", {"党委委员": ballot_rows([*VARIED[:3], VARIED[4], VARIED[3], *VARIED[5:]])})
    tally("reconcile", "a.xlsx", "b.xlsx", "--out", "k.xlsx", cwd=tmp_path)
    run = tally("reconcile", "a.xlsx", "b.xlsx", "--apply", settled(tmp_path / "k.xlsx", [side]), cwd=tmp_path)
    assert (run.status, "甲录入的票号4，核定后是票号5" in run.err) == (0, side == "乙"), run.err


STACK = Random(7).choices(VARIED[:4], k=60)


def of_one_stack(folder: Path, second: Sequence[str], *more: str, numbered: bool = False) -> Run:
    """Reconcile a first entry that has mistyped its ballot 42 with a second one."""
    a_folder(folder, present=60)
    first = [*STACK[:41], next(one for one in VARIED if one != STACK[41]), *STACK[42:]]
    for file, ballots in (("a.xlsx", first), ("b.xlsx", second)):
        a_workbook(folder / file, {"党委委员": [row[not numbered :] for row in ballot_rows(ballots)]})
    return tally("reconcile", "a.xlsx", "b.xlsx", *more, cwd=folder)


@pytest.mark.parametrize("numbered", [False, True])
@pytest.mark.parametrize("second", [STACK[::-1], STACK[25:] + STACK[:25]])
def test_a_stack_turned_over_or_cut_shows_the_slip_where_it_is(
    second: Sequence[str], numbered: bool, tmp_path: Path
) -> None:
    differences = of_one_stack(tmp_path, second, "--json", numbered=numbered).json["differences"]
    assert {one["a_cell"][-2:] for one in differences} == {"43"}


def test_a_shuffled_stack_says_that_places_are_not_known(tmp_path: Path) -> None:
    assert "同样画法的每一张" in of_one_stack(tmp_path / "a", Random(1).sample(STACK, 60)).out
    assert "同样画法的每一张" not in of_one_stack(tmp_path / "b", STACK).out


def test_the_marks_of_a_ballot_that_one_typist_alone_has(tmp_path: Path) -> None:
    out = of_one_stack(tmp_path, [*STACK[:41], *STACK[42:]], numbered=True).out
    assert "甲录入的票号42（没有赞成" in out


def test_piles_whose_names_say_nothing_are_paired_by_what_they_hold(tmp_path: Path) -> None:
    """Four of them, in an order that no cut of the stack gives."""
    fourth = Random(3).choices(VARIED[:5], k=12)
    first = typed(a_town(tmp_path) / "甲", dict(zip("abcd", (*SLIPPED, fourth), strict=True)), tabs=False)
    second = typed(tmp_path / "乙", dict(zip("acbd", (*PILES, fourth), strict=True)), tabs=False)
    assert cells(tally("reconcile", first, second, "--json", cwd=tmp_path)) == {("cell", "5")}


@pytest.mark.parametrize("team", [0, 1])
def test_rulings_on_one_number_of_two_teams(team: int, tmp_path: Path) -> None:
    ruling = [("选票类别", "票号", "认定为", "裁定人", "理由"), ("党委委员", 5, "无效", "监票人", "有记号")]
    for folder, at in ((a_town(tmp_path) / "甲", 0), (tmp_path / "乙", team)):
        typed(folder, dict(zip(NAMED, PILES, strict=True)), tabs=False)
        rows = [(f"{folder.name}录入",), *ballot_rows(PILES[at])]
        a_workbook(folder / f"{NAMED[at]}.xlsx", {"党委委员": rows, "裁定": ruling})
    assert ("T511" in tally("count", "甲", "--second", "乙", cwd=tmp_path).err) == bool(team)
    assert ("T511" in tally("reconcile", "甲", "乙", cwd=tmp_path).err) == bool(team)


def test_tally_sheets_whose_files_alone_name_the_team(tmp_path: Path) -> None:
    a_folder(tmp_path, names=TWO, seats=1, present=36)
    for typist, teams, votes in (("甲", NAMED, (7, 3, 10)), ("乙", ("第1组", "第2组", "第3组"), (7, 4, 10))):
        (tmp_path / typist).mkdir()
        for team, got in zip(teams, votes, strict=True):
            head = [("领回12张，有效12张，无效0张",), ("姓名", "赞成", "不赞成", "弃权")]
            rows = [*head, (TWO[0], got, 12 - got, 0), (TWO[1], 12 - got, got, 0)]
            a_workbook(tmp_path / typist / f"{team}.xlsx", {"党委委员": rows})
    differences = tally("reconcile", "甲", "乙", "--json", cwd=tmp_path).json["differences"]
    assert [one["b_cell"].partition("#")[0] for one in differences] == ["乙/第2组.xlsx"] * 4


@pytest.mark.parametrize("crossed", [True, False])
def test_a_ruling_in_a_file_that_bears_another_teams_name(crossed: bool, tmp_path: Path) -> None:
    typed(a_town(tmp_path) / "甲", dict(zip(NAMED[::-1] if crossed else NAMED, PILES, strict=True)), tabs=False)
    typed(tmp_path / "乙", dict(zip(NAMED, PILES, strict=True)), tabs=False)
    (tmp_path / "rulings.toml").write_text(IN_TOML + 'file = "一组.xlsx"', "utf-8")
    assert ("不是同一张票" in tally("count", "甲", "--second", "乙", cwd=tmp_path).err) == crossed
    tally("reconcile", "甲", "乙", "--out", "k.xlsx", cwd=tmp_path)
    tally("reconcile", "甲", "乙", "--apply", "k.xlsx", "--out", "c.xlsx", cwd=tmp_path)
    assert "票号也要改成新的" in tally("count", "c.xlsx", cwd=tmp_path).err


@pytest.mark.parametrize(("shift", "entry"), [((1, 1, 1), "double"), ((1, 0, 1), "single")])
def test_one_team_that_one_typist_has_in_both_entries(shift: Sequence[int], entry: str, tmp_path: Path) -> None:
    people = ("柳青青", "杜晓星", "林间路", "柳青青")
    for side, folder in enumerate((a_town(tmp_path) / "甲", tmp_path / "乙")):
        folder.mkdir()
        for at, pile in enumerate(PILES):
            cover, rows = [("录入人", people[at + side * shift[at]])], [(f"{folder.name}录入",), *ballot_rows(pile)]
            a_workbook(folder / f"{NAMED[at]}.xlsx", {"封面": cover, "党委委员": rows})
    tally("reconcile", "甲", "乙", "--out", "k.xlsx", cwd=tmp_path)
    run = tally("reconcile", "甲", "乙", "--apply", "k.xlsx", "--out", "c.xlsx", cwd=tmp_path)
    assert "甲/二组.xlsx › 党委委员 票号第2组-1—第2组-12" in run.err
    assert tally("count", "c.xlsx", "--json", cwd=tmp_path).json["entry"] == entry


def agreed_by_teams(folder: Path, teams: Sequence[str]) -> None:
    for typist in (a_town(folder) / "甲", folder / "乙"):
        typed(typist, dict(zip(teams, PILES, strict=True)), tabs=False)
    tally("reconcile", "甲", "乙", "--out", "k.xlsx", cwd=folder)
    assert tally("reconcile", "甲", "乙", "--apply", "k.xlsx", "--out", "c.xlsx", cwd=folder).status == 0


@pytest.mark.parametrize(("teams", "number"), [(NAMED, "第2组-5"), (("a示范", "b流动", "c"), "B-5")])
def test_a_later_ruling_by_the_papers_number_falls_on_no_other_team(
    teams: Sequence[str], number: str, tmp_path: Path
) -> None:
    agreed_by_teams(tmp_path, teams)
    ruling = (
        '[[ruling]]\ncontest = "committee"\ncolumn = ""\nread_as = "void"\nby = "监票人"\nreason = "有记号"\nballot = '
    )
    (tmp_path / "rulings.toml").write_text(f'{ruling}"5"', "utf-8")
    assert "T392" in tally("count", "c.xlsx", cwd=tmp_path).err
    (tmp_path / "rulings.toml").write_text(f'{ruling}"{number}"', "utf-8")
    run = tally("count", "c.xlsx", "--json", cwd=tmp_path)
    assert "票号变过" not in run.err  # every ballot has kept its own
    [contest] = run.json["contests"]
    valid = [*PILES[0], *PILES[1][:4], *PILES[1][5:], *PILES[2]]
    votes = {
        name: column.count("○") for name, column in zip(ballot_rows([])[0][1:], zip(*valid, strict=True), strict=False)
    }
    assert {who["name"]: who["approve"] for who in contest["candidates"]} == votes


def test_an_entry_that_an_earlier_version_numbered_through_is_still_followed(tmp_path: Path) -> None:
    agreed_by_teams(tmp_path, NAMED)
    election, book = read_election(tmp_path / "election.toml"), load_workbook(path := tmp_path / "c.xlsx")
    for number, cell in enumerate(book["党委委员"]["A"][1:], start=1):
        cell.value = number
    book.save(path)
    [pile] = read_entry(election, [str(path)]).batches["committee"]
    book["核对记录"]["C"][-1].value = fingerprint(pile, election.contests[0])
    book.save(path)
    assert tally("count", "c.xlsx", "--json", cwd=tmp_path).json["entry"] == "double"
    there = {file.relative_to(tmp_path).as_posix(): sha256(file) for file in tmp_path.rglob("*.xlsx")}
    originals = {digest: tmp_path / name for name, digest in there.items()}
    [settling] = settled_again(election, read_entry(election, [str(path)]), there, originals)
    assert settling.follows


@pytest.mark.parametrize("crossed", [True, False])
def test_teams_whose_names_are_exchanged_are_no_stack_that_was_cut(crossed: bool, tmp_path: Path) -> None:
    typed(a_town(tmp_path) / "甲", dict(zip(NAMED[1::-1] if crossed else NAMED, SLIPPED[:2], strict=False)), tabs=False)
    typed(tmp_path / "乙", dict(zip(NAMED, PILES[:2], strict=False)), tabs=False)
    said = tally("reconcile", "甲", "乙", cwd=tmp_path).out
    assert ("不是同一个组" in said, "切过" in said) == (crossed, False)
