"""票号 are followed through heaps, and from one pile to the next that goes on from it."""

from __future__ import annotations

import random
from collections.abc import Iterable
from pathlib import Path

import pytest

from building import NAMES, TEN, a_folder, a_workbook
from cli.test_one_way_on import codes
from running import Run, tally
from typists import VARIED

pytestmark = pytest.mark.long

PER_FILE = '[input]\nnumbering = "per-file"'


def counted(folder: Path, piles: dict[str, Iterable[object]], lacking: int = 0, extra: str = "") -> Run:
    """Count files of ballots with these numbers; a pair is a heap's number and size."""
    chance, ballots = random.Random(3), 0
    for name, numbers in piles.items():
        heaps = [one if isinstance(one, tuple) else (one, 1) for one in numbers]
        rows = [[number, *chance.choice(VARIED[:4] + TEN[:9]), size] for number, size in heaps]
        a_workbook(folder / f"{name}.xlsx", {"党委委员": [["票号", *NAMES, "张数"], *rows]})
        ballots += sum(size for _, size in heaps)
    a_folder(folder, present=ballots + lacking, extra=extra)
    return tally("count", *(f"{name}.xlsx" for name in piles), cwd=folder)


@pytest.mark.parametrize(("first", "said"), [(31, ""), (29, "票号29、30在两个文件"), (33, "没有票号31、32")])
def test_teams_that_run_on_beside_a_box_numbered_from_one(first: int, said: str, tmp_path: Path) -> None:
    run = counted(tmp_path, {"一组": range(1, 31), "二组": range(first, 61), "流动票箱": range(1, 7)}, extra=PER_FILE)
    assert said in run.err
    assert len(codes(run)) == bool(said)


def test_nobody_is_sent_to_type_a_heap_again(tmp_path: Path) -> None:
    assert "没有票号31–39；" in counted(tmp_path, {"票": [(1, 10), *range(11, 31)]}, 9).err


def test_gaps_beside_a_heap_of_unknown_numbers(tmp_path: Path) -> None:
    assert "2张没有自己的票号" in counted(tmp_path, {"票": [(1, 3), 2, 3, 5, 6, 8, 9]}, 2).err


@pytest.mark.parametrize("heap", ["1-6", "1至6", "第1-6号", "1、2、3、4、5、6"])
@pytest.mark.parametrize(("first", "said"), [(7, []), (5, ["T355"]), (9, ["T872"])])
def test_what_follows_a_heap(heap: str, first: int, said: list[str], tmp_path: Path) -> None:
    assert codes(counted(tmp_path, {"票": [(heap, 6), *range(first, 41)]})) == said


def test_heaps_numbered_as_rows(tmp_path: Path) -> None:
    assert codes(counted(tmp_path, {"一组": [1, 2, (3, 9)], "二组": [4, 5, (6, 7)]})) == []


@pytest.mark.parametrize("series", ["A-", "1-", "一组-"])
def test_a_range_of_a_series(series: str, tmp_path: Path) -> None:
    numbers = [f"{series}1至{series}6", *(f"{series}{at}" for at in range(7, 20))]
    assert codes(counted(tmp_path, {"票": numbers})) == ["T385"]


def test_one_number_with_and_without_noughts(tmp_path: Path) -> None:
    numbers = [*(f"A-{at:03}" for at in range(1, 13)), *(f"A-{at}" for at in range(12, 30))]
    assert "A-012 = A-12" in counted(tmp_path, {"票": numbers}).err


@pytest.mark.parametrize("number", ["F21", "21（流动）"])
def test_a_marked_number_in_its_place(number: str, tmp_path: Path) -> None:
    assert codes(counted(tmp_path, {"票": [*range(1, 21), number, *range(22, 41)]})) == []


def test_the_first_of_a_hundred(tmp_path: Path) -> None:
    assert "没有票号201、202；" in counted(tmp_path, {"一组": range(101, 121), "二组": range(203, 221)}, 2).err


