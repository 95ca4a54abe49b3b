"""Warnings that another one says better (重复的提醒): two checks met the same cause. The record keeps both."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from tally.domain.message import say
from tally.domain.problem import Problem, Severity, place


def without_echoes(problems: Sequence[Problem]) -> list[Problem]:
    """Return the problems but for those that add nothing to another: no cell, no name and nothing else to do."""
    warned = [one for one in problems if one.severity is Severity.WARNING]
    echoes = (_quotes_named_cells, _sorts_no_name, _doubts_a_missed_quorum, _issues_to_an_overfull_box)
    return [_answered(one, problems) for one in problems if not any(echo(one, warned) for echo in echoes)]


def _answered(problem: Problem, said: Sequence[Problem]) -> Problem:
    """Return the warning of a sheet that was not read (T879) with nothing to do, where its ballots were counted."""
    if (problem.code, problem.severity) != ("T879", Severity.WARNING):
        return problem
    answers = (one for one in said if (one.code, one.severity, one.place) == ("T879", Severity.INFO, problem.place))
    return next((replace(problem, remedy=say("不用改：{found}", found=one.found)) for one in answers), problem)


def _quotes_named_cells(problem: Problem, said: Sequence[Problem]) -> bool:
    """Whether all the words that were not followed (T885) stand in cells of which another such warning says why."""
    notes = problem.found.values.get("notes")
    if problem.code != "T885" or not isinstance(notes, tuple) or len(notes) != problem.found.values.get("count"):
        return False
    cells = {place(problem.place, str(note).partition("“")[0]) for note in notes}
    return cells <= {one.place for one in said if one.code == "T885"}


def _sorts_no_name(problem: Problem, said: Sequence[Problem]) -> bool:
    """Whether strokes are asked for (T267) of something written in that is said to be no Chinese name (T269)."""
    name = problem.found.values.get("name")
    if problem.code != "T267" or not (isinstance(name, str) and name.isascii()):
        return False
    lists = (one.found.values.get("names") for one in said if (one.code, one.place) == ("T269", problem.place))
    return any(isinstance(names, tuple) and name in names for names in lists)


def _doubts_a_missed_quorum(problem: Problem, said: Sequence[Problem]) -> bool:
    """Whether the ballots are too few for a quorum (T405) where a sheet says that just so many were there (T857)."""
    values = problem.found.values
    if problem.code != "T405" or not {"count", "need"} <= values.keys():
        return False
    noted = (one.found.values for one in said if one.code == "T857" and "entitled" in one.found.values)
    return any(one.get("present") == values["count"] for one in noted)


def _issues_to_an_overfull_box(problem: Problem, said: Sequence[Problem]) -> bool:
    """Whether ballots issued and people present differ (T405) in a vote that is void by one of these (T517)."""
    overfull = (one.place for one in said if one.code == "T517" and "id" not in one.remedy.values)
    return (problem.code, problem.rule) == ("T405", "I5") and problem.place in overfull
