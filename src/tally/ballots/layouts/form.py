"""Layout *form* (网上表单): the answers to an on-line form as 问卷星, 腾讯文档, WPS, Google or Microsoft export them.

A row is what one elector handed in. A question has one column with all the names that were ticked, or a column for each
candidate with the question before the name. Beside them stand times, sources and numbers, which nobody reads.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence

import numpy as np

from tally.ballots.ballot_columns import BALLOT_COLUMNS, OF_VALIDITY, with_void
from tally.ballots.foot import Rows, above_foot
from tally.ballots.form_headings import AFTER_A_NUMBER, NUMBERED, UNANSWERED, noted_columns, question_number
from tally.ballots.headings import COUNTING, WRITE_IN, folded, is_write_in
from tally.ballots.layouts.arranging import Matrix
from tally.ballots.layouts.asked_for import asked_for
from tally.ballots.layouts.crossed_out import oddly_asked, unclear
from tally.ballots.layouts.form_columns import headed_twice, names_going_on, of_which_contest, ticked_void
from tally.ballots.layouts.form_write_ins import names_of_nobody, with_write_ins
from tally.ballots.layouts.layout import (
    ABSTAIN,
    APPROVE,
    UNCLEAR,
    WITHIN,
    Part,
    Setting,
    hits,
    keys_of,
    kind_of,
    last_filled,
    stands,
)
from tally.ballots.layouts.listed_names import parted
from tally.ballots.layouts.names import Lists, headings_of_names, no_approvals, spread
from tally.ballots.matrix import blank_between
from tally.ballots.next_table import other_headings
from tally.ballots.singled_out import names_put_out
from tally.ballots.suspicion import suspicious
from tally.ballots.unfollowed.unread_columns import unread_questions, unused_columns
from tally.domain.election import Contest
from tally.domain.frozen import frozen
from tally.domain.legend import Legend, Mark, fold, read_mark
from tally.domain.message import say
from tally.domain.problem import Problem, error, info
from tally.domain.regex import regex
from tally.names.normalise import find_person
from tally.sheets.grid import Codes, Grid

_NO_QUESTION = frozenset({*BALLOT_COLUMNS, "person", "contest"})
_TICKED = frozenset({"1", "TRUE", "√", "是", "选中", "已选", "已选中", "YES", "Y", "选"})
_UNTICKED = frozenset({"", "0", "FALSE", "否", "未选", "未选中", "NO", "N", "不选", *UNANSWERED, "-"})
_ASKED = regex(r"^(\d+[、.．])?(请?(填写|输入))?|[:：]$")  # what a form puts round a question
_FLAGS = frozenset({"星标", "标星", "标记"})  # what the owner of a form sets on single answers
_NOBODY = regex("弃权|都不|均不|none|abstain")
_BEFORE_A_NAME = frozenset("[【(（:：/|-—–_>")


@frozen
class Question:
    """A question about one contest: its text, and the columns of the answers, each with the candidate (by index) it is
    of, or None where the cells name the candidates."""

    text: str
    contest: Contest
    columns: Mapping[int, int | None]


def form(grid: Grid, contests: Sequence[Contest], setting: Setting) -> list[Part]:
    """Find the questions of a form, and arrange the answers of each contest as ballots.

    Problems: T686 a question that does not say whether the names are approved of, or two for one contest; those of
    `spread`; T331 an option that is nobody's; those of `form_columns`;
    T858 another export below; T255 (said) columns that are not read, T886 (a warning) questions.
    """
    filled = (sum(bool(text.strip()) for text in grid.row_texts(row)) for row in range(min(WITHIN, grid.rows)))
    row = next((row for row, cells in enumerate(filled) if cells > 1), None)
    if row is None or headings_of_names(grid)[0] is not None:
        return []
    noted = noted_columns([*map(folded, grid.row_texts(row))])
    questions = [*_questions(grid, row, contests, noted)]
    read = {column for question in questions for column in question.columns}
    others = [
        at for at, text in enumerate(grid.row_texts(row)) if not (at in read or at in noted or _of_the_ballot(text))
    ]
    others = [at for at in others if not (noted and folded(grid.text(row, at)) in _FLAGS)]
    marked = [column for column in others if _holds_marks(grid, row, column, setting)] if questions else []
    if not questions or not all(OF_VALIDITY.search(grid.text(row, column)) for column in marked):
        return []
    if (again := _another_export(grid, row)) is not None:
        return [Part(questions[0].contest, "form", problems=(other_headings(grid, again, row),))]
    lists = [column for one in questions for column, who in one.columns.items() if who is None]
    unheaded = [*headed_twice(grid, row, lists)] or names_going_on(grid, row, lists)
    if unread := (*unheaded, *(ticked_void(grid, row, at) for at in marked)):
        asked = {one.contest.id: one.contest for one in questions}.values()
        return [Part(contest, "form", problems=() if at else unread) for at, contest in enumerate(asked)]
    return _parts(with_write_ins(grid, row, read), row, questions, noted, setting.method.legend)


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


def _questions(grid: Grid, row: int, contests: Sequence[Contest], noted: frozenset[int]) -> Iterator[Question]:
    options: dict[str, dict[int, str]] = {}
    for column, text in enumerate(grid.row_texts(row)):
        no_question = column in noted or kind_of(text) in _NO_QUESTION or folded(text).startswith(WRITE_IN)
        if not text.strip() or no_question or stands(text, contests):
            continue
        asked = _option(text, contests)
        if asked is not None:
            # Its later options have the number alone.
            again = (known for known in options if question_number(known) == asked[0].rstrip(AFTER_A_NUMBER))
            options.setdefault(next(again, asked[0]), {})[column] = asked[1]
            continue
        contest = _listed(text, [cell for cell in grid.column_texts(column, row + 1) if cell.strip()], contests)
        asks = bool(noted) or bool(asked_for(text, ticked=False))
        if contest is not None and (asks or not _is_list(grid, row, column, contest)):
            yield Question(text, contest, {column: None})
    for question, columns in options.items():
        listed = [*columns.values()]
        contest = max(contests, key=lambda contest: (contest.office in question, hits(listed, keys_of(contest))))
        if hits(listed, keys_of(contest)) == len(columns) > 1:
            people = {column: find_person(name, keys_of(contest)) for column, name in columns.items()}
            yield Question(question, contest, people)


def _option(heading: str, contests: Sequence[Contest]) -> tuple[str, str] | None:
    """Return the question and the candidate that one of its columns is of: 请选出党委委员 [甲一], 1、党委委员:甲一."""
    for at, sign in enumerate(heading):
        if sign in _BEFORE_A_NAME:
            rest = heading[at + 1 :].strip()
            for name in (rest, rest[:-1]):
                if name and stands(name, contests):
                    return heading[:at].strip(), name
    return None


def _is_list(grid: Grid, row: int, column: int, contest: Contest) -> bool:
    """Tell whether a column has every candidate once and nobody else: a list of the candidates."""
    cells = [text for text in grid.column_texts(column, row + 1) if text.strip()]
    return hits(cells, keys_of(contest)) == len(cells) == len(contest.candidates)


def _listed(heading: str, cells: Sequence[str], contests: Sequence[Contest]) -> Contest | None:
    """Return the contest whose candidates stand in most of the cells under a question."""
    times = Counter(cells)
    scored = []
    for at, contest in enumerate(contests):
        keys = keys_of(contest)
        people = {text: hits([*parted(text, keys), *text.split()], keys) for text in times}
        named = sum(number for text, number in times.items() if people[text])
        numbers = all(map(str.isdecimal, keys))  # candidates known by numbers, which may be anything else
        if 2 * named > len(cells) and not numbers:
            scored.append((contest.office in heading, sum(people.values()), -at))
    return contests[-max(scored)[-1]] if scored else None


def _parts(grid: Grid, row: int, questions: Sequence[Question], noted: frozenset[int], legend: Legend) -> list[Part]:
    number = _number(grid, row)
    read = {column for question in questions for column in question.columns}
    beside = {at: text for at, text in enumerate(grid.row_texts(row)) if at not in read and at != number}
    others = {at: text for at, text in beside.items() if _of_the_ballot(text) and grid.codes[at, row + 1 :].any()}
    ignored = [at for at, text in beside.items() if text.strip() and at not in others]
    others |= {number: "票号"} if number is not None else {}
    parts = []
    for contest in {question.contest.id: question.contest for question in questions}.values():
        asked = [question for question in questions if question.contest is contest]
        ticked = bool(noted) or None not in asked[0].columns.values()
        answers = [asked_for(question.text, ticked=ticked) for question in asked]
        abreast = all(None in one.columns.values() for one in asked) and _are_one(grid, row, asked)
        if (
            "" in answers
            or (len(set(answers)) < len(answers) and not abreast)
            or len({None in one.columns.values() for one in asked}) > 1
        ):
            unsaid = [one for one, answer in zip(asked, answers, strict=True) if not answer] or asked[-1:]
            problems = tuple(unclear(grid, row, min(one.columns), contest) for one in unsaid)
            parts.append(Part(contest, "form", problems=problems))
        elif all(None in question.columns.values() for question in asked):
            columns = {
                column: answer for question, answer in zip(asked, answers, strict=True) for column in question.columns
            }
            parts.append(spread(grid, Lists(row, contest, columns, others, number, handed_in=bool(noted))))
            if noted and _is_typed_from_paper(grid, row, noted):
                parts[-1] = parts[-1].saying(*_untyped(grid, row, {*columns, *others}, number))
        else:
            by_hand = not _is_timed(grid, row, noted) and answers == [APPROVE]
            parts.append(_ticks(grid, row, asked, answers, others, number, legend, by_hand=by_hand))
        if answers == [APPROVE]:
            parts[-1] = parts[-1].saying(*oddly_asked(grid, row, min(asked[0].columns), asked[0].text, contest))
    strange = [column for column in ignored if _is_option(grid, row, column, questions)]
    said = [_nobodys(grid, row, column) for column in strange]
    unread = [column for column in ignored if column not in strange]
    said += unused_columns(grid, row, unread) + unread_questions(grid, row, unread)
    said += names_of_nobody(grid, row, noted.intersection(unread))
    said += of_which_contest(grid, row, [*others], sorted(read), several=len(parts) > 1)
    return [parts[0].saying(*said), *parts[1:]]


def _are_one(grid: Grid, row: int, questions: Sequence[Question]) -> bool:
    """Tell whether one list of names goes on through several columns, a name in each cell: their headings differ by a
    number at most, and that is no round's."""
    headings = {re.sub(r"[\d\s]", "", question.text) for question in questions}
    cells = {text for one in questions for column in one.columns for text in grid.column_texts(column, row + 1)}
    keys = keys_of(questions[0].contest)
    single = all(hits([*parted(text, keys), *text.split()], keys) <= 1 for text in cells)
    return single and len(headings) == 1 and not re.search("[轮次]", min(headings))


