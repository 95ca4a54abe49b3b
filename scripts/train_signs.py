"""Train the small net that names signs on scanned ballots, and write its weights: src/tally/scanning/signs.npz.

It learns from the hands of `tests/hands.npz` that `hands.learnt` names and from signs drawn by program; the other hands
choose how sure it must be and say how well it does (`make scans`). Takes ten minutes on one core.
"""

from __future__ import annotations

import sys
from pathlib import Path

import numpy as np
from PIL import Image, ImageFilter
from sklearn.neural_network import MLPClassifier

ROOT = Path(__file__).parents[1]
sys.path[:0] = [str(ROOT / "tests")]

from amended_signs import AMENDED
from hands import Hand, drawn_hand, hands, inked, learnt
from tally.scanning.sheet import SCALE
from tally.scanning.signs import SIGNS, WEIGHTS, describe

ROUNDS, SAMPLES, MADE_UP, NEURONS, SEED = 130, 1000, 12, 256, 20261222  # signs and made-up hands are of one round
SHARES = {"○": 0.42, "×": 0.3, "√": 0.08, "?": 0.5}
BY_PROGRAM = {"○": 0.2, "×": 0.65, "√": 0.6, "?": 0.7}  # the share of them that no person drew


def main() -> None:
    """Draw, describe, learn, write."""
    described, named = examples(np.random.default_rng(SEED))
    np.savez_compressed(WEIGHTS, **learn(described, named))


def examples(random: np.random.Generator) -> tuple[np.ndarray, np.ndarray]:
    """Return signs as the reader describes them, and which of `SIGNS` each is."""
    known = [hand for hand in hands() if learnt(hand)]
    described, named = [], []
    for _ in range(ROUNDS):
        made_up = [drawn_hand(random) for _ in range(MADE_UP)]
        for sign, share in SHARES.items():
            strokes = [seen(variant(sign, known, made_up, random), random) for _ in range(int(SAMPLES * share))]
            described.append(describe([one for one in strokes if one.size]))
            named += [SIGNS.index(sign)] * len(described[-1])
    return np.concatenate(described), np.array(named)


def variant(sign: str, known: list[Hand], made_up: list[Hand], random: np.random.Generator) -> np.ndarray:
    """Return somebody's sign, mirrored or turned where it stays the same; no sign is also one drawn over another,
    a × that stands upright, and all that is `AMENDED`."""

    def any_one(sign: str) -> np.ndarray:
        people = [hand for hand in (made_up if random.random() < BY_PROGRAM[sign] else known) if sign in hand.signs]
        signs = people[random.integers(len(people))].signs[sign]
        drawn = signs[random.integers(len(signs))]
        drawn = drawn[:, ::-1] if sign != "√" and random.random() < 0.4 else drawn
        return np.ascontiguousarray(np.rot90(drawn, random.integers(4)) if sign == "○" else drawn)

    if sign == "?" and random.random() < 0.3:
        return [*AMENDED.values()][random.integers(len(AMENDED))](any_one, random)
    chance = random.random()
    if sign != "?" or chance > 0.18:
        return any_one(sign)
    if chance < 0.03:
        return np.asarray(Image.fromarray(any_one("×")).rotate(45, Image.Resampling.BILINEAR, fillcolor=99))
    return np.minimum(any_one("○×"[random.integers(2)]), any_one("?√"[random.random() < 0.2]))


def learn(described: np.ndarray, named: np.ndarray) -> dict[str, np.ndarray]:
    """Return the weights of a net: their mean over the later passes, which errs less than those of any one."""
    net = MLPClassifier((NEURONS,), alpha=5e-4, learning_rate_init=2e-3, random_state=np.random.RandomState(1))
    passes = []
    for _ in range(30):
        net.partial_fit(described, named, classes=range(len(SIGNS)))
        passes.append([one.copy() for one in (*net.coefs_, *net.intercepts_)])
    print(f"learnt from {len(named)} signs, loss {net.loss_:.4f}")
    means = [np.mean(layer, axis=0).astype(np.float16) for layer in zip(*passes[20:], strict=True)]
    return dict(zip(("weights0", "weights1", "offsets0", "offsets1"), means, strict=True))


def seen(drawn: np.ndarray, random: np.random.Generator) -> np.ndarray:
    """Return a sign as it comes from a scan: some pen's, blurred, its palest parts lost, now and then cut by a line."""
    size, stretched = random.uniform(3.5, 12) * SCALE, random.normal(0, 0.12)
    pen = random.uniform(0.2, 0.9) * SCALE
    ink = inked(drawn, (size * np.exp(stretched), size * np.exp(-stretched)), random.normal(0, 0.14), pen)
    soft = Image.fromarray((ink * 255).astype(np.uint8)).filter(ImageFilter.GaussianBlur(random.uniform(0.2, 0.9)))
    ink = np.asarray(soft).astype(np.float32) / 255
    ink = ink * random.normal(1, random.uniform(0, 0.15), ink.shape).astype(np.float32)
    ink[ink < random.uniform(0.1, 0.45) * ink.max()] = 0
    high, wide = ink.shape
    if random.random() < 0.25:  # the frame, which runs through the sign or ends it
        at = int(random.uniform(0.12, 0.88) * high)
        if random.random() < 0.5:
            ink[at : at + random.integers(2, 5)] *= random.random((1, wide)) < 0.6
        elif at > high / 2:
            ink[at + 8 :] = 0
        else:
            ink[: max(0, at - 8)] = 0
    rows, columns = np.flatnonzero(ink.any(axis=1)), np.flatnonzero(ink.any(axis=0))
    return ink[rows[0] : rows[-1] + 1, columns[0] : columns[-1] + 1] if len(rows) else ink[:0]


if __name__ == "__main__":
    main()
