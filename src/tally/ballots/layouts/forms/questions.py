"""Which headings of a form (网上表单) ask about a contest, and which columns hold the answers."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence

from tally.ballots.ballot_columns import BALLOT_COLUMNS
from tally.ballots.form_headings import AFTER_A_NUMBER, question_number
from tally.ballots.heading_words import WRITE_IN, folded
from tally.ballots.layouts.layout import (
    hits,
    keys_of,
    kind_of,
    stands,
)
from tally.ballots.layouts.lists.asked_for import asked_for
from tally.ballots.layouts.lists.listed_names import BOX, parted
from tally.domain.election import Contest
from tally.domain.frozen import frozen
from tally.names.normalise import find_person
from tally.sheets.grid import Grid

_NO_QUESTION = frozenset({*BALLOT_COLUMNS, "person", "contest"})
BEFORE_A_NAME = frozenset("[【(（:：/|-—–_>\n")


@frozen
class Question:
    """A question about one contest: its text, and the columns of the answers, each with the candidate (by index) it is
    of, or None where the cells name the candidates."""

    text: str
    contest: Contest
    columns: Mapping[int, int | None]


def questions_in(grid: Grid, row: int, contests: Sequence[Contest], noted: frozenset[int]) -> Iterator[Question]:
    """Yield the questions that a row of headings asks; the `noted` columns hold times and senders."""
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
        if not grid.codes[column, row + 1 :].any():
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
        if sign in BEFORE_A_NAME:
            rest = heading[at + 1 :].strip()
            for name in (rest, rest[:-1] if rest[-1:] not in "×✕✗xX否" else ""):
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
        people = {text: hits([*parted(BOX.sub("、", text), keys), *text.split()], keys) for text in times}
        named = sum(number for text, number in times.items() if people[text])
        numbers = all(map(str.isdecimal, keys))  # candidates known by numbers, which may be anything else
        if 2 * named > len(cells) and not numbers:
            scored.append((contest.office in heading, sum(people.values()), -at))
    return contests[-max(scored)[-1]] if scored else None


def are_one(grid: Grid, row: int, questions: Sequence[Question]) -> bool:
    """Tell whether one list of names goes on through several columns, a name in each cell: their headings differ by a
    number at most, and that is no round's."""
    headings = {re.sub(r"[\d\s]", "", question.text) for question in questions}
    cells = {text for one in questions for column in one.columns for text in grid.column_texts(column, row + 1)}
    keys = keys_of(questions[0].contest)
    single = all(hits([*parted(text, keys), *text.split()], keys) <= 1 for text in cells)
    return single and len(headings) == 1 and not re.search("[轮次]", min(headings))
