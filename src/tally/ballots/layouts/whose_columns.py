"""Columns among contests side by side (并排) of which nobody can tell whose they are: they are refused, not placed."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import pairwise

from tally.ballots.ballot_columns import BALLOT_COLUMNS, with_times, with_void
from tally.ballots.heading_words import BOOKKEEPING, COUNTING, NEVER_READ, VERDICTS, folded
from tally.ballots.headings import unheaded
from tally.ballots.layouts.layout import (
    is_of,
    kind_of,
)
from tally.ballots.remarks import names_contest
from tally.domain.election import Contest
from tally.domain.legend import fold
from tally.domain.message import say
from tally.domain.problem import Problem, error, warning
from tally.domain.regex import regex
from tally.names.normalise import normalise
from tally.names.titles import is_likely_name
from tally.sheets.grid import Grid

_OF_THE_PAPER = regex(r"^\w{0,6}(票(编|序)?号|[张份]数|同票数|废票?|无效票?)$")
OF_BOTH = regex(r"(?s)^(?=.*(无效|废|另选)).{2,8}[(（](?!.*分)(两[张种]?选?票|[两二]委|[共通]用|党.{0,4}纪)")


def whose(grid: Grid, row: int, starts: Sequence[tuple[int, Contest]], by_office: bool) -> list[Problem]:
    """Refuse what stands before all contests, or behind the last one alone without its office over it.

    整票无效 there may be meant of every contest's ballot, and a name written in as well.
    """
    first, last = starts[0][0], starts[-1][0]
    covered = {
        column
        for area in grid.merged
        if area.first_row <= row <= area.last_row and area.first_column >= last
        if by_office and _names(grid.text(area.first_row, area.first_column), starts[-1][1])
        for column in range(area.first_column, area.last_column + 1)
    }
    kinds = {column: kind for column in range(grid.columns) if (kind := _shared_kind(grid, row, column))}
    before = {column for column in kinds if column < first}
    before |= _before_everybody(grid, row, kinds, starts[0][1])
    own = {kind for column, kind in kinds.items() if first <= column < last}
    behind = {column for column, kind in kinds.items() if column >= last and column not in covered and kind not in own}
    leading = {kinds[column] for column in before}  # then each may begin a contest
    between = {column for column, kind in kinds.items() if kind in leading}
    between |= {column for column in kinds if first < column < last and not grid.codes[column - 1].any()}  # set apart
    between |= {
        column
        for one, (stop, _) in pairwise(starts)
        for column in _of_the_next(grid, row, *one, stop)
        if column in kinds
    }
    titled = {column for column in kinds if by_office and grid.text(row, column).strip()}
    between |= {
        column
        for column in titled
        if any(names_contest(grid.text(row, column), one) for _, one in starts[:-1]) and column > last
    }
    between |= {at for at in kinds if any(OF_BOTH.search(grid.text(line, at)) for line in range(row, row + 2))}
    contests = [contest for _, contest in starts]
    others = {
        column
        for (start, contest), (stop, _) in pairwise([*starts, (grid.columns, contests[0])])
        for column in range(start, stop)
        for code in grid.used(grid.codes[column, row : None if column in kinds else row + 1])
        if of_another(grid.texts[code], contest, contests)
    }
    filled = ((column, _first_filled(grid, row, column)) for column in sorted(before | behind | between | others))
    return [
        error(
            "T331",
            grid.place(line, column),
            say("分不清这一列是哪一种选票的：{text}", text=grid.text(line, column).strip()[:20]),
            say("每种选票都加上这样的一列，没有内容的空着，各紧接在自己的候选人后面；或者每种选票各用一张工作表"),
        )
        for column, line in filled
        if line is not None
    ]


def _names(heading: str, contest: Contest) -> bool:
    return is_of(heading, contest) or names_contest(heading, contest)


def _before_everybody(grid: Grid, row: int, kinds: Mapping[int, str], first: Contest) -> set[int]:
    """Return the only 整票无效 if it stands before the first candidate: a title in the corner does not claim it."""
    void = [column for column, kind in kinds.items() if kind == "void"]
    return {*void} if len(void) == 1 and not any(is_somebodys(grid, row, at, first) for at in range(void[0])) else set()


def _of_the_next(grid: Grid, row: int, start: int, contest: Contest, stop: int) -> range:
    """Return the columns behind a contest's candidates from a gap, a 票号 or a title on: the next table begins."""
    last = max((at for at in range(start, stop) if is_somebodys(grid, row, at, contest)), default=stop)
    for at in range(last, stop):
        headings = [grid.text(line, at) for line in range(row, row + 3)]
        if not grid.codes[at].any() or any(kind_of(text) == "number" or folded(text) in COUNTING for text in headings):
            return range(at, stop)
        if at > last and any(_is_a_title(grid, line, at, stop) for line in range(max(row - 2, 0), row + 2)):
            return range(at, stop)
    return range(0)


def _is_a_title(grid: Grid, row: int, column: int, stop: int) -> bool:
    """Whether a cell names a committee, with nothing beside it as far as the column `stop`."""
    return "委" in grid.text(row, column) and not grid.codes[column + 1 : stop + 1, row].any()


def is_somebodys(grid: Grid, row: int, column: int, contest: Contest) -> bool:
    """Whether the headings of a column, which begin in a `row`, name a candidate of a contest."""
    headings = (folded(grid.text(line, column)) for line in range(row, row + 3))
    return not _shared_kind(grid, row, column) and any(
        who.key in text for text in headings for who in contest.candidates
    )


