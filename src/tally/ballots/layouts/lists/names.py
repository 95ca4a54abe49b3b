"""Layout *names* (写名): one ballot per row, with the names of those it approves of written out."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from functools import lru_cache
from itertools import zip_longest

import numpy as np
import numpy.typing as npt

from tally.ballots.ballot_columns import BALLOT_COLUMNS, OF_VALIDITY, REMARK_HEADING, is_of_the_row, with_void
from tally.ballots.ballot_numbers import unlike_numbers
from tally.ballots.ballot_rows import blank_between, empty_row, untyped_ballot
from tally.ballots.foot import Rows, above_foot, ballots_above
from tally.ballots.headings import COUNTING, SIGN, WRITE_IN, folded, is_write_in, unheaded
from tally.ballots.layouts.arranging import Matrix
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
    last_filled,
)
from tally.ballots.layouts.lists.crossed_out import crossed_out_instead
from tally.ballots.layouts.lists.figures_before import figures_before_names
from tally.ballots.layouts.lists.listed_names import ABSTAINED, ALL, BOX, EXCEPT, WRITTEN_IN, Said, parted, read_names
from tally.ballots.layouts.lists.named_amiss import LOOK_THEM_UP, approved_unnamed, blank_in_words, gaps, misnumbered
from tally.ballots.layouts.lists.qualified_lists import qualified_lists
from tally.ballots.next_table import tables_abreast
from tally.ballots.remarks import BLANK_BALLOT, says_blank
from tally.ballots.suspicion import each, suspicious
from tally.domain.election import Contest
from tally.domain.frozen import frozen
from tally.domain.legend import Mark
from tally.domain.message import say
from tally.domain.problem import Problem, error, errors_among, info, warning
from tally.domain.regex import regex
from tally.names.normalise import name_key
from tally.sheets.grid import Grid

APPROVED = regex(
    r"(赞成|同意|所选|选中|投票|推选)(的)?(候选人|姓名|人选|名单|人员|人)?\d{0,2}|(候选人|姓名|人选|名单)\d{0,2}"
    r"|(marks|votes|vote|approved|names?)\d{0,2}"
)
OPPOSED = regex(r"(不赞成|反对|不同意)(的)?(候选人|姓名|人选|名单|人员|的人)?\d{0,2}")
WITHHELD = regex(r"弃权(的)?(候选人|姓名|人选|名单|人员|的人)?\d{0,2}")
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
    for row in grid.rows_with(_over_names, WITHIN, digits=False):
        texts = grid.row_texts(row)
        number = next((column for column, text in enumerate(texts) if kind_of(text) == "number"), None)
        if number is not None and _goes_on_below(grid, row, number):
            continue
        if not numbered or number is not None:
            columns = {column: answer for column, text in enumerate(texts) if (answer := _over_names(text))}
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
def _over_names(text: str) -> str:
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
    return [warning("T885", grid.place(), found, LOOK_THEM_UP)]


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
