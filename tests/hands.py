"""Signs that people drew by hand, and how a pen puts them on paper.

`hands.npz` holds centre lines of the signs of 78 people (sources and licences: NOTICE). Only 40 of them are ×, all in
two strokes, so ×, √ and what is neither are drawn by program too: `drawn_hand`.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cache
from pathlib import Path

import numpy as np
from PIL import Image, ImageDraw
from scipy.ndimage import distance_transform_edt

SIDE = 128
FILE = Path(__file__).with_name("hands.npz")
SIGNS = {"circle": "○", "cross": "×", "tick": "√", "other": "?"}
Array = np.ndarray
Points = Sequence[tuple[float, float]]


@dataclass(frozen=True)
class Hand:
    """What one person draws: for each kind of sign, how far every pixel is from the middle of the stroke."""

    name: str
    signs: dict[str, list[Array]]


@cache
def hands(path: Path = FILE, sources: tuple[str, ...] = ()) -> tuple[Hand, ...]:
    """Return the people of a file, those of some sources only where `sources` names them."""
    stored = np.load(path)
    writers = stored["writer"]
    if "source" in stored:
        writers = np.char.add(np.char.add(stored["source"], "-"), writers)
    found: dict[str, dict[str, list[Array]]] = {}
    for lines, kind, writer in zip(stored["lines"], stored["kind"], writers, strict=True):
        if not sources or writer.startswith(sources):
            away = distance_transform_edt(np.unpackbits(lines, axis=1) == 0).astype(np.float32)
            found.setdefault(str(writer), {}).setdefault(SIGNS[str(kind)], []).append(away)
    return tuple(Hand(name, signs) for name, signs in sorted(found.items()))


def learnt(hand: Hand) -> bool:
    """Whether the net learns from a hand: of three hands two; the others judge it."""
    return sum(hand.name.encode()) % 3 > 0


def drawn_hand(random: np.random.Generator, name: str = "drawn") -> Hand:
    """Return a hand made up by program: its ○ with a gap or a tail, its × in two strokes or in one that closes a side,
    its √, its slips."""
    looped = random.random() < 0.4
    side = random.random() < 0.8
    lean = random.uniform(-0.25, 0.25)
    curve = random.uniform(0, 0.16)

    def cross() -> list[Points]:
        a, b, c, d = (
            (x + random.normal(0, 0.07) + lean * (0.5 - y), y + random.normal(0, 0.07))
            for x, y in ((0.1, 0.1), (0.9, 0.9), (0.9, 0.1), (0.1, 0.9))
        )
        if not looped:
            return [bent(a, b, random.normal(0, curve)), bent(c, d, random.normal(0, curve))]
        via = bent(b, c, random.normal(0.1, 0.1))
        stroke = [*bent(a, b, 0.03), *via, *bent(c, d, random.normal(0, 0.05))]
        return [stroke if side else [(1 - x, y) for x, y in stroke]]

    round_, start, drift = random.uniform(0.93, 1.25), random.uniform(0, 2 * np.pi), random.normal(0, 0.1)
    flat = np.exp(random.normal(0, 0.2))

    def ring() -> list[Points]:
        steps = np.linspace(0, 1, 30)
        turns = start + random.normal(0, 0.2) + steps * 2 * np.pi * (round_ + random.normal(0, 0.03))
        away = 0.42 * (1 + drift * steps + random.normal(0, 0.05) * np.cos(2 * turns))
        return [
            [(0.5 + far * flat * np.cos(turn), 0.5 + far * np.sin(turn)) for turn, far in zip(turns, away, strict=True)]
        ]

    def tick() -> list[Points]:
        low = (random.uniform(0.2, 0.45), random.uniform(0.8, 0.95))
        start = (random.uniform(0.02, 0.2), random.uniform(0.3, 0.75))
        return [[*bent(start, low, random.normal(0, 0.08)), *bent(low, (0.95, random.uniform(0, 0.3)), 0.08)]]

    signs = {
        "○": [drawn_along(ring()) for _ in range(4)],
        "×": [drawn_along(cross()) for _ in range(4)],
        "√": [drawn_along(tick()) for _ in range(2)],
        "?": [drawn_along(_slip(random, cross, tick)) for _ in range(6)],
    }
    return Hand(name, signs)


def _slip(random: np.random.Generator, cross, tick) -> list[Points]:
    """Return strokes that are no sign: a line, scribbles, a sign struck out, two signs in one box, a triangle."""
    turns = np.linspace(0, 2 * np.pi, 24) + random.uniform(0, 6)
    ring = [(0.5 + 0.42 * np.cos(turn), 0.5 + 0.42 * np.sin(turn)) for turn in turns]
    scribble = [(random.uniform(0, 1), random.uniform(0, 1)) for _ in range(random.integers(6, 14))]
    line = bent((random.uniform(0, 0.3), random.uniform(0, 1)), (random.uniform(0.7, 1), random.uniform(0, 1)), 0.05)
    corners = [(0.5, 0.05), (0.95, 0.9), (0.05, 0.9), (0.5, 0.05)]
    half = ring[: random.integers(8, 15)]
    kinds = (
        [line],
        [[(y, x) for x, y in line]],
        [scribble],
        [ring, *cross()],
        [ring, line],
        [ring, *tick()],
        [ring, scribble],
        [*cross(), scribble],
        [*cross(), line],
        [corners],
        [half],
        [bent((0.1, 0.2), (0.9, 0.2), 0.1), bent((0.5, 0.2), (0.5, 0.95), 0.1)],
        [[(0.05, 0.1), (0.95, 0.9), (0.05, 0.9), (0.95, 0.1)]],
    )
    return list(kinds[random.integers(len(kinds))])


def bent(start: tuple[float, float], end: tuple[float, float], by: float) -> Points:
    (a, b), (c, d) = start, end
    return [
        (a + (c - a) * t + by * np.sin(np.pi * t) * (d - b), b + (d - b) * t - by * np.sin(np.pi * t) * (c - a))
        for t in np.linspace(0, 1, 9)
    ]


def drawn_along(strokes: list[Points]) -> Array:
    picture = Image.new("L", (SIDE, SIDE), 1)
    draw = ImageDraw.Draw(picture)
    for stroke in strokes:
        draw.line([(10 + 108 * x, 10 + 108 * y) for x, y in stroke], fill=0)
    return distance_transform_edt(np.asarray(picture)).astype(np.float32)


def inked(sign: Array, size: tuple[float, float], turned: float, width: float) -> Array:
    """Return how much ink a sign leaves on each pixel: `size` and the pen's `width` in pixels, `turned` in radians."""
    across, high = (one / 108 for one in size)  # the signs fill 108 of the 128 pixels
    scale = (across * high) ** 0.5
    reach = int(max(size) * 0.75 + width) + 2
    cos, sin = np.cos(turned), np.sin(turned)
    way = (
        cos / across,
        sin / across,
        64 - reach * (cos + sin) / across,
        -sin / high,
        cos / high,
        64 + reach * (sin - cos) / high,
    )
    away = Image.fromarray(sign).transform(
        (2 * reach, 2 * reach), Image.Transform.AFFINE, way, Image.Resampling.BILINEAR, fillcolor=99
    )
    return np.clip(width / 2 + 0.5 - np.asarray(away) * scale, 0, 1)
