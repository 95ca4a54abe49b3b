"""One person under two spellings proves no margin and takes no second seat without a word."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import a_folder, a_whole_folder, a_workbook, ballot_rows
from running import tally

pytestmark = pytest.mark.long

PEOPLE = ("王小满", "周谷雨", "马立春", "何秋分")
GAP = ["○○○×"] * 4 + ["○○×○"] * 3 + ["○○××"] * 3
AN_OFFICE = ("1980.05", "东村党支部书记")


@pytest.mark.parametrize(
    ("first", "last", "said"),
    [
        ((), ("王晓满",), True),
        ((), ("王小滿",), True),
        (AN_OFFICE, ("王晓满",), True),
        (AN_OFFICE, ("王小雪", *AN_OFFICE), True),
        (AN_OFFICE, ("王满", *AN_OFFICE), True),
        ((), ("王大满",), False),
        (AN_OFFICE, ("王晓满", "1975.01"), False),
        (AN_OFFICE, ("何秋分", *AN_OFFICE), False),
    ],
)
def test_on_one_list(first: tuple[str, ...], last: tuple[str, ...], said: bool, tmp_path: Path) -> None:
    rows = [("姓名", "出生年月", "单位及职务"), (PEOPLE[0], *first), *zip(PEOPLE[1:3]), last]
    a_workbook(a_folder(tmp_path) / "candidates.xlsx", {"党委委员": rows})
    run = tally("verify-margin", cwd=tmp_path)
    assert (run.status, f"{last[0]}与王小满只有写法不同" in run.err) == (0, said)


def a_further_vote(folder: Path, names: tuple[str, ...] = PEOPLE) -> Path:
    a_workbook(a_folder(folder, names=names) / "ballots.xlsx", {"党委委员": ballot_rows(GAP, ["票号", *names])})
    tally("count", "ballots.xlsx", cwd=folder)
    tally("next", cwd=folder)
    return folder / "next/further"


@pytest.mark.parametrize(
    ("stood", "listed", "said"), [("何秋分", "王晓满", True), ("何秋分", "王大满", False), ("王晓满", "王晓满", False)]
)
def test_elected_and_listed_again(stood: str, listed: str, said: bool, tmp_path: Path) -> None:
    further = a_further_vote(tmp_path, (*PEOPLE[:3], stood))
    a_workbook(further / "candidates.xlsx", {"党委委员": [("姓名",), ("马立春",), (listed,)]})
    rows = ballot_rows(["×○"] * 7 + ["○×"] * 3, ["票号", "马立春", listed])
    a_workbook(further / "ballots.xlsx", {"党委委员": rows})
    run = tally("count", "ballots.xlsx", cwd=further)
    assert (run.status, f"{listed}与已经当选的王小满读音相同" in run.err) == (0, said)


def test_elected_and_written_in(tmp_path: Path) -> None:
    further = a_further_vote(tmp_path)
    rows = ballot_rows([(*"××", "王晓满", "○")] * 7 + ["○×"] * 3, ["票号", *PEOPLE[2:], "另选他人1", "另选他人1符号"])
    a_workbook(further / "ballots.xlsx", {"党委委员": rows})
    assert "“王晓满”与另一个姓名相近：王小满" in tally("count", "ballots.xlsx", cwd=further).err


@pytest.mark.parametrize(
    ("heading", "since", "said"),
    [
        ("入党时间", "2025-11-21", True),
        ("入党年月", "2026.06", True),
        ("入党时间", "2025-11-20", False),
        ("党龄", "2026.06", False),
        ("党龄", "0.5", False),
    ],
)
def test_a_full_member_of_less_than_a_year(heading: str, since: str, said: bool, tmp_path: Path) -> None:
    others = [(name, "正式党员") for name in (*PEOPLE, "乙二", "丙三", "丁四", "钱夏至", "陈大雪")]
    rows = [("姓名", "身份", heading), *[("第一代表团",)] * ("年月" in heading), ("甲一", "正式党员", since), *others]
    a_workbook(a_whole_folder(tmp_path) / "roster.xlsx", {"名册": rows})
    run = tally("count", "ballots.xlsx", cwd=tmp_path)
    assert (run.status, "有1人入党不满一年，身份却是正式党员，照正式党员算了：甲一" in run.err) == (0, said)


@pytest.mark.parametrize(
    ("line", "role"),
    [
        ('chief_scrutineer = "钱夏至"', "监票人"),
        ('scrutineers = ["陈大雪", "钱夏至同志"]', "监票人"),
        ('counters = ["钱夏至"]', "计票人"),
        ('counters = ["陈大雪"]', ""),
    ],
)
def test_written_in_and_counting_the_same_ballots(line: str, role: str, tmp_path: Path) -> None:
    ballots = [(*"○○××", "钱夏至", "○")] * 7 + ["○○○×"] * 3
    a_whole_folder(tmp_path, ballots, contest='eligible = ["钱夏至"]', extra=f"\n[officers]\n{line}\n")
    run = tally("count", "ballots.xlsx", cwd=tmp_path)
    assert (run.status, f"本人是这次选举的{role}" in run.err) == (0, bool(role))
