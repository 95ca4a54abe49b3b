"""One pile that is there twice where no file is a copy: sorted anew inside a sheet, or counted again by its team."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path
from random import Random

import pytest

from building import NAMES, a_folder, a_workbook
from running import Run, tally

pytestmark = pytest.mark.long

NINE = (*NAMES, "戊五", "己六", "庚七", "辛八", "壬九")
FIGURES = ((27, 25, 21, 17), (22, 28, 16, 24), (29, 19, 27, 15), (28, 20, 25, 17))
Ballots = Sequence[Sequence[str]]


def a_hall(ballots: int = 120) -> list[Sequence[str]]:
    chance = Random(3)
    return [chance.sample("○○○○○○○××", 9) for _ in range(ballots)]


def in_one_sheet(folder: Path, ballots: Ballots, extra: str = "") -> Run:
    a_folder(folder, names=NINE, seats=7, present=len(ballots), extra=extra)
    rows = [(number, *marks) for number, marks in enumerate(ballots, 1)]
    a_workbook(folder / "ballots.xlsx", {"党委委员": [("票号", *NINE), *rows]})
    return tally("count", "ballots.xlsx", cwd=folder)


@pytest.mark.parametrize(("size", "said"), [(40, "错误 T322"), (15, "注意 T322")])
def test_the_last_bundle_is_the_first_one_sorted(size: int, said: str, tmp_path: Path) -> None:
    hall = a_hall()
    run = in_one_sheet(tmp_path, [*hall[:-size], *sorted(hall[:size])])
    assert (said in run.err, f"第{121 - size}张起的{size}张票" in run.err) == (True, True), run.err
    assert (tmp_path / "out/result.json").exists() == (size < 20)


@pytest.mark.parametrize("stacked", [False, True])
def test_a_pile_turned_over_and_typed_again(stacked: bool, tmp_path: Path) -> None:
    """Stacks that were halved and laid down from both ends mirror each other honestly."""
    hall = a_hall()
    first = sorted(hall[:40]) if stacked else hall[:40]
    assert ("错误 T322" in in_one_sheet(tmp_path, [*first, *hall[40:80], *first[::-1]]).err) != stacked


def test_people_may_say_that_they_are_two(tmp_path: Path) -> None:
    hall = a_hall()
    run = in_one_sheet(tmp_path, [*hall[:80], *sorted(hall[:40])], '[input]\ndistinct = ["ballots.xlsx"]\n')
    assert "错误" not in run.err


def test_stacks_that_were_dealt_out_evenly_are_not_refused(tmp_path: Path) -> None:
    dealt = a_hall(40)
    stacks = [*sorted(dealt), *a_hall()[40:80], *sorted(dealt, key=lambda marks: marks[::-1])]
    said = in_one_sheet(tmp_path, stacks).err
    assert ("注意 T322" in said, "错误" in said) == (True, False)


def tally_sheets(folder: Path, titles: Mapping[str, str]) -> None:
    a_folder(folder, present=30 * len(titles), extra='[input]\nnumbering = "per-file"\n')
    for (file, title), votes in zip(titles.items(), FIGURES, strict=False):
        lines = [(name, got, 30 - got, 0) for name, got in zip(NAMES, votes, strict=True)]
        rows = [(title,), ("候选人姓名", "赞成", "不赞成", "弃权"), *lines, ("领回", 30), ("有效", 30), ("无效", 0)]
        (folder / file).parent.mkdir(exist_ok=True)
        a_workbook(folder / file, {"党委委员": rows})


@pytest.mark.parametrize(
    ("teams", "asked"), [("一二二", True), ("一一三", True), ("一二三", False), ("一一一", False), ("一二一二", False)]
)
def test_two_files_with_one_teams_title(teams: str, asked: bool, tmp_path: Path) -> None:
    titles = {f"{typist}.xlsx": f"第{team}组计票单" for typist, team in zip("赵钱孙李", teams, strict=False)}
    tally_sheets(tmp_path, titles)
    assert tally("count", *titles, cwd=tmp_path).err.count("T322") == asked


@pytest.mark.parametrize(
    ("west", "asked"), [("二组", True), ("三组", False), ("一组", False), ("机关二组", False), ("二组续", False)]
)
def test_one_team_at_two_places(west: str, asked: bool, tmp_path: Path) -> None:
    tally_sheets(tmp_path, dict.fromkeys(("东/一组.xlsx", "东/二组.xlsx", f"西/{west}.xlsx"), "计票单"))
    for place in "东西":
        tally("count", place, "--partial", "--place", place, cwd=tmp_path)
    merged = tally("merge", "out/东.partial.json", "out/西.partial.json", cwd=tmp_path)
    assert ("核验码" in merged.out, merged.err.count("T322")) == (True, asked), merged.err
