"""Rows with a time or a sender that may be no ballots: given twice, or only tried out (重复提交、试填)."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Container, Iterator, Mapping, Sequence
from itertools import chain, islice, pairwise

import numpy as np

from tally.ballots.answers.moments import PAUSE, HandedIn, is_the_day, moment_in, sitting, time_in
from tally.ballots.answers.senders import (
    COUNTING,
    ONCE,
    TOOK,
    accounts,
    of_another_series,
    of_nobody,
    own_codes,
    unnamed_among_named,
    without_additions,
)
from tally.ballots.answers.unfinished import never_handed_in
from tally.ballots.form_headings import NUMBERED, noted_columns
from tally.ballots.heading_words import BOOKKEEPING, HEADER_WITHIN, folded
from tally.domain.election import Election
from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.domain.regex import regex
from tally.domain.remedies import CHECK_THESE_BALLOTS
from tally.sheets.grid import Grid

_NAMED = 6  # rows
_PASTED = 3  # times that follow each other a second time
_VOTED_AT = "投票时间"  # a cover has that too, so it tells of no export
_TYPED_AT = ("录入时间", "扫描时间")
_DAY = regex(r"(?:(20\d\d)[-/.年]|(?=\d\d?月))(\d\d?)[-/.月](\d\d?)(?!\d)")
_TRIED = regex("(?i)(问卷|表单)?(预览|测试|试填|preview|test)(答卷|数据|提交|用户|账号|员)?[\\W_]*\\d*")
_STRUCK_OFF = regex(
    r"(试填|误填|重[投填]|非代表|工作人员|管理员|会务组|删除?)\W?$"
)  # what a clerk writes behind a sender
_EDITED = regex("修改|更新|modified")  # headings of times
_REMEDY = say("是试填的、重复的，由监票人决定，删去那几行")


def doubtful_answers(grid: Grid, election: Election) -> list[Problem]:
    """Warn of rows of a form's export, or of any sheet with times, that may not be meant to count (T886)."""
    return [*_of_a_form(grid, election.roster or ())] or [
        *_before_the_vote(grid, election),
        *_entered_at_once(grid),
        *_entered_early(grid),
        *_of_one_id(grid),
    ][:1]


def _of_one_id(grid: Grid) -> Iterator[Problem]:
    """Warn of a few answers that have the number which the form gave to an earlier one."""
    headings = [*map(folded, grid.row_texts(0))]
    for column in (at for at, text in enumerate(headings) if text in NUMBERED):
        first: dict[str, int] = {}
        ids = enumerate(grid.column_texts(column, 1), 1)
        again = [row for row, text in ids if text.strip() and first.setdefault(text, row) != row]
        if again and 4 * len(again) < len(first):
            rows = tuple(map(grid.address, again[:_NAMED]))
            found = say("有{count}行的答卷编号前面已经有了，都已计入：{rows}", count=len(again), rows=rows)
            yield warning("T886", grid.place(0, column), found, ONCE)
        return


def _entered_at_once(grid: Grid) -> Iterator[Problem]:
    """Warn of a few rows that a typist has entered in the same second as an earlier one, where all others differ."""
    for head in grid.rows_with("录入时间".__eq__, HEADER_WITHIN, digits=False)[:1]:
        column = grid.row_texts(head).index("录入时间")
        named = [at for at, text in enumerate(grid.row_texts(head)) if folded(text) not in {*NUMBERED, "序号", "票号"}]
        first: dict[bytes, int] = {}
        rows = [row for row in range(head + 1, grid.rows) if grid.text(row, column).count(":") == 2]
        again = [row for row in rows if first.setdefault(grid.codes[named, row].tobytes(), row) != row]
        if again and 10 * len(again) < len(rows) == len({*grid.codes[column, rows].tolist()}) + len(again):
            found = say(
                "有{count}行除序号以外与前面的一行完全相同，连录入时间也是，都已计入：{rows}",
                count=len(again),
                rows=tuple(map(grid.address, again[:_NAMED])),
            )
            yield warning("T886", grid.place(head, column), found, CHECK_THESE_BALLOTS)


