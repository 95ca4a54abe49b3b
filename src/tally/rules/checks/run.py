"""Run the checks: those before the vote, those after the count, or what stands against counting."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Any

from tally.domain.election import Election
from tally.domain.problem import Problem, Severity
from tally.rules.book import RuleBook
from tally.rules.catalogue import RULES
from tally.rules.checks import (
    afterwards,
    ballot,
    candidates,
    electors,
    meeting,
    method,
    nomination,
    officers,
    preliminary,
    programme,
    reduction,
    result,
    staffing,
    team,
)
from tally.rules.checks.finding import CHECKS, Case, Finding, Verdict, with_waiver
from tally.rules.meeting import without_quorum
from tally.rules.opinion import opinion

# each has entered its checks in CHECKS once it is imported
ROOMS = (electors, meeting, candidates, nomination, ballot, officers, preliminary, result, reduction, afterwards, team,
         staffing, programme, method)  # fmt: skip
ORDER = {rule: place for place, rule in enumerate(RULES)}
BEFORE_COUNTING = ("M", "D", "O", "E", "Q", "scope", "s28")


def run(
    election: Election,
    book: RuleBook,
    record: Mapping[str, Any] | None = None,
    *,
    before: bool = True,
    after: bool = True,
    sealed: bool = False,
    printed_method: Mapping[str, Any] | None = None,
    only: tuple[str, ...] = ("",),
) -> tuple[Finding, ...]:
    """Return every finding in the order of the rules; checks that need a record are left out without one, and
    `only` those are made of whose rules some begins so."""
    case = Case(election, book, opinion(book.opinion), record, sealed, printed_method)
    findings = [
        with_waiver(finding, election)
        for check in CHECKS
        if (after and record is not None if check.after else before)
        and any(rule.startswith(only) for rule in check.rules)
        for finding in check.look(case)
    ]
    return tuple(sorted(findings, key=lambda finding: ORDER[finding.rule]))


def stands_against_counting(election: Election, book: RuleBook) -> Iterator[Problem]:
    """Yield what a count must say or refuse for before a ballot is looked at.

    The programme never stops a count, but for posts on the ballot of people who do not elect them (s28). What
    `tally check` only remarks on (INFO) is left to it. A contest that misses a quorum of its own stops no other.
    """
    alone = without_quorum(book, election)
    for finding in run(election, book, only=BEFORE_COUNTING):
        said = finding.verdict is Verdict.FAILS and finding.severity is not Severity.INFO
        if said and finding.rule.startswith(BEFORE_COUNTING):
            problem = finding.problem()
            missed = finding.contest in alone and finding.rule.startswith("Q")
            yield replace(problem, severity=Severity.WARNING) if missed else problem
