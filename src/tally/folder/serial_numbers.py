"""What the column 序号 shows of a list of candidates: a row that is none of its people, or another list below it."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from tally.domain.message import say
from tally.domain.problem import Problem, warning
from tally.folder.columns import UNUSED, Row
from tally.folder.odd_rows import like_a_specimen
from tally.sheets.table import Flaw, Table

_SHORT = ("gender", "ethnic_group", "born")
_TELLING = 3  # numbered rows


def out_of_line(table: Table, rows: Sequence[Row], said: set[int]) -> Iterator[Problem]:
    """Warn where a list that began with 1, 2, 3 has a word for a number, begins anew, repeats one, or goes on without
    numbers after a gap, under one, with half a row or round somebody (T278): whoever stands there helps to prove
    the margin. Of some rows enough is `said`."""
    for column in range(rows[0].columns["name"]) if len(rows) > _TELLING else ():
        numbers = [table.text(row.number, column).rstrip(".、") for row in rows]
        if numbers[: _TELLING + 1] == ["0", "1", "2", "3"] and rows[0].number not in said:
            yield like_a_specimen(table, rows[0])
        if numbers[:_TELLING] == ["1", "2", "3"]:
            merged = table.merged_down(column, rows[0].number)  # two rows under one number are one person
            serial = table.text(rows[0].number - 1, column).strip().casefold() in UNUSED  # ranks may be equal
            for at in range(_TELLING, len(rows)):
                before, row, number = rows[at - 1], rows[at], numbers[at]
                apart = not number and (row.number > before.number + 1 or row.number in merged)
                apart |= not number and _runs_on(row, (*rows[:_TELLING], before))
                apart |= not number and _is_passed_over(numbers, at)
                apart |= serial and number.isdecimal() and number == numbers[at - 1]  # in the place of the one above
                if number in ("0", "1") or number.isalpha() or apart:
                    found = say("序号到“{name}”这一行接不上了，这个人和下面的人仍算候选人", name=row["name"][:30])
                    remedy = say("是别的名单、签名的，移出这张工作表；是候选人的，把序号接着编")
                    if said.isdisjoint(range(before.number + 1, row.number + 1)):
                        yield warning("T278", table.place(row.number, column), found, remedy)
                    break
            return


def rearranged(table: Table, rows: Sequence[Row]) -> Iterator[Problem]:
    """Warn of a list that has every 序号 once, but not in their order (T278): it was sorted after it was numbered."""
    in_order = [str(at) for at in range(1, len(rows) + 1)]
    for column in range(rows[0].columns["name"]) if rows else ():
        numbers = [table.text(row.number, column).rstrip(".、") for row in rows]
        serial = table.text(rows[0].number - 1, column).strip().casefold() in UNUSED
        if serial and numbers != in_order and {*numbers} == {*in_order}:
            row, number, due = next(one for one in zip(rows, numbers, in_order, strict=True) if one[1] != one[2])
            found = say(
                "{name}的序号是{number}，却排在第{nth}；选票的顺序照各行的先后",
                name=row["name"],
                number=number,
                nth=due,
            )
            remedy = say("对照一张选票，把名单排成它的顺序，重编序号；已经录入的，看表头是不是跟着名单变过")
            yield warning("T278", table.place(row.number, column), found, remedy)


def _is_passed_over(numbers: Sequence[str], at: int) -> bool:
    """Whether the numbers go on round a row as if it were not there; one that was forgotten leaves a gap."""
    before, after = numbers[at - 1], "".join(numbers[at + 1 : at + 2])
    return before.isdecimal() and len(before) < 9 and after == str(int(before) + 1)


def _runs_on(row: Row, above: Sequence[Row]) -> bool:
    """Whether a row lacks what is short and those above it have: then it holds the rest of a long name or post."""
    return not any(row[key] for key in _SHORT) and any(all(one[key] for one in above) for key in _SHORT)


def struck_numbers(table: Table, rows: Sequence[Row], said: set[int]) -> Iterator[Problem]:
    """Warn of candidates whose number is struck out, and whose name is not (T279)."""
    for row in (row for row in rows if table.untrusted and row.number not in said):
        cells = ((row.number, column) for column in range(row.columns["name"]))
        for cell in (at for at in cells if table.untrusted.get(at) is Flaw.STRUCK and table.text(*at)[:1].isdecimal()):
            found = say("{name}的序号被划掉了，名单上仍算候选人", name=row["name"])
            remedy = say('退出的，在 [[contest]] 写 withdrawn = ["{name}"]；没有退出的，不用改', name=row["name"])
            yield warning("T279", table.place(*cell), found, remedy)
