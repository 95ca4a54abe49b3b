"""Two entries compared, contest by contest: single ballots with single ballots, a team's figures with its figures."""

from __future__ import annotations

from collections.abc import Iterator

from tally.ballots.ballot_columns import NUMBER_HEADING
from tally.domain.election import Contest, Election
from tally.domain.frozen import frozen
from tally.domain.message import Message, say
from tally.domain.problem import Problem, error, place, refuse
from tally.double_entry.difference import Found
from tally.double_entry.entry import Entry
from tally.double_entry.pile_order import by_teams, in_one_order
from tally.double_entry.reconcile import Matched, matched_ballots
from tally.double_entry.team_entry import MatchedTeams, matched_teams

AnyMatched = Matched | MatchedTeams


@frozen
class Comparison:
    """Both entries and what each contest in them comes to; one with ballots and with tally sheets comes twice."""

    entries: tuple[Entry, Entry]
    matched: tuple[AnyMatched, ...]

    @property
    def differences(self) -> list[Found]:
        """Return every difference, contest by contest."""
        return [difference for contest in self.matched for difference in contest.differences]

    @property
    def remarks(self) -> list[Found]:
        """Return where both typed another 备注, which changes no figure."""
        return [remark for contest in self.matched if isinstance(contest, Matched) for remark in contest.remarks]


def compare(election: Election, first: Entry, second: Entry) -> Comparison:
    """Compare two entries of the same ballots.

    Raises `Problems`: T358 a contest that only one entry holds, T617 single ballots in one entry and a team's figures
    in the other.
    """
    entries = first, second
    refuse(problem for contest in election.contests for problem in _of_one_kind(contest, *entries))
    return Comparison(
        entries, tuple(matched for contest in election.contests for matched in _matched(contest, *entries))
    )


def _matched(contest: Contest, first: Entry, second: Entry) -> Iterator[AnyMatched]:
    if first.batches.get(contest.id):
        yield _in_the_best_order(contest, first, second)
    if first.tallied.get(contest.id):
        orders = ((first, second), in_one_order(first, second))  # sheets that name no team are paired as they lie
        tried = (matched_teams(contest, a.tallied[contest.id], b.tallied[contest.id]) for a, b in orders)
        yield min(tried, key=lambda one: len(one.differences))


def _in_the_best_order(contest: Contest, first: Entry, second: Entry) -> Matched:
    """Match the piles as they lie, or else as they belong together. A ballot beside a stranger shows differences that
    are none, and hides a slip wherever the stranger has the same sign."""
    tried = [matched_ballots(contest, first, second)]
    if tried[0].differences and any(entry.batches[contest.id][1:] for entry in (first, second)):
        tried.append(matched_ballots(contest, *in_one_order(first, second)))
        tried.append(matched_ballots(contest, by_teams(first), by_teams(second)))
    return min(
        tried, key=lambda one: (sum(found.column != NUMBER_HEADING for found in one.differences), len(one.differences))
    )


def _of_one_kind(contest: Contest, first: Entry, second: Entry) -> Iterator[Problem]:
    kinds = [(bool(entry.batches.get(contest.id)), bool(entry.tallied.get(contest.id))) for entry in (first, second)]
    if kinds[0] == kinds[1]:
        return
    where = place("election.toml", contest.id)
    if any(kinds[0]) and any(kinds[1]):
        a, b = (_kind_words(*kind) for kind in kinds)
        found = say("{office}：甲录入是{a}，乙录入是{b}，不能比较", office=contest.office, a=a, b=b)
        yield error("T617", where, found, say("两份录入要用同一种形式"))
    else:
        which = say("乙录入") if any(kinds[0]) else say("甲录入")
        found = say("{which}里没有{office}的选票", which=which, office=contest.office)
        yield error("T358", where, found, say("两份录入应包含同样的选票类别"))


def _kind_words(ballots: bool, teams: bool) -> Message:
    if ballots and teams:
        return say("逐票录入和计票单")
    return say("逐票录入") if ballots else say("计票单")
