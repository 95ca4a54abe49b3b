"""The first plenary (第一次全体会议) of a committee: its posts, who stands (W15), and which goes first (R5)."""

from __future__ import annotations

from collections.abc import Sequence

from tally.counting.stages import plenary_posts
from tally.domain.election import Contest, Election
from tally.domain.kinds import Kind
from tally.domain.message import Message, say
from tally.domain.offices import holds_office
from tally.domain.outcome import Status
from tally.domain.people import Candidate
from tally.domain.previous import EarlierVote, Previous
from tally.domain.problem import Problem, error, warning
from tally.rules.book import RuleBook
from tally.rules.candidate_surplus import verify_margin
from tally.rules.succession import STATUSES

HEADS = ("书记", "副书记")


def printed_before(previous: Previous, contest: str) -> list[str]:
    """Return everybody who was on the ballots for a body, the first ballot first: the order that was approved."""
    votes = (one for vote in previous.votes for one in vote["contests"] if one["id"] == contest)
    return list(dict.fromkeys(name for one in votes for name in one["candidates"]))


def as_approved(people: Sequence[Candidate], approved: Sequence[str]) -> tuple[Candidate, ...]:
    """Return people in the order of the approved names, those written in last."""
    place = {name: at for at, name in enumerate(approved)}
    return tuple(sorted(people, key=lambda one: place.get(one.name, len(place))))


def posts_to_fill(
    book: RuleBook, contest: Contest, earlier: EarlierVote, body: str, approved: Sequence[str]
) -> tuple[list[Contest], list[Message]]:
    """Return a contest for each post that the members of a body elect among themselves, and what people must mend.

    Those who stand are the members whom the list of candidates names for the post, in the approved order; that is the
    order of the first ballot, though a revote may have completed the body.
    """
    members = as_approved(tuple(earlier.members.values()), approved)
    named = plenary_posts(contest)
    posts = tuple(named) or HEADS
    contests: list[Contest] = []
    choices: list[Message] = []
    for number, post in enumerate(posts, start=1):
        printed = [candidate for candidate in contest.candidates if holds_office(candidate.post, post, contest.kind)]
        standing = tuple(member for member in members if holds_office(member.post, post, contest.kind))
        seats = named.get(post) or max(len(printed), len(standing), 1)
        office = post if post.startswith(("党委", "纪委")) else f"{body}{post}"
        contests.append(
            Contest(
                id=f"{contest.id}-head-{number}",
                office=office,
                kind=Kind.ZW,
                seats=seats,
                candidates=standing,
                body=contest.body,
                writein_boxes=seats,
            )
        )
        margin = (
            verify_margin(book, Kind.ZW, seats, len(standing), office=office) if book.margin(Kind.ZW, office) else None
        )
        if margin and margin.need_candidates > seats:  # a standing committee is elected with a margin (M5)
            if not margin.holds:
                values = {"office": office, "seats": seats, "standing": len(standing), "need": margin.need_candidates}
                choices.append(
                    say(
                        "{office}：应选{seats}名，当选委员中拟任的有{standing}名；"
                        "要差额选举，至少{need}名候选人，改 candidates.xlsx。",
                        **values,
                    )
                )
        elif len(standing) != seats:
            choices.append(
                say(
                    "{office}：应选{seats}名，当选委员中拟任的有{standing}名；经上级同意提名，等额选举，"
                    "改 candidates.xlsx 和 seats。",
                    office=office,
                    seats=seats,
                    standing=len(standing),
                )
            )
    return contests, choices


def unfinished_discipline_committee(
    election: Election, previous: Previous, finished: Previous | None
) -> tuple[str, Message] | None:
    """Return the office of a discipline committee that is not filled yet, and why, None when R5 holds nothing up.

    `previous` is the record of the election; where that follows another, the other's votes are known too. `finished`
    is the record of a later vote that filled the discipline committee.
    """
    known: dict[str, EarlierVote] = {}
    records = [record for record in (election.previous, previous, finished) if record is not None]
    for record in records:
        known |= record.contests
    filled = {body["id"] for record in records for body in record.complete}
    left = [
        (one.id, one.kind, one.office, STATUSES[one.status])
        for one in known.values()
        if one.status is not Status.COMPLETE
    ]
    left += [(one["id"], one.get("kind"), one["office"], say("还没有选满")) for one in previous.waiting]
    return next(((office, why) for key, kind, office, why in left if kind == Kind.JW and key not in filled), None)


def plenary_held_back(election: Election, previous: Previous, finished: Previous | None = None) -> Problem | None:
    """Return T664, why the plenary of a complete Party committee is not prepared yet (R5); None when it may be."""
    complete = any(
        contest.kind is Kind.DW and contest.status is Status.COMPLETE for contest in previous.contests.values()
    )
    unfinished = unfinished_discipline_committee(election, previous, finished)
    if not complete or unfinished is None or election.preliminary or election.by_election:
        return None
    office, status = unfinished
    return warning(
        "T664",
        previous.record,
        say(
            "党委第一次全体会议没有准备：它在纪委第一次全体会议以后，而照这份记录，{office}{status}",
            office=office,
            status=status,
        ),
        say("选出纪委委员、开了纪委第一次全体会议以后，运行 tally next --discipline 那一次的 result.json"),
        "R5",
    )


def unrelated_problem(previous: Previous, finished: Previous) -> Problem | None:
    """Return T667 when the record given is of no vote of this election that filled the discipline committee."""
    same = (finished.unit, finished.rules, finished.mode) == (previous.unit, previous.rules, previous.mode)
    filled = [
        contest
        for contest in finished.contests.values()
        if contest.kind is Kind.JW and contest.status is Status.COMPLETE
    ]
    if same and filled and not finished.preliminary:
        return None
    return error(
        "T667",
        "--discipline",
        say("{record} 里没有选出这次选举的纪委委员", record=finished.record),
        say("写选出纪委委员的那一次的 result.json"),
        "R5",
    )


def no_plenary_problem(previous: Previous) -> Problem:
    """Return T667 for the Party committee's plenary asked of a vote that did not fill that committee."""
    found = say("照这份记录，没有可以准备的党委第一次全体会议")
    remedy = say("到选满党委委员的那一次投票的目录里运行这条命令；还没有选满的，先投票")
    return error("T667", previous.record, found, remedy, "R5")
