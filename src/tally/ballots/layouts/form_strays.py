"""Somebody's tick boxes under a heading of their own (书记人选:甲一 beside 委员人选:乙二, 委员人选:丙三).

No question reads such a column. Without a list of candidates nobody would miss the person, who often has every vote.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence

from tally.ballots.layouts.form_questions import Question
from tally.ballots.layouts.form_ticks import holds_ticks, is_option
from tally.ballots.layouts.layout import keys_of, stands
from tally.domain.election import Contest
from tally.domain.message import say
from tally.domain.problem import Problem, error
from tally.domain.regex import regex
from tally.names.normalise import find_person
from tally.names.titles import is_likely_name
from tally.sheets.grid import Grid

_BETWEEN = regex(r"[^\w·]|[\d_]|同志|候选人|人选|副?书记|是否(?:赞成|同意)|[担连]任")
_SPREAD = regex(r"(?<!\w)(\w)\s{1,4}(\w)(?!\w)")  # 白　露
_OF_ITS_OWN = regex("委员|代表")
_LEADERS = 3  # a secretary and two deputies
_LONGEST = 120  # characters of a heading


def person_in(heading: str, contests: Sequence[Contest]) -> str:
    """Return the last name among the words of a heading, "" where it has none.

    >>> [person_in(text, ()) for text in ("书记人选:孙惊蛰", "白　露（书记）", "另选他人 [钱夏至]", "本人确认")]
    ['孙惊蛰', '白露', '钱夏至', '']
    """
    words = [*filter(None, _BETWEEN.split(_SPREAD.sub(r"\1\2", heading[:_LONGEST])))][::-1]
    return next((word for word in words if stands(word, contests)), "") or next(filter(is_likely_name, words), "")


def ticks_astray(
    grid: Grid, row: int, unread: Iterable[int], questions: Sequence[Question], contests: Sequence[Contest]
) -> Iterator[Problem]:
    """Refuse the `unread` boxes of a candidate who has no others, and those of a few people who may lack on a
    ballot's list (T331). More people under one question, or some under an office, are another election's."""
    ticked = [one for one in questions if None not in one.columns.values()]
    read = {(one.contest.id, who) for one in ticked for who in one.columns.values()}
    elsewhere = [contest for contest in contests if all(one.contest.id != contest.id for one in questions)]
    asked = defaultdict[str, dict[int, str]](dict)
    for column in unread if ticked else ():
        if name := person_in(heading := grid.text(row, column), contests):
            asked["".join(heading.split()).replace(name, "")][column] = name
    for question, people in asked.items():
        few = len(people) <= (1 if _OF_ITS_OWN.search(question) else _LEADERS)
        for column, name in people.items():
            without = [one for one in ticked if (one.contest.id, find_person(name, keys_of(one.contest))) not in read]
            listed = [one for one in without if stands(name, [one.contest])]
            unlisted = few and without and not (stands(name, elsewhere) or is_option(grid, row, column, questions))
            if (listed or unlisted) and holds_ticks(grid, row, column, name):
                yield _astray(grid, row, column, listed or without)


def _astray(grid: Grid, row: int, column: int, questions: Sequence[Question]) -> Problem:
    heading = grid.text(row, column).strip()[:30]
    found = say("“{heading}”一列有人勾选，表头却与别的候选人的写法不同", heading=heading)
    remedy = say(
        "是同一张选票上的候选人的，照那种选票别的列写表头，如“{like}”；是另选的人，把姓名逐票填在“另选他人1”一列；"
        "不是这张选票的内容的，把这一列移到别的文件",
        like=" / ".join(grid.text(row, min(one.columns)).strip() for one in questions),
    )
    return error("T331", grid.place(row, column), found, remedy)
