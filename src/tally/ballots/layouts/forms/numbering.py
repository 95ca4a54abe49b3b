"""Which column of a form holds the 票号. The form numbers its answers itself, and may ask for the paper's number too.

Rulings, gaps and doubles all go by the number on the paper: by the other one they would meet the wrong ballots.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace

from tally.ballots.ballot_columns import NUMBER_HEADING, UNSURE_TIMES, ballot_column
from tally.ballots.ballot_numbers import number_key
from tally.ballots.form_headings import ACCOUNT, NUMBERED, UNANSWERED
from tally.ballots.heading_words import COUNTING, folded
from tally.ballots.layouts.arranging import headed
from tally.domain.message import say
from tally.domain.problem import Problem, error, warning
from tally.domain.regex import regex
from tally.sheets.grid import Grid

_ASKED = regex(r"^\W*([Qq]?\d+[\W_]*|第\d+题\W*)?(请?(填写?|输入))?|(\W[必选]填)?[^\w)）#.]*$|[(（][必选]填[)）]\W*$")
_ON_THE_PAPER = regex("(?<![监计唱投写])票([^箱人员处符]{0,8}号|序)|第几张")
_A_NUMBER = regex(r"(\D{0,4}|\w{1,3}-)\d{1,4}[号张]?")
_ANYBODYS = "编号"  # forms call their own numbers so, too
_LONGEST, _TELLING = 40, 8  # characters of a heading; rows


def plainly_headed(grid: Grid, row: int) -> Grid:
    """Return a form whose questions for 票号, 张数 and 整票无效 lack what a form puts round them (`*1.请填写票号：`),
    and are empty where nobody answered them."""
    asked = {at: text for at, text in enumerate(grid.row_texts(row)) if len(text) <= _LONGEST}
    plain = {at: bare for at, text in asked.items() if (bare := _ASKED.sub("", text)) != text}
    kinds = {at: ballot_column(folded(text)) for at, text in plain.items() if folded(text) not in UNSURE_TIMES}
    own = {
        at: NUMBER_HEADING if kind == "number" else plain[at]
        for at, kind in kinds.items()
        if kind not in (None, "remark")
    }
    columns = [at for at, text in enumerate(grid.row_texts(row)) if at in own or ballot_column(folded(text))]
    if not UNANSWERED.isdisjoint(grid.texts) and columns:
        codes = grid.codes.copy()
        codes[columns] *= ~grid.told(UNANSWERED.__contains__)[codes[columns]]
        grid = replace(grid, codes=codes)
    return headed(grid, row, own)


def number_column(grid: Grid, row: int) -> int | None:
    """Return the column of the 票号; where there is none, that in which the form counts its answers."""
    headings = [*map(folded, grid.row_texts(row))]
    numbered = [at for at, text in enumerate(headings) if ballot_column(text) == "number"]
    numbered.sort(key=lambda at: (not grid.codes[at, row + 1 :].any(), headings[at] == _ANYBODYS))
    return next(iter(numbered + [at for at, text in enumerate(headings) if text in COUNTING | NUMBERED]), None)


def rival_numbers(grid: Grid, row: int, number: int | None, unread: Iterable[int]) -> Iterator[Problem]:
    """Ask of `unread` columns that number the ballots otherwise: refused where the heading speaks of the paper (T331);
    else a warning (T886), unless the number that is read is the paper's."""
    read = [] if number is None else [*map(number_key, grid.column_texts(number, row + 1))]
    own = "" if number is None else folded(grid.text(row, number))
    sure = ballot_column(own) == "number" and own != _ANYBODYS
    for column in unread:
        heading = folded(grid.text(row, column)[:_LONGEST])
        of_the_paper = _ON_THE_PAPER.search(heading)
        if ACCOUNT.fullmatch(heading) or (not of_the_paper and (sure or heading in NUMBERED)):
            continue
        cells = [text.strip() for text in grid.column_texts(column, row + 1)]
        numbers = {text for text in cells if _A_NUMBER.fullmatch(text)}
        many = len(cells) >= _TELLING and 5 * len(numbers) > 4 * len(cells)
        keys = zip(map(number_key, cells), read or [""] * len(cells), strict=True)
        if (many or (of_the_paper and any(map(str.isdecimal, "".join(cells))))) and any(
            one and one != other for one, other in keys
        ):
            found = say("“{heading}”像是选票上的号，却没有当作票号", heading=grid.text(row, column).strip()[:20])
            remedy = say("是选票上的号、裁定也照它写的，表头改为“票号”，每种选票只留一列；不是的，删去这一列")
            where = grid.place(row, column)
            yield error("T331", where, found, remedy) if of_the_paper else warning("T886", where, found, remedy)