def _entered_early(grid: Grid) -> Iterator[Problem]:
    """Warn of a few rows that were typed on the same day, long before the box can have been opened. A box that came
    late is typed late, so nothing is said of later ones."""
    for head in grid.rows_with(_TYPED_AT.__contains__, HEADER_WITHIN, digits=False)[:1]:
        column = next(at for at, text in enumerate(grid.row_texts(head)) if text in _TYPED_AT)
        texts = enumerate(grid.column_texts(column, head + 1), head + 1)
        moments = {row: one for row, text in texts if (one := moment_in(text) or time_in(text))}
        if len({one.day for one in moments.values()}) == 1:
            begun, _ = sitting(sorted(one.minute for one in moments.values()))
            if rows := [row for row, one in moments.items() if one.minute < begun]:
                found = say(
                    "有{count}行的录入时间比其余的（{begun}起）早得多，像是试录时留下的，都已计入：{rows}",
                    count=len(rows),
                    begun="{}:{:02}".format(*divmod(begun, 60)),
                    rows=tuple(map(grid.address, rows[:_NAMED])),
                )
                yield warning("T886", grid.place(head, column), found, CHECK_THESE_BALLOTS)


def _before_the_vote(grid: Grid, election: Election) -> Iterator[Problem]:
    """Warn of rows, however many, that were entered before the day of the vote; in a trial, before the last day."""
    for head in grid.rows_with(_is_of_time, HEADER_WITHIN, digits=False)[:1]:
        for column in (at for at, text in enumerate(grid.row_texts(head)) if _is_of_time(text)):
            codes = grid.codes[column, head + 1 :]
            starts = {code: grid.texts[code][:11] for code in grid.used(codes)}
            days = {
                start: (int(day[1] or election.date.year), int(day[2]), int(day[3]))
                for start in {*starts.values()}
                if (day := _DAY.match(start))
            }
            own = election.date.timetuple()[:3] if election.title else max(days.values(), default=())
            early = {start for start, day in days.items() if day < own}
            if early and (election.mode == "official" or not election.title):
                rows = np.flatnonzero(grid.among([code for code in starts if starts[code] in early])[codes]) + head + 1
                found = say(
                    "有{count}行的时间在 {day} 以前，像是演练或试填时留下的，都已计入：{rows}",
                    count=len(rows),
                    day="{}-{:02}-{:02}".format(*own),
                    rows=tuple(map(grid.address, rows[:_NAMED].tolist())),
                )
                remedy = say("对照选票：不是这次投票的，换成正式的录入；只是日期不对的，不用改")
                yield warning("T886", grid.place(head, column), found, remedy)


def _is_of_time(text: str) -> bool:
    heading = folded(text) if "时" in text or "日" in text else ""
    return heading.endswith(("时间", "日期")) and (heading in BOOKKEEPING or bool(noted_columns([heading])))


