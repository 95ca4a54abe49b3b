"""The figures of the personnel plan (人事安排方案, D21): how the team should be made up and is, and what led to it."""

from __future__ import annotations

from collections.abc import Mapping

from tally.domain.election import Election
from tally.domain.frozen import frozen
from tally.domain.message import NOTHING, Message
from tally.domain.moment import Moment
from tally.rules.book import RuleBook
from tally.rules.catalogue import RULES
from tally.rules.checks.programme import RECOMMENDED, STEPS
from tally.rules.checks.run import run
from tally.rules.opinion import opinion


@frozen
class Structure:
    """One thing asked of the team: what it is about, what is asked, what the list has; `there` empty where it does not
    tell."""

    name: Message
    asked: Message
    there: Message


@frozen
class PersonnelPlan:
    """What the plan rests on: the district's programme, the structure it asks for, the days of the steps taken."""

    programme: str
    structure: tuple[Structure, ...]
    steps: tuple[tuple[Message, Moment | None], ...]


def personnel_plan(book: RuleBook, election: Election) -> PersonnelPlan:
    """Return the plan's figures: those that `tally check` finds, so that both say the same of one team."""
    findings = run(election, book, after=False)
    structure = tuple(
        Structure(RULES[finding.rule], finding.asked, finding.there) for finding in findings if finding.asked != NOTHING
    )
    dates: Mapping[str, Moment] = election.unit_facts.get("dates") or {}  # type: ignore[assignment]  # read as such
    first = RECOMMENDED if RECOMMENDED.keys() & dates.keys() else {"recommended": STEPS["recommended"]}
    steps = first | {key: name for key, name in STEPS.items() if key != "recommended"}
    return PersonnelPlan(
        opinion(book.opinion).title, structure, tuple((name, dates.get(key)) for key, name in steps.items())
    )
