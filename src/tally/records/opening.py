"""The record before the count: what papers made before or during the vote are printed from; never written to a file."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from typing import Any

from tally.counting.canvass import Canvass, ContestResult, void_before_counting
from tally.counting.decide import void
from tally.counting.stages import need_of, places_of
from tally.domain.check_code import check_code
from tally.domain.election import Attendance, Contest, Election
from tally.domain.outcome import Outcome, Status
from tally.domain.problem import Severity
from tally.records.printed.paper_remarks import paper_remarks
from tally.records.record import make_record
from tally.rules.adopted_method import method_settings
from tally.rules.book import RuleBook
from tally.rules.candidate_surplus import contest_surplus
from tally.rules.checks.run import stands_against_counting
from tally.rules.meeting import contest_quorum, election_quorum, majority, voted
from tally.rules.personnel_plan import personnel_plan
from tally.rules.rulebook import rule_book


def opening_record(election: Election) -> dict[str, Any]:
    """Return a record in the shape of a count's, its counted figures None and its contests `open` or void (V1).

    `need_by_present` lists, for every number of people present from the quorum on, how many approvals elect, contests
    with the same numbers together; `settings`
    are those of the election method (D4), `plan` the figures of the personnel plan (D21), `remarks` what stands against
    printing papers.
    """
    book = rule_book(election)
    already_void = void_before_counting(election)
    results = tuple(_result(election, book, contest, contest.id in already_void) for contest in election.contests)
    waived = [problem for problem in stands_against_counting(election, book) if problem.severity is Severity.WARNING]
    remarks = (*election.remarks, *waived)  # papers name the leaves that were needed
    canvass = Canvass(election, book, election_quorum(book, election), results, remarks)
    record = make_record(canvass, (), entry="none")
    for contest, known in zip(record["contests"], election.contests, strict=True):
        if contest["id"] not in already_void:
            contest["outcome"] |= {"status": "open", "next": None}
        contest["ballots"] |= {"collected": known.collected, "voted": _voted(election, known)}
        for person, candidate in zip(contest["candidates"], known.candidates, strict=True):
            person["introduction"] = dict(candidate.introduction)
    record["need_by_present"] = [
        {"offices": [election.contests[at].office for at in found], "needs": [list(pair) for pair in needs]}
        for needs, found in _alike(_need_by_present(election, book, contest) for contest in election.contests).items()
    ]
    record |= {"settings": method_settings(book, election), "party": book.party, "sponsors": book.sponsors}
    plan, against = personnel_plan(book, election), paper_remarks(book, election)
    return record | {"check_code": check_code(record), "plan": plan, "remarks": against}


def _result(election: Election, book: RuleBook, contest: Contest, is_void: bool) -> ContestResult:
    margin = contest_surplus(book, election, contest)
    bar = majority(book, election, contest, contest.collected or 0)
    places = places_of(book, election, contest)
    people, source = voted(contest, election.attendance)
    return ContestResult(
        contest=contest,
        margin=margin,
        margin_waived=election.waived(margin.rule, contest.id) is not None,
        voted=people,
        voted_from=source,
        collected=contest.collected or 0,
        collected_from="given",
        majority=bar,
        need=need_of(book, election, bar),
        places=places,
        count=None,
        piles=(),
        outcome=void(places) if is_void else Outcome(Status.COMPLETE, (), (), places, 0, None),
    )


def _voted(election: Election, contest: Contest) -> int | None:
    """Return the number of voters only where it can be known already: given, or by the ballots issued."""
    people, source = voted(contest, election.attendance)
    return None if source == "present" and contest.issued is None else people


Needs = tuple[tuple[int, int], ...]


def _alike(tables: Iterable[Needs]) -> dict[Needs, list[int]]:
    """Return each table with the numbers of the contests that it holds for; none where a contest has none."""
    found: dict[Needs, list[int]] = {}
    for at, table in enumerate(tables):
        found.setdefault(table, []).append(at)
    return {} if () in found else found


def _need_by_present(election: Election, book: RuleBook, contest: Contest) -> Needs:
    least, needs = contest_quorum(book, election, contest).need, []
    if least is None or (election.method.majority_base or book.majority(contest.kind).of) != "present":
        return ()
    if need_of(book, election, majority(book, election, contest, least)) is None:
        return ()  # more votes win
    for present in range(least, election.attendance.entitled + 1):
        there = Attendance(entitled=election.attendance.entitled, present=present)
        assumed = replace(election, attendance=there)
        needs.append((present, majority(book, assumed, contest, present).need))
    return tuple(needs)
