"""A count beside what was printed before it (与先前的文书对照): order of names, number present, settings."""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Iterator, Mapping
from contextlib import suppress
from operator import ne
from pathlib import Path
from typing import Any

from tally.ballots.by_hand.other_present import COUNT_HEADS, more_present
from tally.counting.canvass import Canvass, ContestResult
from tally.counting.positions import sorted_by_a_program
from tally.domain.election import Contest, Election
from tally.domain.message import Message, say
from tally.domain.problem import Problem, Severity, info, warning
from tally.records.printed.edited_ballots import edited_ballots
from tally.records.printed.paper_index import said_before, statements
from tally.records.printed.printed_order import last_order, orders_printed
from tally.records.questions.at_stake import Votes, concerned, votes_of
from tally.records.vote_chain import OUT

Printed = Mapping[str, Mapping[str, Any]]
_ORDERS = 8  # that are tried
_CHECKIN = "checkin.json"


def other_order_on_trial(canvass: Canvass) -> Iterator[Problem]:
    """Warn of a team's columns in another order than the first file's, which a trial takes for the ballot's (T219)."""
    for result in canvass.results:
        yield from _other_order(result, votes_of(result.count), {}) if result.count else ()


def other_readings(canvass: Canvass, record: Mapping[str, Any]) -> Iterator[Problem]:
    """Warn of columns in another order than the ballot's (T219), and of papers printed before the count that say
    another number present or other candidates (T869)."""
    out, present = canvass.election.folder / OUT, record["attendance"]["present"]
    printed = said_before(out)
    for result in canvass.results:
        if result.count is not None:
            votes = votes_of(result.count)
            yield from (one for one in _other_order(result, votes, printed) if not _names_moved(one.place, canvass))
            yield from _other_people(result.contest, printed)
            yield from _other_attendance(
                result, votes, {**printed, **_checked_in(out, present, record)}, canvass.election
            )


def unproven_order(canvass: Canvass) -> Iterator[Problem]:
    """Tell of deciding columns in an order that a count takes for that of a ballot printed elsewhere
    (T219, a remark). Those who count see the ballot; nothing in the folder shows that the headings follow it."""
    printed = said_before(canvass.election.folder / OUT)
    for result in canvass.results:
        if result.count is None or any(_by_position(result, votes := votes_of(result.count), printed)):
            continue
        listed = {f"{result.contest.id}.order": [who.name for who in result.contest.candidates]}
        for where, people in _by_position(result, votes, {**printed, "": listed}, tallies=not _by_votes(result)):
            found = say("表头姓名的顺序不是按设置排出的选票顺序；表头要是调换过，关系到{names}是否当选", names=people)
            yield info(
                "T219", where, found, say("看一张原票：姓名的顺序与表头相同，就没有问题；不同的，照票号对照几张")
            )


def _by_votes(result: ContestResult) -> bool:
    """Whether a tally sheet has its names as their votes fall or rise, its own or all: that explains their order."""
    lines = ((pile.lines, count) for pile in result.piles if not pile.seen for count in (pile.count, result.count))
    figures = ([count.candidates[who].approve for who in order] for order, count in lines if count)
    return any(sorted(votes) in (votes, votes[::-1]) for votes in figures)


def printed_as_listed(canvass: Canvass) -> Iterator[Message]:
    """Ask once whether ballots have the order of the list, or of an earlier printing, where the sheets have that of
    the settings and others would be elected. Whoever types by position does not see it, and no figure shows it."""
    printed = said_before(out := canvass.election.folder / OUT)
    for result in canvass.results:
        people = result.contest.candidates
        as_set = all(pile.columns and pile.lines == [*range(len(people))] for pile in result.piles)
        if not (result.count and as_set):
            continue
        votes = votes_of(result.count)
        for order, whose in (*edited_ballots(result.contest, out), *_other_printings(result.contest, printed)):
            meant = votes.copy()
            for at, who in enumerate(order):
                meant[who] = votes[at]
            if concerned(result, votes, meant):
                at = next(at for at, who in enumerate(order) if who != at)
                yield say(
                    "看一张{office}原票：第{nth}个姓名要是{name}，就没有问题；"
                    "要是{other}（{whose}），照位置录入就录错了人。",
                    office=result.contest.office,
                    nth=at + 1,
                    name=people[at].name,
                    other=people[order[at]].name,
                    whose=whose,
                )
                return


def _other_printings(contest: Contest, printed: Printed) -> Iterator[tuple[list[int], Message]]:
    """Yield the orders that the paper may have, but for that of the last printing, which is warned of (T219)."""
    names, key = [who.name for who in contest.candidates], f"{contest.id}.order"
    if not (last := last_order(printed.values(), contest.id, names)):
        yield sorted(range(len(names)), key=lambda who: contest.candidates[who].listed), say("名单的次序")
    for order in (one for one in orders_printed(printed.values(), key, names) if one != last):
        yield [*map(names.index, order)], say("先前打印过的次序")


