"""Signs that a voter thought better of, and shapes that are nearly a sign: none of them is for a machine to name.

Each is made of the plain signs that `pick` gives, so real hands draw the parts. Pictures are those of `hands.py`.
"""

from __future__ import annotations

from collections.abc import Callable
from itertools import pairwise

import numpy as np
from PIL import Image

from hands import SIDE, Array, bent, drawn_along

Pick = Callable[[str], Array]
Random = np.random.Generator


def _put(sign: Array, share: float, middle: tuple[float, float]) -> Array:
    """Return a sign made smaller, with its middle at a place from 0 to 1."""
    x, y = (10 + 108 * at for at in middle)
    way = (1 / share, 0, SIDE / 2 - x / share, 0, 1 / share, SIDE / 2 - y / share)
    moved = Image.fromarray(sign).transform(
        (SIDE, SIDE), Image.Transform.AFFINE, way, Image.Resampling.BILINEAR, fillcolor=999
    )
    return np.asarray(moved) * np.float32(share)


def _with_a_small(large: str, small: str, away: tuple[float, float]) -> Callable[[Pick, Random], Array]:
    """A second sign, `away` from the middle of the first by so many of its half widths."""

    def draw(pick: Pick, random: Random) -> Array:
        turn = random.uniform(0, 2 * np.pi) if large == "○" else random.integers(4) * np.pi / 2 + random.normal(0, 0.2)
        little, far = random.uniform(0.35, 0.65), random.uniform(*away) / 2
        share = 1 / (0.5 + max(0.5, far + little / 2))
        way = np.array((np.cos(turn), np.sin(turn)))
        middle = 0.5 - way * (1 - share) / 2
        first = _put(pick(large), share, tuple(middle))
        return np.minimum(first, _put(pick(small), share * little, tuple(middle + way * far * share)))

    return draw


def _side_by_side(pick: Pick, random: Random) -> Array:
    one, other = random.permutation([*"○×√"])[:2]
    share = random.uniform(0.5, 0.62)
    left, right = ((x, 0.5 + random.normal(0, 0.08)) for x in (share / 2, 1 - share / 2))
    return np.minimum(_put(pick(str(one)), share, left), _put(pick(str(other)), share, right))


def _struck_out(pick: Pick, random: Random) -> Array:
    tilt, heights = random.normal(0, 0.12), ((0.5,), (0.38, 0.62))[random.integers(2)]
    lines = [bent((0, y - tilt), (1, y + tilt), random.normal(0, 0.03)) for y in heights + random.normal(0, 0.04, 1)]
    return np.minimum(_put(pick("○×√"[random.integers(3)]), random.uniform(0.7, 0.95), (0.5, 0.5)), drawn_along(lines))


def _cornered(*corners: tuple[float, float]) -> Callable[[Pick, Random], Array]:
    def draw(pick: Pick, random: Random) -> Array:
        ends = [(x + random.normal(0, 0.04), y + random.normal(0, 0.04)) for x, y in (*corners, corners[0])]
        return drawn_along([bent(*side, random.normal(0, 0.035)) for side in pairwise(ends)])

    return draw


# A ○ with a small √ at its rim is not here: that is how a ○ looks whose ends cross.
AMENDED = {
    "○ with a small × at its rim": _with_a_small("○", "×", (0.8, 1.5)),
    "○ with a small × inside": _with_a_small("○", "×", (0, 0.4)),
    "× with a small ○": _with_a_small("×", "○", (0.9, 1.5)),
    "× with a small √": _with_a_small("×", "√", (1.0, 1.5)),
    "√ with a small ×": _with_a_small("√", "×", (0.7, 1.4)),
    "two signs side by side": _side_by_side,
    "struck out": _struck_out,
    "△": _cornered((0.5, 0.05), (0.97, 0.92), (0.03, 0.92)),
    "□": _cornered((0.05, 0.05), (0.95, 0.05), (0.95, 0.95), (0.05, 0.95)),
    "◇": _cornered((0.5, 0), (1, 0.5), (0.5, 1), (0, 0.5)),
}
