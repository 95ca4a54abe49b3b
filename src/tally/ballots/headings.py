"""The heading row of a ballot sheet: which column is which candidate's, and where 票号 and 备注 stand."""

from __future__ import annotations

import re
from collections.abc import Container, Iterator, Mapping, Sequence
from dataclasses import field
from typing import TypeVar

from tally.ballots.ballot_columns import (
    BALLOT_COLUMNS,
    SURE_TIMES,
    UNSURE_TIMES,
    ballot_column,
    times_of,
)
from tally.ballots.belied_headings import headed_twice, holds_heaps, names_of_nobody
from tally.ballots.form_headings import NUMBERED, noted_columns
from tally.ballots.heading_words import (
    BOOKKEEPING,
    COUNTING,
    HEADER_WITHIN,
    NEVER_READ,
    NOTES,
    SIGNED,
    VERDICTS,
    folded,
)
from tally.ballots.parted_heading import parted_heading
from tally.ballots.row_sums import all_figures, is_row_sum
from tally.ballots.strange_column import strange_column
from tally.domain.election import Contest
from tally.domain.frozen import frozen
from tally.domain.message import say
from tally.domain.problem import Problem, error, info, place, warning
from tally.domain.regex import regex
from tally.names.brackets import sets_apart
from tally.names.namesakes import keys_of
from tally.names.normalise import find_person, name_key, normalise
from tally.names.titles import is_likely_name
from tally.sheets.grid import Grid

K = TypeVar("K")

_TIERS = 5  # rows of headings
_NUMBERED = regex(r"(?s)(\d+).*|\D+[(（](\d+)号?[)）]")
_LETTERED = regex(r"^[A-Z](?=[.．、]\s*[^\x00-\x7f])")  # as forms number their options
_WRITE_IN = regex(r"(?:另选他?人|另推他人|推荐人选)(\d{0,3})(符号)?")


@frozen
class Headings:
    """Where each heading stands: candidate i in column `candidates[i]`, `names` and `signs` by write-in position,
    `of_ballot` by the kind of `BALLOT_COLUMNS`; `checks` are those in which somebody ticks the rows off."""

    row: int
    candidates: tuple[int, ...]
    names: Mapping[int, int] = field(default_factory=dict)
    signs: Mapping[int, int] = field(default_factory=dict)
    of_ballot: Mapping[str, int] = field(default_factory=dict)
    checks: tuple[int, ...] = ()

    @property
    def number(self) -> int | None:
        """Return where 票号 stands."""
        return self.of_ballot.get("number")

    @property
    def remark(self) -> int | None:
        """Return where 备注 stands."""
        return self.of_ballot.get("remark")

    @property
    def read(self) -> tuple[int, ...]:
        """Return every column that is read."""
        return (*self.of_ballot.values(), *self.candidates, *self.names.values(), *self.signs.values())


