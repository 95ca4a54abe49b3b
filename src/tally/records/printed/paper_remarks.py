"""Warnings about papers printed before the vote, such as a ballot that still names somebody who has withdrawn."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from tally.domain.election import Contest, Election
from tally.domain.kinds import Stage
from tally.domain.message import say
from tally.domain.problem import Problem, place, warning
from tally.folder.candidates import DOUBTS
from tally.rules.book import RuleBook
from tally.rules.candidate_surplus import still_standing
from tally.rules.officers import officer_problems


def paper_remarks(book: RuleBook, election: Election) -> Mapping[str, tuple[Problem, ...]]:
    """Return the problems of each paper by its number.

    D5: a scrutineer or counter who is a candidate (T406). D20 (T280): a candidate of whom less is told than of others.
    D21 (T445): nobody has filled in the team whose structure the plan explains. D6 (T448): somebody withdrew,
    or may be no candidate (`DOUBTS`).
    """
    officers = tuple(problem for problem, _ in officer_problems(book, election.officers, election.contests))
    introductions = tuple(problem for contest in election.contests for problem in _unequal(contest))
    found, remedy = say("班子名单还没有填，说明里的班子结构空着"), say("在 roster.xlsx 的“班子”表填好拟任人选，再打印")
    explained = election.stage in (Stage.FORMAL, Stage.PRELIMINARY) and not election.team
    team = () if not explained else (warning("T445", "roster.xlsx › 班子", found, remedy),)
    ballots = tuple(problem for contest in election.contests for problem in _still_printed(contest))
    ballots += tuple(problem for problem in election.remarks if problem.code in DOUBTS)
    return {"D5": officers, "D6": ballots, "D20": introductions, "D21": team}


def _still_printed(contest: Contest) -> Iterator[Problem]:
    standing = still_standing(contest)
    if gone := tuple(candidate.name for candidate in contest.candidates if candidate not in standing):
        found = say("{names}已经退出，仍印在{office}的选票上", names=gone, office=contest.office)
        remedy = say("选票还没有印的，从候选人名单和 withdrawn 里都删去再印；已经印好的，不要删，投票前向大会说明")
        yield warning("T448", place("election.toml", contest.id, "withdrawn"), found, remedy, "M15")


def _unequal(contest: Contest) -> Iterator[Problem]:
    candidates = still_standing(contest)
    told = {key for candidate in candidates for key in candidate.introduction}
    short = tuple(candidate.name for candidate in candidates if candidate.introduction.keys() < told)
    if short:
        found = say("{office}候选人{names}的简介比别人少几项", office=contest.office, names=short)
        remedy = say("每名候选人写同样的几项；没有可写的，写“无”")
        yield warning("T280", place("candidates.xlsx", contest.office), found, remedy)