def _by_position(
    result: ContestResult, votes: Votes, printed: Printed, *, tallies: bool = False
) -> Iterator[tuple[str, tuple[str, ...]]]:
    """Yield the first pile in another order, and whom it concerns if columns are read as the ballot was printed.

    Where it was not printed here, a sheet in an order of its own may well follow it: then only two of several that
    have changed places are asked about. So it is with tally sheets, which are mostly filled in by name, unless
    `tallies` are asked about too; but one is read as most others are where it differs from them. Names that a program
    has sorted may have left their figures. Where sheets of single ballots differ, any of them may follow the ballot.
    """
    names = [who.name for who in result.contest.candidates]
    on_paper = last_order(printed.values(), result.contest.id, names) if len({*names}) == len(names) else None
    known, ballot = bool(on_paper), [*map(names.index, on_paper)] if on_paper else [*range(len(names))]
    sheets = [tuple(sorted(range(len(pile.columns)), key=pile.columns.__getitem__)) for pile in result.piles]
    usual = next((sheet for sheet, times in Counter(sheets).items() if 2 * times > len(sheets)), ())
    if len(sheets) == 2 and (all(sheets) or all(pile.seen for pile in result.piles)):
        usual = (*ballot,) if (*ballot,) in sheets else sheets[0]
    typed = dict.fromkeys(sheet for pile, sheet in zip(result.piles, sheets, strict=True) if pile.seen and sheet)
    rivals = [*typed][:_ORDERS] if len(typed) > 1 and not known else []
    for right in dict.fromkeys((usual, *rivals)):
        other, where = votes.copy(), ""
        for pile, sheet in zip(result.piles, sheets, strict=True):
            odd = right not in ((), sheet) and not (pile.seen and known)
            order = right if odd else ballot if right == usual else sheet
            moved = sum(map(ne, sheet, order))
            by_machine = moved and sorted_by_a_program([names[at] for at in sheet])
            if moved and (odd or (known and (pile.seen or tallies)) or moved == 2 < len(names) - 1 or by_machine):
                where = where or pile.name
                for headed, meant in zip(sheet, order, strict=True):
                    other[meant] += pile.count.candidates[headed].approve - pile.count.candidates[meant].approve
        if people := concerned(result, votes, other) if where else ():
            yield where, people
            return


def _other_order(result: ContestResult, votes: Votes, printed: Printed) -> Iterator[Problem]:
    for where, people in _by_position(result, votes, printed):
        found = say("姓名的顺序与选票上或别的组的不同；要是照位置录的，关系到{names}是否当选", names=people)
        yield warning("T219", where, found, say("拿几张原票对照：照位置录的，改正表头；照姓名录的，不用改"))


def _names_moved(pile: str, canvass: Canvass) -> bool:
    """Whether reading a pile has warned already that its names do not go with what stands beside them (T219)."""
    warned = (one for one in canvass.remarks if one.code == "T219" and one.severity is Severity.WARNING)
    return any(one.place.startswith(f"{pile} › ") for one in warned)


def _other_people(contest: Contest, printed: Printed) -> Iterator[Problem]:
    """Yield a ballot that had somebody who is on the list no longer, or lacked somebody: all after him have moved."""
    names = {who.name for who in contest.candidates}
    for paper, said in printed.items():
        if isinstance(order := said.get(f"{contest.id}.order"), list) and len(order) != len(contest.candidates):
            values = {"printed": len(order), "names": (*sorted(names ^ {*map(str, order)}),)}
            found = say("打印的选票上有{printed}名候选人，与所计的名单不同：{names}", **values)
            remedy = say("对照发出的选票；退出的人留在名单上，写进 withdrawn；照位置录入的，核对有没有错位")
            yield warning("T869", f"{OUT}/{paper}", found, remedy)


def _checked_in(out: Path, present: int, record: Mapping[str, Any]) -> Printed:
    """Return how many the day's last check-in found present, unless one of its sittings had the number counted by."""
    with suppress(OSError, ValueError, LookupError, TypeError, RecursionError):
        kept = json.loads((out / _CHECKIN).read_bytes())
        found = [one["total"]["present"] for one in kept["sittings"] if one["when"][:10] == record["election"]["date"]]
        return {} if present in found else {_CHECKIN: {"present": found[-1]}}
    return {}


def _other_attendance(result: ContestResult, votes: Votes, printed: Printed, election: Election) -> Iterator[Problem]:
    present = election.attendance.present or 0
    for paper, said in printed.items():
        noted = said.get("present")
        if (
            isinstance(noted, int)
            and result.need == present // 2 + 1
            and concerned(result, votes, votes, noted // 2 + 1)
        ):
            found = say("这里写实到{noted}名，计票按{present}名，过半数的人不同", noted=noted, present=present)
            yield warning("T869", f"{OUT}/{paper}", found, COUNT_HEADS)
        elif isinstance(noted, int) and (more := more_present(noted, [*votes.values()], result.contest, election)):
            yield warning("T869", f"{OUT}/{paper}", more, COUNT_HEADS)


def other_settings(printed: Printed, record: Mapping[str, Any]) -> Iterator[Problem]:
    """Warn of a method or ballot that was printed with other settings than were counted by (T869)."""
    now = statements(record, "D4", None) if printed else {}
    for paper, said in printed.items():
        if changed := tuple(key for key in now if said.get(key) not in (None, now[key])):
            from tally.records.comparing.plain_words import setting_words

            offices = {one["id"]: one["office"] for one in record["contests"]}
            named = tuple(
                say("{setting}（{value}）", setting=setting_words(key, offices), value=key) for key in changed
            )
            found = say("打印以后改过 {settings}，计票按改过的", settings=named)
            yield warning(
                "T869", f"{OUT}/{paper}", found, say("对照大会通过的选举办法和发出的选票，核对 election.toml")
            )
            return
