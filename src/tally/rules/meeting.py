"""Whether the meeting may vote and by how many a person is elected: quorum (法定人数) and majority (半数)."""

from __future__ import annotations

from dataclasses import replace

from tally.domain.election import Attendance, Contest, Election
from tally.domain.frozen import frozen
from tally.domain.kinds import Kind, Stage
from tally.domain.message import say
from tally.domain.problem import Problem, error, warning
from tally.rules.book import RuleBook
from tally.rules.share import Share


@frozen
class Quorum:
    """Whether enough take part: `part` of `whole` (their names in `of`), `need` the least that suffices.

    `need` and `share`, the part that the regulation asks for, are None where it asks for no quorum. `asked`: exactly
    that part is there, the regulation says more, and nobody has said yet whether it was accepted (Q2).
    """

    rule: str | None
    part: int
    whole: int
    part_name: str
    of: str
    need: int | None
    holds: bool
    arithmetic: str
    share: Share | None = None
    asked: bool = False

    def as_of(self, other: Quorum) -> bool:
        """Whether the same number is asked for as in another test, and the same people are there."""
        return (self.need, self.part) == (other.need, other.part)


@frozen
class Majority:
    """`base` names what is halved, `base_count` is its number, `need` the least approvals that elect."""

    base: str
    base_count: int
    need: int


def quorum(
    book: RuleBook,
    attendance: Attendance,
    kind: Kind = Kind.DW,
    voters: int | None = None,
    exact: bool | None = False,
) -> Quorum:
    """Test the quorum of a kind of election (Q1–Q6); `voters` are those who took part (Q5).

    `exact`: whether the very share was accepted where the book leaves that to people, None while nobody has said so.

    >>> from tally.rules.rulebook import load_rule_book
    >>> quorum(load_rule_book("jiceng-2020"), Attendance(entitled=152, present=148)).need
    122
    """
    rule = book.quorum(kind)
    if rule is None:
        return Quorum(None, attendance.present or 0, attendance.entitled, "present", "entitled", None, True, "")
    part = voters if rule.part == "voted" else attendance.present
    whole = attendance.everyone if rule.of == "all" and attendance.everyone is not None else attendance.entitled
    there = part or 0
    share, asked = rule.share, False
    if rule.exact == "ask" and exact is not False:
        reached = replace(share, strict=False)
        asked = exact is None and reached.holds(there, whole) and not share.holds(there, whole)
        share = reached if exact or asked else share
    return Quorum(
        rule=rule.rule,
        part=there,
        whole=whole,
        part_name=rule.part,
        of=rule.of,
        need=share.least(whole),
        holds=share.holds(there, whole),
        arithmetic=share.arithmetic(there, whole),
        share=share,
        asked=asked,
    )


def contest_quorum(book: RuleBook, election: Election, contest: Contest) -> Quorum:
    """Test the quorum of one contest: a local book may ask for more of one kind, and of that kind alone."""
    voters, _ = voted(contest, election.attendance)
    return quorum(book, election.attendance, contest.kind, voters, election.method.quorum_exact)


def election_quorum(book: RuleBook, election: Election) -> Quorum:
    """Test the quorum of an election, whose contests share one electorate: the least that lets it elect anybody."""
    tests = [contest_quorum(book, election, contest) for contest in election.contests]
    return min(tests or [quorum(book, election.attendance)], key=lambda test: (not test.holds, test.need or 0))


def without_quorum(book: RuleBook, election: Election) -> frozenset[str]:
    """Return the contests for which too few have come although others may be voted on: those alone are held again.

    Where nobody may be elected at all the meeting has no quorum, and there is nothing to count.
    """
    missed = {one.id for one in election.contests if not contest_quorum(book, election, one).holds}
    return frozenset(missed if len(missed) < len(election.contests) else ())


def exact_quorum_problem(result: Quorum) -> Problem:
    """Ask whether the very share was accepted (T446): the regulation says more, official answers called it enough."""
    numbers = {"present": result.part, "entitled": result.whole}
    found = say("实到{present}名，恰为应到{entitled}名的法定份额；条例写的是“超过”", **numbers)
    remedy = say("由大会主席团（上级）决定：算达到的，在 [method] 写 quorum_exact = true；不算的，写 false，择日开会")
    return warning("T446", "election.toml › method.quorum_exact", found, remedy, result.rule)


