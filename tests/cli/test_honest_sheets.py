"""What honest secretariats put beside and above their ballots is read rightly, and stops no count."""

from __future__ import annotations

import re
from collections.abc import Sequence
from pathlib import Path

import pytest

from building import NAMES, TEN, a_folder, a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long

Rows = Sequence[Sequence[object]]
VOTES = dict(zip(NAMES, (9, 10, 7, 3), strict=True))


def counted(folder: Path, present: int = 10, **sheets: Rows) -> tuple[dict[str, int], list[str]]:
    """Return the approvals, none after a refusal, and the codes of what is said."""
    a_workbook(a_folder(folder, present=present) / "a.xlsx", {"党委委员": ballot_rows(TEN), **sheets})
    run = tally("count", "a.xlsx", "--json", cwd=folder)
    people = run.json["contests"][0]["candidates"] if run.status != 1 else ()
    return {who["name"]: who["approve"] for who in people}, re.findall(r"(?:注意|错误) (T\d+)", run.err)


def figures(headings: str, votes: Sequence[int] = (*VOTES.values(),)) -> Rows:
    lines = [(name, approve, 10 - approve, 0) for name, approve in zip(NAMES, votes, strict=True)]
    return [("收回选票10张，有效票10张，无效票0张",), headings.split(), *lines]


@pytest.mark.parametrize(
    "sheets",
    [
        {"签到表": [("序号", "姓名", "单位", "签到"), *((1, name, "柳溪村", "√") for name in (*NAMES, "赵立夏"))]},
        {"座次表": [("第一排", *NAMES), ("第二排", "赵立夏", "吴霜降")]},
        {"票样": [("候选人", *NAMES)]},
        {"汇总": figures("姓名 赞成票 反对票 弃权票")},
    ],
    ids=lambda sheets: next(iter(sheets)),
)
def test_other_lists_beside_the_ballots(sheets: dict[str, Rows], tmp_path: Path) -> None:
    assert counted(tmp_path, 10, **sheets) == (VOTES, [])
    assert "注意" not in tally("count", "a.xlsx#党委委员", "--out", "again", cwd=tmp_path).err


def test_ballots_under_the_name_of_a_list_and_a_summary_that_differs_are_said(tmp_path: Path) -> None:
    assert counted(tmp_path / "a", 名单=ballot_rows(TEN[:3]))[0] == {}
    assert counted(tmp_path / "b", 汇总=figures("姓名 赞成 不赞成 弃权", (9, 10, 3, 7))) == (VOTES, ["T857"])


@pytest.mark.parametrize("headings", ["候选人 赞成票数 不赞成票数 弃权票数", "姓名 得票数 反对票数 弃权数"])
def test_a_tally_sheet_that_speaks_of_numbers(headings: str, tmp_path: Path) -> None:
    assert counted(tmp_path, 党委委员=figures(headings)) == (VOTES, ["T378"])


@pytest.mark.parametrize(("corner", "between"), [("票号", "\n"), ("票号", "号"), ("  候选人\n票号", " ")])
def test_numbered_headings(corner: str, between: str, tmp_path: Path) -> None:
    header = (corner, *(f"{at}{between}{name}" for at, name in enumerate(NAMES, start=1)))
    assert counted(tmp_path, 党委委员=ballot_rows(TEN, header)) == (VOTES, [])


@pytest.mark.parametrize(("last", "said"), [("○___", ["T888"]), ("○×__", []), ("○○__", [])])
def test_a_row_that_breaks_off_and_decides(last: str, said: list[str], tmp_path: Path) -> None:
    rows = ballot_rows([*["○○○×"] * 21, *["○○×○"] * 20, last])
    assert counted(tmp_path, 42, 党委委员=rows)[1] == said