def read_headings(grid: Grid, contest: Contest) -> tuple[Headings | None, list[Problem]]:
    """Find the heading row and place its columns.

    Problems: T255 (said) columns that are not read, T330 no heading row, T331 a heading that is nobody's, T332 a column
    twice, T333 a candidate without a column, T334 marks or names in a column without a heading, T335 a write-in sign
    without its name column.
    """
    keys = keys_of(contest.candidates)
    row = _find_row(grid, keys)
    if row is None:
        return None, [_no_row(grid, contest)]
    if parted := parted_heading(grid, row):
        return None, parted
    problems: list[Problem] = []
    if any(cell.strip() for number in range(row) for cell in grid.row_texts(number)):
        problems.append(info("T254", grid.place(row), say("表头在第{row}行，它上面的是标题，没有读入", row=row + 1)))
    single: dict[str, int] = {}
    people: dict[int, int] = {}
    positions: dict[bool, dict[int, int]] = {False: {}, True: {}}
    checks: list[int] = []
    texts = _with_those_above(grid, row)
    noted = noted_columns([*map(folded, texts)])
    numbered = any(ballot_column(folded(text)) == "number" for text in texts)
    weighed = any(folded(text) in SURE_TIMES for text in texts)
    remarked = any(ballot_column(folded(text)) == "remark" for text in texts)
    for column, text in enumerate(texts):
        heading = folded(text)
        counting = heading in COUNTING and find_person(text, keys) is None
        kind = ballot_column(heading) or ("number" if counting and not numbered else None)
        kind = "remark" if heading in NOTES and not remarked else kind
        kind = None if kind and find_person(text, keys) is not None else kind  # 张数 may be somebody
        if (
            (heading == "提示" and _has_figures(grid, column, row))
            or (counting and numbered and holds_heaps(grid, row, column))
            or (column in noted and "另选" in text)
        ):  # the entry workbook's own hints are words
            problems.append(strange_column(grid, row, column, contest))
        elif not heading or heading in NEVER_READ or (counting and numbered):
            problems += unheaded(grid, row, column) if not heading else []
        elif weighed and heading in UNSURE_TIMES and all_figures(grid, column, range(row + 1, grid.rows)):
            problems.append(not_used(grid, row, column))
        elif kind is not None:
            _put(single, kind, column, grid, row, problems)
        elif match := _WRITE_IN.fullmatch(heading):
            _put(positions[bool(match[2])], int(match[1] or 1), column, grid, row, problems)
        elif (index := find_person(text, keys)) is not None and keys.get(normalise(text).note, index) == index:
            _put(people, index, column, grid, row, problems)
        elif (
            heading in BOOKKEEPING | NOTES
            or column in noted
            or (noted and heading in NUMBERED)
            or is_row_sum(grid, heading, column, range(row + 1, grid.rows))
        ):
            problems += (
                not_used(grid, row, column),
                *names_of_nobody(grid, row, [column] * (heading not in BOOKKEEPING)),
            )
        elif heading in VERDICTS and row + 1 < grid.rows:  # of a file in columns its cells would stay unseen
            checks.append(column)
        else:
            problems.append(strange_column(grid, row, column, contest))
    problems += without_column(grid, row, contest, people)
    problems += _of_the_other(grid, row, texts, contest)
    problems += [
        error(
            "T335",
            grid.place(row, column),
            say("有“另选他人{box}符号”而没有“另选他人{box}”", box=position),
            say("补上“另选他人{box}”一列", box=position),
        )
        for position, column in positions[True].items()
        if position not in positions[False]
    ]
    if any(problem.code in ("T332", "T333") for problem in problems):
        return None, problems
    columns = tuple(people[index] for index in range(len(contest.candidates)))
    problems += _headed_otherwise(grid, row, columns, keys)
    problems += headed_twice(grid, row, positions[False].values(), single.get("times"))
    of_ballot = {kind: single[kind] for kind in BALLOT_COLUMNS if kind in single}
    return Headings(row, columns, positions[False], positions[True], of_ballot, tuple(checks)), problems


def _of_the_other(grid: Grid, row: int, texts: Sequence[str], contest: Contest) -> Iterator[Problem]:
    """Refuse 整票无效（纪委） beside the marks for 党委, 另选他人（不赞成）, and their like (T331)."""
    for column, text in enumerate(texts):
        if is_write_in(text) and sets_apart(text):
            found = say("“{heading}”下面的人，会当作别的另选他人一样计", heading=text.strip()[:20])
            yield error("T331", grid.place(row, column), found, say("删去括号，把所画的符号录在它后面的“符号”一列"))
        if (
            ballot_column(folded(text)) == "times"
            and is_likely_name(note := normalise(text).note)
            and not ballot_column(note)
        ):
            found = say("“{heading}”一列会读作同样的票有几张", heading=text.strip()[:20])
            yield error(
                "T331",
                grid.place(row, column),
                found,
                say("是张数的，删去括号；是另选的人，把姓名逐票填在“另选他人1”一列"),
            )
        on_the_paper = "委" in text and (ballot_column(folded(text)) in ("void", "number") or is_write_in(text))
        if on_the_paper and {normalise(text).note[:2], contest.office[:2]} == {"党委", "纪委"}:
            found = say("分不清这一列是哪一种选票的：{text}", text=text.strip()[:20])
            yield error("T331", grid.place(row, column), found, say("把它移到那种选票的候选人后面；写错的，改正表头"))


