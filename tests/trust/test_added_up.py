"""A pile that is the sum of others, or a part of one, is asked about in whatever form it comes."""

from __future__ import annotations

from pathlib import Path
from random import Random

import pytest

from building import NAMES, a_folder, a_workbook, ballot_rows
from cli.test_one_way_on import codes
from cli.test_round_the_totals import PEOPLE
from running import tally
from trust.added_up import honest
from trust.same_traces import Rows

pytestmark = pytest.mark.long

STANDING = (*PEOPLE, *NAMES[:3])


def a_pile(seed: int, size: int) -> list[str]:
    chance = Random(seed)
    crossed = (chance.sample(range(9), 9, counts=range(1, 10)) for _ in range(size))
    return ["".join("○×"[who in [*dict.fromkeys(some)][:2]] for who in range(9)) for some in crossed]


def in_rows(ballots: list[str], cross: str = "×") -> Rows:
    return ballot_rows([one.replace("×", cross) for one in ballots], ["票号", *STANDING])


def in_figures(ballots: list[str], void: int = 0) -> Rows:
    lines = zip(STANDING, zip(*ballots[void:], strict=True), strict=True)
    above: Rows = [["领回", len(ballots)], ["有效", len(ballots) - void], ["无效", void]]
    return [
        *above,
        ["姓名", "赞成", "不赞成", "弃权"],
        *([who, own.count("○"), own.count("×"), 0] for who, own in lines),
    ]


EAST, WEST, NORTH = a_pile(1, 45), a_pile(2, 55), a_pile(3, 100)
HALLS = {
    "rows and figures, summed": (in_rows(EAST), in_figures(WEST), in_figures(EAST + WEST)),
    "rows of two sheets": (in_figures(EAST), in_figures(WEST), in_rows(EAST + WEST)),
    "a sum with one more void": (in_figures(EAST), in_figures(WEST), in_figures(EAST + WEST, void=1)),
    "the end of rows without crosses": (in_rows((NORTH + EAST), "_"), in_figures((NORTH + EAST)[-55:])),
    "honest": (in_rows(EAST), in_figures(WEST), in_figures(NORTH)),
}


@pytest.mark.parametrize("hall", HALLS)
def test_the_same_ballots_in_another_form(hall: str, tmp_path: Path) -> None:
    (a_folder(tmp_path, names=STANDING, seats=7, present=200) / "票").mkdir()
    for name, rows in zip(("东片", "西片", "北片"), HALLS[hall], strict=False):
        a_workbook(tmp_path / f"票/{name}.xlsx", {"党委委员": rows})
    run = tally("count", "票", cwd=tmp_path)
    assert ("已写入" in run.err, "T322" in codes(run)) == (True, hall != "honest")


def test_honest_halls_are_not_asked() -> None:
    assert honest(500) == 0
