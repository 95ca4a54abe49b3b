"""A sample recount (抽样核对): ballots drawn by dice and compared with their entries, until a wrong result is unlikely.

The arithmetic is in `risk_limit`, what has to hold in `vote_margin`.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from fractions import Fraction
from functools import partial
from itertools import islice
from pathlib import Path
from typing import Any

from tally.ballots.ballot_numbers import number_key
from tally.ballots.matrix import read_matrix
from tally.ballots.unsigned_names import unprovided
from tally.counting.kernel import judge_all, void_reasons
from tally.counting.rulings import settle
from tally.counting.writeins import WriteInRules
from tally.domain.ballot import Batch
from tally.domain.check_code import figure_code
from tally.domain.election import Contest, Election
from tally.domain.frozen import frozen
from tally.domain.legend import Mark
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, Severity, error, errors_among, place, refuse
from tally.domain.ruling import Ruling
from tally.names.namesakes import written_in
from tally.records.sampling.risk_limit import Errors, draw, draws_needed, gathered, overstatement, risk
from tally.records.sampling.vote_margin import Assertion, assertions
from tally.records.understood import Piles
from tally.sheets.workbook import open_workbook

TITLE = "抽样核对：照选票原样填写，空白票在备注写“空白票”"
DRAWN_BY = re.compile(r"种子 (\d+)\s核验码 (\S+)")
_ANYBODY = "名单以外的人"  # all who have no vote in the record, as one person: none of them has more than they together

Votes = Mapping[str, int]


@frozen
class Ballot:
    """One ballot as it was entered: its number, whom it gives a vote (by name key), and what waits for a ruling."""

    number: str
    votes: Votes
    doubts: frozenset[str] = frozenset()


@frozen
class Plan:
    """What a contest's sample must do. `draws` is None where all ballots must be counted by hand instead; `code` is
    the figure code of the result that is audited, `problems` say why no ballot can be found by its number."""

    contest: Contest
    code: str
    check_code: str
    ballots: tuple[Ballot, ...]
    assertions: tuple[Assertion, ...]
    span: int
    draws: int | None
    typed: bool = True  # every ballot has its row; behind a tally sheet there is none to draw
    problems: tuple[Problem, ...] = ()

    def drawn(self, seed: str, number: int) -> list[int]:
        """Return the first draws of a seed: indices of ballots. A corrected result has other draws, or the ballots
        that were just corrected would vouch for the rest."""
        return list(islice(draw(f"{seed} {self.code}", len(self.ballots)), number))


@frozen
class Finding:
    """What the papers said: errors by size, ballots that differ, the risk that is left, how many draws it needs, and
    the 票号 that are still `to_fetch` for them. `rulings` are those on the ballots that were looked at."""

    plan: Plan
    errors: Errors
    differing: tuple[str, ...]
    risk: Fraction
    wanted: int | None
    to_fetch: tuple[str, ...]
    rulings: tuple[Ruling, ...]


def plans(election: Election, record: Mapping[str, Any], piles: Piles, limit: Fraction) -> list[Plan]:
    """Plan a sample for every contest that was counted."""
    made = []
    for contest, kept in zip(election.contests, record["contests"], strict=True):
        if kept["outcome"]["status"] == "void":
            continue
        entered = (ballot for batch in piles.get(contest.id, ()) for ballot in ballots_of(election, contest, batch))
        ballots = tuple(sorted(entered, key=_by_number))
        problems = tuple(_numbers(contest, ballots))
        anybody = {"name": _ANYBODY, "approve": 0, "elected": False}
        facts = tuple(assertions({**kept, "write_ins": [*kept["write_ins"], anybody]}))
        span = min((fact.span for fact in facts), default=0)
        typed = len(ballots) == kept["ballots"]["collected"]
        draws = draws_needed(span, len(ballots), limit) if typed and not problems else None
        made.append(
            Plan(contest, figure_code(kept), record["check_code"], ballots, facts, span, draws, typed, problems)
        )
    return made


def _by_number(ballot: Ballot) -> list[tuple[int, str]]:
    """Order ballots by 票号, A-9 before A-10. Rows may be moved after the dice fell, and so could steer a sample."""
    parts = re.split(r"(\d+)", str(number_key(ballot.number)))
    return [(len(part) if part.isdecimal() else 0, part) for part in parts]


def ballots_of(election: Election, contest: Contest, batch: Batch) -> list[Ballot]:
    """Return every ballot of a pile with the votes it gives; a void one gives none."""
    rules = WriteInRules.of(contest, election.method, election.roster)
    written = judge_all(batch, rules)
    reasons = void_reasons(batch, contest.seats, written)
    result = []
    for at in range(batch.ballots):
        votes: dict[str, int] = {}
        if not reasons[at]:
            votes = {
                candidate.key: 1
                for candidate, mark in zip(contest.candidates, batch.marks[:, at], strict=True)
                if mark == Mark.APPROVE
            }
            votes |= dict.fromkeys(written[at].counted if at in written else (), 1)
        number = batch.numbers[at] if batch.numbers else ""
        marks = zip(contest.candidates, batch.marks[:, at], strict=True)
        doubts = {who.key for who, mark in marks if Mark(mark).doubtful}
        if at in written and written[at].doubtful:
            doubts |= {"", *written[at].chosen, *written[at].possible}
        result.append(Ballot(number, votes, frozenset(() if batch.void[at] else doubts)))
    return result


def compare(
    election: Election, plan: Plan, seed: str, path: Path, limit: Fraction, rulings: Sequence[Ruling]
) -> Finding:
    """Compare the papers typed into a sample workbook with the entries.

    The draws looked at are the longest run, from the first, whose ballots are all in the workbook. Raises `Problems`:
    T354 no sheet of the contest, those of a ballot sheet, T648 a ballot that is not among those entered, or
    a sheet that was drawn by other dice or for another result.
    """
    contest, typed = plan.contest, _papers(election, plan, seed, path)
    papers = {
        number_key(one.number): one
        for one in ballots_of(election, contest, _as_ruled(election, contest, typed, rulings))
    }
    index = {number_key(ballot.number): at for at, ballot in enumerate(plan.ballots)}
    strangers = [key for key in papers if key not in index]
    if strangers:
        found = say("票号{number}不在录入的选票里", number=strangers[0])
        raise Problems([error("T648", place(path.name, plan.contest.office), found, say("核对票号"))])
    seen = []
    for at in plan.drawn(seed, len(plan.ballots) * 4):
        entered = plan.ballots[at]
        paper = papers.get(number_key(entered.number))
        if paper is None:
            break
        seen.append((entered, paper))
    differing = (
        entered.number for entered, paper in seen if paper.votes != entered.votes or paper.doubts - entered.doubts
    )
    errors = gathered([*overstatements(plan, seen)])
    ballots = len(plan.ballots)
    left = risk(errors, plan.span, ballots)
    wanted = _wanted(errors, plan, limit)
    numbers = (plan.ballots[at].number for at in sorted({*plan.drawn(seed, wanted or 0)}))
    to_fetch = tuple(number for number in numbers if number_key(number) not in papers)
    ruled = tuple(one for one in rulings if one.contest == contest.id and number_key(one.ballot) in papers)
    return Finding(plan, errors, tuple(dict.fromkeys(differing)), left, wanted, to_fetch, ruled)


def overstatements(plan: Plan, seen: Iterable[tuple[Ballot, Ballot]]) -> Iterator[int]:
    """Yield for ballots, each as entered and as on paper, by how much the entry overstates a margin at most.

    Where the papers elect others, these add up over all ballots to the plan's span at least: the risk rests on that.
    """
    contest = plan.contest
    known = {one.key for one in contest.candidates}.union(*(ballot.votes for ballot in plan.ballots))
    pairs = [(_key(assertion.ahead, contest), _key(assertion.behind, contest)) for assertion in plan.assertions]
    for entered, paper in seen:
        votes = {**paper.votes, _ANYBODY: not known.issuperset(paper.votes)}
        # What nobody was asked to rule on may be anything.
        yield 2 if paper.doubts - entered.doubts else overstatement(entered.votes, votes, pairs)


def sample_rows(plan: Plan, seed: str, positions: int) -> list[list[str]]:
    """Return a sheet to type papers into: the ballots drawn, by number, without what was entered."""
    drawn = plan.drawn(seed, plan.draws or 0)
    numbers = [plan.ballots[at].number for at in sorted(set(drawn))]
    written = [f"另选他人{position}{what}" for position in range(1, positions + 1) for what in ("", "符号")]
    header = ["票号", *(candidate.name for candidate in plan.contest.candidates), *written, "整票无效", "备注"]
    title = f"{TITLE}　种子 {seed}　核验码 {plan.check_code}　抽{len(drawn)}次，计{len(numbers)}张"
    return [[title], header, *([number] for number in numbers)]


def _papers(election: Election, plan: Plan, seed: str, path: Path) -> Batch:
    workbook = open_workbook(path, path.name)
    sheet = next((name for name in workbook.sheet_names if name in (plan.contest.office, plan.contest.id)), None)
    if sheet is None:
        found = say("没有名为“{sheet}”的工作表", sheet=plan.contest.office)
        raise Problems([error("T354", path.name, found, say("用 tally audit --seed 写出的样本表填写"))])
    grid = workbook.grid(sheet)
    if not (drawn_by := DRAWN_BY.search(grid.text(0, 0))) or not grid.visible:
        found = say("这张工作表隐藏了，或第一行没有写着种子和核验码，不能当作样本表")
        raise Problems([error("T354", grid.place(), found, say("用 tally audit --seed 写出的样本表填写"))])
    if drawn_by.groups() != (seed, plan.check_code):
        found, remedy = say("这张样本表是用种子 {seed} 抽的", seed=drawn_by[1]), say("核对 --seed 后面的数字")
        if drawn_by[2] != plan.check_code:
            found = say("这张样本表核对的是核验码 {then}，现在的核验码是 {now}", then=drawn_by[2], now=plan.check_code)
            remedy = say("更正以后，重新掷骰子抽票；上次说过要全部人工复核的，仍要全部复核")
        raise Problems([error("T648", grid.place(0, 0), found, remedy)])
    read = read_matrix(grid, plan.contest, election.method, place(path.name, sheet))
    unseen = [replace(one, severity=Severity.ERROR) for one in read.problems if one.code in ("T348", "T684")]
    if read.batch is None or unseen:  # hidden rows, and rows that were passed over
        raise Problems(errors_among(read.problems) or unseen)
    refuse(unprovided(read.batch.write_ins, read.batch.marks, read.batch.void, plan.contest, election.method))
    return read.batch


def _as_ruled(election: Election, contest: Contest, papers: Batch, rulings: Sequence[Ruling]) -> Batch:
    """Let the rulings decide spellings, and what the auditors doubt too; what they see clearly stands."""
    doubtful = {number_key(one.number) for one in ballots_of(election, contest, papers) if one.doubts}
    ruled = partial(settle, papers, contest, election.method, election.roster)
    asked = [replace(one, file="") for one in rulings if number_key(one.ballot) in doubtful or one.name]
    unfit = {problem.place for problem in ruled(asked).problems if problem.code in ("T396", "T397")}
    return ruled(one for one in asked if one.place not in unfit).batch


def _wanted(errors: Errors, plan: Plan, limit: Fraction) -> int | None:
    """Return how many draws in all reach the limit if no more errors come; None where a full count is no more work."""
    ballots = len(plan.ballots)
    for drawn in range(max(errors.drawn, 1), ballots + 1):
        more = Errors(drawn, errors.over_one, errors.over_two, errors.under_one, errors.under_two)
        if risk(more, plan.span, ballots) <= limit:
            return drawn
    return None


def _key(name: str | None, contest: Contest) -> str | None:
    """Return under what a person of the record has votes on a ballot; namesakes keep what tells them apart."""
    printed = {one.name: one.key for one in contest.candidates}
    return None if name is None else printed.get(name) or written_in(name, contest).key


def _numbers(contest: Contest, ballots: Sequence[Ballot]) -> list[Problem]:
    numbers = [number_key(ballot.number) for ballot in ballots]
    if "" not in numbers and len(set(numbers)) == len(numbers):
        return []
    found = say("{office}的选票没有统一编的票号，抽不出指定的一张", office=contest.office)
    return [error("T648", contest.office, found, say('按票号录入（[input] numbering = "unique"），或全部人工复核'))]
