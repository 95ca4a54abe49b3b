"""Layout *names* (写名): one ballot per row, with the names of those it approves of written out."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from functools import lru_cache

from tally.ballots.ballot_columns import BALLOT_COLUMNS
from tally.ballots.heading_words import COUNTING, folded
from tally.ballots.headings import unheaded
from tally.ballots.layouts.layout import (
    ABSTAIN,
    APPROVE,
    OPPOSE,
    WITHIN,
    Part,
    Setting,
    hits,
    keys_of,
    kind_of,
)
from tally.ballots.layouts.lists.crossed_out import crossed_out_instead
from tally.ballots.layouts.lists.listed_names import ALL, BOX, EXCEPT, parted
from tally.ballots.layouts.lists.qualified_lists import qualified_lists
from tally.ballots.layouts.lists.spread import Lists, spread
from tally.ballots.next_table import tables_abreast
from tally.domain.election import Contest
from tally.domain.legend import Mark
from tally.domain.message import say
from tally.domain.problem import Problem, errors_among, warning
from tally.domain.regex import regex
from tally.sheets.grid import Grid

APPROVED = regex(
    r"(赞成|同意|所选|选中|投票|推选)(的)?(候选人|姓名|人选|名单|人员|人)?\d{0,2}|(候选人|姓名|人选|名单)\d{0,2}"
    r"|(marks|votes|vote|approved|names?)\d{0,2}"
)
OPPOSED = regex(r"(不赞成|反对|不同意)(的)?(候选人|姓名|人选|名单|人员|的人)?\d{0,2}")
WITHHELD = regex(r"弃权(的)?(候选人|姓名|人选|名单|人员|的人)?\d{0,2}")


def names(grid: Grid, contests: Sequence[Contest], setting: Setting) -> list[Part]:
    """Find a heading such as 赞成的候选人 over cells that name candidates, and spread each ballot over the candidates.

    Problems: T334 names under no heading; T686 names that may be those crossed out; those of `spread`.
    """
    row, columns, contest = _find(grid, contests, setting)
    if row is None or contest is None:
        return []
    others = {
        column: grid.text(row, column).strip()
        for column in range(grid.columns)
        if column not in columns and grid.text(row, column).strip()
    }
    number = next((column for column, text in others.items() if kind_of(text) == "number"), None)
    problems = [
        problem
        for column in range(grid.columns)
        if column not in others and column not in columns
        for problem in unheaded(grid, row, column)
    ]
    numbers = [at for at, text in others.items() if kind_of(text) == "number" or folded(text) in COUNTING]
    if numbers[1:] and numbers[0] < min(columns) < numbers[-1] < max(columns):
        return [Part(contest, "names", problems=(tables_abreast(grid.place(row, numbers[-1])),))]
    crossed = crossed_out_instead(grid, row, columns, contest, setting.method.legend)
    if not errors_among(crossed) and (qualified := (*qualified_lists(grid, row, columns),)):
        return [Part(contest, "names", problems=(*problems, *qualified))]
    problems += (*crossed, *_headed_alike(grid, row, columns))
    undrawn = APPROVE not in columns.values() and not any(setting.method.legend.approve)
    everybody = {*columns.values()} == {APPROVE, OPPOSE} and setting.method.legend.empty is Mark.ABSTAIN
    lists = Lists(
        row, contest, columns, others, number, undrawn=undrawn, everybody=everybody, finished=setting.finished
    )
    part = spread(grid, lists)
    if any(one.code == "T334" for one in problems):  # those approved of may be the names without a heading
        part = replace(part, problems=tuple(replace(one, follows=one.code == "T330") for one in part.problems))
    return [part.saying(*problems)]


def _headed_alike(grid: Grid, row: int, columns: Mapping[int, str]) -> Iterator[Problem]:
    """Warn of just two columns under one heading, the first with whole lists (T332): the other may have lost its 不."""
    first, last = min(columns), max(columns)
    if len(columns) == 2 and grid.text(row, first) == grid.text(row, last) and "、" in grid.text(row + 1, first):
        found = say("“{heading}”一列出现两次", heading=grid.text(row, last).strip())
        yield warning("T332", grid.place(row, last), found, say("两列的姓名已加在一起；有一列不是这个意思的，改正表头"))


def _find(
    grid: Grid, contests: Sequence[Contest], setting: Setting
) -> tuple[int | None, dict[int, str], Contest | None]:
    row, columns = headings_of_names(grid, numbered=setting.layout != "names")
    if row is None:
        return None, {}, None
    cells = {grid.texts[code] for code in grid.used(grid.codes[list(columns), row + 1 :])}
    scored = sorted(((_named(cells, contest), -at) for at, contest in enumerate(contests)), reverse=True)
    several = len(scored) > 1 and scored[0][0] == scored[1][0]
    if not scored or several or not (scored[0][0] or setting.layout == "names"):
        return None, {}, None
    return row, columns, contests[-scored[0][1]]


def headings_of_names(grid: Grid, *, numbered: bool = True) -> tuple[int | None, dict[int, str]]:
    """Return the row with a heading over names, and whether the names of each such column approve or oppose.

    With `numbered` only a row that has 票号 too.
    """
    for row in grid.rows_with(over_names, WITHIN, digits=False):
        texts = grid.row_texts(row)
        number = next((column for column, text in enumerate(texts) if kind_of(text) == "number"), None)
        if number is not None and _goes_on_below(grid, row, number):
            continue
        if not numbered or number is not None:
            columns = {column: answer for column, text in enumerate(texts) if (answer := over_names(text))}
            if not {APPROVE, OPPOSE} & set(columns.values()):
                continue
            for area in grid.merged:  # one heading over several columns of names
                if area.first_row <= row <= area.last_row and area.first_column in columns:
                    under = range(area.first_column + 1, min(area.last_column + 1, grid.columns))
                    columns |= dict.fromkeys(under, columns[area.first_column])
            return row, dict(sorted(columns.items()))
    return None, {}


def _goes_on_below(grid: Grid, row: int, number: int) -> bool:
    """Tell whether the row below is a heading too, of the candidates' own columns: it has no 票号."""
    below = [text for text in (grid.row_texts(row + 1) if row + 1 < grid.rows else ()) if text.strip()]
    return len(below) > 1 and not grid.text(row + 1, number).strip()


@lru_cache(maxsize=4096)
def over_names(text: str) -> str:
    """Return what a heading says of the names under it, "" when it is no such heading."""
    heading = folded(text)
    for says, answer in ((OPPOSED, OPPOSE), (WITHHELD, ABSTAIN)):
        if says.fullmatch(heading):
            return answer
    names = APPROVED.fullmatch(heading) and kind_of(heading) not in BALLOT_COLUMNS
    return APPROVE if names else ""


def _named(cells: set[str], contest: Contest) -> int:
    keys = keys_of(contest)
    listed = (but[1] if (but := EXCEPT.fullmatch(cell.strip())) else BOX.sub("、", cell) for cell in cells)
    return sum(hits([*parted(cell, keys), *cell.split()], keys) > 0 or bool(ALL.search(cell)) for cell in listed)
