"""Totals of a few people or in words, and seats in a title, are held against the count."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

import pytest

from building import NAMES, a_folder, a_whole_folder, a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long

BALLOTS = ("○○○×", "○○×○") * 7 + ("○×○○", "×○○○") * 2 + ("○○×○",) * 2  # 18, 18, 11, 13
ROWS = ballot_rows(BALLOTS, ("票号", *NAMES))


def warned(folder: Path, **sheets: Sequence[Sequence[object]]) -> set[str]:
    run = tally("count", a_workbook(folder / "ballots.xlsx", {"党委委员": ROWS, **sheets}), "--json")
    assert run.json.get("contests"), run.out
    return {one["code"] for one in run.json["problems"] if one["severity"] == "warning"}


@pytest.mark.parametrize("written", ["{}", "{}票", "赞成{}票", "得票：{}", "{}票赞成", "同意{}票，反对2票"])
@pytest.mark.parametrize("first", [(18, 18), (None, None)])
@pytest.mark.parametrize("close", [(13, 11), (11, 13)])
def test_a_total_however_written(written: str, first: tuple[int, int], close: tuple[int, int], tmp_path: Path) -> None:
    total = ["合计", *(written.format(votes) if votes else "" for votes in (*first, *close))]
    assert ("T857" in warned(a_folder(tmp_path, present=20), 党委委员=[*ROWS, total])) is (close == (13, 11))


@pytest.mark.parametrize("total", [("合计", "", "", 9, 7), ("不赞成合计", "", "", 9, 7), ("小计", "", "", 6, 4)])
def test_figures_of_some_that_are_not_their_votes(total: Sequence[object], tmp_path: Path) -> None:
    assert "T857" not in warned(a_folder(tmp_path, present=20), 党委委员=[*ROWS, total])


@pytest.mark.parametrize("close", [(13, 11), (11, 13)])
def test_votes_beside_only_some_of_all_names(close: tuple[int, int], tmp_path: Path) -> None:
    noted = [("姓名", "得票"), *zip(NAMES, ("", "", *close), strict=True)]
    assert ("T857" in warned(a_folder(tmp_path, present=20), 复核=noted)) is (close == (13, 11))


OTHER = ("（4选2）", "（四选二）", "（应选2名）", "应选委员二人")
SAME = ("（4选3）", "（应选3名）", "（6选5）", "2026选举", "第4选区")


@pytest.mark.parametrize("title", [*OTHER, *SAME])
def test_seats_in_the_title_of_the_ballots(title: str, tmp_path: Path) -> None:
    rows = [(f"党委委员计票表{title}",), *ROWS]
    assert ("T878" in warned(a_folder(tmp_path, present=20), 党委委员=rows)) is (title in OTHER)


@pytest.mark.parametrize("title", [*OTHER, *SAME, "（党委应选3名，纪委应选5名）"])
def test_seats_in_the_title_of_the_candidates(title: str, tmp_path: Path) -> None:
    a_whole_folder(tmp_path)
    rows = [(f"党委委员候选人名单{title}",), ("姓名",), *((name,) for name in NAMES)]
    a_workbook(tmp_path / "candidates.xlsx", {"党委委员": rows})
    run = tally("count", tmp_path / "ballots.xlsx", "--json")
    assert ("T878" in {one["code"] for one in run.json["problems"]}) is (title in OTHER)
