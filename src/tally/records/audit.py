"""A sample recount (抽样核对): ballots drawn by dice and compared with their entries, until a wrong result is unlikely.

Method: Philip B. Stark, "Super-Simple Simultaneous Single-Ballot Risk-Limiting Audits", EVT/WOTE 2010 (the Kaplan–
Markov bound for the maximum relative overstatement). It promises: if the reported outcome is wrong, the chance that
the sample stops before everything is counted by hand is at most the risk limit. Draws are with replacement, by the
pseudo-random numbers of Rivest's sampler: SHA-256 of the seed and the number of the draw.

Every number here is a fraction of whole numbers; no float decides.
"""

from __future__ import annotations

import hashlib
import re
from collections.abc import Iterator, Mapping, Sequence
from fractions import Fraction
from itertools import islice
from pathlib import Path
from typing import Any

from tally.ballots.ballot_numbers import number_key
from tally.ballots.matrix import read_matrix
from tally.counting.kernel import judge_all, void_reasons
from tally.counting.writeins import WriteInRules
from tally.domain.ballot import Batch
from tally.domain.election import Contest, Election
from tally.domain.frozen import frozen
from tally.domain.legend import Mark
from tally.domain.message import say
from tally.domain.problem import Problem, Problems, error, errors_among, place
from tally.names.normalise import normalise
from tally.records.understood import Piles
from tally.records.vote_margin import Assertion, assertions
from tally.sheets.workbook import open_workbook

TITLE = "抽样核对：照选票原样填写，空白票在备注写“空白票”"
GAMMA = Fraction(103905, 100000)  # the tolerance for errors that the paper recommends

Votes = Mapping[str, int]


@frozen
class Ballot:
    """One ballot as it was entered: its number, and whom it gives a vote (by name key)."""

    number: str
    votes: Votes


@frozen
class Plan:
    """What a contest's sample must do. `draws` is None where all ballots must be counted by hand instead."""

    contest: Contest
    ballots: tuple[Ballot, ...]
    assertions: tuple[Assertion, ...]
    span: int
    draws: int | None
    typed: bool = True  # every ballot has its row; behind a tally sheet there is none to draw

    def drawn(self, seed: str, number: int) -> list[int]:
        """Return the first draws of a seed: indices of ballots."""
        return list(islice(draw(f"{seed} {self.contest.id}", len(self.ballots)), number))


@frozen
class Finding:
    """What the papers said: errors by size, ballots that differ, the risk that is left, how many draws it needs, and
    the 票号 that are still `to_fetch` for them."""

    plan: Plan
    errors: Errors
    differing: tuple[str, ...]
    risk: Fraction
    wanted: int | None
    to_fetch: tuple[str, ...]


def plans(election: Election, record: Mapping[str, Any], piles: Piles, limit: Fraction) -> list[Plan]:
    """Plan a sample for every contest that was counted. Raises `Problems` (T648) where ballots have no numbers."""
    made, problems = [], []
    for contest, kept in zip(election.contests, record["contests"], strict=True):
        if kept["outcome"]["status"] == "void":
            continue
        entered = (ballot for batch in piles.get(contest.id, ()) for ballot in ballots_of(election, contest, batch))
        ballots = tuple(sorted(entered, key=_by_number))
        problems += _numbers(contest, ballots)
        facts = tuple(assertions(kept))
        span = min((fact.span for fact in facts), default=0)
        typed = len(ballots) == kept["ballots"]["collected"]
        made.append(
            Plan(contest, ballots, facts, span, draws_needed(span, len(ballots), limit) if typed else None, typed)
        )
    if problems:
        raise Problems(problems)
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
        result.append(Ballot(number, votes))
    return result


def compare(election: Election, plan: Plan, seed: str, path: Path, limit: Fraction) -> Finding:
    """Compare the papers typed into a sample workbook with the entries.

    The draws looked at are the longest run, from the first, whose ballots are all in the workbook. Raises `Problems`:
    T354 no sheet of the contest, those of a ballot sheet, T648 a ballot that is not among those entered.
    """
    papers = _papers(election, plan, path)
    index = {number_key(ballot.number): at for at, ballot in enumerate(plan.ballots)}
    strangers = [key for key in papers if key not in index]
    if strangers:
        found = say("票号{number}不在录入的选票里", number=strangers[0])
        raise Problems([error("T648", place(path.name, plan.contest.office), found, say("核对票号"))])
    pairs = [(_key(assertion.ahead), _key(assertion.behind)) for assertion in plan.assertions]
    sizes, differing = [], []
    for at in plan.drawn(seed, len(plan.ballots) * 4):
        entered = plan.ballots[at]
        paper = papers.get(number_key(entered.number))
        if paper is None:
            break
        if paper.votes != entered.votes:
            differing.append(entered.number)
        sizes.append(overstatement(entered.votes, paper.votes, pairs))
    errors = gathered(sizes)
    ballots = len(plan.ballots)
    left = risk(errors, plan.span, ballots)
    wanted = _wanted(errors, plan, limit)
    numbers = (plan.ballots[at].number for at in sorted({*plan.drawn(seed, wanted or 0)}))
    to_fetch = tuple(number for number in numbers if number_key(number) not in papers)
    return Finding(plan, errors, tuple(dict.fromkeys(differing)), left, wanted, to_fetch)


