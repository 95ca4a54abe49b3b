"""What a first plenary (第一次全体会议) owes to the congress: members elect, from among themselves (W15)."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

from tally.domain.election import Contest
from tally.domain.kinds import Kind, Stage
from tally.domain.message import say
from tally.domain.offices import body_of, holds_office
from tally.domain.outcome import Status
from tally.domain.people import Candidate
from tally.domain.previous import Previous
from tally.domain.problem import Problem, Severity, error, place, warning
from tally.names.namesakes import told_apart
from tally.names.normalise import normalise
from tally.rules.succession import STATUSES, untold_namesakes


def members_before(previous: Previous, contest: Contest) -> Mapping[str, str] | None:
    """Return those whom the vote before knows to be elected to a post's body, name by key; None unless it is one."""
    bodies = _bodies(previous, contest)
    if contest.kind is not Kind.ZW or len(bodies) != 1:
        return None
    names = {name: normalise(name) for name in bodies[0]}
    times = Counter(one.key for one in names.values())
    return {told_apart(one.key, one.note) if times[one.key] > 1 else one.key: name for name, one in names.items()}


def plenary_problems(previous: Previous | None, contests: Sequence[Contest], entitled: int | None) -> Iterator[Problem]:
    """Yield T463 for each candidate who was not elected to the body, and for a pool with other members than the vote
    before knows it to have; a warning where the members are unknown, or are not as many as are `entitled` to vote."""
    for contest in contests:
        if contest.members is not None:
            yield from (_no_member(contest, who) for who in contest.candidates if not _is_member(who, contest.members))
        if previous is not None and contest.kind is Kind.ZW:
            yield from _against(previous, contest)
    first = previous is not None and previous.stage is not Stage.PLENARY
    unfinished = [*_unfinished(previous, contests)] if previous and first else []
    yield from unfinished
    for contest in (one for one in contests if one.kind is Kind.ZW):
        yield from (
            *_named_for_another_post(contest, contests),
            *several_secretaries(contest.office, contest.seats, contest),
        )
        yield from (
            (*_which_namesake(previous, contest), *_more_deputies(previous, contest)) if previous and first else ()
        )
    sizes = {len(contest.members) for contest in contests if contest.members is not None}
    if sizes and entitled is not None and entitled not in sizes and not unfinished:
        found = say("应到写的是{entitled}名，当选的委员有{members}名", entitled=entitled, members=max(sizes))
        remedy = say("应到的是全体委员，请假的也在内；法定人数、过半数都由它和实到人数算出")
        yield warning("T463", place("election.toml", "attendance.entitled"), found, remedy, "Q3")


def _unfinished(previous: Previous, contests: Sequence[Contest]) -> Iterator[Problem]:
    """Warn where the committee that meets is not complete by its record: that was corrected after `next` (R5)."""
    kinds = {body_of(one.office, one.body) for one in contests if one.kind is Kind.ZW}
    for vote in previous.contests.values():
        if vote.kind in kinds - {None} and vote.status is not Status.COMPLETE:
            found = say(
                "照 {record}，{office}{status}",
                record=previous.record,
                office=vote.office,
                status=STATUSES[vote.status],
            )
            remedy = say("先选满委员：到那里运行 tally next；第一次全体会议在那以后")
            yield warning("T463", place("election.toml", "previous"), found, remedy, "R5")


def several_secretaries(post: str, seats: int, contest: Contest) -> Iterator[Problem]:
    """Warn of more than one 书记 (T456): the number comes from the list, into which a row may have been copied."""
    if seats > 1 and post.endswith("书记") and not post.endswith("副书记"):
        found = say("{post}要选{seats}名", post=post, seats=seats)
        remedy = say("一个委员会只有一名书记：核对名单里的“拟任职务”和 seats")
        yield warning("T456", place("election.toml", contest.id), found, remedy)


