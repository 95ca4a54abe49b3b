"""Questions about ballots that seem typed under other headings (列序不同的一段), where that would decide a seat."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import islice

import numpy as np

from tally.ballots.traces.filled_down import MOST
from tally.counting.canvass import Canvass, ContestResult, Pile
from tally.counting.slips.rearranged import Figures, as_meant, rearranged
from tally.domain.count import Count
from tally.domain.legend import Mark
from tally.domain.message import say
from tally.domain.problem import Problem, place, warning
from tally.domain.remedies import CHECK_THE_COLUMNS
from tally.records.questions.at_stake import concerned, is_told, typed_singly, votes_of, within_reach


def other_columns(canvass: Canvass, said: Sequence[Problem]) -> Iterator[Problem]:
    """Ask about one pile of each contest, or a stretch of it (T880), where no slip was `said` to be in any."""
    for result in canvass.results:
        whole = result.count
        if (
            whole
            and whole.candidates
            and whole.ballots <= MOST
            and not any(is_told(pile, canvass, said) for pile in result.piles)
        ):
            yield from islice(_of_contest(result, whole, typed_singly(canvass, result)), 1)


def _of_contest(result: ContestResult, whole: Count, singly: Sequence[Pile]) -> Iterator[Problem]:
    for pile, rows, typed, meant in _readings(result.piles, whole):
        if rows and not any(pile is one for one in singly) and _is_of_heaps(pile, rows):
            continue
        more = meant - typed
        names = _at_stake(result, whole, more, len(rows) or pile.count.valid)
        rival = None if rows else _rival(result.piles, pile)
        if (
            rival
            and (its := as_meant(_approvals(rival.count), rival.count.valid, _approvals(whole), whole.valid))
            is not None
        ):
            its_names = _at_stake(result, whole, its - _approvals(rival.count), rival.count.valid)
            names = tuple(dict.fromkeys((*names, *its_names)))
        if names:
            one, other = int(more.argmax()), int(more.argmin())
            found = say(
                "{one}得{less}票、{other}得{more}票，与其余的票相反：可能错了列，或录反了符号；这关系到{names}是否当选",
                one=result.contest.candidates[one].name,
                less=int(typed[one]),
                other=result.contest.candidates[other].name,
                more=int(typed[other]),
                names=names,
            )
            if rows:
                found = say("第{first}至{last}张里，{found}", first=rows.start + 1, last=rows.stop, found=found)
            remedy = CHECK_THE_COLUMNS
            if rival:
                remedy = say("错的也可能是 {other}，两份都要对。{remedy}", other=rival.name, remedy=remedy)
            yield warning("T880", pile.name, found, remedy)


def _at_stake(result: ContestResult, whole: Count, more: Figures, ballots: int) -> tuple[str, ...]:
    """Return whom it concerns if so many ballots had `more` approvals. Of two columns with like figures nobody knows
    which was whose."""
    votes = votes_of(whole)
    mended = votes + Counter(dict(enumerate(more.tolist())))
    return concerned(result, votes, mended) or within_reach(result, mended, ballots // 2)


def _rival(piles: Sequence[Pile], pile: Pile) -> Pile | None:
    """Return the pile that is most of all the others: that two disagree does not tell which of them is wrong."""
    others = [one for one in piles if one is not pile] if any(one is pile for one in piles) else []
    rest = sum(one.count.valid for one in others)
    return next((one for one in others if 4 * one.count.valid > 3 * rest), None)


def _is_of_heaps(pile: Pile, rows: range) -> bool:
    """Whether most ballots of a stretch equal their neighbour: under 张数 they were sorted, and chance says nothing."""
    return pile.marks is not None and 2 * int(np.diff(pile.marks[:, rows]).any(axis=0).sum()) < len(rows)


def _readings(piles: Sequence[Pile], whole: Count) -> Iterator[tuple[Pile, range, Figures, Figures]]:
    """Yield piles, then stretches of them, each with its approvals as they were typed and as they would fit."""
    everywhere = _approvals(whole)
    for pile in sorted(piles, key=lambda pile: pile.count.valid) if piles[1:] else ():
        if (meant := as_meant(_approvals(pile.count), pile.count.valid, everywhere, whole.valid)) is not None:
            yield pile, range(0), _approvals(pile.count), meant
    for pile in piles:
        best = sum(map(max, pile.summed.values())) or 1  # a team's best figure stands for its size
        for team, votes in pile.summed.items():
            size = max(votes) * max(pile.count.valid, best) // best
            if (meant := as_meant(np.array(votes), size, everywhere, whole.valid)) is not None:
                yield replace(pile, name=place(pile.name, team)), range(0), np.array(votes), meant
        if pile.marks is not None:
            marks = pile.marks[: len(everywhere)]
            approved, others = marks == int(Mark.APPROVE), everywhere - _approvals(pile.count)
            total = whole.valid - pile.count.valid + marks.shape[1]
            if found := rearranged(marks, others + approved.sum(axis=1), total):
                yield pile, found[0], approved[:, found[0]].sum(axis=1), found[1]


def _approvals(count: Count) -> Figures:
    return np.array([who.approve for who in count.candidates], dtype=np.int64)
