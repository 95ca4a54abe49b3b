"""Answers to an on-line form that may be no ballots: given twice, or only tried out (重复提交、试填)."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import pairwise

from tally.ballots.form_headings import ACCOUNT, NUMBERED, noted_columns
from tally.ballots.headings import folded
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.sheets.grid import Grid

_NAMED = 6  # rows
_PAUSE = 30  # minutes
_NOBODY = r"^\W*$|匿名|[游访]客|未登录|^微信用户$|空\W|\*|anonym"
_MOMENT = regex(r"(\d{4})\D(\d\d?)\D(\d\d?)\D+(\d\d?):(\d\d)(:\d\d)?.*")
_TRIED = regex("(?i)(问卷|表单)?(预览|测试|试填|preview|test)(答卷|数据|提交|用户|账号|员)?[\\W_]*\\d*")
_REMEDY = say("是试填的、重复的，由监票人决定，删去那几行")


def doubtful_answers(grid: Grid) -> Iterator[Problem]:
    """Warn of rows of a form's export that may not be meant to count (T886)."""
    headings = [*map(folded, grid.row_texts(0))]
    if noted := noted_columns(headings):
        yield from _of_one_account(grid, headings)
        yield from _tried_out(grid, sorted(noted))
        for column in sorted(at for at in noted if _MOMENT.fullmatch(grid.text(1, at)))[:1]:
            moments = [*map(_MOMENT.fullmatch, grid.column_texts(column, 1))]
            yield from [*_of_another_day(grid, column, moments)] or _of_another_hour(grid, column, moments)
            yield from _repeated(grid, column, headings) if all(one is None or one[6] for one in moments) else ()


def _of_one_account(grid: Grid, headings: Sequence[str]) -> Iterator[Problem]:
    """Warn where a form was handed in twice from one account, unless few people typed all of it.

    The rows are named, never the account: the ballot is secret.
    """
    for column, heading in enumerate(headings):
        who = ["".join(text.split()) for text in grid.column_texts(column, 1)] if ACCOUNT.fullmatch(heading) else []
        times = Counter(text for text in who if not re.search(_NOBODY, text))
        again = tuple(grid.address(row) for row, text in enumerate(who, 1) if times[text] > 1)
        if again and 2 * len(times) > times.total():
            found = say("有{count}行的提交者与别的行相同，都已计入：{rows}", count=len(again), rows=again[:_NAMED])
            yield warning(
                "T886", grid.place(0, column), found, say("一个人交了两次的，由监票人决定算哪一次，删去另一行")
            )
            return


def _tried_out(grid: Grid, columns: Sequence[int]) -> Iterator[Problem]:
    """Warn of answers that came from the form's preview, or from somebody who calls themselves a test."""
    for column in columns:
        texts = grid.column_texts(column, 1)
        if rows := [row for row, text in enumerate(texts, 1) if _TRIED.fullmatch(text.strip())]:
            found = say(
                "有{count}行写着“{text}”，像是试填的，都已计入：{rows}",
                count=len(rows),
                text=grid.text(rows[0], column).strip(),
                rows=tuple(map(grid.address, rows[:_NAMED])),
            )
            yield warning("T886", grid.place(0, column), found, _REMEDY)


def _of_another_day(grid: Grid, column: int, moments: Sequence[re.Match[str] | None]) -> Iterator[Problem]:
    days = {row: tuple(map(int, one.groups()[:3])) for row, one in enumerate(moments, 1) if one}
    day, most = Counter(days.values()).most_common(1)[0]
    others = tuple(grid.address(row) for row in days if days[row] != day)
    if others and 4 * len(others) < most:
        shown = "{}-{:02}-{:02}".format(*day)
        found = say(
            "有{count}行不是 {day} 提交的，其余都在那一天，都已计入：{rows}",
            count=len(others),
            day=shown,
            rows=others[:_NAMED],
        )
        yield warning("T886", grid.place(0, column), found, _REMEDY)


def _of_another_hour(grid: Grid, column: int, moments: Sequence[re.Match[str] | None]) -> Iterator[Problem]:
    """Warn of a few answers before or after a pause that is longer than half an hour and than the vote itself."""
    minutes = {row: 60 * int(one[4]) + int(one[5]) for row, one in enumerate(moments, 1) if one}
    if any(one and re.search("[上下]午|[ap]m", one[0].lower()) for one in moments) or len(minutes) < 2:
        return
    times = sorted(minutes.values())
    first, last = times[len(times) // 4], times[-1 - len(times) // 4]  # the middle half belongs to the vote
    pause = max(_PAUSE, 2 * (last - first))
    begun = max((later for one, later in pairwise(times) if later - one > pause and later <= first), default=times[0])
    ended = min((one for one, later in pairwise(times) if later - one > pause and one >= last), default=times[-1])
    if others := tuple(grid.address(row) for row in minutes if not begun <= minutes[row] <= ended):
        found = say(
            "有{count}行的提交时间与其余的（{begun}至{ended}）隔得很远，都已计入：{rows}",
            count=len(others),
            begun="{}:{:02}".format(*divmod(begun, 60)),
            ended="{}:{:02}".format(*divmod(ended, 60)),
            rows=others[:_NAMED],
        )
        yield warning("T886", grid.place(0, column), found, _REMEDY)


def _repeated(grid: Grid, column: int, headings: Sequence[str]) -> Iterator[Problem]:
    """Warn of rows alike to the second. In a hall people do send like ballots at once: so only where the export also
    tells how long each took."""
    if any(re.search("用时|所用时间|时长|开始时间|starttime", heading) for heading in headings):
        told = [at for at, heading in enumerate(headings) if heading not in {*NUMBERED, "序号", "编号", "票号"}]
        first: dict[bytes, int] = {}
        rows = [row for row in range(1, grid.rows) if grid.codes[column, row]]
        again = tuple(
            grid.address(row) for row in rows if first.setdefault(grid.codes[told, row].tobytes(), row) != row
        )
        if again and 10 * len(again) < len(rows):
            found = say(
                "有{count}行除序号以外与前面的一行完全相同，连提交时间也是，都已计入：{rows}",
                count=len(again),
                rows=again[:_NAMED],
            )
            yield warning("T886", grid.place(0, column), found, _REMEDY)
