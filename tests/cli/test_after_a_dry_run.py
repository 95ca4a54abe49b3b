"""Something of a dry run is counted with the real ballots, in whatever layout; and mere corrections."""

from __future__ import annotations

import os
import random
import time
from collections import Counter
from collections.abc import Callable, Sequence
from pathlib import Path

import pytest

from building import a_folder, a_workbook
from running import tally

pytestmark = pytest.mark.long

PEOPLE = ("孙惊蛰", "周谷雨", "王小满", "何秋分", "陈大雪")
TEAMS = ("一组", "二组", "三组")
Rows = list[Sequence[object]]
Layout = Callable[[Sequence[str]], Rows]


def box(seed: int, weights: Sequence[int] = (2, 3, 5, 10, 14), size: int = 40) -> list[str]:
    struck = random.Random(seed).choices(range(5), weights, k=size)
    return ["○" * at + "×" + "○" * (4 - at) for at in struck]


def dry(seed: int) -> list[str]:
    return box(seed, (9, 8, 6, 5, 2))


def rows(ballots: Sequence[str]) -> Rows:
    return [("票号", *PEOPLE), *((at, *marks) for at, marks in enumerate(ballots, 1))]


def heaps(ballots: Sequence[str]) -> Rows:
    return [(*PEOPLE, "张数"), *((*marks, times) for marks, times in Counter(ballots).most_common())]


def tally_sheet(ballots: Sequence[str]) -> Rows:
    votes = [[marks[at] for marks in ballots].count("○") for at in range(5)]
    lines = ((name, got, len(ballots) - got, 0) for name, got in zip(PEOPLE, votes, strict=True))
    return [
        ("领回张数", len(ballots)),
        ("有效票", len(ballots)),
        ("无效票", 0),
        ("候选人姓名", "赞成", "不赞成", "弃权"),
        *lines,
    ]


def hall(path: Path, ballots: int) -> Path:
    numbers = f"issued = {ballots}\ncollected = {ballots}"
    return a_folder(
        path, names=PEOPLE, seats=4, present=ballots, contest=numbers, extra='[input]\nnumbering = "per-file"'
    )


def count(town: Path, *options: object, **files: Rows) -> str:
    for name, lines in files.items():
        a_workbook(town / f"{name}.xlsx", {"党委委员": lines})
    teams = sorted(path.name for path in town.glob("?组.xlsx"))
    run = tally("count", *teams, *options, cwd=town)
    assert run.status in (0, 3), run.err
    return run.err


@pytest.mark.parametrize("layout", [rows, heaps, tally_sheet])
@pytest.mark.parametrize(("replaced", "said"), [(1, "T691  二组.xlsx › 党委委员、三组"), (2, "T877  三组"), (3, "")])
def test_a_team_that_was_not_replaced(tmp_path: Path, layout: Layout, replaced: int, said: str) -> None:
    count(hall(tmp_path, 120), **{team: layout(dry(at)) for at, team in enumerate(TEAMS)})
    told = count(tmp_path, **{team: layout(box(10 + at)) for at, team in enumerate(TEAMS[:replaced])})
    assert said in told
    assert ("上一次是试录的" in told or "试录时留下的" in told) == bool(said)


@pytest.mark.parametrize("layout", [rows, heaps, tally_sheet])
@pytest.mark.parametrize("way", ["two ballots", "two columns", "sorted"])
def test_a_team_that_was_corrected(tmp_path: Path, layout: Layout, way: str) -> None:
    count(hall(tmp_path, 120), **{team: layout(box(at)) for at, team in enumerate(TEAMS)})
    ways = {"two ballots": [*dry(1)[:2], *box(0)[2:]], "two columns": [one[4] + one[1:4] + one[0] for one in box(0)]}
    assert "试录" not in count(tmp_path, 一组=layout(ways.get(way, sorted(box(0)))))


