"""Lists of people: whoever is on the list is read, and nothing that the list says about itself becomes a person."""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tally.folder.candidates import read_candidates
from tally.sheets.annotations import annotates
from tally.sheets.table import Flaw, Table

PEOPLE = ("计小满", "共立夏", "合寒露", "注霜降", "白总", "票大暑", "团小满", "代表中", "单位华", "第五伦")
HEADINGS = ("序号", "姓名", "性别", "民族")
BELOW = [
    ("合计", "5人", "", ""),
    ("合　计", "", "", ""),
    ("", "合计", "5人", ""),
    ("", "共计", "5", ""),
    ("共 计：", "10", "", ""),
    ("", "共五人", "", ""),
    ("", "10人", "", ""),
    ("", "总数：5名", "", ""),
    ("小计", "", "5", ""),
    ("", "填表人：王二", "", "审核：李三"),
    ("填表人：", "王二", "", ""),
    ("审核", "王二", "制表", "李三"),
    ("", "制表人 王二", "", ""),
    ("（以下空白）", "", "", ""),
    ("", "—— 以下空白 ——", "", ""),
    ("", "第1页 共2页", "", ""),
    ("", "", "", "2026年11月20日"),
    ("", "  年  月  日", "", ""),
    ("", "备注：按姓氏笔画为序", "", ""),
    ("注：", "按姓氏笔画为序", "", ""),
    ("二、纪委委员候选人", "", "", ""),
    ("", "第二代表团（25人）", "", ""),
    *(("", text, "", "") for text in ("（盖章）", "联系电话", "平均年龄42岁", "男5女2")),
    HEADINGS,
]


def a_list(*rows: tuple[str, ...], people: tuple[str, ...] = PEOPLE, **fields: object) -> Table:
    listed = [(str(number), name, "男", "汉") for number, name in enumerate(people, start=1)]
    return Table("candidates.xlsx", "党委委员", (HEADINGS, *listed, *rows), **fields)  # type: ignore[arg-type]


@pytest.mark.parametrize("row", BELOW)
def test_what_a_list_says_about_itself_is_nobody(row: tuple[str, ...]) -> None:
    read = read_candidates(a_list(row))
    assert [candidate.name for candidate in read.candidates] == list(PEOPLE)
    assert [problem.code for problem in read.problems] == ["T258"]


@pytest.mark.parametrize(
    "text",
    [
        "待定",
        "另选他人",
        "候补",
        "符号",
        "画票栏",
        "（空缺）",
        "×××",
        "张××",
        "—",
        "周谷雨、马立春",
        "周谷雨\n马立春",
        "周谷雨　马立春",
        "6",
        "以上人选经党委会研究同意提交大会",
    ],
)
def test_what_stands_for_a_name_and_is_none_is_refused(text: str) -> None:
    read = read_candidates(a_list(("11", text, "男", "汉")))
    assert [(problem.code, problem.place.rpartition(" ")[2]) for problem in read.problems] == [("T276", "B12")]


def test_a_row_that_cannot_be_read_is_somebody() -> None:
    """A look-up that found nothing: also in the last row, where a fast reader sees no row at all, and as text."""
    errors = {(11, column): Flaw.ERROR_VALUE for column in range(4)}
    found = [read_candidates(a_list(untrusted=errors)), read_candidates(a_list(("#N/A",) * 4))]
    found.append(read_candidates(a_list(("11", "=VLOOKUP(A12,名单!A:B,2)", "男", "汉"))))
    for read in found:
        assert [(problem.code, problem.place.rpartition(" ")[2]) for problem in read.problems] == [("T256", "B12")]


def test_a_row_with_a_name_alone_and_a_name_with_a_number_are_said() -> None:
    assert [problem.code for problem in read_candidates(a_list(("", "柳溪村", "", ""))).problems] == ["T278"]
    assert [problem.code for problem in read_candidates(a_list(("", "11.柳小寒", "女", ""))).problems] == [
        "T277",
        "T224",
    ]


@pytest.mark.parametrize("name", ["欧阳　明华", "迪力夏提·\n柯德尔汗", "王　明", "阿依古丽", "李明（女，回族）"])
def test_how_people_type_one_name(name: str) -> None:
    assert not [
        problem for problem in read_candidates(a_list(("11", name, "男", "汉"))).problems if problem.code != "T224"
    ]


SURNAMES = "王李张刘陈计共合总注白票单附第团代表审制填核年月日人名位页本以下空"
GIVEN = "小大立春夏秋冬明华国平满降暑寒露霜雪雨水清谷芒种至"


@given(st.text(SURNAMES, min_size=1, max_size=1), st.text(GIVEN, min_size=1, max_size=2))
def test_no_person_is_taken_for_a_note(surname: str, given_name: str) -> None:
    assert not annotates(surname + given_name)


def test_a_withdrawal_noted_beside_the_name_is_said() -> None:
    assert "T279" in [
        problem.code for problem in read_candidates(a_list(("11", "柳小寒（已退出）", "女", "汉"))).problems
    ]


@pytest.mark.parametrize(("note", "said"), [("取消资格", True), ("取消候选人资格", True), ("2005年退出现役", False)])
def test_a_withdrawal_in_a_column_that_is_not_read(note: str, said: bool) -> None:
    problems = read_candidates(a_list(("11", "柳小寒", "女", "汉", note))).problems
    assert ("T279" in [problem.code for problem in problems]) == said
