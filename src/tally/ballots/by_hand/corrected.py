"""A candidate's votes corrected by hand (更正的票数): 70改68, or a slip with 原票数 and 更正票数."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence

from tally.ballots.by_hand.answered import unless_counted
from tally.ballots.by_hand.labels import LINES, is_other_list
from tally.ballots.by_hand.results import REMEDY, all_approvals, teams_among
from tally.ballots.other_team import teams_named
from tally.domain.count import AnyPile
from tally.domain.election import Contest
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.sheets.grid import Grid
from tally.sheets.table import Flaw

_AGAIN = "(?:[更改修订]正|[改应]为|[复终][点核]|重[数点])(?!.?前)"
_IN_ONE = regex(rf"(?:{_AGAIN}[后为是:： ]*|\d票?\s*(?:改成?|→|->)\s*)(\d{{1,6}})(?![\d.%号张次])")
_HEADED = regex(rf"{_AGAIN}[后为的]*(得?票数?|赞成票?数?|结果|数)?")


def corrections(grid: Grid, contest: Contest) -> Iterator[tuple[int, int, set[int], int]]:
    """Yield the rows that correct a figure: the row, the candidate, his figures, and the new one."""
    headed, noted = set[int](), defaultdict[int, set[int]](set)
    for row in range(grid.rows) if grid.rows <= LINES and not is_other_list(grid) else ():
        texts = [text.strip()[:LINES] for text in grid.row_texts(row)[:LINES]]
        alone = sum(map(bool, texts)) == 1  # over the names, then, and their figures follow
        headed |= {at + alone for at, text in enumerate(texts) if _HEADED.fullmatch(text)}
        line = "|".join(f"{text} {grid.comments.get((row, at), '')[:LINES]}" for at, text in enumerate(texts))
        figures = ((at, text) for at, text in enumerate(texts) if text.isdecimal())
        later = (text for at, text in figures if at in headed or _replaces_one_struck(grid, row, at))
        named = [at for at, who in enumerate(contest.candidates) if who.key in "".join(line.split())]
        for who in named if len(named) == 1 else ():
            own = [*map(int, re.findall(r"\d+", line))]
            noted[who] = {*own} if own[1:] else noted[who] | {*own}  # a figure alone corrects his row before
            if new := [*later, *_IN_ONE.findall(line)]:
                yield row, who, noted[who], int(new[-1])


def _replaces_one_struck(grid: Grid, row: int, column: int) -> bool:
    return grid.flaws.get((row, column - 1)) is Flaw.STRUCK and (row, column) not in grid.flaws


def not_corrected(grid: Grid, piles: Sequence[AnyPile], contest: Contest) -> Iterator[Problem]:
    """Warn where the ballots of all `piles`, or of one, still give the figure that was corrected (T857)."""
    if not (rows := [*corrections(grid, contest)]):
        return
    anybodys = [all_approvals(some, contest) for some in (piles, *([pile] for pile in piles))]
    teams = {team: all_approvals([pile], contest) for team, pile in teams_among(piles).items()}
    for row, who, figures, new in rows:
        named = teams_named("|".join(grid.row_texts(row)[:LINES]))
        bounds = [anybodys[0], *([teams[team] for team in sorted(named & teams.keys())] or anybodys)]
        if not any(least[who] <= new <= most[who] for least, most in bounds):
            for old in (least[who] for least, _ in bounds if least[who] in figures):
                if 4 * abs(new - old) <= old:
                    name = contest.candidates[who].name
                    found = say("这里把{name}改为{noted}票，录入的仍是{typed}票", name=name, noted=new, typed=old)
                    yield unless_counted(warning("T857", grid.place(row), found, REMEDY), contest.id, who, new)
                    return
