"""Which ballots are to be looked at first does not depend on how they were dealt out to files or places."""

from __future__ import annotations

from pathlib import Path
from random import Random

import pytest

from building import NAMES, a_folder, a_workbook
from running import tally

pytestmark = pytest.mark.long

HONEST = Random(3).sample(["○○○×"] * 23 + ["○○×○"] * 23 + ["×○○○"] * 6 + ["○×○○"] * 5, 57)


def first_these(out: str) -> str:
    return next((line for line in out.splitlines() if line.startswith("先看这几张")), "")


@pytest.mark.parametrize(("odd", "kind"), [("○○××", "却少选了一人"), ("○○_×", "只有一格弃权"), ("○_×_", "没有选满")])
@pytest.mark.parametrize("last", [0, 3, 5])
@pytest.mark.parametrize("merged", [False, True])
def test_two_odd_ballots_are_named_however_small_their_pile(
    odd: str, kind: str, last: int, merged: bool, tmp_path: Path
) -> None:
    ballots = [*HONEST, odd, "○○×○", odd]
    rows = [(at, *(sign.strip("_") for sign in one)) for at, one in enumerate(ballots, 1)]
    piles = {"主会场": rows[: 60 - last], "流动票箱": rows[60 - last :]} if last else {"主会场": rows}
    a_folder(tmp_path, present=60, contest="issued = 60")
    for name, some in piles.items():
        a_workbook(tmp_path / f"{name}.xlsx", {"党委委员": [("票号", *NAMES), *some]})
        if merged:
            assert tally("count", f"{name}.xlsx", "--partial", "--place", name, cwd=tmp_path).status == 0
    files = [f"out/{name}.partial.json" if merged else f"{name}.xlsx" for name in piles]
    run = tally("merge" if merged else "count", *files, cwd=tmp_path)
    assert ("票号58、60" in first_these(run.out), kind in first_these(run.out)) == (True, True), run.out + run.err
