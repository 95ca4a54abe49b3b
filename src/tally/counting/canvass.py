"""The canvass (计票): every contest's figures, tested and decided; nothing leaves that breaks an identity."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import field, replace

from tally.ballots.notes.unused import Unused
from tally.counting.decide import could_change, decide, void
from tally.counting.entered import Entered
from tally.counting.identities import identity_problems
from tally.counting.kernel import count
from tally.counting.missing import further_numbers, lacking_alike, number_problem, said_above
from tally.counting.seemingly_missing import skipped_numbers
from tally.counting.seen_numbers import Numbers
from tally.counting.slips.exchanged import exchange_problems
from tally.counting.slips.why_withheld import Withheld
from tally.counting.stages import need_of, places_of, with_plenary
from tally.domain.ballot import Marks, VoidReason
from tally.domain.count import AnyPile, Count, Summed, Tallied
from tally.domain.election import Contest, Election
from tally.domain.frozen import frozen
from tally.domain.legend import Mark
from tally.domain.message import say
from tally.domain.outcome import TO_CONFIRM, Outcome, Ranked, Status
from tally.domain.problem import Problem, error, place, refuse, warning
from tally.names.normalise import name_key
from tally.rules.book import RuleBook
from tally.rules.candidate_surplus import Surplus, contest_surplus, votes_count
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
from tally.rules.struck_out import ineligible, is_confirmed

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
    said = refuse(said_above(lacking_alike(problems)))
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
    problems += [*_elected_write_ins(election, contest, total, outcome), *_elected_though_withdrawn(contest, outcome)]
    problems += [
        *_reduction_problems(book, election, contest, outcome),
        *_none_written_in_counts(election, contest, total),
    ]
    problems += _many_overvotes(contest, total)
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


def _reduced(outcome: Outcome, contest: Contest) -> Outcome:
    """Take a decision to leave seats empty, when people took it and the elected fill what is left (W9)."""
    decision = contest.reduce_seats
    if decision is None or outcome.status is not Status.FURTHER_VOTE or len(outcome.elected) != decision.to:
        return outcome
    return Outcome(Status.COMPLETE, outcome.elected, (), 0, outcome.passed, None)
