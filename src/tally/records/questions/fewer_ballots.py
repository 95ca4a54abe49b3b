"""Fewer ballots than people (票比人少): they stayed away, kept their ballots, or were not typed.

A trial count takes its numbers from the rows, so that nothing else would ask; a real one is asked where it decides.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from dataclasses import replace

from tally.counting.canvass import Canvass, ContestResult, Pile
from tally.counting.seemingly_missing import numbers_left_out, typed_by_both
from tally.domain.message import Message, say
from tally.domain.problem import Problem, place, warning
from tally.domain.remedies import LOOK_FOR_THE_MISSING, MORE_THAN_ISSUED
from tally.folder.election import FILE
from tally.records.questions.at_stake import concerned, decided_by, placed, votes_of
from tally.rules.meeting import contest_quorum, election_quorum, voted
from tally.rules.rulebook import rule_book

_ONE_MORE_IN = 20


def is_of_a_folder(code: str, where: str) -> bool:
    """Tell whether a remark is about the numbers of ballots in an election file, which a trial count has not."""
    return code in ("T405", "T872") and where.startswith(FILE)


def short_on_trial(canvass: Canvass) -> Iterator[Problem]:
    """Warn of each contest that has fewer rows than people present or than another contest, lacks 票号 or has some
    in two teams (T872)."""
    present = canvass.election.attendance.present or 0
    for result in (result for result in canvass.results if result.piles):
        numbers = numbers_left_out(canvass.election, [pile.numbers for pile in result.piles], result.collected)
        yield from typed_by_both(result.contest, [pile.numbers for pile in result.piles], result.piles[-1].name)
        figures = {"office": result.contest.office, "entered": result.collected, "present": present}
        if result.collected == present:
            found = say("{office}有{entered}张", **figures)
        elif result.contest.issued is None:
            found = say("{office}有{entered}张，实到却有{present}名", **figures)
        else:
            found = say("{office}有{entered}张，另一种选票却有{present}张", **figures)
        if numbers or result.collected < present:
            found = say("没有票号{numbers}；{more}", numbers=numbers, more=found) if numbers else found
            own = (pile for pile in result.piles if numbers and _lacking(canvass, pile) == numbers)
            yield warning("T872", next(own, result.piles[0]).name, found, LOOK_FOR_THE_MISSING, "I1")


def _lacking(canvass: Canvass, pile: Pile) -> tuple[str | Message, ...]:
    return numbers_left_out(canvass.election, [pile.numbers], pile.count.ballots)


def short_of_people(canvass: Canvass) -> Iterator[Problem]:
    """Warn where others would be elected if no more people were present than ballots were collected (T405)."""
    present = canvass.election.attendance.present or 0
    for result in canvass.results if canvass.election.attendance.voted is None else ():
        if names := _depending_on(result, present):
            found = say(
                "实到{present}名，{office}只收回{collected}张；按哪个数算过半数，关系到{names}是否当选",
                present=present,
                office=result.contest.office,
                collected=result.collected,
                names=names,
            )
            remedy = say("对照清点人数报告单，核对 present；没有错的，写上发出的张数 issued")
            yield warning("T405", place(FILE, result.contest.id), found, remedy, "I5")


def too_few_for_a_quorum(canvass: Canvass) -> Iterator[Problem]:
    """Warn where the quorum holds by `present` and would not by the ballots (T405): `next` copies that number, and
    people go home between two votes."""
    election, book = canvass.election, rule_book(canvass.election)
    most = max((max(one.collected, one.contest.issued or 0) for one in canvass.results), default=0)
    by_ballots = replace(election, attendance=replace(election.attendance, present=most))
    if most and election_quorum(book, election).holds and not (test := election_quorum(book, by_ballots)).holds:
        figures = {"present": election.attendance.present, "count": most, "need": test.need}
        found = say("实到写的是{present}名，选票却只有{count}张；来的要是只有这些人，不够法定人数{need}名", **figures)
        remedy = say("宣布以前再清点一遍人数，照实改 present；确有人到会而没有投票的，不用改")
        yield warning("T405", place(FILE, "attendance.present"), found, remedy, "Q1")


def not_returned(canvass: Canvass) -> Iterator[Problem]:
    """Warn where the ballots that were issued and not collected could elect others (T872).

    Whoever takes the number collected from the rows hides every ballot that was not typed, whatever became of it; and
    a ballot that stuck in the box is found now or never.
    """
    told = {one.place for one in canvass.remarks if one.code == "T872"}
    for result in canvass.results:
        contest, where = result.contest, place(FILE, result.contest.id)
        lacking = (contest.issued or voted(contest, canvass.election.attendance)[0]) - result.collected
        if result.count is None or lacking <= 0 or where in told:
            continue
        votes = votes_of(result.count)
        if names := decided_by(result, votes, Counter(dict.fromkeys(votes, lacking)), singly=True):
            figures = {"office": contest.office, "count": lacking, "names": names}
            found = say("{office}比该收回的少{count}张；要是投了而没有录入，关系到{names}是否当选", **figures)
            remedy = say("再看一遍票箱、流动票箱和各组的票；收回张数是监票人清点的，不是录入的行数，就不用改")
            yield warning("T872", where, found, remedy, "I1")


def just_over_half(canvass: Canvass, *, trial: bool = False) -> Iterator[Problem]:
    """Warn of people who are elected only if nobody more was there than is said (T405).

    No ballot shows who came late, which blank ballots were left out, or of whom the meeting's method takes the half.
    A trial that takes the half of its rows knows of nobody absent: there a few more are supposed.
    """
    by_rows = trial and canvass.election.method.majority_base != "present"
    attendance = canvass.election.attendance
    for result in canvass.results if by_rows or canvass.election.method.majority_base in (None, "present") else ():
        base = result.collected if by_rows else attendance.present or 0
        most = base + base // _ONE_MORE_IN if by_rows else attendance.entitled or 0
        if result.count is None or result.need != base // 2 + 1:
            continue
        votes = votes_of(result.count)
        if names := concerned(result, votes, votes, most // 2 + 1):
            least = min(votes[who] for some in placed(result, votes, result.need) for who in some)
            figures = {"names": names, "base": base, "more": 2 * least - base}
            if by_rows:
                found = say("{names}按{base}张票才过半数；实到的人再多{more}名，就有人不过半数", **figures)
                remedy = say("空白票也要录入；写 --present 实到人数，再算一遍")
            else:
                found = say("{names}按实到{base}名过半数，按应到不过；实到再多{more}名，就有人不过半数", **figures)
                remedy = say(
                    "对照清点人数报告单核对 present，后到的也算；选举办法按应到算的，写 majority_base；没有错的不用改"
                )
            yield warning("T405", result.contest.office, found, remedy, "W2")


def _depending_on(result: ContestResult, present: int) -> tuple[str, ...]:
    if result.count is None or result.contest.issued is not None or result.need != present // 2 + 1:
        return ()
    votes = votes_of(result.count)
    return concerned(result, votes, votes, result.collected // 2 + 1)


def more_than_printed(canvass: Canvass) -> Iterator[Problem]:
    """Warn where more ballots were collected than were ever printed, and nobody said how many were issued (T872)."""
    for result in canvass.results:
        contest = result.contest
        if result.count and contest.printed is not None and result.collected > contest.printed:
            figures = {"office": contest.office, "count": result.collected, "printed": contest.printed}
            found = say("{office}计了{count}张，印制的却只有{printed}张", **figures)
            yield warning("T872", place(FILE, contest.id), found, MORE_THAN_ISSUED, "I1")


def fewer_entitled(canvass: Canvass) -> Iterator[Problem]:
    """Ask where others were entitled at the vote before, and that decides on the quorum or on a seat (T405)."""
    election, book = canvass.election, canvass.book
    previous, now = election.previous, election.attendance.entitled
    if not previous or not previous.votes or not (then := previous.votes[-1]["attendance"]["entitled"]):
        return
    as_before = replace(election, attendance=replace(election.attendance, entitled=then))
    where, remedy = place(FILE, "attendance.entitled"), say("有人离场只改实到（present），不改应到")
    results = [one for one in canvass.results if one.contest.id in previous.contests]
    if any(
        contest_quorum(book, election, one.contest).holds > contest_quorum(book, as_before, one.contest).holds
        for one in results
    ):
        found = say("应到上一次是{then}名，这一次是{now}名；照上一次的算，不够法定人数", then=then, now=now)
        yield warning("T405", where, found, remedy)
    for result in results:
        if result.count and result.majority.base == "entitled" and result.need == now // 2 + 1:
            votes = votes_of(result.count)
            if names := concerned(result, votes, votes, then // 2 + 1):
                figures = {"then": then, "now": now, "names": names}
                found = say("应到上一次是{then}名，这一次是{now}名；这关系到{names}是否当选", **figures)
                yield warning("T405", where, found, remedy)
