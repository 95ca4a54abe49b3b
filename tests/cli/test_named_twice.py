"""Piles called like one another in a hall that votes alike, where no chance tells a copy; and their likes."""

from __future__ import annotations

import json
import re
from collections.abc import Sequence
from pathlib import Path

import pytest

from building import HEADER, NAMES, a_folder, a_workbook, ballot_rows
from cli.test_totals_far_off import BALLOTS
from running import Run, tally

pytestmark = pytest.mark.long

PER_FILE = '\n[input]\nnumbering = "per-file"\n'
Rows = Sequence[Sequence[object]]


def heaps(slate: int, first: int = 1, title: str = "") -> Rows:
    """Return twenty sorted ballots of two kinds."""
    head, *rows = ballot_rows(["○○○×"] * slate + ["○○×○"] * (20 - slate))
    return [*([(title,)] if title else []), head, *((first + at, *row[1:]) for at, row in enumerate(rows))]


def figures(slate: int, title: str) -> Rows:
    votes = zip(NAMES, (20, 20, slate, 20 - slate), strict=True)
    lines = [(name, approve, 20 - approve, 0) for name, approve in votes]
    return [(title,), ("领回20张，有效20张，无效0张",), ("候选人姓名", "赞成", "不赞成", "弃权"), *lines, ()]


def counted(folder: Path, files: dict[str, Rows], extra: str = PER_FILE, present: int = 40) -> Run:
    a_folder(folder, present=present, contest=f"issued = {present}", extra=extra)
    for name, rows in files.items():
        (folder / name).parent.mkdir(exist_ok=True)
        a_workbook(folder / name, {"党委委员": rows, name[-7:-5].replace("/", ""): []})  # other bytes for each
    return tally("count", *files, "--json", cwd=folder)


def codes(run: Run) -> list[str]:
    assert run.status in (0, 3), run.err
    return [code for code in re.findall(r"注意 (T\d+)", run.err) if code != "T378"]


@pytest.mark.parametrize(
    ("files", "said"),
    [
        ({"二组.xlsx": heaps(15), "二组(1).xlsx": heaps(15)}, True),
        ({"二组.xlsx": heaps(15), "二组复核.xlsx": heaps(11)}, True),
        ({"流动票箱.xlsx": heaps(15), "流动票箱 - 副本.xlsx": heaps(11)}, True),
        ({"二组.xlsx": heaps(15), "二组计票单.xlsx": figures(14, "第二组")}, True),
        ({"张三.xlsx": heaps(15, title="第二组"), "李四.xlsx": heaps(15, title="第二组")}, True),
        ({"ballots.xlsx": heaps(15), "ballots(1).xlsx": heaps(14)}, True),
        ({"计票.xlsx": [*figures(15, "第二组"), *figures(11, "第二组（复核）")]}, True),
        ({"计票.xlsx": [*figures(15, "第二组"), *figures(14, "复点")]}, True),
        ({"一组.xlsx": heaps(15), "二组.xlsx": heaps(15)}, False),
        ({"ballots.xlsx": heaps(15), "ballots(1).xlsx": heaps(12)}, False),
        ({"二组.xlsx": heaps(15), "二组(2).xlsx": heaps(15, first=21)}, False),
        ({"东/一组.xlsx": heaps(15), "西/一组.xlsx": heaps(14)}, False),
    ],
    ids=lambda value: " ".join(value) if isinstance(value, dict) else None,
)
def test_a_pile_called_like_another_is_said(files: dict[str, Rows], said: bool, tmp_path: Path) -> None:
    assert codes(counted(tmp_path, files)) == ["T322"] * said


@pytest.mark.parametrize("titled", [True, False])
def test_what_merging_cannot_see_is_asked_and_accuses_nobody(titled: bool, tmp_path: Path) -> None:
    a_folder(tmp_path, present=40 if titled else 44, extra=PER_FILE)
    for name, title in (("张三", "第一组"), ("李四", "第四组")):
        a_workbook(tmp_path / f"{name}.xlsx", {"党委委员": heaps(15, title="第二组" if titled else title), name: []})
        assert tally("count", f"{name}.xlsx", "--partial", "--place", name, cwd=tmp_path).status == 0
    merged = tally("merge", *tmp_path.glob("out/*.partial.json"), "--collected", 40, cwd=tmp_path)
    assert (codes(merged), codes(tally("verify", cwd=tmp_path))) == ((["T322"], ["T322"]) if titled else ([], ["T872"]))


def test_files_whose_numbers_go_on_lack_none(tmp_path: Path) -> None:
    files = {"甲.xlsx": heaps(15)[:6], "乙.xlsx": heaps(12, first=6)}
    assert codes(counted(tmp_path, files, present=25)) == []


def test_two_piles_on_somebodys_word_stand_on_the_announcement(tmp_path: Path) -> None:
    files = {"二组.xlsx": heaps(15), "二组(1).xlsx": heaps(15)}
    assert codes(counted(tmp_path, files, PER_FILE + 'distinct = ["二组(1).xlsx"]\n')) == []
    assert tally("report", "--only", "D22", "--format", "txt", cwd=tmp_path).status == 0
    paper = "".join((tmp_path / "out/D22-公布单.txt").read_text("utf-8").split())
    assert "经手人写明二组(1).xlsx是另一摞票" in paper
    assert "T892" in tally("verify", "--json", cwd=tmp_path).codes


