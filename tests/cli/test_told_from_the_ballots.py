"""Without a list, candidates are whoever the ballots name; and a folder made from ballots leaves other files behind."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import pairwise
from pathlib import Path

import pytest

from building import NAMES, TEN, a_workbook, ballot_rows
from running import Run, tally

pytestmark = pytest.mark.long


def tried(folder: Path, heaps: Sequence[tuple[object, ...]], *headings: str) -> Run:
    rows = [(number, *heap) for number, heap in enumerate(heaps, 1)]
    a_workbook(folder / "ballots.xlsx", {"党委委员": [("票号", "张数", "赞成的候选人", *headings), *rows]})
    run = tally("count", "ballots.xlsx", "--seats", 2, cwd=folder)
    assert run.status in (0, 3), run.err
    return run


@pytest.mark.parametrize(("right", "wrong"), [("刘洋", "刘阳"), ("张军", "章军"), ("何秋分", "贺邱芬")])
@pytest.mark.parametrize("times", [8, 12])
def test_a_name_that_sounds_alike_on_many_ballots(right: str, wrong: str, times: int, tmp_path: Path) -> None:
    heaps = [(24 - times, f"王小满、{right}"), (times, f"王小满、{wrong}"), (16, "王小满、陈大雪")]
    assert tried(tmp_path, heaps).err.count("与另一个姓名相近") == 1
    tally("init", "柳溪镇", "--from", "ballots.xlsx", "--seats", 2, cwd=tmp_path)
    said = tally("count", "柳溪镇/ballots.xlsx", cwd=tmp_path).err
    assert ("与另一个姓名相近" in said, "candidates.xlsx 的，也从里面删去" in said) == (True, True)


def test_a_misspelt_name_that_is_opposed_too(tmp_path: Path) -> None:
    heaps = [
        (16, "王小满、刘洋", "陈大雪"),
        (8, "王小满、刘阳", "陈大雪"),
        (9, "王小满、陈大雪", "刘洋"),
        (7, "王小满、陈大雪", "刘阳"),
    ]
    assert "“刘阳”与另一个姓名相近：刘洋" in tried(tmp_path, heaps, "不赞成的候选人").err


def test_two_who_sound_alike_and_share_ballots(tmp_path: Path) -> None:
    assert "T269" not in tried(tmp_path, [(20, "刘洋、刘阳"), (11, "王小满、刘洋"), (9, "王小满、刘阳")]).err


def test_people_are_told_that_only_the_ballots_say_who_stood(tmp_path: Path) -> None:
    sentence = "3名候选人是从各票写的姓名里认出的，写得最少的是钱夏至（12张）"
    assert sentence in tried(tmp_path, [(28, "王小满、陈大雪"), (12, "王小满、钱夏至")]).out
    assert sentence in tally("init", "柳溪镇", "--from", "ballots.xlsx", "--seats", 2, cwd=tmp_path).err
    a_workbook(tmp_path / "headed.xlsx", {"党委委员": ballot_rows(TEN)})
    assert "认出的" not in tally("count", "headed.xlsx", "--seats", 3, cwd=tmp_path).out


@pytest.mark.parametrize(
    ("last", "odd"), [("1-2", "1-2"), ("1至2", "1至2"), ("12", "12"), ("1、2号", "2号"), ("1、4", "")]
)
def test_numbers_that_are_no_candidate(last: str, odd: str, tmp_path: Path) -> None:
    said = tried(tmp_path, [(15, "1、2"), (14, "1、3"), (11, last)]).err
    assert (f"“{odd}”像是" in said, "T281" in said) == (bool(odd), bool(odd))


def test_a_committee_s_sheet_that_is_not_read_is_named(tmp_path: Path) -> None:
    votes = [("姓名", "一组", "二组"), ("王小满", 19, 15), ("陈大雪", 14, 18), ("何秋分", 16, 12)]
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": votes, "纪委委员": ballot_rows(TEN)})
    assert (
        "ballots.xlsx › 党委委员 里没有认出选票" in tally("count", "ballots.xlsx", "--seats", "2,3", cwd=tmp_path).err
    )


def test_numbers_with_a_gap_are_candidates(tmp_path: Path) -> None:
    numbers = [*range(1, 8), *range(9, 14)]
    assert "T281" not in tried(tmp_path, [(5, f"{one}、{other}") for one, other in pairwise(numbers)]).err


def test_rivals_for_one_seat_who_sound_alike(tmp_path: Path) -> None:
    rows = ballot_rows(["○_", "_○", "○_", "○_", "_○"] * 4, ("票号", "张伟", "张薇"))
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": rows})
    assert "T269" not in tally("count", "ballots.xlsx", "--seats", 1, cwd=tmp_path).err


def test_a_file_in_the_new_folder_is_not_left_behind(tmp_path: Path) -> None:
    (tmp_path / "收到").mkdir()
    a_workbook(tmp_path / "收到" / "ballots.xlsx", {"党委委员": ballot_rows(["○○○×"] * 6 + ["○○×○"] * 4)})
    (tmp_path / "更正.csv").write_text(f"票号,{NAMES[2]}\n3,×\n6,×\n", encoding="utf-8")
    run = tally("init", ".", "--from", "收到/ballots.xlsx", "--seats", 3, "--present", 10, cwd=tmp_path)
    assert (run.status, "没有复制" in run.err) == (0, False)


@pytest.mark.parametrize(
    ("name", "text", "said"),
    [
        ("更正.csv", f"票号,{NAMES[2]}\n3,×\n6,×\n", "T511"),
        ("清点人数.csv", "应到,20\n实到,10\n", "T857"),
        ("说明.txt", "实到12人", "T857"),
        ("议程.txt", "一、奏国际歌\n二、闭会", ""),
    ],
)
def test_what_a_trial_says_of_other_files_is_said_by_init(name: str, text: str, said: str, tmp_path: Path) -> None:
    a_workbook(tmp_path / "ballots.xlsx", {"党委委员": ballot_rows(["○○○×"] * 6 + ["○○×○"] * 4)})
    (tmp_path / name).write_text(text, encoding="utf-8")
    run = tally("init", "柳溪镇", "--from", "ballots.xlsx", "--seats", 3, "--present", 10, cwd=tmp_path)
    assert (run.status, run.err.count("注意"), f"注意 {said}  {name}" in run.err) == (0, int(bool(said)), bool(said))
