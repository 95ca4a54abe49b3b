"""Sums carried from page to page as in an account book (承前页、过次页): each says that another page is there.

Pages come in any order and in any files, and each team may carry its own; so they are joined by their figures.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

import numpy as np
import numpy.typing as npt

from tally.ballots.by_hand.figures import Noted
from tally.domain.ballot import Batch
from tally.domain.count import AnyPile, Tallied
from tally.domain.election import Contest
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.domain.remedies import CHECK_THE_TOTAL

_BROUGHT, _CARRIED = regex("承?[前上]一?页|(上页|前页)?结转"), regex("^[承过].页|结转")


def is_carried(noted: Noted) -> bool:
    """Whether sums are called carried, to their page or from it."""
    return bool(_CARRIED.search(noted.heading) or _BROUGHT.match(noted.heading))


def is_brought_forward(noted: Noted, pile: AnyPile) -> bool:
    """Whether sums over a pile's first ballot are those of the pages before it, however like its own they are."""
    rows = pile.rows if isinstance(pile, Batch) and _BROUGHT.match(noted.heading) else None
    return rows is not None and not (rows < noted.cell[0]).any()


def is_carried_on(noted: Noted, pile: AnyPile) -> bool:
    """Whether sums under a pile's last ballot are meant for a next page."""
    rows = pile.rows if isinstance(pile, Batch) and noted.heading.startswith("过") and is_carried(noted) else None
    return rows is not None and not (rows > noted.cell[0]).any()


def between_sheets(noted: Sequence[Noted]) -> list[Noted]:
    """Return the carried sums but those that stand twice in one sheet, below one page and above the next."""
    carried = [one for one in noted if is_carried(one)]
    sums = [(one.grid.place(), one.figures) for one in carried]
    return [one for one, own in zip(carried, sums, strict=True) if sums.count(own) == 1]


def loose_ends(ends: Sequence[Noted], piles: Sequence[Tallied], contest: Contest) -> Iterator[Problem]:
    """Warn of sums `between_sheets` that no other page comes to, or takes up (T857)."""
    brought = [one for one in ends if _BROUGHT.match(one.heading)]
    for one in brought:
        others = (pile for pile in piles if not _is_on(one, pile))  # some carry a page's own votes alone
        before = [(one.figures - sums, pile) for pile in others for sums in (_closing(pile, ends), _votes(pile))]
        if any(off.min() >= 0 and off.max() <= _uncounted(piles) for off, _ in before):
            continue
        off, pile = min(before, key=lambda page: np.abs(page[0]).sum(), default=(np.array(one.figures), None))
        if pile and 20 * np.abs(off).sum() <= sum(one.figures):
            at = int(np.abs(off).argmax())
            said = {"name": contest.candidates[at].name, "noted": one.figures[at], "page": pile.name}
            found = say(
                "这里{name}是{noted}票，到 {page} 为止录入的是{typed}票", typed=int(one.figures[at] - off[at]), **said
            )
            yield warning("T857", one.place, found, CHECK_THE_TOTAL)
        else:
            yield _no_such_page(one)
    for one in (one for one in ends if one not in brought):
        taken_up = any(other.figures == one.figures for other in brought)
        if not taken_up and (brought or sum(one.figures) >= sum(_votes(pile).sum() for pile in piles)):
            yield _no_such_page(one)


def closes_a_page(noted: Noted, ends: Sequence[Noted], piles: Sequence[Tallied]) -> bool:
    """Whether totals are a page's votes with those that were brought forward to it."""
    return any(noted.figures == _closing(pile, ends).tolist() for pile in piles)


def _closing(pile: Tallied, ends: Sequence[Noted]) -> npt.NDArray[np.int64]:
    brought = (one.figures for one in ends if _BROUGHT.match(one.heading) and _is_on(one, pile))
    return np.asarray(_votes(pile) + next(brought, 0))


def _no_such_page(noted: Noted) -> Problem:
    found = say("这一行写着“{label}”，所计的票里却没有与它接得上的一页", label=noted.heading)
    return warning("T857", noted.place, found, say("查找漏掉的一页，一起计票；没有别的页的，删去这一行"))


def _is_on(noted: Noted, pile: Tallied) -> bool:
    return f"{noted.place} › ".startswith(f"{pile.name} › ")


def _votes(pile: Tallied) -> npt.NDArray[np.int64]:
    return np.array([figures.approve for figures in pile.count.candidates], dtype=np.int64)


def _uncounted(piles: Sequence[Tallied]) -> int:
    """Return how many void and doubtful ballots a formula may have added as well."""
    return sum(pile.count.ballots - pile.count.valid + pile.count.doubt.ballots for pile in piles)
