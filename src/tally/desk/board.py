"""What the hall's screen may show (会场可看的): how far each count has come, and votes only where they may be seen.

What is hidden is not sent. Never among it: who is elected, an order by votes, ballot numbers, names written in.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING, Any

from tally.counting.stages import need_of
from tally.desk.announcement import is_announced, last_record
from tally.desk.called_votes import CalledVotes
from tally.desk.outdated import is_outdated
from tally.domain.election import Contest, Election
from tally.rules.meeting import majority
from tally.rules.rulebook import rule_book

if TYPE_CHECKING:
    from tally.desk.desk import Desk
    from tally.desk.entries import Entries

MOST_ROWS = 10

Board = list[dict[str, Any]]


def board(desk: Desk, called: CalledVotes) -> Board:
    """Return what the hall may see of each contest: after the report its result, before it strokes or progress only."""
    election = desk.election()
    record = last_record(desk.folder)
    announced = is_announced(desk.folder) and not (record and is_outdated(desk, record))
    results = {one["id"]: one for one in record.get("contests", ())} if announced else {}
    public = announced or election.method.public_count or not rule_book(election).party
    shown = []
    for contest in election.contests:
        entries = desk.first_entry(contest)
        if contest.id in results:
            shown.append(_reported(contest, entries, results[contest.id]))
        elif public:
            votes = zip(*called.of(election, contest, entries), strict=True)
            shown.append(_progress(contest, entries) | _strokes(contest, _need(election, contest), votes))
        else:
            shown.append(_progress(contest, entries))
    return shown


def _progress(contest: Contest, entries: Entries) -> dict[str, Any]:
    return {"office": contest.office, "typed": len(entries.ballots), "collected": contest.collected}


def _reported(contest: Contest, entries: Entries, result: dict[str, Any]) -> dict[str, Any]:
    """Return the votes as they were reported: those of the record, rulings and all."""
    shown = _progress(contest, entries)
    if not entries.ballots:  # they were typed into a workbook, or read by a scanner
        shown["typed"] = result["ballots"]["collected"]
    votes = [candidate["approve"] for candidate in result["candidates"]]
    if None in votes or len(votes) != len(contest.candidates):  # a void election has no votes
        return shown
    shown["code"] = result.get("figure_code")  # the hall holds it against the signed papers
    return shown | _strokes(contest, result["majority"]["need"], ((vote, 0) for vote in votes))


def _strokes(contest: Contest, need: int | None, votes: Iterable[tuple[int, int]]) -> dict[str, Any]:
    """Return one row per person, in ballot order, on pages of equal length."""
    people = [
        {"name": candidate.name, "votes": total, "newest": newest}
        for candidate, (total, newest) in zip(contest.candidates, votes, strict=True)
    ]
    size = -(-len(people) // max(1, -(-len(people) // MOST_ROWS)))
    pages = [people[start : start + size] for start in range(0, len(people), size)]
    return {"seats": contest.seats, "need": need, "pages": pages}


def _need(election: Election, contest: Contest) -> int | None:
    """Return the least votes that elect, None where more votes win, or who is present is not known yet."""
    book = rule_book(election)
    try:
        return need_of(book, election, majority(book, election, contest, contest.collected or 0))
    except ValueError:
        return None
