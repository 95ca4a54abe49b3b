"""A list of how many ballots each team was given, or each box held (分票、开箱记录), beside those that were typed."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence

from tally.ballots.by_hand.labels import is_other_list
from tally.ballots.by_hand.pile_size import is_a_slip
from tally.ballots.by_hand.results import teams_among
from tally.ballots.heading_words import HEADER_WITHIN
from tally.ballots.other_team import ANOTHER_BOX, teams_named
from tally.domain.count import AnyPile
from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.domain.remedies import LOOK_FOR_THE_MISSING, RECOUNT
from tally.sheets.annotations import is_total
from tally.sheets.grid import Grid

_HOW_MANY, _FIGURE = regex("张数|[领分]票"), regex(r"\d{1,6}")
_COLLECTED = regex("(选票|收回|领回|[领分]票|开箱)?张数|[领分]票数?")
_NEVER_CAST = regex("备用|剩|印|剪角|未")
_TEAMS = 50  # rows


def handed_out(grid: Grid, election: Election, counted: Callable[[], Sequence[AnyPile]]) -> Iterator[Problem]:
    """Warn where a team has a few more or less than it has typed, or all together more than are counted (T857)."""
    for head in () if is_other_list(grid) else grid.rows_with(_HOW_MANY.search, HEADER_WITHIN, digits=False)[-1:]:
        rows = range(head + 1, min(grid.rows, _TEAMS))
        yield from [*_of_each_team(grid, rows, election, counted)] or _of_all(grid, head, rows, election)


def _of_each_team(
    grid: Grid, rows: range, election: Election, counted: Callable[[], Sequence[AnyPile]]
) -> Iterator[Problem]:
    for row in rows:
        texts = grid.row_texts(row)
        teams, said = teams_named("|".join(texts)), [*map(int, filter(_FIGURE.fullmatch, texts))]
        for contest in election.contests if len(teams) == 1 and said else ():
            pile = teams_among([one for one in counted() if one.contest == contest.id]).get(min(teams))
            if pile and pile.ballots not in said and (near := [n for n in said if is_a_slip(n, pile.ballots, 0)]):
                found = say("这里写这个组有{noted}张票，录入的是{count}张", noted=near[0], count=pile.ballots)
                yield warning("T857", grid.place(row), found, RECOUNT)


def _of_all(grid: Grid, head: int, rows: range, election: Election) -> Iterator[Problem]:
    """Twice as many are those of two committees."""
    lines = [texts for texts in map(grid.row_texts, rows) if not any(map(is_total, texts))]
    words = "|".join(text for texts in (grid.row_texts(head), *lines) for text in texts)
    if (teams_named(words) or ANOTHER_BOX.search(words)) and not _NEVER_CAST.search(words):
        wanted = [election.ballots_due(one) for one in election.contests]
        most = max(*wanted, *(one.issued or 0 for one in election.contests))
        for at in (at for at, text in enumerate(grid.row_texts(head)) if _COLLECTED.fullmatch(text.strip())):
            total = sum(int(texts[at]) for texts in lines if _FIGURE.fullmatch(texts[at]))
            if most < total < 2 * min(wanted):
                found = say(
                    "表里写着“{text}”，要计的却只有{count}张", text=say("合计{count}张", count=total), count=max(wanted)
                )
                yield warning("T857", grid.place(head, at), found, LOOK_FOR_THE_MISSING)