def _named_for_another_post(contest: Contest, contests: Sequence[Contest]) -> Iterator[Problem]:
    """Warn of a candidate whose 拟任职务 is another post on this ballot, and not this one: two lists changed places."""
    kind = body_of(contest.office, contest.body) or Kind.DW
    heads = [one for one in contests if one.office.endswith("书记")]
    for who in contest.candidates if contest in heads else ():
        posts = [one for one in heads if holds_office(who.post, one.office, kind)]
        if posts and contest not in posts:
            found = say(
                "{name}的拟任职务是“{post}”，却是{office}候选人", name=who.name, post=who.post, office=contest.office
            )
            remedy = say("名单放错了的，改正；另行提名的，不用改")
            yield warning("T279", place("election.toml", contest.id, "candidates"), found, remedy)


def _which_namesake(previous: Previous, contest: Contest) -> Iterator[Problem]:
    """Warn of a name that two had at the congress, where the list does not say which of them stands."""
    kind = body_of(contest.office, contest.body)
    for vote in (vote for vote in previous.contests.values() if kind in (None, vote.kind)):
        yield from (replace(one, severity=Severity.WARNING) for one in untold_namesakes(vote, contest))


def _more_deputies(previous: Previous, contest: Contest) -> Iterator[Problem]:
    """Warn of more 副书记 than the congress's record has; one is what it says where nobody has said."""
    kind = body_of(contest.office, contest.body)
    for body in previous.complete if contest.office.endswith("副书记") else ():
        if body["kind"] == kind and 1 < (planned := body.get("deputy_secretaries", 1)) < contest.seats:
            found = say("写的是{seats}名，大会的记录里是{planned}名", seats=contest.seats, planned=planned)
            yield warning("T456", place("election.toml", contest.id, "seats"), found, say("对照上级批复的职数"))


def _against(previous: Previous, contest: Contest) -> Iterator[Problem]:
    where, known = place("election.toml", contest.id, "pool"), _bodies(previous, contest)
    if contest.members is not None:
        if known and {*contest.members.values()} not in [{*names} for names in known]:
            found = say("这份记录里的委员，与 {record} 里当选的不同", record=previous.record)
            yield error("T463", where, found, say("写现在的记录；更正以前的、别的选举的不能用"), "W15")
    elif contest.pool is None:
        lost = [_no_member(contest, who) for who in contest.candidates if _lost(previous, who)]
        yield from lost or [replace(members_unknown(contest), severity=Severity.WARNING)]


def members_unknown(contest: Contest) -> Problem:
    """Return that nothing tells who may be elected to a post (T463)."""
    found = say("不知道委员是哪些人：候选人、另选的人是不是委员，没有核对")
    remedy = say("写上 pool：选出这个委员会的那份记录")
    return error("T463", place("election.toml", contest.id, "pool"), found, remedy, "W15")


def _bodies(previous: Previous, contest: Contest) -> list[list[str]]:
    """Return the members of each complete committee that a post may be of."""
    kinds = (kind,) if (kind := body_of(contest.office, contest.body)) else (Kind.DW, Kind.JW)
    return [[who["name"] for who in body["elected"]] for body in previous.complete if body["kind"] in kinds]


def _lost(previous: Previous, candidate: Candidate) -> bool:
    """Whether somebody stood in the vote before and is elected to no body: so much is known without any `pool`."""
    votes = previous.contests.values()
    elsewhere = {normalise(who["name"]).key for body in previous.complete for who in body["elected"]}
    return (
        any(vote.key_of(candidate) in vote.printed for vote in votes)
        and not any(vote.key_of(candidate) in vote.members for vote in votes)
        and normalise(candidate.name).key not in elsewhere
    )


def _no_member(contest: Contest, candidate: Candidate) -> Problem:
    found = say("{name}没有当选委员，不能作为{office}候选人", name=candidate.name, office=contest.office)
    remedy = say("{office}从新当选的委员中产生；另提候选人", office=contest.office)
    return error("T463", place("election.toml", contest.id, "candidates"), found, remedy, "W15")


def _is_member(candidate: Candidate, members: Mapping[str, str]) -> bool:
    """Whether a candidate is one of the members: by name, and by what tells namesakes apart where both say it."""
    bare, _, note = candidate.key.partition("（")
    told = candidate.distinction or note.removesuffix("）")
    same = [normalise(name).note for key, name in members.items() if key.partition("（")[0] == bare]
    return bool(same) and (not told or told in same or "" in same)
