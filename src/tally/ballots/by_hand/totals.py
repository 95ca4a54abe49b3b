"""Totals beside the ballots (合计行) that are nowhere near the ballots' own: ballots are missing, or not theirs.

One file cannot tell, for the totals may be those of other teams or of the whole hall. So it hands on what it cannot
account for, and all files together must.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import accumulate

import numpy as np
import numpy.typing as npt

from tally.ballots.by_hand.carried import (
    between_sheets,
    closes_a_page,
    is_brought_forward,
    is_carried,
    is_carried_on,
    loose_ends,
)
from tally.ballots.by_hand.cut_off import CutOff
from tally.ballots.by_hand.figures import Noted
from tally.ballots.by_hand.labels import VOTES, WITHHELD, is_other_list
from tally.ballots.by_hand.results import (
    NOT_ADDED,
    all_approvals,
    by_contest,
    is_read,
    of_a_third_team,
    teams_among,
)
from tally.ballots.other_team import not_added, not_counted, teams_named
from tally.ballots.remarks import Pile
from tally.ballots.total_rows import is_called_total
from tally.domain.ballot import Batch
from tally.domain.count import AnyPile, Count, Tallied
from tally.domain.election import Contest, Election
from tally.domain.legend import Mark
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.domain.remedies import CHECK_THE_TOTAL
from tally.sheets.annotations import is_total
from tally.sheets.grid import Grid

Figures = npt.NDArray[np.int64]
_OF_A_PART = regex("小计|累计|页|结转")
_MIXED = 0x9E3779B97F4A7C15  # its powers make one number of a ballot's marks, so that sums of ballots can be looked up


def not_their_own(
    grids: Sequence[Grid], piles: Sequence[AnyPile], election: Election, told: Sequence[Problem]
) -> Iterator[tuple[str, Noted]]:
    """Yield by contest the totals in a file that none of its `piles` comes near, and those called another team's.
    Sheets of whose figures something was `told` are left alone."""
    said = [f"{one.place} › " for one in told if one.code in ("T857", "T879")]
    unsaid = [grid for grid in grids if not any(place.startswith(f"{grid.place()} › ") for place in said)]
    for contest, noted, own, whole in by_contest(unsaid, piles, election):
        totals = [one for one in noted if len({*one.figures}) > 1 and _is_of_approvals(one)]
        for one in totals:
            here = [pile for pile in own if isinstance(pile, Batch) and is_read(one.grid, [pile])]
            several = sum(other.grid is one.grid and other.heading == one.heading for other in totals) > 1
            part = several or bool(_OF_A_PART.search(one.heading) or teams_named(one.heading))
            if here:
                if not any(_accounts_for(pile, contest, one, part=part) for pile in here):
                    yield contest.id, one
            elif not is_read(one.grid, own) and all(of_a_third_team(one, pile) for pile in own):
                yield contest.id, one
        if not election.title:  # no number of ballots tells a trial count that some are missing
            yield from ((contest.id, one) for one in _of_further_ballots(noted, own, contest))
        elif whole and len(further := [*_of_further_ballots(noted, own, contest)]) == 1:
            # The number present may have been copied from the rows. Several such sheets are the teams' hand counts.
            yield from ((contest.id, one) for one in further if _would_decide(one, own, contest, election))


def _would_decide(noted: Noted, piles: Sequence[AnyPile], contest: Contest, election: Election) -> bool:
    votes, present = all_approvals(piles, contest)[0], election.attendance.present or 0
    added = [got + more for got, more in zip(votes, noted.figures, strict=True)]
    cut_off = CutOff.of(election, contest, piles)
    return cut_off.passing(added, present + max(noted.figures)) != cut_off.passing(votes)


def _of_further_ballots(noted: Sequence[Noted], piles: Sequence[AnyPile], contest: Contest) -> Iterator[Noted]:
    """Yield the first votes of each sheet that is not counted, where they are too few for all ballots and near those
    of no part of them."""
    votes = sum(all_approvals(piles, contest)[0])
    figures = [one for one in noted if len({*one.figures}) > 1 and not is_read(one.grid, piles)]
    for one in {one.grid.sheet: one for one in reversed(figures)}.values():
        called = _is_of_approvals(one) or one.heading.isdecimal()
        few = 4 * max(sum(other.figures) for other in figures if other.grid is one.grid) < 3 * votes
        listed = is_other_list(one.grid) or one.figures == [*range(1, len(one.figures) + 1)]
        theirs = (_accounts_for(pile, contest, one, part=True) for pile in piles if isinstance(pile, Batch))
        if called and few and not listed and not any(theirs):
            yield one


def of_no_ballots(
    noted: Sequence[Noted], piles: Sequence[Tallied], contest: Contest, *, trial: bool = False
) -> Iterator[Problem]:
    """Warn of totals, the greatest first, that are those of no pile, of none with all before it, and so not of the
    whole count either (T857); in a sheet of their own and of no pile, T879. Only a number from the box shows that
    far greater ones are of another vote, and a `trial` has none."""
    so_far, teams = [*accumulate(pile.count for pile in piles)], teams_among(piles)
    counts = [*(pile.count for pile in piles), *so_far]
    if ends := between_sheets(noted):  # then the sums within a sheet hold those of other sheets too
        yield from loose_ends(ends, piles, contest)
        noted = [one for one in noted if not is_carried(one) and not closes_a_page(one, ends, piles)]
    for one in sorted(noted, key=lambda one: -sum(one.figures)) if piles else ():
        kinds = ("approve", "oppose") if is_total(one.heading) else ("approve",)  # some type the crosses alone
        if any(_may_be(one.figures, count, kind) for count in counts for kind in kinds):
            continue
        if _is_of_another_vote(one, so_far[-1]) and not (trial and is_read(one.grid, piles)):
            continue
        called = teams_named(one.heading) or teams_named(one.grid.sheet)
        meant = [pile.count for pile in piles if any(teams.get(team) is pile for team in called)]
        if meant := meant or [pile.count for pile in piles if is_read(one.grid, [pile])]:
            yield _otherwise(one, [(kind, _votes(of, kind)) for of in (*meant, so_far[-1]) for kind in kinds], contest)
        elif called:
            yield not_counted(one.grid, min(called))
        else:
            yield not_added(one.place)


def _otherwise(noted: Noted, readings: Sequence[tuple[str, Figures]], contest: Contest) -> Problem:
    """Name the greatest difference from the nearest of the `readings`, each an answer and everybody's votes."""
    apart = [(int(np.abs(typed - noted.figures).sum()), kind, typed) for kind, typed in readings]
    # Few votes are nearer to the crosses than to the approvals without being anything like them.
    likely = (one for one in apart if one[1] == "approve" or 2 * one[0] <= one[2].sum())
    _, kind, typed = min(likely, key=lambda one: one[0])
    at = int(np.abs(typed - noted.figures).argmax())
    figures = {"name": contest.candidates[at].name, "noted": noted.figures[at], "typed": int(typed[at])}
    found = say("这里{name}是{noted}票，录入的是{typed}票", **figures)
    if kind == "oppose":
        found = say("这里{name}不赞成的是{noted}票，录入的是{typed}票", **figures)
    remedy = CHECK_THE_TOTAL
    if kind == "approve" and 4 * sum(noted.figures) < 3 * typed.sum():
        remedy = say(
            "这些数没有加进得票：是另一摞票的，移到另一个文件，一起计票；是这些票的合计的，对照选票查找多录、录错的票"
        )
    elif kind == "approve" and sum(noted.figures) > 2 * typed.sum():
        remedy = NOT_ADDED
    return warning("T857", noted.place, found, remedy)


