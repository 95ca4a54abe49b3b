"""A form's question with a column for each candidate (勾选框): 1, TRUE or the name where the box was ticked."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence

import numpy as np

from tally.ballots.ballot_columns import with_void
from tally.ballots.ballot_rows import blank_between
from tally.ballots.foot import above_foot
from tally.ballots.form_headings import AFTER_A_NUMBER, UNANSWERED, question_number
from tally.ballots.layouts.arranging import Matrix, Places
from tally.ballots.layouts.forms.questions import BEFORE_A_NAME, Question
from tally.ballots.layouts.layout import (
    ABSTAIN,
    APPROVE,
    OPPOSE,
    UNCLEAR,
    Part,
    keys_of,
    last_filled,
)
from tally.ballots.layouts.lists.spread import no_approvals
from tally.ballots.singled_out import names_put_out
from tally.ballots.suspicion import suspicious
from tally.domain.legend import Legend, Mark, fold
from tally.domain.message import say
from tally.domain.problem import Problem, error, info, warning
from tally.domain.regex import regex
from tally.names.normalise import find_person
from tally.sheets.grid import Codes, Grid, Rows

_TICKED = frozenset({"1", "TRUE", "√", "是", "选中", "已选", "已选中", "YES", "Y", "选"})
_UNTICKED = frozenset({"", "0", "FALSE", "否", "未选", "未选中", "NO", "N", "不选", *UNANSWERED, "-"})
_NOBODY = regex("弃权|都不|均不|none|abstain")


def ticks(
    grid: Grid,
    row: int,
    asked: Sequence[Question],
    answers: Sequence[str],
    others: Mapping[int, str],
    number: int | None,
    legend: Legend,
    *,
    by_hand: bool,
) -> Part:
    """Arrange a column for each candidate: ticked means what the question asks for, ticked under two that nobody can
    tell. Where nothing is ticked the cells hold marks, and are taken as they stand, like the `others`."""
    contest, keys = asked[0].contest, keys_of(asked[0].contest)
    columns = {
        at: (who or 0, answer) for one, answer in zip(asked, answers, strict=True) for at, who in one.columns.items()
    }
    rows = np.arange(row + 1, last_filled(grid, range(grid.columns)) + 1, dtype=np.int64)
    rows, problems = above_foot(grid, rows, number, columns)
    problems += (*suspicious(grid, rows, {*columns, *others}, row), *names_put_out(grid, contest))
    matrix = Matrix(grid, rows, row)
    for column, heading in others.items():
        matrix.take(heading, column)
    used = grid.used(*(grid.codes[column, rows] for column in columns))
    signs = {code: fold(grid.texts[code]).upper() for code in used}
    named = {code: person for code in used if (person := find_person(grid.texts[code], keys)) is not None}
    drawn = legend.meanings.get("○") is Mark.APPROVE and {"√", "○"} <= {*signs.values()}  # the ballot's own signs
    drawn |= by_hand and not {"○", "×"}.isdisjoint(signs.values())
    # Where an empty space approves, what is typed among empty cells may be the crosses.
    drawn |= by_hand and bool(legend.oppose) and legend.empty is Mark.APPROVE and not any(_UNTICKED & {*signs.values()})
    typed = legend.typed if by_hand else ()  # else it is of somebody else's sheet
    drawn |= {*signs.values()} & (_TICKED | _UNTICKED) <= {"", *(own.upper() for own, _ in typed)}
    drawn |= are_votes(grid.text(row + 1, column) for column in columns)  # of a team, and one of them may be 1
    ticked = bool(named) or (not drawn and any(sign in _TICKED for sign in signs.values()))
    nothing = matrix.code(ABSTAIN)
    empty = grid.marked(grid.blank(), [*columns], rows)
    # Who types 0 for no tick leaves no cell empty on purpose: see `skipped_cells`.
    with_noughts = answers == [APPROVE] and legend.empty is Mark.ABSTAIN and any(_UNTICKED & {*signs.values()})
    skipped = dict(zip(columns, empty & ~empty.all(axis=0) & with_noughts, strict=True))
    noes = _one_of_three(grid, rows) if answers == [APPROVE] else set()
    marks: dict[int, tuple[Codes, Places]] = {}
    for column, (person, answer) in columns.items():
        meant = np.arange(len(grid.texts), dtype=np.int32)
        for code, sign in signs.items() if ticked else ():
            if sign in _TICKED or named.get(code, -1) == person:
                meant[code] = matrix.code(answer)
            elif sign in noes:
                meant[code] = matrix.code(OPPOSE)
            elif sign in _UNTICKED:
                meant[code] = nothing
        codes = np.where(skipped[column], matrix.code(""), meant[grid.codes[column, rows]])
        stood = np.full(len(rows), column)
        if person in marks:
            before, there = marks[person]
            stood = np.where(codes == nothing, there, stood)
            codes = np.select([codes == nothing, before == nothing], [before, codes], matrix.code(UNCLEAR))
        marks[person] = codes, stood
    for person, cells in marks.items():
        matrix.add(contest.candidates[person].name, *cells)
    if ticked:
        problems += wiped(grid, rows, [*columns], number) if any(_UNTICKED & {*signs.values()}) else []
        problems += [] if APPROVE in answers else [no_approvals(grid, row, min(columns))]
        problems += _against_typed(grid, row, {*signs.values()}, legend) if answers == [APPROVE] else ()
        problems.append(info("T366", grid.place(row), say("按网上表单读入：没有勾选的候选人记作弃权")))
    return Part(contest, "form", matrix.grid(), problems=tuple(problems))


def _one_of_three(grid: Grid, rows: Rows) -> set[str]:
    """Return the words for no that oppose: some question of the form was also answered with 弃权."""
    columns = (
        np.flatnonzero(grid.told(ABSTAIN.__eq__)[grid.codes[:, rows]].any(axis=1)) if ABSTAIN in grid.texts else ()
    )
    words = {grid.texts[code].strip().upper() for column in columns for code in grid.used(grid.codes[column, rows])}
    return {no for yes, no in (("是", "否"), ("Y", "N"), ("YES", "NO")) if yes in words or no in words}


def are_votes(cells: Iterable[str]) -> bool:
    """Tell whether most cells of a row are greater figures than any that stand for a mark."""
    great = [text.isdecimal() and text.lstrip("0") not in ("", *"123") for text in cells]
    return 2 * sum(great) > len(great)


def _against_typed(grid: Grid, row: int, signs: set[str], legend: Legend) -> Iterator[Problem]:
    """Warn where the election file has the tick of a form for a sign that does not approve (T886)."""
    for own, sign in legend.typed:
        if own.upper() in signs & _TICKED and legend.meanings.get(own) is not Mark.APPROVE:
            found = say("这张表按网上表单读，{own} 是赞成；typed 里写的却是“{sign}”", own=own, sign=sign)
            yield warning(
                "T886", grid.place(row), found, say("是照纸票录入的，表头只留票号和姓名；是表单导出的，不用改")
            )


def wiped(grid: Grid, rows: Rows, columns: Sequence[int], number: int | None) -> list[Problem]:
    """Say which answers are wholly empty (T684) in an export that writes something for a box without a tick."""
    empty = rows[grid.marked(grid.blank(), columns, rows).all(axis=0)].tolist()
    return [] if number is None else blank_between(grid, number, [row for row in empty if grid.text(row, number)])


def holds_ticks(grid: Grid, row: int, column: int, name: str = "") -> bool:
    """Tell whether most answers below a heading are ticks; some forms write the `name` for a tick."""
    cells = [fold(text).upper() for text in grid.column_texts(column, row + 1)]
    chosen = [text for text in cells if text not in _UNTICKED]
    return 2 * sum(text in _TICKED or text == name for text in chosen) > len(chosen)


def is_option(grid: Grid, row: int, column: int, questions: Sequence[Question]) -> bool:
    """Tell whether a column is one more of a question that has one for each candidate, and somebody chose it."""
    heading = grid.text(row, column).strip()
    ticked = (one.text for one in questions if one.text and None not in one.columns.values())
    asked = (text for question in ticked for text in (question, question_number(question)))
    rests = (heading.removeprefix(text).lstrip(AFTER_A_NUMBER).strip() for text in asked if heading.startswith(text))
    if not any(rest[:1] in BEFORE_A_NAME and not _NOBODY.search(rest) for rest in rests):
        return False
    return any(fold(text).upper() not in _UNTICKED for text in {*grid.column_texts(column, row + 1)})


def nobodys(grid: Grid, row: int, column: int) -> Problem:
    """Return the problem of an option that was chosen and is no candidate (T331)."""
    found = say("有人选了“{heading}”，这一项却不是候选人", heading=grid.text(row, column).strip()[:30])
    remedy = say("姓名写错的，改正；是候选人的，补进候选人名单；下面写的是另选的人的，表头改为“另选他人1”")
    return error("T331", grid.place(row, column), found, with_void(remedy, grid.text(row, column)))
