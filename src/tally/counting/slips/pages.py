"""Small sheets that are the pages of one pile (分页录入): a slip that runs over several shows in none of them."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import accumulate

import numpy as np

from tally.ballots.ballot_numbers import in_short
from tally.ballots.traces.filled_down import filled_down
from tally.counting.slips.twin_columns import told_of_twins
from tally.domain.ballot import Batch
from tally.domain.election import Contest
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.remedies import CHECK_THESE_BALLOTS

_PAGE, _MOST = 30, 2048  # ballots


def as_one_pile(pages: Sequence[Batch]) -> Batch | None:
    """Join one contest's sheets of a workbook, to be looked at and never counted; None unless each is small, all have
    the same columns, and their 票号 run on."""
    if len(pages) < 2 or not all(page.ballots <= _PAGE and page.nth is None and not page.unlisted for page in pages):
        return None
    numbers = tuple(number for page in pages for number in page.numbers or ())
    starts = [0, *accumulate(page.ballots for page in pages)]
    if not 0 < len({*numbers}) == starts[-1] <= _MOST or any(page.columns != pages[0].columns for page in pages):
        return None
    names = (
        replace(one, ballot=start + one.ballot)
        for page, start in zip(pages, starts, strict=False)
        for one in page.write_ins
    )
    marks, void = np.hstack([page.marks for page in pages]), np.concatenate([page.void for page in pages])
    file = pages[0].name.partition(" › ")[0]
    return Batch(pages[0].contest, file, marks, void, tuple(names), numbers, columns=pages[0].columns)


def told_of_pages(whole: Batch, contest: Contest) -> Iterator[Problem]:
    """Warn of signs that were filled down over several pages, or of a column copied on all (T883)."""
    if whole.numbers and (run := filled_down(whole.marks)):
        whose = say("整行") if run.candidate is None else contest.candidates[run.candidate].name
        numbers = in_short(whole.numbers[run.first : run.last])
        found = say("票号{numbers}，{whose}的符号都相同，不像巧合：可能是拖下来的", numbers=numbers, whose=whose)
        yield warning("T883", whole.name, found, CHECK_THESE_BALLOTS)
    yield from told_of_twins(whole, contest)
