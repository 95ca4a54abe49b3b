"""A hand count with a name or two in other characters (同音字): it is still held against the ballots.

Nothing is counted by these spellings. At worst a question is asked about somebody else's votes.
"""

from __future__ import annotations

from dataclasses import replace
from operator import ne

from tally.domain.election import Contest
from tally.sheets.grid import Grid, Texts


def respelt(grid: Grid, contest: Contest) -> Grid:
    """Return a sheet that names most candidates with the others' names for the only texts one character off them."""
    texts = {"".join(grid.texts[code].split()): code for code in grid.texts.words}
    keys = [who.key for who in contest.candidates]
    lacking, meant = [key for key in keys if key not in texts], {}
    for key in lacking if 2 * len(lacking) < len(keys) else ():
        near = [text for text in texts if len(text) == len(key) > 2 and sum(map(ne, text, key)) == 1]
        if len(near) == 1 and near[0] not in keys:
            meant[texts[near[0]]] = key
    return replace(grid, texts=Texts([meant.get(*text) for text in enumerate(grid.texts)])) if meant else grid