def _is_option(grid: Grid, row: int, column: int, questions: Sequence[Question]) -> bool:
    """Tell whether a column is one more of a question that has one for each candidate, and somebody chose it."""
    heading = grid.text(row, column).strip()
    ticked = (one.text for one in questions if one.text and None not in one.columns.values())
    asked = (text for question in ticked for text in (question, question_number(question)))
    rests = (heading.removeprefix(text).lstrip(AFTER_A_NUMBER).strip() for text in asked if heading.startswith(text))
    if not any(rest[:1] in _BEFORE_A_NAME and not _NOBODY.search(rest) for rest in rests):
        return False
    return any(fold(text).upper() not in _UNTICKED for text in {*grid.column_texts(column, row + 1)})


def _nobodys(grid: Grid, row: int, column: int) -> Problem:
    found = say("有人选了“{heading}”，这一项却不是候选人", heading=grid.text(row, column).strip()[:30])
    remedy = say("是候选人的，补进候选人名单；下面写的是另选的人的，表头改为“另选他人1”")
    return error("T331", grid.place(row, column), found, with_void(remedy, grid.text(row, column)))


def _of_the_ballot(heading: str) -> bool:
    return kind_of(heading) in BALLOT_COLUMNS.keys() - {"number"} or is_write_in(heading)


