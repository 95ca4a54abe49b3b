"""Whoever was ticked in a form is counted, or the column is named with a heading that is read."""

from __future__ import annotations

import random
from collections.abc import Sequence
from pathlib import Path

import pytest

from building import a_folder, a_workbook, edit_settings
from running import Run, tally

pytestmark = pytest.mark.long

COMMITTEE = ("孙惊蛰", "周谷雨", "王小满", "马立春", "李清明", "何秋分")
DISCIPLINE = ("周谷雨", "吴霜降", "丁芒种", "田处暑")
HEADINGS = [f"党委委员:{name}" for name in COMMITTEE]
TICKS = [[int(at != out) for at in range(6)] for out in random.Random(1).choices([2, 3, 4, 5, 5], k=30)]
OTHER_TICKS = [[int(at != out) for at in range(4)] for out in random.Random(2).choices([1, 2, 3, 3], k=30)]
BOTH = [one + other for one, other in zip(TICKS, OTHER_TICKS, strict=True)]
VOTES = dict(zip(COMMITTEE, map(sum, zip(*TICKS, strict=True)), strict=True))
OTHER_VOTES = dict(zip(DISCIPLINE, map(sum, zip(*OTHER_TICKS, strict=True)), strict=True))


def counted(folder: Path, headings: Sequence[str], answers: Sequence[Sequence[object]], seats: str = "") -> Run:
    rows = [[at, f"2026/11/20 10:{at:02}:00", *one] for at, one in enumerate(answers, 1)]
    a_workbook(folder / "ballots.xlsx", {"Sheet1": [["序号", "提交答卷时间", *headings], *rows]})
    return tally("count", "ballots.xlsx", "--json", *(["--seats", seats] if seats else []), cwd=folder)


def votes(run: Run) -> list[dict[str, int]]:
    people = ((*one["candidates"], *one["write_ins"]) for one in run.json["contests"])
    return [{who["name"].partition("（")[0]: who["approve"] for who in some} for some in people]


def refused(run: Run) -> list[str]:
    errors = (one for one in run.json["problems"] if one["severity"] == "error")
    return [f"{one['code']} {one['place'].rpartition(' › ')[2]}" for one in errors]


@pytest.mark.parametrize("seats", ["5", ""])
@pytest.mark.parametrize(
    "heading",
    [
        "书记人选:孙惊蛰",
        "书记 [孙惊蛰]",
        "孙惊蛰（书记人选）",
        "书记人选 孙惊蛰",
        "1、是否同意孙惊蛰当选",
        "党委委员孙惊蛰",
    ],
)
def test_everybodys_choice_under_a_heading_of_its_own(heading: str, seats: str, tmp_path: Path) -> None:
    folder = tmp_path if seats else a_folder(tmp_path, names=COMMITTEE, seats=5, present=30)
    assert refused(counted(folder, [heading, *HEADINGS[1:]], TICKS, seats)) == ["T331 C1" if seats else "T333 C1"]
    assert votes(counted(folder, HEADINGS, TICKS, seats)) == [VOTES]


def test_two_deputies_headed_alike(tmp_path: Path) -> None:
    run = counted(tmp_path, ["孙惊蛰（副书记）", "周谷雨（副书记）", *HEADINGS[2:]], TICKS, "3")
    assert refused(run) == ["T331 C1", "T331 D1"]


def test_somebody_on_both_ballots_is_not_lost_from_one(tmp_path: Path) -> None:
    headings = [*HEADINGS, "书记人选:周谷雨", *(f"纪委委员:{name}" for name in DISCIPLINE[1:])]
    assert refused(counted(tmp_path, headings, BOTH, "5,3")) == ["T331 I1"]


@pytest.mark.parametrize(
    "others",
    [
        ["本人确认"],
        ["书记:孙惊蛰"],
        ["支部:李家村", "支部:王庄"],
        ["纪委:吴霜降", "纪委:丁芒种（女）"],
        [f"纪委委员:{name}" for name in DISCIPLINE],
    ],
)
def test_other_questions_stop_no_count(others: list[str], tmp_path: Path) -> None:
    folder = a_folder(tmp_path, names=COMMITTEE, seats=5, present=30)
    assert votes(counted(folder, [*HEADINGS, *others], [one[: 6 + len(others)] for one in BOTH])) == [VOTES]


def test_two_matrices_that_name_their_office_once(tmp_path: Path) -> None:
    headings = ["1、党委委员—孙惊蛰", *COMMITTEE[1:], "2、纪委委员—周谷雨", *DISCIPLINE[1:]]
    answers = [["赞成" if tick else "不赞成" for tick in one] for one in BOTH]
    assert votes(counted(tmp_path, headings, answers, "5,3")) == [VOTES, OTHER_VOTES]


def test_a_matrix_of_codes_is_asked_about_its_codes(tmp_path: Path) -> None:
    run = counted(tmp_path, ["1、党委委员选举—孙惊蛰", *COMMITTEE[1:]], [[2 - at for at in one] for one in TICKS], "5")
    assert {one[:4] for one in refused(run)} == {"T339"}


@pytest.mark.parametrize("about", ["，男，汉族", "，女", ", 男,45岁"])
def test_options_that_describe_people_behind_commas(about: str, tmp_path: Path) -> None:
    answers = [["┋".join(name + about for name, tick in zip(COMMITTEE, one, strict=True) if tick)] for one in TICKS]
    assert votes(counted(tmp_path, ["1、党委委员"], answers, "5")) == [VOTES]


def test_a_name_written_in_over_ticks(tmp_path: Path) -> None:
    folder, headings = a_folder(tmp_path, names=COMMITTEE, seats=5, present=31), [*HEADINGS, "另选他人:钱夏至"]
    edit_settings(folder, ("[method]", "[method]\nwritein_needs_oppose = false"))
    assert refused(counted(folder, headings, [[*[0] * 6, 1], *([*one, 0] for one in TICKS)])) == ["T331 I1"]
    run = counted(folder, [*headings, "另选他人1符号"], [[*[0] * 6, "钱夏至", "赞成"], *TICKS])
    assert votes(run) == [VOTES | {"钱夏至": 1}]


@pytest.mark.parametrize("heading", ["是否同意张伟同志担任监票人", "核对（张伟）", "本人已了解候选人情况"])
def test_what_is_no_vote_passes_a_trial(heading: str, tmp_path: Path) -> None:
    run = counted(tmp_path, [*HEADINGS, heading], [[*one, 1] for one in TICKS], "5")
    assert (votes(run), "T886" in run.codes) == ([VOTES], False)


@pytest.mark.parametrize(("heading", "answer"), [("书记人选:惠惊蛰", 1), ("书记人选:孙惊蛰", "A.同意")])
def test_everybodys_choice_in_unknown_words_is_named(heading: str, answer: object, tmp_path: Path) -> None:
    run = counted(tmp_path, [heading, *HEADINGS[1:]], [[answer, *one[1:]] for one in TICKS], "4")
    assert [one["code"] for one in run.json["problems"] if heading in one["found"]] == ["T886"]


def test_everybodys_choice_beside_lists_of_names_is_named(tmp_path: Path) -> None:
    folder = a_folder(tmp_path, names=COMMITTEE, seats=5, present=30)
    answers = [[1, "┋".join(COMMITTEE[at] for at in range(1, 6) if one[at])] for one in TICKS]
    problems = counted(folder, ["书记人选:孙惊蛰", "2、党委委员"], answers).json["problems"]
    assert [one["code"] for one in problems if "孙惊蛰" in one["found"]] == ["T886"]