def test_no_setting_lets_ballots_typed_again_through(tmp_path: Path) -> None:
    run = counted(tmp_path, {"票": range(1, 31), "补录": [20, 21]})
    assert (codes(run), "per-file" in run.err) == (["T355"], False)


def test_teams_in_full_width_digits(tmp_path: Path) -> None:
    assert "找不到“第2组”" in counted(tmp_path, {"第１组": range(1, 21), "第３组": range(21, 41)}).err


@pytest.mark.parametrize("labels", [(3, 10, 12, 32), ("1-3", "1-4", "2-3", "2-4")])
def test_heaps_labelled_otherwise(labels: Iterable[object], tmp_path: Path) -> None:
    assert "T355" not in codes(counted(tmp_path, {"票": zip(labels, (3, 7, 2, 20), strict=True)}))


def test_first_rows_lost_where_a_small_box_ends(tmp_path: Path) -> None:
    piles = {"一组": range(1, 31), "二组": range(6, 26), "流动票箱": range(1, 6)}
    assert "没有票号1–5（二组）" in counted(tmp_path, {**piles}, 5, PER_FILE).err


def test_a_ballot_between_two_gaps_is_no_heap(tmp_path: Path) -> None:
    assert "没有票号20、22；" in counted(tmp_path, {"票": [(1, 3), *range(4, 20), 21, *range(23, 31)]}, 2).err


def merged(folder: Path, *places: str) -> Run:
    for name in places:
        assert tally("count", f"{name}.xlsx", "--partial", "--place", name, cwd=folder).status == 0
    return tally("merge", *(f"out/{name}.partial.json" for name in places), cwd=folder)


@pytest.mark.parametrize("extra", ["", PER_FILE])
@pytest.mark.parametrize("again", [("5-8", 4), ("5至8", 4), ("6、7、8", 3), 6])
def test_heaps_that_overlap_are_refused(again: object, extra: str, tmp_path: Path) -> None:
    run = counted(tmp_path, {"票": [("1-6", 6), again, ("9-12", 4)]}, extra=extra)
    assert (run.status, codes(run), (tmp_path / "out" / "result.json").exists()) == (1, ["T355"], False)


def test_heaps_are_no_teams_with_others_lacking(tmp_path: Path) -> None:
    assert codes(counted(tmp_path, {"票": [("1-6", 6), ("7-8", 2), ("9-12", 4)]})) == []


@pytest.mark.parametrize(
    ("first", "extra", "said", "refused"),
    [(13, "", [], False), (11, "", ["T355"], True), (11, PER_FILE, ["T355"], False), (1, PER_FILE, [], False)],
)
def test_merged_heaps_fare_as_files_do(first: int, extra: str, said: list[str], refused: bool, tmp_path: Path) -> None:
    piles = {"东片": [("1-9", 9), ("10-12", 3)], "西片": [(f"{first}-18", 19 - first), ("19-20", 2)]}
    for run in (counted(tmp_path, piles, extra=extra), merged(tmp_path, *piles)):
        of_numbers = [code for code in codes(run) if code != "T880"]  # two heaps a place may well vote unlike
        assert (of_numbers, run.status == 1) == (said, refused)


def test_heaps_numbered_from_one_in_each_file(tmp_path: Path) -> None:
    assert "per-file" in counted(tmp_path, {"东片": [("1-9", 9), 10], "西片": [("1-7", 7), 8]}).err


@pytest.mark.parametrize(
    "heaps",
    [
        {"1-40": 40, "35-75": 41, "76-90": 9, "91-100": 10},
        {"1-40": 35, "41-75": 40, "91-100": 10, "76-90": 15},
        {"41-75": 40, "1-40": 35},
        {"41-75": 1, "1-40": 1},
    ],
)
def test_one_slip_does_not_make_labels_of_all_ranges(heaps: dict[str, int], tmp_path: Path) -> None:
    run = counted(tmp_path, {"票": heaps.items()})
    assert (run.status, codes(run)) == (1, ["T385"])