def _number(grid: Grid, row: int) -> int | None:
    headings = [folded(text) for text in grid.row_texts(row)]
    numbered = [at for at, text in enumerate(headings) if kind_of(_ASKED.sub("", text)) == "number"]
    return next(iter(numbered + [at for at, text in enumerate(headings) if text in COUNTING | NUMBERED]), None)


def _is_typed_from_paper(grid: Grid, row: int, noted: frozenset[int]) -> bool:
    """Whether rows have a 票号, or not the time that every form notes: then an empty one may be a typist's slip."""
    numbered = any(kind_of(_ASKED.sub("", folded(text))) == "number" for text in grid.row_texts(row))
    return numbered or not _is_timed(grid, row, noted)


def _is_timed(grid: Grid, row: int, noted: frozenset[int]) -> bool:
    return any(re.search("时|日期|time", folded(grid.text(row, at))) for at in noted)


def _untyped(grid: Grid, row: int, read: set[int], number: int | None) -> list[Problem]:
    rows = [at for at in range(row + 1, grid.rows) if re.search(r"\d$", grid.text(at, number or 0))]
    return _wiped(grid, np.array(rows, dtype=np.int64), [at for at in read if at != number], number)


def _wiped(grid: Grid, rows: Rows, columns: Sequence[int], number: int | None) -> list[Problem]:
    """Say which answers are wholly empty (T684) in an export that writes something for a box without a tick."""
    empty = rows[grid.marked(grid.blank(), columns, rows).all(axis=0)].tolist()
    return [] if number is None else blank_between(grid, number, [row for row in empty if grid.text(row, number)])


