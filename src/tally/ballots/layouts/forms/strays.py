"""Somebody's tick boxes under a heading of their own (书记人选:甲一 beside 委员人选:乙二, 委员人选:丙三).

No question reads such a column. Without a list of candidates nobody would miss the person, who often has every vote.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

from tally.ballots.layouts.forms.questions import Question
from tally.ballots.layouts.forms.ticks import holds_ticks, is_option
from tally.ballots.layouts.layout import keys_of, stands
from tally.domain.election import Contest
from tally.domain.message import Message, say
from tally.domain.problem import Problem, error, warning
from tally.domain.regex import regex
from tally.names.normalise import find_person
from tally.names.titles import is_likely_name
from tally.sheets.grid import Grid

_BETWEEN = regex(r"[^\w·]|[\d_]|同志|候选人|人选|副?书记|是否(?:赞成|同意)|[担连]任|当选|[党纪]委委员")
_SPREAD = regex(r"(?<!\w)(\w)\s{1,4}(\w)(?!\w)")  # 白　露
_A_VOTE, _AGREES = regex("书记|委员|人选|候选人|当选|同志"), regex("同意|赞成")
_NO_VOTE = regex("所在|[监计唱]票|核对|复核|录入|本人|确认|已[阅了知]|办法")
_LONGEST = 120  # characters of a heading


def person_in(heading: str, contests: Sequence[Contest]) -> str:
    """Return the last name among the words of a heading, "" where it has none.

    >>> [person_in(text, ()) for text in ("书记人选:孙惊蛰", "白　露（书记）", "另选他人 [钱夏至]", "本人确认")]
    ['孙惊蛰', '白露', '钱夏至', '']
    """
    words = [*filter(None, _BETWEEN.split(_SPREAD.sub(r"\1\2", heading[:_LONGEST])))][::-1]
    return next((word for word in words if stands(word, contests)), "") or next(filter(is_likely_name, words), "")


def ticks_astray(
    grid: Grid, row: int, unread: Iterable[int], questions: Sequence[Question], *, guessed: bool
) -> Iterator[Problem]:
    """Refuse the `unread` boxes of a candidate who has no others (T333); where the candidates were `guessed` from the
    headings, also those of anybody who may be one more (T331)."""
    ticked = [one for one in questions if None not in one.columns.values()]
    read = {(one.contest.id, who) for one in ticked for who in one.columns.values()}
    for column in unread if ticked else ():
        name = person_in(heading := grid.text(row, column), [one.contest for one in ticked])
        if not (name and holds_ticks(grid, row, column, name)):
            continue
        without = [one for one in ticked if (one.contest.id, find_person(name, keys_of(one.contest))) not in read]
        if listed := [one for one in without if stands(name, [one.contest])]:
            yield error("T333", grid.place(row, column), *_astray(grid, row, column, listed))
        elif guessed and without and not (_NO_VOTE.search(heading) or is_option(grid, row, column, questions)):
            yield error("T331", grid.place(row, column), *_astray(grid, row, column, without))


def of_one_mind(grid: Grid, row: int, unread: Iterable[int], contests: Sequence[Contest]) -> Iterator[Problem]:
    """Warn of `unread` questions about an office or a person that all have answered alike (T886), whether or not a name
    can be told in them. Answers that differ, or name somebody, are shown by `unread_questions`."""
    for column in unread:
        heading = grid.text(row, column).strip()
        if (_A_VOTE.search(heading) or stands(person_in(heading, contests), contests)) and not _NO_VOTE.search(heading):
            answers = {text.strip() for text in grid.column_texts(column, row + 1)}
            if len(answers) == 1 and (holds_ticks(grid, row, column) or _AGREES.search(min(answers))):
                found = say("“{heading}”一列像是对某个人的表决，人人答得一样，没有计入", heading=heading[:30])
                remedy = say("是这张选票上的候选人的，照别的候选人的样子并进那一题，再计票；不是的，不用改")
                yield warning("T886", grid.place(row, column), found, remedy)


def _astray(grid: Grid, row: int, column: int, questions: Sequence[Question]) -> tuple[Message, Message]:
    heading = grid.text(row, column).strip()[:30]
    found = say("“{heading}”一列有人勾选，表头却与别的候选人的写法不同", heading=heading)
    remedy = say(
        "是同一张选票上的候选人的，照那种选票别的列写表头，如“{like}”；是另选的人，把姓名逐票填在“另选他人1”一列；"
        "不是这张选票的内容的，把这一列移到别的文件",
        like=" / ".join(grid.text(row, min(one.columns)).strip() for one in questions),
    )
    return found, remedy
