"""The canvass (计票): every contest's figures, tested and decided; nothing leaves that breaks an identity."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import field, replace

from tally.ballots.notes.unused import Unused
from tally.counting.decide import could_change, decide, void
from tally.counting.entered import Entered
from tally.counting.identities import identity_problems
from tally.counting.kernel import count
from tally.counting.missing import a_digit_lost, further_numbers, lacking_alike, number_problem, said_above
from tally.counting.outcome_problems import outcome_problems
from tally.counting.patterns import Beside
from tally.counting.seemingly_missing import skipped_numbers
from tally.counting.seen_numbers import Numbers
from tally.counting.slips.exchanged import exchange_problems
from tally.counting.slips.why_withheld import Withheld
from tally.counting.stages import need_of, places_of, with_plenary
from tally.domain.ballot import Marks
from tally.domain.count import AnyPile, Count, Summed, Tallied
from tally.domain.election import Contest, Election
from tally.domain.frozen import frozen
from tally.domain.message import say
from tally.domain.outcome import TO_CONFIRM, Outcome, Ranked, Status
from tally.domain.problem import Problem, place, refuse, warning
from tally.rules.book import RuleBook
from tally.rules.candidate_surplus import Surplus, contest_surplus
from tally.rules.checks.run import stands_against_counting
from tally.rules.meeting import (
    Majority,
    Quorum,
    election_quorum,
    issue_problem,
    majority,
    turnout_problem,
    voted,
    without_quorum,
)
from tally.rules.rulebook import rule_book
from tally.rules.struck_out import ineligible

# Or two piles may be one, a bare quorum was not accepted yet, signs may mean the contrary or be lost, or the file may
# say another number of seats than the ballots.
FOR_PEOPLE = TO_CONFIRM | {"T322", "T446", "T510", "T855", "T856"}


@frozen
class Pile:
    """A pile and its own count; `seen` is whether its single ballots were, and not only its figures. `numbers` are its
    票号 where they are known."""

    name: str
    count: Count
    seen: bool = True
    numbers: Numbers = field(default_factory=Numbers, compare=False)
    withheld: tuple[Withheld, ...] = field(default=(), compare=False)
    columns: tuple[int, ...] = field(default=(), compare=False)  # where each candidate stands in its sheet
    full: int | None = field(default=None, compare=False)  # ballots that choose as many as there are seats, or more
    teams: Mapping[str, Pile] = field(default_factory=dict, compare=False)  # its parts, as a column 组别 names them
    marks: Marks | None = field(default=None, compare=False)  # of its first ballots
    summed: Summed = field(default_factory=dict, compare=False)
    stretches: tuple[Pile, ...] = field(default=(), compare=False)  # its parts, where only borders show them
    by_number: Marks | None = field(default=None, compare=False)  # `marks` by 票号, where its rows stand otherwise
    written: Beside = field(default=frozenset(), compare=False)  # the names on the ballots of `marks`

    @property
    def lines(self) -> list[int]:
        """The candidates, by index, as they stand in its sheet; as on the ballot where that is not known."""
        return sorted(range(len(self.count.candidates)), key=lambda who: self.columns[who] if self.columns else who)


@frozen
class ContestResult:
    """One contest: the bar, the figures (None when the vote is void) and the decision.

    `need` is the least approvals that elect in this stage, None where more votes win; `places` how many are chosen.
    """

    contest: Contest
    margin: Surplus
    margin_waived: bool
    voted: int
    voted_from: str
    collected: int
    collected_from: str
    majority: Majority
    need: int | None
    places: int
    count: Count | None
    piles: tuple[Pile, ...]
    outcome: Outcome
    could_change: bool = False
    struck_out: frozenset[int | str] = frozenset()  # who has votes, and may not be elected

    @property
    def teams(self) -> tuple[Pile, ...]:
        """Its piles, each in its parts where a column 组别 names several."""
        return tuple(team for pile in self.piles for team in (pile.teams.values() if len(pile.teams) > 1 else (pile,)))


@frozen
class Canvass:
    """All contests of an election, with the quorum and everything people should know."""

    election: Election
    book: RuleBook
    quorum: Quorum
    results: tuple[ContestResult, ...]
    remarks: tuple[Problem, ...]
    unused: tuple[Unused, ...] = field(default=(), compare=False)  # of the ballot files; no record has it
    typed: Mapping[str, Sequence[AnyPile]] | None = field(default=None, compare=False)  # all ballots, if they were kept

    @property
    def needs_people(self) -> bool:
        """Whether somebody must act: a tie, a gap, a void contest, a doubt that matters, a write-in to confirm."""
        undecided = any(result.outcome.status is not Status.COMPLETE or result.could_change for result in self.results)
        return undecided or any(problem.code in FOR_PEOPLE for problem in self.remarks)


def preconditions(election: Election) -> tuple[Problem, ...]:
    """Return what stands against counting before a ballot is looked at: quorum, margin, officers, issue."""
    problems = list(stands_against_counting(election, rule_book(election)))
    unknown = turnout_problem(election)
    if unknown is not None:
        problems.append(unknown)
    for contest in election.contests:
        difference = issue_problem(contest, election.attendance)
        if difference is not None:
            problems.append(difference)
    return tuple(problems)


def void_before_counting(election: Election) -> frozenset[str]:
    """Return the contests of which no ballot is read: too few came for them alone (Q1–Q6), or more ballots were
    collected than people voted (V1)."""
    return without_quorum(rule_book(election), election) | frozenset(
        contest.id
        for contest in election.contests
        if contest.collected is not None and contest.collected > _limit(election, contest)
    )


def canvass(election: Election, piles: Mapping[str, Sequence[AnyPile]], remarks: Iterable[Problem] = ()) -> Canvass:
    """Count and decide every contest.

    Raises `Problems`: T404 quorum, T403 margin, T501–T504 identities, T506 another number of ballots than collected,
    T507 than issued where nobody counted those collected.
    """
    counted = {
        contest.id: tuple(
            Pile(batch.name, count(batch, contest, election.method, election.roster), not isinstance(batch, Tallied))
            for batch in piles.get(contest.id, ())
        )
        for contest in election.contests
    }
    return canvass_counts(election, counted, remarks)


def canvass_counts(
    election: Election,
    piles: Mapping[str, Sequence[Pile]],
    remarks: Iterable[Problem] = (),
    unused: tuple[Unused, ...] = (),
) -> Canvass:
    """Decide every contest from the counts of its piles; see `canvass`."""
    book = rule_book(election)
    problems = [*remarks, *preconditions(election)]
    already_void, results = void_before_counting(election), []
    empty = {
        one.place for one in problems if one.code == "T872" and " › " not in one.place
    }  # given, and without a pile
    for contest in election.contests:
        counted = None if contest.id in already_void else tuple(piles.get(contest.id, ()))
        others = {pile.name.partition(" › ")[0] for key, own in piles.items() if key != contest.id for pile in own}
        result, found = _contest_result(election, book, contest, counted, unused, others | empty)
        problems += found
        results.append(result)
    said = refuse(a_digit_lost(said_above(lacking_alike(problems))))
    return Canvass(election, book, election_quorum(book, election), tuple(results), said, unused)


def _contest_result(
    election: Election,
    book: RuleBook,
    contest: Contest,
    piles: tuple[Pile, ...] | None,
    unused: Sequence[Unused],
    others: Collection[str],
) -> tuple[ContestResult, list[Problem]]:
    """Decide one contest; `piles` are None where its vote is void before a ballot is looked at."""
    margin = contest_surplus(book, election, contest)
    people, source = voted(contest, election.attendance)
    total = sum((pile.count for pile in piles or ()), Count.zero(contest.id, len(contest.candidates)))
    collected, collected_from = (total.ballots, "files") if contest.collected is None else (contest.collected, "given")
    bar = majority(book, election, contest, collected)
    need, places = need_of(book, election, bar), places_of(book, election, contest)
    problems = _limit_warning(election, contest, collected, people)
    result = ContestResult(
        contest=contest,
        margin=margin,
        margin_waived=election.waived(margin.rule, contest.id) is not None,
        voted=people,
        voted_from=source,
        collected=collected,
        collected_from=collected_from,
        majority=bar,
        need=need,
        places=places,
        count=None,
        piles=(),
        outcome=void(places),
    )
    if piles is None:
        return result, problems
    entered = [Entered(pile.name, pile.count.ballots, pile.numbers, (*pile.teams,)) for pile in piles]
    missing = number_problem(election, contest, entered, unused, others)
    if missing is not None:
        others_too = (one for one in problems if one.code != "T413")  # rows make no vote void
        return result, [*others_too, missing, *further_numbers(election, contest, entered, missing)]
    problems += skipped_numbers(election, contest, entered)
    problems += identity_problems(total, contest.seats, collected, [candidate.name for candidate in contest.candidates])
    standings = ranked_people(election, contest, total)
    outcome = with_plenary(_reduced(decide(standings, places, need), contest), election, contest)
    problems += outcome_problems(book, election, contest, total, outcome)
    problems += exchange_problems(contest, [(pile.name, pile.count) for pile in piles])
    changes = total.doubt
    most = _eligible(election, contest, changes.most)
    matters = could_change(standings, places, need, changes.least, most, changes.unnamed)
    struck = frozenset((*range(len(total.candidates)), *total.write_ins)) - {one.person for one in standings}
    return replace(result, count=total, piles=piles, outcome=outcome, could_change=matters, struck_out=struck), problems


def _limit(election: Election, contest: Contest) -> int:
    """Return how many ballots may be collected (V1), or as the method writes it the number issued (V2)."""
    people, _ = voted(contest, election.attendance)
    return contest.issued if election.method.valid_limit == "issued" and contest.issued is not None else people


def _limit_warning(election: Election, contest: Contest, collected: int, people: int) -> list[Problem]:
    """Say when the two readings of the limit part (V2)."""
    if contest.issued is None or (collected > people) == (collected > contest.issued):
        return []
    return [
        warning(
            "T413",
            place("election.toml", contest.id),
            say(
                "{office}收回{collected}张，投票{voted}人，发出{issued}张：按投票人数无效，按发出票数有效",
                office=contest.office,
                collected=collected,
                voted=people,
                issued=contest.issued,
            ),
            say(
                "本次按{limit}判定",
                limit=say("发出票数") if election.method.valid_limit == "issued" else say("投票人数"),
            ),
            "V2",
        )
    ]


def ranked_people(election: Election, contest: Contest, total: Count) -> list[Ranked]:
    """Return everybody who may be elected with their approvals: candidates, and names written in that may stand."""
    people = [Ranked(index, candidate.approve) for index, candidate in enumerate(total.candidates)]
    people += [Ranked(key, votes) for key, votes in sorted(total.write_ins.items())]
    return [one for one in people if ineligible(election, contest, one.person) is None]


def _eligible(election: Election, contest: Contest, votes: Mapping[int | str, int]) -> dict[int | str, int]:
    """Leave out those who may not be elected (w9, M15)."""
    return {key: number for key, number in votes.items() if ineligible(election, contest, key) is None}


def _reduced(outcome: Outcome, contest: Contest) -> Outcome:
    """Take a decision to leave seats empty, when people took it and the elected fill what is left (W9)."""
    decision = contest.reduce_seats
    if decision is None or outcome.status is not Status.FURTHER_VOTE or len(outcome.elected) != decision.to:
        return outcome
    return Outcome(Status.COMPLETE, outcome.elected, (), 0, outcome.passed, None)
