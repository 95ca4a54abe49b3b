"""A column, a ballot, a sheet or a person that was taken for another, though the file says which it is."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import a_folder, a_workbook
from cli.test_every_way_in import EAST, WEST, a_town
from cli.test_lists_as_people_make_them import listed
from cli.test_round_the_totals import BALLOTS, HEAD, PEOPLE, totals
from cli.test_whole_tables import SECOND, votes
from running import tally
from trust.same_traces import Rows
from trust.test_same_traces import warned

pytestmark = pytest.mark.long


@pytest.mark.parametrize(("bodies", "refused"), [("党党党党纪党纪纪纪", True), ("党党党党党纪纪纪纪", False)])
def test_offices_over_the_columns_of_somebody_in_both(bodies: str, refused: bool, tmp_path: Path) -> None:
    first, second = ("陈大雪", *PEOPLE[:4]), (*PEOPLE[3:], "赵立夏")
    lists = {"党委委员": listed(*first), "纪委委员": listed(*second)}
    a_workbook(a_folder(tmp_path, present=1, extra=SECOND) / "candidates.xlsx", lists)
    rows = [["", *(f"{body}委委员" for body in bodies)], ["票号", *first, *second], [1, *"×○○××○○○×"]]
    a_workbook(tmp_path / "ballots.xlsx", {"Sheet1": rows})
    run = tally("count", "ballots.xlsx", cwd=tmp_path)
    assert (run.status == 1, "T685" in run.err) == (refused, refused), run.err


@pytest.mark.parametrize(("number", "refused"), [("3 5", True), ("③⑤", True), ("3\u30005", True), ("第 35 号", False)])
def test_two_numbers_in_a_ruling_are_not_a_third(number: str, refused: bool, tmp_path: Path) -> None:
    rulings = [
        ["选票类别", "票号", "列", "认定为", "裁定人", "理由"],
        ["党委委员", number, "", "void", "罗白云", "有记号"],
    ]
    a_workbook(a_town(tmp_path) / "ballots.xlsx", {"党委委员": [HEAD, *BALLOTS], "裁定": rulings})
    assert (tally("count", "ballots.xlsx", cwd=tmp_path).status == 1) == refused


@pytest.mark.parametrize("sheet", ["党委", "党委选票"])
def test_two_names_of_one_committee_are_one_contest(sheet: str, tmp_path: Path) -> None:
    a_workbook(tmp_path / "一组.xlsx", {"党委委员": [HEAD, *EAST]})
    a_workbook(tmp_path / "二组.xlsx", {sheet: [HEAD, *WEST]})
    run = tally("count", "一组.xlsx", "二组.xlsx", "--seats=4", "--json", cwd=tmp_path)
    assert votes(run) == {row[0]: row[1] for row in totals()[1:]}


def test_totals_of_far_more_ballots_with_another_winner(tmp_path: Path) -> None:
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": [HEAD, *BALLOTS[:17], ["合计", 43, 43, 43, 1, 0, 43]]})
    assert "T857" in warned(tally("count", "ballots.xlsx", "--seats=4", cwd=tmp_path))


@pytest.mark.parametrize(
    ("last", "codes"),
    [
        ([["钱夏至", "另选他人"]], ["T279"]),
        ([["钱夏至", "预选被差额"]], ["T279"]),
        ([["钱夏至", "纪委委员候选人"]], ["T281"]),
        ([["以下空白"], ["钱夏至"]], ["T278"]),
        ([["钱夏至", "差额人选"], ["以下空白"]], []),
    ],
)
def test_who_is_no_candidate_by_the_list_itself(last: Rows, codes: list[str], tmp_path: Path) -> None:
    rows = [["姓名", "备注"], *([name, "党委委员候选人"] for name in PEOPLE[:4]), *last]
    assert warned(tally("verify-margin", cwd=a_town(tmp_path, 党委委员=rows))) == codes
