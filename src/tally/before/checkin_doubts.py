"""What an attendance sheet has against the number present that is counted from it (签到表上的疑问, QD2).

That number is the base of the quorum and of every majority. The warnings are recorded: they name cells, not people.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence

from tally.before.unread import total_row, unread
from tally.domain.message import say
from tally.domain.problem import SHOWN, Problem, warning
from tally.domain.regex import regex
from tally.folder.columns import Rows
from tally.names.normalise import name_key, normalise
from tally.sheets.table import Table

_PRESENT = regex(r"实到(?:会|代表|党员|人数){0,2}[:：\s]*(\d{1,6})")
_SAYS_WHO = regex(r"(|无|[/—-]+|.{0,6}(团长|组长|主席团.{0,2}|[监计]票人|召集人|书记|委员)|女|\w{1,4}族)")
_RECOUNT = say("再点一遍人数；表上的数对的，改正各人的到会情况")


def against_the_count(
    table: Table, sheet: Rows, present: Mapping[str, Sequence[int]], words: Mapping[str, str], spare: int
) -> Iterator[Problem]:
    """Yield the warnings. `present` has for each column that was counted the figure of each delegation, `words` the
    state that each word for attendance stands for; `spare` is how many more came than a quorum needs."""
    there = {row.number for row in sheet.rows if row["role"] == "出席" and _came(row.values, words)}
    yield from (said := [*unread(table, sheet, {row.number for row in sheet.rows} - there, nameless=True)])
    yield from () if any(one.code == "T885" for one in said) else _remarks(table, sheet, there, spare)
    named = {one.found.values.get("heading") for one in said}
    yield from (one for one in _counted_again(table, sheet, words) if one.found.values["heading"] not in named)
    yield from _own_figures(table, sheet, present, words)
    yield from _in_two_delegations(table, sheet, there)


def _remarks(table: Table, sheet: Rows, there: Collection[int], spare: int) -> Iterator[Problem]:
    """Warn of remarks in whatever words on more of those present than the quorum can spare (T885)."""
    columns = [at for at, text in enumerate(table.rows[sheet.header]) if "".join(text.split()) in ("备注", "说明")]
    cells = [
        (row, at) for row in sorted(there) for at in columns if not _SAYS_WHO.fullmatch(table.text(row, at).strip())
    ]
    if 0 <= spare < len(cells):
        shown = tuple(table.place(*cell).rpartition(" › ")[2] for cell in cells[:SHOWN])
        found = say(
            "少{fewer}人就不够法定人数，而算作到会的人里有{count}人写着备注：{cells}",
            fewer=spare + 1,
            count=len(cells),
            cells=shown,
        )
        yield warning(
            "T885", table.place(*cells[0]), found, say("看一遍这些备注；投票时不在的，改正他的到会情况"), "QD2"
        )


def _came(values: Mapping[str, str], words: Mapping[str, str]) -> bool:
    """Whether somebody is counted at the last sitting: a note on who is absent there has been followed."""
    marks = [text for key, text in values.items() if key.startswith("sitting:")]
    return words.get("".join(marks[-1].split())) in ("present", "late")


def _own_figures(
    table: Table, sheet: Rows, present: Mapping[str, Sequence[int]], words: Mapping[str, str]
) -> Iterator[Problem]:
    """Warn where the sheet gives a number present that none of its countings comes to (T857)."""
    people, total = {row.number for row in sheet.rows}, total_row(table, sheet)
    stated: dict[tuple[int, int], tuple[int, Collection[str]]] = {}
    for row, texts in enumerate(table.rows):
        for column, text in enumerate(texts) if row not in people else ():
            if said := _PRESENT.search(text[:200]):
                stated[row, column] = int(said[1]), present
    for name in present if total is not None else ():
        text = table.text(total or 0, column := sheet.columns[f"sitting:{name}"]).strip().rstrip("人名")
        if text.isdecimal() and len(text) < 7:
            stated[total or 0, column] = int(text), [name]
    for cell, (figure, columns) in stated.items():
        with_guests = (sum(words.get(row[f"sitting:{name}"]) == "present" for row in sheet.rows) for name in columns)
        counted = [sum(present[name]) for name in columns]
        if figure not in (*counted, *with_guests, *(each for name in columns for each in present[name])):
            found = say("表上写的是{figure}名，逐人数出来是{counted}名", figure=figure, counted=counted[-1])
            yield warning("T857", table.place(*cell), found, _RECOUNT, "QD2")


def _counted_again(table: Table, sheet: Rows, words: Mapping[str, str]) -> Iterator[Problem]:
    """Warn of a column of attendance behind the last one counted, with other people present (T885)."""
    last = max(at for key, at in sheet.columns.items() if key.startswith("sitting:"))
    then = [words.get(table.text(row.number, last).strip()) for row in sheet.rows]
    for column in range(last + 1, len(table.rows[sheet.header])):
        now, heading = (
            [words.get(table.text(row.number, column).strip()) for row in sheet.rows],
            table.text(sheet.header, column),
        )
        if 2 * now.count("present") > len(now) and now != then:
            found = say("“{heading}”一列也是到会情况，与读入的不同，没有读入", heading=heading)
            remedy = say("是选举前又点的一次，在 checkin.toml 里为它加一节 [[sitting]]")
            yield warning("T885", table.place(sheet.header, column), found, remedy, "QD2")


def _in_two_delegations(table: Table, sheet: Rows, there: Collection[int]) -> Iterator[Problem]:
    """Warn of a name that is counted twice (T261): namesakes, or rows pasted over another delegation's."""
    first: dict[str, int] = {}
    keys = ((name_key(row["name"]).removesuffix("同志"), row) for row in sheet.rows if not normalise(row["name"]).note)
    pairs = [(first[key], row.number) for key, row in keys if first.setdefault(key, row.number) != row.number]
    if pairs := [pair for pair in pairs if any(row in there for row in pair)]:
        rows = tuple(f"{one + 1}/{other + 1}" for one, other in pairs[:SHOWN])
        found = say("有{count}个姓名出现了两次，各算了两人：第{rows}行", count=len(pairs), rows=rows)
        remedy = say("是同一个人的，删去一行；是两个人的，在姓名后面的括号里写明区别")
        yield warning("T261", table.place(pairs[0][1], sheet.columns["name"]), found, remedy)