def test_a_team_that_is_a_rehearsals_though_saved_again(tmp_path: Path) -> None:
    settings = hall(tmp_path, 120) / "election.toml"
    official = settings.read_text("utf-8")
    settings.write_text(f'mode = "rehearsal"\n{official}', "utf-8")
    count(tmp_path, "--out", "演练", **{team: tally_sheet(dry(at)) for at, team in enumerate(TEAMS)})
    settings.write_text(official, "utf-8")
    told = count(tmp_path, 一组=rows(box(10)), 二组=rows(box(11)), 三组=heaps(dry(2)))
    assert ("T877  三组.xlsx › 党委委员\n    每个数都与演练时计的相同" in told, told.count("T877")) == (True, 1)


def test_a_tally_sheet_of_the_vote_that_was_void(tmp_path: Path) -> None:
    settings = hall(tmp_path, 120) / "election.toml"
    settings.write_text(settings.read_text("utf-8").replace("collected = 120", "collected = 121"), "utf-8")
    count(tmp_path, 一组=tally_sheet(box(0, size=41)), 二组=tally_sheet(box(1)), 三组=(old := tally_sheet(box(2))))
    assert tally("next", "--out", "next", cwd=tmp_path).status == 0
    told = count(tmp_path / "next" / "rerun", 一组=tally_sheet(box(10)), 二组=tally_sheet(box(11)), 三组=old)
    assert ("T877  三组.xlsx" in told, told.count("T877")) == (True, 1)


@pytest.mark.parametrize("heading", ["整票无效", "另选他人"])
@pytest.mark.parametrize("left", [True, False])
def test_what_stood_beside_the_marks(tmp_path: Path, heading: str, left: bool) -> None:
    headings, cells = (
        ([heading], ["有记号"]) if heading == "整票无效" else (["另选他人1", "另选他人1符号"], ["钱夏至", "○"])
    )

    def beside(ballots: Sequence[str], *numbers: int) -> Rows:
        return [(*row, *(headings if not at else cells * (at in numbers))) for at, row in enumerate(rows(ballots))]

    count(hall(tmp_path, 40), 一组=beside(dry(0), 5, 11, 18))
    told = count(tmp_path, 一组=beside(box(10), *((5, 11, 18) if left else (5, 12, 30))))
    assert (f"票号5、11、18的“{heading}”却与上一次计票的相同" in told, "T877" in told) == (left, left)


@pytest.mark.parametrize("anew", [True, False])
def test_a_ruling_of_the_dry_run(tmp_path: Path, anew: bool) -> None:
    number = next(at for at in range(2, 40) if dry(0)[at - 1] != box(10)[at - 1])
    ruling = f'ballot = {number}\ncolumn = ""\nread_as = "void"\nby = "罗白云"\nreason = "有记号"'
    (hall(tmp_path, 40) / "rulings.toml").write_text(f'[[ruling]]\ncontest = "committee"\n{ruling}', "utf-8")
    count(tmp_path, 一组=rows(dry(0)))
    told = count(tmp_path, 一组=rows(box(10) if anew else [*box(10)[:5], *dry(0)[5:]]))
    assert (f"票号{number}的“裁定”却与上一次计票的相同" in told) == anew


def test_only_the_first_rows_were_typed_over(tmp_path: Path) -> None:
    count(hall(tmp_path, 120), 一组=rows(first := [*dry(0), *dry(1), *dry(2)]))
    assert "行仍与上一次计票的相同" in count(tmp_path, 一组=rows([*box(10), *first[40:]]))


@pytest.mark.parametrize(("days", "early"), [((0, 0, 3), 1), ((0, 0, 1), 0), ((0, 3, 3), 0)])
def test_a_file_that_was_saved_days_before_the_others(tmp_path: Path, days: Sequence[int], early: int) -> None:
    for at, (team, ago) in enumerate(zip(TEAMS, days, strict=True)):
        (file := tmp_path / f"{team}.csv").write_text(
            "\n".join(",".join(map(str, row)) for row in rows(box(at))), "utf-8"
        )
        os.utime(file, (time.time() - ago * 86400,) * 2)
    run = tally("count", *(f"{team}.csv" for team in TEAMS), "--seats", 4, cwd=tmp_path)
    assert (run.err.count("T877"), "T877  三组.csv\n    这个文件最后一次保存" in run.err) == (early, bool(early))
