"""A workbook that itself shows other candidates than were counted; tables that one change of headings makes right."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import a_workbook
from cli.test_both_on_one_sheet import beside, votes
from running import tally
from tally.domain.problem import errors_among, leading
from trust.same_traces import OTHERS, PEOPLE, TABLES, VOTES, Rows, an_election, table
from trust.test_same_traces import read, said, warned

pytestmark = pytest.mark.long

SIGNS = TABLES["signs"]


def of_a_trial(folder: Path, rows: Rows, **others: Rows) -> list[str]:
    a_workbook(folder / "a.xlsx", {"党委委员": rows, **others})
    return warned(tally("count", "a.xlsx", "--seats", 3, "--present", 40, cwd=folder))


@pytest.mark.parametrize(
    ("sheet", "names", "codes"),
    [
        ("候选人", (*PEOPLE, "钱夏至"), ["T894"]),
        ("正式候选人名单", ("钱夏至", *PEOPLE[1:]), ["T894"]),
        ("名单", PEOPLE[:-2], ["T894"]),
        ("候选人", PEOPLE[::-1], []),
        ("候选人", (*PEOPLE, *OTHERS), []),
        ("候选人", (*PEOPLE[:3], "", *PEOPLE[3:]), []),
        ("初步候选人名单", (*PEOPLE, "钱夏至"), []),
    ],
)
def test_a_list_beside_the_ballots(sheet: str, names: tuple[str, ...], codes: list[str], tmp_path: Path) -> None:
    assert of_a_trial(tmp_path, SIGNS, **{sheet: [["姓名"], *([name] for name in names)]}) == codes


@pytest.mark.parametrize(("numbers", "codes"), [("12356", ["T894"]), ("12345", [])])
def test_numbered_headings(numbers: str, codes: list[str], tmp_path: Path) -> None:
    assert of_a_trial(tmp_path, table(map("{}.{}".format, numbers, PEOPLE))) == codes
    assert of_a_trial(tmp_path, [["", *numbers], *SIGNS]) == codes


@pytest.mark.parametrize(
    ("title", "codes"), [("纪委委员选票", ["T877"]), ("样板镇纪委选举计票表", ["T877"]), ("党委委员选票", [])]
)
def test_a_title(title: str, codes: list[str], tmp_path: Path) -> None:
    assert of_a_trial(tmp_path, [[title], *SIGNS]) == codes


def under_each(*answers: str) -> Rows:
    return [["票号", *(text for name in PEOPLE for text in (name, ""))], ["", *answers * 5], *TABLES["answers"][1:]]


def own_names(signs: list[str]) -> list[str]:
    return [name * (sign == "○") for name, sign in zip(PEOPLE, signs, strict=True)]


NAMES = TABLES["names"]


@pytest.mark.parametrize(
    ("rows", "advice", "as_advised"),
    [
        (under_each("○", "×"), "改写成字", under_each("赞成", "不赞成")),
        (table(PEOPLE, own_names), "都改为“赞成的候选人”", table(["赞成的候选人"] * 5, own_names)),
        (beside(NAMES[:21], NAMES[:1] + NAMES[21:]), "移到左边那张表的下面", NAMES),
    ],
)
def test_one_message_whose_advice_works(rows: Rows, advice: str, as_advised: Rows, tmp_path: Path) -> None:
    election = an_election(tmp_path)
    (problem,) = errors_among(leading(read(election, rows).problems))
    assert advice in str(problem.remedy)
    assert said(election, as_advised) == []


@pytest.mark.parametrize(
    "tabs", ["党委甲组 党委乙组", "党委委员（会场） 党委委员（流动票箱）", "党委1-20 党委21-40", "东片党委 西片党委"]
)
def test_one_committee_on_two_tabs_is_one_contest(tabs: str, tmp_path: Path) -> None:
    a_workbook(tmp_path / "a.xlsx", dict(zip(tabs.split(), (SIGNS[:21], SIGNS[:1] + SIGNS[21:]), strict=True)))
    assert votes(tally("count", "a.xlsx", "--seats", 3, "--json", cwd=tmp_path)) == [
        dict(zip(PEOPLE, VOTES, strict=True))
    ]


@pytest.mark.parametrize("later", ["党委第二轮", "党委另行选举", "党委预选", "党委书记"])
def test_another_vote_is_not_added(later: str, tmp_path: Path) -> None:
    a_workbook(tmp_path / "a.xlsx", {"党委会场": SIGNS[:21], later: SIGNS[:1] + SIGNS[21:]})
    assert tally("count", "a.xlsx", "--seats", 3, cwd=tmp_path).status == 1


@pytest.mark.parametrize("exchanged", [False, True])
def test_a_hand_count_with_two_names_misspelt(exchanged: bool, tmp_path: Path) -> None:
    (least, last), *others, (most, first) = sorted(zip(VOTES, PEOPLE, strict=True))
    misspelt = zip((last[:2] + "芬", first[:2] + "学"), (most, least) if exchanged else (least, most), strict=True)
    by_hand = [["姓名", "得票"], *([name, got] for got, name in others), *([name, got] for name, got in misspelt)]
    assert of_a_trial(tmp_path, SIGNS, 唱票=by_hand) == ["T857"] * exchanged


def test_empty_sheets_are_refused_in_words(tmp_path: Path) -> None:
    folder = an_election(tmp_path).folder
    a_workbook(folder / "ballots.xlsx", {"党委委员": [], "候选人": []})
    assert "T330" in warned(tally("count", "ballots.xlsx", cwd=folder))