@pytest.mark.parametrize(
    ("names", "title", "lacking"),
    [
        (("一组/a", "三组/a", "四组/a"), "", ["二组"]),
        (("表①", "表③", "表④"), "", ["表2"]),
        (("张三", "李四", "王五"), "第{}组（共4组）", ["第2组"]),
        (("11", "31", "51"), "", []),
    ],
)
def test_a_team_that_lacks_on_trial(names: Sequence[str], title: str, lacking: list[str], tmp_path: Path) -> None:
    for name, team in zip(names, (1, 3, 4), strict=True):
        (tmp_path / name).parent.mkdir(exist_ok=True)
        a_workbook(tmp_path / f"{name}.xlsx", {"党委委员": heaps(12 + team, title=title.format(team))})
    run = tally("count", *(f"{name}.xlsx" for name in names), "--seats", 3, "--json", cwd=tmp_path)
    said = [one["found"] for one in run.json["problems"] if one["code"] == "T872"]
    assert said == [f"找不到“{name}”；选票可能不全" for name in lacking]


def with_heap(singles: int, heap: int, void: str = "") -> Rows:
    """Return a heap for the third candidate, and single ballots of which the fourth has a few more."""
    kinds = ("○○○×", "○○×○", "×○○○", "○○×○", "○×○○", "○○○×", "○○×○")
    rows = [(2 + at, *kinds[at * at % 11 % 7], "", "") for at in range(singles)]
    return [("票号", *NAMES, "张数", "整票无效"), (1, *"○○○×", heap, void), *rows]


@pytest.mark.parametrize(("singles", "heap", "said"), [(37, 3, True), (20, 20, False)])
def test_a_small_heap_among_single_ballots(singles: int, heap: int, said: bool, tmp_path: Path) -> None:
    assert ("T857" in codes(counted(tmp_path, {"ballots.xlsx": with_heap(singles, heap)}))) is said
    assert "T325" in tally("verify", "--json", cwd=tmp_path).codes


def test_a_whole_heap_that_is_torn(tmp_path: Path) -> None:
    assert "T888" in codes(counted(tmp_path, {"ballots.xlsx": with_heap(20, 20, "破损")}))


@pytest.mark.parametrize(("reason", "said"), [("其他", ["T888"]), ("破损", [])])
def test_void_for_another_reason_where_it_decides(reason: str, said: list[str], tmp_path: Path) -> None:
    rows = [("票号", *NAMES, "整票无效", "备注"), *(row[:5] for row in heaps(10)[1:]), (21, *[""] * 4, reason, "少选")]
    assert [code for code in codes(counted(tmp_path, {"a1.xlsx": rows}, present=21)) if code == "T888"] == said


@pytest.mark.parametrize(("sittings", "said"), [([22], ["T869"]), ([21], []), ([20, 22], [])])
def test_the_check_in_found_more_people(sittings: list[int], said: list[str], tmp_path: Path) -> None:
    day = counted(tmp_path, {"ballots.xlsx": heaps(11)}, present=20).json["election"]["date"]
    kept = {"sittings": [{"when": f"{day} 09:00", "total": {"present": present}} for present in sittings]}
    (tmp_path / "out/checkin.json").write_text(json.dumps(kept))
    assert codes(tally("count", "ballots.xlsx", cwd=tmp_path)) == said


@pytest.mark.parametrize(("title", "said"), [("反对票统计表", True), ("打×的记1", True), ("选票统计表", False)])
def test_a_title_that_says_the_marks_oppose(title: str, said: bool, tmp_path: Path) -> None:
    assert ("T878" in codes(counted(tmp_path, {"ballots.xlsx": heaps(15, title=title)}, present=20))) is said


def test_offices_over_the_middle_of_their_people_are_refused(tmp_path: Path) -> None:
    people = ("王小满", "周谷雨", "马立春", "孙惊蛰", "赵芒种", "钱夏至", "李小暑")
    rows = [("", "", "党委委员", "", "", "", "纪委委员"), (HEADER[0], *people), *((at, *"○○○×○○×") for at in (1, 2, 3))]
    run = tally("count", a_workbook(tmp_path / "a.xlsx", {"一": rows}), "--seats", "3,2", "--json", cwd=tmp_path)
    assert (run.status, run.codes) == (1, {"T125"})


@pytest.mark.parametrize("third", [False, True])
def test_somebodys_word_for_one_pair_frees_no_further_copy(third: bool, tmp_path: Path) -> None:
    names = ["1.xlsx", "2.xlsx", "3.xlsx"][: 2 + third]
    run = counted(
        tmp_path, dict.fromkeys(names, ballot_rows(BALLOTS)), PER_FILE + 'distinct = ["1.xlsx"]\n', 60 * len(names)
    )
    assert ("2.xlsx" in {one["place"] for one in run.json["problems"] if one["code"] == "T322"}) == third
