"""Columns beside a form's questions that bear on the count, and of which the sheet does not say how."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from itertools import takewhile

from tally.ballots.ballot_columns import BALLOT_COLUMNS, TO_VOID
from tally.ballots.heading_words import COUNTING, folded
from tally.ballots.headings import is_write_in
from tally.ballots.layouts.forms.questions import Question
from tally.ballots.layouts.layout import kind_of
from tally.domain.message import say
from tally.domain.problem import Problem, error
from tally.domain.regex import regex
from tally.names.titles import is_likely_name
from tally.sheets.grid import Grid

_AN_ANSWER = regex("(不?(赞成|同意)|反对)的?(候选人|姓名|名单|人)?")


def of_which_contest(
    grid: Grid, row: int, filled: Sequence[int], asked: Sequence[int], *, several: bool
) -> Iterator[Problem]:
    """Refuse columns of which nobody can tell whose they are (T331): a `filled` one that has a twin, however empty; and
    where a row holds `several` contests, names written in, void reasons, and other 票号 amid the columns `asked`."""
    kinds = [*map(kind_of, grid.row_texts(row))]
    unsure = {at for at in filled if kinds[at] in ("void", "times") and kinds.count(kinds[at]) > 1}
    if several:
        unsure |= {at for at in filled if _is_on_the_paper(grid.text(row, at))} | _other_numbers(grid, row, asked)
    elif len(unsure) > len({kinds[at] for at in unsure}):
        return  # both are filled, and are refused as one column twice
    for column in sorted(unsure):
        found = say("分不清这一列是哪一种选票的：{text}", text=grid.text(row, column).strip()[:20])
        yield error("T331", grid.place(row, column), found, say("每种选票各用一张工作表，以所选职务为名"))


def headed_twice(grid: Grid, row: int, lists: Iterable[int]) -> Iterator[Problem]:
    """Refuse `lists` whose first answer is a second row of headings (T686): the office above, 赞成 below."""
    below = [column for column in lists if _AN_ANSWER.fullmatch(folded(grid.text(row + 1, column)))]
    for column in below[:1] if below and not any(map(str.isdecimal, grid.row_texts(row + 1))) else ():
        remedy = say(
            "取消表头的合并，在第{row}行给每一列写全，"
            "如“党委委员赞成的候选人”“党委委员不赞成的候选人”，再删去第{other}行",
            row=grid.row_number(row),
            other=grid.row_number(row + 1),
        )
        found = say("“{heading}”的表头分成了两行", heading=grid.text(row, column).strip()[:20])
        yield error("T686", grid.place(row, column), found, remedy)


def asked_twice(grid: Grid, row: int, question: Question) -> Problem:
    """Return the problem of a second question that cannot be joined with the first one of its contest (T686)."""
    found = say(
        "“{heading}”下面又是{office}的姓名，分不清与前面的怎样合起来",
        heading=question.text.strip()[:30],
        office=question.contest.office,
    )
    remedy = say("是同一张票上的，把姓名并到前面那一格；是不赞成的人，表头写明；是另一次投票的，移到别的文件")
    return error("T686", grid.place(row, min(question.columns)), found, remedy)


def names_going_on(grid: Grid, row: int, lists: Iterable[int]) -> Iterator[Problem]:
    """Refuse names under no heading right beside one of the `lists` (T334): only the first of each row would count."""
    remedy = say(
        "是接着左边写的，每一列都写上那个表头（合并的先取消合并）；是不赞成的人，表头写明；是另选的人，写“另选他人1”"
    )
    for first in lists:
        for column in takewhile(lambda at: not grid.text(row, at).strip(), range(first + 1, grid.columns)):
            cells = [text.strip() for text in grid.column_texts(column, row + 1) if text.strip()]
            if not cells:
                break
            if 2 * sum(map(is_likely_name, cells)) > len(cells):
                yield error("T334", grid.place(row, column), say("这一列写着姓名，却没有自己的表头"), remedy)


def ticked_void(grid: Grid, row: int, column: int) -> Problem:
    """Return the problem of signs under a heading such as 废票 (T331): a void ballot needs its reason."""
    found = say("“{heading}”一列只画了符号", heading=grid.text(row, column).strip()[:20])
    remedy = say("{remedy}。写好以后删去这一列", remedy=TO_VOID)
    return error("T331", grid.place(row, column), found, remedy)


def marks_of_nobody(grid: Grid, row: int, column: int) -> Problem:
    """Return the problem of signs under a heading that names no contest, where the others do (T331)."""
    remedy = say("表头照别的列写全，如“党委委员-某某”“党委委员-另选他人符号”；不是选票内容的，删去这一列")
    return error("T331", grid.place(row, column), say("这一列画着符号，表头却没有写是哪一种选票的谁"), remedy)


def _is_on_the_paper(heading: str) -> bool:
    known = BALLOT_COLUMNS.get(kind_of(heading))
    return known.on_the_paper if known else is_write_in(heading)


def _other_numbers(grid: Grid, row: int, asked: Sequence[int]) -> set[int]:
    """A ruling would meet another ballot by each."""
    headings = enumerate(map(folded, grid.row_texts(row)[: asked[-1]]))
    numbers = [at for at, text in headings if "票号" in text or text in COUNTING or kind_of(text) == "number"]
    cells = grid.codes[:, row + 1 :]
    return {at for at in numbers if at > asked[0] and (cells[at] != cells[numbers[0]]).any()}
