"""A sign that a voter corrected in its box, or a shape with corners, goes to people; a plain one does not."""

from __future__ import annotations

from collections.abc import Callable

import numpy as np
import pytest

from amended_signs import AMENDED, Pick, Random
from hands import Array, drawn_hand, hands, inked, learnt
from tally.scanning.reading import SURE
from tally.scanning.sheet import SCALE
from tally.scanning.signs import read_signs

pytestmark = pytest.mark.long

SIGNS = 300


def named(draw: Callable[[Pick, Random], Array]) -> list[str]:
    """Return what is read without a person of signs by hands that the net never learnt from."""
    random = np.random.default_rng(7)
    people = [*(hand for hand in hands() if not learnt(hand)), *(drawn_hand(random) for _ in range(5))]

    def pick(sign: str) -> Array:
        known = [hand.signs[sign] for hand in people if sign in hand.signs]
        own = known[random.integers(len(known))]
        return own[random.integers(len(own))]

    def strokes() -> Array:
        size, pen = random.uniform(5, 10) * SCALE, random.uniform(0.3, 0.7) * SCALE
        ink = inked(draw(pick, random), (size, size), random.normal(0, 0.12), pen)
        rows, columns = np.flatnonzero(ink.any(axis=1)), np.flatnonzero(ink.any(axis=0))
        return ink[rows[0] : rows[-1] + 1, columns[0] : columns[-1] + 1]

    return [sign for sign, sure in read_signs([strokes() for _ in range(SIGNS)]) if sure >= SURE and sign != "?"]


@pytest.mark.parametrize("kind", AMENDED)
def test_what_is_no_plain_sign_is_seldom_named(kind: str) -> None:
    assert len(named(AMENDED[kind])) <= SIGNS // 20


@pytest.mark.parametrize("sign", "○×√")
def test_plain_signs_are_still_read(sign: str) -> None:
    read = named(lambda pick, _: pick(sign))
    assert ({*read}, len(read) >= SIGNS * 9 // 10) == ({sign}, True)
