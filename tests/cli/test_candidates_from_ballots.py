"""Without a list of candidates, no cell of names becomes a candidate and no two committees become one unsaid."""

from __future__ import annotations

from collections import Counter
from itertools import chain, combinations
from pathlib import Path

import pytest

from building import a_workbook, ballot_rows
from running import Run, tally

pytestmark = pytest.mark.long
PEOPLE = ("王伟", "李娜", "张建国", "刘强", "陈志明", "杨静")
CHOICES = [*combinations(PEOPLE, 4), *[PEOPLE[:4]] * 10]
OTHERS = ("赵立夏", "吴霜降", "丁芒种", "田处暑")


def on_trial(folder: Path, cells: list[str]) -> Run:
    a_workbook(folder / "b.xlsx", {"党委委员": [("票号", "赞成的候选人"), *enumerate(cells, start=1)]})
    return tally("count", "b.xlsx", "--seats", "4", "--json", cwd=folder)


def padded(name: str) -> str:
    return "  ".join(name) if len(name) == 2 else name


@pytest.mark.parametrize("usual", ["、", " ", "，"])
@pytest.mark.parametrize("odd", [" ", "", ".", "+", "\\", "和", "等、"])
@pytest.mark.parametrize("pad", [str, padded])
def test_one_odd_cell_is_read_rightly_or_refused(usual: str, odd: str, pad: type[str], tmp_path: Path) -> None:
    run = on_trial(tmp_path, [odd.join(map(pad, CHOICES[0])), *map(usual.join, CHOICES[1:])])
    if run.status == 1:
        assert odd != " "
        assert {one["place"].split()[-1] for one in run.json["problems"] if one["severity"] == "error"} == {"B2"}
    else:
        [contest] = run.json["contests"]
        assert {who["name"]: who["approve"] for who in contest["candidates"]} == Counter(chain(*CHOICES))


def test_all_short_names_are_padded(tmp_path: Path) -> None:
    [contest] = on_trial(tmp_path, [" ".join(map(padded, names)) for names in CHOICES]).json["contests"]
    assert {who["name"]: who["approve"] for who in contest["candidates"]} == Counter(chain(*CHOICES))


def test_names_that_never_stand_apart_are_said(tmp_path: Path) -> None:
    run = on_trial(tmp_path, [*map("".join, CHOICES)])
    assert run.status == 1 or "T281" in run.codes


@pytest.mark.parametrize(("sheet", "seats", "said"), [("Sheet1", 8, True), ("Sheet1", 7, False), ("党委", 8, False)])
def test_both_committees_under_one_heading(sheet: str, seats: int, said: bool, tmp_path: Path) -> None:
    rows = [(at, *"○○○○××○○○×") for at in range(1, 11)]
    a_workbook(tmp_path / "b.xlsx", {sheet: [("票号", *PEOPLE, *OTHERS), *rows]})
    assert ("分成两张工作表" in tally("count", "b.xlsx", cwd=tmp_path).err) == (sheet == "Sheet1")
    for command in (("count",), ("init", "镇", "--from")):
        assert ("T125" in tally(*command, "b.xlsx", "--seats", str(seats), cwd=tmp_path).err) == said


CROSSED = [*combinations(PEOPLE[1:], 2)]  # nobody is against the first


@pytest.mark.parametrize(
    ("rows", "legend"),
    [
        ([("票号", "不赞成的候选人"), *enumerate(map("、".join, CROSSED), start=1)], "L3"),
        ([("票号", "赞成的候选人"), *((at, f"除{'、'.join(two)}外同意") for at, two in enumerate(CROSSED, 1))], "L1"),
        ([("票号", "候选人", "符号"), *((at, who, "×") for at, two in enumerate(CROSSED, 1) for who in two)], "L3"),
    ],
    ids=["opposed", "all but", "long"],
)
def test_somebody_whom_nobody_opposed(rows: list[tuple[object, ...]], legend: str, tmp_path: Path) -> None:
    a_workbook(tmp_path / "b.xlsx", {"党委委员": rows})
    for command in (("count",), ("init", "镇", "--from")):
        assert "现在是5名" in tally(*command, "b.xlsx", "--seats", "4", "--legend", legend, cwd=tmp_path).err


@pytest.mark.parametrize(("last", "said"), [("汤强", True), ("刘强", False)])
def test_a_name_that_few_ballots_have(last: str, said: bool, tmp_path: Path) -> None:
    run = on_trial(tmp_path, [*map("、".join, CHOICES), f"王伟、李娜、张建国、{last}"])
    found = [one["found"].partition("，")[0] for one in run.json["problems"] if one["code"] == "T894"]
    assert found == ["党委委员：汤强1票"] * said


def test_words_and_notes_are_nobody(tmp_path: Path) -> None:
    cells = ["，".join(names).replace("杨静", "杨静（女，回族）") for names in CHOICES]
    [contest] = on_trial(tmp_path, [*cells, "全部弃权", "全部不同意"]).json["contests"]
    assert {who["name"]: who["approve"] for who in contest["candidates"]} == Counter(chain(*CHOICES))


def test_a_team_that_spaces_every_name(tmp_path: Path) -> None:
    first, second = (ballot_rows(["○○○○××"] * 3, ("票号", *names)) for names in (PEOPLE, map(" ".join, PEOPLE)))
    a_workbook(tmp_path / "b.xlsx", {"一组": first, "二组": second})
    [contest] = tally("count", "b.xlsx", "--seats", "4", "--json", cwd=tmp_path).json["contests"]
    assert [who["approve"] for who in contest["candidates"]] == [6, 6, 6, 6, 0, 0]


@pytest.mark.parametrize("note", ["划掉", "划掉，不算", "女，划掉", "回族、不赞成"])
def test_a_note_against_a_name_is_no_vote_unsaid(note: str, tmp_path: Path) -> None:
    run = on_trial(tmp_path, [*map("、".join, CHOICES), f"王伟、李娜、张建国、杨静（{note}）"])
    assert any(note[-2:] in one["found"] for one in run.json["problems"] if one["severity"] != "info")
