"""One candidate's cell left empty on ballots that follow one another (一列连着空了几格).

Cells that were cleared together, and rows typed a column to the left, look just so. Three or four are mostly no more
than chance gives now and then: of the ballots to be looked up they come first. Rarer runs are asked about.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import islice

from tally.ballots.traces.filled_down import MOST
from tally.counting.canvass import Canvass, ContestResult, Pile
from tally.counting.heaps import are_stacked
from tally.counting.slips.rare_runs import is_rare_run, runs_of
from tally.domain.ballot import Marks
from tally.domain.legend import Mark
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.remedies import CHECK_THESE_BALLOTS
from tally.records.questions.at_stake import decided_by, is_told, typed_singly, votes_of

_SELDOM = 4  # cells of a column for each empty one, at least


def empty_in_a_row(pile: Pile) -> set[str]:
    """Return the 票号 of such ballots, where a pile's numbers run through, or their places where it has none."""
    starts, _ = pile.numbers.runs
    marks = pile.marks if pile.by_number is None else pile.by_number
    if marks is None or len(starts) > 1 or pile.numbers.texts or pile.numbers.heaps:
        return set()
    first, columns = int(starts[0]) if len(starts) else 1, marks == Mark.ABSTAIN
    seldom = (column for column in columns if _SELDOM * int(column.sum()) <= len(column))
    return {str(first + at) for column in seldom for run in runs_of(column) for at in run}


def cleared_cells(canvass: Canvass, said: Sequence[Problem]) -> Iterator[Problem]:
    """Ask about one such run of each contest that is beyond chance and may decide a seat (T888), in a pile of which no
    slip has been `said`."""
    for result in canvass.results:
        piles = [pile for pile in typed_singly(canvass, result) if not is_told(pile, canvass, said)]
        yield from islice((one for pile in piles for one in _cleared_in(pile, result)), 1)


def _cleared_in(pile: Pile, result: ContestResult) -> Iterator[Problem]:
    count, people = result.count, result.contest.candidates
    if count is None or pile.marks is None or count.ballots > MOST:
        return
    marks = pile.marks[: len(people)]
    for who, figures in enumerate(count.candidates[: len(people)]):
        for run in runs_of(marks[who] == Mark.ABSTAIN):
            first, end = run.start, run.stop
            rare = is_rare_run(end - first, figures.abstain, count.valid, len(people))
            if not (rare and _stands_alone(marks, first, end)) or are_stacked(marks):
                continue
            room = int(((marks[:, first:end] == Mark.APPROVE).sum(axis=0) < result.contest.seats).sum())
            if names := decided_by(result, votes_of(count), Counter({who: room}), singly=True):
                found = say(
                    "第{first}张起一连{count}张票，{name}的一格都空着，别处却很少空着：可能是一起删掉了；"
                    "这关系到{names}是否当选",
                    first=first + 1,
                    count=end - first,
                    name=people[who].name,
                    names=names,
                )
                yield warning("T888", pile.name, found, CHECK_THESE_BALLOTS)


def _stands_alone(marks: Marks, first: int, end: int) -> bool:
    """Whether a run is no heap that counters made: of equal ballots, or of all that leave somebody unmarked."""
    round_ = marks[:, max(first - 1, 0) : end + 1]
    return int((round_ == Mark.ABSTAIN).sum()) <= end - first + 1 and len({*map(bytes, marks[:, first:end].T)}) > 1
