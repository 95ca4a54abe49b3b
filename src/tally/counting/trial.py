"""A trial count (试算): an election made from the headings of the ballots, for somebody who has no folder yet.

It is counted as every other election is; nothing comes of it but what is shown.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from pathlib import Path

from tally.ballots.guessing.people import candidates_named
from tally.ballots.inspection.contests_seen import ContestSeen
from tally.domain.election import Attendance, Contest, Election, Method, Waiver
from tally.domain.kinds import Stage
from tally.domain.legend import Legend
from tally.names.normalise import normalise
from tally.rules.candidate_surplus import contest_surplus
from tally.rules.rulebook import load_rule_book

BOOK = "jiceng-2020"


def trial_election(
    contests: Sequence[ContestSeen],
    seats: Sequence[int],
    legend: Legend,
    present: int | None,
    day: date,
    *,
    several_files: bool = False,
) -> Election:
    """Return the election that ballots without a folder belong to; `seats` stand in the order of the contests.

    More than half of those `present` elect, else more than half of the ballots. Too few candidates stop no trial.
    """
    ballots = max(contest.ballots for contest in contests)
    there = ballots if present is None else present
    election = Election(
        folder=Path(),
        title="",
        unit="",
        term="",
        date=day,
        rules=BOOK,
        stage=Stage.FORMAL,
        mode="rehearsal",
        attendance=Attendance(entitled=there, present=there),
        method=Method(
            legend=legend,
            writein_unmarked="abstain",
            ballot_order="given",
            majority_base="voted" if present is None else "present",
        ),
        contests=tuple(
            _contest(contest, places, contest.ballots if present is None else None)
            for contest, places in zip(contests, seats, strict=True)
        ),
        numbering="per-file" if several_files else "unique",
    )
    book = load_rule_book(BOOK)
    short = [contest.id for contest in election.contests if not contest_surplus(book, election, contest).holds]
    rules = {contest.id: contest_surplus(book, election, contest).rule for contest in election.contests}
    return replace(election, waivers=tuple(Waiver(rules[key], key, "", "") for key in short))


def _contest(seen: ContestSeen, seats: int, issued: int | None) -> Contest:
    return Contest(
        id=seen.id,
        office=seen.office,
        kind=seen.kind,
        seats=seats,
        candidates=tuple(
            who if who.distinction else replace(who, name=normalise(who.name).written)
            for who in candidates_named(seen.candidates)
        ),
        issued=issued,
        collected=seen.ballots,
        writein_boxes=seats,
    )