def _is_of_another_vote(noted: Noted, whole: Count) -> bool:
    """Whether figures are far too great for the ballots, and shared out otherwise than their votes."""
    said, votes = noted.figures, _votes(whole, "approve").tolist()
    apart = sum(abs(one * sum(votes) - other * sum(said)) for one, other in zip(said, votes, strict=True))
    return max(said) > 2 * whole.ballots and 4 * apart > sum(said) * sum(votes)


def _is_of_approvals(noted: Noted) -> bool:
    heading = noted.heading
    called = heading in VOTES or is_called_total(heading)
    return called and noted.kind not in WITHHELD and "率" not in heading


def _votes(count: Count, kind: str) -> Figures:
    return np.array([getattr(figures, kind) for figures in count.candidates], dtype=np.int64)


def _may_be(said: Sequence[int], count: Count, kind: str) -> bool:
    """Whether figures are a count's; a formula counts void and doubtful ballots too."""
    more = said - _votes(count, kind)
    return bool(more.min() >= 0 and more.max() <= count.ballots - count.valid + count.doubt.ballots)


def _accounts_for(batch: Batch, contest: Contest, noted: Noted, *, part: bool) -> bool:
    """Whether totals are near some sums of a pile or of a team in it; those of a `part` may be any stretch's."""
    if is_brought_forward(noted, batch) or is_carried_on(noted, batch):
        return False
    said = np.array(noted.figures, dtype=np.int64)
    teams = [team for team in teams_among([batch]).values() if isinstance(team, Batch) and part]
    for marks in (marks for pile in (batch, *teams) for marks in _added_up(pile, contest)):
        off = np.abs(marks.sum(axis=1) - said)
        if 10 * off.sum() <= said.sum() or 2 * np.count_nonzero((off == 0) & (said > 0)) > len(said):
            return True
    return part and any(_is_of_a_stretch(said, marks) for marks in _added_up(batch, contest))


def _added_up(batch: Batch, contest: Contest) -> Iterator[npt.NDArray[np.bool_]]:
    """Yield the marks that people add up, candidates by ballots: of valid ballots, of all, of each row once."""
    valid = ~Pile(contest, batch).void
    approved, opposed = batch.marks == Mark.APPROVE, batch.marks == Mark.OPPOSE
    for marks in (approved, opposed, approved | opposed, ~approved):
        yield from (marks & valid, marks)
        if batch.nth is not None and batch.rows is not None:
            yield marks[:, np.unique(batch.rows, return_index=True)[1]]


def _is_of_a_stretch(said: Figures, marks: npt.NDArray[np.bool_]) -> bool:
    weights = np.cumprod(np.full(len(said), _MIXED, dtype=np.uint64))
    so_far = np.concatenate([np.zeros(1, dtype=np.uint64), np.cumsum(weights @ marks)])
    return bool(np.isin(so_far + weights @ said.astype(np.uint64), so_far).any())
