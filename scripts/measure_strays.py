"""How often ink outside the boxes is found, and a clean sheet doubted: the figures of docs/scanning.md.

python scripts/measure_strays.py 400 [--seed N]
"""

from __future__ import annotations

import argparse
import tempfile
import time
from collections import Counter
from concurrent.futures import ProcessPoolExecutor
from pathlib import Path

import numpy as np
from measure_scans import paper
from PIL import Image, ImageDraw

from drawn_ballots import MM, Blank, Voter, any_signs, fill_in, scan, seal
from hands import hands
from tally.scanning.pages import PageAt
from tally.scanning.reading import read_page

KINDS = ("clean", "name crossed out", "clean", "signed below")


def main() -> None:
    """Draw, scan, read, tell."""
    parser = argparse.ArgumentParser()
    parser.add_argument("sheets", type=int)
    parser.add_argument("--seed", type=int, default=int(time.time()))
    given = parser.parse_args()
    print(f"seed {given.seed}, {given.sheets} sheets", flush=True)
    with ProcessPoolExecutor() as pool:
        sheets = list(pool.map(sheet, [(given.seed, number) for number in range(given.sheets)], chunksize=8))
    for (kind, outcome), count in sorted(Counter(one[:2] for one in sheets).items()):
        print(f"{kind}: {count} {outcome}")
    names = [alike for kind, _, own in sheets if kind == "clean" for alike in own]
    print("how like the list's the names are (least, 1 %, 5 %, median):", np.percentile(names, (0, 1, 5, 50)).round(2))


def sheet(work: tuple[int, int]) -> tuple[str, str, tuple[float, ...]]:
    """Return what was done to one sheet, what came of it, and how like the list's its names were found."""
    random, (blanks, forms) = np.random.default_rng(work), paper()
    blank, kind = blanks[work[1] // len(KINDS) % len(blanks)], KINDS[work[1] % len(KINDS)]
    page = fill_in(blank, any_signs(blank.form, random, slips=0), Voter(random, hands()))
    seal(page, random)
    if kind != "clean":
        scribble(page, blank, random, on_a_name=kind == "name crossed out")
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder) / "page.jpg"
        scan(page, random, colour=random.random() < 1 / 3).save(path, quality="keep")
        read = read_page(PageAt(path, 1, path.name), forms)
    return kind, "set aside" if read.code else "shown" if read.strays else "passed", read.names


def scribble(page: Image.Image, blank: Blank, random: np.random.Generator, *, on_a_name: bool) -> None:
    """Draw a slanting stroke through a name, or a zigzag below the printed words."""
    form = next(one for one in paper()[1] if one.contest == blank.form.contest)
    if on_a_name:
        cell = [*form.names][random.integers(len(form.names))]
        points = np.array([(cell.left + 4, cell.bottom - 3), (cell.right - 4, cell.top + 3)])
    else:
        last = max(cell.bottom for cell in form.cells) + form.words.below
        x, y = random.uniform(5, 110), last + random.uniform(8, 40)
        points = np.array([(x + 5 * at, y + 7 * (at % 2)) for at in range(5)])
    line = (points + random.normal(0, 0.7, points.shape)) * MM + blank.origin
    grey = int(random.uniform(10, 110))
    ImageDraw.Draw(page).line([*map(tuple, line)], fill=(grey,) * 3, width=round(random.uniform(0.3, 0.7) * MM))


if __name__ == "__main__":
    main()
