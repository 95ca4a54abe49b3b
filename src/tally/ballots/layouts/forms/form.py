"""Layout *form* (网上表单): the answers to an on-line form as 问卷星, 腾讯文档, WPS, Google or Microsoft export them.

A row is what one elector handed in. A question has one column with all the names that were ticked, or a column for each
candidate with the question before the name. Beside them stand times, sources and numbers, which nobody reads.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence

import numpy as np

from tally.ballots.ballot_columns import OF_VALIDITY
from tally.ballots.belied_headings import names_of_nobody
from tally.ballots.form_headings import noted_columns
from tally.ballots.heading_words import folded
from tally.ballots.layouts.forms.columns import (
    asked_twice,
    headed_twice,
    marks_of_nobody,
    names_going_on,
    of_which_contest,
    ticked_void,
)
from tally.ballots.layouts.forms.margins import of_the_ballot, own_columns, row_of_questions
from tally.ballots.layouts.forms.numbering import number_column, plainly_headed, rival_numbers
from tally.ballots.layouts.forms.questions import Question, are_one, questions_in
from tally.ballots.layouts.forms.rows import answers_astray, no_answers
from tally.ballots.layouts.forms.strays import of_one_mind, ticks_astray
from tally.ballots.layouts.forms.ticks import is_option, nobodys, ticks, wiped
from tally.ballots.layouts.forms.write_ins import with_write_ins
from tally.ballots.layouts.layout import (
    APPROVE,
    Part,
    Setting,
    kind_of,
)
from tally.ballots.layouts.lists.asked_for import asked_for
from tally.ballots.layouts.lists.crossed_out import oddly_asked, unclear
from tally.ballots.layouts.lists.names import headings_of_names
from tally.ballots.layouts.lists.spread import Lists, spread
from tally.ballots.next_table import other_headings
from tally.ballots.not_void import without_noes
from tally.ballots.unfollowed.unread_columns import for_other_ends, unread_questions, unused_columns
from tally.domain.election import Contest
from tally.domain.legend import Legend, read_mark
from tally.domain.problem import Problem, errors_among
from tally.sheets.grid import Grid

_FLAGS = frozenset({"星标", "标星", "标记"})  # what the owner of a form sets on single answers


def form(grid: Grid, contests: Sequence[Contest], setting: Setting) -> list[Part]:
    """Find the questions of a form, and arrange the answers of each contest as ballots.

    Problems: T686 a question that does not say whether the names are approved of, or two for one contest; those of
    `spread`; T331 an option that is nobody's; those of `form_columns`, `ticks_astray` and `rival_numbers`;
    T858 another export below; T255 (said) columns that are not read, T886 (a warning) questions.
    """
    row = row_of_questions(grid)
    if row is None or headings_of_names(grid)[0] is not None:
        return []
    grid = plainly_headed(grid, row)
    grid = without_noes(grid, setting.method)
    noted = noted_columns([*map(folded, grid.row_texts(row))])
    questions = [*questions_in(grid, row, contests, noted)]
    grid, astray = with_write_ins(grid, row, questions)
    whose = {column: question.contest for question in questions for column in question.columns}
    asked = {one.contest.id: one.contest for one in questions}.values()
    own = {contest.id: own_columns(grid, row, whose, contest) for contest in asked}
    read = {*whose}.union(*own.values())
    others = [
        at for at, text in enumerate(grid.row_texts(row)) if not (at in read or at in noted or of_the_ballot(text))
    ]
    others = [at for at in others if not (noted and folded(grid.text(row, at)) in _FLAGS)]
    marked = [column for column in others if _holds_marks(grid, row, column, setting)] if questions else []
    strange = [column for column in marked if not OF_VALIDITY.search(grid.text(row, column))]
    with_office = sum(
        len(one.columns) for one in questions if one.contest.office in one.text and None not in one.columns.values()
    )
    if not questions or (strange and 2 * len(strange) >= with_office):
        return []
    if (again := _another_export(grid, row)) is not None:
        return [Part(questions[0].contest, "form", problems=(other_headings(grid, again, row),))]
    lists = [column for one in questions for column, who in one.columns.items() if who is None]
    unheaded = [*headed_twice(grid, row, lists)] or names_going_on(grid, row, lists)
    if unread := (
        *astray,
        *unheaded,
        *ticks_astray(grid, row, sorted({*others} - {*marked}), questions, guessed=not setting.contests),
        *((marks_of_nobody if at in strange else ticked_void)(grid, row, at) for at in marked),
    ):
        return [Part(contest, "form", problems=() if at else unread) for at, contest in enumerate(asked)]
    return _parts(grid, row, questions, noted, own, setting.method.legend)


def _another_export(grid: Grid, row: int) -> int | None:
    """Return the row in which the headings of another export stand: two of these and more, but not all."""
    headings = grid.codes[:, row : row + 1]
    alike = np.count_nonzero((grid.codes == headings) & (headings != 0), axis=0)
    others = np.flatnonzero((alike > 1) & (alike < np.count_nonzero(headings)))
    return int(others[0]) if len(others) else None


def _holds_marks(grid: Grid, row: int, column: int, setting: Setting) -> bool:
    """Tell whether most cells of a column are marks: then candidates stand below one another, and ballots beside."""
    method = setting.method
    cells = [text for text in grid.column_texts(column, row + 1) if text.strip()]
    marks = sum(read_mark(text, method.legend, method.foreign_marks) is not None for text in cells)
    return 2 * marks > len(cells)


def _parts(
    grid: Grid,
    row: int,
    questions: Sequence[Question],
    noted: frozenset[int],
    own: Mapping[str, Mapping[int, str]],
    legend: Legend,
) -> list[Part]:
    number = number_column(grid, row)
    read = {column for question in questions for column in question.columns}
    taken = {number, *read}.union(*own.values())
    beside = {at: text for at, text in enumerate(grid.row_texts(row)) if at not in taken}
    others = {at: text for at, text in beside.items() if of_the_ballot(text) and grid.codes[at, row + 1 :].any()}
    ignored = [at for at, text in beside.items() if text.strip() and at not in others]
    if number is not None:  # its own heading may say whose it is: 票号（纪委）
        others[number] = text if kind_of(text := grid.text(row, number)) == "number" else "票号"
    parts = []
    for contest in {question.contest.id: question.contest for question in questions}.values():
        asked = [question for question in questions if question.contest is contest]
        along = {**others, **own[contest.id]}
        ticked = bool(noted) or None not in asked[0].columns.values()
        answers = [asked_for(question.text, ticked=ticked) for question in asked]
        abreast = all(None in one.columns.values() for one in asked) and are_one(grid, row, asked)
        if (
            "" in answers
            or (len(set(answers)) < len(answers) and not abreast)
            or len({None in one.columns.values() for one in asked}) > 1
        ):
            unsaid = [one for one, answer in zip(asked, answers, strict=True) if not answer]
            problems = tuple(unclear(grid, row, min(one.columns), contest) for one in unsaid)
            parts.append(Part(contest, "form", problems=problems or (asked_twice(grid, row, asked[-1]),)))
        elif all(None in question.columns.values() for question in asked):
            columns = {
                column: answer for question, answer in zip(asked, answers, strict=True) for column in question.columns
            }
            parts.append(spread(grid, Lists(row, contest, columns, along, number, handed_in=bool(noted))))
            if noted and _is_typed_from_paper(grid, row, noted):
                parts[-1] = parts[-1].saying(*_untyped(grid, row, {*columns, *others}, number))
        else:
            by_hand = not _is_timed(grid, row, noted) and answers == [APPROVE]
            parts.append(ticks(grid, row, asked, answers, along, number, legend, by_hand=by_hand))
        if answers == [APPROVE]:
            parts[-1] = parts[-1].saying(*oddly_asked(grid, row, min(asked[0].columns), asked[0].text, contest))
    strange = [column for column in ignored if is_option(grid, row, column, questions)]
    said = [nobodys(grid, row, column) for column in strange]
    unread = [column for column in ignored if column not in strange]
    said += unused_columns(grid, row, unread) + unread_questions(grid, row, unread)
    said += of_one_mind(grid, row, unread, [part.contest for part in parts])
    said += names_of_nobody(grid, row, noted.intersection(unread))
    said += of_which_contest(grid, row, [*others], sorted(read), several=len(parts) > 1)
    said += (
        ()
        if errors_among(said)
        else rival_numbers(grid, row, number, sorted({*unread}.difference(for_other_ends(grid.row_texts(row)))))
    )
    said += answers_astray(grid, row, noted, [part.contest for part in parts])
    told = {one.code for part in parts for one in part.problems}
    said += (one for one in no_answers(grid, row, read, noted, number) if one.code not in told)
    return [parts[0].saying(*said), *parts[1:]]


def _is_typed_from_paper(grid: Grid, row: int, noted: frozenset[int]) -> bool:
    """Whether rows have a 票号, or not the time that every form notes: then an empty one may be a typist's slip."""
    numbered = any(kind_of(text) == "number" for text in grid.row_texts(row))
    return numbered or not _is_timed(grid, row, noted)


def _is_timed(grid: Grid, row: int, noted: frozenset[int]) -> bool:
    return any(re.search("时|日期|time", folded(grid.text(row, at))) for at in noted)


def _untyped(grid: Grid, row: int, read: set[int], number: int | None) -> list[Problem]:
    rows = [at for at in range(row + 1, grid.rows) if re.search(r"\d$", grid.text(at, number or 0))]
    return wiped(grid, np.array(rows, dtype=np.int64), [at for at in read if at != number], number)
