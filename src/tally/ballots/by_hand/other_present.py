"""Another number of people present (实到) than is counted by, wherever it is written: whether it matters."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from tally.ballots.by_hand.cut_off import CutOff
from tally.domain.election import Contest, Election
from tally.domain.message import Message, say
from tally.rules.meeting import election_quorum
from tally.rules.rulebook import rule_book

COUNT_HEADS = say("对照签了字的清点人数报告单，核对 present")


def other_present(
    noted: int, votes: Sequence[int], contest: Contest, election: Election, *, signed: bool = False
) -> Message | None:
    """Return that others pass with the number `noted`, which may be of those who `signed` in, or that those who are
    `more_present` could elect others."""
    return others_pass(noted, votes, contest, election, signed=signed) or more_present(noted, votes, contest, election)


def others_pass(
    noted: int, votes: Sequence[int], contest: Contest, election: Election, *, signed: bool = False
) -> Message | None:
    """Return that others have a majority of the number `noted` than of the election's own."""
    present, cut_off = election.attendance.present, CutOff.of(election, contest)
    if present and cut_off.passing(votes, noted) != cut_off.passing(votes):
        if signed:
            return say("这里有{noted}人签到，计票按{present}名，过半数的人不同", noted=noted, present=present)
        return say("这里写实到{noted}名，计票按{present}名，过半数的人不同", noted=noted, present=present)
    return None


def more_present(noted: int, votes: Sequence[int], contest: Contest, election: Election) -> Message | None:
    """Return that more people are `noted`, whose ballots could elect others: `present` may be taken from the rows.

    What is written the day before has all who are entitled; any other number was counted by somebody.
    """
    present = election.attendance.present or noted
    if noted <= present or noted == election.attendance.entitled:
        return None
    raised = ([own + (noted - present) * (at == who) for at, own in enumerate(votes)] for who in range(len(votes)))
    if not any(CutOff.of(election, contest).concerned(votes, other) for other in raised):
        return None
    figures = {"noted": noted, "present": present}
    return say("照这里实到{noted}名，计票按{present}名；差的票要是投了而没有录入，当选的人可能不同", **figures)


def misses_the_quorum(entitled: int, present: int, election: Election) -> Message | None:
    """Return that two numbers noted together are no quorum, where the election's are one. One of the two is the
    election's own, and so they are the hall's, on whichever team's sheet they stand."""
    there = election.attendance
    if not election.title or (entitled == there.entitled) == (present == there.present) or present > entitled:
        return None
    book, noted = rule_book(election), replace(election, attendance=replace(there, entitled=entitled, present=present))
    if 2 * present <= entitled or election_quorum(book, noted).holds or not election_quorum(book, election).holds:
        return None  # less than half is a team's or a place's share
    return say(
        "表里写着应到{entitled}名、实到{present}名，不够法定人数；计票没有按它算", entitled=entitled, present=present
    )


def are_too_many_entitled(noted: int, present: int, election: Election) -> bool:
    """Whether a number of people entitled (应到) is above the election's, and the majority is taken of it, or more than
    a fifth of them would be absent."""
    entitled = (election.title and election.attendance.entitled) or present
    most = entitled if election.method.majority_base == "entitled" else max(entitled, present * 5 // 4)
    return most < noted <= 2 * entitled


def not_by_those_entitled(text: str) -> tuple[Message, Message]:
    """Return what is said of a text with such a number, and what to do."""
    found = say("表里写着“{text}”，计票没有按这个数算法定人数和过半数", text=text)
    return found, say("对照签了字的清点人数报告单，在 election.toml 把 entitled 照实写上")
