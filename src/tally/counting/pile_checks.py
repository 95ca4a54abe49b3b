"""What the piles of a count must pass together (不重不漏), be they read from files or merged from places."""

from __future__ import annotations

from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from tally.ballots.rulings.rulings_file import Rulings
from tally.counting.cutting import Piece
from tally.counting.duplicates import numbers_given_twice
from tally.counting.identities import identity_problems
from tally.counting.pile_count import PileCount
from tally.counting.rulings import not_once
from tally.counting.rulings_astray import on_other_files
from tally.counting.slips.unlike_rows import told_of_left
from tally.counting.twice.figures_twice import figures_given_twice
from tally.counting.twice.left_over import told_of_left_over
from tally.counting.twice.other_contest import told_of_other_contest
from tally.counting.twice.piles_twice import ballots_given_twice, is_copy, told_apart
from tally.domain.election import Contest, Election, InputFile
from tally.domain.message import say
from tally.domain.problem import Problem, error, errors_among, place


def each_ballot_once(
    election: Election,
    found: Mapping[str, Sequence[tuple[Piece, PileCount]]],
    piles: Mapping[str, tuple[PileCount, ...]],
    *,
    numbered: bool,
) -> list[Problem]:
    """Say what was given twice: ballots, figures and, if they are `numbered` once, 票号; and sums that do not agree."""
    copies = ballots_given_twice(election, piles)
    problems: list[Problem] = []
    for contest_id, whole in piles.items():
        contest = election.contest(contest_id)
        problems += [problem for pile in whole for problem in pile.tail]
        if numbered:
            own = [(piece, pile) for piece, pile in found[contest_id] if not is_copy(pile, copies)]
            problems += numbers_given_twice(election, contest, own)
        problems += wrong_sums(contest, whole)
        problems += figures_given_twice(whole)
    refused = {one.place for one in problems if one.code == "T316"}
    copies = [replace(one, follows=True) if _asks_about(one, refused) else one for one in copies]
    return [*problems, *not_typed_over(election, piles, copies), *copies, *told_apart(election, piles, copies)]


def _asks_about(doubt: Problem, piles: Container[str]) -> bool:
    return not errors_among([doubt]) and any(str(one) in piles for one in (doubt.place, *doubt.found.values.values()))


def not_typed_over(
    election: Election, piles: Mapping[str, Sequence[PileCount]], copies: Sequence[Problem]
) -> Iterator[Problem]:
    """Warn of what piles have kept of a prefilled form, of another team's file or of another contest's sheet."""
    for whole in piles.values():
        # Where a team types no ×, its usual ballot is another than everybody's.
        uncrossed = any(pile.read and not any(who.oppose for who in pile.count.candidates) for pile in whole)
        orders = [pile.patterns.approvals if uncrossed else pile.patterns.order for pile in whole]
        yield from told_of_left([pile.name for pile in whole], orders)
    yield from () if copies else told_of_left_over(piles)  # a whole copy has them too, and is one cause
    yield from told_of_other_contest(election, piles)


def incomplete(
    election: Election, piles: Mapping[str, tuple[PileCount, ...]], rulings: Rulings, refused: frozenset[str]
) -> list[Problem]:
    """Say which contests have no pile (T352), and which rulings not their one ballot (T392, T393)."""
    problems = contests_without_piles(election, {key for key, found in piles.items() if found} | refused)
    for contest_id, found in piles.items():
        if rulings.rulings and contest_id not in refused:
            problems += not_once(
                election.contest(contest_id), rulings.rulings, [(pile.name, pile.used) for pile in found]
            )
            problems += on_other_files(
                rulings.rulings, {pile.name: pile.used for pile in found}, max((pile.read for pile in found), default=0)
            )
    return problems


def nothing_typed(files: Iterable[InputFile], piles: Mapping[str, tuple[PileCount, ...]]) -> list[Problem]:
    """Refuse files without a single ballot (T655): entry workbooks that nobody has typed into yet."""
    where = "、".join(file.path for file in files)
    if not where or any(pile.read for whole in piles.values() for pile in whole):
        return []
    found, remedy = say("给出的文件里一张选票也没有"), say("录入以后再计票；用 tally inspect 看读到了什么")
    return [error("T655", where, found, remedy)]


def contests_without_piles(election: Election, with_piles: Container[str]) -> list[Problem]:
    """Say which contests no file holds ballots of (T352)."""
    return [
        error(
            "T352",
            place("election.toml", contest.id),
            say("给出的文件里没有{office}的选票", office=contest.office),
            say("加上装有“{office}”工作表的文件", office=contest.office),
        )
        for contest in election.contests
        if contest.id not in with_piles
    ]


def wrong_sums(contest: Contest, piles: Sequence[PileCount]) -> list[Problem]:
    """Compare each pile's count with the ballots read for it (I1–I4); any difference is a fault of the machine (T628).

    >>> from tally.counting.seen_numbers import Numbers
    >>> from tally.domain.count import Count
    >>> from tally.domain.kinds import Kind
    >>> from tally.domain.people import Candidate
    >>> contest = Contest("c", "委员", Kind.DW, 1, (Candidate("甲", "甲"),))
    >>> [problem.code for problem in wrong_sums(contest, [PileCount("c", "a.xlsx", Count.zero("c", 1), 3, Numbers())])]
    ['T628']
    """
    names = [candidate.name for candidate in contest.candidates]
    return [
        error(
            "T628",
            place(pile.name, contest.id),
            say("各部分加总与读到的{read}张选票不符", read=pile.read),
            say("重新计票；仍不符的，保留文件并报告"),
            wrong[0].rule,
        )
        for pile in piles
        if (wrong := list(identity_problems(pile.count, contest.seats, pile.read, names)))
    ]
