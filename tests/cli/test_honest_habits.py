"""Habits that change no ballot are read and held against the ballots: verdicts, the majority, pivot tables."""

from __future__ import annotations

from pathlib import Path

import pytest

from building import a_workbook
from cli.test_both_on_one_sheet import VOTES as OF_BOTH
from cli.test_both_on_one_sheet import asked, beside, counted, votes
from refuse.test_one_way_out import both_ways
from running import Run, tally
from trust.same_traces import BALLOTS, OTHERS, PEOPLE, SECOND, SOME, TABLES, VOTES, Rows
from trust.test_same_traces import warned, with_column

pytestmark = pytest.mark.long

SIGNS = TABLES["signs"]
OVERVOTED = [[row[0], *"○○○○×"] if at in SOME else row for at, row in enumerate(SIGNS)]
VERDICTS = {
    "是否超选": ("是", "否"),
    "是否有效": ("否", "是"),
    "超选": (1, 0),
    "多选": ("√", ""),
    "是否废票": (True, False),
    "校验": ("超选", "正常"),
    "判定结果": ("废票", "有效"),
    "有效/无效": ("无效", "有效"),
    "检查": ("多选", ""),
}


def tried(folder: Path, rows: Rows, **others: Rows) -> Run:
    a_workbook(folder / "a.xlsx", {"党委委员": rows, **others})
    return tally("count", "a.xlsx", "--seats", "3", "--present", 40, "--json", cwd=folder)


@pytest.mark.parametrize("heading", VERDICTS)
def test_a_verdict_must_agree_with_its_ballot(heading: str, tmp_path: Path) -> None:
    void, valid = VERDICTS[heading]
    honest = tried(tmp_path, with_column(OVERVOTED, heading, void, valid))
    assert (warned(honest), votes(honest)) == ([], votes(tried(tmp_path, OVERVOTED)))
    assert {*warned(tried(tmp_path, with_column(SIGNS, heading, void, valid)))} == {"T340"}
    if valid != "":
        assert warned(tried(tmp_path, with_column(OVERVOTED, heading, valid, valid))) == ["T885"]


@pytest.mark.parametrize(("heading", "codes"), [("是否超选", []), ("是否废票", ["T885"])])
def test_a_torn_ballot_is_void_and_not_overvoted(heading: str, codes: list[str], tmp_path: Path) -> None:
    rows = with_column(with_column(SIGNS, "整票无效", "破损"), heading, "否", "否")
    assert warned(tried(tmp_path, rows)) == codes


def test_a_question_is_no_candidate(tmp_path: Path) -> None:
    assert warned(tried(tmp_path, with_column(SIGNS, "是否抽查", "是", "否"))) == ["T331"]


@pytest.mark.parametrize("label", ["过半数线", "当选线", "半数", "过半数票数"])
@pytest.mark.parametrize(("figures", "codes"), [([21], []), ([21] * 5, []), ([26], ["T878"]), ([26] * 5, ["T878"])])
def test_the_majority_below_the_totals(label: str, figures: list[int], codes: list[str], tmp_path: Path) -> None:
    assert warned(tried(tmp_path, [*SIGNS, ["合计", *VOTES], [label, *figures]])) == codes


@pytest.mark.parametrize(("more", "codes"), [(0, []), (7, ["T857"])])
def test_a_pivot_table_is_a_hand_count(more: int, codes: list[str], tmp_path: Path) -> None:
    sums: Rows = [[], [], [f"求和项:{name}" for name in PEOPLE], [VOTES[0] + more, *VOTES[1:]]]
    assert warned(tried(tmp_path, SIGNS, Sheet2=sums)) == codes


def test_the_words_of_a_pivot_table_are_no_remarks(tmp_path: Path) -> None:
    pivot: Rows = [["行标签", "计数项:票号"], ["○", VOTES[0]], ["×", 40 - VOTES[0]], ["总计", 40]]
    assert warned(tried(tmp_path, SIGNS, Sheet2=pivot)) == []


@both_ways
@pytest.mark.parametrize("exchanged", [False, True])
def test_offices_over_headings_that_repeat_them(way: str, exchanged: bool, tmp_path: Path) -> None:
    one, other = ("纪委委员", "党委委员") if exchanged else ("党委委员", "纪委委员")
    run = counted(tmp_path, [["", one, "", "", "", other], *beside(asked("党委"), asked("纪委"), 1)], way)
    assert run.status == 1 if exchanged else votes(run) == OF_BOTH, run.err


def test_an_office_is_no_part_of_a_name_on_a_tally_sheet(tmp_path: Path) -> None:
    lines = [[f"党委委员-{name}", got, len(BALLOTS) - got, 0] for name, got in zip(PEOPLE, VOTES, strict=True)]
    run = tried(tmp_path, [["领回", 40], ["有效", 40], ["无效", 0], ["姓名", "赞成", "不赞成", "弃权"], *lines])
    assert votes(run) == [dict(zip(PEOPLE, VOTES, strict=True))]


def test_the_totals_of_one_committee_are_not_those_of_the_next(tmp_path: Path) -> None:
    second = [["票号", *OTHERS], *([at, *signs] for at, signs in enumerate(SECOND, 1))]
    sums = [signs.count("○") for signs in zip(*SECOND, strict=True)]
    rows: Rows = [["党委委员"], *SIGNS, ["得票数", *VOTES], [], ["纪委委员"], *second, ["得票数", *sums]]
    a_workbook(tmp_path / "a.xlsx", {"计票": rows})
    assert warned(tally("count", "a.xlsx", "--seats", "3,2", "--present", 40, cwd=tmp_path)) == []


def test_a_title_and_a_signature_round_lists_of_names(tmp_path: Path) -> None:
    rows = [["样板镇计票表"], ["序号", "赞成的候选人"], *TABLES["names"][1:], ["计票人：江月明", "监票人：罗白云"]]
    assert votes(tried(tmp_path, rows)) == [dict(zip(PEOPLE, VOTES, strict=True))]


@pytest.mark.parametrize(("form", "codes"), [("{}\n委员", ["T330"]), ("{} 副书记", ["T330"]), ("{}（委员）", [])])
def test_names_with_their_posts_do_not_turn_the_table(form: str, codes: list[str], tmp_path: Path) -> None:
    assert warned(tried(tmp_path, [["票号", *map(form.format, PEOPLE)], *SIGNS[1:]])) == codes
