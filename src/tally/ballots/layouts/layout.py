"""What every layout is given, a sheet and the contests it may be of, and what it returns: a table for each."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace
from functools import lru_cache
from pathlib import Path

import numpy as np

from tally.ballots.ballot_columns import ballot_column
from tally.ballots.heading_words import folded
from tally.domain.count import Tallied
from tally.domain.election import Contest, Method
from tally.domain.frozen import frozen
from tally.domain.problem import Problem
from tally.names import namesakes
from tally.names.normalise import find_person
from tally.sheets.grid import Grid

_LONGEST_HEADING = 200  # characters
WITHIN = 50  # headings stand in the first rows (or, of a turned sheet, columns)
APPROVE, OPPOSE, ABSTAIN, UNCLEAR = "赞成", "不赞成", "弃权", "无法辨认"
APPROVING = frozenset({"赞成", "同意", "赞成票", "同意票", "得赞成票", "approve", "yes", "for"})
OPPOSING = frozenset(
    {"不赞成", "反对", "不同意", "不赞成票", "得不赞成票", "不同意票", "反对票", "得反对票", "oppose", "no", "against"}
)
ABSTAINING = frozenset({"弃权", "弃权票", "得弃权票", "abstain", "blank"})
UNCLEARING = frozenset(
    {"部分无效", "无法辨认", "模糊", "模糊无法辨认", "部分无效(模糊无法辨认)", "部分无效（模糊无法辨认）", "unclear"}
)
PEOPLE = frozenset({"候选人", "姓名", "候选人姓名", "被选举人", "行标签", "candidate", "name", "choice"})
CONTESTS = frozenset({"选票类别", "职务", "选举", "类别", "contest", "office"})


@frozen
class Part:
    """One contest's ballots in a sheet.

    `grid` is them as a matrix, None where the sheet holds figures (`tallied`) or was refused (`problems`). `rest` is
    the number of ballots that approve everybody printed and are not in the sheet, `rest_row` where it stands. `ordered`
    is whether the ballots are orders of choice, of which the election says what counts. An export is `by_hand`
    where it is a plain table, to which people add columns of their own.
    """

    contest: Contest
    layout: str
    grid: Grid | None = None
    tallied: tuple[Tallied, ...] = ()
    rest: int = 0
    rest_row: int = 0
    problems: tuple[Problem, ...] = ()
    profile: str = ""
    ordered: bool = False
    by_hand: bool = False

    def saying(self, *problems: Problem) -> Part:
        """Return the part with more to be said."""
        return replace(self, problems=(*self.problems, *problems))


@frozen
class Setting:
    """What the election file says of the ballots: the method and, where given, layout, profile and choices counted; and
    all its contests, since a sheet named after one may hold another one's ballots too."""

    method: Method
    layout: str = ""
    profile: str = ""
    choices: str = ""
    folder: Path | None = None
    name: str = ""
    contests: tuple[Contest, ...] = ()
    finished: bool = False  # see `Election`


Layout = Callable[[Grid, Sequence[Contest], Setting], list[Part]]


def keys_of(contest: Contest) -> Mapping[str, int]:
    """Return the candidates' keys with their places on the ballot."""
    return namesakes.keys_of(contest.candidates)


def hits(texts: Iterable[str], keys: Mapping[str, int]) -> int:
    """Count the different candidates named among texts."""
    return len({who for text in texts if text.strip() and (who := find_person(text, keys)) is not None})


def best_contest(texts: Iterable[str], contests: Sequence[Contest]) -> Contest | None:
    """Return the contest most of whose candidates are named; None when none is, or two as well as one another."""
    listed = list(texts)
    scored = sorted(
        ((hits(listed, keys_of(contest)), -number) for number, contest in enumerate(contests)), reverse=True
    )
    if not scored or not scored[0][0] or (len(scored) > 1 and scored[0][0] == scored[1][0]):
        return None
    best = contests[-scored[0][1]]
    return best if scored[0][0] * 2 >= len(best.candidates) else None


def rows_naming(grid: Grid, contests: Sequence[Contest]) -> list[int]:
    """Return those of the first rows in which some candidate is named."""
    keys = {key: 0 for contest in contests for key in keys_of(contest)}
    numbered = any(map(str.isdecimal, keys))
    return grid.rows_with(lambda text: find_person(text, keys) is not None, WITHIN, digits=numbered)


def stands(name: str, contests: Sequence[Contest]) -> bool:
    """Tell whether a text names a candidate of some contest."""
    return any(find_person(name, keys_of(contest)) is not None for contest in contests)


def named_contest(text: str, contests: Sequence[Contest]) -> Contest | None:
    """Return the contest whose office or id a text is."""
    return next((contest for contest in contests if is_of(text, contest)), None)


def is_of(name: str, contest: Contest) -> bool:
    """Tell whether a text names the contest: its office or its id."""
    bare = "".join(name.split())
    return bool(bare) and bare in ("".join(contest.office.split()), contest.id)


@lru_cache(maxsize=32768)
def kind_of(text: str) -> str:
    """Return what a heading announces: one of `BALLOT_COLUMNS`, person, contest, an answer (approve, oppose,
    abstain, unclear), or "".

    >>> kind_of("票 号"), kind_of("不赞成"), kind_of("王五")
    ('number', 'oppose', '')
    """
    heading = folded(text[:_LONGEST_HEADING])
    return ballot_column(heading) or _KINDS.get(heading.rstrip("○×√"), "")


_KINDS: Mapping[str, str] = {
    heading: kind
    for kind, headings in (
        ("person", PEOPLE),
        ("contest", CONTESTS),
        ("approve", APPROVING),
        ("oppose", OPPOSING),
        ("abstain", ABSTAINING),
        ("unclear", UNCLEARING),
    )
    for heading in headings
}


def last_filled(grid: Grid, columns: Sequence[int]) -> int:
    """Return the last row with anything in these columns, -1 when they are empty."""
    blank = grid.blank()
    filled = np.flatnonzero((~blank[grid.codes[np.asarray(columns, dtype=np.int64)]]).any(axis=0))
    flawed = max((row for row, column in grid.flaws if column in columns), default=-1)
    return max(int(filled[-1]) if len(filled) else -1, flawed)
