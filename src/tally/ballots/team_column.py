"""The column or title that says which team counted a ballot (组别). No figure depends on it; teams are compared."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Sequence
from itertools import pairwise
from string import digits

import numpy as np

from tally.ballots.ballot_columns import NUMBER_HEADING
from tally.ballots.heading_words import FILE_OF_ORIGIN, folded
from tally.ballots.other_team import WITHIN, team_called, teams_named
from tally.ballots.traces.filled_down import MOST
from tally.ballots.traces.number_order import number_order
from tally.domain.ballot import Batch
from tally.domain.regex import regex
from tally.sheets.grid import Grid

_CALLED = {"组别": "组", "小组": "组", "计票组": "组", "票箱": "箱", "箱号": "箱", "票箱号": "箱", "代表团": "团"}
_CALLED |= {"投票箱": "箱"}
_CALLED |= dict.fromkeys(("组", "组号", "组名", "分组", "计票小组", "录入组"), "组")
_CALLED |= dict.fromkeys(("录入人", "录入员", "计票人", "计票员", "计票点", *FILE_OF_ORIGIN), "")
_BARE = regex(r"第?([\d一二三四五六七八九十]+|[A-H甲乙丙丁戊己庚辛])号?")
TEAMS_IN_ALL = regex(r"[共分][为成]?\s*(\w{1,2}?)\s*个?小?组")
_A_TEAM = 8  # ballots, at least
_MOST_TEAMS = 32  # more are something else, or too small to compare


def is_team_heading(heading: str) -> bool:
    """Tell whether a folded heading stands over teams, boxes or typists."""
    return heading in _CALLED


def teams_of(grid: Grid, heading: int, batch: Batch) -> tuple[str, ...]:
    """Return each ballot's team, where a column in the row `heading` names them, or a title above it one for all.

    Empty cells repeat the one above.
    """
    if batch.rows is None or batch.ballots > MOST:
        return ()
    kinds = [_CALLED.get(folded(text)) for text in grid.row_texts(heading)]
    for column, kind in sorted(enumerate(kinds), key=lambda one: not one[1]):  # a typist only where no team is named
        if kind is not None:
            teams = [""]
            for row in batch.rows.tolist():
                name = "".join(grid.text(row, column).split())[:20]
                teams.append(name + kind if _BARE.fullmatch(name) else name or teams[-1])
            if all(teams[1:]) and (0 if kind else 1) < len({*teams[1:]}) <= _MOST_TEAMS:
                return tuple(teams[1:])
    titles = (text for row in range(min(heading, WITHIN)) for text in grid.row_texts(row) if text)
    named = {team for text in titles for team in teams_named(TEAMS_IN_ALL.sub("", text))}
    return (team_called(*min(named)),) * batch.ballots if len(named) == 1 else ()


def stretches_of(batch: Batch) -> tuple[str, ...]:
    """Return for each ballot what its stretch is called, where a sheet names no teams and shows their borders: 票号
    that begin otherwise (A01, 2-1, 301), or other rows between the ballots, such as a 小计."""
    if len({*batch.teams}) > 1 or batch.rows is None:
        return ()
    if not 2 * _A_TEAM <= batch.ballots <= MOST:
        return ()
    numbers = batch.numbers if batch.numbers and number_order(batch) is None else ()  # else sorted by their marks
    numbers = numbers if batch.nth is None else tuple(number.partition("/")[0] for number in numbers)
    by_number = [at for at, pair in enumerate(pairwise(numbers), 1) if _begins_anew(*pair)]
    by_row = (np.flatnonzero(np.diff(batch.lines_of(NUMBER_HEADING)) > 1) + 1).tolist()
    for cuts in (by_number, by_row):
        bounds = [*pairwise([0, *cuts, batch.ballots])]
        teams = 1 < len(bounds) <= _MOST_TEAMS and all(end - first >= _A_TEAM for first, end in bounds)
        if teams and (batch.nth is None or _each_sorted_its_own(batch, bounds)):
            return tuple(f"第{first + 1}—{end}张" for first, end in bounds for _ in range(first, end))
    return ()


def _each_sorted_its_own(batch: Batch, bounds: Sequence[tuple[int, int]]) -> bool:
    """Whether every stretch of heaps has a kind of ballot that another has too; else they are pages of one sorting."""
    kinds = [{marks.tobytes() for marks in batch.marks.T[first:end]} for first, end in bounds]
    stretches = Counter(kind for own in kinds for kind in own)
    return all(any(stretches[kind] > 1 for kind in own) for own in kinds)


def _begins_anew(before: str, number: str) -> bool:
    if before.isdecimal() and number.isdecimal():
        return len(number) < 10 > len(before) and int(number) % 100 == 1 and int(number) != int(before) + 1
    return before.rstrip(digits) != number.rstrip(digits)


def by_team(batch: Batch) -> dict[str, Batch]:
    """Return the ballots of each team."""
    ballots: dict[str, list[int]] = defaultdict(list)
    for at, team in enumerate(batch.teams):
        ballots[team].append(at)
    return {team: batch.taken(np.array(own)) for team, own in ballots.items()}
