"""A sheet that nobody renamed says in its title what is elected; the folder made from it is called so."""

from __future__ import annotations

import tomllib
from pathlib import Path

import pytest

from building import a_workbook
from running import tally

pytestmark = pytest.mark.long

PARTY = ("王小满", "周谷雨", "马立春", "孙惊蛰")
DISCIPLINE = ("李清明", "何秋分", "陈大雪", "郑小暑")
ONE = ("○○○×", "○○×○", "○○○×", "○×○○", "○○○×")
OTHER = ("○○○×", "×○○○", "○○○×", "○○○×")


def sheet(title: str, people: tuple[str, ...], ballots: tuple[str, ...] = ONE, first: int = 1) -> list[list[object]]:
    return [[title], ["票号", *people], *([number, *marks] for number, marks in enumerate(ballots, first))]


@pytest.mark.parametrize(
    ("sheets", "offices"),
    [
        ({"Sheet1": sheet("样板镇纪委委员选举计票表", DISCIPLINE)}, [("纪委委员", "JW", 5)]),
        ({"录入": sheet("党委选票", PARTY)}, [("党委委员", "DW", 5)]),
        (
            {"Sheet1": sheet("纪委委员选票", DISCIPLINE), "Sheet2": sheet("党委委员选票", PARTY, OTHER)},
            [("纪委委员", "JW", 5), ("党委委员", "DW", 4)],
        ),
        (
            {"一组": sheet("纪委委员选票", DISCIPLINE), "二组": sheet("纪委委员选票", DISCIPLINE, OTHER, 6)},
            [("纪委委员", "JW", 9)],
        ),
        (
            {"Sheet1": sheet("党委委员选票", PARTY), "Sheet2": sheet("党委委员选票", DISCIPLINE, OTHER)},
            [("Sheet1", "DW", 5), ("Sheet2", "DW", 4)],
        ),
        (
            {"Sheet1": sheet("党委委员选票", PARTY), "Sheet2": sheet("纪委委员选票", (PARTY[0], *DISCIPLINE[1:]))},
            [("Sheet1", "DW", 5), ("Sheet2", "DW", 5)],
        ),
        ({"纪委委员": sheet("党委委员选票", DISCIPLINE)}, [("纪委委员", "JW", 5)]),
        ({"Sheet1": sheet("样板镇党委", DISCIPLINE)}, [("Sheet1", "DW", 5)]),
        ({"Sheet1": [["附件1"], *sheet("样板镇纪委委员选举计票表", DISCIPLINE)]}, [("纪委委员", "JW", 5)]),
        ({"Sheet1": [["党委、纪委换届选举"], *sheet("纪委委员选票", DISCIPLINE)]}, [("Sheet1", "DW", 5)]),
        (
            {"Sheet1": sheet("纪委委员选票", DISCIPLINE), "党委委员": sheet("党委委员选票", PARTY, OTHER)},
            [("Sheet1", "DW", 5), ("党委委员", "DW", 4)],
        ),
    ],
    ids=[
        "alone",
        "short",
        "both",
        "teams",
        "title copied",
        "one in both",
        "the name first",
        "a letterhead",
        "second row",
        "two titles",
        "another sheet named",
    ],
)
def test_the_office_is_the_titles(
    sheets: dict[str, list[list[object]]], offices: list[tuple[str, str, int]], tmp_path: Path
) -> None:
    a_workbook(tmp_path / "票.xlsx", sheets)
    seats = ",".join("3" * len(offices))
    trial = tally("count", "票.xlsx", "--seats", seats, "--json", cwd=tmp_path)
    made = tally("init", "样板镇", "--from", "票.xlsx", "--seats", seats, cwd=tmp_path)
    written = tomllib.loads((tmp_path / "样板镇" / "election.toml").read_text(encoding="utf-8"))["contest"]
    counted = zip(written, trial.json["contests"], strict=True)
    assert [(one["office"], one["kind"], its["ballots"]["collected"]) for one, its in counted] == offices
    assert ("职务暂照表名" in made.out + made.err) == offices[0][0].startswith("Sheet")


@pytest.mark.parametrize(("name", "asked"), [("Sheet1", True), ("党委委员", False)])
def test_a_title_of_one_committee_does_not_vouch_for_a_sheet_with_both(name: str, asked: bool, tmp_path: Path) -> None:
    a_workbook(tmp_path / "票.xlsx", {name: sheet("党委委员选票", PARTY + DISCIPLINE, tuple(one * 2 for one in ONE))})
    assert ("T125" in tally("count", "票.xlsx", "--seats", 6, cwd=tmp_path).err) == asked
