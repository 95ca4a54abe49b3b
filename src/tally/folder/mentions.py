"""What a roster's workbook says against somebody's rights elsewhere than under 身份 and 处分或措施, which alone count.

People write it where there is room: below the list, on a sheet of its own, as a delegation, beside the person above.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import date
from functools import cache
from itertools import chain, islice

from tally.domain.numerals import in_digits
from tally.domain.regex import regex
from tally.folder.bars import LONGEST, NO_MEMBER, bar, barred_rows, surely_bars
from tally.folder.candidate_notes import by_group
from tally.folder.columns import Row
from tally.folder.side_notes import side_notes
from tally.names.normalise import name_key
from tally.names.titles import is_likely_name
from tally.sheets.table import Table

_NEIGHBOURS = regex(r"以([上下])(?:(\d{1,3})[人名位]|[均都为是])")
_DAY = regex(r"(?!\d{5}$)(\d{4})[-./年]?(\d{1,2})(?:[-./月]?(\d{1,2}))?")
_NO_LATER_ROSTER = regex("[签报实]到|出席|领票|座[次位]|上一?届|[旧原]|初[步稿]")
_OF_OTHERS = regex("介绍|联系|家[庭属]|配偶|推荐|[简经]历")  # headings
_JOINED = "入党日期"
_VERSIONS = 4
_MOST = 200  # notes

_Notes = Iterator[tuple[Row, str]]


def mentions(table: Table, rows: Sequence[Row], others: Sequence[Table], day: date) -> list[tuple[str, ...]]:
    """Return these notes for each row; `others` are the workbook's further sheets, `day` is that of the vote."""
    found: dict[int, list[str]] = defaultdict(list)
    ways = _by_name(table, rows, others), _described(rows), _beside(table, rows), _on_probation(table, rows, day)
    aside = ((one.of, bar(one.words)) for one in side_notes(table, rows, bar))
    for row, note in chain(*ways, aside, _merged(table, rows), _in_their_rows(table, rows)) if rows else ():
        found[row.number].append(note)
    return [tuple(found[row.number]) for row in rows]


def _by_name(table: Table, rows: Sequence[Row], others: Sequence[Table]) -> _Notes:
    listed = {row.number for row in rows}
    around = ((texts, bar("|".join(texts))) for at, texts in enumerate(table.rows) if at not in listed)
    apart = (line[1:] for sheet in others for line in barred_rows(sheet))
    lines = [*islice((line for line in chain(around, apart) if line[1]), _MOST)]
    keys = [(row, name_key(row["name"])) for row in rows] if lines else []
    for texts, words in lines:
        bare = "".join("|".join(texts).split())[:LONGEST]
        named = [(row, key) for row, key in keys if key in bare]
        whole = {*(key for _, key in named), *(cell for cell in bare.split("|") if is_likely_name(cell))}
        longer = {name[:-1] for name in whole if not name.endswith("等")}  # 白露 is not meant by 白露露
        yield from ((row, words) for row, key in named if key not in longer or bare.count(key) > 1)


def _in_their_rows(table: Table, rows: Sequence[Row]) -> _Notes:
    """Yield those with a bar in a cell of their own that no rule reads, or under a 身份 written once for a group."""
    ruled = {rows[0].columns.get(key) for key in ("name", "status", "measure", "excluded", "leave")}
    ruled |= {
        at for texts in table.rows[: rows[0].number][-2:] for at, text in enumerate(texts) if _OF_OTHERS.search(text)
    }
    bars = cache(surely_bars)
    for row, status in zip(rows, by_group([row["status"] for row in rows]), strict=True):
        texts = (text for at, text in enumerate(table.rows[row.number]) if at not in ruled and not text.isascii())
        yield from ((row, words) for text in (*texts, "" if row["status"] else status) if (words := bars(text)))


def _merged(table: Table, rows: Sequence[Row]) -> _Notes:
    """Yield those over whose rows a bar is merged, in a column that is not read."""
    for column in sorted({area.first_column for area in table.merged} - {*rows[0].columns.values()})[:_MOST]:
        shown = table.merged_down(column, rows[0].number)
        yield from ((row, words) for row in rows if (words := bar(shown.get(row.number, ""))))


def left_out(rows: Sequence[Row], others: Sequence[Table]) -> Iterator[tuple[int, str]]:
    """Yield the rows that another version of the roster lacks, with its sheet: it may be the later one."""
    for sheet in [one for one in others if one.visible and not _NO_LATER_ROSTER.search(one.sheet)][:_VERSIONS]:
        there = {name_key(part) for text in {*chain(*sheet.rows)} for part in (text[:LONGEST], *text.split()[:1])}
        lacking = [row for row in rows if name_key(row["name"]) not in there]
        yield from ((row.number, sheet.sheet) for row in lacking if 5 * len(lacking) <= len(rows))


def _described(rows: Sequence[Row]) -> _Notes:
    return ((row, row[key]) for row in rows for key in ("name", "delegation", "post") if NO_MEMBER.search(row[key]))


def _beside(table: Table, rows: Sequence[Row]) -> _Notes:
    """Yield those whom a remark in another's row means: 以下二人为预备党员."""
    remarks = ((at, text) for at, row in enumerate(rows) for text in table.rows[row.number] if "以" in text)
    for at, text in islice(remarks, _MOST):
        if (said := _NEIGHBOURS.search(in_digits(text[:LONGEST]))) and bar(text):
            reach = int(said[2] or len(rows))
            meant = rows[at : at + reach + 1] if said[1] == "下" else rows[max(at - reach, 0) : at + 1]
            yield from ((row, bar(text)) for row in meant)


def _on_probation(table: Table, rows: Sequence[Row], day: date) -> _Notes:
    """Yield those who become full members only after the `day`; where no 身份 is given, a year after 入党日期."""
    above = (cell for texts in table.rows[: rows[0].number] for cell in enumerate(texts))
    for column, heading in {
        at: text for at, text in above if "转正" in text or text == _JOINED or ("期满" in text and "预备" in text)
    }.items():
        joined = heading == _JOINED
        for row in (row for row in rows if not (joined and row["status"])):
            said = _DAY.match(table.text(row.number, column))
            if said and tuple(int(part or 1) for part in said.groups()) > (day.year - joined, day.month, day.day):
                yield row, f"{heading.strip()}：{said[0]}"