def _headed_otherwise(grid: Grid, row: int, columns: Sequence[int], keys: Mapping[str, int]) -> list[Problem]:
    """Warn where the headings, or a row above them, name the candidates of these `columns` or number them otherwise."""
    own = [grid.text(row, column).strip() for column in columns]
    places = {column: str(at) for at, column in enumerate(sorted(columns), 1)}
    in_order = [places[column] for column in columns]
    lettered = (_LETTERED.sub(lambda letter: str(ord(letter[0]) - ord("@")), text) for text in own)
    given = [one[1] or one[2] if one else "" for one in map(_NUMBERED.fullmatch, lettered)]
    numbers = [number or place for number, place in zip(given, in_order, strict=True)] if any(given) else []
    for line in range(max(row - 3, 0), row + bool(numbers and numbers != own)):
        texts = numbers if line == row else [grid.text(line, column).strip() for column in columns]
        named = [find_person(text, keys) not in (None, at) for at, text in enumerate(texts)]
        ranks = any(re.search("名次|排名|排序", text) for text in grid.row_texts(line))
        numbered = sorted(texts) == sorted(in_order) and texts not in (in_order, sorted(texts, key=int)) and not ranks
        if numbered or sum(named) > 1:
            found = say("这一行的序号或姓名，与各列的先后不同；已照第{row}行的姓名计", row=grid.row_number(row))
            return [warning("T219", grid.place(line), found, say("对照选票，看各列录的是谁的符号；没有错的不用改"))]
    return []


def _has_figures(grid: Grid, column: int, row: int) -> bool:
    below = (grid.texts[code].strip() for code in grid.used(grid.codes[column, row + 1 :]))
    return any((times_of(text) or 1) > 1 for text in below)


def not_used(grid: Grid, row: int, column: int) -> Problem:
    """Say that a column is not read (T255)."""
    found = say("“{heading}”这一列没有用到", heading=grid.text(row, column).strip())
    return info("T255", grid.place(row, column), found)


def _find_row(grid: Grid, keys: Mapping[str, int]) -> int | None:
    def named(text: str) -> bool:
        return find_person(text, keys) is not None if keys else is_write_in(text)  # a form may have no printed names

    best, best_row = 0, None
    for row in grid.rows_with(named, HEADER_WITHIN, digits=any(map(str.isdecimal, keys))):
        texts = [text for text in grid.row_texts(row) if text.strip()]
        hits = 2 * sum(map(named, texts)) - texts[0].rstrip().endswith((":", "："))  # 主持人： heads no ballots
        if hits > best:
            best, best_row = hits, row
    return best_row


def _with_those_above(grid: Grid, row: int) -> list[str]:
    """Return the headings; where one is empty and 票号, 备注 and the like stand in the row above, that."""
    return [text if text.strip() else heading_above(grid, row, at) for at, text in enumerate(grid.row_texts(row))]


def heading_above(grid: Grid, row: int, column: int) -> str:
    """Return the cell above, or the one merged down to here, if it heads a column that is no candidate's; else ""."""
    top = next((at for at in range(row - 1, max(row - _TIERS, -1), -1) if grid.text(at, column).strip()), row)
    heading = folded(text := grid.text(top, column) if top < row else "")
    if not (ballot_column(heading) or heading in BOOKKEEPING | COUNTING | NEVER_READ or is_write_in(text)):
        return ""
    if heading in BOOKKEEPING or top < row - 1:  # unless it reaches down, it labels a line above the table
        return text * any(area.first_column == column and area.first_row < row <= area.last_row for area in grid.merged)
    return text


def is_write_in(text: str) -> bool:
    """Tell whether a heading stands over names written in, or over their signs."""
    return _WRITE_IN.fullmatch(folded(text)) is not None


def _put(places: dict[K, int], key: K, column: int, grid: Grid, row: int, problems: list[Problem]) -> None:
    if key in places:
        problems.append(_twice(grid, row, places[key], column))
    else:
        places[key] = column


