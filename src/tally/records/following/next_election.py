"""What must follow a count (接下来的投票): the elections to prepare, who stands, what people must still decide."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Any

from tally.counting.stages import plenary_posts
from tally.domain.election import BallotOrder, Contest, Election
from tally.domain.frozen import frozen
from tally.domain.kinds import Kind, Stage
from tally.domain.message import Message, say
from tally.domain.offices import holds_office
from tally.domain.outcome import Status
from tally.domain.previous import EarlierVote, Previous
from tally.names.namesakes import is_anothers_note
from tally.names.normalise import normalise
from tally.records.following.first_plenary import (
    as_approved,
    posts_to_fill,
    printed_before,
    unfinished_discipline_committee,
)
from tally.records.following.further_vote import further_candidates, further_choices
from tally.rules.book import RuleBook
from tally.rules.candidate_surplus import still_standing, verify_margin
from tally.rules.meeting import contest_quorum
from tally.rules.rulebook import rule_book

FOLDERS = {Stage.REVOTE: "revote", Stage.FURTHER: "further", Stage.FORMAL: "formal", Stage.PRELIMINARY: "further"}
RERUN = "rerun"
PLENARIES = {Kind.DW: ("plenary-committee", "党委"), Kind.JW: ("plenary-discipline", "纪委")}


@frozen
class NextElection:
    """One election folder to come. `pool` tells that its contests elect from the members in the record.

    `choices` are what the law leaves to people, each with who may take it.
    """

    folder: str
    stage: Stage
    entitled: int
    present: int | None
    contests: tuple[Contest, ...]
    choices: tuple[Message, ...]
    ballot_order: BallotOrder
    pool: str = ""

    @property
    def same_electors(self) -> bool:
        """Whether the same people vote, so that roster and officers stay."""
        return not self.pool


def next_elections(
    election: Election, previous: Previous, finished: Previous | None = None
) -> tuple[NextElection, ...]:
    """Return the elections that follow an election whose record is `previous`, in the order in which they are held.

    Reruns first, then revotes, further votes, the formal vote after a 预选, the plenary of the discipline committee
    and that of the Party committee, which hears it (R5). `finished` is the record of a later vote that filled the
    discipline committee: then the Party committee's plenary alone is still to be prepared.
    """
    plenaries = tuple(_plenaries(election, previous, finished))
    if finished is not None:
        return tuple(plenary for plenary in plenaries if plenary.folder == PLENARIES[Kind.DW][0])
    book = rule_book(election)
    later = [
        _of_same_electors(election, previous, book, name, stage)
        for name, stage in (
            (RERUN, election.stage),
            (FOLDERS[Stage.REVOTE], Stage.REVOTE),
            (FOLDERS[Stage.FURTHER], Stage.PRELIMINARY if previous.preliminary else Stage.FURTHER),
            (FOLDERS[Stage.FORMAL], Stage.FORMAL),
        )
    ]
    return (*(next_election for next_election in later if next_election is not None), *plenaries)


def _of_same_electors(
    election: Election, previous: Previous, book: RuleBook, folder: str, stage: Stage
) -> NextElection | None:
    contests: list[Contest] = []
    choices: list[Message] = []
    for contest in election.contests:
        earlier = previous.contests.get(contest.id)
        if earlier is None or _folder_of(election, earlier) != folder:
            continue
        following, asked = _PREPARE[folder](election, previous, book, contest, earlier)
        contests.append(following)
        choices += asked
    if not contests:
        return None
    there = election.attendance
    by_votes = folder == FOLDERS[Stage.FURTHER] and bool(book.further)
    order: BallotOrder = "given" if by_votes else election.method.ballot_order
    return NextElection(folder, stage, there.entitled, there.present, tuple(contests), tuple(choices), order)


def _folder_of(election: Election, earlier: EarlierVote) -> str:
    if earlier.status is Status.VOID:
        return RERUN
    if earlier.status is Status.REVOTE:
        return FOLDERS[Stage.REVOTE]
    if earlier.status is Status.FURTHER_VOTE:
        return FOLDERS[Stage.FURTHER]
    return FOLDERS[Stage.FORMAL] if election.preliminary else ""


Prepared = tuple[Contest, list[Message]]


def _rerun(election: Election, previous: Previous, book: RuleBook, contest: Contest, earlier: EarlierVote) -> Prepared:
    following = _cleared(contest, candidates=still_standing(contest), withdrawn=None)
    own = contest_quorum(book, election, contest)
    if not own.holds:
        choice = say(
            "{office}：上次没有达到法定人数。另择日开会，有{need}名以上到会再选。", office=contest.office, need=own.need
        )
        return following, [choice]
    return following, [say("{office}：选举无效，由同一批选举人重新投票。", office=contest.office)]


def _revote(election: Election, previous: Previous, book: RuleBook, contest: Contest, earlier: EarlierVote) -> Prepared:
    standing = tuple(candidate for candidate in contest.candidates if earlier.key_of(candidate) in earlier.tied)
    printed = {earlier.key_of(candidate) for candidate in standing}
    written = tuple(person for key, person in earlier.tied.items() if key not in printed)
    following = _cleared(contest, seats=earlier.open_seats, candidates=(*standing, *written), writein_boxes=0)
    figures = {"office": contest.office, "names": tuple(candidate.name for candidate in following.candidates),
               "seats": earlier.open_seats}  # fmt: skip
    if election.preliminary:
        return following, [say("{office}：在得票相等的{names}中取{seats}名，得票多的列为正式候选人。", **figures)]
    return following, [
        say("{office}：在得票相等的{names}中选{seats}名，得票多的当选；是否仍须过半数，规定没有写明。", **figures)
    ]


def _further(
    election: Election, previous: Previous, book: RuleBook, contest: Contest, earlier: EarlierVote
) -> Prepared:
    margin = verify_margin(
        book,
        contest.kind,
        earlier.open_seats,
        0,
        office=contest.office,
        fixed=contest.fixed_margin,
        by_election=election.by_election,
    )
    standing = further_candidates(book, contest, earlier, margin)
    positions = min(contest.writein_boxes, earlier.open_seats)
    following = _cleared(contest, seats=earlier.open_seats, candidates=standing, writein_boxes=positions)
    return following, list(further_choices(election, book, contest, earlier, margin, len(standing)))


def _formal(election: Election, previous: Previous, book: RuleBook, contest: Contest, earlier: EarlierVote) -> Prepared:
    seats = earlier.formal_seats
    standing, leaders = tuple(earlier.members.values()), contest.leaders
    if election.method.ballot_order == "leaders-first":  # as on the first ballot, though none of them stood in a revote
        standing = as_approved(standing, printed_before(previous, contest.id))
        leaders = tuple(contest.heads or leaders) if earlier.before else leaders
    return _cleared(contest, seats=seats, candidates=standing, leaders=leaders), [
        say("{office}：预选产生的正式候选人{count}名，应选{seats}名。", office=contest.office,
            count=len(earlier.members), seats=seats),
        *([say("{office}：减少名额的决定，到正式选举计票时再写一次 reduce_seats。", office=contest.office)]
          if contest.reduce_seats else []),
    ]  # fmt: skip


_PREPARE = {
    RERUN: _rerun,
    FOLDERS[Stage.REVOTE]: _revote,
    FOLDERS[Stage.FURTHER]: _further,
    FOLDERS[Stage.FORMAL]: _formal,
}


def _plenaries(election: Election, previous: Previous, finished: Previous | None) -> Iterator[NextElection]:
    """Yield the first plenaries of the bodies that are complete, the discipline committee's first (R5).

    The Party committee's waits for that. A by-election adds to a committee that has had its own.
    """
    if election.preliminary or election.by_election:
        return
    waits = unfinished_discipline_committee(election, previous, finished) is not None
    for kind in (Kind.JW,) if waits else (Kind.JW, Kind.DW):
        folder, body = PLENARIES[kind]
        for contest in election.contests:
            earlier = previous.contests.get(contest.id)
            if contest.kind is kind and earlier and earlier.status is Status.COMPLETE and len(earlier.members) > 1:
                approved = printed_before(previous, contest.id)
                contests, choices = posts_to_fill(rule_book(election), contest, earlier, body, approved)
                members = len(earlier.members)
                yield NextElection(
                    folder, Stage.PLENARY, members, members, tuple(contests), tuple(choices), "given", contest.id
                )


def _cleared(contest: Contest, **changes: Any) -> Contest:
    """Return a contest as it stands before its ballots are issued.

    Posts that nobody on the list stands for are no longer among its `leaders`; those the plenary fills stay in `heads`.
    """
    cleared = replace(contest, printed=None, spoiled=None, issued=None, collected=None, reduce_seats=None)
    printed = {candidate.key for candidate in contest.candidates}
    said = ((text, normalise(text)) for text in contest.ineligible)  # those not printed may be written in again
    unfit = tuple(
        text
        for text, name in said
        if name.key not in printed or is_anothers_note(name.key, name.note, contest.candidates)
    )
    following = replace(cleared, ineligible=unfit, **changes)
    leaders = tuple(
        post
        for post in following.leaders
        if any(holds_office(candidate.post, post, contest.kind) for candidate in following.candidates)
    )
    return replace(following, leaders=leaders, heads=plenary_posts(contest))