def quorum_problem(result: Quorum) -> Problem:
    """Return the problem that a missed quorum is; it cannot be waived."""
    if result.part_name == "voted":
        found = say(
            "参加投票{part}名，未达到全体选民{whole}名的法定数{need}名：{arithmetic}",
            part=result.part,
            whole=result.whole,
            need=result.need,
            arithmetic=result.arithmetic,
        )
        remedy = say("选举无效；核对参加投票的人数（含委托和流动票箱），或重新组织投票")
    else:
        found = say(
            "实到{present}名，未达到法定人数{need}名（应到{entitled}名）：{arithmetic}",
            present=result.part,
            need=result.need,
            entitled=result.whole,
            arithmetic=result.arithmetic,
        )
        remedy = say("会议不能进行选举；核对到会人数，或择日开会")
    return error("T404", f"election.toml › attendance.{result.part_name}", found, remedy, result.rule)


def voted(contest: Contest, attendance: Attendance) -> tuple[int, str]:
    """Return the number of people who voted (投票人数 V) and where it comes from: given, issued or present."""
    if attendance.voted is not None:
        return attendance.voted, "given"
    present = attendance.present if attendance.present is not None else attendance.entitled
    if contest.issued is None:
        return present, "present"
    return (contest.issued, "issued") if contest.issued <= present else (present, "present")


def turnout_is_known(election: Election) -> bool:
    """Whether the file tells how many took part: in person, at the boxes or by the ballots issued (Q5, W3)."""
    there = election.attendance
    told = there.voted is not None or there.present is not None
    return told or all(contest.issued is not None for contest in election.contests)


def turnout_problem(election: Election) -> Problem | None:
    """Refuse a count when nothing tells how many took part: all voters are not those who voted (W3)."""
    if turnout_is_known(election):
        return None
    return error(
        "T104",
        "election.toml › attendance.voted",
        say("缺少“voted”（参加投票人数）"),
        say("补上：voted = 参加投票人数（含委托投票和流动票箱）；或在每一节 [[contest]] 写 issued"),
        "W3",
    )


def majority(book: RuleBook, election: Election, contest: Contest, collected: int) -> Majority:
    """Return the bar of one contest (W1–W4): the adopted base, halved, plus one.

    In a further vote the bar of the book for it (W10–W12), where it has one: a third of the ballots `collected`.
    """
    further = book.further.get(contest.kind) if election.stage is Stage.FURTHER else None
    rule = further or book.majority(contest.kind)
    base = (election.method.majority_base if further is None else None) or rule.of
    attendance = election.attendance
    counts = {
        "present": attendance.present,
        "entitled": attendance.entitled,
        "voted": voted(contest, attendance)[0],
        "all": attendance.everyone,
        "collected": collected,
    }
    base_count = counts[base]
    if base_count is None:
        raise ValueError(f"the majority base {base} has no number")
    return Majority(base, base_count, rule.share.least(base_count))


def issue_problem(contest: Contest, attendance: Attendance) -> Problem | None:
    """Say when ballots issued and electors present differ, or more are said to have voted (I5)."""
    if contest.issued is not None and (attendance.voted or 0) > contest.issued:
        figures = {"office": contest.office, "issued": contest.issued, "voted": attendance.voted}
        found = say("{office}只发出选票{issued}张，参加投票的却写着{voted}名；过半数按这个人数算", **figures)
        remedy = say("核对 voted：是领了选票的人数，委托别人投票的已在其中，不再另加")
        return warning("T405", f"election.toml › {contest.id}", found, remedy, "I5")
    if contest.issued is None or attendance.present is None or contest.issued == attendance.present:
        return None
    return warning(
        "T405",
        f"election.toml › {contest.id}",
        say(
            "{office}发出选票{issued}张，实到{present}名，两数不等",
            office=contest.office,
            issued=contest.issued,
            present=attendance.present,
        ),
        say("核对发票人数；原因写入选举情况报告"),
        "I5",
    )
