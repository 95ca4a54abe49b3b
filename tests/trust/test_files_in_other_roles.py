"""A second entry, a roster or a list of candidates that shows other ballots or votes than were counted."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import NAMES, TEN, a_whole_folder, a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long
OTHER = ballot_rows(("○○×○",) * 6 + TEN[6:])
PEOPLE = [("姓名", "身份"), *((name, "正式党员") for name in (*NAMES, *(f"代表{one}" for one in "甲乙丙丁戊己")))]


def verified(town: Path, *more: str) -> str:
    assert tally("count", "ballots.xlsx", *more, cwd=town).status == 0
    return tally("verify", cwd=town).err


def test_a_range_of_the_second_entry_is_named(tmp_path: Path) -> None:
    a_workbook(a_whole_folder(tmp_path) / "乙.xlsx", {"党委委员": [*OTHER, *[()] * 88, *ballot_rows(TEN)]})
    assert "范围：乙.xlsx#党委委员!A100:I110" in verified(tmp_path, "--second", "乙.xlsx#党委委员!A100:I110")


def test_the_sheet_that_was_not_compared_is_the_one_named(tmp_path: Path) -> None:
    a_workbook(a_whole_folder(tmp_path) / "乙.xlsx", {"党委委员": OTHER, "Sheet2": ballot_rows(TEN)})
    said = verified(tmp_path, "--second", "乙.xlsx#Sheet2")
    assert ("T697  乙.xlsx › 党委委员" in said, "T697  乙.xlsx › Sheet2" in said) == (True, False)


@pytest.mark.parametrize("sheet", ["", "计票结果", "党委委员"])
def test_a_further_sheet_of_the_roster(sheet: str, tmp_path: Path) -> None:
    votes = {sheet: [("姓名", "赞成"), *zip(NAMES, (9, 10, 3, 7), strict=True)]} if sheet else {}
    a_workbook(a_whole_folder(tmp_path) / "roster.xlsx", {"名册": PEOPLE, **votes})
    said = verified(tmp_path)
    assert (f"T697  roster.xlsx › {sheet}" in said, "› 名册" in said) == (bool(sheet), False)


@pytest.mark.parametrize(("ballots", "named"), [(10, True), (1, False)])
def test_ballots_in_the_list_of_candidates(ballots: int, named: bool, tmp_path: Path) -> None:
    settings = a_whole_folder(tmp_path) / "election.toml"
    lines = settings.read_text("utf-8").splitlines()
    lines = ['candidates = "名单.xlsx"' if line.startswith("candidates") else line for line in lines]
    settings.write_text("\n".join(lines), "utf-8")
    turned = [*zip(*OTHER[: ballots + 1], strict=True)]
    a_workbook(tmp_path / "名单.xlsx", {"党委委员": [("姓名", *turned[0][1:]), *turned[1:5]]})
    assert ("里面的符号没有计入" in verified(tmp_path)) == named
