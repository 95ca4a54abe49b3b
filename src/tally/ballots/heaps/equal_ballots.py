"""Rows that stand for several identical ballots: sorted piles (张数), and exports that add up ballots."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence

import numpy as np

from tally.ballots.ballot_columns import TIMES_HEADING, UNSURE_TIMES, times_of
from tally.ballots.heading_words import folded
from tally.ballots.headings import Headings
from tally.ballots.heaps.heap_sizes import MOST_KINDS, MOSTLY, SORTED, doubted_sizes
from tally.ballots.heaps.mixed_heaps import some_of_a_heap, void_for_some, written_on_some
from tally.ballots.suspicion import each
from tally.ballots.team_column import teams_of
from tally.domain.ballot import Batch, Choice
from tally.domain.election import Contest
from tally.domain.legend import Mark
from tally.domain.message import NOTHING, Message, say
from tally.domain.problem import Problem, error, info, warning
from tally.domain.regex import regex
from tally.folder.profiles import fold_label
from tally.sheets.grid import Grid, Rows

MOST_BALLOTS = 10_000_000
MOST_EQUAL = 1_000_000  # ballots of one sheet, where rows stand for several
_UNANNOUNCED = 50_000  # ballots and names that 张数 may add to a file however few may vote: each costs time
_WITHHELD = regex(r"redact|aggregat|\*{2,}", re.IGNORECASE)


def with_equal_ballots(
    grid: Grid, headings: Headings, rows: Rows, batch: Batch, contest: Contest
) -> tuple[Batch, list[Problem]]:
    """Return the ballots of `rows` with each as often as the 张数 of its row says (once where it is empty), which is
    said (T325).

    Problems: T385 what is no whole number from one, T680 figures under 票数 and the like that may as well say how many
    marks each ballot has, or that number the rows; those of `doubted_sizes`.
    """
    column = headings.of_ballot.get("times")
    if column is None:
        return batch, []
    heading = grid.text(headings.row, column)
    times = np.array([times_or_nought(text) for text in grid.texts], dtype=np.int64)[grid.codes[column, rows]]
    unsure = folded(heading) in UNSURE_TIMES
    several = np.flatnonzero(times != 1)
    if not len(several):
        return batch, []
    first = int(several[0])
    where = grid.place(int(rows[first]), column)
    if unsure and _are_choices([grid.text(row, column) for row in rows.tolist()], batch):
        found = say("“{heading}”一列的数像是每张票上符号的个数，分不清是不是同样的票的张数", heading=heading.strip())
        remedy = say("是同样的票有几张的，表头改为“张数”；是每张票上有几个符号的，表头改为“已选”")
        return batch, [error("T680", where, found, remedy)]
    if len(rows) > SORTED and bool((np.diff(times) == 1).all()):
        found = say("“{heading}”一列的数一行比一行多1，像是第几张，不是同样的票的张数", heading=heading.strip())
        return batch, [error("T680", where, found, say("是第几张的，表头改为“票号”；确是张数的，调换任意两行"))]
    wrong = rows[times == 0].tolist()
    remedy = say("写整数：这一行代表几张同样的票；只代表一张的留空")
    if int(times.sum()) > max(MOST_EQUAL, len(rows)):
        remedy = remedy if wrong else say("核对这个数：一张表的张数加起来不能多于{most}", most=MOST_EQUAL)
        wrong.append(int(rows[times.argmax()]))
    if wrong:
        if any(grid.text(row, column).strip() == "0" for row in wrong):
            remedy = say("一张也没有的，删去那一行。{remedy}", remedy=remedy)
        return batch, each(wrong, lambda row: _no_number(grid, row, column, remedy))
    if _added(batch, times) > most_added([contest]):
        return batch, [too_many_added(grid.place(int(rows[times.argmax()]), column), int(times.sum()))]
    number = batch.numbers[first] if batch.numbers else ""
    found = say("有{rows}行各代表几张同样的票，共{ballots}张", rows=len(several), ballots=int(times[several].sum()))
    named = say("其中每一张的票号写作 {first}、{second}……", first=f"{number}/1", second=f"{number}/2")
    said = [info("T325", where, found, named if number else NOTHING)]
    said += [info("T320", where, say("“{heading}”一列读作张数", heading=heading.strip()))] if unsure else []
    said += doubted_sizes(grid, column, rows, batch, times, teams_of(grid, headings.row, batch))
    said += some_of_a_heap(grid, headings.remark, rows, times)
    said += (*written_on_some(grid, headings, rows, times), *void_for_some(grid, headings, rows, times))
    if len(several) > SORTED and np.array_equal(times, (batch.marks == Mark.APPROVE).sum(axis=0)):
        found = say("每一行的张数都恰是这一行赞成的人数，却当作同样的票计入了")
        said.append(warning("T857", where, found, say("是每张票选了几人的，表头改为“已选”")))
    return batch.repeated(times), said


def most_added(contests: Iterable[Contest]) -> int:
    """Return how many ballots and names 张数 may add to the rows of one file. A few bytes can ask for a million, so
    beyond any hall they are made only where the settings expect so many."""
    return _UNANNOUNCED + sum((2 + one.seats) * max(one.electors, one.collected or 0) for one in contests)


def added_by_heaps(batch: Batch) -> int:
    """Return how many ballots of a pile have no row of their own, with the names written on them."""
    if batch.nth is None:
        return 0
    return int(np.count_nonzero(batch.nth > 1)) + sum(int(batch.nth[name.ballot]) > 1 for name in batch.write_ins)


def _added(batch: Batch, times: Rows) -> int:
    return int(times.sum()) - len(times) + sum(int(times[name.ballot]) - 1 for name in batch.write_ins)


def too_many_added(where: str, ballots: int) -> Problem:
    """Return the problem of more ballots by 张数 than `most_added` allows (T385)."""
    found = say("照“张数”一列，至少有{count}张票，多得出奇", count=ballots)
    return error(
        "T385", where, found, say("核对张数；确有这么多的，在选举目录的 election.toml 写明应到人数（entitled）")
    )


def row_of_each_ballot(grid: Grid, headings: Headings, rows: Rows) -> Rows:
    """Return each row as often as its 张数 says, for questions that go by how many ballots show something; of more
    ballots than a hall has, each once."""
    if (column := headings.of_ballot.get("times")) is None or len(rows) > MOST_KINDS:
        return rows
    times = [times_or_nought(grid.text(row, column)) or 1 for row in rows.tolist()]
    return np.repeat(rows, times) if 0 < sum(times) <= MOST_KINDS else rows


def left_empty(table: Grid, batch: Batch) -> Iterator[Problem]:
    """Say which rows among heaps have no 张数 (T325): each is one ballot, and may be none, or a figure forgotten."""
    column = batch.columns.get(TIMES_HEADING)
    if column is not None and batch.nth is not None and batch.rows is not None:
        rows = np.unique(batch.rows[: batch.ballots - batch.unlisted])
        if empty := rows[table.blank()[table.codes[column, rows]]].tolist():
            cells = tuple(table.address(row, column) for row in empty[:SORTED])
            found = say("有{count}行没有填张数，各按1张计，请核对：{cells}", count=len(empty), cells=cells)
            yield info("T325", table.place(empty[0], column), found)


def times_or_nought(text: str) -> int:
    """Return for how many ballots a row stands, nought where the text does not say."""
    return times_of(text.strip()) or 0


def _are_choices(texts: Sequence[str], batch: Batch) -> bool:
    """Tell whether cells hold how many people each ballot chose, opposed, passed over or marked at all."""
    chosen, opposed, empty = ((batch.marks == mark).sum(axis=0) for mark in (Mark.APPROVE, Mark.OPPOSE, Mark.ABSTAIN))
    written = np.zeros_like(chosen)
    for name in batch.write_ins:
        written[name.ballot] += name.choice in (Choice.APPROVED, Choice.UNMARKED)
    sums = (chosen + written, chosen, opposed, empty, opposed + empty, chosen + opposed)
    return any(_are_mostly(texts, numbers.tolist()) for numbers in sums)


def _are_mostly(texts: Sequence[str], numbers: Sequence[int]) -> bool:
    """Tell whether cells hold these numbers, or nothing; whoever counts by hand miscounts some."""
    filled = [(text.strip(), str(number)) for text, number in zip(texts, numbers, strict=True) if text.strip()]
    others = sum(text != number for text, number in filled)
    return MOSTLY * others <= sum(text == number != "1" for text, number in filled)


def ballots_of_rows(grid: Grid, column: int | None, rows: Rows, contest: Contest) -> tuple[Rows, list[Problem]]:
    """Return each row of an export as often as it stands for a ballot, which is said (T325); T385 for what is no such
    number."""
    if column is None:
        return rows, []
    counts = np.array([_count(text) for text in grid.texts], dtype=np.int64)[grid.codes[column, rows]]
    remedy = say("应是正整数，各行合计不超过{most}；核对导出文件", most=MOST_BALLOTS)
    problems = each(rows[counts == 0].tolist(), lambda row: _no_number(grid, row, column, remedy))
    total = int(counts.sum())
    if total > MOST_BALLOTS:
        problems.append(_no_number(grid, int(rows[counts.argmax()]), column, remedy))
    elif total - len(rows) > most_added([contest]):
        problems.append(too_many_added(grid.place(int(rows[counts.argmax()]), column), total))
    if problems or total == len(rows):
        return rows, problems
    said = say("{rows}行按张数一列代表{ballots}张票；各行的编号不是票号，没有读", rows=len(rows), ballots=total)
    return np.repeat(rows, counts), [info("T325", grid.place(int(rows[0]), column), said)]


def _count(text: str) -> int:
    label = fold_label(text)
    return int(label) if label.isascii() and label.isdigit() and len(label) <= 8 else 0


def _no_number(grid: Grid, row: int, column: int, remedy: Message) -> Problem:
    found = say("张数一列写的是“{text}”，不是这一行代表的票数", text=grid.text(row, column).strip()[:20])
    return error("T385", grid.place(row, column), found, remedy)


def withheld(grid: Grid, number: int | None, rows: Rows) -> list[Problem]:
    """Refuse rows whose number was withheld for secrecy: they may be several ballots added up (T385)."""
    if number is None:
        return []
    hidden = grid.told(_WITHHELD.search)
    return each(rows[hidden[grid.codes[number, rows]]].tolist(), lambda row: _no_ballot(grid, row, number))


def _no_ballot(grid: Grid, row: int, column: int) -> Problem:
    return error(
        "T385",
        grid.place(row, column),
        say("编号写的是“{text}”：为保密隐去的选票，这一行可能是几张票的合计", text=grid.text(row, column).strip()[:20]),
        say("向导出的单位要没有隐去的文件；这几行另行点算"),
    )
