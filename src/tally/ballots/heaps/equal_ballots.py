"""Rows that stand for several identical ballots: sorted piles (张数), and exports that add up ballots."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence

import numpy as np

from tally.ballots.ballot_columns import TIMES_HEADING, UNSURE_TIMES, times_of
from tally.ballots.heading_words import BOOKKEEPING, NEVER_READ, NOTES, folded
from tally.ballots.headings import Headings
from tally.ballots.heaps.heap_sizes import MOST_KINDS, MOSTLY, SORTED, doubted_sizes
from tally.ballots.heaps.mixed_heaps import some_of_a_heap, void_for_some, written_on_some
from tally.ballots.heaps.several_numbers import A_HEAP, several_numbers
from tally.ballots.suspicion import each
from tally.ballots.team_column import teams_of
from tally.domain.ballot import Batch, Choice
from tally.domain.election import Contest
from tally.domain.legend import Mark, fold
from tally.domain.message import NOTHING, Message, say
from tally.domain.numerals import number_in_words
from tally.domain.problem import Problem, error, info, warning
from tally.domain.regex import regex
from tally.domain.text_width import quoted
from tally.folder.profiles import fold_label
from tally.sheets.grid import Grid, Rows

MOST_BALLOTS = 10_000_000
MOST_EQUAL = 1_000_000  # ballots of one sheet, where rows stand for several
_UNANNOUNCED = 50_000  # ballots and names that 张数 may add to a file however few may vote: each costs time
_NUMBER = r"(\d{1,7}|[一两二三四五六七八九十]{1,3})"
_BALLOTS = regex(rf"(?<![第\d一二三四五六七八九十百]){_NUMBER}(?:张|份|票|人(?=都?这样[投选画]))")
_SAME = "同样|相同|一样|同上|下同|[同此]类|这样的|同此"
_AS_THIS, _ALIKE = (
    regex(f"(?<!录入|核对|复核|结果)({_SAME})"),
    regex(f"{_SAME}|^一式|一个样|^[本此这]一?行[算按是共]|重复|代表|一致|这样[投选画]"),
)
_UNREAD = NEVER_READ | BOOKKEEPING | NOTES
_SEVERAL = regex(rf"(?:共|计|合计|共计|有|以上|此票)*(?=[×xX*]|.*[张份票])[×xX*]?{_NUMBER}(?:张|份)?(?:选票|票)?")
_A_RUN = regex(rf"第?(\d{{1,7}})号?[-—–~至到]第?(\d{{1,7}})[号张]?(?:选?票)?[都均全]?(?:{_SAME}|同)")
_BESIDES = ("另", "还有", "其余")  # so many more than this one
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
    times = np.array([_times(text) for text in grid.texts], dtype=np.int64)[grid.codes[column, rows]]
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
    times = [_times(grid.text(row, column)) or 1 for row in rows.tolist()]
    return np.repeat(rows, times) if 0 < sum(times) <= MOST_KINDS else rows


def several_in_one(grid: Grid, headings: Headings, rows: Rows, numbers: Sequence[str]) -> list[Problem]:
    """Refuse rows whose 票号 (`1-6`) or remark (同样的6张) says that they are several ballots, and whose 张数 does not
    (T385). `numbers` are the 票号 of the rows."""
    said: dict[int, tuple[int, int, str]] = {}
    for column, heading in enumerate(grid.row_texts(headings.row)):
        if column == headings.remark or folded(heading) in _UNREAD:
            texts = {code: grid.texts[code] for code in grid.used(grid.codes[column, rows])}
            # Elsewhere than under 备注 a bare 40张 may be the size of a team's pile.
            meant = (code for code, text in texts.items() if column == headings.remark or _AS_THIS.search(text))
            if ballots := {code: several for code in meant if (several := several_in_remark(texts[code]))}:
                at_rows = zip(rows.tolist(), grid.codes[column, rows].tolist(), strict=True)
                said |= {row: (column, ballots[code], texts[code]) for row, code in at_rows if code in ballots}
        if folded(heading) in BOOKKEEPING:
            said |= _heaps_by_label(grid, column, rows)
    times = headings.of_ballot.get("times")
    if headings.number is not None:
        ranges = several_numbers(numbers, () if times is None else (_times(grid.text(row, times)) for row in rows))
        sizes = {at: several_in_remark(text) for at, text in enumerate(numbers) if text.endswith("张")}
        ranges |= {at: size for at, size in sizes.items() if size and size != at + 1}  # else the second is 2张
        said |= {int(rows[at]): (headings.number, named, numbers[at]) for at, named in ranges.items()}
    wrong = [
        (row, column, ballots, text)
        for row, (column, ballots, text) in sorted(said.items())
        if (_times(grid.text(row, times)) if times is not None else 1)
        not in (ballots, ballots + text.startswith(_BESIDES))
        and not (_A_RUN.fullmatch(fold(text)) and _equal_rows(grid, headings, rows, row) >= ballots)
    ]
    return each(wrong, lambda row: _several(grid, times, *row))


def _equal_rows(grid: Grid, headings: Headings, rows: Rows, row: int) -> int:
    """Return how many rows running, this one among them, have its marks: each of them may have been typed."""
    at = int(np.searchsorted(rows, row))
    near = rows[max(at - MOST_KINDS, 0) : at + MOST_KINDS]
    cells = grid.codes[:, near][[*headings.candidates]]
    runs = np.cumsum(np.concatenate([[False], (cells[:, 1:] != cells[:, :-1]).any(axis=0)]))
    return int(np.count_nonzero(runs == runs[min(at, MOST_KINDS)]))


def _heaps_by_label(grid: Grid, column: int, rows: Rows) -> dict[int, tuple[int, int, str]]:
    """Return the rows of a column such as 组别 in which each has a label of its own, with a size: 第1摞14张."""
    codes = grid.codes[column, rows]
    if not 1 < len(rows) == len(grid.used(codes)) <= MOST_KINDS:
        return {}
    labels = ((row, A_HEAP.fullmatch(fold(grid.text(row, column)))) for row in rows.tolist())
    return {row: (column, int(heap["count"]), heap[0]) for row, heap in labels if heap}


def left_empty(table: Grid, batch: Batch) -> Iterator[Problem]:
    """Say which rows among heaps have no 张数 (T325): each is one ballot, and may be none, or a figure forgotten."""
    column = batch.columns.get(TIMES_HEADING)
    if column is not None and batch.nth is not None and batch.rows is not None:
        rows = np.unique(batch.rows[: batch.ballots - batch.unlisted])
        if empty := rows[table.blank()[table.codes[column, rows]]].tolist():
            cells = tuple(table.address(row, column) for row in empty[:SORTED])
            found = say("有{count}行没有填张数，各按1张计，请核对：{cells}", count=len(empty), cells=cells)
            yield info("T325", table.place(empty[0], column), found)


def _several(grid: Grid, times: int | None, row: int, column: int, ballots: int, text: str) -> Problem:
    found = say("“{text}”像是说这一行有{count}张票", text=quoted(text), count=ballots + text.startswith(_BESIDES[:2]))
    remedy = say("几张同样的票录在一行的，加“张数”一列，填这一行有几张；只是一张的，改写这一格")
    if times is not None:
        found = say("{found}，“张数”却是{times}", found=found, times=grid.text(row, times).strip()[:20] or 1)
        remedy = say("再数一遍这几摞，改正“张数”或这一格")
    return error("T385", grid.place(row, column), found, remedy)


def several_in_remark(text: str) -> int:
    """Return of how many ballots a remark speaks as if they were one row, nought where it does not.

    >>> [several_in_remark(text) for text in ("同样的6张", "共 6 张", "×6", "六张相同", "第6张", "补录1张", "6")]
    [6, 6, 6, 6, 0, 0, 0]
    >>> [several_in_remark(text) for text in ("1-6号相同", "1-6号已核对")]
    [6, 0]
    """
    bare = fold(text)
    if run := _A_RUN.fullmatch(bare):
        return max(int(run[2]) - int(run[1]) + 1, 0)
    match = _SEVERAL.fullmatch(bare) or (_ALIKE.search(bare) and _BALLOTS.search(bare))
    number = match[1] if match else "1"
    ballots = int(number) if number.isdecimal() else number_in_words(number)
    return ballots if ballots > 1 else 0


def _times(text: str) -> int:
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
