"""Fewer ballots than people (票比人少), where nobody has said how many were issued.

A trial count takes its numbers from the rows, so that nothing else would ask; a real one is asked where it decides.
"""

from __future__ import annotations

from collections.abc import Iterator

from tally.counting.canvass import Canvass, ContestResult
from tally.counting.missing import numbers_left_out
from tally.domain.message import say
from tally.domain.problem import Problem, place, warning
from tally.folder.election import FILE
from tally.records.other_readings import concerned, votes_of


def is_of_a_folder(code: str, where: str) -> bool:
    """Tell whether a remark is about the numbers of ballots in an election file, which a trial count has not."""
    return code in ("T405", "T872") and where.startswith(FILE)


def short_on_trial(canvass: Canvass) -> Iterator[Problem]:
    """Warn of each contest that has fewer rows than people present or than another contest, or lacks 票号 (T872)."""
    present = canvass.election.attendance.present or 0
    for result in (result for result in canvass.results if result.piles):
        numbers = numbers_left_out(canvass.election, [pile.numbers for pile in result.piles], result.collected)
        figures = {"office": result.contest.office, "entered": result.collected, "present": present}
        if result.collected == present:
            found = say("{office}有{entered}张", **figures)
        elif result.contest.issued is None:
            found = say("{office}有{entered}张，实到却有{present}名", **figures)
        else:
            found = say("{office}有{entered}张，另一种选票却有{present}张", **figures)
        if numbers or result.collected < present:
            found = say("没有票号{numbers}；{more}", numbers=numbers, more=found) if numbers else found
            remedy = say("对照选票查找漏录的票，核对实到人数和收回张数")
            yield warning("T872", result.piles[0].name, found, remedy, "I1")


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


def _depending_on(result: ContestResult, present: int) -> tuple[str, ...]:
    if result.count is None or result.contest.issued is not None or result.need != present // 2 + 1:
        return ()
    votes = votes_of(result.count)
    return concerned(result, votes, votes, result.collected // 2 + 1)