def _twice(grid: Grid, row: int, first: int, column: int) -> Problem:
    found = say("“{heading}”一列出现两次", heading=grid.text(row, column).strip())
    one, other = (grid.text(row, at).strip() for at in (first, column))
    if normalise(one).note != normalise(other).note and is_likely_name(folded(one)):
        found = say("“{one}”和“{other}”两列，读作了同一个人的", one=one, other=other)
        remedy = say("是两个人的，两个表头都在括号里写上区分，有候选人名单的也照此写明；是一个人的，只留一列")
        return error("T332", grid.place(row, column), found, remedy)
    if one and other and folded(one) != folded(other):
        found = say("“{one}”和“{other}”两列，读作了同一列", one=one, other=other)
    same = bool((grid.codes[first, row + 1 :] == grid.codes[column, row + 1 :]).all())
    differ = say(
        "两列填的不同：改正写错的表头；其中一列是另一种选票的，"
        "在表头上面加一行，在两种选票各自的第一列写明选什么（如“党委委员”），或移到那种选票的工作表"
    )
    return error("T332", grid.place(row, column), found, say("两列填的相同，只留一列") if same else differ)


def unheaded(grid: Grid, row: int, column: int) -> list[Problem]:
    """Refuse contents under an empty heading (T334), but for a signature."""
    texts = ((number, grid.text(number, column).strip()) for number in range(row + 1, grid.rows))
    first = next((number for number, text in texts if text and not SIGNED.match(text)), None)
    if first is None:
        return []
    return [
        error(
            "T334",
            grid.place(first, column),
            say("这一列没有表头，却填有“{text}”", text=grid.text(first, column).strip()[:20]),
            say("在第{row}行写上这一列的表头，或清空这一列", row=grid.row_number(row)),
        )
    ]


def without_column(grid: Grid, row: int, contest: Contest, people: Container[int]) -> list[Problem]:
    """Say which candidates have no column (T333). `people` are those who have, by index."""
    gone = {*map(name_key, contest.withdrawn or ())}
    left = say("这个人已经退出：选票上没有印的，从候选人名单里删去；印着的，补上这一列，照选票录入")
    return [
        error(
            "T333",
            grid.place(row),
            say("没有候选人“{name}”的一列", name=candidate.name),
            left if candidate.key in gone else say("补上这一列；姓名应与候选人名单一致；选票上没有这个人的，改名单"),
        )
        for index, candidate in enumerate(contest.candidates)
        if index not in people
    ]


def more_than_a_name(grid: Grid, row: int, column: int) -> Problem:
    """Return the problem of headings that have other words beside the names (T330)."""
    found = say("表头里姓名以外还有别的字：“{text}”", text=" ".join(grid.text(row, column).split())[:30])
    remedy = say("每格只写姓名，各列的次序不要动；职务可以写在姓名后面的括号里")
    return error("T330", grid.place(row, column), found, remedy)


def _no_row(grid: Grid, contest: Contest) -> Problem:
    keys = [who.key for who in contest.candidates]
    for row in grid.rows_with(lambda text: sum(key in text for key in keys) == 1, HEADER_WITHIN, digits=False)[:1]:
        named = [at for at, text in enumerate(grid.row_texts(row)) if any(key in text for key in keys)]
        if 2 * len(named) > len(keys):
            return more_than_a_name(grid, row, named[0])
    return error(
        "T330",
        place(grid.file, grid.sheet),
        say("前{rows}行里没有写着候选人姓名的表头", rows=HEADER_WITHIN),
        say(
            "第一行写“票号”，每一列上面写那一列是谁的符号（如{names}）；一格里写几个姓名的，写：票号、赞成的候选人（不能只写编号）",
            names=tuple(candidate.name for candidate in contest.candidates[:3]),
        ),
    )


def double_column(grid: Grid, row: int, column: int) -> Problem:
    """Return that a heading stands twice (T332)."""
    return error(
        "T332",
        grid.place(row, column),
        say("“{heading}”一列出现两次", heading=grid.text(row, column).strip()),
        say("核对两列，只留一列"),
    )