def sample_rows(plan: Plan, seed: str, positions: int) -> list[list[str]]:
    """Return a sheet to type papers into: the ballots drawn, by number, without what was entered."""
    drawn = plan.drawn(seed, plan.draws or 0)
    numbers = [plan.ballots[at].number for at in sorted(set(drawn))]
    written = [f"另选他人{position}{what}" for position in range(1, positions + 1) for what in ("", "符号")]
    header = ["票号", *(candidate.name for candidate in plan.contest.candidates), *written, "整票无效", "备注"]
    return [[f"{TITLE}　种子 {seed}　抽{len(drawn)}次，计{len(numbers)}张"], header, *([number] for number in numbers)]


def _papers(election: Election, plan: Plan, path: Path) -> dict[object, Ballot]:
    workbook = open_workbook(path, path.name)
    sheet = next((name for name in workbook.sheet_names if name in (plan.contest.office, plan.contest.id)), None)
    if sheet is None:
        found = say("没有名为“{sheet}”的工作表", sheet=plan.contest.office)
        raise Problems([error("T354", path.name, found, say("用 tally audit --seed 写出的样本表填写"))])
    read = read_matrix(workbook.grid(sheet), plan.contest, election.method, place(path.name, sheet))
    if read.batch is None:
        raise Problems(errors_among(read.problems))
    return {number_key(ballot.number): ballot for ballot in ballots_of(election, plan.contest, read.batch)}


def _wanted(errors: Errors, plan: Plan, limit: Fraction) -> int | None:
    """Return how many draws in all reach the limit if no more errors come; None where a full count is no more work."""
    ballots = len(plan.ballots)
    for drawn in range(max(errors.drawn, 1), ballots + 1):
        more = Errors(drawn, errors.over_one, errors.over_two, errors.under_one, errors.under_two)
        if risk(more, plan.span, ballots) <= limit:
            return drawn
    return None


def _key(name: str | None) -> str | None:
    return None if name is None else normalise(name).key


def _numbers(contest: Contest, ballots: Sequence[Ballot]) -> list[Problem]:
    numbers = [number_key(ballot.number) for ballot in ballots]
    if "" not in numbers and len(set(numbers)) == len(numbers):
        return []
    found = say("{office}的选票没有统一编的票号，抽不出指定的一张", office=contest.office)
    return [error("T648", contest.office, found, say('按票号录入（[input] numbering = "unique"），或全部人工复核'))]


@frozen
class Errors:
    """Ballots drawn so far, and how many overstated (+1, +2) or understated (−1, −2) a margin."""

    drawn: int
    over_one: int = 0
    over_two: int = 0
    under_one: int = 0
    under_two: int = 0


def risk(errors: Errors, span: int, ballots: int) -> Fraction:
    """Return the risk that is left (the Kaplan–Markov P-value); `span` is the smallest margin, `ballots` all of them.

    >>> risk(Errors(drawn=0), 20, 148) == 1, risk(Errors(drawn=47), 20, 148) <= Fraction(5, 100)
    (True, True)
    """
    if span <= 0:
        return Fraction(1)
    value = (1 - Fraction(span) / (2 * GAMMA * ballots)) ** errors.drawn
    value /= (1 - 1 / (2 * GAMMA)) ** errors.over_one
    value /= (1 - 1 / GAMMA) ** errors.over_two
    value /= (1 + 1 / (2 * GAMMA)) ** errors.under_one
    value /= (1 + 1 / GAMMA) ** errors.under_two
    return min(value, Fraction(1))


def draws_needed(span: int, ballots: int, limit: Fraction) -> int | None:
    """Return how many draws without an error reach the limit; None where counting everything is no more work.

    >>> draws_needed(20, 148, Fraction(5, 100)), draws_needed(1, 148, Fraction(5, 100))
    (45, None)
    """
    if span <= 0:
        return None
    low, high = 1, ballots
    if risk(Errors(high), span, ballots) > limit:
        return None
    while low < high:
        middle = (low + high) // 2
        if risk(Errors(middle), span, ballots) <= limit:
            high = middle
        else:
            low = middle + 1
    return low


def draw(seed: str, ballots: int) -> Iterator[int]:
    """Yield ballots (from nought) in the order in which they are drawn, some more than once.

    >>> list(zip(range(3), draw("314159", 148)))
    [(0, 59), (1, 82), (2, 127)]
    """
    number = 0
    while True:
        number += 1
        digest = hashlib.sha256(f"{seed},{number}".encode()).digest()
        yield int.from_bytes(digest, "big") % ballots


def overstatement(
    reported: Mapping[str, int], found: Mapping[str, int], pairs: Sequence[tuple[str | None, str | None]]
) -> int:
    """Return by how much one ballot's entry overstates a margin at most, −2 to 2, over (ahead, behind) pairs.

    `reported` and `found` give a person's votes on this ballot: as entered, and as the paper says.
    """

    def change(person: str | None) -> int:
        return 0 if person is None else reported.get(person, 0) - found.get(person, 0)

    worst = -2
    for ahead, behind in pairs:
        moved = change(ahead) - change(behind)
        worst = max(worst, moved if ahead is not None and behind is not None else 2 * moved)
    return worst


def gathered(overstatements: Sequence[int]) -> Errors:
    """Count errors by size."""
    return Errors(
        len(overstatements),
        sum(size == 1 for size in overstatements),
        sum(size >= 2 for size in overstatements),
        sum(size == -1 for size in overstatements),
        sum(size <= -2 for size in overstatements),
    )