def _of_a_form(grid: Grid, roster: Container[str]) -> Iterator[Problem]:
    headings = [*map(folded, grid.row_texts(0))]
    noted = noted_columns(headings) | {at for at, heading in enumerate(headings) if heading == _VOTED_AT}
    yield from [*_of_one_account(grid)] or [*_of_one_address(grid, headings)] or unnamed_among_named(grid, roster)
    yield from (
        [*_tried_out(grid, sorted(noted))]
        or [*of_nobody(grid, roster), *of_another_series(grid)]
        or never_handed_in(grid, headings)
    )
    tried = (1, grid.rows // 2, grid.rows - 1)  # paper ballots may stand at either end
    for column in sorted(at for at in noted if any(moment_in(grid.text(row, at)) for row in tried))[:1]:
        moments = _moments(grid, column)
        edited = (at for at in sorted(noted - {column}) if _EDITED.search(headings[at]))
        yield from (
            [*_of_another_day(grid, column, moments)]
            or [*_of_another_hour(grid, column, moments)]
            or [one for at in islice(edited, 1) for one in _edited_late(grid, at, moments)]
        )
        exact = [row for row, one in moments.items() if one.to_the_second]
        yield from _repeated(grid, column, headings, exact) if 2 * len(exact) > len(moments) else ()


def _moments(grid: Grid, column: int) -> dict[int, HandedIn]:
    return {row: one for row, text in enumerate(grid.column_texts(column, 1), 1) if (one := moment_in(text))}


def _edited_late(grid: Grid, column: int, handed_in: Mapping[int, HandedIn]) -> Iterator[Problem]:
    """Warn of the answers that were changed long after the last was handed in. Where most were, a program did it."""
    last = max(handed_in.values(), key=lambda one: one.minute)
    edits = _moments(grid, column).items()
    late = [row for row, one in edits if not is_the_day(one.day, last.day) or one.minute > last.minute + PAUSE]
    if 0 < 2 * len(late) < len(handed_in):
        rows = tuple(map(grid.address, late[:_NAMED]))
        found = say("有{count}行在大家都交完以后很久又改过，计的是改过的：{rows}", count=len(late), rows=rows)
        yield warning("T886", grid.place(0, column), found, say("问清是谁改的、改了什么，由监票人决定算哪一次"))


def _of_one_account(grid: Grid) -> Iterator[Problem]:
    """Warn where a form was handed in twice from one account, unless few people typed all of it.

    The rows are named, never the account: the ballot is secret.
    """
    for column, written in chain(accounts(grid), own_codes(grid)):
        who = without_additions(written)
        times = Counter(who.values())
        if again := tuple(grid.address(row) for row, text in who.items() if times[text] > 1):
            found = say("有{count}行的提交者与别的行相同，都已计入：{rows}", count=len(again), rows=again[:_NAMED])
            yield warning("T886", grid.place(0, column), found, ONCE)
            return


def _of_one_address(grid: Grid, headings: Sequence[str]) -> Iterator[Problem]:
    """Warn of like answers from one address where nearly every answer has an address of its own; a hall's network gives
    one to all."""
    noted = noted_columns(headings)
    answers = [at for at, heading in enumerate(headings) if at not in noted and heading not in COUNTING]
    for column in (at for at in noted if "ip" in headings[at]):
        rows = _from_the_form(grid, column)
        first: dict[bytes, int] = {}
        again = [row for row in rows if first.setdefault(grid.codes[[column, *answers], row].tobytes(), row) != row]
        if again and 5 * len({*grid.codes[column, rows].tolist()}) > 4 * len(rows):
            found = say(
                "有{count}行与前面的一行来自同一个 IP，选的也相同，都已计入：{rows}",
                count=len(again),
                rows=tuple(map(grid.address, again[:_NAMED])),
            )
            yield warning("T886", grid.place(0, column), found, _REMEDY)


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
        elif noted := {row: word[1] for row, text in enumerate(texts, 1) if (word := _STRUCK_OFF.search(text))}:
            found = say(
                "有{count}行注着“{text}”，都已计入：{rows}",
                count=len(noted),
                text=noted[min(noted)],
                rows=tuple(map(grid.address, [*noted][:_NAMED])),
            )
            yield from [warning("T886", grid.place(0, column), found, _REMEDY)] * (4 * len(noted) < len(texts))


def _of_another_day(grid: Grid, column: int, moments: Mapping[int, HandedIn]) -> Iterator[Problem]:
    days = {row: one.day for row, one in moments.items()}
    day, most = Counter(days.values()).most_common(1)[0]
    others = tuple(grid.address(row) for row in days if not is_the_day(days[row], day))
    if others and 4 * len(others) < most:
        found = say(
            "有{count}行不是 {day} 提交的，其余都在那一天，都已计入：{rows}",
            count=len(others),
            day=day,
            rows=others[:_NAMED],
        )
        yield warning("T886", grid.place(0, column), found, _REMEDY)


def _of_another_hour(grid: Grid, column: int, moments: Mapping[int, HandedIn]) -> Iterator[Problem]:
    """Warn of a few answers long before or after the others."""
    minutes = {row: one.minute for row, one in moments.items()}
    if len(minutes) < 2:
        return
    times = sorted(minutes.values())
    begun, ended = sitting(times)
    if others := tuple(grid.address(row) for row in minutes if not begun <= minutes[row] <= ended):
        found = say(
            "有{count}行的提交时间与其余的（{begun}至{ended}）隔得很远，都已计入：{rows}",
            count=len(others),
            begun="{}:{:02}".format(*divmod(begun, 60)),
            ended="{}:{:02}".format(*divmod(ended, 60)),
            rows=others[:_NAMED],
        )
        yield warning("T886", grid.place(0, column), found, _REMEDY)
    else:
        yield from _of_two_sittings(grid, column, times)


def _of_two_sittings(grid: Grid, column: int, times: Sequence[int]) -> Iterator[Problem]:
    """Warn of such a pause in the midst of the answers: the form was used again, after a rehearsal or a first round."""
    pause, before = max((later - one, at) for at, (one, later) in enumerate(pairwise(times), 1))
    if pause > max(PAUSE, times[-1] - times[0] - pause):
        found = say(
            "提交时间分成两段，前{first}行、后{then}行，相隔{minutes}分钟，都已计入：可能是两次投票",
            first=before,
            then=len(times) - before,
            minutes=pause,
        )
        yield warning("T886", grid.place(0, column), found, _REMEDY)


def _repeated(grid: Grid, column: int, headings: Sequence[str], rows: Sequence[int]) -> Iterator[Problem]:
    """Warn of rows alike to the second. In a hall people do send like ballots at once: so only where the export also
    tells how long each took, or where the clock goes back for several rows that were there before."""
    told = [at for at, heading in enumerate(headings) if heading not in (*COUNTING, "票号")]
    first: dict[bytes, int] = {}
    again = {row: was for row in rows if (was := first.setdefault(grid.codes[told, row].tobytes(), row)) != row}
    times = grid.codes[column]
    pasted = {times[row] for row in again if again.get(row - 1) == again[row] - 1 and times[row] != times[row - 1]}
    timed = any(map(TOOK.search, headings)) and 0 < 10 * len(again) < len(rows)
    if timed or len(pasted) >= _PASTED or (again and _out_of_turn(grid, column, rows, {*again, *again.values()})):
        found = say(
            "有{count}行除序号以外与前面的一行完全相同，连提交时间也是，都已计入：{rows}",
            count=len(again),
            rows=tuple(map(grid.address, [*again][:_NAMED])),
        )
        yield warning("T886", grid.place(0, column), found, _REMEDY)


def _out_of_turn(grid: Grid, column: int, rows: Sequence[int], alike: Container[int]) -> bool:
    """Whether an export is in the order of its times, either way, but for some rows that are `alike`."""
    moments = {row: [*map(int, re.findall(r"\d{1,9}", grid.text(row, column)))] for row in rows}
    every, others = [*moments.values()], [moment for row, moment in moments.items() if row not in alike]
    return (
        2 * len(others) > len(rows)
        and sorted(others) in (others, others[::-1])
        and sorted(every) not in (every, every[::-1])
    )


def _from_the_form(grid: Grid, column: int) -> list[int]:
    """Return the rows with a time or an address; beside a paper ballot a clerk writes 纸质 there, or a dash."""
    return [row for row, text in enumerate(grid.column_texts(column, 1), 1) if any(map(str.isdecimal, text))]
