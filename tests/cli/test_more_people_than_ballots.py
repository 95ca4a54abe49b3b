"""A list of those who came, or took a ballot, beside fewer ballots: the greater the hole, the surer it is said."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import NAMES, a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long

BALLOTS = ["○○○×", "○○×○", "○×○○", "○○○×", "×○○○", "○○×○"] * 4


def said(folder: Path, heading: str, tick: str, people: int) -> str:
    rows = [("序号", "姓名", heading), *((at + 1, f"代表{chr(0x4E59 + at)}", tick) for at in range(people))]
    a_workbook(folder / "b.xlsx", {"党委委员": ballot_rows(BALLOTS, ("票号", *NAMES)), "登记": rows})
    return tally("count", "b.xlsx", "--seats", "3", "--legend", "L1", cwd=folder).err


@pytest.mark.parametrize("people", [24, 29, 32, 48, 96])
def test_however_many_more_signed_in(people: int, tmp_path: Path) -> None:
    assert (f"{people}" in said(tmp_path, "签到", "√", people).partition("T857")[2]) == (people > len(BALLOTS))


@pytest.mark.parametrize(
    ("heading", "tick"),
    [
        ("领票", "已领"),
        ("本人签名", "√"),
        ("是否投票", "是"),
        ("已发票", "√"),
        ("是否领取", "已领取"),
        ("签到", "补签"),
    ],
)
def test_however_the_list_is_headed(heading: str, tick: str, tmp_path: Path) -> None:
    assert ("T857" in said(tmp_path, heading, tick, 29), "T857" in said(tmp_path, heading, tick, 24)) == (True, False)


def test_a_list_of_six_times_as_many_is_of_another_meeting(tmp_path: Path) -> None:
    assert ["T857" in said(tmp_path, "签到", "√", people) for people in (143, 144)] == [True, False]
