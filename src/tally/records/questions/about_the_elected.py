"""Questions that follow from the counted files alone and bear on who is elected: for counters and for who verifies."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import replace
from itertools import chain, islice
from typing import Any

from tally.counting.canvass import Canvass, ContestResult, Pile
from tally.counting.strangers import misspelt_candidates
from tally.counting.twice.rows_twice import COPY
from tally.domain.problem import Problem
from tally.records.questions.at_stake import SLIPS, is_told
from tally.records.questions.bundles import bundles
from tally.records.questions.closed_up import closed_up
from tally.records.questions.deciding_runs import deciding_runs
from tally.records.questions.empty_in_a_row import cleared_cells
from tally.records.questions.fewer_ballots import (
    fewer_entitled,
    just_over_half,
    more_than_printed,
    not_returned,
    short_of_people,
    short_on_trial,
    too_few_for_a_quorum,
)
from tally.records.questions.like_piles import equal_stretches, like_piles
from tally.records.questions.missed_keys import missed_keys, missed_tabs
from tally.records.questions.not_on_the_ballot import added_last, empty_columns, hardly_chosen, not_printed
from tally.records.questions.one_slip import by_itself, is_of
from tally.records.questions.other_columns import other_columns
from tally.records.questions.other_readings import other_order_on_trial, other_readings
from tally.records.questions.right_to_stand import (
    right_to_stand,
)
from tally.records.questions.sorted_rows import slips_before_sorting
from tally.records.questions.split_votes import split_votes
from tally.records.questions.two_of_a_name import two_of_a_name
from tally.records.questions.unlike_piles import too_few_approvals, unlike_piles
from tally.records.questions.unsettled_figures import lines_again, unsettled_figures
from tally.records.questions.voided_by_rulings import voided_by_rulings
from tally.records.questions.withheld_approvals import (
    lone_abstentions,
    seats_unused,
    short_ballots,
    withheld_approvals,
)

_FEW = 5  # ballots


def about_the_elected(canvass: Canvass, record: Mapping[str, Any], *, trial: bool = False) -> list[Problem]:
    """Ask where a likely slip in what was counted would mean that others are elected."""
    problems, read = _of_the_marks(canvass, record, trial=trial), _as_far_as_read(canvass)
    for result in canvass.results if len(canvass.results) > 1 else ():  # a slip silences no other contest's question
        if any(one.code in SLIPS and not is_of(one, result) for one in (*canvass.remarks, *problems)):
            problems += _new_in(
                result, _of_the_marks(by_itself(canvass, result), record, trial=trial), canvass, problems
            )
    nobodys = _once_a_name(
        *(empty_columns(canvass) if trial else ()),
        *not_printed(canvass),
        *hardly_chosen(read),
        *added_last(read, trial=trial),
    )
    if trial:
        return [*problems, *short_on_trial(canvass), *nobodys, *other_order_on_trial(canvass)]
    problems += (*nobodys, *voided_by_rulings(canvass, record), *too_few_for_a_quorum(canvass))
    return [*problems, *short_of_people(canvass), *not_returned(canvass), *other_readings(canvass, record)]


def _of_the_marks(canvass: Canvass, record: Mapping[str, Any], *, trial: bool) -> list[Problem]:
    problems = [*like_piles(canvass), *right_to_stand(canvass), *misspelt_candidates(canvass)]
    read = _as_far_as_read(canvass)
    problems += (*withheld_approvals(read), *unlike_piles(read), *seats_unused(read), *split_votes(record))
    problems += (*just_over_half(read, trial=trial), *fewer_entitled(canvass), *unsettled_figures(canvass))
    problems += (*more_than_printed(canvass), *two_of_a_name(canvass))
    # From the most telling to the least: each is silent where one before it has named a slip.
    for ask in (
        deciding_runs,
        too_few_approvals,
        _of_teams,
        other_columns,
        slips_before_sorting,
        _of_stretches,
        short_ballots,
        lone_abstentions,
        missed_tabs,
        missed_keys,
        cleared_cells,
        closed_up,
    ):
        problems += ask(read, tuple(problems))
    problems += lines_again(canvass, tuple(problems))
    problems += bundles(canvass, tuple(problems), trial=trial)
    return problems


def _new_in(
    result: ContestResult, asked: Sequence[Problem], canvass: Canvass, said: Sequence[Problem]
) -> list[Problem]:
    """Return the slips that are `asked` about in piles of a contest of which none was `said`."""
    untold = replace(result, piles=tuple(pile for pile in result.piles if not is_told(pile, canvass, said)))
    return [one for one in asked if one.code in SLIPS and is_of(one, untold)]


def _as_far_as_read(canvass: Canvass) -> Canvass:
    return replace(canvass, results=tuple(one for one in canvass.results if not _waits_for_a_sign(canvass, one)))


def of_the_teams(canvass: Canvass) -> list[Problem]:
    """Ask only what needs the teams apart, be they files, sheets or stretches of one."""
    problems = [*(one for one in canvass.remarks if one.code in ("T880", "T881")), *unlike_piles(canvass)]
    for ask in (too_few_approvals, _of_teams, other_columns, _of_stretches):
        problems += ask(canvass, tuple(problems))
    return problems


def _once_a_name(*problems: Problem) -> list[Problem]:
    first: dict[tuple[str, object], Problem] = {}
    for one in problems:
        first.setdefault((one.place, one.found.values["name"]), one)
    return [*first.values()]


def _waits_for_a_sign(canvass: Canvass, result: ContestResult) -> bool:
    """Whether a sign that decides is unread on most ballots of a pile (T681): all that is odd in the figures comes
    from there, and they will be counted again."""
    places = [one.place for one in canvass.remarks if one.code == "T681"]
    unread = (pile for pile in result.piles if 2 * pile.count.doubt.ballots > pile.count.ballots > _FEW)
    return result.could_change and any(pile.name.startswith(where) for pile in unread for where in places)


def _of_teams(canvass: Canvass, said: Sequence[Problem]) -> list[Problem]:
    """Ask of the teams that a column names what is asked of teams' files."""
    if (teams := _parted(canvass, said, lambda pile: pile.teams.values())) is None:
        return []
    asked = chain(like_piles(teams), unlike_piles(teams), too_few_approvals(teams, said), other_columns(teams, said))
    return [*islice((one for one in asked if one not in said), 1)]


def _of_stretches(canvass: Canvass, said: Sequence[Problem]) -> list[Problem]:
    """Ask about a stretch between borders that is unlike the rest of its contest, or has just another's figures."""
    if (stretches := _parted(canvass, said, lambda pile: pile.stretches)) is None:
        return []
    asked = chain(unlike_piles(stretches), equal_stretches(stretches))
    return [*islice((one for one in asked if one not in said and not _is_said(one, said)), 1)]


def _is_said(problem: Problem, said: Sequence[Problem]) -> bool:
    return problem.code == COPY and any(one.code == COPY for one in said)


def _parted(canvass: Canvass, said: Sequence[Problem], parts: Callable[[Pile], Collection[Pile]]) -> Canvass | None:
    """Return the count with each pile in its `parts`; None where something was `said` of all that have several."""
    if all(is_told(pile, canvass, said) for result in canvass.results for pile in result.piles if len(parts(pile)) > 1):
        return None
    results = (
        replace(one, piles=tuple(part for pile in one.piles for part in parts(pile) or (pile,)))
        for one in canvass.results
    )
    return replace(canvass, results=tuple(results))
