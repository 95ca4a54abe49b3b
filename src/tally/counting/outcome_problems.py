"""What people must look at or confirm once a contest is decided (计票结果的提醒)."""

from __future__ import annotations

from tally.domain.ballot import VoidReason
from tally.domain.count import Count
from tally.domain.election import Contest, Election
from tally.domain.legend import Mark
from tally.domain.message import say
from tally.domain.outcome import Outcome
from tally.domain.problem import Problem, error, place, warning
from tally.names.normalise import name_key
from tally.rules.book import RuleBook
from tally.rules.candidate_surplus import votes_count
from tally.rules.struck_out import is_confirmed


def outcome_problems(
    book: RuleBook, election: Election, contest: Contest, total: Count, outcome: Outcome
) -> list[Problem]:
    """Return all that is to be said of one contest's figures and decision.

    Warnings: T412 somebody written in, T444 somebody withdrawn is elected, T439 seats reduced to another number,
    T683 no name written in counts, T856 many overvotes. An error: T414 too few agreed to reduce the seats.
    """
    return [
        *_elected_write_ins(election, contest, total, outcome),
        *_elected_though_withdrawn(contest, outcome),
        *_reduction_problems(book, election, contest, outcome),
        *_none_written_in_counts(election, contest, total),
        *_many_overvotes(contest, total),
    ]


def _elected_write_ins(election: Election, contest: Contest, total: Count, outcome: Outcome) -> list[Problem]:
    return [
        warning(
            "T412",
            place("election.toml", contest.id),
            say("另选他人{name}过线当选，没有名册可核对其资格", name=total.spellings[key]),
            say(
                '核对有没有被选举权，在 [[contest]] 写 eligible = ["{name}"]（没有的写 ineligible），重新计票；'
                "核对以前不出公告和报告",
                name=total.spellings[key],
            ),
            "W14",
        )
        for key in outcome.elected
        if isinstance(key, str) and not is_confirmed(election, contest, key)
    ]


def _elected_though_withdrawn(contest: Contest, outcome: Outcome) -> list[Problem]:
    """Say who passed though they had left the list, as where the ballots were printed before (M15)."""
    elected = [contest.candidates[at] for at in outcome.elected if isinstance(at, int)]
    return [
        warning(
            "T444",
            place("election.toml", contest.id, "withdrawn"),
            say("{name}已经退出，仍得票过线，列在当选人中", name=candidate.name),
            say(
                '由主席团决定，在 [[contest]] 写明一项后重新计票：得票算数写 eligible = ["{name}"]；'
                "不算数写 ineligible，其余的人照得票排名。没有退出的，从 withdrawn 里删去",
                name=candidate.name,
            ),
            "M15",
        )
        for candidate in elected
        if votes_count(contest, candidate.name) is None
    ]


def _reduction_problems(book: RuleBook, election: Election, contest: Contest, outcome: Outcome) -> list[Problem]:
    """Refuse a consent of too few electors; say when a decision is for another number than are elected (W9)."""
    decision, share, present = contest.reduce_seats, book.reduce_by_electors, election.attendance.present
    if decision is None:
        return []
    if decision.to != len(outcome.elected):
        figures = {"office": contest.office, "to": decision.to, "elected": len(outcome.elected)}
        return [
            warning(
                "T439",
                place("election.toml", contest.id, "reduce_seats.to"),
                say("{office}写明名额减为{to}名，当选{elected}名，减少名额的决定没有采用", **figures),
                say("核对决定的人数；不再减少的，删去 reduce_seats"),
                "W9",
            )
        ]
    if decision.by != "electors" or share is None or present is None:
        return []
    votes = decision.votes or 0
    if share.holds(votes, present):
        return []
    return [
        error(
            "T414",
            place("election.toml", contest.id, "reduce_seats.votes"),
            say("同意减少名额的只有{votes}名：{arithmetic}", votes=votes, arithmetic=share.arithmetic(votes, present)),
            say("须经{need}名以上选举人同意，或由主席团决定；否则另行选举", need=share.least(present)),
            "W9",
        )
    ]


def _none_written_in_counts(election: Election, contest: Contest, total: Count) -> list[Problem]:
    """Say whose names are written in where not one of them counts on any ballot (w2, w4), nor may after a ruling: the
    signs beside them may not have been typed (T683)."""
    printed = {candidate.key for candidate in contest.candidates}
    names = [name for key, name in sorted(total.spellings.items()) if key not in printed]
    if not names or any(total.write_ins.values()) or total.doubt.ballots:
        return []
    found = say("{office}另选他人写有{names}，没有一票计入", office=contest.office, names=tuple(names))
    remedy = say("对照选票：姓名旁画有符号的，补录符号；没有画的、没有反对候选人的、写在无效票上的，本来不计")
    if election.method.legend.empty is Mark.APPROVE and election.method.writein_unmarked == "abstain":
        remedy = say(
            "赞成候选人不画符号，只写姓名的另选他人却按弃权计：核对 writein_unmarked 是不是照大会通过的选举办法抄的；"
            "没有反对候选人的、写在无效票上的，本来不计"
        )
    return [warning("T683", place("election.toml", contest.id), found, remedy, "w4")]


def _many_overvotes(contest: Contest, total: Count) -> list[Problem]:
    """Ask whether so many are to be elected as the file says (T856), where more than one ballot in ten chooses more:
    people who were told the number on the ballot itself hardly ever do."""
    void = total.invalid.get(VoidReason.OVERVOTE, 0)
    if void < 3 or 10 * void <= total.ballots:
        return []
    found = say(
        "{office}有{count}张票所选多于{seats}名，多得少见", office=contest.office, count=void, seats=contest.seats
    )
    remedy = say("对照选票上印的应选人数，核对 seats；没有写错的，对照选票核对这些票的录入")
    gone = {*map(name_key, contest.withdrawn or ())}
    if names := tuple(who.name for who in contest.candidates if who.key in gone):
        first = say("{names}已经退出，那一列的赞成也占名额：选票上没有印的，从名单和录入表里删去", names=names)
        remedy = say("{first}；{then}", first=first, then=remedy)
    return [warning("T856", place("election.toml", contest.id, "seats"), found, remedy, "b2")]
