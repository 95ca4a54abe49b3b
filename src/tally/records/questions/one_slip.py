"""One slip leaves several traces (一处失误的几种迹象), and gets one message; a slip in another contest gets its own.

A column left empty also makes its pile unlike the others, and the others unlike it. Nothing is taken away here: what
may follow from a slip is said below it, so that people look at one place first.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from dataclasses import replace

from tally.counting.canvass import Canvass, ContestResult, Pile
from tally.domain.problem import FEW, Problem, Severity, place
from tally.domain.remedies import (
    CHECK_THE_COLUMNS,
    CHECK_THE_KEYS,
    CHECK_THE_PILE,
    CHECK_THE_SIGNS,
    CHECK_THE_TALLY_SHEET,
    CHECK_THESE_BALLOTS,
)
from tally.records.questions.at_stake import SLIPS
from tally.records.questions.echoes import without_echoes
from tally.sheets.table import addressed

_LEADING = ("T876", "T881", "T883", "T880")  # from what says most of a slip to what says least
# Other remedies name other causes: a setting, a ruling, a file.
_AT_THE_PAPERS = (
    CHECK_THESE_BALLOTS, CHECK_THE_SIGNS, CHECK_THE_COLUMNS, CHECK_THE_PILE, CHECK_THE_KEYS, CHECK_THE_TALLY_SHEET,
)  # fmt: skip


def is_of(problem: Problem, result: ContestResult) -> bool:
    """Whether a problem lies in a pile of a contest; of several on one sheet, in a column of its candidates."""
    return any(_lies_in(problem, pile, result) for pile in result.piles)


def _lies_in(problem: Problem, pile: Pile, result: ContestResult) -> bool:
    cell, sheet = addressed(problem.place), problem.place.rpartition(" › ")[0]
    if cell and pile.name == place(sheet, result.contest.office):
        return cell[1] in (*pile.columns, None)
    return f"{problem.place} › ".startswith(f"{pile.name} › ")


def by_itself(canvass: Canvass, result: ContestResult) -> Canvass:
    """Return the count of one contest, as if no slip had been found in any other."""
    others = [one for one in canvass.results if one is not result]

    def is_anothers(problem: Problem) -> bool:
        return problem.code in SLIPS and not is_of(problem, result) and any(is_of(problem, one) for one in others)

    return replace(canvass, results=(result,), remarks=tuple(one for one in canvass.remarks if not is_anothers(one)))


def under_their_slips(canvass: Canvass, problems: Iterable[Problem]) -> list[Problem]:
    """Return the problems of a count with each contest's `traces` below the warning that tells most of its slip."""
    said = without_echoes([*problems])
    for result in canvass.results:
        said = _under_the_other_sign(said, result)
        own = [one for one in said if _is_a_trace(one) and is_of(one, result)]
        if (lead := _lead(own, said)) is None:
            continue
        traces = [one for one in own if one is not lead and not _is_a_slip_too(one, lead, result)]
        traces += _overvotes_in(lead, result, said)
        said = [replace(one, traces=tuple(traces)) if one is lead else one for one in said if one not in traces]
    return said


def _lead(traces: Sequence[Problem], said: Sequence[Problem]) -> Problem | None:
    """Return the warning that tells most of a slip. Rows that nobody typed (T684) do where all else is that their pile
    is unlike the rest (T880), or has a run (T888)."""
    lead = min((one for one in traces if one.code in _LEADING), key=_rank, default=None)
    if lead and lead.code != "T880":
        return lead
    piles = (lead.place,) if lead else tuple(f"{one.place} › " for one in traces if one.remedy == CHECK_THESE_BALLOTS)
    return next((one for one in said if _leaves_a_stretch(one) and one.place.startswith(piles)), lead)


def _under_the_other_sign(said: list[Problem], result: ContestResult) -> list[Problem]:
    """Put piles that are unlike the rest (T880) below a sign that another pile was typed in (T681): its approvals
    are not counted yet, so the sound piles stand out."""
    lead = next((one for one in said if one.code == "T681" and is_of(one, result)), None)
    unlike = [one for one in said if one.code == "T880" and is_of(one, result)] if lead else []
    return [replace(one, traces=(*one.traces, *unlike)) if one is lead else one for one in said if one not in unlike]


def _rank(problem: Problem) -> tuple[bool, bool, int]:
    """Put first what names cells, but for a run in one column: columns that changed places leave one too."""
    cell = addressed(problem.place)
    a_run = problem.code == "T883" and cell is not None and cell[1] is not None
    return not (cell or problem.remedy == CHECK_THE_COLUMNS), a_run, _LEADING.index(problem.code)


def _leaves_a_stretch(problem: Problem) -> bool:
    """Whether so many rows were not typed that they make their part of the pile unlike the rest."""
    rows = re.search(r"\d+", str(problem.found))  # of a counting place's warning only the words are kept
    return problem.code == "T684" and rows is not None and int(rows[0]) >= FEW


def _is_a_trace(problem: Problem) -> bool:
    of_marks = problem.severity is Severity.WARNING and problem.code in (*_LEADING, "T888") and not problem.traces
    return of_marks and problem.remedy in _AT_THE_PAPERS


def _is_a_slip_too(problem: Problem, lead: Problem, result: ContestResult) -> bool:
    """Whether a warning is of the lead's own cause, or points at cells or ballots of another pile: no comparison of
    piles finds those."""
    points = addressed(problem.place) or problem.remedy == CHECK_THE_SIGNS
    beside = any(_lies_in(problem, pile, result) and _lies_in(lead, pile, result) for pile in result.piles)
    return bool(points and not beside) or (problem.code, problem.remedy) == (lead.code, lead.remedy)


def _overvotes_in(lead: Problem, result: ContestResult, said: Sequence[Problem]) -> list[Problem]:
    """Return the question about the seats (T856) where the ballots beside the slip's pile show that they are right."""
    parts = [part for pile in result.piles for part in pile.teams.values() or (pile,)]
    sound = [one.count for one in parts if not f"{lead.place} › ".startswith(f"{one.name} › ")]
    void, ballots = sum(one.ballots - one.valid for one in sound), sum(one.ballots for one in sound)
    seats = place("election.toml", result.contest.id, "seats")
    return [one for one in said if (one.code, one.place) == ("T856", seats)] if 10 * void < ballots else []
