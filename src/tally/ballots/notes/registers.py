"""Lists of void or corrected ballots (无效票登记、更正表) whose numbers stand under another heading than 票号.

Under 序号 stands any list. It is one of ballots where the sheet is called so, or its rows give candidates their marks,
and the numbers are not just those of its own lines.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Sequence

from tally.ballots.heading_words import HEADER_WITHIN
from tally.ballots.remarks import Pile, is_settled, says_faulty, says_void, void_already
from tally.domain.election import Contest
from tally.domain.legend import fold
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.domain.remedies import CHECK_THESE_BALLOTS
from tally.sheets.grid import Grid

_CORRECTS = regex("更正|[改修订纠]正|修改|勘误|差错|原录|应为|改为")
_NUMBER = regex(r"第?(\d{1,6})[号张行]?票?")
_NO_BALLOTS = regex("数|量|[组箱页团轮]|名次|排名|得票|[年月日]")  # in a heading
_MOST = 60  # lines; a longer table is an entry of its own
_NAMED = 6
Lines = Sequence[Sequence[str]]


def unread_register(
    grid: Grid, contests: Sequence[Contest], piles: Callable[[], Sequence[Pile]], ruled: Collection[str] = ()
) -> Iterator[Problem]:
    """Warn of such a list (T885), but for lines called done, and ballots `ruled` on or void in the `piles`."""
    if max(grid.rows, grid.columns) > _MOST:
        return
    rows = [[text.strip() for text in grid.row_texts(row)] for row in range(grid.rows)]
    texts = {text for row in rows for text in row}
    titles = [grid.sheet, *(text for row in rows[:HEADER_WITHIN] for text in row if len(text) < 20)]
    names = (who.name for contest in contests for who in contest.candidates)
    marked = not texts.isdisjoint(names) and any(fold(text) in ("○", "×") for text in texts)
    corrects = any(_CORRECTS.search(text) or says_faulty(text) for text in titles)
    if not (marked or corrects or any(map(says_void, titles))):
        return
    numbers = _listed(rows) or (_listed([*zip(*rows, strict=True)]) if marked and corrects else [])
    numbers = [number for number in numbers if number not in ruled]
    if numbers and (marked or not void_already(" ".join(numbers), piles())):
        found = say(
            "这里像是按票号列着要改的或无效的票：{numbers}，计票时没有照它改",
            numbers=(*dict.fromkeys(numbers),)[:_NAMED],
        )
        yield warning("T885", grid.place(), found, CHECK_THESE_BALLOTS)


def _listed(lines: Lines) -> list[str]:
    """Return the numbers that lines begin with, or that follow the lines' own numbers.

    >>> _listed([("序号", "原因"), ("10", "破损"), ("33号", "破损")]), _listed([("序号", "号码"), ("1", "10")])
    (['10', '33'], ['10'])
    >>> _listed([("序号", "张数"), ("1", "10"), ("2", "4")]), _listed([("破损", "10"), ("超选", "4")])
    ([], [])
    """
    for column in [at for at, texts in enumerate(zip(*lines, strict=True)) if any(texts)][:2]:
        found = {at: one[1] for at, line in enumerate(lines) if (one := _NUMBER.fullmatch(line[column]))}
        if not found or (min(found) and _NO_BALLOTS.search(lines[min(found) - 1][column])):
            break
        if [*map(int, found.values())] != [*range(1, len(found) + 1)]:
            return (
                [found[at] for at in found if not any(map(is_settled, lines[at]))] if _of_ballots(lines, column) else []
            )
    return []


def _of_ballots(lines: Lines, column: int) -> bool:
    """Whether a column comes first, or is headed as one of numbers: behind 序号 stand votes and ages too."""
    return not any(text for line in lines for text in line[:column]) or any(
        word in line[column].lower() for line in lines for word in ("号", "第几", "选票", "行", "no")
    )
