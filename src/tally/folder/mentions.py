"""What a roster's workbook says against somebody's rights elsewhere than under 身份 and 处分或措施, which alone count.

People write it where there is room: below the list, on a sheet of its own, as a delegation, beside the person above.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import date
from itertools import chain, islice

from tally.domain.numerals import in_digits
from tally.domain.regex import regex
from tally.folder.candidate_notes import denies
from tally.folder.columns import Row
from tally.names.normalise import name_key
from tally.sheets.table import Table

_NO_MEMBER = regex(r"列席|特邀|旁听|预备(党员|期)|非党员|已(转出|调离)|(?<!\w)(群众|(入党)?积极分子|发展对象)(?!\w)")
_PUNISHED = regex("(?<![未无])受.{0,6}处分|处分(人员|名单)|未转正")
_NEIGHBOURS = regex(r"以([上下])(?:(\d{1,3})[人名位]|[均都为是])")
_DAY = regex(r"(\d{4})[-./年]?(\d{1,2})(?:[-./月]?(\d{1,2}))?")
_NO_LATER_ROSTER = regex("[签报实]到|出席|领票|座[次位]|上一?届|[旧原]|初[步稿]")
_VERSIONS = 4
_MOST, _LONGEST = 200, 200  # notes, and characters of each

_Notes = Iterator[tuple[Row, str]]


def mentions(table: Table, rows: Sequence[Row], others: Sequence[Table], day: date) -> list[tuple[str, ...]]:
    """Return these notes for each row; `others` are the workbook's further sheets, `day` is that of the vote."""
    found: dict[int, list[str]] = defaultdict(list)
    ways = _by_name(table, rows, others), _described(rows), _beside(table, rows), _on_probation(table, rows, day)
    for row, note in chain(*ways) if rows else ():
        found[row.number].append(note)
    return [tuple(found[row.number]) for row in rows]


def _is_against(text: str) -> bool:
    return denies(text) or _NO_MEMBER.search(text) is not None or _PUNISHED.search(text) is not None


def _by_name(table: Table, rows: Sequence[Row], others: Sequence[Table]) -> _Notes:
    listed = {row.number for row in rows}
    around = (_line(texts) for at, texts in enumerate(table.rows) if at not in listed)
    notes = {
        note: "".join(note.split()) for note in islice(filter(_is_against, chain(around, *map(_lines, others))), _MOST)
    }
    for row in rows if notes else ():
        key = name_key(row["name"])
        yield from ((row, note) for note, bare in notes.items() if key in bare)


def _lines(sheet: Table) -> Iterator[str]:
    """Yield each row behind what its sheet is called, or behind a title that says more."""
    title = _line(sheet.rows[0]) if sheet.rows and sum(map(bool, sheet.rows[0])) == 1 else ""
    return (f"{title if _is_against(title) else sheet.sheet}：{_line(texts)}" for texts in sheet.rows if any(texts))


def _line(texts: Sequence[str]) -> str:
    """Return a row's words; its figures may be those of a telephone or an identity card."""
    return " ".join(text.strip() for text in texts if not text.isascii())[:_LONGEST]


def left_out(rows: Sequence[Row], others: Sequence[Table]) -> Iterator[tuple[int, str]]:
    """Yield the rows that another version of the roster lacks, with its sheet: it may be the later one."""
    for sheet in [one for one in others if one.visible and not _NO_LATER_ROSTER.search(one.sheet)][:_VERSIONS]:
        there = {name_key(text[:_LONGEST]) for text in {*chain(*sheet.rows)} if not text.isascii()}
        lacking = [row for row in rows if name_key(row["name"]) not in there]
        yield from ((row.number, sheet.sheet) for row in lacking if 5 * len(lacking) <= len(rows))


def _described(rows: Sequence[Row]) -> _Notes:
    return ((row, row[key]) for row in rows for key in ("name", "delegation", "post") if _NO_MEMBER.search(row[key]))


def _beside(table: Table, rows: Sequence[Row]) -> _Notes:
    """Yield those whom a remark in another's row means: 以下二人为预备党员."""
    remarks = ((at, text) for at, row in enumerate(rows) for text in table.rows[row.number] if "以" in text)
    for at, text in islice(remarks, _MOST):
        if (said := _NEIGHBOURS.search(in_digits(text[:_LONGEST]))) and _is_against(text):
            reach = int(said[2] or len(rows))
            meant = rows[at : at + reach + 1] if said[1] == "下" else rows[max(at - reach, 0) : at + 1]
            yield from ((row, text) for row in meant)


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