def _shared_kind(grid: Grid, row: int, column: int) -> str:
    for line in range(row, min(row + 3, grid.rows)):
        kind = kind_of(grid.text(line, column))
        if kind in BALLOT_COLUMNS and BALLOT_COLUMNS[kind].on_the_paper:
            return kind
        if folded(grid.text(line, column)).startswith("另选"):
            return "write-in"
    return ""


def _first_filled(grid: Grid, row: int, column: int) -> int | None:
    """Return the first row of ballots in which a column holds something besides its heading."""
    filled = [line for line in range(row, grid.rows) if grid.text(line, column).strip()]
    headings = [line for line in filled[:1] if kind_of(grid.text(line, column)) or "另选" in grid.text(line, column)]
    return next((line for line in filled if line not in headings), None)


def whose_times(grid: Grid, row: int, first: int, shared: Mapping[str, int]) -> list[Problem]:
    """Refuse 张数 before the `first` contest where it stands more than once: nobody can tell whose it is."""
    lines = range(row, min(row + 3, grid.rows))
    cells = [(line, at) for at in range(first) for line in lines if kind_of(grid.text(line, at)) == "times"]
    found, remedy = say("“张数”不止一列，分不清各是哪种选票的"), say("每种选票放一张工作表，各带自己的“张数”一列")
    return [error("T332", grid.place(*cells[0]), found, remedy)] if cells and "times" not in shared else []


def headed_too_high(grid: Grid, row: int, first: int) -> Iterator[Problem]:
    """Refuse 票号 and its like before the `first` contest that are headed only above the `row` of headings (T334)."""
    for column in range(first):
        above = grid.column_texts(column)[:row]
        known = any(kind_of(text) in BALLOT_COLUMNS or folded(text) in COUNTING or "另选" in text for text in above)
        if (
            known
            and not grid.text(row, column).strip()
            and not any(kind_of(grid.text(line, column)) for line in range(row, row + 3))
        ):
            yield from unheaded(grid, row, column)


def before_all(grid: Grid, row: int, columns: Iterable[int]) -> Iterator[Problem]:
    """Refuse `columns` that no contest reads, where they hold somebody's marks or speak of the paper (T331)."""
    for column in (at for at in columns if not _shared_kind(grid, row, at)):
        heading, *cells = [*filter(None, map(str.strip, grid.column_texts(column, row)))] or [""]
        marks = 2 * sum(fold(text) in ("○", "×", "√") for text in cells) > len(cells)
        known = kind_of(heading) or folded(heading) in VERDICTS or not heading[:1].isalpha()
        if (
            cells
            and not known
            and ((marks and is_likely_name(folded(heading).removesuffix("同志"))) or _OF_THE_PAPER.search(heading))
        ):
            found = say("分不清这一列是哪一种选票的：{text}", text=heading[:20])
            remedy = say("每种选票各用一张工作表，以所选职务为名")
            yield error("T331", grid.place(row, column), found, with_void(remedy, heading))
        elif _are_sizes(heading, cells):
            found = say("这一列没有读，里面的数像是同样的票有几张")
            yield warning("T331", grid.place(row, column), found, with_times(say("不是的，不用改"), cells))


def _are_sizes(heading: str, cells: Sequence[str]) -> bool:
    """Whether an unknown column has small figures that rise and fall, as those of rows and teams do not."""
    figures = [int(text) for text in cells if text.isdecimal() and len(text) < 4]
    known = kind_of(heading) or {*heading} & {*"组号箱团桌"} or folded(heading) in BOOKKEEPING | NEVER_READ | VERDICTS
    falls = sum(after < one for one, after in pairwise(figures))
    return not known and len(figures) == len(cells) > len({*figures}) and min(figures) == 1 and 5 * falls >= len(cells)


def times_between(
    grid: Grid, row: int, contests: Sequence[Contest], times: int, numbers: Sequence[int]
) -> Iterator[Problem]:
    """Refuse the only 张数 where it has candidates on both sides, or follows the last of several columns of `numbers`
    (T331): it may be of one table alone."""
    named = [at for at in range(grid.columns) if any(is_somebodys(grid, row, at, one) for one in contests)]
    if named and (named[0] < times < named[-1] or (numbers[1:] and named[0] < numbers[-1] < times)):
        found = say("分不清这一列是哪一种选票的：{text}", text="张数")
        yield error("T331", grid.place(row, times), found, say("每种选票各用一张工作表，以所选职务为名"))


def numbered_otherwise(grid: Grid, row: int, first: int, last: int, numbers: int) -> Iterator[Problem]:
    """Refuse a 序号 among the contests that is not the one 票号: a ruling would meet another ballot by each.
    The `first` and the `last` contest begin in these columns."""
    amid = first + 1 < numbers <= last  # then it begins a table of its own
    for line in range(row, min(row + 3, grid.rows)):
        for column in range(0 if amid else max(first, numbers) + 2, grid.columns - 1):
            if folded(grid.text(line, column)) in COUNTING:
                own, common = (grid.codes[at, line + 1 :] for at in (column, numbers))
                if ((own != common) & (own != 0) & (common != 0)).any():
                    found = say("这一列的序号与“票号”一列不同，分不清它旁边的选票按哪一列编号")
                    remedy = say("是它自己的票号的，表头改为“票号”；不是的，删去这一列")
                    yield error("T331", grid.place(line, column), found, remedy)


def of_another(heading: str, contest: Contest, contests: Sequence[Contest]) -> bool:
    """Tell whether the note behind a heading says that it is of another contest: 白露（纪委）."""
    note = normalise(heading).note
    said = [one for one in contests if note.removesuffix("委员") == one.office.removesuffix("委员")]
    return bool(note and said) and contest not in said
