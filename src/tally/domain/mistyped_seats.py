"""Seats mistyped in election.toml (写错的应选名额): all that was counted by them disagrees, for this one cause."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from tally.domain.message import say
from tally.domain.problem import Problem, place
from tally.domain.regex import regex

_FILE = "election.toml"
_SEATS = regex(r"应选(?:名额|人数)?[:：\s]*([0-9]{1,6})[名人]?")


def under_the_mistyped_seats(problems: Iterable[Problem]) -> list[Problem]:
    """Return the problems with one message for the seats that sheets contradict; its remedy is the line to write."""
    said = [*problems]
    for seats in dict.fromkeys(filter(None, map(_seats_written, said))):
        lead, *others = (one for one in said if _seats_written(one) == seats)
        traces = (*others, *_of_too_few_seats(seats, said))
        remedy = say(
            "对照选举办法：确是应选{seats}名的，在 election.toml 里这种选票的一节写 seats = {seats}", seats=seats
        )
        told = replace(lead, remedy=remedy, traces=(*lead.traces, *traces))
        said = [told if one is lead else one for one in said if one not in traces]
    return said


def _seats_written(problem: Problem) -> int:
    """Return the seats that a sheet gives against the election file (T878), nought of any other problem."""
    against = problem.code == "T878" and (_FILE in problem.found.template or problem.place.startswith(_FILE))
    written = _SEATS.fullmatch(str(problem.found.values.get("text"))) if against else None
    return int(written[1]) if written else 0


def _of_too_few_seats(seats: int, said: list[Problem]) -> list[Problem]:
    """Return the many overvotes (T856) of a contest with fewer `seats`, and the names that these made void (T683)."""
    overvotes = [one for one in said if one.code == "T856" and int(str(one.found.values.get("seats", seats))) < seats]
    places = {one.place for one in overvotes}
    return [*overvotes, *(one for one in said if one.code == "T683" and place(one.place, "seats") in places)]
