"""Pages that are one sheet, scanned twice (同一张票): a ballot bears no number, so only its strokes can tell."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from itertools import takewhile
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    import numpy as np

    Array = np.ndarray[Any, Any]

_ALIKE = 0.9  # how much the strokes of two pages agree when they are one sheet; of two sheets, two thirds of it
_ALIKE_IN_FEW = 0.97  # one × is like another more often (docs/scanning.md)
_FEWEST = 3  # marked boxes that must agree
_MADE_UP = _FEWEST - 1  # pages: too few to bear each other out
_AT_ONCE = 256  # pages
Pair = tuple[int, int]


def same_strokes(traces: Sequence[Array | None], added: int = 0) -> dict[int, list[int]]:
    """Return for each page, in the order of the stack, the others whose strokes agree beyond chance.

    Where approval takes no sign, a ballot has too few. But sheets that are fed again come in their order, or in the
    opposite one, and so the pages next to a pair bear it out. Nor does it take more where the first few are
    `added` to an earlier scan: whoever makes up for a missing sheet cannot know which one that is.
    """
    marked = {at: trace for at, trace in enumerate(traces) if trace is not None and trace.any()}
    pages, pairs = [*marked], dict(_alike([*marked.values()]))
    found: dict[int, list[int]] = {}
    few = added if added <= _MADE_UP else 0
    again = {(one, other) for one, other in pairs if pages[one] < few <= pages[other]}
    for one, other in (pair for pair in sorted(pairs) if pair in again or _in_a_row(pair, pairs) >= _FEWEST):
        found.setdefault(pages[one], []).append(pages[other])
        found.setdefault(pages[other], []).append(pages[one])
    return found


def _alike(traces: Sequence[Array]) -> Iterator[tuple[Pair, int]]:
    """Yield the pairs of traces that agree, the earlier first, and in how many marked boxes."""
    import numpy as np

    if len(traces) < 2:
        return
    boxes, soft = [int(trace.any(axis=(1, 2)).sum()) for trace in traces], [*map(_soft, traces)]
    shortest = min(map(len, soft))  # another empty ballot may have more places for names
    strokes = np.stack([trace[:shortest] for trace in soft])
    strokes /= np.maximum(np.linalg.norm(strokes, axis=1, keepdims=True), 1e-9)
    for start in range(0, len(traces), _AT_ONCE):
        alike = strokes[start : start + _AT_ONCE] @ strokes.T
        for row, other in np.argwhere(alike > _ALIKE).tolist():
            marked = min(boxes[start + row], boxes[other])
            if start + row < other and (marked >= _FEWEST or alike[row, other] > _ALIKE_IN_FEW):
                yield (start + row, other), marked


def _in_a_row(pair: Pair, boxes: Mapping[Pair, int]) -> int:
    """Return how many boxes agree in a pair and in the few that go on from it either way.

    >>> boxes = {(0, 5): 1, (1, 6): 1, (2, 7): 1, (3, 9): 2, (4, 8): 1, (9, 10): 2}
    >>> [_in_a_row(pair, boxes) for pair in ((0, 5), (4, 8), (9, 10))]
    [3, 3, 2]
    """

    def onwards(first: int, second: int) -> int:
        pairs = ((pair[0] + first * step, pair[1] + second * step) for step in range(1, _FEWEST))
        return sum(map(boxes.__getitem__, takewhile(boxes.__contains__, pairs)))

    return boxes[pair] + max(onwards(1, way) + onwards(-1, -way) for way in (1, -1))


def _soft(trace: Array) -> Array:
    """Return a trace in which a stroke half a millimetre aside still agrees; bare boxes do not count."""
    import numpy as np

    strokes: Array = trace.astype(np.float32)
    for axis in (1, 2):
        strokes = (np.roll(strokes, 1, axis) + 2 * strokes + np.roll(strokes, -1, axis)) / 4
    return strokes.ravel()
