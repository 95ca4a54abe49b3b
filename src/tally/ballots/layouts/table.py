"""Layout *matrix* (逐票录入) found in a sheet: ballots in rows, candidates in columns."""

from __future__ import annotations

from collections.abc import Sequence

from tally.ballots.layouts.layout import (
    WITHIN,
    Part,
    Setting,
    best_contest,
    hits,
    keys_of,
    kind_of,
    rows_naming,
    stands,
)
from tally.ballots.layouts.pages_beside import pages_beside
from tally.domain.election import Contest
from tally.domain.message import say
from tally.domain.problem import Problem, error
from tally.names.normalise import find_person
from tally.names.titles import is_likely_name
from tally.sheets.grid import Grid

DOWN = 1000  # of candidates below one another more are never read


def matrix(grid: Grid, contests: Sequence[Contest], setting: Setting) -> list[Part]:
    """Find the row that names a contest's candidates: the sheet is that contest's matrix as it stands.

    A row that names fewer of them than some column does is no heading: the sheet is turned. Problems: T685 candidates
    of several contests among each other.
    """
    found = best_line(grid, contests)
    if found is None or _named_down(grid, *found):
        return []
    if mixed := _among_each_other(grid, *found, setting.contests or contests):
        return mixed
    return [pages_beside(grid, *found, setting.method) or Part(found[0], "matrix", grid)]


def _among_each_other(grid: Grid, contest: Contest, row: int, contests: Sequence[Contest]) -> list[Part]:
    """Refuse a row that also names most of those who stand for another contest and not for this one: nobody can tell
    whose the marks of somebody are who stands for both."""
    texts, keys = grid.row_texts(row), keys_of(contest)
    strangers = [text for text in texts if text.strip() and find_person(text, keys) is None]
    others = []
    for other in contests:
        only_there = {key: at for key, at in keys_of(other).items() if key not in keys}
        if other is not contest and only_there and 2 * hits(strangers, only_there) >= len(set(only_there.values())):
            others.append(other)
    if not others:
        return []
    offices = tuple(each_contest.office for each_contest in (contest, *others))
    found = say("这一行里有{offices}的候选人，分不清哪一列是哪一种选票的", offices=offices)
    remedy = say("每种选票各用一张工作表；或者一种的候选人全部排在另一种的前面，一个也不少，上面不写职务")
    if renamed := tuple(text for text in strangers if find_person(text.rstrip("0123456789._"), keys) is not None)[:3]:
        remedy = say(
            "表格软件给重名的表头加了编号：把{headings}改回姓名（套用了表格的，先转换为区域）", headings=renamed
        )
    problem = error("T685", grid.place(row), found, remedy)
    problem = problem if renamed else _somebody_lacks(grid, row, (contest, *others)) or problem
    return [Part(each_contest, "matrix", problems=(problem,)) for each_contest in (contest, *others)]


def _somebody_lacks(grid: Grid, row: int, contests: Sequence[Contest]) -> Problem | None:
    """Name the candidate or two for want of whom a row does not part into its contests, and who is there instead."""
    texts = grid.row_texts(row)
    there = [(one, {find_person(text, keys_of(one)) for text in texts}) for one in contests]
    names = tuple(who.name for one, found in there for at, who in enumerate(one.candidates) if at not in found)
    if not 0 < len(names) <= 2:
        return None
    strange = (at for at, text in enumerate(texts) if is_likely_name(text.strip()) and not kind_of(text))
    column = next((at for at in strange if not stands(texts[at], contests)), None)
    found = say("几种选票排在一行，却少了{names}", names=names)
    found = found if column is None else say("{found}，多了“{text}”", found=found, text=texts[column].strip())
    return error(
        "T685", grid.place(row, column), found, say("照候选人名单改正姓名，或补上少了的一列；名单写错的，改名单")
    )


def _named_down(grid: Grid, contest: Contest, row: int) -> bool:
    """Tell whether a column names more candidates than the row: a list of them, or a matrix turned."""
    keys = keys_of(contest)
    if len(keys) == 1 and row == grid.rows - 1:
        return True  # the only candidate, and no ballot below
    across = hits(grid.row_texts(row), keys)
    columns = range(min(grid.columns, WITHIN)) if across < len(keys) else ()
    return any(hits((grid.text(at, column) for at in range(min(grid.rows, DOWN))), keys) > across for column in columns)


def best_line(grid: Grid, contests: Sequence[Contest]) -> tuple[Contest, int] | None:
    """Return the row that names most candidates of one contest, and that contest."""
    best: tuple[int, int, Contest] | None = None
    for row in rows_naming(grid, contests):
        texts = grid.row_texts(row)
        contest = best_contest(texts, contests)
        if contest is not None:
            named = hits(texts, keys_of(contest))
            if best is None or named > best[0]:
                best = (named, row, contest)
    return (best[2], best[1]) if best else None
