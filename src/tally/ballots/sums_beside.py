"""Sums that typists add for themselves (合计行、赞成数一列), compared with the marks that were read.

They are never counted. But a mark that was overwritten, or filled down a column by accident, shows in them and nowhere
else. What exactly was added up nobody says: the likeliest of what people add up is taken.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from dataclasses import replace

import numpy as np
import numpy.typing as npt

from tally.ballots.ballot_columns import TO_VOID
from tally.ballots.heading_words import folded
from tally.ballots.headings import Headings
from tally.ballots.other_team import ANOTHER_BOX, are_other_teams, not_added, teams_named
from tally.ballots.row_sums import is_row_sum
from tally.ballots.total_rows import is_called_total
from tally.domain.ballot import Batch, Choice
from tally.domain.legend import Mark
from tally.domain.message import say
from tally.domain.problem import Problem, Severity, warning
from tally.domain.regex import regex
from tally.domain.remedies import CHECK_THE_SUMS
from tally.sheets.annotations import is_total
from tally.sheets.grid import Grid

_MOST_ROWS = 200  # rows between and below ballots that are looked at
_SHOWN = 3
_BEHIND_A_FIGURE = regex(r"\s?[票张人]$|(\s?[/／:：]\s?\d{1,9}){1,3}$")
_WITHHELD = regex("(不赞成|不同意|反对|弃权)票?数?$")
_CHOSEN = regex("赞成|同意|[已所]选|选中")
_A_HEAP = regex("(?<!部分)((?P<void>无效|废)|(?P<blank>空白|弃权)|不?赞成|不?同意|反对)票?")
Figures = npt.NDArray[np.int64]


def sums_that_differ(grid: Grid, headings: Headings, batch: Batch, seats: int) -> list[Problem]:
    """Ask about sums in the sheet that are not those of its ballots (T857, a warning), or another box's (T879).

    A column 小计 that adds up no marks may say for how many ballots each row stands, and is refused.
    """
    if batch.rows is None or not batch.ballots:
        return []
    chosen = np.count_nonzero(batch.marks == Mark.APPROVE, axis=0)
    written = np.zeros_like(chosen)
    for name in batch.write_ins:
        written[name.ballot] += name.choice in (Choice.APPROVED, Choice.UNMARKED)
    void = (batch.void != 0) | (chosen + written > seats)
    beside = _beside(grid, headings, batch, chosen, written, void)
    return [
        *beside,
        *_below(grid, headings, batch, void),
        *_of_times(grid, headings, batch),
        *_bare_heaps(grid, headings, batch, void),
        *_of_void(grid, headings, batch, void),
    ]


def _of_times(grid: Grid, headings: Headings, batch: Batch) -> Iterable[Problem]:
    """Yield a problem for each total under 张数 that is the number neither of all ballots above it, nor of those since
    the last total."""
    ballots, column, since = batch.rows, headings.of_ballot.get("times"), headings.row
    if ballots is None or column is None:
        return
    for row in np.setdiff1d(np.arange(headings.row + 1, grid.rows), ballots)[:_MOST_ROWS].tolist():
        if (said := int(_figures([grid.text(row, column)])[0])) > 0 and any(map(is_total, grid.row_texts(row))):
            above = [int(np.count_nonzero((ballots > first) & (ballots < row))) for first in (headings.row, since)]
            since = row
            if above[0] and said not in above:
                found = say(
                    "表里写着“{text}”，这张表录入的是{count}张", text=say("合计{count}张", count=said), count=above[0]
                )
                yield warning(
                    "T857", grid.place(row, column), found, say("对照选票，查找漏录或多录的票；是这句话写错的，改正它")
                )


def _bare_heaps(grid: Grid, headings: Headings, batch: Batch, void: npt.NDArray[np.bool_]) -> Iterable[Problem]:
    """Yield a problem for each row with a 张数 and no marks that was taken for a total, and adds up nothing typed."""
    if (column := headings.of_ballot.get("times")) is None or batch.rows is None:
        return
    blank = (batch.marks == Mark.ABSTAIN).all(axis=0) & ~void
    for row in np.setdiff1d(np.arange(headings.row + 1, grid.rows), batch.rows)[:_MOST_ROWS].tolist():
        said, label = int(_figures([grid.text(row, column)])[0]), _A_HEAP.search("|".join(grid.row_texts(row)))
        if label and said > 0 and not any(grid.text(row, at).strip().isdecimal() for at in headings.candidates):
            typed = void if label["void"] else blank if label["blank"] else ~void
            if said != np.count_nonzero(typed):
                found = say("“{text}”一行只有张数、没有符号，这{count}张没有计入", text=label[0], count=said)
                remedy = say("是一摞票的，写上票号，照票录入符号；无效的在“整票无效”一列写原因，空白的在备注写“空白票”")
                yield warning("T857", grid.place(row, column), found, remedy)


def _of_void(grid: Grid, headings: Headings, batch: Batch, void: npt.NDArray[np.bool_]) -> Iterable[Problem]:
    """Yield a problem where a total under 整票无效 is more than the ballots that anybody could take for void."""
    if (column := headings.of_ballot.get("void")) is None or batch.rows is None:
        return
    for row in range(int(batch.rows.max()) + 1, grid.rows)[:_MOST_ROWS]:
        if (said := int(_figures([grid.text(row, column)])[0])) > 0 and any(map(is_total, grid.row_texts(row))):
            odd = (batch.marks >= Mark.ILLEGIBLE).any(axis=0) | (batch.marks != Mark.APPROVE).all(axis=0)
            if (most := int(np.count_nonzero(void | odd))) < said < batch.ballots // 2:
                found = say(
                    "表里写着“{text}”，录入的票里至多{count}张无效", text=say("合计{count}张", count=said), count=most
                )
                yield warning("T857", grid.place(row, column), found, TO_VOID)


def _beside(
    grid: Grid, headings: Headings, batch: Batch, chosen: Figures, written: Figures, void: npt.NDArray[np.bool_]
) -> Iterable[Problem]:
    """Yield a problem for each column that says how many a ballot chose, where it says something else."""
    rows = batch.rows
    assert rows is not None
    for column in sorted(set(range(grid.columns)).difference(headings.read)):
        heading = folded(grid.text(headings.row, column))
        if not is_row_sum(grid, heading, column, range(headings.row + 1, grid.rows)):
            continue
        said = _figures(grid.text(row, column) for row in rows.tolist())
        told = (said >= 0) & ~(void & (said == 0))
        opposed, abstained = (np.count_nonzero(batch.marks == mark, axis=0) for mark in (Mark.OPPOSE, Mark.ABSTAIN))
        made = [chosen, chosen + written, chosen + opposed, chosen + written + opposed]
        made += () if _CHOSEN.match(heading) else (opposed, abstained, chosen + opposed + abstained)
        if all((told & (said != sums)).any() for sums in made):
            usual = np.count_nonzero(_in_usual_signs(grid, headings, batch) == Mark.APPROVE, axis=0)
            approved = [name.ballot for name in batch.write_ins if name.choice is Choice.APPROVED]
            signed = np.bincount(np.array(approved, dtype=np.int64), minlength=len(rows))
            made += (sums + more for sums in (chosen, usual) for more in (0, signed, written))
        differ = min((told & (said != sums) for sums in made), key=np.count_nonzero)
        if differ.any():
            problem = _problem(grid, [(row, column) for row in dict.fromkeys(rows[differ].tolist())])
            # A formula over a wrong range misses by about the same in each row.
            unrelated = 2 * differ.sum() > told.sum() and np.ptp((said - chosen)[told]) > 1
            no_sums = unrelated or (said > len(batch.marks) + written).any()
            may_be_times = is_total(heading) and "times" not in headings.of_ballot and said[told].all()
            yield replace(problem, severity=Severity.ERROR) if no_sums and may_be_times else problem


def _below(grid: Grid, headings: Headings, batch: Batch, void: npt.NDArray[np.bool_]) -> Iterable[Problem]:
    """Yield a problem for each row that adds up the candidates' columns, where most of its sums are those of the
    ballots above it (over the headings: of all), or all of them nearly, or all in another order."""
    ballots = batch.rows
    assert ballots is not None
    other = np.arange(grid.rows) != headings.row
    other[ballots] = False
    since = headings.row
    for row in np.flatnonzero(other)[:_MOST_ROWS].tolist():
        said = _figures(grid.text(row, column) for column in headings.candidates)
        told = np.flatnonzero(said >= 0)  # of a close race, only those two may have been counted again
        if (
            len(said) < 2
            or not said[told].any()
            or (len(told) < len(said) and not _of_some(grid, row, headings, since))
        ):
            continue
        if are_other_teams("|".join(grid.row_texts(row)), grid.place()):
            since = row
            continue
        said = said[told]
        if row < headings.row and (np.diff(np.sort(said)) == 1).all():  # the candidates' numbers
            continue
        end = row if row > headings.row else grid.rows
        made = [
            np.count_nonzero(marks[:, (ballots > first) & (ballots < end) & counted] == mark, axis=1)[told]
            for marks in (batch.marks, _in_usual_signs(grid, headings, batch))
            for first in {headings.row, since}
            for counted in (np.ones_like(void), batch.void == 0, ~void)
            for mark in (Mark.APPROVE, Mark.OPPOSE, Mark.ABSTAIN)
        ]
        # Of two rivals, the votes against are the approvals in the other order.
        meant = made[::3] if _of_approvals(grid, row, first=since != row - 1) else []
        since = row
        misplaced = _in_any_order(said, meant) or _in_any_order(said, made)
        sums = min(
            misplaced or made, key=lambda sums: (int(np.abs(said - sums).sum()), int(np.count_nonzero(said != sums)))
        )
        # People add up after the rulings too; a mark in doubt is put before the scrutineers anyway.
        differ = (said < sums) | (said > sums + np.count_nonzero(batch.marks >= Mark.ILLEGIBLE, axis=1)[told])
        alike = 2 * int(np.count_nonzero(~differ & (said > 0))) > len(said)
        off = int(np.abs(said - sums).sum())
        few = _WITHHELD.match(grid.text(row, 0)) and 10 * off <= batch.ballots  # of such small figures no share tells
        if differ.any() and (alike or misplaced or few or 10 * off <= int(said.sum())):
            yield _problem(grid, [(row, headings.candidates[at]) for at in told[differ].tolist()])
        elif differ.any() and row < headings.row and _of_other_ballots(grid.row_texts(row)):
            yield not_added(grid.place(row))


def _of_other_ballots(texts: Sequence[str]) -> bool:
    """Whether a row is called after a box or a team; one that is called a total is held against all files."""
    return any(ANOTHER_BOX.search(text) or (teams_named(text) and not is_called_total(text)) for text in texts)


def _of_some(grid: Grid, row: int, headings: Headings, since: int) -> bool:
    """Whether a row below ballots is called their sums of one answer, and is empty where it has no figure."""
    cells = (grid.text(row, column).strip() for column in headings.candidates)
    figures = all(cell.isdecimal() for cell in cells if cell)
    called = _WITHHELD.match(grid.text(row, 0)) is not None or _of_approvals(grid, row, first=since != row - 1)
    return figures and row > headings.row and called


def _in_usual_signs(grid: Grid, headings: Headings, batch: Batch) -> Figures:
    """Return the marks as a formula sees them that counts ○ and ×: a sign that only looks alike, O or X, is −1."""
    assert batch.rows is not None
    codes, seen = grid.codes[np.array(headings.candidates)][:, batch.rows], batch.marks.astype(np.int64)
    for mark in (Mark.APPROVE, Mark.OPPOSE):
        if (own := batch.marks == mark).any():
            seen[own & (codes != np.bincount(codes[own]).argmax())] = -1
    return seen


def _of_approvals(grid: Grid, row: int, *, first: bool) -> bool:
    """Whether a reader takes a row of sums for approvals: it says so, or is the `first` and says only 合计, 唱票."""
    words = "".join(text for text in map(folded, grid.row_texts(row)) if not text.isdecimal())
    rest = re.sub("[合总小共统]计|[手人]工|黑板|电脑|复[核点]|结果|[唱点计票数]", "", words)
    return rest in ("赞成", "同意", "得") or ((first or words[:1] in "复手人唱黑电") and bool(words) and not rest)


def _in_any_order(said: Figures, made: Sequence[Figures]) -> list[Figures]:
    return [sums for sums in made if sorted(sums) == sorted(said)]


def _problem(grid: Grid, cells: Sequence[tuple[int, int]]) -> Problem:
    shown = tuple(grid.address(*cell) for cell in cells[:_SHOWN])
    found = say("有{count}格合计与录入的符号不同：{cells}", count=len(cells), cells=shown)
    return warning("T857", grid.place(), found, CHECK_THE_SUMS)


def _figures(texts: Iterable[str]) -> Figures:
    """Return whole numbers, also of 82票 and of 82/61 the first; −1 for every other text."""
    bare = (text if text.isdecimal() else _BEHIND_A_FIGURE.sub("", text) for text in map(str.strip, texts))
    return np.array([int(text) if text.isdecimal() and len(text) < 10 else -1 for text in bare], dtype=np.int64)
