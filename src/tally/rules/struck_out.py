"""Who may not be elected, whatever the votes (不能当选的人): struck out before ranking (w9, W14–W17, M15)."""

from __future__ import annotations

from collections.abc import Mapping

from tally.domain.election import Contest, Election
from tally.domain.kinds import Stage
from tally.domain.message import Message, say
from tally.domain.people import Candidate
from tally.names.namesakes import keys_meant, may_be_among
from tally.names.normalise import name_key
from tally.rules.candidate_surplus import has_withdrawn, votes_count

DEPUTY = "代表"
ONLY_THE_TIED = say("再次投票只在得票相等的人中进行")
ALREADY = say("上一次投票已经当选")
NO_MEMBER = say("没有当选委员")
NOT_A_DEPUTY = say("不是代表")
FOUND_UNFIT = say("经核对没有被选举权")
WITHDREW = say("已退出，经决定得票不算数")
RULES = {
    str(ONLY_THE_TIED): "W6",
    str(ALREADY): "W8",
    str(NO_MEMBER): "W15",
    str(NOT_A_DEPUTY): "W16",
    str(WITHDREW): "M15",
}


def ineligible(election: Election, contest: Contest, key: int | str) -> Message | None:
    """Return why a name written in, or the candidate at a place, is struck out, None when it may be elected.

    A revote is among the tied only (W6); nobody is elected to one body twice; the secretaries come from the elected
    members (W15), 主席 and 副主席 from the deputies (W16); the roster says who has no right to stand (E1, E2).
    Without a roster every name may stand of whom people have not found the contrary.
    """
    if isinstance(key, int):
        return WITHDREW if votes_count(contest, contest.candidates[key].name) is False else None
    if election.stage is Stage.REVOTE:
        return ONLY_THE_TIED
    before = elected_before(election, contest)
    if key in before or (key != name_key(key) and key in keys_meant(who.name for who in before.values())):
        return ALREADY
    if contest.members is not None and key not in contest.members and not _is_the_member(key, contest.members):
        return NO_MEMBER
    if key in keys_meant(contest.ineligible):
        return WITHDREW if has_withdrawn(contest, key) else FOUND_UNFIT
    people = (election.roster or {}).get(key, ())
    reason = next((person.reason for person in people if person.reason), "")
    if reason:
        return say("{reason}", reason=reason)
    if contest.deputies_only and any(person.status != DEPUTY for person in people):
        return NOT_A_DEPUTY
    return None


def _is_the_member(key: str, members: Mapping[str, str]) -> bool:
    """Whether one of a roster's namesakes may be the only member of that name."""
    return name_key(key) in members and may_be_among(key, members.values())


def is_confirmed(election: Election, contest: Contest, key: str) -> bool:
    """Whether it is known that a name written in may be elected: by a roster, by the members who vote, or by people."""
    return election.roster is not None or contest.members is not None or key in keys_meant(contest.eligible)


def elected_before(election: Election, contest: Contest) -> dict[str, Candidate]:
    """Return who was elected to the body in the votes before this one, by key."""
    earlier = election.previous.contests.get(contest.id) if election.previous is not None else None
    return dict(earlier.members) if earlier is not None and same_body(election) else {}


def same_body(election: Election) -> bool:
    """The elected of a 预选 are formal candidates: the formal vote starts with every seat open."""
    assert election.previous is not None
    return not election.previous.preliminary or election.preliminary