def _ticks(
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
    drawn |= by_hand and {"√", "×"} <= {*signs.values()}
    typed = legend.typed if by_hand else ()  # else it is of somebody else's sheet
    drawn |= {*signs.values()} & (_TICKED | _UNTICKED) <= {"", *(own.upper() for own, _ in typed)}
    ticked = bool(named) or (not drawn and any(sign in _TICKED for sign in signs.values()))
    nothing = matrix.code(ABSTAIN)
    marks: dict[int, tuple[Codes, int]] = {}
    for column, (person, answer) in columns.items():
        meant = np.arange(len(grid.texts), dtype=np.int32)
        for code, sign in signs.items() if ticked else ():
            if sign in _TICKED or named.get(code, -1) == person:
                meant[code] = matrix.code(answer)
            elif sign in _UNTICKED:
                meant[code] = nothing
        codes = meant[grid.codes[column, rows]]
        if person in marks:
            before = marks[person][0]
            codes = np.select([codes == nothing, before == nothing], [before, codes], matrix.code(UNCLEAR))
        marks[person] = codes, column
    for person, cells in marks.items():
        matrix.add(contest.candidates[person].name, *cells)
    if ticked:
        problems += _wiped(grid, rows, [*columns], number) if any(_UNTICKED & {*signs.values()}) else []
        problems += [] if APPROVE in answers else [no_approvals(grid, row, min(columns))]
        problems.append(info("T366", grid.place(row), say("按网上表单读入：没有勾选的候选人记作弃权")))
    return Part(contest, "form", matrix.grid(), problems=tuple(problems))
