"""Ballots with names written out (写名), spread over a column for each candidate: of a sheet, or of an on-line form."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from itertools import zip_longest

import numpy as np
import numpy.typing as npt

from tally.ballots.ballot_columns import OF_VALIDITY, REMARK_HEADING, is_of_the_row, with_void
from tally.ballots.ballot_numbers import unlike_numbers
from tally.ballots.ballot_rows import blank_between, empty_row, untyped_ballot
from tally.ballots.foot import above_foot
from tally.ballots.heading_words import SIGN, WRITE_IN
from tally.ballots.headings import is_write_in
from tally.ballots.headings_astray import ballots_above
from tally.ballots.layouts.arranging import Matrix
from tally.ballots.layouts.layout import (
    ABSTAIN,
    APPROVE,
    Part,
    keys_of,
    kind_of,
    last_filled,
)
from tally.ballots.layouts.lists.figures_before import figures_before_names
from tally.ballots.layouts.lists.listed_names import ABSTAINED, WRITTEN_IN, Said, read_names
from tally.ballots.layouts.lists.named_amiss import approved_unnamed, blank_in_words, gaps, misnumbered
from tally.ballots.remarks import BLANK_BALLOT, says_blank
from tally.ballots.suspicion import each, suspicious
from tally.domain.election import Contest
from tally.domain.frozen import frozen
from tally.domain.message import say
from tally.domain.problem import Problem, error, info, warning
from tally.domain.remedies import CHECK_THESE_BALLOTS
from tally.names.normalise import name_key
from tally.sheets.grid import Grid, Rows

Flags = npt.NDArray[np.bool_]


@frozen
class Lists:
    """Columns whose cells name candidates of one contest, each with what it says of them.

    `others` are columns that are taken as they stand, with their headings, `number` the one of the 票号 among them.
    `handed_in`: every row is a ballot whether it names anybody or not, as the answers to an on-line form are.
    `undrawn`: only those beside whom something was drawn are named, and an empty space approves (L3).
    `everybody`: the opposed are named too, and an empty space abstains: who is in no list may have been skipped.
    """

    row: int
    contest: Contest
    columns: Mapping[int, str]
    others: Mapping[int, str]
    number: int | None = None
    handed_in: bool = False
    undrawn: bool = False
    everybody: bool = False
    finished: bool = False  # see `Election`


def spread(grid: Grid, lists: Lists) -> Part:
    """Return the ballots with a column for each candidate.

    Whoever is not named abstains, or has the empty space that approves, which is said (T366), unless those who abstain
    have a column too (T364). Problems:
    T330 no column of those approved of, T367 a cell that names nobody known, T368 a name both approved of and opposed.
    """
    row, columns, others, number = lists.row, lists.columns, lists.others, lists.number
    held = range(grid.columns) if lists.handed_in else sorted({*others, *columns})
    rows = np.arange(row + 1, last_filled(grid, held) + 1, dtype=np.int64)
    rows, problems = above_foot(grid, rows, number, columns)
    problems += [] if APPROVE in columns.values() or lists.undrawn else [no_approvals(grid, row, min(columns))]
    problems += suspicious(grid, rows, {*others, *columns}, row)
    problems += ballots_above(grid, row, number, [*columns]) if number is not None else []
    matrix = Matrix(grid, rows, row)
    for column, heading in others.items():
        matrix.take(heading, column)
    problems += _spread(grid, matrix, lists)
    unnamed = say("按“写名”读入：没有写到名字的候选人记作弃权")
    undrawn = say("按“写名”读入：没有写到名字的候选人，票上没有画符号，按选举办法是赞成")
    problems.append(info("T366", grid.place(row), undrawn if lists.undrawn else unnamed))
    return Part(lists.contest, "names", matrix.grid(), problems=tuple(problems))


def _spread(grid: Grid, matrix: Matrix, lists: Lists) -> list[Problem]:
    contest, columns = lists.contest, lists.columns
    rows, keys, blank = matrix.rows, keys_of(contest), grid.blank()
    said: dict[tuple[int, str], Said] = {}
    people, ballots = len(contest.candidates), len(rows)
    words = np.zeros((people, ballots), dtype=np.int32)
    at = np.full((people, ballots), next(iter(columns)), dtype=np.int64)
    problems: list[Problem] = []
    again: list[tuple[int, int, int]] = []
    for ballot, row in enumerate(rows.tolist()):
        mine: dict[int, tuple[str, int]] = {}
        rest = ""
        for column, word in columns.items():
            code = int(grid.codes[column, row])
            if blank[code]:
                continue
            if (code, word) not in said:
                listed = WRITTEN_IN.sub("", grid.texts[code]) if word == APPROVE else grid.texts[code]
                said[code, word] = read_names(listed, keys, word) if listed.strip() else Said({})
            cell = said[code, word]
            if cell.unknown:
                problems.append(_unknown(grid, row, column, cell.unknown, contest))
            if cell.rest and rest and cell.rest != rest:
                problems.append(_unknown(grid, row, column, grid.texts[code].strip(), contest))
            rest = cell.rest or rest
            earlier = (who for who in cell.words if who in mine and columns[mine[who][1]] == word)
            again += [(row, column, index) for index in (*cell.twice, *earlier)]
            for index, each_word in cell.words.items():
                if mine.setdefault(index, (each_word, column))[0] != each_word:
                    problems.append(_both(grid, row, column, contest.candidates[index].name))
        if mine and not rest and ABSTAIN in columns.values() and not lists.undrawn:
            problems += [
                _unnamed(grid, row, candidate.name)
                for at_, candidate in enumerate(contest.candidates)
                if at_ not in mine
            ]
        if len(mine) < people:
            # What a blank ballot means, the legend says (b4′).
            undrawn = (
                lists.everybody
                if mine
                else any(grid.text(row, at).strip() in (BLANK_BALLOT, "空白") for at in lists.others)
            )
            words[:, ballot] = matrix.code(rest or ("" if lists.undrawn or undrawn else ABSTAIN))
        for index, (word, column) in mine.items():
            words[index, ballot], at[index, ballot] = matrix.code(word), column
    for index, candidate in enumerate(contest.candidates):
        matrix.add(candidate.name, words[index], at[index])
    _add_written_in(grid, matrix, lists)
    blank_ballots, unsure = _nameless(grid, rows, lists)
    problems += unsure
    if not any(kind_of(heading) == "remark" for heading in lists.others.values()):
        marks = np.where(blank_ballots, matrix.code(BLANK_BALLOT), matrix.code(""))
        matrix.add(REMARK_HEADING, marks, next(iter(columns)))
    problems = each(problems, lambda problem: problem) + _named_twice(grid, again, contest)
    return [*problems, *_traces(grid, rows, lists, [*said.values()])]


def _traces(grid: Grid, rows: Rows, lists: Lists, said: Sequence[Said]) -> Iterator[Problem]:
    """Warn of what may be slips in cells that could all be read."""
    keys = keys_of(lists.contest)
    yield from [*figures_before_names(grid, rows, lists.columns, keys)] or misnumbered(
        grid, rows, [*lists.columns], keys
    )
    if not lists.handed_in:
        yield from gaps(grid, rows, [at for at, answer in lists.columns.items() if answer == APPROVE])
    yield from blank_in_words(grid, rows, [*lists.columns]) if lists.undrawn else ()
    if lists.undrawn or any(cell.rest == APPROVE for cell in said):
        yield from approved_unnamed(grid, lists.contest, {who for cell in said for who in cell.words})


def _add_written_in(grid: Grid, matrix: Matrix, lists: Lists) -> None:
    """Give columns of their own to the names that were filled in behind an option that was ticked: 其他〖钱夏至〗."""
    position = sum(map(is_write_in, lists.others.values()))
    for column in (column for column, word in lists.columns.items() if word == APPROVE):
        texts = (grid.text(row, column) for row in matrix.rows.tolist())
        written = [WRITTEN_IN.findall(text) if "〖" in text else () for text in texts]
        for names in zip_longest(*written, fillvalue="") if any(written) else ():
            position += 1
            for heading, cells in (("", names), (SIGN, [name and APPROVE for name in names])):
                matrix.add(f"{WRITE_IN}{position}{heading}", np.array([*map(matrix.code, cells)]), column)


def _named_twice(grid: Grid, cells: Sequence[tuple[int, int, int]], contest: Contest) -> list[Problem]:
    """Warn of cells that name somebody twice, which no ballot can: the second may stand for another name (T885)."""
    if not cells:
        return []
    shown = tuple(f"{grid.address(row, column)} {contest.candidates[who].name}" for row, column, who in cells[:3])
    found = say("有{count}处同一个姓名写了两遍，只算一次：{cells}", count=len(cells), cells=shown)
    return [warning("T885", grid.place(), found, CHECK_THESE_BALLOTS)]


def _nameless(grid: Grid, rows: Rows, lists: Lists) -> tuple[Flags, list[Problem]]:
    """Return which ballots are blank, and what may be none: the last rows (T338), a 票号 like no other (T343), an
    empty row (T336); of others between ballots it is said (T684)."""
    blank, columns, headings, number = grid.blank(), lists.columns, lists.others, lists.number
    beside = [at for at, text in headings.items() if not is_of_the_row(kind_of(text))]
    empty = blank[grid.codes[np.array([*columns, *beside])[:, np.newaxis], rows]].all(axis=0)
    if lists.handed_in:
        return empty, []
    abstained = grid.told(lambda text: ABSTAINED.fullmatch(text.strip()) or says_blank(text))
    remarks = [at for at, text in headings.items() if kind_of(text) == "remark"]
    told = abstained[grid.codes[np.array([*columns, *remarks])[:, np.newaxis], rows]].any(axis=0)
    named = np.flatnonzero(~empty)
    followed = (np.arange(len(rows)) < (int(named[-1]) if len(named) else 0)) | lists.finished
    unsure = rows[empty & ~told & ~followed].tolist()
    problems = each(unsure, lambda row: untyped_ballot(grid, row, next(iter(columns))))
    if number is not None:
        inner, unnumbered = empty & ~told & followed, blank[grid.codes[number, rows]]
        problems += each(rows[inner & unnumbered].tolist(), lambda row: empty_row(grid, row))
        between = rows[inner & ~unnumbered].tolist()
        strange = unlike_numbers(grid, number, between, rows[~empty].tolist())
        problems += strange or blank_between(grid, number, between, all_approved=lists.undrawn)
    return told | (empty & followed), problems


def no_approvals(grid: Grid, row: int, column: int) -> Problem:
    """Return the problem of ballots that only say who is opposed (T330)."""
    return error(
        "T330",
        grid.place(row, column),
        say("没有写赞成的姓名的一列：没有写到的候选人是赞成还是弃权，分不清"),
        say(
            "这一列写的就是赞成的人的，只把表头改为“赞成的候选人”。写的是不赞成的人的，"
            "加上“赞成的候选人”一列；没有人弃权的，也可以把表头改为“赞成的候选人”，每格写成“除某某外同意”，前面要有“票号”一列"
        ),
    )


def _unnamed(grid: Grid, row: int, name: str) -> Problem:
    return error(
        "T364",
        grid.place(row),
        say("这张票没有写到“{name}”", name=name),
        say("赞成、不赞成、弃权都有一列的，每名候选人写在其中一列；没有写到的算弃权的，删去“弃权”一列"),
    )


def _unknown(grid: Grid, row: int, column: int, text: str, contest: Contest) -> Problem:
    if namesakes := tuple(who.name for who in contest.candidates if who.distinction and name_key(who.name) == text):
        found = say("“{text}”分不清是哪一位：{names}", text=text, names=namesakes)
        return error("T367", grid.place(row, column), found, say("对照选票，连括号里的区分一起写"))
    return error(
        "T367",
        grid.place(row, column),
        say("“{text}”不是{office}的候选人", text=text[:20], office=contest.office),
        with_void(say("再清空这一格"), text)
        if OF_VALIDITY.search(text)
        else say(
            "改正姓名，几个姓名之间写“、”；是另选他人的，填在“另选他人1”一列，旁边的“另选他人1符号”一列填所画的符号"
        ),
    )


def _both(grid: Grid, row: int, column: int, name: str) -> Problem:
    return error("T368", grid.place(row, column), say("这张票上“{name}”既赞成又不赞成", name=name), say("对照选票改正"))
