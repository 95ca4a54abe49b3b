"""The day in five steps (今天): what is done, with its figures, and what comes next."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from tally.counting.canvass import void_before_counting
from tally.desk.announcement import last_record
from tally.desk.ballots_file import is_foreign, standing
from tally.desk.desk import FIRST, SECOND
from tally.desk.outdated import is_outdated
from tally.desk.scanned import open_boxes, scanned_ballots
from tally.documents.words.sentences import figure
from tally.domain.frozen import frozen
from tally.domain.message import NOTHING, Message, say
from tally.domain.problem import Problem, error
from tally.rules.candidate_surplus import contest_surplus, surplus_is_required
from tally.rules.meeting import election_quorum, without_quorum
from tally.rules.rulebook import rule_book

if TYPE_CHECKING:
    from tally.desk.desk import Desk
    from tally.domain.election import Contest, Election


FEW = 3  # ballots that are left when both typists may have passed over the same ones


@frozen
class Step:
    """One step: its name, whether it is done, its figures; what to do next in it, why, and on which page."""

    name: Message
    done: bool
    figures: Sequence[Message]
    page: str
    next: Message
    why: Message = NOTHING


def steps(desk: Desk) -> list[Step]:
    """Return the steps in their order; the first that is not done comes next."""
    election = desk.election()
    return [_attendance(election), _surplus(election), _ballots(election), _count(desk, election), _papers(desk)]


def _attendance(election: Election) -> Step:
    there = election.attendance
    figures = [say("应到{entitled}，实到{present}", entitled=there.entitled, present=figure(there.present))]
    done = there.present is not None and election_quorum(rule_book(election), election).holds
    why = say("清点有选举权的到会人数，够不够法定人数当场算出")
    return Step(say("到会"), done, figures, "present", say("填实到人数"), why)


def _surplus(election: Election) -> Step:
    book = rule_book(election)
    found = [(contest, contest_surplus(book, election, contest)) for contest in election.contests]
    figures = [
        say("{office}{candidates}选{seats}", office=contest.office, seats=one.seats, candidates=one.candidates)
        for contest, one in found
    ]
    done = all(one.holds or not surplus_is_required(book, election, contest) for contest, one in found)
    return Step(say("差额"), done, figures, "people", say("核对候选人"), say("候选人要比应选名额多出规定的差额"))


def _ballots(election: Election) -> Step:
    figures = [
        say("{office}收回{collected}", office=contest.office, collected=figure(contest.collected))
        for contest in election.contests
    ]
    void = void_before_counting(election)  # where too few came, nobody votes
    done = all(contest.collected is not None or contest.id in void for contest in election.contests)
    why = say("开箱后先由人清点张数，再录入")
    return Step(say("选票"), done, figures, "ballots", say("填发出和收回的张数"), why)


def _count(desk: Desk, election: Election) -> Step:
    """Typing comes first, then what the typists have otherwise, then the count, and doubts that it says matter."""
    void = void_before_counting(election)
    contests = [contest for contest in election.contests if contest.id not in void]
    record = last_record(desk.folder)
    done = bool(record) and not is_outdated(desk, record)
    if scanned := scanned_ballots(desk, election):
        contests = [contest for contest in contests if desk.typed(contest, FIRST).ballots]
    figures = [say("扫描读票")] if scanned else []
    figures += (
        say("{office}已录{typed}", office=contest.office, typed=len(desk.first_entry(contest).ballots))
        for contest in contests
    )
    if open_boxes(desk, election):
        why = say("扫描的选票上，机器没有读准的地方要由监票人看图认定")
        return Step(say("计票"), False, figures, "rulings", say("看图裁定"), why)
    elsewhere = is_foreign(desk.folder) and (bool(record) or not any(standing(desk, one) for one in contests))
    if not (done or elsewhere) and not all(_is_typed(desk, contest) for contest in contests):
        return Step(say("计票"), done, figures, *_typing(desk, contests))
    if any(desk.differing(contest) for contest in contests if desk.is_double(contest)):
        return Step(
            say("计票"), False, figures, "compare", say("核对两份录入"), say("有几张两人录得不同，照选票再录一次")
        )
    if done and any(contest["doubtful"]["could_change_result"] for contest in record["contests"]):
        why = say("有几张存疑，认定不同，当选的人可能不同；裁定以后再计一次票")
        return Step(say("计票"), False, figures, "rulings", say("裁定存疑选票"), why)
    why = say("按一下，核对扫描的张数，对上了就出结果") if scanned else say("选票录完了，按一下就出结果")
    return Step(say("计票"), done, figures, "count", say("计票"), why)


def _typing(desk: Desk, contests: Sequence[Contest]) -> tuple[str, Message, Message]:
    """Return where to go on while ballots are typed, what to do there, and why: who typed a ballot twice, or
    passed one over, has nothing left to type."""
    for contest in contests:
        typed = [len(desk.typed(contest, typist).ballots) for typist in (FIRST, SECOND)]
        if contest.collected is None or not desk.is_double(contest):
            continue
        values = {"office": contest.office, "typed": max(typed), "collected": contest.collected}
        finished = min(typed) >= contest.collected
        if desk.slipped(contest) or (finished and any(desk.missing(contest).values())):
            return "compare", say("核对两份录入"), say("{office}：有的选票只有一个人录了", office=contest.office)
        if finished and max(typed) > contest.collected:
            why = say(
                "{office}录了{typed}张，收回{collected}张。数错了的改过来；录重了的，到录入页找到它按两次 Delete",
                **values,
            )
            return "ballots", say("核对收回的张数"), why
        if typed[0] == typed[1] and contest.collected - FEW <= typed[0] < contest.collected:
            why = say(
                "{office}录了{typed}张，收回{collected}张。手里没有票了的：再数一遍；"
                "真漏了一张的，按 G 从中间一张对起，找出来录在最后",
                **values,
            )
            return "typing", say("录入选票"), why
    return "typing", say("录入选票"), say("两个人各录一遍，录得一样才算数")


def _papers(desk: Desk) -> Step:
    printed = any((desk.folder / "out").glob("*D1[12]*"))
    return Step(say("文书"), printed, [], "papers", say("打印、签字"), say("按签字、宣读的先后排好了"))


def _is_typed(desk: Desk, contest: Contest) -> bool:
    enough = all(len(desk.typed(contest, typist).ballots) == contest.collected for typist in (FIRST, SECOND))
    return enough and not any(desk.missing(contest).values())


def why_void(election: Election, contest: Contest) -> Problem | None:
    """Return T853, why no ballot of a contest is typed or read; None where they are."""
    if contest.id in without_quorum(rule_book(election), election):
        found = say("{office}选举没有达到法定人数，不用录入", office=contest.office)
        return error("T853", contest.office, found, say("核对到会人数；没有错的，择日重新选举"), "Q1")
    if contest.id not in void_before_counting(election):
        return None
    found = say("{office}收回的多于投票人数，选举无效，不用录入", office=contest.office)
    return error("T853", contest.office, found, say("核对收回的张数；没有错的，重新投票"), "V1")
