"""A form's question for names written in (2、如另选他人，请填写姓名), as the column that every ballot sheet has."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from dataclasses import replace

from tally.ballots.form_headings import UNANSWERED
from tally.ballots.heading_words import SIGN, WRITE_IN
from tally.ballots.headings import is_write_in
from tally.ballots.layouts.arranging import headed
from tally.ballots.layouts.forms.questions import Question
from tally.ballots.layouts.forms.strays import person_in
from tally.ballots.layouts.forms.ticks import holds_ticks
from tally.ballots.layouts.office_titles import committees_in
from tally.ballots.remarks import NOTHING
from tally.domain.legend import EMPTY_BOXES
from tally.domain.message import say
from tally.domain.problem import Problem, error
from tally.domain.regex import regex
from tally.sheets.grid import Grid

# An option 另选他人 that was not ticked; so is 0, which is no word.
_NO_NAME = frozenset({*UNANSWERED, *NOTHING, *EMPTY_BOXES, "FALSE", "False"})
_ANOTHER_OFFICE = regex("副?书记|后备|[乡镇]长")
_AN_INSTRUCTION = regex(
    "(不[得能可要]|勿|含)[^，,；;()（）]{0,30}|[^，,；;()（）]{0,30}(另行(选举|投票)|除外)(?=[，,；;)）])"
)
_FOR_A_NAME = regex(rf"(?s)(?!.*(是否|理由|原因|单位|职务|{SIGN})).*(另[选推]|另提(他人|人选)|其[他它]人选)")


def with_write_ins(grid: Grid, row: int, questions: Sequence[Question]) -> tuple[Grid, list[Problem]]:
    """Return a form with such questions in `row` headed 另选他人, behind the office where they name one, and empty
    where nobody answered them. Problems: T331 names for an office whose ballots are not read here, or
    ticks in their place."""
    read, headings = {at for one in questions for at in one.columns}, grid.row_texts(row)
    asked = [at for at, text in enumerate(headings) if at not in read and _FOR_A_NAME.match(text)]
    if not asked:
        return grid, []
    codes, unanswered = grid.codes.copy(), grid.told(lambda text: text.strip() in _NO_NAME)
    unanswered |= grid.among([grid.texts.index("0")] if "0" in grid.texts else [])
    several = len({one.contest.id for one in questions}) > 1
    boxes, plain, problems = Counter[str](), dict[int, str](), list[Problem]()
    for column in asked:
        codes[column, unanswered[codes[column]]] = 0
        text = headings[column].strip()
        offices = _offices(text, questions)
        office = min(offices) if several and len(offices) == 1 else ""
        boxes[office] += 1
        if not offices:
            problems += [_for_another_office(grid, row, column)] if codes[column, row + 1 :].any() else []
        elif (name := person_in(text, ())) and holds_ticks(grid, row, column):
            problems.append(_ticked_in(grid, row, column, name))
            plain[column] = f"{office}{WRITE_IN}{boxes[office]}"
        elif holds_ticks(grid, row, column):
            problems.append(_ticked_for_nobody(grid, row, column))
            codes[column, row + 1 :], plain[column] = 0, f"{office}{WRITE_IN}{boxes[office]}"
        elif not is_write_in(text.removeprefix(min(offices)).lstrip("-_—:： \n")):
            plain[column] = f"{office}{WRITE_IN}{boxes[office]}"
            if is_write_in(behind := grid.text(row, column + 1)) and behind.endswith(SIGN):
                plain[column + 1] = plain[column] + SIGN
    return headed(replace(grid, codes=codes), row, plain), problems


def _offices(heading: str, questions: Sequence[Question]) -> set[str]:
    """Return the offices that a heading may ask about: all, where it names none."""
    named = _named(heading)
    return {one.contest.office for one in questions if named <= (_named(one.contest.office) or _named(one.text))}


def _named(text: str) -> set[str]:
    bare = _AN_INSTRUCTION.sub("", text)
    return {*committees_in(bare), *_ANOTHER_OFFICE.findall(bare)}


def _ticked_in(grid: Grid, row: int, column: int, name: str) -> Problem:
    found = say("另选的{name}写在表头里，下面只有勾选", name=name)
    remedy = say(
        "勾选了的格改填“{name}”，其余的清空；后面加一列“另选他人1符号”（第二个人写 2），在姓名旁填“赞成”", name=name
    )
    return error("T331", grid.place(row, column), found, remedy)


def _ticked_for_nobody(grid: Grid, row: int, column: int) -> Problem:
    found = say("“{heading}”下面只有勾选，没有写另选的是谁", heading=grid.text(row, column).strip()[:30])
    remedy = say("姓名另有一列的，删去这一列；没有的，勾选了的格改填姓名，不知道是谁的填“无法辨认”，其余的清空")
    return error("T331", grid.place(row, column), found, remedy)


def _for_another_office(grid: Grid, row: int, column: int) -> Problem:
    found = say("“{heading}”问的不是这张表所选的职务", heading=grid.text(row, column).strip()[:30])
    remedy = say("是另一种选票的，移到那种选票的工作表，那里已有的删去；确是这种选票另选的人，表头改为“另选他人1”")
    return error("T331", grid.place(row, column), found, remedy)
