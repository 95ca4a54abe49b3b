"""What a roster's workbook says against somebody's rights elsewhere than under 身份 and 处分或措施, which alone count.

People write it where there is room: below the list, on a sheet of its own, as a delegation, beside the person above.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import date
from itertools import chain, islice

from tally.domain.numerals import in_digits
from tally.domain.regex import regex
from tally.folder.columns import Row
from tally.names.normalise import name_key
from tally.sheets.table import Table

_NO_MEMBER = regex(r"列席|特邀|旁听|预备(党员|期)|非党员|已(转出|调离)|(?<!\w)(群众|(入党)?积极分子|发展对象)(?!\w)")
_BARS = regex(
    "留置|逮捕|留党察看|开除|除名|立案|转出|调离|去世|病故|未转正|[无没]有?被?选举权|受.{0,6}处分|处分(人员|名单)"
    "|(取消|终止|停止|暂停).{0,4}(资格|权利)|(资格|权利)已?被?(取消|终止|停止)"
)
_CLEARS = regex("(没有?|未|无)(受|被(?!选)|发现|处分|立案)")
_NEIGHBOURS = regex(r"以([上下])(?:(\d{1,3})[人名位]|[均都为是])")
_DAY = regex(r"(?!\d{5}$)(\d{4})[-./年]?(\d{1,2})(?:[-./月]?(\d{1,2}))?")
_NO_LATER_ROSTER = regex("[签报实]到|出席|领票|座[次位]|上一?届|[旧原]|初[步稿]")
_VERSIONS = 4
_MOST, _LONGEST = 200, 200  # notes, and characters of each

_Notes = Iterator[tuple[Row, str]]


def mentions(table: Table, rows: Sequence[Row], others: Sequence[Table], day: date) -> list[tuple[str, ...]]:
    """Return these notes for each row; `others` are the workbook's further sheets, `day` is that of the vote."""
    found: dict[int, list[str]] = defaultdict(list)
    ways = _by_name(table, rows, others), _described(rows), _beside(table, rows), _on_probation(table, rows, day)
    for row, note in chain(*ways, _merged(table, rows)) if rows else ():
        found[row.number].append(note)
    return [tuple(found[row.number]) for row in rows]


def _bar(text: str) -> str:
    """Return the words of a text that take somebody's rights away. No more is ever quoted: the rest of such a row may
    be an illness or an address, and the screen may be the hall's."""
    clauses = (one for one in re.split("[，,。；;|]", text[:_LONGEST]) if not _CLEARS.search(one))
    return next((said[0] for one in clauses if (said := _BARS.search(one) or _NO_MEMBER.search(one))), "")


def _by_name(table: Table, rows: Sequence[Row], others: Sequence[Table]) -> _Notes:
    listed = {row.number for row in rows}
    around = ((texts, _bar("|".join(texts))) for at, texts in enumerate(table.rows) if at not in listed)
    lines = [*islice((line for line in chain(around, *map(_lines, others)) if line[1]), _MOST)]
    keys = [(row, name_key(row["name"])) for row in rows] if lines else []
    for texts, words in lines:
        bare = "".join("|".join(texts).split())[:_LONGEST]
        named = [(row, key) for row, key in keys if key in bare]
        longer = {key[:-1] for _, key in named}  # 白露 is not meant by 白露露
        yield from ((row, words) for row, key in named if key not in longer or bare.count(key) > 1)


def _lines(sheet: Table) -> Iterator[tuple[Sequence[str], str]]:
    """Yield each row with the bar in it, else with that in what the sheet is called, unless it lists others too."""
    titles = (sheet.sheet, *("".join(texts) for texts in sheet.rows[:2] if sum(map(bool, texts)) == 1))
    called = next((words for title in titles if (words := _bar(title)) and not re.search("[及和与含]", title)), "")
    return ((texts, _bar("|".join(texts)) or called) for texts in sheet.rows)


def _merged(table: Table, rows: Sequence[Row]) -> _Notes:
    """Yield those over whose rows a bar is merged, in a column that is not read."""
    for column in sorted({area.first_column for area in table.merged} - {*rows[0].columns.values()})[:_MOST]:
        shown = table.merged_down(column, rows[0].number)
        yield from ((row, words) for row in rows if (words := _bar(shown.get(row.number, ""))))


def left_out(rows: Sequence[Row], others: Sequence[Table]) -> Iterator[tuple[int, str]]:
    """Yield the rows that another version of the roster lacks, with its sheet: it may be the later one."""
    for sheet in [one for one in others if one.visible and not _NO_LATER_ROSTER.search(one.sheet)][:_VERSIONS]:
        there = {name_key(part) for text in {*chain(*sheet.rows)} for part in (text[:_LONGEST], *text.split()[:1])}
        lacking = [row for row in rows if name_key(row["name"]) not in there]
        yield from ((row.number, sheet.sheet) for row in lacking if 5 * len(lacking) <= len(rows))


def _described(rows: Sequence[Row]) -> _Notes:
    return ((row, row[key]) for row in rows for key in ("name", "delegation", "post") if _NO_MEMBER.search(row[key]))


def _beside(table: Table, rows: Sequence[Row]) -> _Notes:
    """Yield those whom a remark in another's row means: 以下二人为预备党员."""
    remarks = ((at, text) for at, row in enumerate(rows) for text in table.rows[row.number] if "以" in text)
    for at, text in islice(remarks, _MOST):
        if (said := _NEIGHBOURS.search(in_digits(text[:_LONGEST]))) and _bar(text):
            reach = int(said[2] or len(rows))
            meant = rows[at : at + reach + 1] if said[1] == "下" else rows[max(at - reach, 0) : at + 1]
            yield from ((row, _bar(text)) for row in meant)


def _on_probation(table: Table, rows: Sequence[Row], day: date) -> _Notes:
    """Yield those who become full members only after the `day`."""
    above = (cell for texts in table.rows[: rows[0].number] for cell in enumerate(texts))
    for column, heading in {
        at: text for at, text in above if "转正" in text or ("期满" in text and "预备" in text)
    }.items():
        for row in rows:
            said = _DAY.match(table.text(row.number, column))
            if said and tuple(int(part or 1) for part in said.groups()) > (day.year, day.month, day.day):
                yield row, f"{heading.strip()}：{said[0]}"
