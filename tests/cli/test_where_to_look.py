"""A refusal for ballots that lack or stand twice says where, and its way out works."""

from __future__ import annotations

from pathlib import Path
from random import Random

import pytest

from building import a_folder, a_whole_folder, a_workbook, ballot_rows
from cli.test_every_way_in import EAST, WEST, a_town
from cli.test_lists_as_people_make_them import listed
from cli.test_round_the_totals import BALLOTS, HEAD, PEOPLE, a_ballot, counted, doubts
from cli.test_whole_tables import SECOND
from running import tally
from trust.same_traces import Rows

pytestmark = pytest.mark.long


def numbered(rows: Rows) -> Rows:
    return [[at, *row[1:]] for at, row in enumerate(rows, 1)]


def refusal(folder: Path, files: dict[str, dict[str, Rows]], extra: str = "") -> str:
    lists = dict.fromkeys(("党委委员", "纪委委员"), listed(*PEOPLE))
    a_workbook(a_folder(folder, present=60, seats=4, extra=extra) / "candidates.xlsx", lists)
    for name, sheets in files.items():
        a_workbook(folder / f"{name}.xlsx", {sheet: [HEAD, *rows] for sheet, rows in sheets.items()})
    run = tally("count", *(f"{name}.xlsx" for name in files), cwd=folder)
    assert run.status == 1
    return run.err


def test_a_lacking_number_has_its_team(tmp_path: Path) -> None:
    files = {"一组": {"党委委员": EAST}, "二组": {"党委委员": [row for row in numbered(WEST) if row[0] != 12]}}
    assert "没有票号12（二组）" in refusal(tmp_path, files, '[input]\nnumbering = "per-file"')


def test_a_sheet_that_nobody_typed_is_named(tmp_path: Path) -> None:
    assert "ballots.xlsx › 二组 0张" in refusal(tmp_path, {"ballots": {"一组": EAST, "二组": []}})


def test_a_file_that_lacks_one_committee_was_given(tmp_path: Path) -> None:
    said = refusal(tmp_path, {"一组": {"党委委员": EAST, "纪委委员": WEST}, "二组": {"党委委员": WEST}}, SECOND)
    assert ("二组.xlsx 0张" in said, "没有给出" in said) == (True, False), said


def test_teams_that_share_a_file_are_there(tmp_path: Path) -> None:
    assert "找不到" not in refusal(tmp_path, {"一二组": {"党委委员": EAST}, "三四组": {"党委委员": WEST[:-1]}})


@pytest.mark.parametrize(
    ("first", "second", "way_out"),
    [
        (EAST, BALLOTS, "a.xlsx 的票都在 b.xlsx 里"),
        (BALLOTS, BALLOTS, "--second"),
        (EAST, EAST, "换成这一组自己的录入"),
        (BALLOTS[:40], BALLOTS[10:], "换成这一组自己的录入"),
    ],
)
def test_what_to_do_with_a_copy(first: Rows, second: Rows, way_out: str, tmp_path: Path) -> None:
    assert way_out in refusal(
        tmp_path, {"a": {"党委委员": first}, "b": {"党委委员": [[f"B{at}", *row] for at, *row in second]}}
    )


@pytest.mark.parametrize(("source", "said"), [(EAST, ["T322"]), (WEST, [])])
def test_half_a_sheet_is_the_other_half_sorted_and_edited(source: Rows, said: list[str], tmp_path: Path) -> None:
    half = sorted([a_ballot(99), *source[1:]], key=lambda row: str(row[1:]))
    run = counted(tmp_path, {"ballots": {"党委委员": [HEAD, *numbered([*EAST, *half])]}})
    assert [code for code in doubts(run) if code == "T322"] == said


@pytest.mark.parametrize("team", ["2", "二组"])
def test_only_the_second_team_has_a_prefix(team: str, tmp_path: Path) -> None:
    second = ([f"{team}-{at}", *row[1:]] for at, row in enumerate(WEST, 1))
    assert not doubts(counted(tmp_path, {"ballots": {"党委委员": [HEAD, *EAST, *second]}}))


def test_a_pattern_that_the_shell_has_opened(tmp_path: Path) -> None:
    a_workbook(a_town(tmp_path) / "ballots.xlsx", {"党委委员": [HEAD, *BALLOTS]})
    assert tally("count", "ballots.xlsx", "candidates.xlsx", cwd=tmp_path).status != 1


def test_a_second_entry_in_the_same_workbook_is_asked_about(tmp_path: Path) -> None:
    a_workbook(a_town(tmp_path) / "b.xlsx", dict.fromkeys(("党委委员", "党委委员 (2)"), (HEAD, *BALLOTS)))
    run = tally("count", "b.xlsx#党委委员", "--second", "b.xlsx#党委委员 (2)", cwd=tmp_path)
    assert "录完以后复制的，不算双人录入" in run.out + run.err


def test_rows_left_as_filled_come_before_the_electors_odd_ballots(tmp_path: Path) -> None:
    marks = ["○○○○××"] * 36 + ["○○○×○×"] * 38 + ["○○×○○×"] * 24 + ["○○○×××"] * 12 + ["○○○_××"] * 6
    Random(3).shuffle(marks)
    a_workbook(tmp_path / "b.xlsx", {"党委委员": ballot_rows([*marks, *["○○○○○○"] * 4], HEAD)})
    shown = tally("count", "b.xlsx", "--seats=4", cwd=tmp_path).out
    assert "117—120" in shown.partition("先看这几张")[2], shown


def test_which_committee_was_not_typed_anew(tmp_path: Path) -> None:
    again = [[row[0], *other[1:]] for row, other in zip(WEST, EAST, strict=True)]
    files = {"一组": {"党委委员": EAST, "纪委委员": EAST}, "二组": {"党委委员": WEST, "纪委委员": again}}
    assert "张不同、纪委委员全都相同" in refusal(tmp_path, files, SECOND)


def test_a_second_teams_sheet_is_renamed_as_told(tmp_path: Path) -> None:
    assert "“一组党委”“二组党委”" in refusal(tmp_path, {"b": {"党委委员": EAST, "党委委员 (2)": WEST}})
    a_workbook(tmp_path / "b.xlsx", {"一组党委": [HEAD, *EAST], "二组党委": [HEAD, *WEST]})
    assert tally("count", "b.xlsx", cwd=tmp_path).status != 1


def test_more_rows_than_people_may_be_too_few_people(tmp_path: Path) -> None:
    said = tally("count", "ballots.xlsx", cwd=a_whole_folder(tmp_path, present=9, contest="issued = 10")).err
    assert ("present" in said, "无效" in said) == (True, False), said
