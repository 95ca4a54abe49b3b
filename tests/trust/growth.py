"""Does the work grow faster than the file? Each layout's first rows are repeated across a sheet, or down it.

`python tests/trust/growth.py 200` prints the processor seconds of a count and of a trial, for so many copies and for
four times as many. More than fourfold is too much. It measures time, and so is no test.
"""

from __future__ import annotations

import os
import subprocess
import sys
import tempfile
from collections.abc import Callable
from contextlib import suppress
from itertools import product
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parents[1]))

from building import a_folder, a_workbook
from running import TALLY
from trust.same_traces import PEOPLE, TABLES, Rows

PATIENCE = 30  # seconds
TILES: dict[str, Rows] = {
    **{layout: rows[:3] for layout, rows in TABLES.items()},
    "turned": [*map(list, zip(*TABLES["signs"][:3], strict=True))],
    "long": [["票号", "候选人", "符号"], *([1, name, "○"] for name in PEOPLE)],
    "tally sheet": [["姓名", "赞成", "不赞成"], *([name, 3, 2] for name in PEOPLE), ["有效", 5, ""]],
    "titled": [["党委委员", *[""] * len(PEOPLE)], *TABLES["signs"][:3], ["合计", 1, 2, 1, 2, 0]],
}
WAYS: dict[str, Callable[[Rows, int], Rows]] = {
    "across": lambda rows, times: [row * times for row in rows],
    "down": lambda rows, times: [*rows, []] * times,
}


def seconds(folder: Path, *options: str) -> str:
    before = os.times().children_user
    with suppress(subprocess.TimeoutExpired):
        subprocess.run([TALLY, "count", "a.xlsx", *options], cwd=folder, capture_output=True, timeout=PATIENCE)
        return f"{os.times().children_user - before:.1f}"
    return "…"


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as place:
        a_folder(Path(place, "town"), names=PEOPLE)
        for layout, way in product(TILES, WAYS):
            taken = []
            for times in (int(sys.argv[1]), 4 * int(sys.argv[1])):
                a_workbook(Path(place, "a.xlsx"), {"党委委员": WAYS[way](TILES[layout], times)})
                taken.append((seconds(Path(place), "--election", "town"), seconds(Path(place), "--seats", "3")))
            print(f"{layout:14} {way:7}", *map(" → ".join, zip(*taken, strict=True)), sep="   ", flush=True)
