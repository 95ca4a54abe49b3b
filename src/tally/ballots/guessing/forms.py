"""The contests of an on-line form (网上表单), told from its questions and their answers."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator

from tally.ballots.ballot_columns import ballot_column
from tally.ballots.form_headings import A_NUMBER, AFTER_A_NUMBER, UNANSWERED, noted_columns, question_number
from tally.ballots.guessing.people import (
    ballots_cells,
    contest_of,
    is_sign,
    may_be_person,
    sole_contest,
)
from tally.ballots.heading_words import COUNTING, folded
from tally.ballots.layouts.forms.ticks import are_votes
from tally.ballots.layouts.layout import WITHIN, kind_of
from tally.ballots.layouts.lists.listed_names import names_in
from tally.ballots.layouts.office_titles import OFFICE
from tally.domain.election import Contest
from tally.domain.message import say
from tally.domain.problem import Problem, error, refuse
from tally.domain.regex import regex
from tally.names.normalise import ADDED, ASKED
from tally.names.titles import is_a_name, is_likely_name
from tally.sheets.annotations import is_total
from tally.sheets.grid import Grid

_OPTION = regex(
    r"(.{1,60}?)\s*(?:[\[【(（:：—–]|(?<=[委员])[-_\n])(?![^\[【(（]*[\]】)）].)(.{2,12}?|\w{2,12}·\w{2,12})[\]】)）]?"
)
_MATRIX = regex(r"\d{1,3}[、.．][^—]{1,60}—")  # its further columns have the name alone
_QUESTION = regex(r"\d{1,3}[、.．]\s*(.{2,12}?)(?:[(（\[【]单选题?.)?")


def of_options(grid: Grid) -> tuple[Contest, ...]:
    """Return a contest for each question of an on-line form that has a column for each name: 党委委员 [甲一]."""
    found: dict[str, list[str]] = {}
    if are_votes(grid.text(1, at) for at, text in enumerate(grid.row_texts(0)) if _OPTION.fullmatch(text.strip())):
        return ()
    retyped: list[str] = []  # bare names, which are of the question beside them
    matrix: list[str] = []
    bare: set[str] = set()
    for column, text in enumerate(grid.row_texts(0)):
        if (option := _OPTION.fullmatch(text.strip())) and _is_somebody(text) and _is_a_question(option[1]):
            office = re.search(OFFICE, option[1])
            again = found if A_NUMBER.fullmatch(option[1].rstrip(AFTER_A_NUMBER)) else ()  # a later option
            own = found.setdefault(office[0] if office else [option[1], *again][-1], [])
            matrix = own if not own and _MATRIX.match(text) else []
            own += (*retyped, _closed(option[2]))
            retyped = []
        elif matrix and is_a_name(text) and may_be_person(text) and _is_answered_in_signs(grid, column):
            matrix.append(ADDED.sub("", text))
        elif is_likely_name(text) and may_be_person(text) and all(map(is_sign, {*grid.column_texts(column, 1)})):
            retyped.append(text)
            bare.add(text)
        elif found and (asked := _QUESTION.fullmatch(text)) and _is_of_the_one_before(grid, column):
            [*found.values()][-1].append(asked[1])
    for last in [*found.values()][-1:]:
        last += retyped
    named = {
        office: people
        for office, people in found.items()
        if 2 * sum(map(is_likely_name, people)) > len(people) > 1 and not is_likely_name(office)  # 李明（东村）
        if any(map(is_likely_name, {*people} - bare))  # 录入人（签名）
    }
    return tuple(one for office, people in named.items() for one in contest_of(office, filter(_is_somebody, people)))


def _is_a_question(words: str) -> bool:
    """Whether the words before a name may be a form's question: 另：钱夏至 heads somebody written in."""
    return words.strip() != "另" and not ballot_column(words)


def _is_answered_in_signs(grid: Grid, column: int) -> bool:
    """Whether a column has marks, or the numbers of a form's answers."""
    return all(is_sign(text) or text in UNANSWERED or text in ("2", "3") for text in {*grid.column_texts(column, 1)})


def _closed(name: str) -> str:
    """Return a name with the end of its own bracket, which looked like the end of the option: 李明（大）."""
    return f"{name}）" if re.search("[(（][^)）]+$", name) else name


def _is_of_the_one_before(grid: Grid, column: int) -> bool:
    return question_number(grid.text(0, column)) == question_number(grid.text(0, column - 1))


def of_questions(grid: Grid) -> tuple[Contest, ...]:
    """Return the contest of an on-line form that has a numbered question for each name: 1、甲一."""
    bare = (ASKED.sub("", text).removesuffix("同志") for text in grid.row_texts(0))
    asked = [one[1] for one in map(_QUESTION.fullmatch, bare) if one and _is_somebody(one[1])]
    of_people = 2 * sum(map(is_likely_name, asked)) > len(asked) > 1
    return sole_contest(grid, asked) if of_people and noted_columns([*map(folded, grid.row_texts(0))]) else ()


def _is_somebody(option: str) -> bool:
    return not option.startswith(("其他", "其它", "另选")) and not is_total(option)


def is_of_each_row(heading: str) -> bool:
    """Tell whether a heading numbers the rows below it, or says for how many ballots each stands."""
    return kind_of(heading) in ("number", "times") or folded(heading) in COUNTING


def of_form(grid: Grid) -> tuple[Contest, ...]:
    """Return a contest for each question of an on-line form, or each office beside 票号, over names in cells."""
    noted = noted_columns([*map(folded, grid.row_texts(0))])
    found: dict[str, list[str]] = {}
    numbered = any(map(is_of_each_row, grid.row_texts(0)))
    on_papers = "number" in map(kind_of, grid.row_texts(0))  # 序号 beside an office may be a list of candidates
    for column, question in enumerate(grid.row_texts(0)[:WITHIN]):
        answer = re.search("(赞成|同意|反对)的", question)
        if not (noted or (numbered and answer) or (on_papers and re.search(OFFICE, question))):
            continue
        cells = {text.strip() for text in ballots_cells(grid, 0, [column]) - UNANSWERED}
        people = [] if column in noted or kind_of(question) or "另选" in question else names_in(cells)
        chosen = not cells <= {"", *people} or re.search("候选人|委员|书记|赞成", question)  # several names, or one
        if chosen and 2 * sum(map(is_a_name, people)) > len(people):
            refuse(_lettered_twice(grid.place(0, column), people))
            office = re.search("[党纪]工?委委员", question) or re.search(OFFICE, question)
            untitled = question.strip() if noted else grid.sheet or grid.file
            if found and re.search("(不赞成|不同意|反对|弃权)的", question):  # it goes on from the question before
                untitled = [*found][-1]
            found.setdefault(office[0] if office else untitled, []).extend(people)
    return tuple(contest for office, people in found.items() for contest in contest_of(office, people))


def _lettered_twice(where: str, options: Iterable[str]) -> Iterator[Problem]:
    """Refuse two options of one name (T332): without their letters they would be added up. A form that shuffles its
    options has several names behind each letter."""
    lettered = {(said[0].strip(), text[said.end() :].strip()) for text in options if (said := ADDED.match(text))}
    times = Counter(name for _, name in lettered)
    for name in sorted(name for name in times if times[name] > 1) if len(dict(lettered)) == len(lettered) else ():
        one, other, *_ = sorted(letter + own for letter, own in lettered if own == name)
        found = say("“{one}”和“{other}”两个选项同名，会读作同一个人", one=one, other=other)
        yield error("T332", where, found, say("用查找替换，在两个姓名后面的括号里各写上区分（单位、村名）"))
