"""Problems as people are told them (一个起因一条消息), by a command or at the desk; `--verbose` has every one."""

from __future__ import annotations

from collections.abc import Iterable

from tally.domain.mistyped_seats import under_the_mistyped_seats
from tally.domain.problem import Cause, Problem, causes
from tally.domain.upset_totals import totals_under_their_slips


def as_told(problems: Iterable[Problem]) -> list[Cause]:
    """Return the causes of some problems, each with what may come of it among its `traces`."""
    return causes(totals_under_their_slips(under_the_mistyped_seats(problems)))
