"""Questions that follow from the counted files alone and bear on who is elected: for counters and for who verifies."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import chain, islice
from typing import Any

from tally.counting.canvass import Canvass
from tally.counting.strangers import empty_columns, misspelt_candidates
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.folder.candidate_notes import puts_in_doubt
from tally.folder.roster import PARTY_STATUSES, ROSTER
from tally.names.normalise import name_key
from tally.records.questions.at_stake import is_told
from tally.records.questions.bundles import bundles
from tally.records.questions.deciding_runs import deciding_runs
from tally.records.questions.fewer_ballots import (
    just_over_half,
    more_than_printed,
    not_returned,
    short_of_people,
    short_on_trial,
)
from tally.records.questions.like_piles import like_piles
from tally.records.questions.other_columns import other_columns
from tally.records.questions.other_readings import other_order_on_trial, other_readings
from tally.records.questions.split_votes import split_votes
from tally.records.questions.two_of_a_name import two_of_a_name
from tally.records.questions.unlike_piles import too_few_approvals, unlike_piles
from tally.records.questions.unsettled_figures import lines_again, unsettled_figures
from tally.records.questions.withheld_approvals import lone_abstentions, seats_unused, short_ballots, withheld_approvals
from tally.rules.candidate_surplus import votes_count
from tally.rules.struck_out import is_confirmed

_PROBATION = range(12)  # months in the Party


def about_the_elected(canvass: Canvass, record: Mapping[str, Any], *, trial: bool = False) -> list[Problem]:
    """Ask where a likely slip in what was counted would mean that others are elected."""
    problems = [*like_piles(canvass), *_noted_on_the_roster(canvass), *misspelt_candidates(canvass)]
    problems += (*withheld_approvals(canvass), *unlike_piles(canvass), *seats_unused(canvass), *split_votes(record))
    problems += (*just_over_half(canvass, trial=trial), *_withdrawn_elsewhere(canvass), *unsettled_figures(canvass))
    problems += (
        *_own_deputy(canvass),
        *_tied_unconfirmed(canvass),
        *more_than_printed(canvass),
        *two_of_a_name(canvass),
    )
    # From the most telling to the least: each is silent where one before it has named a slip.
    for ask in (deciding_runs, too_few_approvals, _of_teams, other_columns, short_ballots, lone_abstentions):
        problems += ask(canvass, tuple(problems))
    problems += lines_again(canvass, tuple(problems))
    problems += bundles(canvass, tuple(problems), trial=trial)
    if trial:
        return [*problems, *short_on_trial(canvass), *empty_columns(canvass), *other_order_on_trial(canvass)]
    return [*problems, *short_of_people(canvass), *not_returned(canvass), *other_readings(canvass, record)]


def _of_teams(canvass: Canvass, said: Sequence[Problem]) -> list[Problem]:
    """Ask of the teams that a column names what is asked of teams' files, where their sheet showed nothing."""
    named = [pile for result in canvass.results for pile in result.piles if len(pile.teams) > 1]
    if all(is_told(pile, canvass, said) for pile in named):
        return []
    results = (
        replace(one, piles=tuple(team for pile in one.piles for team in pile.teams.values() or (pile,)))
        for one in canvass.results
    )
    teams = replace(canvass, results=tuple(results))
    asked = chain(like_piles(teams), unlike_piles(teams), too_few_approvals(teams, said), other_columns(teams, said))
    return [*islice((one for one in asked if one not in said), 1)]


def _noted_on_the_roster(canvass: Canvass) -> Iterator[Problem]:
    """Show what the roster notes of somebody who is elected, where no rule reads it, and where it does not say that he
    is a full member as it does of the rest (T279)."""
    elected = {
        result.contest.candidates[who].key if isinstance(who, int) else who
        for result in canvass.results
        for who in result.outcome.elected
    }
    people = canvass.election.people or ()
    full = sum(person.status == PARTY_STATUSES[0] for person in people)
    for person in (person for person in people if person.key in elected):
        if not person.status and (2 * full > len(people) or person.party_age in _PROBATION):
            found = say("{name}当选；名册里没有写这个人的身份，是照正式党员算的", name=person.name)
            yield warning("T279", ROSTER, found, say("核对以后填上“身份”，再计票"))
        elif note := next(filter(puts_in_doubt, person.notes), ""):
            found = say("{name}当选；名册里这一行还写着“{note}”，没有读入", name=person.name, note=note[:20])
            remedy = say("关系到被选举权的，写进“身份”或“处分或措施”一列，再计票；无关的，不用改")
            yield warning("T279", ROSTER, found, remedy)


def _withdrawn_elsewhere(canvass: Canvass) -> Iterator[Problem]:
    """Ask of somebody elected to one office who withdrew from another (T279): the line may stand under one alone."""
    gone = {name_key(name) for contest in canvass.election.contests for name in contest.withdrawn or ()}
    for result in canvass.results if gone else ():
        people = (result.contest.candidates[who] for who in result.outcome.elected if isinstance(who, int))
        for who in (who for who in people if who.key in gone - {*map(name_key, result.contest.withdrawn or ())}):
            found = say("{name}退出了另一种选举，却当选{office}", name=who.name, office=result.contest.office)
            yield warning("T279", result.contest.office, found, say("退出的，写 withdrawn，再计票；没有退出的，不用改"))


def _tied_unconfirmed(canvass: Canvass) -> Iterator[Problem]:
    """Ask of somebody tied who has withdrawn, or is written in and unknown (T279): the revote prints the name, and then
    nothing asks any more."""
    for result in canvass.results:
        contest, gone = result.contest, {*map(name_key, result.contest.withdrawn or ())}
        for who in result.outcome.tied:
            name = contest.candidates[who].name if isinstance(who, int) else who
            if isinstance(who, str) and not is_confirmed(canvass.election, contest, who):
                found = say("另选他人{name}票数相等，要再次投票，没有名册可核对其资格", name=name)
            elif name_key(name) in gone and votes_count(contest, name) is None:
                found = say("{name}已经退出，却因票数相等列入再次投票", name=name)
            else:
                continue
            remedy = say(
                '再次投票以前核对：可以当选的写 eligible = ["{name}"]，不可以的写 ineligible，重新计票', name=name
            )
            yield warning("T279", contest.office, found, remedy)


def _own_deputy(canvass: Canvass) -> Iterator[Problem]:
    """Ask of somebody who is elected to a post and as its deputy (T279)."""
    elected = {
        one.contest.office: {
            one.contest.candidates[who].key if isinstance(who, int) else who for who in one.outcome.elected
        }
        for one in canvass.results
    }
    for deputy in (office for office in elected if "副" in office):
        office = deputy.replace("副", "")
        if both := tuple(sorted(elected[deputy] & elected.get(office, set()))):
            found = say("{names}既当选{office}，又当选{deputy}", names=both, office=office, deputy=deputy)
            yield warning("T279", deputy, found, say("宣布以前，请示上级怎样处理"))
