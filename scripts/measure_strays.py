"""How often ink outside the boxes is found, and a clean sheet doubted: the figures of docs/scanning.md.

python scripts/measure_strays.py 400 [--seed N] [--small]
"""

from __future__ import annotations

import argparse
import tempfile
import time
from collections import Counter
from collections.abc import Sequence
from concurrent.futures import ProcessPoolExecutor
from functools import partial
from pathlib import Path

import numpy as np
from measure_scans import paper
from PIL import Image, ImageDraw

from drawn_ballots import MM, Blank, Voter, any_signs, fill_in, scan, seal
from hands import hands
from tally.scanning.marked_names import marked_names
from tally.scanning.pages import PageAt
from tally.scanning.reading import PageRead, read_page

KINDS = ("clean", "name crossed out", "clean", "signed below")
SMALL = ("clean", "small cross on a name", "clean", "level line through a name")  # only the stack shows these


def main() -> None:
    """Draw, scan, read, tell."""
    parser = argparse.ArgumentParser()
    parser.add_argument("sheets", type=int)
    parser.add_argument("--seed", type=int, default=int(time.time()))
    parser.add_argument("--small", action="store_true")
    given = parser.parse_args()
    print(f"seed {given.seed}, {given.sheets} sheets", flush=True)
    work = [(given.seed, number) for number in range(given.sheets)]
    with ProcessPoolExecutor() as pool:
        sheets = list(pool.map(partial(sheet, SMALL if given.small else KINDS), work, chunksize=8))
    outcomes = Counter[tuple[str, str]]()
    for contest in {read.contest for _, read in sheets}:
        stack = [one for one in sheets if one[1].contest == contest]
        for (kind, read), marked in zip(stack, marked_names([read.cells for _, read in stack]), strict=True):
            outcomes[kind, "set aside" if read.code else "shown" if read.strays or marked else "passed"] += 1
    for (kind, outcome), count in sorted(outcomes.items()):
        print(f"{kind}: {count} {outcome}")
    names = [alike for kind, read in sheets if kind == "clean" for alike in read.names]
    print("how like the list's the names are (least, 1 %, 5 %, median):", np.percentile(names, (0, 1, 5, 50)).round(2))


def sheet(kinds: Sequence[str], work: tuple[int, int]) -> tuple[str, PageRead]:
    """Return what was done to one sheet, and what was read of it."""
    random, (blanks, forms) = np.random.default_rng(work), paper()
    blank, kind = blanks[work[1] // len(kinds) % len(blanks)], kinds[work[1] % len(kinds)]
    page = fill_in(blank, any_signs(blank.form, random, slips=0), Voter(random, hands()))
    seal(page, random)
    if kind != "clean":
        scribble(page, blank, random, kind)
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder) / "page.jpg"
        scan(page, random, colour=random.random() < 1 / 3).save(path, quality="keep")
        return kind, read_page(PageAt(path, 1, path.name), forms)


def scribble(page: Image.Image, blank: Blank, random: np.random.Generator, kind: str) -> None:
    """Draw a stroke through a name or a cross of 3 to 5 mm on it, or a zigzag below the printed words."""
    form = next(one for one in paper()[1] if one.contest == blank.form.contest)
    if kind in SMALL:
        cell = [*form.names][random.integers(len(form.names))]
        middle = np.array((cell.left + cell.right, cell.top + cell.bottom)) / 2
        cross = np.array([(-1, -1), (1, 1), (0, 0), (-1, 1), (1, -1)]) * random.uniform(1.5, 2.5)
        points = middle + (cross if "cross" in kind else np.array([(-5, 0), (5, 0)]))
    elif kind == "name crossed out":
        cell = [*form.names][random.integers(len(form.names))]
        points = np.array([(cell.left + 4, cell.bottom - 3), (cell.right - 4, cell.top + 3)])
    else:
        last = max(cell.bottom for cell in form.cells) + form.words.below
        x, y = random.uniform(5, 110), last + random.uniform(8, 40)
        points = np.array([(x + 5 * at, y + 7 * (at % 2)) for at in range(5)])
    line = (points + random.normal(0, 0.2 if kind in SMALL else 0.7, points.shape)) * MM + blank.origin
    grey = int(random.uniform(10, 110))
    ImageDraw.Draw(page).line([*map(tuple, line)], fill=(grey,) * 3, width=round(random.uniform(0.3, 0.7) * MM))


if __name__ == "__main__":
    main()
