"""The register of delegates against the figures of their electing units (名册与各选举单位的数, DJ1, K13).

A unit's own result sheet is easily pasted whole, with those who lost.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from tally.before.counts import whole_number
from tally.before.register import Delegate
from tally.before.units import Unit
from tally.domain.election import Attendance
from tally.domain.message import Message, say
from tally.domain.problem import Problem, error, place, warning
from tally.rules.book import RuleBook
from tally.rules.meeting import quorum, quorum_problem


def against_their_units(
    units: Sequence[Unit], people: Sequence[Delegate], book: RuleBook, file: str
) -> Iterator[Problem]:
    """Yield T782 where a unit has more or fewer delegates than seats, T776 for figures that no election gives."""
    for unit in units:
        own, where = [who for who in people if who.unit == unit.name], place(file, unit.name)
        if (elected := sum(not who.ended for who in own)) > unit.seats:
            found = say("选出{elected}名，多于名额{allotted}名", elected=elected, allotted=unit.seats)
            yield error("T782", where, found, say("名册里只留当选的人；核对各人的选举单位"), "K13")
        elif people and len(own) < unit.seats:
            found = say("选出{elected}名，少于名额{allotted}名", elected=len(own), allotted=unit.seats)
            yield warning("T782", where, found, say("报告里说明空缺的名额"), "K13")
        for found in (*_of_the_meeting(unit, book), *_of_the_votes(unit, own, book)):
            yield warning("T776", where, found, say("对照这个单位的选举结果报告单"))


def _of_the_meeting(unit: Unit, book: RuleBook) -> Iterator[Message]:
    if unit.members and unit.candidates > unit.members:
        yield say("候选人{candidates}名，多于党员{members}名", candidates=unit.candidates, members=unit.members)
    if unit.entitled and unit.present is not None:
        held = quorum(book, Attendance(unit.entitled, unit.present))
        if not held.holds:
            yield quorum_problem(held).found


def _of_the_votes(unit: Unit, own: Sequence[Delegate], book: RuleBook) -> Iterator[Message]:
    """Where nobody says how many were present, it was the valid ballots at least, or else a quorum."""
    entitled = unit.entitled or unit.members
    least = unit.present or unit.valid or (quorum(book, Attendance(entitled, 0)).need if entitled else 0)
    most = unit.valid or unit.present or entitled
    votes = {who.name: figure for who in own if (figure := whole_number(who.votes)) is not None}
    if names := tuple(name for name, figure in votes.items() if least and 2 * figure <= least):
        yield say("{names}的得票不超过{least}人的半数，却在代表名册里", names=names, least=least)
    if names := tuple(name for name, figure in votes.items() if most and figure > most):
        yield say("{names}的得票多于{most}人", names=names, most=most)
